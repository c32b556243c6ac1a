//! Which rule to change first.

use crate::engine::turnout::association;
use crate::support::{Place, code, stdout};
use folkmoot_analysis::stress::{allowances, single_changes};
use folkmoot_engine::scenario::Scenario;
use serde_json::{Value, json};
use std::fs;

#[test]
#[ignore = "gate"]
fn rules_are_changed_and_nothing_else() {
    let changes =
        single_changes(&Scenario::load("scenarios/partnership.toml").expect("a shipped scenario"));
    assert!(changes.iter().all(|(_, changed)| changed.organisation.adversary.is_some()));
    let edits: Vec<String> = changes
        .iter()
        .flat_map(|(change, _)| &change.edits)
        .map(|(path, to)| format!("{path}={to}"))
        .collect();
    let rules = ["decisions.", "sanctions.", "audit", "treasury.reserve"];
    let is_rule = |edit: &&String| {
        rules.iter().any(|it| edit.starts_with(it))
            || [".meets.", ".limit", ".budget", ".wallet"].iter().any(|it| edit.contains(it))
    };
    assert_eq!(edits.iter().find(|edit| !is_rule(edit) || edit.contains("attendance")), None);
    for end in [
        "objections.seats=1",
        "objections.seats=3",
        "majority={ at_least = \"2/3\" }",
        "cost_above=20000",
        "quorum=none",
    ] {
        assert!(edits.iter().any(|edit| edit.ends_with(end)), "{end} in {edits:#?}");
    }
}

#[test]
#[ignore = "gate"]
fn a_planted_fault_is_changed_first_and_measured_on_runs_that_did_not_choose_it() {
    for (key, fault) in
        [("quorum", "{ participation = '75%' }"), ("majority", "{ at_least_of_all = '2/3' }")]
    {
        let place = Place::new();
        let stage = format!("vote = {{ body = 'assembly', period = '7 days', {key} = {fault} }}");
        // Where money is paid, the fault would be a safeguard that the search must keep.
        let unpaid = association(&[&stage]).replace("size =", "pays = 'nothing', size =");
        place.write("ours.toml", unpaid);
        let json = |line: &[&str]| {
            serde_json::from_str::<Value>(&stdout(&place.folkmoot(line))).expect("one object")
        };
        let found = json(&["sensitivity", "ours.toml", "--rules", "--replicates", "2", "--json"]);
        let best = &found["finalists"][0];
        let text = found["text"].as_str().expect("a sentence");
        let [path, value] =
            [0, 1].map(|at| best["change"]["edits"][0][at].as_str().expect("an edit"));
        let harm = text.split(". ").find(|it| it.contains("harmful but pass")).expect(text);
        assert!(path.contains(key) && harm.contains(" from 0 of 100 to "), "{text}");
        let sum = |n: u32| {
            let told = json(&[
                "compare",
                "ours.toml",
                "--with",
                &format!("new:{path}={value}"),
                "--replicates",
                &n.to_string(),
                "--json",
            ]);
            f64::from(n)
                * told["pairs"][0]["metrics"]["decision_quality"]["b"].as_f64().expect("a mean")
        };
        let after = best["effects"][0]["after"].as_f64().expect("a mean");
        assert!((after - (sum(12) - sum(2)) / 10.0).abs() < 1e-9, "{best}");
    }
}

#[test]
fn what_cannot_rank_rules_is_a_wrong_request() {
    let place = Place::new();
    for rest in [
        &["small.toml", "--metrics", "open_at_horizon_share"] as &[&str],
        &["small.toml", "--all-parameters"],
        &["."],
    ] {
        assert_eq!(
            code(&place.folkmoot(&[&["sensitivity", "--rules"], rest].concat())),
            2,
            "{rest:?}"
        );
    }
    assert!(!place.path("output").exists());
}

#[test]
#[ignore = "slow"]
fn what_is_no_clear_help_is_no_rival_of_the_best() {
    let path = fs::canonicalize("scenarios/partnership.toml").expect("a shipped scenario");
    let said = stdout(&Place::new().folkmoot(&[
        "sensitivity",
        &path.to_string_lossy(),
        "--rules",
        "--replicates",
        "10",
        "--set",
        "horizon=\"1 year\"",
    ]));
    let parts: Vec<String> = said
        .split("\n\n")
        .map(|part| part.split_whitespace().collect::<Vec<&str>>().join(" "))
        .collect();
    let rivals = parts[0]
        .split(". ")
        .find(|sentence| sentence.contains("may be as good"))
        .unwrap_or_default();
    assert!(said.starts_with("This applies to the attack in the scenario"), "{said}");
    assert!(
        parts
            .iter()
            .filter(|part| part.contains("No significant improvement"))
            .all(|part| !rivals.contains(&part[..1])),
        "{said}"
    );
}

/// A board of three that must agree on every payment.
const CAUTIOUS_BOARD: &str = r#"
schema   = 1
question = "Who should sign?"
horizon  = "180 days"

[people]
funder    = { archetype = "hands_off_funder", count = 1, pledge = 900_000 }
directors = { archetype = "core_team_member", count = 3, seats = ["board"] }

[bodies.board]
kind  = "council"
limit = { amount = 20_000, per = "year" }

[decisions.operational]
route = [{ name = "signatures", council = { body = "board", approvals = 3 } }]

[proposals.purchases]
body     = "board"
kind     = "operational"
arrivals = "3 per month"
size     = 1_000
"#;

/// Returns the `--json` of a search, and asserts that the changes in `list` let no number of
/// members take more than they can now.
fn search_without_laxer_changes(options: &[&str], list: &str) -> Value {
    let place = Place::new();
    place.write("board.toml", CAUTIOUS_BOARD);
    let search = ["sensitivity", "board.toml", "--rules", "--replicates", "4"];
    let report = place.json(&[&search[..], options].concat());

    let now = allowances(&Scenario::parse("board", CAUTIOUS_BOARD).expect("it is valid"));
    for entry in report[list].as_array().expect("it is a list") {
        let edits: Vec<(String, String)> =
            serde_json::from_value(entry["change"]["edits"].clone()).expect("they are edits");
        let (changed, _) = Scenario::parse_with("board", CAUTIOUS_BOARD, &edits).expect("they fit");
        assert!(allowances(&changed).iter().zip(&now).all(|(new, old)| new <= old), "{edits:?}");
    }
    report
}

#[test]
fn dropping_a_signature_is_not_recommended_although_it_shortens_the_wait() {
    let report = search_without_laxer_changes(&["--metrics", "request_wait_days"], "finalists");

    let screened = report["screening"].as_array().expect("it is a list");
    let two = json!([["decisions.operational.route.signatures.council.approvals", "2"]]);
    let fewer = screened.iter().find(|it| it["change"]["edits"] == two).expect("it is tried");
    assert_eq!(fewer["effects"][0]["is_gain"], true, "{fewer}");
    assert!(report["n_laxer"].as_u64() > Some(0), "{report}");
}

#[test]
#[ignore = "gate"]
fn no_rule_set_on_the_front_makes_it_easier_to_pay_oneself() {
    let report = search_without_laxer_changes(&["--front"], "front");
    assert!(report["n_laxer"].as_u64() > Some(0), "{report}");
}
