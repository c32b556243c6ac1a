//! Admission, complaints, stand-ins and the duties of meetings, tested on variants of the club of
//! `bylaws`.

use crate::engine::accountability::{Edit, Run, runs};
use crate::engine::bylaws::CLUB;
use crate::support::{edited, try_edited};
use folkmoot_base::rules::route::Ending;
use folkmoot_base::units::{BodyId, PartyId, StageId};
use folkmoot_engine::event::{Ballot, Event, Outcome, Reason};
use folkmoot_engine::scenario::Scenario;

const BOARD: BodyId = BodyId(1);
const NO_QUORUM: Edit = ("bodies.members.meets.quorum", "0");

fn club(common: &[Edit], variant: &[Edit]) -> Scenario {
    edited(CLUB, &[common, variant].concat())
}

/// Returns the number of events of some sort in ten runs.
fn count(scenario: &Scenario, is_wanted: impl Fn(Event) -> bool) -> usize {
    runs(scenario, 10).map(|run| run.days(&is_wanted).len()).sum()
}

#[test]
fn one_newcomer_joins_on_the_morning_after_each_accepted_application() {
    let is_arrival = |event| matches!(event, Event::Joined(_));
    let scenario = club(&[NO_QUORUM], &[("proposals.purchases.admits", "'regulars'")]);
    let run = Run::of(&scenario, 0);
    let mornings: Vec<_> = run.decided(Outcome::Executed).iter().map(|(day, _)| day + 1).collect();
    assert!(mornings.len() > 5 && !run.decided(Outcome::Rejected).is_empty());
    assert_eq!(run.days(is_arrival), mornings);
    assert_eq!(count(&club(&[NO_QUORUM], &[]), is_arrival), 0);
}

#[test]
fn true_complaints_remove_and_expel_members_who_stole_nothing_and_false_ones_rarely_do() {
    let common = [
        ("decisions.purchase.route", "[{ vote = { body = 'board' } }]"),
        ("bodies.board.removal", "{ body = 'board', kind = 'purchase' }"),
        ("sanctions.dismiss.proposed", "{ body = 'board', kind = 'purchase' }"),
    ];
    let is_ousted =
        |event| matches!(event, Event::Removed(..) | Event::Left(_, Reason::Dismissed, _));
    assert_eq!(count(&club(&common, &[]), is_ousted), 0);
    for key in ["bodies.board.complaints", "sanctions.complaints"] {
        let [founded, unfounded] =
            ["{ rate = '1 per 2 years', founded = 1 }", "{ rate = '1 per 2 years', founded = 0 }"]
                .map(|rule| count(&club(&common, &[(key, rule)]), is_ousted));
        assert!(founded > 8 && unfounded * 4 < founded, "{key}: {founded} and {unfounded}");
    }
}

#[test]
fn a_deputy_breaks_a_tie_only_if_the_chair_takes_no_side() {
    let common = [
        NO_QUORUM,
        ("decisions.purchase.route.members.optional", "'1%'"),
        ("decisions.purchase.route.board.vote.casting_vote", "'chair'"),
        ("proposals.purchases.merit", "0"),
        ("bodies.board.elected.term", "'2 years'"),
        ("bodies.board.meets.attendance", "0.6"),
        ("bodies.chair.among", "['board']"),
        ("bodies.vice.among", "['board']"),
        ("bodies.vice.incompatible.with", "['chair']"),
    ];
    // For each tie: the ballots of the chair and the vice-chair, and whether it passed.
    let ties = |variant: &[Edit]| {
        let scenario = club(&common, variant);
        let mut ties = Vec::new();
        for run in runs(&scenario, 20) {
            let officers = [2, 3].map(|office| run.world().seats().members(BodyId(office)).next());
            let mut ballots: Vec<(_, PartyId, bool)> = Vec::new();
            for (_, event) in &run.events {
                match *event {
                    Event::Voted(party, p, ballot @ (Ballot::Yes | Ballot::No)) => {
                        ballots.push((p, party, ballot == Ballot::Yes))
                    }
                    Event::StageEnded(p, stage, ending) => {
                        let cast: Vec<_> = ballots.extract_if(.., |ballot| ballot.0 == p).collect();
                        if stage == StageId(1)
                            && cast.iter().filter(|ballot| ballot.2).count() * 2 == cast.len()
                        {
                            let of = |officer| {
                                cast.iter()
                                    .find(|ballot| Some(ballot.1) == officer)
                                    .map(|ballot| ballot.2)
                            };
                            ties.push((of(officers[0]), of(officers[1]), ending == Ending::Pass));
                        }
                    }
                    _ => {}
                }
            }
        }
        assert!(
            ties.iter().any(|tie| (tie.0, tie.1) == (None, Some(true)))
                && ties.contains(&(Some(true), Some(false), true))
        );
        ties
    };
    assert!(ties(&[]).iter().all(|(chair, _, passed)| *passed == chair.unwrap_or(false)));
    assert!(
        ties(&[("bodies.chair.deputy", "'vice'")])
            .iter()
            .all(|(chair, vice, passed)| *passed == chair.or(*vice).unwrap_or(false))
    );
}

