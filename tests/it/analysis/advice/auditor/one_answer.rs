//! A brief and `compare` agree in every line of the form. The page and the screen are read as text.

use super::shapes::SHAPES;
use super::{Audit, assert_silent};
use crate::support::{Place, form};
use serde_json::Value;

fn single_spaced(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Runs both commands with these arguments, and returns where they disagree.
fn faults(place: &Place, arguments: &[&str]) -> Vec<String> {
    let with = |command| [&[command], arguments].concat();
    let screen = place.printed(&with("compare"));
    let report = place.json(&with("compare"));
    place.printed(&with("brief"));

    let page = place.read("output/brief/brief.html");
    [form::screen_faults(&report, &screen), form::page_faults(&report, &page)].concat()
}

/// Checks a scenario against a variant of it, without verdicts.
#[track_caller]
fn assert_agreement_on(scenario: &str, variant: &str) {
    let place = Place::new();
    place.write("now.toml", scenario);
    let found = faults(&place, &["now.toml", "--with", variant, "--replicates", "60", "--quick"]);
    assert!(found.is_empty(), "{found:#?}");
}

/// Checks the pair of the README, whose money runs out under attack.
#[track_caller]
fn assert_agreement_on_the_flagship(options: &[&str]) {
    let place = Place::new();
    place.write("now.toml", include_str!("../../../../../scenarios/funder_control.toml"));
    place.write("new.toml", include_str!("../../../../../scenarios/partnership.toml"));

    // Members who never ask find the thief late, so the attack empties the treasury.
    let rule_sets = ["now.toml", "new.toml", "--set", "vigilance.second_look=0"];
    let found = faults(&place, &[&rule_sets, options].concat());
    assert!(found.is_empty(), "{found:#?}");
    let page = single_spaced(&place.read("output/brief/brief.html"));
    assert!(page.contains("How much is stolen if"));
}

#[test]
#[ignore = "slow"]
fn they_agree_on_every_shape() {
    assert_silent(SHAPES.iter().map(|shape| {
        let audit = Audit::new(shape, |_, _| ());
        let arguments = ["now.toml", "new.toml", "--replicates", "30", "--quick"];
        (shape.name.to_owned(), faults(&audit.place, &arguments))
    }));
}

/// Returns the charity of the guide to financial controls, without its audit.
fn charity_without_audit() -> String {
    let guide = include_str!("../../../../../docs/clauses/financial-controls.md");
    let block = guide.split("```").find_map(|it| it.strip_prefix("toml file=charity.toml"));
    let mut charity: toml::Table = block.expect("the guide has it").parse().expect("it is TOML");
    charity.remove("audit");

    charity.to_string()
}

const AUDITED: &str = "Audited:audit={every='90 days',cost=3000}";

#[test]
#[ignore = "gate"]
fn they_agree_that_audit_fees_are_no_theft() {
    assert_agreement_on(&charity_without_audit(), AUDITED);
}

#[test]
#[ignore = "slow"]
fn every_answer_sets_large_audit_fees_against_a_shorter_wait() {
    let place = Place::new();
    place.write("now.toml", charity_without_audit());
    let sooner = "Audited:bodies.board.meets.every='14 days'";
    let options =
        ["now.toml", "--with", AUDITED, "--with", sooner, "--replicates", "50", "--quick"];

    for command in ["compare", "brief"] {
        let report = place.json(&[&[command][..], &options].concat());
        assert_eq!(form::texts(form::line(&report, "audit_cost")), ["€0", "€24 000"]);
    }

    place.printed(&[&["brief", "--interactive"][..], &options].concat());
    assert!(single_spaced(&place.read("output/brief/brief.html")).contains("€24 000"));
}

#[test]
#[ignore = "gate"]
fn they_agree_where_only_one_rule_set_is_attacked() {
    assert_agreement_on(&charity_without_audit(), "Honest:adversary=none");
}

#[test]
#[ignore = "slow"]
fn they_agree_on_a_standstill_under_attack() {
    assert_agreement_on(
        include_str!("../../../../../scenarios/library/models/top_down_cells.toml"),
        "Unchecked:decisions.operational.route.stakeholders=none",
    );
}

#[test]
#[ignore = "slow"]
fn they_agree_that_an_attack_empties_the_treasury() {
    assert_agreement_on_the_flagship(&["--replicates", "40", "--quick"]);
}

#[test]
#[ignore = "gate"]
fn they_agree_on_a_difference_that_could_be_chance() {
    let route = "[{name='board',vote.body='board'},\
        {name='owners',when.cost_above=2000,vote.body='owners'},\
        {name='cheque',council={body='signers',approvals=2}}]";
    let variant = format!("Owners:decisions.expense.route={route}");
    let scenario =
        std::fs::read_to_string("tests/it/analysis/advice/auditor/shapes/allotments.toml");
    assert_agreement_on(&scenario.expect("it is there"), &variant);
}

#[test]
#[ignore = "slow"]
fn they_agree_on_an_attack_that_also_obstructs() {
    assert_agreement_on(
        include_str!("../../../../../scenarios/parts/borrowed_votes.toml"),
        "Later:decisions.operational.route.timelock.timelock.delay='9 days'",
    );
}

#[test]
#[ignore = "slow"]
fn they_agree_in_their_verdicts() {
    assert_agreement_on_the_flagship(&["--replicates", "100"]);
}

#[test]
#[ignore = "slow"]
fn the_meeting_view_has_the_levels_of_compare() {
    for shape in &SHAPES[..2] {
        let audit = Audit::new(shape, |_, _| ());
        let json = |line: &str| -> Value {
            let line = format!("{line} now.toml new.toml --replicates 200 --json");
            let printed = audit.place.printed(&line.split(' ').collect::<Vec<_>>());
            serde_json::from_str(&printed).expect("it is JSON")
        };
        let compared = json("compare --honest");
        let meeting = json("brief --interactive --quick");

        for id in ["mean_wait", "followed_work"] {
            let [shown, expected] = [&meeting, &compared].map(|it| form::texts(form::line(it, id)));
            assert_eq!(shown, expected, "{}: {id}", shape.name);
        }
    }
}
