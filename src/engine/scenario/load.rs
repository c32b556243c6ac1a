//! The steps that load a scenario from a file.

use super::document::Document;
use super::file::{AdversaryFile, ScenarioFile};
use super::result_tables::Tables;
use super::version_files::{self, VersionFiles};
use super::{Scenario, ambiguous_numbers, member_table, read, report, resolve, retired, set, write};
use crate::attack::Move;
use crate::input::interrupted::{Interrupted, read_whole};
use crate::input::{MAX_ROWS, TooLarge};
use crate::problem::{Problem, Problems, Severity};
use serde::Deserialize;
use std::cell::LazyCell;
use std::io::{Error, ErrorKind};
use std::path::Path;
use toml_edit::{DocumentMut, Item};

/// Reads a file after the given edits.
pub fn load(path: &Path, sets: &[(String, String)], results: &Tables) -> Result<(Scenario, Vec<Problem>), Problems> {
    with_text(path, &|text| parse(&path.display().to_string(), text, path.parent(), sets, results))
}

/// Calls `load` with the text of a file, and again if the file was replaced meanwhile: its tables may have been replaced with it.
pub fn with_text<T>(path: &Path, load: &dyn Fn(&str) -> Result<T, Problems>) -> Result<T, Problems> {
    let problem = |error| unreadable(&path.display().to_string(), &error);
    read_whole(&[path], || load(&crate::input::read_toml(path).map_err(problem)?)).map_err(problem)?
}

/// Reads a text after the given edits. Tables lie in `folder`; without one they cannot be read.
pub fn parse(
    shown: &str,
    text: &str,
    folder: Option<&Path>,
    sets: &[(String, String)],
    results: &Tables,
) -> Result<(Scenario, Vec<Problem>), Problems> {
    let mut document = set::edited(shown, text, sets)?;
    let retired = retired::remove(&mut document);
    let (mut file, mut problems) = read::read(&document)?;
    report::extend(&mut problems, Severity::Warning, retired.into_iter().chain(ambiguous_numbers::doubtful(&document)));
    load_member_tables(folder, &document, &mut file, &mut problems);
    // With a rule that an edit took out there is nothing to compare; one that never was there is a slip.
    let before = LazyCell::new(|| Document::parse(shown, text).ok().filter(|_| !sets.is_empty()));
    let was_there = |path: &str| before.as_ref().is_some_and(|before| before.says(path));
    let is_off =
        |path: &str| file.changes.0.iter().any(|(name, change)| change.never && path.strip_prefix("changes.") == Some(name));
    file.without.retain(|path| (document.says(path) || !was_there(path)) && !is_off(path));
    // Likewise, the display name of a stage goes with the stage.
    file.names.retain(|name, _| has_part(&document, name) || !before.as_ref().is_some_and(|before| has_part(before, name)));
    let complete = !problems.iter().any(|problem| problem.severity == Severity::Error);
    let has_default_reference_cost = file.value.reference_cost.is_none();
    resolve::fill(&mut file);
    let name = Path::new(shown).file_stem().map_or_else(String::new, |stem| stem.to_string_lossy().into_owned());
    let versions = if complete { VersionFiles::of(&document, &file) } else { Ok(VersionFiles::default()) };
    // Without the versions, nothing can be said of who ever has a seat.
    let complete = complete && versions.is_ok();
    let versions = versions.unwrap_or_else(|found| {
        report::extend(&mut problems, Severity::Error, found);
        VersionFiles::default()
    });
    let (mut scenario, found) = versions.resolve(&document, &file, &name, complete, results);
    found.into_iter().for_each(|problem| report::add(&mut problems, problem));
    sort(&mut problems, shown);
    let (errors, warnings): (Vec<_>, Vec<_>) = problems.into_iter().partition(|problem| problem.severity == Severity::Error);
    if !errors.is_empty() {
        return Err(Problems(errors));
    }
    if let Some(names) = &file.under {
        let frozen = write::write(version_files::freeze(&document, &file, names).map_err(Problems)?);
        let (frozen, _) = parse(shown, &frozen, None, &[], results)?;
        return Ok((Scenario { has_default_reference_cost, ..frozen }, warnings));
    }
    scenario.has_default_reference_cost = has_default_reference_cost;
    scenario.resolved = write::write(file);
    Ok((scenario, warnings))
}

