//! Finds the most helpful rule changes: first against known attacks, then against an adversary who
//! replans; and the cost of each when nobody attacks.
//!
//! # Why
//! Changes are ranked by what the adversary keeps, not what it takes: equally profitable plans
//! cause very different losses. Every winning plan is tried under every other change, or the change
//! with the least successful search would look best.
//!
//! Two adversaries replan, with equal weight: one with the budget that suffices today, one with as
//! much as it needs. Against the second alone most changes tie, since buying every seat defeats any
//! rule; the first alone would flatter a change that only makes an attack slightly more expensive.

use super::amendment::Amendment;
use super::attack_summary::{Attack, Mean};
use super::candidate_changes;
use super::evolution::safeguards;
use super::mitigations::{Burden, MIN_RELIEF, Remedies, Remedy};
use super::plan_evaluator::{PlanEvaluator, under_attack};
use super::plan_parameters::two_digits;
use super::successive_halving::{Contender, FIRST_REPLICATE, Objective, Search};
use super::{Halt, Plan, SearchOptions, Vulnerabilities, contender_plans};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::Money;
use folkmoot_model::scenario::Scenario;
use std::ops::Range;

/// Changes against which the adversary plans anew.
const N_FINALISTS: usize = 5;

/// What a change must take from the gain of the best plan as it is, as a share of its damage, to be
/// looked at further.
const MIN_GAIN_REDUCTION: f64 = 0.08;

/// Budgets of the curves, as multiples of the means that are enough today.
const BUDGET_MULTIPLES: [f64; 5] = [0.15, 0.3, 0.6, 1.0, 2.0];

/// A change, the rules with it, and the best that the adversary is known to make of them.
#[derive(Clone)]
pub(super) struct Candidate {
    pub change: Amendment,
    pub rules: Scenario,
    pub top_plans: [Option<Plan>; 2],
    pub adversary_score: f64,
}

/// What all steps share.
pub(super) struct MitigationSearch<'i, 'a> {
    pub evaluator: &'i mut PlanEvaluator<'a>,
    /// Of both adversaries.
    pub adversary_terms: [SearchOptions; 2],
    pub vulnerabilities: &'i Vulnerabilities,
    pub known_plans: Vec<Plan>,
}

