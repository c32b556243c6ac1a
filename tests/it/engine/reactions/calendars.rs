//! What is read off the last days of a run does not depend on where in the calendar it ends.

use super::{NO_LIMIT, assert_near, mean, trustees};
use crate::engine::accountability::Edit;

const BOARD_ONLY: Edit = ("proposals.small", "none");
const TWICE_A_YEAR: Edit = ("bodies.board.meets", "{ months = ['March', 'September'] }");

fn standstills(edits: &[Edit]) -> f64 {
    let scenario = trustees(&[&[BOARD_ONLY], edits].concat());
    let share = mean(&scenario, "ended_without_decisions", 10);
    assert_near(mean(&scenario, "survived", 10), 1.0 - share, 1e-9);
    share
}

#[test]
fn waiting_for_a_meeting_a_window_or_business_is_no_standstill() {
    let windows =
        ("decisions.purchase.windows", "{ months = ['February', 'July'], lasts = '14 days' }");
    let november = ("starts_on", "'1 November'");
    for edits in [
        &[TWICE_A_YEAR][..],
        &[TWICE_A_YEAR, november],
        &[windows],
        &[("bodies.board.meets", "{ months = ['March', 'September'], slots = 2 }")],
        &[("proposals.large.arrivals", "'1 per year'")],
    ] {
        assert_near(standstills(edits), 0.0, 0.0);
    }
}

#[test]
fn business_that_outlasts_the_calendar_is_a_standstill() {
    let void =
        [("bodies.board.meets.quorum", "'100%'"), ("bodies.board.meets.attendance", "'10%'")];
    assert_near(standstills(&[&[TWICE_A_YEAR][..], &void].concat()), 1.0, 0.0);
    let lapses = ("decisions.purchase.route.board.lapses_after", "'60 days'");
    assert_near(standstills(&[&[lapses][..], &void].concat()), 1.0, 0.0);
    let short_run = [("horizon", "'80 days'"), ("proposals.large.arrivals", "'1 per day'")];
    assert_near(standstills(&[void, short_run].concat()), 1.0, 0.0);
}

#[test]
fn having_nobody_left_to_propose_is_a_standstill() {
    let all_go = ("changes.exodus", "{ at = '1 year', does = [{ leaves = { group = 'staff' } }] }");
    assert_near(standstills(&[all_go]), 1.0, 0.0);
}

#[test]
fn a_vacancy_locks_a_stage_only_if_nobody_can_fill_it() {
    let locked = |n_candidates| {
        let edits = [
            ("people.treasurer.count", n_candidates),
            (
                "bodies.treasurer.elected",
                "{ by = 'board', seats = 1, term = '5 years', by_election = '30 days' }",
            ),
            ("bodies.treasurer.removal", "{ body = 'board', kind = 'removal' }"),
            ("decisions.removal", "{ route = [{ timelock = { delay = '1 day' } }] }"),
            ("bodies.treasurer.complaints", "{ rate = '1 per day' }"),
            ("horizon", "'20 days'"),
        ];
        mean(&trustees(&edits), "ended_locked", 5)
    };
    assert_near(locked("3"), 0.0, 0.0);
    assert_near(locked("1"), 1.0, 0.0);
}

#[test]
fn a_wait_counts_by_its_money() {
    let rare_meetings = [NO_LIMIT, ("bodies.board.meets.every", "'180 days'")];
    assert!(mean(&trustees(&rare_meetings), "delay_median_days", 10) < 3.0);
    assert_near(
        mean(&trustees(&rare_meetings), "wait_by_money_days", 10),
        90.0 * 60.0 / 156.0,
        4.0,
    );
}

#[test]
fn good_requests_stopped_count_by_their_money() {
    let refuses_large = [
        NO_LIMIT,
        ("decisions.purchase.route.board.on_pass", "'reject'"),
        ("proposals.small.merit", "9"),
        ("proposals.large.merit", "9"),
    ];
    assert_near(mean(&trustees(&refuses_large), "good_blocked_share", 20), 12.0 / 108.0, 0.02);
    assert_near(
        mean(&trustees(&refuses_large), "good_blocked_by_money_share", 20),
        60.0 / 156.0,
        0.04,
    );
}
