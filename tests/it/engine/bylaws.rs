//! Inactive members, offices and stages that can be skipped, tested through the engine on variants
//! of one club.

use crate::engine::accountability::{Edit, Run, runs};
use crate::support::{edited, try_edited};
use folkmoot_base::units::{BodyId, PartyId, ProposalId, StageId};
use folkmoot_engine::control;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::World;

/// Six regulars who always come and six absentees who never do; a board of four with a chair and a
/// vice-chair. Nobody resigns.
pub const CLUB: &str = r#"
schema = 1
question = "What do the bylaws do?"
horizon = "1 year"
[people.regulars]
archetype = "community_representative"
count = 6
seats = ["members", "board", "chair", "vice"]
pledge = 100_000
exit_threshold = -99
[people.absentees]
archetype = "community_member"
count = 6
seats = ["members"]
turnout = 0
exit_threshold = -99
[bodies.members]
kind = "stakeholder_group"
meets = { every = "30 days", quorum = "60%" }
[bodies.board]
kind = "council"
meets = { every = "10 days" }
elected = { by = "members", seats = 4, term = "200 days", ballot = "block" }
[bodies.chair]
kind = "council"
elected = { by = "members", seats = 1, term = "1 year" }
[bodies.vice]
kind = "council"
elected = { by = "members", seats = 1, term = "1 year" }
[proposals.purchases]
body = "members"
kind = "purchase"
pays = "at_once"
arrivals = "4 per month"
size = 1_000
selective = false
[[decisions.purchase.route]]
name = "members"
vote = { body = "members" }
[[decisions.purchase.route]]
name = "board"
vote = { body = "board" }
"#;

const MEMBERS: BodyId = BodyId(0);
const BOARD: BodyId = BodyId(1);
const CHAIR: BodyId = BodyId(2);
const VICE: BodyId = BodyId(3);
const NO_QUORUM: Edit = ("bodies.members.meets.quorum", "0");
const OPTIONAL: Edit = ("decisions.purchase.route.members.optional", "'30%'");
const ACCEPTS: Edit = ("decisions.purchase.route.members.on_pass", "'accept'");

fn club(edits: &[Edit]) -> Scenario {
    edited(CLUB, edits)
}

fn holders(world: &World, body: BodyId) -> Vec<PartyId> {
    world.seats().members(body).filter(|party| world.parties().active()[party.idx()]).collect()
}

/// Returns the number of evenings, in twenty runs, on which something is true.
fn n_evenings(edits: &[Edit], is_true: impl Fn(&World) -> bool) -> usize {
    let scenario = club(edits);
    let mut n = 0;
    for replicate in 0..20 {
        let mut sim = Simulation::new(&scenario, replicate);
        while sim.step() {
            n += usize::from(is_true(sim.world()));
        }
    }
    n
}

fn entering(run: &Run, stage: u8) -> Vec<ProposalId> {
    let opened = run.find(|event| {
        if let Event::StageOpened(p, id) = event {
            (id == StageId(stage)).then_some(p)
        } else {
            None
        }
    });
    opened.into_iter().map(|(_, proposal)| proposal).collect()
}

#[test]
fn absentees_stop_counting_towards_the_quorum_at_the_first_meeting_after_their_time() {
    let first_quorate = |edits: &[Edit]| {
        Run::of(&club(edits), 0)
            .days(|event| matches!(event, Event::Met(MEMBERS, _, true)))
            .first()
            .copied()
    };
    let after = |days| first_quorate(&[("bodies.members.inactive.after", days)]);
    assert_eq!(
        [first_quorate(&[]), after("'59 days'"), after("'60 days'")],
        [None, Some(89), Some(119)]
    );
}

#[test]
fn an_inactive_member_has_no_vote_and_returns_by_attending_a_meeting() {
    let scenario = club(&[
        NO_QUORUM,
        ("bodies.members.inactive.asks", "'4 per year'"),
        ("decisions.purchase.route.board.vote.body", "'members'"),
    ]);
    let run = Run::of(&scenario, 0);
    let mut inactive = Vec::new();
    let mut returns = Vec::new();
    for (day, event) in &run.events {
        match *event {
            Event::BecameInactive(party, ..) => inactive.push(party),
            Event::BecameActive(party, _) => {
                inactive.retain(|other| *other != party);
                returns.push((day % 30, run.group(party)));
            }
            Event::Voted(party, ..) => assert!(!inactive.contains(&party), "day {day}"),
            _ => {}
        }
    }
    assert!(returns.len() > 5 && returns.iter().all(|it| *it == (29, "regulars")), "{returns:?}");
}

