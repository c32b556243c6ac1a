//! Runs scenarios without the interpreter's lock, and returns their rows.

use crate::errors::{from_error, from_problems};
use crate::hooks::{self, Hooks};
use crate::points::on_threads;
use crate::scenario::Scenario;
use crate::source::Edit;
use folkmoot::cli::embedding::thread_count;
use folkmoot_analysis::power::DisputeMetrics;
use folkmoot_runs::{Dates, Ensemble, Run, run_id};
use pyo3::exceptions::{PyBaseException, PyKeyboardInterrupt};
use pyo3::prelude::*;
use pyo3::types::PyByteArray;
use std::num::NonZeroUsize;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;

/// How often the calling thread reports progress and looks for Ctrl-C.
pub(crate) const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The function that shows progress.
pub(crate) struct Poll<'p>(pub &'p Py<PyAny>);

impl Poll<'_> {
    /// Calls the progress function with `done`. Fails if Ctrl-C was pressed or the function raises.
    pub(crate) fn report(&self, done: u64) -> PyResult<()> {
        Python::attach(|py| {
            py.check_signals()?;
            self.0.call1(py, (done,)).map(drop)
        })
    }
}

/// What to run. It is read from the attributes of a Python object.
#[derive(FromPyObject)]
pub(crate) struct Request {
    base: Py<Scenario>,
    /// The further edits of each point.
    points: Vec<Vec<Edit>>,
    metrics: Vec<String>,
    series: Vec<String>,
    /// The first replicate, and the one after the last.
    replicates: (u64, u64),
    threads: Option<NonZeroUsize>,
}

/// The runs in order. Values are 64-bit floats, run by run, with NaN where undefined.
#[derive(IntoPyObject)]
pub(crate) struct Rows {
    /// The id of each point.
    points: Vec<String>,
    /// Ctrl-C, if it has ended the runs early.
    interruption: Option<Py<PyBaseException>>,
    run_ids: Vec<String>,
    statuses: Vec<&'static str>,
    /// Why the first failed run failed.
    failure: Option<String>,
    /// A warning for each dispute that could not be staged.
    gaps: Vec<String>,
    values: Py<PyByteArray>,
    /// The reporting dates of each scenario, in days.
    days: Vec<Vec<f64>>,
    series: Py<PyByteArray>,
}

/// Loads the points that differ from the base, and hashes them.
fn load(request: &Request, poll: &dyn Fn() -> PyResult<()>) -> PyResult<Vec<Option<Scenario>>> {
    let base = request.base.get();
    let mut loaded = Vec::new();
    let load = |at: usize| {
        let edits = Some(&request.points[at]).filter(|edits| !edits.is_empty())?;
        let scenario = Scenario::load(base.source.clone(), [&base.edits[..], edits].concat());
        Some(scenario.inspect(|it| _ = it.point()))
    };
    let mut take = |_, point: Option<_>| {
        Option::transpose(point).map(|it| loaded.push(it)).map_err(from_problems)
    };
    on_threads(base, request.points.len(), request.threads, &load, &mut take, &|_| poll())?;
    Ok(loaded)
}

/// Simulates each point, and calls `progress` with the number of finished runs now and then.
#[pyfunction]
pub(crate) fn simulate(
    py: Python,
    request: Request,
    hooks: Option<Hooks>,
    progress: Py<PyAny>,
) -> PyResult<Rows> {
    let n_done = AtomicU64::new(0);
    let poll = || Poll(&progress).report(n_done.load(Ordering::Relaxed));
    let loaded = py.detach(|| load(&request, &poll))?;
    let scenarios: Vec<_> =
        loaded.iter().map(|it| it.as_ref().unwrap_or(request.base.get())).collect();
    let ensemble = Ensemble {
        scenarios: scenarios.iter().map(|scenario| &*scenario.loaded).collect(),
        replicates: request.replicates.0..request.replicates.1,
        metrics: &request.metrics,
        threads: thread_count(request.threads),
    };
    let points: Vec<_> = scenarios.iter().map(|scenario| scenario.point()).collect();

    let mut run_ids = Vec::new();
    let mut statuses = Vec::new();
    let mut failure = None;
    let mut gaps = Vec::new();
    let mut values = Vec::new();
    let mut series = Vec::new();
    let mut take = |run: Run| {
        let bytes = |value: Option<f64>| value.unwrap_or(f64::NAN).to_ne_bytes();
        run_ids.push(run_id(points[run.point], run.replicate));
        statuses.push(run.status.word());
        if run.replicate == ensemble.replicates.start {
            gaps.extend(invalid_disputes(&ensemble, &run));
        }
        values.extend(run.metrics.into_iter().flat_map(bytes));
        series.extend(run.series.into_iter().flat_map(bytes));
        if failure.is_none() && !run.note.is_empty() {
            failure = Some(run.note);
        }
        n_done.fetch_add(1, Ordering::Relaxed);
    };

    let ended = py.detach(|| match &hooks {
        Some(hooks) => hooks::run_here(&ensemble, &request.series, hooks, &mut take, &poll),
        None => run_on_threads(&ensemble, &request.series, &mut take, &poll),
    });
    let interruption = match ended {
        Err(error) if error.is_instance_of::<PyKeyboardInterrupt>(py) => Some(error.into_value(py)),
        ended => ended.map(|()| None)?,
    };
    Ok(Rows {
        points: points.into_iter().map(str::to_owned).collect(),
        interruption,
        run_ids,
        statuses,
        failure,
        gaps,
        values: PyByteArray::new(py, &values).unbind(),
        days: ensemble.scenarios.iter().map(|it| Dates::of(it).days().collect()).collect(),
        series: PyByteArray::new(py, &series).unbind(),
    })
}

/// Returns a warning for each dispute that has no value in a run because it could not be staged.
fn invalid_disputes(ensemble: &Ensemble, run: &Run) -> Vec<String> {
    let empty = ensemble.metrics.iter().zip(&run.metrics).filter(|(_, value)| value.is_none());
    let scenario = ensemble.scenarios[run.point];
    DisputeMetrics::new(scenario, empty.map(|(id, _)| id), &AtomicBool::new(false))
        .describe_invalid()
}

/// Runs the ensemble until `poll` fails. No thread is kept for later, so that forking is safe.
fn run_on_threads(
    ensemble: &Ensemble,
    series: &[String],
    take: &mut (dyn FnMut(Run) + Send),
    poll: &dyn Fn() -> PyResult<()>,
) -> PyResult<()> {
    let stop = &AtomicBool::new(false);
    let complete = &|scenario: &folkmoot_engine::scenario::Scenario, runs: Vec<Run>| {
        let disputes = DisputeMetrics::new(scenario, ensemble.metrics, stop);
        runs.into_iter().map(|run| disputes.complete(run)).collect()
    };

    let (sender, ended) = mpsc::channel();
    std::thread::scope(|scope| {
        scope.spawn(move || {
            _ = sender.send(ensemble.stream_completed(series, stop, complete, take))
        });
        loop {
            match ended.recv_timeout(POLL_INTERVAL) {
                Ok(outcome) => return outcome.map(drop).map_err(from_error),
                // The thread has panicked, and so will the scope.
                Err(RecvTimeoutError::Disconnected) => return Ok(()),
                Err(RecvTimeoutError::Timeout) => {
                    poll().inspect_err(|_| stop.store(true, Ordering::Relaxed))?;
                }
            }
        }
    })
}
