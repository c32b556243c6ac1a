//! `trace` and `explain` on rules and members that change.

use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::{Basis, Scenario};
use folkmoot_explain::constitution;
use folkmoot_explain::names::Names;
use folkmoot_explain::story::{Focus, Narrator};
use std::path::Path;

/// A board that knows all and always votes, a cell, and one that may come later.
const SCENARIO: &str = r#"
schema   = 1
question = "What changes?"
horizon  = "120 days"
[people.board]
archetype = "institutional_funder"
count     = 3
pledge    = 100_000
context   = 1
turnout   = "100%"
exit_threshold = -100
seats     = ["board"]
[bodies.board]
kind = "council"
[cells.kitchen]
members = 4
people  = { exit_threshold = -100 }
work    = { arrivals = "1 per 3 days", size = 1_000 }
[cells.garden]
members = 2
later   = true
[[decisions.operational.route]]
name     = "wait"
timelock = { delay = "20 days" }
[[decisions.bylaws.route]]
name = "vote"
vote = { body = "board", period = "7 days" }
[changes.growth]
at   = "30 days"
does = [{ joins = { group = "kitchen", count = 2 } }, { purpose = [0, 1] }]
"#;

const PILOT: (&str, &str) = (
    "changes.pilot",
    r#"{ after = ["growth"], wait = "10 days", proposed = { body = "board", kind = "bylaws", merit = 5 }, lasts = "40 days",
         confirm = "20 days", pending = "restart", set = { "decisions.operational.route.wait.timelock.delay" = "2 days" } }"#,
);

fn scenario(edits: &[(&str, &str)]) -> Scenario {
    let edits: Vec<_> =
        edits.iter().map(|(path, value)| ((*path).to_owned(), value.replace('\n', ""))).collect();
    Scenario::parse_with("kitchen", SCENARIO, &edits)
        .unwrap_or_else(|problems| panic!("{problems}"))
        .0
}

fn narrate(scenario: &Scenario, focus: Focus) -> String {
    let mut teller = Narrator::new(scenario, focus);
    let mut sim = Simulation::new(scenario, 0);
    let mut lines = Vec::new();
    while sim.step() {
        lines.extend(teller.hear(sim.world(), sim.events()));
    }
    lines.extend(teller.in_all(sim.world()));
    lines.join("\n")
}

fn explain(scenario: &Scenario) -> String {
    let chapters = constitution::chapters(scenario).into_iter();
    let clauses = chapters.flat_map(|chapter| {
        chapter.clauses.into_iter().map(move |clause| (chapter.title.clone(), clause))
    });
    clauses.map(|(title, clause)| format!("{title}: {}\n", clause.sentences.text())).collect()
}

#[track_caller]
fn assert_in_order(text: &str, parts: &[&str]) {
    let mut rest = text;
    for part in parts {
        rest = rest
            .split_once(part)
            .unwrap_or_else(|| panic!("`{part}` is missing or out of order in:\n{text}"))
            .1;
    }
}

#[test]
fn a_pilot_is_narrated_from_its_trigger_to_its_confirmation() {
    let scenario = scenario(&[PILOT]);
    let adoption = [
        "growth began 10 days ago",
        "motion to adopt pilot",
        "merit",
        "is carried",
        "Change pilot begins",
        "2 days",
    ];
    let whole = narrate(&scenario, Focus::Everything);
    assert_in_order(
        &whole,
        &[
            "Change growth begins",
            "jumps by 1 on axis 2",
            "Two members join the kitchen team",
            adoption[0],
        ],
    );
    assert_in_order(
        &whole,
        &[
            &adoption[..],
            &["starts again", "motion to confirm", "now permanent", "growth on day 30"],
        ]
        .concat(),
    );
    assert_in_order(&narrate(&scenario, Focus::Proposal("pilot-1".to_owned())), &adoption);
    assert!(!whole.contains("accused") && !whole.contains("expires"), "{whole}");
}

#[test]
fn only_the_condition_that_holds_is_reported_with_its_value_and_bounds() {
    let when = r#"[{ backlog = { above = 1000 } }, { members = { of = "kitchen", above = 5 } }]"#;
    let split = format!(
        r#"{{ when = {when}, does = [{{ splits = {{ cell = "kitchen", into = "garden" }} }}] }}"#
    );
    let scenario = scenario(&[("changes.split", &split)]);
    let whole = narrate(&scenario, Focus::Everything);
    assert_in_order(
        &whole,
        &[
            "members of the kitchen team is 6 (above 5)",
            "three members form cell garden",
            "2 joined, 0 left",
        ],
    );
    assert!(!whole.contains("open requests"), "{whole}");
    let follow = |name| {
        narrate(
            &scenario,
            Focus::Party(Names::of(&scenario).find_party(name).expect("a newcomer has a name")),
        )
    };
    assert_in_order(
        &follow("kitchen 6"),
        &["kitchen 6 joins", "becomes garden 3", "has become garden 3"],
    );
    assert_in_order(&follow("garden 3"), &["having been kitchen 6", "still a member"]);
}

