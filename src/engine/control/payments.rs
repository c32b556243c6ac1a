//! Who can have the adversary's request paid without anybody else: its asker, and enough of those
//! who decide. The games are those of [`procedures`](super::procedures).

use super::CostBand;
use super::proposal_case::ProposalCase;
use super::totals::Totals;
use super::unopposed::{Silence, unopposed_ring};
use crate::scenario::{Approvers, route_beyond};
use crate::world::World;
use folkmoot_base::format::distinct;
use folkmoot_base::power::{Acts, Compound, Participants};
use folkmoot_base::rules::{Route, route};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, PartyId, SourceId, StageId};
use std::cmp::Reverse;

/// The most members whom `with_asker` tests, in search of one whom the proposer makes redundant.
const MAX_PRUNED: usize = 50;

/// A request by the adversary in one band of cost, for finding the members who can have it paid.
pub struct Payment<'w> {
    world: &'w World<'w>,
    source: SourceId,
    band: CostBand,
    route: Route,
    /// The stages that the request may enter, with their participants before any proposer's
    /// recusal.
    stages: Vec<(StageId, Participants)>,
}

/// A ring of members who can have a request paid without anybody else's support.
#[derive(Clone, Debug)]
pub struct Payers {
    /// The members of the ring, with the proposer first.
    pub members: Vec<PartyId>,
    /// The silence that the ring needs from other members; `None` if it prevails against all.
    pub silence: Option<Silence>,
    /// Whether the search for the smallest coalition was completed; always `true` for a ring that
    /// needs silence, which is not searched exhaustively.
    pub is_proven: bool,
}

impl<'w> Payment<'w> {
    /// Returns the adversary's request in a band of cost. With `is_referred`, the request exceeds
    /// the total of the approving body, and takes the longer route. Returns `None` without an
    /// adversary or such a route, if no cost in the band can be paid, or if a body whose approval
    /// is needed has no members yet.
    pub fn new(world: &'w World<'w>, band: CostBand, is_referred: bool) -> Option<Self> {
        let rules = world.rules();
        let source = rules.organisation.adversary.as_ref()?.source;
        let stream = &rules.sources[source.idx()];

        let mut route = rules.kinds[stream.kind.idx()].route.clone();
        if is_referred {
            route = route_beyond(&route, rules.approver(stream, band.cost())?)?;
        }

        let mut payment = Payment { world, source, band, route, stages: Vec::new() };
        payment.stages = payment.case().compound_game(false).0;

        let largest = payment.totals(1).largest_cost.into_iter().chain(band.at_most).min();
        let is_payable = largest.is_none_or(|most| most > band.above.unwrap_or_default())
            && !payment.stages().any(|stage| payment.case().awaits_members(stage));
        is_payable.then_some(payment)
    }