#[test]
fn without_meetings_members_go_inactive_by_missing_votes_and_return_by_asking() {
    let by_post = [
        NO_QUORUM,
        ("decisions.purchase.route.members.vote.period", "'7 days'"),
        ("people.regulars.turnout", "1"),
    ];
    let changes = |inactive| {
        let edits =
            [("bodies.members", "{ kind = 'community' }"), ("bodies.members.inactive", inactive)];
        let scenario = club(&[&by_post[..], &edits].concat());
        let run = Run::of(&scenario, 0);
        let left =
            run.find(
                |event| {
                    if let Event::BecameInactive(party, ..) = event { Some(party) } else { None }
                },
            );
        assert!(
            left.len() >= 3 && left.iter().all(|(_, party)| run.group(*party) == "absentees"),
            "{left:?}"
        );
        run.days(|event| matches!(event, Event::BecameActive(..))).len()
    };
    assert_eq!(changes("{ after = '30 days' }"), 0);
    assert!(changes("{ after = '30 days', returns = '1 per month' }") > 5);
}

#[test]
fn an_optional_stage_is_taken_by_its_share_and_an_alternative_saves_the_rest() {
    let additional = club(&[NO_QUORUM, OPTIONAL]);
    let alternative = club(&[NO_QUORUM, OPTIONAL, ACCEPTS]);
    let n_taken: usize = runs(&additional, 20).map(|run| entering(&run, 0).len()).sum();
    let n_all: usize = runs(&additional, 20).map(|run| run.world().proposals().count()).sum();
    assert!((0.25..0.35).contains(&(n_taken as f64 / n_all as f64)), "{n_taken} of {n_all}");
    let takes_both =
        |run: &Run| entering(run, 0).iter().any(|proposal| entering(run, 1).contains(proposal));
    assert!(takes_both(&Run::of(&additional, 0)));
    let run = Run::of(&alternative, 0);
    assert!(
        !takes_both(&run)
            && run.decided(Outcome::Executed).iter().any(|(_, it)| entering(&run, 0).contains(it))
    );
}

#[test]
fn either_of_two_bodies_can_carry_an_alternative_and_an_optional_stage_stops_nothing() {
    let smallest = |edits: &[Edit]| {
        let procedure = control::procedures(&club(edits)).remove(0);
        procedure.control.map(|control| (control.carry.smallest.len(), control.stop.smallest.len()))
    };
    assert_eq!(
        [smallest(&[]), smallest(&[OPTIONAL]), smallest(&[OPTIONAL, ACCEPTS])],
        [Ok((7, 2)), Ok((3, 2)), Ok((3, 6))]
    );
}

#[test]
fn insiders_take_an_alternative_only_where_they_are_stronger() {
    let is_taken = |group| {
        let plan = "plan = [{ self_deal = { sum = 1_000, every = '30 days' } }]";
        let adversary = format!(
            "{{ insiders = {{ group = '{group}', seats = 5 }}, kind = 'purchase', {plan} }}"
        );
        let scenario = club(&[NO_QUORUM, OPTIONAL, ACCEPTS, ("adversary", &adversary)]);
        let run = Run::of(&scenario, 0);
        let mut taken: Vec<_> =
            run.attempts().iter().map(|(_, theft)| entering(&run, 0).contains(theft)).collect();
        taken.dedup();
        taken
    };
    assert_eq!([is_taken("regulars"), is_taken("absentees")], [[false], [true]]);
}

#[test]
fn only_emergencies_skip_stages_and_submission_windows() {
    let urgent = ("decisions.purchase.urgent", "{ share = '25%', skips = ['members'] }");
    let scenario =
        club(&[NO_QUORUM, urgent, ("decisions.purchase.windows.months", "['December']")]);
    let run = Run::of(&scenario, 0);
    let emergencies =
        run.find(|event| if let Event::Urgent(proposal) = event { Some(proposal) } else { None });
    let mut early = run.find(|event| {
        if let Event::StageOpened(proposal, stage) = event { Some((proposal, stage)) } else { None }
    });
    early.retain(|(day, _)| *day < 334);
    let expected = emergencies
        .iter()
        .filter(|(day, _)| *day < 334)
        .map(|(day, proposal)| (*day, (*proposal, StageId(1))));
    assert!(early.len() > 3 && entering(&run, 0).len() > 20);
    assert_eq!(early, expected.collect::<Vec<_>>());
}

