//! Finds who was decisive: would a stage have led elsewhere had a member stayed away, or acted in any other way? The
//! counterfactual is one step, with the same state and random numbers.
//!
//! Only the proposal's next destination counts: rejection by votes against equals rejection by missing votes. An unfinished
//! stage is advanced to its last day with no further actions; if still open, that is a distinct outcome.

use crate::event::Event;
use crate::world::World;
use crate::world::attention::readers::{Act, Marks, Readers};
use crate::world::decisions::stage_state::NO_RUN;
use crate::world::decisions::{proposal_state::ProposalState, slot::Slot};
use folkmoot_base::rules::route::{self, Ending, Judge, Stage, Step};
use folkmoot_base::rules::{Asks, Count, Facts, GroupFacts, Side};
use folkmoot_base::units::{BodyId, GroupId, PartyId, Ticks, Weight};
use std::ops::Range;

/// What is left of a stage's facts without some of those who acted.
#[derive(Clone, Debug, Default)]
struct Counterfactual {
    count: Count,
    objections: Side,
    pending: Side,
    groups: Vec<GroupFacts>,
    /// Whether ballots are in the groups too.
    by_group: bool,
}

impl Counterfactual {
    fn start(&mut self, state: &ProposalState) {
        self.by_group = state.stage_state.by_group;
        self.count = state.stage_state.count;
        self.objections = state.stage_state.objections;
        self.pending = state.stage_state.pending;
        self.groups.clear();
        self.groups.extend_from_slice(&state.stage_state.groups);
    }

    /// Without what a reader in this run of seats did.
    fn drop(&mut self, state: &ProposalState, p: usize, run: u32) {
        self.take(state.readers.act[p], state.stage_state.carries(p), run);
    }

    /// Without that much of an act.
    fn take(&mut self, act: Act, part: Side, run: u32) {
        self.each_side(act, run, |side| {
            side.seats -= part.seats;
            side.weight -= part.weight;
        });
    }

    /// As if a reader in this run had done this instead, with all that it speaks for.
    fn add(&mut self, state: &ProposalState, p: usize, run: u32, act: Act) {
        self.each_side(act, run, |side| *side = *side + state.stage_state.carries(p));
    }

    /// The sums that an act goes into.
    fn each_side(&mut self, act: Act, run: u32, change: impl Fn(&mut Side)) {
        if self.by_group {
            let group = &mut self.groups[run as usize];
            match act {
                Act::Yes => change(&mut group.approvals),
                Act::No | Act::Veto | Act::Abstain => change(&mut group.refusals),
                Act::None | Act::Judged | Act::Stands => {}
            }
        }
        match act {
            Act::None => {}
            Act::Yes => change(&mut self.count.yes),
            Act::No => change(&mut self.count.no),
            Act::Abstain => change(&mut self.count.abstain),
            Act::Veto => {
                change(&mut self.count.no);
                change(&mut self.objections);
            }
            Act::Judged => change(&mut self.pending),
            Act::Stands => {
                change(&mut self.objections);
                change(&mut self.groups[run as usize].objections);
            }
        }
    }
}

/// What the seats of one run did, by act: in one walk over them, so that single seats are looked at only where one may count.
#[derive(Clone, Copy, Debug)]
struct RunActions {
    /// Those who did it.
    sums: [Side; Act::ALL.len()],
    /// The heaviest of them.
    heaviest: [Option<(Weight, usize)>; Act::ALL.len()],
}

impl RunActions {
    /// Of the readers in a range who are entitled, or were when they acted.
    fn of(state: &ProposalState, range: Range<usize>) -> RunActions {
        let (first, weights) = (range.start, state.stage_state.weight.of(range.clone()));
        match state.stage_state.mandates.is_empty() {
            true => RunActions::count(&state.readers, range, |p| Side { seats: 1, weight: weights[p - first] }),
            false => RunActions::count(&state.readers, range, |p| state.stage_state.carries(p)),
        }
    }

