//! What makes the funders of a grant fund leave, and what they owe during their notice.

use super::{Edit, FUND, assert_near, mean, warnings};
use crate::engine::accountability::{Run, money};
use crate::support::edited;

#[test]
fn funders_leave_over_bad_grants_that_are_paid_at_once_or_in_instalments() {
    for instalments in
        [&[][..], &[("decisions.request.instalments", "{ count = 2, every = '30 days' }")]]
    {
        let left = |merit| {
            let unchecked = [
                ("decisions.request.route", "[{ timelock = { delay = '0 days' } }]"),
                ("people.funders.exit_threshold", "0"),
                ("proposals.requests.selective", "false"),
                ("proposals.requests.merit", merit),
            ];
            mean(&edited(FUND, &[&unchecked, instalments].concat()), "funders_left_share", 4)
        };
        assert_near(left("-2"), 1.0, 0.0);
        assert_near(left("1"), 0.0, 0.0);
    }
}

#[test]
fn good_petty_purchases_do_not_make_up_for_bad_grants() {
    let edits = [
        ("decisions.request.route", "[{ timelock = { delay = '0 days' } }]"),
        ("people.funders.exit_threshold", "0"),
        ("proposals.requests.selective", "false"),
        ("proposals.requests.merit", "-2"),
        (
            "proposals.stamps",
            "{ body = 'office', kind = 'request', pays = 'at_once', arrivals = '5 per week', size = 5, merit = 2 }",
        ),
    ];
    assert_near(mean(&edited(FUND, &edits), "funders_left_share", 2), 1.0, 0.0);
}

#[test]
fn funders_do_not_leave_over_the_wait_for_good_grants() {
    let edits = [
        ("decisions.request.route", "[{ timelock = { delay = '300 days' } }]"),
        ("people.funders.exit_threshold", "0"),
        ("proposals.requests.merit", "1"),
    ];
    assert_near(mean(&edited(FUND, &edits), "funders_left_share", 4), 0.0, 0.0);
}

#[test]
fn a_turnout_that_only_a_review_uses_gets_no_warning() {
    let idle = [
        ("decisions.request.route", "[{ executive = { body = 'office' } }]"),
        ("people.funders.turnout", "10%"),
    ];
    let review = (
        "decisions.request.instalments",
        "{ count = 2, every = '30 days', reviewed_by = 'board' }",
    );

    assert!(warnings(FUND, &idle).contains("has no effect"));
    assert!(!warnings(FUND, &[&idle[..], &[review]].concat()).contains("has no effect"));
}

const TRANCHES: Edit = ("people.funders.tranches", "{ count = 4, every = '100 days' }");
const EXIT: Edit = ("exit", "{ takes = 'nothing', notice = { length = '250 days' } }");
const STAY_DUE: Edit = ("exit.tranches_stay_due", "true");

#[test]
fn a_notice_secures_the_tranches_within_it_only_if_they_stay_due() {
    let paid = |edits: &[Edit]| {
        let notice_on_day_0 = [TRANCHES, EXIT, ("people.funders.exit_threshold", "9")];
        let scenario = edited(FUND, &[&notice_on_day_0, edits].concat());
        Run::of(&scenario, 0).world().treasury().funders()[0].paid_in
    };

    assert_eq!(paid(&[]), money(50_000));
    assert_eq!(paid(&[STAY_DUE, ("exit.notice.length", "199 days")]), money(100_000));
    assert_eq!(paid(&[STAY_DUE, ("exit.notice.length", "200 days")]), money(150_000));
}

#[test]
fn tranches_that_stay_due_lower_the_dependence_on_a_funder() {
    let one_funder =
        [TRANCHES, EXIT, ("people.funders.count", "1"), ("people.funders.pledge", "400_000")];
    for metric in ["funder_shortfall", "dependency_top"] {
        let level = |edits: &[Edit]| mean(&edited(FUND, &[&one_funder, edits].concat()), metric, 4);
        assert!(level(&[STAY_DUE]) < 0.7 * level(&[]), "{metric}");
    }
}

#[test]
fn check_names_the_key_where_a_stated_notice_can_span_a_tranche() {
    let names_key = |edits: &[Edit]| warnings(FUND, edits).contains("tranches_stay_due");

    assert!(names_key(&[TRANCHES, EXIT]));
    assert!(!names_key(&[EXIT]));
    assert!(!names_key(&[TRANCHES, ("exit", "{ takes = 'nothing' }")]));
    assert!(!names_key(&[TRANCHES, EXIT, ("exit.tranches_stay_due", "false")]));
}
