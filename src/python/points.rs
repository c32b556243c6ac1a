//! Checks the points of a study on all threads, so that invalid input stops the study before its
//! first run.

use crate::errors::{from_error, from_problems};
use crate::scenario::{Scenario, Warning, in_words};
use crate::simulation::{POLL_INTERVAL, Poll};
use crate::source::Edit;
use folkmoot::cli::embedding::thread_count;
use folkmoot_engine::metrics::Columns;
use folkmoot_engine::scenario::Problems;
use folkmoot_runs::{Pool, Stopwatch, in_order};
use pyo3::prelude::*;
use std::collections::BTreeSet;
use std::num::NonZeroUsize;
use std::sync::atomic::AtomicBool;

/// The edits of the checked points, and their metrics, groups and warnings in order and without
/// duplicates.
#[derive(Default, IntoPyObject)]
pub(crate) struct Checked {
    /// For each point, its own edits and the edits that give it the unit of value and the prices of
    /// the base scenario.
    edits: Vec<Vec<Edit>>,
    /// The id of each metric, and whether the metric has a time series.
    metrics: Vec<(String, bool)>,
    groups: Vec<String>,
    warnings: Vec<Warning>,
}

fn check_one(base: &Scenario, edits: &[Edit]) -> Result<Checked, Problems> {
    let own = (!edits.is_empty())
        .then(|| base.source.load(&[&base.edits, edits].concat()))
        .transpose()?;
    let (scenario, warnings) =
        own.as_ref().map_or((&*base.loaded, &[][..]), |(it, warnings)| (it, warnings));
    Ok(Checked {
        edits: vec![[edits, &scenario.edits_to_share_defaults(&base.loaded)].concat()],
        metrics: Columns::of(scenario).all().map(|it| (it.id.clone(), it.has_series())).collect(),
        groups: scenario.groups.iter().map(|group| group.name.clone()).collect(),
        warnings: in_words(warnings.to_vec()),
    })
}

/// Checks each point, and calls `progress` with the number of checked ones now and then. An error has the
/// position of its point as the attribute `point`.
#[pyfunction]
pub(crate) fn check(
    py: Python,
    base: &Scenario,
    points: Vec<Vec<Edit>>,
    threads: Option<NonZeroUsize>,
    progress: Py<PyAny>,
) -> PyResult<Checked> {
    let mut all = Checked::default();
    let mut ids = BTreeSet::new();
    let poll = Poll(&progress);

    let mut take = |at: usize, point: Result<Checked, Problems>| {
        let point = point.map_err(|problems| {
            let error = from_problems(problems);
            Python::attach(|py| error.value(py).setattr("point", at)).err().unwrap_or(error)
        })?;
        all.edits.extend(point.edits);
        all.metrics.extend(
            point.metrics.into_iter().filter(|(id, _)| !ids.contains(id) && ids.insert(id.clone())),
        );
        all.groups = folkmoot_base::format::distinct(all.groups.drain(..).chain(point.groups));
        let is_new =
            |(message, _): &Warning| all.warnings.iter().all(|(known, _)| known != message);
        let new: Vec<_> = point.warnings.into_iter().filter(is_new).collect();
        all.warnings.extend(new);
        Ok(())
    };

    let check = |at: usize| check_one(base, &points[at]);
    py.detach(|| {
        on_threads(base, points.len(), threads, &check, &mut take, &|done| poll.report(done))
    })?;
    Ok(all)
}

/// Calls `work` for each point on a pool of threads, and passes the results to `take` in order.
/// Stops when `take` or `poll` fails.
pub(crate) fn on_threads<T: Send>(
    base: &Scenario,
    n_points: usize,
    threads: Option<NonZeroUsize>,
    work: &(dyn Fn(usize) -> T + Sync),
    take: &mut dyn FnMut(usize, T) -> PyResult<()>,
    poll: &dyn Fn(u64) -> PyResult<()>,
) -> PyResult<()> {
    if n_points == 1 {
        return take(0, work(0));
    }

    let never = AtomicBool::new(false);
    let n_points = n_points as u64;
    let mut since_poll = Stopwatch::start();
    let pool = Pool::start(thread_count(threads), n_points, base.loaded.demand.bytes(), &never)
        .map_err(from_error)?;

    let worker = || |at: u64| Some((at, work(at as usize)));
    let take = |(at, answer): (u64, T)| {
        if since_poll.elapsed() >= POLL_INTERVAL {
            since_poll = Stopwatch::start();
            poll(at)?;
        }
        take(at as usize, answer)
    };
    in_order(0..n_points, &pool, worker, take).map(drop)
}
