//! Joins the honest and the attacked comparison of some rule sets into the view of each pair.

use super::alerts::{describe_alerts_of, describe_different_attacks};
use super::comparison::Comparison;
use super::finding::{Finding, Role, Theme, attack_clause};
use super::significance::SignificanceTest;
use super::view::{Block, USEFUL_WORK, View};
use crate::power::authority_text::Authority;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::command_line::without_attack;
use folkmoot_runs::error::Error;

/// Returns the rule sets with nobody dishonest; `None` if there is no attack, or if without it they
/// are all the same.
///
/// # Errors
/// If a rule set is invalid without its adversary.
pub fn honest_rule_sets(scenarios: &[Scenario]) -> Result<Option<Vec<Scenario>>, Error> {
    if scenarios.iter().all(|it| it.organisation.adversary.is_none()) {
        return Ok(None);
    }

    let honest: Vec<Scenario> = scenarios.iter().map(without_attack).collect::<Result<_, _>>()?;
    Ok(honest.iter().any(|it| it.resolved != honest[0].resolved).then_some(honest))
}

/// Rule sets, and all that a report may say of their differences.
#[derive(Clone)]
pub struct ComparedRuleSets<'a> {
    /// The rule sets, in the order of the report.
    pub scenarios: Vec<&'a Scenario>,
    /// The names of the rule sets, in quotation marks.
    pub names: Vec<String>,
    /// The number of runs of each rule set.
    pub n_runs: u64,
    /// The comparison of the scenarios as they are, with any attack.
    pub stated: &'a Comparison,
    /// The comparison of the [`honest_rule_sets`], if they were run.
    pub honest: Option<&'a Comparison>,
    /// The test that a difference must pass.
    pub test: SignificanceTest,
    /// Whether the reader has asked for the metrics of power, by name or by priorities.
    pub judges_power: bool,
}

/// Takes a finding on power off the first screen. The block on power reports it instead, as neither
/// gain nor drawback.
fn without_verdict_on_power(mut finding: Finding) -> Finding {
    if finding.quantity.theme == Theme::Power {
        finding.quantity.role = Role::Other;
    }
    finding
}

impl ComparedRuleSets<'_> {
    /// Returns the findings on the two rule sets at the indices `pair`, arranged for readers. The
    /// lower index comes first.
    pub fn view(&self, pair: [usize; 2]) -> View {
        let blocks = self.blocks(pair);

        View {
            names: pair.map(|set| self.names[set].clone()),
            who_gains: blocks[0].findings.describe_beneficiaries(self.scenarios[pair[0]]),
            blocks,
            has_chosen_metrics: self.test.has_chosen_metrics,
        }
    }

    /// Returns a copy whose findings include the metrics of power, for machine-readable output.
    #[must_use]
    pub fn with_findings_on_power(&self) -> Self {
        ComparedRuleSets { judges_power: true, ..self.clone() }
    }

    /// Returns the findings on a pair for machine-readable output: the rows of its tables, and then
    /// every other finding that counts. Shortening a screen therefore removes no finding that
    /// counts.
    pub fn all_findings(&self, pair: [usize; 2]) -> Vec<Finding> {
        let view = self.view(pair);
        let mut all: Vec<Finding> = view.shown().into_iter().flatten().cloned().collect();

        for block in self.with_findings_on_power().blocks(pair) {
            for finding in block.findings.iter() {
                let is_listed = all
                    .iter()
                    .any(|it| it.quantity.id == finding.quantity.id && it.attack == finding.attack);
                if finding.counts() && finding.quantity.role != Role::Other && !is_listed {
                    all.push(finding.clone());
                }
            }
        }
        all
    }

    /// Returns who decides what, with nobody dishonest if there are such runs.
    pub fn authority(&self) -> Authority {
        self.honest.unwrap_or(self.stated).authority(&self.scenarios, self.n_runs)
    }

    /// Returns the findings and alerts of one comparison of these rule sets.
    pub fn block(&self, comparison: &Comparison, pair: [usize; 2], includes_attack: bool) -> Block {
        let scenarios = pair.map(|set| self.scenarios[set]);
        let attack = if includes_attack { attack_clause(&scenarios) } else { None };

        let mut alerts = self.alerts(comparison, &pair);
        if includes_attack {
            alerts.extend(describe_different_attacks(&scenarios));
        }

        let mut findings = comparison.findings(pair, scenarios, attack.as_ref(), self.test);
        if !self.judges_power && scenarios[0].scope.is_some() {
            findings = findings.iter().cloned().map(without_verdict_on_power).collect();
        }
        Block { findings, alerts, attack }
    }

    /// Returns the alerts of one comparison on some of the rule sets.
    pub(crate) fn alerts(&self, comparison: &Comparison, sets: &[usize]) -> Vec<String> {
        let scenarios: Vec<&Scenario> = sets.iter().map(|set| self.scenarios[*set]).collect();
        let names: Vec<String> = sets.iter().map(|set| self.names[*set].clone()).collect();
        describe_alerts_of(&scenarios, &names, false, &|at, id| comparison.mean(sets[at], id))
    }

    fn blocks(&self, pair: [usize; 2]) -> Vec<Block> {
        let mut stated = self.block(self.stated, pair, true);
        let Some(honest) = self.honest else { return vec![stated] };
        let honest = self.block(honest, pair, false);

        // Only a third rule set is attacked.
        if stated.attack.is_none() {
            return vec![honest];
        }

        // Useful work has one index in both.
        let base = honest.findings.get(USEFUL_WORK).and_then(|it| it.base);
        stated.findings = stated.findings.iter().map(|it| Finding { base, ..it.clone() }).collect();

        // Rules that only an attack brings into play are judged under it.
        if honest.findings.iter().all(Finding::is_identical) {
            return vec![stated];
        }

        stated.alerts.retain(|alert| !honest.alerts.contains(alert));
        vec![honest, stated]
    }
}
