//! Changes that members decide on: motions, confirmations and surveys.

use super::{Edit, FRIENDS, ROUTE, Run, THIEF, began, runs, spells, trust};
use folkmoot_engine::event::{Ballot, Event};

/// Trustees judge without error, and do not mind their own say.
const CLEAR_SIGHTED: [Edit; 3] =
    [("people.trustees.context", "1"), ("people.trustees.tolerance", "0"), ("feelings.say", "0")];
const PROPOSED: Edit = (
    "changes.x",
    "{ at = '20 days', proposed = { body = 'board', kind = 'agreement', merit = 9 } }",
);

/// The ballots on each motion of a run.
fn ballots(run: &Run) -> Vec<Vec<Ballot>> {
    let subjects = run.world().proposals().subject();
    let on = |motion| {
        run.find(|event| {
            if let Event::Voted(_, on, ballot) = event {
                (on.idx() == motion).then_some(ballot)
            } else {
                None
            }
        })
    };
    (0..subjects.len())
        .filter(|row| subjects[*row].is_some())
        .map(|row| on(row).into_iter().map(|(_, ballot)| ballot).collect())
        .collect()
}

#[test]
fn with_full_context_and_no_care_for_voting_power_every_ballot_follows_the_sign_of_the_merit() {
    let slower = "{ 'decisions.operational.route.+' = { timelock = { delay = '60 days' } } }";
    let renamed = "{ 'decisions.operational.route.board.name' = 'safe_and_fair' }";
    for (at, set, merit, ballot) in [
        ("0", slower, "0.01", Ballot::Yes),
        ("0", slower, "-0.01", Ballot::No),
        ("150", slower, "1.99", Ballot::No),
        ("150", slower, "2.01", Ballot::Yes),
        ("150", renamed, "0.01", Ballot::Yes),
        ("150", renamed, "-0.01", Ballot::No),
    ] {
        let change = format!(
            "{{ at = '{at} days', set = {set}, proposed = {{ body = 'board', kind = 'agreement', merit = {merit} }} }}"
        );
        let scenario = trust(
            &[&CLEAR_SIGHTED[..], &[("feelings.delay_per_day", "0.01"), ("changes.x", &change)]]
                .concat(),
        );
        assert!(runs(&scenario, 5).all(|run| ballots(&run) == [[ballot; 5]]), "{change}");
    }
}

#[test]
fn the_name_of_a_new_stage_changes_no_ballot() {
    let [one, other] = ["audit", "red_tape"].map(|name| {
        let set =
            format!("{{ '{ROUTE}.+' = {{ name = '{name}', consent = {{ body = 'board' }} }} }}");
        let later = [("changes.x.at", "'90 days'"), ("changes.x.proposed.merit", "0")];
        let scenario = trust(&[THIEF, PROPOSED, later[0], later[1], ("changes.x.set", &set)]);
        runs(&scenario, 20).flat_map(|run| ballots(&run).concat()).collect::<Vec<Ballot>>()
    });
    assert!(one == other && one.contains(&Ballot::Yes) && one.contains(&Ballot::No));
}

#[test]
fn a_change_begins_on_the_morning_after_it_passes_and_a_failed_one_is_tried_again_after_its_pause()
{
    assert_eq!(began(&[PROPOSED]), [28]);
    let scenario = trust(&[
        PROPOSED,
        ("changes.x.proposed.merit", "-9"),
        ("changes.x.again_after", "'60 days'"),
    ]);
    let run = Run::of(&scenario, 0);
    let is_motion = |event| matches!(event, Event::Submitted(id) if run.world().proposals().subject()[id.idx()].is_some());
    assert_eq!((run.days(is_motion), spells(&run)), (vec![20, 87, 154], [vec![], vec![]]));
}

#[test]
fn a_retry_draws_no_new_errors_but_a_confirmation_does() {
    let doubtful = [
        PROPOSED,
        ("changes.x.proposed.merit", "0"),
        ("people.trustees.context", "0.5"),
        ("changes.x.lasts", "'30 days'"),
    ];
    let n_changed_minds = |edit: Edit| {
        let scenario = trust(&[&doubtful[..], &[edit]].concat());
        let n_yes =
            |ballots: &Vec<Ballot>| ballots.iter().filter(|ballot| **ballot == Ballot::Yes).count();
        runs(&scenario, 40)
            .filter(|run| ballots(run).windows(2).any(|pair| n_yes(&pair[0]) != n_yes(&pair[1])))
            .count()
    };
    assert_eq!(n_changed_minds(("changes.x.again_after", "'30 days'")), 0);
    assert!(n_changed_minds(("changes.x.confirm", "'10 days'")) > 0);
}

