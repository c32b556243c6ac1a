//! Analyses the sensitivity of a finished sweep, prints it and saves it in its folder.

use super::{Args, chart, text};
use crate::cli::command_line::{Line, file_name};
use crate::cli::result_folders::{self, default_folder};
use crate::cli::run_options::on_own_threads;
use crate::cli::sweep::notices::{count_habits, report_caveats, report_doubts};
use crate::cli::{Failure, Output, messages, plot_option, run_options};
use crate::report::SensitivityReport;
use folkmoot_analysis::sensitivity::estimates::sensitivity as table;
use folkmoot_analysis::sensitivity::indices::{foresee, sensitivity};
use folkmoot_runs::folder::{Mode, SENSITIVITY};
use folkmoot_runs::plan::{Overrides, Plan};
use folkmoot_sweep::SweepRequest;
use folkmoot_sweep::execution::RunOptions;
use std::path::Path;
use std::process::ExitCode;

/// Analyses a result folder, writes the table and the plot into it, and prints the report.
///
/// # Errors
/// When it holds no finished sweep, or nothing can be said of it.
pub(crate) fn run_on_folder(args: &Args, folder: &Path) -> Result<ExitCode, Failure> {
    let again = reproducing_command(&args.target, &args.metrics)
        .option("--seed", args.seed)
        .option("--replicates", args.replicates);
    let (text, is_written) = analyse_sweep_folder(folder, &args.metrics, args.json, &again.0)?;
    messages::print(&text)?;
    if is_written {
        messages::say(&format!("results: {}", folder.join(SENSITIVITY).display()));
    }
    Ok(ExitCode::SUCCESS)
}

/// Analyses a finished sweep with the default options, and returns the text.
///
/// # Errors
/// As [`run_on_folder`].
pub(crate) fn analyse_sweep(folder: &Path) -> Result<String, Failure> {
    analyse_sweep_folder(folder, &[], false, &reproducing_command(folder, &[]).0)
        .map(|(text, _)| text)
}

/// Analyses a folder and replaces its table and plot. Returns the output, and whether the files
/// could be written.
fn analyse_sweep_folder(
    folder: &Path,
    asked: &[String],
    json: bool,
    again: &str,
) -> Result<(String, bool), Failure> {
    let answer = on_own_threads(|| sensitivity(folder, asked))??;
    result_folders::warn_of_changed(folder, &answer.swept.tables);

    // The picture does not say where the folder lies: the same bytes everywhere.
    let usual = default_folder(&answer.swept.manifest.name);
    let canonical = format!(
        "{}; {}",
        answer.swept.manifest.command,
        reproducing_command(Path::new(&usual), asked).0
    );
    let mut output =
        Output::new(json, || text::render(&answer, again), || SensitivityReport(&answer))
            .file(SENSITIVITY, table(&answer))
            .picture("sensitivity", chart::picture(&answer, &canonical));

    let is_written = result_folders::write_quietly(folder, output.draw(), true).is_some();
    for (metric, why) in &answer.left_out {
        messages::say(&format!("warning: {metric} is omitted: {why}"));
    }
    Ok((output.text, is_written))
}

/// Runs the sweep, unless it is complete, and analyses it.
///
/// # Errors
/// As [`run_on_folder`], and what is wrong with the experiment.
pub(crate) fn run_on_experiment(args: &Args) -> Result<ExitCode, Failure> {
    let overrides = Overrides { seed: args.seed, replicates: args.replicates };
    let plan = on_own_threads(|| Plan::load(&args.target, overrides))??;
    crate::cli::scenario::warn(&plan.warnings);
    foresee(&args.target, &plan, &args.metrics)?;
    report_caveats(&plan, !args.json)?;

    let out = args.out.clone().unwrap_or_else(|| Path::new("output").join(&plan.name));
    let command = Line::sweep(&file_name(&args.target), args.seed, args.replicates).0;
    let threads = run_options::thread_count(args.threads);
    let mode = if args.force { Mode::Force } else { Mode::Resume };
    let how = RunOptions {
        threads,
        mode,
        plots: plot_option::chosen_plots(),
        ..RunOptions::new(&command, &out)
    };
    let request = SweepRequest { plan: &plan, shard: None, parts: None, how };
    let hint = if args.force {
        "run the same command without `--force` to continue"
    } else {
        "run the same command to continue"
    };
    let (finished, _) = run_options::run_sweep(&request, hint)?;
    let habits = count_habits(&request, &finished, false)?;
    report_doubts(&request, &finished, &habits, args.json)?;
    let done = run_on_folder(args, &out)?;
    Ok(if finished.runs.failed() > 0 { ExitCode::from(3) } else { done })
}

fn reproducing_command(target: &Path, metrics: &[String]) -> Line {
    Line::new("sensitivity").words([target.display()]).list("--metrics", metrics)
}
