//! Runs background jobs in a web worker, on one thread and without files: the brief, and the
//! searches for attacks and tactics.

use super::{NEVER, Publish};
use crate::brief::Brief;
use crate::jobs::{JobKind, goal};
use crate::rejection::Rejection;
use crate::results::Runner;
use crate::take_home::Setup;
use folkmoot_analysis::stress::tactics::find_tactics;
use folkmoot_analysis::stress::words::{Wording, tactics};
use folkmoot_analysis::stress::{Halt, PlanEvaluator, SearchOptions, Step, find_attacks, remedies};
use folkmoot_engine::scenario::Scenario;
use serde_json::{Value, json};

/// Runs a job, and publishes each list of cards as soon as it is known. Only the brief returns
/// content: its `page` for the dialog, and its `html`.
pub(super) fn run(
    kind: JobKind,
    setup: &Setup,
    runner: &Runner,
    date: &str,
    publish: Publish,
) -> Result<Value, Rejection> {
    let session = setup.session("rules.toml", 0)?;
    let [_, draft] = session.valid_pair()?.scenarios();
    let report = |name: &str, list: Value| publish("cards", &json!({ name: list }));
    let searched = match kind {
        JobKind::Brief => {
            let brief = Brief::make(setup, runner, date, &NEVER)?;
            return Ok(json!({ "page": brief, "html": brief.html }));
        }
        JobKind::Stress => stress(draft, &report),
        JobKind::Tactics => search_tactics(draft, &report),
    };
    searched.map(|()| json!({})).map_err(Rejection::from)
}

fn stress(scenario: &Scenario, report: &dyn Fn(&str, Value)) -> Result<(), Halt> {
    let terms =
        &SearchOptions { goal: goal(scenario), ..SearchOptions::short(scenario) }.for_readers();
    terms.check(scenario)?;
    let words = Wording { scenario, terms };
    let lab = &mut PlanEvaluator::new(scenario, 1, &NEVER, &|_| ())?;

    let attacks = find_attacks(lab, scenario, terms, &|step| {
        if let Step::NamedAttacks(found) = step {
            report("attacks", words.attack_cards(found));
        }
    })?;
    report("findings", words.findings_card(&attacks, None));
    report("attacks", words.attack_cards(&attacks));

    if let Some(found) = remedies(lab, scenario, terms, &attacks, &|_| ())? {
        report("findings", words.findings_card(&attacks, Some(&found)));
        report("changes", words.remedy_cards(&attacks, &found));
    }
    Ok(())
}

fn search_tactics(scenario: &Scenario, report: &dyn Fn(&str, Value)) -> Result<(), Halt> {
    let lab = &mut PlanEvaluator::new(scenario, 1, &NEVER, &|_| ())?;
    let found = find_tactics(lab, scenario, SearchOptions::usual(scenario).replicates, true)?;
    tactics::cards(&found).into_iter().for_each(|(name, list)| report(name, list));
    Ok(())
}
