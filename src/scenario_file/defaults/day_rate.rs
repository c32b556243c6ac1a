//! The default of `day_rate`, which follows a team's requests.
//!
//! A fixed rate would belong to one currency and one size of organisation: in any other, the team
//! would drown in its work or finish it at once.

use crate::file::request_costs::RequestCosts;
use crate::file::{Positive, ScenarioFile};

/// The share of its days that a team spends on its requests; assumed. It leaves time for
/// governance, and for a month with many requests.
const USUAL_LOAD: f64 = 0.6;

/// A team without requests is given the time for one typical request in so many days.
const DAYS_PER_TYPICAL_REQUEST: f64 = 30.0;

/// Writes out the day rate of every team that states none. `typical_cost` is the reference cost.
pub(super) fn fill_day_rates(file: &mut ScenarioFile, typical_cost: f64) {
    for (name, cell) in &mut file.cells.0 {
        if cell.day_rate.is_some() {
            continue;
        }

        let mut asked_per_day =
            cell.work.as_ref().map_or(0.0, |work| work.per_day() * usual_cost(&work.costs()));
        for (_, stream) in &file.proposals.0 {
            if stream.done_by.as_ref() == Some(name) {
                asked_per_day += stream.per_day() * usual_cost(&stream.costs());
            }
        }
        if !asked_per_day.is_normal() || asked_per_day < 0.0 {
            asked_per_day = typical_cost / DAYS_PER_TYPICAL_REQUEST;
        }

        let days_per_day = USUAL_LOAD * f64::from(cell.members.max(1));
        cell.day_rate = Some(Positive(asked_per_day / days_per_day));
    }
}

/// Returns the mean cost of a request, or the median where a distribution has no mean.
fn usual_cost(costs: &RequestCosts) -> f64 {
    let (mean, _) = costs.moments();
    if mean.is_finite() { mean } else { costs.median() }
}
