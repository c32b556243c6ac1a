//! Finds who was decisive: would a stage have led elsewhere had a member stayed away, or acted in
//! any other way? The counterfactual is one step, with the same state and random numbers.
//!
//! Only the proposal's next destination counts: rejection by votes against equals rejection by
//! missing votes. An unfinished stage is advanced to its last day with no further actions; if still
//! open, that is a distinct outcome.

use super::counterfactual_tally::Counterfactual;
use super::proposal_state::ProposalState;
use super::seat_run_actions::SeatRunActions;
use super::stage_state::NO_SEAT_RUN;
use crate::event::Event;
use crate::world::attention::readers::{Flags, StageAction};
use crate::world::{Bodies, Decisions, Members, Run, Slot};
use folkmoot_base::rules::route::{self, Ending, Judge, Stage, Step};
use folkmoot_base::rules::{Asks, Facts, Side};
use folkmoot_base::units::{BodyId, GroupId, PartyId, Ticks, Weight};

/// Returns the acts open to a member in a stage, as far as the rule counts them; empty if the stage
/// asks for nothing, or for a choice among proposals. An objection that others judge is left out,
/// because its author cannot make it stand.
fn possible_acts(stage: &Stage) -> &'static [StageAction] {
    match (stage.mechanism.asks(), stage.judge) {
        (Asks::Nothing | Asks::Choice(_), _) => &[],
        (Asks::Ballot, _) if stage.mechanism.takes_vetoes() => &[
            StageAction::None,
            StageAction::Yes,
            StageAction::No,
            StageAction::Abstain,
            StageAction::Veto,
        ],
        (Asks::Ballot, _) => {
            &[StageAction::None, StageAction::Yes, StageAction::No, StageAction::Abstain]
        }
        (Asks::Consent, Judge::Nobody) => {
            &[StageAction::None, StageAction::Yes, StageAction::Stands]
        }
        (Asks::Consent, _) => &[StageAction::None, StageAction::Yes],
        (Asks::Objection, Judge::Nobody) => &[StageAction::None, StageAction::Stands],
        (Asks::Objection, _) => &[StageAction::None],
    }
}

/// Bounds on the weight that changes a stage's outcome, for each act within one run of seats.
///
/// No rule gives less weight more voting power. So a trial that changes nothing rules out all
/// members who weigh no more, and one that changes the outcome holds for all who weigh no less.
#[derive(Clone, Copy)]
struct PivotalityCache {
    /// For each act, the weight below which a member cannot change the outcome.
    not_pivotal_below: [Weight; StageAction::ALL.len()],
    /// For each act, the least weight that is known to change the outcome.
    pivotal_from: [Weight; StageAction::ALL.len()],
}

impl PivotalityCache {
    const EMPTY: PivotalityCache = PivotalityCache {
        not_pivotal_below: [Weight(0); StageAction::ALL.len()],
        pivotal_from: [Weight(u64::MAX); StageAction::ALL.len()],
    };

    /// Returns whether any member may change the outcome, by trying the heaviest member of each
    /// act. Always `true` if the stage has delegated votes.
    fn may_any_be_pivotal(
        &mut self,
        state: &ProposalState,
        conduct: &SeatRunActions,
        acts: &[StageAction],
        mut trial: impl FnMut(StageAction, Side) -> bool,
    ) -> bool {
        let mut turns = |act: &StageAction| {
            conduct.heaviest(*act).is_some_and(|weight| {
                self.is_decisive(*act, weight, || trial(*act, Side { seats: 1, weight }))
            })
        };
        !state.stage_state.mandates.is_empty() || acts.iter().any(&mut turns)
    }

    /// Returns whether earlier trials show that a member of this act and weight changes nothing.
    #[inline]
    fn is_ruled_out(&self, act: StageAction, weight: Weight) -> bool {
        weight < self.not_pivotal_below[act as usize]
    }

    /// Returns whether a member of this act and weight changes the outcome. Calls `trial` only if
    /// earlier trials do not give the answer.
    #[inline]
    fn is_decisive(
        &mut self,
        act: StageAction,
        weight: Weight,
        trial: impl FnOnce() -> bool,
    ) -> bool {
        if self.is_ruled_out(act, weight) {
            return false;
        }
        if weight >= self.pivotal_from[act as usize] {
            return true;
        }

        let turns = trial();
        if turns {
            self.pivotal_from[act as usize] = weight;
        } else {
            self.not_pivotal_below[act as usize] = weight + Weight(1);
        }
        turns
    }
}

