//! `folkmoot check`: validates a scenario and shows it in full.

use super::number_format::count;
use super::{Failure, Output, messages};
use crate::experiment::counterfactual;
use crate::rules::Flaw;
use crate::scenario::{Problem, Problems, Scenario, Severity, in_bytes, json_schema};
use folkmoot_base::format;
use serde_json::{Value, json};
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot check partnership.toml                  errors, with line, column and a suggested fix
  folkmoot check partnership.toml --resolved       the whole scenario with every default filled in
  folkmoot check partnership.toml --dead           parameters that affect no metric
  folkmoot check --schema > scenario.schema.json   for editors that complete and check TOML

Drafting flaws are reported as warnings, each with a suggested fix. In JSON a warning is
{kind, place, found, expected, hint}, and `kind` is null or one of:
  gap_or_overlap      the cost limits of stages leave a gap or overlap
  rounded_threshold   rounding changes a threshold: 66.7% of nine seats is seven, but 2/3 is six
  unmet_quorum        a quorum is met less than one time in ten
  unreachable_stage   no proposal reaches a stage
  decisive_seat       one seat can pass or block everything, although no rule grants that power
  short_window        a stage ends before members have read the proposal
  office_at_meeting   a decision by one person has to wait for a meeting
  unheld_weight       nobody holds what votes are weighted by
  futile_objections   objections can never block a proposal
  short_runway        the money runs out before the run ends
Participation is measured in a few pilot runs without the adversary; no files are written. A stage that these
runs seldom reach is tested with extra proposals. If it still cannot be tested, it is listed (`untried`).

The limits for one run are the same on every machine: an estimated 400 MB of memory (about 500 000 members),
100 000 expected proposals (submitted or not), 10 million ticks, and 200 000 values (reporting dates times
metrics). A scenario above a limit is rejected, and the error names the key responsible. In a sweep, such a
design point becomes a row marked `too_large`.

A scenario or experiment file is limited to 2 MB, and a table of members to 32 MB, 500 000 rows and 3 million cells.
At most 50 errors and 50 warnings are listed at a time.";

/// Check a scenario for errors and drafting flaws
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The scenario file
    #[arg(required_unless_present = "schema")]
    scenario: Option<PathBuf>,
    /// Override the scenario key at a dotted path before checking; may be repeated
    #[arg(long = "set", value_name = "PATH=VALUE", value_parser = super::scenario::edit)]
    sets: Vec<super::scenario::Edit>,
    /// Print the whole scenario with every default filled in
    #[arg(long)]
    resolved: bool,
    /// List the parameters that affect no metric, varying each in turn over 8 runs with common random numbers
    #[arg(long, conflicts_with_all = ["resolved", "schema"])]
    dead: bool,
    /// Print the JSON Schema of scenario files
    #[arg(long, conflicts_with_all = ["scenario", "resolved"])]
    schema: bool,
    /// Print one JSON object: {name, warnings, notes, untried, parties, proposals, ticks, dates, bytes, loads, runway_months, resolved}, where
    /// `bytes` is the memory of a run, or with --dead {name, replicates, moved, dead, refused, failed}, or {error: {place, found, expected, hint}}
    #[arg(long)]
    pub json: bool,
}

/// Does what the arguments say.
pub fn run(args: &Args) -> Result<ExitCode, Failure> {
    let Some(path) = &args.scenario else {
        return messages::print(&format!("{:#}\n", json_schema()));
    };
    if args.dead {
        return super::inert_parameters::dead(path, &args.sets, args.json);
    }
    let (scenario, warnings, untried) = Scenario::review(path, &args.sets)?;
    // Without the rule that its question is about, it must be a scenario too.
    counterfactual(&scenario)?;
    let words = Problems(warnings.clone()).render(messages::colour());
    if !args.json && !words.is_empty() {
        messages::say_rendered(words.trim_end());
    }
    let whole = || match args.resolved {
        true => scenario.resolved.clone(),
        false => summary(&scenario) + &demand(&scenario) + &at_full_approval(&scenario, &warnings) + &not_tried(&untried),
    };
    Output::of(args.json, whole, || as_json(&scenario, &warnings, &untried, args.resolved)).print()
}

fn as_json(scenario: &Scenario, warnings: &[Problem], untried: &[String], is_resolved: bool) -> Value {
    let outlook = scenario.outlook();
    let loads: Value = scenario.cells.iter().zip(&outlook.loads).map(|(cell, load)| (cell.name.clone(), json!(load))).collect();
    let listed =
        |severity| warnings.iter().filter(|problem| problem.severity == severity).map(Problem::json).collect::<Vec<Value>>();
    json!({
        "name": scenario.name,
        "warnings": listed(Severity::Warning),
        "notes": listed(Severity::Note),
        "untried": untried,
        "parties": scenario.demand.parties,
        "proposals": scenario.demand.proposals().round(),
        "ticks": scenario.horizon.0,
        "dates": scenario.demand.dates,
        "bytes": scenario.demand.bytes().round(),
        "loads": loads,
        "runway_months": outlook.runway_months,
        "resolved": is_resolved.then_some(&scenario.resolved),
    })
}

fn summary(scenario: &Scenario) -> String {
    format!(
        "{} is valid: {}, {}, {}, {}, {}\n",
        scenario.name,
        count(scenario.demand.parties as usize, "member", "members"),
        count(scenario.bodies.len(), "body", "bodies"),
        count(scenario.cells.len(), "cell", "cells"),
        count(scenario.sources.len(), "proposal stream", "proposal streams"),
        count(scenario.kinds.len(), "kind of decision", "kinds of decision"),
    )
}

/// What one run asks for.
fn demand(scenario: &Scenario) -> String {
    let demand = &scenario.demand;
    let dates = count(demand.dates as usize, "reporting date", "reporting dates");
    let (ticks, ideas) = (count(scenario.horizon.0 as usize, "tick", "ticks"), format::fixed(demand.proposals(), 0));
    format!("a run has {ticks}, {dates} and about {ideas} proposals, and needs about {} of memory\n", in_bytes(demand.bytes()))
}

/// What would be asked of cells and money if everything submitted were approved.
fn at_full_approval(scenario: &Scenario, warnings: &[Problem]) -> String {
    let outlook = scenario.outlook();
    let loads = scenario.cells.iter().zip(&outlook.loads);
    let loads: Vec<String> = loads.map(|(cell, load)| format!("{} {}", cell.name, format::whole_percent(*load))).collect();
    let mut text = String::new();
    if !loads.is_empty() {
        text += &format!("if every proposal were approved, the load on cells would be: {}\n", loads.join(", "));
    }
    if let Some(months) = outlook.runway_months {
        text += if loads.is_empty() { "if every proposal were approved," } else { "and" };
        text += &format!(" the money would last {months:.1} months (a run lasts {:.1})\n", outlook.horizon_months);
        if months >= outlook.horizon_months && warnings.iter().any(|warning| warning.flaw == Some(Flaw::ShortRunway)) {
            text += "but not all of that money is available when work needs it: see the warning\n";
        }
    }
    text
}

/// That nothing is said of a stage must not pass for approval.
fn not_tried(stages: &[String]) -> String {
    let line = |path: &String| {
        format!(
            "not tested: participation in `{}`, because the pilot runs make too few decisions there\n",
            crate::text::visible(path)
        )
    };
    stages.iter().map(line).collect()
}
