//! Elections, term limits, bars and recall, tested through the engine on variants of one
//! association.

use crate::engine::accountability::{Edit, Run, runs, values};
use crate::support::{edited, owned, try_edited};
use folkmoot_base::rules::Flaw;
use folkmoot_base::units::{BodyId, PartyId};
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::drafting;
use std::collections::BTreeSet;

/// Twenty members elect five of six volunteers every 100 days. Nobody resigns.
const ASSOCIATION: &str = r#"
schema = 1
question = "Who holds the seats?"
horizon = "450 days"
[people]
members = { archetype = "community_representative", count = 20, seats = ["members"], pledge = 30_000, exit_threshold = -99 }
volunteers = { archetype = "community_representative", count = 6, seats = ["board"], exit_threshold = -99 }
[bodies.members]
kind = "stakeholder_group"
[bodies.board]
kind = "council"
meets = { every = "10 days" }
elected = { by = "members", seats = 5, term = "100 days", ballot = "block" }
[proposals.purchases]
body = "board"
kind = "operational"
pays = "at_once"
arrivals = "1 per month"
size = 1_000
[decisions.operational]
brought_by = ["board"]
route = [{ vote = { body = "board" } }]
"#;

const BOARD: BodyId = BodyId(1);
const BY_ELECTION: Edit = ("bodies.board.elected.by_election", "'10 days'");
const TWO_TERMS: Edit = ("bodies.board.elected.terms", "2");
const AT_MEETING: Edit = ("bodies.board.elected.at", "'meeting'");
const ONE_WEEK: Edit = ("horizon", "'7 days'");
/// Ten more electors and six more candidates, far from the others.
const MINORITY: [Edit; 2] = [
    (
        "people.minority",
        "{ archetype = 'domain_expert', count = 10, seats = ['members'], ideal = [9], exit_threshold = -999 }",
    ),
    (
        "people.rivals",
        "{ archetype = 'domain_expert', count = 6, seats = ['board'], ideal = [9], exit_threshold = -999 }",
    ),
];
/// Three directors who all steal, and three honest challengers from the second day on.
const THIEVES: [Edit; 5] = [
    ("people.volunteers.count", "3"),
    ("bodies.board.elected.seats", "3"),
    (
        "people.challengers",
        "{ archetype = 'community_representative', count = 3, later = true, seats = ['board'] }",
    ),
    ("changes.stand", "{ at = '1 day', does = [{ joins = { group = 'challengers' } }] }"),
    (
        "adversary",
        "{ insiders = { group = 'volunteers', seats = 3 }, discovery = '30 days', \
         plan = [{ self_deal = { sum = 12_000, diverted = '100%', every = '10 days' } }] }",
    ),
];

fn association(common: &[Edit], variant: &[Edit]) -> Scenario {
    edited(ASSOCIATION, &[common, variant].concat())
}

fn winners(run: &Run) -> Vec<(u32, PartyId)> {
    run.find(|event| if let Event::Elected(party, _) = event { Some(party) } else { None })
}

fn winners_in(run: &Run, days: std::ops::Range<u32>) -> BTreeSet<PartyId> {
    winners(run).into_iter().filter(|(day, _)| days.contains(day)).map(|(_, party)| party).collect()
}

fn election_days(run: &Run) -> Vec<u32> {
    run.days(|event| matches!(event, Event::ElectionHeld(BOARD, ..)))
}

/// Returns the numbers of seats that the rivals win in the first election of ten runs.
fn seats_of_rivals(variant: &[Edit]) -> BTreeSet<usize> {
    let scenario = association(
        &[MINORITY[0], MINORITY[1], ONE_WEEK, ("bodies.board.elected.seats", "6")],
        variant,
    );
    runs(&scenario, 10)
        .map(|run| winners(&run).iter().filter(|(_, party)| run.group(*party) == "rivals").count())
        .collect()
}

fn warnings(edits: &[Edit], flaw: Flaw) -> Vec<String> {
    let edits = owned(edits);
    let review =
        drafting::review_text("test".as_ref(), ASSOCIATION, &edits).expect("a valid scenario");
    review
        .1
        .iter()
        .filter(|warning| warning.flaw == Some(flaw))
        .map(|warning| warning.message.clone())
        .collect()
}