#[test]
fn a_survey_that_triggers_nothing_is_still_minuted() {
    let review = r#"{ every = "50 days", when = [{ unhappy = { of = "board", above = "1/3", response = 1 } }], does = [{ loses = 1 }] }"#;
    let whole = narrate(&scenario(&[("changes.review", review)]), Focus::Everything);
    assert_in_order(
        &whole,
        &["none of the three who answer is unhappy; nothing follows", "never began: review"],
    );
}

#[test]
fn the_closure_of_a_cell_is_the_reason_why_its_proposals_end() {
    let closure =
        r#"{ at = "60 days", does = [{ leaves = { group = "kitchen" } }, { loses = "50%" }] }"#;
    let whole = narrate(&scenario(&[("changes.closure", closure)]), Focus::Everything);
    assert_in_order(
        &whole,
        &[
            "Cell kitchen closes; six members leave",
            "is lost",
            "void: its cell has closed; it is withdrawn",
            " lost, ",
        ],
    );
}

#[test]
fn a_successor_is_reported_in_place_of_the_member_who_left() {
    let edits = [
        ("cells.kitchen.turnover", "\"1 per 60 days\""),
        ("cells.kitchen.replaced_after", "\"5 days\""),
    ];
    let whole = narrate(&scenario(&edits), Focus::Everything);
    let (before, _) = whole.split_once(" leaves: it moves on").expect("somebody leaves");
    let leaver = before.rsplit("kitchen ").next().expect("it has a number");
    assert_in_order(&whole, &["it moves on", &format!("in place of kitchen {leaver}")]);
}

#[test]
fn a_change_is_explained_and_a_frozen_version_is_a_plain_rule_set() {
    let changing = scenario(&[PILOT]);
    let parts = [
        "At the start",
        "Change: growth",
        "Two members join",
        "10 days after \"growth\"",
        "20 days",
        "2 days",
        "expires after",
    ];
    assert_in_order(&explain(&changing), &parts);
    let is_qualified = |scenario: &Scenario| -> Vec<bool> {
        constitution::prospects(scenario)
            .iter()
            .map(|one| one.time.sentences.text().contains("unless the rules change"))
            .collect()
    };
    assert_eq!(is_qualified(&changing), [true, false]);
    let frozen = scenario(&[PILOT, ("under", "\"pilot\"")]);
    assert_in_order(&explain(&frozen), &["kitchen team of six", "2 days"]);
    assert!(!explain(&frozen).contains("Change") && is_qualified(&frozen) == [false, false]);
}

#[test]
fn rule_sets_that_differ_only_in_a_change_are_not_identical() {
    let redlines = constitution::redlines([
        &scenario(&[]),
        &scenario(&[("changes.growth.at", "\"45 days\"")]),
    ]);
    assert!(
        matches!(&redlines[..], [only] if only.added.text().contains("45 days")),
        "{redlines:?}"
    );
}

#[test]
fn the_numbers_in_the_edits_of_a_change_have_paths_that_can_be_set() {
    let file = Path::new("scenarios/partnership_lifecycle.toml");
    let (_, numbers) =
        Scenario::load_with_parameters(file, &[]).unwrap_or_else(|problems| panic!("{problems}"));
    let window = numbers
        .iter()
        .find(|number| number.path.starts_with("changes.longer_review.set."))
        .expect("it has a number");
    let edits = [
        (window.path.clone(), window.with(9.0)),
        ("under".to_owned(), "\"longer_review\"".to_owned()),
    ];
    let (frozen, _) =
        Scenario::load_with(file, &edits).unwrap_or_else(|problems| panic!("{problems}"));
    assert!(window.by_author && explain(&frozen).contains("9 days"));
    let values = frozen.stipulations(file, &edits).unwrap_or_else(|problems| panic!("{problems}"));
    assert!(
        values.iter().any(|value| value.path == "audit.finds" && value.warrant == Basis::Author)
    );
}

#[test]
fn a_rare_event_is_told_in_years() {
    for (rate, words) in [
        ("'1 per 50 years'", "once in 50 years on average"),
        ("'1 per 500 days'", "once in 500 days on average"),
    ] {
        let text = explain(&scenario(&[("people.board.turnover", rate)]));
        assert!(text.contains(&format!("leaves for personal reasons {words}")), "{text}");
    }
}
