//! Turns Folkmoot's errors into Python's exceptions.

use folkmoot_engine::scenario::{Problem, Problems};
use folkmoot_runs::error::Error;
use pyo3::exceptions::PyOSError;
use pyo3::prelude::*;

/// Returns a `ScenarioError` with the place and the hint of the first problem.
pub(crate) fn from_problems(problems: Problems) -> PyErr {
    let problems = Problems(problems.0.into_iter().map(in_python_terms).collect());
    let raise = |py: Python| {
        let build = py.import("folkmoot._errors")?.getattr("from_json")?;
        Ok(PyErr::from_value(build.call1((problems.json().to_string(), problems.to_string()))?))
    };
    Python::attach(raise).unwrap_or_else(|error| error)
}

pub(crate) fn from_error(error: Error) -> PyErr {
    match error {
        Error::Refused(refusal) => {
            let message = format!("expected {}, found {}", refusal.expected, refusal.found);
            from_problems(Problem::of_file(&refusal.place, message).hint(refusal.hint).into())
        }
        error => PyOSError::new_err(error.to_string()),
    }
}

/// Names `set` as the place of a problem in an edit, where the parser names the command line.
pub(crate) fn in_python_terms(mut problem: Problem) -> Problem {
    const FLAG: &str = "--set ";
    if problem.file == "command line" {
        problem.file = "set".to_owned();
        if let Some(edit) = problem.text.strip_prefix(FLAG) {
            problem.text = edit.to_owned();
            let shift = |at: usize| at.saturating_sub(FLAG.len());
            problem.span = problem.span.map(|span| shift(span.start)..shift(span.end));
        }
    }
    problem
}
