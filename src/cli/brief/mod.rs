//! `folkmoot brief`: one page on which funders decide between rule sets.

mod appendix;
mod browser;
mod comparison_table;
mod finding;
mod numbers;
mod page;
mod power;
mod print;
mod rule_sets;
mod sensitivity;

use super::command_line::Line;
use super::number_format::aligned;
use super::progress::over_versions;
use super::run_options::{self, STOP};
use super::scenario::{self, Edit};
use super::variant::{self, Files, Variant};
use super::{Failure, Output, messages, result_folders};
use crate::experiment::brief::{Brief, BriefRequest, brief};
use crate::export::brief::{MOST_SETS, html};
use crate::folder::{csv_table, refuse_results, withdraw};
use page::quoted;
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot new board_approval
  folkmoot brief partnership.toml board_approval.toml --trials 200
  folkmoot brief partnership.toml --quick --out week \\
      --with 'A week to object:decisions.operational.route.review.optimistic.window=\"7 days\"'

The page recommends a rule set, and states its drawbacks and the assumptions behind the choice.
Rule sets are compared on these criteria, in order. Smaller differences than these count as ties:
  organisations that end in a standstill               10 percentage points
  money stolen                                         1 % of all money
  proposals left undecided, or accepted but unfunded   15 percentage points
  good proposals blocked                               5 percentage points
  bad proposals paid                                   5 percentage points
  time to a decision                                   1 day
Each assumption is halved and doubled for all rule sets, using common random numbers. The page shows
the assumptions that would change the recommendation.

`title = \"Partners can object\"`, `currency = \"€\"` and a `[names]` table in a scenario set labels.
The result folder contains brief.html, which is self-contained, and also brief.pdf and brief.png if
Chrome, Chromium or Edge is installed. FOLKMOOT_BROWSER names the browser to use, or `none`;
FOLKMOOT_BROWSER_TIMEOUT is the time limit for each browser call, in seconds [default: 30].";

/// Write a one-page summary that helps funders choose between rule sets
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    #[command(flatten)]
    files: Files,
    /// Override a value in every scenario by its dotted path; may be repeated
    #[arg(long = "set", value_name = "PATH=VALUE", value_parser = scenario::edit)]
    sets: Vec<Edit>,
    /// Number of runs for each rule set [default: 1000; with --quick 200]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(2..=100_000))]
    trials: Option<u64>,
    /// Do not vary the assumptions; the page then omits what would change the recommendation
    #[arg(long)]
    quick: bool,
    /// Add supporting detail: every figure with its interval, every assumption, the details that a paper must report, and the
    /// individual runs in trials.csv
    #[arg(long = "for", value_name = "WHOM")]
    readers: Option<Readers>,
    /// Random seed [default: the first scenario's seed]
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Number of threads; does not affect results [default: one per core]
    #[arg(long, value_name = "T")]
    threads: Option<NonZeroUsize>,
    /// Result folder
    #[arg(long, value_name = "DIR", default_value = "output/brief")]
    out: PathBuf,
}

/// Who reads the page, beside those who decide.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum Readers {
    /// Readers who want to check the results.
    Researchers,
}

/// Trials with one assumption moved.
const SCREENED: u64 = 50;

/// Everything that the page tells.
struct Report<'a> {
    variants: &'a [Variant],
    names: Vec<String>,
    brief: Brief,
    /// By rule set, what sets it apart from the first where no rule says so in a sentence.
    changes: Vec<String>,
    quick: bool,
    researchers: bool,
    again: String,
}

impl Report<'_> {
    /// What a rule set is called in a sentence.
    fn name(&self, set: usize) -> String {
        quoted(&self.names[set])
    }

    /// The sign of the money.
    fn currency(&self) -> &str {
        &self.variants[0].scenario.currency
    }
}

