//! Attacks only the rule sets that look safest. One with a high floor under the adversary's gain
//! cannot win, and needs no search.
//!
//! ```text
//!   order by floor --> has the front met every known plan? --no--> challenge it
//!        ^                        | yes
//!        +---- pool <---- search for a new plan against it, until searches gain little
//! ```
//!
//! # Source
//! The double oracle method (McMahan, Gordon and Blum 2003), in best-first order.

use super::amendment::Amendment;
use super::challenge::{Challenge, Entrant};
use super::mitigation_search::{LIMITED, MitigationSearch, RICH};
use super::mitigations::Burden;
use super::successive_halving::Search;
use super::{Halt, Plan, SearchOptions, contender_plans};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::Money;
use folkmoot_model::scenario::Scenario;
use std::collections::BTreeSet;
use std::sync::Arc;

/// A search is quiet if it raises the floor by no more than this share of the money.
const MAX_QUIET_RISE: f64 = 0.02;

/// Quiet searches in a row that a rule set needs to be reported.
const N_QUIET_TO_REPORT: u32 = 2;

/// A new plan joins the pool if it raises a floor by this share of the money.
const MIN_RISE_FOR_POOL: f64 = 0.005;

/// A level takes no new candidates once it has made these runs, and those of so many searches.
const LEVEL_BUDGET: (u64, u64) = (3_000, 14);

/// Candidates that stay when a level is closed, at least: the leader may yet prove too burdensome.
const MIN_KEPT: usize = 3;

/// Candidates that are challenged together. It must not depend on the threads.
const N_CHALLENGED_AT_ONCE: usize = 8;

/// Challenges after which a candidate has met its first plans from the pool.
const N_OPENING_CHALLENGES: u32 = 3;

/// A change, the rules with it, and the best that the adversaries are known to make of them.
#[derive(Clone)]
pub(crate) struct Candidate {
    pub change: Amendment,
    pub rules: Arc<Scenario>,
    /// By adversary. Its gain is a floor, and at least 0.
    pub best_plans: [Entrant; 2],
    /// What stands in for the floor until the first challenge.
    pub estimate: f64,
    /// Whether a first sample has shown that honest work goes on.
    pub is_burden_sampled: bool,
    /// The burden in the held-out runs, once it is known.
    pub burden: Option<Burden>,
    /// The places of the plans in the pool that it has met.
    met: BTreeSet<usize>,
    n_challenges: u32,
    n_searches: u32,
    /// The quiet searches since its floor last rose by more than one of those may raise it.
    n_quiet: u32,
}

impl Candidate {
    /// A candidate whose first challengers are `plans`, by adversary.
    pub(crate) fn new(change: Amendment, rules: Scenario, plans: [Plan; 2]) -> Candidate {
        Candidate {
            change,
            rules: Arc::new(rules),
            best_plans: plans.map(Entrant::new),
            estimate: 0.0,
            is_burden_sampled: false,
            burden: None,
            met: BTreeSet::new(),
            n_challenges: 0,
            n_searches: 0,
            n_quiet: 0,
        }
    }

    /// The mean of the floors of both adversaries.
    pub(crate) fn floor(&self) -> f64 {
        0.5 * (self.best_plans[LIMITED].gain + self.best_plans[RICH].gain)
    }

    /// Whether the best plan of the rich adversary stays within a budget.
    pub(crate) fn is_best_plan_within(&self, budget: Option<Money>) -> bool {
        budget.is_none_or(|most| self.best_plans[RICH].outlay <= most)
    }

    /// Makes a plan the best of each adversary who can afford it and gains more by it.
    pub(crate) fn accept(&mut self, entrant: Entrant, adversaries: &[SearchOptions; 2]) {
        let before = self.floor();
        for (best, SearchOptions { budget, .. }) in self.best_plans.iter_mut().zip(adversaries) {
            if entrant.gain > best.gain && budget.is_none_or(|most| entrant.outlay <= most) {
                let tightest = entrant.plan.budget.into_iter().chain(*budget).min();
                *best = entrant.clone().with_budget(tightest);
            }
        }
        if self.floor() - before > MAX_QUIET_RISE {
            self.n_quiet = 0;
        }
    }

    fn rank(&self) -> f64 {
        if self.n_challenges == 0 { self.estimate } else { self.floor() }
    }
}

/// Where a search for a better plan begins.
#[derive(Clone, Copy, Debug)]
enum Start {
    BestPlan,
    Openings,
    /// Those that bought more people against other rules. No small step leads from a cheap plan to
    /// them, and they pay only once they are fitted to the limits on spending.
    CostlyPlans,
}

/// The candidates with the same number of changes, the lowest floor first.
pub(crate) struct Level {
    pub candidates: Vec<Candidate>,
    /// The size of the front: the first candidates, against which the adversary plans anew.
    n_front: usize,
    has_packages: bool,
}

impl Level {
    pub(crate) fn of_single_changes(candidates: Vec<Candidate>) -> Level {
        Level { candidates, n_front: 5, has_packages: false }
    }

