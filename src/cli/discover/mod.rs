//! `folkmoot discover`: finds the rules and worlds in which a bad outcome occurs.

mod box_plot;
mod condition;
mod export;
mod inputs;
mod json;
mod text;

pub use condition::Condition;

use super::command_line::Line;
use super::number_format::full;
use super::result_folders::{self, axes, usual_folder};
use super::{Failure, Output, messages, usual};
use crate::discovery::{CaseCount, Criterion, Discovery, Growth, Node, Patience, Search, discover, tree};
use crate::metrics::Unit;
use crate::scenario::{Scale, quantity};
use crate::tables::Tables;
use folkmoot_base::format;
use inputs::SearchSpace;
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new where_it_fails
  folkmoot sweep where_it_fails.toml --out sample
  folkmoot discover sample --where 'drained_share > 20%'
  folkmoot discover sample --where 'captured = yes' --inputs insiders.seats,window
  folkmoot discover sample --where 'delay_p90_days > 2 weeks' --density 80%
  folkmoot discover sample --where 'harm_passed_share >= 60%' --alpha 2% --hold-out 0

Works best on a sweep with many sampled points (random, latin_hypercube, sobol). Levers and worlds are
searched alike. A categorical axis (words or rules) is restricted by removing values.

The method is PRIM, as in EMA Workbench. Each step peels a small share of the runs (--alpha) off the side of
an input that most increases the density; a final pasting phase widens the box again. Coverage is the share of
all cases that are inside the box, density the share of runs inside that are cases, and mass the share of all
runs that are inside. The box with the highest harmonic mean of coverage and density is chosen, or with
--density the largest box that is at least that dense.

Limits that are not significant are dropped (p > 5 %; quasi-p values, or a permutation test if points have
several runs). A box is reported only if fewer than 5 % of 199 permutations of the outcomes give one as
distinct; otherwise the report states that there is none. 30 % of the points (--hold-out) are held out of the
search, and give the unbiased estimate of a box's quality. Each further box is searched for without the points
of earlier boxes. The tree has at most three levels of splits, and each split must pass a permutation test.

Writes boxes.csv (a row per box and limit), peeling.csv (the peeling trajectory of each box) and
plots/boxes.svg and .png into DIR, replacing those of an earlier search.

With --json one object:
  {name, where, runs, cases, points, points_held_back, p, boxes: [{words, coverage, density, mass, runs, cases,
   p, held_back: {points, runs, cases, density, low, high, coverage}, limits: [{path, low, high, values, p,
   density_without}]}], tree: {runs, cases, input, p, ways: [{values or low/high, node}]}};
the top-level `p` is that of the last search; or {error: {place, found, expected, hint}}.";

/// Find the settings and worlds in which a condition holds (scenario discovery)
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The result folder of a sweep
    #[arg(value_name = "DIR")]
    folder: PathBuf,
    /// The condition that defines a case
    #[arg(long = "where", value_name = "METRIC > VALUE")]
    condition: String,
    /// Axes to search [default: all that vary]
    #[arg(long, value_name = "PATH,...", value_delimiter = ',')]
    inputs: Vec<String>,
    /// Share of the runs that each peeling step removes
    #[arg(long, value_name = "SHARE", default_value = "5%", value_parser = share)]
    alpha: f64,
    /// Minimum share of all runs in a box
    #[arg(long, value_name = "SHARE", default_value = "5%", value_parser = share)]
    min_mass: f64,
    /// Choose the largest box with at least this density
    #[arg(long, value_name = "SHARE", value_parser = share)]
    density: Option<f64>,
    /// Maximum number of boxes
    #[arg(long, value_name = "N", default_value_t = 3)]
    boxes: usize,
    /// Share of points to hold out of the search, for validation
    #[arg(long, value_name = "SHARE", default_value = "30%", value_parser = share)]
    hold_out: f64,
    /// Seed for the permutations and the hold-out set
    #[arg(long, value_name = "S", default_value_t = 1)]
    seed: u64,
    #[command(flatten)]
    plots: super::plot_option::PlotsArgs,
    /// Print one JSON object instead of text
    #[arg(long)]
    pub json: bool,
}

/// The level of every test.
const LEVEL: f64 = 0.05;

fn share(text: &str) -> Result<f64, String> {
    let share =
        quantity(text).filter(|(scale, share)| matches!(scale, Scale::Plain | Scale::Share) && (0.0..1.0).contains(share));
    share.map(|(_, share)| share).ok_or_else(|| "expected a share from 0 to below 1, such as `5%`".to_owned())
}

/// Everything that is told.
struct Report<'t> {
    tables: &'t Tables,
    condition: &'t Condition,
    searched: &'t SearchSpace,
    found: &'t Discovery,
    tree: &'t Node,
    /// Everything that was searched or held back.
    all: CaseCount,
    /// Points that were held back.
    n_back: usize,
    /// The line that gives the same results, in pictures without the place of the folder.
    command: String,
    /// The same, to be pasted.
    again: String,
}

/// Prints what [`found`] gives, and fails as that does.
pub fn run(args: &Args) -> Result<ExitCode, Failure> {
    messages::print(&found(args)?)
}

