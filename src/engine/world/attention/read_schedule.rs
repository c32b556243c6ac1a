//! The schedule of the days on which independent readers finish each item.
//!
//! An independent reader's proposals do not slow each other down, so the completion day is known on
//! arrival, and days without completions cost nothing. An entry holds the reader and the random
//! number for its error of judgement. On the scheduled day, the caller checks in the proposal's
//! state whether the reader has really finished.
//!
//! ```text
//!   note --> days[tick mod 64] --its day comes--> finished? --yes--> read
//!                  ^                                 | no: the reader owed attention, or the day is a turn later
//!                  +---------------------------------+
//! ```

use crate::reuse::ReusableBuffer;
use crate::world::Slot;
use folkmoot_base::units::{PartyId, ProposalId, Tick};
use std::ops::Range;

/// The number of days in the circular schedule. Later days wrap around.
const SCHEDULE_WINDOW_DAYS: usize = 64;

/// The number of readers that are processed together.
pub(in crate::world) const READER_BATCH_SIZE: usize = 1024;

/// Splits a range of parties into batches of at most `READER_BATCH_SIZE`.
pub(in crate::world) fn reader_batches(range: Range<usize>) -> impl Iterator<Item = Range<usize>> {
    let end = range.end;
    range.step_by(READER_BATCH_SIZE).map(move |first| first..end.min(first + READER_BATCH_SIZE))
}

/// The factor that shortens a reading time slightly, so that rounding errors may schedule a reader
/// a day early, but never late.
const JUST_BELOW_ONE: f64 = 1.0 - 1e-15;

/// Returns the ticks after today until a reader finishes `left` items' worth of reading; `u32::MAX`
/// for a reader who reads nothing.
#[inline(always)]
pub(in crate::world) fn ticks_to_wait(left: f64, rate: f64) -> u32 {
    (left / rate * JUST_BELOW_ONE) as u32
}

/// A proposal with its slot. Another proposal may have taken the slot by the scheduled day.
pub(in crate::world) type Subject = (Slot, ProposalId);

/// A scheduled reader, and the uniform random number from which its error of judgement is computed.
pub(in crate::world) type Entry = (PartyId, f64);

/// The readers who may finish on one day, grouped by proposal.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct DayEntries {
    readers: Vec<Entry>,
    /// Each proposal, with the index of its first entry in `readers`.
    subject_starts: Vec<(Subject, u32)>,
}

impl DayEntries {
    /// Returns each proposal with its readers, in the order in which they were scheduled.
    pub(crate) fn by_subject(&self) -> impl Iterator<Item = (Subject, &[Entry])> {
        let ends = self
            .subject_starts
            .iter()
            .skip(1)
            .map(|(_, begin)| *begin as usize)
            .chain([self.readers.len()]);
        self.subject_starts
            .iter()
            .zip(ends)
            .map(|((subject, begin), end)| (*subject, &self.readers[*begin as usize..end]))
    }

    /// Removes all entries and keeps the buffers.
    fn clear(&mut self) {
        self.readers.clear();
        self.subject_starts.clear();
    }
}

/// The days on which independent readers will finish their proposals.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct ReadSchedule {
    /// Each member's reading rate, in routine proposals per tick.
    pub rates: Vec<f64>,
    /// The attention that each party owes, in items; empty until somebody owes any.
    attention_debt: Vec<f64>,
    indebted_readers: Vec<PartyId>,
    entries_by_day: Vec<DayEntries>,
    /// The emptied buffers of processed days, kept for reuse. There are only as many as days are
    /// scheduled ahead.
    spare_buffers: Vec<DayEntries>,
    /// Scratch buffers for one batch of readers.
    pub bench: ReaderBatchBuffers,
}

