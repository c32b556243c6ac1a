//! Audits figures against what the user stated: no theft exceeds the money at stake, and after `fit`
//! the table has the facts that the page calls matched.

use super::shapes::{SHAPES, Shape};
use super::{Audit, assert_silent};
use serde_json::{Value, json};
use toml::Table;

fn items(list: &Value) -> &[Value] {
    list.as_array().expect("it is a list")
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap_or(0.0)
}

fn yearly_round() -> &'static Shape {
    SHAPES.iter().find(|shape| shape.name == "yearly_round").expect("it is a shape")
}

fn attacks_on(shape: &'static Shape) -> Value {
    let line = "stress now.toml --search-runs 100 --moves self_deal --no-mitigations --plots none";
    Audit::new(shape, |_, _| ()).json(line)["attacks"].clone()
}

fn theft_faults(attacks: &Value) -> Vec<String> {
    let at_stake = number(&attacks["at_stake"]);
    let is_too_large = |it: &&Value| {
        number(&it["taken"]) > at_stake || number(&it["share_of_stake"]["mean"]) > 1.0
    };
    let holes = items(&attacks["holes"]).iter().filter(is_too_large);
    holes.map(|it| format!("{} is taken of {at_stake}", it["taken"])).collect()
}

fn state_facts(rules: &mut Table, kind: &str) {
    let facts = format!("facts.{kind} = {{ decided = 100, over = '5 years', passed = '60%' }}");
    rules.extend(facts.parse::<Table>().expect("it is TOML"));
}

fn run_after_fit(shape: &'static Shape) -> Value {
    let audit = Audit::new(shape, state_facts);
    audit.place.printed(&["fit", "now.toml", "--out", "matched.toml"]);
    audit.json("run matched.toml --honest --plots none")
}

/// Checks the facts of [`state_facts`] against the rows of their kind.
fn fact_faults(report: &Value, kind: &str) -> Vec<String> {
    let table = &report["authority"];
    let mut yearly = 0.0;
    let mut passed = 0.0;
    for (row, figures) in items(&table["rows"]).iter().zip(items(&table["figures"])) {
        if row["kind"] == kind {
            let n = number(&figures[0]["decided_per_year"]);
            yearly += n;
            passed += n * (1.0 - number(&figures[0]["refused_share"]));
        }
    }

    let mut faults = Vec::new();
    for fact in items(&report["habits"]["facts"]).iter().filter(|it| it["agrees"] == true) {
        let in_table = if fact["fact"] == "decided" { 5.0 * yearly } else { passed / yearly };
        if (in_table / number(&fact["known"]) - 1.0).abs() > 0.15 {
            faults.push(format!("the table has {in_table}, against the minutes: {fact}"));
        }
        if (in_table - number(&fact["simulated"])).abs() > 1e-6 {
            faults.push(format!("the table has {in_table}, and the same page: {fact}"));
        }
    }
    faults
}

#[test]
#[ignore = "gate"]
fn savings_are_at_stake_whatever_the_later_costs_and_the_auditor_speaks_if_not() {
    let mut attacks = attacks_on(yearly_round());
    assert_eq!(theft_faults(&attacks), [""; 0]);
    assert_eq!(attacks["at_stake"], 880_000.0);

    attacks["at_stake"] = attacks["funds"].clone();
    assert!(!theft_faults(&attacks).is_empty());
}

#[test]
#[ignore = "gate"]
fn a_yearly_round_has_its_facts_and_the_auditor_speaks_if_not() {
    let mut report = run_after_fit(yearly_round());
    assert_eq!(fact_faults(&report, "grant"), [""; 0]);

    report["authority"]["figures"][0][0] = json!({ "decided_per_year": 36, "refused_share": 0.25 });
    assert_eq!(fact_faults(&report, "grant").len(), 4);
}

#[test]
#[ignore = "slow"]
fn no_theft_exceeds_the_stake() {
    // An open-source project has no money.
    let shapes = SHAPES.iter().filter(|shape| shape.name != "open_source");
    assert_silent(shapes.map(|shape| (shape.name.to_owned(), theft_faults(&attacks_on(shape)))));
}

#[test]
#[ignore = "slow"]
fn after_a_fit_the_table_agrees_with_the_matched_facts() {
    let faults = |shape: &'static Shape| fact_faults(&run_after_fit(shape), shape.kind);
    assert_silent(SHAPES.iter().map(|shape| (shape.name.to_owned(), faults(shape))));
}
