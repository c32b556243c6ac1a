//! A route as one compound game. A coalition carries a proposal if it is accepted while all others
//! vote no and object, and stops it if all others together cannot carry it. The players are
//! members: all seats of a member act together.
//!
//! ```text
//!   route, cost, seats -- stage_outcome --> Compound --+-- smallest_coalition  who carries, stops
//!                                                      +-- bdd                 indices, counted
//!                                                      +-- sampling            indices, sampled
//! ```
//!
//! Start with `Compound` in this file. A coalition is represented by its *tally*: one *counter* of
//! seats and weight for each stage, or for each group where a stage counts groups. `stage_outcome`
//! turns a tally into a stage's ending, with `judges` for objections that are ruled on.
//!
//! `ways` builds the games of a ring, one for each set of spending limits. In those, `low_turnout`
//! lets the others stay out.
//!
//! `request_game` adds the right to propose and the elections that fill seats. `quick_shapley`
//! computes its Shapley values cheaply enough for every run: counted in `shapley_table`, or for
//! very large games sampled in `blocked_orders`.
//!
//! Nobody changes sides, so that what is sent back for revision ends as it did before. A coalition
//! may lose a stage on purpose where that opens an easier way: a further member never does harm.
//! Where a panel is drawn, a coalition carries with a probability.
//!
//! # Source
//! Shapley, "Simple Games: An Outline of the Descriptive Theory" (1962), compound games.

mod bdd;
mod blocked_orders;
mod judges;
mod low_turnout;
mod quick_shapley;
mod request_game;
mod sampling;
mod shapley_table;
mod smallest_coalition;
mod stage_outcome;
mod ways;

pub use quick_shapley::QuickShapley;
pub use request_game::{ElectedSeats, RequestGame, Rights};
pub use stage_outcome::{Assembly, Participants, Seating};
pub use ways::{Others, WayEnd, Ways};

use super::{Acts, Estimate, Method};
use crate::random::Stream;
use crate::rules::route::{Ending, advance, begin, bypass, is_same_place};
use crate::rules::{Route, Side, Step};
use crate::units::{Money, PartyId, StageId};
use serde::Serialize;
use smallvec::SmallVec;
use stage_outcome::{GameStage, PanelDraw};

/// The game of a route for proposals of one cost.
#[derive(Clone, Debug, PartialEq)]
pub struct Compound {
    /// Each stage with the successors of its three endings. A stage comes after all that it leads
    /// to.
    stages: Vec<(GameStage, [Successor; 3])>,
    first_step: Successor,
    /// The players, in the order of their ids.
    parties: Vec<PartyId>,
    /// What each player adds to a tally.
    votes: Vec<TallyContribution>,
    /// The tally of all players. A tally has a counter for each stage, or for each group in a stage
    /// that counts groups.
    full_tally: Vec<Side>,
}

/// What a player adds to which counters of a tally.
type TallyContribution = SmallVec<(usize, Side), 1>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Successor {
    Success,
    Failure,
    Hurdle(usize),
}

/// The power of a party or of a group; each from 0 to 1, and absent where it is a share of nothing.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Indices {
    /// The probability that the outcome depends on the party when all others toss a coin; a group
    /// acts as one.
    pub banzhaf_absolute: Estimate,
    /// Share of all swings; of a group, the sum over its members.
    pub banzhaf: Option<Estimate>,
    /// The share of the orders of joining in which the party is pivotal; for a group, the sum over
    /// its members.
    pub shapley_shubik: Estimate,
    /// The share of winning coalitions that the party breaks by leaving; a group leaves as one.
    pub coleman_prevent: Option<Estimate>,
    /// The share of losing coalitions that the party makes win by joining; a group joins as one.
    pub coleman_initiate: Option<Estimate>,
}

/// Everybody's power in a [`Compound`].
#[derive(Clone, Debug, PartialEq)]
pub struct PowerTable {
    /// How the indices were computed. Exact ones are still subject to the rounding of floats.
    pub method: Method,
    /// Coleman's power to act: share of coalitions that carry, 0 to 1.
    pub act: Estimate,
    /// Each party's indices, in the order of [`Compound::parties`].
    pub parties: Vec<Indices>,
    /// Each group's indices, up to the last group that has a player.
    pub groups: Vec<Indices>,
}

/// Builds a compound game by walking the stages of a route.
struct CompoundBuilder<'r> {
    route: &'r Route,
    cost: Money,
    participants: &'r mut dyn FnMut(StageId) -> Participants,
    /// Whether a stage that is no voting game is passed by chance, instead of being an error.
    approximates: bool,
    /// The node of each stage that has been visited.
    successor_by_stage: Vec<Option<Successor>>,
    stages: Vec<(GameStage, [Successor; 3])>,
    contributions: Vec<(PartyId, (usize, Side))>,
    n_counters: usize,
}

