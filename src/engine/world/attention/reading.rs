//! Assigns proposals to readers and processes their reading.
//!
//! The attention needed for a proposal is drawn for a whole group when its first member is to read
//! it; each reader's error of judgement has its own random number, wherever and whenever it reads.
//! A stage puts unread proposals in the `ReadingQueue` of readers who share their attention, and in
//! the `ReadSchedule` of the others: see `independent_readers`.
//!
#![doc = include_str!("../../description/attention.md")]

use super::read_schedule::{ReaderBatchBuffers, reader_batches};
use super::readers::{Flags, caches_error_draws};
use super::reading_queue::ReadingAssignment;
use crate::event::Event;
use crate::scenario::Scenario;
use crate::world::decisions::proposal_state::ProposalState;
use crate::world::{
    Attention, Bodies, Decisions, Hearing, MemberTable, Members, Proposals, Run, Slot,
};
use folkmoot_base::math;
use folkmoot_base::random::{Purpose, RandomSource};
use folkmoot_base::units::{BodyId, GroupId, PartyId, Tick};
use std::ops::Range;

/// The inputs for drawing a reader's need of attention and error of judgement.
pub(in crate::world) struct JudgementContext<'w> {
    /// The scenario.
    pub scenario: &'w Scenario,
    /// The run's random numbers.
    pub random: &'w RandomSource,
    /// The table of members.
    pub parties: &'w MemberTable,
    /// The table of proposals.
    pub proposals: &'w Proposals,
}

impl JudgementContext<'_> {
    /// Draws, once per proposal, the random numbers that set how much attention each member of a
    /// group needs to read it. Members who have read it are skipped. For some groups, also draws
    /// the numbers for the errors of judgement: see [`caches_error_draws`].
    fn draw_for_group(
        &self,
        state: &mut ProposalState,
        group: usize,
        bench: &mut ReaderBatchBuffers,
    ) {
        let ProposalState { readers, proposal, .. } = state;
        if std::mem::replace(&mut readers.drawn[group], true) {
            return;
        }

        let lineage = self.proposals.lineage()[proposal.idx()].0;
        let group = &self.scenario.groups[group];
        let mut stream = self.random.stream(Purpose::Reading, lineage, group.key, 0);
        for some in reader_batches(group.parties()) {
            let marks = &mut readers.marks[some.clone()];
            let numbers = &mut readers.number[some];
            if marks.iter().fold(false, |any, marks| any | marks.any(Flags::READ)) {
                let drawn = &mut bench.numbers[..marks.len()];
                stream.fill(drawn);
                let unread = numbers
                    .iter_mut()
                    .zip(drawn)
                    .zip(&*marks)
                    .filter(|(_, marks)| !marks.any(Flags::READ));
                unread.for_each(|((number, drawn), _)| *number = *drawn);
            } else {
                stream.fill(numbers);
            }
            marks.iter_mut().for_each(|marks| marks.set_if(Flags::LATENT, !marks.any(Flags::READ)));
        }

        if caches_error_draws(group) {
            self.random.fill(
                Purpose::Judgement,
                lineage,
                group.key,
                &mut readers.luck[group.parties()],
            );
            readers.marks[group.parties()].iter_mut().for_each(|marks| marks.set(Flags::MAY_ERR));
        }
    }

    /// Returns the uniform number from which a reader's error of judgement follows; any number for
    /// a reader who makes no error. A reader has one error for a proposal, the same in objection
    /// window, vote, appeal and resubmission, so retrying buys no new random numbers.
    fn judgement_error_draw(&self, state: &mut ProposalState, party: PartyId) -> f64 {
        let p = party.idx();
        if state.readers.has(party, Flags::MAY_ERR) {
            return state.readers.luck[p];
        }
        if self.parties.judging()[p].blur <= 0.0 {
            return 0.5;
        }
        let lineage = self.proposals.lineage()[state.proposal.idx()].0;
        let id = self.parties.group()[p];
        let group = &self.scenario.groups[id.idx()];
        let stream = match &mut state.readers.last_error_stream {
            Some((last, stream)) if *last == id => stream,
            other => {
                &mut other
                    .insert((id, self.random.stream(Purpose::Judgement, lineage, group.key, 0)))
                    .1
            }
        };
        stream.seek(group.place_of(party).into());
        stream.uniform()
    }

    /// Marks a proposal as read by a party, and draws its error; `false` if it was read before.
    pub(crate) fn read(&self, state: &mut ProposalState, party: PartyId) -> bool {
        let is_new = !state.readers.has(party, Flags::READ);
        if is_new {
            let error = math::normal_quantile(self.judgement_error_draw(state, party));
            state.readers.note_read(party, error);
        }
        is_new
    }
}

