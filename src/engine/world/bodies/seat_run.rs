//! A range of consecutive seats that belong to consecutive members of one group.

use folkmoot_base::math::simd::n_leading;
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

    /// Returns the indices of the parties whose seats are held, in stretches. `is_vacant` has a
    /// flag for each seat of the body, or none. In an elected body nearly all are vacant, and are
    /// passed many at a time.
    pub(crate) fn held<'v>(
        &self,
        is_vacant: &'v [bool],
    ) -> impl Iterator<Item = Range<usize>> + Clone + use<'v> {
        let Range { start: first, end } = self.parties();
        let flags = is_vacant.get(self.seat as usize..).unwrap_or_default();
        let flags = &flags[..flags.len().min(end - first)];
        let all = Some(first..end).filter(|all| flags.is_empty() && !all.is_empty());
        all.into_iter().chain(stretches(first, flags, false))
    }

    /// Returns the parties of the seat run whose seats are among the first `seats` of the body.
    pub fn up_to(&self, seats: u32) -> Range<usize> {
        self.first.idx()..(self.first.0 + self.len.min(seats.saturating_sub(self.seat))) as usize
    }
}

/// Returns the stretches of parties whose flag has a `value`. The `flags` begin with party `first`.
pub(super) fn stretches(
    first: usize,
    flags: &[bool],
    value: bool,
) -> impl Iterator<Item = Range<usize>> + Clone {
    let mut next = 0;
    std::iter::from_fn(move || {
        let start = next + n_leading(&flags[next..], !value);
        next = start + n_leading(&flags[start..], value);
        (start < next).then_some(first + start..first + next)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn the_held_stretches_are_the_seats_that_are_not_vacant(
            blocks in prop::collection::vec((any::<bool>(), 1_usize..40), 0..6),
            len in 0_u32..150,
        ) {
            let run = SeatRun { group: 0, first: PartyId(7), len, seat: 3, capacity: len };
            let mut is_vacant: Vec<bool> =
                blocks.iter().flat_map(|(flag, n)| std::iter::repeat_n(*flag, *n)).collect();
            if !is_vacant.is_empty() {
                is_vacant.resize(160, true);
            }

            let held = run.occupied().filter(|(seat, _)| is_vacant.get(*seat as usize) != Some(&true));
            prop_assert!(run.held(&is_vacant).flatten().eq(held.map(|(_, party)| party)));
        }
    }
}
