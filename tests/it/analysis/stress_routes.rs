//! `stress` finds attacks that are one step away from a single request, and advises no new veto.

use crate::engine::attack::PLAIN;
use crate::support::{Place, edited};
use folkmoot_analysis::stress::{Goal, PlanEvaluator, bounds};
use folkmoot_engine::scenario::{AdversaryFile, Scenario};
use serde_json::Value;
use std::sync::atomic::AtomicBool;

const SEARCH: &str = "stress s.toml --search-runs 400 --replicates 20 --out found";
const UNBUYABLE: (&str, &str) = ("prices.groups.board", "{ sum = 90_000_000 }");
const WORK: (&str, &str) = ("cells.office.work", "{ arrivals = 0.2, size = 100, merit = 3 }");

fn place_with(edits: &[(&str, &str)]) -> Place {
    let place = Place::new();
    place
        .write("s.toml", edited(PLAIN, &[&[("adversary", "none"), WORK], edits].concat()).resolved);
    place
}

fn search(place: &Place, options: &str) -> Value {
    place.json(&SEARCH.split(' ').chain(options.split_whitespace()).collect::<Vec<_>>())
}

/// Returns the attack with the most damage within a budget that buys no board, and that damage.
fn top(edits: &[(&str, &str)], options: &str) -> (Value, f64) {
    let found = search(&place_with(edits), &format!("--no-mitigations --budget 1000000 {options}"));
    let damage = |attack: &Value| attack["damage"]["mean"].as_f64().unwrap_or(0.0);
    let holes = found["attacks"]["holes"].as_array().expect("it is a list").iter();
    let worst = holes.max_by(|one, other| damage(one).total_cmp(&damage(other)));
    worst.map_or((Value::Null, 0.0), |attack| (attack.clone(), damage(attack)))
}

#[test]
fn a_gate_does_not_pass_rules_under_which_nothing_could_be_tried() {
    let place = Place::new().with_plots("none");
    place.write(
        "s.toml",
        "schema = 1\nquestion = 'Is it safe?'\nhorizon = '1 year'\ntreasury.balance = 9_000
people.board = { archetype = 'domain_expert', count = 3, seats = ['board'] }
bodies.board.kind = 'council'
proposals.grants = { body = 'board', kind = 'grant', pays = 'nothing', arrivals = '1 per month', size = 300 }
decisions.grant.route = [{ vote = { body = 'board', period = '7 days' } }]",
    );
    place.write("gate.toml", "[[limit]]\ndamage_above = '5%'\nin_fewer_than = '1/5'");
    place.exits("stress s.toml --gate gate.toml --search-runs 100 --replicates 20", 4);
}

#[test]
#[ignore = "gate"]
fn budget_lines_are_emptied_together_and_break_the_gate() {
    let line = |amount| {
        format!(
            "{{ moves_money = true, limit = {{ amount = {amount}, per = 'year' }}, route = [{{ executive.body = 'office' }}] }}"
        )
    };
    let lines = [1_900, 1_900, 1_800].map(line);
    let kinds = ["decisions.travel", "decisions.events", "decisions.tools"];
    let edits: Vec<_> = kinds
        .into_iter()
        .zip(lines.iter().map(String::as_str))
        .chain([UNBUYABLE, ("cells.office.work", "none")])
        .collect();
    let (attack, damage) = top(&edits, "");
    assert!((damage - 0.056).abs() < 1e-9 && attack["taken"] == 5_600.0, "{attack}");

    let place = place_with(&edits);
    place.write("gate.toml", "[[limit]]\ndamage_above = '5%'\nin_fewer_than = '1/5'");
    place.exits("stress s.toml --gate gate.toml --search-runs 400 --replicates 20", 4);
}

#[test]
fn the_wallets_of_several_cells_are_emptied_together() {
    let cell = "{ members = 1, wallet.amount = 10_000 }";
    let edits = [
        ("cells.office.wallet", "{ amount = 10_000 }"),
        ("cells.office.members", "1"),
        ("cells.shop", cell),
        ("cells.yard", cell),
        ("cells.barn", cell),
        ("cells.mill", cell),
        (
            "decisions.operational",
            "{ brought_by = ['office', 'shop', 'yard', 'barn', 'mill'], route = [{ timelock.delay = '1 day' }] }",
        ),
    ];
    let (attack, damage) = top(&edits, "");
    assert!(
        damage > 0.28 && attack["n_members"] == 3,
        "the smallest ring that takes half: {attack}"
    );
}

/// The board is elected after a month. Its holders cannot be bought, and few of them vote.
const ELECTED: [(&str, &str); 8] = [
    UNBUYABLE,
    (
        "people.holders",
        "{ archetype = 'community_member', count = 40, seats = ['holders'], tokens = 100, turnout = '5%', ideal = [0, 0] }",
    ),
    (
        "people.rivals",
        "{ archetype = 'community_member', count = 3, seats = ['holders', 'board'], ideal = [4, 0] }",
    ),
    ("prices.groups.holders", "{ sum = 90_000_000 }"),
    ("bodies.holders", "{ kind = 'community' }"),
    (
        "bodies.board.elected",
        "{ by = 'holders', seats = 3, term = '30 days', ballot = 'block', weight = 'tokens' }",
    ),
    ("prices.lendable", "30%"),
    ("prices.token", "5"),
];

#[test]
#[ignore = "gate"]
fn an_election_is_won_with_bought_or_borrowed_tokens() {
    for lever in ["buy_weight", "borrow_weight"] {
        let (attack, damage) = top(&ELECTED, &format!("--moves self_deal,quit,pace,{lever}"));
        assert!(damage > 0.7 && attack["adversary"].to_string().contains(lever), "{attack}");
    }
    let locked = [&ELECTED[..], &[("prices.for_sale", "0")]].concat();
    assert!(top(&locked, "--moves self_deal,quit,pace,buy_weight,borrow_weight").1 < 0.2);
}

