//! What bylaws mean if their scenario states no attendance, payment, ballot or day of signing.

use super::{Edit, assert_near, mean, warnings};
use crate::engine::random;
use crate::support::{edited, parse};
use folkmoot_engine::scenario::{Pays, Scenario};

const BYLAWS: &str = r#"
schema   = 1
question = "What do the bylaws mean?"
horizon  = "2 years"

treasury.balance = 400_000
people.members   = { archetype = "community_member", count = 40, seats = ["members"] }
people.board     = { archetype = "community_representative", count = 9, seats = ["board"] }
bodies.members   = { kind = "stakeholder_group" }
bodies.board     = { kind = "council", meets = { every = "1 month", quorum = "50%" } }
proposals.grants = { body = "board", kind = "grant", arrivals = "2 per month", size = 3_000 }

decisions.grant.route = [{ vote = { body = "board" } }]
"#;

#[test]
fn a_quorum_of_all_nine_is_missed_as_often_as_somebody_is_away() {
    let scenario = edited(BYLAWS, &[("bodies.board.meets.quorum", "100%")]);
    let all_come = (0..9).fold(1.0, |chance, _| chance * 0.8);
    assert_near(mean(&scenario, "missed_quorum_share", 40), 1.0 - all_come, 0.04);
}

#[test]
fn the_default_attendance_follows_the_seats_of_a_body() {
    let mut n_checked = 0;
    for number in 0..60 {
        let stated = parse(&random::static_scenario(number));
        for (at, body) in stated.bodies.iter().enumerate() {
            let is_cell = stated.cells.iter().any(|cell| cell.name == body.name);
            if body.meets.is_none() || is_cell {
                continue;
            }

            let path = format!("bodies.{}.meets.attendance", body.name);
            let scenario = edited(&stated.resolved, &[(&path, "none")]);
            let meets = scenario.bodies[at].meets.as_ref().expect("it still meets");
            let expected = match body.seats(&stated.groups) {
                1 => 1.0,
                n_seats => 0.3 + 0.5 * 12.0 / f64::from(n_seats.max(12)),
            };
            assert_near(meets.attendance.value(), expected, 0.0051);
            n_checked += 1;
        }
    }
    assert!(n_checked >= 20, "{n_checked}");
}

#[test]
fn a_stated_cost_is_paid_if_there_is_money_and_no_other_use_for_it() {
    let pays = |edits: &[Edit]| edited(BYLAWS, edits).sources[0].pays;
    let no_money = ("treasury", "none");
    let dues = ("people.members.dues", "{ amount = 10, every = '1 month' }");
    let cases: [(&[Edit], Pays); 7] = [
        (&[], Pays::AtOnce),
        (&[no_money, dues], Pays::AtOnce),
        (&[no_money, ("people.members.pledge", "100")], Pays::AtOnce),
        (&[no_money], Pays::Nothing),
        (&[("proposals.grants.size", "0")], Pays::Nothing),
        (&[("proposals.grants.pays", "nothing")], Pays::Nothing),
        (&[("decisions.grant.moves_money", "false")], Pays::Nothing),
    ];
    for (edits, expected) in cases {
        assert_eq!(pays(edits), expected, "{edits:?}");
    }
}

#[test]
fn signatures_wait_for_a_meeting_only_if_that_is_stated() {
    let waits = |route: &str| {
        edited(BYLAWS, &[("decisions.grant.route", route)]).kinds[0].route[0].at_meeting
    };
    assert!(!waits("[{ council = { body = 'board', approvals = 2 } }]"));
    assert!(waits("[{ council = { body = 'board', approvals = 2 }, at = 'meeting' }]"));
}

#[test]
fn an_election_is_by_block_vote_without_a_warning() {
    let election = "{ by = 'members', seats = 5, term = '1 year' }";
    let unstated = [("bodies.board.elected", election)];
    let stated = [unstated[0], ("bodies.board.elected.ballot", "block")];

    let [one, other]: [Scenario; 2] = [&unstated[..], &stated].map(|edits| edited(BYLAWS, edits));
    assert_eq!(one.resolved, other.resolved);
    assert_eq!(warnings(BYLAWS, &unstated), warnings(BYLAWS, &stated));
}
