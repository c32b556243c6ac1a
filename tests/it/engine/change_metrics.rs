//! Metrics of rules and members that change, against what is known by hand, and the commands that
//! report them.

use crate::support::{Place, edited};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::metrics::{Columns, Recorder};
use folkmoot_engine::scenario::Scenario;
use serde_json::Value;
use std::collections::BTreeMap;

const LIFECYCLE: &str = include_str!("../../../scenarios/partnership_lifecycle.toml");

/// A board, a cell and no chance in who is there when.
const BASE: &str = r#"
schema = 1
question = "What changes?"
horizon = "100 days"
report_every = "10 days"

[people.board]
archetype = "strategic_partner"
count = 3
seats = ["board"]
pledge = 100_000

[bodies.board]
kind = "council"

[cells.makers]
members = 4
work = { arrivals = "10 per month", size = 1_000 }

[decisions.operational]
brought_by = ["makers"]
route = [{ name = "wait", timelock = { delay = "10 days" } }]
"#;

/// Returns the metrics of the first replicate that have a value.
fn metrics(scenario: &Scenario) -> BTreeMap<String, f64> {
    let mut sim = Simulation::new(scenario, 0);
    let mut record = Recorder::new(scenario);
    while sim.step() {
        record.observe(sim.world(), sim.events());
    }
    Columns::of(scenario)
        .all()
        .filter_map(|column| Some((column.id.clone(), column.value(&record)?)))
        .collect()
}

fn assert_values(found: &BTreeMap<String, f64>, expected: &[(&str, f64)]) {
    for (id, value) in expected {
        assert!(
            found.get(*id).is_some_and(|found| (found - value).abs() < 1e-9),
            "{id}: {:?}, not {value}",
            found.get(*id)
        );
    }
}

fn ids(scenario: &Scenario) -> Vec<String> {
    Columns::of(scenario).all().map(|column| column.id.clone()).collect()
}

#[test]
fn a_scenario_has_only_the_columns_of_the_keys_that_it_uses() {
    let plain = ids(&edited(BASE, &[]));
    let rows: [(&str, &str, &[&str]); 3] = [
        (
            "changes.fire",
            r#"{ does = [{ loses = "5%" }] }"#,
            &["money_lost", "in_force_fire", "began_day_fire"],
        ),
        (
            "people.board.turnover",
            r#""1 per year""#,
            &["joined", "members_board", "members_makers"],
        ),
        (
            "cells.makers.joins",
            r#""1 per year""#,
            &["joined", "cells_open", "members_board", "members_makers"],
        ),
    ];
    for (path, value, added) in rows {
        assert_eq!(ids(&edited(BASE, &[(path, value)]))[plain.len()..], *added, "{path}");
    }
}

