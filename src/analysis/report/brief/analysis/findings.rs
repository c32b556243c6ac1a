//! Compares the runs behind some trials as `compare` does, and words the criteria.

use super::robustness::HONEST_PART;
use super::{Criterion, Trials};
use crate::compare::comparison::Comparison;
use crate::compare::finding::{Findings, attack_clause};
use crate::compare::robustness::Worlds;
use crate::compare::view::{ComparedRuleSets, SignificanceTest, finding_metrics};
use crate::power::Rights;
use crate::report::form::{ComparisonForm, SimulatedForm};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::{Quantity, Role};
use folkmoot_runs::variants::Sample;

/// The comparisons from which all findings of a brief come.
pub struct Comparisons {
    pub(crate) stated: Comparison,
    pub(crate) honest: Option<Comparison>,
}

/// Compares one sample of each rule set, with verdicts if there are `worlds`.
fn compare_samples(
    scenarios: &[&Scenario],
    samples: &[Sample],
    worlds: Option<&Worlds>,
    test: SignificanceTest,
) -> Comparison {
    // Rule sets that were run separately need not have measured the same.
    let mut metrics = finding_metrics(scenarios);
    metrics.retain(|id| samples.iter().all(|sample| sample.metrics.contains(id)));

    let mut comparison = Comparison::of_samples(scenarios, &metrics, samples);
    if let Some(worlds) = worlds {
        comparison.judge(scenarios, worlds, test, 0.0);
    }
    comparison
}

impl Trials {
    /// Compares the rule sets as they are, and with nobody dishonest.
    pub(super) fn compare(
        &self,
        scenarios: &[Scenario],
        honest_sets: Option<Vec<Scenario>>,
        worlds: Option<&Worlds>,
    ) -> Comparisons {
        let test = SignificanceTest::USUAL;
        let stated = compare_samples(&Vec::from_iter(scenarios), &self.runs.stated, worlds, test);

        let honest = honest_sets.map(|honest| {
            let worlds = worlds.map(|all| all.of_others(&honest, HONEST_PART * self.sets()));
            compare_samples(&Vec::from_iter(&honest), &self.runs.honest, worlds.as_ref(), test)
        });
        Comparisons { stated, honest }
    }

    /// Returns the findings on two rule sets as they are, with verdicts if there are `worlds`.
    pub fn findings(
        &self,
        scenarios: [&Scenario; 2],
        worlds: Option<&Worlds>,
        test: SignificanceTest,
    ) -> Findings {
        let comparison = compare_samples(&scenarios, &self.runs.stated, worlds, test);
        comparison.findings([0, 1], scenarios, attack_clause(&scenarios).as_ref(), test)
    }

    /// Adds the simulated sections to the form of these rule sets, with verdicts if there are
    /// `worlds`.
    pub fn fill_in(
        &self,
        form: ComparisonForm,
        sets: &[&Scenario],
        worlds: Option<&Worlds>,
        rights: &Rights,
    ) -> SimulatedForm {
        let test = SignificanceTest::USUAL;
        let compared = ComparedRuleSets {
            scenarios: sets.to_vec(),
            names: form.sides(),
            n_runs: self.n() as u64,
            stated: &compare_samples(sets, &self.runs.stated, worlds, test),
            honest: None,
            test,
            judges_power: false,
        };
        SimulatedForm {
            form: form.with_results(&compared, rights),
            followed_work: (0..sets.len()).map(|set| self.typical(set, Criterion::Work)).collect(),
            followed_base: self.value_base(0),
            time_without_money: (0..sets.len())
                .map(|set| self.time_without_money(set, sets[set]))
                .collect(),
        }
    }

    /// Returns what a criterion measures in these trials.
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
}
