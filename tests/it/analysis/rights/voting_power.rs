//! The voting power of groups, and its holders.

use super::{CLUB, Edits, FUND, ROUTE, measure};
use crate::support::{Place, printed};
use expect_test::expect;

const BOARD_ALONE: (&str, &str) = (ROUTE, "[{ vote.body = 'board' }]");

#[test]
fn those_whom_a_longer_notice_keeps_are_among_all_findings() {
    let place = Place::new();
    place.write("club.toml", CLUB);
    let screen = place.exits(
        "compare club.toml --with Longer:exit.notice.length='300d' --quick --replicates 30 --all \
         --set people.members.exit_threshold=0.7 --set exit.takes='nothing' --set treasury.balance=50000",
        0,
    );

    let (_, findings) = screen.split_once("\nIf everybody is honest").expect("it has findings");
    assert!(findings.contains("who leave"), "{screen}");
}

#[test]
fn the_block_fits_the_screen_beside_the_names_of_the_remaining_approvers() {
    let files = ["scenarios/funder_control.toml", "scenarios/partnership.toml"];
    let screen = printed(&["compare", files[0], files[1], "--honest", "--quick", "--replicates=5"]);

    assert!(
        screen.contains("The funders, if large requests are split into small ones"),
        "{screen}"
    );
    assert!(screen.lines().all(|line| line.chars().count() <= 100), "{screen}");
}

#[test]
fn a_group_has_the_power_of_those_of_its_seats_that_can_stop_a_request() {
    let advice = "[{ name = 'advice', vote = { body = 'donors', period = '7 days' }, on_block = 'continue', on_lapse = 'continue' }, { vote.body = 'board' }]";
    let holders = measure(FUND, &[&[(ROUTE, advice)]], 0).voting_power.holders;

    let found: Vec<_> = holders
        .iter()
        .map(|it| (it.name.as_str(), it.money_share, (100.0 * it.share(0)).round()))
        .collect();
    assert_eq!(found, [("donors", Some(1.0), 43.0), ("trustees", None, 57.0)]);
}

#[test]
fn two_equal_chambers_are_said_to_be_equal() {
    let both =
        "[{ name = 'a', consent.body = 'donors' }, { name = 'b', consent.body = 'applicants' }]";
    let rights = measure(FUND, &[&[(ROUTE, both), ("people.applicants.count", "3")]], 0);
    expect!["The donors and the applicants have equal voting power over spending, 50 % each"]
        .assert_eq(&rights.voting_power.describe_strongest("spending").unwrap());
}

#[test]
fn estimated_voting_power_is_right_to_a_point_or_two() {
    // Each of 101 members has about a hundredth, and unequal weights are too many to count.
    let vote = "[{ vote = { body = 'meeting', weight = 'tokens', period = '7 days' } }]";
    for seed in ["1", "2", "3"] {
        let edits = [
            ("seed", seed),
            (ROUTE, vote),
            ("proposals.repairs.body", "meeting"),
            ("people.members.count", "71"),
            ("people.manager.count", "30"),
            ("people.manager.seats", "['office', 'meeting']"),
            ("people.members.tokens", "{ uniform = [999, 1001] }"),
            ("people.manager.tokens", "{ uniform = [999, 1001] }"),
        ];
        let share =
            measure(CLUB, &[&edits], 0).voting_power.of_groups(0, &["manager".to_owned()]).unwrap();
        assert!((share - 0.297).abs() < 0.02, "{share}");
    }
}

#[test]
fn those_who_ask_and_fill_a_body_are_one_holder() {
    let edits = [
        ("people.manager.count", "3"),
        ("people.manager.seats", "['office', 'meeting']"),
        ("decisions.operational.brought_by", "['office']"),
        (ROUTE, "[{ when.cost_above = 1000, vote = { body = 'office', period = '7 days' } }]"),
        ("proposals.repairs.size", "{ uniform = [500, 1500] }"),
    ];
    let mut holders = measure(CLUB, &[&edits], 0).voting_power.holders;
    holders.retain(|holder| holder.share(0) > 0.0);
    assert_eq!(
        holders.iter().map(|it| (it.name.as_str(), it.members)).collect::<Vec<_>>(),
        [("office", 3)]
    );
}

#[test]
fn seats_and_weights_give_the_trustees_their_voting_power() {
    let guests = ("people.guests", "{ archetype = 'domain_expert', count = 3, seats = ['board'] }");
    let shares = ("bodies.board.federation.shares", "{ donors = '45%', trustees = '55%' }");
    let [donors, trustees] = [("people.donors.count", "8"), ("people.trustees.count", "7")];
    let cases: [(Edits, f64); 4] = [
        (&[BOARD_ALONE], 57.0),
        (&[BOARD_ALONE, guests], 40.0),
        (&[BOARD_ALONE, donors, trustees], 47.0),
        (&[BOARD_ALONE, donors, trustees, shares], 56.0),
    ];

    for (edits, percent) in cases {
        let share = measure(FUND, &[edits], 0).voting_power.of_groups(0, &["trustees".to_owned()]);
        assert_eq!(share.map(|it| (100.0 * it).round()), Some(percent), "{edits:?}");
    }
}
