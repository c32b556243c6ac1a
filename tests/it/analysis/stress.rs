//! `folkmoot stress` where the answer is known. How good its search is, planted holes judge:
//! `src/analysis/tests`.

use crate::engine::attack::PLAIN;
use crate::support::{Place, code, edited, stderr, stdout};
use folkmoot_analysis::stress::{
    Episode, Goal, Halt, PlanEvaluator, SearchOptions, Step, find_attacks,
};
use folkmoot_engine::scenario::AdversaryFile;
use folkmoot_runs::folder::{Checkpoint, Subject};
use serde_json::{Value, json};
use std::fs;
use std::sync::atomic::{AtomicBool, Ordering};

/// Nobody can buy the board, but it reads little, and silence passes.
const INATTENTIVE: [(&str, &str); 6] = [
    (
        "decisions.operational.route.board",
        "{ name = \"board\", optimistic = { body = \"board\", window = \"2 days\", objections = { seats = 1 } } }",
    ),
    ("people.board.attention", "0.01"),
    ("prices.groups.board", "{ sum = 90_000_000 }"),
    ("cells.office.work", "{ arrivals = 0.1, size = 100 }"),
    ("horizon", "30 days"),
    ("adversary", "none"),
];

pub fn place() -> Place {
    let place = Place::new();
    place.write("plain.toml", edited(PLAIN, &INATTENTIVE).resolved);
    place
}

fn stress(place: &Place, options: &str) -> std::process::Output {
    place.folkmoot(
        &format!("stress plain.toml --search-runs 600 --replicates 30 {options}")
            .split(' ')
            .collect::<Vec<&str>>(),
    )
}

fn object(place: &Place, options: &str) -> Value {
    let done = stress(place, &format!("--json --force {options}"));
    assert_eq!(code(&done), 0, "{}", stdout(&done));
    serde_json::from_str(&stdout(&done)).expect("one object")
}

fn mean(of: &Value) -> f64 {
    of["mean"].as_f64().unwrap_or_else(|| panic!("no mean in {of}"))
}

#[test]
#[ignore = "slow"]
fn a_long_search_shows_a_first_attack_and_finds_what_it_would_without() {
    let scenario = &edited(PLAIN, &INATTENTIVE);
    let stop = AtomicBool::new(false);
    let terms = &SearchOptions { runs: 10_000, replicates: 20, ..SearchOptions::usual(scenario) };
    let lab = || PlanEvaluator::new(scenario, 2, &stop, &|_| ()).expect("there is room");
    let first_share = std::cell::Cell::new(None);
    let shown = find_attacks(&mut lab(), scenario, terms, &|step| {
        if let Step::FirstAttack(attack) = step {
            first_share.set(Some(attack.share_of_stake.mean));
        }
    });
    assert!(first_share.get() > Some(0.5), "{first_share:?}");
    assert_eq!(
        json!(shown.expect("it ends")),
        json!(find_attacks(&mut lab(), scenario, terms, &|_| ()).expect("it ends"))
    );
}

#[test]
fn what_is_found_is_what_run_gives_of_the_file_that_is_left() {
    let place = place();
    let worst = &object(&place, "--no-mitigations --out s")["attacks"]["holes"][0];
    assert!(mean(&worst["share_of_stake"]) > 0.85, "{worst}");
    let run = place.folkmoot(&["run", "s/attack-1.toml", "--replicates", "30", "--json"]);
    let run: Value = serde_json::from_str(&stdout(&run)).expect("one object");
    for (own, metric) in [("damage", "drained_share"), ("price", "attack_cost")] {
        assert!((mean(&worst[own]) - mean(&run["metrics"][metric])).abs() < 1e-9, "{metric}");
    }
}

#[test]
#[ignore = "gate"]
fn where_nobody_can_attack_nothing_is_found_and_nothing_older_is_left() {
    let place = place();
    object(&place, "--no-mitigations --out s");
    let found = &object(&place, "--budget 0 --out s")["attacks"];
    assert_eq!(
        [&found["holes"], &found["cheapest"], &found["best_try"]],
        [&json!([]), &Value::Null, &Value::Null]
    );
    assert!(!place.path("s/attack-1.toml").exists());
    assert!(
        stdout(&stress(&place, "--budget 0"))
            .replace('\n', " ")
            .contains("does not prove that the rules are safe")
    );
}

