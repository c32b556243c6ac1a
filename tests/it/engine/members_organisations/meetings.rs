//! Quorums, proxies, stages at one meeting, and special meetings.

use super::{events, mean, warnings};
use crate::support::{edited, try_edited};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::metrics::{StageLedger, StageTotals};

/// Ten large and ten small owners come, and thirty small ones stay at home.
const OWNERS: &str = r#"
schema = 1
question = "Can the owners decide?"
horizon = "3 years"
people.large = { archetype = "community_member", count = 10, tokens = 60, seats = ["owners"], turnout = "100%" }
people.small = { archetype = "community_member", count = 10, tokens = 10, seats = ["owners"], turnout = "100%" }
people.away = { archetype = "community_member", count = 30, tokens = 10, seats = ["owners"], turnout = "0%" }
bodies.owners = { kind = "stakeholder_group", meets = { months = ["May"], quorum = "> 50%" } }
proposals.works = { body = "owners", kind = "ordinary", months = ["March"], size = 100, merit = 3 }
decisions.ordinary.route = [{ name = "shares", vote = { body = "owners", weight = "tokens" } }]
"#;

const QUORUM: &str = "bodies.owners.meets.quorum";
const PROXIES: [(&str, &str); 2] = [
    ("people.away.trusts", "[{ to = 'small' }]"),
    ("decisions.ordinary.route.shares.vote.delegation", "{ hops = 1 }"),
];
const COUNT_PROXIES: (&str, &str) = ("bodies.owners.meets.proxies", "'count'");
const NO_QUORUM: (&str, &str) = (QUORUM, "'0%'");
const HEADS: (&str, &str) =
    ("decisions.ordinary.route.+", "{ name = 'heads', vote = { body = 'owners' } }");
const SAME_MEETING: (&str, &str) = ("decisions.ordinary.route.heads.same_meeting", "true");

/// Returns whether each meeting had its quorum.
fn quorate(edits: &[(&str, &str)]) -> Vec<bool> {
    let of_meeting = |(_, event)| match event {
        Event::Met(_, _, is_quorate) => Some(is_quorate),
        _ => None,
    };
    events(&edited(OWNERS, edits)).into_iter().filter_map(of_meeting).collect()
}

/// Returns the days on which the stages of the first proposal ended.
fn days_of_counts(edits: &[(&str, &str)]) -> Vec<u32> {
    let is_count =
        |event: &Event| matches!(event, Event::StageEnded(proposal, ..) if proposal.idx() == 0);
    let events = events(&edited(OWNERS, edits));
    events.iter().filter(|(_, event)| is_count(event)).map(|(day, _)| *day).collect()
}

#[test]
fn every_form_of_quorum_is_met_exactly_at_its_bound() {
    for (quorum, is_met) in [
        ("'40%'", true),
        ("'> 40%'", false),
        ("{ members = 20 }", true),
        ("{ members = 21 }", false),
        ("{ share = '90%', at_most = 20 }", true),
        ("{ share = '90%', at_most = 21 }", false),
        ("{ share = '10%', at_least = 20 }", true),
        ("{ share = '10%', at_least = 21 }", false),
        ("{ share = '70%', weight = 'tokens' }", true),
        ("{ share = '> 70%', weight = 'tokens' }", false),
    ] {
        assert_eq!(quorate(&[(QUORUM, quorum)]), [is_met; 3], "{quorum}");
    }
}

#[test]
fn a_club_that_shrinks_below_a_fixed_quorum_cannot_decide() {
    let split = ("changes.split", "{ at = '1 year', does = [{ leaves = { group = 'large' } }] }");
    assert_eq!(quorate(&[split, (QUORUM, "{ members = 12 }")]), [true, false, false]);
    assert_eq!(quorate(&[split, (QUORUM, "'12/50'")]), [true; 3]);
}

#[test]
fn proxies_make_a_quorum_only_where_they_count() {
    assert_eq!(quorate(&[PROXIES[0], PROXIES[1], COUNT_PROXIES]), [true; 3]);
    assert_eq!(quorate(&PROXIES), [false; 3]);
    assert_eq!(quorate(&[PROXIES[0], COUNT_PROXIES]), [false; 3]);
}

#[test]
fn a_proxy_whose_holder_stays_away_does_not_count() {
    let absent_holders = ("people.away.trusts", "[{ to = 'away' }]");
    assert_eq!(quorate(&[absent_holders, PROXIES[1], COUNT_PROXIES]), [false; 3]);
}

#[test]
fn a_file_with_proxies_is_asked_whether_they_count() {
    let do_not_count = (COUNT_PROXIES.0, "'do_not_count'");
    assert!(warnings(OWNERS, &PROXIES).contains("proxies do not count"));
    assert!(!warnings(OWNERS, &[PROXIES[0], PROXIES[1], do_not_count]).contains("prox"));
}

