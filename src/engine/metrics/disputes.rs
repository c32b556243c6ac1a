//! What each side can stop or withdraw.
//!
//! One run cannot tell, so these metrics read nothing. A study that names one of them stages a
//! dispute for each replicate, and fills in the value.

use super::{Better, Metric, Topic, Unit, id};

const METRIC_DEFAULTS: Metric = Metric {
    unit: Unit::Share,
    ..Metric::with_defaults(Topic::Power, "staged disputes; see docs/model.md")
};

/// The metrics that staged disputes measure, in the order of their columns.
pub const DISPUTE_METRICS: &[Metric; 8] = &[
    Metric {
        id: id::STOP_SHARE_FUNDERS,
        name: "spending that the funders can stop",
        definition: "Share of the money requested that all who pay stop by refusing every request. Only in sweeps that name it.",
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::STOP_SHARE_LEAD,
        name: "spending that the lead funder can stop",
        definition: "Share of the money requested that the lead funder stops by refusing every request. Only in sweeps that name it.",
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::STOP_SHARE_STAFF,
        name: "spending that non-funders can stop",
        definition: "Share of the money requested that those who decide but do not pay stop by refusing every request. Only in \
                     sweeps that name it.",
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::LEAVE_SHARE_FUNDERS,
        name: "money that the funders can withdraw on day 1",
        definition: "Share of the money that all who pay take along or withhold by giving notice on day 1. Only in sweeps \
                     that name it.",
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::LEAVE_SHARE_LEAD,
        name: "money that the lead funder can withdraw on day 1",
        definition: "Share of the money that the lead funder takes along or withholds by giving notice on day 1. Only in \
                     sweeps that name it.",
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::WITHDRAW_SHARE_FUNDERS,
        name: "money that the funders can withdraw",
        definition: "Share of the money that all who pay take along or withhold if they decide to leave during the \
                     first year, or the first half of a shorter run than two years. Only in sweeps that name it.",
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::WITHDRAW_SHARE_LEAD,
        name: "money that the largest funder can withdraw",
        definition: "Share of the money that one member of the group that pays most per head takes along or withholds, \
                     if it decides to leave as in `withdraw_share_funders`. Only in sweeps that name it.",
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::WORK_AFTER_EXIT_SHARE,
        name: "useful work if the largest funder leaves",
        definition: "Useful work if the funder of `withdraw_share_lead` leaves, as a share of that if it stays; empty \
                     unless the latter is positive. It can exceed 1. Only in sweeps that name it.",
        unit: Unit::Score,
        better: Better::Up,
        topic: Topic::Speed,
        ..METRIC_DEFAULTS
    },
];

/// Returns whether a metric is measured in a staged dispute.
pub fn is_dispute_metric(id: &str) -> bool {
    DISPUTE_METRICS.iter().any(|metric| metric.id == id)
}

/// Returns a hint on how to get a dispute metric, for a command that lacks it; `None` for any other
/// id.
pub fn dispute_metric_hint(id: &str) -> Option<&'static str> {
    is_dispute_metric(id).then_some(
        "only a sweep measures it, if `metrics` in the experiment names it; `run` and `compare` show it under \"Power balance\"",
    )
}
