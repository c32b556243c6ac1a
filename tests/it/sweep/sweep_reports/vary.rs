//! `sweep SCENARIO --vary` drafts the experiment that a user would have to write.

use super::{assert_has, experiment, report};
use crate::support::{Place, WINDOW, shipped_scenarios};
use folkmoot_runs::plan::{Overrides, Plan};
use folkmoot_scenario_file::attack::Move;
use std::path::Path;

const RULES: [&str; 4] = ["veto", "quorum", "exit", "capture"];

/// Four funders decide at their meetings, and nobody may object.
const BOARD: &str = r#"
schema   = 1
question = "Who decides?"
horizon  = "180 days"
names    = { grant = "\"small\" grants \\ gifts" }

people.funders = { archetype = "strategic_partner", count = 4, pledge = 50_000, seats = ["board"] }
bodies.board = { kind = "council", meets = { every = "7 days", attendance = "100%", quorum = "50%" } }
proposals.grants = { body = "board", kind = "grant", pays = "at_once", arrivals = "2 per month", size = 5_000 }
decisions.grant.route = [{ name = "art. 5", vote = { body = "board" } }]
"#;

fn with_board() -> Place {
    let place = Place::new().with_plots("none");
    place.write("board.toml", BOARD);
    place
}

fn drafted(file: &Path, options: &[&str]) -> Plan {
    let options: Vec<String> = options.iter().map(|it| (*it).to_owned()).collect();
    folkmoot_sweep::vary(file, None, &options, Overrides::default(), false)
        .expect("it can be varied")
}

fn present_values(plan: &Plan) -> &[String] {
    let present = plan.points.iter().find(|it| Some(it.lever) == plan.present_setting);
    &present.expect("the present rules are a point").values
}

#[test]
#[ignore = "gate"]
fn the_experiment_that_is_left_gives_the_same_tables() {
    let place = with_board();
    for rule in RULES {
        place.exits(&format!("sweep board.toml --vary {rule} --replicates 2 --seed 5"), 0);
        place.exits(&format!("sweep output/board-{rule}/experiment.toml --out {rule}"), 0);

        for table in ["points.csv", "runs.csv", "summary.csv"] {
            let first = place.read(&format!("output/board-{rule}/{table}"));
            assert_eq!(first, place.read(&format!("{rule}/{table}")), "{rule}");
        }
    }
}

#[test]
fn shards_and_an_extension_give_the_same_rows() {
    let place = with_board();
    for options in ["2 --shard 0/2", "2 --shard 1/2", "1 --out more", "2 --out more --resume"] {
        place.exits(&format!("sweep board.toml --vary exit --replicates {options}"), 0);
    }

    assert_has(&report(&place, "merge output/board-exit"), "--vary exit");
    assert_eq!(place.read("output/board-exit/runs.csv"), place.read("more/runs.csv"));
}

