//! Both sides react to what has happened.

use super::{assert_near, mean, office};
use crate::engine::accountability::{Edit, Run, runs};
use folkmoot_engine::event::{Event, Reason};

const STOLEN: &str = "money_diverted";
const PATIENT_FUNDER: Edit = ("people.funder.exit_threshold", "-99");
const RECUSAL: Edit = ("decisions.operational.route.director.recuse", "'proposer'");
const DIRECTOR_ALONE: Edit =
    ("adversary.insiders", "{ group = 'managers', seats = 1, pick = 'first' }");
const NO_REACTION: Edit = ("vigilance.reaction", "0");

#[test]
fn a_wait_after_a_rejection_does_not_raise_what_a_ring_takes() {
    let wait = ("decisions.operational.again_after", "'1 year'");
    let without = mean(&office(&[PATIENT_FUNDER, RECUSAL]), STOLEN, 5);
    let with = mean(&office(&[PATIENT_FUNDER, RECUSAL, wait]), STOLEN, 5);
    assert!(without > 200_000.0, "the accomplice asks, and the director signs");
    assert!(with < 1.1 * without);
}

#[test]
fn recusal_stops_a_director_without_an_accomplice() {
    assert_near(mean(&office(&[PATIENT_FUNDER, RECUSAL, DIRECTOR_ALONE]), STOLEN, 5), 0.0, 0.0);
}

/// Returns the share of the runs in which the colleague consents to a second theft, for which the
/// proposer of a first one speaks.
fn second_theft_share(discovery: &'static str, more: &[Edit]) -> f64 {
    let route = "[{ when = { cost_at_most = 20_000 }, executive = { body = 'office' } }, \
                 { when = { cost_above = 20_000 }, consent = { body = 'core' } }]";
    let plan = "[{ self_deal = { sum = 20_000, diverted = '100%', every = '1 year' } }, \
                { self_deal = { sum = 24_000, diverted = '50%', every = '1 year', from = '30 days' } }, \
                { take_turns = {} }]";
    let common = [
        PATIENT_FUNDER,
        ("horizon", "'50 days'"),
        ("vigilance.candour", "0"),
        ("decisions.operational.route", route),
        ("adversary.plan", plan),
        ("adversary.discovery", discovery),
    ];
    (mean(&office(&[&common, more].concat()), STOLEN, 200) - 20_000.0) / 12_000.0
}

#[test]
fn a_known_thief_no_longer_talks_a_theft_through() {
    let [caught, unseen] = ["'1 day'", "'1000 years'"].map(|time| second_theft_share(time, &[]));
    assert!(caught < unseen / 2.0, "{caught} and {unseen}");
    assert_near(caught, second_theft_share("'1 day'", &[("vigilance.listening", "0")]), 0.02);
}

#[test]
fn a_known_thief_is_believed_where_nobody_reacts() {
    let [caught, unseen] =
        ["'1 day'", "'1000 years'"].map(|time| second_theft_share(time, &[NO_REACTION]));
    assert_near(caught, unseen, 0.0);
}

/// Returns the share of the thefts that were hidden at a first discovery, and show within 30 days.
fn share_found_in_the_books(more: &[Edit]) -> f64 {
    let common = [
        PATIENT_FUNDER,
        DIRECTOR_ALONE,
        ("vigilance.candour", "0"),
        ("adversary.discovery", "'10 years'"),
    ];
    let mut n_found = 0;
    let mut n_hidden = 0;
    for run in runs(&office(&[&common, more].concat()), 30) {
        let discoveries = run.discoveries();
        let Some(&(day, _)) = discoveries.first().filter(|(day, _)| *day < 330) else { continue };
        let paid = run
            .find(|event| if let Event::Diverted(theft, _) = event { Some(theft) } else { None });
        let hidden = paid.iter().filter(|(on, theft)| *on < day && *theft != discoveries[0].1);
        for (_, theft) in hidden {
            n_hidden += 1;
            n_found +=
                u32::from(discoveries.iter().any(|(on, found)| found == theft && *on <= day + 30));
        }
    }
    assert!(n_hidden > 200);
    f64::from(n_found) / f64::from(n_hidden)
}

#[test]
fn the_books_of_a_known_thief_show_four_in_five_of_its_other_thefts() {
    assert_near(share_found_in_the_books(&[]), 0.8, 0.06);
}

#[test]
fn no_books_are_opened_where_nobody_reacts() {
    assert!(share_found_in_the_books(&[NO_REACTION]) < 0.03);
}

/// A director who is caught stealing every month, and a funder who pays quarterly.
const STEADY_THEFT: [Edit; 5] = [
    DIRECTOR_ALONE,
    ("horizon", "'2 years'"),
    ("people.funder.tranches", "{ count = 8, every = '90 days' }"),
    ("adversary.discovery", "'3 days'"),
    ("adversary.plan", "[{ self_deal = { sum = 4_000, diverted = '100%', every = '30 days' } }]"),
];

/// Returns how much more of its pledge the funder pays where this clause answers a theft.
fn funding_kept_by(answer: Edit, more: &[Edit]) -> f64 {
    let [without, with] = [&[][..], &[answer]]
        .map(|edits| mean(&office(&[&STEADY_THEFT, more, edits].concat()), "money_paid_in", 10));
    (with - without) / 1e6
}

const DISMISSAL: Edit = ("sanctions", "{ dismiss = 'at_once' }");

#[test]
fn a_rule_set_that_answers_a_theft_keeps_more_of_its_funding() {
    let suspension = ("sanctions", "{ suspend = '10 years' }");
    for answer in [DISMISSAL, suspension, ("decisions.operational.bars_thieves", "true")] {
        assert!(funding_kept_by(answer, &[]) > 0.4, "{answer:?}");
    }
}

#[test]
fn a_suspension_that_has_ended_keeps_no_funding() {
    assert!(funding_kept_by(("sanctions", "{ suspend = '1 day' }"), &[]) < 0.1);
}

#[test]
fn a_dismissal_keeps_no_funding_where_nobody_minds_impunity() {
    assert!(funding_kept_by(DISMISSAL, &[("feelings.impunity", "0")]) < 0.1);
}

#[test]
fn only_those_who_pay_leave_over_a_thief_who_stays() {
    let scenario =
        office(&[&STEADY_THEFT[..], &[("people.colleague.exit_threshold", "-1")]].concat());
    let run = Run::of(&scenario, 0);
    let notices = run.find(|event| match event {
        Event::GaveNotice(party, Reason::Impunity) => Some(run.group(party)),
        _ => None,
    });
    // The funder may take a notice back, and give another.
    assert!(!notices.is_empty());
    assert!(notices.iter().all(|notice| matches!(notice, (30.., "funder"))), "{notices:?}");
}

#[test]
fn a_thief_fits_a_request_to_a_wallet_only_if_that_is_too_small() {
    let first_cost = |wallet: &str| {
        let edits = [("bodies.core.wallet", wallet)];
        let scenario = crate::support::load("scenarios/partnership_budgets.toml", &edits);
        let run = crate::engine::accountability::Run::of(&scenario, 0);
        run.world().proposals().cost()[run.attempts()[0].1.idx()].major()
    };

    // The plan asks for a tenth of all money, which is a million.
    super::assert_near(first_cost("{ amount = 45_000 }"), 11_250.0, 0.0);
    super::assert_near(first_cost("{ amount = 45_000, every = '90 days' }"), 45_000.0, 0.0);
    super::assert_near(first_cost("{ amount = 600_000 }"), 100_000.0, 0.0);
}
