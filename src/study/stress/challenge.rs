//! Tries known plans against rule sets. The best gives a floor under the adversary's gain: a new
//! plan may gain more, but the adversary need not accept less.

use super::best_first::Candidate;
use super::episode::Episode;
use super::mitigation_search::{LIMITED, MitigationSearch, RICH};
use super::plan_evaluator::{PreparedRules, Trial};
use super::plan_space::Space;
use super::successive_halving::shared_replicates;
use super::{Halt, Plan};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::Money;
use folkmoot_model::scenario::Scenario;
use std::collections::BTreeSet;

/// The runs on which a floor rests.
pub(crate) const N_FLOOR_RUNS: u64 = 20;

/// Rule sets that are prepared at once. One with many versions takes megabytes.
const MAX_PREPARED: usize = 24;

/// A round of a challenge.
struct Heat {
    /// The most plans that take part.
    n_plans: usize,
    /// How far below the floor a plan may be, as a share of the money.
    margin: f64,
    /// The runs that each has afterwards.
    n_runs: u64,
}

const FIRST_HEAT_RUNS: u64 = 2;
const LATER_HEATS: [Heat; 2] = [
    Heat { n_plans: 4, margin: 0.03, n_runs: 6 },
    Heat { n_plans: 2, margin: 0.01, n_runs: N_FLOOR_RUNS },
];

/// A plan and its results against one rule set, on the shared replicates.
#[derive(Clone)]
pub(crate) struct Entrant {
    pub plan: Plan,
    /// The place in the pool of the plan that it was adapted from.
    pub source: Option<usize>,
    /// Mean net gain, as a share of the money; 0 before any run.
    pub gain: f64,
    /// The most that it laid out in any run.
    pub outlay: Money,
    /// Mean damage, 0 to 1.
    pub damage: f64,
}

impl Entrant {
    pub(crate) fn new(plan: Plan) -> Entrant {
        Entrant { plan, source: None, gain: 0.0, outlay: Money(0), damage: 0.0 }
    }

    pub(crate) fn with_budget(mut self, budget: Option<Money>) -> Entrant {
        self.plan.budget = budget;
        self
    }
}

/// The plans that every promising rule set has to meet.
#[derive(Default)]
pub(crate) struct Pool {
    /// Each with the sum by which it has raised floors.
    plans: Vec<(Plan, f64)>,
    known: BTreeSet<String>,
    /// Best plans that the limited adversary cannot afford, the latest first.
    costly: Vec<Plan>,
}

impl Pool {
    pub(crate) fn add(&mut self, plan: &Plan, rise: f64) {
        let plan = Plan { budget: None, ..plan.clone() };
        if self.known.insert(plan.inline()) {
            self.plans.push((plan, rise));
        }
    }

    pub(crate) fn add_costly(&mut self, plan: &Plan) {
        self.costly.retain(|other| other.inline() != plan.inline());
        self.costly.insert(0, plan.clone());
    }

    /// Returns the latest costly plans, and the earliest, which met the fewest changes.
    pub(crate) fn costly_plans(&self) -> impl Iterator<Item = &Plan> {
        self.costly.iter().take(3).chain(self.costly.last())
    }

    pub(crate) fn plans(&self) -> impl ExactSizeIterator<Item = &Plan> {
        self.plans.iter().map(|(plan, _)| plan)
    }

    /// Returns up to `n` plans whose places are not in `met`, and adds those. The plans that have
    /// raised floors most come first.
    pub(crate) fn draw(&self, met: &mut BTreeSet<usize>, n: usize) -> Vec<Entrant> {
        let mut places: Vec<usize> = (0..self.plans.len()).filter(|at| !met.contains(at)).collect();
        places.stable_sort_by(|one, other| self.plans[*other].1.total_cmp(&self.plans[*one].1));
        places.truncate(n);
        met.extend(&places);
        let entrant =
            |at: usize| Entrant { source: Some(at), ..Entrant::new(self.plans[at].0.clone()) };
        places.into_iter().map(entrant).collect()
    }
}

/// The plans to try against one candidate.
pub(crate) struct Challenge<'c> {
    pub candidate: &'c mut Candidate,
    pub entrants: Vec<Entrant>,
    /// Whether each plan is also tried at the limits on spending, and on further routes.
    pub at_ceilings: bool,
}

