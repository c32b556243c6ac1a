//! The game of getting a request paid: a route, the right to propose, and the elections that fill
//! the seats on the way.
//!
//! A coalition chooses its best proposer. Proposers who lose a seat by proposing therefore have a
//! [`Compound`] of their own. An elected seat is a stand-in player, which joins every coalition
//! that is sure to win it.

use super::stage_outcome::PanelDraw;
use super::{Compound, Participants, TallyContribution, add_votes, votes_by_party};
use crate::rules::election::{Ballot, Election};
use crate::rules::{Route, Side};
use crate::sort::StableSort;
use crate::units::{Money, PartyId, StageId, Weight};
use std::borrow::Cow;
use std::ops::Range;

const ONE_HEAD: Side = Side { seats: 1, weight: Weight(0) };

/// Who may make a request, and who fills which seats.
#[derive(Clone, Debug, Default)]
pub struct Rights {
    /// Those who may propose and give up nothing by it, in order.
    pub proposers: Vec<PartyId>,
    /// Those who give up a vote or may not judge if they propose, in sets whose members have the
    /// same seats.
    pub recused: Vec<Vec<PartyId>>,
    /// Those who hold enough tokens to back a request; `None` if it needs no backing.
    pub backers: Option<Vec<PartyId>>,
    /// The elections. Each comes after any election that seats its electors.
    pub elections: Vec<ElectedSeats>,
}

/// The elected seats of a body, which vote with the coalition that can win them.
#[derive(Clone, Debug)]
pub struct ElectedSeats {
    /// The election rule by which the seats are filled.
    pub rule: Election,
    /// The electors, with weights above 0.
    pub electors: Vec<(PartyId, Weight)>,
    /// The stand-in player of each seat.
    pub seats: Vec<PartyId>,
    /// Where the seats of one group are capped: for each group of candidates, the most seats that
    /// it can hold and its electors. A coalition can seat the candidates of a group only if it has
    /// one of these electors, or if there are none.
    pub caps: Vec<(u32, Vec<PartyId>)>,
}

/// The probability with which each coalition gets a request paid while everybody else tries to stop
/// it.
#[derive(Clone, Debug, Default)]
pub struct RequestGame {
    /// The players, in order; stand-ins are not among them.
    pub(super) parties: Vec<PartyId>,
    /// What each player adds to a tally.
    pub(super) votes: Vec<TallyContribution>,
    pub(super) n_counters: usize,
    /// The counters that only say whether anybody in a coalition has a right.
    pub(super) rights: Vec<usize>,
    ways: Vec<Way>,
    backing: Option<usize>,
    elections: Vec<Contest>,
}

/// The game of the route for one set of proposers.
#[derive(Clone, Debug, PartialEq)]
struct Way {
    game: Compound,
    counters: Range<usize>,
    /// The counter of its proposers; `None` if every coalition that can pass the route has one.
    right: Option<usize>,
    /// The votes to take from a tally for the member who proposes, and the votes to add instead. A
    /// tally counts all members of the set as if they did not propose.
    proposer_votes: [TallyContribution; 2],
}

/// An election within a request game, decided by the coalition's tally among the electors.
#[derive(Clone, Debug, PartialEq)]
struct Contest {
    rule: Election,
    counter: usize,
    electorate: Side,
    is_even: bool,
    /// What each seat adds to a tally, lightest first.
    seats: Vec<TallyContribution>,
    caps: Vec<GroupCap>,
}

/// The seats that one group can hold, and the counter of its electors.
#[derive(Clone, Copy, Debug, PartialEq)]
struct GroupCap {
    n_seats: u32,
    counter: usize,
    n_electors: u32,
}

/// What each party adds to one counter.
type Contributions = Vec<(PartyId, (usize, Side))>;

impl RequestGame {
    /// Returns the game of a request of this cost; `None` if not even all together can get it paid.
    ///
    /// * `participants`: who takes part in a stage if this member proposes, or somebody who gives
    ///   up nothing.
    pub fn of(
        route: &Route,
        cost: Money,
        rights: &Rights,
        participants: &dyn Fn(StageId, Option<PartyId>) -> Participants,
    ) -> Option<RequestGame> {
        let route_for = |proposer| {
            Compound::build(route, cost, true, &mut |stage| participants(stage, proposer)).ok()
        };
        let mut game = RequestGame::default();
        let mut contributions = Vec::new();

        if !rights.proposers.is_empty() {
            let open = route_for(None)?;
            let matters = !rights.recused.is_empty() || can_pass_without(&open, &rights.proposers);
            if !matters && rights.backers.is_none() && rights.elections.is_empty() {
                return (open.win_prob(&open.full_tally, PanelDraw::Fair) > 0.0)
                    .then(|| RequestGame::of_route(open, false));
            }
            game.add_way(open, matters.then_some(&rights.proposers), false, &mut contributions);
        }
        for set in &rights.recused {
            game.add_way(route_for(set.first().copied())?, Some(set), true, &mut contributions);
        }

        game.backing =
            rights.backers.as_ref().map(|backers| game.add_right(backers, &mut contributions));
        rights
            .elections
            .iter()
            .for_each(|election| game.add_election(election, &mut contributions));

        (game.parties, game.votes) = votes_by_party(contributions);
        game.move_stand_in_votes_to_elections(&rights.elections);
        (game.value(&game.full_tally()) > 0.0).then_some(game)
    }