impl CompoundBuilder<'_> {
    fn add_step(&mut self, step: Step) -> Result<Successor, &'static str> {
        let stage = match step {
            Step::Enter(stage) | Step::Escalate(stage) => stage,
            Step::Passed => return Ok(Successor::Success),
            Step::Revise(..) | Step::Rejected | Step::Lapsed | Step::Withdrawn => {
                return Ok(Successor::Failure);
            }
        };

        // Those who want a proposal avoid an optional stage unless passing it saves others, and
        // unless they can pass it.
        let other_way = bypass(self.route, step, self.cost);
        let after_pass = advance(self.route, stage, Ending::Pass, self.cost, u8::MAX);
        if let Some(other_way) = other_way
            && is_same_place(self.route, after_pass, other_way)
        {
            return self.add_step(other_way);
        }
        if let Some(known) = self.successor_by_stage[stage.idx()] {
            return Ok(known);
        }

        // What comes back to a stage goes round for ever.
        self.successor_by_stage[stage.idx()] = Some(Successor::Failure);
        let rule = &self.route[stage.idx()];
        let participants = (self.participants)(stage);
        let hurdle =
            match GameStage::new(rule, &participants, self.n_counters, &mut self.contributions) {
                Err(_) if self.approximates => GameStage::by_chance(
                    rule,
                    &participants,
                    self.n_counters,
                    &mut self.contributions,
                ),
                hurdle => hurdle?,
            };
        self.n_counters = hurdle.counters.end;

        let mut next = [Successor::Failure; 3];
        for ending in hurdle.endings.iter().flatten() {
            let onward = advance(self.route, stage, *ending, self.cost, u8::MAX);
            next[*ending as usize] =
                self.add_step(other_way.filter(|_| *ending != Ending::Pass).unwrap_or(onward))?;
        }

        self.stages.push((hurdle, next));
        Ok(*self.successor_by_stage[stage.idx()].insert(Successor::Hurdle(self.stages.len() - 1)))
    }
}

