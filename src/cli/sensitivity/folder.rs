//! Analyses the sensitivity of a finished sweep, prints it and saves it in its folder.

use super::{Args, chart, json, text};
use crate::cli::command_line::Line;
use crate::cli::result_folders::{self, usual_folder};
use crate::cli::{Failure, Output, messages, plot_option, run_options, sweep};
use crate::experiment::How;
use crate::experiment::estimates::sensitivity as table;
use crate::experiment::sensitivity::{foresee, sensitivity};
use crate::experiment::sweep::SweepRequest;
use crate::folder::{Mode, SENSITIVITY};
use crate::plan::{Instead, Plan};
use std::path::Path;
use std::process::ExitCode;

/// Answers from the tables of a folder, and leaves table and picture in it.
///
/// # Errors
/// When it holds no finished sweep, or nothing can be said of it.
pub fn of_folder(args: &Args, folder: &Path) -> Result<ExitCode, Failure> {
    let (text, is_left) = left(folder, &args.metrics, args.json, &line(args))?;
    messages::print(&text)?;
    if is_left {
        messages::say(&format!("results: {}", folder.join(SENSITIVITY).display()));
    }
    Ok(ExitCode::SUCCESS)
}

/// What outcomes of a finished sweep depend on, in words; leaves table and picture in its folder.
///
/// # Errors
/// As [`of_folder`].
pub fn told(folder: &Path) -> Result<String, Failure> {
    left(folder, &[], false, &plain(folder, &[]).0).map(|(text, _)| text)
}

/// Answers, and leaves table and picture in the folder, each replaced whole, if it takes them; gives whether it did.
fn left(folder: &Path, asked: &[String], json: bool, again: &str) -> Result<(String, bool), Failure> {
    let answer = sensitivity(folder, asked)?;
    result_folders::warn_of_changed(folder, &answer.swept.tables);
    // The picture does not say where the folder lies: the same bytes everywhere.
    let usual = usual_folder(&answer.swept.manifest.name);
    let canonical = format!("{}; {}", answer.swept.manifest.command, plain(Path::new(&usual), asked).0);
    let mut output = Output::of(json, || text::in_words(&answer, again), || json::object(&answer))
        .file(SENSITIVITY, table(&answer))
        .picture("sensitivity", chart::of(&answer, &canonical));
    let is_left = result_folders::left(folder, output.draw(), true).is_some();
    for (metric, why) in &answer.left_out {
        messages::say(&format!("warning: {metric} is omitted: {why}"));
    }
    Ok((output.text, is_left))
}

/// Sweeps, unless that was done, and answers.
///
/// # Errors
/// As [`of_folder`], and what is wrong with the experiment.
pub fn of_experiment(args: &Args) -> Result<ExitCode, Failure> {
    let plan = Plan::load(&args.target, Instead { seed: args.seed, replicates: args.replicates })?;
    crate::cli::scenario::warn(&plan.warnings);
    foresee(&args.target, &plan, &args.metrics)?;
    let out = args.out.clone().unwrap_or_else(|| Path::new("output").join(&plan.name));
    let file = args.target.file_name().unwrap_or_default().to_string_lossy();
    let command = sweep::line(&file, args.seed, args.replicates).0;
    let (threads, mode) = (run_options::threads(args.threads), if args.force { Mode::Force } else { Mode::Resume });
    let how = How { threads, mode, plots: plot_option::chosen(), ..How::plainly(&command, &out) };
    let request = SweepRequest { plan: &plan, shard: None, parts: None, how };
    let hint = if args.force { "run the same command without `--force` to continue" } else { "run the same command to continue" };
    let (finished, _) = sweep::to_end(&request, hint)?;
    let done = of_folder(args, &out)?;
    Ok(if finished.runs.failed() > 0 { ExitCode::from(3) } else { done })
}

/// The line that gives the same answer: no threads, no folder to write into.
fn line(args: &Args) -> String {
    plain(&args.target, &args.metrics).option("--seed", args.seed).option("--replicates", args.replicates).0
}

fn plain(target: &Path, metrics: &[String]) -> Line {
    Line::of("sensitivity").words([target.display()]).option("--metric", metrics)
}
