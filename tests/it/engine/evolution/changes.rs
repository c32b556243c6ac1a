//! When changes begin and end, and what that does to proposals, seats and notices.

use super::{
    EVERY_KEY, Edit, Estimate, FRIENDS, ROUTE, Run, THIEF, UNCHECKED, began, edited, events, money,
    runs, spells, trust,
};
use folkmoot_base::units::ProposalId;
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::scenario::Scenario;

const LIFECYCLE: &str = include_str!("../../../../scenarios/partnership_lifecycle.toml");

#[test]
#[ignore = "gate"]
fn a_change_that_never_begins_leaves_all_events_identical() {
    let change = "{ when = [{ members = { above = 999 } }], pending = 'restart', does = [{ loses = 1 }], \
                  set = { 'decisions.operational.open_at_most' = 1, audit = { every = '9 days' } } }";
    for number in 0..60 {
        let text = crate::engine::random::static_scenario(number);
        assert!(
            events(&edited(&text, &[])) == events(&edited(&text, &[("changes.x", change)])),
            "scenario {number}"
        );
    }
}

#[test]
fn an_edit_on_day_0_equals_the_same_edit_of_the_file() {
    let meets = ("bodies.board.meets", "{ every = '7 days', attendance = 0.8 }");
    let common = [THIEF, FRIENDS, meets, ("cells.staff.day_rate", "150")];
    for (path, value) in [
        ("decisions.operational.route.board.vote.period", "'3 days'"),
        ("decisions.operational.route.+", "{ name = 'cell', consent = { body = 'own_cell' } }"),
        (ROUTE, "[{ consent = { body = 'board' } }]"),
        ("people.friends.seats", "['board']"),
        ("bodies.board.meets.every", "'30 days'"),
        ("cells.staff.work.arrivals", "'2 per month'"),
        ("cells.staff.limit", "{ request = 100 }"),
        ("audit", "{ every = '30 days', cost = 100 }"),
    ] {
        let change = format!("{{ set = {{ '{path}' = {value} }} }}");
        let [unchanged, set, changed] = [("seed", "1"), (path, value), ("changes.x", &change)]
            .map(|edit| events(&trust(&[&common[..], &[("seed", "1"), edit]].concat())));
        assert!(set != unchanged && set == changed, "{path}");
    }
}

#[test]
fn a_change_begins_on_the_first_morning_on_which_all_its_gates_hold() {
    let cases: &[(&str, &[u32])] = &[
        ("{}", &[0]),
        ("{ at = '199 days' }", &[199]),
        ("{ at = '200 days' }", &[]),
        ("{ never = true }", &[]),
        ("{ after = ['first'] }", &[11]),
        ("{ after = ['first'], wait = '20 days' }", &[30]),
        ("{ after = ['first'], wait = '20 days', at = '31 days' }", &[31]),
        ("{ after = ['first', 'second'], wait = '20 days' }", &[70]),
        ("{ every = '30 days' }", &[30]),
        ("{ after = ['first'], every = '30 days', at = '40 days' }", &[40]),
        ("{ after = ['first'], every = '30 days', at = '41 days' }", &[70]),
        ("{ every = '60 days', again_after = '60 days' }", &[60, 120, 180]),
        ("{ every = '60 days', again_after = '61 days' }", &[60, 180]),
        ("{ chance = 0 }", &[]),
        ("{ when = [{ members = { above = 10 } }] }", &[0]),
        ("{ when = [{ members = { above = 11 } }] }", &[]),
        ("{ when = [{ members = { of = 'board', at_most = 5 } }] }", &[0]),
        ("{ when = [{ members = { of = 'staff', at_most = 3 } }] }", &[]),
        ("{ when = [{ members = { above = 11 } }, { exits = { at_most = 0 } }] }", &[0]),
        ("{ when = [{ members = { above = 11 }, exits = { at_most = 0 } }] }", &[]),
    ];
    for (change, days) in cases {
        let others =
            [("changes.first", "{ at = '10 days' }"), ("changes.second", "{ at = '50 days' }")];
        assert_eq!(began(&[others[0], others[1], ("changes.x", change)]), *days, "{change}");
    }
}

