//! Training, and the size of teams.

use super::{ALL_KNOW, HARM, SILENCE, assert_close, board, effect};
use crate::engine::accountability::{Edit, Run, money, values};
use folkmoot_engine::event::Event;

const COURSE: Edit = (
    "changes.course",
    "{ at = '10 days', does = [{ trains = { group = 'funders', gain = '80%', half_life = '60 days', cost = 500 } }] }",
);

#[test]
fn training_improves_decisions_and_the_gain_fades() {
    let soon = ("horizon", "'90 days'");
    let late = [("horizon", "'3 years'"), ("warm_up", "'2 years'")];
    let early = effect(&[SILENCE, soon], &[COURSE], HARM);
    assert!(early.is_negative());
    assert!(
        effect(&[&[SILENCE], &late[..]].concat(), &[COURSE], HARM).mean.abs() < -early.mean / 10.0
    );
    let free = ("changes.course.does.0.trains.cost", "0");
    assert!(effect(&[&ALL_KNOW[..], &[SILENCE, soon]].concat(), &[COURSE, free], HARM).is_nil());
}

#[test]
fn a_course_closes_its_share_of_the_gap_and_costs_its_fee_for_each_member() {
    let scenario = board(&[COURSE, ("horizon", "'71 days'")]);
    let run = Run::of(&scenario, 0);
    assert_close(run.world().parties().context()[0], 0.3 + 0.5 * 0.8 * 0.7);
    assert_eq!(run.world().treasury().training_fees(), money(1_500));
    assert_close(values(&scenario, "control_cost", 1)[0], 1_500.0);
}

#[test]
fn without_the_money_there_is_no_course() {
    let scenario = board(&[COURSE, ("changes.course.does.0.trains.cost", "4_000_000")]);
    let run = Run::of(&scenario, 0);
    assert_eq!(run.days(|event| matches!(event, Event::TrainingUnfunded(..))), [10]);
    assert_close(run.world().parties().context()[0], 0.3);
}

#[test]
fn below_returns_of_one_two_teams_of_five_outwork_one_of_ten() {
    let team = |members: u32, per_week: f64, returns: f64| {
        format!(
            "{{ members = {members}, returns = {returns}, day_rate = 150, people = {{ exit_threshold = -99 }}, \
             work = {{ arrivals = '{per_week} per week', size = 8_000, merit = 20, selective = false }} }}"
        )
    };
    // The work done by two teams of five over that done by one of ten.
    let ratio = |per_week: f64, returns: f64| {
        let five = team(5, per_week, returns);
        let ten = team(10, 2.0 * per_week, returns);
        let spent = |cells: &[Edit]| values(&board(cells), "money_spent", 40).iter().sum::<f64>();
        let ratio =
            spent(&[("cells.team", &five), ("cells.twin", &five)]) / spent(&[("cells.team", &ten)]);
        println!("{per_week} a week, returns {returns}: {ratio}");
        ratio
    };
    assert!(ratio(3.0, 0.7) > 1.15);
    assert!((ratio(3.0, 1.0) - 1.0).abs() < 0.05);
    assert!((ratio(0.1, 0.7) - 1.0).abs() < 0.15);
}

#[test]
fn capacity_grows_with_the_size_to_the_power_of_returns() {
    let scenario = board(&[
        ("cells.team.members", "20"),
        ("cells.team.returns", "0.5"),
        ("cells.team.skill", "1.5"),
    ]);
    let run = Run::of(&scenario, 0);
    let team = &run.world().teams()[0];
    assert_close(team.capacity, 5.0 * 1.5 * team.motivation * 2.0);
}