/// Tries single changes, and packages of up to three, against the holes of a scenario; `None` where
/// it has none.
///
/// # Errors
/// As [`PlanEvaluator::run`].
pub fn remedies(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
    holes: &Vulnerabilities,
) -> Result<Option<Remedies>, Halt> {
    let Some(worst) = holes.holes.first() else { return Ok(None) };
    let means = Money(two_digits(1.2 * worst.outlay * Money::MAJOR as f64))
        .min(terms.budget.unwrap_or(Money(u64::MAX)));
    let adversaries = [SearchOptions { budget: Some(means), ..terms.clone() }, terms.clone()];
    let mut search = MitigationSearch {
        evaluator: lab,
        adversary_terms: adversaries,
        vulnerabilities: holes,
        known_plans: holes.archive.clone(),
    };
    // Rules carry a plan only for what all plans have from the scenario.
    let candidate = |(change, rules): (Amendment, Scenario)| {
        let rules = under_attack(&rules, Some(&worst.adversary)).unwrap_or(rules);
        let top_plans = [Some(means), terms.budget]
            .map(|budget| Some(Plan { budget, ..worst.adversary.clone() }));
        Candidate { change, rules, top_plans, adversary_score: 0.0 }
    };
    let mut unchanged = candidate((Amendment::default(), scenario.clone()));
    let further = safeguards(scenario, holes.holes.iter().map(|hole| &hole.adversary));
    let all: Vec<Candidate> = candidate_changes::all(scenario, &worst.adversary.insiders, further)
        .into_iter()
        .map(candidate)
        .collect();
    let n_tried = all.len();
    let mut field = search.drop_burdensome(&unchanged, all)?;
    let n_too_costly = n_tried - field.len();
    let parts = field.clone();
    let mut patches = search.screen_changes(&unchanged, &mut field)?;
    search.rank_candidates(&mut field, "known plans", terms.runs / 4)?;
    truncate_candidates(&mut field, 2 * N_FINALISTS, 4);
    search.replan_attacks(&mut field, "first answers", terms.runs * 2 / 3)?;
    truncate_candidates(&mut field, N_FINALISTS, 2);
    search.replan_attacks(&mut field, "new plans", terms.runs)?;

    let packages = search.grow_packages(&unchanged, &field, &parts)?;
    search.rank_candidates(&mut field, "pairs", terms.runs / 5)?;
    search.rank_candidates(std::slice::from_mut(&mut unchanged), "pairs", terms.runs / 20)?;

    let mut baseline = search.evaluate_candidate(&unchanged)?;
    baseline.value_kept = baseline.burden.value_kept(&baseline.burden);
    let verdict =
        |one| search.evaluate_candidate(one).map(|remedy| remedy.with_relief_over(&baseline));
    let mut changes = sort_by_benefit(field.iter().map(verdict).collect::<Result<_, Halt>>()?);
    // The few runs of the sifting may have erred either way.
    changes.retain(|change| change.helps() || change.hinders_attack(worst));
    for (at, (patch, hole)) in patches.iter_mut().zip(&holes.holes).enumerate() {
        let all =
            changes.iter().map(|one| (one.change.clone(), one.old_plans[at].unwrap_or_default()));
        *patch = patch
            .take()
            .into_iter()
            .chain(all)
            .find(|(_, left)| 2.0 * left.mean < hole.damage.mean);
    }
    let mut chosen: [Option<Remedy>; 2] = [None, None];
    for (at, finalists) in packages.finalists.iter().enumerate() {
        let best = search.best_package(finalists, &baseline)?;
        chosen[at] = best.filter(|best| {
            changes.iter().chain(chosen.iter().flatten()).all(|simpler| best.improves_on(simpler))
        });
    }
    let candidates = || field.iter().chain(packages.finalists.iter().flatten());
    let rules_of = |remedy: &Remedy| {
        &candidates().find(|one| one.change == remedy.change).unwrap_or(&unchanged).rules
    };
    let drawn = [&mut baseline]
        .into_iter()
        .chain(changes.iter_mut().take(2))
        .chain(chosen.iter_mut().flatten());
    search.compute_damage_curves(
        &mut drawn.map(|remedy| (rules_of(remedy), remedy)).collect::<Vec<_>>(),
        means,
    )?;
    let ([pair, triple], n_packages_tried) = (chosen, packages.n_tried);
    Ok(Some(Remedies {
        means: means.major(),
        baseline,
        changes,
        pair,
        triple,
        patches,
        n_tried,
        n_too_costly,
        n_packages_tried,
    }))
}

/// Keeps the first so many, and of those that change the same place only a few.
pub(super) fn truncate_candidates(field: &mut Vec<Candidate>, most: usize, alike: usize) {
    let mut places = Vec::new();
    field.retain(|candidate| {
        let place = candidate.change.edits.first().map(|(path, _)| path.clone());
        places.push(place.clone());
        places.iter().filter(|other| **other == place).count() <= alike
    });
    field.truncate(most);
}

fn sort_by_benefit(mut changes: Vec<Remedy>) -> Vec<Remedy> {
    changes.stable_sort_by(|one, other| other.relief.mean.total_cmp(&one.relief.mean));
    let rivals = changes
        .iter()
        .take_while(|one| one.helps() && one.relief.mean > changes[0].relief.mean - MIN_RELIEF)
        .count();
    changes[..rivals].stable_sort_by(|one, other| {
        one.burden.tie_break_cost().total_cmp(&other.burden.tie_break_cost())
    });
    changes
}

