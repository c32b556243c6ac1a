//! A board's written vote is a duty.

use super::{Edit, assert_near, mean, warnings};
use crate::support::edited;
use folkmoot_runs::Identity;

const BOARD: &str = include_str!("../../../rates/guards/batch.toml");
const ROUTE: &str = "decisions.request.route";

/// Returns the turnout of trustees who read only out of duty, with a diligence of 60 %.
fn turnout(edits: &[Edit]) -> f64 {
    let idle = [
        (ROUTE, "[{ vote = { body = 'board', period = '14 days' } }]"),
        ("people.trustees.attention", "0.00001"),
        ("people.trustees.diligence", "60%"),
    ];
    mean(&edited(BOARD, &[&idle, edits].concat()), "participation", 8)
}

#[test]
fn turnout_is_the_diligence_where_the_duty_applies() {
    let window =
        "[{ optimistic = { body = 'board', window = '14 days', objections = { seats = 9 } } }]";
    for (edit, expected) in [
        (("people.trustees.count", "30"), 0.6),
        (("people.trustees.count", "60"), 0.3),
        (("vigilance.signs_within", "28 days"), 0.3),
        (("people.trustees.turnout", "20%"), 0.2),
        (("people.trustees.attention", "0"), 0.0),
        (("people.trustees.diligence", "0"), 0.0),
        ((ROUTE, window), 0.0),
    ] {
        assert_near(turnout(&[edit]), expected, 0.03);
    }
}

#[test]
fn one_more_member_changes_the_turnout_by_little() {
    for count in [12, 20, 29, 30, 31, 50, 100] {
        let [fewer, more] =
            [count, count + 1].map(|n| turnout(&[("people.trustees.count", &n.to_string())]));
        assert_near(more, fewer, 0.04);
    }
}

#[test]
fn the_duty_adds_nothing_where_more_members_read_anyway() {
    let attentive = [("people.trustees.attention", "0.1"), ("people.trustees.alone", "true")];
    let without_duty = turnout(&[&attentive[..], &[("people.trustees.diligence", "0")]].concat());

    assert_near(without_duty, 0.75, 0.03);
    assert_near(turnout(&attentive), without_duty, 0.0);
}

#[test]
fn the_default_of_diligence_falls_with_a_stated_attention() {
    let listed = "{ archetype = 'community_representative', seats = ['board'], \
                  members = [{ name = 'a', attention = 0 }, { name = 'b', attention = 9 }] }";
    for (edit, expected) in [
        (("people.trustees.attention", "1 per 7 days"), 0.8),
        (("people.trustees.attention", "1 per day"), 0.8),
        (("people.trustees.attention", "1 per 28 days"), 0.2),
        (("people.trustees", listed), 0.4),
        (("people.trustees.archetype", "hands_off_funder"), 0.0),
    ] {
        let scenario = edited(BOARD, &[edit]);
        let trustees = scenario.groups.iter().find(|group| group.name == "trustees").unwrap();
        assert_near(trustees.diligence, expected, 1e-9);
    }
}

#[test]
fn only_a_diligence_other_than_the_default_changes_the_id() {
    let id = |edits: &[Edit]| Identity::of(&edited(BOARD, edits).resolved).point;
    assert_eq!(id(&[("people.trustees.diligence", "0.8")]), id(&[]));
    assert_ne!(id(&[("people.trustees.diligence", "0.7")]), id(&[]));
}

#[test]
fn check_warns_of_a_diligence_that_applies_nowhere() {
    let diligence = ("people.trustees.diligence", "95%");
    assert!(
        warnings(BOARD, &[diligence, ("people.trustees.turnout", "50%")]).contains("has no effect")
    );
    assert!(!warnings(BOARD, &[diligence]).contains("has no effect"));
}

#[test]
fn check_warns_where_a_stated_diligence_overrides_an_edited_attention() {
    let seldom = [("people.trustees.attention", "1 per 60 days")];
    assert!(warnings(&edited(BOARD, &[]).resolved, &seldom).contains("the stated `diligence`"));
    assert!(!warnings(BOARD, &seldom).contains("the stated `diligence`"));
}