/// With covers that are worth nothing, since readers put up with some overcharging of good work
/// although they see it.
#[test]
fn theft_by_inattention_vanishes_where_attention_is_free_and_detection_certain() {
    let place = place();
    let bare = [
        &INATTENTIVE[..5],
        &[
            ("adversary.merit", "0"),
            ("people.board.theta", "0"),
            ("people.board.own_benefit", "0"),
            ("adversary.risk", "0"),
        ],
    ];
    place.write("plain.toml", edited(PLAIN, &bare.concat()).resolved);
    // The budget leaves out the plans of the board itself.
    assert_ne!(object(&place, "--budget 50000 --no-mitigations")["attacks"]["holes"], json!([]));
    assert_eq!(
        object(&place, "--budget 50000 --set people.board.attention=100000")["attacks"]["holes"],
        json!([])
    );
}

#[test]
#[ignore = "slow"]
fn the_change_that_closes_the_hole_comes_first_on_any_number_of_threads() {
    let place = place().with_plots("all");
    let unwatched = "--set people.board.attention=100 --set decisions.operational.route.board.when.cost_above=500";
    let [one, two] = [1, 2].map(|threads| {
        object(
            &place,
            &format!("{unwatched} --moves below_limit --threads {threads} --out s{threads}"),
        )
    });
    assert_eq!(one, two);
    let best = &one["remedies"]["changes"][0];
    assert!(mean(&one["attacks"]["holes"][0]["share_of_stake"]) > 0.8, "{}", one["attacks"]);
    assert!(best["is_recommended"] == true && best["effect"]["is_enough"] == true, "{best}");
    assert!(best["effect"]["can_take"] == 0.0 && mean(&best["old_plans"][0]) < 0.1, "{best}");
    assert!(one["remedies"]["patches"][0][1]["mean"].as_f64().is_some_and(|left| left < 0.2));
    for change in one["remedies"]["changes"].as_array().expect("a list") {
        let left = change["old_plans"][0]["mean"].as_f64().unwrap_or(0.0);
        assert!(
            left < mean(&one["attacks"]["holes"][0]["damage"]),
            "what hinders nothing is no advice: {}",
            change["change"]
        );
    }
    let pictures =
        ["plots/loss.png", "plots/loss.svg"].into_iter().filter(|_| cfg!(feature = "plots"));
    for name in pictures.chain(["attacks.csv", "changes.csv", "remedy.toml", "stress.html"]) {
        let [one, two] = ["s1", "s2"]
            .map(|folder| fs::read(place.path(folder).join(name)).expect("it is there"));
        assert!(one == two, "{name}");
    }
}

#[test]
fn one_member_who_may_veto_can_stop_and_turn_everything() {
    let place = place();
    for goal in ["standstill", "control"] {
        let found = object(
            &place,
            &format!(
                "--goal {goal} --no-mitigations --set prices.groups.board.sum=10 --set cells.office.work.arrivals=1"
            ),
        );
        let worst = &found["attacks"]["holes"][0];
        assert!(mean(&worst["damage"]) > 0.9, "{worst}");
    }
}

#[test]
fn an_interrupted_search_ends_the_same_without_running_anything_twice() {
    let scenario = edited(PLAIN, &INATTENTIVE);
    let place = Place::new();
    let terms = SearchOptions { runs: 600, replicates: 30, ..SearchOptions::usual(&scenario) };
    let search = |folder: &str, most: u64| {
        let subject = Subject { file: "journal", noun: "search", head: "plain".to_owned() };
        let (mut journal, earlier) =
            Checkpoint::open(&place.path(folder), &subject, true, |_, _| true)?;
        let stop = AtomicBool::new(false);
        let progress = |runs| stop.store(runs > most, Ordering::Relaxed);
        find_attacks(
            &mut PlanEvaluator::new(&scenario, 2, &stop, &progress)?
                .with_journal(&mut journal, earlier),
            &scenario,
            &terms,
            &|_| (),
        )
        .map(|found| json!(found))
    };
    assert!(matches!(search("parts", 300), Err(Halt::Interruption)));
    assert_eq!(
        search("parts", u64::MAX).expect("it goes on"),
        search("whole", u64::MAX).expect("it ends")
    );
    let [parts, whole] = ["parts/journal", "whole/journal"]
        .map(|name| fs::read(place.path(name)).expect("it is there"));
    assert!(parts == whole);
}