    /// Returns the game of a route, with one more player who must propose if that is wanted. That
    /// player is the last.
    pub(super) fn of_route(mut route: Compound, needs_proposer: bool) -> RequestGame {
        let mut parties = std::mem::take(&mut route.parties);
        let mut votes = std::mem::take(&mut route.votes);
        let counters = 0..route.full_tally.len();
        let right = needs_proposer.then_some(route.full_tally.len());
        parties.extend(right.map(|_| PartyId(u32::MAX)));
        votes.extend(right.map(|counter| TallyContribution::from([(counter, ONE_HEAD)])));
        let n_counters = counters.end + usize::from(needs_proposer);
        let ways = vec![Way { game: route, counters, right, proposer_votes: Default::default() }];
        RequestGame {
            parties,
            votes,
            n_counters,
            rights: Vec::from_iter(right),
            ways,
            ..RequestGame::default()
        }
    }

    fn add_way(
        &mut self,
        mut game: Compound,
        proposers: Option<&[PartyId]>,
        is_recused: bool,
        into: &mut Contributions,
    ) {
        let counters = self.n_counters..self.n_counters + game.full_tally.len();
        let parties = std::mem::take(&mut game.parties);
        let votes = std::mem::take(&mut game.votes);
        let votes_of = |party: &PartyId| {
            parties.binary_search(party).map(|at| votes[at].clone()).unwrap_or_default()
        };

        let mut players: Vec<_> = parties.iter().copied().zip(&votes).collect();
        let mut proposer_votes: [TallyContribution; 2] = Default::default();
        if let Some([proposer, fellow, ..]) = proposers.filter(|_| is_recused) {
            proposer_votes = [fellow, proposer].map(votes_of);
            players.retain(|(party, _)| party != proposer);
            players.push((*proposer, &proposer_votes[0]));
        }

        for (party, votes) in players {
            into.extend(
                votes.iter().map(|(counter, side)| (party, (counters.start + counter, *side))),
            );
        }

        self.n_counters = counters.end;
        let right = proposers.map(|proposers| self.add_right(proposers, into));
        self.ways.push(Way { game, counters, right, proposer_votes });
    }

    fn add_right(&mut self, holders: &[PartyId], into: &mut Contributions) -> usize {
        let counter = self.n_counters;
        into.extend(holders.iter().map(|party| (*party, (counter, ONE_HEAD))));
        self.rights.push(counter);
        self.n_counters += 1;
        counter
    }

    fn add_election(&mut self, election: &ElectedSeats, into: &mut Contributions) {
        let counter = self.n_counters;
        let mut electorate = Side::default();
        for &(party, weight) in &election.electors {
            electorate.add(weight);
            into.push((party, (counter, Side { seats: 1, weight })));
        }
        let rule = Election { seats: election.seats.len() as u32, ..election.rule };
        let is_even = election.electors.is_sorted_by(|one, next| one.1 == next.1);
        self.n_counters += 1;

        let mut caps = Vec::new();
        for (n_seats, electors) in &election.caps {
            into.extend(electors.iter().map(|party| (*party, (self.n_counters, ONE_HEAD))));
            caps.push(GroupCap {
                n_seats: *n_seats,
                counter: self.n_counters,
                n_electors: electors.len() as u32,
            });
            self.n_counters += 1;
        }

        self.elections.push(Contest {
            rule,
            counter,
            electorate,
            is_even,
            seats: Vec::new(),
            caps,
        });
    }

    /// Moves the votes of the stand-ins, whose ids follow those of all members, to their elections.
    fn move_stand_in_votes_to_elections(&mut self, elections: &[ElectedSeats]) {
        let Some(first) = elections.iter().flat_map(|election| &election.seats).min() else {
            return;
        };
        for (contest, election) in self.elections.iter_mut().zip(elections) {
            let votes_of = |seat| {
                self.parties
                    .binary_search(seat)
                    .map(|at| self.votes[at].clone())
                    .unwrap_or_default()
            };
            contest.seats = election.seats.iter().map(votes_of).collect();
            // A coalition that wins only some seats cannot count on the better ones.
            contest.seats.stable_sort_by_key(|votes| {
                (votes.len(), votes.iter().map(|(_, side)| u128::from(side.weight.0)).sum::<u128>())
            });
        }
        let n_members = self.parties.partition_point(|party| party < first);
        self.parties.truncate(n_members);
        self.votes.truncate(n_members);
    }

