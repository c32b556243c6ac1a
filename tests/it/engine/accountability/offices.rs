//! Elections, terms, removal, the casting vote and recusal.

use super::*;
use folkmoot_engine::event::Ballot;
use std::collections::BTreeSet;

/// Twelve members elect three of the five trustees for 90 days.
const ELECTED: [Edit; 3] = [
    ("bodies.members", "{ kind = 'community' }"),
    (
        "people.members",
        "{ archetype = 'domain_expert', count = 12, seats = ['members'], exit_threshold = -99, context = 1 }",
    ),
    ("bodies.board.elected", "{ by = 'members', seats = 3, term = '90 days', ballot = 'block' }"),
];
/// A trustee steals, and is soon found out.
const THIEF_ON_BOARD: [Edit; 5] = [
    THIEF,
    UNCHECKED,
    NO_HONEST_WORK,
    ("adversary.insiders.group", "'trustees'"),
    ("adversary.discovery", "'5 days'"),
];
const DIRECTOR: Edit = (
    "people.director",
    "{ archetype = 'core_team_member', count = 1, seats = ['board'], exit_threshold = -99 }",
);

fn winners(run: &Run) -> Vec<(u32, PartyId)> {
    run.find(|event| if let Event::Elected(party, _) = event { Some(party) } else { None })
}

fn winners_on(run: &Run, day: u32) -> BTreeSet<PartyId> {
    winners(run).into_iter().filter(|(on, _)| *on == day).map(|(_, party)| party).collect()
}

fn ballots(run: &Run, on: ProposalId) -> Vec<(PartyId, Ballot)> {
    let ballot = |event| {
        if let Event::Voted(party, proposal, ballot) = event {
            (proposal == on).then_some((party, ballot))
        } else {
            None
        }
    };
    run.find(ballot).into_iter().map(|(_, ballot)| ballot).collect()
}

#[test]
fn every_candidate_wins_about_equally_often() {
    let themselves =
        [("people.trustees.seats", "['board', 'members']"), ("people.members.count", "1")];
    for variant in [&[][..], &[("bodies.board.elected.ballot", "'single'")], &themselves] {
        let scenario = charity(&[&ELECTED[..], &[("horizon", "'7 days'")]].concat(), variant);
        let all: Vec<PartyId> = runs(&scenario, 300).flat_map(|run| winners_on(&run, 0)).collect();
        let wins: Vec<usize> =
            (2..7).map(|party| all.iter().filter(|winner| winner.0 == party).count()).collect();
        assert!(
            wins.iter().all(|n| n.abs_diff(all.len() / 5) < 30) && all.len() > 750,
            "{variant:?}: {wins:?}"
        );
    }
}

#[test]
fn an_exposed_thief_is_seldom_elected_again_unless_nobody_reacts() {
    let re_elected = |reaction| {
        let scenario =
            charity(&[&ELECTED[..], &THIEF_ON_BOARD].concat(), &[("vigilance.reaction", reaction)]);
        let is_re_elected = |run: Run| {
            let (_, theft) = *run.discoveries().first().filter(|(day, _)| *day < 90)?;
            Some(f64::from(u8::from(winners_on(&run, 90).contains(&run.proposer(theft)))))
        };
        Estimate::of(&runs(&scenario, 100).filter_map(is_re_elected).collect::<Vec<_>>()).mean
    };
    let usually = re_elected("1");
    let unmoved = re_elected("0");
    assert!(usually < 0.05 && unmoved > 0.5, "{usually} and {unmoved}");
}

#[test]
fn staggered_terms_fill_one_class_at_a_time_with_somebody_who_has_no_seat() {
    let scenario =
        charity(&ELECTED, &[("bodies.board.elected.staggered", "3"), ("horizon", "'160 days'")]);
    for run in runs(&scenario, 10) {
        let (days, parties): (Vec<_>, Vec<_>) = winners(&run).into_iter().unzip();
        assert_eq!(days, [0, 0, 0, 30, 60, 90, 120, 150]);
        assert_eq!(
            parties[5..].iter().collect::<BTreeSet<_>>().len(),
            3,
            "the last three winners hold the three seats"
        );
    }
}

#[test]
fn nobody_serves_more_terms_in_a_row_than_the_limit() {
    let longest = |variant: &[Edit]| {
        let scenario =
            charity(&[&ELECTED[..], &[("people.trustees.count", "8")]].concat(), variant);
        let longest_in = |run: Run| {
            let boards = [0, 90, 180, 270, 360].map(|day| winners_on(&run, day));
            let streak = |from: usize, party| {
                boards[from..].iter().take_while(|board| board.contains(&party)).count()
            };
            (0..5)
                .flat_map(|from| (2..10).map(move |party| (from, PartyId(party))))
                .map(|(from, party)| streak(from, party))
                .max()
        };
        runs(&scenario, 20).filter_map(longest_in).max()
    };
    assert_eq!([longest(&[("bodies.board.elected.terms", "2")]), longest(&[])], [Some(2), Some(5)]);
}