#[test]
fn every_seat_is_filled_although_a_candidate_has_no_vote() {
    for (ballot, n_candidates) in ["'single'", "'ranked'", "'stv'"]
        .into_iter()
        .flat_map(|ballot| [(ballot, "5"), (ballot, "6")])
    {
        let edits =
            [("bodies.board.elected.ballot", ballot), ("people.volunteers.count", n_candidates)];
        let scenario = association(&[ONE_WEEK, ("people.members.count", "2")], &edits);
        assert!(runs(&scenario, 5).all(|run| winners_in(&run, 0..1).len() == 5), "{edits:?}");
    }
}

#[test]
fn a_candidate_among_many_electors_votes_for_itself() {
    let edits = [
        ("people.members.turnout", "0"),
        ("people.keen", "{ archetype = 'domain_expert', count = 1, seats = ['members', 'board'] }"),
        ("bodies.board.elected.seats", "1"),
    ];
    assert!(
        runs(&association(&[ONE_WEEK], &edits), 10)
            .all(|run| run.group(winners(&run)[0].1) == "keen")
    );
}

#[test]
fn a_term_limit_holds_in_by_elections_and_co_options_until_the_break_is_over() {
    let co_option = ("bodies.board.elected.co_opted_by", "'board'");
    let wait = ("bodies.board.elected.returns_after", "'35 days'");
    for (variant, back_on) in [(&[][..], 300), (&[co_option], 300), (&[wait], 240)] {
        for run in runs(&association(&[TWO_TERMS, BY_ELECTION], variant), 3) {
            let barred = &winners_in(&run, 0..1) & &winners_in(&run, 100..101);
            let back =
                winners(&run).into_iter().find(|(day, party)| *day > 100 && barred.contains(party));
            assert_eq!(back.map(|(day, _)| day), Some(back_on), "{variant:?}");
        }
    }
}

#[test]
fn with_staggered_terms_a_member_at_the_limit_sits_out_a_whole_term() {
    let scenario = association(
        &[BY_ELECTION],
        &[("bodies.board.elected.terms", "1"), ("bodies.board.elected.staggered", "5")],
    );
    let run = Run::of(&scenario, 0);
    let shortest_term = winners(&run)[4].1;
    assert_eq!(
        winners(&run).into_iter().find(|(day, party)| *day > 0 && *party == shortest_term),
        Some((120, shortest_term))
    );
}

#[test]
fn a_seat_lost_by_absence_is_not_won_back_in_the_same_term() {
    let absent =
        [("bodies.board.meets.attendance", "0"), ("bodies.board.meets.seat_lost_after", "2")];
    let scenario = association(&[BY_ELECTION], &absent);
    let run = Run::of(&scenario, 0);
    assert_eq!(
        winners(&run).iter().map(|(day, _)| *day).take(7).collect::<Vec<_>>(),
        [0, 0, 0, 0, 0, 30, 100]
    );
}

#[test]
fn check_names_the_first_election_with_too_few_candidates() {
    let found = warnings(&[TWO_TERMS], Flaw::UnfilledSeats);
    assert!(
        found[0].ends_with(
            "one eligible candidate for five seats of `board` at the election on day 200"
        ),
        "{found:?}"
    );
    let n_found = |count| {
        warnings(&[TWO_TERMS, ("people.volunteers.count", count)], Flaw::UnfilledSeats).len()
    };
    assert_eq!([n_found("9"), n_found("10")], [1, 0]);
    assert!(
        warnings(&[("bodies.board.elected.per_group_at_most", "2")], Flaw::UnfilledSeats)[0]
            .contains("only 2 of the 5")
    );
}

