//! Drafts the rolling totals that `stress` recommends against a small ring.

use super::{Amendment, Demand, paying_kinds, rounded_up};
use folkmoot_base::format::{self, list};
use folkmoot_base::text::is_plural;
use folkmoot_base::units::BodyId;
use folkmoot_model::scenario::{BodyKind, Kind, Scenario, Source};

/// Drafts a rolling spending total for each of `kinds` that has no limit per period. A rolling
/// total cannot be taken twice at the turn of a period.
pub(crate) fn rolling_total(
    scenario: &Scenario,
    kinds: &[&Kind],
    days: u32,
    margin: f64,
) -> Option<Amendment> {
    let holders = paying_kinds(scenario);
    let mut amounts = Vec::new();
    let mut edits = Vec::new();
    for kind in kinds.iter().filter(|kind| kind.limit.is_none_or(|it| it.period().is_none())) {
        let path = format!("decisions.{}", kind.name);
        let holder = holders.iter().find(|it| it.path == path)?;
        let amount = holder.demand.within(days.into(), margin);

        let row = if holders.len() > 1 {
            let name = scenario.called(&kind.name);
            if is_plural(&name) { format!(" for {name}") } else { format!(" for {name} requests") }
        } else {
            String::new()
        };
        amounts.push(format::money(&scenario.currency, amount) + &row);
        edits.push((format!("{path}.limit.amount"), amount.major().to_string()));
        edits.push((format!("{path}.limit.within"), format!("\"{days} days\"")));
    }
    if edits.is_empty() {
        return None;
    }

    let amounts = list(&amounts);
    Some(Amendment::with_edits(
        format!("spending in any {days} days is limited to {amounts}, with no exception"),
        edits,
    ))
}

/// Drafts one rolling total for all that a body approves; `None` if it has a limit, or is a cell.
pub(crate) fn rolling_total_of_body(
    scenario: &Scenario,
    id: BodyId,
    days: u32,
    margin: f64,
) -> Option<Amendment> {
    let body = &scenario.bodies[id.idx()];
    if body.limit.is_some() || body.kind == BodyKind::Cell {
        return None;
    }

    let approves = |it: &Source| scenario.approver(it, rounded_up(it.cost.median())) == Some(id);
    let amount = Demand::of(scenario, approves)?.within(days.into(), margin);
    let words = format!(
        "the {} may approve a total of {} in any {days} days, for all kinds of spending together and with no exception",
        scenario.called(&body.name),
        format::money(&scenario.currency, amount)
    );
    let limit = format!("{{ amount = {}, within = \"{days} days\" }}", amount.major());
    Some(Amendment::new(words, format!("bodies.{}.limit", body.name), limit))
}