#[test]
fn an_audit_waits_for_a_meeting_with_a_quorum_to_order_it() {
    let audits = |variant: &[Edit]| {
        let scenario =
            club(&[("audit.every", "'200 days'"), ("proposals.purchases.arrivals", "0")], variant);
        Run::of(&scenario, 0).days(|event| matches!(event, Event::Audited(_)))
    };
    let orders = ("bodies.members.meets.orders_audit", "true");
    let again = ("bodies.members.meets.reconvene", "{ after = '5 days', quorum = 0 }");
    assert_eq!(
        [audits(&[]), audits(&[orders]), audits(&[orders, NO_QUORUM]), audits(&[orders, again])],
        [vec![200], vec![], vec![210], vec![215]]
    );
}

#[test]
fn special_meetings_cost_no_seat_and_can_be_exempt_from_reconvening() {
    let meets = "{ every = '100 days', attendance = 0, quorum = 0.5, special = {}, reconvene.after = '5 days', seat_lost_after = 2 }";
    let common =
        [NO_QUORUM, ("bodies.board.meets", meets), ("bodies.board.elected.term", "'2 years'")];
    let days = |variant: &[Edit], is_wanted: fn(Event) -> bool| {
        Run::of(&club(&common, variant), 0).days(is_wanted)
    };
    assert_eq!(days(&[], |event| matches!(event, Event::SeatForfeited(..))), [200; 4]);
    let is_adjourned = |event| matches!(event, Event::Adjourned(BOARD, _));
    assert!(days(&[], is_adjourned)[0] < 99);
    assert_eq!(days(&[("bodies.board.meets.reconvene.regular_only", "true")], is_adjourned)[0], 99);
}

#[test]
fn vacant_seats_can_count_against_a_quorum() {
    let is_quorate = |variant: &[Edit]| {
        let scenario = club(
            &[
                ("bodies.board.meets.quorum", "'> 50%'"),
                ("bodies.board.meets.counts_vacancies", "true"),
            ],
            variant,
        );
        !Run::of(&scenario, 0).days(|event| matches!(event, Event::Met(BOARD, _, true))).is_empty()
    };
    let two = ("people.regulars.count", "2");
    let three = ("people.regulars.count", "3");
    assert_eq!([is_quorate(&[three]), is_quorate(&[two])], [true, false]);
    assert!(is_quorate(&[two, ("bodies.board.meets.counts_vacancies", "false")]));
}

#[test]
fn two_of_three_signers_are_enough_only_with_a_share_and_a_vacancy() {
    let fewest_approvals = |variant: &[Edit]| {
        let scenario = club(
            &[
                ("decisions.purchase.route", "[{ council = { body = 'board', approvals = 3 } }]"),
                ("proposals.purchases.merit", "0"),
            ],
            variant,
        );
        let run = Run::of(&scenario, 0);
        let n_approvals = |proposal| {
            run.days(|event| matches!(event, Event::Voted(_, p, Ballot::Yes) if p == proposal))
                .len()
        };
        run.decided(Outcome::Executed).iter().map(|(_, proposal)| n_approvals(*proposal)).min()
    };
    let share = ("decisions.purchase.route.0.council.or_share", "'2/3'");
    let vacancy = ("people.regulars.count", "3");
    assert_eq!(
        [&[share][..], &[vacancy], &[share, vacancy]].map(fewest_approvals),
        [Some(3), Some(3), Some(2)]
    );
}

#[test]
fn a_bylaw_that_cannot_be_met_draws_a_warning_and_its_neighbour_does_not() {
    let warnings = |key: &str, value: &str| {
        let edits = [("bodies.chair.among", "['board']"), (key, value)]
            .map(|(key, value)| (key.to_owned(), value.to_owned()));
        format!("{:?}", Scenario::parse_with("club", CLUB, &edits).expect("the edits are valid").1)
    };
    for (key, wrong, right, message) in [
        ("bodies.board.elected.nomination", "13", "12", "nobody is elected"),
        ("bodies.members.meets.special.members", "13", "12", "can never call"),
        ("bodies.chair.incompatible.with", "['board']", "['vice']", "stays empty"),
        ("bodies.board.incompatible.with", "['chair']", "['vice']", "stays empty"),
        (
            "decisions.purchase.urgent",
            "{ share = 0.1, skips = ['members', 'board'] }",
            "{ share = 0.1, skips = ['board'] }",
            "anybody being asked",
        ),
    ] {
        assert!(
            warnings(key, wrong).contains(message) && !warnings(key, right).contains(message),
            "{key}"
        );
    }
}

#[test]
fn a_mistyped_key_in_one_body_raises_no_error_in_another() {
    let edits =
        [("bodies.vice.incompatible.with", "['chair']"), ("bodies.members.meets.notice", "true")];
    let error = try_edited(CLUB, &edits).map(|_| ()).expect_err("a notice is a length of time");
    assert!(error.contains("found true") && !error.contains("fewer seats"), "{error}");
}
