//! Members who come and go, and cells that form, split and close.

use super::{ANNEX, Edit, Estimate, FRIENDS, ROUTE, Run, THIEF, UNCHECKED, money, runs, trust};
use folkmoot_base::units::{CellId, GroupId, Money, PartyId};
use folkmoot_engine::control::procedures;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Event, Outcome, Reason};

const TRUSTEES: GroupId = GroupId(1);
const LATER: Edit = ("people.friends.later", "true");
const FRIENDS_JOIN: Edit =
    ("changes.x", "{ at = '30 days', does = [{ joins = { group = 'friends' } }] }");
const SPLIT: Edit =
    ("changes.x", "{ at = '60 days', does = [{ splits = { cell = 'staff', into = 'annex' } }] }");

fn transfers(run: &Run) -> Vec<(u32, (PartyId, PartyId))> {
    run.find(|event| if let Event::Transferred(from, to) = event { Some((from, to)) } else { None })
}

#[test]
fn a_place_is_filled_for_the_share_of_time_that_turnover_and_replacement_give() {
    let churn = [
        ("people.trustees.turnover", "'1 per 60 days'"),
        ("people.trustees.replaced_after", "'30 days'"),
    ];
    let scenario = trust(&[
        churn[0],
        churn[1],
        ("horizon", "'2300 days'"),
        ("cells.staff.work.arrivals", "0"),
    ]);
    let filled = |replicate| {
        let mut sim = Simulation::new(&scenario, replicate);
        let counts =
            std::iter::from_fn(|| sim.step().then(|| sim.world().members_of(TRUSTEES).count()));
        counts.skip(300).sum::<usize>() as f64 / (5.0 * 2_000.0)
    };
    let share = Estimate::of(&(0..60).map(filled).collect::<Vec<f64>>());
    assert!(share.agrees_with(1.0 / 1.5) && share.error < 0.005, "{share:?}");
}

#[test]
fn newcomers_arrive_at_their_rate_once_their_group_is_there() {
    let scenario =
        trust(&[FRIENDS, LATER, FRIENDS_JOIN, ("people.friends.joins", "'1 per 10 days'")]);
    let n_joined = |run: Run| {
        let days = run.days(|event| matches!(event, Event::Joined(_)));
        assert_eq!(days[..3], [30; 3]);
        days.len() as f64
    };
    assert!(
        Estimate::of(&runs(&scenario, 200).map(n_joined).collect::<Vec<f64>>())
            .agrees_with(3.0 + 17.0)
    );
}

#[test]
fn everybody_is_replaced_but_those_whom_a_change_sends_away() {
    let departures = |edit: Edit| {
        let scenario = trust(&[FRIENDS, ("people.friends.replaced_after", "'150 days'"), edit]);
        let run = Run::of(&scenario, 0);
        [
            run.days(|event| matches!(event, Event::Left(..))),
            run.days(|event| matches!(event, Event::Joined(_))),
        ]
    };
    let [left, joined] = departures(("people.friends.exit_threshold", "99"));
    assert_eq!(joined, [left[0] + 150; 3]);
    assert_eq!(
        departures(("changes.x", "{ does = [{ leaves = { group = 'friends', count = 2 } }] }")),
        [vec![0, 0], vec![]]
    );
}

#[test]
fn a_newcomer_neither_votes_nor_proposes_until_its_waiting_time_is_over() {
    let common = [
        FRIENDS,
        ("people.friends.seats", "['board']"),
        ("people.friends.joins", "0"),
        ("bodies.board.votes_after", "'60 days'"),
        ("horizon", "'100 days'"),
        (
            "proposals.ideas",
            "{ body = 'board', kind = 'agreement', arrivals = '9 per day', size = 1, selective = false }",
        ),
    ];
    let planted = (
        "adversary",
        "{ insiders = { group = 'friends', seats = 0 }, plan = [{ join = { group = 'friends', count = 3 } }] }",
    );
    for (edit, day) in [(FRIENDS_JOIN, 90), (planted, 60)] {
        let scenario = trust(&[&common[..], &[edit]].concat());
        let run = Run::of(&scenario, 0);
        let is_new = |party| run.events.iter().any(|(_, event)| *event == Event::Joined(party));
        let newcomers: Vec<PartyId> = (0..run.world().parties().active().len())
            .map(PartyId::at)
            .filter(|party| is_new(*party))
            .collect();
        assert_eq!(
            run.days(
                |event| matches!(event, Event::Voted(party, ..) if newcomers.contains(&party))
            )[0],
            day
        );
        assert_eq!(run.days(|event| matches!(event, Event::Submitted(id) if newcomers.contains(&run.proposer(id))))[0], day);
    }
}