#[test]
fn an_officer_is_always_a_director_where_the_office_is_among_the_board() {
    let is_outsider = |world: &World| {
        holders(world, CHAIR).iter().any(|chair| !holders(world, BOARD).contains(chair))
    };
    let one_term =
        [("bodies.board.elected.terms", "1"), ("bodies.chair.elected.by_election", "'5 days'")];
    let among = [one_term[0], one_term[1], ("bodies.chair.among", "['board']")];
    assert!(n_evenings(&one_term, is_outsider) > 0);
    assert_eq!(n_evenings(&among, is_outsider), 0);
    assert_eq!(n_evenings(&among, |world| holders(world, CHAIR).is_empty()), 20 * 5);
}

#[test]
fn a_body_among_others_consists_of_their_members() {
    let committee = ("bodies.vice", "{ kind = 'council', among = ['board'] }");
    assert_eq!(n_evenings(&[committee], |world| holders(world, VICE) != holders(world, BOARD)), 0);
}

#[test]
fn nobody_holds_more_seats_than_a_limit_allows() {
    let holds_both = |world: &World| holders(world, CHAIR) == holders(world, VICE);
    assert!(n_evenings(&[], holds_both) > 0);
    assert_eq!(n_evenings(&[("bodies.chair.incompatible.with", "['vice']")], holds_both), 0);
    let two = ("bodies.board.incompatible", "{ with = ['chair', 'vice'], seats_at_most = 2 }");
    let n_seats = |world: &World, party| {
        [BOARD, CHAIR, VICE].iter().filter(|body| holders(world, **body).contains(&party)).count()
    };
    let most = |world: &World| (0..6).map(|party| n_seats(world, PartyId(party))).max();
    assert!(
        n_evenings(&[two], |world| most(world) == Some(2)) > 0
            && n_evenings(&[two], |world| most(world) == Some(3)) == 0
    );
}

#[test]
fn a_deputy_acts_while_the_office_is_vacant() {
    let common = [
        ("people.regulars.turnover", "'1 per year'"),
        ("bodies.chair.incompatible.with", "['vice']"),
    ];
    let with_deputy = [common[0], common[1], ("bodies.chair.deputy", "'vice'")];
    let is_idle =
        |world: &World| holders(world, CHAIR).is_empty() && !holders(world, VICE).is_empty();
    let n_vacant = n_evenings(&common, is_idle);
    let stands_in = |world: &World| {
        !holders(world, VICE).is_empty() && holders(world, CHAIR) == holders(world, VICE)
    };
    assert!(n_vacant > 0 && n_evenings(&with_deputy, is_idle) == 0);
    assert_eq!(n_evenings(&with_deputy, stands_in), n_vacant);
}

#[test]
fn the_casting_vote_follows_the_office() {
    let edits = [
        ("bodies.chair.among", "['board']"),
        ("decisions.purchase.route.board.vote.casting_vote", "'chair'"),
    ];
    let is_misplaced = |world: &World| {
        let row = world.seats().row_of(folkmoot_base::units::SourceId(0), StageId(1));
        let heavier = world
            .seats()
            .holders(row, world.parties().active())
            .filter(|seat| seat.2 > folkmoot_base::units::Weight::ONE);
        heavier.map(|(_, party, _)| party).collect::<Vec<_>>() != holders(world, CHAIR)
    };
    assert_eq!(n_evenings(&edits, is_misplaced), 0);
    assert!(n_evenings(&[edits[0], (edits[1].0, "'regulars'")], is_misplaced) > 0);
}

#[test]
fn a_co_opted_director_serves_until_the_next_regular_election() {
    let common = [
        ("bodies.board.elected.staggered", "2"),
        ("bodies.board.elected.by_election", "'5 days'"),
        (
            "changes.loss",
            "{ at = '20 days', does = [{ leaves = { group = 'regulars', count = 2 } }] }",
        ),
    ];
    let n_elected_on_day_100 = |edits: &[Edit]| -> Vec<usize> {
        let count = |run: Run| {
            run.days(|event| matches!(event, Event::Elected(_, BOARD)))
                .iter()
                .filter(|day| **day == 100)
                .count()
        };
        runs(&club(&[&common[..], edits].concat()), 10).map(count).collect()
    };
    assert_eq!(n_elected_on_day_100(&[]), [2; 10]);
    assert!(
        n_elected_on_day_100(&[("bodies.board.elected.co_opted_by", "'board'")])
            .iter()
            .any(|n| *n > 2)
    );
}

