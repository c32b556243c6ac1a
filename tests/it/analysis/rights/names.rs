//! A side has a name that a member knows, and says so if it stands for others.

use super::{BOARD, Edits, changed_sides, measure, screen, sweep_screen};
use crate::support::edited;
use folkmoot_analysis::power::{Side, SideRole};

/// The office approves, and the funders and the community may object.
const OVERSIGHT: Edits = &[
    (
        "people.community",
        "{ archetype = 'community_representative', count = 4, seats = ['board'] }",
    ),
    (
        "decisions.grant.route",
        "[{ name = 'office', vote = { body = 'office', period = '5 days' } }, \
         { name = 'veto', optimistic = { body = 'board', window = '7 days', objections.seats = 2 } }]",
    ),
];

#[test]
fn the_body_that_approves_opens_the_report_without_those_who_oversee_it() {
    let text = screen("run", BOARD, OVERSIGHT);

    assert!(text.contains("if it opposes every request? (simulated) The office 100 %"), "{text}");
    assert!(!text.contains("community and"), "{text}");
}

#[test]
fn the_role_staff_keeps_its_people_and_its_figures_where_it_is_not_shown() {
    let rights = measure(BOARD, &[OVERSIGHT], 1);
    let staff = rights.side(SideRole::Staff).expect("it is listed");

    assert_eq!((staff.side.members, staff.side.shows_stopping), (7, false));
    assert!(staff.by_rule_set[0].stop_share.is_some());
}

#[test]
fn a_sweep_shows_the_body_that_approves_in_place_of_the_staff() {
    let vary = "decisions.grant.route.office.on_block=[\"reject\", \"continue\"]";
    let text = sweep_screen(BOARD, OVERSIGHT, vary);

    assert!(text.contains("Spending that the office can stop"), "{text}");
    assert!(!text.contains("community and") && !text.contains("and community"), "{text}");
}

#[test]
fn a_joint_side_is_named_after_its_bodies_and_groups() {
    let joins =
        |body: &str| format!("{{ archetype = 'domain_expert', count = 2, seats = ['{body}'] }}");
    let [board, office] = ["board", "office"].map(joins);
    let route = "[{ vote = { body = 'committee', period = '5 days' } }, { vote.body = 'board' }]";
    let committee = joins("committee");

    for (groups, name) in [
        (
            &[("people.auditors", &committee), ("people.experts", &board)][..],
            "auditors and experts",
        ),
        (&[("people.auditors", &committee), ("people.experts", &committee)], "committee"),
        (
            &[
                ("people.auditors", &committee),
                ("people.clerks", &committee),
                ("people.experts", &board),
            ],
            "committee and experts",
        ),
        (&[("people.auditors", &committee), ("people.experts", &office)], "auditors"),
    ] {
        let mut edits =
            vec![("bodies.committee", "{ kind = 'council' }"), ("decisions.grant.route", route)];
        edits.extend(groups.iter().map(|(path, value)| (*path, value.as_str())));
        assert_eq!(Side::all_of(&[&edited(BOARD, &edits)])[0].name, name);
    }
}

#[test]
fn one_of_a_group_with_a_singular_name_is_one_member_of_it() {
    let unanimous = ("decisions.grant.route.office.vote.majority", "{ at_least = '100%' }");
    let sides = changed_sides(BOARD, [OVERSIGHT, &[OVERSIGHT, &[unanimous]].concat()]);

    assert!(sides.iter().any(|side| side.who() == "one member of the office"), "{sides:?}");
}

const PER_SEAT: (&str, &str) = ("decisions.grant.route.board.vote.weight", "per_seat");
const QUORUM: &str = "bodies.board.meets.quorum";

#[test]
fn a_member_who_stands_for_other_groups_says_how_many_have_the_right() {
    let notes = |rules: Edits| {
        let sides = changed_sides(BOARD, [rules, &[rules, &[(QUORUM, "100%")]].concat()]);
        let members = sides.into_iter().filter(|side| side.members == 1);
        members.map(|side| side.equal_blockers).collect::<Vec<_>>()
    };

    assert_eq!(notes(&[PER_SEAT]), [" (one of 7 with this right)"]);
    assert_eq!(notes(&[PER_SEAT, ("people.city.seats", "['office']")]), [""]);
}

#[test]
fn a_sweep_says_how_many_have_the_right_of_the_member_that_it_shows() {
    let text = sweep_screen(BOARD, &[PER_SEAT], &format!("{QUORUM}=[\"100%\"]"));

    assert!(text.contains("Spending that the city can stop (one of 7 with this right)"), "{text}");
}

#[test]
fn a_sweep_of_exit_calls_nobody_the_largest_of_equal_funders() {
    let refund = ("exit", "{ takes = 'own_uncommitted', notice.length = '30 days' }");
    for (pledge, label) in [
        ("0", "Money that one of the foundations can withdraw:"),
        ("120_000", "Money that one of the foundations can withdraw (7 pay as much):"),
        ("400_000", "Money that the city can withdraw:"),
    ] {
        let text = sweep_screen(
            BOARD,
            &[refund, ("people.city.pledge", pledge)],
            "exit.takes=[\"nothing\"]",
        );
        assert!(text.contains(label) && !text.contains("largest funder"), "{text}");
    }
}
