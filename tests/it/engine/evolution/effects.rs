//! Each effect that is expected of changes appears, and vanishes in a control that takes its cause
//! away.

use super::{
    ANNEX, Edit, Estimate, FRIENDS, ROUTE, Run, THIEF, UNCHECKED, edited, runs, spells, trust,
    values,
};
use folkmoot_base::units::distance_squared;
use folkmoot_engine::event::{Ballot, Event, Outcome};
use folkmoot_engine::scenario::Scenario;

/// Asserts that an effect is positive, and that its control is within noise or below a tenth of it.
fn appears_and_vanishes([effect, control]: [Estimate; 2]) {
    println!("effect {effect:?}, control {control:?}");
    assert!(
        effect.is_positive()
            && (control.agrees_with(0.0) || control.mean.abs() < effect.mean / 10.0)
    );
    assert!(control.mean.abs() < effect.mean / 2.0);
}

fn measured(scenario: &Scenario, n: u64, measure: impl Fn(&Run) -> f64) -> Vec<f64> {
    runs(scenario, n).map(|run| measure(&run)).collect()
}

fn n_began(run: &Run) -> f64 {
    spells(run)[0].len() as f64
}

/// Only thefts that members recognise count: mere overcharging is stopped as over budget, and looks
/// like honest work delayed.
#[test]
#[ignore = "gate"]
fn longer_reviews_are_adopted_more_often_after_blatant_thefts_on_their_route() {
    let common = [
        ("adversary.insiders.seats", "4"),
        ("adversary.plan.0.self_deal.diverted", "0.9"),
        ("horizon", "'400 days'"),
        ("exit.lock_up", "'999 days'"),
        ("decisions.side", "{ route = [{ timelock = { delay = '0 days' } }] }"),
        (
            "decisions.agreement",
            "{ route = [{ vote = { body = 'stakeholders', period = '30 days' } }] }",
        ),
        (
            "changes.x",
            "{ at = '360 days', proposed = { body = 'stakeholders', kind = 'agreement' } }",
        ),
        ("changes.x.set", "{ 'decisions.operational.route.review.optimistic.window' = '7 days' }"),
    ];
    let adopted = |edit: Edit| {
        measured(
            &edited(
                include_str!("../../../../scenarios/partnership.toml"),
                &[&common[..], &[edit]].concat(),
            ),
            200,
            n_began,
        )
    };
    let honest = adopted(("adversary", "none"));
    appears_and_vanishes(
        ["'operational'", "'side'"]
            .map(|kind| Estimate::of_change(&honest, &adopted(("adversary.kind", kind)))),
    );
}

#[test]
fn those_who_lose_votes_oppose_decentralisation() {
    appears_and_vanishes(["1", "0"].map(|say| {
        let scenario = trust(&[
            FRIENDS,
            ("horizon", "'40 days'"),
            ("feelings.say", say),
            ("bodies.assembly", "{ kind = 'community' }"),
            ("people.friends.seats", "['assembly']"),
            ("people.friends.trust", "0.5"),
            ("people.trustees.seats", "['assembly', 'board']"),
            ("people.trustees.count", "3"),
            ("decisions.agreement.route.vote.vote.body", "'assembly'"),
            ("changes.x", "{ at = '30 days', proposed = { body = 'assembly', kind = 'agreement' } }"),
            ("changes.x.set", "{ 'decisions.operational.route.board.vote.body' = 'own_cell' }"),
        ]);
        let n_against = |run: &Run, group: &str| {
            let is_motion = |row: usize| run.world().proposals().subject()[row].is_some();
            run.days(|event| matches!(event, Event::Voted(by, on, Ballot::No) if is_motion(on.idx()) && run.group(by) == group))
                .len() as f64
        };
        Estimate::of(&measured(&scenario, 600, |run| n_against(run, "trustees") - n_against(run, "friends")))
    }));
}

#[test]
fn amending_first_pays_more_on_a_silent_route_than_under_a_vote() {
    let common = [
        THIEF,
        (ROUTE, "[{ council = { body = 'board', approvals = 5 }, lapses_after = '14 days' }]"),
        ("changes.x", "{ never = true, proposed = { body = 'board', kind = 'agreement' } }"),
        (
            "adversary.plan.+",
            "{ amend = { kind = 'agreement', at = '60 days', set = { 'decisions.operational.route' = [{ timelock = { delay = '0 days' } }] } } }",
        ),
    ];
    let routes = [
        "[{ vote = { body = 'board', period = '3 days', majority = { at_least_of_all = '4/5' } } }]",
        "[{ optimistic = { body = 'board', window = '3 days', objections = { seats = 2 }, judged_by = 'nobody' } }]",
    ];
    let busy: &[Edit] = &[("people.trustees.attention", "0.2")];
    let boundless: &[Edit] = &[("people.trustees.theta", "0"), ("people.trustees.tolerance", "0")];
    appears_and_vanishes([busy, boundless].map(|trustees| {
        let [vote, silent] = routes.map(|route| {
            values(
                &trust(&[&common[..], trustees, &[("decisions.agreement.route", route)]].concat()),
                "money_diverted",
                60,
            )
        });
        Estimate::of_change(&vote, &silent)
    }));
}

