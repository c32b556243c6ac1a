//! Money that ends before the horizon, and teams that are asked for more than they can do.

use super::pilot::Observations;
use super::{RARE, percent};
use crate::scenario::outlook::MONTH_DAYS;
use crate::scenario::{Document, Group, Problem, Scenario};
use folkmoot_base::rules::{Defect, Flaw};
use folkmoot_base::units::{Tick, Ticks};

/// A cell busier than this has no slack: its queue grows in every bad month.
const BUSY: f64 = 0.9;

/// Less is pledged than is asked for, or it is not there when it is needed.
pub fn runway(scenario: &Scenario, trial: &Observations) -> Option<Defect> {
    let outlook = scenario.outlook();
    let (months, horizon) = (outlook.runway_months?, outlook.horizon_months);
    let paid = |group: &Group| scenario.paid_in(group);
    let funder = scenario.groups.iter().rev().max_by(|one, other| paid(one).total_cmp(&paid(other)))?;
    let table = match scenario.cells.iter().any(|cell| cell.name == funder.name) {
        true => format!("cells.{}.people", funder.name),
        false => format!("people.{}", funder.name),
    };
    let mut dry: Vec<Tick> = trial.dry.iter().flatten().copied().collect();
    dry.sort_unstable();
    let (n_dry, n_runs) = (dry.len() as f64, trial.dry.len() as f64);
    // Rules that refuse some of it may make the money last; one that lets nothing pass only hides that it does not.
    let is_stuck = trial.stages.values().any(|sample| f64::from(sample.n_passed) <= RARE * f64::from(sample.n_ended));
    if months > 0.0 && months < horizon && (n_dry >= RARE * n_runs || is_stuck) {
        let missing = (scenario.groups.iter().map(paid).sum::<f64>() * (horizon / months - 1.0)).ceil() as u64;
        let missing = missing.saturating_add(1).checked_next_multiple_of(10_u64.pow(missing.max(10).ilog10() - 1))?;
        let message = format!("if all were approved, the money would last {months:.1} months, and a run lasts {horizon:.1}");
        let hint = format!("have {missing} more paid in by then, or expect accepted work to go unfunded");
        return Some(Defect::new(Flaw::ShortRunway, format!("{table}.pledge"), message, hint));
    }
    let first = dry.get(dry.len() / 2).filter(|_| n_dry >= (1.0 - RARE) * n_runs)?;
    let months = scenario.clock.days(Ticks(first.0)) / MONTH_DAYS;
    let message =
        format!("accepted work finds no money in {n_dry} of {n_runs} trial runs, after about {months:.1} of {horizon:.1} months");
    let (key, hint) = match funder.tranches {
        Some(_) => ("tranches", "have it paid in sooner: with `count = 1` all of it is there at the start"),
        None => ("pledge", "raise a `pledge`: what lies in budgets, or leaves with a member, pays for no other work"),
    };
    Some(Defect::new(Flaw::ShortRunway, format!("{table}.{key}"), message, hint))
}

/// Warnings of queues that hardly empty.
pub fn busy_cells(scenario: &Scenario, document: &Document) -> Vec<Problem> {
    let busy = scenario.cells.iter().zip(scenario.outlook().loads).filter(|(_, load)| *load > BUSY);
    let warning = |name: &str, load| {
        let message = format!("cell `{name}` is asked for {} of what it can do, and its queue will grow", percent(load));
        let hint = "give it more `members` or smaller `work`, or expect waiting to decide the result";
        document.at(&format!("cells.{name}.work"), message).hint(hint).warning()
    };
    busy.map(|(cell, load)| warning(&cell.name, load)).collect()
}
