//! Metrics per kind of decision: its duration, and how often it is decided.

use super::throughput::{LATELY_DAYS, delays, median};
use super::{Better, Family, Topic, Unit, Value};
use crate::scenario::Scenario;

/// The median wait and the number of decisions, for each kind of decision.
pub(crate) const FAMILIES: &[Family] = &[
    Family {
        id: "delay_median_days_<kind>",
        name: "wait for <kind> decisions",
        unit: Unit::Days,
        better: Better::Down,
        topic: Topic::Speed,
        is_headline: false,
        definition: "As `delay_median_days`, of <kind> requests.",
        source: "SuperBenefit, Multi-Stakeholder Governance: decision bottlenecks",
        value: Value::Apart {
            run: |r, kind| {
                median(delays(r).filter(|(l, _)| l.kind.idx() == kind).map(|(_, days)| days))
            },
            at_date: |r, kind| {
                let lately = r.decided_lately(LATELY_DAYS).filter(|l| l.kind.idx() == kind);
                median(lately.filter_map(|l| r.finished_wait_of(l)))
            },
        },
    },
    Family {
        id: "decisions_<kind>",
        name: "<kind> decisions",
        unit: Unit::Count,
        better: Better::Neither,
        topic: Topic::Speed,
        is_headline: false,
        definition: "Number of <kind> requests decided, whatever the outcome.",
        source: "SuperBenefit, Multi-Stakeholder Governance: decision bottlenecks",
        value: Value::SoFar(|r, kind| Some(f64::from(r.n_decisions_of[kind]))),
    },
];

/// The prefix that, followed by a kind of decision's name, gives the metric id of its median wait.
pub const WAIT_OF_KIND: &str = "delay_median_days_";

/// Returns the kinds of decision that all scenarios have, each with the id of its median wait. The
/// list is empty if no scenario has more than one kind.
///
/// The median over all kinds can fall although every kind takes longer, because a rule also changes
/// how many proposals of each kind are decided. Comparisons therefore report the wait by kind.
pub fn waits_by_kind<'s>(scenarios: &[&'s Scenario]) -> Vec<(&'s str, String)> {
    let kinds = |scenario: &'s Scenario| scenario.kinds.iter().map(|kind| kind.name.as_str());
    let is_shared =
        |name: &&str| scenarios.iter().all(|scenario| kinds(scenario).any(|other| other == *name));
    let Some(several) = scenarios.iter().find(|scenario| scenario.kinds.len() > 1) else {
        return Vec::new();
    };
    kinds(several).filter(is_shared).map(|name| (name, FAMILIES[0].column_id(name))).collect()
}
