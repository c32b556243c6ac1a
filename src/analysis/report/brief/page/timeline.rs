//! The brief's timeline: which changes come about under each rule set, how often and when.

use super::TimelineRow;
use super::context::Context;
use folkmoot_base::format;
use folkmoot_base::format::distinct;
use folkmoot_base::sort::{StableSort, sort_numbers};
use folkmoot_base::stats::quantile;
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::{Milestone, timeline};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::variants::Sample;

/// Returns how often and when the changes of a rule set begin in its runs.
fn milestones(scenario: &Scenario, sample: &Sample) -> Vec<Milestone> {
    timeline(scenario, sample.runs.len() as u64 - sample.n_failed(), |id| {
        let mut days = sample.values(id);
        sort_numbers(&mut days);
        let [early, median, late] = [0.05, 0.5, 0.95].map(|share| quantile(&days, share));
        Some((days.len(), [early?, median?, late?]))
    })
}

/// Returns a row for each change that any rule set has, in the order in which they typically begin.
pub(crate) fn timeline_rows(context: &Context) -> Vec<TimelineRow> {
    let sets = context.scenarios.iter().zip(&context.ordinary.samples);
    let timelines: Vec<Vec<Milestone>> =
        sets.map(|(scenario, sample)| milestones(scenario, sample)).collect();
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
