//! Warns when the money runs out before the horizon.

use super::RARE_EVENT_SHARE;
use super::pilot::Observations;
use crate::scenario::outlook::DAYS_PER_MONTH;
use crate::scenario::{Group, Scenario};
use folkmoot_base::format;
use folkmoot_base::rules::{Defect, Flaw};
use folkmoot_base::units::{Tick, Ticks};

/// Less is pledged than is asked for, or it is not there when it is needed.
pub fn runway(scenario: &Scenario, trial: &Observations) -> Option<Defect> {
    let outlook = scenario.outlook();
    let (months, horizon) = (outlook.runway_months?, outlook.horizon_months);
    let paid = |group: &Group| scenario.expected_contribution(group);
    let funder = scenario.groups.iter().rev().max_by(|one, other| paid(one).total_cmp(&paid(other)))?;
    let table = match scenario.cells.iter().any(|cell| cell.name == funder.name) {
        true => format!("cells.{}.people", funder.name),
        false => format!("people.{}", funder.name),
    };
    let mut dry: Vec<Tick> = trial.dry.iter().flatten().copied().collect();
    dry.sort_unstable();
    let (n_dry, n_runs) = (dry.len() as f64, trial.dry.len() as f64);
    // Rules that refuse some of it may make the money last; one that lets nothing pass only hides that it does not.
    let is_stuck = trial.stages.values().any(|sample| f64::from(sample.n_passed) <= RARE_EVENT_SHARE * f64::from(sample.n_ended));
    let spare = scenario.groups.iter().map(paid).sum::<f64>() * (1.0 - horizon / months);
    if months > 0.0 && months < horizon && (n_dry >= RARE_EVENT_SHARE * n_runs || is_stuck) {
        let missing = (-spare).ceil() as u64;
        let missing = missing.saturating_add(1).checked_next_multiple_of(10_u64.pow(missing.max(10).ilog10() - 1))?;
        let missing = format::with_currency(&scenario.currency, &format::count(missing));
        let message =
            format!("if every proposal were approved, the money would last {months:.1} months (a run lasts {horizon:.1} months)");
        let hint = format!("increase the money paid in during the run by {missing}, or expect accepted work to go unfunded");
        return Some(Defect::new(Flaw::ShortRunway, format!("{table}.pledge"), message, hint));
    }
    let first = dry.get(dry.len() / 2).filter(|_| n_dry >= (1.0 - RARE_EVENT_SHARE) * n_runs)?;
    let months = scenario.clock.days(Ticks(first.0)) / DAYS_PER_MONTH;
    let message =
        format!("accepted work goes unfunded in {n_dry} of {n_runs} pilot runs, after about {months:.1} of {horizon:.1} months");
    let budgets = scenario.cells.iter().filter_map(|cell| Some((cell.budget?.amount, &cell.name)));
    let set_aside: f64 = budgets.clone().map(|(amount, _)| amount.major()).sum();
    if let Some((_, cell)) = budgets.max().filter(|_| set_aside > spare) {
        let set_aside = format::with_currency(&scenario.currency, &format::trimmed(set_aside, 2));
        let hint = format!(
            "lower it, or let the cell decide alone: budgets reserve {set_aside}, which cannot fund work that \
                another body has a say in"
        );
        return Some(Defect::new(Flaw::ShortRunway, format!("cells.{cell}.budget.amount"), message, hint));
    }
    let (key, hint) = match funder.tranches {
        Some(_) => ("tranches", "have the money paid in sooner: with `count = 1` all of it is available at the start"),
        None => (
            "pledge",
            "raise a `pledge`: money that is reserved in budgets, or refunded to a leaving member, cannot fund other work",
        ),
    };
    Some(Defect::new(Flaw::ShortRunway, format!("{table}.{key}"), message, hint))
}
