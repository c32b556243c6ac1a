//! Section 5 of the form: what the simulated figures rest on.

use super::results::Results;
use super::{FormSection, RECORDS};
use crate::compare::alerts::describe_suppositions;
use crate::power::watched_rows::steps_in_scope;
use crate::power::{TakingPart, differ_in_time_to_retract};
use folkmoot_base::format::{count_of, distinct, list};
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::text::capital;
use folkmoot_engine::control::by_body::funding_groups;
use folkmoot_engine::scenario::Scenario;

/// The index of the note on the simulated habits. That note is empty until they have been counted.
const PLACE_OF_RECORDS: usize = 1;

pub(super) fn section(results: &Results, names: &[String]) -> FormSection {
    let sets = results.sets;
    let mut assumed = describe_taking_part(results);
    assumed.push(if sets.iter().any(|set| set.declares_aims()) {
        "The groups have different aims.".to_owned()
    } else {
        "All groups have the same aims.".to_owned()
    });
    if sets.iter().any(|set| differ_in_time_to_retract([sets[0], set])) {
        assumed.push("Some who give notice take it back, if they have the time.".to_owned());
    }
    assumed.extend(describe_suppositions(sets, names));

    let mut notes = vec![assumed.join(" "), String::new()];
    notes.extend(describe_gaps(results));
    notes.push(describe_omissions(sets));
    FormSection {
        id: "assumptions",
        title: "Assumptions".to_owned(),
        notes,
        ..FormSection::default()
    }
}

pub(super) fn set_records(section: &mut FormSection, habits: &str) {
    if !habits.is_empty() {
        section.notes[PLACE_OF_RECORDS] = format!("{RECORDS} {habits}");
    }
}

/// Says what no simulation covers, as far as it can matter to these rule sets.
fn describe_omissions(sets: &[&Scenario]) -> String {
    let mut parts = vec!["bargaining and lobbying", "whether people find the rules fair"];
    if sets.iter().any(|set| set.organisation.exit.takes != Takes::Nothing) {
        parts.push("whether the terms attract funders, or a refund tempts them to leave");
    } else if sets.iter().any(|set| !funding_groups(set).is_empty()) {
        parts.push("whether the terms attract those who pay");
    }
    parts.extend(["whether a control deters a thief", "the most that a thief would take"]);
    format!("Not simulated: {}.", parts.join("; "))
}

/// Words the attendance and the reading of the bodies on the changed rows, alike bodies together.
fn describe_taking_part(results: &Results) -> Vec<String> {
    let mut habits: Vec<(String, TakingPart)> = Vec::new();
    for set in results.sets {
        for (stage, body) in steps_in_scope(set) {
            let name = set.called(&set.bodies[body.idx()].name);
            let at = habits.iter().position(|(known, _)| *known == name).unwrap_or(habits.len());
            if at == habits.len() {
                habits.push((name, TakingPart::default()));
            }
            habits[at].1.add_body(set, stage, body);
        }
    }
    let by_body: Vec<(String, String)> =
        habits.into_iter().filter_map(|(name, habit)| Some((name, habit.describe()?))).collect();

    let mut sentences = Vec::new();
    for habit in distinct(by_body.iter().map(|(_, habit)| habit)) {
        let names = by_body.iter().filter(|(_, own)| own == habit).map(|(name, _)| name.clone());
        sentences.push(format!("{}: each member {habit}.", capital(&list(&distinct(names)))));
    }
    sentences
}

/// Says which simulations and sets of assumptions are left out.
fn describe_gaps(results: &Results) -> Vec<String> {
    let mut gaps = Vec::new();
    for comparison in [results.ordinary.comparison, results.stated.comparison] {
        let n_failed: u64 = comparison.failed.iter().sum();
        if n_failed > 0 {
            gaps.push(format!("Not counted: {} that failed.", count_of(n_failed, "simulation")));
        }
        if let Some(coverage) = &comparison.coverage {
            gaps.extend(coverage.describe_agreement());
            gaps.extend(coverage.warning.iter().map(|warning| format!("{}.", capital(warning))));
        }
    }
    distinct(gaps)
}
