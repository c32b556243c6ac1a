//! The size from which a difference counts, in comparisons and in sweeps.

use super::catalogue::{Entry, ThresholdRule};
use folkmoot_engine::metrics::Unit;

/// The usual threshold: in points of a share, or else as a share of the larger mean.
const USUAL_SHARE: f64 = 0.05;

/// The largest difference that is too small to count.
#[derive(Clone, Copy, Debug)]
pub enum Threshold {
    /// A fixed amount, in the quantity's unit.
    Absolute(f64),
    /// 5 % of the larger mean.
    Relative,
}

impl Threshold {
    /// Returns the threshold of a metric. `paid_in` is the money paid into the organisation.
    pub fn of(id: &str, unit: Unit, paid_in: f64) -> Threshold {
        match (Entry::of(id).threshold, unit) {
            (ThresholdRule::Absolute(size), _) => Threshold::Absolute(size),
            (ThresholdRule::OfMoneyPaidIn(share), _) => Threshold::Absolute(share * paid_in),
            (ThresholdRule::ByUnit, Unit::Share | Unit::YesNo) => Threshold::Absolute(USUAL_SHARE),
            (ThresholdRule::ByUnit | ThresholdRule::Relative, _) => Threshold::Relative,
        }
    }

    /// Returns the size of the threshold for two rule sets with the means `a` and `b`.
    pub fn at(self, [a, b]: [f64; 2]) -> f64 {
        match self {
            Threshold::Absolute(threshold) => threshold,
            Threshold::Relative => USUAL_SHARE * a.abs().max(b.abs()),
        }
    }
}
