//! Chooses the metrics on which rule sets are compared, unless the user names them.

use super::finding::{benefit_metrics, headline_metrics, scope_metrics};
use folkmoot_base::format::distinct;
use folkmoot_engine::metrics::{Column, Columns, Unit, id, waits_by_kind};
use folkmoot_engine::scenario::Scenario;

/// The id of the metric for the median wait until work is done.
pub(super) const DELIVERY_DELAY: &str = id::DELIVERY_BY_MONEY_DAYS;

/// Returns the ids of the metrics compared by default: the organisation-wide metrics, the waits by
/// kind of decision, the voting power and benefit of each group, and the metrics of the scope.
/// Metrics of delivered value are left out unless all scenarios share a currency.
pub fn default_metrics(scenarios: &[&Scenario]) -> Vec<String> {
    let columns: Vec<Columns> = scenarios.iter().copied().map(Columns::of).collect();
    let is_shared =
        |column: &&Column| columns.iter().all(|own| own.all().any(|it| it.id == column.id));
    let (mut plain, mut by_group): (Vec<&Column>, Vec<&Column>) =
        columns[0].all().filter(is_shared).partition(|column| column.is_plain());

    let mut headlines = headline_metrics(scenarios);
    if scenarios.iter().all(|it| it.shares_currency_with(scenarios[0])) {
        headlines.extend(benefit_metrics(scenarios));
    } else {
        plain.retain(|column| column.unit != Unit::MeritPerMonth);
    }
    by_group.retain(|column| headlines.contains(&column.id));

    let mut ids: Vec<String> = plain.iter().map(|column| column.id.clone()).collect();
    ids.extend(waits_by_kind(scenarios).into_iter().map(|(_, id)| id));
    ids.extend(by_group.iter().map(|column| column.id.clone()));
    ids.extend(scope_metrics(scenarios));
    distinct(ids)
}

/// Returns the ids of the default metrics that become findings.
pub fn finding_metrics(scenarios: &[&Scenario]) -> Vec<String> {
    let wanted = families(scenarios).concat();
    let mut ids = default_metrics(scenarios);
    ids.retain(|id| wanted.contains(id));
    ids
}

/// Returns the metrics that become findings, in the families that are tested together. The benefits
/// of groups have their own, because they answer another question.
pub(super) fn families(scenarios: &[&Scenario]) -> [Vec<String>; 2] {
    let mut main = [headline_metrics(scenarios), scope_metrics(scenarios)].concat();

    // Where rule sets pay alike, this wait tells only which work was chosen.
    if !pay_alike(scenarios) {
        main.push(DELIVERY_DELAY.to_owned());
    }
    [main, benefit_metrics(scenarios)]
}

/// Returns whether all rule sets have the same instalments.
fn pay_alike(scenarios: &[&Scenario]) -> bool {
    scenarios.array_windows::<2>().all(|pair| {
        let [one, other] = pair.map(|it| it.kinds.iter().filter_map(|kind| kind.instalments));
        one.eq(other)
    })
}
