//! Grows packages of two and three changes from the best smaller ones, by a beam search.
//!
//! # Why
//! Controls work together: a largest proposal is evaded by more proposals, and a ban by one large
//! theft. So a change joins a package even if it is useless alone. Each new package first meets
//! only the best attacks on the package that it extends. The adversary plans anew against a few,
//! and what it finds is then tried against the runners-up too.

use super::amendment::Amendment;
use super::candidate_changes::admission_changes;
use super::mitigation_search::{Candidate, MitigationSearch, truncate_candidates};
use super::mitigations::Remedy;
use super::plan_evaluator::under_attack;
use super::successive_halving::{Objective, Search};
use super::{Halt, controls};
use folkmoot_base::sort::StableSort;
use std::collections::BTreeSet;

/// Packages of one size that are extended.
const BEAM_WIDTH: usize = 3;

/// Packages of one size that meet all known attacks.
const N_SHORTLISTED: usize = 12;

/// Runs for ranking a shortlist, at least. Good packages differ by less than the luck of a few
/// runs.
const MIN_RANKING_RUNS: u64 = 2_400;

/// Weight of the damage beside the adversary's gain.
const EXPOSURE_WEIGHT: f64 = 0.25;

/// An adversary who gains less than this share of the money leaves nothing for a further change to
/// do.
const NEGLIGIBLE_GAIN: f64 = 0.005;

/// The result of the beam search.
#[derive(Default)]
pub(super) struct Packages {
    /// The best packages of two changes and of three, the best first.
    pub finalists: [Vec<Candidate>; 2],
    pub n_tried: usize,
}

impl MitigationSearch<'_, '_> {
    /// * `ranking`: the single changes against which the adversary has planned anew, the best
    ///   first.
    /// * `parts`: all single changes that are acceptable.
    pub fn grow_packages(
        &mut self,
        unchanged: &Candidate,
        ranking: &[Candidate],
        parts: &[Candidate],
    ) -> Result<Packages, Halt> {
        let (mut packages, runs) = (Packages::default(), self.adversary_terms[1].runs);
        let mut beam = ranking.to_vec();
        truncate_candidates(&mut beam, BEAM_WIDTH, 1);
        for (finalists, size) in packages.finalists.iter_mut().zip(["pairs", "triples"]) {
            if beam.first().is_none_or(|best| best.adversary_score < NEGLIGIBLE_GAIN) {
                break;
            }
            let mut field = self.extend_packages(unchanged, &beam, parts);
            packages.n_tried += field.len();
            self.sift_packages(&mut field, runs / 4)?;
            field.truncate(2 * N_SHORTLISTED);
            let mut field = self.drop_burdensome(unchanged, field)?;
            field
                .stable_sort_by(|one, other| one.adversary_score.total_cmp(&other.adversary_score));
            field.truncate(N_SHORTLISTED);
            for round in ["first", "second"] {
                let (step, n) = (format!("{round} answers to {size}"), field.len().min(BEAM_WIDTH));
                self.rank_candidates(&mut field, &step, (runs / 5).max(MIN_RANKING_RUNS))?;
                self.prefer_small_exposure(&mut field, runs / 20)?;
                self.replan_attacks(&mut field[..n], &step, runs / 3)?;
            }
            field.truncate(BEAM_WIDTH);
            beam.clone_from(&field);
            *finalists = field;
        }
        Ok(packages)
    }

    /// Returns the verdict on the acceptable package that helps most, if any helps. The loss and
    /// the cost to honest work decide between packages that leave the adversary about the same.
    pub fn best_package(
        &mut self,
        finalists: &[Candidate],
        baseline: &Remedy,
    ) -> Result<Option<Remedy>, Halt> {
        let verdict =
            |one| self.evaluate_candidate(one).map(|remedy| remedy.with_relief_over(baseline));
        let mut verdicts = finalists.iter().map(verdict).collect::<Result<Vec<Remedy>, Halt>>()?;
        verdicts.retain(|remedy| remedy.helps() && remedy.burden.is_acceptable(&baseline.burden));
        let shortfall = |remedy: &Remedy| {
            EXPOSURE_WEIGHT * remedy.damage() + 0.1 * remedy.burden.tie_break_cost()
                - remedy.relief.mean
        };
        Ok(verdicts.into_iter().min_by(|one, other| shortfall(one).total_cmp(&shortfall(other))))
    }

