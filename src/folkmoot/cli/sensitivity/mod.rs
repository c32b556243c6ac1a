//! `folkmoot sensitivity`: which inputs the outcomes depend on.

mod chart;
mod folder;
mod front;
mod one_at_a_time;
mod rule_changes_text;
mod text;
mod tornado_chart;
mod tornado_text;

pub(crate) use folder::analyse_sweep;

use super::Failure;
use super::scenario::EditOptions;
use folkmoot_engine::scenario::MOST_RUNS;
use folkmoot_runs::plan::is_experiment;
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new morris_partnership                               an experiment and partnership.toml
  folkmoot sensitivity partnership.toml --rules                 which rule to change first
  folkmoot sensitivity morris_partnership.toml --replicates 4   sweep, then analyse
  folkmoot sensitivity output/morris_partnership                analyse a finished sweep
  folkmoot sensitivity output/morris_partnership --metrics drained_share,exits
  folkmoot sensitivity partnership.toml                         which default values matter
  folkmoot sensitivity partnership.toml --all-parameters --replicates 10   and those in the file
  folkmoot sensitivity partnership.toml --rules --metrics drained_share   to reduce theft
  folkmoot sensitivity partnership.toml --rules --front --keep decisions.operational.route.core

With --rules, only rules are changed, one at a time: windows, quorums, majorities, objections
needed, limits, meetings, who may propose, voting weights, judges of objections, steps and financial
controls. The first metric is the goal [default: decision_quality, which is right decisions minus
wrong ones, weighted by the size of the request]. No change is recommended that lets fewer people
pay themselves, or take more, by the rules of the first day (`n_laxer`). Nor is one that raises the
share of undecided requests by over one point (`n_stalling`).
The six most promising changes are measured again on five times as many new runs. The results go to
sensitivity.csv in output/SCENARIO-rules (measure: final, screening; input and at: in the format of
--set). With --json:
{scenario, seed, replicates, model_version, text, metrics: [id], n_stalling, n_laxer, runs_failed,
  finalists and screening: [{change: {words, edits},
  effects: [{n, before, after, interval, is_gain}]}]}.

With --front too, up to 300 changes and their combinations are searched for the rule sets that no
other beats in the top member's formal power, value delivered, the wait (all with nobody dishonest)
and, under attack, money lost. The loss is the largest under the scenario's plan and under
weekly requests at each cost limit. At most eight finalists are measured on 200 new runs, and get a
verdict on each goal as in `folkmoot compare`. A rule set is marked \"not confirmed\" if none of its
gains holds under other assumptions. The results go to sensitivity.csv (measure: final) and
plots/front in output/SCENARIO-front. With --json:
{scenario, seed, replicates, model_version, n_screened, n_stalling, n_laxer, runs_failed,
  robustness, is_present_on_front,
  present and front: [{change: {words, edits}, is_confirmed, worst_attack,
  long_wait_days, largest_veto_share, goals: {id: {value, difference, low, high, robustness}}}]}.

For a scenario, every parameter left at its default (`folkmoot check --resolved` shows them) is
halved and doubled, or moved as far as the scenario allows, one at a time and with common random
numbers. A few have a plausible range of their own and go to its ends instead, such as
`leverage.accommodation` to 20 % and 80 %. The scenario's `[ranges]` are ignored. This tornado
analysis goes to output/SCENARIO-assumptions as sensitivity.csv (the columns below; measure: half
for the lower value, double for the higher; estimate: the paired difference; at: the value used) and
plots/tornado.svg and .png. To find interactions between parameters, use a Morris screening.

For a sweep, the method depends on the design.
  { morris = { walks = 20 } }   elementary effects: mu* is the mean absolute change in the metric
      over the input's whole range; mu is the mean signed change; sigma is the standard deviation of
      the effects, which indicates non-linearity or interaction with other inputs. An input is
      significant if mu* exceeds `threshold`, or if the interval of mu excludes 0, which happens by
      chance to about 1 in 20 inputs without influence
  { saltelli = { samples = 256 } }   Sobol' indices: the share of the metric's variance due to the
      input, with its interactions (total order) and alone (first order). Estimates are not clipped:
      a value below 0 means that there are too few samples
  any other   PAWN: the distance, from 0 to 1, between the metric's distribution in a slice of the
      input and its overall distribution; for numeric inputs also the partial rank correlation,
      controlling for the other inputs. Inputs that are at least 90 % explained by others vary
      together: their effects cannot be separated, and each one's rank correlation is that of the
      whole group
`threshold` is the threshold of significance, which no input without an effect exceeds in 95 % of
studies. It grows with an input's own effect, so it does not measure the noise. It is estimated
from differences between replicates with common random numbers, or by permuting outcomes among
points. If one table has a Morris or Saltelli design and the other has several settings, each
setting is analysed separately. In these designs, an axis bounded by another axis is measured by its
relative position between its bounds.

