//! The three measures of power: their values in closed form, and their equality across commands.
#![cfg(unix)]

use crate::support::{code, edited, shell, shipped_scenarios, stderr};
use folkmoot_analysis::compare::measure_power;
use folkmoot_engine::metrics::PowerBalance;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::Worker;
use serde_json::Value;
use std::path::Path;
use std::sync::atomic::AtomicBool;

/// Two authors propose; a chair and five others sit on the board. Nobody leaves.
const PEOPLE: &str = r#"
schema = 1
question = "Who holds power?"
horizon = "100 days"
exit = { takes = "nothing", lock_up = "1 year" }
bodies = { authors.kind = "council", office.kind = "council", board.kind = "council" }
[people]
authors = { archetype = "domain_expert", count = 2, seats = ["authors"] }
chair = { archetype = "domain_expert", count = 1, seats = ["board", "office"], pledge = 500_000 }
others = { archetype = "domain_expert", count = 5, seats = ["board"], pledge = 60_000 }
[proposals.ideas]
body = "authors"
kind = "grants"
pays = "at_once"
arrivals = "1 per day"
size = { uniform = [0, 1_000] }
"#;

const VOTE: &str = r#"{ name = "vote", vote = { body = "board", period = "3 days" } }"#;

fn scenario(stages: &[&str], edits: &[(&str, &str)]) -> Scenario {
    let text = format!("{PEOPLE}[decisions.grants]\nroute = [{}]\n", stages.join(", "));
    edited(&text, edits)
}

fn balance(scenario: &Scenario, replicates: u64) -> PowerBalance {
    measure_power(scenario, replicates, 1, &AtomicBool::new(false)).expect("it runs").0
}

/// Asserts the formal power of the authors, the chair, the others, and the top member.
#[track_caller]
fn assert_formal(balance: &PowerBalance, expected: [f64; 4], tolerance: f64) {
    let found: Vec<_> = balance
        .groups
        .iter()
        .map(|group| group.formal_power)
        .chain([balance.top_member])
        .flatten()
        .collect();
    let is_near = found.len() == 4
        && found
            .iter()
            .zip(expected)
            .all(|(found, expected)| (found - expected).abs() <= tolerance);
    assert!(is_near, "{found:?} is not {expected:?}");
}

#[test]
fn formal_power_is_the_shapley_value_among_those_who_may_propose_and_those_who_decide() {
    let review = r#"{ name = "review", optimistic = { body = "board", window = "3 days", objections = { seats = 2 } } }"#;
    let by_money = r#"{ name = "vote", vote = { body = "board", period = "3 days", weight = "contribution" } }"#;
    let wait = r#"{ name = "wait", timelock = { delay = "2 days" } }"#;
    let round = r#"{ name = "round", round = { body = "board", every = "30 days", budget = 3_000, weight = "contribution" } }"#;
    let poll = r#"{ name = "poll", optional = "50%", executive = { body = "office" } }"#;
    let cases: [(&[&str], [f64; 4]); 7] = [
        // A stage that proposers may avoid gives no power.
        (&[poll, wait], [1.0, 0.0, 0.0, 0.5]),
        // An author is pivotal if both come after four of the six others.
        (&[VOTE], [3.0 / 14.0, 11.0 / 84.0, 55.0 / 84.0, 11.0 / 84.0]),
        (&[by_money], [1.0 / 3.0, 2.0 / 3.0, 0.0, 2.0 / 3.0]),
        (&[review], [3.0 / 28.0, 25.0 / 168.0, 125.0 / 168.0, 25.0 / 168.0]),
        (&[VOTE, review], [3.0 / 28.0, 25.0 / 168.0, 125.0 / 168.0, 25.0 / 168.0]),
        (&[wait], [1.0, 0.0, 0.0, 0.5]),
        (&[round], [1.0 / 3.0, 5.0 / 12.0, 0.25, 5.0 / 12.0]),
    ];
    for (stages, expected) in cases {
        assert_formal(
            &balance(&scenario(stages, &[("decisions.grants.brought_by", "['authors']")]), 1),
            expected,
            1e-9,
        );
    }
}

#[test]
fn routes_count_by_their_money_and_not_by_their_proposals() {
    let small =
        r#"{ name = "chair", when = { cost_at_most = 500 }, executive = { body = "office" } }"#;
    let large = VOTE.replace("vote =", "when = { cost_above = 500 }, vote =");
    // The cheaper half of the proposals asks for a quarter of the money.
    let chair = 0.25 + 0.75 / 6.0;
    assert_formal(
        &balance(&scenario(&[small, &large], &[]), 1),
        [0.0, chair, 1.0 - chair, chair],
        1e-6,
    );
}

#[test]
fn sampled_formal_power_converges_to_the_exact_index() {
    // The chair has 25 of 124 votes and is pivotal after 38 to 62 of the 99 others: in 25 of 100
    // places.
    let stage = r#"{ name = "vote", vote = { body = "board", period = "3 days", weight = "contribution" } }"#;
    let edits = [
        ("people.others.count", "99"),
        ("people.others.pledge", "20_000"),
        ("horizon", "\"10 days\""),
    ];
    assert_formal(&balance(&scenario(&[stage], &edits), 100), [0.0, 0.25, 0.75, 0.25], 0.02);
}

