//! Accommodation, and what context does to the direction of the work.

use super::{ROUTE, assert_close, board, effect};
use crate::engine::accountability::{Edit, Estimate, Run, values};
use crate::support::edited;

const DISTANCE: &str = "purpose_distance";
const GOOD_WORK: Edit = ("cells.team.work.merit", "9");

fn window(length: &str) -> String {
    format!(
        "[{{ optimistic = {{ body = 'board', window = '{length}', objections = {{ seats = 2 }} }} }}]"
    )
}

fn influence(edits: &[Edit], group: &str) -> f64 {
    values(&board(&[&[GOOD_WORK], edits].concat()), &format!("influence_{group}"), 1)[0]
}

#[test]
#[ignore = "gate"]
fn the_ideal_of_the_lead_funder_moves_the_work_far_more_under_funder_control() {
    let rise = |text: &str, accommodation: &str| {
        let [near, far] = ["[0, 0]", "[2, 0]"].map(|ideal| {
            let edits = [
                ("people.lead_funder.ideal", ideal),
                ("people.lead_funder.exit_threshold", "-99"),
                ("adversary", "none"),
                ("captured", "none"),
                ("leverage.accommodation", accommodation),
            ];
            values(&edited(text, &edits), DISTANCE, 60)
        });
        let rise = Estimate::of_change(&near, &far);
        println!("{rise:?}");
        rise
    };
    let control = include_str!("../../../../scenarios/funder_control.toml");
    let partnership = include_str!("../../../../scenarios/partnership.toml");
    let with_control = rise(control, "'50%'");
    assert!(with_control.is_positive());
    assert!(rise(partnership, "'50%'").mean.abs() < with_control.mean / 5.0);
    assert!(rise(control, "0").mean.abs() < with_control.mean / 5.0);
}

#[test]
fn a_longer_objection_window_gives_reviewers_more_influence() {
    let short = window("2 days");
    let long = window("14 days");
    let gain = |common: &[Edit]| {
        effect(
            &[common, &[GOOD_WORK, (ROUTE, &short)]].concat(),
            &[(ROUTE, &long)],
            "influence_team",
        )
    };
    assert!(gain(&[]).is_negative());
    assert!(gain(&[("people.funders.turnout", "0.3"), ("people.experts.turnout", "0.3")]).is_nil());
}

#[test]
fn an_informed_team_follows_a_shift_better_than_one_under_an_ignorant_approver() {
    let loss = |shift: &str| {
        let change = format!("{{ at = '30 days', does = [{{ purpose = [{shift}] }}] }}");
        let common = [
            GOOD_WORK,
            ("people.funders.context", "0"),
            ("people.experts.seats", "[]"),
            ("people.funders.alpha", "0"),
            ("people.funders.trust", "9"),
            ("changes.shift", &change),
            (ROUTE, "[{ consent = { body = 'own_cell' } }]"),
        ];
        effect(&common, &[(ROUTE, "[{ consent = { body = 'board' } }]")], DISTANCE)
    };
    assert!(loss("1").mean > 0.1);
    assert!(loss("0").is_nil());
}

#[test]
fn a_vote_divides_the_accommodation_by_weight_and_attendance() {
    for (group, expected) in
        [("funders", 0.5 * 9.0 / 11.0), ("experts", 0.5 * 2.0 / 11.0), ("team", 0.5)]
    {
        assert_close(influence(&[], group), expected);
    }
    let half_attend = [("people.funders.turnout", "0.5"), ("leverage.accommodation", "0.8")];
    assert_close(influence(&half_attend, "funders"), 0.8 * 4.5 / 6.5);
    assert_close(influence(&[("leverage.accommodation", "0")], "team"), 1.0);
}

#[test]
fn a_right_to_object_counts_as_far_as_enough_members_read() {
    let route = window("3 days");
    let edits =
        [(ROUTE, &*route), ("people.funders.turnout", "0.2"), ("people.experts.turnout", "0.2")];
    // Two or more of five.
    let hold = 1.0 - 0.32768 - 0.4096;
    assert_close(influence(&edits, "funders"), 0.5 * hold * 0.6);
    assert_close(influence(&edits, "team"), 1.0 - 0.5 * hold);
}

#[test]
fn a_liaison_with_a_seat_reads_all_that_a_forum_discusses() {
    let route = window("3 days");
    let edits = [
        (ROUTE, &*route),
        ("people.funders.turnout", "0"),
        ("people.experts.turnout", "0"),
        ("bodies.board.forum", "true"),
        ("bodies.board.liaison", "'experts'"),
    ];
    assert_close(influence(&edits, "experts"), 0.5 * (1.0 - 0.32768 - 0.4096));
}

#[test]
fn the_work_settles_at_the_target() {
    let edits = [
        GOOD_WORK,
        ("people.funders.ideal", "[1.1]"),
        ("cells.team.pull_back", "0"),
        ("horizon", "'5 years'"),
    ];
    let scenario = board(&edits);
    let course = Run::of(&scenario, 0).world().course()[0];
    assert!((course - 0.5 * 9.0 / 11.0 * 1.1).abs() < 1e-3, "{course}");
}

#[test]
fn a_cell_follows_a_jump_by_its_context_and_returns_by_that_of_its_overseers() {
    let jump = ("changes.shift", "{ at = '1 day', does = [{ purpose = [2] }] }");
    let edits = [jump, ("cells.team.people.context", "0.25"), ("horizon", "'30 days'")];
    let scenario = board(&edits);
    let run = Run::of(&scenario, 0);
    let n_stages =
        run.days(|event| matches!(event, folkmoot_engine::event::Event::StageEnded(..))).len();
    let mean_context = (3.0 * 0.3 + 2.0 * 0.9) / 5.0;
    let gap = (0..n_stages).fold(2.0 * (1.0 - 0.25), |gap, _| gap * (1.0 - 0.15 * mean_context));
    assert!(n_stages > 2);
    assert_close(run.world().teams()[0].position[0], 2.0 - gap);
}
