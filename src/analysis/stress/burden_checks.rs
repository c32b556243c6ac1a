//! Measures what rule changes cost honest work.

use super::Halt;
use super::plan_evaluator::{PlanEvaluator, under_attack};
use super::remedies::Burden;
use super::successive_halving::shared_replicates;
use folkmoot_base::stats::mean;
use folkmoot_base::text::snake_case;
use folkmoot_engine::metrics::id;
use folkmoot_engine::metrics::report_scope::{ReportScope, ScopeRow};
use folkmoot_engine::scenario::Scenario;
use std::ops::Range;
use std::sync::Arc;

/// The runs that show a rule set's burden. Few drafts lie near the edge of the bearable.
const N_RUNS: u64 = 16;

/// The runs that show what a control of the menu costs.
const N_RUNS_OF_A_CONTROL: u64 = 40;

/// The largest further share of honest work that a remedy may stop or leave undone. Beyond that,
/// the organisation is safe only because it does little.
const MAX_LOST_WORK: f64 = 0.15;

/// What a rule set of the menu costs honest work.
pub(super) struct HonestCost {
    pub burden: Burden,
    /// The mean wait of the requests on the weak ways, in days; `None` if there are none.
    pub wait_days: Option<f64>,
}

/// Measures a rule set of the menu, whose weak ways are these rows. The seed is always 0, so that a
/// control at the edge of the bearable does not come and go with the user's seed.
pub(super) fn measure_control(
    lab: &mut PlanEvaluator,
    rules: &Scenario,
    weak_rows: &[ScopeRow],
) -> Result<HonestCost, Halt> {
    let honest = under_attack(rules, None).expect("no rule needs an adversary");
    let scope = Some(Arc::new(ReportScope { rows: weak_rows.to_vec(), seats: Vec::new() }));
    let ids = Burden::METRICS.into_iter().chain([id::SCOPE_WAIT_DAYS]).map(str::to_owned);

    let scenarios = [Scenario { seed: 0, scope, ..honest }];
    let sample =
        lab.measure(&scenarios, &ids.collect::<Vec<_>>(), 0..N_RUNS_OF_A_CONTROL)?.remove(0);
    Ok(HonestCost {
        burden: Burden::of(&sample),
        wait_days: mean(&sample.values(id::SCOPE_WAIT_DAYS)),
    })
}

/// The burden under the current rules, with which changes are compared.
pub(crate) struct UsualBurden(Burden);

impl UsualBurden {
    pub(crate) fn of(lab: &mut PlanEvaluator, rules: &Scenario) -> Result<Self, Halt> {
        Ok(UsualBurden(measure_in_peace(lab, rules, shared_replicates(N_RUNS))?))
    }

    /// Returns the burden of other rules; `None` unless honest work goes on nearly as today.
    pub(crate) fn check(
        &self,
        lab: &mut PlanEvaluator,
        rules: &Scenario,
    ) -> Result<Option<Burden>, Halt> {
        let own = measure_in_peace(lab, rules, shared_replicates(N_RUNS))?;
        Ok(own.is_acceptable(&self.0, MAX_LOST_WORK).then_some(own))
    }
}

/// Returns the formal power of each group where nobody attacks.
pub(crate) fn measure_voting_power(
    lab: &mut PlanEvaluator,
    rules: &Scenario,
) -> Result<Vec<Option<f64>>, Halt> {
    let honest = under_attack(rules, None).expect("no rule needs an adversary");
    let ids: Vec<_> =
        rules.groups.iter().map(|it| format!("formal_power_{}", snake_case(&it.name))).collect();
    let sample = lab.measure(&[honest], &ids, 0..N_RUNS)?.remove(0);
    Ok(ids.iter().map(|id| mean(&sample.values(id))).collect())
}

pub(crate) fn measure_in_peace(
    lab: &mut PlanEvaluator,
    rules: &Scenario,
    replicates: Range<u64>,
) -> Result<Burden, Halt> {
    measure_burden(lab, under_attack(rules, None).expect("no rule needs an adversary"), replicates)
}

pub(crate) fn measure_burden(
    lab: &mut PlanEvaluator,
    scenario: Scenario,
    replicates: Range<u64>,
) -> Result<Burden, Halt> {
    let samples = lab.measure(&[scenario], &Burden::METRICS.map(str::to_owned), replicates)?;
    Ok(Burden::of(&samples[0]))
}
