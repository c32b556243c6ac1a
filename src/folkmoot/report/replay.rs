//! Report of `folkmoot replay`: finds one run in a result folder and repeats it.

use super::command_line::Line;
use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::folder::{Manifest, RUNS, SHARDS};
use folkmoot_sweep::origin::{Origin, each_line};
use folkmoot_sweep::verify::{Agreement, RowCheck, RowVerifier, header};
use serde::Serialize;
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicBool;

/// The result of repeating a stored run.
#[derive(Serialize)]
pub struct ReplayReport {
    /// The run's full id.
    pub run_id: String,
    /// The result folder.
    pub folder: String,
    /// The id of the run's design point.
    pub point: String,
    /// The run's index at that point, from 0.
    pub replicate: u64,
    /// How the run ended, as in `runs.csv`.
    pub status: &'static str,
    /// Why the run failed; empty if it did not.
    pub note: String,
    /// The path and value of each axis at the design point.
    #[serde(serialize_with = "super::json::serialize_pairs")]
    pub axes: Vec<(String, String)>,
    /// The id and value of each metric, in the order of the columns.
    #[serde(serialize_with = "super::json::serialize_pairs")]
    pub metrics: Vec<(String, Option<f64>)>,
    /// Whether no cell differs from the stored row.
    pub same: bool,
    /// The comparison with the stored row, in detail.
    #[serde(skip)]
    pub agreement: Agreement,
}

impl ReplayReport {
    /// Repeats the run of a row that [`find_run`] returned. Returns `None` if stopped.
    ///
    /// # Errors
    /// If the row belongs to no design point, or another model version wrote it and this build
    /// gives different values.
    pub fn new(origin: &Origin, row: &RowCheck, stop: &AtomicBool) -> Result<Option<Self>, Error> {
        let names = header(origin)?;
        let rerun = locate_run(origin, row, stop)?
            .and_then(|_| RowVerifier::new(origin, &names, stop).make(row));

        Ok(rerun.map(|(run, agreement)| ReplayReport {
            run_id: run_id(&row.text).unwrap_or_default().to_owned(),
            folder: origin.folder.display().to_string(),
            point: origin.layout.stems[run.point].point.clone(),
            replicate: run.replicate,
            status: run.status.word(),
            note: run.note,
            axes: origin
                .axes(run.point)
                .into_iter()
                .map(|(path, value)| (path.to_owned(), value.to_owned()))
                .collect(),
            metrics: origin
                .plan
                .columns
                .iter()
                .map(|column| column.id.clone())
                .zip(run.metrics)
                .collect(),
            same: !matches!(agreement, Agreement::Differs(_)),
            agreement,
        }))
    }
}

/// Returns the design point and replicate of a row that this build can repeat, or `None` if
/// stopped. A row from another model version is rerun to check that its values are the same.
pub(crate) fn locate_run(
    origin: &Origin,
    row: &RowCheck,
    stop: &AtomicBool,
) -> Result<Option<(usize, u64)>, Error> {
    let names = header(origin)?;
    let mut again = RowVerifier::new(origin, &names, stop);

    if !origin.same_version() {
        match again.check(row) {
            Some(Agreement::Same) => {}
            Some(_) => {
                return Err(origin.manifest.model_mismatch(&origin.folder, "replay this run"));
            }
            None => return Ok(None),
        }
    }

    again.place(row).map(Some).ok_or_else(|| {
        let found =
            format!("a row that matches no design point of the experiment (line {})", row.line);
        refusal(
            &origin.folder,
            found,
            "a run of the folder",
            "`folkmoot verify` shows what was changed",
        )
    })
}

/// Returns the command that replays a run.
pub(crate) fn replay_command(run_id: &str, folder: &Path) -> String {
    Line::new("replay").words([run_id]).words([folder.display()]).0
}

/// Finds the stored run whose id starts with `id`, and returns its folder and its row of
/// `runs.csv`.
///
/// Looks in `folder` and its shards. Without `folder`, looks in the current folder if that holds
/// results, and otherwise in every folder below `output/`.
///
/// # Errors
/// If no run or more than one matches, or a table is damaged or unreadable.
pub fn find_run(id: &str, folder: Option<&Path>) -> Result<(PathBuf, RowCheck), Error> {
    let hint = "RUN_ID is the first column of runs.csv";
    let id = id.trim();
    if id.is_empty() || !id.chars().all(|digit| matches!(digit, '0'..='9' | 'a'..='f')) {
        return Err(refusal(
            Path::new("RUN_ID"),
            format!("`{id}`"),
            "digits 0 to 9 and a to f",
            hint,
        ));
    }

    let folders = result_folders(folder)?;
    let mut found: Option<(PathBuf, RowCheck)> = None;
    let mut ambiguous = None;
    let mut malformed = None;
    for folder in &folders {
        each_line(&folder.join(RUNS), &mut |line, text| {
            if line > 1 && text.starts_with(id) {
                match (&found, run_id(text)) {
                    (_, None) => malformed = Some((folder.join(RUNS), line)),
                    // The same run, in another folder.
                    (Some((_, row)), other) if run_id(&row.text) == other => {}
                    (Some((_, row)), Some(other)) => {
                        ambiguous = run_id(&row.text).map(|one| [one.to_owned(), other.to_owned()])
                    }
                    (None, Some(_)) => {
                        found = Some((folder.clone(), RowCheck { line, text: text.to_owned() }))
                    }
                }
            }
            ambiguous.is_none() && malformed.is_none()
        })?;
    }

    if let Some((table, line)) = malformed {
        let hint = "`folkmoot verify` shows what was changed; give more digits to skip this line";
        return Err(refusal(
            &table,
            format!("something else in line {line}"),
            "rows that begin with a RUN_ID",
            hint,
        ));
    }

    let place = folder.unwrap_or(Path::new("this folder and output/"));
    if let Some([one, other]) = ambiguous {
        return Err(refusal(
            place,
            format!("{one} and {other}"),
            format!("one run `{id}`"),
            "give more digits",
        ));
    }
    found.ok_or_else(|| refusal(place, "none", format!("a run `{id}`"), hint))
}

/// Returns the first cell of a row, or `None` if it is not a run id.
fn run_id(row: &str) -> Option<&str> {
    row.split_once(',').map(|(id, _)| id).filter(|id| id.len() == 16)
}

/// Lists the folders and shards that [`find_run`] searches and that have a `runs.csv`.
fn result_folders(named: Option<&Path>) -> Result<Vec<PathBuf>, Error> {
    let here = Path::new(".");
    let tops = match named {
        Some(folder) => vec![folder.to_owned()],
        None if Manifest::read(here)?.is_some() => vec![here.to_owned()],
        None => sorted_entries(Path::new("output")),
    };
    let with_shards = tops
        .iter()
        .flat_map(|top| std::iter::once(top.clone()).chain(sorted_entries(&top.join(SHARDS))));
    let folders: Vec<PathBuf> = with_shards.filter(|folder| folder.join(RUNS).is_file()).collect();

    if folders.is_empty() {
        let place = named.unwrap_or(Path::new("output"));
        return Err(refusal(
            place,
            "no runs.csv",
            "a result folder",
            "give the folder that contains the run",
        ));
    }
    Ok(folders)
}

/// Lists the entries of a folder by name. A missing folder has none.
fn sorted_entries(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).into_iter().flatten();
    let entries =
        entries.flatten().filter(|entry| !folkmoot_runs::folder::is_litter(entry.file_name()));
    let mut found: Vec<PathBuf> = entries.map(|entry| entry.path()).collect();
    found.sort();
    found
}
