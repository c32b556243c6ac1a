//! `brief` and `compare` measure against the first rule set, and give no credit for doing less.

use super::{FOUNDATION, FOUNDATION_LEAVES};
use crate::support::{Place, form};
use serde_json::{Value, json};

const FUNDERS_APPROVE: [&str; 2] =
    ["--with", "Strict:decisions.operational.route.funders.when.cost_above=2000"];

/// Returns a folder with `present.toml` and `leaves.toml`.
fn foundation() -> Place {
    let place = Place::new();
    place.write("present.toml", FOUNDATION);
    place.write("leaves.toml", FOUNDATION.replace("Present rules", "Leaves") + FOUNDATION_LEAVES);
    place
}

/// Runs a verb on `present.toml`, and returns its output on one line.
fn said(verb: &str, args: &[&str]) -> String {
    let line = [&[verb, "present.toml"], args, &["--quick", "--replicates", "100"]].concat();
    foundation().printed(&line).replace('\n', " ")
}

/// Returns the JSON of a brief, with the rows of its `trials.csv` under `trials`.
fn brief(args: &[&str]) -> Value {
    let place = foundation();
    let options = ["--quick", "--replicates", "100", "--for", "researchers", "--out", "out"];

    let mut report = place.json(&[&["brief", "present.toml"], args, &options].concat());
    report["trials"] = json!(place.rows("out/trials.csv"));
    report
}

/// Returns the mean of a metric over the trials of a rule set.
fn value(brief: &Value, id: &str, set: usize) -> f64 {
    let trials = brief["trials"].as_array().expect("a list").iter();
    let own = trials.filter(|trial| trial["rule_set"] == brief["rule_sets"][set]);
    let values: Vec<f64> = own.filter_map(|trial| text(&trial[id]).parse().ok()).collect();
    values.iter().sum::<f64>() / values.len() as f64
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a string")
}

#[test]
#[ignore = "gate"]
fn gains_are_measured_against_the_first_rule_set_and_not_the_runner_up() {
    let edits = [
        ("Higher", "team.when.cost_at_most=5000"),
        ("Higher", "committee.when.cost_above=5000"),
        ("Checked", "team.when.cost_at_most=4000"),
        ("Checked", "committee.when.cost_above=4000"),
        ("Checked", "funders.when.cost_above=4000"),
    ];
    let edits =
        edits.map(|(name, edit)| format!("--with={name}:decisions.operational.route.{edit}"));
    let rate = ["--set=cells.projects.day_rate=150"];
    let brief = brief(&[&edits.each_ref().map(String::as_str)[..], &rate].concat());
    let advice =
        ["rule_set", "runner_up", "compared_with"].map(|key| text(&brief["recommendation"][key]));
    assert_eq!(advice, ["Higher", "Checked", "Present rules"]);
    let [present, higher, checked] =
        [0, 1, 2].map(|set| value(&brief, "followed_value_per_month", set));
    assert!(
        higher > 1.1 * checked && higher < 1.05 * present,
        "it gains value over the runner-up only"
    );

    let work = form::line(&brief, "followed_work");
    assert_eq!((form::texts(work)[0], form::remark(work)), ("100", "little"));
}

#[test]
#[ignore = "gate"]
fn spending_less_of_the_same_money_is_no_better_balance_of_power() {
    let found = brief(&FUNDERS_APPROVE);
    assert!(
        value(&found, "funder_shortfall", 1) < value(&found, "funder_shortfall", 0) - 0.05,
        "it leads"
    );
    assert_eq!(found["recommendation"]["rule_set"], "Present rules");
    assert_eq!(found["recommendation"]["decided_by"], "followed_value_per_month");
    assert!(!found["recommendation"]["loses_on"].to_string().contains("funder_shortfall"));
    let compared = said(
        "compare",
        &[&FUNDERS_APPROVE[..], &["--metrics", "funder_shortfall,funder_dependence"]].concat(),
    );
    assert!(compared.contains("No verdict: ‘Strict’ only spends less."), "{compared}");
}

#[test]
#[ignore = "gate"]
fn better_exit_terms_earn_credit_for_a_lower_shortfall() {
    let found = brief(&["--with", "Bound:exit.takes=\"nothing\""]);
    assert_eq!(found["recommendation"]["rule_set"], "Bound");
    assert_eq!(found["recommendation"]["decided_by"], "funder_shortfall");
}

#[test]
#[ignore = "gate"]
fn the_shortfall_is_over_the_rest_of_the_run() {
    let pledges =
        ["--set", "people.foundation.pledge=320000", "--set", "people.other_funders.pledge=60000"];
    let found = brief(&[&pledges[..], &["--with", "Twin:title=\"Twin\""]].concat());
    // The other funders give 120 000, and the plans cost about 190 000.
    let shortfall = value(&found, "funder_shortfall", 0);
    assert!((0.30..0.45).contains(&shortfall), "{shortfall}");
    assert!(value(&found, "funder_dependence", 0) < 0.1);
}