#[test]
fn a_reconvened_meeting_has_a_quorum_of_the_same_forms() {
    for (quorum, is_met) in [("{ members = 20 }", true), ("{ members = 21 }", false)] {
        let reconvene = format!("{{ after = '10 days', quorum = {quorum} }}");
        assert_eq!(quorate(&[("bodies.owners.meets.reconvene", &reconvene)])[..2], [false, is_met]);
    }
}

#[test]
fn an_election_at_a_meeting_counts_proxies_too() {
    let board = "{ kind = 'council', elected = { by = 'owners', seats = 3, term = '1 year', at = 'meeting' } }";
    let edits = [
        ("bodies.board", board),
        ("people.small.seats", "['owners', 'board']"),
        PROXIES[0],
        PROXIES[1],
        COUNT_PROXIES,
    ];
    let is_postponed = |edits: &[(&str, &str)]| {
        let events = events(&edited(OWNERS, edits));
        events.iter().any(|(_, event)| matches!(event, Event::ElectionPostponed(..)))
    };

    assert!(!is_postponed(&edits));
    assert!(is_postponed(&edits[..4]));
}

#[test]
fn a_double_majority_takes_one_meeting() {
    assert_eq!(days_of_counts(&[NO_QUORUM, HEADS, SAME_MEETING]), [134, 134]);
    assert_eq!(days_of_counts(&[NO_QUORUM, HEADS]), [134, 499]);
}

#[test]
fn a_second_count_needs_no_notice_and_no_slot_but_its_own_quorum() {
    let meets = ("bodies.owners.meets", "{ months = ['May'], notice = '21 days', slots = 1 }");
    let quorum = ("decisions.ordinary.route.heads.meeting_quorum", "{ members = 21 }");
    assert_eq!(days_of_counts(&[meets, HEADS, SAME_MEETING]), [134, 134]);
    assert_eq!(days_of_counts(&[meets, HEADS, SAME_MEETING, quorum]), [134]);
}

#[test]
fn a_class_of_members_can_vote_on_the_same_day() {
    let class = [
        NO_QUORUM,
        ("bodies.class", "{ kind = 'stakeholder_group', meets = { months = ['May'] } }"),
        ("people.small.seats", "['owners', 'class']"),
        (
            "decisions.ordinary.route.+",
            "{ name = 'heads', vote = { body = 'class' }, same_meeting = true }",
        ),
        ("bodies.class.meets.day", "16"),
    ];
    assert_eq!(days_of_counts(&class[..4]), [134, 134]);
    assert_eq!(days_of_counts(&class), [134, 135]);
}

#[test]
fn two_votes_of_one_body_are_asked_whether_they_share_a_meeting() {
    assert!(warnings(OWNERS, &[HEADS]).contains("waits for the next meeting"));
    assert!(!warnings(OWNERS, &[HEADS, (SAME_MEETING.0, "false")]).contains("next meeting"));
}

#[test]
fn a_quorum_that_contradicts_itself_is_refused() {
    for (quorum, message) in [
        ("20", "write `quorum = { members = 20 }`"),
        ("'20 members'", "write `quorum = { members = 20 }`"),
        ("{ members = 0 }", "at least 1 member"),
        ("{ members = 5, share = '10%' }", "`members` alone"),
        ("{ at_least = 5 }", "found neither"),
        ("{ share = '10%', at_least = 6, at_most = 5 }", "found 6 and 5"),
        ("{ share = '10%', weight = 'contribution' }", "members with `pledge`"),
    ] {
        let refusal = try_edited(OWNERS, &[(QUORUM, quorum)]).unwrap_err();
        assert!(refusal.contains(message), "{refusal}");
    }
}

#[test]
fn special_meetings_are_as_rare_as_anybody_tries_to_call_one() {
    let with_share = |called: &str| {
        let special = format!("{{ called = '{called}' }}");
        let stream = "{ body = 'owners', kind = 'ordinary', arrivals = '6 per year', size = 100 }";
        edited(
            OWNERS,
            &[
                NO_QUORUM,
                ("horizon", "'30 years'"),
                ("proposals.works", stream),
                ("bodies.owners.meets.special", &special),
            ],
        )
    };
    let n_special = |called: &str| {
        let scenario = with_share(called);
        let mut sim = Simulation::new(&scenario, 0);
        let mut ledger = StageLedger::new(&scenario);
        while sim.step() {
            ledger.observe(sim.world());
        }
        StageTotals::of(&scenario, 1, &ledger.values(sim.world()))[0].counts.meetings_special
    };

    assert_eq!(n_special("0%"), 0);
    assert!((20..55).contains(&n_special("20%")));
    assert!((150..210).contains(&n_special("100%")));

    let wait = |called| mean(&with_share(called), "wait_by_money_days", 1);
    assert!(wait("0%") > 100.0 + wait("100%"));
}
