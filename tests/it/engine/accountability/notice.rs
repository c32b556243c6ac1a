//! Departures that a change brings about, and the terms of exit.

use super::limits::bypasses;
use super::*;

const WITH_NOTICE: Edit = (
    "changes.x",
    "{ at = '20 days', does = [{ leaves = { group = 'donors', count = 1, notice = true } }] }",
);
const AT_ONCE: Edit =
    ("changes.x", "{ at = '20 days', does = [{ leaves = { group = 'donors', count = 1 } }] }");
const EXIT: Edit = ("exit", "{ takes = 'own_uncommitted', notice = { length = '10 days' } }");
const LOCK_UP: Edit = ("exit.lock_up", "'100 days'");
const WINDOW: Edit = ("exit.window", "{ every = '90 days', lasts = '5 days' }");

/// The days of notice, and those of leaving.
fn departures(scenario: &Scenario) -> [Vec<u32>; 2] {
    let run = Run::of(scenario, 0);
    [
        run.days(|event| matches!(event, Event::GaveNotice(..))),
        run.days(|event| matches!(event, Event::Left(..))),
    ]
}

#[test]
fn notice_is_given_as_soon_as_the_terms_allow_and_never_taken_back() {
    for (terms, notice, left) in [
        (&[][..], 20, &[30][..]),
        (&[LOCK_UP], 100, &[110]),
        (&[WINDOW], 90, &[100]),
        (&[LOCK_UP, WINDOW], 180, &[190]),
        (&[("exit.fork", "{ above = '20%', window = '7 days' }")], 20, &[27]),
        (&[("exit.fork", "{ above = '60%' }")], 20, &[]),
    ] {
        assert_eq!(
            departures(&charity(&[EXIT, WITH_NOTICE], terms)),
            [&[notice][..], left],
            "{terms:?}"
        );
    }
    assert_eq!(departures(&charity(&[EXIT, AT_ONCE], &[LOCK_UP])), [&[][..], &[20]]);
}

#[test]
fn a_vote_for_an_open_proposal_delays_the_notice() {
    let scenario = charity(
        &[
            EXIT,
            WITH_NOTICE,
            NO_HONEST_WORK,
            ("exit.bound_by_yes", "true"),
            ("people.trustees.theta", "99"),
        ],
        &[
            ("changes.x.does.0.leaves.group", "'trustees'"),
            (
                "proposals.plan",
                "{ body = 'board', kind = 'operational', months = ['January'], size = 1, merit = 9 }",
            ),
            ("decisions.operational.route.+", "{ timelock = { delay = '40 days' } }"),
        ],
    );
    let decided = Run::of(&scenario, 0).decided(Outcome::Executed)[0].0;
    assert!(decided > 40);
    assert_eq!(departures(&scenario)[0], [decided]);
}

#[test]
fn a_cell_that_leaves_with_notice_closes_after_its_last_member() {
    let change = (
        "changes.x",
        "{ at = '20 days', does = [{ leaves = { group = 'staff', notice = true } }] }",
    );
    let scenario = charity(&[EXIT, change], &[("cells.staff.replaced_after", "'1 day'")]);
    let run = Run::of(&scenario, 0);
    assert_eq!(departures(&scenario), [[20; 4], [30; 4]]);
    assert_eq!(run.days(|event| matches!(event, Event::CellClosed(_) | Event::Joined(_))), [31]);
}

#[test]
fn check_names_each_term_that_a_departure_overrides() {
    let no_notice = ("exit.notice.length", "'0 days'");
    for departure in [AT_ONCE, ("people.donors.turnover", "'1 per 5 years'")] {
        for (term, key) in [
            (("exit.notice.length", "'9 days'"), "exit.notice"),
            (LOCK_UP, "exit.lock_up"),
            (WINDOW, "exit.window"),
            (("exit.bound_by_yes", "true"), "exit.bound_by_yes"),
            (("exit.fork", "{}"), "exit.fork"),
        ] {
            let warnings = bypasses(&[EXIT, no_notice, departure, term]);
            assert!(
                warnings.len() == 1
                    && warnings[0].contains(key)
                    && warnings[0].matches("exit.").count() == 1,
                "{warnings:?}"
            );
        }
    }
    for edits in [
        &[AT_ONCE][..],
        &[EXIT, LOCK_UP, WITH_NOTICE],
        &[EXIT, no_notice, AT_ONCE, ("exit.lock_up", "'20 days'")],
    ] {
        assert_eq!(bypasses(edits), [""; 0], "{edits:?}");
    }
}
