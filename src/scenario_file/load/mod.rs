//! Reads a scenario's text, its edits and its tables of members and requests.

#[cfg(feature = "files")]
mod files;
mod request_tables;
mod table_usage;

#[cfg(feature = "files")]
pub use files::{with_authored_document, with_text};

use crate::file::{GroupFile, ScenarioFile};
use crate::input::{Limit, MAX_ROWS};
use crate::problem::{Problem, Problems, Severity};
use crate::register::members::{self, MemberList};
use crate::register::usage::{Syntax, Usage};
use crate::report;
use crate::syntax::document::Document;
use crate::syntax::{ambiguity, counts, read, retired, set};
use std::cell::LazyCell;

/// Where to find the tables that a scenario names.
#[derive(Clone, Copy)]
pub enum TableSource<'m> {
    /// Nowhere: the scenario must list its members and requests.
    None,
    /// In memory: the content of each table, by its name in the scenario.
    Bytes(&'m [(&'m str, &'m [u8])]),
    /// In the scenario's folder.
    #[cfg(feature = "files")]
    Folder(&'m std::path::Path),
}

impl TableSource<'_> {
    /// Returns the content of the table `name`, and its name for messages. `missing` builds the
    /// problem, from a message and a hint, if there is no such table. `list` is the key that can
    /// take its place.
    fn read(
        self,
        name: &str,
        list: &str,
        missing: &dyn Fn(String, &str) -> Problem,
    ) -> Result<(Vec<u8>, String), Problems> {
        match self {
            TableSource::None => Err(missing(
                "a table can only be used in a scenario that is read from a file".into(),
                &format!("list the `{list}` here"),
            )
            .into()),
            TableSource::Bytes(tables) => {
                let found = tables.iter().find(|(known, _)| *known == name);
                let (_, bytes) = found.ok_or_else(|| {
                    missing(format!("there is no table `{name}`"), "pass it under this name")
                })?;

                Limit::TABLE.check_size(bytes.len() as u64).map_err(|error| error.problem(name))?;
                Ok((bytes.to_vec(), name.to_owned()))
            }
            #[cfg(feature = "files")]
            TableSource::Folder(folder) => {
                let path = folder.join(name);
                let shown = path.display().to_string();
                if !path.is_file() {
                    return Err(missing(
                        format!("there is no table `{shown}`"),
                        "the path is relative to the scenario's folder",
                    )
                    .into());
                }

                Ok((crate::input::read_table(&path, &shown)?, shown))
            }
        }
    }
}

/// Parses a scenario, applies the edits `sets`, and loads its tables. Returns the edited
/// document, as much of the scenario as could be read, and the problems found.
pub fn read_scenario<'t>(
    shown: &'t str,
    text: &'t str,
    tables: TableSource,
    sets: &'t [(String, String)],
) -> Result<(Document<'t>, ScenarioFile, Vec<Problem>), Problems> {
    let mut document = set::edited(shown, text, sets)?;
    let retired = retired::remove(&mut document);
    let (mut file, mut problems) = read::read(&document)?;
    report::extend(
        &mut problems,
        Severity::Warning,
        retired
            .into_iter()
            .chain(ambiguity::ambiguity_warnings(&document))
            .chain(counts::warnings(&document)),
    );

    let before = LazyCell::new(|| Document::parse(shown, text).ok().filter(|_| !sets.is_empty()));
    let has_tables = file.people.0.iter().any(|(_, group)| group.table.is_some());
    let unedited = if has_tables { before.as_ref() } else { None };
    load_member_tables(tables, &document, unedited, &mut file, &mut problems);
    request_tables::load(tables, &document, &mut file, &mut problems);

    // Drop the entries of `without` whose rule an edit removed, as there is nothing to compare. An
    // entry whose rule never existed is a mistake, and is kept.
    let was_there = |path: &str| before.as_ref().is_some_and(|before| before.says(path));
    let is_off = |path: &str| {
        file.changes
            .0
            .iter()
            .any(|(name, change)| change.never && path.strip_prefix("changes.") == Some(name))
    };
    file.without.retain(|path| (document.says(path) || !was_there(path)) && !is_off(path));

    // Likewise, the display name of a stage goes with the stage.
    file.names.retain(|name, _| {
        has_part(&document, name) || !before.as_ref().is_some_and(|before| has_part(before, name))
    });
    Ok((document, file, problems))
}