    fn case(&self) -> ProposalCase<'_> {
        let mut case = ProposalCase::new(self.world, self.source, self.band);
        case.route = &self.route;
        case
    }

    /// Returns the stages that the request may enter.
    pub fn stages(&self) -> impl Iterator<Item = StageId> {
        self.stages.iter().map(|(stage, _)| *stage)
    }

    /// Returns the body whose members propose the request.
    pub fn asking_body(&self) -> BodyId {
        self.case().source().body
    }

    /// Returns whether the proposing body matters: its team decides a stage, has its own limit or
    /// wallet, or makes beneficiaries stand aside.
    pub fn depends_on_asking_body(&self) -> bool {
        self.case().by_proposer().iter().any(|case| case.key().1.is_some())
    }

    /// Returns the bodies that decide on the request or judge objections to it, each once.
    pub fn bodies(&self) -> Vec<BodyId> {
        let case = self.case();
        let bodies = self.stages().flat_map(|id| [case.deciding_body(id), case.judging_body(id)]);
        distinct(bodies.flatten())
    }

    /// Returns the most that limits and wallets let `n_askers` proposers be paid.
    pub fn totals(&self, n_askers: usize) -> Totals {
        let source = self.case().source();
        let cost = self.band.cost();
        let first = route::begin(&self.route, cost);
        let approvers = Approvers::default().at_the_end(&self.route, first, source.own_body, cost);
        Totals::of(self.world.scenario(), source, approvers, n_askers as u64)
    }

    /// Returns a member's weight in each stage; `None` where it has no seat.
    pub fn weights(&self, party: PartyId) -> Vec<Option<u64>> {
        let mut weights = Vec::new();
        for (_, Participants { assembly, .. }) in &self.stages {
            let place = assembly.seats.binary_search_by_key(&party, |(holder, _)| *holder);
            weights.push(place.ok().map(|at| assembly.seats[at].1.weight.0));
        }
        weights
    }

    /// Returns the smallest ring found that has the request paid against all other members; `None`
    /// if no ring can.
    ///
    /// # Errors
    /// If the route makes no game.
    pub fn against_all(&self) -> Result<Option<Payers>, &'static str> {
        let mut rings = Vec::new();
        // The search is the slow part, and all askers who keep their vote share it.
        let mut shared = None;
        for asker in self.askers() {
            let (members, is_proven) = match self.case().without(asker).compound_game(false).1 {
                Err(Compound::NEVER) => continue,
                Err(Compound::ALWAYS) => (vec![asker], true),
                Err(reason) => return Err(reason),
                Ok(game) => {
                    let (smallest, is_proven) = if self.case().stays_out(&self.stages, asker) {
                        game.smallest(Acts::Carry)
                    } else {
                        shared.get_or_insert_with(|| game.smallest(Acts::Carry)).clone()
                    };
                    (with_asker(&game, smallest, asker), is_proven)
                }
            };
            rings.extend(self.backed(Payers { members, silence: None, is_proven }));
        }
        Ok(rings.into_iter().min_by_key(|ring| ring.members.len()))
    }

    /// Returns the smallest ring found that has the request paid if the other members stay silent;
    /// `None` if no ring is found that silence helps.
    pub fn unopposed(&self) -> Option<Payers> {
        let mut rings = Vec::new();
        for asker in self.askers() {
            if let Some((members, silence @ Some(_))) = self.complete(asker, &[asker]) {
                rings.extend(self.backed(Payers { members, silence, is_proven: true }));
            }
        }
        rings.into_iter().min_by_key(|ring| ring.members.len())
    }

    /// Returns whether `members` can propose the request and have it paid against all other
    /// members. With `are_others_silent`, it is enough that they succeed if the others stay silent.
    pub fn is_carried_by(&self, members: &[PartyId], are_others_silent: bool) -> bool {
        if !self.holds_enough(members) {
            return false;
        }

        let mut askers = self.case().active_members(self.asking_body());
        askers.retain(|party| members.contains(party));
        for asker in self.one_of_each_sort(askers) {
            let carries = match self.case().without(asker).compound_game(false).1 {
                Ok(game) => game.can(Acts::Carry, members),
                Err(reason) => reason == Compound::ALWAYS,
            };
            if carries
                || are_others_silent
                    && self.complete(asker, members).is_some_and(|(all, _)| all == members)
            {
                return true;
            }
        }
        false
    }

    fn complete(
        &self,
        asker: PartyId,
        ring: &[PartyId],
    ) -> Option<(Vec<PartyId>, Option<Silence>)> {
        let n_seats = |party| self.weights(party).iter().flatten().count();
        unopposed_ring(&self.case().without(asker), ring.to_vec(), &n_seats)
    }

    fn askers(&self) -> Vec<PartyId> {
        self.one_of_each_sort(self.case().active_members(self.asking_body()))
    }

    /// Groups the parties by the stages in which they have seats and by whether they stand aside as
    /// proposers, and returns the heaviest and the lightest voter of each group. The heaviest is
    /// the best proposer where proposers vote, and the lightest where they stand aside.
    fn one_of_each_sort(&self, parties: Vec<PartyId>) -> Vec<PartyId> {
        let mut ranked = Vec::new();
        for party in parties {
            let weights = self.weights(party);
            let has_seats: Vec<bool> = weights.iter().map(Option::is_some).collect();
            let sort = (Reverse(has_seats), self.case().stays_out(&self.stages, party));
            ranked.push((sort, Reverse(weights), party));
        }
        ranked.sort_unstable();

        let mut kept = Vec::new();
        for same in ranked.chunk_by(|one, other| one.0 == other.0) {
            kept.extend([same[0].2, same[same.len() - 1].2]);
        }
        distinct(kept)
    }

    fn holds_enough(&self, members: &[PartyId]) -> bool {
        let kind = &self.world.rules().kinds[self.case().source().kind.idx()];
        let tokens = members.iter().map(|party| self.world.parties().tokens()[party.idx()].0);
        kind.admission.holding.is_none_or(|least| tokens.fold(0, u64::saturating_add) >= least.0)
    }

    /// Adds the largest token holders to a ring until it holds enough tokens to propose the
    /// request; `None` if all members together hold too few.
    fn backed(&self, mut ring: Payers) -> Option<Payers> {
        let tokens = self.world.parties().tokens();
        let mut holders: Vec<PartyId> = (0..tokens.len()).map(PartyId::at).collect();
        holders.stable_sort_by_key(|party| tokens[party.idx()]);

        while !self.holds_enough(&ring.members) {
            let largest = holders.pop()?;
            if !ring.members.contains(&largest) {
                ring.members.push(largest);
            }
        }
        Some(ring)
    }
}

/// Returns a winning coalition with the proposer, `asker`, in front. Drops at most one other
/// member, if the coalition still wins without that member.
fn with_asker(game: &Compound, mut others: Vec<PartyId>, asker: PartyId) -> Vec<PartyId> {
    others.retain(|party| *party != asker);
    let ring = [vec![asker], others].concat();

    for at in (1..ring.len()).rev().take(MAX_PRUNED) {
        let fewer = [&ring[..at], &ring[at + 1..]].concat();
        if game.can(Acts::Carry, &fewer) {
            return fewer;
        }
    }
    ring
}