#[test]
#[ignore = "slow"]
fn on_every_shipped_scenario_each_rule_has_a_plan_or_says_why_not() {
    let mut faults = Vec::new();
    for rule in RULES {
        let mut n_plans = 0;
        for file in shipped_scenarios(Path::new("scenarios")) {
            match folkmoot_sweep::vary(&file, None, &[rule.to_owned()], Overrides::default(), false)
            {
                Ok(plan) if plan.points.len() > 1 && plan.present_setting.is_some() => n_plans += 1,
                Ok(_) => faults.push(format!("{file:?}, {rule}: nothing to compare with")),
                Err(found) if found.0[0].message.contains(&format!("`--vary {rule}`")) => {}
                Err(found) => faults.push(format!("{file:?}, {rule}: {}", found.0[0].message)),
            }
        }
        assert!(n_plans > 50, "{rule}: {n_plans}");
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn the_veto_of_the_partnership_has_the_points_of_the_shipped_experiment() {
    let shipped = Plan::load(Path::new("scenarios/experiments/veto.toml"), Overrides::default());
    let own = drafted(Path::new("scenarios/partnership.toml"), &["veto"]);

    let ids = |plan: Plan| plan.points.into_iter().map(|point| point.id).collect::<Vec<_>>();
    assert_eq!(ids(own), ids(shipped.unwrap()));
}

#[test]
fn a_list_has_the_present_value_once() {
    let file = Path::new("scenarios/partnership.toml");
    for (axis, expected) in [
        ("['1 day', '7 days']", "1 day, 3 days, 7 days"),
        ("['72 hours', '7 days']", "72 hours, 7 days"),
    ] {
        let plan = drafted(file, &[&format!("{WINDOW}={axis}")]);
        let values: Vec<&str> = plan.points.iter().map(|it| it.values[0].as_str()).collect();
        assert_eq!(values.join(", "), expected);
    }
}

#[test]
fn an_added_veto_or_attack_is_no_part_of_the_present_rules() {
    let place = with_board();
    let [veto, capture] = ["veto", "capture"].map(|it| drafted(&place.path("board.toml"), &[it]));

    assert_has(&veto.question, "could the funders stop with a right to object");
    assert_eq!(present_values(&veto), ["none"; 3]);
    assert_eq!(present_values(&capture), ["0", "none"]);
}

#[test]
fn without_terms_of_exit_the_present_ones_are_the_defaults() {
    let plan = drafted(&with_board().path("board.toml"), &["exit"]);
    assert_eq!(present_values(&plan), ["30 days", "nothing"]);
}

#[test]
fn an_added_attack_is_by_members_who_may_ask_for_money() {
    let plan =
        drafted(Path::new("scenarios/library/settings/hospital_consortium.toml"), &["capture"]);
    assert_eq!(plan.warnings, []);
}

#[test]
fn a_quorum_of_everybody_lets_one_member_stop_everything() {
    let text = report(&with_board(), "sweep board.toml --vary quorum --replicates 2");
    assert_has(&text, "Spending that one of the funders can stop: 0 % to 100 % (0 % now)");
}

#[test]
fn a_quorum_that_moves_no_power_gets_the_absentees() {
    let quorums = r#"bodies.board.meets.quorum=["25%","50%","75%"]"#;
    let text = report(&with_board(), &format!("sweep board.toml --vary {quorums} --replicates 2"));
    assert_has(&text, "Fewest absentees who can stop the board: 2 to 4 (3 now).");
}

#[cfg(feature = "plots")]
#[test]
fn the_side_that_moves_most_is_plotted() {
    let rest = "metrics = ['stop_share_staff', 'stop_share_funders']\n\
                levers.'decisions.operational.route.review' = ['none', 'unchanged']";
    let place = experiment("'club.toml'", rest).with_plots("svg");
    place.exits("sweep e.toml --out out", 0);
    assert_has(&place.read("out/plots/front.svg"), "Spending that the members can stop");
}

#[test]
fn a_notice_that_binds_no_tranche_gets_the_key_that_would() {
    for stays_due in [false, true] {
        let rest = format!(
            "set.'people.members.tranches' = {{ count = 2, every = '180 days' }}\n\
             set.'exit.tranches_stay_due' = {stays_due}\n\
             levers.'exit.notice.length' = ['30 days', '90 days']"
        );
        let text = report(&experiment("'club.toml'", &rest), "sweep e.toml");
        assert_eq!(text.contains("exit.tranches_stay_due"), !stays_due, "{text}");
    }
}

#[test]
fn thieves_also_try_requests_that_avoid_the_veto() {
    let sums = |plan: Plan| {
        let at = plan.axes.iter().position(|axis| axis.path.ends_with("self_deal.sum"))?;
        Some(plan.points.iter().map(|it| it.values[at].clone()).collect::<Vec<_>>())
    };

    let with_threshold = drafted(Path::new("scenarios/partnership.toml"), &["capture"]);
    assert!(sums(with_threshold).unwrap().contains(&"10000".to_owned()));
    assert_eq!(sums(drafted(&with_board().path("board.toml"), &["capture"])), None);
}

#[test]
fn an_office_of_one_is_not_asked_about_as_a_group_of_thieves() {
    let place = with_board();
    let (head, _) = BOARD.split_once("proposals.grants").unwrap();
    let treasurer = r#"
        people.treasurer = { archetype = "core_team_member", count = 1, seats = ["treasurer"] }
        bodies.treasurer = { kind = "council" }
        proposals.bills = { body = "treasurer", kind = "grant", pays = "at_once", arrivals = "2 per month", size = 5_000 }
        decisions.grant.route = [{ executive = { body = "treasurer" } }]
    "#;
    place.write("alone.toml", format!("{head}{treasurer}"));

    let screen = report(&place, "sweep alone.toml --vary capture --replicates 2");
    assert_has(&screen, "How much does a dishonest treasurer take");
}

#[test]
fn the_honest_control_is_not_given_as_the_theft_under_the_present_rules() {
    let screen = report(&with_board(), "sweep board.toml --vary capture --replicates 3");
    assert_has(&screen, "Money stolen: 0 % to ");
    assert_has(&screen, " % of the money paid in");
    assert!(!screen.contains("(0 % now)"), "{screen}");
}

#[test]
fn unequal_turnouts_are_not_levelled() {
    let plan = drafted(Path::new("scenarios/library/settings/university_fund.toml"), &["quorum"]);
    assert!(plan.axes.iter().any(|axis| axis.path == "people.students.turnout"));
    assert!(!plan.linked_paths.contains_key("people.students.turnout"));
}

#[test]
fn an_exit_that_is_locked_for_the_whole_run_is_refused() {
    let place = with_board();
    place.write("locked.toml", format!("{BOARD}exit.lock_up = '180 days'"));
    assert_has(&place.exits("sweep locked.toml --vary exit", 2), "exit.lock_up");
}

#[test]
fn a_veto_has_its_threshold_however_the_route_is_spelled() {
    let sums = |first: &str, veto: &str| {
        let route = format!(
            "[{{ vote.body = 'board', {first} }}, \
             {{ {veto} optimistic = {{ body = 'board', window = '3 days', objections.seats = 1 }} }}]"
        );
        let place = Place::new();
        place.write(
            "tiers.toml",
            BOARD.replace(r#"[{ name = "art. 5", vote = { body = "board" } }]"#, &route),
        );
        let plan = drafted(&place.path("tiers.toml"), &["capture"]);
        assert!(plan.axes.last().is_some_and(|axis| axis.path.ends_with("sum")), "{route}");
        plan.points.iter().map(|it| it.values.last().cloned()).collect::<Vec<_>>()
    };
    let small = "when.cost_at_most = 2000";
    assert_eq!(
        sums(small, "when.cost_above = 2000,"),
        sums(&format!("{small}, on_pass = 'accept'"), "")
    );
}

/// A team approves its small requests and stewards the rest. The funders can object to the largest.
const TIERS: &str = r#"
schema   = 1
question = "Does the veto help against capture?"
horizon  = "1 year"

people.funders  = { archetype = "institutional_funder", count = 3, pledge = 100_000, seats = ["funders"] }
people.stewards = { archetype = "core_team_member", count = 5, seats = ["stewards"] }
cells.outreach  = { members = 3, work = { arrivals = "2 per month", size = { lognormal = { median = 5_000, sigma = 0.7 } } } }
bodies.funders.kind  = "stakeholder_group"
bodies.stewards.kind = "top_level_cell"

decisions.operational.route = [
    { name = "team", when.cost_at_most = 1_500, consent.body = "own_cell" },
    { name = "stewards", when.cost_above = 1_500, consent.body = "stewards" },
    { name = "review", when.cost_above = FLOOR, optimistic = { body = "funders", window = "14 days", objections.seats = 1 } },
]
"#;

#[test]
fn some_drafted_request_enters_the_veto_that_is_switched() {
    for floor in [1_000, 8_000, 60_000] {
        let place = Place::new();
        place.write("tiers.toml", TIERS.replace("FLOOR", &floor.to_string()));
        let plan = drafted(&place.path("tiers.toml"), &["capture"]);
        assert!(plan.axes.iter().any(|axis| axis.path.ends_with("route.review")), "{floor}");

        let attacks = plan.points.iter().flat_map(|point| &point.scenario.organisation.adversary);
        let enters = |step: &Move| match step {
            Move::SelfDeal(deal) => deal.sum.is_some_and(|sum| sum.major() > f64::from(floor)),
            _ => false,
        };
        assert!(attacks.flat_map(|attack| &attack.plan).any(enters), "{floor}");
    }
}