#[test]
fn a_change_lasts_exactly_its_time_and_recurs_after_its_pause() {
    for (again, expected) in [
        ("", [vec![20], vec![80]]),
        (", again_after = '30 days'", [vec![20, 110], vec![80, 170]]),
        (", again_after = '0 days'", [vec![20, 80, 140], vec![80, 140]]),
    ] {
        let change = format!(
            "{{ at = '20 days', lasts = '60 days', set = {{ 'cells.staff.limit' = {{ request = 1 }} }}{again} }}"
        );
        let scenario = trust(&[
            ("changes.x", &change),
            ("cells.staff.work.arrivals", "'12 per day'"),
            UNCHECKED,
        ]);
        let run = Run::of(&scenario, 0);
        assert_eq!(spells(&run), expected);
        let mut limited = run.days(|event| matches!(event, Event::OverLimit(..)));
        limited.dedup();
        assert_eq!(
            limited,
            expected[0].iter().flat_map(|day| *day..day + 60).collect::<Vec<u32>>()
        );
    }
}

#[test]
fn a_count_over_a_period_covers_exactly_the_days_before() {
    let leaver = (
        "changes.gone",
        "{ at = '40 days', does = [{ leaves = { group = 'trustees', count = 1 } }] }",
    );
    let cases: [(&str, fn(Event) -> bool); 4] = [
        ("thefts_found", |event| matches!(event, Event::Discovered(_))),
        ("suspected", |event| matches!(event, Event::Discovered(_))),
        ("completed", |event| matches!(event, Event::Completed(..))),
        ("exits", |event| matches!(event, Event::Left(..))),
    ];
    for ((key, is_counted), above) in cases.into_iter().zip([1, 1, 1, 0]) {
        let change = format!(
            "{{ when = [{{ {key} = {{ above = {above}, within = '15 days' }} }}], again_after = '1 day' }}"
        );
        let scenario = trust(&[UNCHECKED, THIEF, leaver, ("changes.x", &change)]);
        let run = Run::of(&scenario, 0);
        let counted = run.days(is_counted);
        let holds = |day: &u32| {
            counted.iter().filter(|at| (day.saturating_sub(15)..*day).contains(at)).count() > above
        };
        let expected: Vec<u32> = (0..200).filter(holds).collect();
        assert!(!expected.is_empty() && spells(&run)[0] == expected, "{key}");
    }
}

#[test]
fn a_stopped_theft_is_suspected_though_never_found() {
    let first_day = |key: &str| {
        let change = format!("{{ when = [{{ {key} = {{ above = 0 }} }}] }}");
        let watchful =
            [("people.trustees.context", "1"), ("adversary.plan.0.self_deal.diverted", "1")];
        began(&[THIEF, watchful[0], watchful[1], ("changes.x", &change)])
    };
    assert_eq!((first_day("suspected"), first_day("thefts_found")), (vec![8], vec![]));
}

#[test]
fn conditions_on_delay_backlog_and_runway_are_false_while_undefined() {
    let scenario = trust(&[]);
    let run = Run::of(&scenario, 0);
    let after = |is_it: fn(Event) -> bool| vec![run.days(is_it)[0] + 1];
    for (condition, days) in [
        ("delay_days = { at_most = 7 }", after(|event| matches!(event, Event::Decided(..)))),
        ("delay_days = { above = 7 }", vec![]),
        ("backlog = { at_most = 0 }", vec![0]),
        ("backlog = { above = 0 }", after(|event| matches!(event, Event::Submitted(_)))),
        ("runway_days = { at_most = 1e9 }", after(|event| matches!(event, Event::Completed(..)))),
    ] {
        assert_eq!(
            began(&[("changes.x", &format!("{{ when = [{{ {condition} }}] }}"))]),
            days,
            "{condition}"
        );
    }
    let unlimited = [
        ("people.donors.pledge", "0"),
        ("changes.x", "{ when = [{ runway_days = { at_most = 1e9 } }] }"),
    ];
    assert_eq!(began(&unlimited), [0; 0]);
}

#[test]
fn a_chance_comes_about_at_its_rate() {
    let scenario =
        trust(&[("horizon", "'10 days'"), ("changes.x", "{ chance = '1 per 10 days' }")]);
    let share = Estimate::of(
        &runs(&scenario, 1_000).map(|run| spells(&run)[0].len() as f64).collect::<Vec<f64>>(),
    );
    assert!(share.agrees_with(0.632), "{share:?}");
}

