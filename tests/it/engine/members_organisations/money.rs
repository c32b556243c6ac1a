//! The opening balance, fixed costs, periods in months, and totals after a warm-up.

use super::{events, mean};
use crate::support::{edited, parse, try_edited};
use folkmoot_base::units::Money;
use folkmoot_engine::event::{Event, Outcome};

const CLUB: &str = r#"
schema = 1
question = "Does the money last?"
horizon = "2 years"
people.members = { archetype = "community_member", count = 10, seats = ["members"], exit_threshold = -99 }
bodies.members = { kind = "stakeholder_group" }
proposals.purchases = { body = "members", kind = "purchase", pays = "at_once", arrivals = "1 per day", size = 100 }
decisions.purchase.route = []
"#;

const NO_PURCHASES: (&str, &str) = ("proposals.purchases.pays", "'nothing'");

fn total(metric: &str, edits: &[(&str, &str)]) -> f64 {
    mean(&edited(CLUB, edits), metric, 1)
}

#[test]
fn a_year_has_twelve_monthly_payments() {
    for (every, n_payments) in
        [("1 month", 24.0), ("30 days", 25.0), ("6 months", 4.0), ("1 year", 2.0)]
    {
        let payment = format!("{{ amount = 10, every = '{every}' }}");
        let costs = [NO_PURCHASES, ("treasury.balance", "1_000"), ("treasury.costs", &payment)];

        assert_eq!(
            total("money_paid_in", &[("people.members.dues", &payment)]),
            100.0 * n_payments
        );
        assert_eq!(total("money_paid_in", &[("treasury.income", &payment)]), 10.0 * n_payments);
        assert_eq!(total("costs_paid", &costs), 10.0 * n_payments);
    }
}

#[test]
fn two_years_have_four_periods_of_six_months() {
    for (key, period, n_periods) in [
        ("every", "6 months", 4.0),
        ("every", "180 days", 5.0),
        ("within", "6 months", 4.0),
        ("within", "175 days", 5.0),
    ] {
        let limit = format!("{{ amount = 100, {key} = '{period}' }}");
        let edits = [("treasury.balance", "1_000_000"), ("decisions.purchase.limit", &limit)];
        assert_eq!(total("money_spent", &edits), 100.0 * n_periods, "{limit}");
    }
}

#[test]
fn the_unit_of_a_period_is_written_back() {
    for every in ["1 month", "30 days", "2 years"] {
        let scenario =
            edited(CLUB, &[("treasury.income", &format!("{{ amount = 10, every = '{every}' }}"))]);

        assert!(scenario.resolved.contains(&format!("every = \"{every}\"")));
        assert_eq!(parse(&scenario.resolved).organisation.treasury, scenario.organisation.treasury);
    }
}

#[test]
fn bills_are_paid_before_any_proposal() {
    let income = ("treasury.income", "{ amount = 1_000, every = '1 month' }");
    let edits = [income, ("treasury.costs", "{ amount = 900, every = '1 month' }")];

    assert_eq!(total("costs_paid", &edits), 24.0 * 900.0);
    assert_eq!(total("money_spent", &edits), 24.0 * 100.0);
    assert_eq!(total("money_spent", &[income]), 24.0 * 1_000.0);
}

#[test]
fn an_unpaid_bill_is_owed_until_the_next_income() {
    let edits = [
        ("treasury.income", "{ amount = 1_000, every = '1 year' }"),
        ("treasury.costs", "{ amount = 100, every = '1 month' }"),
    ];
    let events = events(&edited(CLUB, &edits));
    let second_year = || events.iter().filter(|(day, _)| *day >= 365);
    let major = |amount: u64| Money(amount * Money::MAJOR);

    // Purchases have taken all that the first bill left.
    assert!(events.contains(&(365, Event::CostsPaid(major(1_000), major(200)))));
    assert!(!second_year().any(|(_, event)| matches!(event, Event::Decided(_, Outcome::Executed))));
    assert_eq!(total("costs_owed", &edits), 1_300.0);
    assert_eq!(total("survived", &edits), 0.0);
}

#[test]
fn nobody_who_leaves_has_a_claim_on_the_balance() {
    for (takes, charged) in [
        ("own_uncommitted", "pro_rata"),
        ("pro_rata", "pro_rata"),
        ("own_uncommitted", "oldest_first"),
    ] {
        let exit = format!(
            "{{ takes = '{takes}', charged = '{charged}', notice = {{ length = '0 days' }} }}"
        );
        let edits = [
            NO_PURCHASES,
            ("treasury.balance", "9_000"),
            (
                "people.donor",
                "{ archetype = 'hands_off_funder', count = 1, pledge = 1_000, exit_threshold = 99 }",
            ),
            ("exit", &exit),
        ];
        assert_eq!(total("money_withdrawn", &edits), 1_000.0, "{exit}");
    }
}

#[test]
fn costs_need_money() {
    let refusal =
        try_edited(CLUB, &[("treasury.costs", "{ amount = 9, every = '1 month' }")]).unwrap_err();
    assert!(refusal.contains("expected money to pay them with"), "{refusal}");
}

#[test]
fn a_warm_up_leaves_its_thefts_spending_and_exits_out() {
    let first_year = [
        (
            "people.donors",
            "{ archetype = 'hands_off_funder', count = 2, pledge = 500_000, exit_threshold = 99 }",
        ),
        (
            "adversary",
            "{ kind = 'purchase', insiders = { group = 'members', seats = 1 }, plan = [{ self_deal = { sum = 500, every = '60 days' } }] }",
        ),
        ("changes.closure", "{ at = '200 days', does = [{ leaves = { group = 'members' } }] }"),
        ("warm_up", "'1 year'"),
    ];

    for metric in [
        "drained_share",
        "net_loss_share",
        "money_diverted",
        "money_spent",
        "exits",
        "funders_left_share",
    ] {
        assert_eq!(total(metric, &first_year), 0.0, "{metric}");
        assert!(total(metric, &first_year[..3]) > 0.0, "{metric}");
    }
}

#[test]
fn unknown_insiders_without_any_body_are_refused() {
    let text = r#"
        schema = 1
        question = "Is it refused?"
        horizon = "60 days"
        people.members = { archetype = "community_member", count = 3, pledge = 1_000 }
        decisions.operational.route = []
        adversary = { insiders = { group = "member", seats = 1 }, plan = [{ self_deal = { every = "14 days", sum = 500 } }] }
    "#;

    assert!(try_edited(text, &[]).unwrap_err().contains("`member`"));
    assert!(
        try_edited(text, &[("adversary.insiders.group", "'members'")])
            .unwrap_err()
            .contains("sits in no body")
    );
}
