//! The differences between trials, as findings.

use super::{Criterion, LEVEL, Trials};
use crate::comparison::credit::criterion_like;
use crate::comparison::finding::{Finding, Findings, benefit_metrics};
use crate::quantity::{Quantity, Role};
use folkmoot_base::stats::Kind;
use folkmoot_model::metrics::WAIT_OF_KIND;
use folkmoot_model::scenario::Scenario;

impl Trials {
    /// Returns the finding on a criterion from the first of two rule sets to the second; `None` if no
    /// trial has a value under both. `scenarios` are those of all rule sets.
    #[doc(hidden)]
    pub fn finding(
        &self,
        row: Criterion,
        pair: [usize; 2],
        scenarios: &[&Scenario],
    ) -> Option<Finding> {
        let finding = self.finding_in(row.metric_id(), pair, scenarios)?;
        let leader = if (finding.paired.difference > 0.0) == row.is_more_better() {
            [pair[1], pair[0]]
        } else {
            pair
        };
        Some(Finding {
            quantity: self.quantity(row, scenarios[0]),
            threshold: self.matters(row),
            no_credit: self.no_credit(row, leader),
            ..finding
        })
    }

    /// As [`Trials::finding`], for a cost of controls or the wait for one kind of decision.
    pub(crate) fn finding_in(
        &self,
        id: &str,
        pair @ [a, b]: [usize; 2],
        scenarios: &[&Scenario],
    ) -> Option<Finding> {
        let paired = self.samples[a].difference(&self.samples[b], id, Kind::Mean, LEVEL)?;
        let finding = Finding::new(id, &[scenarios[a], scenarios[b]], paired, self.paid_in(a));
        Some(Finding {
            is_significant: finding.is_significant && self.n() >= Trials::FEWEST,
            base: self.value_base(0),
            is_checked: self.coverage().is_some(),
            robustness: self.robustness_of(id, pair).cloned(),
            attack: finding.attack.clone().filter(|_| self.includes_attack(id)),
            ..finding
        })
    }

    /// Returns the findings of which pages may speak, from the first of two rule sets to the second.
    #[doc(hidden)]
    pub fn findings(&self, pair: [usize; 2], scenarios: &[&Scenario]) -> Vec<Finding> {
        let rows = Criterion::EVERY.iter().filter(|row| self.is_for_pages(**row));
        let is_a_row = |id: &str| {
            self.measures.is_wait_named && self.wait.as_ref().is_some_and(|(_, own)| own == id)
        };
        let waits = self
            .waits_by_kind()
            .filter(|id| !is_a_row(id))
            .filter_map(|id| self.finding_in(id, pair, scenarios));
        let of_scope = self.scope_ids().filter_map(|id| self.finding_on_scope(id, pair, scenarios));

        let all =
            rows.filter_map(|row| self.finding(*row, pair, scenarios)).chain(waits).chain(of_scope);
        let mean = |side: usize, id: &str| self.mean_of_metric(pair[side], id);
        all.map(|finding| finding.within_scope(pair.map(|set| scenarios[set]), &mean)).collect()
    }

    fn finding_on_scope(
        &self,
        id: &str,
        pair @ [a, b]: [usize; 2],
        scenarios: &[&Scenario],
    ) -> Option<Finding> {
        let finding = self.finding_in(id, pair, scenarios)?;
        let leader = if finding.is_gain() == Some(true) { [b, a] } else { pair };
        let no_credit = criterion_like(id).and_then(|row| self.no_credit(row, leader));
        Some(Finding { no_credit, ..finding })
    }

    /// Returns the ids of the findings on the scope, if every rule set has them.
    pub(super) fn scope_ids(&self) -> impl Iterator<Item = &str> {
        let is_shared = |id: &&String| self.samples.iter().all(|it| it.metrics.contains(id));
        self.measures.of_scope.iter().filter(is_shared).map(String::as_str)
    }

    /// Says who gains and who loses from the first of two rule sets to the second.
    pub(crate) fn describe_beneficiaries(
        &self,
        pair: [usize; 2],
        scenarios: &[&Scenario],
    ) -> Option<String> {
        let is_measured =
            |id: &String| pair.iter().all(|set| self.samples[*set].metrics.contains(id));
        let ids = benefit_metrics(&pair.map(|set| scenarios[set])).into_iter().filter(is_measured);
        let findings: Findings =
            ids.filter_map(|id| self.finding_in(&id, pair, scenarios)).collect();
        findings.describe_beneficiaries(scenarios[pair[0]])
    }

    /// Returns what a criterion measures in these trials.
    #[doc(hidden)]
    pub fn quantity(&self, row: Criterion, scenario: &Scenario) -> Quantity {
        let id = row.id().to_owned();
        match (row, &self.wait) {
            (Criterion::Wait, Some((_, own))) => {
                Quantity { id, role: Role::Headline, ..Quantity::of(own, scenario) }
            }
            (Criterion::Taken, _) => Quantity {
                id,
                label: row.name(),
                note: row.note(),
                role: Role::Headline,
                ..Quantity::of(row.metric_id(), scenario)
            },
            _ => Quantity::of(&id, scenario),
        }
    }

    /// Returns the ids of the waits by kind of decision that every rule set has.
    pub(super) fn waits_by_kind(&self) -> impl Iterator<Item = &str> {
        let all = self.samples.iter().take(1).flat_map(|sample| &sample.metrics);
        let is_shared = |id: &&String| self.samples.iter().all(|it| it.metrics.contains(id));
        all.filter(|id| id.starts_with(WAIT_OF_KIND)).filter(is_shared).map(String::as_str)
    }
}
