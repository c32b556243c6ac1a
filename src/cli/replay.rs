//! `folkmoot replay`: repeats one run of a result folder, as metrics or as a trace.

use super::command_line::Line;
use super::run_options::{self, STOP};
use super::trace_text::{self, Narrow};
use super::{Failure, Output, messages, run_text};
use crate::experiment::origin::{Origin, each_line};
use crate::experiment::verify::{Again, Agreement, Difference, RowCheck, header};
use crate::folder::{Manifest, RUNS, SHARDS};
use crate::runs::{Run, Status};
use crate::scenario::Scenario;
use crate::text::capital;
use serde_json::{Map, Value, json};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot run partnership.toml --replicates 10
  folkmoot replay 687e0a9a output/partnership           the metrics of one run
  folkmoot replay 687e0a9a output/partnership --trace   its events, day by day
  folkmoot replay 687e0a9a --trace --proposal gardens-7

RUN_ID is the first column of runs.csv; a unique prefix is enough. Without DIR, the run is looked up
in the current folder if that holds results, and otherwise in every folder below output/. The
scenario, seed and axes come from the copies in the folder.

The result must match the stored row byte for byte. If it does not, the first column that differs is
reported and the exit code is 1. For a failed run the cause is reported, and --trace prints the
events up to the failure. A run from another model version is replayed only if this build gives the
same values.

With --json: {run_id, folder, point, replicate, status, note, axes: {path: value},
  metrics: {id: value or null}, same: true|false}; with --trace one object per event and line (see
  `folkmoot trace --help`); or {error: {place, found, expected, hint}}.";

/// Rerun one run of a result folder and print its metrics or its events
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The run's id from the first column of runs.csv, or a unique prefix of it
    run_id: String,
    /// The result folder [default: the current folder, or else every folder below output/]
    #[arg(value_name = "DIR")]
    folder: Option<PathBuf>,
    /// Print the run's events instead of its metrics
    #[arg(long)]
    trace: bool,
    #[command(flatten)]
    narrow: Narrow,
    /// Print JSON instead of text
    #[arg(long)]
    pub json: bool,
}

/// Makes it again.
///
/// # Errors
/// When there is no such run, or the folder cannot be read.
pub fn run(args: &Args) -> Result<ExitCode, Failure> {
    let (folder, row) = find(args)?;
    let origin = Origin::of(&folder)?;
    run_options::begin();
    let names = header(&origin)?;
    let mut again = Again::new(&origin, &names, &STOP);
    if !origin.same_version() {
        match again.check(&row) {
            Some(Agreement::Same) => {}
            Some(_) => return Err(origin.manifest.model_mismatch(&folder, "replay this run").into()),
            None => return Ok(ExitCode::from(130)),
        }
        let model = origin.manifest.describe_model();
        messages::say(&format!("note: this run is a result of {model}; the model of this build gives the same values"));
    }
    let (place, replicate) = again.place(&row).ok_or_else(|| {
        let found = format!("a row that matches no design point of the experiment (line {})", row.line);
        Failure::wrong(&folder.display().to_string(), &found, "a run of the folder", "`folkmoot verify` shows what was changed")
    })?;
    if args.trace {
        let scenario = Scenario { name: origin.manifest.name.clone(), ..origin.plan.points[place].scenario.clone() };
        return messages::print(&trace_text::story(&scenario, replicate, &args.narrow, args.json)?);
    }
    let Some((made, found)) = again.make(&row) else {
        return Ok(ExitCode::from(130));
    };
    Output::of(args.json, || in_words(args, &origin, &row, &made, &found), || as_json(&origin, &row, &made, &found)).print()?;
    Ok(ExitCode::from(if matches!(found, Agreement::Differs(_)) { 1 } else { 0 }))
}

