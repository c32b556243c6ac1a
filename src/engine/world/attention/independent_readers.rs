//! Independent readers, who read each item at their full rate however many others are waiting.
//!
//! Who will read a proposal before its stage closes, and when, is known on arrival and noted in the
//! `ReadSchedule`. The others cost nothing until another stage opens.

use super::read_schedule::{READER_BATCH_SIZE, reader_batches, ticks_to_wait};
use super::readers::{Flags, Readers};
use crate::event::Event;
use crate::world::{Attention, Bodies, Decisions, Run, Slot};
use folkmoot_base::math;
use folkmoot_base::math::simd::{MAX_FLAGS, Positions, vectorised};
use folkmoot_base::random::Purpose;
use folkmoot_base::units::{PartyId, Tick};
use std::hint::select_unpredictable;
use std::ops::Range;

impl Attention {
    /// Stores the attention that independent readers still need for a proposal, before its next
    /// stage.
    pub(crate) fn save_reading_progress(
        &self,
        run: &Run,
        bodies: &Bodies,
        decisions: &mut Decisions,
        slot: Slot,
    ) {
        let seats = &bodies.seats;
        let Decisions { states, proposals, .. } = decisions;
        let reading_queue = &self.reading_queue;
        let state = &mut states[slot.idx()];
        let Some(body) = state.audience else { return };
        let had = f64::from(state.stage_state.had(Tick::NEVER).0);
        let salience = state.salience;

        for seat_run in
            seats.runs(body).iter().filter(|seat_run| run.in_force.groups[seat_run.group].alone)
        {
            state.readers.work_out_all(
                seat_run.parties(),
                proposals.need()[state.proposal.idx()] / salience,
            );
            let Readers { marks, number, .. } = &mut state.readers;
            let rates = &reading_queue.independent_schedule.rates[seat_run.parties()];
            for ((marks, need), rate) in
                marks[seat_run.parties()].iter_mut().zip(&mut number[seat_run.parties()]).zip(rates)
            {
                let left = (*need - rate * had) * salience;
                *need = if marks.take(Flags::QUEUED) { left } else { *need };
            }
        }
    }

    /// Pays independent readers' attention debts for one tick, which delays all their unread
    /// proposals.
    fn charge_reading_debts(&mut self, run: &Run, decisions: &mut Decisions) {
        let reading_queue = &mut self.reading_queue;
        let Decisions { states, proposals, open_proposals, .. } = decisions;
        let now = &run.now;
        reading_queue.independent_schedule.pay_debts(|party, lost| {
            for slot in open_proposals.open() {
                let state = &mut states[slot.idx()];
                if state.stage_state.stopped > *now && state.readers.has(party, Flags::QUEUED) {
                    state.readers.work_out(
                        party.idx(),
                        proposals.need()[state.proposal.idx()] / state.salience,
                    );
                    state.readers.number[party.idx()] += lost;
                }
            }
        });
    }

    /// Completes the reads that independent readers finish today.
    pub(crate) fn read_independently(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        decisions: &mut Decisions,
    ) {
        self.charge_reading_debts(run, decisions);
        let Attention { reading_queue, finished_reads, .. } = self;
        let states = &mut decisions.states;
        let now = &run.now;
        let schedule = &mut reading_queue.independent_schedule;
        let entries = schedule.open(*now);
        let mut bench = std::mem::take(&mut schedule.bench);
        let tomorrow = Tick(now.0 + 1);

        for (subject, readers) in entries.by_subject() {
            let (slot, proposal) = subject;
            let state = &mut states[slot.idx()];
            if state.stage_state.stopped < tomorrow || state.proposal != proposal {
                continue;
            }
            let had = f64::from(state.stage_state.had(tomorrow).0);
            let mut notes = schedule.notes(subject);
            let marks = &mut state.readers.marks[..];
            let number = &mut state.readers.number[..];
            let parties = &mut bench.parties[..READER_BATCH_SIZE];
            let errors = &mut bench.numbers[..READER_BATCH_SIZE];

            for some in readers.chunks(READER_BATCH_SIZE) {
                let mut n_done = 0;
                for (party, luck) in some {
                    let p = party.idx();
                    if !marks[p].only(Flags::QUEUED, Flags::LATENT) {
                        continue;
                    }
                    let left = number[p] - notes.rate(*party) * had;
                    if left <= 0.0 {
                        // At once: a reader may have been noted twice for a day.
                        marks[p].clear(Flags::QUEUED);
                        marks[p].set(Flags::READ);
                        (parties[n_done], errors[n_done]) = (*party, *luck);
                        n_done += 1;
                    } else {
                        notes.add((*party, *luck), left, tomorrow);
                    }
                }

                let parties = &parties[..n_done];
                math::wide::normal_quantile(&mut errors[..n_done]);
                parties
                    .iter()
                    .zip(&*errors)
                    .for_each(|(party, error)| number[party.idx()] = *error);
                events.extend(parties.iter().map(|party| Event::Read(*party, proposal)));
                // Nearly all may still act, and a list of known length is copied fastest.
                let may_act = |party: &PartyId| marks[party.idx()].any(Flags::MAY_ACT);
                if parties.iter().all(may_act) {
                    finished_reads.extend(parties.iter().map(|party| (*party, slot)));
                } else {
                    finished_reads.extend(
                        parties.iter().filter(|party| may_act(party)).map(|party| (*party, slot)),
                    );
                }
            }
        }

        schedule.bench = bench;
        schedule.close(entries);
    }

