//! An elected seat has the duty of its office, a vacant one is filled, and a recall counts votes.

use super::{Edit, assert_near, mean};
use crate::engine::accountability::runs;
use crate::engine::random::Choices;
use crate::support::edited;
use folkmoot_engine::event::Event;

const CLUB: &str = r#"
schema   = 1
question = "Do the directors answer?"
horizon  = "2 years"

treasury.balance = 400_000
people.members   = { archetype = "community_member", count = 60, seats = ["members", "board"] }
bodies.members   = { kind = "stakeholder_group" }
bodies.board     = { kind = "council", elected = { by = "members", seats = 7, term = "2 years" } }
cells.team       = { members = 5, work = { arrivals = "2 per month", size = 4_000 } }

decisions.operational.route = [{ vote = { body = "board", period = "7 days", quorum.participation = "50%" } }]
"#;

const ROUTE: &str = "decisions.operational.route";

const STEPS: [&str; 6] = [
    "[{ vote = { body = 'board', period = '7 days' } }]",
    "[{ vote = { body = 'board', period = '2 days' } }]",
    "[{ optimistic = { body = 'board', window = '7 days', objections.seats = 2 } }]",
    "[{ consent.body = 'board' }]",
    "[{ council = { body = 'board', approvals = 2 } }]",
    "[{ vote.body = 'board', at = 'meeting' }]",
];

#[test]
fn directors_answer_by_email_whatever_the_turnout_of_the_members() {
    for edits in [&[][..], &[("people.members.turnout", "15%")]] {
        assert!(mean(&edited(CLUB, edits), "lapsed_share", 8) < 0.1, "{edits:?}");
    }
}

#[test]
fn directors_answer_in_a_committee_that_also_has_an_appointed_member() {
    let edits = [
        ("people.chief", "{ archetype = 'core_team_member', count = 1, seats = ['chief', 'all'] }"),
        ("people.members.seats", "['members', 'board', 'all']"),
        ("bodies.chief", "{ kind = 'council' }"),
        ("bodies.all", "{ kind = 'council', among = ['board', 'chief'] }"),
        ("decisions.operational.route.0.vote.body", "all"),
    ];
    assert!(mean(&edited(CLUB, &edits), "lapsed_share", 8) < 0.1);
}

#[test]
fn the_meeting_that_vacates_an_office_fills_it() {
    let office = "{ kind = 'council', among = ['board'], \
                  elected = { by = 'members', seats = 1, term = '2 years', at = 'meeting' } }";
    let edits = [
        ("horizon", "4 years"),
        ("people.members.seats", "['members', 'board', 'treasurer']"),
        ("bodies.members.meets", "{ every = '1 year' }"),
        ("bodies.board.elected", "{ by = 'members', seats = 5, term = '1 year', at = 'meeting' }"),
        ("bodies.treasurer", office),
        (ROUTE, "[{ executive.body = 'treasurer' }]"),
    ];
    assert!(mean(&edited(CLUB, &edits), "lapsed_share", 8) < 0.01);
}

#[test]
fn directors_give_their_consent_within_the_time_to_sign() {
    let scenario = edited(CLUB, &[(ROUTE, STEPS[3])]);
    let time_to_sign = scenario.organisation.vigilance.signs_within.in_days();
    assert!(mean(&scenario, "delay_p90_days", 4) <= time_to_sign + 3.0);
}

#[test]
fn directors_who_read_nothing_else_take_part_with_the_diligence_of_their_seats() {
    for step in [STEPS[0], STEPS[2]] {
        let edits = [
            (ROUTE, step),
            ("people.members.attention", "0.00001"),
            ("bodies.board.elected.diligence", "60%"),
        ];
        assert_near(mean(&edited(CLUB, &edits), "participation", 8), 0.6, 0.04);
    }
}

#[test]
fn an_elected_body_takes_part_whatever_the_turnout_or_diligence_of_its_electors() {
    for number in 0..18 {
        let c = &mut Choices::of("elected seats", number);
        let n_members = c.between(20, 80).to_string();
        let n_seats = c.between(3, 9).to_string();
        let club = [
            (ROUTE, STEPS[number as usize % STEPS.len()]),
            ("people.members.archetype", c.pick(&["community_member", "hands_off_funder"])),
            ("people.members.count", &n_members),
            ("bodies.board.elected.seats", &n_seats),
            ("bodies.board.meets", "{ every = '1 month' }"),
        ];
        let is_written = !club[0].1.contains("meeting");
        let club = if is_written { &club[..4] } else { &club[..] };
        let turnout =
            |habit: Edit| mean(&edited(CLUB, &[club, &[habit]].concat()), "participation", 6);

        // Diligence changes nothing. A turnout changes who is elected, and so the random numbers.
        let usual = turnout(("people.members.diligence", "0"));
        assert_near(turnout(("people.members.diligence", "95%")), usual, 0.0);
        assert_near(turnout(("people.members.turnout", c.pick(&["15%", "40%"]))), usual, 0.06);
    }
}

#[test]
fn a_vacant_seat_is_filled_after_thirty_days_unless_the_file_says_otherwise() {
    let n_elected = |edits: &[Edit]| -> usize {
        let turnover = [("people.members.turnover", "1 per 3 years")];
        let scenario = edited(CLUB, &[&turnover, edits].concat());
        runs(&scenario, 4).map(|run| run.days(|it| matches!(it, Event::Elected(..))).len()).sum()
    };

    assert_eq!(n_elected(&[("bodies.board.elected.by_election", "none")]), 4 * 7);
    assert!(n_elected(&[]) > 4 * 7);
    assert_eq!(n_elected(&[]), n_elected(&[("bodies.board.elected.by_election", "30 days")]));
}

#[test]
fn a_recall_counts_the_votes_that_the_election_counts() {
    // The few holders are disappointed by anything, and the many members by nothing.
    let n_recalls = |weight: &str| -> usize {
        let holders = "{ archetype = 'community_member', count = 3, tokens = 1_000, \
                       seats = ['members'], exit_threshold = 0, omega = 1, leaves_over = 'theft' }";
        let scenario = edited(
            CLUB,
            &[
                ("people.holders", holders),
                ("people.members.tokens", "1"),
                ("people.members.exit_threshold", "-99"),
                ("bodies.board.elected.weight", weight),
                ("bodies.board.elected.recall", "{ share = '2/3' }"),
            ],
        );
        runs(&scenario, 4).map(|run| run.days(|it| matches!(it, Event::Recalled(_))).len()).sum()
    };

    assert_eq!(n_recalls("per_seat"), 0);
    assert!(n_recalls("tokens") > 0);
}