    /// Returns the players, in order.
    pub fn parties(&self) -> &[PartyId] {
        &self.parties
    }

    /// Returns whether another game is the same, whoever its players are.
    pub fn is_played_like(&self, other: &RequestGame) -> bool {
        let RequestGame { parties: _, votes, n_counters, rights, ways, backing, elections } = self;
        *n_counters == other.n_counters
            && *votes == other.votes
            && *rights == other.rights
            && *backing == other.backing
            && *elections == other.elections
            && *ways == other.ways
    }

    /// Returns whether a stage is no voting game, unequal electors have one vote each for several
    /// seats, or capped seats are shared proportionally a class at a time.
    pub fn is_approximate(&self) -> bool {
        let is_rough = |Contest { rule, is_even, caps, .. }: &Contest| {
            let is_staggered =
                rule.staggered.is_some() && matches!(rule.ballot, Ballot::Single | Ballot::Stv);
            !is_even && rule.ballot == Ballot::Single && rule.seats > 1
                || is_staggered && !caps.is_empty()
        };
        self.elections.iter().any(is_rough)
            || self
                .ways
                .iter()
                .flat_map(|way| &way.game.stages)
                .any(|(stage, _)| stage.is_by_chance)
    }

    /// Returns whether every coalition is sure to win or sure to lose.
    pub(super) fn is_simple(&self) -> bool {
        self.ways
            .iter()
            .flat_map(|way| &way.game.stages)
            .all(|(stage, _)| !stage.is_by_chance && stage.n_questions() == 1)
    }

    pub(super) fn full_tally(&self) -> Vec<Side> {
        let mut tally = vec![Side::default(); self.n_counters];
        self.votes.iter().for_each(|votes| add_votes(&mut tally, votes, true));
        tally
    }

    /// Returns the probability that the coalition with this tally gets the request paid.
    pub(super) fn value(&self, tally: &[Side]) -> f64 {
        let mut tally = Cow::Borrowed(tally);
        for contest in &self.elections {
            let n_won = contest.seats_won(&tally) as usize;
            contest.seats[..n_won].iter().for_each(|votes| add_votes(tally.to_mut(), votes, true));
        }
        let has = |right: Option<usize>| right.is_none_or(|counter| tally[counter].seats > 0);
        let open = self.ways.iter().filter(|way| has(way.right) && has(self.backing));
        open.fold(0.0, |best, way| if best < 1.0 { way.value(&tally).max(best) } else { best })
    }
}

/// Returns whether the players of a route have any chance without these parties, which are in
/// order.
fn can_pass_without(route: &Compound, parties: &[PartyId]) -> bool {
    let mut parties = parties.iter().peekable();
    let is_other = |player: &usize| {
        while parties.next_if(|party| **party < route.parties[*player]).is_some() {}
        parties.peek() != Some(&&route.parties[*player])
    };
    route.win_prob(&route.tally_players((0..route.parties.len()).filter(is_other)), PanelDraw::Fair)
        > 0.0
}

impl Way {
    fn value(&self, tally: &[Side]) -> f64 {
        let mut own = Cow::Borrowed(&tally[self.counters.clone()]);
        let [lacks, has] = &self.proposer_votes;
        if lacks != has {
            add_votes(own.to_mut(), lacks, false);
            add_votes(own.to_mut(), has, true);
        }
        self.game.win_prob(&own, PanelDraw::Fair)
    }
}

impl Contest {
    fn seats_won(&self, tally: &[Side]) -> u32 {
        let by_votes = self.seats_won_by_votes(tally[self.counter]);
        if self.caps.is_empty() {
            return by_votes;
        }
        let mut own_room = 0;
        let mut others_room = 0;
        for cap in &self.caps {
            let n_own = tally[cap.counter].seats;
            own_room += if cap.n_electors == 0 || n_own > 0 { cap.n_seats } else { 0 };
            others_room +=
                if cap.n_electors == 0 || n_own < cap.n_electors { cap.n_seats } else { 0 };
        }
        // What the others may not hold falls to the coalition.
        by_votes.max(self.rule.seats.saturating_sub(others_room)).min(own_room)
    }

    fn seats_won_by_votes(&self, own: Side) -> u32 {
        let others = self.electorate - own;
        if self.is_even && self.rule.ballot != Ballot::Stv {
            return self.rule.seats_won(own.seats, others.seats);
        }
        let by_weight = self.rule.seats_won_by_weight(own.weight.0, others.weight.0);
        match self.rule.ballot {
            // Nobody on either side can split a vote.
            Ballot::Single => {
                by_weight.max(self.rule.seats.saturating_sub(others.seats)).min(own.seats)
            }
            Ballot::Block | Ballot::Ranked | Ballot::Stv => by_weight,
        }
    }
}
