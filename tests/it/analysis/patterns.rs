//! The patterns that must emerge: the experiments of `scenarios/experiments/patterns` with fewer
//! runs. The first of their worlds shows the pattern, the others are its controls.

use crate::engine::people::mean;
use folkmoot_runs::plan::{Overrides, Plan};
use std::path::Path;

/// What the first world of a pattern shows, its controls must not.
///
/// * `settings`: those settings of its levers that are run, by number.
/// * `shows`: looks at the means of the metric under them.
fn check<const N: usize>(
    pattern: &str,
    metric: &str,
    settings: [usize; N],
    replicates: u64,
    shows: fn([f64; N]) -> bool,
) {
    let path = format!("scenarios/experiments/patterns/{pattern}.toml");
    let plan = Plan::load(Path::new(&path), Overrides::default())
        .unwrap_or_else(|problems| panic!("{problems}"));
    let n_worlds =
        plan.points.iter().map(|point| point.world).max().expect("a plan has points") + 1;
    let scenario =
        |setting: usize, world: usize| &plan.points[plan.rows[setting * n_worlds + world]].scenario;
    for world in 0..n_worlds {
        let means = settings.map(|setting| mean(scenario(setting, world), metric, replicates));
        assert_eq!(shows(means), world == 0, "{pattern}, world {world}: {metric} {means:?}");
    }
}

#[test]
fn optimistic_review_has_a_cliff() {
    check("p1_review_has_a_cliff", "harm_passed_share_adversary", [0, 3], 5, |[day, weeks]| {
        day > 0.25 && weeks < 0.1
    });
}

#[test]
fn approval_of_everything_makes_a_queue() {
    check("p2_approval_makes_a_queue", "delay_p90_censored_days", [0, 4], 12, |[idle, full]| {
        full > 1.7 * idle
    });
}

#[test]
fn the_number_of_objections_trades_one_error_against_the_other() {
    let pattern = "p3_threshold_trades_errors";
    check(pattern, "harm_passed_share_adversary", [0, 4], 6, |[one, five]| five > one + 0.08);
    check(pattern, "good_blocked_share", [0, 4], 24, |[one, five]| one > five + 0.03);
}

#[test]
fn whoever_could_leave_with_most_of_the_money_draws_the_course() {
    check("p4_leaving_is_power", "funder_pull", [0, 3], 4, |[one_of_five, dominant]| {
        dominant > one_of_five + 0.03
    });
}

#[test]
fn first_come_first_served_feeds_a_run() {
    check("p5_leaving_spreads", "run_happened", [0, 2], 80, |[first_come, shares]| {
        first_come > shares + 0.15
    });
}

#[test]
fn bought_votes_capture_where_few_take_part() {
    check("p6a_bought_votes", "harm_passed_share_adversary", [0, 2], 3, |[many, few]| {
        few > many + 0.3
    });
}

#[test]
fn time_to_leave_defuses_a_bought_majority() {
    check("p6b_time_to_leave", "captured", [0, 2], 10, |[day, month]| day > month + 0.5);
}

#[test]
fn a_right_to_protest_defuses_what_others_decide() {
    check("p6c_protest", "captured", [0, 2], 60, |[tenth, two_fifths]| two_fifths > tenth + 0.1);
}

#[test]
#[ignore = "gate"]
fn a_cell_with_an_interest_of_its_own_should_decide_something_but_not_all() {
    let optimum = |[nothing, little, all]: [f64; 3]| little > nothing && little > all + 0.25;
    check("p7_context_and_interest", "followed_value_per_month", [0, 1, 3], 60, optimum);
}

#[test]
fn cells_slow_down_under_a_board_and_drift_without_one() {
    let pattern = "p8_slow_or_adrift";
    check(pattern, "motivation", [0, 1], 4, |[alone, board]| alone > board + 0.3);
    check(pattern, "cell_drift", [0, 1], 24, |[alone, board]| alone > board + 0.15);
}
