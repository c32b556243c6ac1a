//! Runs scenarios with common random numbers and keeps their metrics in memory, for studies without
//! a folder of runs.

use super::{Pool, Run, Worker, in_order};
use crate::error::Error;
use folkmoot_model::scenario::Scenario;
use std::ops::Range;
use std::sync::atomic::AtomicBool;

/// Replicates that are run as one job, in the same buffers.
const REPLICATES_PER_JOB: u64 = 25;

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
        let Range { start, end } = self.replicates;
        let batches = (end - start).div_ceil(REPLICATES_PER_JOB);
        let jobs = batches * self.scenarios.len() as u64;
        let bytes =
            self.scenarios.iter().map(|scenario| scenario.demand.bytes()).fold(0.0, f64::max);
        let pool = Pool::start(self.threads, jobs, bytes, stop)?;
        let worker = || {
            // A worker keeps what it has computed for its scenario, such as formal power.
            let mut last: Option<(usize, Worker)> = None;
            move |job: u64| {
                let (point, from) =
                    ((job / batches) as usize, start + job % batches * REPLICATES_PER_JOB);
                last.take_if(|(other, _)| *other != point);
                let (_, worker) = last.get_or_insert_with(|| {
                    (point, Worker::for_metrics(self.scenarios[point], self.metrics, stop))
                });
                (from..end.min(from + REPLICATES_PER_JOB))
                    .map(|replicate| Some(Run { point, ..worker.run(replicate)? }))
                    .collect()
            }
        };
        let mut rows = vec![Vec::new(); self.scenarios.len()];
        let take = |runs: Vec<Run>| {
            for run in runs {
                if run.replicate + 1 == end {
                    done();
                }
                rows[run.point].push(run);
            }
            Ok::<(), Error>(())
        };
        Ok((in_order(0..jobs, &pool, worker, take)? == jobs).then_some(rows))
    }
}