    /// Assigns a proposal to a range of independent readers, and schedules those who will finish
    /// before the stage closes. The others cost no time.
    pub(super) fn schedule_reading(
        &mut self,
        run: &Run,
        decisions: &mut Decisions,
        slot: Slot,
        group: usize,
        range: Range<usize>,
    ) {
        let Decisions { states, proposals, .. } = decisions;
        let reading_queue = &mut self.reading_queue;
        let Run { rng, now, .. } = run;
        let state = &mut states[slot.idx()];
        let schedule = &mut reading_queue.independent_schedule;
        let at = state.proposal.idx();

        let mut luck = rng.stream(
            Purpose::Judgement,
            proposals.lineage()[at].0,
            run.in_force.groups[group].key,
            0,
        );
        luck.seek((range.start - run.in_force.groups[group].first.idx()) as u64);

        // A day more than there is, for rounding.
        let days = f64::from(state.stage_state.latest.since(*now).0) + 1.0;
        let stretch = proposals.need()[at] / state.salience;
        let salience = state.salience;
        let subject = (slot, state.proposal);
        let Readers { marks, number, .. } = &mut state.readers;

        let mut bench = std::mem::take(&mut schedule.bench);
        for some in reader_batches(range) {
            let marks = &mut marks[some.clone()];
            let needs = &mut number[some.clone()];
            let rates = &schedule.rates[some.clone()];
            let parties = &mut bench.parties[..];
            let n_in_time = vectorised(
                #[inline(always)]
                || {
                    queue_unread(marks, needs, rates, stretch, salience, days);
                    list_readers_in_time(marks, needs, rates, days, parties)
                },
            );

            luck.fill(&mut bench.luck[..some.len()]);
            let first = PartyId::at(some.start);
            let luck = &bench.luck[..needs.len()];
            // In a loop of their own, the divisions overlap.
            for (wait, at) in bench.waits.iter_mut().zip(&parties[..n_in_time]) {
                *wait = ticks_to_wait(needs[at.idx()], rates[at.idx()]);
            }
            let mut notes = schedule.notes(subject);
            for (wait, at) in bench.waits.iter().zip(&parties[..n_in_time]) {
                notes.add_after((PartyId(first.0 + at.0), luck[at.idx()]), *wait, *now);
            }
        }
        schedule.bench = bench;
    }

    /// Makes an independent reader who is invited late start today, not when the stage opened.
    pub(super) fn start_reading_today(
        &self,
        run: &Run,
        decisions: &mut Decisions,
        slot: Slot,
        party: PartyId,
    ) {
        let state = &mut decisions.states[slot.idx()];
        let p = party.idx();
        if state.readers.has(party, Flags::QUEUED) {
            let missed = self.reading_queue.independent_schedule.rates[p]
                * f64::from(state.stage_state.had(run.now).0);
            state
                .readers
                .work_out(p, decisions.proposals.need()[state.proposal.idx()] / state.salience);
            state.readers.number[p] += missed;
        }
    }

    /// Shortens from tomorrow the time that independent readers still need for a proposal whose
    /// salience is about to rise to the scenario's `alarm`.
    pub(super) fn speed_up_reading(
        &mut self,
        run: &Run,
        decisions: &mut Decisions,
        slot: Slot,
        group: usize,
        range: Range<usize>,
    ) {
        let salience = decisions.states[slot.idx()].salience;
        let alarm = run.in_force.value.alarm.0;
        // Objections are made at the end of the tick, after the day's reading.
        self.reschedule_reading(run, decisions, slot, group, range, Tick(run.now.0 + 1), |left| {
            left * salience / alarm
        });
    }

