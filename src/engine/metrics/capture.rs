//! Capture: whether the adversary got what it wanted, when, and what was taken.

use super::{Better, Metric, Recorder, Topic, Unit, Value, id};
use crate::event::Means;
use crate::world::Treasury;
use folkmoot_base::units::{Tick, share_of};

/// What the metrics below have in common, unless they state otherwise.
const METRIC_DEFAULTS: Metric =
    Metric::with_defaults(Topic::Theft, "SuperBenefit, Multi-Stakeholder Governance: capture risk");

/// The metrics of capture, stolen money and the cost of the attack.
pub(crate) const METRICS: &[Metric] = &[
    Metric {
        id: id::CAPTURED,
        name: "captured",
        unit: Unit::YesNo,
        better: Better::Down,
        is_headline: true,
        definition: "Whether any capture condition of the scenario was met; no value without a condition or an adversary.",
        value: Value::SoFar(|r| capture_indicator(r, None)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::CAPTURED_BY_HARM,
        name: "captured by harm",
        unit: Unit::YesNo,
        better: Better::Down,
        definition: "Whether a harmful request of the adversary was carried out; no value unless the scenario sets this \
                     condition.",
        value: Value::OfRun(|r| capture_indicator(r, Some(Means::Harm))),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::CAPTURED_BY_CONTROL,
        name: "captured by control",
        unit: Unit::YesNo,
        better: Better::Down,
        definition: "Whether the adversary was decisive in most decisions of the specified period; no value unless the \
                     scenario sets this condition.",
        value: Value::OfRun(|r| capture_indicator(r, Some(Means::Control))),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::CAPTURED_BY_DRAIN,
        name: "captured by theft",
        unit: Unit::YesNo,
        better: Better::Down,
        definition: "Whether more than the specified share of the money paid in during the run was diverted; no value unless \
                     the scenario sets this condition.",
        value: Value::OfRun(|r| capture_indicator(r, Some(Means::Drain))),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::CAPTURE_DAY,
        name: "day of capture",
        unit: Unit::Days,
        better: Better::Up,
        definition: "First day on which a capture condition was met; no value in runs without capture.",
        value: Value::OfRun(|r| Some(r.days_between(Tick(0), r.society.captured(None)?))),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::CAPTURE_COST,
        name: "cost of capture",
        unit: Unit::Money,
        better: Better::Up,
        definition: "Money that the adversary had spent by the day of capture.",
        value: Value::OfRun(|r| Some(r.society.cost_of_capture?.major())),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::DRAINED_SHARE,
        name: "money stolen",
        unit: Unit::Share,
        better: Better::Down,
        is_headline: true,
        definition: "Money stolen, as a share of all money paid in.",
        // Recovered money can be stolen a second time.
        value: Value::SoFar(|r| {
            let paid_in = r.society.pool.paid_in().major();
            share_of(r.since_warm_up(Treasury::diverted).min(paid_in), paid_in)
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::ATTACK_COST,
        name: "cost of the attack",
        unit: Unit::Money,
        better: Better::Up,
        definition: "Money that the adversary paid for insiders, requests, bribes and votes, minus the proceeds of votes \
                     sold; the warm-up is included.",
        value: Value::OfRun(|r| {
            r.scenario.organisation.adversary.as_ref().map(|_| r.society.attack_cost.major())
        }),
        ..METRIC_DEFAULTS
    },
];

/// Returns 1 if the run was captured by these means (by any, for `None`), and else 0. Returns
/// `None` without an adversary, or if the scenario does not set the condition.
fn capture_indicator(r: &Recorder, means: Option<Means>) -> Option<f64> {
    let organisation = &r.scenario.organisation;
    let is_counted = |means: Means| match means {
        Means::Harm => organisation.captured.by_harm,
        Means::Control => organisation.captured.by_control.is_some(),
        Means::Drain => organisation.captured.drained_above.is_some(),
    };
    let is_any_counted = || [Means::Harm, Means::Control, Means::Drain].into_iter().any(is_counted);
    let is_stated =
        organisation.adversary.is_some() && means.map_or_else(is_any_counted, is_counted);
    is_stated.then(|| f64::from(r.society.captured(means).is_some()))
}