    #[inline]
    fn count(readers: &Readers, range: Range<usize>, carries: impl Fn(usize) -> Side) -> RunActions {
        let mut conduct = RunActions { sums: [Side::default(); Act::ALL.len()], heaviest: [None; Act::ALL.len()] };
        // What is heavier than the heaviest so far: the first of equals is kept.
        let mut bars = [Weight(0); Act::ALL.len()];
        let seats = readers.act[range.clone()].iter().zip(&readers.marks[range.clone()]);
        for (p, (act, marks)) in range.zip(seats) {
            let (at, carried) = (*act as usize, carries(p));
            conduct.sums[at] = conduct.sums[at] + carried;
            if carried.weight >= bars[at] && marks.any(Marks::SEATED) {
                bars[at] = carried.weight + Weight(1);
                conduct.heaviest[at] = Some((carried.weight, p));
            }
        }
        conduct
    }

    /// Whether anybody did anything.
    fn has_any_action(&self) -> bool {
        self.sums.iter().skip(1).any(|side| side.seats > 0)
    }
}

/// What a member can do in a stage, as far as the rule counts it. Whether an objection that others judge would stand is not for
/// its author to say, so it turns nothing.
fn possible_acts(stage: &Stage) -> &'static [Act] {
    match (stage.mechanism.asks(), stage.judge) {
        (Asks::Nothing | Asks::Choice(_), _) => &[],
        (Asks::Ballot, _) if stage.mechanism.takes_vetoes() => &[Act::None, Act::Yes, Act::No, Act::Abstain, Act::Veto],
        (Asks::Ballot, _) => &[Act::None, Act::Yes, Act::No, Act::Abstain],
        (Asks::Consent, Judge::Nobody) => &[Act::None, Act::Yes, Act::Stands],
        (Asks::Consent, _) => &[Act::None, Act::Yes],
        (Asks::Objection, Judge::Nobody) => &[Act::None, Act::Stands],
        (Asks::Objection, _) => &[Act::None],
    }
}

/// What has been tried within a run of seats, by act: whoever weighs no more than somebody who turned nothing turns nothing, whoever
/// weighs no less than somebody who turned the stage turns it. No rule gives less weight more to say.
#[derive(Clone, Copy)]
struct TrialCache {
    /// Up to these weights, exclusive, nothing turns.
    nothing_below: [Weight; Act::ALL.len()],
    /// From these weights on something does.
    something_from: [Weight; Act::ALL.len()],
}

impl TrialCache {
    const UNTRIED: TrialCache =
        TrialCache { nothing_below: [Weight(0); Act::ALL.len()], something_from: [Weight(u64::MAX); Act::ALL.len()] };

    /// Whether anybody may turn the stage, as far as the heaviest of each act tell.
    fn may_any_turn(
        &mut self,
        state: &ProposalState,
        conduct: &RunActions,
        acts: &[Act],
        mut trial: impl FnMut(usize) -> bool,
    ) -> bool {
        let mut turns = |act: &Act| {
            let heaviest = conduct.heaviest[*act as usize];
            heaviest.is_some_and(|(weight, p)| self.is_decisive(*act, weight, || trial(p)))
        };
        !state.stage_state.mandates.is_empty() || acts.iter().any(&mut turns)
    }

    /// Whether somebody turns nothing, as follows from earlier trials.
    #[inline]
    fn is_hopeless(&self, act: Act, weight: Weight) -> bool {
        weight < self.nothing_below[act as usize]
    }

    /// Whether somebody turns the stage, by trial if that does not follow from earlier ones.
    #[inline]
    fn is_decisive(&mut self, act: Act, weight: Weight, trial: impl FnOnce() -> bool) -> bool {
        if self.is_hopeless(act, weight) {
            return false;
        }
        if weight >= self.something_from[act as usize] {
            return true;
        }
        let turns = trial();
        if turns {
            self.something_from[act as usize] = weight;
        } else {
            self.nothing_below[act as usize] = weight + Weight(1);
        }
        turns
    }
}

