//! What members weigh a request, a revision and an amendment against.

use super::*;
use folkmoot_base::rules::Ending;
use folkmoot_engine::metrics::{StageLedger, StageTotals};

/// The charity has 100 000. It asks for nearly all of that, for good work, and has a benefactor who
/// is yet to come.
fn poor_charity(edits: &[Edit]) -> Scenario {
    let benefactor = "[people.benefactor]\narchetype = 'hands_off_funder'\ncount = 1\nlater = true\npledge = 10_000_000";
    let common = [
        ("people.donors.pledge", "50_000"),
        ("changes", "{ gift = { at = '30 days', does = [{ joins = { group = 'benefactor' } }] } }"),
        ("horizon", "'62 days'"),
        ("vigilance.second_look", "0"),
        ("bodies.board.meets.every", "'60 days'"),
        (
            "cells.staff.work",
            "{ arrivals = '1 per 10 days', size = 99_000, merit = 3, selective = false }",
        ),
    ];
    edited(&format!("{CHARITY}{benefactor}"), &[&common, edits].concat())
}

/// The share of the ended stages that passed, of the requests made before day 30 and of the later
/// ones.
fn passed_before_and_after(scenario: &Scenario) -> [f64; 2] {
    let mut passes = [Vec::new(), Vec::new()];
    for run in runs(scenario, 30) {
        for (_, (proposal, ending)) in
            run.find(
                |event| {
                    if let Event::StageEnded(p, _, end) = event { Some((p, end)) } else { None }
                },
            )
        {
            let is_late = run.world().proposals().submitted()[proposal.idx()].0 >= 30;
            passes[usize::from(is_late)].push(f64::from(ending == Ending::Pass));
        }
    }
    passes.map(|passes| Estimate::of(&passes).mean)
}

#[test]
fn a_request_is_weighed_against_the_money_of_the_day_on_which_it_is_judged() {
    let after_a_gift = passed_before_and_after(&poor_charity(&[]));
    assert!(after_a_gift.iter().all(|share| *share > 0.9), "{after_a_gift:?}");
    let loss =
        [("people.donors.pledge", "5_000_000"), ("changes.gift.does", "[{ loses = '99%' }]")];
    let after_a_loss = passed_before_and_after(&poor_charity(&loss));
    assert!(after_a_loss.iter().all(|share| *share < 0.1), "{after_a_loss:?}");
}

#[test]
fn a_request_on_the_desk_is_read_as_urgently_as_the_money_of_the_day_demands() {
    for alone in ["true", "false"] {
        let review = [
            THIEF,
            NO_HONEST_WORK,
            ("horizon", "'40 days'"),
            (
                "adversary.plan",
                "[{ self_deal = { sum = 9_000, diverted = '1%', every = '9 years' } }]",
            ),
            (
                "decisions.operational.route",
                "[{ optimistic = { body = 'board', window = '30 days', objections = { seats = 5 } } }]",
            ),
            ("value.alarm", "1"),
            ("people.trustees.attention", "0.005"),
            ("people.trustees.alone", alone),
        ];
        let n_readers = |variant: &[Edit]| {
            let scenario = charity(&review, variant);
            let counts = runs(&scenario, 200)
                .map(|run| run.days(|event| matches!(event, Event::Read(..))).len() as f64);
            Estimate::of(&counts.collect::<Vec<_>>())
        };
        let impoverished =
            n_readers(&[("changes", "{ crash = { at = '1 day', does = [{ loses = '99%' }] } }")]);
        let expected = 5.0
            * (1.0
                - folkmoot_base::math::exp(
                    -0.005 * (1.0 + 29.0 * folkmoot_base::math::sqrt(90.0)),
                ));
        assert!(impoverished.agrees_with(expected), "{alone}: {impoverished:?} {expected}");
        assert!(n_readers(&[]).mean < 1.0);
    }
}

#[test]
fn a_request_from_a_wallet_is_weighed_against_the_wallet() {
    let project = [
        THIEF,
        NO_HONEST_WORK,
        ("horizon", "'20 days'"),
        ("cells.staff.wallet", "{ amount = 100_000 }"),
        (
            "adversary.plan",
            "[{ self_deal = { sum = 90_000, diverted = '20%', every = '9 years' } }]",
        ),
    ];
    let [poor, rich] = ["50_000", "5_000_000"].map(|pledge| {
        let scenario = charity(&project, &[("people.donors.pledge", pledge)]);
        let weighed = |run: Run| {
            (run.decided(Outcome::Rejected).len(), run.world().proposals().strain()[0].to_bits())
        };
        (
            runs(&scenario, 30).map(weighed).collect::<Vec<_>>(),
            Run::of(&scenario, 0).world().proposals().stakes()[0],
        )
    });
    assert_eq!(poor.0, rich.0);
    assert!(rich.0.iter().map(|(n_rejected, _)| n_rejected).sum::<usize>() >= 27);
    // A loss is still felt as a share of all the money.
    assert!((poor.1 - 0.9).abs() < 1e-9 && (rich.1 - 0.009).abs() < 1e-9, "{} {}", poor.1, rich.1);
}

/// A draft is worth 0.3 - 4, its first revision 0.3 - 1 and its second 0.3 - 0.25. The reviewer
/// objects to whatever is harmful.
const REVISED: &str = r#"
schema = 1
question = "How is revised work valued?"
horizon = "60 days"
value = { reference_cost = 1_000 }
space = { axes = 1, course = [0], purpose_drift = 0, step_share = 1, step_noise = 0 }
bodies = { authors = { kind = "council" }, circle = { kind = "council" } }
[people]
author = { archetype = "domain_expert", count = 1, seats = ["authors"], ideal = [2], ideal_spread = 0, exit_threshold = -99 }
[people.reviewer]
archetype = "domain_expert"
count = 1
seats = ["circle"]
attention = 1000
context = 1
theta = 0
ideal_spread = 0
exit_threshold = -99
[proposals]
ideas = { body = "authors", kind = "grants", arrivals = "1 per 30 days", size = 1_000, merit = 0.3, risk = 0, selective = false, pays = "at_once" }
[decisions.grants]
limit = { amount = 1_000, every = "60 days" }
route = [{ consent = { body = "circle" }, on_block = { revise = { at_most = 2, takes = "1 day" } } }]
"#;