/// Scratch buffers, each with room for [`READER_BATCH_SIZE`] readers.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct ReaderBatchBuffers {
    /// The readers selected from the batch, as party ids or as offsets from the batch's first
    /// party.
    pub parties: Vec<PartyId>,
    /// A random number or an error of judgement for each reader.
    pub numbers: Vec<f64>,
    /// The uniform numbers that errors of judgement follow from.
    pub luck: Vec<f64>,
    /// The ticks until each reader finishes the proposal.
    pub waits: Vec<u32>,
}

impl ReadSchedule {
    /// Forgets all readers and entries and keeps the buffers.
    pub(crate) fn clear(&mut self) {
        self.entries_by_day.resize_with(SCHEDULE_WINDOW_DAYS, DayEntries::default);
        for day in 0..SCHEDULE_WINDOW_DAYS {
            let entries = std::mem::take(&mut self.entries_by_day[day]);
            self.close(entries);
        }
        self.bench.parties.resize(READER_BATCH_SIZE, PartyId(0));
        self.bench.numbers.resize(READER_BATCH_SIZE, 0.0);
        self.bench.luck.resize(READER_BATCH_SIZE, 0.0);
        self.bench.waits.resize(READER_BATCH_SIZE, 0);
        *self = ReadSchedule {
            rates: self.rates.emptied(),
            attention_debt: self.attention_debt.emptied(),
            indebted_readers: self.indebted_readers.emptied(),
            entries_by_day: std::mem::take(&mut self.entries_by_day),
            spare_buffers: std::mem::take(&mut self.spare_buffers),
            bench: std::mem::take(&mut self.bench),
        };
    }

    /// Returns a writer that schedules the readers of one proposal.
    pub(crate) fn notes(&mut self, subject: Subject) -> ScheduleWriter<'_> {
        ScheduleWriter { schedule: self, item_being_read: subject, started_days_mask: 0 }
    }

    /// Takes out the entries of a day, in the order in which they were noted. Give them back with
    /// [`ReadSchedule::close`].
    pub(crate) fn open(&mut self, day: Tick) -> DayEntries {
        std::mem::take(&mut self.entries_by_day[day.0 as usize % SCHEDULE_WINDOW_DAYS])
    }

    /// Keeps the buffers of a processed day for reuse.
    pub(crate) fn close(&mut self, mut entries: DayEntries) {
        if entries.readers.capacity() > 0 {
            entries.clear();
            self.spare_buffers.push(entries);
        }
    }

    /// Adds attention spent elsewhere to a reader's debt, which is taken from the ticks that
    /// follow.
    pub(crate) fn charge(&mut self, party: PartyId, items: f64) {
        self.attention_debt.resize(self.rates.len(), 0.0);
        if self.attention_debt[party.idx()] <= 0.0 {
            self.indebted_readers.push(party);
        }
        self.attention_debt[party.idx()] += items;
    }

    /// Pays attention debts out of one tick. Calls `lost` for every reader who pays, with the
    /// attention that each of its items then misses.
    pub(crate) fn pay_debts(&mut self, mut lost: impl FnMut(PartyId, f64)) {
        let ReadSchedule { rates, attention_debt, indebted_readers, .. } = self;
        indebted_readers.retain(|party| {
            let p = party.idx();
            let paid = attention_debt[p].min(rates[p]);
            attention_debt[p] -= paid;
            lost(*party, paid);
            attention_debt[p] > 0.0
        });
    }
}

/// Adds the readers of one proposal to the schedule.
pub(in crate::world) struct ScheduleWriter<'c> {
    schedule: &'c mut ReadSchedule,
    item_being_read: Subject,
    /// One bit for each day of the circular schedule, set once this writer has added a reader to
    /// that day.
    started_days_mask: u64,
}

