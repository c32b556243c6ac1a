//! Useful work does not count a delay as a loss, and still shows a real bottleneck.

use crate::engine::people::mean;
use crate::support::{Place, edited, load, shipped_scenarios, stdout};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::Worker;
use std::path::Path;
use std::sync::atomic::AtomicBool;

const WORK: &str = "followed_value_per_month";
const PARTNERSHIP: &str = "scenarios/partnership.toml";
const HONEST: [(&str, &str); 2] = [("adversary", "none"), ("captured", "none")];

/// Requests are paid at once, money is ample, and nobody leaves.
const FUND: &str = r#"
schema   = 1
question = "What does a delay cost?"
horizon  = "1 year"

treasury.balance = 90_000_000
people.trustees  = { archetype = "domain_expert", count = 5, seats = ["board"], exit_threshold = -100 }
bodies.board     = { kind = "council", meets = { every = "30 days" } }

proposals.grants = { body = "board", kind = "grant", pays = "at_once", arrivals = "5 per month", size = { lognormal = { median = 10_000, sigma = 0.7 } } }
decisions.grant.route = [{ vote = { body = "board" } }]
"#;

fn index(changed: &Scenario, plain: &Scenario, metric: &str, n_runs: u64) -> f64 {
    100.0 * mean(changed, metric, n_runs) / mean(plain, metric, n_runs)
}

#[test]
fn a_timelock_costs_no_useful_work_at_any_horizon_though_less_is_finished_by_the_end() {
    for horizon in ["200 days", "1 year", "2 years"] {
        let plain = edited(FUND, &[("horizon", horizon)]);
        for delay in ["14 days", "60 days"] {
            let timelock = format!("{{ timelock = {{ delay = '{delay}' }} }}");
            let edits = [("horizon", horizon), ("decisions.grant.route.+", &timelock)];
            let delayed = edited(FUND, &edits);

            let work = index(&delayed, &plain, WORK, 10);
            assert!((work - 100.0).abs() < 3.0, "{delay} in {horizon}: {work}");
            if delay == "60 days" {
                let finished = index(&delayed, &plain, "delivered_value_per_month", 10);
                assert!(finished < 97.0, "{horizon}: {finished}");
            }
        }
    }
}

#[test]
#[ignore = "gate"]
fn a_slow_team_and_an_overloaded_body_still_cost_useful_work() {
    let plain = load(PARTNERSHIP, &HONEST);
    let slow_teams = ["cells.gardens.skill", "cells.playbooks.skill", "cells.research.skill"];
    let slow_teams = slow_teams.map(|path| (path, "0.5"));
    let busy_core = [("bodies.core.meets", "{ every = '30 days', slots = 3 }")];
    for edit in [&slow_teams[..], &busy_core] {
        let strained = load(PARTNERSHIP, &[&HONEST, edit].concat());
        let work = index(&strained, &plain, WORK, 30);
        assert!(work < 90.0, "{edit:?}: {work}");
    }
}

#[test]
#[ignore = "slow"]
fn three_weeks_more_or_less_do_not_change_what_a_veto_costs_in_the_library() {
    for path in shipped_scenarios(Path::new("scenarios/library/settings")) {
        let scenario = load(&path, &[]);
        let source = scenario.sources.iter().find(|it| !it.is_attack() && !it.is_motion).unwrap();
        let route = format!("decisions.{}.route.+", scenario.kinds[source.kind.idx()].name);
        let veto = format!(
            "{{ name = 'added', optimistic = {{ body = '{}', window = '14 days', objections.weight = '50%' }} }}",
            scenario.bodies[0].name
        );

        let indices = |more_days: f64| {
            let horizon = format!("{} days", scenario.clock.days(scenario.horizon) + more_days);
            let mut edits = vec![("horizon", horizon.as_str())];
            if scenario.organisation.adversary.is_some() {
                edits.extend(HONEST);
            }
            let plain = load(&path, &edits);
            edits.push((&route, &veto));
            [WORK, "value_for_money"].map(|metric| index(&load(&path, &edits), &plain, metric, 12))
        };

        let shipped = indices(0.0);
        for other in [indices(-21.0), indices(21.0)] {
            for (one, other) in shipped.into_iter().zip(other) {
                assert!((one - other).abs() <= 5.0, "{}: {one} and {other}", path.display());
            }
        }
    }
}

#[test]
fn following_the_requests_changes_no_other_metric() {
    let scenario = load(PARTNERSHIP, &[("horizon", "200 days")]);
    let never = AtomicBool::new(false);
    let columns = folkmoot_engine::metrics::Columns::of(&scenario);
    let mut ids: Vec<String> = columns.all().map(|column| column.id.clone()).collect();
    let mut all = Worker::new(&scenario, &never).run(0).unwrap().metrics;

    for followed in [WORK, "value_for_money"] {
        let at = ids.iter().position(|id| id == followed).unwrap();
        ids.remove(at);
        assert!(all.remove(at).is_some());
    }
    assert_eq!(Worker::new(&scenario, &never).with_metrics(&ids).run(0).unwrap().metrics, all);
}

