//! `folkmoot power`: computes voting power from weights and a quota, or from a scenario's routes.
//!
//! Start with `run` below, which picks one of two paths:
//!
//! - **Weights.** `input` reads the seats from `--weights` or `--table`, and `quota` parses
//!   `--quota`. They become a *sheet*: the seats of one body with their weights and power indices.
//!   `text` renders a sheet.
//! - **A scenario.** A `PowerReport` holds the power over each whole route, a sheet for each stage,
//!   and the power balance from simulated runs. `scenario_text` renders that report.
//!
//! On both paths, `export` makes the plots and tables of `--out`.
//!
//! This folder only reads input and lays out results. The indices are computed in
//! `folkmoot_base::power` and collected in `crate::report::power`. Weights and quotas are integers,
//! so that thresholds are exact; votes with too many digits are rounded, with a warning.

mod export;
mod input;
mod quota;
mod scenario_text;
mod text;

use crate::report::power::{sheet, stages};

use super::command_line::{Line, file_name};
use super::progress::with_batch_bar;
use super::run_options::{self, STOP};
use super::scenario::{self, EditOptions};
use super::{Failure, Output, messages};
use crate::report::power::PowerReport;
use folkmoot_analysis::compare::measure_power;
use folkmoot_analysis::power::{DisputeRunner, ReplicateCount, Rights};
use folkmoot_analysis::stress::Halt;
use folkmoot_engine::scenario::{Repeats, Scenario};
use folkmoot_sweep::execution::BESIDE;
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot power partnership.toml                power balance, then by route and by step
  folkmoot power --weights 5,4,3 --quota 8       8 or more votes win
  folkmoot power --weights France=4,Italy=4,Luxembourg=1 --quota '> 50%'
  folkmoot power --weights 5,4,3 --quota 8 --out power.svg
  printf 'name,weight\\nAda,5\\nBen,4\\nCy,3\\n' > shares.csv
  folkmoot power --table shares.csv --quota 2/3 --json
  folkmoot power partnership.toml --out power/   whole_way.csv, power.csv by step, plots

A quota is a number of votes (`8`) or a share of all votes (`60%`, `2/3`). Reaching it is enough.
With `>` in front (`'> 50%'`) it must be exceeded, so a tie fails.

Indices for each seat:
  swings         number of coalitions that win with the seat and lose without it
  absolute       swings / coalitions of the other seats: the Banzhaf (Penrose) measure
  Banzhaf        share of all swings (normalised)
  Shapley        Shapley-Shubik: share of all orderings of the seats in which the seat is pivotal
  prevent        Coleman: share of winning coalitions that would lose without the seat
  initiate       Coleman: share of losing coalitions that would win with the seat
  Deegan-Packel  share of minimal winning coalitions, each split equally among its members
  Holler         share of memberships in minimal winning coalitions (public good index)
  Johnston       share of coalitions that have a swing seat, each split equally among those seats
The last three are computed for up to 20 seats. Indices are exact if counting takes only seconds,
and otherwise sampled, with 95 % intervals; the output states which method was used.

For a scenario, the output starts with the power balance: what each side can stop or withdraw,
voting power, influence on direction, decisions swung and reserves short within the horizon, as
means over simulated runs.

In the two parts that follow, every member is assumed to vote for or against, with the weights at
the start of replicate 0. The first covers all steps together, for each kind and size of decision:
who can carry a request, who can stop it, how much power electing a body gives, and the
indices of each member and group. A group's Banzhaf and Shapley indices are the sums over its
members; for the other three indices the group votes as a bloc. Motions to dismiss or remove a
member are listed too, and so are the limits, wallets and reserve that bound what can be paid.

The second part covers each step separately. In a step that passes a request unless members
object, the coalitions are sets of objectors. Banzhaf and Shapley are then the same for carrying and
stopping; prevent and initiate refer to carrying; Deegan-Packel, Holler and Johnston refer to
stopping.

