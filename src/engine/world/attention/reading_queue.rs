//! The reading queue: what each member still has to read, and what it finishes in a tick.
//!
//! A member reads `rate` items a tick over all its seats. Its open unread items share it in
//! proportion to their salience, never more than one share each. Instead of touching every pair of
//! reader and item every day, each reader has a clock that counts the attention an item of salience
//! 1 has received; an item is finished when the clock reaches its `finish_clock`.
//!
//! ```text
//!   clock ---->       finish_clock        an item queued at clock c with need n and salience z
//!   |-----------|-----------|------>      is finished at c + n / z;
//!                                         the clock runs at rate / max(1, sum of z)
//! ```
//!
//! What is left of a tick after an item is finished goes to the others in the same tick, solved
//! exactly, in order of completion, ties by proposal. An independent reader gives every item the
//! full rate: see `read_schedule`.

use super::read_schedule::ReadSchedule;
use crate::reuse::ReusableBuffer;
use crate::world::Slot;
use folkmoot_base::units::{PartyId, ProposalId};
use std::ops::Range;

/// An unread proposal in one member's reading queue.
#[derive(Clone, Copy, Debug)]
struct UnreadItem {
    finish_clock: f64,
    salience: f64,
    proposal: ProposalId,
    slot: Slot,
}

/// A proposal as it is added to reading queues.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct ReadingAssignment {
    /// The slot that holds the proposal's state while the proposal is open.
    pub slot: Slot,
    /// The proposal.
    pub proposal: ProposalId,
    /// The proposal's weight in a reader's attention.
    pub salience: f64,
}

/// The index of a party that has no reading queue: see
/// [`Scenario::shares_attention`](crate::scenario::Scenario::shares_attention).
const NO_DESK: u32 = u32::MAX;

/// The reading queue of one member who divides its attention among its unread proposals.
#[derive(Clone, Debug)]
struct Desk {
    clock: f64,
    /// How far the clock advances in a tick. It is infinite while attention is owed or the load has
    /// changed, so that the next tick takes the exact path.
    speed: f64,
    next_finish_clock: f64,
    /// The member's reading rate, in routine proposals per tick.
    rate: f64,
    debt: f64,
    party: PartyId,
    unread_items: Vec<UnreadItem>,
}

impl Desk {
    /// Advances this reading queue by one tick exactly, and calls `finished` for each proposal
    /// read. This is the slow path, for a reader who finishes a proposal, owes attention or whose
    /// queue has changed.
    #[inline(never)]
    fn read_closely(&mut self, finished: &mut impl FnMut(PartyId, Slot)) {
        let owed = self.debt.min(self.rate);
        self.debt -= owed;
        let mut left = self.rate - owed;
        let mut speed = self.rate;
        while !self.unread_items.is_empty() {
            let divisor = self.unread_items.iter().map(|item| item.salience).sum::<f64>().max(1.0);
            let until_next = (self.next_finish_clock - self.clock) * divisor;
            if until_next > left {
                (left, speed) = (left / divisor, speed / divisor);
                break;
            }
            left -= until_next;
            self.clock = self.next_finish_clock;
            finished(self.party, self.remove_item_at(self.next_finished_item()).slot);
        }
        self.clock += left;
        self.speed = if self.debt > 0.0 { f64::INFINITY } else { speed };
    }

    /// Returns the index of the item that is finished first; ties by proposal.
    fn next_finished_item(&self) -> usize {
        let order = |a: &UnreadItem, b: &UnreadItem| {
            a.finish_clock.total_cmp(&b.finish_clock).then(a.proposal.cmp(&b.proposal))
        };
        self.unread_items
            .iter()
            .enumerate()
            .min_by(|a, b| order(a.1, b.1))
            .expect("the desk is not empty")
            .0
    }

    fn remove_item_at(&mut self, at: usize) -> UnreadItem {
        let item = self.unread_items.swap_remove(at);
        if item.finish_clock <= self.next_finish_clock {
            self.next_finish_clock = self
                .unread_items
                .iter()
                .map(|item| item.finish_clock)
                .fold(f64::INFINITY, f64::min);
        }
        self.speed = f64::INFINITY;
        item
    }
}

/// The unread proposals of all members: their reading queues, and the schedule of independent
/// readers.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct ReadingQueue {
    /// The index of each party's reading queue in `desks`; `NO_DESK` for a party that has none.
    index_by_party: Vec<u32>,
    /// The reading queues, in party order.
    desks: Vec<Desk>,
    /// The item lists of an earlier run, kept for their allocations.
    spare_lists: Vec<Vec<UnreadItem>>,
    /// The index ranges in `desks` whose members have joined; empty if all queues are in use.
    places_in_use: Vec<Range<usize>>,
    /// The schedule of the independent readers.
    pub(in crate::world) independent_schedule: ReadSchedule,
}

impl ReadingQueue {
    /// Clears all reading queues and keeps their buffers.
    pub(in crate::world) fn clear(&mut self) {
        let ReadingQueue {
            index_by_party,
            desks,
            spare_lists,
            places_in_use,
            independent_schedule,
        } = self;
        spare_lists.extend(desks.drain(..).rev().map(|mut desk| desk.unread_items.emptied()));
        index_by_party.clear();
        places_in_use.clear();
        independent_schedule.clear();
    }

