//! `folkmoot compare`: compares rule sets with common random numbers.

mod export;
mod robustness;
mod screen;
mod tactics;
mod text;

use super::arguments::shared_habits::SharedHabits;
use super::command_line::{Line, file_name};
use super::scenario::EditOptions;
use super::terminal::comparison_bar::ComparisonBar;
use super::variant::{self, Files};
use super::{EXIT_CODES, Failure, Output, messages, result_folders, run_options};
use crate::report::json::merge;
use crate::report::{CompareReport, compared_metrics, form_of_rules};
use folkmoot_analysis::compare::comparison::{CompareRequest, PairedReplicate};
use folkmoot_analysis::compare::passes::{CheckDepth, Comparisons, Passes};
use folkmoot_analysis::compare::view::finding_metrics;
use folkmoot_analysis::stress::Halt;
use folkmoot_analysis::stress::tactics::sincere;
use folkmoot_engine::scenario::MOST_RUNS;
use folkmoot_explain::authority::AuthorityTable;
use folkmoot_runs::folder::{CHECKPOINT, Checkpoint};
use serde_json::json;
use std::io::IsTerminal;
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot new funder_approval
  folkmoot compare funder_approval.toml partnership.toml --honest
  folkmoot compare partnership.toml \\
      --with 'week:decisions.operational.route.review.optimistic.window=\"7 days\"'
  folkmoot compare partnership.toml --with three:people.core.count=3 --with six:people.core.count=6
  folkmoot compare partnership.toml funder_approval.toml \\
      --metrics harm_passed_share,delay_median_days --out output/comparison

The screen answers a fixed series of questions. Waits and rejections are those of the requests whose
rules change; in JSON, their ids begin with `scope_`.
--all adds the votes that each step needs, every finding, every metric with its interval, and the
requests that ended differently; so does --metrics, for the metrics that it names. These tables
include the attack, and so do the CSV files of metrics.

Most inputs are assumed, so every difference is run again under 160 sets of assumptions,
whose ranges `folkmoot explain --defaults` prints. Is it reliable? The first answer that applies:
  no                         each rule set is ahead somewhere: as stated, or in a tenth of the sets
                             without the simulation noise (`depends`)
  could be chance            as stated, it is above its threshold but not significant
  too small to matter        as stated, it is below its threshold (`too_small`): 5 points for a
                             share and otherwise 5 %, unless `folkmoot brief --help` gives another;
                             or it is gone once the requests under way at the end are through
                             (`is_end_effect`)
  yes                        the same rule set leads by the threshold in nine sets of ten, net of
                             reversals (`holds`)
  not under all assumptions  otherwise (`may_vanish`)
With --all, --metrics, --json or --out, up to three findings get a tipping point: the value of one
assumption at which it is gone. --no-verdicts skips this check, and so do fewer than 100 replicates.

