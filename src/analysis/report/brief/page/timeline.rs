//! The brief's timeline: which changes come about under each rule set, how often and when.

use super::TimelineRow;
use super::context::Context;
use folkmoot_base::format;
use folkmoot_base::format::distinct;
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::Milestone;

/// Returns a row for each change that any rule set has, in the order in which they typically begin.
pub(crate) fn timeline_rows(context: &Context) -> Vec<TimelineRow> {
    let sets = context.scenarios.iter().enumerate();
    let timelines: Vec<Vec<Milestone>> =
        sets.map(|(set, scenario)| context.trials.timeline(set, scenario)).collect();
    let mut all: Vec<&Milestone> = timelines.iter().flatten().collect();
    all.stable_sort_by(|one, other| {
        one.median_day
            .unwrap_or(f64::INFINITY)
            .total_cmp(&other.median_day.unwrap_or(f64::INFINITY))
    });

    let row = |name: &str| {
        let cell = |timeline: &Vec<Milestone>| match timeline
            .iter()
            .find(|milestone| milestone.change == name)
        {
            Some(Milestone { median_day: Some(day), share_of_runs, .. }) => (
                format!("day {}", format::trimmed(*day, 0)),
                format!("in {} of runs", format::whole_percent(*share_of_runs)),
            ),
            Some(_) => (String::new(), "in no run".to_owned()),
            None => (String::new(), "not in these rules".to_owned()),
        };
        TimelineRow {
            change: capital(&context.scenarios[0].called(name)),
            cells: timelines.iter().map(cell).collect(),
        }
    };

    distinct(all.into_iter().map(|milestone| milestone.change.as_str()))
        .into_iter()
        .map(row)
        .collect()
}