#[test]
fn the_money_left_follows_from_other_columns() {
    let place = Place::new().with_plots("none");
    place.exits("run small.toml --replicates 3 --out out", 0);
    for row in place.rows("out/runs.csv") {
        let of = |id: &str| row[id].parse::<f64>().unwrap();
        let left = of("money_uncommitted") / of("money_paid_in");
        assert!((of("unspent_share") - left).abs() < 1e-12);
    }
}

#[test]
fn value_for_money_counts_the_money_of_the_requests_that_useful_work_counts() {
    // All cost the same, and are bought long after the horizon or in parts across it.
    let same_cost = [("proposals.grants.size", "10_000"), ("horizon", "300 days")];
    let timelock = ("decisions.grant.route.+", "{ timelock = { delay = '200 days' } }");
    let in_parts = ("decisions.grant.instalments", "{ count = 4, every = '180 days' }");
    let unopposed = ("decisions.grant.route", "[{ timelock = { delay = '1 day' } }]");

    let n_bought = |edits: &[(&str, &str)]| {
        let scenario = edited(FUND, &[&same_cost[..], &[unopposed], edits].concat());
        10.0 * mean(&scenario, WORK, 1) / mean(&scenario, "value_for_money", 1) / 10_000.0
    };
    let at_once = n_bought(&[]);
    assert!(at_once > 20.0 && (at_once - at_once.round()).abs() < 1e-6, "{at_once}");
    for delay in [timelock, in_parts] {
        assert!((n_bought(&[delay]) - at_once).abs() < 1e-6, "{delay:?}");
    }
}

#[test]
fn a_delay_of_the_thefts_alone_does_not_raise_value_for_money() {
    let thief = "{ kind = 'grant', insiders = { group = 'trustees', seats = 1 }, \
        plan = [{ self_deal = { share_of_pool = '0.1%', diverted = '100%', every = '30 days' } }] }";
    let robbed = [
        ("proposals.grants.size", "10_000"),
        ("decisions.grant.route", "[{ timelock = { delay = '1 day' } }]"),
        ("adversary", thief),
    ];
    let large_sums = "{ name = 'large', when.cost_above = 20_000, timelock.delay = '120 days' }";
    let delayed = [&robbed[..], &[("decisions.grant.route.+", large_sums)]].concat();
    let [robbed, delayed] = [&robbed[..], &delayed].map(|edits| edited(FUND, edits));

    assert!(index(&delayed, &robbed, "money_diverted", 3) < 80.0);
    let value = index(&delayed, &robbed, "value_for_money", 3);
    assert!((value - 100.0).abs() < 5.0, "{value}");
}

#[test]
fn money_spent_on_work_that_is_broken_off_lowers_value_for_money() {
    let team = "cells.lab = { members = 2, work = { arrivals = '1 per month', size = 40_000 } }\n\
        decisions.operational.route = [{ timelock = { delay = '1 day' } }]\n\
        changes.end = { at = '200 days', does = [{ leaves = { group = 'lab' } }] }";
    let scenario = edited(&format!("{FUND}{team}"), &[("proposals", "{}")]);

    // Nothing is under way at the horizon, so the requests have used up all that was spent.
    let of = |metric: &str| mean(&scenario, metric, 1);
    let value = of(WORK) * scenario.clock.days(scenario.horizon) / 30.0;
    assert!((value / of("value_for_money") - of("money_spent")).abs() < 0.01);
    assert_ne!(of("money_spent").round() as u64 % 40_000, 0);
}

#[test]
fn a_side_that_must_approve_stops_everything_under_a_cap_too() {
    let place = Place::new().with_plots("none");
    let staff = "people.funder = { archetype = 'institutional_funder', count = 1, pledge = 90_000_000 }\n\
        exit.takes = 'own_uncommitted'\ndecisions.grant.limit.request = 10_000";
    place.write("fund.toml", format!("{FUND}{staff}"));
    place.exits("run fund.toml --replicates 4 --out out", 0);

    let sides = place.rows("out/sides.csv");
    assert_eq!((&sides[0]["role"][..], &sides[0]["stop_share"][..]), ("staff", "1"));
}

#[test]
fn the_power_balance_states_its_own_runs_and_the_tables_their_attack() {
    let place = Place::new().with_plots("none");
    place.exits("run small.toml --out out --json", 0);
    let screen =
        stdout(&place.folkmoot(&["run", "small.toml", "--out", "out", "--resume", "--all"]));
    let screen = screen.split_whitespace().collect::<Vec<_>>().join(" ");

    assert!(
        screen.contains("or leaves; 20 runs, \u{b1}") && screen.contains(" 24 runs of"),
        "{screen}"
    );
    assert!(place.read("out/README.txt").contains("With the attack"), "{screen}");
    assert!(stdout(&place.folkmoot(&["summarize", "out"])).contains("With an attack"));
}
