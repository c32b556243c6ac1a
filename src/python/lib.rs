//! The extension module `folkmoot._native`. The package in `folkmoot/` is its only user, and
//! `folkmoot/_native.pyi` has its types.

mod errors;
mod hooks;
mod record;
mod scenario;
mod simulation;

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
    folkmoot::stats::mean(&values)
}

#[pymodule]
fn _native(module: &Bound<PyModule>) -> PyResult<()> {
    embedding::record_commit(COMMIT);
    module.add("VERSION", env!("CARGO_PKG_VERSION"))?;
    module.add("MODEL_VERSION", folkmoot::runs::MODEL_VERSION)?;
    module.add("MAX_RUNS", folkmoot::scenario::MOST_RUNS)?;
    module.add_class::<scenario::Scenario>()?;
    module.add_function(wrap_pyfunction!(run_command, module)?)?;
    module.add_function(wrap_pyfunction!(mean, module)?)?;
    module.add_function(wrap_pyfunction!(simulation::simulate, module)?)
}
