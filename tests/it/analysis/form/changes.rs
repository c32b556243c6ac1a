//! Section 1 of the form states every difference, and each one once.

use crate::support::{edited, try_edited};
use folkmoot_analysis::report::form::{FormSection, describe_changes, sections_from_rules};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::AuthorityTable;

const HOUSING: &str = include_str!("../../../../scenarios/parts/housing_cooperative.toml");

const BODY: &str = "bodies.committee";
const BODY_EDITS: &[(&str, &str)] = &[
    ("meets.every", "\"14 days\""),
    ("meets.quorum", "\"70%\""),
    ("meets.attendance", "\"90%\""),
    ("meets.slots", "2"),
    ("meets.notice", "\"5 days\""),
    ("meets.reconvene", "{ after = \"7 days\" }"),
    ("elected.seats", "9"),
    ("elected.term", "\"2 years\""),
    ("elected.ballot", "\"stv\""),
    ("limit", "{ request = 5000 }"),
    ("wallet", "{ amount = 9000 }"),
    ("forum", "true"),
];

const STEP: &str = "decisions.repair.route.committee";
const STEP_EDITS: &[(&str, &str)] = &[
    ("vote.body", "\"members\""),
    ("vote.period", "\"40 days\""),
    ("vote.majority", "{ at_least = \"2/3\" }"),
    ("vote.quorum", "{ for = \"30%\" }"),
    ("vote.approval", "\"40%\""),
    ("recuse", "\"proposer\""),
    ("on_lapse", "\"accept\""),
    ("at_a_time", "2"),
    ("one_per", "\"3 days\""),
    ("when", "{ cost_above = 300 }"),
];

fn changes(sets: &[&Scenario]) -> FormSection {
    let [changes, _] = sections_from_rules(sets);
    changes
}

/// Returns the label and the cells of each line for an amendment of the housing co-operative.
fn lines(edits: &[(&str, &str)]) -> Vec<String> {
    let section = changes(&[&edited(HOUSING, &[]), &edited(HOUSING, edits)]);
    section
        .lines
        .iter()
        .map(|it| format!("{} | {} | {}", it.label, it.cells[0].text, it.cells[1].text))
        .collect()
}

/// Checks for every pair of edits that a report differs from that of either edit alone.
fn assert_complete<T: PartialEq>(report: fn(&[&Scenario]) -> T) {
    // Without a time limit the step could not lapse, and `on_lapse` would change nothing.
    let limit = ("decisions.repair.route.committee.lapses_after", "\"60 days\"");
    let base = edited(HOUSING, &[limit]);
    for (table, edits) in [(BODY, BODY_EDITS), (STEP, STEP_EDITS)] {
        let paths: Vec<String> = edits.iter().map(|(key, _)| format!("{table}.{key}")).collect();
        let edits: Vec<_> =
            paths.iter().zip(edits).map(|(path, it)| (path.as_str(), it.1)).collect();
        let singles: Vec<T> =
            edits.iter().map(|it| report(&[&base, &edited(HOUSING, &[limit, *it])])).collect();

        for first in 0..edits.len() {
            for second in 0..first {
                let pair = [limit, edits[first], edits[second]];
                let Ok(both) = try_edited(HOUSING, &pair) else { continue };
                let double = report(&[&base, &both]);
                assert!(double != singles[first] && double != singles[second], "{pair:?}");
            }
        }
    }
}

#[test]
#[ignore = "gate"]
fn no_edit_hides_another_in_the_list_of_changes() {
    assert_complete(changes);
}

#[test]
fn no_edit_hides_another_in_the_table() {
    assert_complete(AuthorityTable::of);
}

#[test]
fn a_changed_count_takes_one_line() {
    assert_eq!(
        lines(&[("people.households.count", "50")]),
        ["The households | 60 members. | 50 members."]
    );
}

#[test]
fn a_change_of_meetings_repeats_no_row() {
    let edits = [
        ("bodies.members.meets.quorum", "\"50%\""),
        ("bodies.members.meets.reconvene", "{ after = \"7 days\" }"),
    ];
    let section = changes(&[&edited(HOUSING, &[]), &edited(HOUSING, &edits)]);
    assert_eq!(section.lines.iter().filter(|line| line.question.is_some()).count(), 1);
}

#[test]
fn a_new_second_call_is_stated_once() {
    let second_call = ("bodies.members.meets.reconvene", "{ after = \"7 days\" }");
    let changes = describe_changes([&edited(HOUSING, &[]), &edited(HOUSING, &[second_call])]);
    assert_eq!(changes.concat().matches("a second meeting").count(), 1, "{changes:?}");
}

#[test]
fn a_quorum_of_votes_in_favour_differs_from_one_of_turnout() {
    let path = format!("{STEP}.vote.quorum");
    assert_ne!(
        lines(&[(&path, "{ for_weight = 3 }")]),
        lines(&[(&path, "{ participation_weight = 3 }")])
    );
}

#[test]
fn labels_and_seeds_are_no_changes() {
    assert!(lines(&[("names.members", "\"assembly\""), ("seed", "8")]).is_empty());
}
