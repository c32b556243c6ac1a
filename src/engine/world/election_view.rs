//! What electors see of an election.

use crate::world::View;
use crate::world::bodies::elections::election_lots;
use folkmoot_base::math;
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::rules::election::{Ballot, Election};
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::units::{BodyId, GroupId, Money, PartyId, Weight, distance_squared};

impl<'w> View<'w> {
    /// Returns the number of possible seats in a body, held or not: one for each potential member.
    pub fn n_chairs(&self, body: BodyId) -> usize {
        self.world.bodies.seats.n_seats(body) as usize
    }

    /// Returns the members who elect a body today, or who co-opt for its vacancies. For a body that
    /// is not elected, returns its own members.
    pub fn electors(&self, body: BodyId) -> impl Iterator<Item = PartyId> + 'w {
        let by = self.world.run.in_force.bodies[body.idx()]
            .elected
            .as_ref()
            .map_or(body, |elected| elected.by);
        self.members(
            self.world
                .bodies
                .co_opting_body(&self.world.run, &self.world.members, body)
                .unwrap_or(by),
        )
    }

    /// Returns the number of a body's seats that are up for election today.
    pub(crate) fn n_open_seats(&self, body: BodyId) -> u32 {
        self.world.bodies.n_open_offices(&self.world.run, body)
    }

    /// Returns the electors who take part in the election under way.
    pub(crate) fn election_voters(&self) -> &'w [PartyId] {
        self.world.bodies.elected_seats.voters()
    }

    /// Returns the type of ballot by which a body is elected, or the default type if the body is
    /// not elected.
    pub(crate) fn election_ballot(&self, body: BodyId) -> Ballot {
        self.world.run.in_force.bodies[body.idx()]
            .elected
            .map(|elected| elected.ballot)
            .unwrap_or_default()
    }

    /// Returns whether the cap on one group's seats leaves room for a candidate beside these
    /// winners.
    pub(crate) fn has_room(
        &self,
        body: BodyId,
        candidate: PartyId,
        winners: impl Iterator<Item = PartyId>,
    ) -> bool {
        let group = self.world.members.table.group();
        let n_places =
            self.world.bodies.n_places_for(&self.world.run, &self.world.members, candidate, body);
        n_places == usize::MAX
            || winners.filter(|winner| group[winner.idx()] == group[candidate.idx()]).count()
                < n_places
    }

    /// Returns the number of groups in the organisation.
    pub(crate) fn n_groups(&self) -> usize {
        self.world.run.in_force.groups.len()
    }

    /// Returns the distance between the `ideal` points of two groups.
    pub(crate) fn distance_of_aims(&self, one: GroupId, other: GroupId) -> f64 {
        let groups = &self.world.run.in_force.groups;
        math::sqrt(distance_squared(&groups[one.idx()].ideal, &groups[other.idx()].ideal))
    }

    /// Returns how ready groups are to agree on a slate in today's election of a body: a lot
    /// between 0 and 1.
    pub(crate) fn goodwill(&self, body: BodyId) -> f64 {
        let run = &self.world.run;
        let election = run.in_force.bodies[body.idx()].key.nth(run.now.0.into());
        // Position 0 is the lot that breaks ties.
        run.rng.uniform(Purpose::Election, election, Key::NONE, 1)
    }

    /// Returns the members who hold the elected seats of a body.
    pub(crate) fn office_holders(&self, body: BodyId) -> impl Iterator<Item = PartyId> + 'w {
        self.world.bodies.elected_seats.holders(body)
    }

    /// Adds up the votes of the regular electors for whom `is_counted` holds.
    pub(crate) fn votes_of_electors(
        &self,
        election: &Election,
        is_counted: impl FnMut(&PartyId) -> bool,
    ) -> u64 {
        let votes = self.world.elector_weights(election);
        self.members(election.by).filter(is_counted).map(votes).fold(0, u64::saturating_add)
    }

    /// Returns an elector's satisfaction with what a body's office holders have passed, and the
    /// level of satisfaction below which the elector leaves.
    pub(crate) fn approval_and_exit_threshold(&self, body: BodyId, elector: PartyId) -> (f64, f64) {
        (
            self.world.bodies.approval_of(&self.world.members, body, elector),
            self.world.members.table.exit_threshold()[elector.idx()],
        )
    }

    /// Returns the distrust of office holders that an elector tolerates, strictly between 0 and 1
    /// and fixed for a run.
    pub(crate) fn tolerated_distrust(&self, body: BodyId, elector: PartyId) -> f64 {
        self.world.members.uniform_draw(
            &self.world.run,
            elector,
            Purpose::Election,
            self.world.run.in_force.bodies[body.idx()].key,
        )
    }

    /// Returns the support that a nomination needs today, in the units of
    /// [`View::elector_weights`]; `None` if it needs none.
    pub(crate) fn nomination_weight(&self, body: BodyId) -> Option<u64> {
        let scenario = self.world.run.in_force;
        let elected = scenario.bodies[body.idx()].elected.filter(|_| {
            self.world.bodies.co_opting_body(&self.world.run, &self.world.members, body).is_none()
        })?;
        let per_vote = match elected.weight {
            None => 1.0,
            Some(Basis::Tokens) => scenario.per_token,
            Some(Basis::Contribution) => (scenario.per_hundredth * Money::MAJOR) as f64,
            Some(Basis::PerSeat | Basis::Reputation | Basis::Mixed(_)) => Weight::ONE.0 as f64,
        };
        Some((f64::from(elected.nomination?) * per_vote).ceil() as u64)
    }

    /// Returns the members who may stand for election to a body, as pairs of seat index and member.
    pub fn candidates(&self, body: BodyId) -> impl Iterator<Item = (usize, PartyId)> + 'w {
        let world = self.world;
        let is_elected = world.run.in_force.bodies[body.idx()].elected.is_some();
        let stands = move |(_, party): &(usize, PartyId)| {
            is_elected && world.bodies.may_be_candidate(&world.run, &world.members, *party, body)
        };
        world
            .bodies
            .seats
            .numbered_chairs(body)
            .map(|(seat, party)| (seat as usize, party))
            .filter(stands)
    }

    /// Returns a function that gives each elector's weight in today's election of a body.
    pub(crate) fn elector_weights(&self, body: BodyId) -> impl Fn(PartyId) -> u64 + 'w {
        let world = self.world;
        let basis =
            world.run.in_force.bodies[body.idx()].elected.and_then(|elected| elected.weight);
        world.members.weigh_electors(
            &world.run,
            basis.filter(|_| {
                world.bodies.co_opting_body(&world.run, &world.members, body).is_none()
            }),
            self.electors(body),
        )
    }

    /// Returns how much electors distrust a candidate, 0 to 1. A discovered theft is not forgotten.
    pub(crate) fn distrust_of(&self, candidate: PartyId) -> f64 {
        self.world.attack.distrust_of(&self.world.run, &self.world.members, candidate)
    }

    /// Returns whether an elector is an insider and some office holder is too, exposed or not.
    pub(crate) fn has_insider_in_office(&self, elector: PartyId, body: BodyId) -> bool {
        let bought = self.world.members.table.bought();
        bought[elector.idx()] && self.office_holders(body).any(|holder| bought[holder.idx()])
    }

    /// Returns whether an elector is an insider, exposed or not.
    #[inline]
    pub(crate) fn is_insider(&self, elector: PartyId) -> bool {
        self.world.members.table.bought()[elector.idx()]
    }

    /// Returns whether a candidate is an insider who has not been exposed, and so has the votes of
    /// all insiders.
    pub(crate) fn is_unexposed_insider(&self, candidate: PartyId) -> bool {
        self.is_insider(candidate) && !self.world.attack.is_exposed(candidate)
    }

    /// Returns a function that gives each candidate's lot: a random number, of which the smaller
    /// wins a tie in the count.
    pub(crate) fn candidate_lots(&self, body: BodyId) -> impl Fn(PartyId) -> u64 + 'w {
        let lot = election_lots(&self.world.run, body);
        move |candidate| lot(candidate).0
    }

    /// Returns a function that gives each member's random number for drawing candidates from a
    /// large membership. The numbers are independent of the lots that break ties.
    pub(crate) fn lots_for_standing(&self, body: BodyId) -> impl Fn(PartyId) -> u64 + 'w {
        let lot = election_lots(&self.world.run, body);
        move |member| lot(member).nth(u64::MAX).0
    }

    /// Returns a function of an elector and a candidate that gives the random number by which the
    /// elector orders equally liked candidates. The members of a bloc share their numbers. Insiders
    /// share theirs for candidates who are unexposed insiders.
    pub(crate) fn tie_breaker(&self, body: BodyId) -> impl Fn(PartyId, PartyId) -> u64 + 'w {
        let view = *self;
        let lot = election_lots(&self.world.run, body);
        move |elector, candidate| {
            let own = || {
                view.bloc_of_elector(elector).map_or_else(|| lot(elector).0, |bloc| bloc as u64 + 1)
            };
            let is_accomplice = view.is_insider(elector) && view.is_unexposed_insider(candidate);
            lot(candidate).nth(if is_accomplice { 0 } else { own() }).0
        }
    }
}
