//! Meetings and the calendar: notice, special meetings, reconvening, named months, submission
//! windows and seats lost by absence.

use crate::support::owned;
use folkmoot_base::units::{BodyId, Money, Ticks};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Scenario;

/// Ten members who judge without error. Only the three enthusiasts gain from what they propose; a
/// board of three is against it.
const CLUB: &str = r#"
schema = 1
question = "When does the club decide?"
horizon = "2 years"
[people.enthusiasts]
archetype = "core_team_member"
count = 3
seats = ["members", "section"]
exit_threshold = -99
own_benefit = 50
[people.others]
archetype = "core_team_member"
count = 4
seats = ["members"]
exit_threshold = -99
own_benefit = 0
[people.directors]
archetype = "core_team_member"
count = 3
seats = ["members", "board"]
exit_threshold = -99
own_benefit = 0
[bodies.board]
kind = "council"
[bodies.members]
kind = "stakeholder_group"
[bodies.section]
kind = "council"
[proposals.ideas]
body = "section"
kind = "operational"
arrivals = "3 per month"
size = 100
merit = -20
selective = false
[[decisions.operational.route]]
vote = { body = "members" }
"#;

const MEMBERS: BodyId = BodyId(1);
const WELCOME: (&str, &str) = ("proposals.ideas.merit", "20");

fn parse(meets: &str, edits: &[(&str, &str)]) -> Result<Scenario, String> {
    let all_come = if meets.contains("attendance") { "" } else { "attendance = 1, " };
    let meets = format!("meets = {{ {all_come}{meets} }}\n[bodies.section]");
    let text = CLUB.replace("[bodies.section]", &meets);
    let edits = owned(edits);
    Scenario::parse_with("club", &text, &edits)
        .map(|(scenario, ..)| scenario)
        .map_err(|problems| problems.to_string())
}

fn club(meets: &str, edits: &[(&str, &str)]) -> Scenario {
    parse(meets, edits).unwrap_or_else(|problems| panic!("{problems}"))
}

/// The events of one run, each with its day.
fn history(scenario: &Scenario) -> Vec<(u32, Event)> {
    let mut sim = Simulation::new(scenario, 0);
    let mut events = Vec::new();
    while sim.step() {
        events.extend(sim.events().iter().map(|event| (sim.world().now().0 - 1, *event)));
    }
    events
}

fn days(events: &[(u32, Event)], is_wanted: impl Fn(&Event) -> bool) -> Vec<u32> {
    events.iter().filter(|(_, event)| is_wanted(event)).map(|(day, _)| *day).collect()
}

fn meeting_days(scenario: &Scenario) -> Vec<u32> {
    days(&history(scenario), |event| matches!(event, Event::Met(..)))
}

/// For each proposal that a meeting took up: the day of its submission, and that of the meeting.
fn waits(events: &[(u32, Event)]) -> Vec<(u32, u32)> {
    let submitted = days(events, |event| matches!(event, Event::Submitted(_)));
    events
        .iter()
        .filter_map(|(day, event)| {
            if let Event::Tabled(_, p, _) = event { Some((submitted[p.idx()], *day)) } else { None }
        })
        .collect()
}

fn shortest_and_longest_wait(scenario: &Scenario) -> (u32, u32) {
    let waits: Vec<_> = waits(&history(scenario)).into_iter().map(|(from, to)| to - from).collect();
    (
        *waits.iter().min().expect("something is decided"),
        *waits.iter().max().expect("something is decided"),
    )
}

#[test]
fn meetings_in_named_months_keep_their_dates() {
    assert_eq!(meeting_days(&club("months = ['May']", &[])), [134, 499]);
    assert_eq!(meeting_days(&club("months = ['may']", &[("starts_on", "'15 May'")])), [0, 365]);
    assert_eq!(meeting_days(&club("months = ['May']", &[("starts_on", "'16 May'")])), [364, 729]);
    assert_eq!(
        meeting_days(&club("months = ['April', 'February'], day = 31", &[])),
        [58, 119, 423, 484]
    );
    assert_eq!(meeting_days(&club("every = '12 months'", &[])), [359, 719]);
}

