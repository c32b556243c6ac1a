//! The size from which a difference counts, in comparisons and in sweeps.

use super::criterion::{COST_THRESHOLDS, Criterion};
use folkmoot_model::metrics::{OVERDUE_SHARE, REQUEST_WAIT, Unit};

/// The largest difference that is too small to count.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Threshold {
    Absolute(f64),
    /// 5 % of the larger mean.
    Relative,
}

impl Threshold {
    /// Returns that of a metric. `paid_in` is the money of the organisation.
    pub(crate) fn of(id: &str, unit: Unit, paid_in: f64) -> Threshold {
        let criterion = Criterion::EVERY.iter().find(|row| row.metric_id() == id);
        let of_cost = COST_THRESHOLDS.into_iter().find(|(own, _)| *own == id);
        if let Some((_, threshold)) = of_cost {
            return Threshold::Absolute(threshold);
        }
        Threshold::Absolute(match (criterion, id, unit) {
            (Some(Criterion::Value), ..) => return Threshold::Relative,
            (Some(row), ..) => row.threshold(paid_in),
            (_, "drained_share" | "net_loss_share", _) => Criterion::Taken.threshold(1.0),
            (_, id, _) if id.starts_with("delay_median") => Criterion::Wait.threshold(0.0),
            (_, "scope_wait_days" | REQUEST_WAIT, _) => Criterion::Wait.threshold(0.0),
            (_, OVERDUE_SHARE, _) => Criterion::Open.threshold(0.0),
            // These are shares of all requests, and not of the weak or the good ones alone.
            (_, "scope_weak_passed_share" | "scope_good_refused_share", _) => 0.02,
            (.., Unit::Share | Unit::YesNo) => 0.05,
            _ => return Threshold::Relative,
        })
    }

    /// Returns its size where the rule sets have these means.
    pub(crate) fn at(self, [a, b]: [f64; 2]) -> f64 {
        match self {
            Threshold::Absolute(threshold) => threshold,
            Threshold::Relative => Criterion::Value.threshold(a.abs().max(b.abs())),
        }
    }
}
