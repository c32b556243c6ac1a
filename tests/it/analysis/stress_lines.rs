//! `stress` reads from the rules who can pay, and counts what each control changes.

use crate::support::{Place, edited, form};
use folkmoot_analysis::stress::TheftBasis::{Deception, Rules, Search, Silence, ThinMeeting};
use folkmoot_analysis::stress::{
    LineComparison, PlanEvaluator, Remedies, Remedy, Row, SearchOptions, TheftBasis, TheftLine,
    Vulnerabilities, find_attacks, remedies,
};
use folkmoot_engine::control::procedures;
use folkmoot_engine::scenario::Scenario;
use std::sync::atomic::AtomicBool;

/// A treasurer pays bills alone, and three of five trustees approve projects. The gardeners decide
/// nothing.
pub(super) const HALL: &str = r#"schema = 1
question = "Who can pay?"
currency = "€"
horizon = "180 days"
treasury.balance = 100_000
people.treasurer = { archetype = "core_team_member", count = 1, seats = ["treasurer"] }
people.gardeners = { archetype = "core_team_member", count = 3, seats = ["garden"] }
people.trustees = { archetype = "core_team_member", count = 5, seats = ["board"] }
bodies.treasurer.kind = "council"
bodies.garden.kind = "council"
bodies.board.kind = "council"
proposals.bills = { body = "treasurer", kind = "bills", pays = "at_once", arrivals = "2 per month", size = 100, merit = 3 }
proposals.projects = { body = "board", kind = "projects", pays = "at_once", arrivals = "1 per month", size = 500, merit = 3 }

[decisions.bills]
brought_by = ["treasurer"]
limit = { amount = 10_000, every = "90 days" }
route = [{ name = "treasurer", executive.body = "treasurer" }]

[decisions.projects]
brought_by = ["board"]
route = [{ name = "board", council = { body = "board", approvals = 3 } }]
"#;

const ROUTE: &str = "decisions.projects.route";
const N_RUNS: u64 = 10;

static NEVER: AtomicBool = AtomicBool::new(false);

fn lab(scenario: &Scenario) -> PlanEvaluator<'static> {
    PlanEvaluator::new(scenario, 1, &NEVER, &|_| ()).expect("it is small")
}

fn terms(scenario: &Scenario) -> SearchOptions {
    SearchOptions { runs: 0, replicates: N_RUNS, ..SearchOptions::usual(scenario) }
}

pub(super) fn find(scenario: &Scenario) -> Vulnerabilities {
    find_attacks(&mut lab(scenario), scenario, &terms(scenario), &|_| ()).expect("it ends")
}

fn line(edits: &[(&str, &str)], kinds: &[&str], basis: TheftBasis) -> TheftLine {
    let lines = find(&edited(HALL, edits)).lines;
    let all: Vec<_> =
        lines.iter().map(|it| (it.basis, it.kinds.clone(), it.people.clone())).collect();
    let wanted = lines.into_iter().find(|it| it.basis == basis && it.kinds == kinds);
    wanted.unwrap_or_else(|| panic!("only {all:?} with {edits:?}"))
}

pub(super) fn prescribed(scenario: &Scenario) -> Remedies {
    let found = remedies(&mut lab(scenario), scenario, &terms(scenario), &find(scenario), &|_| ());
    found.expect("it ends").expect("somebody can attack")
}

pub(super) fn recommended(scenario: &Scenario) -> Remedy {
    prescribed(scenario).recommended().cloned().expect("some change helps")
}

#[test]
fn a_ring_has_its_asker_and_takes_what_is_there() {
    let recused = ("decisions.projects.route.board.recuse", "proposer");
    let outsider =
        [("decisions.projects.brought_by", "['garden']"), ("proposals.projects.body", "garden")];
    let cases: [(&[(&str, &str)], &str); 5] = [
        (
            &[
                ("people.gardeners.seats", "['garden', 'board']"),
                ("decisions.projects.route.board.council.approvals", "8"),
            ],
            "all eight of the board",
        ),
        (&[], "three of the board"),
        (&[recused], "four of the board"),
        (&outsider, "one member of the garden and three of the board"),
        (&[(ROUTE, "[]")], "one of the board"),
    ];
    for (edits, people) in cases {
        let line = line(edits, &["projects"], Rules);
        assert_eq!(line.people, people);
        assert!(
            line.taken() > 90_000.0 && !line.needs_honest_approval,
            "{people}: {}",
            line.taken()
        );
    }
}

