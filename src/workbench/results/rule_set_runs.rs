//! The ordinary runs of one rule set. A figure is the mean of their first replicates, wherever it
//! is shown.

use super::course::{Course, N_CHARTED_RUNS, N_DATES, run_courses};
use folkmoot_analysis::compare::comparison::supporting_metrics;
use folkmoot_analysis::compare::view::finding_metrics;
use folkmoot_base::format::distinct;
use folkmoot_base::stats::mean;
use folkmoot_engine::metrics::report_scope::ReportScope;
use folkmoot_engine::metrics::{Columns, REQUEST_WAIT, WAIT_OF_KIND, id};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::variants::{Evaluator, Halt, Sample};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

/// Runs are made in batches of at most this many, which is all that a cancellation loses.
const MAX_BATCH: usize = 200;

/// The most scopes whose runs are kept for one rule set: enough for a presentation.
const MAX_SCOPES: usize = 8;

/// The runs of one rule set so far.
#[derive(Default)]
pub(super) struct RuleSetRuns {
    /// The runs for each scope, the most recently used last. Rows and seats are measured while a
    /// run goes on, so an amendment of other rows needs runs of its own.
    by_scope: Vec<ScopedRuns>,
    /// The mean wait of all requests in each replicate. A row of the lever table needs nothing
    /// else, so these can go beyond the runs of every scope.
    waits: Vec<Option<f64>>,
    /// The number of runs that were made.
    pub n_made: usize,
}

/// The first runs of a rule set, with all that a comparison in one scope reads.
pub(super) struct ScopedRuns {
    scope: Option<Arc<ReportScope>>,
    pub sample: Sample,
    pub courses: Vec<Arc<Course>>,
}

/// Returns the ids of the metrics that a comparison with any other rule set can read.
fn metrics_of(scenario: &Scenario) -> Vec<String> {
    let mut ids = [finding_metrics(&[scenario]), supporting_metrics(scenario)].concat();

    // These are findings only beside certain rule sets.
    ids.push(id::DELIVERY_BY_MONEY_DAYS.to_owned());
    let columns = Columns::of(scenario);
    ids.extend(columns.all().map(|it| it.id.clone()).filter(|id| id.starts_with(WAIT_OF_KIND)));
    distinct(ids)
}

impl RuleSetRuns {
    /// Estimates the bytes that the runs take.
    pub(super) fn bytes(&self) -> usize {
        let of_scope = |ScopedRuns { sample, courses, .. }: &ScopedRuns| {
            let n_amounts = courses.len().min(N_CHARTED_RUNS) * N_DATES as usize;
            16 * sample.runs.len() * sample.metrics.len() + 8 * n_amounts
        };
        16 * self.waits.len() + self.by_scope.iter().map(of_scope).sum::<usize>()
    }

    /// Returns the number of runs in the scope of `scenario`.
    pub(super) fn n_in_scope(&self, scenario: &Scenario) -> usize {
        let own = self.by_scope.iter().find(|it| it.scope == scenario.scope);
        own.map_or(0, |it| it.courses.len())
    }

    /// Returns the number of replicates whose wait is known.
    pub(super) fn n_waits(&self) -> usize {
        self.waits.len()
    }

    /// Returns the first `n` runs in the scope of `scenario`, after making those that are missing.
    pub(super) fn first(
        &mut self,
        scenario: &Scenario,
        n: usize,
        threads: usize,
        stop: &AtomicBool,
    ) -> Result<ScopedRuns, Halt> {
        self.put_last(scenario);
        let ScopedRuns { scope, sample, courses } =
            self.by_scope.last_mut().expect("it is put there");

        while courses.len() < n {
            let batch = courses.len() as u64..n.min(courses.len() + MAX_BATCH) as u64;
            for (run, course) in run_courses(scenario, &sample.metrics, batch, threads, stop)? {
                sample.runs.push((run.status, run.metrics));
                courses.push(Arc::new(course));
                self.n_made += 1;
            }
            self.waits.extend(sample.column(REQUEST_WAIT).skip(self.waits.len()));
        }

        Ok(ScopedRuns {
            scope: scope.clone(),
            sample: Sample { metrics: sample.metrics.clone(), runs: sample.runs[..n].to_vec() },
            courses: courses[..n].to_vec(),
        })
    }

    /// Returns the mean wait of all requests in the first `n` runs, after making those that are
    /// missing; `None` if no run has a wait.
    pub(super) fn mean_wait(
        &mut self,
        scenario: &Scenario,
        n: usize,
        threads: usize,
        stop: &AtomicBool,
    ) -> Result<Option<f64>, Halt> {
        if self.waits.len() < n {
            let evaluator = Evaluator { metrics: &[REQUEST_WAIT.to_owned()], threads, stop };
            let missing = self.waits.len() as u64..n as u64;
            let sample = evaluator.run(vec![scenario], missing, || ())?.remove(0);
            self.waits.extend(sample.column(REQUEST_WAIT));
            self.n_made += sample.runs.len();
        }
        Ok(mean(&self.waits[..n].iter().flatten().copied().collect::<Vec<_>>()))
    }

    /// Makes the runs in the scope of `scenario` the most recently used, even if there are none.
    fn put_last(&mut self, scenario: &Scenario) {
        let own = match self.by_scope.iter().position(|it| it.scope == scenario.scope) {
            Some(at) => self.by_scope.remove(at),
            None => ScopedRuns {
                scope: scenario.scope.clone(),
                sample: Sample { metrics: metrics_of(scenario), runs: Vec::new() },
                courses: Vec::new(),
            },
        };
        if self.by_scope.len() == MAX_SCOPES {
            self.by_scope.remove(0);
        }
        self.by_scope.push(own);
    }
}
