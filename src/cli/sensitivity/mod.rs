//! `folkmoot sensitivity`: what outcomes depend on.

mod folder;
mod json;
mod picture;
mod rules;
mod tornado;
mod words;

pub use folder::told;

use super::Failure;
use super::scenario::{self, Edit};
use crate::plan::is_experiment;
use crate::scenario::MOST_RUNS;
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new morris_partnership                               an experiment and partnership.toml
  folkmoot sensitivity morris_partnership.toml --replicates 4   sweep, then analyse
  folkmoot sensitivity output/morris_partnership                analyse a finished sweep
  folkmoot sensitivity output/morris_partnership --metric drained_share --metric exits
  folkmoot sensitivity partnership.toml                         which default values matter
  folkmoot sensitivity partnership.toml --all --replicates 10   and which values in the file
  folkmoot sensitivity partnership.toml --rules                 which rule to change first
  folkmoot sensitivity partnership.toml --rules --metric drained_share   to reduce theft

With --rules only rules change, one at a time: windows, quorums, majorities, seats that must object,
limits, meetings, who may ask. The first --metric is the goal [default: decision_quality]. The six
changes that seem best are measured on five times as many other runs. output/SCENARIO-rules gets
sensitivity.csv (measure: final, screening; input and at: as --set takes them). With --json:
{scenario, seed, replicates, model_version, text, metrics: [id], n_stalling, runs_failed, finalists
  and screening: [{change: {words, edits}, effects: [{n, before, after, interval, is_gain}]}]}.

Of a scenario, every number that the author left to a default (`folkmoot check --resolved` shows them)
is halved and doubled, or moved as far towards it as the scenario allows, each alone and under the
same dice: a tornado, which goes into output/SCENARIO-assumptions as sensitivity.csv (the columns
below; measure: half, double; estimate: the paired difference; at: the number that stood there) and
plots/tornado.svg and .png. That two numbers matter only together is seen by a Morris screening.

Of a sweep, what is done follows from the design of the rows.
  { morris = { walks = 20 } }   elementary effects: mu* is how far the metric moves, on average and
      either way, while the input goes through its whole range; mu the same with its sign; sigma how
      much that differs from place to place: the input bends, or depends on others
  { saltelli = { samples = 256 } }   Sobol' indices: the share of the metric's variance that the
      input makes with all others (total order) and alone (first order). Never clipped: below 0 says
      that there are too few samples
  any other   PAWN: how far the metric's distribution in a slice of the input lies from that
      everywhere, 0 to 1; and the partial rank correlation, the other inputs held, of inputs in numbers.
      Inputs of which others say all but a tenth move together: nobody can tell them apart, and the
      rank correlation of each, the others of its group not held, is that of all
`chance` is what no input without influence goes beyond, in 19 of 20 studies: from differences of
replicates under the same dice, or from outcomes dealt out to points at random. Where one table has
walks or samples and the other several settings, each of these has an answer of its own. An axis whose
bound is another axis counts, in walks and samples, by its place between its bounds.

The folder gets plots/sensitivity.svg and .png, and sensitivity.csv with the columns
  metric, input (path; empty for the dice), measure, estimate, low, high (95 %), method, n, at
  measure: mu_star, mu, sigma | total_order, first_order | pawn, prcc (prcc_together of inputs that
      move together), prcc_floor | floor (`chance`),
      dice_share (of the variance of single runs that dice make), noise_share (of the variance
      between points that dice have left there and more replicates would take away)
  method: bootstrap (quantiles of 1000 resamples of walks, samples or points, further out where these
      are few), bootstrap_sd (1.96 of their standard deviations), pairs (replicates under the same
      dice), shuffles (1000 orders), moments (sums of squares, without an interval)
  low to high holds the long-run value in about 95 of 100 studies; that of sigma, from
  20 walks, in 75 to 90; that of a first order in 80 where it is next to nothing, and in 50 where
  the metric falls off a cliff; that of pawn hardly ever where an input matters little, for chance
  raises it: there only `chance` counts
  n counts walks, samples or points with a value; at is the setting of the other table