Where rules or members change, both parts are for day 0, with those who are there, and include who
can amend the rules. Then follows what each change alters. JSON has these tables under `changes`,
and CSV files gain the column `under`.

With --json: {quota, total, ..., seats: [{name, weight, banzhaf, ...}]}, or for a scenario
{scenario, seed, replicate, whole_way: [...], stages: [...], power_balance, replicates, rights}.
`rights` has what each side can stop or withdraw. An index is {value, low, high}. For a single body
it also has `exact`: a fraction, or null if it was sampled or a panel is drawn.";

/// Show who holds power: the balance between groups, and Banzhaf, Shapley-Shubik and other indices
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("set", |set| set.requires("scenario")), mut_arg("under", |under| under.requires("scenario")))]
#[command(mut_arg("honest", |honest| honest.requires("scenario")))]
pub(crate) struct Args {
    /// Scenario file; reports voting power for every kind of decision and every stage
    scenario: Option<PathBuf>,
    #[command(flatten)]
    sets: EditOptions,
    /// Votes of each seat, as whole numbers with optional names
    #[arg(long, value_name = "[NAME=]N,...", allow_hyphen_values = true, conflicts_with_all = ["scenario", "table"])]
    weights: Option<String>,
    /// A table of members (.csv, .xlsx or .ods) with their `tokens` or `weight`, or an export of
    /// holders
    #[arg(long, value_name = "FILE.csv", conflicts_with = "scenario")]
    table: Option<PathBuf>,
    /// The columns of `--table` to read: `tokens=Balance`, `name=Holder`; several for `name` are
    /// joined
    #[arg(long, value_name = "KEY=COLUMN,...", value_delimiter = ',', value_parser = input::parse_column, requires = "table")]
    columns: Vec<(String, String)>,
    /// A value that the rows of `--table` must have: `Status=Active`; repeat it for others
    #[arg(long, value_name = "COLUMN=VALUE", value_parser = input::parse_wanted, requires = "table")]
    only: Vec<(String, String)>,
    /// For several rows of one member in `--table`: `add` them up, or keep the `last`
    #[arg(long, value_name = "HOW", value_parser = input::parse_repeats, requires = "table")]
    repeats: Option<Repeats>,
    /// Names of the seats, in the order of `--weights`
    #[arg(long, value_name = "NAME,...", requires = "weights")]
    names: Option<String>,
    /// Votes needed to win, as a number or a share of all votes
    #[arg(long, value_name = "Q", allow_hyphen_values = true, conflicts_with = "scenario")]
    quota: Option<String>,
    /// File for a plot of weight against power (.svg or .png); for a scenario, a folder for tables
    /// and plots
    #[arg(long, value_name = "PATH")]
    out: Option<PathBuf>,
    /// Overwrite existing results
    #[arg(long)]
    force: bool,
    /// Random seed for sampled indices [default: 1, or the scenario's seed]
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Runs for the power balance; 0 leaves it out
    /// [default: from the scenario, fewer if it is large; 20 for disputes]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(..=BESIDE), requires = "scenario")]
    replicates: Option<u64>,
    /// Number of threads; results do not depend on it [default: one per core]
    #[arg(long, value_name = "T", requires = "scenario")]
    threads: Option<std::num::NonZeroUsize>,
    /// Print one JSON object instead of text
    #[arg(long)]
    pub json: bool,
}

/// The default seed when no scenario is given.
const DEFAULT_SEED: u64 = 1;

/// Computes and prints voting power.
///
/// # Errors
/// If the arguments or the input are invalid, or the results cannot be written.
pub(crate) fn run(args: &Args) -> Result<ExitCode, Failure> {
    match &args.scenario {
        Some(path) => run_on_scenario(args, path),
        None => run_on_weights(args),
    }
}