    pub(crate) fn of_packages(candidates: Vec<Candidate>, n_front: usize) -> Level {
        Level { candidates, n_front, has_packages: true }
    }

    /// Returns the candidates that are reported, the best first.
    pub(crate) fn reported(&self) -> Vec<&Candidate> {
        self.first(self.n_reported(), 2)
    }

    /// Returns the best `n` candidates, to be extended by a further change.
    pub(crate) fn parents(&self, n: usize) -> Vec<&Candidate> {
        self.first(n, 1)
    }

    fn n_reported(&self) -> usize {
        if self.has_packages { 1 } else { self.n_front }
    }

    fn front(&self) -> Vec<usize> {
        self.places(self.n_front, 2)
    }

    fn first(&self, n: usize, n_alike: usize) -> Vec<&Candidate> {
        self.places(n, n_alike).into_iter().map(|at| &self.candidates[at]).collect()
    }

    /// Returns the first `n` places, with at most `n_alike` single changes that edit the same key.
    fn places(&self, n: usize, n_alike: usize) -> Vec<usize> {
        let key = |at: usize| self.candidates[at].change.edits.first().map(|(path, _)| path);
        let n_better_alike = |at: usize| (0..at).filter(|other| key(*other) == key(at)).count();
        let is_fresh = |at: &usize| self.has_packages || n_better_alike(*at) < n_alike;
        (0..self.candidates.len()).filter(is_fresh).take(n).collect()
    }

    /// Returns the place of the leader until it has had a quiet search, and then that of the least
    /// searched candidate in the front that needs another.
    fn next_to_search(&self, front: &[usize]) -> Option<usize> {
        let needed = |place| if place < self.n_reported() { N_QUIET_TO_REPORT } else { 1 };
        let open = front.iter().enumerate();
        let open = open.filter(|(place, at)| self.candidates[**at].n_quiet < needed(*place));
        open.map(|(_, at)| *at).min_by_key(|at| {
            let Candidate { n_quiet, n_searches, .. } = self.candidates[*at];
            (*at > 0 || n_quiet > 0, n_searches)
        })
    }

    /// Drops the candidates that were neither searched nor among the first, and returns whether there
    /// were any.
    fn close(&mut self) -> bool {
        let front = self.places(self.n_front.max(MIN_KEPT), 2);
        let n_before = self.candidates.len();
        let mut places = 0..;
        self.candidates.retain(|one| {
            places.next().is_some_and(|at| front.contains(&at)) || one.n_searches > 0
        });
        self.candidates.len() < n_before
    }
}

impl MitigationSearch<'_, '_> {
    /// Challenges and searches the front of a level until it is stable, and then closes the level
    /// to other candidates. That happens earlier if its share of the runs is spent.
    pub(crate) fn settle(&mut self, level: &mut Level) -> Result<(), Halt> {
        let last_run =
            self.evaluator.n_runs() + LEVEL_BUDGET.0 + LEVEL_BUDGET.1 * self.runs_per_search();
        loop {
            level.candidates.stable_sort_by(|one, other| one.rank().total_cmp(&other.rank()));
            let front = level.front();
            if front.iter().any(|at| self.has_plans_to_meet(&level.candidates[*at])) {
                self.challenge_first(&mut level.candidates)?;
                continue;
            }
            if self.evaluator.n_runs() > last_run && level.close() {
                continue;
            }
            let leader = level.candidates.first().filter(|_| !level.has_packages);
            if let Some(leader) = leader.filter(|leader| leader.n_quiet > 0) {
                self.preview_first(leader)?;
            }
            let Some(at) = level.next_to_search(&front) else {
                level.close();
                return Ok(());
            };
            // A package is reported only if it passes this check, so others are not searched twice.
            let is_due = level.has_packages && level.candidates[at].n_searches > 0;
            if is_due && !self.has_acceptable_burden(&mut level.candidates[at])? {
                level.candidates.remove(at);
            } else {
                self.replan(&mut level.candidates[at])?;
            }
        }
    }

    /// Challenges a rule set with every known plan.
    pub(crate) fn meet_pool(&mut self, candidate: &mut Candidate) -> Result<(), Halt> {
        while self.has_plans_to_meet(candidate) {
            let challenge = self.next_challenge(candidate);
            self.challenge(vec![challenge])?;
        }
        Ok(())
    }

    fn has_plans_to_meet(&self, candidate: &Candidate) -> bool {
        candidate.n_challenges < N_OPENING_CHALLENGES
            || candidate.met.len() < self.pool.plans().len()
    }

    /// Challenges the first candidates that have plans to meet, and drops those that then turn out
    /// too burdensome.
    fn challenge_first(&mut self, candidates: &mut Vec<Candidate>) -> Result<(), Halt> {
        let open = candidates.iter_mut().filter(|one| self.has_plans_to_meet(one));
        let challenges =
            open.take(N_CHALLENGED_AT_ONCE).map(|one| self.next_challenge(one)).collect();
        self.challenge(challenges)?;
        self.drop_burdensome(candidates, |one| one.n_challenges > N_OPENING_CHALLENGES)
    }

