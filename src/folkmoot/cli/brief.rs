//! `folkmoot brief`: one page on which funders decide between rule sets.

use super::arguments::brief_folder::BriefFolder;
use super::arguments::shared_habits::SharedHabits;
use super::command_line::Line;
use super::number_format::prefixed;
use super::printing::{self, Browsers};
use super::reports::form_text::render_grids;
use super::run_options::{self, STOP};
use super::scenario::EditOptions;
use super::terminal::comparison_bar::ComparisonBar;
use super::variant::{self, Alternative, Files};
use super::{Failure, Output, habits_text, messages, take_home};
use crate::report::brief::{BriefReport, PageOptions};
use chrono::DateTime;
use folkmoot_analysis::report::brief::analysis::{AnalysisOptions, BriefRequest, Priorities};
use folkmoot_analysis::report::brief::page::html;
use folkmoot_base::text::capital;
use folkmoot_runs::error::{Error, refusal};
use folkmoot_workbench::export::USUAL_EXTENT;
use folkmoot_workbench::take_home::{Extent, Page};
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::UNIX_EPOCH;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot new board_approval
  folkmoot brief partnership.toml board_approval.toml --replicates 200
  folkmoot brief partnership.toml board_approval.toml --quick --honest --priority speed,delivery
  folkmoot brief partnership.toml --quick --out week \\
      --with 'A week to object:decisions.operational.route.review.optimistic.window=\"7 days\"'
  folkmoot brief partnership.toml --interactive --replicates 20 --out home

With --interactive, brief.html is the meeting view of the workbench, to try without Folkmoot: the
first rule set is the present rules, and the second the amendment. One rule set without that option
gives the same page without controls. Both print the grids, and their --json is {form}.

The page is the form of `compare`. All are measured against the first rule set, so put the present
rules first. Further amendments get a sheet each. It says `Choose` only with --priority.
--for researchers adds what dishonest members take through the kinds of decision that the amendment
changes, unless with --honest or --quick.
--json and --for researchers always have the choice by the priorities.

A rule set that does not work is out, whatever the priorities: one of its bodies misses its quorum
at more than three meetings in four, it ends in a standstill more often than another by more than
the threshold, or it does less than half as much useful work as the best remaining one. The criteria
below are then applied in the order of --priority. Each removes any rule set that is worse than
another remaining one, if the difference is significant, larger than its threshold, and holds. A
lead that comes from doing less, or from running out of money, does not count. Nor does a lead that
only the run's last day explains. Thresholds are 5 percentage points unless stated:
  power      the largest share of voting power (formal_power_top); requests that teams decide alone
             (team_autonomy_share); the shortfall if the largest funder leaves (funder_shortfall)
  delivery   useful work (followed_value_per_month, 5 %); requests left undecided
             (open_at_horizon_share, 15 points); requests left unfunded (unfunded_share); good
             requests not approved, weighted by amount (good_blocked_by_money_share); harmful
             requests passed (harm_passed_share_honest)
  safety     runs that end in a standstill (survived, 10 points); runs that end without money
             (ended_without_money, 10 points); money lost to theft and audits (money_diverted less
             money_recovered, plus control_cost, 1 % of all money); funders who leave
             (funders_left_share)
  speed      the wait, weighted by amount (request_wait_days, 1 day); the median wait for the
             amended kind (delay_median_days_KIND, 1 day)
All criteria but the last are measured over the whole organisation, and not just the requests that
the amendment affects. Each has the significance and the verdict of its finding, and counts only
with 20 replicates or more. If the scenario's adversary does nothing but steal, the money lost comes
from runs with the attack, and all other criteria from honest runs, unless the rule sets differ only
in the theft. With any other attack, such as obstruction, all criteria come from runs with the
attack.

A lead holds if it is kept in nine of ten plausible sets of assumptions, net of reversals, as in
`folkmoot compare`. Only such a lead puts a rule set out. The priorities are also applied under each
of the 160 sets, and a rule set is not called \"clearly best\" if another is chosen in more of those
sets. \"More runs would not change the answer\" means that 95 % of bootstrap resamples of the runs
give the same recommendation.

With --json: {rule_sets, recommendation: {rule_set, runner_up, tied, unworkable, priority,
decided_by, is_sure, loses_on, compared_with}, priority, other_orders: [{priority, rule_set}],
findings: [{rule_set, id, metric, label, a, b, levels, remark, attack}], power_balance, robustness:
{n_assumptions, n_sets, warning, n_choosing, find_out_first}, authority, rights, form}; with --for
researchers also thefts. The page is written too.

`title`, `summary`, `currency` and a `[names]` table in a scenario set labels;
`names.organisation` heads the page, beside the date, which SOURCE_DATE_EPOCH fixes.
The result folder contains brief.html, which is self-contained, authority.csv and say.csv, and also
brief.pdf and brief.png if Chrome, Chromium or Edge is installed. FOLKMOOT_BROWSER names the browser to use, or `none`;
FOLKMOOT_BROWSER_TIMEOUT is the time limit for each browser call, in seconds [default: 30].";

