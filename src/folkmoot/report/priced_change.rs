//! Prices a change of the rules as `compare --honest` does.

use super::compare_findings::findings_of;
use crate::error::Error;
use crate::experiment::compare::{CompareRequest, compare};
use crate::scenario::Scenario;
use folkmoot_model::story::authority::AuthorityTable;
use folkmoot_study::command_line::{Edit, honest_edits};
use folkmoot_study::experiment::finding::{Findings, headline_metrics, scope_metrics};
use std::sync::atomic::AtomicBool;

/// The runs by which changes of one scenario are priced.
pub(crate) struct Pricing<'a> {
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
    pub(crate) fn findings(&self, edits: &[Edit]) -> Result<Option<Findings>, Error> {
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