impl MitigationSearch<'_, '_> {
    /// Those under which honest work goes on, the least burden first.
    pub fn drop_burdensome(
        &mut self,
        unchanged: &Candidate,
        field: Vec<Candidate>,
    ) -> Result<Vec<Candidate>, Halt> {
        let all: Vec<&Candidate> = std::iter::once(unchanged).chain(&field).collect();
        let replicates = |n| FIRST_REPLICATE..FIRST_REPLICATE + n;
        let burdens = self.measure_burdens(&all, replicates(16))?;
        let mut are_acceptable: Vec<bool> =
            burdens.iter().map(|own| own.is_acceptable(&burdens[0])).collect();
        // A limit costs value through a few large proposals, which so few runs do not show
        // reliably.
        let doubtful: Vec<usize> = (0..all.len())
            .filter(|at| *at == 0 || burdens[*at].is_borderline(&burdens[0]))
            .collect();
        if doubtful.len() > 1 {
            let closer = self.measure_burdens(
                &doubtful.iter().map(|at| all[*at]).collect::<Vec<_>>(),
                replicates(80),
            )?;
            doubtful
                .iter()
                .zip(&closer)
                .for_each(|(at, own)| are_acceptable[*at] = own.is_acceptable(&closer[0]));
        }
        let mut field: Vec<_> = burdens[1..].iter().zip(field).collect();
        let mut verdicts = are_acceptable.into_iter().skip(1);
        field.retain(|_| verdicts.next() == Some(true));
        field.stable_sort_by(|one, other| {
            one.0.tie_break_cost().total_cmp(&other.0.tie_break_cost())
        });
        Ok(field.into_iter().map(|(_, candidate)| candidate).collect())
    }

    /// Lets every hole as it is meet every change, and says what patches each. A change that leaves
    /// the first as it is cannot help, and goes: among many of those some would lead by luck.
    fn screen_changes(
        &mut self,
        unchanged: &Candidate,
        field: &mut Vec<Candidate>,
    ) -> Result<Vec<Option<(Amendment, Mean)>>, Halt> {
        let (terms, holes) = (&self.adversary_terms[1], &self.vulnerabilities.holes);
        let mut gains: Vec<Vec<f64>> = Vec::new();
        for candidate in field.iter().chain([unchanged]) {
            let mut search = Search::new(self.evaluator, &candidate.rules, terms, "sift")?;
            let mut plans: Vec<_> = holes
                .iter()
                .map(|hole| Contender { plan: hole.adversary.clone(), episodes: Vec::new() })
                .collect();
            search.run(&mut plans, (terms.runs / 2_000).max(8) * holes.len() as u64)?;
            gains.push(
                plans.iter().map(|plan| plan.mean(|episode| search.gain(episode, 1.0))).collect(),
            );
        }
        let n_changes = field.len();
        let reduction = |change: usize, hole: usize| {
            (gains[n_changes][hole] - gains[change][hole]) / holes[hole].damage.mean
        };
        let mut patches = Vec::new();
        for (at, hole) in holes.iter().enumerate() {
            // Of those that do about as much, the first is the lightest.
            let most =
                (0..n_changes).map(|change| reduction(change, at)).fold(0.5, f64::max).min(1.0);
            let best = (0..n_changes)
                .find(|change| reduction(*change, at) > 0.9 * most)
                .map(|change| &field[change]);
            let judge = |best: &Candidate| {
                Search::new(self.evaluator, &best.rules, terms, "verdict")?.judge(&hole.adversary)
            };
            let left = best
                .map(judge)
                .transpose()?
                .map(|attack| attack.map(|attack| attack.damage).unwrap_or_default());
            patches.push(best.map(|best| best.change.clone()).zip(left));
        }
        let mut reductions = (0..n_changes).map(|change| reduction(change, 0));
        field.retain(|_| reductions.next() > Some(MIN_GAIN_REDUCTION));
        Ok(patches)
    }