#[test]
fn a_run_has_the_mean_over_its_days_when_the_rules_change() {
    let change = r#"{ at = "25 days", set = { "decisions.grants.route.vote.vote.weight" = "contribution" } }"#;
    let chair = 0.25 / 6.0 + 0.75;
    assert_formal(
        &balance(&scenario(&[VOTE], &[("changes.coup", change)]), 1),
        [0.0, chair, 1.0 - chair, chair],
        1e-9,
    );
}

#[test]
fn a_group_swings_a_round_or_a_joint_ballot_only_with_its_votes() {
    let round = r#"{ name = "round", round = { body = "board", every = "7 days", budget = 1_000, weight = "contribution" } }"#;
    let choice = r#"{ name = "pick", choice = { body = "board", every = "7 days", weight = "contribution" } }"#;
    for stage in [round, choice] {
        let swung = |pledge| {
            balance(&scenario(&[stage], &[("people.chair.pledge", pledge)]), 5).groups[1]
                .decisions_swung
        };
        assert!(swung("500_000") > Some(0.03), "{stage}: {:?}", swung("500_000"));
        assert_eq!(swung("0"), Some(0.0), "{stage}");
    }
}

#[test]
fn a_stage_after_which_all_ways_meet_swings_nothing() {
    let last = r#"{ name = "chair", executive = { body = "office" } }"#;
    let advice = VOTE.replace(
        "vote =",
        r#"on_block = { escalate = "chair" }, on_lapse = { escalate = "chair" }, vote ="#,
    );
    let swung = |first| balance(&scenario(&[first, last], &[]), 3).groups[2].decisions_swung;
    assert!(swung(VOTE) > Some(0.0));
    assert_eq!(swung(&advice), Some(0.0));
}

#[test]
fn what_a_worker_remembers_of_other_runs_changes_no_value() {
    let scenario = Scenario::load("scenarios/funder_control.toml").expect("a shipped scenario");
    let stop = AtomicBool::new(false);
    let mut worker = Worker::new(&scenario, &stop);
    for replicate in (0..12).rev() {
        assert_eq!(worker.run(replicate), Worker::new(&scenario, &stop).run(replicate));
    }
}

/// Flattens a `power_balance`, and asserts that the three measures have values if anything is proposed,
/// and that no say is stated if not.
fn shares(balance: &Value, path: &Path) -> Vec<Option<f64>> {
    let groups =
        balance["groups"].as_array().unwrap_or_else(|| panic!("{}: no balance", path.display()));
    let column = |key: &'static str| groups.iter().map(move |group| group[key].as_f64());
    let total: f64 = column("formal_power").map(|share| share.unwrap_or(f64::NAN)).sum();
    let has_values = column("decisions_swung").all(|share| share.is_some())
        && balance["funder_dependence"].is_f64();
    let is_proposed = crate::support::load(path, &[]).sources.iter().any(|it| it.per_day > 0.0);
    let is_right = if is_proposed {
        (total - 1.0).abs() < 1e-6 && has_values
    } else {
        column("formal_power").all(|share| share.is_none())
    };
    assert!(is_right, "{}: {balance}", path.display());
    let columns = ["money_given", "formal_power", "decisions_swung", "dependence"]
        .into_iter()
        .flat_map(column);
    columns.chain(["top_member", "funder_dependence"].map(|key| balance[key].as_f64())).collect()
}

/// Asserts that the commands report the same balance of power for a scenario.
fn assert_commands_agree(path: &Path, with_brief: bool) {
    let place = tempfile::tempdir().expect("a folder can be made");
    let file = std::path::absolute(path).expect("a path");
    let file = file.to_str().expect("a plain path");
    // A brief measures power with nobody dishonest.
    let honest = if with_brief { " --honest" } else { "" };
    let json = |args: &[&str]| {
        let output = shell(
            &format!("FOLKMOOT_BROWSER=none folkmoot '{}' --json{honest}", args.join("' '")),
            place.path(),
        );
        assert_eq!(code(&output), 0, "{args:?}: {}", stderr(&output));
        serde_json::from_slice::<Value>(&output.stdout).expect("it is JSON")
    };
    let n = if with_brief { "20" } else { "3" };
    let twin = "twin:title=\"Twin\"";
    let expected = shares(
        &json(&["run", file, "--replicates", n, "--set", "without=[]", "--plots", "none"])["power_balance"],
        path,
    );
    let mut others = vec![
        json(&["power", file, "--replicates", n])["power_balance"].take(),
        json(&["compare", file, "--with", twin, "--replicates", n])["scenarios"][0]["power_balance"].take(),
    ];
    if with_brief {
        others.push(
            json(&["brief", file, "--with", twin, "--quick", "--replicates", n])["power_balance"]
                [0]
            .take(),
        );
    }
    for other in others {
        let is_same = |(found, expected): (&Option<f64>, &Option<f64>)| {
            found
                .zip(*expected)
                .map_or(found == expected, |(found, expected)| (found - expected).abs() < 1e-12)
        };
        let found = shares(&other, path);
        assert!(
            found.len() == expected.len() && found.iter().zip(&expected).all(is_same),
            "{}: {other}",
            path.display()
        );
    }
}

#[test]
#[ignore = "gate"]
fn the_commands_agree_on_the_flagship() {
    assert_commands_agree(Path::new("scenarios/partnership.toml"), false);
}

#[test]
#[ignore = "slow"]
fn the_commands_agree_on_every_shipped_scenario() {
    let paths = shipped_scenarios(Path::new("scenarios"));
    assert!(paths.len() > 120);
    for path in &paths {
        assert_commands_agree(path, true);
    }
}
