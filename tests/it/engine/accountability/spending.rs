//! Limits, wallets, the reserve and regular income, each at its boundary.

use super::*;
use folkmoot_engine::scenario::SpendingControl;

/// The board passes everything, within a day.
const APPROVING: [Edit; 3] = [
    ("bodies.board.meets.every", "'1 day'"),
    ("people.trustees.theta", "99"),
    ("decisions.operational.route", CONSENT),
];
const CONSENT: &str = "[{ consent = { body = 'board' } }]";
const BUSY: Edit = ("cells.staff.work.arrivals", "'1 per day'");
const LIMITS: [&str; 3] =
    ["decisions.operational.limit", "cells.staff.limit", "bodies.board.limit"];

/// How many proposals were paid in each of the first three periods of 100 days.
fn paid_by_period(scenario: &Scenario) -> [usize; 3] {
    let paid = Run::of(scenario, 0).decided(Outcome::Executed);
    [0, 1, 2].map(|period| paid.iter().filter(|(day, _)| day / 100 == period).count())
}

fn controls(run: &Run) -> Vec<(u32, SpendingControl)> {
    run.find(|event| if let Event::OverLimit(_, control) = event { Some(control) } else { None })
}

#[test]
fn a_proposal_of_exactly_the_largest_size_is_paid_and_one_cent_more_is_not() {
    for (path, outcome) in
        LIMITS.into_iter().zip([Outcome::Rejected, Outcome::Rejected, Outcome::Unfunded])
    {
        let [at, beyond] = ["{ request = 5_000 }", "{ request = 4_999.99 }"]
            .map(|limit| charity(&APPROVING, &[(path, limit)]));
        let at = Run::of(&at, 0);
        let beyond = Run::of(&beyond, 0);
        let n_paid = at.decided(Outcome::Executed).len();
        assert!(n_paid > 10 && controls(&at).is_empty(), "{path}");
        assert_eq!(
            (beyond.decided(outcome).len(), controls(&beyond).len()),
            (n_paid, n_paid),
            "{path}"
        );
        assert_eq!(beyond.world().treasury().free(), money(1_000_000), "{path}");
    }
}

#[test]
fn a_limit_per_period_is_reached_exactly_and_begins_anew_without_carrying_over() {
    for path in LIMITS {
        for (amount, n_paid) in [("15_000", 3), ("14_999.99", 2)] {
            let limit = format!("{{ amount = {amount}, every = '100 days' }}");
            assert_eq!(
                paid_by_period(&charity(&APPROVING, &[BUSY, (path, &limit)])),
                [n_paid; 3],
                "{path} {amount}"
            );
        }
    }
}

#[test]
fn a_proposal_that_a_limit_rejects_is_no_local_decision() {
    let scenario = charity(&[UNCHECKED], &[("cells.staff.limit", "{ request = 1 }")]);
    assert!(Estimate::of(&values(&scenario, "local_share", 2)).is_nil());
}

#[test]
fn a_later_vote_lifts_the_limit_of_a_body_and_silence_does_not() {
    let common = [
        &APPROVING[..],
        &[("bodies.board.limit", "{ request = 1 }"), ("cells.staff.people.theta", "99")],
    ]
    .concat();
    for (later, is_paid) in [
        ("consent = { body = 'staff' }", true),
        ("optimistic = { body = 'staff', window = '2 days', objections = { seats = 1 } }", false),
        ("timelock = { delay = '2 days' }", false),
    ] {
        let route =
            format!("[{{ consent = {{ body = 'board' }} }}, {{ name = 'later', {later} }}]");
        assert_eq!(
            paid_by_period(&charity(&common, &[("decisions.operational.route", &route)]))[0] > 0,
            is_paid,
            "{later}"
        );
    }
}

#[test]
fn a_wallet_is_all_that_its_holders_can_spend() {
    for (wallet, paid) in [
        ("{ amount = 15_000 }", [3, 0, 0]),
        ("{ amount = 14_999.99 }", [2, 0, 0]),
        ("{ amount = 15_000, every = '100 days' }", [3, 3, 3]),
        ("{ amount = 14_999.99, every = '100 days' }", [2, 2, 2]),
    ] {
        assert_eq!(
            paid_by_period(&charity(&[UNCHECKED, BUSY], &[("cells.staff.wallet", wallet)])),
            paid,
            "{wallet}"
        );
    }
}

