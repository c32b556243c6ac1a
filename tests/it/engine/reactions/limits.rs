//! Limits and quorums count, in formal power, in amendments and in warnings.

use super::{NO_LIMIT, TRUSTEES, assert_near, mean, trustees};
use crate::engine::accountability::Edit;
use folkmoot_base::rules::Flaw;
use folkmoot_explain::drafting::at_the_start;

const OWN_WALLET: [Edit; 3] = [
    ("bodies.treasurer.wallet", "{ amount = 0 }"),
    ("proposals.small.body", "'treasurer'"),
    NO_LIMIT,
];

#[test]
fn a_route_has_the_power_of_the_money_that_it_can_pay() {
    let limit = |limit| vec![("bodies.treasurer.limit", limit)];
    let wallet = |more: Edit<'static>| [&OWN_WALLET[..], &[more]].concat();
    let refill = "{ body = 'treasurer', kind = 'purchase', refills = 'treasurer', arrivals = '4 per year', size = 10_000 }";
    // The treasurer's thousands a year, of those that count; the board approves 60.
    let cases = [
        (vec![NO_LIMIT], 96.0 / 156.0),
        (vec![], 5.0 / 65.0),
        (limit("{ amount = 500_000, per = 'year' }"), 96.0 / 156.0),
        (limit("{ amount = 5_000, per = 'quarter' }"), 20.0 / 80.0),
        (limit("{ per_member = 2_000, every = '1 year' }"), 10.0 / 70.0),
        (wallet(("bodies.treasurer.wallet", "{ amount = 12_000 }")), 6.0 / 66.0),
        // The 40 that the board puts into the wallet count once, half for each.
        (wallet(("proposals.refill", refill)), 20.0 / 100.0),
        // Beyond its 5, the treasurer must agree as well as four of the seven trustees.
        (limit("{ amount = 5_000, per = 'year', beyond = 'board' }"), (5.0 + 91.0 * 0.5) / 156.0),
    ];
    for (edits, expected) in cases {
        println!("{edits:?}");

        assert_near(mean(&trustees(&edits), "formal_power_treasurer", 1), expected, 0.005);
    }
}

/// Returns the share of the runs in which the board passes an amendment of a treasurer's bounds.
fn share_passed(before: &[Edit], set: &'static str) -> f64 {
    let motion = [
        ("horizon", "'100 days'"),
        ("treasury.income.amount", "200_000"),
        ("decisions.bylaws", "{ route = [{ vote = { body = 'board' } }] }"),
        (
            "changes.motion",
            "{ at = '40 days', proposed = { body = 'board', kind = 'bylaws', merit = 1 } }",
        ),
        ("changes.motion.set", set),
    ];
    mean(&trustees(&[before, &motion].concat()), "amendments", 20)
}

#[test]
fn members_refuse_to_lift_the_only_bound_on_a_series_of_requests() {
    let each = [("bodies.treasurer.limit", "{ per_member = 5_000, per = 'year' }")];
    let slow = [NO_LIMIT, ("decisions.purchase.route.treasurer.one_per", "'60 days'")];
    for (before, set) in [
        (&[][..], "{ 'bodies.treasurer.limit.amount' = 3_000_000 }"),
        (&[], "{ 'bodies.treasurer.limit' = { amount = 5_000, every = '1 day' } }"),
        (&each, "{ 'bodies.treasurer.limit.per_member' = 3_000_000 }"),
        (&slow, "{ 'decisions.purchase.route.treasurer.one_per' = '1 day' }"),
    ] {
        assert!(share_passed(before, set) < 0.2, "{set}");
    }
}

#[test]
fn members_accept_one_euro_more() {
    assert!(share_passed(&[], "{ 'bodies.treasurer.limit.amount' = 5_001 }") > 0.8);
}

#[test]
fn a_quorum_that_is_never_met_shows_wherever_it_is_written() {
    for key in ["bodies.board.meets.quorum", "decisions.purchase.route.board.meeting_quorum"] {
        let scenario = trustees(&[("bodies.board.meets.attendance", "'20%'"), (key, "'6/7'")]);
        assert!(
            at_the_start(&scenario).iter().any(|defect| defect.flaw == Flaw::UnmetQuorum),
            "{key}"
        );
        assert!(mean(&scenario, "missed_quorum_share", 3) > 0.95, "{key}");
    }
}

#[test]
fn only_a_kind_that_pays_somebody_is_open_to_theft() {
    let kind = "[decisions.other]\nroute = [{ executive = { body = 'treasurer' } }]\n";
    let stream = |more: &str| {
        format!("[proposals.other]\nbody = 'staff'\nkind = 'other'\narrivals = 0.1\n{more}")
    };
    let adversary = "[adversary]\nkind = 'other'\ninsiders = { group = 'staff', seats = 1 }\nplan = [{ self_deal = { sum = 9, every = '9 days' } }]";
    for (more, pays_out) in [
        (String::new(), false),
        (stream("size = 0\nadmits = 'staff'"), false),
        (stream("size = 0\npays = 'at_once'"), false),
        (stream("size = 9_000"), true),
        (stream("size = 9_000\npays = 'nothing'"), false),
        (stream("size = 9_000\nrefills = 'board'"), false),
        (stream("size = 9_000\npays = 'at_once'"), true),
        ("moves_money = true".to_owned(), true),
        (adversary.to_owned(), true),
    ] {
        let scenario = crate::support::edited(
            &format!("{TRUSTEES}{kind}{more}"),
            &[("bodies.board.wallet", "{ amount = 1 }")],
        );
        assert_eq!(scenario.kinds[1].pays_out, pays_out, "{more}");
    }
}