#[test]
fn open_proposals_finish_their_route_or_restart_at_both_ends_of_a_change() {
    for pending in ["finish", "restart"] {
        let change = format!(
            "{{ at = '50 days', lasts = '30 days', pending = '{pending}', \
             set = {{ '{ROUTE}' = [{{ name = 'wait', timelock = {{ delay = '10 days' }} }}] }} }}"
        );
        let scenario = trust(&[
            ("cells.staff.work.arrivals", "'3 per day'"),
            ("horizon", "'100 days'"),
            ("changes.x", &change),
        ]);
        let run = Run::of(&scenario, 0);
        let table = run.world().proposals();
        for (submitted, decided) in
            table.submitted().iter().zip(table.decided()).filter(|(submitted, _)| submitted.0 < 90)
        {
            let expected = match (submitted.0, pending) {
                (43..50, "restart") => 60,
                (70..80, "restart") => 87,
                (day @ 50..80, _) => day + 10,
                (day, _) => day + 7,
            };
            assert_eq!(decided.0, expected, "{pending}: submitted on day {}", submitted.0);
        }
    }
}

#[test]
fn a_restart_keeps_what_was_read_drops_ballots_and_returns_bonds() {
    let restart = "{ at = '50 days', pending = 'restart', set = { 'decisions.operational.route' = [{ council = { body = 'board', approvals = 3 } }] } }";
    let busy = [
        ("cells.staff.work.arrivals", "'1 per day'"),
        ("horizon", "'51 days'"),
        ("changes.x", restart),
    ];
    let scenario = trust(&busy);
    let run = Run::of(&scenario, 0);
    let restarted = run
        .find(|event| if let Event::Restarted(proposal) = event { Some(proposal) } else { None });
    assert!(!restarted.is_empty());
    for (_, proposal) in restarted {
        assert_eq!(
            run.days(|event| matches!(event, Event::Read(party, read) if read == proposal && run.group(party) == "trustees"))
                .len(),
            5
        );
        assert_eq!(
            run.days(|event| matches!(event, Event::Voted(_, on, _) if on == proposal)).len(),
            10
        );
    }
    let bonded = [
        (ROUTE, "[{ dispute = { body = 'board', bond = 10, window = '99 days' } }]"),
        ("cells.staff.people.purse", "10_000"),
        ("people.trustees.purse", "5"),
    ];
    let scenario = trust(&[&busy[..], &bonded].concat());
    let run = Run::of(&scenario, 0);
    let staked = run.days(|event| matches!(event, Event::Staked(..)));
    let returned =
        run.days(|event| matches!(event, Event::PaidBack(_, _, amount) if amount == money(10)));
    assert!(!staked.is_empty() && returned == vec![50; staked.len()]);
}

#[test]
fn proposals_do_not_wait_for_meetings_that_have_ended_with_a_change() {
    let change = "{ lasts = '50 days', set = { 'bodies.board.meets' = { every = '60 days', attendance = 1 } } }";
    let scenario = trust(&[(ROUTE, "[{ consent = { body = 'board' } }]"), ("changes.x", change)]);
    assert_eq!(Run::of(&scenario, 0).days(|event| matches!(event, Event::Decided(..)))[0], 50);
}

#[test]
fn a_lost_seat_counts_at_once_and_a_new_seat_from_the_next_stage() {
    let change = "{ at = '50 days', set = { 'people.trustees.seats' = [], 'people.friends.seats' = ['board'] } }";
    let slow = [("cells.staff.work.arrivals", "'1 per day'"), ("people.trustees.attention", "0.5")];
    let scenario = trust(&[FRIENDS, slow[0], slow[1], ("changes.x", change)]);
    let run = Run::of(&scenario, 0);
    let submitted = |proposal: ProposalId| run.world().proposals().submitted()[proposal.idx()].0;
    let ballots = run.find(|event| {
        if let Event::Voted(party, on, _) = event {
            Some((run.group(party), submitted(on)))
        } else {
            None
        }
    });
    assert!(ballots.iter().all(|(day, (group, submitted))| if *group == "trustees" {
        *day < 50
    } else {
        *submitted >= 50
    }));
    assert!(ballots.iter().any(|(_, (group, _))| *group == "friends"));
}