Asking again replaces them; extending the sweep takes them away.

With --json one object: {design, command, seed, model_version, runs, runs_failed,
  left_out: [{metric, why}], answers: [{metric, at, text, ranking: [path], told: [path],
  together: [[path]], runs, runs_with_value, warnings: [text],
  estimates: [{input, measure, estimate, low, high, method, n}]}]}
of a scenario {scenario, seed, replicates, model_version, runs_failed, idle: [path], fixed: [path],
  answers: [{metric, as_it_is, text, inputs: [{input, value, set, told, ends: [{measure, at, n,
  estimate, low, high, p_holm}]}]}]}; or {error: {place, found, expected, hint}}.

Exit codes: 0 all went well, 1 it failed, 2 the request was wrong,
3 some runs failed and the rest are complete, 130 interrupted (the same line goes on).";

/// Tell which inputs the outcomes depend on, and how surely
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// A result folder of a sweep, an experiment, or a scenario
    #[arg(value_name = "DIR|EXPERIMENT|SCENARIO")]
    target: PathBuf,
    /// Ids of the metrics, with commas or again [default: what the experiment reports]
    #[arg(long = "metric", value_name = "ID", value_delimiter = ',')]
    metrics: Vec<String>,
    /// Replicates of each point [default: what the experiment says; of a scenario 20]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=MOST_RUNS))]
    replicates: Option<u64>,
    /// Root of all randomness [default: what the file says]
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Threads; they change no result [default: one per core]
    #[arg(long, value_name = "T")]
    threads: Option<std::num::NonZeroUsize>,
    /// Result folder [default: output/ and the name of the experiment, or SCENARIO-assumptions]
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Sweep anew and replace the results in the folder
    #[arg(long)]
    force: bool,
    /// Vary the numbers of a scenario that its author set, too
    #[arg(long)]
    all: bool,
    /// Change only the rules of a scenario, and tell which to change first
    #[arg(long, conflicts_with = "all")]
    rules: bool,
    /// Change the scenario at a dotted path first; may be given more than once
    #[arg(long = "set", value_name = "PATH=VALUE", value_parser = scenario::edit)]
    sets: Vec<Edit>,
    #[command(flatten)]
    plots: super::plots::PlotsArgs,
    /// Print one JSON object instead of words
    #[arg(long)]
    pub json: bool,
}

/// Does what the arguments say.
///
/// # Errors
/// What is wrong with the request, the folder, the experiment or the machine.
pub fn run(args: &Args) -> Result<ExitCode, Failure> {
    let (replicates, seed, out, force) = (args.replicates.is_some(), args.seed.is_some(), args.out.is_some(), args.force);
    let only = |what: &str, given: &[(&str, bool)], hint: &str| match given.iter().find(|(_, given)| *given) {
        Some((option, _)) => {
            Err(Failure::wrong("the command line", &format!("`{option}` and {what}"), &format!("{what} as it is"), hint))
        }
        None => Ok(()),
    };
    let of_scenario = [("--all", args.all), ("--rules", args.rules), ("--set", !args.sets.is_empty())];
    if args.target.is_dir() {
        let hint = "leave it out; of an experiment, which is then swept, and of a scenario it would mean something";
        only("a folder", &of_scenario, hint)?;
        only("a folder", &[("--replicates", replicates), ("--seed", seed), ("--out", out), ("--force", force)], hint)?;
        return folder::of_folder(args, &args.target);
    }
    if is_experiment(&args.target) {
        only("an experiment", &of_scenario, "say it in the experiment or its scenario")?;
        return folder::of_experiment(args);
    }
    only("a scenario", &[("--force", force)], "leave it out; table and picture are replaced anyway")?;
    if args.rules { rules::of_rules(args) } else { tornado::of_scenario(args) }
}
