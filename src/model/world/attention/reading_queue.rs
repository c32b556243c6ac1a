//! The reading queue: what each member still has to read, and what it finishes in a tick.
//!
//! A member reads `rate` items a tick over all its seats. Its open unread items share it in proportion to their salience, never
//! more than one share each. Instead of touching every pair of reader and item every day, each reader has a clock that counts
//! the attention an item of salience 1 has received; an item is finished when the clock reaches its `tag`.
//!
//! ```text
//!   clock ---->            tag            an item queued at clock c with need n and salience z
//!   |-----------|-----------|------>      is finished at c + n / z; the clock runs at rate / max(1, sum of z)
//! ```
//!
//! What is left of a tick after an item is finished goes to the others in the same tick, solved exactly, in order of
//! completion, ties by proposal. An independent reader gives every item the full rate: see `read_schedule`.

use crate::reuse::{emptied, take_each};
use crate::world::attention::read_schedule::ReadSchedule;
use crate::world::decisions::slot::Slot;
use folkmoot_base::units::{PartyId, ProposalId};
use std::ops::Range;

/// One unread item.
#[derive(Clone, Copy, Debug)]
struct UnreadItem {
    finish_clock: f64,
    salience: f64,
    proposal: ProposalId,
    slot: Slot,
}

/// What is put on desks.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct ReadingAssignment {
    /// Where the proposal stands.
    pub slot: Slot,
    /// The proposal.
    pub proposal: ProposalId,
    /// How conspicuous it is.
    pub salience: f64,
}

/// The place of whoever reads each item alone.
const INDEPENDENT_READER_INDEX: u32 = u32::MAX;

/// The desks of all parties. Those who share their attention among their items have a place in its columns.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct ReadingQueue {
    /// By party.
    index_by_party: Vec<u32>,
    /// By place, as all that follows.
    party_by_index: Vec<PartyId>,
    reading_rate: Vec<f64>,
    attention_clock: Vec<f64>,
    /// Of the clock in a tick; infinite while the load has changed since it was summed up, so that the next tick looks closely.
    clock_speed: Vec<f64>,
    total_salience: Vec<f64>,
    next_finish_clock: Vec<f64>,
    attention_debt: Vec<f64>,
    unread_items: Vec<Vec<UnreadItem>>,
    /// The places of those who have arrived; empty where that is everybody.
    places_in_use: Vec<Range<usize>>,
    /// Of those who read each item alone.
    pub(in crate::world) independent_schedule: ReadSchedule,
}

impl ReadingQueue {
    /// Clears all desks and keeps their buffers.
    pub(in crate::world) fn clear(&mut self) {
        self.independent_schedule.clear();
        let n_sharers = self.unread_items.len();
        *self = ReadingQueue {
            unread_items: take_each(&mut self.unread_items, n_sharers),
            ..emptied!(self as ReadingQueue: index_by_party, party_by_index, reading_rate, attention_clock, clock_speed, total_salience, next_finish_clock, attention_debt, places_in_use; independent_schedule)
        };
    }

    /// The next party's desk: items read a tick, and whether each item gets that rate alone.
    pub(in crate::world) fn add_reader(&mut self, rate: f64, alone: bool) {
        self.independent_schedule.rates.push(rate);
        if alone {
            self.index_by_party.push(INDEPENDENT_READER_INDEX);
            return;
        }
        let party = PartyId::at(self.index_by_party.len());
        self.index_by_party.push(u32::try_from(self.party_by_index.len()).expect("parties are counted in u32"));
        self.party_by_index.push(party);
        self.reading_rate.push(rate);
        self.attention_clock.push(0.0);
        self.clock_speed.push(rate);
        self.total_salience.push(0.0);
        self.next_finish_clock.push(f64::INFINITY);
        self.attention_debt.push(0.0);
        if self.unread_items.len() < self.reading_rate.len() {
            self.unread_items.push(Vec::with_capacity(8));
        }
    }

