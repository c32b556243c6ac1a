//! What the sides can stop and withdraw, in three shapes of organisation.

use super::{CLUB, Edits, FUND, OBJECTIONS, PARTNERSHIP, ROUTE, WINDOW, measure};
use crate::support::Place;
use folkmoot_analysis::power::SideFigures;
use folkmoot_analysis::power::SideRole::{self, Funders, Lead, Staff};

const BUDGETS: &str = include_str!("../../../../scenarios/partnership_budgets.toml");
const FUNDER_CONTROL: &str = include_str!("../../../../scenarios/funder_control.toml");

fn figures(text: &str, edits: Edits, role: SideRole) -> SideFigures {
    super::figures_of(role, text, edits, 3)
}

#[track_caller]
fn assert_falls(case: &str, shares: [Option<f64>; 2]) {
    assert!(shares[0].zip(shares[1]).is_some_and(|(a, b)| a > b + 0.15), "{case}: {shares:?}");
}

#[test]
#[ignore = "gate"]
fn less_time_and_more_objections_lower_what_the_funders_can_stop() {
    for (text, all) in [(PARTNERSHIP, "6"), (CLUB, "12"), (FUND, "3")] {
        let now = figures(text, &[], Funders).stop_share;
        for edit in [(WINDOW, "1 day"), (OBJECTIONS, all)] {
            assert_falls(
                &format!("{all} funders, {edit:?}"),
                [now, figures(text, &[edit], Funders).stop_share],
            );
        }
    }
}

#[test]
fn a_smaller_refund_and_a_longer_notice_lower_what_they_can_withdraw() {
    for text in [PARTNERSHIP, CLUB, FUND] {
        let now = figures(text, &[], Funders).leave_share;
        for edit in [("exit.penalty", "50%"), ("exit.notice.length", "300 days")] {
            assert_falls(edit.0, [now, figures(text, &[edit], Funders).leave_share]);
        }
    }
}

#[test]
fn a_high_quorum_lets_a_minority_stop_spending_by_staying_away() {
    let in_club =
        [("people.manager.seats", "['office', 'meeting']"), (ROUTE, "[{ vote.body = 'meeting' }]")];
    for (text, edits, body, role) in [
        (BUDGETS, &[][..], "stakeholders", Lead),
        (FUND, &[(ROUTE, "[{ vote.body = 'board' }]")], "board", Funders),
        (CLUB, &in_club, "meeting", Staff),
    ] {
        let path = format!("bodies.{body}.meets");
        let share = |quorum: &str| {
            let meets =
                format!("{{ every = '1 month', attendance = '100%', quorum = '{quorum}' }}");
            figures(text, &[edits, &[(&path, &meets)]].concat(), role).stop_share
        };
        assert_falls(body, ["100%", "25%"].map(share));
    }
}

#[test]
fn a_side_without_rights_gets_nothing() {
    let powerless = [
        (ROUTE, "[{ vote = { body = 'applicants', period = '7 days' } }]"),
        ("exit.lock_up", "2 years"),
    ];
    let donors = figures(FUND, &powerless, Funders);
    assert_eq!([donors.stop_share, donors.leave_share], [Some(0.0); 2]);
}

#[test]
fn an_officer_who_approves_her_own_requests_can_stop_them() {
    assert_eq!(figures(CLUB, &[], Staff).stop_share, Some(1.0));
}

#[test]
fn full_turnout_is_given_only_where_it_adds_five_points() {
    let at = |window| figures(FUND, &[(WINDOW, window)], Funders).stop_share_full_turnout;
    assert_eq!([at("1 day"), at("60 days")], [Some(1.0), None]);
}

#[test]
fn a_club_that_decides_for_itself_has_no_dispute_but_its_members_can_leave() {
    let rights =
        measure(CLUB, &[&[(ROUTE, "[{ vote = { body = 'meeting', period = '7 days' } }]")]], 1);
    assert!(!rights.has_dispute());
    assert!(rights.side(Funders).unwrap().by_rule_set[0].leave_share > Some(0.9));
}

/// The expected shares come from an independent script around `trace`.
#[test]
#[ignore = "slow"]
fn the_family_of_the_partnership_has_the_shares_that_its_traces_give() {
    for (text, expected) in [
        (PARTNERSHIP, &[0.99, 0.40, 0.97, 0.0, 0.68][..]),
        (FUNDER_CONTROL, &[1.0, 0.98, 0.75, 0.69]),
        (BUDGETS, &[0.98, 0.80, 0.80, 0.05, 0.56]),
    ] {
        let mut sides = measure(text, &[&[]], 20).sides;
        sides.retain(|it| it.side.role != folkmoot_analysis::power::SideRole::Objectors);
        let sides = sides.into_iter().flat_map(|it| it.by_rule_set);
        let found: Vec<f64> =
            sides.flat_map(|it| [it.stop_share, it.leave_share]).flatten().collect();

        assert_eq!(found.len(), expected.len());
        assert!(found.iter().zip(expected).all(|(a, b)| (a - b).abs() < 0.06), "{found:?}");
    }
}

#[test]
fn every_command_gives_the_same_figures_on_any_threads() {
    let place = Place::new();
    place.write("fund.toml", FUND);
    let figures = |line: &str| {
        let line = format!("{line} --replicates 3");
        let report = place.json(&line.split(' ').collect::<Vec<_>>());
        [0, 1].map(|side| report["rights"]["sides"][side]["by_rule_set"][0].clone())
    };

    let expected = figures("power fund.toml --threads 1");
    assert!(expected[1]["leave_share"].as_f64() > Some(0.5));
    for line in [
        "run fund.toml --plots none --threads 2",
        "run fund.toml --plots none --resume",
        "compare fund.toml --with less:exit.penalty=50%",
        "brief fund.toml --with less:exit.penalty=50% --quick",
    ] {
        assert_eq!(figures(line), expected, "{line}");
    }
}
