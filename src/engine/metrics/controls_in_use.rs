//! The metrics by which a scenario's sanctions, audits and instalments are judged.

use super::id;
use crate::scenario::{Effect, Scenario};

/// The id of the metric for the share of the money that was stolen and not recovered.
pub const NET_LOSS: &str = id::NET_LOSS_SHARE;

/// Returns the ids of the metrics that judge the controls in these scenarios: net loss, sanctions
/// on innocent members, fees and delivery delay, each only where a control bears on it. The list is
/// empty without sanctions, audits, instalments or training. Summaries show these metrics beside
/// the headline metrics.
pub fn control_metrics<'s>(scenarios: impl IntoIterator<Item = &'s Scenario>) -> Vec<&'static str> {
    let mut has_any = false;
    let mut suspends = false;
    let mut dismisses = false;
    let mut audits = false;
    let mut trains = false;

    for Scenario { organisation, kinds, changes, .. } in
        scenarios.into_iter().flat_map(Scenario::all_versions).map(|(.., rules)| rules)
    {
        let sanctions = organisation.sanctions.as_ref();
        suspends |= sanctions.is_some_and(|sanctions| sanctions.suspend.is_some());
        dismisses |= sanctions.is_some_and(|sanctions| sanctions.dismiss.is_some());
        audits |= organisation.audit.is_some();
        trains |= changes
            .iter()
            .flat_map(|change| &change.effects)
            .any(|it| matches!(it, Effect::Trains(_)));
        has_any |=
            audits || sanctions.is_some() || kinds.iter().any(|kind| kind.instalments.is_some());
    }

    let candidates = [
        (NET_LOSS, has_any),
        (id::DISMISSED_INNOCENT, dismisses),
        (id::SUSPENDED_DAYS_INNOCENT, suspends),
        (id::CONTROL_COST, audits || trains),
        (id::DELIVERY_DELAY_MEDIAN_DAYS, has_any),
    ];
    candidates.into_iter().filter_map(|(id, is_used)| is_used.then_some(id)).collect()
}