/// Searches, leaves tables and picture in the folder, and gives what there is to tell.
///
/// # Errors
/// When it is no finished sweep, the condition cannot be read, or all runs or none meet it.
pub fn found(args: &Args) -> Result<String, Failure> {
    let tables = result_folders::open(&args.folder, &[])?;
    let metrics: Vec<(&str, Option<Unit>)> = tables.metrics.iter().map(|metric| (metric.id.as_str(), metric.unit)).collect();
    let condition = Condition::parse(&args.condition, "--where", &metrics)?;
    let inputs = inputs(&tables, args)?;
    let values = tables.values(&[condition.metric])?.remove(0);
    refuse_all_or_none(&tables, &condition, &values)?;
    let searched = inputs::searched(&tables, &inputs, &condition, &values);
    let patience = Patience { alpha: alpha(args.alpha)?, least: args.min_mass };
    let search = Search {
        patience,
        wanted: args.density.map_or(Criterion::Balance, Criterion::Density),
        most: args.boxes,
        held_back: args.hold_out,
        level: LEVEL,
        seed: args.seed,
    };
    let found = discover(&searched.cases, search);
    let tree = tree(&searched.cases, Growth { depth: 3, least: args.min_mass, level: LEVEL, seed: args.seed });
    let report = Report {
        tables: &tables,
        condition: &condition,
        searched: &searched,
        found: &found,
        tree: &tree,
        all: searched.cases.tally(|_| true),
        n_back: found.searched.iter().filter(|searched| !**searched).count(),
        command: command(args, &usual_folder(&tables.about.name)),
        again: command(args, &args.folder.to_string_lossy()),
    };
    let mut output = export::attach(Output::of(args.json, || text::of(&report), || json::of(&report)), &report);
    result_folders::write(&args.folder, output.draw(), true);
    Ok(output.text)
}

/// What one step takes off, if it is a little.
fn alpha(share: f64) -> Result<f64, Failure> {
    if (0.001..=0.5).contains(&share) {
        return Ok(share);
    }
    let hint = "each step removes a small share of the runs: 5 % is usual, 2 % searches more finely";
    Err(Failure::wrong("--alpha", &format!("{} %", 100.0 * share), "a share between 0.1 % and 50 %", hint))
}

/// The axes that are searched.
fn inputs(tables: &Tables, args: &Args) -> Result<Vec<usize>, Failure> {
    let asked = axes(tables, "--inputs", &args.inputs)?;
    let all = if asked.is_empty() { (0..tables.axes.len()).collect() } else { asked };
    let varying: Vec<usize> = all.into_iter().filter(|&axis| tables.axes[axis].varies()).collect();
    if varying.is_empty() {
        let place = args.folder.display().to_string();
        let hint = "`folkmoot sweep` varies rules and worlds; `folkmoot new --experiment` writes an experiment to start from";
        return Err(Failure::wrong(&place, "results in which nothing was varied", "a sweep", hint));
    }
    Ok(varying)
}

/// There is nothing to search where all runs are cases, or none is.
fn refuse_all_or_none(tables: &Tables, condition: &Condition, values: &[Option<f64>]) -> Result<(), Failure> {
    let mut known: Vec<f64> = values.iter().flatten().copied().collect();
    let id = &tables.metrics[condition.metric].id;
    let cases = known.iter().filter(|value| condition.holds(**value)).count();
    if cases > 0 && cases < known.len() {
        return Ok(());
    }
    let expected = "a condition that some runs meet and others do not";
    if known.is_empty() {
        return Err(Failure::wrong("--where", &format!("no run with a value of `{id}`"), expected, "choose another metric"));
    }
    let found = if cases == 0 { format!("none of {} runs", known.len()) } else { format!("all {} runs", known.len()) };
    known.sort_by(f64::total_cmp);
    let unit = tables.metrics[condition.metric].unit;
    let [low, middle, high] = [0, known.len() / 2, known.len() - 1].map(|at| full(unit, known[at]));
    let hint = format!("in these results `{id}` ranges from {low} to {high}, with a median of {middle}");
    Err(Failure::wrong("--where", &found, expected, &hint))
}

/// The line that gives the same results of a folder.
fn command(args: &Args, folder: &str) -> String {
    let usual: Args = usual([format!("--where={}", args.condition)], &args.folder);
    let percent = |share: f64| format!("{}%", format::plain(100.0 * share, 6));
    let unless = |usual: f64, share: f64| Some(percent(share)).filter(|_| (share - usual).abs() > 1e-12);
    Line::of("discover")
        .words([folder])
        .option("--where", [&args.condition])
        .list("--inputs", &args.inputs)
        .option("--alpha", unless(usual.alpha, args.alpha))
        .option("--min-mass", unless(usual.min_mass, args.min_mass))
        .option("--hold-out", unless(usual.hold_out, args.hold_out))
        .option("--density", args.density.map(percent))
        .option("--boxes", Some(args.boxes).filter(|boxes| *boxes != usual.boxes))
        .option("--seed", Some(args.seed).filter(|seed| *seed != usual.seed))
        .0
}