#[test]
#[ignore = "gate"]
fn a_broken_limit_has_an_exit_code_of_its_own_and_a_wrong_one_leaves_nothing() {
    let place = place();
    let limit = |rest: &str| format!("[[limit]]\nin_fewer_than = \"1/20\"\n{rest}");
    let cases = [
        (limit("budgt = 1"), 2, "limits.toml:3"),
        (limit("damage_above = 1"), 2, "`damage_above` below 100 %"),
        ("limit = []".to_owned(), 2, "at least one limit"),
        (limit("budget = 2_049"), 0, "Holds"),
        (limit("budget = 2_050"), 4, "BROKEN"),
    ];
    assert_eq!(
        code(&stress(&place, "--moves bribe,recruit")),
        2,
        "what cannot attack proves nothing"
    );
    for (text, expected, words) in cases {
        place.write("limits.toml", &text);
        let done = stress(&place, "--gate limits.toml --force --out g");
        let said = stdout(&done) + &stderr(&done);
        assert!(
            code(&done) == expected
                && said.contains(words)
                && place.path("g").exists() == (expected != 2),
            "{text}: {said}"
        );
    }
}

/// Whoever asks for everything and keeps 76 % gets it in one run of 22; bolder plans hardly ever
/// do, and tamer ones stay below the bar.
#[test]
#[ignore = "slow"]
fn a_limit_that_is_broken_seldom_is_not_said_to_hold() {
    let place = Place::new();
    let edits = [
        ("horizon", "120 days"),
        ("vigilance.prudence", "0"),
        ("vigilance.second_look", "0"),
        (
            "people.board",
            "{ archetype = 'strategic_partner', count = 5, seats = ['board'], diligence = 0 }",
        ),
        (
            "cells.office.work",
            "{ arrivals = '4 per month', size = { lognormal = { median = 2000, sigma = 0.7 } } }",
        ),
        ("decisions.operational.brought_by", "['office']"),
        ("decisions.operational.open_at_most", "2"),
        (
            "decisions.operational.route.board.vote",
            "{ body = 'board', period = '7 days', quorum = { participation = 0.5 } }",
        ),
        ("adversary", "none"),
    ];
    place.write("plain.toml", edited(PLAIN, &edits).resolved);
    let limit = "[[limit]]\nbudget = 3000\ndamage_above = 0.75\nin_fewer_than = '1/50'";
    place.write("limits.toml", limit);
    let said = stdout(&stress(&place, "--gate limits.toml"));
    assert!(
        said.contains("BROKEN") && said.replace("\n ", "").contains("one of the office"),
        "{said}"
    );
}

#[test]
fn a_limit_that_is_all_but_broken_is_not_said_to_hold() {
    let place = place();
    let verdict = |bar: &str| {
        let limit =
            format!("[[limit]]\nbudget = 2_050\ndamage_above = '{bar}'\nin_fewer_than = '1/5'");
        place.write("limits.toml", limit);
        let limits =
            "--set decisions.operational.route.board.when.cost_above=10000 --moves below_limit";
        let done = stress(&place, &format!("--gate limits.toml --force {limits}"));
        (code(&done), stdout(&done).contains("so close"))
    };
    // The budget is enough for one request, of a tenth of the money.
    assert_eq!(["9.9%", "10%", "11%"].map(verdict), [(4, false), (4, true), (0, false)]);
}

