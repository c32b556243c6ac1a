//! A range of consecutive seats that belong to consecutive members of one group.

use folkmoot_base::units::PartyId;
use std::ops::Range;

/// Consecutive seats of a body that belong to consecutive parties of one group, whether or not
/// those parties hold them.
#[derive(Clone, Debug)]
pub struct SeatRun {
    /// The group's index in the scenario.
    pub group: usize,
    /// The first party in this run of seats.
    pub first: PartyId,
    /// Number of seats: one for each member who has arrived.
    pub len: u32,
    /// Seat number of the first party.
    pub seat: u32,
    /// How many seat numbers the seat run takes up, including those reserved for newcomers.
    pub capacity: u32,
}

impl SeatRun {
    /// Returns the indices of the parties in the seat run.
    pub fn parties(&self) -> Range<usize> {
        self.up_to(u32::MAX)
    }

    /// Returns the seat number and party index of each member who has arrived.
    pub(super) fn occupied(&self) -> impl Iterator<Item = (u32, usize)> + Clone + '_ {
        (0..self.len).map(|k| (self.seat + k, self.first.idx() + k as usize))
    }

    /// Returns the parties of the seat run whose seats are among the first `seats` of the body.
    pub fn up_to(&self, seats: u32) -> Range<usize> {
        self.first.idx()..(self.first.0 + self.len.min(seats.saturating_sub(self.seat))) as usize
    }
}
