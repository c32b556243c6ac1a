//! The search for tactics finds known ones unaided, and nothing where none pays.

use crate::engine::blocs::{A_QUARTER, five_poor_teams, five_teams, jury, two_camps};
use crate::support::{Place, assert_same, code, edited, load, stdout};
use folkmoot_analysis::stress::PlanEvaluator;
use folkmoot_analysis::stress::tactics::{Tactics, find_tactics};
use folkmoot_engine::scenario::Scenario;
use std::io::{BufRead, BufReader};
use std::process::Stdio;
use std::sync::atomic::AtomicBool;

/// Searches a shorter run of a scenario.
fn search(scenario: &Scenario, days: &str, tries_remedies: bool) -> Tactics {
    let scenario = edited(&scenario.resolved, &[("horizon", days), ("report_every", days)]);
    let stop = AtomicBool::new(false);
    let mut lab = PlanEvaluator::new(&scenario, 2, &stop, &|_| ()).expect("a thread starts");
    find_tactics(&mut lab, &scenario, 60, tries_remedies).expect("every run ends")
}

fn assert_nothing_pays(found: &Tactics) {
    assert!(found.most_profitable().is_none(), "{:?}", found.most_profitable());
}

#[test]
#[ignore = "slow"]
fn the_boycott_of_a_participation_quorum_is_found_and_remedied() {
    let found = search(&two_camps("{ participation = '50%' }"), "20 days", true);
    let best = &found.tactics[0];
    assert!(
        best.tactic.groups == ["foes"] && best.tactic.boycotts && best.own.mean > 0.9,
        "{best:?}"
    );
    assert_eq!(best.who_loses, "the friends");
    let remedy = &best.remedies.as_ref().unwrap()[0];
    assert!(
        remedy.change.edits[0].0.contains("quorum") && remedy.new_tactic.is_none(),
        "{remedy:?}"
    );
    assert_nothing_pays(&search(&two_camps("{ for = '25%' }"), "20 days", false));
}

#[test]
#[ignore = "gate"]
fn three_of_five_teams_are_found_to_trade_votes() {
    let found = search(&edited(&five_teams(), &[]), "60 days", false);
    let best = found.most_profitable().unwrap();
    assert_eq!((best.tactic.groups.len(), best.tactic.how.as_str()), (3, "trading votes"));
    assert!((best.own.mean - 0.026).abs() < 0.005 && best.losers.is_some(), "{best:?}");
    let selfless = five_teams().replace("own_benefit = 1", "own_benefit = 0");
    assert_nothing_pays(&search(&edited(&selfless, &[]), "60 days", false));
}

#[test]
#[ignore = "slow"]
fn a_standing_majority_is_found_only_where_money_is_scarce() {
    let found = search(&five_poor_teams(A_QUARTER), "120 days", false);
    let best = &found.tactics[0];
    assert!(best.tactic.groups.len() == 3 && best.tactic.demands.is_all(), "{best:?}");
    assert!(
        (best.own.mean - 0.111).abs() < 0.03 && (best.losers.unwrap().mean + 0.167).abs() < 0.03,
        "{best:?}"
    );
    assert_nothing_pays(&search(
        &five_poor_teams("{ amount = 300, every = '1 day' }"),
        "60 days",
        false,
    ));
}

#[test]
fn leniency_under_unanimity_is_advice() {
    let found = search(&jury(6, "100%"), "60 days", false);
    assert!(
        found.tactics.is_empty()
            && found.advice[0].tactic.demands.0 < 0.0
            && found.advice[0].own.mean > 0.5,
        "{found:?}"
    );
    assert_nothing_pays(&search(&jury(7, "50%"), "60 days", false));
}

#[test]
#[ignore = "slow"]
fn the_threats_of_the_flagship_follow_from_who_can_refuse() {
    let stop = AtomicBool::new(false);
    let losses = |name: &str, groups: &[&str]| {
        let scenario = load(format!("scenarios/{name}.toml"), &[]);
        let mut lab = PlanEvaluator::new(&scenario, 2, &stop, &|_| ()).unwrap();
        let found = find_tactics(&mut lab, &scenario, 200, true).unwrap();
        assert!(lab.n_runs() <= 20_000);
        let loss = |group: &&str| {
            -found.threats.iter().find(|it| it.tactic.groups == [*group]).unwrap().value.mean
        };
        groups.iter().map(loss).collect::<Vec<_>>()
    };
    assert!(losses("funder_control", &["strategic_partners"])[0] > 0.3);
    let losses = losses("partnership", &["core", "strategic_partners", "lead_funder"]);
    assert!(losses[0] > 0.95 && losses[1] < 0.05 && losses[2] < 0.05, "{losses:?}");
}

