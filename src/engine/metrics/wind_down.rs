//! How long an organisation needs to wind down, and which metrics a wind-down can correct.
//!
//! From [`Scenario::winds_down_at`] on, no request and no money arrives, and no fixed cost falls
//! due. The requests under way take their course, so at the end none waits for the rules.

use super::follow_up::{
    DAYS_TO_CATCH_UP, MAX_DAYS_TO_DECIDE, MAX_DAYS_TO_PAY, in_ticks, needs_follow_up,
};
use super::{id, is_formal_power};
use crate::scenario::Scenario;
use folkmoot_base::units::Ticks;

/// The beginnings of the ids of the metrics that count only requests which had time for their
/// route. With more time, an overloaded body would catch up, and its backlog would cost nothing.
const OF_COUNTED_REQUESTS: [&str; 6] = [
    id::REQUEST_WAIT_DAYS,
    id::REQUESTS_DECIDED_PER_YEAR,
    id::OVERDUE_SHARE,
    id::NO_MONEY_SHARE,
    id::LOCKED_OUT_SHARE,
    "scope_",
];

/// The beginnings of the ids of the metrics that describe the organisation at work: means over its
/// days, moods and plans. Quiet months would dilute a real difference.
const OF_WORKING_LIFE: [&str; 12] = [
    id::BACKLOG,
    id::IDLE_SHARE,
    id::MONEY_GAP_SHARE,
    id::MOTIVATION,
    id::CELL_DRIFT,
    id::PURPOSE_DISTANCE,
    id::FUNDER_PULL,
    id::FUNDER_DEPENDENCE,
    id::FUNDER_SHORTFALL,
    "dependency_",
    "satisfaction_",
    "in_force_",
];

/// Returns whether the metric with this id can miss what is still under way on the last day.
pub fn can_rest_on_last_day(id: &str) -> bool {
    let mut unaffected = OF_COUNTED_REQUESTS.iter().chain(&OF_WORKING_LIFE);
    !(needs_follow_up(id) || is_formal_power(id) || unaffected.any(|start| id.starts_with(start)))
}

/// Returns the time that the slowest kind of request needs for its route, its instalments and its
/// work, in any version of the rules. The limits are those of a follow-up.
pub fn time_to_wind_down(scenario: &Scenario) -> Ticks {
    let clock = scenario.clock;

    let mut longest: f64 = 0.0;
    for (.., rules) in scenario.all_versions() {
        for kind in &rules.kinds {
            let to_decide = clock.days(rules.longest_route(kind)) + DAYS_TO_CATCH_UP;
            let to_pay = kind.instalments.map_or(0.0, |terms| {
                f64::from(terms.count.saturating_sub(1)) * clock.days(terms.every.ticks(clock))
            });
            longest = longest.max(to_decide.min(MAX_DAYS_TO_DECIDE) + to_pay.min(MAX_DAYS_TO_PAY));
        }
    }
    in_ticks(longest, clock)
}
