//! `folkmoot check`: validates a scenario and shows it in full.

use super::number_format::prefixed;
use super::run_options::{self, STOP};
use super::{Failure, Output, messages, scenario, take_home};
use crate::report::check::{CheckReport, InertParametersReport, TestedParameter};
use folkmoot_analysis::compare::robustness::Ranges;
use folkmoot_analysis::sensitivity::dead::Baseline;
use folkmoot_base::format::{self, count_of, count_with};
use folkmoot_base::rules::Flaw;
use folkmoot_base::text::visible;
use folkmoot_engine::scenario::{Problems, Scenario, in_bytes, json_schema};
use folkmoot_explain::blocs::describe_blocs;
use folkmoot_explain::drafting;
use folkmoot_workbench::take_home::is_page;
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot check partnership.toml                  errors, with line, column and a suggested fix
  folkmoot check partnership.toml --resolved       the whole scenario with every default filled in
  folkmoot check partnership.toml --unused         parameters that affect no metric
  folkmoot check --schema > scenario.schema.json   for editors that complete and check TOML

Drafting flaws are reported as warnings, each with a suggested fix. In JSON a warning is
{kind, place, found, expected, hint}, and `kind` is null or one of:
  gap_or_overlap      the cost limits of steps leave a gap or overlap
  rounded_threshold   rounding changes a threshold: 66.7% of nine seats is seven, but 2/3 is six
  unmet_quorum        a quorum is met less than one time in ten
  unreachable_stage   no request reaches a step
  decisive_seat       one seat can pass or block everything, although no rule grants that power
  short_window        a step ends before members have read the request
  office_at_meeting   a decision by one person has to wait for a meeting
  unheld_weight       nobody holds what votes are weighted by
  futile_objections   objections can never block a request
  short_runway        the money runs out before the run ends
  idle_control        a budget, limit, wallet, audit, sanction, recusal or casting vote does nothing
  tight_control       a limit, a wallet, the reserve or instalments stop much of the honest work
  unsafe_sanction     a sanction ends too soon, is judged by the accused's team, or can be abused
  idle_change         a change can never begin, or does nothing
  weak_amendment      fewer members can amend a rule than the rule itself needs
  lasting_power       power that is given for a crisis or a trial has no end, or outlives it
  late_confirmation   a change can expire before the motion to confirm it is decided
  blind_vote          members vote on a change that has no effect they can foresee, and no `merit`
  bypassed_rule       a departure ignores the terms of exit, or a payment passes by a body's limit
  unfilled_seats      a term limit or a cap for each group leaves too few eligible candidates
  split_identities    one holder gains weight by using many names, and nobody checks them
Where rules change, every version is checked, and each change is tried with its prerequisites.
Participation is measured in a few pilot runs without the adversary; no files are written. A step
that these runs seldom reach is tested with extra requests. If it still cannot be tested, it is
listed (`untried`).

The limits for one run are the same on every machine: an estimated 400 MB of memory (about 500 000
members), 100 000 expected requests (submitted or not), 10 million ticks, and 200 000 values
(reporting dates times metrics). A scenario above a limit is rejected, and the error names the key
responsible. In a sweep, such a design point becomes a row marked `too_large`.

A scenario or experiment file is limited to 2 MB, and a table of members to 32 MB, 500 000 rows and
3 million cells. At most 50 errors and 50 warnings are listed at a time.";

/// Check a scenario for errors and drafting flaws
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// The scenario file, or a saved meeting, whose present rules and amendment are checked

    #[arg(required_unless_present = "schema")]
    scenario: Option<PathBuf>,
    #[command(flatten)]
    sets: scenario::EditOptions,
    /// Print the whole scenario with every default filled in
    #[arg(long)]
    resolved: bool,
    /// List the parameters that affect no metric, varying each in turn over 8 runs with common
    /// random numbers
    #[arg(long, conflicts_with_all = ["resolved", "schema"])]
    unused: bool,
    /// Print the JSON Schema of scenario files
    #[arg(long, conflicts_with_all = ["scenario", "resolved"])]
    schema: bool,
    /// Print one JSON object: {name, warnings, notes, untried, parties, proposals, ticks, dates,
    /// bytes, loads, runway_months, resolved}, where `bytes` is the memory of a run, or with
    /// --unused {name, replicates, moved, dead, refused, failed}, or {error: {place, found,
    /// expected, hint}}
    #[arg(long)]
    pub json: bool,
}

/// Number of runs in which `--unused` looks for an effect of each value.
const INERT_CHECK_RUNS: u64 = 8;