#[test]
fn a_thief_takes_no_more_than_the_wallet_holds_but_a_budget_limits_nothing() {
    let common = [UNCHECKED, NO_HONEST_WORK, THIEF, ("adversary.plan.0.self_deal.diverted", "1")];
    let stolen = |edit| Run::of(&charity(&common, &[edit]), 0).world().treasury().diverted();
    assert_eq!(stolen(("cells.staff.wallet", "{ amount = 25_000 }")), money(25_000));
    assert_eq!(
        stolen(("cells.staff.budget", "{ amount = 25_000, every = '1 year' }")),
        money(370_000)
    );
}

#[test]
fn each_accepted_refill_moves_its_cost_into_the_wallet() {
    let refill = "{ body = 'board', kind = 'discipline', refills = 'staff', arrivals = '1 per month', size = 5_000 }";
    let scenario = charity(
        &[UNCHECKED, BUSY],
        &[("cells.staff.wallet", "{ amount = 0 }"), ("proposals.refill", refill)],
    );
    let run = Run::of(&scenario, 0);
    let is_refill = |proposal: ProposalId| {
        scenario.sources[run.world().proposals().source()[proposal.idx()].idx()].name == "refill"
    };
    let n_refills =
        run.decided(Outcome::Executed).iter().filter(|(_, proposal)| is_refill(*proposal)).count()
            as u64;
    let pool = run.world().treasury();
    assert!(n_refills > 2 && pool.spent() > Money(0));
    assert_eq!(pool.spent() + pool.committed() + pool.budgeted(), money(5_000 * n_refills));
    assert_eq!(pool.free(), money(1_000_000 - 5_000 * n_refills));
}

#[test]
fn only_a_kind_that_uses_the_reserve_spends_it() {
    let free =
        |edits: &[Edit]| Run::of(&charity(&[UNCHECKED, BUSY], edits), 0).world().treasury().free();
    let reserve = ("treasury.reserve", "985_000");
    assert_eq!(free(&[reserve]), money(985_000));
    assert_eq!(free(&[("treasury.reserve", "985_000.01")]), money(990_000));
    assert_eq!(free(&[reserve, ("decisions.operational.uses_reserve", "true")]), Money(0));
    assert_eq!(
        free(&[reserve, ("cells.staff.wallet", "{ amount = 50_000, every = '30 days' }")]),
        money(985_000)
    );
    assert_eq!(
        free(&[reserve, ("cells.staff.budget", "{ amount = 50_000, every = '30 days' }")]),
        money(985_000)
    );
}

#[test]
fn income_arrives_from_the_first_day_and_limits_an_organisation_without_pledges() {
    let income = [
        ("people.donors.pledge", "0"),
        ("treasury.income", "{ amount = 10_000, every = '100 days' }"),
    ];
    let scenario = charity(&[UNCHECKED, BUSY], &income);
    assert_eq!(paid_by_period(&scenario), [2, 2, 2]);
    assert_eq!(
        [Run::of(&scenario, 0).world().treasury().paid_in(), scenario.total_income()],
        [money(40_000); 2]
    );
}

#[test]
fn the_adversary_cuts_its_proposals_down_to_a_limit() {
    let scenario = charity(
        &[UNCHECKED, NO_HONEST_WORK, THIEF],
        &[("decisions.operational.limit", "{ request = 4_000 }")],
    );
    let run = Run::of(&scenario, 0);
    assert!(controls(&run).is_empty());
    assert_eq!(run.world().treasury().diverted(), money(37 * 2_000));
}

#[test]
fn no_control_makes_a_proposal_for_more_than_there_is_payable() {
    let greedy = (
        "adversary.plan.0.self_deal",
        "{ share_of_pool = 1, diverted = '50%', every = '10 days' }",
    );
    for control in [
        ("treasury.reserve", "0"),
        ("cells.staff.limit", "{ request = 9 }"),
        ("cells.staff.wallet", "{ amount = 9 }"),
    ] {
        let scenario = charity(&[UNCHECKED, THIEF, greedy], &[control]);
        assert_eq!(Run::of(&scenario, 0).world().treasury().diverted(), Money(0), "{control:?}");
    }
}
