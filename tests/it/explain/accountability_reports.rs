//! `explain`, `trace`, `compare` and the brief on limits, sanctions, audits and instalments.

use crate::support::edited;
use folkmoot_analysis::compare::comparison::{Changes, Fates};
use folkmoot_analysis::report::brief::analysis::Criterion;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::constitution;
use folkmoot_explain::names::Names;
use folkmoot_explain::story::{Focus, Narrator};

/// A clerk who pays herself, is found out at the first check, and is dismissed by the board.
const SCENARIO: &str = r#"
schema   = 1
question = "What follows a theft?"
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
[cells.clerk]
members = 1
[decisions.operational]
brought_by  = ["clerk"]
limit       = { request = 30_000 }
instalments = { count = 3, every = "30 days", checked = "100%" }
[[decisions.operational.route]]
name     = "wait"
timelock = { delay = "1 day" }
[[decisions.membership.route]]
name = "hearing"
vote = { body = "board", period = "7 days" }
[sanctions]
suspend = "60 days"
dismiss = { proposed = { body = "board", kind = "membership" } }
recover = { share = "50%", takes = "20 days" }
[audit]
every = "100 days"
cost  = 500
[adversary]
insiders  = { group = "clerk", seats = 1 }
discovery = "100 years"
plan      = [{ self_deal = { sum = 30_000, diverted = "100%", every = "1 year" } }]
[captured]
drained_above = "50%"
"#;

fn scenario(edits: &[(&str, &str)]) -> Scenario {
    edited(SCENARIO, edits)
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
fn a_case_is_narrated_from_discovery_to_recovery_under_every_focus() {
    let scenario = scenario(&[]);
    let clerk = Names::of(&scenario).find_party("clerk").expect("a member");
    let case = [
        "discovered",
        "frees 20 000",
        "a case is opened",
        "suspended",
        "motion to dismiss clerk",
        "carried",
        "is dismissed",
    ];
    for (focus, summary) in [
        (Focus::Everything, "300 000 paid in, 5 000 recovered; 0 spent, 500 paid for audits"),
        (
            Focus::Proposal("adversary-1".to_owned()),
            "Of 30 000 that it was to divert, 10 000 was paid out, and 5 000 was recovered",
        ),
        (Focus::Party(clerk), "Sanctions: one case, one suspension, one dismissal."),
    ] {
        assert_in_order(
            &narrate(&scenario, focus),
            &[&case[..], &["5 000 of the stolen money is recovered", summary]].concat(),
        );
    }
}

#[test]
fn the_events_of_a_motion_name_its_subject() {
    let scenario = scenario(&[]);
    let mut teller = Narrator::new(&scenario, Focus::Proposal("dismissal-1".to_owned()));
    let mut sim = Simulation::new(&scenario, 0);
    let mut facts = Vec::new();
    while sim.step() {
        facts.extend(teller.facts(sim.world(), sim.events()));
    }
    assert_eq!(facts[0]["subject"], serde_json::json!({ "motion": "dismissal", "party": "clerk" }));
    assert_eq!(facts[facts.len() - 1]["reason"], "dismissed");
}

#[test]
fn each_control_shows_in_the_difference_between_rule_sets() {
    let plain = scenario(&[]);
    for (path, value, sentence) in [
        ("treasury.reserve", "9_000", "a reserve of 9 000"),
        (
            "treasury",
            "{ reserve = 9_000, costs = { amount = 500, every = \"30 days\" } }",
            "can still pay for fixed costs",
        ),
        ("treasury.income", "{ amount = 700, every = \"30 days\" }", "income of 700"),
        ("cells.clerk.wallet", "{ amount = 800 }", "only from a wallet of 800"),
        ("cells.clerk.limit", "{ amount = 600, every = \"30 days\" }", "600 in each period"),
        ("sanctions.dismiss", "none", "Nobody is dismissed"),
        ("bodies.board.limit", "{ request = 400 }", "may approve at most 400"),
        (
            "bodies.board.removal",
            "{ body = \"board\", kind = \"membership\" }",
            "a motion to remove",
        ),
        (
            "decisions.membership.route.hearing.vote.period",
            "\"9 days\"",
            "The ruling comes within 9 days",
        ),
        (
            "sanctions.dismiss",
            "{ proposed = { body = \"clerk\", kind = \"membership\" } }",
            "brought from the clerk",
        ),
    ] {
        let changes = constitution::redlines([&plain, &scenario(&[(path, value)])]);
        let added: String = changes.iter().map(|change| change.added.text()).collect();
        assert!(added.contains(sentence), "{path}: {added}");
    }
}

#[test]
fn motions_are_not_paired_across_rule_sets() {
    let scenario = scenario(&[]);
    let mut fates = Fates::default();
    let mut sim = Simulation::new(&scenario, 0);
    let mut changes = Changes::default();
    while sim.step() {
        fates.see(sim.world(), sim.events());
    }
    changes.take_in(0, [&scenario; 2], [&fates.all; 2]);
    assert_eq!((fates.all.len(), changes.matched), (2, 1));
}

#[test]
fn the_brief_counts_the_loss_after_recovery_and_with_the_cost_of_audits() {
    let criteria = crate::support::criteria::criteria_of(&[scenario(&[]), scenario(&[])], 1);
    assert_eq!(criteria.typical(0, Criterion::Taken), Some(10_000.0 - 5_000.0 + 500.0));
}