impl Compound {
    /// Builds the game of a route for a proposal of this cost.
    ///
    /// * `assembly`: who sits in a stage; asked once for each that some coalition can bring the
    ///   proposal to.
    ///
    /// # Errors
    /// Returns, as a clause, why there is no game: a rule on the route is no voting game, or the
    /// outcome depends on nobody.
    pub fn of(
        route: &Route,
        cost: Money,
        assembly: &mut dyn FnMut(StageId) -> Assembly,
    ) -> Result<Compound, &'static str> {
        Compound::of_participants(route, cost, &mut |stage| assembly(stage).into())
    }

    /// Builds the game of a route as [`Compound::of`] does, with judges and delegated votes.
    pub fn of_participants(
        route: &Route,
        cost: Money,
        participants: &mut dyn FnMut(StageId) -> Participants,
    ) -> Result<Compound, &'static str> {
        let game = Compound::build(route, cost, false, participants)?;
        match [Acts::Carry, Acts::Stop].map(|acts| game.is_sure_to_succeed(acts, &game.full_tally))
        {
            [false, _] => Err(Compound::NEVER),
            [_, false] => Err(Compound::ALWAYS),
            [true, true] => Ok(game),
        }
    }

    /// Builds the game of a route, without checking that its outcome depends on anybody.
    fn build(
        route: &Route,
        cost: Money,
        approximates: bool,
        participants: &mut dyn FnMut(StageId) -> Participants,
    ) -> Result<Compound, &'static str> {
        let mut builder = CompoundBuilder {
            route,
            cost,
            participants,
            approximates,
            successor_by_stage: vec![None; route.len()],
            stages: Vec::new(),
            contributions: Vec::new(),
            n_counters: 0,
        };
        let first_step = builder.add_step(begin(route, cost))?;
        Ok(Compound::of_parts(
            builder.stages,
            first_step,
            builder.contributions,
            builder.n_counters,
        ))
    }

    fn of_parts(
        stages: Vec<(GameStage, [Successor; 3])>,
        first_step: Successor,
        contributions: Vec<(PartyId, (usize, Side))>,
        n_counters: usize,
    ) -> Compound {
        let (parties, votes) = votes_by_party(contributions);
        let mut full_tally = vec![Side::default(); n_counters];
        votes.iter().for_each(|votes| add_votes(&mut full_tally, votes, true));
        Compound { stages, first_step, parties, votes, full_tally }
    }

    /// Why a route that accepts nothing is no game.
    pub const NEVER: &'static str = "not even all together can carry it";

    /// Why a route that accepts everything is no game.
    pub const ALWAYS: &'static str = "nobody can stop it";

    /// Returns the players: all parties with a seat on the route, in the order of their ids.
    pub fn parties(&self) -> &[PartyId] {
        &self.parties
    }

    /// Whether these parties, each named once, carry or stop a proposal against all others, whoever
    /// is drawn for a panel.
    pub fn can(&self, acts: Acts, parties: &[PartyId]) -> bool {
        self.is_sure_to_succeed(acts, &self.tally_players(self.voters(parties)))
    }

    /// Returns whether all players among `parties` have the same votes in every stage.
    pub fn are_alike(&self, parties: &[PartyId]) -> bool {
        self.voters(parties).is_sorted_by(|one, other| self.votes[*one] == self.votes[*other])
    }

    /// Whether each of these parties weighs at least as much as each of the others, in every stage.
    pub fn outweigh(&self, parties: &[PartyId], others: &[PartyId]) -> bool {
        (0..self.full_tally.len()).all(|counter| {
            let weight = |player: usize| {
                self.votes[player]
                    .iter()
                    .find(|(at, _)| *at == counter)
                    .map_or(0, |(_, side)| side.weight.0)
            };
            self.voters(parties).map(weight).min() >= self.voters(others).map(weight).max()
        })
    }

    /// Computes every party's and group's power: by counting if that takes only seconds, else by
    /// sampling from the stream.
    ///
    /// * `group_of`: the group of each of [`Compound::parties`], from 0.
    pub fn power(&self, group_of: &[usize], stream: &mut Stream) -> PowerTable {
        self.exact_power_table(group_of).unwrap_or_else(|| self.sampled(group_of, None, stream))
    }

    fn voters(&self, parties: &[PartyId]) -> impl Iterator<Item = usize> {
        parties.iter().filter_map(|party| party.place_in(&self.parties, |player| *player))
    }

    fn tally_players(&self, players: impl IntoIterator<Item = usize>) -> Vec<Side> {
        let mut tally = vec![Side::default(); self.full_tally.len()];
        players.into_iter().for_each(|player| self.update_tally(&mut tally, player, true));
        tally
    }

    /// Adds a player's votes to a tally if it `joins`, and subtracts them otherwise.
    fn update_tally(&self, tally: &mut [Side], player: usize, joins: bool) {
        add_votes(tally, &self.votes[player], joins);
    }

    /// Returns whether the coalition with this tally carries or stops a proposal, whichever panel
    /// is drawn.
    fn is_sure_to_succeed(&self, acts: Acts, tally: &[Side]) -> bool {
        match acts {
            Acts::Carry => self.win_prob(tally, PanelDraw::Worst) > 0.5,
            Acts::Stop => {
                self.win_prob(&subtract_tallies(&self.full_tally, tally), PanelDraw::Best) < 0.5
            }
        }
    }

    /// Returns the probability that the coalition with this tally carries a proposal.
    fn win_prob(&self, tally: &[Side], lot: PanelDraw) -> f64 {
        let from = |next: Successor, known: &[f64]| match next {
            Successor::Success => 1.0,
            Successor::Failure => 0.0,
            Successor::Hurdle(at) => known[at],
        };
        let mut known = Vec::with_capacity(self.stages.len());
        for (hurdle, next) in &self.stages {
            known.push(hurdle.chance(tally, lot, next.map(|next| from(next, &known))));
        }
        from(self.first_step, &known)
    }
}

/// Returns the parties in order, and what each adds to a tally.
fn votes_by_party(
    mut contributions: Vec<(PartyId, (usize, Side))>,
) -> (Vec<PartyId>, Vec<TallyContribution>) {
    contributions.sort_by_key(|(party, _)| *party);
    let by_party = contributions.chunk_by(|one, next| one.0 == next.0);
    by_party
        .map(|own| (own[0].0, own.iter().map(|(_, vote)| *vote).collect::<TallyContribution>()))
        .unzip()
}

/// Adds votes to a tally, or takes them away.
fn add_votes(tally: &mut [Side], votes: &[(usize, Side)], joins: bool) {
    for &(counter, vote) in votes {
        tally[counter] = if joins { tally[counter] + vote } else { tally[counter] - vote };
    }
}

/// Returns the place in an order of the player with whom the value of a tally rises above a bar, by
/// bisection. `before` is the tally of those who precede the order.
fn pivotal_place(
    votes: &[TallyContribution],
    mut before: Vec<Side>,
    value: &dyn Fn(&[Side]) -> f64,
    mut order: &[usize],
    bar: f64,
) -> usize {
    let mut place = 0;
    while order.len() > 1 {
        let (early, late) = order.split_at(order.len() / 2);
        let mut with = before.clone();
        early.iter().for_each(|player| add_votes(&mut with, &votes[*player], true));
        if value(&with) > bar {
            order = early;
        } else {
            (order, before, place) = (late, with, place + early.len());
        }
    }
    place
}

fn add_tallies(tally: &[Side], more: &[Side]) -> Vec<Side> {
    tally.iter().zip(more).map(|(some, more)| *some + *more).collect()
}

fn subtract_tallies(tally: &[Side], part: &[Side]) -> Vec<Side> {
    tally.iter().zip(part).map(|(all, part)| *all - *part).collect()
}
