//! The alerts that open a page: that the money runs out, that meetings hardly ever reach their
//! quorum, and what the model assumes, for example about blocs.
//!
//! The functions take the rule sets, their names as they stand in a sentence, and the mean of a
//! metric by rule set and id. With no names, the sentence is about a single scenario.

pub use folkmoot_runs::quantity::failures::{MeanOf, describe_money_running_out};

use folkmoot_base::format::distinct;
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::CountedPeriod;
use folkmoot_engine::scenario::{Body, Scenario};
use folkmoot_explain::blocs::describe_blocs;
use folkmoot_runs::quantity::attack_clause;
use folkmoot_runs::quantity::failures::{describe_failures, under};

/// Returns a sentence for each alert that applies, starting with money that runs out.
/// `include_attack` says whether the runs behind `mean` include the scenario's attack.
pub fn describe_alerts_of(
    scenarios: &[&Scenario],
    names: &[String],
    include_attack: bool,
    mean: MeanOf,
) -> Vec<String> {
    let mut alerts = describe_failures(scenarios, names, include_attack, mean);
    alerts.extend(describe_suppositions(scenarios, names));
    alerts
}

/// Returns the alerts that need no runs: declared blocs, too short a horizon, and what the model of
/// elections leaves out.
pub fn describe_suppositions(scenarios: &[&Scenario], names: &[String]) -> Vec<String> {
    let mut sentences = describe_blocs_of(scenarios, names);
    sentences.extend(scenarios.iter().find_map(|it| describe_short_run(it)));
    sentences.extend(describe_missing_competence(scenarios));
    sentences
}

/// Asks for a longer run if no whole cycle of a calendar has the time to be decided.
fn describe_short_run(scenario: &Scenario) -> Option<String> {
    let kind = CountedPeriod::of_kinds(scenario).iter().position(|period| !period.is_whole)?;
    Some(format!(
        "The run is too short to count {} requests fairly: it needs a longer horizon.",
        scenario.called(&scenario.kinds[kind].name)
    ))
}

/// Returns a warning if the rule sets do not all face the same insiders and plan of attack.
pub(crate) fn describe_different_attacks(scenarios: &[&Scenario]) -> Option<String> {
    let attacks = scenarios.iter().map(|scenario| {
        let plan = scenario.organisation.adversary.as_ref().map(|it| &it.plan);
        (attack_clause(&[scenario]), plan)
    });
    let warning = "Not all face the same attack: this compares organisations, not only rules.";
    (distinct(attacks).len() > 1).then(|| warning.to_owned())
}

fn describe_blocs_of(scenarios: &[&Scenario], names: &[String]) -> Vec<String> {
    let descriptions: Vec<_> = scenarios.iter().map(|it| describe_blocs(it)).collect();
    let sentence = |bloc: String| {
        let sets: Vec<_> =
            (0..descriptions.len()).filter(|set| descriptions[*set].contains(&bloc)).collect();
        capital(&format!("{}{bloc}.", under(&sets, names)))
    };
    distinct(descriptions.concat()).into_iter().map(sentence).collect()
}

/// Warns where one rule set elects a body that another fills in some other way.
fn describe_missing_competence(scenarios: &[&Scenario]) -> Option<String> {
    let differs = |one: &Body, other: &Body| {
        one.name == other.name && one.elected.is_some() != other.elected.is_some()
    };
    let mut bodies = scenarios.iter().skip(1).flat_map(|it| &it.bodies);
    let is_about_electing =
        bodies.any(|body| scenarios[0].bodies.iter().any(|it| differs(it, body)));
    is_about_electing.then(|| "In this model, electors do not see a candidate\u{2019}s competence, so an election picks no abler people.".to_owned())
}
