//! Tells a difference from simulation noise.

use folkmoot_base::stats::Paired;

/// Level of every interval.
pub const LEVEL: f64 = 0.95;

/// The interval of a difference; where nothing varied the difference itself.
pub fn bounds(found: &Paired) -> (f64, f64) {
    found
        .interval
        .map_or((found.difference, found.difference), |interval| (interval.low, interval.high))
}

/// Returns a difference if it is significantly above 0.
pub(crate) fn significant_increase(found: &Paired) -> Option<f64> {
    // Trials that all differ by the same have no interval, and a few of them prove nothing.
    let is_proven = found.interval.is_some() || found.p.is_none_or(|p| p <= 1.0 - LEVEL);
    (is_proven && bounds(found).0 > 0.0).then_some(found.difference)
}