#[test]
fn thieves_are_recalled_at_the_first_poll_after_a_discovery_and_their_successors_are_not() {
    let recall = [
        ("bodies.board.elected.recall", "{ share = '> 50%' }"),
        ("bodies.board.elected.term", "'3 years'"),
    ];
    let variant = [
        recall[0],
        recall[1],
        BY_ELECTION,
        ("people.members.exit_threshold", "-0.1"),
        ("exit.lock_up", "'9 years'"),
    ];
    let scenario =
        association(&THIEVES, &[&[("exit", "{ takes = 'nothing' }")], &variant[..]].concat());
    for run in runs(&scenario, 5) {
        let poll = (run.discoveries()[0].0 / 30 + 1) * 30;
        assert_eq!(run.days(|event| matches!(event, Event::Recalled(_))), [poll]);
    }
    let alone = association(&[THIEVES[0], THIEVES[1], THIEVES[4]], &[recall[0], BY_ELECTION]);
    let run = Run::of(&alone, 0);
    let recalled = run.days(|event| matches!(event, Event::Recalled(_)))[0];
    assert_eq!(
        winners(&run).iter().map(|(day, _)| *day).find(|day| *day >= recalled),
        Some(recalled + 100)
    );
}

#[test]
fn a_group_that_stays_away_wins_no_seats() {
    assert_eq!(seats_of_rivals(&[]), [0].into());
    assert_eq!(seats_of_rivals(&[("people.members.turnout", "'1%'")]), [6].into());
    let meeting = ("bodies.members.meets", "{ every = '50 days', attendance = '1%' }");
    let keen = ("people.minority.turnout", "1");
    assert_eq!(
        [seats_of_rivals(&[meeting, keen]), seats_of_rivals(&[meeting, keen, AT_MEETING])],
        [[0].into(), [6].into()]
    );
}

#[test]
fn those_present_at_the_nearest_meeting_elect() {
    let scenario = association(
        &[AT_MEETING],
        &[("bodies.members.meets", "{ every = '45 days', attendance = '50%' }")],
    );
    let run = Run::of(&scenario, 0);
    assert_eq!(election_days(&run), [0, 89, 179, 269, 359, 449]);
    let voters =
        run.find(
            |event| {
                if let Event::ElectionHeld(.., n_voters) = event { Some(n_voters) } else { None }
            },
        );
    let present = run.find(|event| {
        if let Event::Met(BodyId(0), n_present, _) = event { Some(n_present) } else { None }
    });
    assert!(
        voters[1..].iter().all(|election| present.contains(election) && election.1 < 20),
        "{voters:?} {present:?}"
    );
}

#[test]
fn a_missed_quorum_postpones_the_election_and_those_in_office_stay() {
    let meets =
        ("bodies.members.meets", "{ every = '100 days', attendance = '50%', quorum = '100%' }");
    let postponed = |run: &Run| {
        run.find(|event| if let Event::ElectionPostponed(.., to) = event { Some(to) } else { None })
    };
    let scenario = association(&[AT_MEETING, meets], &[]);
    let run = Run::of(&scenario, 0);
    assert_eq!(
        (election_days(&run), postponed(&run)),
        (vec![0], vec![(99, 199), (199, 299), (299, 399), (399, 499)])
    );
    assert_eq!(run.world().seats().members(BOARD).collect::<BTreeSet<_>>(), winners_in(&run, 0..1));
    let scenario = association(
        &[AT_MEETING, meets],
        &[("bodies.members.meets.reconvene", "{ after = '15 days', quorum = 0 }")],
    );
    assert_eq!(election_days(&Run::of(&scenario, 0)), [0, 114, 214, 314, 414]);
}

#[test]
fn the_single_transferable_vote_gives_a_third_of_the_electors_a_third_of_the_seats() {
    let seats = |ballot| seats_of_rivals(&[("bodies.board.elected.ballot", ballot)]);
    assert_eq!([seats("'ranked'"), seats("'stv'")], [[0].into(), [2].into()]);
}

