//! Instalments and audits, and the balance of the treasury under all controls at once.

use super::*;

const INSTALMENTS: &str = "decisions.operational.instalments";
const NEVER_FOUND: Edit = ("adversary.discovery", "'36500 days'");

fn releases(run: &Run, of: ProposalId) -> Vec<(u32, Money)> {
    run.find(|event| {
        if let Event::Released(proposal, sum) = event {
            (proposal == of).then_some(sum)
        } else {
            None
        }
    })
}

#[test]
fn one_instalment_and_a_free_audit_that_finds_nothing_change_no_event() {
    let plain = charity(&[THIEF, UNCHECKED], &[]);
    for edit in [
        (INSTALMENTS, "{ count = 1, every = '30 days' }"),
        (INSTALMENTS, "{ count = 3, every = '30 days', cost_above = 10_000 }"),
        ("audit", "{ every = '30 days', finds = 0 }"),
    ] {
        assert_eq!(
            Run::of(&charity(&[THIEF, UNCHECKED], &[edit]), 0).events,
            Run::of(&plain, 0).events,
            "{edit:?}"
        );
    }
}

#[test]
fn instalments_are_equal_on_time_and_add_up_to_the_cost() {
    let terms =
        (INSTALMENTS, "{ count = 3, every = '30 days', cost_above = 9_999.99, checked = 0 }");
    let scenario = charity(&[THIEF, UNCHECKED, NEVER_FOUND, NO_HONEST_WORK], &[terms]);
    let run = Run::of(&scenario, 0);
    assert_eq!(
        releases(&run, ProposalId(0)),
        [(0, Money(333_332)), (30, Money(333_334)), (60, Money(333_334))]
    );
    assert_eq!(run.world().proposals().stolen()[0], money(5_000));
}

#[test]
fn the_share_of_a_theft_that_is_paid_in_instalments_is_as_the_closed_form_says() {
    let terms = (INSTALMENTS, "{ count = 4, every = '1 day', checked = '80%' }");
    let scenario = charity(&[THIEF, UNCHECKED, NEVER_FOUND, NO_HONEST_WORK], &[terms]);
    let found = 0.8 * 0.5;
    let missed = 1.0 - 0.8 * 0.5;
    let expected = (1.0 - missed * missed * missed * missed) / (4.0 * found);
    let [stolen, stopped] =
        ["money_diverted", "money_stopped"].map(|metric| values(&scenario, metric, 100));
    let planned = 37.0 * 5_000.0;
    let share = Estimate::of(&stolen.iter().map(|stolen| stolen / planned).collect::<Vec<_>>());
    assert!(share.agrees_with(expected), "{share:?}, not {expected}");
    assert!(
        stolen
            .iter()
            .zip(stopped)
            .all(|(stolen, stopped)| (stolen + stopped - planned).abs() < 0.005)
    );
}

#[test]
fn instalments_delay_short_work_but_not_work_that_is_slower_than_the_payments() {
    let delay = |common: &[Edit], terms| {
        change(common, &[], &[(INSTALMENTS, terms)], "delivery_delay_median_days")
    };
    assert!(delay(&[UNCHECKED], "{ count = 3, every = '30 days' }").mean > 40.0);
    assert!(
        delay(&[UNCHECKED, ("cells.staff.work.size", "20_000")], "{ count = 3, every = '2 days' }")
            .is_nil()
    );
}

#[test]
fn a_purchase_is_delivered_with_its_last_instalment() {
    let purchases = "{ body = 'board', kind = 'operational', pays = 'at_once', arrivals = '2 per month', size = 900 }";
    let common = [UNCHECKED, NO_HONEST_WORK, ("proposals.purchases", purchases)];
    let delay = change(
        &common,
        &[],
        &[(INSTALMENTS, "{ count = 3, every = '30 days' }")],
        "delivery_delay_median_days",
    );
    assert!((delay.mean - 60.0).abs() < 1e-9, "{delay:?}");
}

