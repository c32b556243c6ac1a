//! Tornado analysis: how sensitive a scenario is to values that nobody chose deliberately.

mod chart;
mod json;
mod text;

use super::Args;
use crate::cli::command_line::Line;
use crate::cli::progress::over_versions;
use crate::cli::{Failure, Output, run_options, scenario};
use crate::experiment::estimates;
use crate::experiment::tornado::{Tornado, TornadoRequest, tornado};
use crate::folder::{SENSITIVITY, WRITTEN};
use crate::metrics::Columns;
use crate::plan::REPORTED;
use crate::scenario::{Parameter, Scenario, nearest_or_all};
use std::path::Path;
use std::process::ExitCode;

/// Runs of each version, unless told otherwise: the same dice make few enough.
pub const REPLICATES: u64 = 20;

/// Everything that is told.
struct Report<'a> {
    scenario: &'a Scenario,
    assumptions: &'a [Parameter],
    replicates: u64,
    found: Tornado,
    again: String,
}

/// Varies what the scenario leaves open, tells, and leaves table and picture.
///
/// # Errors
/// What is wrong with the scenario, a metric, the folder or the machine.
pub fn of_scenario(args: &Args) -> Result<ExitCode, Failure> {
    let edits = scenario::with_seed(&args.sets, args.seed);
    // Only this way of loading reports warnings.
    scenario::load(&args.target, &edits)?;
    let (scenario, numbers) = Scenario::load_with_parameters(&args.target, &edits)?;
    let assumptions: Vec<Parameter> = numbers.into_iter().filter(|said| args.all || !said.by_author).collect();
    if assumptions.is_empty() {
        let (place, found) = (args.target.display().to_string(), "none: the scenario sets them all");
        let hint = "`--all` also varies the parameters that the scenario sets";
        return Err(Failure::wrong(&place, found, "parameters left at their defaults", hint));
    }
    let metrics = metrics(args, &scenario)?;
    let out = args.out.clone().unwrap_or_else(|| Path::new("output").join(format!("{}-assumptions", scenario.name)));
    refuse_strangers(&out)?;
    let replicates = args.replicates.unwrap_or(REPLICATES);
    let threads = run_options::threads(args.threads);
    let request = TornadoRequest { scenario: &scenario, assumptions: &assumptions, metrics: &metrics, replicates, threads };
    run_options::begin();
    let found = over_versions(|seen| tornado(&request, &run_options::STOP, seen))?.ok_or_else(run_options::gone)?;
    let again = line(args, &scenario, replicates);
    let report = Report { scenario: &scenario, assumptions: &assumptions, replicates, found, again };
    Output::of(args.json, || text::in_words(&report, args.all), || json::object(&report))
        .file(SENSITIVITY, estimates::tornado(&report.found, report.assumptions))
        .picture("tornado", chart::of(&report))
        .deliver(&out, &out.join(SENSITIVITY))?;
    Ok(ExitCode::from(if report.found.failed > 0 { 3 } else { 0 }))
}

/// The metrics that are named, all of which the scenario must have; or else the usual ones.
pub fn metrics(args: &Args, scenario: &Scenario) -> Result<Vec<String>, Failure> {
    let columns = Columns::of(scenario);
    let known: Vec<&str> = columns.all().map(|column| column.id.as_str()).collect();
    if let Some(id) = args.metrics.iter().find(|id| !known.contains(&id.as_str())) {
        let hint = nearest_or_all(id, &known).filter(|hint| hint.starts_with("did"));
        let hint = hint.unwrap_or_else(|| format!("`folkmoot metrics {}` lists them", args.target.display()));
        return Err(Failure::wrong("the command line", &format!("`{id}`"), "a metric of the scenario", &hint));
    }
    let reported = REPORTED.iter().filter(|id| known.contains(id)).map(|id| (*id).to_owned());
    Ok(if args.metrics.is_empty() { reported.collect() } else { args.metrics.clone() })
}

/// Refuses a folder that holds anything but what this verb leaves, and what it kept of somebody's changes.
pub fn refuse_strangers(out: &Path) -> Result<(), Failure> {
    let Ok(entries) = std::fs::read_dir(out) else { return Ok(()) };
    let mut names: Vec<String> = entries.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned()).collect();
    names.sort();
    let ours = names.iter().any(|name| name == SENSITIVITY);
    let left = |name: &str| [SENSITIVITY, WRITTEN, "plots"].contains(&name) || name.starts_with("sensitivity.kept");
    match names.iter().find(|name| !ours || !left(name)) {
        None => Ok(()),
        Some(name) => {
            let expected = "a new or empty folder, or one with a tornado analysis";
            Err(Failure::wrong(&out.display().to_string(), &format!("`{name}`"), expected, "`--out DIR` writes elsewhere"))
        }
    }
}

/// The line that gives the same: no threads, no folder.
pub fn line(args: &Args, scenario: &Scenario, replicates: u64) -> String {
    let file = args.target.file_name().unwrap_or_default().to_string_lossy();
    let line = Line::of("sensitivity").words([file]).sets(&args.sets).flag("--all", args.all).option("--metric", &args.metrics);
    line.flag("--rules", args.rules).option("--seed", [scenario.seed]).option("--replicates", [replicates]).0
}
