//! `folkmoot check`: is this scenario sound, and what does it say in full?

use super::figures::count;
use super::{Failure, Output, talk};
use crate::experiment::counterfactual;
use crate::rules::Flaw;
use crate::scenario::{Problem, Problems, Scenario, Severity, in_bytes, json_schema};
use serde_json::{Value, json};
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot check partnership.toml                  errors, with line, column and a suggested fix
  folkmoot check partnership.toml --resolved       the whole scenario, every default written out
  folkmoot check partnership.toml --dead           parameters that move no metric
  folkmoot check --schema > scenario.schema.json   for editors that complete and check TOML

Drafting errors are warnings, each with what mends it. In JSON a warning is {kind, place, found, expected, hint},
and `kind` is null or one of:
  gap_or_overlap      limits of cost that do not meet
  rounded_threshold   66.7% of nine seats are seven, 2/3 are six
  unmet_quorum        met less than one time in ten
  unreachable_stage   nothing comes to it
  decisive_seat       one seat passes or stops everything, and no rule says so
  short_window        time is over before people have read
  office_at_meeting   what one person decides waits for a meeting
  unheld_weight       nobody holds what is counted
  futile_objections   objections that are never enough
  short_runway        the money ends before the run does
Who reads and votes is counted in a few trial runs without the adversary; nothing is written. A stage that
they seldom come to is sent proposals of its own; one that could not be tried even so is named (`untried`).

One run may be expected to take 400 MB of memory, to have 100 000 ideas and to last 10 million ticks, on every
machine alike: half a million parties; dates times metrics go up to 200 000. What asks for more is refused at
the key that makes it so; as a point of a sweep it is a row that says `too_large`.

A scenario or experiment file may have 2 MB; a table of members 32 MB, 500 000 rows and 3 million cells.
At most 50 errors and 50 warnings are listed at a time.";

/// Check a scenario: what is wrong with it, and what is drafted badly
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The scenario file
    #[arg(required_unless_present = "schema")]
    scenario: Option<PathBuf>,
    /// Change the scenario at a dotted path before checking it; may be given more than once
    #[arg(long = "set", value_name = "PATH=VALUE", value_parser = super::scenario::edit)]
    sets: Vec<super::scenario::Edit>,
    /// Print the whole scenario, every default written out
    #[arg(long)]
    resolved: bool,
    /// Vary every parameter, one at a time, over 8 replicates under the same dice, and list what moves no metric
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
        return talk::print(&format!("{:#}\n", json_schema()));
    };
    if args.dead {
        return super::dead::dead(path, &args.sets, args.json);
    }
    let (scenario, warnings, untried) = Scenario::review(path, &args.sets)?;
    // Without the rule that its question is about, it must be a scenario too.
    counterfactual(&scenario)?;
    let words = Problems(warnings.clone()).render(talk::colour());
    if !args.json && !words.is_empty() {
        talk::say_rendered(words.trim_end());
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
        "{} is sound: {}, {}, {}, {}, {}\n",
        scenario.name,
        count(scenario.demand.parties as usize, "party", "parties"),
        count(scenario.bodies.len(), "body", "bodies"),
        count(scenario.cells.len(), "cell", "cells"),
        count(scenario.sources.len(), "stream of proposals", "streams of proposals"),
        count(scenario.kinds.len(), "kind of decision", "kinds of decision"),
    )
}

/// What one run asks for.
fn demand(scenario: &Scenario) -> String {
    let demand = &scenario.demand;
    let dates = count(demand.dates as usize, "reporting date", "reporting dates");
    let (ticks, ideas) = (count(scenario.horizon.0 as usize, "tick", "ticks"), demand.proposals());
    format!("a run has {ticks}, {dates} and about {ideas:.0} ideas, and takes about {} of memory\n", in_bytes(demand.bytes()))
}

/// What would be asked of cells and money if everything submitted were approved.
fn at_full_approval(scenario: &Scenario, warnings: &[Problem]) -> String {
    let outlook = scenario.outlook();
    let loads = scenario.cells.iter().zip(&outlook.loads);
    let loads: Vec<String> = loads.map(|(cell, load)| format!("{} {:.0} %", cell.name, load * 100.0)).collect();
    let mut text = String::new();
    if !loads.is_empty() {
        text += &format!("if all that is submitted were approved, cells would be busy: {}\n", loads.join(", "));
    }
    if let Some(months) = outlook.runway_months {
        text += if loads.is_empty() { "if all that is submitted were approved," } else { "and" };
        text += &format!(" the money would last {months:.1} months, and a run lasts {:.1}\n", outlook.horizon_months);
        if months >= outlook.horizon_months && warnings.iter().any(|warning| warning.flaw == Some(Flaw::ShortRunway)) {
            text += "but that counts all of it, and not all is at hand when work needs it: see the warning\n";
        }
    }
    text
}

/// That nothing is said of a stage must not pass for approval.
fn not_tried(stages: &[String]) -> String {
    let line = |path: &String| {
        format!(
            "not tried: whether enough take part in `{}`, which trial runs decide too little in\n",
            crate::text::visible(path)
        )
    };
    stages.iter().map(line).collect()
}
