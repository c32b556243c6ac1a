//! Finds the leads in the requests left open that only the end of a run explains.
//!
//! A board that meets in December has decided nearly all requests when a run ends, and one that
//! meets in March has not. Neither is faster over a year.

use super::{Criterion, LEVEL, significant_increase};
use folkmoot_base::stats::Kind;
use folkmoot_engine::metrics::CountedPeriod;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::variants::Sample;

/// Returns whether one cycle of any meeting calendar is so large a part of the run that its
/// requests alone could make a lead that counts.
pub(crate) fn has_long_cycle(scenario: &Scenario) -> bool {
    let days = scenario.clock.days(scenario.horizon) - scenario.clock.days(scenario.warm_up);
    let periods = CountedPeriod::of_kinds(scenario);
    periods.iter().any(|period| period.cycle_days > Criterion::Work.threshold(days))
}

/// Returns whether a lead of the first sample in the requests left open is gone among the requests
/// that had time for their route.
pub(crate) fn explains_lead([leader, rival]: [&Sample; 2]) -> bool {
    let row = Criterion::Open;
    let lag = leader.difference(rival, row.finding_id(), Kind::Mean, LEVEL);
    lag.is_some_and(|lag| significant_increase(&lag) <= Some(row.threshold(0.0)))
}
