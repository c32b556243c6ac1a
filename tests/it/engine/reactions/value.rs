//! Value delivered is the work that gets done, and nobody is disappointed before there is any.

use super::{HONEST, VALUE, assert_near, mean, office, trustees};
use crate::engine::accountability::Edit;

#[test]
fn a_theft_of_money_that_nobody_needs_leaves_the_value_as_it_is() {
    let ample = [("people.funder.pledge", "1e9"), ("people.funder.exit_threshold", "-99")];
    let attacked = office(&ample);
    assert!(mean(&attacked, "money_diverted", 5) > 100_000.0);
    assert_near(
        mean(&attacked, VALUE, 5),
        mean(&office(&[&ample[..], &HONEST].concat()), VALUE, 5),
        1e-9,
    );
}

/// Returns the share of its value that a team delivers where governance takes longer.
fn value_kept(arrivals: &'static str, longer: Edit) -> f64 {
    let team = [
        ("people.funder.pledge", "1e9"),
        ("cells.team.day_rate", "150"),
        ("cells.team.work.size", "2_000"),
        ("cells.team.work.arrivals", arrivals),
        ("cells.team.meets", "{ every = '2 days' }"),
    ];
    let [usual, slow] = [&[][..], &[longer]]
        .map(|edits| mean(&office(&[&HONEST[..], &team, edits].concat()), VALUE, 10));
    slow / usual
}

const LONGER: [Edit; 2] = [("hours.reading", "8"), ("hours.meeting", "8")];

#[test]
fn a_busy_team_delivers_less_as_governance_takes_longer() {
    for longer in LONGER {
        assert!(value_kept("'1 per day'", longer) < 0.8, "{longer:?}");
    }
}

#[test]
fn an_idle_team_delivers_as_much_however_long_governance_takes() {
    for longer in LONGER {
        assert_near(value_kept("'1 per month'", longer), 1.0, 0.03);
    }
}

#[test]
fn a_meeting_without_business_takes_no_hours() {
    let hours = |meeting| {
        mean(
            &office(&[HONEST[0], HONEST[1], ("hours.meeting", meeting)]),
            "governance_hours_per_decision",
            2,
        )
    };
    assert_near(hours("100"), hours("0"), 0.0);
}

/// Returns how many leave before the first meeting of a board that gets mostly weak applications.
fn early_exits(more: &[Edit]) -> f64 {
    let weak = [
        ("horizon", "'45 days'"),
        ("people.trustees.leaves_over", "anything"),
        ("bodies.board.meets.every", "'60 days'"),
        ("proposals.small.selective", "false"),
        ("proposals.small.merit", "{ normal = { mean = -1, sd = 1 } }"),
    ];
    mean(&trustees(&[&weak, more].concat()), "exits", 10)
}

#[test]
fn weak_applications_make_nobody_leave() {
    assert!(early_exits(&[]) < 0.5);
}

#[test]
fn a_trust_that_the_scenario_gives_is_the_first_satisfaction() {
    assert!(early_exits(&[("people.trustees.trust", "-2")]) > 6.0);
}
