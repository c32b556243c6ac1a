//! Warns when the money runs out before the horizon.

use super::pilot::Observations;
use super::{RARE_EVENT_SHARE, body_path};
use folkmoot_base::format;
use folkmoot_base::rules::{Defect, Flaw};
use folkmoot_base::units::{DAYS_PER_MONTH, GroupId, Tick, Ticks};
use folkmoot_engine::scenario::{Group, Scenario};

/// Reports that less money is paid in than is asked for, or that accepted work goes unfunded in
/// nearly all pilot runs. A shortfall on paper is not reported if the pilot runs show that the
/// rules work and make the money last.
pub(crate) fn runway(scenario: &Scenario, trial: &Observations) -> Option<Defect> {
    let outlook = scenario.outlook();
    let months = outlook.runway_months.filter(|months| *months > 0.0)?;
    let horizon = outlook.horizon_months;

    let paid = |group: &Group| scenario.expected_contribution(group);
    let funder =
        scenario.groups.iter().rev().max_by(|one, other| paid(one).total_cmp(&paid(other)))?;
    let table = if scenario.cells.iter().any(|cell| cell.name == funder.name) {
        format!("cells.{}.people", funder.name)
    } else {
        format!("people.{}", funder.name)
    };
    let lives_on_income =
        scenario.expected_revenue().max(scenario.opening_balance()).major() > paid(funder);
    let pledge =
        if lives_on_income { largest_revenue_path(scenario) } else { format!("{table}.pledge") };

    let mut dry: Vec<Tick> = trial.dry.iter().flatten().copied().collect();
    dry.sort_unstable();
    let n_dry = dry.len() as f64;
    let n_runs = trial.dry.len() as f64;

    // Rules that refuse some of it may make the money last; one that lets nothing pass only hides
    // that it does not. Stages are only sampled until the first change, which is too short to tell.
    let is_fixed = scenario.live_changes().is_empty();
    let mut samples = trial.stages.values().filter(|_| is_fixed);
    let is_stuck = samples
        .any(|sample| f64::from(sample.n_passed) <= RARE_EVENT_SHARE * f64::from(sample.n_ended));

    let funds = scenario.spendable_funds();
    let spare = if is_fixed {
        funds * (1.0 - horizon / months)
    } else {
        funds - scenario.expected_requests()
    };
    let are_bills_unpaid = scenario.total_costs().major() > scenario.expected_funds();
    if months < horizon && (n_dry >= RARE_EVENT_SHARE * n_runs || is_stuck || are_bills_unpaid) {
        return too_little_money(scenario, pledge, [months, horizon], -spare);
    }

    let first = dry.get(dry.len() / 2).filter(|_| n_dry >= (1.0 - RARE_EVENT_SHARE) * n_runs)?;
    let months = scenario.clock.days(Ticks(first.0)) / DAYS_PER_MONTH;
    let message = format!(
        "accepted work goes unfunded in {n_dry} of {n_runs} pilot runs, after about {months:.1} of {horizon:.1} months"
    );

    let budgets = scenario.cells.iter().filter_map(|cell| Some((cell.budget?.amount, &cell.name)));
    let set_aside: f64 = budgets.clone().map(|(amount, _)| amount.major()).sum();
    if let Some((_, cell)) = budgets.max().filter(|_| set_aside > spare) {
        let set_aside = format::with_currency(&scenario.currency, &format::trimmed(set_aside, 2));
        let hint = format!(
            "lower it, or let the team decide alone: budgets reserve {set_aside}, which cannot fund work that \
                another body has a say in"
        );
        return Some(Defect::new(
            Flaw::ShortRunway,
            format!("cells.{cell}.budget.amount"),
            message,
            hint,
        ));
    }

    let wallets = scenario.bodies.iter().filter_map(|body| Some((body.wallet?.amount, body)));
    let in_wallets: f64 = wallets.clone().map(|(amount, _)| amount.major()).sum();
    if let Some((_, body)) =
        wallets.max_by_key(|(amount, _)| *amount).filter(|_| in_wallets > spare)
    {
        let hint = "lower it: money in a wallet cannot fund the work of others";
        return Some(Defect::new(
            Flaw::ShortRunway,
            body_path(body, "wallet.amount"),
            message,
            hint,
        ));
    }

    if lives_on_income {
        let hint =
            "raise the income, or give a group a `pledge` that covers the time until it arrives";
        return Some(Defect::new(Flaw::ShortRunway, pledge, message, hint));
    }

    let (key, hint) = match funder.tranches {
        Some(_) => (
            "tranches",
            "have the money paid in sooner: with `count = 1` all of it is available at the start",
        ),
        None => (
            "pledge",
            "raise a `pledge`: money that is reserved in budgets, or refunded to a leaving member, cannot fund other work",
        ),
    };
    Some(Defect::new(Flaw::ShortRunway, format!("{table}.{key}"), message, hint))
}

/// Reports that the money lasts fewer months than the run.
///
/// * `missing`: the shortfall of money, in major units.
fn too_little_money(
    scenario: &Scenario,
    path: String,
    [months, horizon]: [f64; 2],
    missing: f64,
) -> Option<Defect> {
    let missing = missing.ceil() as u64;
    let missing = missing
        .saturating_add(1)
        .checked_next_multiple_of(10_u64.pow(missing.max(10).ilog10() - 1))?;
    let missing = format::with_currency(&scenario.currency, &format::count(missing));

    let changes = if scenario.live_changes().is_empty() {
        ""
    } else {
        " and each change came at its earliest"
    };
    let costs = if scenario.organisation.treasury.costs.is_some() {
        ", besides the fixed costs"
    } else {
        ""
    };
    let message = format!(
        "if every request were approved{changes}{costs}, the money would last {months:.1} months (a run lasts {horizon:.1} months)"
    );

    let has_reserve = scenario.binding_reserve().is_some_and(|reserve| reserve.0 > 0);
    let lower = if has_reserve { " lower the `reserve`," } else { "" };
    let hint = format!(
        "increase the money paid in during the run by {missing},{lower} or expect accepted work to go unfunded"
    );
    Some(Defect::new(Flaw::ShortRunway, path, message, hint))
}

/// Returns the key path of the opening balance if it exceeds all expected revenue, and otherwise of
/// the largest revenue: the regular income, or a group's dues.
fn largest_revenue_path(scenario: &Scenario) -> String {
    if scenario.opening_balance() > scenario.expected_revenue() {
        return "treasury.balance".to_owned();
    }

    let dues = scenario
        .groups
        .iter()
        .enumerate()
        .map(|(at, group)| (scenario.expected_dues(GroupId::at(at)), &group.name));
    let largest = dues
        .max_by(|one, other| one.0.total_cmp(&other.0))
        .filter(|(sum, _)| *sum > scenario.total_income().major());
    largest.map_or_else(
        || "treasury.income.amount".to_owned(),
        |(_, group)| format!("people.{group}.dues.amount"),
    )
}