    /// Applies `rescaled` to the attention that the independent readers in `range` still need for a
    /// proposal at the start of tick `morning`, and schedules them again.
    #[expect(clippy::too_many_arguments, reason = "the signature lists what it can change")]
    pub(super) fn reschedule_reading(
        &mut self,
        run: &Run,
        decisions: &mut Decisions,
        slot: Slot,
        group: usize,
        range: Range<usize>,
        morning: Tick,
        rescaled: impl Fn(f64) -> f64,
    ) {
        let Decisions { states, proposals, .. } = decisions;
        let reading_queue = &mut self.reading_queue;
        let rng = &run.rng;
        let state = &mut states[slot.idx()];
        let schedule = &mut reading_queue.independent_schedule;
        let at = state.proposal.idx();
        let mut luck = rng.stream(
            Purpose::Judgement,
            proposals.lineage()[at].0,
            run.in_force.groups[group].key,
            0,
        );

        state.readers.work_out_all(range.clone(), proposals.need()[at] / state.salience);
        let had = f64::from(state.stage_state.had(morning).0);

        let mut bench = std::mem::take(&mut schedule.bench);
        let mut notes = schedule.notes((slot, state.proposal));
        for some in reader_batches(range) {
            luck.fill(&mut bench.luck[..some.len()]);
            let Readers { marks, number, .. } = &mut state.readers;
            for (p, luck) in some.zip(&bench.luck) {
                if marks[p].any(Flags::QUEUED) {
                    let so_far = notes.rate(PartyId::at(p)) * had;
                    let left = rescaled(number[p] - so_far);
                    number[p] = so_far + left;
                    notes.add((PartyId::at(p), *luck), left, morning);
                }
            }
        }
        schedule.bench = bench;
    }
}

/// Marks as queued the readers who may act and have not read the proposal, and sets the attention
/// that they need for it. A need stays uncomputed (`Flags::LATENT`) if a cheap bound shows that the
/// reader cannot finish within `days`.
///
/// * `stretch`: the mean need, in items, at this `salience`.
#[inline(always)]
fn queue_unread(
    marks: &mut [Flags],
    needs: &mut [f64],
    rates: &[f64],
    stretch: f64,
    salience: f64,
    days: f64,
) {
    for ((marks, need), rate) in marks.iter_mut().zip(needs).zip(rates) {
        let is_unread = marks.only(Flags::MAY_ACT, Flags::READ);
        let is_latent = marks.any(Flags::LATENT);
        let old = *need;
        let is_drawn = is_unread & is_latent & may_finish_in_time(old, stretch, rate * days);
        // Computing both for everybody is faster than picking out those who need one.
        let drawn = -stretch * math::wide::logarithm(old);
        let left = old / salience;
        *need = select_unpredictable(
            is_drawn,
            drawn,
            select_unpredictable(is_unread & !is_latent, left, old),
        );
        marks.set_if(Flags::QUEUED, is_unread);
        marks.clear_if(Flags::LATENT, is_drawn);
    }
}

/// Returns whether a reader's need of attention, `-stretch * ln(u)`, may be below the attention
/// available, `reach`. Avoids the logarithm by the bound `-ln u >= 2 (1 - u) / (1 + u)` for u in
/// (0, 1].
#[inline(always)]
fn may_finish_in_time(u: f64, stretch: f64, reach: f64) -> bool {
    2.0 * (1.0 - u) * stretch < (1.0 + u) * reach
}

/// Writes to `places` the batch indices of the members who may act, have not read the proposal and
/// will finish it in less than `days`. Skips members whose need of attention is not yet computed
/// (`Flags::LATENT`). Returns the number of indices written.
#[inline(always)]
fn list_readers_in_time(
    marks: &[Flags],
    needs: &[f64],
    rates: &[f64],
    days: f64,
    places: &mut [PartyId],
) -> usize {
    let mut n_listed = 0;
    let chunks = marks.chunks(MAX_FLAGS).zip(needs.chunks(MAX_FLAGS)).zip(rates.chunks(MAX_FLAGS));
    for (first, ((marks, needs), rates)) in (0..).step_by(MAX_FLAGS).zip(chunks) {
        let readers = marks.iter().zip(needs).zip(rates);
        for at in Positions::of(readers.map(|((marks, need), rate)| {
            marks.only(Flags::MAY_ACT, Flags::READ | Flags::LATENT) & (*need < rate * days)
        })) {
            places[n_listed] = PartyId(first | at as u32);
            n_listed += 1;
        }
    }
    n_listed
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
