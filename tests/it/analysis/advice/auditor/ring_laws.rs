//! Laws on who could pay themselves, and on what the limits allow them. They need no run.

use super::side_laws::assert_law;
use super::twins::{
    Twin, cut_row, idle_limit, idle_parts, many_scenarios, rewritten, shapes, token_gifts, twin_of,
};
use crate::support::{edited, load, parse};
use folkmoot_analysis::report::form::{FormLine, sections_from_rules};
use folkmoot_analysis::stress::allowances;
use folkmoot_engine::scenario::Scenario;
use std::cmp::Ordering;
use toml::{Table, Value};

/// The trustees have a small account of their own, and the team's requests have no limit.
const TRUST: &str = r#"schema = 1
question = "Who can take the money?"
currency = "€"
horizon = "1 year"
treasury.balance = 80_000
people.donors = { archetype = "hands_off_funder", count = 2, pledge = 1_000, seats = ["forum"] }
people.trustees = { archetype = "strategic_partner", count = 5, seats = ["board"] }
bodies.forum.kind = "stakeholder_group"
bodies.board = { kind = "council", wallet = { amount = 900, every = "1 year" } }
cells.garden = { members = 4, work = { arrivals = "1 per month", size = 2_000 } }
decisions.operational.route = [{ name = "board", council = { body = "board", approvals = 3 } }]
"#;

fn dearest_kind<'r>(scenario: &Scenario, rules: &'r mut Table) -> Option<&'r mut Table> {
    let kind = &scenario.kinds[scenario.sources[scenario.dearest_source()?.idx()].kind.idx()];
    rules["decisions"][&kind.name].as_table_mut()
}

fn recusal(scenario: &Scenario, rules: &mut Table) -> Option<()> {
    let route = dearest_kind(scenario, rules)?.get_mut("route")?.as_array_mut()?;
    let mut stages = route.iter_mut().filter_map(Value::as_table_mut);
    let stage = stages.find(|it| it.contains_key("council") && !it.contains_key("recuse"))?;
    stage.insert("recuse".into(), "proposer".into());
    Some(())
}

fn with_limit(scenario: &Scenario, rules: &mut Table, limit: &str) -> Option<()> {
    let limit = Value::Table(limit.parse().expect("it is TOML"));
    let old = dearest_kind(scenario, rules)?.insert("limit".into(), limit);
    old.is_none().then_some(())
}

fn total(scenario: &Scenario, rules: &mut Table) -> Option<()> {
    with_limit(scenario, rules, "amount = 7_000\nwithin = '90 days'")
}

fn cap(scenario: &Scenario, rules: &mut Table) -> Option<()> {
    with_limit(scenario, rules, "request = 3_000")
}

fn one_more_signature(scenario: &Scenario, rules: &mut Table) -> Option<()> {
    let route = dearest_kind(scenario, rules)?.get_mut("route")?.as_array_mut()?;
    let needed = route.iter_mut().find_map(|it| it.get_mut("council")?.get_mut("approvals"))?;
    *needed = (needed.as_integer()? + 1).into();
    Some(())
}

/// Lists the numbers of people whose allowance changes under a twin, except in the direction
/// `allowed`.
fn faults(scenario: &Scenario, twin: Twin, allowed: Ordering) -> Option<Vec<String>> {
    let after = allowances(&twin_of(scenario, twin)?);
    let before = allowances(&rewritten(scenario));

    let mut faults = Vec::new();
    for ((before, after), n_members) in before.iter().zip(&after).zip(1..) {
        if after != before && after.cmp(before) != allowed {
            faults.push(format!("{n_members} are allowed {after:?}, not {before:?}"));
        }
    }
    Some(faults)
}

fn assert_laws(scenarios: &[(String, Scenario)]) {
    for twin in [cut_row, idle_limit, token_gifts] {
        assert_law(scenarios, 3, &|it| faults(it, twin, Ordering::Equal));
    }
    // A body that decides nothing may still ask, and no wallet of the other askers bounds it.
    assert_law(scenarios, 3, &|it| faults(it, idle_parts, Ordering::Greater));
    for stricter in [recusal, total, cap, one_more_signature] {
        assert_law(scenarios, 1, &|it| faults(it, stricter, Ordering::Less));
    }
}

fn rule_lines(sets: &[&Scenario], id: &str) -> Vec<FormLine> {
    let [_, rules] = sections_from_rules(sets);
    rules.lines.into_iter().filter(|line| line.id == id).collect()
}

#[test]
#[ignore = "gate"]
fn a_twin_allows_the_same_and_a_stricter_rule_never_more() {
    let mut scenarios = shapes();
    scenarios.push(("trust".to_owned(), parse(TRUST)));
    assert_laws(&scenarios);
    assert_law(&scenarios, 3, &|it| faults(it, idle_parts, Ordering::Equal));
}

#[test]
#[ignore = "slow"]
fn the_laws_of_rings_hold_in_every_shipped_or_random_scenario() {
    assert_laws(&many_scenarios());
}

#[test]
fn a_recusal_does_not_seem_to_lift_a_limit() {
    let recused = edited(TRUST, &[("decisions.operational.route.board.recuse", "proposer")]);
    let line = &rule_lines(&[&parse(TRUST), &recused], "limits_allow")[0];

    assert!(line.cells[0].text.starts_with("€900"), "{}", line.cells[0].text);
    assert!(line.cells[0].note.ends_with("for 4 people: no limit"), "{}", line.cells[0].note);
    assert_eq!(line.cells[1].text, "no limit");
}

#[test]
fn a_body_that_is_no_team_does_not_approve_its_own_requests() {
    let route = ("decisions.operational.route", "[{ consent = { body = 'own_cell' } }]");
    let line = &rule_lines(&[&parse(TRUST), &edited(TRUST, &[route])], "smallest_ring")[0];

    assert_eq!(line.cells[1].value, Some(4.0), "{}", line.cells[1].text);
    assert!(line.cells[1].text.contains("garden"), "{}", line.cells[1].text);
}

#[test]
fn a_body_that_may_ask_as_its_own_team_has_that_standing() {
    let now = load("scenarios/partnership.toml", &[]);
    let edit = ("decisions.operational.route.cell.recuse", "proposer");
    let lines = rule_lines(&[&now, &load("scenarios/partnership.toml", &[edit])], "standing");

    let core = lines.iter().find(|line| line.label.to_lowercase().contains("core team")).unwrap();
    assert_eq!(core.cells[0].text, "can approve on its own; only on its own requests");
}
