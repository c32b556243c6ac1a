//! Starts from a voting record: one in the opened folder, or exports that the page sends.

use crate::cli::records::fit::CAVEAT;
use crate::cli::result_folders::report_set_aside;
use crate::cli::serve::server::folder;
use base64::prelude::{BASE64_STANDARD, Engine};
use folkmoot_engine::scenario::{Problem, Problems, Severity};
use folkmoot_records::{Fit, FitOptions, Record, fit, import_contents};
use folkmoot_runs::folder::{Existing, WRITTEN, Writer, written_list};
use folkmoot_workbench::rejection::Rejection;
use serde::Deserialize;
use std::fs;
use std::path::{Path, PathBuf};

/// The maximum number of an import's notes and warnings that the page shows.
const MAX_REMARKS: usize = 3;

/// A file that the user has chosen.
#[derive(Deserialize)]
pub(crate) struct Upload {
    name: String,
    /// The file's bytes, in Base64.
    content: String,
}

/// The path of a fitted scenario, and a notice about the fit for the user.
pub(crate) type Started = (PathBuf, String);

/// Lists the records directly in the folder, by name.
pub(crate) fn records() -> Vec<String> {
    let names = fs::read_dir(".")
        .into_iter()
        .flatten()
        .flatten()
        .filter_map(|entry| entry.file_name().into_string().ok());
    let is_inside = |name: &String| {
        Record::FILES.iter().all(|file| folder::contains(&Path::new(name).join(file)))
    };
    let mut records: Vec<String> =
        names.filter(is_inside).filter(|name| Record::is_in(Path::new(name))).collect();
    records.sort();
    records
}

/// Fits a scenario to a voting record in the opened folder, and saves the scenario.
pub(crate) fn from_folder(name: &str, threads: usize) -> Result<Started, Rejection> {
    if !records().iter().any(|known| known == name) {
        return Err(Rejection::invalid(format!("There is no record {name} in the opened folder.")));
    }
    let (record, _) = Record::open(Path::new(name)).map_err(with_place)?;
    let stem = free_stem(name, false);
    let fitted = fit_as(&record, &stem, threads)?;
    Ok((save(&fitted, &stem, Vec::new())?, notice(&fitted, "")))
}

/// Imports uploaded exports of votes as a new record, and fits a scenario to it. Nothing is written
/// unless both steps succeed.
pub(crate) fn from_uploads(uploads: Vec<Upload>, threads: usize) -> Result<Started, Rejection> {
    let decode =
        |Upload { name, content }| BASE64_STANDARD.decode(content).map(|bytes| (name, bytes));
    let files = uploads
        .into_iter()
        .map(decode)
        .collect::<Result<_, _>>()
        .map_err(|_| Rejection::invalid("A file is not in Base64."))?;
    let imported = import_contents(files).map_err(with_place)?;
    let stem = free_stem("our-record", true);
    let fitted = fit_as(&imported.record, &stem, threads)?;

    let summary = &imported.summary;
    let dropped = match summary.ballots_read - summary.ballots {
        0 => String::new(),
        n => format!(" Ballots dropped: {n}; see {stem}/problems.csv."),
    };
    let rule = if summary.is_rule_assumed { " The voting rule is assumed: check it." } else { "" };
    Ok((
        save(&fitted, &stem, imported.files())?,
        notice(&fitted, &(dropped + rule + &remarks(&imported.notes))),
    ))
}

/// Returns what an import has skipped or assumed as sentences, the warnings first.
fn remarks(notes: &[Problem]) -> String {
    let mut notes = Vec::from_iter(notes);
    notes.sort_by_key(|note| note.severity != Severity::Warning);
    let sentences = notes
        .iter()
        .take(MAX_REMARKS)
        .map(|note| format!(" {}: {}.", folkmoot_base::text::capital(&note.file), note.message));
    let more =
        (notes.len() > MAX_REMARKS).then(|| " The command folkmoot import lists more.".to_owned());
    sentences.chain(more).collect()
}

/// Names the file and row of the first problem, which the page cannot show otherwise.
fn with_place(problems: Problems) -> Rejection {
    let place = problems.0.first().map(|problem| problem.place()).unwrap_or_default();
    Rejection::invalid(format!(
        "{}: {}",
        folkmoot_base::text::capital(&place),
        Rejection::from(problems).1
    ))
}

/// Returns `name`, with a number appended if necessary, such that no scenario and no table of
/// voters has that stem yet. With `needs_folder`, no folder may have the name either.
fn free_stem(name: &str, needs_folder: bool) -> String {
    let is_free = |stem: &String| {
        let names = [format!("{stem}.toml"), format!("{stem}_voters.csv")]
            .into_iter()
            .chain(needs_folder.then(|| stem.clone()));
        names.map(fs::symlink_metadata).all(|found| found.is_err())
    };
    (1..)
        .map(|n| if n == 1 { name.to_owned() } else { format!("{name}-{n}") })
        .find(is_free)
        .expect("numbers do not end")
}

fn fit_as(record: &Record, stem: &str, threads: usize) -> Result<Fit, Rejection> {
    fit(
        record,
        &format!("{stem}_voters.csv"),
        &FitOptions { seed: 1, threads, ..FitOptions::default() },
    )
    .map_err(with_place)
}

/// Writes the scenario, its table and the files of a new record, all or none.
fn save(fitted: &Fit, stem: &str, mut record: Vec<(&str, Vec<u8>)>) -> Result<PathBuf, Rejection> {
    let mut writer = Writer::lock(Path::new(""))?;
    if free_stem(stem, !record.is_empty()) != stem {
        return Err(Rejection::invalid(format!(
            "Another command has just written {stem}.toml or its tables. Try again."
        )));
    }

    let scenario = PathBuf::from(format!("{stem}.toml"));
    writer.put(&scenario, fitted.scenario.as_bytes(), Existing::SetAside)?;
    writer.put(format!("{stem}_voters.csv"), &fitted.voter_table, Existing::SetAside)?;
    record.retain(|(_, bytes)| !bytes.is_empty());
    if !record.is_empty() {
        record.push((WRITTEN, written_list(&record).into_bytes()));
    }
    for (name, bytes) in &record {
        writer.put(Path::new(stem).join(name), bytes, Existing::SetAside)?;
    }

    report_set_aside(&writer.commit()?);
    Ok(scenario)
}

fn notice(fitted: &Fit, of_import: &str) -> String {
    let incomplete = match fitted.left_out.incomplete {
        0 => String::new(),
        n => format!(" Proposals left out because their ballots do not add up: {n}."),
    };
    let decisions = fitted.estimates.decisions;
    let small = if fitted.is_small { ", which is few" } else { "" };
    let warnings: String = fitted.estimates.warnings.iter().map(|it| format!(" {it}")).collect();
    format!(
        "Turnout, weights and support are fitted to {decisions} decisions{small}.{warnings}{incomplete}{of_import} {CAVEAT}"
    )
}
