//! Per-thread state for running the points of a plan.

use folkmoot_analysis::power::DisputeMetrics;
use folkmoot_engine::event::Event;
use folkmoot_engine::world::World;
use folkmoot_runs::plan::{Job, Plan, Point};
use folkmoot_runs::{Run, Worker};
use std::collections::BTreeMap;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

/// The most design points whose buffers a thread keeps.
const MAX_WORKERS: usize = 64;
/// The most memory that one thread's cached buffers may take together, in bytes.
const MAX_CACHE_BYTES: f64 = 100e6;

/// The staged disputes of the design points that were run recently. All threads share them, so that
/// a point's scenarios are staged once.
#[derive(Clone, Default)]
pub(crate) struct SharedDisputes<'p>(Arc<Mutex<BTreeMap<u32, Arc<DisputeMetrics<'p>>>>>);

impl<'p> SharedDisputes<'p> {
    fn of_point(
        &self,
        point: u32,
        prepare: impl FnOnce() -> DisputeMetrics<'p>,
    ) -> Arc<DisputeMetrics<'p>> {
        let lock = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = lock().get(&point) {
            return Arc::clone(known);
        }

        let prepared = Arc::new(prepare());
        let mut by_point = lock();
        if by_point.len() >= MAX_WORKERS {
            by_point.pop_first();
        }
        Arc::clone(by_point.entry(point).or_insert(prepared))
    }
}

/// One thread's cache of workers, with a worker for each design point that it ran recently.
pub struct WorkerCache<'p> {
    plan: &'p Plan,
    stop: &'p AtomicBool,
    run_time_limit: Option<Duration>,
    workers_by_point: BTreeMap<u32, (Worker<'p>, Arc<DisputeMetrics<'p>>)>,
    disputes: SharedDisputes<'p>,
    /// The estimated bytes that the cached workers' buffers take.
    used_bytes: f64,
}

impl<'p> WorkerCache<'p> {
    /// Creates an empty cache. Its workers abandon a run when `stop` is set, or when the run takes
    /// longer than `limit`.
    pub fn new(plan: &'p Plan, limit: Option<Duration>, stop: &'p AtomicBool) -> WorkerCache<'p> {
        WorkerCache {
            plan,
            stop,
            run_time_limit: limit,
            workers_by_point: BTreeMap::new(),
            disputes: SharedDisputes::default(),
            used_bytes: 0.0,
        }
    }

    pub(crate) fn sharing(self, disputes: &SharedDisputes<'p>) -> WorkerCache<'p> {
        WorkerCache { disputes: disputes.clone(), ..self }
    }

    /// Estimates the bytes that one thread needs to run the points of a plan.
    pub fn bytes(plan: &Plan) -> f64 {
        let all: f64 = plan.points.iter().map(estimated_buffer_bytes).sum();
        let largest = plan.points.iter().map(estimated_buffer_bytes).fold(0.0, f64::max);

        // A staged run has buffers of its own, for as long as it lasts.
        let staged = if plan.dispute_metrics().is_empty() { 0.0 } else { largest };
        largest.max(all.min(MAX_CACHE_BYTES)) + staged
    }

    /// Runs a job; `None` if the stop flag interrupted it.
    pub fn run(&mut self, job: Job) -> Option<Run> {
        self.run_watched(job, &mut |_, _| {})
    }

    /// Runs a job, and shows the world and the events of every tick to `watch`.
    pub(crate) fn run_watched(
        &mut self,
        job: Job,
        watch: &mut dyn FnMut(&World, &[Event]),
    ) -> Option<Run> {
        let number = job.point as usize;
        let point = &self.plan.points[number];
        if !self.workers_by_point.contains_key(&job.point) {
            let bytes = estimated_buffer_bytes(point);
            if self.workers_by_point.len() >= MAX_WORKERS
                || self.used_bytes + bytes > MAX_CACHE_BYTES
            {
                self.workers_by_point.clear();
                self.used_bytes = 0.0;
            }
            self.used_bytes += bytes;
        }

        let limit = self.run_time_limit;
        let (worker, disputes) = self.workers_by_point.entry(job.point).or_insert_with(|| {
            let disputes = self.disputes.of_point(job.point, || {
                DisputeMetrics::new(&point.scenario, self.plan.ids(), self.stop).with_limit(limit)
            });
            (worker(self.plan, number, self.stop).with_limit(limit), disputes)
        });
        let run = worker.run_watched(u64::from(job.replicate), watch)?;

        let mut metrics = vec![None; self.plan.columns.len()];
        for (place, value) in point.places.iter().zip(run.metrics) {
            if let Some(cell) = metrics.get_mut(*place) {
                *cell = value;
            }
        }
        disputes.complete(Run { point: number, metrics, ..run })
    }
}

/// Estimates the bytes that the buffers of a point take; 0 for a point that is too large to be run.
fn estimated_buffer_bytes(point: &Point) -> f64 {
    if point.scenario.too_large.is_some() { 0.0 } else { point.scenario.demand.bytes() }
}

/// Creates a worker for one design point, which records the time series and stage counts that the
/// plan asks for.
pub(crate) fn worker<'p>(plan: &'p Plan, point: usize, stop: &'p AtomicBool) -> Worker<'p> {
    let Point { places, scenario, .. } = &plan.points[point];
    let own = |column: &usize| places.iter().position(|place| place == column);
    Worker::new(scenario, stop)
        .with_series(plan.dated.iter().map(own).collect())
        .with_stages(plan.counts_stages)
}