#[test]
fn the_holders_of_two_offices_are_a_ring() {
    let office = "{ kind = 'council', elected = { by = 'board', seats = 1, term = '1 year' } }";
    let edits = [
        ("people.trustees.seats", "['board', 'chair', 'clerk', 'signers']"),
        ("bodies.chair", office),
        ("bodies.clerk", office),
        ("bodies.clerk.incompatible", "{ with = ['chair'] }"),
        ("bodies.signers", "{ kind = 'council', among = ['chair', 'clerk'] }"),
        (ROUTE, "[{ council = { body = 'signers', approvals = 2 } }]"),
    ];
    let attack = line(&edits, &["projects"], Rules).attack.expect("two are simulated");
    assert_eq!((attack.ring.as_str(), attack.row), ("both of the signers", Row::Two));
    assert!(attack.taken > 90_000.0, "{}", attack.taken);
}

#[test]
fn a_fixed_total_is_taken_twice_at_its_turn_and_a_rolling_one_is_not() {
    let taken = |limit| {
        let edits = [
            ("decisions.bills.limit", limit),
            ("audit", "{ every = '20 days', finds = '100%' }"),
            ("sanctions.dismiss", "at_once"),
        ];
        let line = line(&edits, &["bills"], Rules);
        assert_eq!(line.limits_allow, Some(20_000.0));
        line.taken()
    };
    assert!(taken("{ amount = 10_000, every = '90 days' }") > 17_000.0);
    assert!(taken("{ amount = 10_000, within = '90 days' }") <= 10_000.0);
}

#[test]
fn a_total_for_each_member_counts_once_for_each_of_the_ring() {
    let limit = ("decisions.projects.limit", "{ per_member = 1_000, every = '60 days' }");
    let line = line(&[limit], &["projects"], Rules);
    assert_eq!(line.limits_allow, Some(9_000.0));
    assert!((3_001.0..=9_000.0).contains(&line.taken()), "{}", line.taken());
}

#[test]
fn two_who_pay_alone_are_tried_together() {
    let edits =
        [(ROUTE, "[]"), ("decisions.projects.limit", "{ amount = 5_000, every = '90 days' }")];
    let line = line(&edits, &["bills", "projects"], Rules);
    assert_eq!((line.n_members, line.limits_allow), (2, Some(30_000.0)));
    assert!(line.taken() > 25_000.0, "{}", line.taken());
}

#[test]
fn silence_helps_as_far_as_the_quorum_lets_it() {
    let cases = [
        ("[{ vote = { body = 'board', period = '7 days' } }]", 1),
        ("[{ vote = { body = 'board', period = '7 days', quorum.participation = '40%' } }]", 2),
        ("[{ optimistic = { body = 'board', window = '3 days', objections.seats = 1 } }]", 1),
    ];
    for (route, n_members) in cases {
        assert_eq!(line(&[(ROUTE, route)], &["projects"], Silence).n_members, n_members, "{route}");
    }
    assert!(find(&edited(HALL, &[])).lines.iter().all(|it| it.basis != Silence));
}

#[test]
fn a_flood_buries_a_theft_and_is_not_called_alone() {
    let place = Place::new();
    let edits = [
        (ROUTE, "[{ vote = { body = 'board', period = '7 days' } }]"),
        (
            "people.trustees",
            "{ archetype = 'domain_expert', count = 3, seats = ['board'], diligence = 0 }",
        ),
        ("decisions.bills.route.+", "{ council = { body = 'board', approvals = 1 } }"),
    ];
    place.write("hall.toml", edited(HALL, &edits).resolved);
    let screen = place.printed(&[
        "stress",
        "hall.toml",
        "--replicates",
        "10",
        "--no-mitigations",
        "--out",
        "s",
    ]);

    let condition = "if only one of the three members of the board votes";
    assert!(screen.contains(condition) && !screen.contains(" alone"), "{screen}");
    assert!(place.rows("s/lines.csv")[0]["taken"].parse::<f64>().unwrap() > 80_000.0, "{screen}");
}