#[test]
fn columns_depend_neither_on_which_changes_are_on_nor_on_the_attack() {
    let all = ids(&edited(LIFECYCLE, &[]));
    let amend = r#"{ amend = { kind = "agreement", at = "100 days", set = { "decisions.allocation.open_at_most" = 9 } } }"#;
    for set in [
        ("changes.crisis", "none"),
        ("under", r#""coordination,research_splits""#),
        ("adversary.plan.+", amend),
    ] {
        assert_eq!(ids(&edited(LIFECYCLE, &[set])), all, "{set:?}");
    }
}

#[test]
fn changes_members_and_lost_money_are_counted_as_by_hand() {
    let changes = r#"
        [changes.slow]
        at = "20 days"
        lasts = "25 days"
        pending = "restart"
        set = { "decisions.operational.route.wait.timelock.delay" = "15 days" }
        [changes.fire]
        at = "1 day"
        does = [{ loses = "20%" }, { joins = { group = "makers", count = 2 } }]
        [changes.late]
        at = "99 days"
        when = [{ members = { above = 50 } }]
        does = [{ purpose = [1.0] }]
    "#;
    let found = metrics(&edited(&format!("{BASE}{changes}"), &[]));
    let expected = [
        ("in_force_slow", 0.25),
        ("began_day_slow", 20.0),
        ("in_force_late", 0.0),
        ("money_lost", 60_000.0),
    ];
    assert_values(&found, &expected);
    assert_values(&found, &[("joined", 2.0), ("members_makers", 6.0), ("cells_open", 1.0)]);
    assert!(
        !found.contains_key("began_day_late") && (0.05..0.6).contains(&found["restarted_share"]),
        "{found:?}"
    );
    let parts =
        ["money_uncommitted", "money_committed", "money_spent", "money_withdrawn", "money_lost"];
    assert!((parts.map(|id| found[id]).iter().sum::<f64>() - found["money_paid_in"]).abs() < 1e-6);
}

#[test]
fn turnover_is_no_exit() {
    let found = metrics(&edited(BASE, &[("cells.makers.turnover", r#""1 per 5 days""#)]));
    assert_values(&found, &[("members_makers", 0.0), ("exits", 0.0), ("exits_makers", 0.0)]);
}

#[test]
fn a_cell_that_never_forms_changes_no_cell_metric() {
    let unborn =
        r#"{ members = 5, later = true, work = { arrivals = "1 per month", size = 1_000 } }"#;
    let before = metrics(&edited(BASE, &[]));
    let after = metrics(&edited(
        BASE,
        &[
            ("cells.unborn", unborn),
            ("decisions.operational.brought_by", r#"["makers", "unborn"]"#),
        ],
    ));
    assert_values(
        &after,
        &["motivation", "cell_drift", "idle_share", "satisfaction_sd"].map(|id| (id, before[id])),
    );
}

#[test]
fn a_run_reports_its_timeline_and_that_a_shock_is_not_recovered_from() {
    let place = Place::new();
    let shock = "[changes.shock]\nat = \"30 days\"\ndoes = [{ purpose = [0.0, 5.0] }]";
    place.write("s.toml", format!("without = \"changes.shock\"\n{BASE}{shock}"));
    let run = ["run", "s.toml", "--replicates", "8", "--resume", "--plots", "svg"];
    let text = place.printed(&run);
    assert!(text.contains("purpose_distance: does not recover"), "{text}");
    let all = place.printed(&[&run[..], &["--all"]].concat());
    let has_timeline = |screen: &str| screen.contains("When do the planned changes begin?");
    assert!(has_timeline(&all) && !has_timeline(&text), "the file gives the day: {text}");
    let by_chance = ["run", "s.toml", "--out=chance", "--set=changes.shock.chance=0.1"];
    assert!(has_timeline(&place.printed(&[&by_chance[..], &["--replicates=8"]].concat())));
    let stored: Value = serde_json::from_str(&place.printed(&[&run[..], &["--json"]].concat()))
        .expect("one object");
    assert_eq!(
        (&stored["timeline"][0]["median_day"], &stored["timeline"][0]["share_of_runs"]),
        (&30.0.into(), &1.0.into())
    );
    assert_eq!(
        (&stored["recovery"][0]["status"], &stored["recovery"][0]["followed_days"]),
        (&"not_recovered".into(), &69.0.into())
    );
    let plot = place.read("output/s/plots/throughput.svg");
    assert!(plot.contains("shock, day\u{a0}30"));
}

#[test]
fn compare_and_brief_follow_proposals_through_a_stage_that_a_change_adds() {
    let place = Place::new();
    let stage = r#"{ name = "audit", council = { body = "board", approvals = 3 }, lapses_after = "1 day" }"#;
    let change = format!(
        "[changes.strict]\nat = \"30 days\"\nset = {{ \"decisions.operational.route.+\" = {stage} }}"
    );
    place.write("s.toml", format!("{BASE}{change}"));
    let lax = ["s.toml", "--with", "lax:changes.strict=none"];
    let compared = place.printed(&[&["compare", "--all", "--replicates", "3"], &lax[..]].concat());
    assert!(compared.contains("step audit"), "{compared}");
    place.printed(&[&["brief", "--quick", "--replicates", "3"], &lax[..]].concat());
    let page = place.read("output/brief/brief.html");
    assert!(page.contains("How the organisation changes") && page.contains("not in these rules"));
}