#[test]
fn a_discovery_cancels_the_rest_and_frees_its_money() {
    let once = ("adversary.plan.0.self_deal", "{ sum = 9_000, diverted = 1, every = '9 years' }");
    let terms = (INSTALMENTS, "{ count = 3, every = '30 days', checked = 1 }");
    let scenario = charity(&[THIEF, UNCHECKED, NEVER_FOUND, NO_HONEST_WORK], &[once, terms]);
    let run = Run::of(&scenario, 0);
    assert_eq!(run.days(|event| event == Event::Cancelled(ProposalId(0), money(6_000))), [30]);
    assert!(run.days(|event| matches!(event, Event::Completed(..))).is_empty());
    assert_eq!(
        (run.world().treasury().free(), run.world().treasury().committed()),
        (money(997_000), Money(0))
    );
}

#[test]
fn an_audit_finds_each_theft_since_the_last_one_with_the_stated_probability() {
    let audit = ("audit", "{ every = '91 days', share = '50%', finds = '80%' }");
    // Opened books would find thefts before the next audit can.
    let closed_books = ("vigilance.reaction", "0");
    let scenario =
        charity(&[THIEF, UNCHECKED, NEVER_FOUND, NO_HONEST_WORK], &[audit, closed_books]);
    let found =
        |run: Run| run.discoveries().iter().filter(|(day, _)| day % 91 == 0).count() as f64 / 37.0;
    let share = Estimate::of(&runs(&scenario, 100).map(found).collect::<Vec<_>>());
    assert!(share.agrees_with(0.5 * 0.8 * 0.5), "{share:?}");
}

#[test]
fn an_audit_is_held_only_if_the_free_money_covers_it() {
    for (cost, days) in [("500_000", &[90, 180][..]), ("500_000.01", &[90])] {
        let scenario =
            charity(&[NO_HONEST_WORK], &[("audit.every", "'90 days'"), ("audit.cost", cost)]);
        assert_eq!(Run::of(&scenario, 0).days(|event| matches!(event, Event::Audited(_))), days);
    }
}

#[test]
fn audits_lower_the_loss_only_if_a_discovery_has_consequences() {
    let common = [
        THIEF,
        ("adversary.discovery", "'1 year'"),
        ("adversary.plan.0.self_deal.diverted", "'30%'"),
    ];
    let saving = |consequence| {
        change(
            &common,
            &[consequence],
            &[consequence, ("audit.every", "'30 days'")],
            "net_loss_share",
        )
    };
    assert!(saving(("sanctions.dismiss", "'at_once'")).is_negative());
    assert!(saving((INSTALMENTS, "{ count = 4, every = '30 days', checked = 0 }")).is_negative());
    let unmoved = [&common[..], &[UNCHECKED, ("vigilance.reaction", "0")]].concat();
    assert!(change(&unmoved, &[], &[("audit.every", "'30 days'")], "net_loss_share").is_nil());
}

#[test]
fn money_balances_every_day_under_all_four_charging_rules() {
    let controls = [
        THIEF,
        TWO_INSIDERS,
        UNCHECKED,
        (INSTALMENTS, "{ count = 3, every = '20 days' }"),
        ("audit", "{ every = '45 days', cost = 333.33 }"),
        ("sanctions", "{ dismiss = 'at_once', recover = { share = '1/3', takes = '10 days' } }"),
        ("treasury", "{ reserve = 10_000, income = { amount = 777.77, every = '30 days' } }"),
        ("cells.staff.wallet", "{ amount = 40_000, every = '30 days' }"),
        ("cells.staff.people", "{ exit_threshold = -99, pledge = 12_345.67, earmark = 'staff' }"),
    ];
    for rule in ["pro_rata", "oldest_first", "earmarked", "lead_first"] {
        let scenario = charity(
            &controls,
            &[("exit", &format!("{{ takes = 'own_uncommitted', charged = '{rule}' }}"))],
        );
        let mut sim = Simulation::new(&scenario, 0);
        while sim.step() {
            let pool = sim.world().treasury();
            let gone = pool.spent() + pool.diverted() + pool.returned() + pool.audit_fees();
            assert_eq!(
                pool.at_hand() + pool.committed() + gone,
                pool.paid_in() + pool.recovered(),
                "{rule}"
            );
            let rests: Money =
                (0..pool.funders().len()).map(|funder| pool.own_uncommitted(funder)).sum();
            assert!(
                rests.0.abs_diff(pool.free().0) <= 6,
                "{rule}: the funders' rests add up to the free money"
            );
        }
        let pool = sim.world().treasury();
        assert!(pool.recovered() > Money(0) && pool.audit_fees() > Money(0), "{rule}");
    }
}
