//! Measures the reported rule changes on held-out runs: under attack, in peace, and by the
//! adversary's budget.

use super::attack_summary::Attack;
use super::best_first::Candidate;
use super::burden_checks::{measure_burdens, measure_say};
use super::mitigation_search::{LIMITED, MitigationSearch, RICH};
use super::mitigations::Remedy;
use super::plan_evaluator::under_attack;
use super::successive_halving::{Objective, Search};
use super::{Halt, Plan, SearchOptions};
use folkmoot_base::units::Money;
use folkmoot_model::scenario::Scenario;

/// Budgets of the curves, as multiples of the means that are enough today.
const BUDGET_MULTIPLES: [f64; 5] = [0.15, 0.3, 0.6, 1.0, 2.0];

/// Held-out runs of a plan that is not quoted in the report, at least.
const MIN_BRIEF_RUNS: u64 = 25;

impl MitigationSearch<'_, '_> {
    /// Returns the verdict on a rule set, without its relief. The attacks after the first get only
    /// an eighth of the runs, unless they may be the adversary's best.
    pub(crate) fn evaluate(&mut self, candidate: &Candidate) -> Result<Remedy, Halt> {
        let burden = self.held_out_burden(candidate)?;
        let adversaries = self.adversary_terms;
        let holes = &self.vulnerabilities.holes;
        let n_runs = adversaries[RICH].replicates;
        let mut search =
            Search::new(self.evaluator, &candidate.rules, &adversaries[RICH], "verdict")?;
        let mut old = vec![search.judge(&holes[0].adversary)?];
        let mut known = search.judge_best_plans(candidate)?;
        known.extend(old[0].clone());
        for hole in &holes[1..] {
            let mut attack = search.judge_on(&hole.adversary, brief(n_runs, 8))?;
            if attack.as_ref().is_some_and(|attack| may_be_best(attack, &known, adversaries)) {
                attack = search.judge(&hole.adversary)?;
                known.extend(attack.clone());
            }
            old.push(attack);
        }
        // Whoever plans anew may keep an old plan, and whoever has more need not spend it.
        let new_plans = adversaries.each_ref().map(|terms| most_profitable(&known, terms).cloned());
        let paying = || new_plans.iter().flatten().filter(|attack| attack.gain.mean > 0.0);
        let gain = |run: usize| paying().map(|attack| 0.5 * attack.runs[1][run]).sum();
        let is_sanctioned = candidate.rules.organisation.sanctions.is_some();
        let attacked = new_plans[RICH]
            .iter()
            .filter(|_| is_sanctioned)
            .find_map(|new| under_attack(&candidate.rules, Some(&new.adversary)));
        let mut remedy = Remedy {
            change: candidate.change.clone(),
            old_plans: old
                .iter()
                .map(|attack| attack.as_ref().map(|attack| attack.damage))
                .collect(),
            old_price: old[0].as_ref().map(|attack| attack.price.mean),
            gains: (0..n_runs as usize).map(gain).collect(),
            new_plans,
            relief: Default::default(),
            burden,
            value_kept: burden.value_kept(&self.usual_burden.held_out),
            burden_under_attack: measure_burdens(self.evaluator, attacked.as_slice(), 0..n_runs)?
                .pop(),
            curve: Vec::new(),
            at_a_loss: None,
            obstruction: self.new_obstruction(candidate)?,
            say: measure_say(self.evaluator, &candidate.rules)?,
        };
        known.iter().for_each(|attack| remedy.update_best_attacks(attack, adversaries));
        Ok(remedy)
    }

    /// Gives all held-out runs to the attacks that a remedy may fail to halve, or that may be the
    /// worst under it, since the report quotes those.
    pub(crate) fn complete_old_plans(
        &mut self,
        rules: &Scenario,
        remedy: &mut Remedy,
    ) -> Result<(), Halt> {
        let adversaries = self.adversary_terms;
        let mut search = Search::new(self.evaluator, rules, &adversaries[RICH], "verdict")?;
        for (at, hole) in self.vulnerabilities.holes.iter().enumerate() {
            let bar = remedy.damage().min(hole.damage.mean / 2.0);
            if remedy.old_plans[at].is_some_and(|left| left.high > bar) {
                let attack = search.judge(&hole.adversary)?;
                remedy.old_plans[at] = attack.as_ref().map(|attack| attack.damage);
                attack.inspect(|attack| remedy.note_attack(attack, adversaries));
            }
        }
        Ok(())
    }