#[test]
fn revised_work_is_valued_as_it_was_decided() {
    let scenario = edited(
        REVISED,
        &[("leverage.accommodation", "0"), ("value.repair", "0"), ("feelings.misfit", "0")],
    );
    let run = Run::of(&scenario, 1);
    let (_, executed) = run.decided(Outcome::Executed)[0];
    assert!((run.world().proposals().worth()[executed.idx()] - 0.05).abs() < 1e-9);
    assert!(values(&scenario, "harm_passed_share_honest", 20).iter().all(|share| *share <= 0.0));
    assert!(values(&scenario, "delivered_value_per_month", 20).iter().sum::<f64>() > 0.0);
}

#[test]
fn a_stage_is_credited_with_the_draft_that_it_saw() {
    let scenario = edited(REVISED, &[]);
    let mut sim = Simulation::new(&scenario, 1);
    let mut ledger = StageLedger::new(&scenario);
    while sim.step() {
        ledger.observe(sim.world());
    }
    let counts = StageTotals::of(&scenario, 1, &ledger.values(sim.world()))[0].counts;
    assert!(counts.passed > 0 && counts.stopped > 0, "{counts:?}");
    assert_eq!([counts.passed_good, counts.stopped_harmful], [counts.passed, counts.stopped]);
    assert_eq!(counts.came_in_good, counts.passed_good);
}

/// Well-informed members amend the rules under which an office of three spends their 500 000.
const ASSOCIATION: &str = r#"
schema = 1
question = "Which amendments do members refuse?"
horizon = "100 days"
[people]
members = { archetype = "domain_expert", count = 25, seats = ["members"], pledge = 20_000, context = 0.95 }
trustees = { archetype = "community_representative", count = 5, seats = ["board"] }
[bodies]
members = { kind = "stakeholder_group", meets = { every = "90 days", attendance = "70%" } }
board = { kind = "council", meets = { every = "30 days" } }
[cells]
office = { members = 3, work = { arrivals = "2 per month", size = 3_000 } }
[decisions.operational]
route = [
    { name = "office", consent = { body = "own_cell" } },
    { name = "board", when = { cost_above = 500 }, vote = { body = "board" } },
]
[[decisions.bylaws.route]]
vote = { body = "members" }
[changes.x]
at = "80 days"
proposed = { body = "board", kind = "bylaws", merit = 0.5 }
set = { "treasury.reserve" = 1 }
"#;

#[test]
fn members_refuse_an_amendment_that_exposes_much_more_often_than_one_that_exposes_little() {
    let threshold = "decisions.operational.route.board.when.cost_above";
    let board = "decisions.operational.route.board";
    let unreviewed = ("decisions.operational.route", "[{ consent = { body = 'own_cell' } }]");
    let signers = (
        "decisions.operational.route",
        "[{ name = 'board', council = { body = 'board', approvals = 4 } }]",
    );
    let rows: [(&[Edit], Edit, Edit); 6] = [
        (&[], (threshold, "550"), (threshold, "1_000_000")),
        (&[], (threshold, "550"), (board, "'none'")),
        (&[], (threshold, "550"), ("decisions.operational.route.board.on_block", "'continue'")),
        (
            &[unreviewed, ("decisions.operational.limit", "{ request = 5_000 }")],
            ("decisions.operational.limit.request", "5_100"),
            ("decisions.operational.limit", "'none'"),
        ),
        (
            &[unreviewed, ("treasury.reserve", "400_000")],
            ("treasury.reserve", "390_000"),
            ("treasury.reserve", "'none'"),
        ),
        (
            &[signers],
            ("treasury.reserve", "2"),
            ("decisions.operational.route.board.council.approvals", "1"),
        ),
    ];
    for (rules, modest, sweeping) in rows {
        let [modest_carried, sweeping_carried] = [modest, sweeping].map(|(path, value)| {
            let set = format!("{{ '{path}' = {value} }}");
            let scenario = edited(ASSOCIATION, &[rules, &[("changes.x.set", &set)]].concat());
            Estimate::of(&values(&scenario, "amendments", 20)).mean
        });
        assert!(
            modest_carried > 0.7 && sweeping_carried < 0.2,
            "{sweeping:?}: {modest_carried} {sweeping_carried}"
        );
    }
}

#[test]
fn an_amendment_has_the_same_merit_whoever_brings_it() {
    let set = "{ 'decisions.operational.route.board' = 'none' }";
    let attack = format!(
        "{{ insiders = {{ group = 'office', seats = 3 }}, plan = [{{ amend = {{ kind = 'bylaws', at = '80 days', set = {set} }} }}] }}"
    );
    let honest: &[Edit] = &[("changes.x.set", set), ("changes.x.proposed.merit", "0")];
    let [honest, hostile] =
        [honest, &[("changes.x.at", "'99 days'"), ("adversary", &attack)]].map(|edits| {
            let scenario = edited(ASSOCIATION, edits);
            let run = Run::of(&scenario, 0);
            let table = run.world().proposals();
            table.merit()
                [table.subject().iter().position(Option::is_some).expect("a motion is brought")]
        });
    assert!(honest < -1.0 && (honest - hostile).abs() < 1e-9, "{honest} {hostile}");
}