#[test]
fn no_group_holds_more_seats_than_its_cap() {
    for ballot in ["'single'", "'block'", "'ranked'", "'stv'"] {
        let capped = [
            ("bodies.board.elected.ballot", ballot),
            ("bodies.board.elected.per_group_at_most", "3"),
        ];
        assert_eq!(seats_of_rivals(&capped), [3].into(), "{ballot}");
    }
    let leave = ("changes.loss", "{ at = '20 days', does = [{ leaves = { group = 'rivals' } }] }");
    let common = [
        MINORITY[0],
        MINORITY[1],
        BY_ELECTION,
        leave,
        ("bodies.board.elected.per_group_at_most", "3"),
    ];
    for variant in [&[][..], &[("bodies.board.elected.co_opted_by", "'board'")]] {
        let scenario = association(&common, variant);
        let run = Run::of(&scenario, 0);
        assert_eq!([0..1, 1..100, 100..101].map(|days| winners_in(&run, days).len()), [5, 0, 3]);
    }
}

#[test]
fn a_cap_and_transferable_votes_give_a_minority_indirect_power() {
    let camps = [
        (
            "people.members",
            "{ archetype = 'domain_expert', count = 1, seats = ['members'], pledge = 100_000, tokens = 1 }",
        ),
        ("people.volunteers.seats", "['members', 'board']"),
        ("people.volunteers.tokens", "10"),
        (
            "people.minority",
            "{ archetype = 'domain_expert', count = 3, seats = ['members', 'board'], tokens = 1 }",
        ),
        (
            "people.whale",
            "{ archetype = 'domain_expert', count = 1, seats = ['members', 'board'], tokens = 100 }",
        ),
        ("bodies.board.elected.weight", "'tokens'"),
        ("decisions.operational.route", "[{ council = { body = 'board', approvals = 4 } }]"),
        ("horizon", "'90 days'"),
    ];
    let power =
        |variant: &[Edit]| values(&association(&camps, variant), "indirect_power_whale", 1)[0];
    let block = power(&[]);
    let stv = power(&[("bodies.board.elected.ballot", "'stv'")]);
    let capped = power(&[("bodies.board.elected.per_group_at_most", "2")]);
    assert!(
        block > 0.999 && (0.1..0.9).contains(&stv) && (0.1..0.9).contains(&capped),
        "{block} {stv} {capped}"
    );
}

#[test]
fn a_by_election_waits_until_the_board_is_below_its_share() {
    let common = [
        BY_ELECTION,
        ("people.volunteers.count", "5"),
        (
            "people.spares",
            "{ archetype = 'domain_expert', count = 3, later = true, seats = ['board'], exit_threshold = -99 }",
        ),
        (
            "changes.two",
            "{ at = '20 days', does = [{ leaves = { group = 'volunteers', count = 2 } }, { joins = { group = 'spares' } }] }",
        ),
        (
            "changes.third",
            "{ at = '50 days', does = [{ leaves = { group = 'volunteers', count = 1 } }] }",
        ),
        ("horizon", "'99 days'"),
    ];
    let days = |variant: &[Edit]| {
        winners(&Run::of(&association(&common, variant), 0))[5..]
            .iter()
            .map(|it| it.0)
            .collect::<Vec<_>>()
    };
    assert_eq!(days(&[]), [30, 30, 60]);
    assert_eq!(days(&[("bodies.board.elected.by_election_below", "'1/2'")]), [60, 60, 60]);
    assert_eq!(days(&[("bodies.board.elected.by_election_below", "'2/5'")]), [0; 0]);
}

#[test]
fn a_change_can_call_an_election() {
    let scenario = association(
        &[("changes.dissolve", "{ at = '130 days', does = [{ election = 'board' }] }")],
        &[],
    );
    assert_eq!(election_days(&Run::of(&scenario, 0)), [0, 100, 130, 230, 330, 430]);
}

/// Two offices of one seat each, which exclude each other.
const OFFICES: [Edit; 4] = [
    ("bodies.board.elected.seats", "1"),
    (
        "bodies.treasurer",
        "{ kind = 'council', elected = { by = 'members', seats = 1, term = '100 days' } }",
    ),
    ("bodies.treasurer.incompatible.with", "['board']"),
    ("people.volunteers.seats", "['board', 'treasurer']"),
];

