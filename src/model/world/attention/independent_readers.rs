//! Independent readers, who read each item at their full rate however many others are waiting.
//!
//! Who will read a proposal before its stage closes, and when, is known on arrival and noted in the `ReadSchedule`. The others
//! cost nothing until another stage opens.

use crate::event::Event;
use crate::world::World;
use crate::world::attention::read_schedule::{READER_BATCH_SIZE, ReadSchedule, reader_batches};
use crate::world::attention::readers::{Flags, Readers};
use crate::world::decisions::slot::Slot;
use folkmoot_base::dice::Purpose;
use folkmoot_base::math;
use folkmoot_base::units::{PartyId, Tick};
use std::ops::Range;

impl World<'_> {
    /// Before another stage asks: what those who read alone still need of the proposal.
    pub(in crate::world) fn save_reading_progress(&mut self, slot: Slot) {
        let World { seats, states, reading_queue, proposals, .. } = self;
        let state = &mut states[slot.idx()];
        let Some(body) = state.audience else { return };
        let had = f64::from(state.stage_state.had(Tick::NEVER).0);
        let stretch = proposals.need[state.proposal.idx()] / state.salience;
        for run in seats.runs(body).iter().filter(|run| self.scenario.groups[run.group].alone) {
            let ReadSchedule { rates, bench, .. } = &mut reading_queue.independent_schedule;
            for some in reader_batches(run.parties()) {
                state.readers.work_out_all(some.clone(), stretch, &mut bench.numbers);
                let Readers { marks, number, .. } = &mut state.readers;
                let readers = marks[some.clone()].iter_mut().zip(&mut number[some.clone()]).zip(&rates[some]);
                for ((marks, need), rate) in readers {
                    if marks.take(Flags::QUEUED) {
                        *need = (*need - rate * had) * state.salience;
                    }
                }
            }
        }
    }

    /// Attention that is owed is missing on everything that lies on the desk of a reader who reads each item alone.
    pub(in crate::world) fn charge_reading_debts(&mut self) {
        let World { reading_queue, states, proposals, open_proposals, now, .. } = self;
        reading_queue.independent_schedule.pay_debts(|party, lost| {
            for slot in open_proposals.open() {
                let state = &mut states[slot.idx()];
                if state.stage_state.stopped > *now && state.readers.has(party, Flags::QUEUED) {
                    state.readers.work_out(party.idx(), proposals.need[state.proposal.idx()] / state.salience);
                    state.readers.number[party.idx()] += lost;
                }
            }
        });
    }

    /// Reading of the day by those who read each item alone.
    pub(in crate::world) fn read_independently(&mut self) {
        let World { reading_queue, states, finished_reads, events, now, .. } = self;
        let schedule = &mut reading_queue.independent_schedule;
        let (entries, mut bench) = (schedule.open(*now), std::mem::take(&mut schedule.bench));
        let tomorrow = Tick(now.0 + 1);
        for (subject, readers) in entries.by_subject() {
            let (slot, proposal) = subject;
            let state = &mut states[slot.idx()];
            if state.stage_state.stopped < tomorrow || state.proposal != proposal {
                continue;
            }
            let had = f64::from(state.stage_state.had(tomorrow).0);
            let mut notes = schedule.notes(subject);
            for some in readers.chunks(READER_BATCH_SIZE) {
                let mut n_done = 0;
                for (party, luck) in some {
                    let p = party.idx();
                    if !state.readers.marks[p].only(Flags::QUEUED, Flags::LATENT) {
                        continue;
                    }
                    let left = state.readers.number[p] - notes.rate(*party) * had;
                    if left <= 0.0 {
                        // At once: a reader may have been noted twice for a day.
                        state.readers.marks[p].clear(Flags::QUEUED);
                        (bench.parties[n_done], bench.numbers[n_done]) = (*party, *luck);
                        n_done += 1;
                    } else {
                        notes.add((*party, *luck), left, tomorrow);
                    }
                }
                let errors = &mut bench.numbers[..n_done];
                math::wide::normal_quantile(errors);
                for (party, error) in bench.parties.iter().zip(errors) {
                    state.readers.note_read(*party, *error);
                    events.push(Event::Read(*party, proposal));
                    if state.readers.has(*party, Flags::MAY_ACT) {
                        finished_reads.push((*party, slot));
                    }
                }
            }
        }
        schedule.bench = bench;
        schedule.close(entries);
    }

    /// Lays a proposal before members who read each item alone: notes who will have read it before the stage closes. The others are found
    /// unread then, at no cost until then.
    pub(in crate::world) fn schedule_reading(&mut self, slot: Slot, group: usize, range: Range<usize>) {
        let World { states, reading_queue, proposals, rng, now, .. } = self;
        let (state, schedule) = (&mut states[slot.idx()], &mut reading_queue.independent_schedule);
        let at = state.proposal.idx();
        let mut luck = rng.stream(Purpose::Judgement, proposals.lineage[at].0, self.scenario.groups[group].key, 0);
        // A day more than there is, for rounding.
        let days = f64::from(state.stage_state.latest.since(*now).0) + 1.0;
        let (stretch, salience) = (proposals.need[at] / state.salience, state.salience);
        let subject = (slot, state.proposal);
        let Readers { marks, number, .. } = &mut state.readers;
        let mut bench = std::mem::take(&mut schedule.bench);
        for some in reader_batches(range) {
            let first = some.start;
            let mut n_likely = 0;
            let rates = schedule.rates[some.clone()].iter();
            for ((p, (marks, need)), rate) in
                some.clone().zip(marks[some.clone()].iter_mut().zip(&mut number[some.clone()])).zip(rates)
            {
                if marks.only(Flags::MAY_ACT | Flags::LATENT, Flags::READ) {
                    marks.set(Flags::QUEUED);
                    // Written in any case and kept if it counts: who is passed over cannot be foreseen, and a wrong guess costs more.
                    (bench.parties[n_likely], bench.numbers[n_likely]) = (PartyId::at(p), *need);
                    n_likely += usize::from(may_finish_in_time(*need, stretch, rate * days));
                } else if marks.only(Flags::MAY_ACT, Flags::READ) {
                    marks.set(Flags::QUEUED);
                    *need /= salience;
                    (bench.parties[n_likely], bench.numbers[n_likely]) = (PartyId::at(p), 1.0);
                    n_likely += usize::from(*need < rate * days);
                }
            }
            luck.fill(&mut bench.luck[..some.len()]);
            let logarithms = &mut bench.numbers[..n_likely];
            math::wide::ln(logarithms);
            let mut notes = schedule.notes(subject);
            for (party, logarithm) in bench.parties.iter().zip(logarithms) {
                let p = party.idx();
                if marks[p].take(Flags::LATENT) {
                    number[p] = -stretch * *logarithm;
                }
                if number[p] < notes.rate(*party) * days {
                    notes.add((*party, bench.luck[p - first]), number[p], *now);
                }
            }
        }
        schedule.bench = bench;
    }

    /// A proposal becomes conspicuous to readers who read each item alone: what they still need of it takes them less time from tomorrow on.
    pub(in crate::world) fn speed_up_reading(&mut self, slot: Slot, group: usize, range: Range<usize>) {
        let World { states, reading_queue, proposals, rng, now, .. } = self;
        let (state, schedule) = (&mut states[slot.idx()], &mut reading_queue.independent_schedule);
        let at = state.proposal.idx();
        let mut luck = rng.stream(Purpose::Judgement, proposals.lineage[at].0, self.scenario.groups[group].key, 0);
        let stretch = proposals.need[at] / state.salience;
        // Objections are made in the evening, after the day's reading.
        let tomorrow = Tick(now.0 + 1);
        let had = f64::from(state.stage_state.had(tomorrow).0);
        let mut bench = std::mem::take(&mut schedule.bench);
        let mut notes = schedule.notes((slot, state.proposal));
        for some in reader_batches(range) {
            luck.fill(&mut bench.luck[..some.len()]);
            state.readers.work_out_all(some.clone(), stretch, &mut bench.numbers);
            let Readers { marks, number, .. } = &mut state.readers;
            for (p, luck) in some.zip(&bench.luck) {
                if marks[p].any(Flags::QUEUED) {
                    let so_far = notes.rate(PartyId::at(p)) * had;
                    let left = (number[p] - so_far) * state.salience / self.scenario.value.alarm.0;
                    number[p] = so_far + left;
                    notes.add((PartyId::at(p), *luck), left, tomorrow);
                }
            }
        }
        schedule.bench = bench;
    }
}

/// Whether `-stretch * ln(u)` may be below `reach`, without a logarithm: `-ln u >= 2 (1 - u) / (1 + u)` for u in (0, 1].
fn may_finish_in_time(u: f64, stretch: f64, reach: f64) -> bool {
    2.0 * (1.0 - u) * stretch < (1.0 + u) * reach
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_short_cut_never_passes_over_a_reader_who_comes_in_time() {
        for k in 1..10_000 {
            let u = f64::from(k) / 10_000.0;
            let need = -0.7 * math::ln(u);
            assert!(may_finish_in_time(u, 0.7, need * (1.0 + 1e-12)), "{u}");
        }
        assert!(!may_finish_in_time(0.1, 1.0, 0.5), "and passes over those who do not");
    }
}