#[test]
fn a_pilot_lapses_unless_confirmed_and_returns_for_good_after_a_late_confirmation() {
    let blocked = (
        "changes.block",
        "{ at = '28 days', set = { 'decisions.agreement.route.vote.vote.quorum' = { for_weight = 1 }, 'people.trustees.seats' = [] } }",
    );
    let pilot = [
        PROPOSED,
        ("changes.x.lasts", "'30 days'"),
        ("changes.x.does", "[{ loses = '1%' }]"),
        ("changes.x.set", "{ 'exit.penalty' = 0.1 }"),
    ];
    for (confirm, other, expected) in [
        ("'22 days'", None, [vec![28], vec![]]),
        ("'23 days'", None, [vec![28, 59], vec![58]]),
        ("'40 days'", None, [vec![28, 76], vec![58]]),
        ("'10 days'", Some(blocked), [vec![28], vec![58]]),
    ] {
        let mover = [
            FRIENDS,
            ("people.friends.seats", "['club']"),
            ("bodies.club", "{ kind = 'community' }"),
            ("changes.x.proposed.body", "'club'"),
        ];
        let scenario = trust(
            &[&pilot[..], &mover, &[("changes.x.confirm", confirm)], other.as_slice()].concat(),
        );
        let run = Run::of(&scenario, 0);
        assert_eq!(spells(&run), expected, "{confirm}");
        assert_eq!(
            run.days(|event| matches!(event, Event::MoneyLost(_))),
            [28],
            "effects happen once"
        );
        assert_eq!(run.world().rules().organisation.exit.penalty.num > 0, other.is_none());
    }
}

#[test]
fn a_survey_that_everybody_answers_is_exact() {
    let grumblers = [
        FRIENDS,
        ("people.friends.seats", "['board']"),
        ("people.friends.exit_threshold", "99"),
        ("exit.lock_up", "'999 days'"),
    ];
    for (survey, counts, days) in [
        ("of = 'board', above = '3/8', response = 1", (3, 8), vec![]),
        ("of = 'board', above = 0.37, response = 1", (3, 8), vec![150]),
        ("of = 'board', at_most = '3/8', response = 1", (3, 8), vec![150]),
        ("of = 'staff', above = 0, response = 1", (0, 4), vec![]),
        ("above = 0.2, response = 1", (3, 14), vec![150]),
        ("at_most = 1, response = 0", (0, 0), vec![]),
    ] {
        let change = format!("{{ every = '150 days', when = [{{ unhappy = {{ {survey} }} }}] }}");
        let scenario = trust(&[&grumblers[..], &[("changes.x", &change)]].concat());
        let run = Run::of(&scenario, 0);
        let surveys = run.find(|event| {
            if let Event::Surveyed(_, unhappy, all) = event { Some((unhappy, all)) } else { None }
        });
        assert_eq!((surveys, &spells(&run)[0]), (vec![(150, counts)], &days), "{survey}");
    }
}

#[test]
fn the_adversary_holds_thefts_back_until_its_amendment_is_decided() {
    let amend = (
        "adversary.plan.+",
        "{ amend = { kind = 'agreement', at = '30 days', set = { 'exit.penalty' = 1 } } }",
    );
    let scenario = trust(&[THIEF, amend, PROPOSED, ("changes.x", "none")]);
    let days: Vec<u32> = Run::of(&scenario, 0).attempts().iter().map(|(day, _)| *day).collect();
    assert_eq!(days[..3], [30, 40, 50]);
}

#[test]
fn a_temporary_change_does_not_hide_what_a_motion_would_do() {
    let delay =
        |days: u32| format!("{{ '{ROUTE}' = [{{ timelock = {{ delay = '{days} days' }} }}] }}");
    let motion = format!(
        "{{ at = '150 days', set = {}, proposed = {{ body = 'board', kind = 'agreement', merit = 1 }} }}",
        delay(60)
    );
    let crisis =
        format!("{{ at = '149 days', lasts = '3 days', overrides = ['x'], set = {} }}", delay(1));
    let edits =
        [("feelings.delay_per_day", "0.01"), ("changes.x", &motion), ("changes.crisis", &crisis)];
    let scenario = trust(&[&CLEAR_SIGHTED[..], &edits].concat());
    assert!(runs(&scenario, 5).all(|run| ballots(&run) == [[Ballot::No; 5]]));
}

#[test]
fn a_hostile_amendment_overrides_lasting_changes_but_not_temporary_powers() {
    let period = |days: u32| format!("{{ '{ROUTE}.board.vote.period' = '{days} days' }}");
    let plan =
        format!("[{{ amend = {{ kind = 'agreement', at = '0 days', set = {} }} }}]", period(1));
    let winner = |lasts: &str| {
        let change = format!("{{ at = '50 days', {lasts} set = {} }}", period(30));
        let scenario = trust(&[THIEF, PROPOSED, ("adversary.plan", &plan), ("changes.y", &change)]);
        let (.., both) = scenario
            .all_versions()
            .find(|(_, changes, _)| changes.iter().count() == 2)
            .expect("both can be in force");
        both.kinds[0].route[0].mechanism.clock().map(|period| period.0)
    };
    assert_eq!([winner(""), winner("lasts = '9 days',")], [Some(1), Some(30)]);
}