/// Returns whether a document has a group, body, cell, stream, kind of decision, change or stage of
/// this name.
fn has_part(document: &Document, name: &str) -> bool {
    let is_entry = |section: &&str| document.names(section).iter().any(|entry| entry == name);
    let is_stage = |kind: &String| document.says(&format!("decisions.\"{kind}\".route.\"{name}\""));
    ["people", "bodies", "cells", "proposals", "decisions", "changes"].iter().any(is_entry)
        || document.names("decisions").iter().any(is_stage)
}

/// Puts the rows of every table in place of its name, and adds what is wrong with the tables to
/// `problems`. `unedited`: the document before edits, if there are any.
fn load_member_tables(
    tables: TableSource,
    document: &Document,
    unedited: Option<&Document>,
    file: &mut ScenarioFile,
    problems: &mut Vec<Problem>,
) {
    let mut n_rows = 0;
    let mut idle_tokens = Vec::new();
    for (name, group) in &mut file.people.0 {
        let Some(csv) = &group.table else {
            check_no_table_keys(name, group, document, problems);
            continue;
        };

        let place = format!("people.{name}.table");
        let wrong = |message: String, hint: &str| document.at(&place, message).hint(hint);
        if n_rows > MAX_ROWS || report::is_full(problems, Severity::Error) {
            return;
        }

        let table = if group.members.is_empty() {
            tables.read(csv, "members", &wrong)
        } else {
            Err(wrong(
                "a group has a `table` or `members`, not both".into(),
                "remove one of the two",
            )
            .into())
        };

        let usage = Usage {
            syntax: Syntax::Scenario,
            group: Some(table_usage::group_facts(name, group, document, unedited)),
            repeats: group.repeats.take(),
        };
        let columns = group.columns.take().unwrap_or_default();
        let only = std::mem::take(&mut group.only);
        let decode =
            |(bytes, shown): (_, String)| members::decode(bytes, &shown, &columns, only, usage);

        let found = match table.map_err(|problems| problems.0).and_then(decode) {
            Ok(MemberList { members, .. }) if n_rows + members.len() > MAX_ROWS => {
                n_rows += members.len();
                let message = format!(
                    "expected at most {MAX_ROWS} rows in all tables together, found {n_rows} with this one"
                );
                vec![wrong(message, "describe the smallest holders as a group with a `count`")]
            }
            Ok(list) => {
                n_rows += list.members.len();
                group.members = list.members;
                group.table = None;
                idle_tokens.extend(list.idle_tokens);
                list.warnings
            }
            Err(found) => found,
        };
        found.into_iter().for_each(|problem| report::add(problems, problem));
    }

    if !idle_tokens.is_empty() && table_usage::has_unfunded_work(file) {
        report::extend(problems, Severity::Warning, idle_tokens);
    }
}

/// Rejects the keys that describe a table, in a group that has none.
fn check_no_table_keys(
    name: &str,
    group: &GroupFile,
    document: &Document,
    problems: &mut Vec<Problem>,
) {
    let keys = [
        ("columns", group.columns.is_some(), "these columns"),
        ("only", !group.only.is_empty(), "`only`"),
        ("repeats", group.repeats.is_some(), "`repeats`"),
    ];
    for (key, _, what) in keys.into_iter().filter(|(_, is_given, _)| *is_given) {
        let message = format!("expected a `table` for {what}, found none");
        let problem = document.at(&format!("people.{name}.{key}"), message);
        report::add(problems, problem.hint(format!("name the table, or remove `{key}`")));
    }
}

/// Returns the resolved text of the shipped partnership after some edits.
#[cfg(test)]
pub(crate) fn partnership(edits: &[(&str, &str)]) -> String {
    let edits: Vec<_> =
        edits.iter().map(|(path, value)| ((*path).to_owned(), (*value).to_owned())).collect();
    let text =
        std::fs::read_to_string("../../scenarios/partnership.toml").expect("a shipped scenario");
    let (_, mut file, _) = read_scenario("partnership", &text, TableSource::None, &edits)
        .expect("the edits are valid");
    crate::defaults::fill(&mut file);
    crate::syntax::write::write(file)
}