#[test]
fn the_tranches_of_a_newcomer_count_from_its_arrival() {
    let funders = [
        FRIENDS,
        ("people.friends.count", "0"),
        ("people.friends.joins", "0"),
        ("people.friends.pledge", "300"),
        ("people.friends.renewal", "-99"),
        ("people.friends.tranches", "{ count = 3, every = '50 days' }"),
        ("people.friends.seats", "['board']"),
    ];
    let planted = "{ insiders = { group = 'staff', seats = 1 }, plan = [{ join = { group = 'friends', count = 1, at = '30 days' } }] }";
    for edit in [
        ("changes.x", "{ at = '30 days', does = [{ joins = { group = 'friends', count = 1 } }] }"),
        ("adversary", planted),
    ] {
        let scenario = trust(&[&funders[..], &[edit]].concat());
        let mut sim = Simulation::new(&scenario, 0);
        let paid: Vec<Money> = std::iter::from_fn(|| {
            sim.step().then(|| sim.world().treasury().paid_in() - money(1_000_000))
        })
        .collect();
        assert_eq!(
            [29, 30, 79, 80, 130, 199].map(|day| paid[day]),
            [0, 100, 100, 200, 300, 300].map(money)
        );
    }
}

#[test]
fn a_body_whose_members_come_later_elects_on_the_day_they_come() {
    let council = (
        "bodies.council",
        "{ kind = 'council', elected = { by = 'board', seats = 2, term = '100 days' } }",
    );
    let scenario =
        trust(&[FRIENDS, LATER, FRIENDS_JOIN, council, ("people.friends.seats", "['council']")]);
    assert_eq!(
        Run::of(&scenario, 0).days(|event| matches!(event, Event::Elected(..))),
        [30, 30, 130, 130]
    );
}

#[test]
fn money_balances_through_a_loss_a_split_and_a_closing() {
    let scenario = trust(&[
        UNCHECKED,
        THIEF,
        ANNEX,
        SPLIT,
        ("cells.staff.skill", "0.2"),
        ("cells.staff.budget", "{ amount = 50_000, every = '30 days' }"),
        (
            "decisions.operational.instalments",
            "{ count = 3, every = '20 days', cost_above = 5_000 }",
        ),
        ("changes.fire", "{ at = '40 days', does = [{ loses = '20%' }] }"),
        ("changes.end", "{ at = '100 days', does = [{ leaves = { group = 'staff' } }] }"),
    ]);
    let mut sim = Simulation::new(&scenario, 0);
    (0..40).for_each(|_| _ = sim.step());
    let free = sim.world().treasury().free();
    while sim.step() {}
    let pool = sim.world().treasury();
    assert_eq!(
        (pool.lost(), pool.committed(), pool.budgeted()),
        (Money(free.0 / 5), Money(0), Money(0))
    );
    assert_eq!(pool.free() + pool.spent() + pool.diverted() + pool.lost(), money(1_000_000));
}

