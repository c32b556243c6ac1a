//! The default of `day_rate`, which follows a team's requests.
//!
//! A fixed rate would belong to one currency and one size of organisation: in any other, the team
//! would drown in its work or finish it at once.

use crate::file::request_costs::RequestCosts;
use crate::file::{Positive, ScenarioFile};

/// The share of its days that a team spends on its requests; assumed. It leaves time for
/// governance, and for a month with many requests.
const USUAL_LOAD: f64 = 0.6;

/// The fewest requests a day that a team has the time for; assumed. A team that is seldom asked
/// does not spread one request over the whole year.
const MIN_REQUESTS_PER_DAY: f64 = 1.0 / 30.0;

/// Writes out the day rate of every team that states none. A team without requests is given the
/// time for those of `typical_cost`.
pub(super) fn fill_day_rates(file: &mut ScenarioFile, typical_cost: f64) {
    for (name, cell) in &mut file.cells.0 {
        if cell.day_rate.is_some() {
            continue;
        }

        let tasks = file.proposals.0.iter().filter(|(_, it)| it.done_by.as_ref() == Some(name));
        let tasks = tasks.map(|(_, stream)| (stream.per_day(), stream.costs()));
        let own = cell.work.iter().map(|work| (work.per_day(), work.costs()));

        let mut requests_per_day = 0.0;
        let mut money_per_day = 0.0;
        for (per_day, costs) in own.chain(tasks) {
            requests_per_day += per_day;
            money_per_day += per_day * usual_cost(&costs);
        }

        let mean_cost = money_per_day / requests_per_day;
        let cost = if mean_cost.is_finite() && mean_cost > 0.0 { mean_cost } else { typical_cost };
        let working_members = USUAL_LOAD * f64::from(cell.members.max(1));
        let day_rate = cost * requests_per_day.max(MIN_REQUESTS_PER_DAY) / working_members;
        cell.day_rate = Some(Positive(day_rate));
    }
}

/// Returns the mean cost of a request, or the median where a distribution has no mean.
fn usual_cost(costs: &RequestCosts) -> f64 {
    let (mean, _) = costs.moments();
    if mean.is_finite() { mean } else { costs.median() }
}
