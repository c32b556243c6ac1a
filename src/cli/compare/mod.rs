//! `folkmoot compare`: rule sets under the same dice.

mod export;
mod json;
mod words;

use super::conducting::{self, STOP};
use super::figures::once;
use super::line::Line;
use super::scenario::{self, Edit};
use super::variant::{self, Files, Variant};
use super::{EXIT_CODES, Failure, Output, brief, progress};
use crate::experiment::compare::{self as experiment, Contest};
use crate::metrics::{Columns, waits_by_kind};
use crate::scenario::MOST_RUNS;
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot new board_approval
  folkmoot compare partnership.toml board_approval.toml --replicates 200
  folkmoot compare partnership.toml \\
      --with 'week:decisions.operational.route.review.optimistic.window=\"7 days\"'
  folkmoot compare partnership.toml --with three:people.core.count=3 --with six:people.core.count=6
  folkmoot compare partnership.toml board_approval.toml \\
      --metrics harm_passed_share,delay_median_days --out output/comparison

All run replicate r with the same dice: the same ideas meet the same people. A difference is taken run
by run, second less first, with Student's 95 % interval (Newcombe's for yes or no), of shares in points
of percent. `dice` says how many times fewer runs that takes than independent runs would; about 1 where
bodies differ, often 10 and more inside one mechanism. `p` is two-sided (McNemar's for yes or no) and
adjusted by Holm over all metrics and pairs. `best` is the share of runs in which
each is best, ties shared. `runs` counts those in which both have a value; means are over these, also
power_imbalance, which `run` makes of all runs together. Every scenario gets the seed of the first.
An interval holds the long-run difference in about 95 of 100 comparisons; with 20 runs in 55 to 70 where
most values are alike and a few far off, as of capture_day. What no run has seen it does not know.

A proposal is the same under two rule sets if it is the same idea of the same source. Where its fate
changed, the first stage that ended otherwise is told, and two `folkmoot trace` lines tell the rest.

--assumptions tells instead which rule set to choose, as `folkmoot brief` does, and what the choice hangs on;
with --out it leaves assumptions.csv.

An interruption loses no run that is kept: with --out, the same line with --resume goes on.

With --out: contrasts.csv (a row per pair and metric), changes.csv (a row per kind of change) and
plots/contrasts_A_B.svg and .png. With --json one object:
  {seed, replicates, model_version, scenarios: [{label, scenario, command, runs_failed}],
   metrics: {id: {n, best: [share]}},
   pairs: [{a, b, metrics: {id: {n, a, b, difference, low, high, method, variance_ratio, p, p_holm}},
     warning, fates: {submitted_a, submitted_b, matched, changed, changes: [{from, to, n, harmful,
       parted_a, parted_b, example: {replicate, proposal, told_a, told_b, trace_a, trace_b}}]}}]}
or {error: {place, found, expected, hint}}.";

/// Compare rule sets under the same dice: paired differences, and the proposals whose fate changed
#[derive(clap::Args)]
#[command(after_help = format!("{EXAMPLES}\n\n{EXIT_CODES}"))]
pub struct Args {
    #[command(flatten)]
    files: Files,
    /// Number of runs of each [default: what the first scenario says]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=MOST_RUNS))]
    replicates: Option<u64>,
    /// Root of all randomness [default: what the first scenario says]
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Change all of them at a dotted path; may be given more than once
    #[arg(long = "set", value_name = "PATH=VALUE", value_parser = scenario::edit)]
    sets: Vec<Edit>,
    /// Ids of the metrics [default: all of a whole organisation, and the wait by kind of decision]
    #[arg(long, value_name = "ID,...", value_delimiter = ',')]
    metrics: Vec<String>,
    /// Tell which assumptions would turn the choice: each is halved and doubled for all rule sets
    #[arg(long, conflicts_with_all = ["metrics", "json", "resume", "force"])]
    assumptions: bool,
    /// Threads; they change no result [default: one per core]
    #[arg(long, value_name = "T")]
    threads: Option<std::num::NonZeroUsize>,
    /// A folder for tables and a picture
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Go on after an interruption
    #[arg(long, requires = "out", conflicts_with = "force")]
    resume: bool,
    /// Replace what is there
    #[arg(long, requires = "out")]
    force: bool,
    #[command(flatten)]
    plots: super::plots::PlotsArgs,
    /// Print one JSON object instead of words
    #[arg(long)]
    pub json: bool,
}

/// Everything that is told.
struct Report<'a> {
    variants: &'a [Variant],
    replicates: u64,
    verdict: experiment::Comparison,
}

