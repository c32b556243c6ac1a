//! Capture: whether the adversary got what it wanted, when, and what was taken.

use super::{Better, Metric, Record, Topic, Unit, Value};
use crate::event::Means;
use folkmoot_base::units::{Tick, share_of};

/// See the module.
pub const METRICS: &[Metric] = &[
    Metric {
        id: "captured",
        name: "captured",
        unit: Unit::YesNo,
        better: Better::Down,
        topic: Topic::Theft,
        is_headline: true,
        definition: "Whether a stated condition of capture came true; no value where none is stated or nobody attacks.",
        source: "guides: capture risk",
        value: Value::SoFar(|r| captured(r, None)),
    },
    Metric {
        id: "captured_by_harm",
        name: "captured by harm",
        unit: Unit::YesNo,
        better: Better::Down,
        topic: Topic::Theft,
        is_headline: false,
        definition: "Whether a harmful proposal chosen by the adversary was carried out; no value where the scenario does not count that.",
        source: "guides: capture risk",
        value: Value::OfRun(|r| captured(r, Some(Means::Harm))),
    },
    Metric {
        id: "captured_by_control",
        name: "captured by control",
        unit: Unit::YesNo,
        better: Better::Down,
        topic: Topic::Theft,
        is_headline: false,
        definition: "Whether the adversary was decisive in a majority of the decisions of the stated period; no value where none is stated.",
        source: "guides: capture risk",
        value: Value::OfRun(|r| captured(r, Some(Means::Control))),
    },
    Metric {
        id: "captured_by_drain",
        name: "captured by theft",
        unit: Unit::YesNo,
        better: Better::Down,
        topic: Topic::Theft,
        is_headline: false,
        definition: "Whether more than the stated share of all money paid in was diverted; no value where none is stated.",
        source: "guides: capture risk",
        value: Value::OfRun(|r| captured(r, Some(Means::Drain))),
    },
    Metric {
        id: "capture_day",
        name: "day of capture",
        unit: Unit::Days,
        better: Better::Up,
        topic: Topic::Theft,
        is_headline: false,
        definition: "First day on which a condition of capture was true; runs without capture have no value.",
        source: "guides: capture risk",
        value: Value::OfRun(|r| Some(r.days_between(Tick(0), r.society.captured(None)?))),
    },
    Metric {
        id: "capture_cost",
        name: "price of capture",
        unit: Unit::Money,
        better: Better::Up,
        topic: Topic::Theft,
        is_headline: false,
        definition: "What the adversary had spent on itself by that day.",
        source: "guides: capture risk",
        value: Value::OfRun(|r| Some(r.society.cost_of_capture?.major())),
    },
    Metric {
        id: "drained_share",
        name: "share of all money stolen",
        unit: Unit::Share,
        better: Better::Down,
        topic: Topic::Theft,
        is_headline: true,
        definition: "Money that was taken dishonestly / all money ever paid in.",
        source: "guides: capture risk",
        value: Value::SoFar(|r| share_of(r.society.pool.diverted().major(), r.society.pool.paid_in().major())),
    },
    Metric {
        id: "attack_cost",
        name: "price of the attack",
        unit: Unit::Money,
        better: Better::Up,
        topic: Topic::Theft,
        is_headline: false,
        definition: "What the adversary has paid for insiders, requests, bribes and votes, less what votes were sold for.",
        source: "guides: capture risk",
        value: Value::OfRun(|r| r.scenario.organisation.adversary.as_ref().map(|_| r.society.attack_cost.major())),
    },
];

/// Whether it came to that, by these means or by any; `None` where nobody attacks, or the scenario does not count that.
fn captured(r: &Record, means: Option<Means>) -> Option<f64> {
    let organisation = &r.scenario.organisation;
    let is_counted = |means: Means| match means {
        Means::Harm => organisation.captured.by_harm,
        Means::Control => organisation.captured.by_control.is_some(),
        Means::Drain => organisation.captured.drained_above.is_some(),
    };
    let is_any_counted = || [Means::Harm, Means::Control, Means::Drain].into_iter().any(is_counted);
    let is_stated = organisation.adversary.is_some() && means.map_or_else(is_any_counted, is_counted);
    is_stated.then(|| f64::from(r.society.captured(means).is_some()))
}
