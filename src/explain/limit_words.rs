//! Words for the totals of a spending limit, their period, and wallets.

use crate::words::{length, list};
use folkmoot_base::format;
use folkmoot_base::units::{BodyId, Money};
use folkmoot_engine::scenario::{DayOfYear, Limit, PerCalendar, Period, Scenario};

/// Describes the totals that a limit allows in a period: `€20 000 in each calendar quarter`. `None`
/// for a limit on single proposals only.
pub(super) fn totals(limit: Limit, money: &dyn Fn(Money) -> String) -> Option<String> {
    let period = period(limit.period()?);
    Some(match (limit.amount, limit.per_member) {
        (Some(all), Some(each)) => format!(
            "{} {period}, of which at most {} for any one proposer",
            money(all),
            money(each)
        ),
        (None, Some(each)) => format!("{} for any one proposer {period}", money(each)),
        (all, None) => format!("{} {period}", money(all?)),
    })
}

/// Words the period of a total: `in each calendar month`.
pub fn period(period: Period) -> String {
    let unit = |per| match per {
        PerCalendar::Month => "month",
        PerCalendar::Quarter => "quarter",
        PerCalendar::HalfYear => "half-year",
        PerCalendar::Year => "year",
    };
    match period {
        Period::Fixed(every) => format!("in each period of {every}"),
        Period::Rolling(within) => format!("in any period of {within}"),
        Period::Calendar(per, first) if first == DayOfYear::default() => {
            format!("in each calendar {}", unit(per))
        }
        Period::Calendar(PerCalendar::Year, first) => {
            format!("in each financial year from {}", String::from(first))
        }
        Period::Calendar(per, first) => {
            format!("in each {} of the financial year from {}", unit(per), String::from(first))
        }
    }
}

/// Names a body's wallet by what fills it: `a wallet of 5 000`.
pub(super) fn wallet(scenario: &Scenario, body: BodyId, money: &dyn Fn(Money) -> String) -> String {
    let amount = scenario.bodies[body.idx()].wallet.map_or(Money(0), |wallet| wallet.amount);
    match (scenario.has_own_funders(body), amount) {
        (false, Money(0)) if scenario.sources.iter().any(|it| it.refills == Some(body)) => {
            "a wallet that a budget decision fills".to_owned()
        }
        (false, _) => format!("a wallet of {}", money(amount)),
        (true, Money(0)) => "a wallet that its own funders fill".to_owned(),
        (true, _) => format!(
            "a wallet that its own funders fill, and the common pool makes up to {}",
            money(amount)
        ),
    }
}

/// Words a whole limit briefly: `€5 000 a request and €20 000 every 90 days`.
pub(super) fn limit_text(scenario: &Scenario, limit: Limit) -> String {
    let money = |amount| format::money(&scenario.currency, amount);
    let each = limit.request.map(|largest| format!("{} a request", money(largest)));

    let total = match (limit.amount, limit.every, limit.per_member) {
        (Some(most), Some(every), None) => {
            let period = length(scenario.clock, every.length.ticks(scenario.clock));
            Some(format!("{} every {period}", money(most)))
        }
        _ => totals(limit, &money),
    };
    list(&each.into_iter().chain(total).collect::<Vec<_>>())
}
