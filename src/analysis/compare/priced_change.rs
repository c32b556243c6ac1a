//! Finds the gains and drawbacks of a change of the rules, as `compare --honest` does.

use super::comparison::{CompareRequest, compare};
use super::finding::Findings;
use super::metrics::families;
use super::significance::SignificanceTest;
use crate::power::authority::Authority;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::AuthorityTable;
use folkmoot_runs::command_line::{Edit, edited_without_attack};
use folkmoot_runs::variants::Halt;
use std::sync::atomic::AtomicBool;

/// A scenario, and the settings of the runs that measure the gains and drawbacks of changes to it.
pub struct Pricing<'a> {
    /// The scenario before any change.
    pub scenario: &'a Scenario,
    /// The number of runs of each rule set.
    pub replicates: u64,
    /// The number of threads to run on.
    pub threads: usize,
    /// Set to interrupt the runs.
    pub stop: &'a AtomicBool,
}

impl Pricing<'_> {
    /// Compares the scenario with a version that has these edits, with nobody dishonest.
    ///
    /// # Errors
    /// When either version is invalid without its adversary, or the machine has no room for the
    /// runs.
    pub fn findings(&self, edits: &[Edit]) -> Result<Findings, Halt> {
        Ok(self.findings_with_rows(edits)?.0)
    }

    /// Returns the result of [`Pricing::findings`], and the table of who decides what with its
    /// figures.
    pub(crate) fn findings_with_rows(
        &self,
        edits: &[Edit],
    ) -> Result<(Findings, Option<Authority>), Halt> {
        let honest = |edits| edited_without_attack(self.scenario, edits);
        let mut scenarios = [honest(&[])?, honest(edits)?];
        AuthorityTable::set_scope(scenarios.iter_mut().collect());

        let pair = scenarios.each_ref();
        let [metrics, _] = families(&pair);
        let Pricing { replicates, threads, stop, .. } = *self;
        let request =
            CompareRequest { scenarios: &scenarios, metrics: &metrics, replicates, threads };
        let comparison = compare(&request, Vec::new(), stop, &mut |_| Ok(()))?;
        let found = comparison.ok_or(Halt::Interruption)?;
        let findings = found.findings([0, 1], pair, None, SignificanceTest::USUAL);
        Ok((findings, Some(found.authority(&pair, replicates))))
    }
}
