//! Treasury metrics: money pledged, paid in, committed, spent, withdrawn and diverted.
//!
//! What was paid in or recovered is uncommitted, committed, spent, withdrawn, diverted or paid for
//! audits. Without anybody who pledges there is no treasury, and none of this has a value.

use super::{Better, Metric, Recorder, Topic, Unit, Value};
use crate::world::Treasury;
use folkmoot_base::units::Money;

/// What the metrics below have in common, unless they state otherwise.
const METRIC_DEFAULTS: Metric = Metric::with_defaults(
    Topic::Health,
    "SuperBenefit, Multi-Stakeholder Governance: resource flow",
);

/// See the module.
pub(crate) const METRICS: &[Metric] = &[
    Metric {
        id: "money_pledged",
        name: "money pledged",
        unit: Unit::Money,
        better: Better::Neither,
        definition: "Money that funders pledged at the start.",
        value: Value::SoFar(|r| {
            treasury_amount(r, |pool| pool.funders().iter().map(|funder| funder.pledged).sum())
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: "money_paid_in",
        name: "money paid in",
        unit: Unit::Money,
        better: Better::Neither,
        definition: "Money paid in so far by funders, and as regular income and dues.",
        value: Value::SoFar(|r| treasury_amount(r, Treasury::paid_in)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: "money_uncommitted",
        name: "uncommitted money",
        unit: Unit::Money,
        better: Better::Neither,
        definition: "Money not committed to any work, in the common pool, the cells' budgets and wallets.",
        value: Value::SoFar(|r| treasury_amount(r, Treasury::at_hand)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: "money_committed",
        name: "committed money",
        unit: Unit::Money,
        better: Better::Neither,
        definition: "Money committed to work in progress.",
        value: Value::SoFar(|r| treasury_amount(r, Treasury::committed)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: "money_spent",
        name: "money spent on work",
        unit: Unit::Money,
        better: Better::Neither,
        definition: "Money spent on work done and on purchases that need no work by a cell.",
        value: Value::SoFar(|r| treasury_amount(r, Treasury::spent)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: "money_withdrawn",
        name: "money withdrawn",
        unit: Unit::Money,
        better: Better::Down,
        definition: "Money withdrawn by departing members.",
        source: "SuperBenefit, Multi-Stakeholder Governance: exit rights",
        value: Value::SoFar(|r| treasury_amount(r, Treasury::returned)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: "money_diverted",
        name: "sum stolen",
        unit: Unit::Money,
        better: Better::Down,
        topic: Topic::Theft,
        is_headline: false,
        definition: "Money stolen through dishonest proposals.",
        source: "SuperBenefit, Multi-Stakeholder Governance: capture risk",
        value: Value::SoFar(|r| treasury_amount(r, Treasury::diverted)),
    },
];

fn treasury_amount(r: &Recorder, of: fn(&Treasury) -> Money) -> Option<f64> {
    let pool = &r.society.pool;
    pool.is_limited().then(|| of(pool).major())
}
