//! Sums up the acts of one run of seats in a stage, so that single seats are examined only where
//! one of them may be decisive.

use super::proposal_state::ProposalState;
use crate::world::attention::readers::{Flags, StageAction};
use folkmoot_base::math::simd::vectorised;
use folkmoot_base::rules::Side;
use folkmoot_base::units::Weight;
use std::ops::Range;

const N_ACTS: usize = StageAction::ALL.len();

/// From this many seats on, one vectorised pass for each act is faster than one pass for all.
const MIN_SEATS_FOR_VECTORS: usize = 64;

/// For each possible act (yes, no, objection and so on), the total seats and weight and the
/// heaviest seat among one group's seats in a stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct SeatRunActions {
    totals_by_act: [Side; N_ACTS],
    /// For each act, one more than the greatest weight of an entitled seat that took it; 0 if none
    /// did.
    weight_bounds: [u64; N_ACTS],
}

impl SeatRunActions {
    /// Totals the seats and weight of the parties in `range` by their act in a proposal's stage,
    /// delegated votes included, and finds the heaviest entitled seat for each act.
    pub(crate) fn from_state(state: &ProposalState, range: Range<usize>) -> SeatRunActions {
        let acts = &state.readers.act[range.clone()];
        let marks = &state.readers.marks[range.clone()];
        if !state.stage_state.mandates.is_empty() {
            return SeatRunActions::seat_by_seat(
                acts,
                marks,
                range.map(|p| state.stage_state.carries(p)),
            );
        }

        let weights = state.stage_state.weight.of(range);
        let plain = || {
            SeatRunActions::seat_by_seat(
                acts,
                marks,
                weights.iter().map(|weight| Side { seats: 1, weight: *weight }),
            )
        };
        if acts.len() < MIN_SEATS_FOR_VECTORS {
            return plain();
        }

        let conduct = vectorised(
            #[inline(always)]
            || SeatRunActions::act_by_act(acts, marks, weights),
        );
        debug_assert_eq!(conduct, plain());
        conduct
    }

    fn seat_by_seat(
        acts: &[StageAction],
        marks: &[Flags],
        carried: impl Iterator<Item = Side>,
    ) -> SeatRunActions {
        let mut conduct = SeatRunActions::default();
        for ((act, marks), carried) in acts.iter().zip(marks).zip(carried) {
            let total = &mut conduct.totals_by_act[*act as usize];
            let bound = &mut conduct.weight_bounds[*act as usize];
            *total = *total + carried;
            *bound = (*bound).max(if marks.any(Flags::SEATED) { carried.weight.0 + 1 } else { 0 });
        }
        conduct
    }

    /// Sums up the seats with one vectorisable pass for each act.
    ///
    /// The sums cannot overflow, because the total weight was checked when the seats were weighed.
    #[inline(always)]
    fn act_by_act(acts: &[StageAction], marks: &[Flags], weights: &[Weight]) -> SeatRunActions {
        let mut conduct = SeatRunActions::default();
        for wanted in StageAction::ALL {
            let mut seats = 0_u32;
            for act in acts {
                seats = seats.wrapping_add(u32::from(*act == wanted));
            }

            let mut total = 0_u64;
            let mut bound = 0_u64;
            for ((act, marks), weight) in
                acts[..if seats > 0 { acts.len() } else { 0 }].iter().zip(marks).zip(weights)
            {
                let did_it = *act == wanted;
                let weight = weight.0;
                total = total.wrapping_add(if did_it { weight } else { 0 });
                bound = bound.max(if did_it & marks.any(Flags::SEATED) {
                    weight.wrapping_add(1)
                } else {
                    0
                });
            }

            conduct.totals_by_act[wanted as usize] = Side { seats, weight: Weight(total) };
            conduct.weight_bounds[wanted as usize] = bound;
        }
        conduct
    }

    /// Returns each act that somebody took, but for doing nothing, with its total seats and weight.
    pub(crate) fn totals(&self) -> impl Iterator<Item = (StageAction, Side)> {
        StageAction::ALL
            .iter()
            .zip(&self.totals_by_act)
            .skip(1)
            .filter(|(_, total)| total.seats > 0)
            .map(|(act, total)| (*act, *total))
    }

    /// Returns the greatest weight of an entitled seat that took `act`.
    pub(crate) fn heaviest(&self, act: StageAction) -> Option<Weight> {
        self.weight_bounds[act as usize].checked_sub(1).map(Weight)
    }
}
