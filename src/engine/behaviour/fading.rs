//! What waiting does to the worth of a proposal.

use folkmoot_base::math;

/// Returns the share of a good proposal's worth that is left after a wait: `2^(-days / half_life)`.
pub(crate) fn share_kept(days: f64, half_life_days: f64) -> f64 {
    math::pow(2.0, -days / half_life_days)
}