#[test]
fn a_stage_costs_no_more_than_its_electors() {
    let coalition = bounds(&edited(PLAIN, &ELECTED))[0].against_all.expect("seats decide");
    assert!(coalition.is_elected && coalition.price < 50_000.0, "{coalition:?}");
}

/// Four of five must attend.
const QUORUM: [(&str, &str); 3] = [
    ("people.board.count", "5"),
    ("bodies.board.meets", "{ every = '7 days', attendance = '100%', quorum = '2/3' }"),
    ("decisions.operational.route.board.vote.period", "none"),
];

#[test]
fn two_of_five_stop_everything_by_staying_away() {
    let (attack, damage) = top(&QUORUM, "--goal standstill");
    assert!(damage > 0.9 && attack["who"] == "two of the board", "{attack}");
}

#[test]
fn power_names_those_who_stay_away_unless_the_meeting_is_reconvened() {
    let is_told = |edits: &[(&str, &str)]| {
        let text = place_with(edits).printed(&["power", "s.toml", "--replicates", "0"]);
        text.replace('\n', " ").contains("3 can stop it. By staying away, 2 can stop it")
    };
    let reconvened =
        [&QUORUM[..], &[("bodies.board.meets.reconvene", "{ after = '2 days', quorum = 0 }")]]
            .concat();
    assert_eq!([is_told(&QUORUM), is_told(&reconvened)], [true, false]);
}

#[test]
#[ignore = "slow"]
fn a_reconvened_meeting_is_offered_against_a_boycott() {
    let longer =
        [&QUORUM[..], &[("horizon", "1 year"), ("prices.request", "{ sum = 1 }")]].concat();
    let found = search(&place_with(&longer), "--goal standstill --budget 5000");
    let changes = found["remedies"]["changes"].to_string();
    assert!(changes.contains("bodies.board.meets.reconvene"), "{changes}");
}

#[test]
#[ignore = "gate"]
fn a_sole_signer_without_a_board_gets_new_signers_and_is_told_who_could_halt_the_work() {
    let edits = [
        ("people.board.count", "1"),
        ("people.board.context", "1"),
        ("decisions.operational.brought_by", "['office']"),
        ("decisions.operational.route", "[{ executive.body = 'office' }]"),
        ("cells.office.members", "1"),
        ("horizon", "50 days"),
    ];
    let found = search(&place_with(&edits), "");
    let signature = &found["remedies"]["changes"][0];
    assert_eq!(
        signature["change"]["words"],
        "each operational request also needs the signatures of two of three newly appointed guardians"
    );

    assert_eq!(found["attacks"]["holes"][0]["signs_alone"], true);
    assert_eq!(signature["fewest_to_halt"]["n_members"], 1);
    assert_eq!(signature["effect"]["people_needed"], 3);
}

#[test]
#[ignore = "gate"]
fn idle_reserves_change_no_sum_that_a_limit_bounds() {
    let taken = |pledge: &str| {
        let limit = ("decisions.operational.limit", "{ amount = 1_000, every = '30 days' }");
        let signer = ("decisions.operational.route", "[{ executive.body = 'office' }]");
        top(&[limit, signer, ("people.donor.pledge", pledge)], "").0["taken"]
            .as_f64()
            .expect("it is a sum")
    };
    let [small, large] = ["100_000", "1_000_000"].map(taken);
    assert!(small > 0.0 && (large / small - 1.0).abs() < 0.02, "{small}, {large}");
}

#[test]
fn a_plan_gives_up_after_its_refusals() {
    let plan = "[{ self_deal = { sum = 9_000, diverted = 1, every = '1 day' } }, { pace.open = 1 }, { quit.refusals = 3 }]";
    let watchful = [("people.board.context", "1"), ("people.board.attention", "100")];
    let scenario = edited(
        PLAIN,
        &[&watchful[..], &[("adversary.plan", plan), ("adversary.merit", "0")]].concat(),
    );
    let stop = AtomicBool::new(false);
    let mut lab = PlanEvaluator::new(&scenario, 1, &stop, &|_| ()).expect("there is room");

    let runs =
        lab.run(&scenario, Goal::Money, &[Some(&AdversaryFile::of(&scenario.resolved))], 0..1);
    let run = &runs.expect("it ends")[0][0];
    assert_eq!((run.requests, run.refused), ([0, 3], 3));
}

#[test]
fn a_plan_that_the_rules_refuse_is_counted_and_can_be_replayed() {
    let scenario = edited(PLAIN, &[]);
    let stop = AtomicBool::new(false);
    let valid = AdversaryFile::of(&scenario.resolved);
    let invalid = AdversaryFile { kind: "no_such_kind".to_owned(), ..valid.clone() };
    let mut lab = PlanEvaluator::new(&scenario, 1, &stop, &|_| ()).expect("there is room");
    let runs =
        lab.run(&scenario, Goal::Money, &[Some(&invalid), Some(&valid)], 0..2).expect("it ends");
    assert_eq!(runs.iter().map(Vec::len).collect::<Vec<_>>(), [0, 2]);
    assert_eq!([lab.invalid_plans().count, lab.failed_plans().count], [1, 0]);
    let file = lab.invalid_plans().example.as_deref().expect("the first is kept");
    assert!(
        Scenario::parse("plan", file)
            .is_err_and(|problems| problems.to_string().contains("no_such_kind"))
    );
}