impl MitigationSearch<'_, '_> {
    /// Raises the floors of candidates to the gain of their best entrants. The challenges advance
    /// together, since one alone has too few runs for many threads.
    pub(crate) fn challenge(&mut self, mut challenges: Vec<Challenge>) -> Result<(), Halt> {
        let terms = &self.adversary_terms[RICH];
        let means = self.adversary_terms[LIMITED].budget;
        let scenarios: Vec<_> = challenges.iter().map(|one| one.candidate.rules.clone()).collect();
        let rules = self.evaluator.in_parallel(&scenarios, |rules| PreparedRules::new(rules));
        let mut fields = self.evaluator.in_parallel(&challenges, |challenge| {
            let mut field = challenge.adapt_entrants(&Space::of(&challenge.candidate.rules, terms));
            field.retain(|one| one.plan.plan.iter().all(|step| terms.allows_move(step)));
            field
        });
        for adversary in [RICH, LIMITED] {
            let budget = self.adversary_terms[adversary].budget;
            for (challenge, field) in challenges.iter().zip(&mut fields) {
                if adversary == LIMITED && challenge.candidate.is_best_plan_within(means) {
                    field.clear();
                }
                let mut known = BTreeSet::new();
                field.iter_mut().for_each(|one| one.plan.budget = budget);
                field.retain(|one| known.insert(one.plan.inline()));
            }
            // A plan that has just stayed within this budget would repeat its runs.
            let is_known = |one: &mut Entrant| {
                adversary == LIMITED && budget.is_some_and(|most| one.outlay <= most)
            };
            let known = fields.iter_mut().map(|field| field.extract_if(.., is_known).collect());
            let known: Vec<Vec<Entrant>> = known.collect();
            self.measure_gains(&rules, &mut fields, FIRST_HEAT_RUNS)?;
            fields.iter_mut().zip(known).for_each(|(field, known)| field.extend(known));
            fields.iter_mut().for_each(|field| field.retain(|one| one.damage > 0.0));
            let mut finalists = fields.clone();
            for Heat { n_plans, margin, n_runs } in LATER_HEATS {
                for (challenge, field) in challenges.iter().zip(&mut finalists) {
                    let floor = challenge.candidate.best_plans[adversary].gain;
                    field.retain(|one| one.gain > floor - margin);
                    field.stable_sort_by(|one, other| other.gain.total_cmp(&one.gain));
                    field.truncate(n_plans);
                }
                self.measure_gains(&rules, &mut finalists, n_runs)?;
            }
            for (challenge, field) in challenges.iter_mut().zip(finalists) {
                for finalist in field {
                    let source = finalist.source;
                    let before = challenge.candidate.floor();
                    challenge.candidate.accept(finalist, self.adversary_terms);
                    if let Some(at) = source {
                        self.pool.plans[at].1 += challenge.candidate.floor() - before;
                    }
                }
            }
        }
        Ok(())
    }

    /// Returns the results of the same plans against each of many rule sets.
    pub(crate) fn try_against_each(
        &mut self,
        scenarios: &[&Scenario],
        plans: &[Entrant],
        n_runs: u64,
    ) -> Result<Vec<Vec<Entrant>>, Halt> {
        let mut fields = vec![plans.to_vec(); scenarios.len()];
        for (scenarios, fields) in
            scenarios.chunks(MAX_PREPARED).zip(fields.chunks_mut(MAX_PREPARED))
        {
            let rules = self.evaluator.in_parallel(scenarios, |rules| PreparedRules::new(rules));
            self.measure_gains(&rules, fields, n_runs)?;
        }
        Ok(fields)
    }

    /// Gives each entrant its results on the first `n_runs` shared replicates, against the rules in
    /// the same place.
    fn measure_gains(
        &mut self,
        rules: &[PreparedRules],
        fields: &mut [Vec<Entrant>],
        n_runs: u64,
    ) -> Result<(), Halt> {
        let goal = self.adversary_terms[RICH].goal;
        let mut trials = Vec::new();
        for (rules, field) in rules.iter().zip(&*fields) {
            let replicates = || shared_replicates(n_runs);
            let trial = |plan| Trial { rules, plan: Some(plan), replicates: replicates() };
            trials.extend(field.iter().map(|one| trial(&one.plan)));
        }
        let mut results = self.evaluator.run_trials(goal, &trials)?.into_iter();
        for (rules, field) in rules.iter().zip(fields).filter(|(_, field)| !field.is_empty()) {
            let usual = self.evaluator.baseline(rules, goal, shared_replicates(N_FLOOR_RUNS))?;
            for (entrant, runs) in field.iter_mut().zip(&mut results) {
                let mean =
                    |of: &dyn Fn(&Episode) -> f64| runs.iter().map(of).sum::<f64>() / n_runs as f64;
                entrant.gain = mean(&|run| run.gain(goal, usual, 1.0));
                entrant.outlay = Money(runs.iter().map(|run| run.outlay).max().unwrap_or(0));
                entrant.damage = mean(&|run| run.damage(goal, usual));
            }
        }
        Ok(())
    }
}

impl Challenge<'_> {
    fn adapt_entrants(&self, space: &Space) -> Vec<Entrant> {
        let mut field = Vec::new();
        for entrant in &self.entrants {
            let mut plans = space.adapted([&entrant.plan].into_iter());
            if self.at_ceilings {
                plans.extend(space.at_ceilings(&entrant.plan));
                plans.extend(space.widened(&entrant.plan));
            }
            let adapted = |plan| Entrant { source: entrant.source, ..Entrant::new(plan) };
            field.extend(plans.into_iter().map(adapted));
        }
        field
    }
}