/// Write a short summary that helps funders choose between rule sets
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("set", |set| set.help("Override a value in every scenario by its dotted path; may be repeated")))]
pub(crate) struct Args {
    #[command(flatten)]
    files: Files,
    #[command(flatten)]
    sets: EditOptions,
    /// Recommend a rule set by these priorities, most important first; those omitted follow in the
    /// order power,delivery,safety,speed
    #[arg(long, value_name = "LIST")]
    priority: Option<String>,
    /// Write a page on which readers try what-ifs, from the present rules and up to three others
    #[arg(long, conflicts_with_all = ["priority", "readers"])]
    interactive: bool,
    /// Number of runs for each rule set [default: 1000; with --quick, --interactive or one rule set
    /// 200; 20 for disputes]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(2..=100_000))]
    replicates: Option<u64>,
    /// Do not check other assumptions, or try dishonest members; every lead under the stated
    /// assumptions then counts
    #[arg(long)]
    quick: bool,
    /// Add supporting detail: every figure with its interval, the details that a paper must report,
    /// and the individual runs in trials.csv
    #[arg(long = "for", value_name = "WHOM")]
    readers: Option<Audience>,
    /// Random seed [default: the first scenario's seed]
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Number of threads; does not affect results [default: one per core]
    #[arg(long, value_name = "T")]
    threads: Option<NonZeroUsize>,
    /// Result folder, whose brief is replaced [default: output/brief, unless that has a brief on
    /// other rule sets]
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Replace a brief on other rule sets in the default folder too
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    supervisor: super::supervisor::SupervisorArgs,
    /// Print one JSON object instead of text
    #[arg(long)]
    json: bool,
}

/// Who reads the page, beside those who decide.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum Audience {
    /// Readers who want to check the results.
    Researchers,
}

/// Runs `folkmoot brief`: compares the rule sets, and writes the page and its tables.
///
/// # Errors
/// What is wrong with the request, a scenario, the folder or the machine.
pub(crate) fn run(args: &Args) -> Result<ExitCode, Failure> {
    args.supervisor.start();
    // Priorities and the pages for researchers are about a choice.
    if args.interactive
        || args.files.is_single() && args.priority.is_none() && args.readers.is_none()
    {
        return write_meeting_view(args);
    }
    let priority = args.priority.as_deref().map(Priorities::parse).transpose()?.unwrap_or_default();
    let mut variants = variant::load_all(&args.files, &args.sets, args.seed)?;
    variant::check_ranges(&variants)?;
    let browsers = Browsers::from_environment()?;
    let folder = BriefFolder::choose(args.out.as_deref(), args.force, &variants)?;
    let trials = args.replicates.unwrap_or(if args.quick { 200 } else { 1000 });
    let mut habits = SharedHabits::apply(&mut variants, trials, args.threads)?;
    let options = PageOptions {
        habits: String::new(),
        names: variants.iter().map(Alternative::title).collect(),
        for_researchers: args.readers.is_some(),
        heading: heading(&variants)?,
        has_priorities: args.priority.is_some(),
        tries_thefts: args.readers.is_some() && !args.quick && !args.sets.is_honest(),
        command: reproducing_command(args, priority, variants[0].scenario.seed),
    };
    let mut report = compute_report(args, &variants, trials, priority, &options)?;
    habits.align_with(&variants[0].scenario, &report.authority);
    report.page.habits = habits.describe_for_board();
    report.form.set_records(&report.page.habits);

    let page = &report.page;
    let text = || render_summary(&report, &options, &habits.describe(false));
    let output =
        Output::new(args.json, text, || &report).file("brief.html", html(page).into_bytes());
    // An empty file removes the table of an earlier page.
    let output = output
        .file("trials.csv", if options.for_researchers { report.trials_csv() } else { Vec::new() });
    let names: Vec<&str> = options.names.iter().map(String::as_str).collect();
    let tables = report.authority.files(&names).into_iter();
    let output = tables.fold(output, |output, (name, content)| output.file(name, content));
    let output =
        printing::PRINTED_FILES.iter().fold(output, |output, name| output.file(name, Vec::new()));
    let file = folder.deliver(output)?;
    printing::print(&browsers, &file)?;

    if args.quick {
        messages::say("--quick skips the check of other assumptions: omit it to get the verdicts");
    }
    if report.form.columns[1..].iter().any(|column| column.summary.is_empty()) {
        messages::say(
            "hint: the page does not answer its title yet: read it, then write the main gain and the main drawback in the amendment's `summary`",
        );
    }
    messages::warn_of_gaps(&report.gaps());
    Ok(run_options::exit_code_after(report.n_failed()))
}

/// Renders the title, what changes, any choice and the habits.
fn render_summary(report: &BriefReport, options: &PageOptions, habits: &str) -> String {
    let page = &report.page;
    let mut text = format!(
        "{}\n{}\n",
        page.finding,
        render_grids(&report.form.only(&["changes"]).grids(false))
    );

    if options.has_priorities || options.for_researchers {
        let first = prefixed("Find out first: ", &page.find_out_first);
        let lines = [page.choice.as_str(), &page.decide, &page.sure, &first];
        text.extend(lines.iter().filter(|line| !line.is_empty()).map(|line| format!("{line}\n")));
    }
    text + &habits_text::render(habits)
}