/// What does not change when somebody stays away.
#[derive(Clone, Copy)]
struct FixedFacts<'s> {
    stage: &'s Stage,
    ending: Ending,
    /// Where each ending leads: one way out for whatever is refused.
    fates: [Step; 3],
    /// How long the stage can last.
    longest: Ticks,
    /// As they are, but for the groups.
    facts: Facts<'s>,
}

impl FixedFacts<'_> {
    /// Whether the proposal would have gone elsewhere, or nowhere.
    fn changes_next_step(&self, without: &Counterfactual) -> bool {
        let mut facts = Facts {
            count: without.count,
            // With delegation no ballot counts as final here, so the stage is taken to its last day.
            own_ballots: self.facts.own_ballots.map(|_| Default::default()),
            objections: without.objections,
            pending: without.pending,
            groups: &without.groups,
            memory: self.stage.mechanism.memory_without(self.facts.memory, &self.facts.count, &without.count),
            ..self.facts
        };
        let ending = self.stage.ending(&facts).or_else(|| {
            facts.elapsed = self.longest;
            self.stage.ending(&facts)
        });
        ending.is_none_or(|ending| self.fates[ending as usize] != self.fates[self.ending as usize])
    }
}

/// Kept for its buffers: whoever needs one fills it first.
#[derive(Default)]
pub(in crate::world) struct Scratch {
    without: Counterfactual,
    conducts: Vec<RunActions>,
    /// Whether nobody wants to know.
    is_off: bool,
}

