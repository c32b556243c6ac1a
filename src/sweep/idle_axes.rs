//! Finds the axes of a sweep that never reach the model, so that their null result is not taken
//! for a finding about the organisation.

use super::notices::invalid_disputes;
use crate::execution::run_loop::RunOptions;
use crate::final_tables::sweep::SweepSummary;
use folkmoot_analysis::power::DisputeMetrics;
use folkmoot_base::format::{count_of, list};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::plan::{AxisPairs, EXPERIMENT, Plan, Point};
use folkmoot_runs::{MODEL_VERSION, Status, Worker};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::AtomicBool;
use std::time::Duration;

/// The most pairs of trial runs for one axis. The first pair that differs ends the trials.
const MAX_TRIALS: usize = 32;

/// Names the axes of a finished sweep that changed no result; `None` if every axis changed one.
pub fn describe_idle_axes(
    plan: &Plan,
    summary: &SweepSummary,
    options: &RunOptions,
    stop: &AtomicBool,
) -> Option<String> {
    // An axis may change what is not computed.
    if !invalid_disputes(plan, summary).is_empty() {
        return None;
    }

    // A point whose runs all failed says nothing.
    let has_values = |at: &usize| summary.points[*at].iter().any(|it| it.summary.is_some());
    let points: Vec<usize> = (0..plan.points.len()).filter(has_values).collect();

    let mut idle = Vec::new();
    let mut unpaired = Vec::new();
    for axis in (0..plan.axes.len()).filter(|axis| plan.axes[*axis].path != "seed") {
        match are_pairs_equal(plan, summary, &points, axis) {
            Some(true) => idle.push(plan.axes[axis].name.clone()),
            Some(false) => {}
            None => unpaired.push(axis),
        }
    }

    let mut sentences = Vec::new();
    if !idle.is_empty() {
        let names = list(&idle);
        sentences
            .push(format!("No result changes with {names}: all values give the same numbers."));
    }

    // Trials with this model say nothing about the runs of another.
    if !unpaired.is_empty() && plan.model_version == MODEL_VERSION {
        let points = points.iter().map(|at| &plan.points[*at]).collect();
        let trials = Trials { plan, points, time_limit: options.limit, stop };
        let path = options.out.join(EXPERIMENT);
        let found = AxisPairs::with(plan, &path, |pairs| trials.describe(pairs, &unpaired));
        sentences.extend(found.unwrap_or_default());
    }

    if sentences.is_empty() {
        return None;
    }
    let reason = "Either nothing in these runs uses such a key, or another key overrides it.";
    Some(format!("{} {reason}", sentences.join(" ")))
}

/// Returns whether the points that differ in this axis alone have the same statistics of every
/// metric; `None` if they do, but no set of such points with one seed has all values.
fn are_pairs_equal(
    plan: &Plan,
    summary: &SweepSummary,
    points: &[usize],
    axis: usize,
) -> Option<bool> {
    let mut sets: BTreeMap<(Vec<&String>, u64), Vec<usize>> = BTreeMap::new();
    let mut values = BTreeSet::new();

    for &at in points {
        let point = &plan.points[at];
        let mut others: Vec<&String> = point.values.iter().collect();
        values.insert(others.remove(axis));

        let set = sets.entry((others, point.scenario.seed)).or_default();
        if set.first().is_some_and(|first| summary.points[*first] != summary.points[at]) {
            return Some(false);
        }
        set.push(at);
    }

    let has_all_values = |set: &Vec<usize>| set.len() > 1 && set.len() == values.len();
    sets.values().any(has_all_values).then_some(true)
}

/// Further runs, for the axes on which the design itself says nothing.
struct Trials<'t> {
    plan: &'t Plan,
    points: Vec<&'t Point>,
    time_limit: Option<Duration>,
    stop: &'t AtomicBool,
}

impl Trials<'_> {
    /// Returns a sentence for each of these axes that changes no trial.
    fn describe(&self, pairs: &AxisPairs, axes: &[usize]) -> Vec<String> {
        let mut sentences = Vec::new();
        for &axis in axes {
            if let Some(n_equal) = self.count_equal_pairs(pairs, axis) {
                sentences.push(format!(
                    "No result changes with {} in {} of trial runs that differ in nothing else.",
                    self.plan.axes[axis].name,
                    count_of(n_equal, "pair")
                ));
            }
        }
        sentences
    }

    /// Returns how many pairs were tried; `None` if one differs, or none could be run.
    fn count_equal_pairs(&self, pairs: &AxisPairs, axis: usize) -> Option<usize> {
        let n_points = self.points.len();
        let n_runs = n_points.saturating_mul(self.plan.replicates.most() as usize);
        let n_trials = n_runs.min(MAX_TRIALS);

        let mut seen = BTreeSet::new();
        let mut one_per_value = self.points.clone();
        one_per_value.retain(|point| seen.insert(&point.values[axis]));
        let n_values = one_per_value.len();

        let mut n_equal = 0;
        for trial in 0..n_trials {
            // Every value has its turn. Of too many, those far from the point's own are taken.
            let point = self.points[trial * n_points / n_trials];
            let turn = if n_values <= n_trials {
                trial
            } else {
                n_values - 1 - trial * n_values / n_trials
            };
            let mut others = one_per_value.iter().cycle().skip(turn).take(n_values);
            let other = others.find(|other| other.values[axis] != point.values[axis])?;

            let Some([own, changed]) = pairs.load(point, other, axis) else { continue };
            if self.metrics(&own, trial)? != self.metrics(&changed, trial)? {
                return None;
            }
            n_equal += 1;
        }
        (n_equal > 0).then_some(n_equal)
    }

    fn metrics(&self, scenario: &Scenario, replicate: usize) -> Option<Vec<Option<f64>>> {
        let worker = Worker::new(scenario, self.stop).without_series();
        let mut run = worker.with_limit(self.time_limit).run(replicate as u64)?;

        // A right can change nothing but a dispute.
        let ids = self.plan.dispute_metrics();
        run.metrics.splice(..0, vec![None; ids.len()]);
        let run = DisputeMetrics::new(scenario, ids, self.stop)
            .with_limit(self.time_limit)
            .complete(run)?;
        (run.status == Status::Ok).then_some(run.metrics)
    }
}