#[test]
fn waits_reach_the_estimated_bounds_and_stay_within_them() {
    for (meets, bounds) in [
        ("every = '7 days'", (0, 6)),
        ("every = '7 days', notice = '10 days'", (10, 16)),
        ("months = ['January', 'March', 'June', 'October'], notice = '3 days'", (3, 124)),
        ("special = {}", (0, 0)),
        ("notice = '3 days', special = {}", (3, 6)),
        ("every = '30 days', notice = '20 days', special = { notice = '2 days' }", (2, 4)),
        ("every = '30 days', special = { unless_within = '9 days' }", (0, 9)),
    ] {
        let scenario = club(meets, &[("proposals.ideas.arrivals", "1"), ("horizon", "'3 years'")]);
        let kind = &scenario.kinds[0];
        let (best, worst) = bounds;
        let timing = scenario.timing(kind, Money(1), &[MEMBERS]);
        assert_eq!(shortest_and_longest_wait(&scenario), bounds, "{meets}");
        assert_eq!((timing.best, timing.worst), (Some(Ticks(best)), Ok(Ticks(worst))), "{meets}");
        assert_eq!(scenario.longest_route(kind), Ticks(worst + 1), "{meets}");
    }
}

#[test]
fn a_special_meeting_needs_enough_supporters_of_the_proposal() {
    for (callers, edits, is_called) in [
        ("share = '30%'", &[][..], true),
        ("share = '> 30%'", &[], false),
        ("share = '100%'", &[WELCOME], true),
        ("members = 3", &[], true),
        ("members = 4", &[], false),
        ("members = 3, share = '90%'", &[], true),
        ("bodies = ['board']", &[], false),
        ("bodies = ['board']", &[WELCOME], true),
        ("bodies = ['board', 'section']", &[], true),
        ("bodies = ['members']", &[], false),
    ] {
        let n_meetings =
            meeting_days(&club(&format!("months = ['May'], special = {{ {callers} }}"), edits))
                .len();
        assert!(
            if is_called { n_meetings > 30 } else { n_meetings == 2 },
            "{callers}: {n_meetings}"
        );
    }
}

#[test]
fn notice_is_waived_only_if_all_agree() {
    let special = "notice = '10 days', special = { members = 1 }";
    let wait = |meets: &str, edits| shortest_and_longest_wait(&club(meets, edits));
    assert_eq!(wait(&format!("{special}, waivable = true"), &[WELCOME]), (0, 0));
    assert_eq!(wait(special, &[WELCOME]).0, 10);
    let called = history(&club(&format!("{special}, waivable = true"), &[]));
    assert!(called.iter().any(|(_, event)| matches!(event, Event::MeetingCalled(..))));
    assert!(
        called
            .iter()
            .all(|(day, event)| !matches!(event, Event::MeetingCalled(.., on) if *on != day + 10))
    );
    let events = history(&club(
        "every = '7 days', notice = '10 days', waivable = true, attendance = 0.9",
        &[],
    ));
    let full = days(&events, |event| matches!(event, Event::Met(_, 10, _)));
    let early: Vec<_> = waits(&events).into_iter().filter(|(from, to)| to - from < 10).collect();
    assert!(early.len() > 5 && early.iter().all(|(_, to)| full.contains(to)), "{early:?}");
}

#[test]
fn a_meeting_without_a_quorum_is_reconvened_once_for_the_same_business() {
    let run = |more: &str| {
        history(&club(&format!("months = ['May'], attendance = 0.5, quorum = 1{more}"), &[]))
    };
    let met = |events: &[(u32, Event)], is_quorate| {
        days(events, |event| matches!(event, Event::Met(.., it) if *it == is_quorate))
    };
    assert_eq!(met(&run(""), false), [134, 499]);
    assert_eq!(met(&run(", reconvene = { after = '45 days' }"), false), [134, 179, 499, 544]);
    let events = run(", reconvene = { after = '45 days', quorum = 0 }");
    assert_eq!(met(&events, true), [179, 544]);
    let submitted = days(&events, |event| matches!(event, Event::Submitted(_)));
    assert!(submitted.iter().any(|day| (135..=179).contains(day)));
    let next = |day: &u32| (*day, if *day <= 134 { 179 } else { 544 });
    assert_eq!(
        waits(&events),
        submitted.iter().filter(|day| **day <= 499).map(next).collect::<Vec<_>>()
    );
    let idle = club(
        "months = ['May'], attendance = 0.5, quorum = 1, reconvene.after = '9 days'",
        &[("proposals.ideas.arrivals", "0")],
    );
    assert_eq!(meeting_days(&idle), [134, 499]);
}

