//! Runs scenarios with common random numbers and keeps their metrics in memory, for studies without a folder of runs.

use super::{Pool, Run, Worker, in_order};
use crate::error::Error;
use folkmoot_model::scenario::Scenario;
use std::ops::Range;
use std::sync::atomic::AtomicBool;

/// Replicates that are run as one job, in the same buffers.
const LOT: u64 = 25;

/// What is run.
pub struct Ensemble<'a> {
    /// With the same seed, replicate `r` of each meets the same dice.
    pub scenarios: Vec<&'a Scenario>,
    /// Numbers of the replicates.
    pub replicates: Range<u64>,
    /// Ids of the metrics that are kept, as by [`Worker::with_metrics`].
    pub metrics: &'a [String],
    /// Threads; they change nothing.
    pub threads: usize,
}

impl Ensemble<'_> {
    /// The runs, by scenario and replicate, without series; `None` if it was stopped. `done` is called after each scenario.
    ///
    /// # Errors
    /// When the machine has no room for the runs.
    pub fn rows(&self, stop: &AtomicBool, mut done: impl FnMut()) -> Result<Option<Vec<Vec<Run>>>, Error> {
        let Range { start, end } = self.replicates;
        let lots = (end - start).div_ceil(LOT);
        let jobs = lots * self.scenarios.len() as u64;
        let bytes = self.scenarios.iter().map(|scenario| scenario.demand.bytes()).fold(0.0, f64::max);
        let pool = Pool::start(self.threads, jobs, bytes, stop)?;
        let lot = |job: u64| {
            let (point, from) = ((job / lots) as usize, start + job % lots * LOT);
            let mut worker = Worker::new(self.scenarios[point], stop).without_series().with_metrics(self.metrics);
            (from..end.min(from + LOT)).map(|replicate| Some(Run { point, ..worker.run(replicate)? })).collect()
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
        Ok((in_order(0..jobs, &pool, || lot, take)? == jobs).then_some(rows))
    }
}
