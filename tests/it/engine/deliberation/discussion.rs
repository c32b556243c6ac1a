//! Speakers and listeners, revision, and shared responsibility.

use super::{ALL_KNOW, HARM, ROUTE, SILENCE, assert_close, board, effect};
use crate::engine::accountability::{Edit, Estimate, Run, runs};
use folkmoot_engine::event::{Event, Outcome, Speech};
use folkmoot_engine::scenario::Scenario;
use std::collections::BTreeSet;

const LISTENING: Edit = ("vigilance.listening", "0.5");
const ALL_SPEAK: Edit = ("vigilance.voices", "5");
const FACILITATOR: Edit = ("bodies.board.facilitator", "'adviser'");
const LIAISON: Edit = ("bodies.board.liaison", "'adviser'");
const REVISION: Edit =
    ("decisions.operational.route.board.on_block", "{ revise = { at_most = 1, takes = '1 day' } }");
/// Both experts work for the adversary.
const INSIDERS: Edit = (
    "adversary",
    "{ insiders = { group = 'experts', seats = 2 }, discovery = '1000 years', \
     plan = [{ self_deal = { sum = 1_000, diverted = '50%', every = '14 days' } }] }",
);

/// The groups whose members spoke in the first run, each with what it said.
fn speakers(scenario: &Scenario) -> BTreeSet<String> {
    let run = Run::of(scenario, 0);
    let speeches = run.find(|event| match event {
        Event::Spoke(party, _, speech) => Some(format!("{} {speech:?}", run.group(party))),
        _ => None,
    });
    speeches.into_iter().map(|(_, speech)| speech).collect()
}

#[test]
fn discussion_lowers_the_harm_that_a_board_passes() {
    assert!(effect(&[SILENCE, ALL_SPEAK], &[LISTENING], HARM).is_negative());
    assert!(effect(&[SILENCE], &[ALL_SPEAK], HARM).is_nil());
    assert!(effect(&[&ALL_KNOW[..], &[SILENCE, ALL_SPEAK]].concat(), &[LISTENING], HARM).is_nil());
}

#[test]
fn insiders_who_speak_talk_honest_members_into_a_theft() {
    let common = [SILENCE, ALL_SPEAK, INSIDERS];
    assert!(effect(&common, &[LISTENING], "harm_passed_share_adversary").is_positive());
    assert!(speakers(&board(&[ALL_SPEAK, INSIDERS])).contains("experts Lie"));
    assert_eq!(
        Vec::from_iter(speakers(&board(&[ALL_SPEAK]))),
        ["experts Opinion", "funders Opinion"]
    );
}

#[test]
fn a_facilitator_helps_where_votes_and_knowledge_lie_apart() {
    assert!(effect(&[], &[FACILITATOR], HARM).is_negative());
    assert!(effect(&[ALL_SPEAK], &[FACILITATOR], HARM).is_nil());
}

#[test]
fn a_liaison_who_knows_the_work_improves_the_decisions_of_a_board() {
    assert!(effect(&[], &[LIAISON], HARM).is_negative());
    assert!(effect(&[SILENCE], &[LIAISON], HARM).is_nil());
}

#[test]
fn the_voices_go_by_weight_unless_a_role_decides() {
    let two = ("vigilance.voices", "2");
    let corrupt = ("bodies.board.facilitator", "'funders'");
    let bought = ("adversary.insiders", "{ group = 'funders', seats = 3 }");
    let table: [(&[Edit], &[&str]); 4] = [
        (&[], &["funders Opinion"]),
        (&[FACILITATOR], &["experts Opinion"]),
        (&[LIAISON], &["adviser Report", "funders Opinion"]),
        (&[INSIDERS, bought, corrupt], &["funders Lie", "funders Opinion"]),
    ];
    for (edits, expected) in table {
        assert_eq!(
            Vec::from_iter(speakers(&board(&[&[two], edits].concat()))),
            expected,
            "{edits:?}"
        );
    }
}

#[test]
fn a_change_can_appoint_a_liaison() {
    let scenario = board(&[(
        "changes.x",
        "{ at = '100 days', set = { 'bodies.board.liaison' = 'adviser' } }",
    )]);
    let reports =
        Run::of(&scenario, 0).days(|event| matches!(event, Event::Spoke(_, _, Speech::Report)));
    assert!(reports.len() > 20 && reports[0] >= 100, "{reports:?}");
}