#[test]
#[ignore = "slow"]
fn a_page_says_that_the_money_runs_out_and_counts_no_side_effect_as_a_gain() {
    let found = brief(&["leaves.toml"]);
    let compared: Value =
        serde_json::from_str(&said("compare", &["leaves.toml", "--json"])).expect("it prints JSON");
    let metrics = &compared["pairs"][0]["metrics"];
    let share = value(&found, "ended_without_money", 1);
    assert!(
        share > 0.75
            && value(&found, "harm_passed_share_honest", 1)
                < value(&found, "harm_passed_share_honest", 0) - 0.05
    );
    assert_eq!(found["recommendation"]["loses_on"], json!([]));
    assert_eq!(metrics["harm_passed_share_honest"]["no_credit"], "runs_out_of_money");
    assert_eq!(metrics["followed_value_per_month"]["no_credit"], Value::Null);
    assert_eq!(
        form::texts(form::line(&found, "money_runs_out"))[1],
        format!("{:.0} %", 100.0 * share)
    );

    let compared = said("compare", &["leaves.toml", "--metrics", "delay_median_days"]);
    let (_, month) =
        compared.split_once("Under ‘Leaves’ the money runs out in month ").expect(&compared);
    assert!(("14".."24").contains(&&month[..2]), "{compared}");
}

#[test]
#[ignore = "slow"]
fn money_that_lasts_earns_credit_unless_the_rules_hold_work_back() {
    let capped = ["--with", "Capped:decisions.operational.limit={ request = 8000 }"];
    for (amendment, holds_work_back, chosen) in
        [(FUNDERS_APPROVE, false, "Strict"), (capped, true, "Present rules")]
    {
        let tight = brief(&[["--set", "people.foundation.pledge=80000"], amendment].concat());
        let work = |set: usize| value(&tight, "followed_value_per_month", set);
        assert!(value(&tight, "survived", 1) > value(&tight, "survived", 0) + 0.1);
        assert_eq!(work(1) < 0.95 * work(0), holds_work_back);
        assert_eq!(tight["recommendation"]["rule_set"], chosen);
    }

    let busy = brief(&["--with", "Busy:cells.projects.work.arrivals=\"4 per month\""]);
    assert_eq!(busy["recommendation"]["unworkable"], json!(["Busy"]));
}

#[test]
#[ignore = "slow"]
fn a_rule_set_whose_meetings_hardly_ever_reach_their_quorum_is_not_called_better() {
    // Teams decide more alone, which would win on power.
    let edits = [
        "--with=Empty:bodies.funders.meets.attendance=\"10%\"",
        "--with=Empty:decisions.operational.route.team.when.cost_at_most=5000",
        "--with=Empty:decisions.operational.route.committee.when.cost_above=5000",
    ];
    let found = brief(&edits);
    assert!(
        value(&found, "team_autonomy_share", 1) > value(&found, "team_autonomy_share", 0) + 0.2
    );
    assert_eq!(found["recommendation"]["unworkable"], json!(["Empty"]));
    let misses_quorum = |line: &&Value| {
        text(&line["label"]).contains("a quorum") && line["cells"][1]["value"].as_f64() > Some(0.8)
    };
    assert!(form::lines(&found).iter().any(misses_quorum), "{}", found["form"]);

    let compared = said("compare", &[&edits[..], &["--all"]].concat());
    assert!(compared.contains("hardly ever reach their quorum"), "{compared}");

    let both = ["--set", "bodies.funders.meets.attendance=\"10%\"", "--priority", "power"];
    let choice = said("brief", &[&both, &edits[1..]].concat());
    assert!(choice.contains("No option can be recommended"), "{choice}");
}

#[test]
#[ignore = "gate"]
fn no_percentage_of_value_is_given_against_a_first_rule_set_that_delivers_next_to_nothing() {
    let arrivals = "cells.projects.work.arrivals";
    let edits = [
        format!("--set={arrivals}=\"1 per year\""),
        format!("--with=Busy:{arrivals}=\"2 per month\""),
    ];
    let edits = edits.each_ref().map(String::as_str);
    let found = brief(&edits);
    assert!(value(&found, "followed_value_per_month", 0) > 0.0);
    let work = form::line(&found, "followed_work");
    assert!(form::values(work)[1] > form::values(work)[0], "{work}");
    assert!(form::texts(work)[0] != "100" && !text(&work["note"]).contains("100"), "{work}");

    let compared = said("compare", &[&edits[..], &["--json"]].concat());
    let compared: Value = serde_json::from_str(&compared).expect("it prints JSON");
    assert_eq!(form::texts(form::line(&compared, "followed_work")), form::texts(work));
}