fn run_on_weights(args: &Args) -> Result<ExitCode, Failure> {
    let given = match (&args.weights, &args.table) {
        (Some(weights), _) => (
            input::parse_weights(weights, args.names.as_deref())?,
            quota::VoteUnit { parts: 1_u8.into(), places: 0 },
        ),
        (None, Some(file)) => input::read_table(file, &args.columns, &args.only, args.repeats)?,
        (None, None) => {
            let hint =
                "`folkmoot power --weights 5,4,3 --quota 8`, or `folkmoot power partnership.toml`";
            return Err(Failure::wrong(
                "the command line",
                "neither",
                "`--weights`, `--table` or a scenario",
                hint,
            ));
        }
    };

    let sheet =
        input::compute_sheet(given, args.quota.as_deref(), args.seed.unwrap_or(DEFAULT_SEED))?;
    let claim =
        args.out.as_ref().map(|path| export::check_plot_path(path, args.force)).transpose()?;

    Output::new(args.json, || text::render_sheet(&sheet, &[], &str::to_owned), || &sheet)
        .print()?;
    if let Some((path, claim)) = args.out.as_ref().zip(claim) {
        export::write_plot(&sheet, path, &claim, &reproducing_command(args))?;
        messages::say(&format!("plot: {}", path.display()));
    }
    Ok(ExitCode::SUCCESS)
}

fn run_on_scenario(args: &Args, path: &std::path::Path) -> Result<ExitCode, Failure> {
    let scenario = scenario::load(path, &scenario::with_seed(&args.sets, args.seed))?;
    let count = ReplicateCount::new(args.replicates, default_replicates(&scenario));
    let replicates = count.n;
    let threads = run_options::thread_count(args.threads);
    let runner = DisputeRunner { replicates: count, threads, stop: &STOP };
    let stage = || Rights::measure(&[&scenario], &runner);
    let rights = match with_batch_bar("Staging disputes", stage) {
        Ok(rights) => rights,
        Err(Halt::Interruption) => Rights::default(),
        Err(Halt::Fault(error)) => return Err(error.into()),
    };

    let measure = || measure_power(&scenario, replicates, threads, &STOP);
    let measured = (replicates > 0).then(|| with_batch_bar("Measuring power", measure));
    let (power_balance, n_failed) = match measured.transpose() {
        Ok(measured) => measured.unzip(),
        Err(Halt::Interruption) => (None, None),
        Err(Halt::Fault(error)) => return Err(error.into()),
    };
    let report = PowerReport { power_balance, replicates, rights, ..PowerReport::new(&scenario) };
    let output =
        Output::new(args.json, || scenario_text::render_report(&scenario, &report), || &report);
    if let Some(folder) = &args.out {
        export::attach_files(output, &report, folder, args.force, &reproducing_command(args))?
            .deliver(folder, folder)?;
    } else {
        output.print()?;
    }

    messages::warn_of_gaps(&report.rights.gaps());
    Ok(run_options::exit_code_after(n_failed.unwrap_or(0) + report.rights.n_failed()))
}

/// Returns the scenario's number of runs, or as many as take some seconds.
fn default_replicates(scenario: &Scenario) -> u64 {
    const MAX_MEMBER_DAYS: u64 = 200_000_000;
    let member_days = scenario.demand.parties.max(10).saturating_mul(scenario.horizon.0.into());
    u64::from(scenario.replicates).min(MAX_MEMBER_DAYS / member_days.max(1))
}

/// Returns the command that reproduces the result, without `--out`.
fn reproducing_command(args: &Args) -> String {
    let line = Line::new("power").words(args.scenario.as_deref().map(file_name)).sets(&args.sets);
    let line = line
        .option("--table", args.table.as_deref().map(file_name))
        .option("--weights", &args.weights);
    let line = line.option(
        "--columns",
        args.columns.iter().map(|(known, heading)| format!("{known}={heading}")),
    );
    let repeats = args.repeats.map(|repeats| match repeats {
        Repeats::Add => "add",
        Repeats::Last => "last",
    });
    let only = args.only.iter().map(|(heading, value)| format!("{heading}={value}"));
    let line = line.option("--only", only).option("--repeats", repeats);
    line.option("--names", &args.names).option("--quota", &args.quota).option("--seed", args.seed).0
}
