//! Programs get the findings on power, which screens and pages leave to the block on power.

use crate::compatibility::json_keys::words;
use crate::support::Place;
use serde_json::Value;

const BOARD: &str = r#"schema   = 1
question = "Should the chair decide alone?"
horizon  = "180 days"

treasury = { balance = 100_000 }
people.chair = { archetype = "core_team_member", count = 1, seats = ["board", "chair"] }
people.trustees = { archetype = "core_team_member", count = 4, seats = ["board"] }
bodies.board = { kind = "council" }
bodies.chair = { kind = "council" }
proposals.purchases = { body = "board", kind = "purchase", pays = "at_once", arrivals = "2 per month", size = 1_000 }
decisions.purchase.route = [{ vote = { body = "board", period = "7 days" } }]
"#;

/// Returns the report of a command on a board of five that hands every purchase to its chair.
fn report_of(command: &str) -> Value {
    let place = Place::new();
    let vote = r#"vote = { body = "board", period = "7 days" }"#;
    place.write("board.toml", BOARD);
    place.write("chair.toml", BOARD.replace(vote, r#"executive.body = "chair""#));
    place.json(&words(&format!("{command} board.toml chair.toml --replicates 20 --quick")))
}

/// Returns the place of the finding that has this text under a key.
#[track_caller]
fn position(findings: &Value, key: &str, text: &str) -> usize {
    let found = findings.as_array().expect("a list").iter().position(|it| it[key] == text);
    found.unwrap_or_else(|| panic!("no {text} in {findings}"))
}

#[test]
fn a_comparison_lists_a_concentration_of_power_after_its_other_findings() {
    let findings = &report_of("compare")["pairs"][0]["findings"];

    let at = position(findings, "id", "scope_say_top");
    assert!(at > position(findings, "id", "followed_value_per_month"));
    assert!(findings[at]["a"].as_f64() < Some(0.3) && findings[at]["b"].as_f64() > Some(0.9));
}

#[test]
fn a_brief_has_the_findings_of_a_comparison() {
    let levels = |findings: &Value| {
        ["scope_say_top", "followed_value_per_month", "scope_wait_days"]
            .map(|id| findings[position(findings, "id", id)]["levels"].clone())
    };

    let compared = report_of("compare");
    assert_eq!(levels(&report_of("brief")["findings"]), levels(&compared["pairs"][0]["findings"]));
}

#[test]
#[ignore = "gate"]
fn a_concentration_of_power_is_repeated_under_tactics() {
    let findings = &report_of("compare --tactics")["tactics"]["pairs"][0]["findings"];

    assert!(findings[position(findings, "id", "scope_say_top")]["b"].as_f64() > Some(0.9));
}