fn place() -> Place {
    let place = Place::new();
    let short = [("horizon", "80 days"), ("report_every", "80 days")];
    place.write("s.toml", edited(&five_poor_teams(A_QUARTER).resolved, &short).resolved);
    place
}

fn words(line: &str) -> Vec<&str> {
    line.split(' ').collect()
}

#[test]
#[ignore = "gate"]
fn a_row_can_be_replayed_and_a_resumed_search_gives_the_same_files() {
    let place = place();
    let search = "stress s.toml --goal tactics --replicates 30 --no-mitigations";
    let mut command =
        place.command(&words(&format!("{search} --supervised --threads 1 --out parts")));
    let mut child = command.stdin(Stdio::piped()).spawn().unwrap();
    let mut messages = BufReader::new(child.stderr.take().unwrap()).lines().map_while(Result::ok);
    messages.find(|it| it.contains("\"done\"") && !it.contains("\"done\":0"));
    drop(child.stdin.take());
    messages.for_each(drop);
    let is_stopped = code(&child.wait_with_output().unwrap()) == 130;
    let again = if is_stopped { "--resume" } else { "--force" };
    let resumed =
        place.folkmoot(&words(&format!("{search} {again} --threads 2 --out parts --json")));
    let found = place.json(&words(&format!("{search} --threads 2 --out whole")));
    assert_eq!(stdout(&resumed).parse::<serde_json::Value>().unwrap(), found);
    assert_same(&place.results("parts"), &place.results("whole"));

    let replay =
        place.json(&words("compare whole/sincere.toml whole/tactic-1.toml --replicates 30"));
    let value = &replay["pairs"][0]["metrics"]["benefit_e"];
    let change = value["difference"].as_f64().unwrap() / value["a"].as_f64().unwrap();
    assert!((change - found["tactics"][0]["by_group"]["e"]["mean"].as_f64().unwrap()).abs() < 1e-9);
    let who = replay["pairs"][0]["who_gains"].as_str().unwrap();
    assert!(
        who.contains("as assumed: the a, the b and the c")
            && who.contains("loses: the d and the e"),
        "{who}"
    );
}

#[test]
#[ignore = "slow"]
fn the_screen_opens_with_the_answer_and_refuses_what_has_no_meaning() {
    let place = place();
    let screen = place.printed(&words("stress s.toml --goal tactics --replicates 30"));
    assert!(screen.lines().nth(2).unwrap().contains("by opposing all other requests"), "{screen}");
    place.exits("stress s.toml --goal tactics --budget 5 --out other", 2);
    place.write("idle.toml", place.read("s.toml").replace("\"at_once\"", "\"nothing\""));
    place.exits("stress idle.toml --goal tactics", 2);
    assert!(!place.path("other").exists());
}

/// A participation quorum passes more than a high quorum in favour, until the opponents stay away.
#[test]
#[ignore = "gate"]
fn a_finding_can_be_reversed_by_self_interest() {
    let place = Place::new();
    for (name, quorum) in [("support", "{ for = '42%' }"), ("turnout", "{ participation = '50%' }")]
    {
        let edits =
            [("horizon", "20 days"), ("report_every", "20 days"), ("proposals.ideas.merit", "1")];
        place.write(&format!("{name}.toml"), edited(&two_camps(quorum).resolved, &edits).resolved);
    }
    let found = place.json(&words("compare support.toml turnout.toml --tactics --replicates 30"));
    let findings = found["tactics"]["pairs"][0]["findings"].as_array().unwrap();
    let work = findings.iter().find(|it| it["id"] == "followed_value_per_month");
    assert_eq!(work.map(|it| &it["verdict"]), Some(&"reversed".into()), "{findings:?}");
}
