//! Treasury metrics: money pledged, paid in, committed, spent, withdrawn and diverted.
//!
//! What was paid in or recovered is uncommitted, committed, spent, withdrawn, diverted, lost in a
//! shock, or paid for fixed costs and audits. If the treasury is unlimited, none of these metrics
//! has a value.

use super::{Better, Metric, Recorder, Topic, Unit, Value, id};
use crate::scenario::Scenario;
use crate::world::Treasury;
use folkmoot_base::units::Money;

/// What the metrics below have in common, unless they state otherwise.
const METRIC_DEFAULTS: Metric = Metric::with_defaults(
    Topic::Health,
    "SuperBenefit, Multi-Stakeholder Governance: resource flow",
);

/// The metrics of the treasury's balances and flows.
pub(crate) const METRICS: &[Metric] = &[
    Metric {
        id: id::MONEY_PLEDGED,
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
        id: id::MONEY_PAID_IN,
        name: "money paid in",
        unit: Unit::Money,
        better: Better::Neither,
        definition: "Money paid in so far, the warm-up included: the opening balance, pledges, regular income and dues.",
        value: Value::SoFar(|r| treasury_amount(r, Treasury::paid_in)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::MONEY_UNCOMMITTED,
        name: "uncommitted money",
        unit: Unit::Money,
        better: Better::Neither,
        definition: "Money not committed to any work, in the common pool, the teams' budgets and wallets.",
        value: Value::SoFar(|r| treasury_amount(r, Treasury::at_hand)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::MONEY_COMMITTED,
        name: "committed money",
        unit: Unit::Money,
        better: Better::Neither,
        definition: "Money committed to work in progress.",
        value: Value::SoFar(|r| treasury_amount(r, Treasury::committed)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::MONEY_SPENT,
        name: "money spent on work",
        unit: Unit::Money,
        better: Better::Neither,
        definition: "Money spent on work done and on purchases that need no work by a team.",
        value: Value::SoFar(|r| flow(r, Treasury::spent)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::MONEY_WITHDRAWN,
        name: "money withdrawn",
        unit: Unit::Money,
        better: Better::Down,
        definition: "Money withdrawn by departing members.",
        source: "SuperBenefit, Multi-Stakeholder Governance: exit rights",
        value: Value::SoFar(|r| flow(r, Treasury::returned)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::MONEY_DIVERTED,
        name: "sum stolen",
        unit: Unit::Money,
        better: Better::Down,
        topic: Topic::Theft,
        is_headline: false,
        definition: "Money stolen through dishonest requests.",
        source: "SuperBenefit, Multi-Stakeholder Governance: capture risk",
        value: Value::SoFar(|r| flow(r, Treasury::diverted)),
    },
];

/// The metrics that only scenarios with fixed costs have.
pub(crate) const OF_COSTS: &[Metric] = &[
    Metric {
        id: id::COSTS_PAID,
        name: "fixed costs paid",
        unit: Unit::Money,
        better: Better::Neither,
        definition: "Money paid for fixed costs. Only with `treasury.costs`.",
        value: Value::SoFar(|r| flow(r, Treasury::costs_paid)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::COSTS_OWED,
        name: "fixed costs unpaid",
        unit: Unit::Money,
        better: Better::Down,
        definition: "Fixed costs that have fallen due, and for which there has been no money yet. Only with `treasury.costs`.",
        value: Value::SoFar(|r| treasury_amount(r, Treasury::costs_owed)),
        ..METRIC_DEFAULTS
    },
];

/// Returns [`OF_COSTS`] if any version of the rules has fixed costs.
pub(super) fn of_costs(scenario: &Scenario) -> impl Iterator<Item = &'static Metric> + use<> {
    let mut versions = scenario.all_versions();
    let has_costs = versions.any(|(.., rules)| rules.organisation.treasury.costs.is_some());
    if has_costs { OF_COSTS.iter() } else { [].iter() }
}

/// Returns the growth of one of the treasury's running totals since the warm-up, in major units;
/// `None` if the treasury is unlimited.
pub(super) fn flow(r: &Recorder, total: fn(&Treasury) -> Money) -> Option<f64> {
    r.society.pool.is_limited().then(|| r.since_warm_up(total))
}

/// Returns an amount of the treasury now, in major units; `None` if the treasury is unlimited.
pub(super) fn treasury_amount(r: &Recorder, of: fn(&Treasury) -> Money) -> Option<f64> {
    let pool = &r.society.pool;
    pool.is_limited().then(|| of(pool).major())
}