    /// Looks for the plan that does most damage with today's means, whether it pays or not.
    pub(crate) fn add_attack_at_a_loss(
        &mut self,
        rules: &Scenario,
        remedy: &mut Remedy,
    ) -> Result<(), Halt> {
        let adversaries = self.adversary_terms;
        let mut search = Search::new(self.evaluator, rules, &adversaries[LIMITED], "at a loss")?;
        search.objective = Objective::Return(0.0);
        let plans = search.space.adapted(self.pool.plans());
        let ranking = search.race(search.enter(plans), 2, search.terms.runs / 40)?;
        let worst = ranking.first().map_or(Ok(None), |best| search.judge(&best.plan))?;
        for attack in remedy.new_plans.clone().iter().flatten().chain(&worst) {
            remedy.note_attack(attack, adversaries);
        }
        Ok(())
    }

    /// Adds the largest damage that a known plan does at a profit within each budget. A point rests
    /// on a quarter of the held-out runs, unless its plan is in the table too.
    pub(crate) fn add_damage_curve(
        &mut self,
        rules: &Scenario,
        remedy: &mut Remedy,
    ) -> Result<(), Halt> {
        let adversaries = self.adversary_terms;
        let means = adversaries[LIMITED].budget.unwrap_or_default();
        let goal = adversaries[RICH].goal;
        let mut search = Search::new(self.evaluator, rules, &adversaries[RICH], "curves")?;
        let own = remedy.new_plans.iter().flatten().map(|attack| &attack.adversary);
        let plans = search.space.adapted(own.chain(self.pool.plans()));
        let mut budgets =
            BUDGET_MULTIPLES.map(|times| Money((times * means.0 as f64) as u64)).to_vec();
        budgets.retain(|budget| adversaries[RICH].budget.is_none_or(|most| *budget <= most));

        let is_baseline = remedy.change.edits.is_empty();
        let mut known = if is_baseline { self.vulnerabilities.holes.clone() } else { Vec::new() };
        for budget in budgets.iter().filter(|budget| **budget != means) {
            search.terms.budget = Some(*budget);
            let ranking = search.race(search.enter(plans.clone()), 2, search.terms.runs / 80)?;
            let Some(plan) = ranking.first().map(|best| &best.plan) else { continue };
            let attack = search.judge_on(plan, brief(search.terms.replicates, 4))?;
            let displaces = attack.iter().any(|attack| {
                let mut rivals = remedy.new_plans.iter().zip(adversaries);
                rivals.any(|(new, terms)| attack.is_worse_than(new.as_ref(), terms))
            });
            known.extend(if displaces { search.judge(plan)? } else { attack });
        }
        known.iter().for_each(|attack| remedy.note_attack(attack, adversaries));
        known.extend(remedy.new_plans.iter().flatten().cloned());
        known.retain(|attack| attack.is_hole(goal));

        budgets.extend(remedy.new_plans[RICH].iter().map(Attack::budget).filter(|it| *it > means));
        budgets.sort_unstable();
        budgets.dedup();
        let point = |budget: Money| {
            let within = known.iter().filter(|attack| attack.is_within_budget(Some(budget)));
            let worst =
                within.map(|it| it.damage).max_by(|one, other| one.mean.total_cmp(&other.mean));
            (budget.major(), worst.unwrap_or_default())
        };
        remedy.curve = budgets.into_iter().map(point).collect();
        Ok(())
    }
}

impl Search<'_, '_> {
    /// Returns the verdicts on the best plans of both adversaries. Where the limited one can afford
    /// the plan of the rich one in every run, there is only one.
    pub(crate) fn judge_best_plans(&mut self, candidate: &Candidate) -> Result<Vec<Attack>, Halt> {
        let [limited, rich] = candidate.best_plans.each_ref().map(|best| &best.plan);
        let mut attacks = Vec::from_iter(self.judge(rich)?);
        let is_same = Plan { budget: rich.budget, ..limited.clone() }.inline() == rich.inline();
        if !(is_same && attacks.iter().any(|attack| attack.is_within_budget(limited.budget))) {
            attacks.extend(self.judge(limited)?);
        }
        Ok(attacks)
    }
}

/// Returns the attack that gains most within the budget of `terms`.
pub(crate) fn most_profitable<'k>(
    known: &'k [Attack],
    terms: &SearchOptions,
) -> Option<&'k Attack> {
    let within = known.iter().filter(|attack| attack.is_within_budget(terms.budget));
    within.max_by(|one, other| one.gain.mean.total_cmp(&other.gain.mean))
}

/// Returns whether an attack looks better than the known ones to either adversary.
fn may_be_best(attack: &Attack, known: &[Attack], adversaries: &[SearchOptions; 2]) -> bool {
    adversaries.iter().filter(|terms| attack.is_within_budget(terms.budget)).any(|terms| {
        let best = most_profitable(known, terms);
        attack.gain.mean > best.map_or(0.0, |best| best.gain.mean.max(0.0))
            || attack.is_clearly_worse_than(best, terms)
    })
}

fn brief(n_runs: u64, divisor: u64) -> u64 {
    (n_runs / divisor).max(MIN_BRIEF_RUNS).min(n_runs)
}
