//! Drafts packages of two and three changes from the best smaller ones.
//!
//! # Why
//! Controls work together: a largest proposal is evaded by more proposals, and a ban by one large
//! theft. So a change joins a package even if it is useless alone.

use super::amendment::Amendment;
use super::best_first::Candidate;
use super::candidate_changes::admission_changes;
use super::challenge::Entrant;
use super::mitigation_search::MitigationSearch;
use super::plan_evaluator::under_attack;
use super::{Halt, controls};
use std::collections::BTreeSet;

/// The runs of each of a parent's best plans that give a package its first place in the order: the
/// second number unless the first runs show no difference at all.
const ESTIMATE_RUNS: [u64; 2] = [2, 4];

impl MitigationSearch<'_, '_> {
    /// Adds one change to each parent: a control that suits its rules or, to the first parent only,
    /// any of `parts`.
    pub(crate) fn extend_packages(
        &mut self,
        parents: &[&Candidate],
        parts: &[Candidate],
    ) -> Result<Vec<Candidate>, Halt> {
        let Some(baseline) = Amendment::default().apply_to_scenario(self.scenario) else {
            return Ok(Vec::new());
        };
        let worst = &self.vulnerabilities.holes[0].adversary;
        let mut packages = Vec::new();
        let mut known = BTreeSet::new();
        for (at, parent) in parents.iter().enumerate() {
            known.insert(parent.rules.resolved.clone());
            let others = parts.iter().filter(|_| at == 0).map(|part| part.change.clone());
            let changes: Vec<Amendment> = admission_changes(&parent.rules)
                .into_iter()
                .chain(controls::draft(&parent.rules, &worst.insiders))
                .chain(others)
                .filter_map(|addition| parent.change.combine_with(&addition))
                .collect();
            let children = self.evaluator.in_parallel(&changes, |change| {
                let variant = change
                    .apply_to_scenario(&baseline.scenario)
                    .filter(|variant| variant.is_advisable(&baseline))?;
                let rules =
                    under_attack(&variant.scenario, Some(worst)).unwrap_or(variant.scenario);
                let plans = parent.best_plans.each_ref().map(|best| best.plan.clone());
                Some(Candidate::new(change.clone(), rules, plans))
            });
            let mut children: Vec<Candidate> = children.into_iter().flatten().collect();
            children.retain(|child| known.insert(child.rules.resolved.clone()));
            self.estimate_floors(parent, &mut children)?;
            packages.extend(children);
        }
        Ok(packages)
    }

    /// Scales the parent's floors by the share of the gain that each child leaves to its plans in a
    /// few runs. Most children leave all of it, and need no challenge.
    fn estimate_floors(
        &mut self,
        parent: &Candidate,
        children: &mut [Candidate],
    ) -> Result<(), Halt> {
        let paying: Vec<Entrant> =
            parent.best_plans.iter().filter(|best| best.gain > 0.0).cloned().collect();
        let mut open = Vec::from_iter(children);
        for n_runs in ESTIMATE_RUNS {
            let scenarios = open.iter().map(|child| &*child.rules).chain([&*parent.rules]);
            let fields = self.try_against_each(&scenarios.collect::<Vec<_>>(), &paying, n_runs)?;
            let before = &fields[open.len()];
            let mut fields = fields.iter();
            open.retain_mut(|child| {
                let after = fields.next().expect("each child has results");
                let left = |at: usize| (after[at].gain / before[at].gain).clamp(0.0, 1.0);
                let paid = (0..paying.len()).filter(|at| before[*at].gain > 0.0);
                child.estimate = paid.map(|at| 0.5 * paying[at].gain * left(at)).sum();
                let is_same = |(one, other): (&Entrant, &Entrant)| {
                    one.gain > 0.0 && one.gain.to_bits() == other.gain.to_bits()
                };
                !before.iter().zip(after).all(is_same)
            });
        }
        Ok(())
    }
}