/// Checks the scenario, or prints the schema.
pub(crate) fn run(args: &Args) -> Result<ExitCode, Failure> {
    let Some(path) = &args.scenario else {
        return messages::print(&format!("{:#}\n", json_schema()));
    };

    if args.unused {
        if is_page(path) {
            let hint = "`folkmoot serve` opens the meeting, and writes its rules into a file";
            return Err(Failure::wrong("--unused", "a saved meeting", "a scenario file", hint));
        }
        let name = scenario::load(path, &args.sets)?.name;
        run_options::install_handlers();
        let baseline = Baseline::of_file(path, &args.sets, INERT_CHECK_RUNS)?;
        let report =
            InertParametersReport::new(&name, &baseline, run_options::thread_count(None), &STOP)?
                .ok_or_else(run_options::nothing_written)?;
        return Output::new(args.json, || render_inert_parameters(&report), || &report).print();
    }

    let (scenario, problems, untried) = if is_page(path) {
        let [present, proposed] = take_home::read(path)?.texts;
        Scenario::load_text(path, &proposed, &[])?;
        drafting::review_text(path, &present, &args.sets)?
    } else {
        drafting::review(path, &args.sets)?
    };
    if !scenario.ranges.is_empty() {
        Ranges::of(std::slice::from_ref(&scenario))?;
    }
    folkmoot_analysis::fit::check_against_rules(&scenario)?;

    let report = CheckReport::new(&scenario, &problems, untried, args.resolved)?;
    if !args.json && !problems.is_empty() {
        messages::say_rendered(Problems(problems).render(messages::colour()).trim_end());
    }
    Output::new(
        args.json,
        || report.resolved.clone().unwrap_or_else(|| render_summary(&scenario, &report)),
        || &report,
    )
    .print()
}

/// Describes the scenario's size, what one run needs, and what full approval would ask of cells and
/// money.
fn render_summary(scenario: &Scenario, report: &CheckReport) -> String {
    let parts = [
        count_of(report.parties, "member") + if scenario.evolves() { " on day 0" } else { "" },
        count_with(scenario.bodies.len(), "body", "bodies"),
        count_of(scenario.cells.len(), "team"),
        count_of(
            scenario.sources.iter().filter(|source| !source.is_motion).count(),
            "request stream",
        ),
        count_with(scenario.kinds.len(), "kind of decision", "kinds of decision"),
    ];
    let mut text = format!("{} is valid: {}\n", report.name, parts.join(", "));
    if let Some(versions) = report.versions {
        let changes = count_with(scenario.live_changes().len(), "change is", "changes are");
        text += &format!(
            "{changes} switched on, and the rules have {}\n",
            count_of(versions, "version")
        );
    }

    for source in &scenario.sources {
        if let Some(list) = source.list() {
            text +=
                &format!("{} lists {}\n", source.name, list.describe(&visible(&scenario.currency)));
        }
    }

    let dates = count_of(report.dates, "reporting date");
    let ticks = count_of(report.ticks, "tick");
    let proposals = format::fixed(scenario.demand.proposals(), 0);
    let memory = in_bytes(scenario.demand.bytes());
    text += &format!(
        "a run has {ticks}, {dates} and about {proposals} requests, and needs about {memory} of memory\n"
    );

    let loads: Vec<String> = report
        .loads
        .iter()
        .map(|(cell, load)| format!("{cell} {}", format::whole_percent(*load)))
        .collect();
    if !loads.is_empty() {
        text += &format!(
            "if every request were approved, the load on teams would be: {}\n",
            loads.join(", ")
        );
    }

    if let Some(months) = report.runway_months {
        let horizon = scenario.outlook().horizon_months;
        text += if loads.is_empty() { "if every request were approved," } else { "and" };
        let changes = if scenario.live_changes().is_empty() {
            ""
        } else {
            ", if each change came at its earliest"
        };
        text += &format!(
            " the money would last {months:.1} months (a run lasts {horizon:.1} months){changes}\n"
        );
        if months >= horizon
            && report.warnings.iter().any(|warning| warning.flaw == Some(Flaw::ShortRunway))
        {
            text += "but not all of that money is available when work needs it: see the warning\n";
        }
    }

    for bloc in describe_blocs(scenario) {
        text += &format!("{}\n", folkmoot_base::text::visible(&bloc));
    }
    // An untested stage has no warnings, which must not be read as approval.
    for stage in report.untried.iter().map(|path| folkmoot_base::text::visible(path)) {
        text += &format!(
            "not tested: participation in `{stage}`, because the pilot runs make too few decisions there\n"
        );
    }
    text
}

fn render_inert_parameters(report: &InertParametersReport) -> String {
    let InertParametersReport { name, replicates, moved, dead, refused, failed } = report;
    let section = |heading: &str, label: &str, parameters: &[TestedParameter]| {
        let line = |TestedParameter { path, value, tried, failure }: &TestedParameter| {
            format!(
                "  {path} = {value}   {label}: {}\n",
                failure.clone().unwrap_or_else(|| tried.join(", "))
            )
        };
        prefixed(&format!("\n{heading}:\n"), &parameters.iter().map(line).collect::<String>())
    };

    let total = moved + dead.len() + refused.len() + failed.len();
    format!(
        "{name}: {moved} of {total} parameters affect at least one metric ({replicates} runs for each value tested)\n"
    ) + &section("Parameters with no effect on any metric in these runs", "values tested", dead)
        + &section(
            "Parameters not tested, because no other value is valid without further changes",
            "values rejected",
            refused,
        )
        + &section(
            "Parameters for which a run failed (please report this as a bug)",
            "error",
            failed,
        )
}
