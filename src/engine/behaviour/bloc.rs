//! What a proposal is worth to a group, and the common line of a bloc: "Blocs" in the manual.

/// Returns what a group has at stake in a proposal, in units of merit:
/// `S_g = stake (|x - y|^2 - |x + D - y|^2) - rho r + private benefit`.
#[inline]
pub(crate) fn stakes(stake: f64, course_gain: f64, rho: f64, risk: f64, own_benefit: f64) -> f64 {
    stake * course_gain - rho * risk + own_benefit
}

/// Returns the stakes that replace a bloc member's own in its judgement: the mean of `S_g` over the
/// bloc's members, plus `favours` for a proposer in the bloc, and otherwise less `demands`.
#[inline]
pub(crate) fn common_stakes(mean_stakes: f64, is_own: bool, favours: f64, demands: f64) -> f64 {
    mean_stakes + if is_own { favours } else { -demands }
}