    /// First come the plans that a candidate inherits, then those at its limits on spending, then
    /// ever more of the pool.
    fn next_challenge<'c>(&self, candidate: &'c mut Candidate) -> Challenge<'c> {
        let best = candidate.best_plans.iter().map(|best| Entrant::new(best.plan.clone()));
        let entrants = match candidate.n_challenges {
            0 => best.collect(),
            1 => best.skip(RICH).collect(),
            n => self.pool.draw(&mut candidate.met, 1 << n.min(10)),
        };
        candidate.n_challenges += 1;
        Challenge { at_ceilings: candidate.n_challenges == 2, candidate, entrants }
    }

    /// Searches for a better plan against a candidate: in turn near its best plan and from the
    /// starting plans. After one of each, a new best plan comes first.
    fn replan(&mut self, candidate: &mut Candidate) -> Result<(), Halt> {
        let before = candidate.floor();
        let runs = self.runs_per_search();
        let means = self.adversary_terms[LIMITED].budget;
        let Candidate { n_searches, n_quiet, .. } = *candidate;
        let climbs = n_searches.is_multiple_of(2) || n_searches > 1 && n_quiet == 0;
        let start = if climbs { Start::BestPlan } else { Start::Openings };
        // A plan that takes nearly everything has little left to gain.
        let is_complete =
            candidate.best_plans[RICH].damage > 0.85 && !candidate.is_best_plan_within(means);
        let [limited_runs, rich_runs] =
            if is_complete { [runs, runs / 2] } else { [runs / 2, runs] };
        self.search_from(start, candidate, RICH, rich_runs)?;
        if !candidate.is_best_plan_within(means) {
            self.search_from(start, candidate, LIMITED, limited_runs)?;
        } else if n_searches == 1 && means != self.adversary_terms[RICH].budget {
            self.search_from(Start::CostlyPlans, candidate, RICH, runs / 2)?;
        }
        let is_quiet = candidate.floor() - before <= MAX_QUIET_RISE;
        candidate.n_quiet = if is_quiet { n_quiet + 1 } else { 0 };
        candidate.n_searches += 1;
        Ok(())
    }

    /// Searches for one adversary, and challenges the candidate with the result.
    fn search_from(
        &mut self,
        start: Start,
        candidate: &mut Candidate,
        adversary: usize,
        runs: u64,
    ) -> Result<(), Halt> {
        // Each with luck of its own, since all profit from what one finds.
        let step = format!("{start:?} {} {:?}", candidate.n_searches, candidate.change.edits);
        let terms = &self.adversary_terms[adversary];
        let best = &candidate.best_plans[adversary].plan;
        let mut search = Search::new(self.evaluator, &candidate.rules, terms, &step)?;
        let plans = match start {
            Start::BestPlan => {
                let steps = search.sample(search.space.steps(best), runs / 5);
                search.race_and_climb([vec![best.clone()], steps].concat(), runs)?
            }
            Start::Openings => {
                let (screened, _) = search.screen(runs / 5)?;
                let refined = search.refine(&screened, std::slice::from_ref(best), runs * 3 / 5)?;
                let holes = self.vulnerabilities.holes.iter();
                let holes = holes.filter(|_| adversary == RICH && candidate.n_searches == 1);
                let moved =
                    holes.clone().flat_map(|hole| search.space.by_other_groups(&hole.adversary));
                let top = holes.take(1).map(|hole| &hole.adversary);
                let reinforced = top.flat_map(|plan| search.space.reinforced(plan));
                let found = contender_plans(&refined).into_iter().take(2);
                found.chain(moved).chain(reinforced).collect()
            }
            Start::CostlyPlans => {
                let mut plans = search.space.adapted(self.pool.costly_plans());
                plans.extend(
                    self.pool.costly_plans().flat_map(|plan| search.space.at_ceilings(plan)),
                );
                search.race_and_climb(plans, runs)?
            }
        };
        let floors = candidate.best_plans.each_ref().map(|best| best.gain);
        let entrants = plans.into_iter().map(Entrant::new).collect();
        self.challenge(vec![Challenge { candidate, entrants, at_ceilings: false }])?;
        let means = self.adversary_terms[LIMITED].budget;
        for (best, floor) in candidate.best_plans.iter().zip(floors) {
            if best.gain - floor >= MIN_RISE_FOR_POOL {
                self.pool.add(&best.plan, best.gain - floor);
            }
        }
        if !candidate.is_best_plan_within(means) {
            self.pool.add_costly(&candidate.best_plans[RICH].plan);
        }
        Ok(())
    }

    fn runs_per_search(&self) -> u64 {
        (self.adversary_terms[RICH].runs / 16).max(80)
    }
}

#[cfg(test)]
mod tests;
