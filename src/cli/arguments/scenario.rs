//! Loads the scenario named on the command line, applies edits and prints warnings once.

use crate::cli::{Failure, messages};
use crate::scenario::{Problem, Scenario};
use std::path::Path;

pub use crate::report::command_line::{Edit, with_seed};

/// Reads the `PATH=VALUE` of `--set`.
///
/// # Errors
/// When there is no `=` or nothing before it.
pub fn edit(text: &str) -> Result<Edit, String> {
    match text.split_once('=') {
        Some((path, value)) if !path.trim().is_empty() => Ok((path.trim().to_owned(), value.trim().to_owned())),
        _ => Err("expected PATH=VALUE, such as `people.core.count=5`".to_owned()),
    }
}

/// Reads a scenario with its edits and tells its warnings.
///
/// # Errors
/// What is wrong with it, with place and hint.
pub fn load(path: &Path, edits: &[Edit]) -> Result<Scenario, Failure> {
    let (scenario, warnings) = Scenario::load_with(path, edits)?;
    warn(&warnings);
    Ok(scenario)
}

/// Prints warnings and notes to standard error.
pub fn warn(warnings: &[Problem]) {
    warnings.iter().for_each(|warning| messages::say_rendered(warning.render(messages::colour()).trim_end()));
}
