//! Who is on which side, and who is on none.

use super::{Edits, FUND, ROUTE, figures_of, measure, screen};
use folkmoot_analysis::power::SideRole::{Funders, Lead, Objectors, Staff};

#[test]
fn the_lead_funder_pays_most_per_head_although_a_group_pays_more() {
    let has_lead = |pledge: u32| {
        let group = format!("{{ archetype = 'strategic_partner', count = 1, pledge = {pledge} }}");
        measure(FUND, &[&[("people.foundation", &group)]], 1).side(Lead).is_some()
    };

    // Three donors pay 50 000 each.
    assert!(has_lead(100_000));
    assert!(!has_lead(50_000));
}

#[test]
fn a_row_is_the_lead_funder_only_if_no_other_row_pays_as_much() {
    let lead = |pledge_of_elm: u32| {
        let rows = format!(
            "[{{ name = 'Ash' }}, {{ name = 'Oak', pledge = 150_000 }}, {{ name = 'Elm', pledge = {pledge_of_elm} }}]"
        );
        let rights = measure(FUND, &[&[("people.donors.members", &rows)]], 0);
        rights.side(Lead).map(|it| it.side.members)
    };

    assert_eq!(lead(149_999), Some(1));
    assert_eq!(lead(150_000), None);
}

const WITHOUT_FUNDERS: Edits =
    &[("people.donors.pledge", "0"), ("treasury.balance", "500_000"), ("exit", "none")];

#[test]
fn a_right_to_object_is_staged_where_nobody_pays() {
    let idle: Edits = &[("people.donors.seats", "['donors']"), ("people.donors.turnout", "1%")];
    let edits = [WITHOUT_FUNDERS, idle].concat();
    let objectors = figures_of(Objectors, FUND, &edits, 4);

    assert!(objectors.stop_share.unwrap() < 0.1);
    assert_eq!(objectors.stop_share_full_turnout, Some(1.0));
    assert_eq!(figures_of(Staff, FUND, &edits, 4).stop_share, Some(1.0));
}

const ADVICE: (&str, &str) = ("decisions.operational.route.board.on_block", "continue");

#[test]
fn a_seat_that_only_advises_makes_no_side() {
    assert!(measure(FUND, &[&[]], 1).side(Staff).is_some());
    assert!(measure(FUND, &[&[ADVICE]], 1).side(Staff).is_none());
}

#[test]
fn a_side_stops_nothing_by_staying_away_from_advice() {
    let edits = [
        ("bodies.board.meets.quorum", "100%"),
        ("decisions.operational.route.review.when", "{ cost_above = 900_000 }"),
        ADVICE,
    ];
    assert_eq!(figures_of(Funders, FUND, &edits[..2], 4).stop_share, Some(1.0));
    assert!(figures_of(Funders, FUND, &edits, 4).stop_share.unwrap() < 0.05);
}

#[test]
fn run_says_what_one_person_can_stop_through_several_offices() {
    let route = "[{ when.cost_at_most = 5000, executive.body = 'donors' }, { when.cost_above = 5000, consent.body = 'board' }]";
    let offices: Edits = &[
        (ROUTE, route),
        ("people.donors.count", "1"),
        ("proposals.grants.size", "{ uniform = [1000, 8000] }"),
    ];
    let says_so = |more: Edits| {
        screen("run --all", FUND, &[WITHOUT_FUNDERS, offices, more].concat())
            .contains("Through several seats, the donors can stop 100 % alone.")
    };

    assert!(says_so(&[]));
    assert!(!says_so(&[("people.donors.seats", "['donors']")]));
}
