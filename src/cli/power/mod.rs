//! `folkmoot power`: who could turn a decision, read off weights and quota, or off the routes of a scenario.

mod export;
mod input;
mod json;
mod quota;
pub mod sheet;
pub mod stages;
mod ways;
mod whole;
mod words;

use super::line::Line;
use super::scenario::{self, Edit};
use super::{Failure, Output, talk};
use crate::power::BigUint;
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot power --weights 5,4,3 --quota 8       8 votes or more carry
  folkmoot power --weights France=4,Italy=4,Luxembourg=1 --quota '> 50%'
  folkmoot power --weights 5,4,3 --quota 8 --out power.svg
  printf 'name,weight\\nAda,5\\nBen,4\\nCy,3\\n' > shares.csv
  folkmoot power --file shares.csv --quota 2/3 --json
  folkmoot new partnership
  folkmoot power partnership.toml                across all stages of a decision, then by stage
  folkmoot power partnership.toml --out power/   whole_way.csv, power.csv by stage, plots

A quota is a number of votes (`8`) or a share of all of them (`60%`, `2/3`). Meeting it is enough;
behind `>` it must be exceeded, and a tie fails (`'> 50%'`).

Indices, by seat:
  swings         coalitions that win with the seat and lose without it
  absolute       swings / coalitions of the others: the Banzhaf (Penrose) measure
  Banzhaf        share of all swings (normalised)
  Shapley        Shapley-Shubik: share of all orders of joining in which the seat turns the decision
  prevent        Coleman: share of winning coalitions that the seat can break
  initiate       Coleman: share of losing coalitions that the seat can make win
  Deegan-Packel  share of minimal winning coalitions, split equally in each
  Holler         share of memberships in minimal winning coalitions (public good index)
  Johnston       share of coalitions that can be broken, split among those who can
The last three up to 20 seats. Counted exactly where that takes seconds, else sampled with 95 %
intervals; the output says which.

Of a scenario, everybody takes part and takes a side, and weights stand as at the start of run 0.
First comes the whole way of each kind and size of decision: who can carry it, who can stop it, what
electing a body is worth, and the indices by party and group. Banzhaf and Shapley of a group are the
sums over its members; in the other three it acts as one.

Then stages are taken one by one. Where silence passes, the coalitions are those who object: Banzhaf
and Shapley are the same for carrying and for stopping, prevent and initiate are told of carrying,
and Deegan-Packel, Holler and Johnston of stopping.

With --json: one object {quota, total, ..., seats: [{name, weight, banzhaf, ...}]}, of a scenario
{scenario, seed, replicate, whole_way: [...], stages: [...]}. An index is {value, low, high}; of one
body also exact, as a fraction or null where it was sampled or a panel is drawn.";

/// Say who holds power before anybody acts: Banzhaf, Shapley-Shubik and others
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The scenario file, for the power over every decision and in every stage
    scenario: Option<PathBuf>,
    /// Change the scenario at a dotted path; may be given more than once
    #[arg(long = "set", value_name = "PATH=VALUE", value_parser = scenario::edit, requires = "scenario")]
    sets: Vec<Edit>,
    /// Votes of each seat, whole numbers with or without names
    #[arg(long, value_name = "[NAME=]N,...", allow_hyphen_values = true, conflicts_with_all = ["scenario", "file"])]
    weights: Option<String>,
    /// A table of members (.csv, .xlsx or .ods) with their `tokens` or `weight`, or an export of holders
    #[arg(long, value_name = "FILE.csv", conflicts_with = "scenario")]
    file: Option<PathBuf>,
    /// The columns of `--file` to read: `tokens=Balance`, `name=Holder`
    #[arg(long, value_name = "KEY=COLUMN,...", value_delimiter = ',', value_parser = input::column, requires = "file")]
    columns: Vec<(String, String)>,
    /// Names of the seats, in the order of `--weights`
    #[arg(long, value_name = "NAME,...", requires = "weights")]
    names: Option<String>,
    /// What a coalition needs to win: votes or a share of them
    #[arg(long, value_name = "Q", allow_hyphen_values = true, conflicts_with = "scenario")]
    quota: Option<String>,
    /// A picture of weight against power, .svg or .png; of a scenario, a folder for tables and pictures
    #[arg(long, value_name = "PATH")]
    out: Option<PathBuf>,
    /// Replace what is there
    #[arg(long, requires = "out")]
    force: bool,
    /// Root of the randomness where power is sampled [default: 1, or what the scenario says]
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Print one JSON object instead of words
    #[arg(long)]
    pub json: bool,
}

/// The seed where there is no scenario to say one.
const SEED: u64 = 1;

/// Says who holds power.
///
/// # Errors
/// What is wrong with the request, or with the place for the results.
pub fn run(args: &Args) -> Result<ExitCode, Failure> {
    match &args.scenario {
        Some(path) => of_scenario(args, path),
        None => of_weights(args),
    }
}

fn of_weights(args: &Args) -> Result<ExitCode, Failure> {
    let given = match (&args.weights, &args.file) {
        (Some(weights), _) => {
            (input::listed(weights, args.names.as_deref())?, quota::Lot { parts: BigUint::from(1_u8), places: 0 })
        }
        (None, Some(file)) => input::tabled(file, &args.columns)?,
        (None, None) => {
            let hint = "`folkmoot power --weights 5,4,3 --quota 8`, or `folkmoot power partnership.toml`";
            return Err(Failure::wrong("the command line", "neither", "`--weights`, `--file` or a scenario", hint));
        }
    };
    let sheet = input::sheet(given, args.quota.as_deref(), args.seed.unwrap_or(SEED))?;
    let command = command(args);
    args.out.iter().try_for_each(|path| export::refuse(path, args.force))?;
    Output::of(args.json, || words::of_sheet(&sheet, &[], &str::to_owned), || json::of_sheet(&sheet)).print()?;
    if let Some(path) = &args.out {
        export::one_picture(&sheet, path, &command)?;
        talk::say(&format!("picture: {}", path.display()));
    }
    Ok(ExitCode::SUCCESS)
}

fn of_scenario(args: &Args, path: &std::path::Path) -> Result<ExitCode, Failure> {
    let scenario = scenario::load(path, &scenario::with_seed(&args.sets, args.seed))?;
    let (whole, stages) = (whole::of(&scenario), stages::of(&scenario));
    let command = command(args);
    let output = Output::of(
        args.json,
        || {
            ways::finding(&scenario, &whole).unwrap_or_default()
                + &words::of_scenario(&scenario, &ways::words(&scenario, &whole), &stages)
        },
        || json::of_scenario(&scenario, &whole, &stages),
    );
    let Some(folder) = &args.out else { return output.print() };
    export::attach(output, (&whole, &stages), folder, args.force, &command)?.deliver(folder, folder)
}

/// The command that says the same, without where it writes.
fn command(args: &Args) -> String {
    let name = |path: &PathBuf| path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let line = Line::of("power").words(args.scenario.as_ref().map(name)).sets(&args.sets);
    let line = line.option("--file", args.file.as_ref().map(name)).option("--weights", &args.weights);
    let line =
        args.columns.iter().fold(line, |line, (known, heading)| line.option("--columns", Some(format!("{known}={heading}"))));
    line.option("--names", &args.names).option("--quota", &args.quota).option("--seed", args.seed).0
}