/// The facts of an ended stage that all counterfactual tallies share.
#[derive(Clone, Copy)]
struct FixedFacts<'s> {
    stage: &'s Stage,
    ending: Ending,
    /// The step to which each ending leads. Lapsing and withdrawal count as rejection.
    next_steps: [Step; 3],
    /// How long the stage can last.
    max_duration: Ticks,
    /// The actual facts of the stage, without the tallies by group.
    facts: Facts<'s>,
}

impl FixedFacts<'_> {
    /// Returns whether the counterfactual tally would have sent the proposal elsewhere, or left the
    /// stage open.
    fn changes_next_step(&self, without: &Counterfactual) -> bool {
        let mut facts = Facts {
            count: without.vote_count,
            // With delegation no ballot counts as final here, so the stage is taken to its last
            // day.
            own_ballots: self.facts.own_ballots.map(|_| Default::default()),
            objections: without.objections,
            pending: without.pending_objections,
            groups: &without.groups,
            memory: self.stage.mechanism.memory_without(
                self.facts.memory,
                &self.facts.count,
                &without.vote_count,
            ),
            ..self.facts
        };
        let ending = self.stage.ending(&facts).or_else(|| {
            facts.elapsed = self.max_duration;
            self.stage.ending(&facts)
        });
        ending.is_none_or(|ending| {
            self.next_steps[ending as usize] != self.next_steps[self.ending as usize]
        })
    }
}

/// Scratch buffers for finding decisive members. Each user fills a buffer before reading it.
#[derive(Default)]
pub(in crate::world) struct PivotalityBuffers {
    counterfactual: Counterfactual,
    seat_run_actions: Vec<SeatRunActions>,
    /// Whether the search for decisive members is switched off.
    disabled: bool,
}

