//! Under "Check against your minutes", the notice, the field and the line come from one set of
//! runs, and a fit never moves a figure away from the stated one.

use super::map::{described, post};
use super::only_the_edit::Screen;
use super::random_edits::{N_ORGANISATIONS, start, text};
use crate::support::parse;
use folkmoot_analysis::fit::{Check, Counter, Habits};
use folkmoot_workbench::browser::Worker;
use folkmoot_workbench::take_home::Setup;
use rand::RngExt;
use rand::seq::IndexedRandom;
use serde_json::json;
use std::sync::atomic::AtomicBool;

/// The gap in a share that the workbench calls notable.
const NOTABLE_GAP: f64 = 0.05;

fn habits_of(text: &str) -> Habits {
    let counter = Counter { threads: 2, stop: &AtomicBool::new(false) };
    Habits::of(&[&parse(text)], 200, counter).expect("the facts fit")
}

fn present_rules(worker: &mut Worker) -> String {
    text(&post(worker, "setup", json!({})).expect("the rules are valid")["texts"][0])
}

/// Returns the rules with their facts, and with the values that they had before the fit.
fn unfitted(text: &str) -> String {
    let rules: toml::Table = text.parse().expect("it is TOML");
    let facts = rules["facts"].as_table().expect("it is a table").values();
    let moves = facts.filter_map(|kind| kind.get("fitted")?.as_table()).flatten();
    let edits: Vec<_> = moves.map(|(path, values)| (path.clone(), values[0].to_string())).collect();
    folkmoot_workbench::edit::apply("", text, &edits).expect("the paths are there")
}

/// Types a rate, and checks the notice against the field and the line.
fn type_and_check(worker: &mut Worker, [kind, path]: [&str; 2], value: u32) {
    let fact = json!({ "kind": kind, "path": path, "value": value.to_string() });
    let notice = text(&post(worker, "fact", fact).expect("the rate is there")["notice"]);
    let rules = present_rules(worker);
    let habits = habits_of(&rules);

    for [label, known, simulated, verdict] in &habits.rows {
        let (before, rest) = notice.split_once(&format!(": {label}, {known}; ")).expect(&notice);
        assert!(rest.split(". ").next().unwrap().contains(simulated), "{simulated}: {notice}");

        let words: &[&str] = match verdict.as_str() {
            "agrees" => &["Matched", "Agrees as it is", "Near enough"],
            "differs" => &["Cannot match", "Not matched"],
            _ => &["Too few to tell", "Not matched"],
        };
        assert!(words.iter().any(|it| before.ends_with(it)), "{label} {verdict}: {notice}");
    }

    let distance = |check: &Check| (check.simulated.expect("it has cases") - check.known).abs();
    let shares = habits.facts.iter().zip(habits_of(&unfitted(&rules)).facts);
    for (after, before) in shares.filter(|(check, _)| check.fact != "decided") {
        assert!(distance(after) <= distance(&before) + NOTABLE_GAP, "{before:?} {after:?}");
    }
}

fn check_law(seed: u64) {
    let (page, mut random) = start(seed);
    let setup = Setup::of(&page.session).expect("the rules are valid");
    let mut worker =
        Screen::opened(json!({ "meeting": { "stem": "rules", "setup": setup } })).worker;

    let mut rates = habits_of(&page.session.texts[0]).rates;
    rates.retain(|rate| rate.is_share);
    for _ in 0..random.random_range(2..=6) {
        let rate = rates.choose(&mut random).expect("requests are decided");
        let range = if rate.path == "passed" { 60..=98 } else { 2..=40 };
        type_and_check(&mut worker, [&rate.kind, &rate.path], random.random_range(range));
    }
}

#[test]
#[ignore = "slow"]
fn typed_rates_have_one_verdict_and_come_no_further_from_the_simulation() {
    (0..N_ORGANISATIONS).for_each(check_law);
}

#[test]
#[ignore = "gate"]
fn a_pass_rate_near_the_simulated_one_stays_near() {
    let mut worker = described("");
    type_and_check(&mut worker, ["operational", "passed"], 90);

    let passed = habits_of(&present_rules(&mut worker)).facts[0].simulated.unwrap();
    assert!((passed - 0.9).abs() <= NOTABLE_GAP, "{passed}");
}

#[test]
#[ignore = "gate"]
fn a_rate_of_objections_has_one_figure() {
    type_and_check(&mut described(""), ["operational", "objected"], 20);
}

#[test]
fn a_new_team_shares_the_requests_that_were_counted() {
    let mut screen = Screen { worker: described("") };
    let row = "decisions.operational";
    screen.edit(
        json!({ "op": "tables", "edit": "set_row", "row": row, "field": "a_year", "value": "48" }),
    );
    screen.edit(json!({ "op": "add_part", "kind": "team", "name": "Events" }));

    let scenario = parse(&present_rules(&mut screen.worker));
    let n_simulated: f64 = scenario.sources.iter().map(|source| source.per_year()).sum();
    assert!(scenario.sources.len() == 4 && (n_simulated - 48.0).abs() < 0.1, "{n_simulated}");
}