impl ScheduleWriter<'_> {
    /// Returns the items that a party reads in a tick.
    #[inline(always)]
    pub(crate) fn rate(&self, party: PartyId) -> f64 {
        self.schedule.rates[party.idx()]
    }

    /// Schedules a reader who still needs `left` items' worth of attention at the start of tick
    /// `from`.
    #[inline(always)]
    pub(crate) fn add(&mut self, reader: Entry, left: f64, from: Tick) {
        self.add_after(reader, ticks_to_wait(left, self.rate(reader.0)), from);
    }

    /// Schedules a reader to finish `wait` ticks after `from`.
    #[inline(always)]
    pub(crate) fn add_after(&mut self, reader: Entry, wait: u32, from: Tick) {
        let at = (from.0 as usize + wait as usize) % SCHEDULE_WINDOW_DAYS;
        if self.started_days_mask & (1 << at) == 0 {
            self.begin_day_entries(at);
        }
        self.schedule.entries_by_day[at].readers.push(reader);
    }

    /// Begins this proposal's entries on a day, before its first reader is added.
    fn begin_day_entries(&mut self, at: usize) {
        self.started_days_mask |= 1 << at;
        let ReadSchedule { entries_by_day, spare_buffers, .. } = &mut *self.schedule;
        let day = &mut entries_by_day[at];
        if day.readers.capacity() == 0 {
            // Room for those of a small body.
            let new = || DayEntries {
                readers: Vec::with_capacity(64),
                subject_starts: Vec::with_capacity(8),
            };
            *day = spare_buffers.pop().unwrap_or_else(new);
        }
        let begin = u32::try_from(day.readers.len()).expect("entries of a day are counted in u32");
        day.subject_starts.push((self.item_being_read, begin));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ME: Entry = (PartyId(0), 0.5);

    fn note(schedule: &mut ReadSchedule, reader: Entry, left: f64) {
        schedule.notes((Slot(0), ProposalId(reader.0.0))).add(reader, left, Tick(0));
    }

    fn schedule(rate: f64) -> ReadSchedule {
        let mut schedule = ReadSchedule::default();
        schedule.clear();
        schedule.rates.push(rate);
        schedule
    }

    fn days(schedule: &mut ReadSchedule, n: u32) -> Vec<u32> {
        (0..n).filter(|day| schedule.open(Tick(*day)).by_subject().next().is_some()).collect()
    }

    #[test]
    fn an_item_is_looked_at_on_the_day_it_is_finished() {
        for (left, day) in [(0.25, 0), (0.5, 0), (0.75, 1), (1.0, 1), (1.25, 2), (20.0, 39)] {
            let mut schedule = schedule(0.5);
            note(&mut schedule, ME, left);
            assert_eq!(days(&mut schedule, 64), [day], "{left}");
        }
    }

    #[test]
    fn rounding_never_makes_a_day_late() {
        for days_needed in 1..60 {
            let rate = 1.0 / 3.0 + 0.01 * f64::from(days_needed);
            let mut schedule = schedule(rate);
            note(&mut schedule, ME, rate * f64::from(days_needed));
            assert_eq!(days(&mut schedule, 64), [days_needed - 1]);
        }
    }

    #[test]
    fn what_is_farther_off_than_the_calendar_is_looked_at_in_its_turn() {
        let mut schedule = schedule(0.01);
        note(&mut schedule, ME, 2.0);
        assert_eq!(days(&mut schedule, 64), [199 % 64]);
        note(&mut schedule, ME, 2.0);
        schedule.rates.push(0.0);
        note(&mut schedule, (PartyId(1), 0.5), 1.0);
        assert_eq!(
            days(&mut schedule, 64),
            [7, 63],
            "and whoever reads nothing is looked at once a turn"
        );
    }

    #[test]
    fn a_debt_is_paid_out_of_the_ticks_that_follow() {
        let mut schedule = schedule(1.0);
        schedule.charge(PartyId(0), 1.75);
        let mut paid = Vec::new();
        for _ in 0..3 {
            schedule.pay_debts(|_, lost| paid.push(lost));
        }
        assert_eq!(paid, [1.0, 0.75]);
    }
}