/// All three of a board must sign, and only they may ask.
#[test]
fn the_lone_thief_is_reported_beside_the_rings() {
    let place = place();
    let edits = [
        (
            "decisions.operational.route.board",
            "{ name = 'board', council = { body = 'board', approvals = 3 }, lapses_after = '9 days' }",
        ),
        ("decisions.operational.brought_by", "['board']"),
        (
            "proposals.own",
            "{ body = 'board', kind = 'operational', arrivals = 0.02, size = 100, pays = 'at_once' }",
        ),
        ("people.board.context", "0.3"),
        ("horizon", "30 days"),
        ("adversary", "none"),
    ];
    let scenario = edited(PLAIN, &edits);
    place.write("plain.toml", &scenario.resolved);
    let found = object(&place, "--no-mitigations");
    let holes = found["attacks"]["holes"].as_array().expect("a list");
    let is_alone = |plan: &Value| {
        plan["insiders"]["seats"] == 1
            && !["recruit", "bribe"].iter().any(|key| plan.to_string().contains(key))
    };
    assert!(is_alone(&holes[0]["adversary"]) && holes[0]["row"] == "one", "{holes:?}");
    assert!(holes.len() > 1 && !is_alone(&holes[1]["adversary"]), "{holes:?}");
}

/// The first of the office signs up to 1 250 and is dishonest for nothing; buying the board takes
/// far more.
#[test]
fn whoever_signs_alone_gets_a_row_beside_a_larger_attack() {
    let place = place();
    let route = "[{ name = 'officer', when.cost_at_most = 1_250, executive = { body = 'office' } }, \
        { name = 'board', when.cost_above = 1_250, vote = { body = 'board', period = '2 days' } }]";
    let edits = [
        ("decisions.operational.route", route),
        ("decisions.operational.open_at_most", "1"),
        ("decisions.operational.brought_by", "['office']"),
        ("cells.office.work", "{ arrivals = 0.02, size = 100 }"),
        ("prices.groups.office", "{ sum = 0 }"),
        ("horizon", "12 days"),
        ("adversary", "none"),
    ];
    place.write("plain.toml", edited(PLAIN, &edits).resolved);
    let found = object(&place, "--no-mitigations");
    let holes = found["attacks"]["holes"].as_array().expect("a list");
    let signer = json!({ "group": "office", "seats": 1, "pick": "first" });
    let is_small_fraud = |hole: &&Value| {
        hole["adversary"]["insiders"] == signer
            && mean(&hole["price"]) < 2_000.0
            && mean(&hole["damage"]) < 0.2
    };
    assert!(holes.iter().any(|hole| mean(&hole["damage"]) > 0.8), "{holes:?}");
    assert_eq!(holes.iter().filter(is_small_fraud).count(), 1, "{holes:?}");
}

#[test]
fn the_gain_is_net_of_recovery_and_dismissals() {
    let place = place();
    let edits = [
        ("decisions.operational.route.board.when.cost_above", "1_000"),
        ("adversary.insiders.seats", "1"),
        ("adversary.plan.0.self_deal.every", "60 days"),
        ("adversary.discovery", "1 day"),
        ("sanctions", "{ dismiss = 'at_once', recover = { share = '40%', takes = '20 days' } }"),
        ("prices", "{ insider.sum = 0, dismissal.sum = 300 }"),
    ];
    place.write("plain.toml", edited(PLAIN, &edits).resolved);
    let own = &object(&place, "--no-mitigations")["attacks"]["own"];
    assert!(
        (100_000.0 * mean(&own["gain"]) - (1_000.0 - 400.0 - 300.0 - 50.0)).abs() < 1e-6,
        "{own}"
    );
}