/// Compares them.
///
/// # Errors
/// What is wrong with the request, a scenario, the folder or the machine.
pub fn run(args: &Args) -> Result<ExitCode, Failure> {
    let variants = variant::all(&args.files, &args.sets, args.seed)?;
    if args.assumptions {
        let trials = args.replicates.unwrap_or(u64::from(variants[0].scenario.replicates));
        return brief::assumptions(&variants, trials, args.threads, args.out.as_deref());
    }
    if let Some(folder) = &args.out {
        super::results::refuse_taken(
            folder,
            (crate::folder::CHECKPOINT, "comparison"),
            &export::TABLES,
            args.force,
            args.resume,
        )?;
    }
    let scenarios: Vec<_> = variants.iter().map(|variant| variant.scenario.clone()).collect();
    let metrics = metrics(args, &variants)?;
    let replicates = args.replicates.unwrap_or(u64::from(scenarios[0].replicates));
    let contest = Contest { scenarios: &scenarios, metrics: &metrics, replicates, threads: conducting::threads(args.threads) };
    let opened = args.out.as_ref().map(|folder| contest.checkpoint(folder, args.resume)).transpose()?;
    let (mut kept, before) = opened.map_or((None, Vec::new()), |(kept, before)| (Some(kept), before));
    conducting::begin();
    let mut n = before.len() as u64;
    let bar = progress::replicates(replicates, n);
    let verdict = experiment::compare(&contest, before, &STOP, &mut |round| {
        bar.inc(1);
        n += 1;
        kept.as_mut().map_or(Ok(()), |kept| kept.keep(round))
    });
    bar.finish_and_clear();
    let verdict = verdict?.ok_or_else(|| interrupted(args, n, replicates))?;
    let report = Report { variants: &variants, replicates, verdict };
    let command = command(args, &report);
    let output = Output::of(args.json, || words::of(&report), || json::of(&report));
    match &args.out {
        Some(folder) => export::attach(output, &report, &command).deliver(folder, folder)?,
        None => output.print()?,
    };
    kept.map_or(Ok(()), |kept| kept.remove())?;
    Ok(ExitCode::from(if report.verdict.failed.iter().any(|n| *n > 0) { 3 } else { 0 }))
}

/// An interruption, and what is left.
fn interrupted(args: &Args, n: u64, replicates: u64) -> Failure {
    if let Some(folder) = &args.out {
        return conducting::interrupted(n, &format!("{replicates} runs of each"), folder, &conducting::way_on(args.force));
    }
    let hint = "with `--out DIR` they are kept, and `--resume` goes on";
    Failure::interrupted(&format!("interrupted after {n} of {replicates} runs of each; nothing is kept\nhint: {hint}"))
}

/// The columns that all of them have.
fn metrics(args: &Args, variants: &[Variant]) -> Result<Vec<String>, Failure> {
    let columns: Vec<Columns> = variants.iter().map(|variant| Columns::of(&variant.scenario)).collect();
    if args.metrics.is_empty() {
        let waits = waits_by_kind(&Vec::from_iter(variants.iter().map(|variant| &variant.scenario)));
        let plain = columns[0].all().filter(|column| column.is_plain()).map(|column| column.id.clone());
        return Ok(plain.chain(waits.into_iter().map(|(_, id)| id)).collect());
    }
    for id in &args.metrics {
        for (variant, columns) in variants.iter().zip(&columns) {
            if !columns.all().any(|column| column.id == *id) {
                let expected = format!("a metric of `{}`", variant.label);
                return Err(Failure::wrong("--metrics", &format!("`{id}`"), &expected, "`folkmoot metrics` lists them"));
            }
        }
    }
    Ok(once(args.metrics.iter().cloned()))
}

/// The line that gives the same results, by bare file names.
fn command(args: &Args, report: &Report) -> String {
    let names = args.files.scenarios.iter().map(|path| path.file_name().unwrap_or_default().to_string_lossy());
    let line = Line::of("compare").words(names).option("--with", &args.files.with).sets(&args.sets);
    let line = line.list("--metrics", &args.metrics).option("--seed", [report.variants[0].scenario.seed]);
    line.option("--replicates", [report.replicates]).0
}
