//! The extension module `folkmoot._native`. The package in `folkmoot/` is its only user, and
//! `folkmoot/_native.pyi` has its types.
//!
//! Start with `scenario.rs`, which loads and edits a scenario, and `simulation.rs`, which runs it.
//! A *point* is a base scenario with a list of edits. `points` checks them before the first run,
//! `hooks` calls a researcher's Python code during and after a run, and `record` collects the
//! tables of a run for that code.

mod display;
mod errors;
mod hooks;
mod points;
mod record;
mod scenario;
mod simulation;
mod source;

use folkmoot::cli::embedding::{self, Invocation};
use pyo3::prelude::*;
use std::ffi::OsString;
use std::path::PathBuf;
use std::process::ExitCode;

#[cfg(git_checkout)]
const COMMIT: &str = git_version::git_version!(
    args = ["--always", "--abbrev=40", "--exclude=*", "--dirty= with changes"],
    fallback = "unknown"
);
#[cfg(not(git_checkout))]
const COMMIT: &str = "unknown";

/// Runs a command as the `folkmoot` program does, and returns its exit code.
#[pyfunction]
fn run_command(py: Python, arguments: Vec<OsString>, program: PathBuf, has_parent: bool) -> u8 {
    let code = py.detach(|| Invocation { arguments, program, has_parent }.run());
    (0..=u8::MAX).find(|number| ExitCode::from(*number) == code).unwrap_or(1)
}

/// Returns the mean as the commands compute it; `None` without values.
#[pyfunction]
fn mean(values: Vec<f64>) -> Option<f64> {
    folkmoot_base::stats::mean(&values)
}

/// Returns the name, the kind and the question of each shipped file.
#[pyfunction]
fn shipped() -> Vec<(&'static str, &'static str, &'static str)> {
    embedding::shipped().collect()
}

#[pyfunction]
fn shipped_experiment(name: &str) -> Vec<(String, String)> {
    embedding::shipped_experiment(name)
}

/// Formats equally long rows as CSV; the first row is the header.
#[pyfunction]
fn csv_table(rows: Vec<Vec<String>>) -> String {
    String::from_utf8_lossy(&folkmoot_base::csv_writer::csv(rows)).into_owned()
}

#[pyfunction]
fn table_name(csv: &str) -> String {
    source::table_name(csv)
}

/// Returns the groups that the measure of a side names; `None` for any other id.
#[pyfunction]
fn side_groups(id: &str) -> Option<Vec<String>> {
    let metric = folkmoot_engine::metrics::SideMetric::parse(id)?;
    Some(metric.groups.into_iter().map(str::to_owned).collect())
}

#[pymodule]
fn _native(module: &Bound<PyModule>) -> PyResult<()> {
    embedding::record_commit(COMMIT);

    module.add("VERSION", env!("CARGO_PKG_VERSION"))?;
    module.add("MODEL_VERSION", folkmoot_runs::MODEL_VERSION)?;
    module.add("MAX_RUNS", folkmoot_engine::scenario::MOST_RUNS)?;

    let dispute_metrics: Vec<&str> =
        folkmoot_engine::metrics::staged_metrics().map(|it| it.id).collect();
    module.add("DISPUTE_METRICS", dispute_metrics)?;
    module.add_class::<scenario::Scenario>()?;

    let functions = [
        wrap_pyfunction!(run_command, module),
        wrap_pyfunction!(mean, module),
        wrap_pyfunction!(shipped, module),
        wrap_pyfunction!(shipped_experiment, module),
        wrap_pyfunction!(csv_table, module),
        wrap_pyfunction!(table_name, module),
        wrap_pyfunction!(side_groups, module),
        wrap_pyfunction!(points::check, module),
        wrap_pyfunction!(simulation::simulate, module),
        wrap_pyfunction!(display::conditions, module),
        wrap_pyfunction!(display::in_words, module),
        wrap_pyfunction!(display::opening, module),
        wrap_pyfunction!(display::power_plot, module),
        wrap_pyfunction!(display::spread, module),
        wrap_pyfunction!(display::summarise, module),
        wrap_pyfunction!(display::time_plot, module),
    ];
    functions.into_iter().try_for_each(|function| module.add_function(function?))
}