#[test]
fn a_closed_cell_withdraws_its_proposals_and_is_given_no_more_tasks() {
    let scenario = trust(&[
        (
            "proposals.tasks",
            "{ body = 'board', kind = 'operational', done_by = 'staff', arrivals = '1 per day', size = 100, selective = false }",
        ),
        ("changes.x", "{ at = '100 days', does = [{ leaves = { group = 'staff' } }] }"),
    ]);
    let run = Run::of(&scenario, 0);
    assert!(run.days(|event| matches!(event, Event::Completed(_, CellId(0)))).len() > 30);
    assert_eq!(run.days(|event| matches!(event, Event::Left(_, Reason::Planned, _))), [100; 4]);
    assert!(
        run.decided(Outcome::Withdrawn)
            .iter()
            .map(|(day, _)| *day)
            .eq([100].repeat(run.decided(Outcome::Withdrawn).len().max(1)))
    );
    assert_eq!(
        (
            run.world().n_open(),
            run.days(|event| matches!(event, Event::Submitted(_) | Event::Completed(..))).pop()
                < Some(100)
        ),
        (0, true)
    );
}

#[test]
fn a_split_moves_the_later_half_of_a_cell_with_their_state() {
    let scenario = trust(&[
        ANNEX,
        SPLIT,
        ("cells.staff.members", "9"),
        ("cells.staff.work.size", "900_000_000"),
    ]);
    let mut sim = Simulation::new(&scenario, 0);
    (0..60).for_each(|_| _ = sim.step());
    let state = |sim: &Simulation, party: PartyId| {
        (sim.world().ideals().of(party), sim.world().parties().satisfaction()[party.idx()])
    };
    let members = |sim: &Simulation| {
        let parties = scenario.cells.iter().map(|cell| {
            sim.world().members_of(cell.group).map(|party| state(sim, party)).collect()
        });
        parties.collect::<Vec<Vec<_>>>()
    };
    let before = members(&sim);
    sim.step();
    assert_eq!((members(&sim).concat(), members(&sim)[1].len()), (before.concat(), 4));
}

#[test]
fn a_notice_and_a_suspension_follow_a_member_into_the_new_cell() {
    let scenario = trust(&[
        ANNEX,
        SPLIT,
        ("cells.staff.people.exit_threshold", "99"),
        ("exit.notice.length", "'70 days'"),
        ("exit.notice.retractable", "false"),
    ]);
    let run = Run::of(&scenario, 0);
    let left =
        run.find(
            |event| if let Event::Left(party, ..) = event { Some(run.group(party)) } else { None },
        );
    assert_eq!(left, [(70, "staff"), (70, "staff"), (70, "annex"), (70, "annex")]);
    let thieves = [
        ("adversary.insiders.seats", "4"),
        ("adversary.plan.+", "{ take_turns = {} }"),
        ("sanctions", "{ suspend = '70 days', inquiry = 1 }"),
    ];
    let scenario = trust(&[&[UNCHECKED, THIEF, ANNEX, SPLIT], &thieves[..]].concat());
    let run = Run::of(&scenario, 0);
    assert_eq!(transfers(&run).len(), 2);
    for (_, (from, to)) in transfers(&run) {
        assert!(run.is_insider(to) && !run.is_insider(from));
        assert_eq!(
            run.days(|event| event == Event::Reinstated(to))[0],
            run.days(|event| event == Event::Suspended(from))[0] + 70
        );
    }
}

#[test]
fn a_contribution_in_kind_weighs_like_a_pledge_and_brings_no_money() {
    let weighted = [
        (ROUTE, "[{ vote = { body = 'board', period = '7 days', weight = 'contribution' } }]"),
        ("people.donors.seats", "['board']"),
        ("people.trustees.pledge", "10_000"),
    ];
    let [neither, in_kind, pledged] = [
        ("people.trustees.in_kind", "0"),
        ("people.trustees.in_kind", "290_000"),
        ("people.trustees.pledge", "300_000"),
    ]
    .map(|edit| {
        let scenario = trust(&[&weighted[..], &[edit]].concat());
        let power = procedures(&scenario).remove(0).control.expect("a game").power(&scenario);
        let indices: Vec<f64> =
            power.parties.iter().map(|party| party.shapley_shubik.value).collect();
        (indices, Run::of(&scenario, 0).world().treasury().paid_in())
    });
    assert!(in_kind.0 == pledged.0 && in_kind.0 != neither.0);
    assert!(in_kind.1 == neither.1 && in_kind.1 != pledged.1);
}
