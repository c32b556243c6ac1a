//! Metrics that weigh each request by the money that it asks for. Most organisations make many
//! small decisions and a few large ones, and a count hides the large ones.

use super::{Better, History, Metric, Recorder, Topic, Unit, Value, id};
use folkmoot_base::units::share_of;

/// The waits and the share of good requests not approved, all weighted by money.
pub(crate) const METRICS: &[Metric] = &[
    Metric {
        id: id::WAIT_BY_MONEY_DAYS,
        name: "wait within the run",
        unit: Unit::Days,
        better: Better::Down,
        definition: "As `request_wait_days`, of all honest requests after the warm-up, weighted by the money asked for.",
        value: Value::OfRun(|r| {
            mean_by_money(r, r.after_warm_up().filter_map(|l| Some((l, r.expected_wait_of(l)?))))
        }),
        ..Metric::with_defaults(
            Topic::Speed,
            "SuperBenefit, Multi-Stakeholder Governance: decision bottlenecks",
        )
    },
    Metric {
        id: id::GOOD_BLOCKED_BY_MONEY_SHARE,
        name: "good requests not approved",
        unit: Unit::Share,
        better: Better::Down,
        definition: "Share of the money asked for by good, honest requests that was refused, lapsed or was cancelled by a \
                     review; by number if none asks for any.",
        value: Value::OfRun(|r| {
            let stopped = |l: &History| if l.stopped() { 1.0 } else { l.withheld_share };
            mean_by_money(r, r.settled().filter(|l| l.good()).map(|l| (l, stopped(l))))
        }),
        ..Metric::with_defaults(
            Topic::Errors,
            "SuperBenefit, Multi-Stakeholder Governance: power imbalances",
        )
    },
    Metric {
        id: id::DELIVERY_BY_MONEY_DAYS,
        name: "time until work is done",
        unit: Unit::Days,
        better: Better::Down,
        definition: "Mean time from submission to completed work or the last instalment, plus `preparation`, weighted by the \
                     money asked for; honest and completed requests only.",
        value: Value::OfRun(|r| {
            let days =
                |l: &History| Some(l.preparation + r.days_between(l.submitted, l.completed?));
            mean_by_money(r, r.after_warm_up().filter_map(|l| Some((l, days(l)?))))
        }),
        ..Metric::with_defaults(
            Topic::Speed,
            "SuperBenefit, Multi-Stakeholder Governance: resource flow",
        )
    },
];

/// Returns the mean of `values`, weighted by the money that each proposal asks for, or unweighted
/// if no honest stream asks for money; `None` if the total weight is zero. Leaves out motions, and
/// the adversary's proposals so that an attack does not change the weights.
fn mean_by_money<'r>(
    r: &Recorder,
    values: impl Iterator<Item = (&'r History, f64)>,
) -> Option<f64> {
    let counts_money = crate::control::flows::asks_for_money(r.scenario);
    let mut sum = 0.0;
    let mut total_weight = 0.0;
    for (history, value) in values.filter(|(history, _)| !history.adversary && !history.is_motion) {
        let weight = if counts_money { history.asked } else { 1.0 };
        sum += weight * value;
        total_weight += weight;
    }
    share_of(sum, total_weight)
}
