//! `folkmoot discover`: finds the rules and worlds in which a bad outcome occurs.

mod box_plot;
mod export;
mod text;

use super::command_line::Line;
use super::result_folders::{self, default_folder};
use super::{Failure, Output, default_args, messages};
use crate::cli::run_options::on_own_threads;
use crate::report::DiscoveryReport;
use crate::report::discovery::condition::AND;
use folkmoot_base::discovery::{Criterion, PeelOptions, Search};
use folkmoot_base::format;
use std::path::PathBuf;

const EXAMPLES: &str = "\
Examples:
  folkmoot new where_it_fails
  folkmoot sweep where_it_fails.toml --out sample
  folkmoot discover sample --where 'drained_share > 20%'
  folkmoot discover sample --where 'drained_share < 20%' --where 'request_wait_days < 8 days'
  folkmoot discover sample --where 'captured = yes' --inputs insiders.seats,window
  folkmoot discover sample --where 'delay_p90_days > 2 weeks' --density 80%
  folkmoot discover sample --where 'harm_passed_share >= 60%' --alpha 2% --hold-out 0

Works best on a sweep with many sampled points (random, latin_hypercube, sobol). Levers and worlds
are searched alike. A categorical axis (words or rules) is restricted by removing values.

The method is PRIM, as in EMA Workbench. Each step peels a small share of the runs (--alpha) off the
side of an input that most increases the density; a final pasting phase widens the box again.
Coverage is the share of all cases that are inside the box, density the share of runs inside that
are cases, and mass the share of all runs that are inside. The box with the highest harmonic mean of
coverage and density is chosen, or with --density the largest box that is at least that dense.

Limits that are not significant are dropped (p > 5 %; quasi-p values, or a permutation test if
points have several runs). A box is reported only if fewer than 5 % of 199 permutations of the
outcomes give one as distinct; otherwise the report states that there is none. 30 % of the points
(--hold-out) are held out of the search, and give the unbiased estimate of a box's quality. Each
further box is searched for without the points of earlier boxes. The tree has at most three levels
of splits, and each split must pass a permutation test.

Writes boxes.csv (a row per box and limit), peeling.csv (the peeling trajectory of each box) and
plots/boxes.svg and .png into DIR, replacing those of an earlier search.

With --json one object:
  {name, where, runs, cases, points, points_held_back, p, boxes: [{words, coverage, density, mass,
   runs, cases, p, held_back: {points, runs, cases, density, low, high, coverage}, limits: [{path,
   low, high, values, p, density_without}]}], tree: {runs, cases, input, p, ways: [{values or
   low/high, node}]}}; the top-level `p` is that of the last search;
or {error: {place, found, expected, hint}}.";

/// Find the settings and worlds in which a condition holds (scenario discovery)
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// The result folder of a sweep
    #[arg(value_name = "DIR")]
    folder: PathBuf,
    /// The condition that defines a case; if repeated, a case meets all
    #[arg(long = "where", value_name = "METRIC > VALUE", required = true)]
    conditions: Vec<String>,
    /// Axes to search [default: all that vary]
    #[arg(long, value_name = "PATH,...", value_delimiter = ',')]
    inputs: Vec<String>,
    /// Share of the runs that each peeling step removes
    #[arg(long, value_name = "SHARE", default_value = "5%", value_parser = parse_share_below_one)]
    alpha: f64,
    /// Minimum share of all runs in a box
    #[arg(long, value_name = "SHARE", default_value = "5%", value_parser = parse_share_below_one)]
    min_mass: f64,
    /// Choose the largest box with at least this density
    #[arg(long, value_name = "SHARE", value_parser = parse_share_below_one)]
    density: Option<f64>,
    /// Maximum number of boxes
    #[arg(long, value_name = "N", default_value_t = 3)]
    boxes: usize,
    /// Share of points to hold out of the search, for validation
    #[arg(long, value_name = "SHARE", default_value = "30%", value_parser = parse_share_below_one)]
    hold_out: f64,
    /// Seed for the permutations and the hold-out set
    #[arg(long, value_name = "S", default_value_t = 1)]
    seed: u64,
    #[command(flatten)]
    plots: super::plot_option::PlotsArgs,
    #[command(flatten)]
    _force: crate::cli::result_folders::AlwaysForced,
    /// Print one JSON object instead of text
    #[arg(long)]
    pub json: bool,
}

/// The significance level of all tests in the search.
const SIGNIFICANCE_LEVEL: f64 = 0.05;

fn parse_share_below_one(text: &str) -> Result<f64, String> {
    let share = super::arguments::parse_share(text).filter(|share| *share < 1.0);
    share.ok_or_else(|| "expected a share from 0 to below 1, such as `5%`".to_owned())
}

/// Runs `folkmoot discover`: calls [`analyse`] and prints its output.
pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    messages::print(&analyse(args)?)
}

/// Searches the results, writes the tables and the plot into their folder, and returns the output.
///
/// # Errors
/// When it is no finished sweep, the condition cannot be read, or all runs or none meet it.
pub(crate) fn analyse(args: &Args) -> Result<String, Failure> {
    let tables = result_folders::open_tables(&args.folder, &[])?;
    let search = Search {
        patience: PeelOptions { alpha: args.alpha, least: args.min_mass },
        wanted: args.density.map_or(Criterion::Balance, Criterion::Density),
        most: args.boxes,
        held_back: args.hold_out,
        level: SIGNIFICANCE_LEVEL,
        seed: args.seed,
    };
    let report = on_own_threads(|| {
        DiscoveryReport::new(
            &tables,
            &args.folder,
            &args.conditions.join(AND),
            &args.inputs,
            search,
        )
    })??;
    let output = Output::new(
        args.json,
        || text::render(&report, &reproducing_command(args, &args.folder.to_string_lossy())),
        || &report,
    );
    // Plots name the default folder, so that they do not depend on where the results are.
    let caption = reproducing_command(args, &default_folder(&tables.about.name));
    let mut output = export::attach_files(output, &report, &caption);
    result_folders::write_derived(&args.folder, output.draw(), true);
    Ok(output.text)
}

/// Returns the command that repeats this search on `folder`, without the options that have their
/// defaults.
fn reproducing_command(args: &Args, folder: &str) -> String {
    let usual: Args = default_args([format!("--where={}", args.conditions[0])], &args.folder);
    let percent = |share: f64| format!("{}%", format::plain(100.0 * share, 6));
    let unless = |usual: f64, share: f64| ((share - usual).abs() > 1e-12).then_some(percent(share));
    Line::new("discover")
        .words([folder])
        .option("--where", &args.conditions)
        .list("--inputs", &args.inputs)
        .option("--alpha", unless(usual.alpha, args.alpha))
        .option("--min-mass", unless(usual.min_mass, args.min_mass))
        .option("--hold-out", unless(usual.hold_out, args.hold_out))
        .option("--density", args.density.map(percent))
        .option("--boxes", Some(args.boxes).filter(|boxes| *boxes != usual.boxes))
        .option("--seed", Some(args.seed).filter(|seed| *seed != usual.seed))
        .0
}
