//! What is put into the wallet of a body.

use folkmoot_base::units::BodyId;
use folkmoot_engine::scenario::{Pays, Scenario, Source};

const DAYS_PER_YEAR: f64 = 365.0;

/// Returns the share of a stream's money that goes into the wallet of a body.
pub(crate) fn share_for_wallet(rules: &Scenario, source: &Source, body: BodyId) -> f64 {
    let is_team = rules.cells.iter().any(|cell| cell.body == body);
    match source.refills {
        Some(refilled) if refilled == body => 1.0,
        None if source.pays == Pays::Budgets && is_team => 1.0 / rules.cells.len() as f64,
        Some(_) | None => 0.0,
    }
}

/// Returns what honest requests, funders and regular top-ups are expected to put into a wallet in a
/// mean year, in major units, if every such request is approved.
pub(crate) fn yearly_income(rules: &Scenario, body: BodyId) -> f64 {
    let mut per_day = 0.0;
    for source in rules.sources.iter().filter(|source| !source.is_attack()) {
        let asked: f64 = source.expected().map(|it| it.cost.major() * it.per_day).sum();
        per_day += asked * share_for_wallet(rules, source, body);
    }

    let funders = rules.groups.iter().filter(|group| group.pays_into == Some(body));
    let pledged: f64 = funders.map(|group| rules.expected_contribution(group)).sum();
    per_day += pledged / rules.clock.days(rules.horizon);

    if let Some(wallet) = rules.bodies[body.idx()].wallet
        && let Some(every) = wallet.every
    {
        per_day += wallet.amount.major() / every.in_days();
    }
    per_day * DAYS_PER_YEAR
}
