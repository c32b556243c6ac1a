//! Turns the contrasts of a comparison into findings.

use super::Comparison;
use crate::compare::Criterion;
use crate::compare::finding::{AUDIT_FEES, Finding, Findings, Role, loss_metric};
use crate::compare::metrics::DELIVERY_DELAY;
use crate::compare::significance::SignificanceTest;
use crate::power::differ_in_time_to_retract;
use folkmoot_engine::metrics::id;
use folkmoot_engine::scenario::Scenario;

/// The ids of the metrics that count members who leave.
const DEPARTURES: [&str; 2] = [id::EXITS, id::FUNDERS_LEFT_SHARE];

impl Comparison {
    /// Returns the findings on the two rule sets at the indices `of`, whose scenarios are
    /// `scenarios`.
    ///
    /// * `attack`: the attack in the runs, as a clause to follow "if"; `None` if everybody is
    ///   honest.
    pub fn findings(
        &self,
        of: [usize; 2],
        scenarios: [&Scenario; 2],
        attack: Option<&String>,
        test: SignificanceTest,
    ) -> Findings {
        let Some(pair) = self.pairs.iter().find(|pair| pair.of == of) else {
            return Findings::default();
        };
        let paid_in = self.paid_in(of).unwrap_or(0.0);

        let mut findings = Vec::new();
        for (contrast, result) in
            pair.contrasts.iter().zip(test.apply_to_pair(self, pair, scenarios))
        {
            let Some((paired, is_significant)) = contrast.paired.zip(result) else { continue };
            let id = &self.standings[contrast.metric].metric.id;
            let mut finding = Finding {
                is_significant,
                no_credit: contrast.no_credit,
                is_checked: self.coverage.is_some(),
                robustness: contrast.robustness.clone(),
                attack: attack.cloned(),
                ..Finding::new(id, &scenarios, paired, paid_in)
            }
            .for_readers(scenarios[0])
            .within_scope(scenarios, &|side, id| self.mean(of[side], id));

            if test.has_chosen_metrics {
                finding.quantity.role = Role::Headline;
            } else if finding.quantity.is_theft() && id != loss_metric(&scenarios) {
                finding.quantity.role = Role::Other;
            } else if DEPARTURES.contains(&id.as_str()) && differ_in_time_to_retract(scenarios) {
                // A longer notice keeps members only because they are assumed to change their
                // minds.
                finding.quantity.role = Role::Detail;
            } else if id == DELIVERY_DELAY {
                finding.quantity.role = Role::Detail;
            } else if id == AUDIT_FEES
                && paired.difference.abs() > Criterion::Taken.threshold(paid_in)
            {
                // Fees belong in the answer if a theft of their size would.
                finding.quantity.role = Role::Headline;
            }
            findings.push(finding);
        }
        findings.into_iter().collect()
    }
}
