//! Measures what rule changes cost honest work, and sets aside those that cost too much.

use super::Halt;
use super::best_first::Candidate;
use super::mitigation_search::{MitigationSearch, RICH};
use super::mitigations::Burden;
use super::plan_evaluator::{PlanEvaluator, under_attack};
use super::successive_halving::shared_replicates;
use folkmoot_base::sort::StableSort;
use folkmoot_base::stats::mean;
use folkmoot_base::text::snake_case;
use folkmoot_model::scenario::Scenario;
use std::ops::Range;

/// The runs of a first sample.
const N_FIRST_RUNS: u64 = 16;

/// The runs that decide a doubtful case. A limit costs value through a few large proposals, which
/// the first sample does not show reliably.
const N_CLOSER_RUNS: u64 = 80;

/// The burden under the current rules, in each sample with which changes are compared.
pub(crate) struct UsualBurden {
    first: Burden,
    closer: Burden,
    pub held_out: Burden,
}

impl UsualBurden {
    pub(crate) fn of(
        lab: &mut PlanEvaluator,
        rules: &Scenario,
        n_held_out: u64,
    ) -> Result<Self, Halt> {
        let mut on = |replicates| measure_in_peace(lab, &[rules], replicates).map(|all| all[0]);
        Ok(UsualBurden {
            first: on(shared_replicates(N_FIRST_RUNS))?,
            closer: on(shared_replicates(N_CLOSER_RUNS))?,
            held_out: on(0..n_held_out)?,
        })
    }
}

impl MitigationSearch<'_, '_> {
    /// Samples the burden of the candidates that are due and have no sample yet. Those under which
    /// honest work goes on stay, the least burden first.
    pub(crate) fn drop_burdensome(
        &mut self,
        field: &mut Vec<Candidate>,
        is_due: impl Fn(&Candidate) -> bool,
    ) -> Result<(), Halt> {
        let due: Vec<_> =
            field.extract_if(.., |one| !one.is_burden_sampled && is_due(one)).collect();
        let usual = &self.usual_burden;
        let rules = due.iter().map(|one| &*one.rules).collect::<Vec<_>>();
        let burdens = measure_in_peace(self.evaluator, &rules, shared_replicates(N_FIRST_RUNS))?;
        let doubtful =
            rules.iter().zip(&burdens).filter(|(_, own)| own.is_borderline(&usual.first));
        let doubtful: Vec<&Scenario> = doubtful.map(|(rules, _)| *rules).collect();
        let mut closer =
            measure_in_peace(self.evaluator, &doubtful, shared_replicates(N_CLOSER_RUNS))?
                .into_iter();
        let mut kept: Vec<_> = burdens.into_iter().zip(due).collect();
        kept.retain(|(own, _)| {
            if own.is_borderline(&usual.first) {
                closer.next().is_some_and(|own| own.is_acceptable(&usual.closer))
            } else {
                own.is_acceptable(&usual.first)
            }
        });
        kept.stable_sort_by(|one, other| {
            one.0.tie_break_cost().total_cmp(&other.0.tie_break_cost())
        });
        kept.iter_mut().for_each(|(_, one)| one.is_burden_sampled = true);
        field.splice(..0, kept.into_iter().map(|(_, one)| one));
        Ok(())
    }

    /// Returns the burden in the held-out runs.
    pub(crate) fn held_out_burden(&mut self, candidate: &Candidate) -> Result<Burden, Halt> {
        let replicates = 0..self.adversary_terms[RICH].replicates;
        let measure = || Ok(measure_in_peace(self.evaluator, &[&candidate.rules], replicates)?[0]);
        candidate.burden.map_or_else(measure, Ok)
    }

    /// Returns whether honest work goes on in the held-out runs.
    pub(crate) fn has_acceptable_burden(
        &mut self,
        candidate: &mut Candidate,
    ) -> Result<bool, Halt> {
        let burden = self.held_out_burden(candidate)?;
        candidate.burden = Some(burden);
        Ok(burden.is_acceptable(&self.usual_burden.held_out))
    }
}

/// Returns the formal power of each group where nobody attacks.
pub(crate) fn measure_say(
    lab: &mut PlanEvaluator,
    rules: &Scenario,
) -> Result<Vec<Option<f64>>, Halt> {
    let honest = under_attack(rules, None).expect("no rule needs an adversary");
    let ids: Vec<_> =
        rules.groups.iter().map(|it| format!("formal_power_{}", snake_case(&it.name))).collect();
    let sample = lab.measure(&[honest], &ids, 0..N_FIRST_RUNS)?.remove(0);
    Ok(ids.iter().map(|id| mean(&sample.values(id))).collect())
}

fn measure_in_peace(
    lab: &mut PlanEvaluator,
    rules: &[&Scenario],
    replicates: Range<u64>,
) -> Result<Vec<Burden>, Halt> {
    let in_peace =
        |rules: &&Scenario| under_attack(rules, None).expect("no rule needs an adversary");
    let scenarios = lab.in_parallel(rules, in_peace);
    measure_burdens(lab, &scenarios, replicates)
}

pub(crate) fn measure_burdens(
    lab: &mut PlanEvaluator,
    scenarios: &[Scenario],
    replicates: Range<u64>,
) -> Result<Vec<Burden>, Halt> {
    let samples = lab.measure(scenarios, &Burden::METRICS.map(str::to_owned), replicates)?;
    Ok(samples.iter().map(Burden::of).collect())
}
