//! Section 5 of the form: what the simulated figures rest on.

use super::results::Results;
use super::{FormSection, Grid, RECORDS, Topic};
use crate::compare::alerts::describe_suppositions;
use crate::power::watched_rows::steps_in_scope;
use crate::power::{TakingPart, differ_in_time_to_retract};
use folkmoot_base::format::{count_of, distinct, list};
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::text::{capital, is_plural};
use folkmoot_engine::control::by_body::funding_groups;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::AuthorityTable;
use folkmoot_runs::quantity::duration_words;

/// The index of the note on the simulated habits. That note is empty until they have been counted.
const PLACE_OF_RECORDS: usize = 2;

const RELIABLE: &str =
    "A difference is reliable if it also shows under nine in ten other plausible assumptions.";

pub(super) fn section(results: &Results, names: &[String]) -> FormSection {
    let sets = results.sets;
    let mut assumed = describe_taking_part(sets);
    assumed.push(if sets.iter().any(|set| set.declares_aims()) {
        "the groups have different aims".to_owned()
    } else {
        "all groups have the same aims".to_owned()
    });
    if sets.iter().any(|set| differ_in_time_to_retract([sets[0], set])) {
        assumed.push("some who give notice take it back, if they have the time".to_owned());
    }

    let mut section = with_assumptions(sets, results.ordinary.attack.as_deref(), &assumed);
    if sets.len() > 1 {
        section.notes[0] += &format!(" {RELIABLE}");
    }
    section.notes.extend(describe_suppositions(sets, names));
    section.notes.extend(describe_gaps(results));
    section
}

/// Returns the section for the first screen of `run`, whose alerts have the suppositions.
pub(super) fn section_of_run(scenario: &Scenario, attack: Option<&str>) -> FormSection {
    let mut scoped = scenario.clone();
    AuthorityTable::set_scope(vec![&mut scoped]);
    with_assumptions(&[scenario], attack, &describe_taking_part(&[&scoped]))
}

/// Returns the section with its three standing notes: the basis, the `assumed` clauses and the
/// habits.
fn with_assumptions(sets: &[&Scenario], attack: Option<&str>, assumed: &[String]) -> FormSection {
    let horizon = duration_words(sets[0].clock.days(sets[0].horizon));
    let honesty = match attack {
        Some(attack) => format!("In these runs, {attack}."),
        None => "Everybody is honest, unless a line names a theft.".to_owned(),
    };
    let basis = format!(
        "Simulated figures are averages over {horizon}, with assumed behaviour, and are not a forecast. {honesty}"
    );

    let mut sentences = Vec::new();
    for (at, clause) in assumed.iter().enumerate() {
        sentences.push(if at == 0 { format!("Assumed: {clause}.") } else { capital(clause) + "." });
    }

    FormSection {
        id: Topic::Basis.id(),
        title: "What does this rest on?".to_owned(),
        notes: vec![basis, sentences.join(" "), String::new()],
        details: vec![describe_omissions(sets)],
        ..FormSection::default()
    }
}

pub(super) fn set_records(section: &mut FormSection, habits: &str) {
    if !habits.is_empty() {
        section.notes[PLACE_OF_RECORDS] = format!("{RECORDS} {habits}");
    }
}

pub(super) fn grid(section: &FormSection) -> Grid {
    let mut grid = Grid::of_sentences(section.id, &section.title, "");
    for note in section.notes.iter().filter(|note| !note.is_empty()) {
        grid.say("note", note);
    }
    grid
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
fn describe_taking_part(sets: &[&Scenario]) -> Vec<String> {
    let mut habits: Vec<(String, TakingPart)> = Vec::new();
    for set in sets {
        for (stage, id) in steps_in_scope(set) {
            let body = &set.bodies[id.idx()];
            let who = name_each(&set.called(&body.name), body.seats(&set.groups));
            let at = habits.iter().position(|(known, _)| *known == who).unwrap_or(habits.len());
            if at == habits.len() {
                habits.push((who, TakingPart::default()));
            }
            habits[at].1.add_body(set, stage, id);
        }
    }
    let by_body: Vec<(String, String)> =
        habits.into_iter().filter_map(|(who, habit)| Some((who, habit.describe()?))).collect();

    let mut clauses = Vec::new();
    for habit in distinct(by_body.iter().map(|(_, habit)| habit)) {
        let mut alike = by_body.iter().filter(|(_, own)| own == habit).map(|(who, _)| who.clone());
        let first = alike.next().unwrap_or_default();
        clauses.push(format!("{first} {habit}"));

        let others: Vec<String> = alike.collect();
        if !others.is_empty() {
            clauses.push(format!("the same goes for {}", list(&others)));
        }
    }
    clauses
}

/// Names any one member of a body, as the subject of a sentence.
fn name_each(body: &str, n_seats: u32) -> String {
    match n_seats {
        1 => format!("the {body}"),
        _ if is_plural(body) => format!("each of the {body}"),
        _ => format!("each member of the {body}"),
    }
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
