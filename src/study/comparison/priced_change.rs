//! Prices a change of the rules as `compare --honest` does.

use super::compare::{CompareRequest, Comparison, Contrast, LEVEL, compare};
use super::finding::{Finding, Findings, Role, headline_metrics, loss_metric, scope_metrics};
use crate::command_line::{Edit, honest_edits};
use crate::error::Error;
use folkmoot_model::scenario::Scenario;
use folkmoot_model::story::authority::AuthorityTable;
use std::sync::atomic::AtomicBool;

/// The runs by which changes of one scenario are priced.
pub struct Pricing<'a> {
    pub scenario: &'a Scenario,
    pub replicates: u64,
    pub threads: usize,
    pub stop: &'a AtomicBool,
}

impl Pricing<'_> {
    /// Returns the findings from the scenario to a version with these edits, with nobody dishonest.
    /// There are none if the rules mean nothing then; `None` if it was stopped.
    ///
    /// # Errors
    /// When the machine has no room for the runs.
    pub fn findings(&self, edits: &[Edit]) -> Result<Option<Findings>, Error> {
        let Some(mut scenarios) = self.honest_pair(edits) else {
            return Ok(Some(Findings::default()));
        };
        AuthorityTable::set_scope(scenarios.iter_mut().collect());

        let pair = scenarios.each_ref();
        let metrics = [headline_metrics(&pair), scope_metrics(&pair)].concat();
        let Pricing { replicates, threads, stop, .. } = *self;
        let request =
            CompareRequest { scenarios: &scenarios, metrics: &metrics, replicates, threads };
        let comparison = compare(&request, Vec::new(), stop, &mut |_| Ok(()))?;
        Ok(comparison.map(|found| findings_of(&found, [0, 1], pair, None, false)))
    }

    fn honest_pair(&self, edits: &[Edit]) -> Option<[Scenario; 2]> {
        let Scenario { name, resolved, .. } = self.scenario;
        let load = |edits: &[Edit]| {
            Some(Scenario::parse_with(name, resolved, &[edits, &honest_edits()].concat()).ok()?.0)
        };
        Some([load(&[])?, load(edits)?])
    }
}

/// Returns the findings of a comparison on a pair of its rule sets, whose scenarios these are.
pub fn findings_of(
    comparison: &Comparison,
    pair: [usize; 2],
    scenarios: [&Scenario; 2],
    attack: Option<&String>,
    has_chosen_metrics: bool,
) -> Findings {
    let mean = |side: usize, id: &str| Some(comparison.summaries.get(pair[side])?.get(id)?.mean);
    let paid_in = (0..2).filter_map(|side| mean(side, "money_paid_in")).fold(0.0, f64::max);

    let finding = |contrast: &Contrast| {
        let id = &comparison.standings[contrast.metric].metric.id;
        let mut finding = Finding {
            is_significant: contrast.p_holm.is_some_and(|p| p <= 1.0 - LEVEL),
            no_credit: contrast.no_credit,
            is_checked: comparison.coverage.is_some(),
            robustness: contrast.robustness.clone(),
            attack: attack.cloned(),
            ..Finding::new(id, &scenarios, contrast.paired?, paid_in)
        }
        .for_readers(scenarios[0])
        .within_scope(scenarios, &mean);
        if has_chosen_metrics {
            finding.quantity.role = Role::Headline;
        } else if finding.quantity.is_theft() && id != loss_metric(&scenarios) {
            finding.quantity.role = Role::Other;
        }
        Some(finding)
    };
    let contrasts = comparison.pairs.iter().filter(|it| it.of == pair).flat_map(|it| &it.contrasts);
    contrasts.filter_map(finding).collect()
}