impl Attention {
    /// Removes a proposal from a party's reading queue for good.
    pub(crate) fn clear_away(&mut self, decisions: &mut Decisions, party: PartyId, slot: Slot) {
        decisions.states[slot.idx()].readers.clear_away(&mut self.reading_queue, party, slot);
    }

    /// Stops a body's open stages from waiting for a party that loses its seat at the start of this
    /// tick. The party still counts in stages whose last day was yesterday.
    pub(crate) fn withdraw_this_morning(
        &mut self,
        run: &Run,
        decisions: &mut Decisions,
        members: &Members,
        party: PartyId,
        body: BodyId,
    ) {
        for at in 0..decisions.open_proposals.open().len() {
            let slot = decisions.open_proposals.open()[at];
            if decisions.states[slot.idx()].audience != Some(body) {
                continue;
            }

            self.clear_away(decisions, party, slot);
            if !(decisions.stage_state(slot).live && decisions.is_period_over(slot, run.now)) {
                decisions.stop_waiting_for(members, party, slot);
            }
        }
    }

    /// Assigns a proposal to the members in a range who may act. Whoever has read it acts today,
    /// and the others begin to read it.
    pub(super) fn assign_to_readers(
        &mut self,
        run: &Run,
        members: &Members,
        decisions: &mut Decisions,
        slot: Slot,
        group: usize,
        range: Range<usize>,
    ) {
        let Decisions { states, proposals, .. } = decisions;
        let Attention { reading_queue, finished_reads, .. } = self;
        let random = &run.rng;
        let parties = &members.table;
        let state = &mut states[slot.idx()];

        let marks = &state.readers.marks[range.clone()];
        // Two walks without a branch, so that many are looked at once, and another only where it
        // finds somebody.
        let have =
            |these, those| marks.iter().fold(false, |any, marks| any | marks.only(these, those));
        if have(Flags::MAY_ACT | Flags::READ, Flags::NONE) {
            let ready = range
                .clone()
                .zip(marks)
                .filter(|(_, marks)| marks.only(Flags::MAY_ACT | Flags::READ, Flags::NONE));
            finished_reads.extend(ready.map(|(p, _)| (PartyId::at(p), slot)));
        }
        if !have(Flags::MAY_ACT, Flags::READ) {
            return;
        }

        let minds = JudgementContext { scenario: run.in_force, random, parties, proposals };
        minds.draw_for_group(state, group, &mut reading_queue.independent_schedule.bench);
        let need = proposals.need()[state.proposal.idx()];
        if run.in_force.groups[group].alone {
            self.schedule_reading(run, decisions, slot, group, range);
        } else {
            debug_assert!(
                run.day_zero.shares_attention(GroupId::at(group)),
                "whoever is asked to read has a desk"
            );
            let paper =
                ReadingAssignment { slot, proposal: state.proposal, salience: state.salience };
            for p in range {
                if state.readers.marks[p].any(Flags::MAY_ACT)
                    && !state.readers.marks[p].any(Flags::READ)
                {
                    state.readers.work_out(p, need);
                    state.readers.put_on(reading_queue, PartyId::at(p), paper);
                }
            }
        }
    }

    /// Stops all reading and acting in a proposal's stage, from the start of tick `morning`. Does
    /// nothing if no body reads in the stage.
    pub(super) fn stop_reading(
        &mut self,
        bodies: &Bodies,
        decisions: &mut Decisions,
        slot: Slot,
        morning: Tick,
    ) {
        let seats = &bodies.seats;
        let states = &mut decisions.states;
        let reading_queue = &mut self.reading_queue;
        let state = &mut states[slot.idx()];
        let Some(body) = state.audience else { return };
        state.stage_state.stopped = morning;
        for run in seats.runs(body) {
            let range = run.parties();
            if range.clone().next().is_some_and(|p| reading_queue.has_desk(PartyId::at(p))) {
                range
                    .clone()
                    .for_each(|p| state.readers.take_off(reading_queue, PartyId::at(p), slot));
            }
            state.readers.marks[range].iter_mut().for_each(|marks| marks.clear(Flags::MAY_ACT));
        }
    }

