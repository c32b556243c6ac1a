//! Runs scenarios with common random numbers and keeps their metrics in memory, for studies without
//! a folder of runs.

use super::{Pool, Run, Worker, in_order};
use crate::error::Error;
use folkmoot_engine::metrics::Columns;
use folkmoot_engine::scenario::Scenario;
use std::cell::LazyCell;
use std::ops::Range;
use std::sync::atomic::AtomicBool;

/// The most replicates that are run as one job, in the same buffers.
const MAX_REPLICATES_PER_JOB: u64 = 25;

/// Adds values to some runs of a scenario; `None` if it was stopped.
type Completer<'a> = &'a (dyn Fn(&Scenario, Vec<Run>) -> Option<Vec<Run>> + Sync);

/// Several scenarios to run with common random numbers, keeping the results in memory.
pub struct Ensemble<'a> {
    /// The scenarios. If they have the same seed, replicate `r` of each uses the same random
    /// numbers.
    pub scenarios: Vec<&'a Scenario>,
    /// Numbers of the replicates.
    pub replicates: Range<u64>,
    /// Ids of the metrics that are kept, as by [`Worker::with_metrics`].
    pub metrics: &'a [String],
    /// Number of threads; it does not affect the results.
    pub threads: usize,
}

impl Ensemble<'_> {
    /// Returns the runs by scenario and replicate, without time series; `None` if `stop` was set.
    /// Calls `done` after each scenario.
    ///
    /// # Errors
    /// When there is not enough memory, or no thread can be started.
    pub fn rows(
        &self,
        stop: &AtomicBool,
        mut done: impl FnMut(),
    ) -> Result<Option<Vec<Vec<Run>>>, Error> {
        let mut rows = vec![Vec::new(); self.scenarios.len()];
        let is_finished = self.stream(&[], stop, &mut |run| {
            if run.replicate + 1 == self.replicates.end {
                done();
            }
            rows[run.point].push(run);
        })?;
        Ok(is_finished.then_some(rows))
    }

    /// Hands the runs to `take` in order. Each run also holds the metrics that `series` names at
    /// every reporting date. Returns `false` if `stop` was set.
    pub fn stream(
        &self,
        series: &[String],
        stop: &AtomicBool,
        take: &mut dyn FnMut(Run),
    ) -> Result<bool, Error> {
        self.stream_completed(series, stop, &|_, runs| Some(runs), take)
    }

    /// Streams the runs after `complete` has added to them, a batch at a time and on their thread.
    pub fn stream_completed(
        &self,
        series: &[String],
        stop: &AtomicBool,
        complete: Completer,
        take: &mut dyn FnMut(Run),
    ) -> Result<bool, Error> {
        let Range { start, end } = self.replicates;
        let n_runs = (end - start) * self.scenarios.len() as u64;
        let per_job = n_runs.div_ceil(self.threads.max(1) as u64).clamp(1, MAX_REPLICATES_PER_JOB);
        let batches = (end - start).div_ceil(per_job);
        let jobs = batches * self.scenarios.len() as u64;

        let bytes =
            self.scenarios.iter().map(|scenario| scenario.demand.bytes()).fold(0.0, f64::max);
        let pool = Pool::start(self.threads, jobs, bytes, stop)?;

        let worker = || {
            // A worker keeps what it has computed for its scenario, such as formal power.
            let mut last: Option<(usize, Worker)> = None;
            move |job: u64| {
                let point = (job / batches) as usize;
                let from = start + job % batches * per_job;
                last.take_if(|(other, _)| *other != point);
                let (_, worker) =
                    last.get_or_insert_with(|| (point, self.worker(point, series, stop)));

                let runs: Option<Vec<Run>> = (from..end.min(from + per_job))
                    .map(|replicate| Some(Run { point, ..worker.run(replicate)? }))
                    .collect();
                complete(self.scenarios[point], runs?)
            }
        };

        let take = |runs: Vec<Run>| {
            runs.into_iter().for_each(&mut *take);
            Ok::<(), Error>(())
        };
        Ok(in_order(0..jobs, &pool, worker, take)? == jobs)
    }

    /// Returns the worker that [`Ensemble::stream`] uses for one of the scenarios.
    pub fn worker<'w>(
        &'w self,
        point: usize,
        series: &[String],
        stop: &'w AtomicBool,
    ) -> Worker<'w> {
        let scenario = self.scenarios[point];
        let columns = LazyCell::new(|| Columns::of(scenario));
        let numbers = series.iter().map(|id| columns.all().position(|column| column.id == *id));
        Worker::for_metrics(scenario, self.metrics, stop).with_series(numbers.collect())
    }
}
