//! Reads a scenario's text, its edits and its tables of members.

use crate::file::ScenarioFile;
use crate::input::interrupted::read_whole;
use crate::input::{MAX_ROWS, unreadable};
use crate::problem::{Problem, Problems, Severity};
use crate::register::members;
use crate::report;
use crate::syntax::document::Document;
use crate::syntax::{ambiguity, read, retired, set};
use std::cell::LazyCell;
use std::path::Path;

/// Returns the document after the given edits, what it says as far as it can be read, and what is wrong with the rest. Tables lie in
/// `folder`; without one they cannot be read.
pub fn read_scenario<'t>(
    shown: &'t str,
    text: &'t str,
    folder: Option<&Path>,
    sets: &'t [(String, String)],
) -> Result<(Document<'t>, ScenarioFile, Vec<Problem>), Problems> {
    let mut document = set::edited(shown, text, sets)?;
    let retired = retired::remove(&mut document);
    let (mut file, mut problems) = read::read(&document)?;
    report::extend(&mut problems, Severity::Warning, retired.into_iter().chain(ambiguity::doubtful(&document)));
    load_member_tables(folder, &document, &mut file, &mut problems);
    // With a rule that an edit took out there is nothing to compare; one that never was there is a slip.
    let before = LazyCell::new(|| Document::parse(shown, text).ok().filter(|_| !sets.is_empty()));
    let was_there = |path: &str| before.as_ref().is_some_and(|before| before.says(path));
    let is_off =
        |path: &str| file.changes.0.iter().any(|(name, change)| change.never && path.strip_prefix("changes.") == Some(name));
    file.without.retain(|path| (document.says(path) || !was_there(path)) && !is_off(path));
    // Likewise, the display name of a stage goes with the stage.
    file.names.retain(|name, _| has_part(&document, name) || !before.as_ref().is_some_and(|before| has_part(before, name)));
    Ok((document, file, problems))
}

/// Calls `load` with the text of a file, and again if the file was replaced meanwhile: its tables may have been replaced with it.
pub fn with_text<T>(path: &Path, load: &dyn Fn(&str) -> Result<T, Problems>) -> Result<T, Problems> {
    let problem = |error| unreadable(&path.display().to_string(), &error);
    read_whole(&[path], || load(&crate::input::read_toml(path).map_err(problem)?)).map_err(problem)?
}

/// Whether a document has a group, body, cell, stream, kind of decision, change or stage of this name.
fn has_part(document: &Document, name: &str) -> bool {
    let is_entry = |section: &&str| document.names(section).iter().any(|entry| entry == name);
    let is_stage = |kind: &String| document.says(&format!("decisions.\"{kind}\".route.\"{name}\""));
    ["people", "bodies", "cells", "proposals", "decisions", "changes"].iter().any(is_entry)
        || document.names("decisions").iter().any(is_stage)
}

/// Puts the rows of every table in place of its name, and adds what is wrong with the tables to `problems`.
fn load_member_tables(folder: Option<&Path>, document: &Document, file: &mut ScenarioFile, problems: &mut Vec<Problem>) {
    let mut n_rows = 0;
    for (name, group) in &mut file.people.0 {
        let Some(csv) = &group.table else {
            let problem = || document.at(&format!("people.{name}.columns"), "expected a `table` for these columns, found none");
            group.columns.iter().for_each(|_| report::add(problems, problem().hint("name the table, or remove `columns`")));
            continue;
        };
        let place = format!("people.{name}.table");
        let wrong = |message: String, hint: &str| vec![document.at(&place, message).hint(hint)];
        let found = match folder.map(|folder| folder.join(csv)) {
            _ if n_rows > MAX_ROWS || report::is_full(problems, Severity::Error) => return,
            _ if !group.members.is_empty() => {
                wrong("a group has a `table` or `members`, not both".into(), "remove one of the two")
            }
            None => wrong("a table can only be used in a scenario that is read from a file".into(), "list the `members` here"),
            Some(path) if !path.is_file() => {
                wrong(format!("there is no table `{}`", path.display()), "the path is relative to the scenario's folder")
            }
            Some(path) => {
                match members::read_table(&path, &path.display().to_string(), &group.columns.take().unwrap_or_default()) {
                    Ok((members, _)) if n_rows + members.len() > MAX_ROWS => {
                        n_rows += members.len();
                        let message =
                            format!("expected at most {MAX_ROWS} rows in all tables together, found {n_rows} with this one");
                        wrong(message, "describe the smallest holders as a group with a `count`")
                    }
                    Ok((members, warnings)) => {
                        n_rows += members.len();
                        (group.members, group.table) = (members, None);
                        warnings
                    }
                    Err(found) => found,
                }
            }
        };
        found.into_iter().for_each(|problem| report::add(problems, problem));
    }
}

/// Asks something of a file as its author wrote it, after the edits.
pub fn with_authored_document<T>(
    path: &Path,
    sets: &[(String, String)],
    ask: &dyn Fn(&Document) -> Result<T, Problems>,
) -> Result<T, Problems> {
    let shown = path.display().to_string();
    let text = crate::input::read_toml(path).map_err(|error| unreadable(&shown, &error))?;
    let mut author = Document::parse(&shown, &text)?;
    for (path, value) in sets {
        set::set(&mut author, path, value)?;
    }
    ask(&author)
}

/// Returns the resolved text of the shipped partnership after some edits.
#[cfg(test)]
pub(crate) fn partnership(edits: &[(&str, &str)]) -> String {
    let edits: Vec<_> = edits.iter().map(|(path, value)| ((*path).to_owned(), (*value).to_owned())).collect();
    let text = std::fs::read_to_string("../../scenarios/partnership.toml").expect("a shipped scenario");
    let (_, mut file, _) = read_scenario("partnership", &text, None, &edits).expect("the edits are valid");
    crate::defaults::fill(&mut file);
    crate::syntax::write::write(file)
}
