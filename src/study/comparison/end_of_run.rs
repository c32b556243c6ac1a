//! Finds the leads that only the end of a run explains.
//!
//! A board that meets in December has paid for nearly all requests when a run ends, and one that
//! meets in March has not. Neither gets more done in a year.

use super::{Criterion, LEVEL, significant_increase};
use crate::runs::variants::Sample;
use folkmoot_base::stats::Kind;
use folkmoot_base::units::share_of;
use folkmoot_model::metrics::{
    APPROVED_VALUE_ID, CountedPeriod, LATE_VALUE_ID, OVERDUE_SHARE, REQUEST_WAIT,
};
use folkmoot_model::scenario::Scenario;

/// The metrics that `explains_lead` needs in its samples, besides the criteria.
pub(crate) const METRICS: [&str; 4] =
    [LATE_VALUE_ID, APPROVED_VALUE_ID, REQUEST_WAIT, OVERDUE_SHARE];

/// Returns whether one cycle of any meeting calendar is so large a part of the run that its
/// requests alone could make a lead that counts.
pub(crate) fn has_long_cycle(scenario: &Scenario) -> bool {
    let days = scenario.clock.days(scenario.horizon) - scenario.clock.days(scenario.warm_up);
    let periods = CountedPeriod::of_kinds(scenario);
    periods.iter().any(|period| period.cycle_days > Criterion::Value.threshold(days))
}

/// Returns whether the lead of the first sample is gone among the requests that had time for their
/// route.
pub(crate) fn explains_lead(row: Criterion, [leader, rival]: [&Sample; 2]) -> bool {
    match row {
        Criterion::Value => explains_more_value(leader, rival),
        Criterion::WaitByMoney | Criterion::Open => {
            let lag = leader.difference(rival, row.finding_id(), Kind::Mean, LEVEL);
            lag.is_some_and(|lag| significant_increase(&lag) <= Some(row.threshold(0.0)))
        }
        _ => false,
    }
}

fn explains_more_value(leader: &Sample, rival: &Sample) -> bool {
    let relative_lead = |id: &str| {
        let found = rival.difference(leader, id, Kind::Mean, LEVEL)?;
        share_of(found.difference, found.a.abs().max(found.b.abs()))
    };
    let threshold = Criterion::Value.threshold(1.0);
    let Some(lead) = relative_lead(Criterion::Value.id()) else { return false };

    // The first misses a lead that begins late, and the second one that ends with the money.
    let lasting = [APPROVED_VALUE_ID, LATE_VALUE_ID].map(relative_lead);
    let open = leader.difference(rival, Criterion::Open.id(), Kind::Mean, LEVEL);
    lead > threshold
        && open.is_some_and(|more| more.difference > threshold / 2.0)
        && lasting.into_iter().flatten().all(|it| it <= threshold.min(lead / 2.0))
}