/// Five electors are nearest to the left candidate, four to the right one, and three to one who is
/// close to the right.
/// Three camps that are too far apart to agree on a slate. `near` is a little nearer to `right`.
const THREE_CANDIDATES: &str = r#"
schema = 1
space.axes = 2
question = "Who wins?"
horizon = "7 days"
[people]
left = { archetype = "domain_expert", count = 1, seats = ["chair"], ideal = [-1], ideal_spread = 0 }
right = { archetype = "domain_expert", count = 1, seats = ["chair"], ideal = [1], ideal_spread = 0 }
near = { archetype = "domain_expert", count = 1, seats = ["chair"], ideal = [0.05, 1.72], ideal_spread = 0 }
five = { archetype = "domain_expert", count = 5, seats = ["members"], ideal = [-1], ideal_spread = 0, tokens = 10 }
four = { archetype = "domain_expert", count = 4, seats = ["members"], ideal = [1], ideal_spread = 0, tokens = 10 }
three = { archetype = "domain_expert", count = 3, seats = ["members"], ideal = [0.05, 1.72], ideal_spread = 0, tokens = 10 }
[bodies]
members = { kind = "community" }
chair = { kind = "council", elected = { by = "members", seats = 1, term = "1 year" } }
[proposals.plans]
body = "members"
kind = "plan"
arrivals = "1 per year"
size = 0
[[decisions.plan.route]]
executive = { body = "chair" }
"#;

#[test]
fn ranking_and_nomination_transfer_the_votes_of_the_weakest_candidate() {
    let winners = |edits: &[Edit]| {
        let scenario = edited(THREE_CANDIDATES, edits);
        let run = Run::of(&scenario, 0);
        holders(run.world(), BodyId(1))
            .iter()
            .map(|party| run.group(*party))
            .collect::<Vec<_>>()
            .join(" ")
    };
    let ranked = ("bodies.chair.elected.ballot", "'ranked'");
    let by_tokens = ("bodies.chair.elected.weight", "'tokens'");
    let needs = |votes| ("bodies.chair.elected.nomination", votes);
    assert_eq!([winners(&[]), winners(&[ranked])], ["left", "right"]);
    assert_eq!(winners(&[ranked, ("bodies.chair.elected.seats", "2")]), "right near");
    assert_eq!(
        ["3", "4", "5", "6"].map(|votes| winners(&[needs(votes)])),
        ["left", "right", "left", ""]
    );
    assert_eq!(["30", "31"].map(|votes| winners(&[by_tokens, needs(votes)])), ["left", "right"]);
}

#[test]
fn a_bylaw_that_cannot_work_is_refused_with_a_reason() {
    for (edit, message) in [
        (("bodies.members.inactive", "{}"), "expected `after`, `asks` or `in_arrears`"),
        (("bodies.members.inactive.after", "'0 days'"), "inactive.after"),
        (("bodies.board.inactive.after", "'90 days'"), "which is elected or drawn"),
        (("bodies.board.among", "['chair']"), "declare `[bodies.chair]` above `[bodies.board]`"),
        (("bodies.board.among", "['board']"), "found `board` itself"),
        (("bodies.chair.among", "['bord']"), "`board`"),
        (("bodies.chair.incompatible.with", "['members']"), "which has no elections"),
        (("bodies.chair.incompatible.with", "[]"), "name more bodies"),
        (("bodies.board.complaints.rate", "'1 per year'"), "expected `removal`"),
        (("sanctions.complaints.rate", "'1 per year'"), "expected `dismiss` or `suspend`"),
        (("proposals.purchases.admits", "'regular'"), "`regulars`"),
        (("bodies.board.meets.counts_vacancies", "true"), "with a `quorum`"),
        (
            ("bodies.board.meets", "{ special = {}, seat_lost_after = 3 }"),
            "found only special ones",
        ),
        (("bodies.members.deputy", "'vice'"), "found that of a deputy"),
        (("bodies.chair.deputy", "'members'"), "found one without"),
        (
            (
                "bodies.board.elected",
                "{ by = 'members', seats = 3, term = '1 year', co_opted_by = 'board', by_election = 'none' }",
            ),
            "expected a time in `by_election`",
        ),
        (("bodies.board.elected.nomination", "0"), "omit `nomination`"),
        (("decisions.purchase.route.board.vote.casting_vote", "'board'"), "an elected office"),
        (("decisions.purchase.urgent", "{ share = 0.1, skips = ['bord'] }"), "found `bord`"),
    ] {
        let error = try_edited(CLUB, &[edit]).map(|_| ()).expect_err(edit.0);
        assert!(error.contains(message), "{edit:?}: {error}");
    }
}
