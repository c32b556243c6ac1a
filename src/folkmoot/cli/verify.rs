//! `folkmoot verify`: checks that a result folder matches its scenario.

use super::number_format::{more_line, prefixed};
use super::run_options::{self, STOP};
use super::{BAD_REQUEST_EXIT_CODE, Failure, Output};
use crate::report::verify::VerifyReport;
use folkmoot_runs::folder::Manifest;
use folkmoot_sweep::origin::Origin;
use folkmoot_sweep::verify::{Difference, Files, VerifyRequest};
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot new --experiment window.toml
  folkmoot sweep window.toml
  folkmoot verify output/window         rerun twenty rows, check the hash of all files
  folkmoot verify output/window --sample 50 --seed 3
  folkmoot sweep window.toml --shard 0/4 --out parts
  folkmoot verify parts/shards/0-of-4   one shard of a sweep

A random sample of rows is rerun from the copies of the experiment and scenario in the folder, which
may come from another machine. Each result must match its row in runs.csv byte for byte; if it does
not, the first column that differs is reported. All other files are checked against the hash in
manifest.json. Runs that exceeded `--time-limit` are not compared.

If another model version wrote the folder, its files are still checked. Its rows pass if this build
gives the same values; otherwise the output names the build that is needed to check them.

With --json: {folder, name, status, model_version, this_version, commit, same_model,
  files: \"same\"|\"changed\"|\"unfinished\", rows, sampled, left_out,
  differing: [{run_id, line, column, found, expected, replay}]},
or {error: {place, found, expected, hint}}.

Exit codes: 0 everything matches, 1 something differs, 2 invalid arguments or input, or the rows
need another model version, 130 interrupted.";

/// Rerun a sample of a result folder and check that it matches byte for byte
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// A result folder
    #[arg(value_name = "DIR")]
    folder: PathBuf,
    /// Number of rows to rerun
    #[arg(long, value_name = "N", default_value_t = 20)]
    sample: u64,
    /// Seed for choosing the rows
    #[arg(long, value_name = "S", default_value_t = 0)]
    seed: u64,
    /// Number of threads; results do not depend on it [default: one per core]
    #[arg(long, value_name = "T")]
    threads: Option<std::num::NonZeroUsize>,
    /// Print one JSON object instead of text
    #[arg(long)]
    pub json: bool,
}

/// Maximum number of differing rows that are listed.
const MAX_LISTED_MISMATCHES: usize = 5;

/// Verifies the folder.
///
/// # Errors
/// When the folder holds no results, or cannot be read.
pub(crate) fn run(args: &Args) -> Result<ExitCode, Failure> {
    let origin = run_options::on_own_threads(|| Origin::of(&args.folder))??;
    run_options::install_handlers();
    let threads = run_options::thread_count(args.threads);
    let request = VerifyRequest { origin: &origin, sample: args.sample, seed: args.seed, threads };
    let report = VerifyReport::new(&request, &STOP)?.ok_or_else(run_options::nothing_written)?;
    Output::new(args.json, || render_report(&report, &origin.manifest, args.seed), || &report)
        .print()?;
    Ok(match (report.files, report.differing.is_empty()) {
        (Files::Changed, _) => ExitCode::FAILURE,
        (_, true) => ExitCode::SUCCESS,
        (_, false) if report.same_model => ExitCode::FAILURE,
        (_, false) => ExitCode::from(BAD_REQUEST_EXIT_CODE),
    })
}

fn render_report(report: &VerifyReport, manifest: &Manifest, seed: u64) -> String {
    let mut text = format!("{}: `{}`, {}\n", report.folder, report.name, report.status);
    if !report.same_model {
        text += &format!(
            "version  written by {}; this build has model version {}\n",
            manifest.describe_model(),
            report.this_version
        );
    }

    text += match report.files {
        Files::Same => "files    unchanged\n",
        Files::Changed => {
            "files    CHANGED since they were written: they do not match the hash in manifest.json\n"
        }
        Files::Unfinished => "files    incomplete: only rows can be checked\n",
    };
    if !report.same_model && !report.differing.is_empty() {
        text += "rows     cannot be checked, because the two models give different values\n";
        return text + &format!("\nTo check the rows, use {}.\n", manifest.describe_build());
    }

    let compared = report.sampled - report.left_out;
    let outcome = match report.differing.len() {
        0 if report.same_model => "the same bytes".to_owned(),
        0 => "the same values".to_owned(),
        n => format!("{n} DIFFER"),
    };
    text += &format!("rows     {compared} of {} rerun (seed {seed}): {outcome}\n", report.rows);
    if report.left_out > 0 {
        text += &format!(
            "         {} of the sample exceeded the time limit and were skipped\n",
            report.left_out
        );
    }

    for row in report.differing.iter().take(MAX_LISTED_MISMATCHES) {
        let Difference { line, column, found, expected, .. } = &row.difference;
        text += &format!(
            "\nline {line}, column {column}: expected `{expected}`, found `{found}`\n  {}\n",
            row.replay
        );
    }
    text + &prefixed("\n", &more_line(report.differing.len(), MAX_LISTED_MISMATCHES, "more"))
}
