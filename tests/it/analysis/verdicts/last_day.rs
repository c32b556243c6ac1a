//! A difference that only the end of the run explains gets no dots, in whatever metric it shows.

use crate::support::Place;
use serde_json::Value;

/// A team with ample money and time, whose requests wait for a day. A longer wait loses no work.
const TEAM: &str = r#"
schema = 1
question = "What does a wait cost?"
horizon = "1 year"
replicates = 100
seed = 7
ranges = { "*" = "known" }
[people.funder]
archetype = "hands_off_funder"
count = 1
pledge = 300_000
exit_threshold = -99
[cells.team]
members = 9
skill = 5
people = { exit_threshold = -99 }
work = { arrivals = "3 per month", size = 5_000 }
[[decisions.operational.route]]
name = "team"
consent = { body = "own_cell" }
[[decisions.operational.route]]
name = "wait"
timelock = { delay = "1 day" }
"#;

const WAIT: &str = "slow:decisions.operational.route.wait.timelock.delay=\"75 days\"";

/// Compares [`TEAM`] with the same team after a long wait, both with these further lines. Returns
/// each metric with what the check of verdicts found.
fn checked<'m>(lines: &str, sets: &[&str], metrics: &[&'m str]) -> Vec<(&'m str, Value)> {
    let place = Place::new();
    place.write("team.toml", format!("{TEAM}{lines}"));
    let ids = metrics.join(",");
    let args = ["compare", "team.toml", "--with", WAIT, "--metrics", &ids];
    let report = place.json(&[&args[..], sets].concat());

    let found = |id: &str| report["pairs"][0]["metrics"][id]["robustness"].clone();
    metrics.iter().map(|id| (*id, found(id))).collect()
}

fn assert_only_the_end_explains(checked: &[(&str, Value)]) {
    for (id, found) in checked {
        assert_eq!(found["verdict"], "too_small", "{id}: {found}");
        assert_eq!(found["is_end_effect"], true, "{id}: {found}");
    }
}

fn assert_all_hold(checked: &[(&str, Value)]) {
    for (id, found) in checked {
        assert_eq!(found["verdict"], "holds", "{id}: {found}");
    }
}

/// Returns the lines with which the whole team steals every so often, from some day on.
fn thefts(from: &str, every: &str, share: &str) -> String {
    format!(
        "[adversary]\ninsiders = {{ group = 'team', seats = 9 }}\nplan = [{{ self_deal = \
         {{ share_of_pool = '{share}', diverted = '100%', from = '{from}', every = '{every}' }} }}]"
    )
}

#[test]
fn what_still_waits_on_the_last_day_is_no_loss() {
    let metrics = [
        "delivered_value_per_month",
        "benefit_team",
        "decisions_per_month",
        "money_spent",
        "money_uncommitted",
        "unspent_share",
        "open_at_horizon_share",
    ];
    assert_only_the_end_explains(&checked("", &[], &metrics));
}

#[test]
#[ignore = "gate"]
fn a_theft_that_is_paid_after_the_last_day_is_not_prevented() {
    let lines = thefts("320 days", "1 year", "50%");
    assert_only_the_end_explains(&checked(&lines, &[], &["drained_share", "money_diverted"]));
}

#[test]
#[ignore = "gate"]
fn the_wait_itself_holds() {
    let metrics = ["delay_median_days", "wait_by_money_days", "request_wait_days", "backlog"];
    assert_all_hold(&checked("", &[], &metrics));
}

#[test]
#[ignore = "gate"]
fn a_loss_of_worth_while_waiting_holds() {
    let decays = ["--set", "cells.team.work.half_life=\"60 days\""];
    let metrics = ["delivered_value_per_month", "followed_value_per_month"];
    assert_all_hold(&checked("", &decays, &metrics));
}