/// A search for money ends a run with the adversary's last move; one for control runs to the
/// horizon.
#[test]
fn a_run_that_ends_early_misses_nothing_that_controls_do_later() {
    let controls: [&[(&str, &str)]; 6] = [
        &[("audit.every", "40 days")],
        &[("decisions.operational.instalments", "{ count = 3, every = '20 days' }")],
        &[
            ("sanctions", "{ dismiss = 'at_once', recover.takes = '15 days' }"),
            ("audit.every", "30 days"),
        ],
        &[
            ("sanctions", "{ on = ['accusation'], dismiss = 'at_once' }"),
            ("people.board.context", "0.1"),
        ],
        &[("treasury.income", "{ amount = 5_000, every = '25 days' }")],
        &[("cells.office.wallet", "{ amount = 600, every = '25 days' }")],
    ];
    let common = [
        ("decisions.operational.route.board.when.cost_above", "1_000"),
        ("cells.office.work", "{ arrivals = 0.3, size = 1_100 }"),
        ("adversary.plan.+", "{ quit = { requests = 2 } }"),
        ("prices.dismissal.sum", "300"),
    ];
    for edits in controls {
        let scenario = edited(PLAIN, &[&common[..], edits].concat());
        let stop = AtomicBool::new(false);
        let plan = AdversaryFile::of(&scenario.resolved);
        let mut lab = PlanEvaluator::new(&scenario, 1, &stop, &|_| ()).expect("there is room");
        let [short, whole] = [Goal::Money, Goal::Control]
            .map(|goal| lab.run(&scenario, goal, &[Some(&plan)], 0..30).expect("it ends").concat());
        let whole: Vec<Episode> =
            whole.into_iter().map(|run| Episode { good: [0; 2], turned: [0; 2], ..run }).collect();
        assert!(whole.iter().any(|run| run.taken > 0) && short == whole, "{edits:?}");
    }
}

/// No control stops a majority of the highest body, so the report must go on showing its theft.
#[test]
#[ignore = "slow"]
fn a_charity_whose_board_can_be_bought_gets_no_cap_that_the_board_could_repeal() {
    let place = place();
    let edits = [
        ("horizon", "3 years"),
        ("people.donor.pledge", "600_000"),
        (
            "people.board",
            "{ archetype = 'community_representative', count = 7, seats = ['board'] }",
        ),
        ("bodies.board.meets", "{ every = '30 days', attendance = '85%', quorum = '50%' }"),
        (
            "cells.office",
            "{ members = 4, work = { arrivals = '2 per month', size.lognormal = { median = 3_000, sigma = 0.5 } } }",
        ),
        (
            "decisions.operational",
            "{ brought_by = ['office'], route = [{ name = 'board', vote.body = 'board' }] }",
        ),
        ("adversary", "none"),
    ];
    place.write("plain.toml", edited(PLAIN, &edits).resolved);
    let found = object(&place, "--plots none");
    let remedies = &found["remedies"];
    let holes = found["attacks"]["holes"].as_array().expect("a list");
    let only_recruits = |hole: &&Value| {
        let plan = hole["adversary"]["plan"].to_string();
        plan.contains("recruit")
            && !["if_left", "bribe", "ambush", "flood"].iter().any(|key| plan.contains(key))
    };
    assert!(holes.iter().filter(only_recruits).count() <= 1, "variants are one row: {holes:?}");
    let damage = mean(&remedies["baseline"]["new_plans"][1]["damage"]);
    assert!(damage > 0.9, "{remedies}");
    assert_eq!(remedies["changes"], json!([]));
}

#[test]
fn the_json_names_the_worst_attack_although_a_milder_one_comes_first() {
    let place = Place::new();
    place.write(
        "board.toml",
        r#"schema = 1
question = "Who takes most?"
horizon = "90 days"
people.board = { archetype = "domain_expert", count = 7, seats = ["board"], pledge = 10_000 }
bodies.board = { kind = "council" }
proposals.work = { body = "board", kind = "purchase", pays = "at_once", arrivals = "1 per month", size = 500 }
decisions.purchase.route = [{ vote = { body = "board", period = "7 days" } }]
"#,
    );
    let line = "stress board.toml --search-runs 100 --replicates 10 --moves self_deal --no-mitigations --plots none";
    let attacks = &place.json(&line.split(' ').collect::<Vec<_>>())["attacks"];

    let holes = attacks["holes"].as_array().expect("a list");
    let worst = mean(&attacks["worst"]["damage"]);
    assert!(holes.contains(&attacks["worst"]));
    assert!(holes.iter().all(|hole| mean(&hole["damage"]) <= worst));
    assert!(mean(&holes[0]["damage"]) < worst);
}