#[test]
fn terms_in_several_offices_count_together() {
    let each = [
        ("bodies.board.elected.terms", "1"),
        ("bodies.treasurer.elected.terms", "1"),
        ("people.volunteers.count", "2"),
    ];
    let together = [
        ("bodies.officers", "{ kind = 'council', among = ['board', 'treasurer'], terms = 3 }"),
        ("people.volunteers.seats", "['board', 'treasurer', 'officers']"),
    ];
    let n_winners = |variant: &[Edit]| {
        let scenario = association(&[&OFFICES[..], &each].concat(), variant);
        let run = Run::of(&scenario, 0);
        [0, 100, 200, 300, 400].map(|day| winners_in(&run, day..day + 1).len())
    };
    assert_eq!([n_winners(&[]), n_winners(&together)], [[2; 5], [2, 2, 2, 0, 2]]);
}

#[test]
fn a_former_holder_cools_off_before_taking_an_incompatible_seat() {
    let swap = [
        ("people.volunteers.count", "2"),
        ("bodies.board.elected.terms", "1"),
        ("bodies.treasurer.elected.terms", "1"),
        BY_ELECTION,
    ];
    let next_on_board = |variant: &[Edit]| {
        election_days_with_winner(&association(&[&OFFICES[..], &swap].concat(), variant))[1]
    };
    let cooling = |time| next_on_board(&[("bodies.treasurer.incompatible.for", time)]);
    assert_eq!([next_on_board(&[]), cooling("'30 days'"), cooling("'31 days'")], [100, 130, 140]);
}

fn election_days_with_winner(scenario: &Scenario) -> Vec<u32> {
    Run::of(scenario, 0).days(|event| matches!(event, Event::Elected(_, BOARD)))
}

#[test]
fn a_removal_bars_for_its_time() {
    let common = [
        ("people.volunteers.count", "5"),
        ("bodies.board.removal", "{ body = 'members', kind = 'discipline', bars_for = '25 days' }"),
        ("bodies.board.complaints", "{ rate = '2 per year' }"),
        ("decisions.discipline", "{ route = [{ timelock = { delay = '1 day' } }] }"),
        ("bodies.board.elected.by_election", "'1 day'"),
    ];
    let scenario = association(&common, &[]);
    let run = Run::of(&scenario, 0);
    let (day, party) =
        run.find(|event| if let Event::Removed(party, _) = event { Some(party) } else { None })[0];
    assert_eq!(
        winners(&run).into_iter().find(|it| it.0 > day && it.1 == party),
        Some((day + 26, party))
    );
    let unelected = association(
        &common[..4],
        &[
            ("bodies.board", "{ kind = 'council' }"),
            common[1],
            common[2],
            ("bodies.board.meets.every", "'10 days'"),
        ],
    );
    let run = Run::of(&unelected, 0);
    let n_out = run.days(|event| matches!(event, Event::Removed(..))).len()
        - run.days(|event| matches!(event, Event::BarEnded(..))).len();
    assert!(n_out < 3 && run.world().seats().members(BOARD).count() == 5 - n_out);
}

#[test]
fn keys_that_need_another_are_refused_without_it() {
    let cases = [
        (AT_MEETING, "electors who hold meetings"),
        (
            (
                "bodies.board.elected",
                "{ by = 'members', seats = 3, term = '1 year', by_election_below = '1/2', by_election = 'none' }",
            ),
            "`by_election` beside",
        ),
        (("bodies.board.elected.returns_after", "'1 year'"), "`terms` beside"),
        (("bodies.board.elected.per_group_at_most", "0"), "at least 1 seat"),
        (("bodies.board.terms", "2"), "elected.terms = 2"),
        (("bodies.members.terms", "2"), "an elected body in `among`"),
        (("changes.x", "{ does = [{ election = 'members' }] }"), "expected an elected body"),
        (
            (
                "sanctions.dismiss.proposed",
                "{ body = 'board', kind = 'operational', bars_for = '1 year' }",
            ),
            "bars_for",
        ),
    ];
    for (edit, expected) in cases {
        let problems = try_edited(ASSOCIATION, &[edit]).err().unwrap_or_default();
        assert!(problems.contains(expected), "{edit:?}: {problems}");
    }
}