    /// Lets all known plans race under each; the one that leaves the adversaries least comes first.
    pub fn rank_candidates(
        &mut self,
        field: &mut [Candidate],
        step: &str,
        runs: u64,
    ) -> Result<(), Halt> {
        let each = runs / (2 * field.len().max(1)) as u64;
        for Candidate { rules, top_plans, adversary_score, .. } in field.iter_mut() {
            *adversary_score = 0.0;
            for (terms, top_plans) in self.adversary_terms.iter().zip(top_plans) {
                let mut search =
                    Search::new(self.evaluator, rules, terms, &format!("ranks after {step}"))?;
                let mut known = search.space.adapted(top_plans.iter().chain(&self.known_plans));
                known.extend(top_plans.iter().flat_map(|plan| search.space.at_ceilings(plan)));
                let ranking = search.race(search.enter(known), 2, each)?;
                *adversary_score +=
                    ranking.first().map_or(0.0, |first| 0.5 * search.score(first).max(0.0));
                *top_plans = contender_plans(&ranking).into_iter().next();
            }
        }
        field.stable_sort_by(|one, other| one.adversary_score.total_cmp(&other.adversary_score));
        Ok(())
    }

    /// Searches under each, from openings and from known plans, and ranks them with all that was
    /// found.
    pub fn replan_attacks(
        &mut self,
        field: &mut [Candidate],
        step: &str,
        runs: u64,
    ) -> Result<(), Halt> {
        let each = runs / (2 * field.len().max(1)) as u64;
        let n_known = self.known_plans.len();
        for Candidate { change, rules, top_plans, .. } in field.iter_mut() {
            for (terms, top_plans) in self.adversary_terms.iter().zip(top_plans) {
                // Each with luck of its own, since all profit from what one finds.
                let mut search = Search::new(
                    self.evaluator,
                    rules,
                    terms,
                    &format!("{step} {:?}", change.edits),
                )?;
                let (screened, _) = search.screen(each / 7)?;
                let known = search.space.adapted(top_plans.iter().chain(&self.known_plans));
                *top_plans = contender_plans(&search.refine(&screened, &known, each * 5 / 7)?)
                    .into_iter()
                    .next();
                self.known_plans.extend(top_plans.clone());
            }
        }
        self.rank_candidates(field, step, runs / 7)?;
        // What is the best answer to no change any more would only take runs from the others.
        self.known_plans.truncate(n_known);
        self.known_plans
            .extend(field.iter().flat_map(|candidate| candidate.top_plans.clone()).flatten());
        Ok(())
    }

    pub fn evaluate_candidate(&mut self, candidate: &Candidate) -> Result<Remedy, Halt> {
        let burden = self.measure_burdens(&[candidate], 0..self.adversary_terms[1].replicates)?[0];
        let mut search =
            Search::new(self.evaluator, &candidate.rules, &self.adversary_terms[1], "verdict")?;
        let old: Vec<Option<Attack>> = self
            .vulnerabilities
            .holes
            .iter()
            .map(|hole| search.judge(&hole.adversary))
            .collect::<Result<_, _>>()?;
        let [modest, rich] = candidate
            .top_plans
            .each_ref()
            .map(|plan| plan.as_ref().map_or(Ok(None), |plan| search.judge(plan)));
        // Whoever plans anew may keep an old plan, and whoever has more need not spend it.
        let known: Vec<Attack> = [modest?, rich?].iter().chain(&old).flatten().cloned().collect();
        let new_plans = self.adversary_terms.each_ref().map(|terms| {
            let within = known.iter().filter(|attack| attack.is_within_budget(terms.budget));
            within.max_by(|one, other| one.gain.mean.total_cmp(&other.gain.mean)).cloned()
        });
        let old_plans =
            old.iter().map(|attack| attack.as_ref().map(|attack| attack.damage)).collect();
        let paying = || new_plans.iter().flatten().filter(|attack| attack.gain.mean > 0.0);
        let gain = |run: usize| paying().map(|attack| 0.5 * attack.runs[1][run]).sum();
        let (change, gains) = (
            candidate.change.clone(),
            (0..self.adversary_terms[1].replicates as usize).map(gain).collect(),
        );
        let old_price = old[0].as_ref().map(|attack| attack.price.mean);
        let is_sanctioned = candidate.rules.organisation.sanctions.is_some();
        let attacked = new_plans[1]
            .iter()
            .filter(|_| is_sanctioned)
            .find_map(|new| under_attack(&candidate.rules, Some(&new.adversary)));
        let burden_under_attack =
            self.measure(attacked.as_slice(), 0..self.adversary_terms[1].replicates)?.pop();
        let (relief, value_kept, curve) = Default::default();
        let mut remedy = Remedy {
            change,
            old_plans,
            old_price,
            new_plans,
            gains,
            relief,
            burden,
            value_kept,
            burden_under_attack,
            curve,
        };
        known.iter().for_each(|attack| remedy.update_best_attacks(attack, &self.adversary_terms));
        Ok(remedy)
    }