    /// Raises a proposal's weight in the attention of its remaining readers to the scenario's
    /// `alarm`, after an objection or a warning. Does nothing if the weight is raised already,
    /// `alarm` is at most 1, or no body reads in the stage.
    pub(crate) fn raise_salience(
        &mut self,
        run: &Run,
        bodies: &Bodies,
        decisions: &mut Decisions,
        slot: Slot,
    ) {
        let scenario = run.in_force;
        let state = &decisions.states[slot.idx()];
        let Some(body) = state.audience else { return };
        if state.salience > 1.0 || scenario.value.alarm.0 <= 1.0 {
            return;
        }

        let paper =
            ReadingAssignment { slot, proposal: state.proposal, salience: scenario.value.alarm.0 };
        for at in 0..bodies.seats.runs(body).len() {
            let seat_run = &bodies.seats.runs(body)[at];
            let group = seat_run.group;
            let range = seat_run.parties();
            if scenario.groups[group].alone {
                self.speed_up_reading(run, decisions, slot, group, range);
                continue;
            }

            let states = &mut decisions.states;
            let reading_queue = &mut self.reading_queue;
            let readers = &mut states[slot.idx()].readers;
            for party in range.map(PartyId::at) {
                if readers.has(party, Flags::QUEUED) {
                    readers.take_off(reading_queue, party, slot);
                    readers.put_on(reading_queue, party, paper);
                }
            }
        }

        decisions.states[slot.idx()].salience = paper.salience;
    }

    /// Advances the reading queues by one tick, and records the proposals that members finish.
    pub(crate) fn read_from_desks(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
        decisions: &mut Decisions,
    ) {
        let Attention { reading_queue, finished_reads, .. } = self;
        let Decisions { states, proposals, .. } = decisions;
        let random = &run.rng;
        let parties = &members.table;
        let minds = JudgementContext { scenario: run.in_force, random, parties, proposals };
        reading_queue.read_for_one_tick(|party, slot| {
            let state = &mut states[slot.idx()];
            state.readers.marks[party.idx()].clear(Flags::QUEUED);
            minds.read(state, party);
            events.push(Event::Read(party, state.proposal));
            if state.readers.has(party, Flags::MAY_ACT) {
                finished_reads.push((party, slot));
            }
        });
    }

    /// Lets the judges of an objection examine its proposal. A judge who had not read the proposal
    /// pays with the attention of the following days, and responds today if it may act in the
    /// stage.
    pub(crate) fn read_for_hearing(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
        decisions: &mut Decisions,
        hearing: Hearing,
    ) {
        let Decisions { objections, states, proposals, .. } = decisions;
        let Attention { reading_queue, finished_reads, .. } = self;
        let random = &run.rng;
        let parties = &members.table;
        let minds = JudgementContext { scenario: run.in_force, random, parties, proposals };
        let (_, slot, judges) = objections.hearing(&hearing);
        let state = &mut states[slot.idx()];

        for &party in judges {
            state.readers.examine(party);
            if minds.read(state, party) {
                events.push(Event::Read(party, state.proposal));
                state.readers.clear_away(reading_queue, party, slot);
                reading_queue.charge_attention(party, proposals.need()[state.proposal.idx()]);
                if state.readers.has(party, Flags::MAY_ACT) {
                    finished_reads.push((party, slot));
                }
            }
        }
    }

    pub(crate) fn limit_reading_to_arrived(&mut self, run: &Run, members: &Members) {
        self.reading_queue.limit_to(
            run.day_zero
                .groups
                .iter()
                .enumerate()
                .map(|(at, group)| members.roster.arrived(at, group)),
        );
    }

    /// Forgets who finished reading yesterday.
    pub(crate) fn forget_finished_reads(&mut self) {
        self.finished_reads.clear();
    }
}