/// Whether a document has a group, body, cell, stream, kind of decision, change or stage of this name.
fn has_part(document: &Document, name: &str) -> bool {
    let is_entry = |section: &&str| document.names(section).iter().any(|entry| entry == name);
    let is_stage = |kind: &String| document.says(&format!("decisions.\"{kind}\".route.\"{name}\""));
    ["people", "bodies", "cells", "proposals", "decisions", "changes"].iter().any(is_entry)
        || document.names("decisions").iter().any(is_stage)
}

/// A scenario that has been read once, to be given one adversary after another: reading takes as long as a run.
pub struct Template<'s> {
    name: &'s str,
    document: Document<'s>,
    scenario_file: ScenarioFile,
    /// The versions that there are unless the adversary amends the rules.
    versions: VersionFiles,
    result_table_checks: &'s Tables,
}

impl<'s> Template<'s> {
    pub(crate) fn from_scenario(scenario: &'s Scenario, result_table_checks: &'s Tables) -> Option<Template<'s>> {
        let document = Document::parse(&scenario.name, &scenario.resolved).ok()?;
        let scenario_file = ScenarioFile { adversary: None, ..read::read(&document).ok()?.0 };
        let versions = VersionFiles::of(&document, &scenario_file).ok()?;
        Some(Template { name: &scenario.name, document, scenario_file, versions, result_table_checks })
    }

    /// What `--set adversary=PLAN` gives, but without its text: it can be run, and not edited. `None` if it is refused.
    pub fn with_adversary(&self, plan: &str) -> Option<Scenario> {
        let read = || AdversaryFile::deserialize(toml::de::ValueDeserializer::parse(plan)?);
        let file = ScenarioFile { adversary: (plan != set::NONE).then(read).transpose().ok()?, ..self.scenario_file.clone() };
        let amends = file.adversary.iter().flat_map(|adversary| &adversary.plan).any(|step| matches!(step, Move::Amend(_)));
        let amended = amends.then(|| VersionFiles::of(&self.document, &file)).transpose().ok()?;
        let (scenario, problems) =
            amended.as_ref().unwrap_or(&self.versions).resolve(&self.document, &file, self.name, true, self.result_table_checks);
        let is_sound = problems.iter().all(|problem| problem.severity == Severity::Warning);
        (is_sound && scenario.too_large.is_none()).then_some(scenario)
    }
}

/// In the order of the files, the scenario's first; what concerns a file as a whole comes before its lines.
pub fn sort(problems: &mut [Problem], shown: &str) {
    problems.sort_by_key(|problem| {
        (report::is_note(problem), problem.file != shown, problem.file.clone(), problem.span.as_ref().map(|span| span.start))
    });
}

/// The author's text with every table of people written out, so that it stands alone; `resolved` is what it means.
pub fn portable(text: &str, resolved: &str) -> String {
    let parsed = text.parse::<DocumentMut>().ok().zip(resolved.parse::<DocumentMut>().ok());
    let Some((mut document, resolved)) = parsed else { return text.to_owned() };
    let Some(people) = document.get_mut("people").and_then(Item::as_table_like_mut) else { return text.to_owned() };
    for (name, group) in people.iter_mut() {
        let Some(group) = group.as_table_like_mut() else { continue };
        let members = resolved.get("people").and_then(|people| people.get(name.get())?.get("members"));
        if let (Some(_), Some(members)) = (group.remove("table"), members) {
            group.remove("columns");
            group.insert("members", members.clone());
        }
    }
    document.to_string()
}

/// The problem of a file that cannot be read.
pub fn unreadable(shown: &str, error: &Error) -> Problem {
    if let Some(too_large) = TooLarge::of(error) {
        return Problem::of_file(shown, too_large.to_string()).hint(too_large.hint);
    }
    if let Some(interrupted) = Interrupted::of(error) {
        return Problem::of_file(shown, interrupted.to_string()).hint(Interrupted::HINT);
    }
    match error.kind() {
        ErrorKind::NotFound => Problem::of_file(shown, "expected a file, found nothing of this name")
            .hint("check the path; `folkmoot new partnership` writes a scenario to start from"),
        ErrorKind::PermissionDenied => {
            Problem::of_file(shown, "expected a readable file, found one without read permission").hint("check its permissions")
        }
        ErrorKind::InvalidData => Problem::of_file(shown, "expected UTF-8 text, found other bytes")
            .hint("give a text file; if this is one, save it again as UTF-8"),
        ErrorKind::IsADirectory => {
            Problem::of_file(shown, "expected a file, found a folder").hint("give the path of a file in that folder")
        }
        _ => Problem::of_file(shown, format!("expected a file that can be read, found {error}")),
    }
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
                match member_table::read_table(&path, &path.display().to_string(), &group.columns.take().unwrap_or_default()) {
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
