//! The value for money if aims differ, what funders stop if requests are split, and work that
//! cannot wait.

use crate::support::{Place, form};
use serde_json::Value;

/// A core team approves all requests, and the funders those above 5 000 as well.
const FUND: &str = r#"
schema   = 1
question = "What does the funders' vote buy?"
horizon  = "1 year"

people.funders = { archetype = "strategic_partner", count = 3, pledge = 200_000, seats = ["funders"], exit_threshold = -9 }
people.core    = { archetype = "core_team_member", count = 3, seats = ["core"] }
cells.research = { members = 8, work = { arrivals = "2 per month", size = 8_000 } }
bodies.core    = { kind = "council" }
bodies.funders = { kind = "stakeholder_group" }

decisions.operational.route = [
    { name = "core", vote = { body = "core", period = "3 days" } },
    { name = "funders", when = { cost_above = 5_000 }, vote = { body = "funders", period = "14 days" } },
]
"#;

fn fund() -> Place {
    let place = Place::new().with_plots("none");
    place.write("fund.toml", FUND);
    place
}

fn compare(place: &Place, arguments: &[&str]) -> Value {
    place.json(&[&["compare", "--honest", "--no-verdicts"], arguments].concat())
}

fn has_line(report: &Value, id: &str) -> bool {
    form::lines(report).iter().any(|line| line["id"] == id)
}

/// Returns the mean of a metric at each point of a sweep, from its runs.
fn means(place: &Place, folder: &str, id: &str) -> Vec<f64> {
    let runs = place.rows(&format!("{folder}/runs.csv"));
    let mean_at = |point: &crate::support::Row| {
        let own = runs.iter().filter(|run| run["point"] == point["point"]);
        let values: Vec<f64> = own.map(|run| run[id].parse().expect("a number")).collect();
        values.iter().sum::<f64>() / values.len() as f64
    };
    place.rows(&format!("{folder}/points.csv")).iter().map(mean_at).collect()
}

#[test]
fn an_experiment_that_names_the_value_with_other_aims_gets_it() {
    let place = fund();
    let experiment = r#"
        schema     = 1
        question   = "What does the funders' vote buy if aims differ?"
        scenario   = "fund.toml"
        replicates = 8
        metrics    = ["value_for_money_other_aims"]
        levers     = { "decisions.operational.route.funders" = ["unchanged", "none"] }
    "#;
    place.write("aims.toml", experiment);
    place.printed(&["sweep", "aims.toml", "--out", "out"]);

    let [shared, other] =
        ["value_for_money", "value_for_money_other_aims"].map(|id| means(&place, "out", id));
    let losses = [0, 1].map(|at| 1.0 - other[at] / shared[at]);
    assert!(losses[1] > losses[0] + 0.05, "{losses:?}");
}

#[test]
fn a_drafted_sweep_makes_no_runs_with_other_aims() {
    let place = fund();
    let axis = "decisions.operational.route.funders=['unchanged', 'none']";
    place.printed(&["sweep", "fund.toml", "--vary", axis, "--replicates", "2", "--out", "out"]);

    assert!(!place.read("out/runs.csv").contains("value_for_money_other_aims"));
}

#[test]
fn how_much_members_mind_other_aims_moves_no_line_while_aims_are_shared() {
    let [low, high] = ["feelings.misfit=0.1", "feelings.misfit=0.9"].map(|misfit| {
        let with = "none:decisions.operational.route.funders=none";
        compare(&fund(), &["fund.toml", "--with", with, "--set", misfit, "--replicates", "4"])
    });

    assert_eq!(form::lines(&low), form::lines(&high));
}

#[test]
fn a_right_that_begins_at_an_amount_stops_nothing_once_requests_are_split() {
    let with = "always:decisions.operational.route.funders.when=none";
    let report = compare(&fund(), &["fund.toml", "--with", with, "--replicates", "4"]);

    let split = form::values(form::line(&report, "stop_share_if_split"));
    assert!(split[0] < 0.02 && split[1] > 0.98, "{split:?}");
}

#[test]
fn rights_that_cover_every_request_have_no_line_on_splitting() {
    let always = "decisions.operational.route.funders.when=none";
    let with = "none:decisions.operational.route.funders=none";
    let rules = ["fund.toml", "--set", always, "--with", with, "--replicates", "2"];

    let report = compare(&fund(), &rules);
    assert!(has_line(&report, "stop_share") && !has_line(&report, "stop_share_if_split"));
}

#[test]
fn a_wait_of_one_half_life_halves_the_useful_work() {
    let place = fund();
    let route = "decisions.operational.route=[{ name = 'wait', timelock.delay = '30 days' }]";
    let all_good = "cells.research.work.merit={ uniform = [2, 3] }";
    let axis = "cells.research.work.half_life=['none', '30 days']";
    let rules = ["fund.toml", "--set", route, "--set", all_good, "--vary", axis];
    place.printed(&[&["sweep"], &rules[..], &["--replicates", "4", "--out", "out"]].concat());

    let work = means(&place, "out", "followed_value_per_month");
    assert!((work[1] / work[0] - 0.5).abs() < 0.02, "{work:?}");
}