    /// The largest damage within each budget. What is found under one rule set is tried under all,
    /// or lines would cross by luck.
    fn compute_damage_curves(
        &mut self,
        drawn: &mut [(&Scenario, &mut Remedy)],
        means: Money,
    ) -> Result<(), Halt> {
        let budgets = BUDGET_MULTIPLES.map(|times| Money((times * means.0 as f64) as u64));
        let mut winners: Vec<Plan> = Vec::new();
        for budget in budgets
            .into_iter()
            .filter(|budget| self.adversary_terms[1].budget.is_none_or(|most| *budget <= most))
        {
            let terms = SearchOptions { budget: Some(budget), ..self.adversary_terms[1].clone() };
            for (rules, remedy) in drawn.iter() {
                let mut search = Search::new(
                    self.evaluator,
                    rules,
                    &terms,
                    &format!("curve {:?}", remedy.change.edits),
                )?;
                search.objective = Objective::Return(0.0);
                let (screened, _) = search.screen(terms.runs / 200)?;
                let known = search.space.adapted(winners.iter().chain(&self.known_plans));
                winners.extend(
                    contender_plans(&search.refine(&screened, &known, terms.runs / 60)?)
                        .into_iter()
                        .take(1),
                );
            }
            for (rules, remedy) in drawn.iter_mut() {
                let mut search = Search::new(self.evaluator, rules, &terms, "curves")?;
                search.objective = Objective::Return(0.0);
                let own = remedy.new_plans.iter().flatten().map(|attack| &attack.adversary);
                let ranking =
                    search.race(search.enter(own.chain(&winners).cloned()), 2, terms.runs / 100)?;
                let best = ranking.first().map_or(Ok(None), |best| search.judge(&best.plan))?;
                best.iter()
                    .for_each(|attack| remedy.update_best_attacks(attack, &self.adversary_terms));
                // The table and the picture say the same of the same sum.
                let told = remedy.new_plans[0]
                    .as_ref()
                    .filter(|_| budget == means && best.iter().all(|one| one.is_hole(terms.goal)));
                remedy
                    .curve
                    .extend(told.or(best.as_ref()).map(|attack| (budget.major(), attack.damage)));
            }
        }
        for (_, remedy) in drawn {
            remedy.add_to_damage_curve(if remedy.change.edits.is_empty() {
                &self.vulnerabilities.holes
            } else {
                &[]
            });
        }
        Ok(())
    }

    fn measure_burdens(
        &mut self,
        field: &[&Candidate],
        replicates: Range<u64>,
    ) -> Result<Vec<Burden>, Halt> {
        let in_peace = |candidate: &&Candidate| {
            under_attack(&candidate.rules, None).expect("no rule needs an adversary")
        };
        let scenarios = self.evaluator.in_parallel(field, in_peace);
        self.measure(&scenarios, replicates)
    }

    fn measure(
        &mut self,
        scenarios: &[Scenario],
        replicates: Range<u64>,
    ) -> Result<Vec<Burden>, Halt> {
        if scenarios.is_empty() {
            return Ok(Vec::new());
        }
        Ok(self
            .evaluator
            .measure(scenarios, &Burden::METRICS.map(str::to_owned), replicates)?
            .iter()
            .map(Burden::of)
            .collect())
    }
}