#[test]
fn proposals_wait_for_the_next_window() {
    for (windows, last_day) in
        [("{ months = ['February'] }", 58), ("{ months = ['February'], lasts = '10 days' }", 40)]
    {
        let edits = [
            ("decisions.operational.windows", windows),
            ("proposals.ideas.arrivals", "4"),
            ("horizon", "'400 days'"),
        ];
        let scenario = club("every = '1 day'", &edits);
        let waits = waits(&history(&scenario));
        assert!(
            [30, last_day, last_day + 1]
                .iter()
                .all(|day| waits.iter().any(|(from, _)| from == day))
        );
        assert!(
            waits
                .iter()
                .all(|(from, to)| *to == (*from).max(if *from <= last_day { 31 } else { 396 })),
            "{windows}"
        );
        assert_eq!(
            scenario.timing(&scenario.kinds[0], Money(1), &[MEMBERS]).worst,
            Ok(Ticks(395 - last_day))
        );
    }
}

#[test]
fn a_seat_is_lost_on_the_morning_after_the_last_missed_meeting_and_then_refilled() {
    let elected = (
        "bodies.members.elected",
        "{ by = 'board', seats = 1, term = '3 years', by_election = '5 days' }",
    );
    let run = |meets: &str| history(&club(&format!("every = '100 days', {meets}"), &[elected]));
    let lost =
        |events: &[(u32, Event)]| days(events, |event| matches!(event, Event::SeatForfeited(..)));
    let events = run("attendance = 0, seat_lost_after = 3");
    assert_eq!(lost(&events), [300, 600]);
    assert_eq!(days(&events, |event| matches!(event, Event::Elected(..))), [0, 305, 605]);
    assert_eq!(lost(&run("attendance = 0")), [0; 0]);
    let events =
        history(&club("every = '7 days', attendance = 0.5, seat_lost_after = 2", &[elected]));
    let missed = days(&events, |event| matches!(event, Event::Met(_, 0, _)));
    assert!(
        lost(&events).len() > 5
            && lost(&events)
                .iter()
                .all(|day| missed.contains(&(day - 1)) && missed.contains(&(day - 8)))
    );
}

#[test]
fn a_change_of_the_rules_can_bring_in_special_meetings() {
    let change = (
        "changes.reform",
        "{ at = '700 days', set = { 'bodies.members.meets.special' = { notice = '4 days' } } }",
    );
    assert_eq!(meeting_days(&club("months = ['May']", &[change]))[..3], [134, 499, 704]);
}

#[test]
fn an_edit_removes_a_meeting_rule_or_replaces_the_schedule() {
    let edited = |meets, key, value| {
        meeting_days(&club(meets, &[(&format!("bodies.members.meets.{key}"), value)]))
    };
    assert_eq!(edited("months = ['May'], special = {}", "special", "none"), [134, 499]);
    assert_eq!(edited("months = ['May'], day = 1", "every", "'300 days'"), [299, 599]);
    assert_eq!(edited("every = '7 days'", "months", "['May']"), [134, 499]);
}

#[test]
fn contradictory_meeting_rules_are_refused() {
    for (meets, edits, message) in [
        ("quorum = 0.5", &[][..], "expected `every`, `months` or `special`"),
        ("every = '7 days', months = ['May']", &[], "found both"),
        ("every = '7 days', day = 3", &[], "expected `months` beside `day`"),
        ("months = ['May'], day = 32", &[], "from 1 to 31, found 32"),
        ("months = []", &[], "at least one month"),
        ("months = ['Febuary']", &[], "`February`"),
        ("months = ['May', 'may']", &[], "listed twice"),
        ("special = { members = 0 }", &[], "at least 1 member"),
        ("special = { bodies = ['bord'] }", &[], "`board`"),
        ("special = { unless_within = '9 days' }", &[], "no regular meetings"),
        ("every = '7 days', reconvene = { after = '1 day' }", &[], "never reconvened"),
        ("every = '7 days', seat_lost_after = 3", &[], "only an elected seat"),
        ("every = '7 days'", &[("starts_on", "'2026-04-01'")], "without a year"),
        (
            "every = '7 days'",
            &[("decisions.operational.windows", "{ months = ['May'], lasts = '0 days' }")],
            "above 0",
        ),
    ] {
        let problems = parse(meets, edits).err().unwrap_or_default();
        assert!(problems.contains(message), "{meets}: {problems}");
    }
}
