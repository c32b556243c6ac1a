//! Marks the differences of a comparison that earn no credit, by the same rules as in a brief.

use super::{LEVEL, Pair};
use crate::compare::credit::{Evidence, Funding, criterion_like};
use crate::compare::{Criterion, significant_increase};
use crate::power::watched_rows::{has_quorum, steps_in_scope};
use folkmoot_base::stats::{Kind, mean};
use folkmoot_engine::metrics::{Column, MONEY_GAP_SHARE, MONEY_RUNS_OUT_MONTH};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::failures::LOCK_METRICS;
use folkmoot_runs::variants::Sample;

/// Returns the metrics that decide what earns credit, and the month in which the money runs out.
/// Every comparison measures them.
pub(super) fn evidence_metrics() -> impl Iterator<Item = String> {
    Evidence::ROWS
        .into_iter()
        .map(Criterion::id)
        .chain([MONEY_RUNS_OUT_MONTH, MONEY_GAP_SHARE])
        .chain(LOCK_METRICS)
        .chain([Criterion::WaitByMoney, Criterion::Open].map(Criterion::finding_id))
        .map(str::to_owned)
}

/// Sets `no_credit` in each contrast of the pairs.
pub(super) fn withhold_credit(
    pairs: &mut [Pair],
    metrics: &[Column],
    scenarios: &[&Scenario],
    samples: &[Sample],
) {
    let typical = |set: usize, row: Criterion| mean(&samples[set].values(row.id()));
    let largest_value = (0..samples.len())
        .filter_map(|set| typical(set, Criterion::Work))
        .fold(0.0, |most, it| it.abs().max(most));
    let is_behind = |row: Criterion, [of, than]: [usize; 2]| {
        let [less, more] = if row.is_more_better() { [of, than] } else { [than, of] };
        let found = samples[less].difference(&samples[more], row.finding_id(), Kind::Mean, LEVEL);
        found
            .as_ref()
            .and_then(significant_increase)
            .is_some_and(|gap| gap > row.threshold(largest_value))
    };
    let fundings: Vec<_> = scenarios.iter().copied().map(Funding::of).collect();
    let in_scope = |set: usize, row: Criterion| {
        if row == Criterion::Quorum && !can_lack_quorum(scenarios[set]) {
            None
        } else {
            typical(set, row)
        }
    };
    let evidence = Evidence { is_behind: &is_behind, mean: &in_scope, fundings: &fundings };

    for Pair { of: [a, b], contrasts, .. } in pairs {
        for contrast in contrasts {
            let metric = &metrics[contrast.metric];
            let differing = contrast.paired.filter(|paired| paired.difference.abs() > 0.0);
            let Some((paired, is_more_better)) = differing.zip(metric.better.more()) else {
                continue;
            };
            let lead =
                if (paired.difference > 0.0) == is_more_better { [*b, *a] } else { [*a, *b] };
            contrast.no_credit = evidence.no_credit(criterion_like(&metric.id), lead);
        }
    }
}

/// Returns whether a missed quorum can hold up the requests that a report is about.
fn can_lack_quorum(scenario: &Scenario) -> bool {
    let mut steps = steps_in_scope(scenario).into_iter();
    scenario.scope.is_none()
        || steps.any(|(stage, body)| stage.at_meeting && has_quorum(scenario, stage, body))
}
