//! What members learn and forget, and what a team of some size can do: "Training" and "Money and
//! work" in the manual.

use folkmoot_base::math;

/// The number of members at which a team's effective size equals its real size, under any returns
/// to scale. A team's `skill` refers to this size.
const REFERENCE_TEAM_SIZE: f64 = 5.0;

/// Returns a member's context (understanding, 0 to 1) after a training course: `context + gain (1 -
/// context)`.
pub(crate) fn trained(context: f64, gain: f64) -> f64 {
    context + gain * (1.0 - context)
}

/// Returns the share of a gain from training that is left after `days`: `2^(-days / half_life)`.
pub(crate) fn retention(days: f64, half_life: f64) -> f64 {
    math::pow(2.0, -days / half_life)
}

/// Returns a member's context after forgetting: the share `retention` of the gain over `original`
/// remains.
pub(crate) fn faded(context: f64, original: f64, retention: f64) -> f64 {
    original + retention * (context - original)
}

/// Returns a team's effective size under returns to scale, relative to a team of five: `5 (members
/// / 5)^returns`, and exactly `members` where `returns` is 1.
#[inline]
pub(crate) fn effective_members(members: f64, returns: f64) -> f64 {
    if returns.to_bits() == 1_f64.to_bits() {
        members
    } else {
        REFERENCE_TEAM_SIZE * math::pow(members / REFERENCE_TEAM_SIZE, returns)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn half_of_a_gain_is_left_after_a_half_life() {
        let after_course = trained(0.4, 0.5);
        let later = (0..30).fold(after_course, |now, _| faded(now, 0.4, retention(1.0, 30.0)));
        assert!((after_course - 0.7).abs() < 1e-12 && (later - 0.55).abs() < 1e-12, "{later}");
    }

    #[test]
    fn a_team_of_five_does_the_same_under_any_returns() {
        for (members, returns, expected) in [
            (5.0, 0.7, 5.0),
            (20.0, 0.5, 10.0),
            (10.0, 2.0, 20.0),
            (7.0, 1.0, 7.0),
            (0.0, 0.7, 0.0),
        ] {
            assert!((effective_members(members, returns) - expected).abs() < 1e-12, "{members}");
        }
    }
}
