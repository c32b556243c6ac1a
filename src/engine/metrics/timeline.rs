//! The timeline of a scenario's changes over many runs: how many runs reach each, and when.

use super::evolution::{BEGAN_DAY, own_changes};
use crate::scenario::Scenario;
use folkmoot_base::sort::StableSort;
use serde::Serialize;

/// The prefix of the metric ids `began_day_<change>`, which give the day on which a change first
/// began.
pub const BEGAN_DAY_OF: &str = "began_day_";

/// How often, and on which days, one declared change began over many runs.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Milestone {
    /// Name of the change.
    pub change: String,
    /// The share of the runs in which the change began, 0 to 1.
    pub share_of_runs: f64,
    /// The median day on which the change first began; `None` if it never did.
    pub median_day: Option<f64>,
    /// The 5 % and 95 % quantiles of the day on which the change first began.
    pub day_range: Option<[f64; 2]>,
}

/// Returns a milestone for each change, except the adversary's and those that are switched off.
/// They are sorted by the median day of their beginning; changes that never began come last.
///
/// `first_days` takes the id of a change's `began_day_<change>`. It returns how many of the
/// `n_runs` have a value, with the 5 %, 50 % and 95 % quantiles of those values.
pub fn timeline(
    scenario: &Scenario,
    n_runs: u64,
    first_days: impl Fn(&str) -> Option<(usize, [f64; 3])>,
) -> Vec<Milestone> {
    let milestone = |name: &String| {
        let (n, days) = first_days(&BEGAN_DAY.column_id(name)).unzip();
        Milestone {
            change: name.clone(),
            share_of_runs: n.unwrap_or(0) as f64 / n_runs.max(1) as f64,
            median_day: days.map(|[_, median, _]| median),
            day_range: days.map(|[early, _, late]| [early, late]),
        }
    };
    let changes = own_changes(scenario).filter(|(_, change)| !change.never);
    let mut milestones: Vec<Milestone> =
        changes.map(|(_, change)| milestone(&change.name)).collect();
    let day = |milestone: &Milestone| milestone.median_day.unwrap_or(f64::INFINITY);
    milestones.stable_sort_by(|one, other| day(one).total_cmp(&day(other)));
    milestones
}
