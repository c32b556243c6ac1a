//! What a sweep's report takes from beyond its own runs: files with other habits, missing sides,
//! overloaded teams, and steps that are hardly ever reached.

use crate::final_tables::sweep::SweepSummary;
use folkmoot_analysis::fit::carried_values;
use folkmoot_analysis::power::{DisputeMetrics, explain_missing_lead};
use folkmoot_base::format::{count_of, distinct, list};
use folkmoot_engine::metrics::{StageTotals, id};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::plan::{AxisHead, Caveat, Plan};
use folkmoot_runs::{Status, Worker};
use std::collections::BTreeMap;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

/// The most trial runs for one stage. A busy stage ends the trials after the first.
const MAX_TRIALS: usize = 20;

/// Warns of the values that `fit` gave one scenario file of a sweep, and that another lacks.
/// Sharing the values, as a comparison does, would change the ids of the points.
pub fn unshared_values(plan: &Plan) -> Vec<Caveat> {
    let all: Vec<&Scenario> = [&plan.base].into_iter().chain(&plan.further_scenarios).collect();
    let is_varied = |path: &String| plan.axes.iter().any(|axis| axis.path == *path);

    let mut caveats = Vec::new();
    for fitted in &all {
        let mut names = Vec::new();
        let mut edits = BTreeMap::new();
        for other in &all {
            let mut own = carried_values(fitted, other).edits;
            own.retain(|(path, _)| !is_varied(path));
            if !own.is_empty() {
                names.push(format!("`{}`", other.name));
                edits.extend(own);
            }
        }
        if names.is_empty() {
            continue;
        }

        let entries: Vec<String> = edits
            .into_iter()
            .map(|(path, value)| format!("{} = {value}", toml::Value::from(path)))
            .collect();
        caveats.push(Caveat {
            problem: format!(
                "the values that were matched to the facts of `{}` are missing from {}, so the settings differ in more than \
                 their rules",
                fitted.name,
                list(&names)
            ),
            fix: format!("write `set = {{ {} }}` in the experiment", entries.join(", ")),
        });
    }
    caveats
}

/// Warns of each measure of a dispute that no point can have.
pub fn missing_sides(plan: &Plan) -> Vec<Caveat> {
    let never = AtomicBool::new(false);

    let mut caveats = Vec::new();
    for id in plan.dispute_metrics().into_iter().filter(|id| *id != id::UNPREVENTABLE_SPENDING) {
        if plan
            .points
            .iter()
            .any(|point| DisputeMetrics::new(&point.scenario, [id], &never).n_runs() > 0)
        {
            continue;
        }

        let (reason, fix) = if id.starts_with("stop") && plan.base.organisation.protest.is_some() {
            (
                "a staged dispute would leave out the `[protest]`".to_owned(),
                "name `formal_power_top` in its place",
            )
        } else if id == id::VALUE_FOR_MONEY_OTHER_AIMS {
            (
                "everybody or nobody is a funder".to_owned(),
                "leave it out, or give some groups an `ideal`",
            )
        } else if [id::STOP_SHARE_LEAD, id::LEAVE_SHARE_LEAD].contains(&id.as_str()) {
            (
                explain_missing_lead(&plan.base),
                "name the measure of all funders, which ends in `_funders`",
            )
        } else {
            (
                "nobody pays a pledge or dues".to_owned(),
                "give the funders a `pledge`, or name `stop_share_staff`",
            )
        };
        caveats.push(Caveat {
            problem: format!("`{id}` has no value, because {reason}"),
            fix: fix.to_owned(),
        });
    }
    caveats
}

/// Returns a warning for each dispute of a finished sweep that could not be staged at some point.
pub fn invalid_disputes(plan: &Plan, summary: &SweepSummary) -> Vec<String> {
    let never = AtomicBool::new(false);

    let mut warnings = Vec::new();
    for (point, results) in plan.points.iter().zip(&summary.points) {
        // Loading a dispute takes time, and one that has values is valid.
        let empty = plan.ids().zip(results).filter(|(_, it)| it.summary.is_none());
        let disputes = DisputeMetrics::new(&point.scenario, empty.map(|(id, _)| id), &never);
        warnings.extend(disputes.describe_invalid());
    }
    distinct(warnings)
}

/// Names the levers whose step is reached less than once in a run, which explains a flat result.
pub fn describe_rare_steps(
    plan: &Plan,
    time_limit: Option<Duration>,
    stop: &AtomicBool,
) -> Vec<String> {
    let mut by_step: BTreeMap<[&str; 2], Vec<String>> = BTreeMap::new();
    for axis in plan.levers().into_iter().map(|at| &plan.axes[at]) {
        if let Some(step) = step_of(axis, &plan.base) {
            by_step.entry(step).or_default().push(axis.name.clone());
        }
    }

    let n_trials = MAX_TRIALS.min(plan.runs(None) as usize);
    let mut sentences = Vec::new();
    for (step, names) in by_step {
        if let Some(n) = count_rare_entries(plan, step, n_trials, time_limit, stop) {
            sentences.push(format!(
                "Without a dispute, the step \u{2018}{}\u{2019} is seldom reached ({} in {}), so {} can change little there.",
                plan.base.called(step[1]),
                count_of(n, "time"),
                count_of(n_trials, "trial run"),
                list(&names)
            ));
        }
    }
    sentences
}

/// Returns the names of the kind and the stage whose rule an axis changes.
fn step_of<'p>(axis: &'p AxisHead, scenario: &'p Scenario) -> Option<[&'p str; 2]> {
    let words: Vec<&str> = axis.path.split('.').collect();
    let ["decisions", kind, "route", stage, key, ..] = words[..] else { return None };

    // These keys decide whether it is reached.
    if ["when", "only"].contains(&key) {
        return None;
    }
    let route = &scenario.kinds.iter().find(|it| it.name == kind)?.route;
    let numbered = stage.parse().ok().and_then(|at: usize| route.get(at));
    Some([kind, numbered.map_or(stage, |it| &it.name)])
}

/// Counts the proposals that enter a stage, in `n_trials` runs spread over the points that have it.
/// Returns `None` if they average one a run or more, or if a run fails.
fn count_rare_entries(
    plan: &Plan,
    [kind, stage]: [&str; 2],
    n_trials: usize,
    time_limit: Option<Duration>,
    stop: &AtomicBool,
) -> Option<u64> {
    let mut scenarios: Vec<&Scenario> = plan.points.iter().map(|point| &point.scenario).collect();
    scenarios.retain(|it| {
        it.kinds.iter().any(|own| own.name == kind && own.route.iter().any(|it| it.name == stage))
    });

    let mut n_entries = 0;
    for trial in 0..n_trials {
        let scenario = scenarios.get(trial * scenarios.len() / n_trials)?;
        let mut worker =
            Worker::for_metrics(scenario, &[], stop).with_stages(true).with_limit(time_limit);
        let run = worker.run(trial as u64).filter(|run| run.status == Status::Ok)?;

        let sums: Vec<u64> = run.stages.iter().flatten().map(|n| *n as u64).collect();
        let totals = StageTotals::of(scenario, 1, &sums);
        n_entries += totals.iter().find(|it| it.kind == kind && it.stage == stage)?.counts.came_in;
        if n_entries >= n_trials as u64 {
            return None;
        }
    }
    Some(n_entries)
}
