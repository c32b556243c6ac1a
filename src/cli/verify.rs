//! `folkmoot verify`: checks that a result folder matches its scenario.

use super::progress::replay;
use super::run_options::{self, STOP};
use super::{Failure, Output, WRONG_REQUEST};
use crate::experiment::origin::Origin;
use crate::experiment::verify::{Difference, Files, Verification, VerifyRequest, verify};
use crate::runs::MODEL_VERSION;
use serde_json::{Value, json};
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
pub struct Args {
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

/// Differing rows that are told one by one.
const TOLD: usize = 5;

/// Checks it.
///
/// # Errors
/// When the folder holds no results, or the machine is at fault.
pub fn run(args: &Args) -> Result<ExitCode, Failure> {
    let origin = Origin::of(&args.folder)?;
    run_options::begin();
    let threads = run_options::threads(args.threads);
    let request = VerifyRequest { origin: &origin, sample: args.sample, seed: args.seed, threads };
    let verdict = verify(&request, &STOP)?.ok_or_else(run_options::gone)?;
    Output::of(args.json, || in_words(&origin, &verdict, args.seed), || as_json(&origin, &verdict)).print()?;
    Ok(match (verdict.files, verdict.differing.is_empty()) {
        (Files::Changed, _) => ExitCode::FAILURE,
        (_, true) => ExitCode::SUCCESS,
        (_, false) if origin.same_version() => ExitCode::FAILURE,
        (_, false) => ExitCode::from(WRONG_REQUEST),
    })
}

fn as_json(origin: &Origin, verdict: &Verification) -> Value {
    let Verification { files, rows, sampled, left_out, differing } = verdict;
    let files = match files {
        Files::Same => "same",
        Files::Changed => "changed",
        Files::Unfinished => "unfinished",
    };
    let one = |difference: &Difference| {
        let Difference { run_id, line, column, found, expected } = difference;
        let replay = replay(run_id, &origin.folder);
        json!({ "run_id": run_id, "line": line, "column": column, "found": found, "expected": expected, "replay": replay })
    };
    json!({
        "folder": origin.folder.display().to_string(),
        "name": origin.manifest.name,
        "status": origin.manifest.status.word(),
        "model_version": origin.manifest.model_version,
        "this_version": MODEL_VERSION,
        "commit": origin.manifest.commit,
        "same_model": origin.same_version(),
        "files": files,
        "rows": rows,
        "sampled": sampled,
        "left_out": left_out,
        "differing": differing.iter().map(one).collect::<Vec<_>>(),
    })
}

fn in_words(origin: &Origin, verdict: &Verification, seed: u64) -> String {
    let manifest = &origin.manifest;
    let mut text = format!("{}: `{}`, {}\n", origin.folder.display(), manifest.name, manifest.status.word());
    if !origin.same_version() {
        text += &format!("version  written by {}; this build has model version {MODEL_VERSION}\n", manifest.describe_model());
    }
    text += match verdict.files {
        Files::Same => "files    unchanged\n",
        Files::Changed => "files    CHANGED since they were written: they do not match the hash in manifest.json\n",
        Files::Unfinished => "files    incomplete: only rows can be checked\n",
    };
    if !origin.same_version() && !verdict.differing.is_empty() {
        let build = manifest.describe_build();
        return text
            + &format!(
                "rows     cannot be checked, because the two models give different values\n\nTo check the rows, use {build}.\n"
            );
    }
    let compared = verdict.sampled - verdict.left_out;
    let outcome = match verdict.differing.len() {
        0 if origin.same_version() => "the same bytes".to_owned(),
        0 => "the same values".to_owned(),
        n => format!("{n} DIFFER"),
    };
    text += &format!("rows     {compared} of {} rerun (seed {seed}): {outcome}\n", verdict.rows);
    if verdict.left_out > 0 {
        text += &format!("         {} of the sample exceeded the time limit and were skipped\n", verdict.left_out);
    }
    for Difference { run_id, line, column, found, expected } in verdict.differing.iter().take(TOLD) {
        text += &format!("\nline {line}, column {column}: expected `{expected}`, found `{found}`\n");
        text += &format!("  {}\n", replay(run_id, &origin.folder));
    }
    if verdict.differing.len() > TOLD {
        text += &format!("\nand {} more\n", verdict.differing.len() - TOLD);
    }
    text
}
