//! Collects the runs of the rule sets under one other answer, and compares them.

use super::screening::Screening;
use crate::compare::comparison::{Comparison, evidence_metrics};
use crate::compare::passes::Comparisons;
use crate::compare::view::honest_rule_sets;
use crate::report::brief::analysis::{Criteria, Measures};
use folkmoot_base::format::distinct;
use folkmoot_engine::metrics::is_formal_power;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::variants::{Evaluator, Halt, Sample};
use std::ops::Range;

/// The runs so far under one answer.
pub(super) struct AnswerRuns<'a> {
    screening: &'a Screening<'a>,
    scenarios: &'a [Scenario],
    stated: Vec<Sample>,
    /// The rule sets with nobody dishonest, and their runs, if the criteria read those.
    honest: Option<(Vec<Scenario>, Vec<Sample>)>,
}

impl<'a> AnswerRuns<'a> {
    pub(super) fn new(
        screening: &'a Screening<'a>,
        scenarios: &'a [Scenario],
    ) -> Result<AnswerRuns<'a>, Halt> {
        let measures = &screening.baseline.measures;
        let metrics = distinct(measures.metrics.iter().cloned().chain(evidence_metrics()));
        let stated = vec![Sample { metrics, runs: Vec::new() }; scenarios.len()];

        let honest_sets = if measures.is_theft { honest_rule_sets(scenarios)? } else { None };
        let honest = honest_sets.map(|sets| (sets, stated.clone()));
        Ok(AnswerRuns { screening, scenarios, stated, honest })
    }

    /// Adds runs until each rule set has `n`, and returns the criteria. Formal power is costly, so
    /// the new runs have it only if `measures_power`.
    pub(super) fn extend_to(&mut self, n: u64, measures_power: bool) -> Result<Criteria, Halt> {
        let screening = self.screening;
        let assumed = screening.comparisons;
        let replicates = self.stated[0].runs.len() as u64..n;

        for (set, scenario) in self.scenarios.iter().enumerate() {
            // An answer may leave a rule set as it is, whose runs are then known.
            let is_unchanged = scenario.resolved == screening.request.scenarios[set].resolved;
            let add = |sample: &mut Sample, scenario, known: Option<&Comparison>, has_power| {
                let known = known.filter(|_| is_unchanged).map(|it| &it.samples[set]);
                screening.add_runs(sample, scenario, known, replicates.clone(), has_power)
            };

            let has_power = measures_power && self.honest.is_none();
            add(&mut self.stated[set], scenario, Some(&assumed.stated), has_power)?;
            if let Some((sets, samples)) = &mut self.honest {
                add(&mut samples[set], &sets[set], assumed.honest.as_ref(), measures_power)?;
            }
        }
        Ok(self.criteria())
    }

    fn criteria(&self) -> Criteria {
        let baseline = self.screening.baseline;
        let sets: Vec<&Scenario> = self.scenarios.iter().collect();
        let measures =
            Measures { fundings: Measures::fundings_of(&sets), ..baseline.measures.clone() };

        let compare =
            |samples: &[Sample]| Comparison::of_samples(&sets, &measures.metrics, samples.to_vec());
        let comparisons = Comparisons {
            stated: compare(&self.stated),
            honest: self.honest.as_ref().map(|(_, samples)| compare(samples)),
        };
        Criteria::new(self.scenarios, &comparisons, measures, baseline.priorities())
    }
}

impl Screening<'_> {
    /// Appends some replicates of a scenario to its sample, from the `known` runs if there are any.
    fn add_runs(
        &self,
        sample: &mut Sample,
        scenario: &Scenario,
        known: Option<&Sample>,
        replicates: Range<u64>,
        measures_power: bool,
    ) -> Result<(), Halt> {
        let mut ids = sample.metrics.clone();
        ids.retain(|id| measures_power || !is_formal_power(id));

        let simulated;
        let (source, runs) = match known {
            Some(known) => (known, &known.runs[replicates.start as usize..replicates.end as usize]),
            None => {
                let evaluator = Evaluator { metrics: &ids, threads: 1, stop: self.stop };
                simulated = evaluator.run(vec![scenario], replicates, || ())?.remove(0);
                (&simulated, &simulated.runs[..])
            }
        };

        let place = |id: &String| ids.contains(id).then(|| source.index(id));
        let places: Vec<Option<usize>> = sample.metrics.iter().map(place).collect();
        for (status, values) in runs {
            sample.runs.push((*status, places.iter().map(|at| values[(*at)?]).collect()));
        }
        Ok(())
    }
}
