//! Members judge a new purpose by its direction, and cells follow a plan.

use super::{HONEST, assert_near, mean, office, trustees};
use crate::engine::accountability::Edit;

/// Returns the share of the runs in which trustees who want 1 on the first axis adopt a purpose.
fn share_adopted(shift: &'static str, more: &[Edit]) -> f64 {
    let motion = [
        ("horizon", "'70 days'"),
        ("space.purpose_drift", "0"),
        ("people.trustees.ideal", "[1, 0]"),
        ("decisions.bylaws", "{ route = [{ vote = { body = 'board' } }] }"),
        ("changes.turn", "{ proposed = { body = 'board', kind = 'bylaws', merit = 0.2 } }"),
        ("changes.turn.does", shift),
    ];
    mean(&trustees(&[&motion, more].concat()), "amendments", 40)
}

const SHIFTS: [&str; 3] =
    ["[{ purpose = [1, 0] }]", "[{ purpose = [0.01, 0] }]", "[{ purpose = [-3, 0] }]"];

#[test]
fn a_purpose_passes_the_more_often_the_nearer_it_comes_to_the_members() {
    let [towards, slight, away] = SHIFTS.map(|shift| share_adopted(shift, &[]));
    assert!(towards > slight && slight > away + 0.4, "{towards}, {slight} and {away}");
}

#[test]
fn the_direction_of_a_purpose_is_nothing_to_members_without_a_stake() {
    let [towards, _, away] =
        SHIFTS.map(|shift| share_adopted(shift, &[("people.trustees.stake", "0")]));
    assert_near(towards, away, 0.0);
}

/// Returns how far a team drifts from the purpose under monthly plans.
fn drift(more: &[Edit]) -> f64 {
    let plans = [
        (
            "proposals.plans",
            "{ body = 'core', kind = 'operational', arrivals = '1 per month', size = 20_000 }",
        ),
        ("cells.team.work.arrivals", "'1 per year'"),
        ("cells.team.drift", "0.1"),
    ];
    mean(&office(&[&HONEST[..], &plans, more].concat()), "cell_drift", 10)
}

#[test]
fn accepted_plans_keep_a_cell_near_the_organisation() {
    assert!(drift(&[("proposals.plans.aligns_cells", "'50%'")]) < 0.6 * drift(&[]));
}

#[test]
fn plans_that_are_rejected_move_no_cell() {
    let rejected = ("decisions.operational.route.director.on_pass", "'reject'");
    assert_near(
        drift(&[rejected, ("proposals.plans.aligns_cells", "'50%'")]),
        drift(&[rejected]),
        0.0,
    );
}