All rule sets use common random numbers and the seed of the first scenario, so in each run the same
members face the same requests. They also use its unit of value. The columns are:
  difference  mean of second minus first, run by run, with Student's 95 % interval (Newcombe's for
              yes/no metrics); differences of shares are in percentage points
  runs        runs in which both rule sets have a value. Means are over these runs, also for
              power_imbalance, which `folkmoot run` computes from all runs pooled
  pairing     how many times more runs independent sampling would need for the same precision: about
              1 if the bodies differ, often 10 or more for a change within one mechanism
  p           two-sided p value (McNemar's for yes/no metrics), Holm-adjusted over all metrics and
              pairs; a difference is significant if p is at most 0.05. A finding is adjusted over
              the findings on its pair alone, so it can count where p is a little larger
  best        share of runs in which each rule set is best; ties are split. `no verdict` if the lead
              comes from doing less, running out of money or missing quorums

An interval covers the true difference in about 95 % of comparisons. For a metric with rare
outliers, such as capture_day, coverage with 20 runs is only 55 to 70 %. No interval accounts for
events that occurred in none of the runs.

Requests are matched across rule sets by source and number. Where the outcome changed, the
output shows the first step that ended differently, and two `folkmoot trace` commands for details.

--tactics searches each rule set for what groups can gain by acting as blocs. A leading finding then
survives, is gone or is reversed under each side's best tactic and its reply. New differences
are named. Differences in theft are not checked.

With --out, finished runs survive an interruption: repeat the command with --resume to continue.

With --out: contrasts.csv (a row per pair and metric), changes.csv (a row per kind of change),
authority.csv, say.csv, and plots/contrasts_A_B, plots/verdicts_A_B, plots/power and, for three or
more rule sets, plots/front as SVG and PNG.
With --json one object:
  {seed, replicates, model_version, value_unit, authority, habits,
   robustness: {n_assumptions, n_sets, warning, n_against_facts},
   scenarios: [{label, scenario, command, runs_failed, power_balance}],
   metrics: {id: {n, best: [share]}},
   pairs: [{a, b, metrics: {id: {n, a, b, difference, low, high, method, variance_ratio, p, p_holm,
     no_credit, robustness: {verdict, kept, reversed, low, high, n, is_end_effect,
       depends_on: [{question, paths, stated, range, correlation, is_searched, tipping_point,
         text}]}}},
     findings: [{id, metric, label, a, b, levels, remark, attack}], who_gains,
     find_out_first: {question, paths, findings},
     warning, fates: {submitted_a, submitted_b, matched, changed, changes: [{from, to, n, harmful,
       parted_a, parted_b, example: {replicate, proposal, told_a, told_b, trace_a, trace_b}}]}}],
   rights: {sides, voting_power}, form: {columns, sections}}
with --tactics also tactics: {scenarios, pairs: [{a, b, findings: [{id, a, b, verdict}]}]},
or {error: {place, found, expected, hint}}.";

/// Compare rule sets: what changes, who holds power, and how much gets done
#[derive(clap::Args)]
#[command(after_help = format!("{EXAMPLES}\n\n{EXIT_CODES}"))]
#[command(mut_arg("set", |set| set.help("Override the value at a dotted path in all scenarios; may be repeated")))]
pub(crate) struct Args {
    #[command(flatten)]
    files: Files,
    /// Number of runs per rule set [default: from the first scenario; 20 for disputes]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=MOST_RUNS))]
    replicates: Option<u64>,
    /// Random seed [default: from the first scenario]
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    #[command(flatten)]
    sets: EditOptions,
    /// Metrics to compare
    /// [default: all organisation-wide metrics, the wait by kind of decision, and voting power and
    /// benefit by group]
    #[arg(long, value_name = "ID,...", value_delimiter = ',')]
    metrics: Vec<String>,
    /// Add every metric with its interval, and the requests that ended differently
    #[arg(long)]
    all: bool,
    /// Do not check the differences under other plausible assumptions
    #[arg(long, visible_alias = "quick")]
    no_verdicts: bool,
    /// Repeat the leading findings under each rule set's best tactic, as `stress --goal tactics`
    /// finds it
    #[arg(long)]
    tactics: bool,
    /// Number of threads; results do not depend on it [default: one per core]
    #[arg(long, value_name = "T")]
    threads: Option<std::num::NonZeroUsize>,
    /// Folder for tables and plots
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Continue after an interruption
    #[arg(long, requires = "out", conflicts_with = "force")]
    resume: bool,
    /// Replace the results in the folder
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    plots: super::plot_option::PlotsArgs,
    /// Print one JSON object instead of text
    #[arg(long)]
    pub json: bool,
}

/// Compares the rule sets.
///
/// # Errors
/// What is wrong with the request, a scenario, the folder or the machine.
pub(crate) fn run(args: &Args) -> Result<ExitCode, Failure> {
    let mut variants = variant::load_all(&args.files, &args.sets, args.seed)?;
    let replicates = args.replicates.unwrap_or(u64::from(variants[0].scenario.replicates));
    let mut habits = SharedHabits::apply(&mut variants, replicates, args.threads)?;
    variant::check_ranges(&variants)?;
    if args.metrics.is_empty() {
        AuthorityTable::set_scope(variants.iter_mut().map(|it| &mut it.scenario).collect());
    }
    for variant in variants.iter().filter(|_| args.tactics) {
        sincere(&variant.scenario)?;
    }
    if let Some(folder) = &args.out {
        result_folders::ensure_unused(
            folder,
            CHECKPOINT,
            "comparison",
            &export::TABLES,
            args.force,
            args.resume,
        )?;
    }
    let scenarios: Vec<_> = variants.iter().map(|variant| variant.scenario.clone()).collect();
    let metrics = compared_metrics(&variants, &args.metrics)?;
    let contest = CompareRequest {
        scenarios: &scenarios,
        metrics: &metrics,
        replicates,
        threads: run_options::thread_count(args.threads),
    };
    let opened =
        args.out.as_ref().map(|folder| contest.checkpoint(folder, args.resume)).transpose()?;
    let (mut kept, before) =
        opened.map_or((None, Vec::new()), |(kept, before)| (Some(kept), before));
    run_options::install_handlers();

    let has_chosen_metrics = !args.metrics.is_empty();
    let all = args.all || has_chosen_metrics;

    // Whoever waits at a terminal can read the rules meanwhile.
    let form = form_of_rules(&variants);
    let has_rules = !args.json && std::io::stdout().is_terminal();
    if has_rules {
        messages::print(&screen::render_rules(&form, args.all))?;
    }

    let (outcome, n) = run_passes(args, &contest, kept.as_mut(), before);
    let failure = |halt: Halt| match halt {
        Halt::Fault(error) => error.into(),
        Halt::Interruption => interruption_failure(args, n, replicates),
    };
    let Comparisons { stated, honest } = outcome.map_err(failure)?;
    let report = CompareReport {
        variants: &variants,
        replicates,
        has_given_replicates: args.replicates.is_some(),
        comparison: stated,
        has_chosen_metrics,
        honest,
    };
    habits.align_with(&scenarios[0], &report.rule_sets().authority());
    let mut form = form.with_results(&report.rule_sets(), &report.comparison.rights);
    form.set_records(&habits.describe(args.all));

    let command = reproducing_command(args, &report);
    let tactics = args.tactics.then(|| tactics::Check::run(&contest, &report));
    let tactics = tactics.transpose().map_err(failure)?;

    let text = || {
        let tactics = tactics.iter().map(|check| check.render(&report));
        let details = all.then(|| text::render(&report));
        [screen::render(&report, &form, has_rules, all)]
            .into_iter()
            .chain(tactics)
            .chain(details)
            .collect::<String>()
    };
    let object = || {
        let object = merge(report.to_json(&form), json!({ "habits": habits }));
        match &tactics {
            Some(check) => merge(object, json!({ "tactics": check.to_json(&report) })),
            None => object,
        }
    };
    let output = Output::new(args.json, text, object);
    match &args.out {
        Some(folder) => {
            export::attach_files(output, &report, &form, &command).deliver(folder, folder)?;
        }
        None => output.print()?,
    }
    kept.map_or(Ok(()), |kept| kept.remove())?;

    // The screen has these warnings below its figures.
    if args.json {
        messages::warn_of_gaps(&report.comparison.gaps());
    }
    Ok(ExitCode::from(if report.comparisons().any(|it| it.n_failed() > 0) { 3 } else { 0 }))
}

/// Makes all runs behind a progress bar. Returns their outcome, and the number of finished
/// replicates of the rule sets as stated. `saved` has the runs from before an interruption.
fn run_passes(
    args: &Args,
    request: &CompareRequest,
    checkpoint: Option<&mut Checkpoint<PairedReplicate>>,
    saved: Vec<PairedReplicate>,
) -> (Result<Comparisons, Halt>, u64) {
    let has_chosen_metrics = !args.metrics.is_empty();
    let depth = if args.no_verdicts || request.replicates < robustness::MIN_REPLICATES {
        CheckDepth::Unchecked
    } else if args.all || has_chosen_metrics || args.json || args.out.is_some() {
        CheckDepth::TippingPoints
    } else {
        CheckDepth::Verdicts
    };

    let bar = ComparisonBar::new(request.replicates, depth != CheckDepth::Unchecked);
    let scenarios: Vec<_> = request.scenarios.iter().collect();
    let mut passes = Passes {
        request,
        honest_metrics: &finding_metrics(&scenarios),
        has_given_replicates: args.replicates.is_some(),
        has_chosen_metrics,
        depth,
        checkpoint,
        stop: &run_options::STOP,
        seen: &|progress| bar.show(progress),
        n_done: 0,
    };
    (passes.run(saved), passes.n_done)
}

/// Returns the failure for a comparison that was interrupted after `n` replicates, which says
/// whether they are kept.
fn interruption_failure(args: &Args, n: u64, replicates: u64) -> Failure {
    if let Some(folder) = &args.out {
        return run_options::interrupted(
            n,
            &format!("{replicates} runs of each"),
            folder,
            &run_options::resume_hint(args.force),
        );
    }
    let hint = "with `--out DIR` finished runs are kept, and `--resume` continues from them";
    Failure::interrupted(&format!(
        "interrupted after {n} of {replicates} runs of each; nothing is kept\nhint: {hint}"
    ))
}

/// Returns the command that reproduces the comparison, with bare file names.
fn reproducing_command(args: &Args, report: &CompareReport) -> String {
    let names = args.files.scenarios.iter().map(|path| file_name(path));
    let line =
        Line::new("compare").words(names).option("--with", &args.files.with).sets(&args.sets);
    let line =
        line.list("--metrics", &args.metrics).option("--seed", [report.variants[0].scenario.seed]);
    line.flag("--no-verdicts", args.no_verdicts)
        .flag("--tactics", args.tactics)
        .option("--replicates", args.replicates)
        .0
}