    /// Adds one change to each package: a control that suits its rules or, to the first package
    /// only, any of `parts`.
    fn extend_packages(
        &self,
        unchanged: &Candidate,
        beam: &[Candidate],
        parts: &[Candidate],
    ) -> Vec<Candidate> {
        let Some(baseline) = Amendment::default().apply_to_scenario(&unchanged.rules) else {
            return Vec::new();
        };
        let worst = &self.vulnerabilities.holes[0].adversary;
        let (mut field, mut known) = (Vec::new(), BTreeSet::new());
        for (at, parent) in beam.iter().enumerate() {
            known.extend(under_attack(&parent.rules, None).map(|rules| rules.resolved));
            let others = parts.iter().filter(|_| at == 0).map(|part| part.change.clone());
            let additions = admission_changes(&parent.rules)
                .into_iter()
                .chain(controls::draft(&parent.rules, &worst.insiders));
            let changes: Vec<Amendment> = additions
                .chain(others)
                .filter_map(|addition| parent.change.combine_with(&addition))
                .collect();
            let variants = self.evaluator.in_parallel(&changes, |change| {
                let variant = change
                    .apply_to_scenario(&baseline.scenario)
                    .filter(|variant| variant.is_advisable(&baseline))?;
                Some((
                    variant.scenario.resolved.clone(),
                    under_attack(&variant.scenario, Some(worst)).unwrap_or(variant.scenario),
                ))
            });
            for (change, variant) in changes.into_iter().zip(variants) {
                if let Some((_, rules)) = variant.filter(|(text, _)| known.insert(text.clone())) {
                    field.push(Candidate {
                        change,
                        rules,
                        top_plans: parent.top_plans.clone(),
                        adversary_score: parent.adversary_score,
                    });
                }
            }
        }
        field
    }

    /// Adds to each score a part of what the people of the worst attack can take at any price, and
    /// sorts again. Many packages leave no gain to the known plans; one that leaves much within
    /// reach is the likeliest to fail against a new plan.
    fn prefer_small_exposure(&mut self, field: &mut [Candidate], runs: u64) -> Result<(), Halt> {
        let (worst, each) =
            (&self.vulnerabilities.holes[0].adversary, runs / field.len().max(1) as u64);
        for Candidate { rules, adversary_score, .. } in field.iter_mut() {
            let mut search =
                Search::new(self.evaluator, rules, &self.adversary_terms[1], "exposure")?;
            search.objective = Objective::Return(0.0);
            let plans = [vec![worst.clone()], search.space.at_ceilings(worst)].concat();
            let ranking = search.race(search.enter(plans), 2, each.max(30))?;
            *adversary_score +=
                ranking.first().map_or(0.0, |first| EXPOSURE_WEIGHT * search.score(first));
        }
        field.stable_sort_by(|one, other| one.adversary_score.total_cmp(&other.adversary_score));
        Ok(())
    }

    /// Orders packages by what the richer adversary gains with the plans that it has, at their sums
    /// or at the new limits.
    fn sift_packages(&mut self, field: &mut [Candidate], runs: u64) -> Result<(), Halt> {
        let each = runs / field.len().max(1) as u64;
        for Candidate { rules, top_plans, adversary_score, .. } in field.iter_mut() {
            let mut search =
                Search::new(self.evaluator, rules, &self.adversary_terms[1], "sift packages")?;
            let mut plans = search.space.adapted(top_plans.iter().rev().flatten());
            plans.extend(top_plans[1].iter().flat_map(|plan| search.space.at_ceilings(plan)));
            let leaders =
                search.run_round(search.enter(plans), each / 2)?.into_iter().take(2).collect();
            let ranking = search.run_round(leaders, (each / 2).max(6))?;
            *adversary_score = ranking.first().map_or(0.0, |first| search.score(first));
        }
        field.stable_sort_by(|one, other| one.adversary_score.total_cmp(&other.adversary_score));
        Ok(())
    }
}