    /// Adds the next party, with the items that it reads in a tick and whether it has a reading
    /// queue.
    pub(in crate::world) fn add_reader(&mut self, rate: f64, has_desk: bool) {
        self.independent_schedule.rates.push(rate);
        if !has_desk {
            self.index_by_party.push(NO_DESK);
            return;
        }
        let party = PartyId::at(self.index_by_party.len());
        self.index_by_party
            .push(u32::try_from(self.desks.len()).expect("parties are counted in u32"));
        let unread_items = self.spare_lists.pop().unwrap_or_else(|| Vec::with_capacity(8));
        self.desks.push(Desk {
            clock: 0.0,
            speed: rate,
            next_finish_clock: f64::INFINITY,
            rate,
            debt: 0.0,
            party,
            unread_items,
        });
    }

    /// Limits reading to these ranges of parties, so that rows kept for newcomers cost no time.
    pub(in crate::world) fn limit_to(&mut self, parties: impl Iterator<Item = Range<usize>>) {
        let place = |party: usize| self.desks.partition_point(|desk| desk.party.idx() < party);
        self.places_in_use.clear();
        self.places_in_use.extend(parties.map(|parties| place(parties.start)..place(parties.end)));
    }

    /// Returns a member's reading rate, in routine proposals per tick.
    pub(in crate::world) fn rate_of(&self, party: PartyId) -> f64 {
        self.independent_schedule.rates[party.idx()]
    }

    /// Sets the reading rate, in routine proposals per tick, of a member who has nothing to read
    /// yet.
    pub(in crate::world) fn set_rate(&mut self, party: PartyId, rate: f64) {
        self.independent_schedule.rates[party.idx()] = rate;
        if self.has_desk(party) {
            let desk = self.desk_of(party);
            (desk.rate, desk.speed) = (rate, f64::INFINITY);
        }
    }

    fn desk_of(&mut self, party: PartyId) -> &mut Desk {
        &mut self.desks[self.index_by_party[party.idx()] as usize]
    }

    /// Returns whether a party has a reading queue, and so shares its attention among items.
    pub(in crate::world) fn has_desk(&self, party: PartyId) -> bool {
        self.index_by_party[party.idx()] != NO_DESK
    }

    /// Adds an item that still needs `need` items' worth of attention to a party's reading queue.
    pub(in crate::world) fn enqueue_item(
        &mut self,
        party: PartyId,
        need: f64,
        paper: ReadingAssignment,
    ) {
        let ReadingAssignment { slot, proposal, salience } = paper;
        let desk = self.desk_of(party);
        let finish_clock = desk.clock + need / salience;
        desk.unread_items.push(UnreadItem { finish_clock, salience, proposal, slot });
        (desk.next_finish_clock, desk.speed) =
            (desk.next_finish_clock.min(finish_clock), f64::INFINITY);
    }

    /// Removes an item from a party's reading queue, and returns the attention that it still
    /// needed; `None` if it was not there.
    pub(in crate::world) fn withdraw_item(&mut self, party: PartyId, slot: Slot) -> Option<f64> {
        let desk = self.desk_of(party);
        let item =
            desk.remove_item_at(desk.unread_items.iter().position(|item| item.slot == slot)?);
        Some((item.finish_clock - desk.clock) * item.salience)
    }

    /// Returns the attention that an item in a party's reading queue still needs; `None` if it is
    /// not there.
    pub(in crate::world) fn remaining_need(&self, party: PartyId, slot: Slot) -> Option<f64> {
        let desk = &self.desks[self.index_by_party[party.idx()] as usize];
        let item = desk.unread_items.iter().find(|item| item.slot == slot)?;
        Some((item.finish_clock - desk.clock) * item.salience)
    }

    /// Charges a party for attention spent in a meeting or in judging, out of the days that follow.
    pub(in crate::world) fn charge_attention(&mut self, party: PartyId, items: f64) {
        if self.has_desk(party) {
            let desk = self.desk_of(party);
            (desk.debt, desk.speed) = (desk.debt + items, f64::INFINITY);
        } else {
            self.independent_schedule.charge(party, items);
        }
    }

    /// Advances every reading queue by one tick. Calls `finished` for each item read, in party
    /// order, then in order of completion.
    pub(in crate::world) fn read_for_one_tick(&mut self, mut finished: impl FnMut(PartyId, Slot)) {
        for range in 0..self.places_in_use.len().max(1) {
            let places = self.places_in_use.get(range).cloned().unwrap_or(0..self.desks.len());
            for desk in &mut self.desks[places] {
                let reach = desk.clock + desk.speed;
                if desk.next_finish_clock > reach {
                    desk.clock = reach;
                } else {
                    desk.read_closely(&mut finished);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn reading_queue(rate: f64) -> ReadingQueue {
        let mut reading_queue = ReadingQueue::default();
        reading_queue.clear();
        reading_queue.add_reader(rate, true);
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
        // A third each until 0.25 is reached (0.75 spent), then the last quarter of the day halves:
        // 0.375 each.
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