#[test]
fn a_weighted_election_goes_to_the_candidate_of_the_largest_holder() {
    let camps = [
        ("bodies.board.elected.seats", "1"),
        (
            "people.whale",
            "{ archetype = 'domain_expert', count = 1, seats = ['members'], ideal = [9], tokens = 13 }",
        ),
        (
            "people.ally",
            "{ archetype = 'domain_expert', count = 1, seats = ['board'], ideal = [9] }",
        ),
        ("people.members.tokens", "1"),
        ("horizon", "'7 days'"),
    ];
    for (variant, winner) in
        [(&[("bodies.board.elected.weight", "'tokens'")][..], "ally"), (&[], "trustees")]
    {
        let scenario = charity(&[&ELECTED[..], &camps].concat(), variant);
        assert!(runs(&scenario, 10).all(|run| run.group(winners(&run)[0].1) == winner), "{winner}");
    }
}

#[test]
fn a_member_ex_officio_votes_beside_the_elected_and_never_stands() {
    let scenario = charity(&ELECTED, &[DIRECTOR, ("bodies.board.ex_officio", "['director']")]);
    for run in runs(&scenario, 5) {
        assert!(winners(&run).iter().all(|(_, party)| run.group(*party) == "trustees"));
        let voters: Vec<_> =
            ballots(&run, ProposalId(0)).iter().map(|(party, _)| run.group(*party)).collect();
        assert_eq!(voters, ["trustees", "trustees", "trustees", "director"]);
    }
}

#[test]
fn a_removed_member_stays_but_never_returns_and_a_by_election_fills_the_rest_of_the_term() {
    let removal = [
        ("bodies.board.removal", "{ body = 'members', kind = 'discipline' }"),
        ("decisions.discipline.route", "[{ vote = { body = 'members', period = '10 days' } }]"),
        ("bodies.board.elected.term", "'300 days'"),
        ("vigilance.reaction", "0"),
    ];
    let common = [&ELECTED[..], &THIEF_ON_BOARD, &removal].concat();
    for (by_election, n_filled) in [("'20 days'", 1), ("none", 0)] {
        let scenario = charity(&common, &[("bodies.board.elected.by_election", by_election)]);
        let thefts: Vec<Run> = runs(&scenario, 10)
            .filter(|run| run.attempts().first().is_some_and(|(day, _)| *day == 0))
            .collect();
        assert!(thefts.len() > 2);
        for run in thefts {
            let [(day, thief)] =
                run.find(
                    |event| if let Event::Removed(party, _) = event { Some(party) } else { None },
                )[..]
            else {
                panic!("one member is removed")
            };
            assert!(run.is_insider(thief) && run.world().parties().active()[thief.idx()]);
            assert!(run.attempts().iter().all(|(attempt, _)| *attempt <= day));
            let (days, parties): (Vec<_>, Vec<_>) = winners(&run)[3..].iter().copied().unzip();
            assert_eq!(days, [&[day + 20][..n_filled], &[300; 3]].concat());
            assert!(!parties.contains(&thief));
        }
    }
}

#[test]
fn the_chair_decides_a_tie_and_nothing_else() {
    let vote = "decisions.operational.route.board.vote.casting_vote";
    let common = [DIRECTOR, ("cells.staff.work.merit", "0"), ("cells.staff.work.size", "100")];
    for variant in [&[(vote, "'director'")][..], &[]] {
        let scenario = charity(&common, variant);
        let mut n_ties_with_chair_in_favour = 0;
        for run in runs(&scenario, 20) {
            for (outcome, is_passed) in [(Outcome::Executed, true), (Outcome::Rejected, false)] {
                for (_, proposal) in run.decided(outcome) {
                    let ballots = ballots(&run, proposal);
                    let [yes, no] = [Ballot::Yes, Ballot::No]
                        .map(|side| ballots.iter().filter(|(_, cast)| *cast == side).count());
                    let chair_agrees = ballots.iter().any(|(party, cast)| {
                        run.group(*party) == "director" && *cast == Ballot::Yes
                    });
                    n_ties_with_chair_in_favour += usize::from(yes == no && chair_agrees);
                    assert_eq!(
                        is_passed,
                        yes > no || yes == no && chair_agrees && !variant.is_empty(),
                        "{ballots:?}"
                    );
                }
            }
        }
        assert!(n_ties_with_chair_in_favour > 5);
    }
}

#[test]
fn everybody_who_benefits_stands_aside() {
    for (benefit, recuse, n_voters) in
        [("1", "'beneficiaries'", 5), ("0", "'beneficiaries'", 8), ("1", "'proposer'", 8)]
    {
        let edits = [
            ("bodies.office", "{ kind = 'stakeholder_group' }"),
            (
                "people.officers",
                "{ archetype = 'core_team_member', count = 4, seats = ['board', 'office'] }",
            ),
            ("people.officers.own_benefit", benefit),
            (
                "proposals.perks",
                "{ body = 'office', kind = 'operational', arrivals = '1 per week', size = 100 }",
            ),
            ("decisions.operational.route.board.recuse", recuse),
        ];
        let scenario = charity(&[NO_HONEST_WORK], &edits);
        assert_eq!(
            ballots(&Run::of(&scenario, 0), ProposalId(0)).len(),
            n_voters,
            "{benefit} {recuse}"
        );
    }
}
