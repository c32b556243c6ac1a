//! Estimates a sweep's duration and the size of its tables from a few pilot runs.

use crate::execution::worker_cache::WorkerCache;
use crate::final_tables::sweep;
use folkmoot_analysis::power::DisputeMetrics;
use folkmoot_engine::metrics::Column;
use folkmoot_runs::folder::{Statistics, columns_of_sweep};
use folkmoot_runs::plan::{Job, Plan, Point};
use folkmoot_runs::{Status, Stopwatch};
use std::sync::atomic::AtomicBool;
use std::time::Duration;

/// An estimate of the time and disk space that a sweep will take.
#[derive(Clone, Copy, Debug, serde::Serialize)]
pub struct Probe {
    /// The most runs that the sweep will make.
    pub runs: u64,
    /// The number of pilot runs that were made.
    #[serde(skip)]
    pub tried: usize,
    /// Whether a pilot run was abandoned after [`ENOUGH`], so that the sweep will take longer than
    /// estimated.
    #[serde(rename = "longer")]
    pub cut: bool,
    /// Seconds of one run on one thread.
    #[serde(skip)]
    pub seconds_each: f64,
    /// Seconds of the whole sweep on the requested number of threads.
    pub seconds: f64,
    /// Bytes of the tables.
    pub bytes: u64,
    /// The part of `bytes` that `summary.csv` takes.
    pub summary_bytes: u64,
    /// Further runs at most, which stage disputes and have no rows. The seconds include them.
    pub dispute_runs: u64,
}

/// The most design points that get pilot runs.
const N_PILOT_POINTS: usize = 6;
/// The pilot runs at each point. The first is slower, because it finds no buffers; the summary of
/// six has a number in every cell.
const RUNS_PER_POINT: u32 = 6;

/// The time limit for one pilot run, and the time after which piloting stops. Nobody wants to wait
/// longer for an estimate.
pub const ENOUGH: Duration = Duration::from_secs(2);

/// Bytes of a row of `series.csv` without its axes, about.
const SERIES_ROW_BYTES: u64 = 140;

/// Estimates a sweep's time and disk space from a few runs at points spread over the plan.
pub fn probe(plan: &Plan, threads: usize) -> Probe {
    run_pilots_within(ENOUGH, plan, threads)
}

fn run_pilots_within(enough: Duration, plan: &Plan, threads: usize) -> Probe {
    let stop = AtomicBool::new(false);
    let layout = sweep::layout(plan);
    let n = plan.points.len();
    let shown = n.min(N_PILOT_POINTS);
    let mut bytes = 0;
    let mut tried = 0;
    let mut cut = false;
    let clock = Stopwatch::start();
    let mut pilots = Vec::new();

    for number in (0..shown).map(|idx| idx * n / shown) {
        let mut values = Vec::new();
        let mut worker = WorkerCache::new(plan, Some(enough), &stop);
        let point = number as u32;
        for run in (0..RUNS_PER_POINT).filter_map(|replicate| worker.run(Job { point, replicate }))
        {
            bytes += layout.row(&run).len() as u64;
            tried += 1;
            cut = run.status == Status::TimedOut;
            values.push(run.metrics);
            if cut || values.len() > 1 && clock.elapsed() >= enough {
                break;
            }
        }
        pilots.push((&plan.points[number], values));
        if clock.elapsed() >= enough {
            break;
        }
    }

    let seconds_each = clock.elapsed().as_secs_f64() / tried.max(1) as f64;
    let runs = plan.runs(None);
    let of_pilots: usize =
        pilots.iter().map(|(point, values)| summary_size(plan, point, values)).sum();
    let summary_bytes = (n * of_pilots / pilots.len().max(1)) as u64;
    let points = sweep::points(plan).len() as u64;
    let series = layout.n_series as u64 * (n as u64 * SERIES_ROW_BYTES + points);
    let others = points + columns_of_sweep(plan, false).len() as u64;
    let tables = runs * bytes / tried.max(1) as u64 + summary_bytes + series + others;

    let n_staged =
        |point: &Point| DisputeMetrics::new(&point.scenario, plan.ids(), &stop).n_runs() as u64;
    Probe {
        dispute_runs: plan.replicates.most() * plan.points.iter().map(n_staged).sum::<u64>(),
        runs,
        tried,
        cut,
        seconds_each,
        seconds: seconds_each * runs as f64 / threads.max(1) as f64,
        bytes: tables,
        summary_bytes,
    }
}

/// Returns the bytes of a point's rows in `summary.csv`, given the metrics of some of its runs.
fn summary_size(plan: &Plan, point: &Point, runs: &[Vec<Option<f64>>]) -> usize {
    let runs = &runs[..runs.len().min(plan.replicates.most() as usize)];
    let answer = |(at, column): (usize, &Column)| {
        let mut values: Vec<_> = runs.iter().filter_map(|values| *values.get(at)?).collect();
        Statistics::of(&mut values, column.unit.kind())
    };
    let answers: Vec<_> = plan.columns.iter().enumerate().map(answer).collect();
    sweep::summary_rows(plan, point, &answers).len()
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_engine::scenario::Scenario;

    #[test]
    fn no_run_is_tried_after_one_that_ran_out_of_time() {
        let scenario =
            Scenario::load("../../scenarios/partnership.toml").expect("a shipped scenario");
        let probe = run_pilots_within(Duration::ZERO, &Plan::of(&scenario, 5), 1);
        assert_eq!((probe.tried, probe.cut), (1, true));
    }
}
