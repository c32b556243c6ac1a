//! Loads a scenario together with its drafting errors.

use super::add_drafting_warnings;
use folkmoot_engine::scenario::{Problem, Problems, Scenario, edited};
use folkmoot_scenario_file::load::with_text;
use folkmoot_scenario_file::report;
use std::path::Path;

/// Reads a scenario from a file after the edits `(path, value)`, with all drafting
/// errors among its warnings. Some errors take trial runs to find, for up to
/// some seconds. The last value lists the stages whose turnout could not be tried.
///
/// # Errors
/// Everything that is wrong with the file or an edit, each with its place.
pub fn review(
    path: &Path,
    sets: &[(String, String)],
) -> Result<(Scenario, Vec<Problem>, Vec<String>), Problems> {
    let ((scenario, mut warnings, untried), note) =
        with_text(path, &|text| review_text(path, text, sets))?;
    warnings.extend(note);
    Ok((scenario, warnings, untried))
}

/// Checks a scenario like [`review`], as if the file at `path` contained `text`.
///
/// # Errors
/// Everything that is wrong with the text or an edit, each with its place.
pub fn review_text(
    path: &Path,
    text: &str,
    sets: &[(String, String)],
) -> Result<(Scenario, Vec<Problem>, Vec<String>), Problems> {
    let (scenario, mut warnings) = Scenario::load_text(path, text, sets)?;
    let shown = &path.display().to_string();
    let document = edited(shown, text, sets)?;
    let untried = add_drafting_warnings(&scenario, &document, &mut warnings);
    report::sort(&mut warnings, shown);
    Ok((scenario, warnings, untried))
}