The result folder gets plots/sensitivity.svg and .png, and sensitivity.csv with the columns
  metric, input (path; empty for simulation noise), measure, estimate, low, high (95 %), method,
      n, at
  measure: mu_star, mu, sigma | total_order, first_order | pawn, prcc (prcc_together for inputs
      that vary together), prcc_floor | floor (`threshold`),
      dice_share (share of the variance of single runs due to simulation noise), noise_share (share
      of the variance between points due to simulation noise, which more replicates would reduce)
  method: bootstrap (quantiles of 1000 resamples of walks, samples or points, widened if there are
      few), bootstrap_sd (1.96 bootstrap standard deviations), pairs (replicates with common random
      numbers), shuffles (1000 permutations), moments (sums of squares, without an interval)
  low to high contains the true value in about 95 % of studies. Coverage is lower for sigma from 20
  walks (75 to 90 %) and for a first-order index (80 % if it is near zero, 50 % if the metric
  changes abruptly). For an input with little effect, noise biases pawn upwards and its interval
  rarely contains the true value: compare it with `threshold` instead
  n counts walks, samples or points with a value; at is the setting of the other table
Repeating the analysis replaces these files; extending the sweep deletes them.

With --json one object: {design, command, seed, model_version, runs, runs_failed,
  left_out: [{metric, why}], answers: [{metric, at, text, ranking: [path], told: [path],
  together: [[path]], runs, runs_with_value, warnings: [text],
  estimates: [{input, measure, estimate, low, high, method, n}]}]}
for a scenario {scenario, seed, replicates, model_version, runs_failed, idle: [path], fixed: [path],
  answers: [{metric, as_it_is, text, inputs: [{input, value, set, told, ends: [{measure, at, n,
  estimate, low, high, p_holm}]}]}]}; or {error: {place, found, expected, hint}}.

Exit codes: 0 success, 1 failure, 2 invalid input,
3 some runs failed and the rest are complete, 130 interrupted (repeat the command to continue).";

/// Search for better rules (--rules), or estimate which inputs each metric depends on
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// A result folder of a sweep, an experiment, or a scenario
    #[arg(value_name = "DIR|EXPERIMENT|SCENARIO")]
    target: PathBuf,
    /// Metric ids, comma-separated or repeated [default: those that the experiment reports]
    #[arg(long, value_name = "ID,...", value_delimiter = ',')]
    metrics: Vec<String>,
    /// Replicates of each design point [default: from the experiment; 20 for a scenario; 16
    /// with --front]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=MOST_RUNS))]
    replicates: Option<u64>,
    /// Random seed [default: from the file]
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Number of threads; does not affect results [default: one per core]
    #[arg(long, value_name = "T")]
    threads: Option<std::num::NonZeroUsize>,
    /// Result folder [default: output/EXPERIMENT or output/SCENARIO-assumptions]
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Replace the results in the folder; the sweep of an experiment is run again
    #[arg(long)]
    force: bool,
    /// Also vary the parameters that the scenario sets explicitly
    #[arg(long)]
    all_parameters: bool,
    /// Change only the rules of a scenario, and report which to change first
    #[arg(long, conflicts_with = "all_parameters")]
    rules: bool,
    /// Search for the rule sets that no other beats in power balance, throughput and loss
    #[arg(long, requires = "rules", conflicts_with = "metrics")]
    front: bool,
    /// A rule that the search must not change, with all below its path; may be repeated
    #[arg(long, value_name = "PATH", requires = "front")]
    keep: Vec<String>,
    #[command(flatten)]
    sets: EditOptions,
    #[command(flatten)]
    plots: super::plot_option::PlotsArgs,
    /// Print one JSON object instead of text
    #[arg(long)]
    pub json: bool,
}

/// Runs the analysis that fits the target.
///
/// # Errors
/// What is wrong with the request, the folder, the experiment or the machine.
pub(crate) fn run(args: &Args) -> Result<ExitCode, Failure> {
    let replicates = args.replicates.is_some();
    let seed = args.seed.is_some();
    let out = args.out.is_some();

    let reject = |what: &str, given: &[(&str, bool)], hint: &str| {
        let Some((option, _)) = given.iter().find(|(_, given)| *given) else { return Ok(()) };
        Err(Failure::wrong(
            "the command line",
            &format!("`{option}` and {what}"),
            &format!("{what} without this option"),
            hint,
        ))
    };
    let of_scenario = [
        ("--all-parameters", args.all_parameters),
        ("--rules", args.rules),
        (args.sets.first_flag(), !args.sets.is_empty()),
    ];

    if args.target.is_dir() {
        let hint = "omit the option: it does not apply to results that already exist";
        reject("a folder", &of_scenario, hint)?;
        reject(
            "a folder",
            &[("--replicates", replicates), ("--seed", seed), ("--out", out)],
            hint,
        )?;
        return folder::run_on_folder(args, &args.target);
    }

    if is_experiment(&args.target) {
        let hint = "`--all-parameters`, `--rules` and `--set` apply only to a scenario; write `set` in the experiment, as in `set = { adversary = \"none\", captured = \"none\" }`";
        reject("an experiment", &of_scenario, hint)?;
        return folder::run_on_experiment(args);
    }

    if args.front {
        front::run(args)
    } else if args.rules {
        one_at_a_time::run_rule_changes(args)
    } else {
        one_at_a_time::run_tornado(args)
    }
}
