//! The value that funders lose if aims differ, what they stop if requests are split, and work that
//! cannot wait.

use crate::support::{Place, form};
use serde_json::Value;

const LOSS: &str = "value_lost_if_aims_differ";
const PARTNERSHIP: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/partnership.toml");
const BUDGETS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/partnership_budgets.toml");
const NO_VETO: &str = "none:decisions.operational.route.review=none";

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
fn a_sweep_and_a_comparison_of_the_same_rules_give_the_same_loss() {
    let place = fund();
    let path = "decisions.operational.route.funders";
    let axis = format!("{path}=['unchanged', 'none']");
    place.printed(&["sweep", "fund.toml", "--vary", &axis, "--replicates", "8", "--out", "out"]);
    let [shared, other] =
        ["value_for_money", "value_for_money_other_aims"].map(|id| means(&place, "out", id));

    let with = format!("none:{path}=none");
    let report = compare(&place, &["fund.toml", "--with", &with, "--replicates", "8"]);
    let losses = form::values(form::line(&report, LOSS));

    for at in 0..2 {
        let of_sweep = 1.0 - other[at] / shared[at];
        assert!((losses[at] - of_sweep).abs() < 1e-4, "{losses:?} against {of_sweep}");
    }
    assert!(losses[1] > losses[0] + 0.05, "{losses:?}");
}

#[test]
fn the_loss_is_absent_where_everybody_pays() {
    let place = fund();
    let all_pay = ["people.core.pledge=200_000", "cells.research.people.pledge=100_000"];
    let rules = ["fund.toml", "--set", all_pay[0], "--set", all_pay[1], "--replicates", "2"];

    let with = ["--with", "none:decisions.operational.route.funders=none"];
    assert!(!has_line(&compare(&place, &[&rules[..], &with].concat()), LOSS));
    let screen = place.printed(&[&["sweep"], &rules[..], &["--vary", "veto"]].concat());
    assert!(!screen.contains("aims"), "{screen}");
}

#[test]
#[ignore = "gate"]
fn twice_the_horizon_moves_what_the_veto_buys_by_at_most_two_points() {
    let gain = |horizon: &str| {
        let rules = [PARTNERSHIP, "--with", NO_VETO, "--set", horizon, "--replicates", "60"];
        let losses = form::values(form::line(&compare(&fund(), &rules), LOSS));
        losses[1] - losses[0]
    };

    let [short, long] = ["horizon='2 years'", "horizon='4 years'"].map(gain);
    assert!(short > 0.03 && (short - long).abs() <= 0.02, "{short} and {long}");
}

#[test]
#[ignore = "gate"]
fn a_quorum_that_only_stops_work_gets_no_panel_of_the_loss() {
    let place = Place::new().with_plots("svg");
    place.printed(&["sweep", BUDGETS, "--vary", "quorum", "--replicates", "12", "--out", "out"]);

    assert!(place.read("out/runs.csv").contains("value_for_money_other_aims"));
    assert!(!place.read("out/plots/levers.svg").contains("if aims differ"));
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