/// Writes the page.
///
/// # Errors
/// What is wrong with the request, a scenario, the folder or the machine.
pub fn run(args: &Args) -> Result<ExitCode, Failure> {
    let variants = variant::all(&args.files, &args.sets, args.seed)?;
    let names = names(&variants)?;
    let browsers = browser::Browsers::from_environment()?;
    refuse_results(&args.out)?;
    let trials = args.trials.unwrap_or(if args.quick { 200 } else { 1000 });
    let brief = lived(&variants, trials, if args.quick { 0 } else { SCREENED }, args.threads)?;
    let report = Report {
        variants: &variants,
        names,
        brief,
        changes: variants.iter().map(|variant| variant.changed(&variants[0])).collect(),
        quick: args.quick,
        researchers: args.readers.is_some(),
        again: line(args, trials, variants[0].scenario.seed),
    };
    let page = page::page(&report);
    // An empty file removes the table of an earlier page.
    let data = if report.researchers { appendix::data(&report) } else { Vec::new() };
    let output = Output::in_words(page::briefly(&page)).file("brief.html", html(&page).into_bytes()).file("trials.csv", data);
    let file = args.out.join("brief.html");
    result_folders::say_aside(&withdraw(&args.out, &print::PRINTS)?);
    output.deliver(&args.out, &file)?;
    // Tables for researchers take as many sheets as they need.
    print::print(&browsers, &file, if report.researchers { usize::MAX } else { 1 + usize::from(page.power.is_some()) })?;
    if report.quick {
        messages::say("omit --quick to see which assumptions would change the recommendation");
    }
    Ok(ExitCode::SUCCESS)
}

/// Lives all rule sets, with every assumption moved in so many trials.
fn lived(variants: &[Variant], trials: u64, screened: u64, threads: Option<NonZeroUsize>) -> Result<Brief, Failure> {
    let scenarios: Vec<_> = variants.iter().map(|variant| variant.scenario.clone()).collect();
    let numbers = variants.iter().map(Variant::numbers).collect::<Result<Vec<_>, _>>()?;
    let (screened, threads) = (screened.min(trials), run_options::threads(threads));
    let request = BriefRequest { scenarios: &scenarios, numbers: &numbers, trials, screened, threads };
    run_options::begin();
    over_versions(|seen| brief(&request, &STOP, seen))?.ok_or_else(run_options::gone)
}

/// Every assumption that rule sets rest on, halved and doubled for all of them, with the best choice then: `compare --assumptions`.
///
/// # Errors
/// What is wrong with a scenario, the folder or the machine.
pub fn assumptions(
    variants: &[Variant],
    trials: u64,
    threads: Option<NonZeroUsize>,
    out: Option<&Path>,
) -> Result<ExitCode, Failure> {
    let brief = lived(variants, trials, SCREENED, threads)?;
    let names: Vec<String> = variants.iter().map(Variant::title).collect();
    let rows = appendix::assumptions(&names, &brief.asked);
    let output = Output::in_words(sensitivity::turned(&names, &brief) + &aligned(&rows));
    let Some(folder) = out else { return output.print() };
    output.file("assumptions.csv", csv_table(rows)).deliver(folder, folder)
}

/// Letters that a name has room for.
const LONGEST: usize = 36;

fn names(variants: &[Variant]) -> Result<Vec<String>, Failure> {
    if variants.len() > MOST_SETS {
        let found = format!("{} rule sets", variants.len());
        return Err(Failure::wrong("the command line", &found, "two to five", "`folkmoot compare` accepts any number"));
    }
    let names: Vec<String> = variants.iter().map(Variant::title).collect();
    for (at, name) in names.iter().enumerate() {
        if name.chars().count() > LONGEST {
            let expected = format!("a name of at most {LONGEST} characters");
            let hint = "set a shorter name with `title = \"...\"` in the scenario";
            return Err(Failure::wrong("the page", &format!("`{name}`"), &expected, hint));
        }
        if names[..at].contains(name) {
            let hint = "rename one rule set with `title = \"...\"` in its scenario";
            return Err(Failure::wrong("the page", &format!("`{name}` twice"), "distinct names", hint));
        }
    }
    Ok(names)
}

/// The line that writes the same page; of a file with a full path, its name is enough on a page for others.
fn line(args: &Args, trials: u64, seed: u64) -> String {
    let bare = |path: &Path| path.file_name().filter(|_| path.is_absolute()).map(PathBuf::from);
    let names = args.files.scenarios.iter().map(|path| bare(path).unwrap_or_else(|| path.clone()).display().to_string());
    let line = Line::of("brief").words(names).option("--with", &args.files.with).sets(&args.sets);
    let line = line.option("--for", args.readers.map(|_| "researchers")).flag("--quick", args.quick);
    line.option("--seed", [seed]).option("--trials", [trials]).0
}