#[test]
fn one_fewer_than_a_majority_is_enough_at_a_thin_meeting() {
    let edits = [
        (ROUTE, "[{ vote.body = 'board' }]"),
        ("bodies.board.meets", "{ every = '7 days', attendance = '60%' }"),
    ];
    assert_eq!(line(&edits, &["projects"], ThinMeeting).n_members, 2);
}

#[test]
fn deception_is_of_the_size_of_the_usual_spending_and_not_of_the_reserves() {
    let line = line(&[("treasury.balance", "5_000_000")], &["projects"], Deception);
    assert!(
        line.needs_honest_approval && (1.0..10_000.0).contains(&line.taken()),
        "{}",
        line.taken()
    );
}

#[test]
#[ignore = "gate"]
fn the_climb_adds_one_line() {
    let place = Place::new();
    place.write("hall.toml", edited(HALL, &[("horizon", "20 days")]).resolved);
    let command =
        ["stress", "hall.toml", "--replicates", "10", "--no-mitigations", "--out", "s", "--force"];

    let report = place.json(&[&command[..], &["--search-runs", "4000"]].concat());
    let mut searched = place.rows("s/lines.csv");
    let last = searched.pop().unwrap();
    assert!(report["terms"]["runs"] == 4_000 && serde_json::json!(Search) == last["basis"]);

    place.printed(&command);
    assert_eq!(place.rows("s/lines.csv"), searched);
    assert!(!place.path("s").join(&last["file"]).exists());
}

#[test]
#[ignore = "gate"]
fn the_board_signs_the_open_row_whatever_the_seed_and_the_order_of_the_bodies() {
    let garden = "bodies.garden.kind = \"council\"\n";
    let reordered =
        HALL.replace(garden, "").replace("proposals.bills", &format!("{garden}proposals.bills"));
    let [one, other] = [(HALL, "1"), (&reordered, "2")]
        .map(|(text, seed)| recommended(&edited(text, &[("seed", seed)])));

    assert_eq!(one.change, other.change);
    assert_eq!(
        one.change.words,
        "each request for bills also needs the signatures of two of the board who did not request it"
    );
    assert!(one.lines.iter().filter(|it| it.basis == Rules).all(|it| it.n_members > 2));
}

#[test]
fn a_signature_is_not_bypassed_and_lifts_no_limit() {
    let edits = [
        ("decisions.bills.limit", "none"),
        ("bodies.treasurer.limit", "{ amount = 10_000, every = '90 days' }"),
        ("decisions.bills.route.treasurer.on_pass", "accept"),
    ];
    let lines = recommended(&edited(HALL, &edits)).lines;
    let bills = lines.iter().find(|line| line.kinds == ["bills"]).unwrap();
    assert_eq!((bills.n_members, bills.limits_allow), (3, Some(20_000.0)));
}

#[test]
fn sound_rules_get_no_further_control() {
    let place = Place::new();
    let edits = [
        ("decisions.bills.route", "[{ council = { body = 'board', approvals = 3 } }]"),
        ("decisions.projects.route.board.recuse", "proposer"),
    ];
    place.write("hall.toml", edited(HALL, &edits).resolved);
    let screen = place.printed(&["stress", "hall.toml", "--replicates", "10", "--out", "s"]);

    let advice = "all the money.\nNo further control is recommended: by the rules, a large theft \
                  needs at least four people.\n";
    assert!(screen.contains(advice), "{screen}");
    assert!(!place.path("s/remedy.toml").exists());
}

