//! Attacks on several routes at once, by absence, and by members who pay dues.

use super::attack::{MORE, PLAIN, UNSEEN, WORK, live};
use crate::support::{Place, edited};
use folkmoot_engine::event::{Event, Outcome};

const SECOND_KIND: (&str, &str) =
    ("decisions.travel", "{ limit.request = 400, route = [{ timelock.delay = '1 day' }] }");
const PASSED: fn(&Event) -> bool = |event| matches!(event, Event::Decided(_, Outcome::Executed));

#[test]
fn each_further_kind_gets_the_request_as_far_as_its_limit_allows() {
    let taken = |kinds| live(&[UNSEEN, SECOND_KIND, ("adversary.kinds", kinds)]).taken;
    let kinds = ["[]", "['operational']", "['travel']", "['travel', 'travel']"];
    assert_eq!(kinds.map(taken), [6_000, 6_000, 8_400, 8_400]);
}

#[test]
fn a_recruit_asks_where_the_insiders_may_not() {
    let rules = [
        UNSEEN,
        ("cells.shop", "{ members = 1 }"),
        ("decisions.operational.brought_by", "['shop']"),
        ("prices.confession", "0"),
    ];
    let taken = |step| {
        live(&[&rules[..], &[("adversary.plan.0.self_deal.from", "1 day"), (MORE, step)]].concat())
            .taken
    };
    assert_eq!(taken("{ recruit = { body = 'shop', seats = 1 } }"), 0);
    assert_eq!(taken("{ recruit = { body = 'shop', seats = 1, asks = true } }"), 6_000);
}

/// One of three is outvoted, but all three are needed for the quorum.
#[test]
fn a_boycott_defeats_a_quorum_that_a_vote_against_supplies() {
    let ballot = [("decisions.operational.route.board.vote.quorum", "{ participation = '100%' }")];
    let meeting = [
        (
            "bodies.board.meets",
            "{ every = '7 days', attendance = '100%', quorum = '100%', slots = 99 }",
        ),
        ("decisions.operational.route.board.vote.period", "none"),
    ];
    for rules in [&ballot[..], &meeting] {
        let n_passed = |plan| {
            let spoiler = [
                WORK,
                ("adversary.insiders", "{ group = 'board', seats = 1 }"),
                ("adversary.plan", plan),
            ];
            live(&[rules, &spoiler].concat()).count(PASSED)
        };
        assert!(n_passed("[{ obstruct = {} }]") > 20, "{rules:?}");
        assert_eq!(n_passed("[{ obstruct.boycotts = true }]"), 0, "{rules:?}");
    }
}

#[test]
fn dues_raise_the_price_of_an_insider_as_a_pledge_does() {
    let spent = |payment: (&str, &str)| {
        let board = [
            ("adversary.insiders", "{ group = 'board', seats = 1 }"),
            ("adversary.plan", "[{ obstruct = {} }]"),
        ];
        live(&[&board[..], &[("prices.insider", "{ sum = 10 }"), payment]].concat()).spent
    };
    assert_eq!(spent(("people.board.dues", "{ amount = 500, every = '20 days' }")), 1_510);
    assert_eq!(spent(("people.board.pledge", "1_500")), 1_510);
}

#[test]
fn members_who_pay_dues_are_funders_who_can_leave_and_be_missed() {
    let edits = [
        WORK,
        ("adversary", "none"),
        ("people.donor.pledge", "0"),
        ("people.donor.dues", "{ amount = 1_000, every = '10 days' }"),
    ];
    let place = Place::new();
    let means = |threshold: &str| {
        let leaves = [("people.donor.exit_threshold", threshold)];
        place.write("s.toml", edited(PLAIN, &[&edits[..], &leaves].concat()).resolved);
        let report = place.json(&["run", "s.toml", "--replicates", "2", "--force"]);
        ["funders_left_share", "funder_shortfall"].map(|id| report["metrics"][id]["mean"].as_f64())
    };
    let [left, shortfall] = means("-1000");
    assert!(left == Some(0.0) && shortfall > Some(0.5), "{left:?} {shortfall:?}");
    assert_eq!(means("1000")[0], Some(1.0));
}

#[test]
fn a_route_that_loses_its_only_stage_accepts_every_proposal() {
    let dropped = (
        "changes.trust",
        "{ at = '25 days', set = { 'decisions.operational.route.board' = 'none' } }",
    );
    assert_eq!([live(&[]).taken, live(&[dropped]).taken], [0, 3_000]);
}
