//! A cell's motivation `M`: "Money and work" in the manual.
//!
//! `M += (1 - exp(-rate dt)) (base + autonomy A - interference I - waiting Q - M)`

use folkmoot_base::math;

/// Least and greatest motivation.
pub const MOTIVATION_RANGE: (f64, f64) = (0.1, 1.5);

/// What a cell's motivation tends to, and how much each experience moves that.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Weights {
    /// The level of motivation without autonomy, interference or waiting.
    pub base: f64,
    /// The motivation that a cell gains if it takes all its decisions alone.
    pub autonomy: f64,
    /// The motivation that a cell loses if it is overruled in every decision that others take.
    pub interference: f64,
    /// The motivation that a cell loses if it does nothing but wait for decisions.
    pub waiting: f64,
}

/// Returns the part of the way to its target that motivation goes in so many days:
/// `1 - exp(-rate dt)`.
#[inline]
pub fn adjustment(rate: f64, days: f64) -> f64 {
    1.0 - math::exp(-rate * days)
}

/// Returns the level to which motivation tends, for three shares from 0 to 1:
/// `base + autonomy A - interference I - waiting Q`.
#[inline]
pub fn target(weights: Weights, decided_alone: f64, overruled: f64, undecided: f64) -> f64 {
    weights.base + weights.autonomy * decided_alone
        - weights.interference * overruled
        - weights.waiting * undecided
}

/// Returns the motivation after a tick, within [`MOTIVATION_RANGE`]:
/// `M += adjustment (target - M)`.
#[inline]
pub fn updated(motivation: f64, adjustment: f64, target: f64) -> f64 {
    (motivation + adjustment * (target - motivation)).clamp(MOTIVATION_RANGE.0, MOTIVATION_RANGE.1)
}
