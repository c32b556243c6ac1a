//! `folkmoot stress --goal tactics`: what groups can gain without breaking a rule.

mod files;
mod screen;
pub(crate) mod words;

use super::Args;
use super::session::Session;
use crate::cli::command_line::{Line, file_name};
use crate::cli::{Failure, Output, supervisor};
use crate::report::json;
use crate::runs::MODEL_VERSION;
use crate::scenario::Scenario;
use crate::stress::tactics::{Outcome, Tactics, find_tactics, sincere};
use crate::text::capital;
use serde_json::{Value, json};
use std::process::ExitCode;

/// About how many runs a search makes besides its verdicts, and how many verdicts.
const EXPECTED_RUNS: [u64; 2] = [5_000, 25];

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
    let terms = json!({ "goal": "tactics", "replicates": args.replicates });
    let mut session =
        Session::open(args, scenario, ("tactics", files::TABLE), [terms.clone(), Value::Null])?;
    let (found, n_runs) = session.run(
        EXPECTED_RUNS[0] + EXPECTED_RUNS[1] * args.replicates,
        |lab, _| {
            Ok((find_tactics(lab, scenario, args.replicates, !args.no_mitigations)?, lab.n_runs()))
        },
        || Ok(()),
    )?;

    let command = |file: String| {
        let line = Line::new("stress").words([file]).sets(&args.sets).option("--goal", ["tactics"]);
        let line =
            line.flag("--no-mitigations", args.no_mitigations).option("--seed", [scenario.seed]);
        line.option("--replicates", [args.replicates]).0
    };
    let (folder, plot_command) = (&session.folder, command(file_name(&args.scenario)));
    let screen = screen::Screen {
        scenario,
        found: &found,
        folder,
        replicates: args.replicates,
        all: args.all,
    };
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
    report_cards(&found);
    let output = files::attach(
        Output::new(args.json, text, || json::merge(head, json!(found))),
        scenario,
        &found,
    );
    output.picture("tactics", files::plot(&screen, &plot_command)).deliver(folder, folder)?;
    session.close()?;
    Ok(ExitCode::SUCCESS)
}

/// Reports the rows as cards, for the workbench that supervises the search.
fn report_cards(found: &Tactics) {
    let card = |title: String, text: String, edits: Value| json!({ "title": capital(&title), "text": text, "edits": edits });
    let tactic = |it: &Outcome| card(words::gain(it), words::cost(it), json!(it.edits));
    let threat = |it: &Outcome| {
        card(words::threat(it), capital(&format!("by {}.", it.tactic.how)), json!(it.edits))
    };
    let remedies = found.tactics.iter().filter_map(|it| Some((it, it.remedies.as_ref()?.first()?)));
    let remedies = remedies.map(|(it, remedy)| {
        card(
            remedy.change.words.clone(),
            words::remedy_effect(it, remedy),
            json!(remedy.change.edits),
        )
    });
    supervisor::report_cards(
        "tactics",
        found.tactics.iter().chain(&found.advice).map(tactic).collect(),
    );
    supervisor::report_cards(
        "threats",
        words::notable_threats(found).into_iter().map(threat).collect(),
    );
    if !found.tactics.is_empty() {
        supervisor::report_cards("changes", remedies.collect());
    }
}