#[test]
fn a_control_applies_to_every_weak_way_and_to_no_other() {
    let signed_kinds = |bills_limit| {
        let edits = [
            ("decisions.projects.route.board.council.approvals", "1"),
            ("decisions.bills.limit.amount", bills_limit),
        ];
        let edits = recommended(&edited(HALL, &edits)).change.edits;
        edits.into_iter().map(|(path, _)| path).collect::<Vec<_>>()
    };

    assert_eq!(signed_kinds("10_000"), ["decisions.bills.route", "decisions.projects.route.+"]);
    assert_eq!(signed_kinds("1_000"), ["decisions.projects.route.+"]);
}

#[test]
fn a_comparison_has_the_sums_of_stress_within_the_scope_of_the_amendment() {
    let limit = ("decisions.projects.limit", "{ amount = 2_000, every = '90 days' }");
    let open = [limit, (ROUTE, "[]")];
    let sets = [&edited(HALL, &open), &edited(HALL, &[limit])];
    let compared = LineComparison::find(&sets, N_RUNS, 1, &NEVER).unwrap();

    let expected = [line(&open, &["projects"], Rules), line(&[limit], &["projects"], Deception)];
    let rows = compared.rows();
    for (at, line) in expected.iter().enumerate() {
        assert_eq!(rows[0].by_set[at].unwrap().taken().to_bits(), line.taken().to_bits());
    }
    assert!(
        rows.len() > 1 && rows.iter().all(|row| row.by_set[0].is_some()),
        "more can do what one can"
    );
    assert!(
        compared.note().starts_with("Not changed by this: the treasurer, alone"),
        "{}",
        compared.note()
    );
}

#[test]
#[ignore = "slow"]
fn no_ring_of_the_library_exceeds_its_limits_or_contradicts_power() {
    let mut n_compared = 0;
    for folder in ["models", "settings"] {
        for entry in std::fs::read_dir(format!("scenarios/library/{folder}")).unwrap() {
            let scenario = &Scenario::load(entry.unwrap().path()).unwrap();
            let lines = find(scenario).lines;
            for line in &lines {
                assert!(
                    line.limits_allow.is_none_or(|most| line.taken() <= most),
                    "{}: {}",
                    scenario.name,
                    line.requests
                );
            }

            for way in procedures(scenario).iter().filter(|it| it.motion.is_none()) {
                let kind = &scenario.kinds[way.kind.idx()];
                let (Ok(control), true) = (&way.control, kind.pays_out) else { continue };
                let rings = lines.iter().filter(|it| it.basis == Rules && it.kinds[0] == kind.name);
                let fewest = rings.map(|it| it.n_members as usize).min();

                // `power` leaves out the asker.
                assert!(
                    fewest.is_some_and(|n| n <= control.carry.smallest.len() + 1),
                    "{}: {}",
                    scenario.name,
                    kind.name
                );
                n_compared += 1;
            }
        }
    }
    assert!(n_compared > 15, "{n_compared}");
}

/// Returns the page of a brief on one amendment of the hall.
fn brief(amendment: &str) -> serde_json::Value {
    let place = Place::new();
    place.write("hall.toml", HALL);
    place.json(&["brief", "hall.toml", "--with", &format!("New:{amendment}"), "--replicates", "10"])
}

#[test]
#[ignore = "slow"]
fn a_brief_gives_the_size_of_a_changed_ring() {
    let report = brief("decisions.projects.route.board.council.approvals=4");
    assert_eq!(form::values(form::line(&report, "smallest_ring")), [3.0, 4.0]);
}

#[test]
fn a_line_gives_programs_its_band_of_cost_and_its_seats() {
    let edit = ("decisions.projects.route.board.when", "{ cost_above = 250 }");
    let lines = serde_json::json!(find(&edited(HALL, &[edit])).lines);

    let mut found = Vec::new();
    for line in lines.as_array().expect("a list") {
        let ring = &line["rings"][0];
        if line["kinds"] == serde_json::json!(["projects"]) && line["basis"] == "rules" {
            found
                .push(format!("{} {} {}", ring["cost_above"], ring["cost_at_most"], ring["seats"]));
        }
    }
    assert_eq!(found, [r#"null 250.0 {"board":1}"#, r#"250.0 null {"board":3}"#]);
}