    /// Limits reading to these ranges of parties, so that rows kept for newcomers cost no time.
    pub(in crate::world) fn limit_to(&mut self, parties: impl Iterator<Item = Range<usize>>) {
        let place = |party: usize| self.party_by_index.partition_point(|other| other.idx() < party);
        self.places_in_use.clear();
        self.places_in_use.extend(parties.map(|parties| place(parties.start)..place(parties.end)));
    }

    /// Items that a party reads in a tick.
    pub(in crate::world) fn rate_of(&self, party: PartyId) -> f64 {
        self.independent_schedule.rates[party.idx()]
    }

    /// Sets the rate of a party that has nothing to read yet.
    pub(in crate::world) fn set_rate(&mut self, party: PartyId, rate: f64) {
        self.independent_schedule.rates[party.idx()] = rate;
        if !self.is_independent_reader(party) {
            let p = self.queue_index(party);
            (self.reading_rate[p], self.clock_speed[p]) = (rate, rate);
        }
    }

    /// The place of a sharer.
    fn queue_index(&self, party: PartyId) -> usize {
        self.index_by_party[party.idx()] as usize
    }

    /// Whether a party reads each item alone.
    pub(in crate::world) fn is_independent_reader(&self, party: PartyId) -> bool {
        self.index_by_party[party.idx()] == INDEPENDENT_READER_INDEX
    }

    /// Puts an item on the desk of a sharer that still needs `need` items' worth of attention.
    pub(in crate::world) fn enqueue_item(&mut self, party: PartyId, need: f64, paper: ReadingAssignment) {
        let ReadingAssignment { slot, proposal, salience } = paper;
        let p = self.queue_index(party);
        let finish_clock = self.attention_clock[p] + need / salience;
        self.unread_items[p].push(UnreadItem { finish_clock, salience, proposal, slot });
        self.next_finish_clock[p] = self.next_finish_clock[p].min(finish_clock);
        self.clock_speed[p] = f64::INFINITY;
    }

    /// Takes an item off the desk of a sharer; returns the attention that it still needed, `None` if it was not there.
    pub(in crate::world) fn withdraw_item(&mut self, party: PartyId, slot: Slot) -> Option<f64> {
        let p = self.queue_index(party);
        let at = self.unread_items[p].iter().position(|item| item.slot == slot)?;
        let item = self.remove_item_at(p, at);
        Some((item.finish_clock - self.attention_clock[p]) * item.salience)
    }

    /// Attention spent in a meeting or in judging is taken from the days that follow.
    pub(in crate::world) fn charge_attention(&mut self, party: PartyId, items: f64) {
        if self.is_independent_reader(party) {
            self.independent_schedule.charge(party, items);
        } else {
            let p = self.queue_index(party);
            self.attention_debt[p] += items;
        }
    }

    /// One tick of reading by those who share. Calls `finished` for each item read, in party order, then in order of completion.
    pub(in crate::world) fn read_for_one_tick(&mut self, mut finished: impl FnMut(PartyId, Slot)) {
        for range in 0..self.places_in_use.len().max(1) {
            for p in self.places_in_use.get(range).cloned().unwrap_or(0..self.party_by_index.len()) {
                let reach = self.attention_clock[p] + self.clock_speed[p];
                if self.next_finish_clock[p] > reach && self.attention_debt[p] <= 0.0 {
                    self.attention_clock[p] = reach;
                } else {
                    self.advance_one_reader(p, &mut finished);
                }
            }
        }
    }

    /// One tick of a reader who finishes something, owes attention or has other items than yesterday.
    fn advance_one_reader(&mut self, p: usize, finished: &mut impl FnMut(PartyId, Slot)) {
        self.update_clock_speed(p);
        let owed = self.attention_debt[p].min(self.reading_rate[p]);
        self.attention_debt[p] -= owed;
        let mut left = self.reading_rate[p] - owed;
        loop {
            let divisor = self.total_salience[p].max(1.0);
            let until_next = (self.next_finish_clock[p] - self.attention_clock[p]) * divisor;
            if until_next > left {
                self.attention_clock[p] += left / divisor;
                return;
            }
            left -= until_next;
            self.attention_clock[p] = self.next_finish_clock[p];
            let at = self.next_finished_item(p).expect("an item is due, so the desk is not empty");
            let item = self.remove_item_at(p, at);
            self.update_clock_speed(p);
            finished(self.party_by_index[p], item.slot);
        }
    }

