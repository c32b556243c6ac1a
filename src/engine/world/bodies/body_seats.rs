//! Reads who holds the seats of one body, and weighs them.
//!
//! Every join or departure weighs a body again. Its holders therefore come in stretches: nearly
//! all members of a large body follow one another, and nearly all seats of an elected one are
//! vacant.

use super::seat_run::{SeatRun, stretches};
use super::weight_snapshots::WeightTable;
use crate::world::MemberTable;
use folkmoot_base::rules::Weighting;
use folkmoot_base::rules::federation::{Federation, Party};
use folkmoot_base::rules::weight::{Basis, Totals};
use folkmoot_base::units::{BodyId, GroupId, Weight};
use std::ops::Range;

/// The seats of a body, and who holds them.
#[derive(Clone, Copy)]
pub(super) struct BodySeats<'a> {
    pub seat_runs: &'a [SeatRun],
    is_vacant: &'a [bool],
    is_party_active: &'a [bool],
}

impl<'a> BodySeats<'a> {
    pub(super) fn for_body(
        seat_runs: &'a [Vec<SeatRun>],
        is_vacant: &'a [Vec<bool>],
        body: Option<BodyId>,
        is_party_active: &'a [bool],
    ) -> BodySeats<'a> {
        let seat_runs: &[SeatRun] = body.map_or(&[], |body| &seat_runs[body.idx()]);
        let is_vacant =
            body.and_then(|body| is_vacant.get(body.idx())).map_or(&[][..], Vec::as_slice);
        BodySeats { seat_runs, is_vacant, is_party_active }
    }

    /// Returns the active parties of a seat run whose seats are not vacant, in stretches.
    pub(super) fn held_in(
        self,
        seat_run: &SeatRun,
    ) -> impl Iterator<Item = Range<usize>> + use<'a> {
        let active =
            move |held: Range<usize>| stretches(held.start, &self.is_party_active[held], true);
        seat_run.held(self.is_vacant).flat_map(active)
    }

    /// Returns the holders of all seats, in stretches and in seat order.
    pub(super) fn held(self) -> impl Iterator<Item = Range<usize>> + 'a {
        self.seat_runs.iter().flat_map(move |seat_run| self.held_in(seat_run))
    }

    /// Returns whether [`BodySeats::held`] has the holders that a look at each seat finds.
    pub(super) fn is_held_as_marked(self) -> bool {
        let is_held = |&(seat, party): &(u32, usize)| {
            self.is_party_active[party] && self.is_vacant.get(seat as usize) != Some(&true)
        };
        let held = self.seat_runs.iter().flat_map(SeatRun::occupied).filter(is_held);
        held.map(|(_, party)| party).eq(self.held().flatten())
    }

    /// Returns the first member of a group who holds a seat.
    pub(super) fn first_holder(self, group: GroupId) -> Option<usize> {
        let seat_run = self.seat_runs.iter().find(|seat_run| seat_run.group == group.idx())?;
        self.held_in(seat_run).flatten().next()
    }

    fn n_held_seats(self, seat_run: &SeatRun) -> u32 {
        let n_held: usize = self.held_in(seat_run).map(|held| held.len()).sum();
        u32::try_from(n_held).expect("seats are counted in u32")
    }

    /// Gives each holder its weight before caps and apportionment, in a `table` of zeros.
    pub(super) fn fill_weights(
        self,
        table: &mut WeightTable,
        weighting: Weighting,
        parties: &MemberTable,
        per_hundredth: u64,
    ) {
        let mut all = Totals::default();
        if matches!(weighting.basis, Basis::Mixed(_)) {
            self.held().flatten().for_each(|p| all.add(&parties.holdings(p, per_hundredth)));
        }

        let weight = |p: usize| weighting.uncapped(&parties.holdings(p, per_hundredth), &all);
        for held in self.held() {
            let weights = table.of_mut(held.clone());
            if weighting.basis == Basis::PerSeat {
                weights.fill(weight(held.start));
            } else {
                weights.iter_mut().zip(held).for_each(|(own, p)| *own = weight(p));
            }
        }
    }

    /// Rescales the weights so that each group shares the votes that the federation gives it.
    pub(super) fn apportion_group_votes(self, table: &mut WeightTable, federation: &Federation) {
        let seats = self.seat_runs.iter().map(|seat_run| self.n_held_seats(seat_run)).sum();
        let groups = u32::try_from(
            self.seat_runs.iter().filter(|seat_run| self.n_held_seats(seat_run) > 0).count(),
        )
        .expect("groups are few");
        for (place, seat_run) in self.seat_runs.iter().enumerate() {
            let own = table.of_mut(seat_run.parties());
            let whole: Weight = own.iter().copied().sum();
            let pot =
                federation.pot(Party { place, seats: self.n_held_seats(seat_run) }, groups, seats);
            own.iter_mut().for_each(|weight| *weight = Federation::part(pot, *weight, whole));
        }
    }
}
