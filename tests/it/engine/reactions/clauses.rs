//! A referral beyond a limit, a review before an instalment, and a cooling-off time in one direction.

use super::{NO_LIMIT, VALUE, assert_near, mean, office, trustees};
use crate::engine::accountability::{Edit, Run, runs};
use folkmoot_engine::event::Event;

const BEYOND: Edit = ("bodies.treasurer.limit.beyond", "'board'");

#[test]
fn a_total_with_a_higher_body_costs_time_and_no_value() {
    let [free, referred, capped] = [&[NO_LIMIT][..], &[BEYOND], &[]].map(trustees);
    assert_near(mean(&referred, "unfunded_share", 5), 0.0, 0.0);
    assert_near(mean(&referred, VALUE, 5) / mean(&free, VALUE, 5), 1.0, 0.1);
    assert!(mean(&referred, "delay_median_days", 5) > mean(&free, "delay_median_days", 5) + 10.0);
    assert!(mean(&capped, "unfunded_share", 5) > 0.7, "without `beyond`, the excess goes unpaid");
}

#[test]
fn only_what_exceeds_the_total_is_referred() {
    let small_only = [BEYOND, ("proposals.large", "none"), ("horizon", "'1 year'")];
    let scenario = trustees(&small_only);
    let run = Run::of(&scenario, 0);
    let referred =
        run.find(|event| if let Event::BeyondLimit(it, _) = event { Some(it) } else { None });
    let paid = run.decided(folkmoot_engine::event::Outcome::Executed);
    let n_alone =
        paid.iter().filter(|(_, it)| referred.iter().all(|(_, other)| other != it)).count();
    assert_eq!(n_alone, 5);
}

#[test]
fn requests_that_fit_one_by_one_but_not_together_are_referred_too() {
    let wait =
        ("decisions.purchase.route.+", "{ name = 'wait', timelock = { delay = '40 days' } }");
    assert_near(mean(&trustees(&[BEYOND, wait]), "unfunded_share", 5), 0.0, 0.0);
}

const INSTALMENTS: [Edit; 4] = [
    ("proposals.small", "none"),
    ("proposals.large.selective", "false"),
    ("people.trustees.context", "0.25"),
    ("decisions.purchase.instalments", "{ count = 4, every = '30 days' }"),
];
const REVIEW: Edit = ("decisions.purchase.instalments.reviewed_by", "'board'");

fn harm_funded(more: &[Edit]) -> f64 {
    mean(&trustees(&[&INSTALMENTS, more].concat()), "harm_passed_value", 40)
}

#[test]
fn a_review_stops_honest_work_that_turns_out_badly() {
    assert!(harm_funded(&[REVIEW]) < 0.8 * harm_funded(&[]));
}

#[test]
fn reviewers_who_see_more_stop_more_harm() {
    let [blind, clear] =
        ["0", "1"].map(|share| harm_funded(&[REVIEW, ("vigilance.hindsight", share)]));
    assert!(clear < blind);
}

#[test]
fn members_take_part_in_a_review_by_their_turnout() {
    let mean_reviewers = |more: &[Edit]| {
        let unchecked = ("decisions.purchase.route", "[{ timelock = { delay = '0 days' } }]");
        let scenario = trustees(&[&INSTALMENTS[..], &[REVIEW, NO_LIMIT, unchecked], more].concat());
        let reviewers = |event| if let Event::Reviewed(.., n) = event { Some(n) } else { None };
        let reviews: Vec<_> = runs(&scenario, 20).flat_map(|run| run.find(reviewers)).collect();
        reviews.iter().map(|(_, n)| f64::from(*n)).sum::<f64>() / reviews.len() as f64
    };

    let all = mean_reviewers(&[]);
    for (turnout, share) in [("10%", 0.1), ("90%", 0.9)] {
        assert_near(mean_reviewers(&[("people.trustees.turnout", turnout)]) / all, share, 0.04);
    }
}

#[test]
fn a_review_sometimes_stops_good_work() {
    let stopped = |more: &[Edit]| {
        mean(&trustees(&[&INSTALMENTS, more].concat()), "good_blocked_by_money_share", 40)
    };
    assert!(stopped(&[REVIEW]) > stopped(&[]));
}

#[test]
fn stopped_work_is_paid_and_counts_by_its_first_instalment() {
    // The team likes its own work whatever that is worth, and the core sees that it is harmful.
    let harmful = [
        ("adversary", "none"),
        ("captured", "none"),
        ("people.funder.exit_threshold", "-99"),
        ("people.managers.context", "1"),
        ("cells.team.work.merit", "-3"),
        ("cells.team.work.selective", "false"),
        ("cells.team.people.own_benefit", "99"),
        ("cells.team.work.arrivals", "'1 per month'"),
        ("horizon", "'10 years'"),
        ("decisions.work.instalments", "{ count = 4, every = '5 days' }"),
    ];
    let review = [("decisions.work.instalments.reviewed_by", "'office'")];
    let [whole, stopped] = [&[][..], &review].map(|edits| office(&[&harmful, edits].concat()));
    for metric in ["money_spent", VALUE] {
        assert_near(mean(&stopped, metric, 1) / mean(&whole, metric, 1), 0.25, 0.01);
    }
}

/// Returns how often a volunteer takes each office within half a year of leaving another: the
/// secretary's, and the auditor's.
fn quick_moves(key: &str) -> [usize; 2] {
    let office =
        "{ kind = 'council', elected = { by = 'board', seats = 1, term = '1 year', terms = 1 } }";
    let clause = format!("{{ with = ['president', 'secretary'], {key} }}");
    let volunteers = "{ archetype = 'domain_expert', count = 5, exit_threshold = -99, seats = ['president', 'secretary', 'auditor'] }";
    let scenario = crate::support::edited(
        super::TRUSTEES,
        &[
            ("horizon", "'6 years'"),
            ("people.volunteers", volunteers),
            ("bodies.president", office),
            ("bodies.secretary", office),
            ("bodies.auditor", office),
            ("bodies.auditor.incompatible", &clause),
            ("proposals.small", "none"),
        ],
    );
    let mut n_moves = [0, 0];
    for run in runs(&scenario, 5) {
        let elected = run.find(|event| match event {
            Event::Elected(party, body) => Some((party, scenario.bodies[body.idx()].name.as_str())),
            _ => None,
        });
        for (day, (party, name)) in &elected {
            let was_president = elected.contains(&(day.wrapping_sub(365), (*party, "president")));
            n_moves[0] += usize::from(was_president && *name == "secretary");
            n_moves[1] += usize::from(was_president && *name == "auditor");
        }
    }
    n_moves
}

#[test]
fn a_cooling_off_time_after_leaving_binds_only_the_body_that_has_it() {
    let [to_secretary, to_auditor] = quick_moves("after_leaving = '180 days'");
    assert!(to_secretary > 0 && to_auditor == 0);
    assert_eq!(quick_moves("for = '180 days'"), [0, 0]);
}