    /// The item that is finished first; ties by proposal.
    fn next_finished_item(&self, p: usize) -> Option<usize> {
        let order = |a: &UnreadItem, b: &UnreadItem| a.finish_clock.total_cmp(&b.finish_clock).then(a.proposal.cmp(&b.proposal));
        self.unread_items[p].iter().enumerate().min_by(|a, b| order(a.1, b.1)).map(|(at, _)| at)
    }

    fn remove_item_at(&mut self, p: usize, at: usize) -> UnreadItem {
        let item = self.unread_items[p].swap_remove(at);
        if item.finish_clock <= self.next_finish_clock[p] {
            self.next_finish_clock[p] = self.unread_items[p].iter().map(|item| item.finish_clock).fold(f64::INFINITY, f64::min);
        }
        self.clock_speed[p] = f64::INFINITY;
        item
    }

    /// Brings load and pace up to date, once for all that came and went since.
    fn update_clock_speed(&mut self, p: usize) {
        if self.clock_speed[p] < f64::INFINITY {
            return;
        }
        self.total_salience[p] = self.unread_items[p].iter().map(|item| item.salience).sum();
        self.clock_speed[p] = self.reading_rate[p] / self.total_salience[p].max(1.0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn reading_queue(rate: f64) -> ReadingQueue {
        let mut reading_queue = ReadingQueue::default();
        reading_queue.clear();
        reading_queue.add_reader(rate, false);
        reading_queue
    }

    fn paper(slot: Slot, proposal: ProposalId, salience: f64) -> ReadingAssignment {
        ReadingAssignment { slot, proposal, salience }
    }

    fn day(reading_queue: &mut ReadingQueue) -> Vec<usize> {
        let mut read = Vec::new();
        reading_queue.read_for_one_tick(|_, slot| read.push(slot.idx()));
        read
    }

    const ME: PartyId = PartyId(0);

    #[test]
    fn what_is_left_of_a_day_goes_to_the_other_items() {
        let mut reading_queue = reading_queue(1.0);
        reading_queue.enqueue_item(ME, 0.25, paper(Slot(0), ProposalId(0), 1.0));
        reading_queue.enqueue_item(ME, 0.75, paper(Slot(1), ProposalId(1), 1.0));
        reading_queue.enqueue_item(ME, 0.5, paper(Slot(2), ProposalId(2), 1.0));
        // A third each until 0.25 is reached (0.75 spent), then the last quarter of the day halves: 0.375 each.
        assert_eq!(day(&mut reading_queue), [0]);
        assert!((reading_queue.withdraw_item(ME, Slot(1)).expect("unread") - 0.375).abs() < 1e-12);
        assert!((reading_queue.withdraw_item(ME, Slot(2)).expect("unread") - 0.125).abs() < 1e-12);
    }

    #[test]
    fn a_conspicuous_item_is_read_first_and_ties_go_to_the_older_proposal() {
        let mut reading_queue = reading_queue(1.0);
        reading_queue.enqueue_item(ME, 1.0, paper(Slot(1), ProposalId(9), 1.0));
        reading_queue.enqueue_item(ME, 1.0, paper(Slot(0), ProposalId(3), 1.0));
        reading_queue.enqueue_item(ME, 1.0, paper(Slot(2), ProposalId(4), 2.0));
        let read: Vec<_> = (0..4).flat_map(|_| day(&mut reading_queue)).collect();
        assert_eq!(read, [2, 0, 1]);
    }

    #[test]
    fn a_debt_is_paid_before_anything_is_read() {
        let mut reading_queue = reading_queue(1.0);
        reading_queue.enqueue_item(ME, 0.5, paper(Slot(0), ProposalId(0), 1.0));
        reading_queue.charge_attention(ME, 1.75);
        assert_eq!(day(&mut reading_queue), [0_usize; 0]);
        assert_eq!(day(&mut reading_queue), [0_usize; 0]);
        assert_eq!(day(&mut reading_queue), [0]);
    }
}