impl Decisions<'_> {
    /// Switches off the search for decisive members, in this run and in later runs.
    pub(crate) fn disable_pivotality(&mut self) {
        self.pivot_buffers.disabled = true;
    }

    pub(crate) fn records_pivotality(&self) -> bool {
        !self.pivot_buffers.disabled
    }

    /// Records as events who was decisive in a stage with this ending, then who could have been.
    /// Does nothing for a stage without a deciding body.
    #[inline(never)]
    #[expect(clippy::too_many_arguments, reason = "the signature lists what it can change")]
    pub(crate) fn record_pivotality(
        &mut self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        events: &mut Vec<Event>,
        slot: Slot,
        ending: Ending,
        facts: Facts,
    ) {
        let stage = self.stage(slot);
        let state = &self.states[slot.idx()];
        let Some(body) = bodies.seats.row(state.stage_state.row).body else { return };

        let at = state.proposal.idx();
        let route = self.route_of(run, state.proposal);
        let fate = |ending| {
            let cost = self.proposals.cost[at];
            let revisions = self.proposals.revisions[at];
            match route::advance(route, state.stage_state.stage, ending, cost, revisions) {
                Step::Lapsed | Step::Withdrawn => Step::Rejected,
                step => step,
            }
        };
        let frame = FixedFacts {
            stage,
            ending,
            next_steps: Ending::ALL.map(fate),
            max_duration: state.stage_state.latest.since(state.stage_state.opened),
            facts,
        };

        self.pivot_buffers.seat_run_actions.clear();
        let n_seats = state.stage_state.n_seats(&bodies.seats);
        self.pivot_buffers.seat_run_actions.extend(
            bodies
                .seats
                .runs(body)
                .iter()
                .map(|seat_run| SeatRunActions::from_state(state, seat_run.up_to(n_seats))),
        );

        self.record_decisive(run, events, members, &frame, slot);
        self.record_potential_pivots(events, members, bodies, &frame, slot, body);
    }

    /// Records an event for each active, seated party who could have changed the stage's outcome by
    /// another act. Skips parties for whom a delegate voted.
    fn record_potential_pivots(
        &mut self,
        events: &mut Vec<Event>,
        members: &Members,
        bodies: &Bodies,
        frame: &FixedFacts,
        slot: Slot,
        body: BodyId,
    ) {
        let Decisions {
            states,
            pivot_buffers: PivotalityBuffers { counterfactual, seat_run_actions, .. },
            ..
        } = self;
        let seats = &bodies.seats;
        let parties = &members.table;
        let state = &states[slot.idx()];
        let n_seats = state.stage_state.n_seats(seats);
        let readers = &state.readers;
        let acts = possible_acts(frame.stage);

        for ((idx, seat_run), conduct) in (0..).zip(seats.runs(body)).zip(seat_run_actions) {
            let mut turns_by_another_act = |own: StageAction, carried: Side| {
                acts.iter().filter(|act| **act != own).any(|act| {
                    counterfactual.reset_to_actual(state);
                    counterfactual.subtract_act(own, carried, idx);
                    counterfactual.add_act(*act, carried, idx);
                    frame.changes_next_step(counterfactual)
                })
            };

            let mut trials = PivotalityCache::EMPTY;
            if !trials.may_any_be_pivotal(
                state,
                conduct,
                &StageAction::ALL,
                &mut turns_by_another_act,
            ) {
                continue;
            }

            for p in seat_run.up_to(n_seats) {
                let act = readers.act[p];
                let carried @ Side { weight, .. } = state.stage_state.carries(p);
                let may = || {
                    parties.active()[p]
                        && readers.marks[p].any(Flags::SEATED)
                        && !state.stage_state.is_spoken_for(p)
                };
                if !trials.is_ruled_out(act, weight)
                    && may()
                    && trials.is_decisive(act, weight, || turns_by_another_act(act, carried))
                {
                    events.push(Event::CouldTurn(PartyId::at(p), state.proposal));
                }
            }
        }
    }

    /// Records an event for each member and each group without whose acts the stage would have led
    /// elsewhere, and likewise for the adversary's insiders together. If the insiders were
    /// decisive, also sets the proposal's `adversary_decisive`.
    fn record_decisive(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
        frame: &FixedFacts,
        slot: Slot,
    ) {
        let Decisions {
            states,
            proposals,
            pivot_buffers: PivotalityBuffers { counterfactual: without, seat_run_actions, .. },
            ..
        } = self;
        let parties = &members.table;
        let state = &states[slot.idx()];
        let proposal = state.proposal;
        let readers = &state.readers;

        for (group, seat_run) in (0..)
            .map(GroupId)
            .zip(&state.stage_state.run_of)
            .filter(|(_, seat_run)| **seat_run != NO_SEAT_RUN)
        {
            let conduct = &seat_run_actions[*seat_run as usize];
            if conduct.totals().next().is_none() {
                continue;
            }

            without.reset_to_actual(state);
            conduct.totals().for_each(|(act, total)| without.subtract_act(act, total, *seat_run));
            let mut together =
                frame.changes_next_step(without).then_some(Event::GroupDecisive(group, proposal));

            let mut turns = |act: StageAction, carried: Side| {
                without.reset_to_actual(state);
                without.subtract_act(act, carried, *seat_run);
                frame.changes_next_step(without)
            };
            let mut trials = PivotalityCache::EMPTY;
            if trials.may_any_be_pivotal(state, conduct, &StageAction::ALL[1..], &mut turns) {
                for p in run.in_force.groups[group.idx()]
                    .parties()
                    .filter(|p| readers.act[*p] != StageAction::None)
                {
                    let act = readers.act[p];
                    let carried = state.stage_state.carries(p);
                    if trials.is_decisive(act, carried.weight, || turns(act, carried)) {
                        events.push(Event::Decisive(PartyId::at(p), proposal));
                    }
                    events.extend(together.take());
                }
            }
            events.extend(together);
        }

        let was_bought = |p: &usize| parties.bought()[*p] && readers.act[*p] != StageAction::None;
        if run.in_force.organisation.adversary.is_some()
            && (0..readers.act.len()).any(|p| was_bought(&p))
        {
            without.reset_to_actual(state);
            for p in (0..readers.act.len()).filter(was_bought) {
                without.remove_member_act(
                    state,
                    p,
                    state.stage_state.run_of[parties.group()[p].idx()],
                );
            }
            if frame.changes_next_step(without) {
                proposals.adversary_decisive[proposal.idx()] = true;
                events.push(Event::AdversaryDecisive(proposal));
            }
        }
    }
}