impl World<'_> {
    /// Nobody is told decisive any more, in this run and in those that follow.
    pub(crate) fn skip_pivots(&mut self) {
        self.pivotal.is_off = true;
    }

    /// Tells who was decisive in a stage that ends like this, then who could have been.
    pub(in crate::world) fn note_who_counted(&mut self, stage: &Stage, slot: Slot, ending: Ending) {
        let state = &self.states[slot.idx()];
        let Some(body) = self.seats.row(state.stage_state.row).body.filter(|_| !self.pivotal.is_off) else { return };
        let at = state.proposal.idx();
        let route = &self.scenario.kinds[self.kind_of(state.proposal).idx()].route;
        let fate = |ending| {
            let (cost, revisions) = (self.proposals.cost[at], self.proposals.revisions[at]);
            match route::advance(route, state.stage_state.stage, ending, cost, revisions) {
                Step::Lapsed | Step::Withdrawn => Step::Rejected,
                step => step,
            }
        };
        let frame = FixedFacts {
            stage,
            ending,
            fates: Ending::ALL.map(fate),
            longest: state.stage_state.latest.since(state.stage_state.opened),
            facts: self.facts(state, &[]),
        };
        self.pivotal.conducts.clear();
        let row = self.seats.row(state.stage_state.row);
        self.pivotal.conducts.extend(self.seats.runs(body).iter().map(|run| RunActions::of(state, run.up_to(row.seats))));
        self.note_decisive(&frame, slot);
        self.note_who_could_turn(&frame, slot, body);
    }

    /// Notes every party that some other act of its own would have turned the stage by.
    fn note_who_could_turn(&mut self, frame: &FixedFacts, slot: Slot, body: BodyId) {
        let World { states, seats, parties, events, pivotal: Scratch { without, conducts, .. }, .. } = self;
        let state = &states[slot.idx()];
        let (row, readers) = (seats.row(state.stage_state.row), &state.readers);
        let acts = possible_acts(frame.stage);
        for ((idx, run), conduct) in (0..).zip(seats.runs(body)).zip(conducts) {
            let mut turns_by_another_act = |p: usize| {
                acts.iter().filter(|act| **act != readers.act[p]).any(|act| {
                    without.start(state);
                    without.drop(state, p, idx);
                    without.add(state, p, idx, *act);
                    frame.changes_next_step(without)
                })
            };
            let mut trials = TrialCache::UNTRIED;
            if !trials.may_any_turn(state, conduct, &Act::ALL, &mut turns_by_another_act) {
                continue;
            }
            for p in run.up_to(row.seats) {
                let (act, weight) = (readers.act[p], state.stage_state.carries(p).weight);
                let may = || parties.active[p] && readers.marks[p].any(Marks::SEATED) && !state.stage_state.is_spoken_for(p);
                if !trials.is_hopeless(act, weight) && may() && trials.is_decisive(act, weight, || turns_by_another_act(p)) {
                    events.push(Event::CouldTurn(PartyId::at(p), state.proposal));
                }
            }
        }
    }

    /// Tells for whom the stage would have led elsewhere if they had not acted: each member, each group, the adversary's
    /// insiders.
    fn note_decisive(&mut self, frame: &FixedFacts, slot: Slot) {
        let World { states, parties, events, proposals, pivotal: Scratch { without, conducts, .. }, .. } = self;
        let state = &states[slot.idx()];
        let (proposal, readers) = (state.proposal, &state.readers);
        for (group, run) in (0..).map(GroupId).zip(&state.stage_state.run_of).filter(|(_, run)| **run != NO_RUN) {
            let conduct = &conducts[*run as usize];
            if !conduct.has_any_action() {
                continue;
            }
            without.start(state);
            Act::ALL.iter().for_each(|act| without.take(*act, conduct.sums[*act as usize], *run));
            let mut together = frame.changes_next_step(without).then_some(Event::GroupDecisive(group, proposal));
            let mut turns = |p: usize| {
                without.start(state);
                without.drop(state, p, *run);
                frame.changes_next_step(without)
            };
            let mut trials = TrialCache::UNTRIED;
            if trials.may_any_turn(state, conduct, &Act::ALL[1..], &mut turns) {
                for p in self.scenario.groups[group.idx()].parties().filter(|p| readers.act[*p] != Act::None) {
                    if trials.is_decisive(readers.act[p], state.stage_state.carries(p).weight, || turns(p)) {
                        events.push(Event::Decisive(PartyId::at(p), proposal));
                    }
                    events.extend(together.take());
                }
            }
            events.extend(together);
        }
        let was_bought = |p: &usize| parties.bought[*p] && readers.act[*p] != Act::None;
        if self.scenario.organisation.adversary.is_some() && (0..readers.act.len()).any(|p| was_bought(&p)) {
            without.start(state);
            for p in (0..readers.act.len()).filter(was_bought) {
                without.drop(state, p, state.stage_state.run_of[parties.group[p].idx()]);
            }
            if frame.changes_next_step(without) {
                proposals.adversary_decisive[proposal.idx()] = true;
                events.push(Event::AdversaryDecisive(proposal));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;
    use crate::world::decisions::stage_state::Mandate;
    use folkmoot_base::units::ProposalId;

    #[test]
    fn whoever_speaks_for_others_takes_their_votes_along() {
        let scenario = Scenario::load("../../scenarios/partnership.toml").expect("a shipped scenario");
        let mut state = ProposalState::new(ProposalId(0), &scenario);
        let ten = Side { seats: 10, weight: Weight(10) };
        state.stage_state.mandates = vec![Mandate { side: ten, spoken_for: false }; 2];
        state.readers.act[0] = Act::Yes;
        state.stage_state.count.yes = Side { seats: 19, weight: Weight(19) };
        state.stage_state.count.no = Side { seats: 7, weight: Weight(7) };
        let mut without = Counterfactual::default();
        without.start(&state);
        without.drop(&state, 0, 0);
        without.add(&state, 0, 0, Act::No);
        assert_eq!([without.count.yes.weight, without.count.no.weight], [Weight(9), Weight(17)]);
    }
}
