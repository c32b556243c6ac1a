//! A change of who holds the votes, or of a right that only a referral reaches, has its side.

use super::{BOARD, Edits, changed_sides, measure, sweep_screen, swept};
use crate::support::{Place, edited};
use folkmoot_analysis::report::form::sections_from_rules;
use folkmoot_explain::authority::AuthorityTable;

const MAJORITY: &str = "decisions.grant.route.board.vote.majority";
const BY_MONEY: (&str, &str) = ("decisions.grant.route.board.vote.weight", "contribution");

fn changed_ids(rule_sets: [Edits; 2]) -> Vec<String> {
    changed_sides(BOARD, rule_sets).into_iter().map(|side| side.id).collect()
}

#[test]
fn a_row_is_changed_by_holdings_only_if_its_votes_rest_on_them() {
    let tokens = ("people.city.tokens", "400");
    let pledge = ("people.city.pledge", "400_000");
    for (rules, edit, is_changed) in [
        (&[][..], tokens, true),
        (&[], pledge, false),
        (&[], ("people.city.attention", "1 per 7 days"), false),
        (&[BY_MONEY], tokens, false),
        (&[BY_MONEY], pledge, true),
    ] {
        let sets = [edited(BOARD, rules), edited(BOARD, &[rules, &[edit]].concat())];
        let table = AuthorityTable::of(&sets.each_ref());
        assert_eq!(table.rows[0].is_ever_changed(), is_changed, "{rules:?} {edit:?}");
    }
}

#[test]
fn a_member_who_gains_a_third_of_the_votes_is_shown_to_stop_everything() {
    let rights = measure(BOARD, &[&[], &[("people.city.tokens", "400")]], 2);
    let city = rights.disputing().find(|it| it.side.groups == ["city"]).expect("it is a side");

    let [now, then] = [0, 1].map(|set| city.by_rule_set[set].stop_share.expect("it is staged"));
    assert!(now < 0.3 && then > 0.9, "{now} {then}");
}

#[test]
fn changed_weights_have_the_grids_of_misuse_and_votes() {
    let sets = [edited(BOARD, &[]), edited(BOARD, &[("people.city.tokens", "2_000")])];
    let [_, rules] = sections_from_rules(&sets.each_ref());

    let ids: Vec<&str> = rules.grids.iter().map(|grid| grid.id).collect();
    assert!(ids.contains(&"misuse") && ids.contains(&"votes"), "{ids:?}");
}

/// A manager approves, and the board decides what is beyond a limit.
fn with_referral(limit: &str) -> [(&str, &str); 4] {
    let route = "[{ name = 'manager', executive.body = 'manager' }, \
        { name = 'board', only = 'escalated', vote.body = 'board' }]";
    [
        ("people.manager", "{ archetype = 'core_team_member', count = 1, seats = ['manager'] }"),
        ("bodies.manager", "{ kind = 'council' }"),
        ("bodies.manager.limit", limit),
        ("decisions.grant.route", route),
    ]
}

const CAP: &str = "{ request = 3_000, beyond = 'board' }";

#[test]
fn a_quorum_beyond_a_cap_or_a_total_has_the_member_who_can_stay_away() {
    for limit in [CAP, "{ amount = 20_000, every = '90 days', beyond = 'board' }"] {
        let present = with_referral(limit);
        let proposed = [&present[..], &[("bodies.board.meets.quorum", "100%")]].concat();
        assert!(changed_ids([&present, &proposed]).contains(&"one_of_city".to_owned()), "{limit}");
    }
}

#[test]
fn the_ring_of_a_board_beyond_a_cap_is_listed_beside_the_manager() {
    let place = Place::new().with_plots("none");
    place.write("rules.toml", edited(BOARD, &with_referral(CAP)).resolved);
    let options = ["--search-runs", "0", "--no-mitigations", "--replicates", "10"];
    let report = place.json(&[&["stress", "rules.toml"][..], &options].concat());

    let lines = report["attacks"]["lines"].as_array().expect("it is a list");
    assert!(lines.iter().any(|line| line["rings"][0]["is_referred"] == true));
}

/// The foundations as a table, in which Oak has 40 % of all votes and Elm 30 %.
const TABLE: Edits = &[
    ("people.city.tokens", "10"),
    ("people.foundations.count", "3"),
    (
        "people.foundations.members",
        "[{ name = 'Ash', tokens = 20 }, { name = 'Oak', tokens = 40 }, { name = 'Elm', tokens = 30 }]",
    ),
];

#[test]
fn the_second_largest_row_of_a_table_is_shown_if_it_gains_a_veto() {
    let stricter = [TABLE, &[(MAJORITY, "{ at_least = '3/4' }")]].concat();
    let rights = measure(BOARD, &[TABLE, &stricter], 2);
    let elm = rights.disputing().find(|it| it.side.name == "Elm").expect("it is a side");

    assert_eq!(elm.side.id, "row_3_of_foundations");
    let [now, then] = [0, 1].map(|set| elm.by_rule_set[set].stop_share.expect("it is staged"));
    assert!(then - now > 0.5, "{now} {then}");
}

#[test]
fn a_row_is_followed_by_its_name_through_a_table_with_other_rows() {
    let without_ash = [
        ("people.foundations.count", "2"),
        (
            "people.foundations.members",
            "[{ name = 'Elm', tokens = 30 }, { name = 'Oak', tokens = 40 }]",
        ),
    ];
    let proposed = [TABLE, &without_ash].concat();

    for rule_sets in [[TABLE, &proposed], [&proposed, TABLE]] {
        let sides = changed_sides(BOARD, rule_sets);
        assert!(sides.iter().any(|it| it.name == "Elm" && it.id == "row_1_of_foundations"));
    }
}

#[test]
fn a_sweep_measures_a_row_by_its_number_and_no_row_that_is_missing() {
    let of_row = |number| swept(&format!("stop_share_row_{number}_of_foundations"), BOARD, TABLE);

    assert!(of_row(2) > Some(0.9) && of_row(1) < Some(0.5));
    assert_eq!(of_row(4), None);
}

#[test]
fn a_sweep_shows_a_lead_funder_who_comes_and_goes_once_and_with_every_value() {
    let text = sweep_screen(BOARD, &[BY_MONEY], "people.city.pledge=[100_000, 400_000]");

    assert_eq!(text.matches("Spending that the city can stop").count(), 1, "{text}");
    assert!(!text.contains("no value") && !text.contains("has a value in"), "{text}");
}
