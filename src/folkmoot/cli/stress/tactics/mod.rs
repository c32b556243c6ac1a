//! `folkmoot stress --goal tactics`: what groups can gain without breaking a rule.

mod files;
mod screen;

use super::Args;
use super::session::Session;
use crate::cli::command_line::{Line, file_name};
use crate::cli::{Failure, Output, supervisor};
use crate::report::json;
use folkmoot_analysis::stress::SearchOptions;
use folkmoot_analysis::stress::tactics::{find_tactics, sincere};
use folkmoot_analysis::stress::words::tactics as words;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::MODEL_VERSION;
use serde_json::{Value, json};
use std::process::ExitCode;

/// Estimates for the progress bar: the fixed number of runs of a search, and the number of
/// verdicts, each of which takes `--replicates` runs.
const EXPECTED_RUNS: [u64; 2] = [5_000, 25];

/// Returns the options that identify the search.
pub(super) fn terms(args: &Args, scenario: &Scenario) -> Value {
    json!({ "goal": "tactics", "replicates": replicates(args, scenario) })
}

/// Returns the number of runs behind each verdict.
fn replicates(args: &Args, scenario: &Scenario) -> u64 {
    args.replicates.unwrap_or(SearchOptions::usual(scenario).replicates)
}

/// Searches for tactics, threats and remedies.
///
/// # Errors
/// As [`super::run`], and for an option that only an adversary has.
pub(super) fn run(args: &Args, scenario: &Scenario) -> Result<ExitCode, Failure> {
    let options = [
        ("--budget", args.budget.is_some()),
        ("--moves", !args.moves.is_empty()),
        ("--search-runs", args.search_runs.is_some()),
    ];
    if let Some((option, _)) = options.into_iter().find(|(_, is_given)| *is_given) {
        let hint = format!(
            "omit `{option}`: tactics cost nothing, and `--replicates` sets the number of runs"
        );
        return Err(Failure::wrong(option, "`--goal tactics`", "a goal of an adversary", &hint));
    }
    sincere(scenario)?;
    let replicates = replicates(args, scenario);
    let terms = terms(args, scenario);
    let mut session =
        Session::open(args, scenario, "tactics", files::TABLE, [terms.clone(), Value::Null])?;
    let (found, n_runs) = session.run(
        EXPECTED_RUNS[0] + EXPECTED_RUNS[1] * replicates,
        |lab, _| Ok((find_tactics(lab, scenario, replicates, !args.no_mitigations)?, lab.n_runs())),
        || Ok(()),
    )?;

    let command = |file: String| {
        let line = Line::new("stress").words([file]).sets(&args.sets).option("--goal", ["tactics"]);
        let line =
            line.flag("--no-mitigations", args.no_mitigations).option("--seed", [scenario.seed]);
        line.option("--replicates", [replicates]).0
    };
    let folder = &session.folder;
    let plot_command = command(file_name(&args.scenario));
    let screen = screen::Screen { scenario, found: &found, folder, replicates, all: args.all };
    let text = || {
        format!(
            "{}To reproduce: {}\n",
            screen.render(),
            command(args.scenario.display().to_string())
        )
    };
    let head = json!({
        "scenario": scenario.name, "seed": json::seed(scenario.seed), "model_version": MODEL_VERSION, "terms": terms, "runs": n_runs,
    });
    for (name, list) in words::cards(&found) {
        supervisor::report_cards(name, list);
    }
    let output = files::attach(
        Output::new(args.json, text, || json::merge(head, json!(found))),
        scenario,
        &found,
    );
    output.picture("tactics", files::plot(&screen, &plot_command)).deliver(folder, folder)?;
    session.close()?;
    Ok(ExitCode::SUCCESS)
}
