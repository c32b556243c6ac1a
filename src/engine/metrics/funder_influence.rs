//! Measures how far the largest funder's option to leave shifts the organisation's position,
//! against a twin run with common random numbers and no funder influence.

use crate::world::World;
use folkmoot_base::units::distance_squared;

/// The least distance between the lead funder's ideal and the purpose at which a pull is measured.
/// Points that are closer give no direction.
const MIN_FUNDER_DISTANCE: f64 = 0.1;

/// Accumulates how far the lead funder pulls the organisation's position towards its own ideal.
#[derive(Clone, Copy, Debug, Default)]
pub struct Pull {
    position_shift_sum: f64,
    n_ticks: u32,
}

impl Pull {
    /// Adds the pull of one tick, if the lead funder is a member and its ideal is at least 0.1 from
    /// the purpose. The pull is the difference between the positions in `world` and `twin`,
    /// projected on the line from the purpose to the funder's ideal, as a share of that line.
    pub fn observe(&mut self, world: &World, twin: &World) {
        let lead = world
            .treasury()
            .funders()
            .iter()
            .reduce(|lead, funder| if funder.pledged > lead.pledged { funder } else { lead });
        let Some(lead) = lead.filter(|lead| world.parties().active()[lead.party.idx()]) else {
            return;
        };
        let wish = &world.ideals().of(lead.party);
        let purpose = world.purpose();
        let apart = distance_squared(wish, purpose);
        if apart >= MIN_FUNDER_DISTANCE * MIN_FUNDER_DISTANCE {
            let drawn = (0..wish.len()).map(|axis| {
                (world.course()[axis] - twin.course()[axis]) * (wish[axis] - purpose[axis])
            });
            self.position_shift_sum += drawn.sum::<f64>() / apart;
            self.n_ticks += 1;
        }
    }

    /// Returns the mean pull over the ticks for which `observe` added a pull; `None` without any.
    pub fn mean(&self) -> Option<f64> {
        folkmoot_base::units::share_of(self.position_shift_sum, f64::from(self.n_ticks))
    }
}