#[test]
fn on_a_forum_only_those_speak_who_read_on_an_earlier_day() {
    let vote = (ROUTE, "[{ vote = { body = 'board', period = '14 days' } }]");
    assert!(speakers(&board(&[vote])).is_empty());
    let scenario = board(&[vote, ("bodies.board.forum", "true")]);
    let run = Run::of(&scenario, 0);
    let speeches = run.find(|event| match event {
        Event::Spoke(party, proposal, Speech::Opinion) => Some(Event::Read(party, proposal)),
        _ => None,
    });
    assert!(speeches.len() > 50);
    for (day, reading) in speeches {
        assert_eq!(run.days(|event| event == reading), [day - 1]);
    }
}

#[test]
fn what_is_heard_on_a_forum_makes_members_leave_during_a_grace_period() {
    let notices = |forum: &str| {
        let scenario = board(&[
            (
                ROUTE,
                "[{ optimistic = { body = 'board', window = '1 day', objections = { seats = 5 } } }, \
             { timelock = { delay = '30 days' } }]",
            ),
            ("cells.team.work.arrivals", "0"),
            ("horizon", "'29 days'"),
            ("exit", "{ takes = 'pro_rata', notice = { length = '0 days' } }"),
            ("people.funders.context", "0.01"),
            ("people.funders.attention", "5"),
            ("people.funders.exit_threshold", "-1"),
            ("vigilance", "{ candour = 0, prudence = 0 }"),
            ("bodies.board.forum", forum),
            ("bodies.board.facilitator", "'adviser'"),
            (
                "adversary",
                "{ insiders = { group = 'team', seats = 1 }, discovery = '1000 years', \
                 plan = [{ self_deal = { share_of_pool = '90%', diverted = 1, every = '1 year' } }] }",
            ),
        ]);
        let n_funders = |run: Run| {
            run.days(|event| matches!(event, Event::GaveNotice(party, _) if run.group(party) == "funders")).len()
        };
        runs(&scenario, 40).map(n_funders).sum::<usize>()
    };
    let without = notices("false");
    let with = notices("true");
    assert!(with > 2 * without + 20, "{with} against {without}");
}

#[test]
fn revision_delivers_more_value_than_rejection() {
    let value = "delivered_value_per_month";
    let doubtful_ideas = ("cells.team.work.merit", "{ normal = { mean = 0, sd = 0.3 } }");
    assert!(effect(&[ALL_SPEAK, doubtful_ideas], &[REVISION], value).is_positive());
    assert!(effect(&[ALL_SPEAK, ("cells.team.work.merit", "20")], &[REVISION], value).is_nil());
}

#[test]
fn a_revision_halves_the_risk_and_gains_by_the_context_of_the_best_critic() {
    for (repair, experts, critic) in
        [(0.5, "['board']", 0.9), (0.5, "[]", 0.3), (0.0, "['board']", 0.9)]
    {
        let scenario = board(&[
            REVISION,
            ("cells.team.work.merit", "-30"),
            ("cells.team.work.risk", "0.4"),
            ("people.experts.seats", experts),
            ("value.repair", &repair.to_string()),
        ]);
        let run = Run::of(&scenario, 0);
        let table = run.world().proposals();
        let first = run.decided(Outcome::Withdrawn)[0].1.idx();
        assert_close(table.risk()[first], 0.2);
        assert_close(table.worth()[first], -30.0 + repair * critic);
    }
}

/// A board of so many funders, who vote on their own evidence.
fn crowd(count: &str) -> [Edit<'_>; 6] {
    [
        SILENCE,
        ("people.funders.count", count),
        ("people.funders.context", "0.8"),
        ("people.funders.alpha", "0"),
        ("cells.team.work.merit.normal.mean", "0.5"),
        ("people.experts.seats", "[]"),
    ]
}

#[test]
fn with_diffusion_a_large_vote_passes_more_harm_than_a_small_one() {
    let diffusion = ("vigilance.diffusion", "0.5");
    let large = [("people.funders.count", "41")];
    assert!(effect(&[&crowd("3")[..], &[diffusion]].concat(), &large, HARM).is_positive());
    assert!(!effect(&crowd("3"), &large, HARM).is_positive());
    assert!(effect(&crowd("1"), &[diffusion], HARM).is_nil());
}

#[test]
fn a_member_examines_with_its_share_of_the_votes_to_the_power_of_diffusion() {
    let edits = [LISTENING, ("vigilance.diffusion", "0.5"), ("vigilance.voices", "16")];
    let scenario = board(&[&crowd("16")[..], &edits].concat());
    let share = |run: Run| {
        let n_speeches = run.days(|event| matches!(event, Event::Spoke(..))).len();
        n_speeches as f64 / run.days(|event| matches!(event, Event::Voted(..))).len() as f64
    };
    assert!(Estimate::of(&runs(&scenario, 20).map(share).collect::<Vec<_>>()).agrees_with(0.25));
}