/// Writes the workbench's meeting view as a page, and also as PDF and PNG unless it is interactive.
fn write_meeting_view(args: &Args) -> Result<ExitCode, Failure> {
    let mut variants = variant::load_any(&args.files, &args.sets, args.seed)?;
    let folder = BriefFolder::choose(args.out.as_deref(), args.force, &variants)?;
    SharedHabits::apply(&mut variants, 0, args.threads)?;
    variant::check_ranges(&variants)?;
    let browsers = Browsers::from_environment()?;

    let extent = Extent {
        n_runs: args.replicates.map_or(USUAL_EXTENT.n_runs, |n| n as usize),
        has_given_runs: args.replicates.is_some(),
        has_verdicts: !args.quick,
        is_interactive: args.interactive,
    };
    let Page { summary, html } =
        take_home::of_variants(&variants, extent, run_options::thread_count(args.threads))?;

    let form = &summary.form;
    let text = || format!("{}\n{}", summary.title, render_grids(&form.grids(false)));
    let output = Output::new(args.json, text, || serde_json::json!({ "form": form }))
        .file("brief.html", html.into_bytes());
    let stale = printing::PRINTED_FILES.iter().chain(&["authority.csv", "say.csv", "trials.csv"]);
    let output = stale.fold(output, |output, name| output.file(name, Vec::new()));
    let file = folder.deliver(output)?;

    if !args.interactive {
        printing::print(&browsers, &file)?;
    }
    Ok(run_options::exit_code_after(summary.n_failed))
}

/// Returns today's date, or that of `SOURCE_DATE_EPOCH`, in words.
pub(crate) fn today() -> Result<String, Error> {
    const VARIABLE: &str = "SOURCE_DATE_EPOCH";
    #[expect(clippy::disallowed_methods, reason = "the date is no result")]
    let fixed = std::env::var(VARIABLE).ok();
    let date = match fixed.filter(|text| !text.is_empty()) {
        None => UNIX_EPOCH
            .elapsed()
            .ok()
            .and_then(|time| DateTime::from_timestamp(time.as_secs() as i64, 0))
            .unwrap_or_default(),
        Some(text) => text
            .trim()
            .parse()
            .ok()
            .and_then(|seconds| DateTime::from_timestamp(seconds, 0))
            .ok_or_else(|| {
                refusal(
                    VARIABLE.as_ref(),
                    format!("`{text}`"),
                    "whole seconds since 1970",
                    "unset it to print today's date",
                )
            })?,
    };
    Ok(date.format("%-d %B %Y").to_string())
}

/// Returns the name of the organisation, if it is known, and the date.
fn heading(variants: &[Alternative]) -> Result<String, Error> {
    let first = &variants[0].scenario;
    let is_one_file = variants.iter().all(|it| it.scenario.name == first.name);
    let name = first
        .names
        .get("organisation")
        .cloned()
        .or_else(|| is_one_file.then(|| capital(&first.name.replace('_', " "))));

    Ok(format!("{}Brief of {}", name.map_or_else(String::new, |name| name + " \u{b7} "), today()?))
}

/// Makes `trials` runs of each rule set behind a progress bar, and builds the report.
fn compute_report(
    args: &Args,
    variants: &[Alternative],
    trials: u64,
    priorities: Priorities,
    options: &PageOptions,
) -> Result<BriefReport, Failure> {
    let scenarios: Vec<_> = variants.iter().map(|variant| variant.scenario.clone()).collect();
    let request = BriefRequest {
        scenarios: &scenarios,
        trials,
        has_given_trials: args.replicates.is_some(),
        threads: run_options::thread_count(args.threads),
    };
    run_options::install_handlers();

    let bar = ComparisonBar::new(trials, !args.quick);
    let analysis = AnalysisOptions {
        priorities,
        checks_ranges: !args.quick,
        on_progress: &|progress| bar.show(progress),
    };
    Ok(BriefReport::compute(&request, analysis, options, &STOP)?)
}

/// Returns the command that reproduces the page. Absolute paths are reduced to file names, because
/// the page is for other people.
fn reproducing_command(args: &Args, priority: Priorities, seed: u64) -> String {
    let bare = |path: &Path| path.file_name().filter(|_| path.is_absolute()).map(PathBuf::from);
    let names = args
        .files
        .scenarios
        .iter()
        .map(|path| bare(path).unwrap_or_else(|| path.clone()).display().to_string());
    let line = Line::new("brief").words(names).option("--with", &args.files.with).sets(&args.sets);
    let line = line.option("--priority", args.priority.as_ref().map(|_| priority.join(",")));
    let line =
        line.option("--for", args.readers.map(|_| "researchers")).flag("--quick", args.quick);
    line.option("--seed", [seed]).option("--replicates", args.replicates).0
}