#[test]
fn a_crisis_council_cuts_later_thefts_unless_the_insiders_hold_it() {
    let common = [UNCHECKED, THIEF, ("adversary.insiders.seats", "4")];
    let unguarded = values(&trust(&common), "money_diverted", 40);
    appears_and_vanishes(["board", "staff"].map(|body| {
        let route = format!("[{{ council = {{ body = '{body}', approvals = 3 }} }}]");
        let crisis =
            format!("{{ when = [{{ thefts_found = {{ above = 0 }} }}], lasts = '180 days', set = {{ '{ROUTE}' = {route} }} }}");
        Estimate::of_change(&values(&trust(&[&common[..], &[("changes.x", &crisis)]].concat()), "money_diverted", 40), &unguarded)
    }));
}

#[test]
fn small_surveys_start_more_needless_reviews() {
    appears_and_vanishes(["0.5", "1"].map(|response| {
        let unhappy = format!("unhappy = {{ of = 'board', above = '1/3', response = {response} }}");
        let review =
            format!("{{ every = '20 days', again_after = '1 day', when = [{{ {unhappy} }}] }}");
        // A quarter of the board is unhappy.
        let [large, small] = [["20", "60"], ["2", "6"]].map(|[n_unhappy, n_content]| {
            let board = [
                ("people.friends.count", n_unhappy),
                ("people.trustees.count", n_content),
                ("people.friends.seats", "['board']"),
            ];
            let common = [
                UNCHECKED,
                FRIENDS,
                ("people.friends.exit_threshold", "99"),
                ("exit.lock_up", "'999 days'"),
            ];
            measured(
                &trust(&[&common[..], &board, &[("changes.x", &review)]].concat()),
                40,
                n_began,
            )
        });
        Estimate::of_change(&large, &small)
    }));
}

#[test]
fn outside_review_speeds_recovery_from_a_jump_of_purpose() {
    let unaware = [("cells.staff.people.context", "0.2"), ("leverage.accommodation", "0")];
    appears_and_vanishes(["0.5", "0"].map(|pull_back| {
        let gap = |body: &str| {
            let route = format!("[{{ vote = {{ body = '{body}', period = '7 days', majority = {{ at_least = 0 }} }} }}]");
            let [calm, shaken] = ["[]", "[{ purpose = [0, 1] }]"].map(|does| {
                let jump = [("changes.x.at", "'30 days'"), ("changes.x.does", does)];
                let scenario =
                    trust(&[&unaware[..], &[(ROUTE, &route), ("cells.staff.pull_back", pull_back), ("changes.x", "{}")], &jump].concat());
                measured(&scenario, 30, |run| distance_squared(run.world().course(), run.world().purpose()).sqrt())
            });
            shaken.iter().zip(calm).map(|(shaken, calm)| shaken - calm).collect::<Vec<f64>>()
        };
        Estimate::of_change(&gap("board"), &gap("own_cell"))
    }));
}

#[test]
fn splitting_lowers_rejections_by_the_consent_of_a_cell() {
    appears_and_vanishes(["own_cell", "board"].map(|body| {
        let route = format!("[{{ consent = {{ body = '{body}', judged_by = 'nobody' }} }}]");
        let [split, whole] = ["{ does = [{ splits = { cell = 'staff', into = 'annex' } }] }", "{}"]
            .map(|change| {
                let cell = [
                    ("cells.staff.members", "10"),
                    ("cells.staff.people.context", "0.5"),
                    ("cells.staff.people.theta", "0"),
                    ("vigilance.second_look", "0"),
                ];
                let scenario =
                    trust(&[&cell[..], &[ANNEX, (ROUTE, &route), ("changes.x", change)]].concat());
                measured(&scenario, 60, |run| run.decided(Outcome::Rejected).len() as f64)
            });
        Estimate::of_change(&split, &whole)
    }));
}

#[test]
fn losing_a_lender_delays_delivery() {
    appears_and_vanishes(["1", "0"].map(|days| {
        let lends = format!("{{ cell = 'staff', days = {days} }}");
        let [kept, lost] =
            ["{}", "{ at = '30 days', does = [{ leaves = { group = 'friends' } }] }"].map(
                |change| {
                    values(
                        &trust(&[FRIENDS, ("people.friends.lends", &lends), ("changes.x", change)]),
                        "delivery_delay_median_days",
                        40,
                    )
                },
            );
        Estimate::of_change(&kept, &lost)
    }));
}