#[test]
fn a_notice_keeps_the_exit_terms_of_its_day() {
    let departures = |edit: &str, day: &str| {
        let change = format!("{{ at = '{day} days', set = {{ {edit} }} }}");
        let exit: Edit = ("exit", "{ takes = 'own_uncommitted', notice = { length = '30 days' } }");
        let idle = ("cells.staff.work.size", "0");
        let scenario =
            trust(&[exit, idle, ("people.donors.exit_threshold", "99"), ("changes.x", &change)]);
        Run::of(&scenario, 0)
            .find(|event| if let Event::Left(_, _, paid) = event { Some(paid) } else { None })
    };
    let harsher = "'exit.penalty' = '50%', 'exit.notice.length' = '60 days'";
    assert_eq!(departures(harsher, "0"), [(60, money(250_000)); 2]);
    assert_eq!(departures(harsher, "1"), [(30, money(500_000)); 2]);
    assert_eq!(
        departures("'exit.fork' = { above = 0.1, window = '90 days' }", "1"),
        [(30, money(500_000)); 2]
    );
}

#[test]
fn ideas_keep_their_numbers_while_their_stream_pauses() {
    let ideas = |edits: &[Edit]| {
        let scenario =
            trust(&[&[("cells.staff.work.size", "{ uniform = [1, 9_000] }")], edits].concat());
        let run = Run::of(&scenario, 0);
        run.find(|event| {
            if let Event::Submitted(idea) = event {
                Some(run.world().proposals().cost()[idea.idx()])
            } else {
                None
            }
        })
    };
    let delayed =
        ideas(&[]).into_iter().map(|(day, cost)| (if day < 50 { day } else { day + 40 }, cost));
    let pause = (
        "changes.x",
        "{ at = '50 days', lasts = '40 days', set = { 'cells.staff.work.arrivals' = 0 } }",
    );
    assert_eq!(ideas(&[pause]), delayed.filter(|(day, _)| *day < 200).collect::<Vec<_>>());
}

#[test]
fn the_resolved_text_gives_the_same_scenario_and_the_same_run() {
    for scenario in [edited(LIFECYCLE, &[]), Scenario::load(EVERY_KEY).expect("it is valid")] {
        let again = edited(&scenario.resolved, &[]);
        assert_eq!(again.resolved, scenario.resolved);
        assert!(events(&again) == events(&scenario));
    }
    assert_eq!(edited(LIFECYCLE, &[]).all_versions().count(), 14);
}

#[test]
fn under_freezes_a_version_with_its_prerequisites_and_newcomers() {
    let changes = [
        FRIENDS,
        ("people.friends.later", "true"),
        (
            "changes.first",
            "{ at = '9 days', does = [{ joins = { group = 'friends' } }], set = { 'people.friends.seats' = ['board'] } }",
        ),
        (
            "changes.x",
            "{ after = ['first'], lasts = '5 days', set = { 'decisions.operational.route.board.vote.period' = '2 days' } }",
        ),
    ];
    let frozen = |names: &str| trust(&[&changes[..], &[("under", names)]].concat());
    let written = [
        FRIENDS,
        ("people.friends.seats", "['board']"),
        ("decisions.operational.route.board.vote.period", "'2 days'"),
    ];
    assert!(events(&frozen("'x'")) == events(&trust(&written)));
    assert!(
        events(&frozen("'none'"))
            == events(&trust(&[&changes[..], &[("changes.first", "none")]].concat()))
    );
    assert!(Run::of(&frozen("'x'"), 0).decided(Outcome::Executed).len() > 5);
}

#[test]
fn a_change_that_is_switched_off_never_begins_nor_do_those_after_it() {
    let changes = [("changes.first", "{}"), ("changes.x", "{ after = ['first'] }")];
    assert_eq!(began(&changes), [1]);
    for path in ["changes.x", "changes.first", "changes"] {
        assert_eq!(began(&[changes[0], changes[1], (path, "none")]), [0; 0], "{path}");
    }
}