/// The row of the run, and the folder that holds it.
fn find(args: &Args) -> Result<(PathBuf, RowCheck), Failure> {
    let hint = "RUN_ID is the first column of runs.csv";
    let id = args.run_id.trim();
    if id.is_empty() || !id.chars().all(|digit| matches!(digit, '0'..='9' | 'a'..='f')) {
        return Err(Failure::wrong("RUN_ID", &format!("`{id}`"), "digits 0 to 9 and a to f", hint));
    }
    let folders = folders(args.folder.as_deref())?;
    let mut found: Option<(PathBuf, RowCheck)> = None;
    let (mut twice, mut torn) = (None, None);
    for folder in &folders {
        each_line(&folder.join(RUNS), &mut |line, text| {
            if line > 1 && text.starts_with(id) {
                match (&found, run_id(text)) {
                    (_, None) => torn = Some((folder.join(RUNS), line)),
                    // The same run, in another folder.
                    (Some((_, row)), other) if run_id(&row.text) == other => {}
                    (Some((_, row)), Some(other)) => twice = run_id(&row.text).map(|one| [one.to_owned(), other.to_owned()]),
                    (None, Some(_)) => found = Some((folder.clone(), RowCheck { line, text: text.to_owned() })),
                }
            }
            twice.is_none() && torn.is_none()
        })?;
    }
    if let Some((table, line)) = torn {
        let hint = "`folkmoot verify` shows what was changed; give more digits to skip this line";
        let found = format!("something else in line {line}");
        return Err(Failure::wrong(&table.display().to_string(), &found, "rows that begin with a RUN_ID", hint));
    }
    let place = args.folder.as_ref().map_or_else(|| "this folder and output/".to_owned(), |folder| folder.display().to_string());
    if let Some([one, other]) = twice {
        return Err(Failure::wrong(&place, &format!("{one} and {other}"), &format!("one run `{id}`"), "give more digits"));
    }
    found.ok_or_else(|| Failure::wrong(&place, "none", &format!("a run `{id}`"), hint))
}

/// The first cell of a row; `None` if the line is none.
fn run_id(row: &str) -> Option<&str> {
    row.split_once(',').map(|(id, _)| id).filter(|id| id.len() == 16)
}

/// Folders with rows: the one that is named and its parts; without a name this one, else those below `output/`.
fn folders(named: Option<&Path>) -> Result<Vec<PathBuf>, Failure> {
    let here = Path::new(".");
    let tops = match named {
        Some(folder) => vec![folder.to_owned()],
        None if Manifest::read(here)?.is_some() => vec![here.to_owned()],
        None => below(Path::new("output")),
    };
    let mut folders = Vec::new();
    for top in &tops {
        let parts = below(&top.join(SHARDS));
        folders.extend(std::iter::once(top.clone()).chain(parts).filter(|folder| folder.join(RUNS).is_file()));
    }
    if folders.is_empty() {
        let place = named.unwrap_or(Path::new("output")).display().to_string();
        return Err(Failure::wrong(&place, "no runs.csv", "a result folder", "give the folder that contains the run"));
    }
    Ok(folders)
}

/// What lies in a folder, in order of names; nothing if there is none.
fn below(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).into_iter().flatten();
    let mut found: Vec<PathBuf> = entries.filter_map(|entry| Some(entry.ok()?.path())).collect();
    found.sort();
    found
}

fn in_words(args: &Args, origin: &Origin, row: &RowCheck, made: &Run, found: &Agreement) -> String {
    let id = row.text.get(..16).unwrap_or(&row.text);
    let point = &origin.layout.stems[made.point].point;
    let mut text = format!("{}, run {id}: replicate {} of point {point}\n", origin.manifest.name, made.replicate);
    for (path, value) in origin.axes(made.point) {
        text += &format!("  {path} = {value}\n");
    }
    if made.status != Status::Ok {
        text += &format!("\nIts status is `{}`: {}\n", made.status.word(), made.note);
    }
    text += &run_text::of_one(&origin.plan.columns, &made.metrics);
    let line = format!("line {} of {}", row.line, origin.folder.join(RUNS).display());
    text += &match found {
        Agreement::Same => format!("\nThe result matches {line} byte for byte.\n"),
        Agreement::OutOfTime => format!("\n{} records that the run exceeded its time limit.\n", capital(&line)),
        Agreement::Differs(Difference { column, expected, found, .. }) => {
            format!("\nThe result differs from {line} in column {column}: expected `{expected}`, found `{found}`\n")
        }
    };
    let story = Line::of("replay").words([id]).words(args.folder.as_ref().map(|folder| folder.display())).flag("--trace", true);
    text + &format!("To see its events: {}\n", story.0)
}

fn as_json(origin: &Origin, row: &RowCheck, made: &Run, found: &Agreement) -> Value {
    let metrics = origin.plan.columns.iter().zip(&made.metrics).map(|(column, value)| (column.id.clone(), json!(value)));
    let axes = origin.axes(made.point).into_iter().map(|(path, value)| (path.to_owned(), json!(value)));
    json!({
        "run_id": row.text.get(..16),
        "folder": origin.folder.display().to_string(),
        "point": origin.layout.stems[made.point].point,
        "replicate": made.replicate,
        "status": made.status.word(),
        "note": made.note,
        "axes": axes.collect::<Map<String, Value>>(),
        "metrics": metrics.collect::<Map<String, Value>>(),
        "same": !matches!(found, Agreement::Differs(_)),
    })
}
