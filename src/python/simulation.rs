//! Runs scenarios without the interpreter's lock, and returns their rows.

use crate::errors::from_error;
use crate::hooks::{self, Hooks};
use crate::scenario::Scenario;
use folkmoot::cli::embedding::thread_count;
use folkmoot::runs::{Dates, Ensemble, Run, run_id};
use pyo3::prelude::*;
use pyo3::types::PyByteArray;
use std::num::NonZeroUsize;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;

/// How often the calling thread reports progress and looks for Ctrl-C.
pub(crate) const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// What to run. It is read from the attributes of a Python object.
#[derive(FromPyObject)]
pub(crate) struct Request {
    metrics: Vec<String>,
    series: Vec<String>,
    /// The first replicate, and the one after the last.
    replicates: (u64, u64),
    threads: Option<NonZeroUsize>,
}

/// The runs in order. Values are 64-bit floats, run by run, with NaN where undefined.
#[derive(IntoPyObject)]
pub(crate) struct Rows {
    run_ids: Vec<String>,
    statuses: Vec<&'static str>,
    /// Why the first failed run failed.
    failure: Option<String>,
    values: Py<PyByteArray>,
    /// The reporting dates of each scenario, in days.
    days: Vec<Vec<f64>>,
    series: Py<PyByteArray>,
}

/// Simulates each scenario, and calls `progress` with the number of finished runs now and then.
#[pyfunction]
pub(crate) fn simulate(
    py: Python,
    scenarios: Vec<Py<Scenario>>,
    request: Request,
    hooks: Option<Hooks>,
    progress: Py<PyAny>,
) -> PyResult<Rows> {
    let ensemble = Ensemble {
        scenarios: scenarios.iter().map(|scenario| &scenario.get().loaded).collect(),
        replicates: request.replicates.0..request.replicates.1,
        metrics: &request.metrics,
        threads: thread_count(request.threads),
    };
    let points = Vec::from_iter(scenarios.iter().map(|scenario| scenario.get().point()));
    let (mut run_ids, mut statuses, mut failure) = (Vec::new(), Vec::new(), None);
    let (mut values, mut series, n_done) = (Vec::new(), Vec::new(), AtomicU64::new(0));
    let mut take = |run: Run| {
        let bytes = |value: Option<f64>| value.unwrap_or(f64::NAN).to_ne_bytes();
        run_ids.push(run_id(points[run.point], run.replicate));
        statuses.push(run.status.word());
        values.extend(run.metrics.into_iter().flat_map(bytes));
        series.extend(run.series.into_iter().flat_map(bytes));
        if failure.is_none() && !run.note.is_empty() {
            failure = Some(run.note);
        }
        n_done.fetch_add(1, Ordering::Relaxed);
    };
    let poll = || {
        Python::attach(|py| {
            py.check_signals()?;
            progress.call1(py, (n_done.load(Ordering::Relaxed),)).map(drop)
        })
    };
    py.detach(|| match &hooks {
        Some(hooks) => hooks::run_here(&ensemble, &request.series, hooks, &mut take, &poll),
        None => run_on_threads(&ensemble, &request.series, &mut take, &poll),
    })?;
    Ok(Rows {
        run_ids,
        statuses,
        failure,
        values: PyByteArray::new(py, &values).unbind(),
        days: ensemble.scenarios.iter().map(|it| Dates::of(it).days().collect()).collect(),
        series: PyByteArray::new(py, &series).unbind(),
    })
}

/// Runs the ensemble until `poll` fails. No thread is kept for later, so that forking is safe.
fn run_on_threads(
    ensemble: &Ensemble,
    series: &[String],
    take: &mut (dyn FnMut(Run) + Send),
    poll: &dyn Fn() -> PyResult<()>,
) -> PyResult<()> {
    let (stop, (sender, ended)) = (&AtomicBool::new(false), mpsc::channel());
    std::thread::scope(|scope| {
        scope.spawn(move || _ = sender.send(ensemble.stream(series, stop, take)));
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
