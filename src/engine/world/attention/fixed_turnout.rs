//! Groups whose turnout is given: in a stage with a deadline each member takes part with that probability, on any day of it alike.
//!
//! One number of a member decides whether and when, the same in every stage of a proposal: whoever objected also votes, and whoever
//! comes at a turnout of 20 % comes at 40 % too. What is decided together has one number for all of it.
//!
//! # Why
//! No rate of attention gives a turnout: what comes of a rate depends on the window, on what else is open and on what is at stake.

use crate::event::Event;
use crate::world::attention::read_schedule::reader_batches;
use crate::world::attention::readers::Flags;
use crate::world::attention::reading::JudgementContext;
use crate::world::decisions::slot::Slot;
use crate::world::{View, World};
use folkmoot_base::dice::{Key, Purpose, Stream};
use folkmoot_base::math;
use folkmoot_base::rules::Asks;
use folkmoot_base::units::{PartyId, Ratio, Ticks};
use std::cmp::Reverse;
use std::ops::Range;

impl World<'_> {
    /// Notes who of a group will take part in the stage that opens, and when. Whoever has read the proposal does not wait.
    pub(in crate::world) fn schedule_turnout(&mut self, slot: Slot, group: usize, range: Range<usize>, turnout: Ratio) {
        let window = f64::from(self.stage_state(slot).closes.since(self.now).0);
        let (mut stream, turnout) = self.turnout_draws(slot, group, turnout);
        stream.seek((range.start - self.scenario.groups[group].first.idx()) as u64);
        let mut numbers = std::mem::take(&mut self.reading_queue.independent_schedule.bench.numbers);
        // More than this come about once in a billion times.
        let most = turnout * range.len() as f64 + 6.0 * math::sqrt(range.len() as f64);
        self.states[slot.idx()].stage_state.expected.reserve(range.len().min(most as usize));
        for batch in reader_batches(range) {
            stream.fill(&mut numbers[..batch.len()]);
            for (party, luck) in batch.map(PartyId::at).zip(&numbers) {
                let (comes, marks) = (*luck < turnout, self.states[slot.idx()].readers.marks[party.idx()]);
                if marks.only(Flags::MAY_ACT | Flags::READ, Flags::NONE) && (comes || self.is_active(party, slot)) {
                    self.finished_reads.push((party, slot));
                } else if comes && marks.any(Flags::MAY_ACT) {
                    let day = self.now + Ticks((luck / turnout * window) as u32);
                    self.states[slot.idx()].stage_state.expected.push(Reverse((day, party)));
                }
            }
        }
        self.reading_queue.independent_schedule.bench.numbers = numbers;
        self.states[slot.idx()].stage_state.expected.sort_unstable();
    }

    /// Returns the random numbers of a group's members for the open stage, and their turnout at the proposal's interest.
    pub(super) fn turnout_draws(&self, slot: Slot, group: usize, turnout: Ratio) -> (Stream, f64) {
        let (rule, state) = (&self.stage(slot).mechanism, &self.states[slot.idx()]);
        let (subject, interest) = match rule.is_joint() {
            true => (Key::NONE.nth(rule.ends(state.stage_state.opened).0.into()), 1.0),
            false => (self.proposals.lineage[state.proposal.idx()].0, self.proposals.interest[state.proposal.idx()]),
        };
        let turnout = match interest.total_cmp(&1.0).is_eq() {
            true => turnout.value(),
            false => 1.0 - math::pow(1.0 - turnout.value(), interest),
        };
        (self.rng.stream(Purpose::Turnout, subject, self.scenario.groups[group].key, 0), turnout)
    }

    /// Those whose day it is read the proposal, and may act.
    pub(crate) fn process_due_turnout(&mut self) {
        let World { scenario, open_proposals, states, finished_reads, events, rng: dice, parties, proposals, now, .. } = self;
        let minds = JudgementContext { scenario, dice, parties, proposals };
        for slot in open_proposals.open() {
            let state = &mut states[slot.idx()];
            while let Some(Reverse((_, party))) = state.stage_state.expected.pop_if(|Reverse((day, _))| day <= now) {
                if state.readers.has(party, Flags::MAY_ACT) && parties.active[party.idx()] {
                    events.extend(minds.read(state, party).then_some(Event::Read(party, state.proposal)));
                    finished_reads.push((party, *slot));
                }
            }
        }
    }

    /// Whether somebody who knows a proposal takes part in any case: it is its own, it is paid to, or to know it is to take part.
    fn is_active(&self, party: PartyId, slot: Slot) -> bool {
        let view = View::new(self);
        let matter = view.matter(slot);
        matter.asks == Asks::Objection || view.is_behind(party, &matter) || view.is_against(party, &matter)
    }
}
