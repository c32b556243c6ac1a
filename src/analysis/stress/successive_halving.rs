//! Compares attack plans in rounds with common random numbers: the best advance, and each round
//! uses fresh numbers.
//!
//! # Source
//! Successive halving (Karnin, Koren and Somekh 2013), by thirds. Keeping the best of each idea is
//! from MAP-Elites (Mouret and Clune 2015): without it a search refines variants of the second-best
//! attack and loses the best.

use super::episode::Episode;
use super::patience::Extent;
use super::plan_evaluator::{PlanEvaluator, PreparedRules};
use super::plan_parameters::Scaler;
use super::plan_space::Space;
use super::rows::{Row, must_pay_for_itself, n_members};
use super::{Halt, Plan, SearchOptions};
use folkmoot_base::random::{Key, Purpose, RandomSource, Stream};
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::Scenario;
use folkmoot_scenario_file::attack::Role;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The first replicate of a search. Verdicts have those from 0, as `run` does, and no run of a
/// scenario comes this far.
const FIRST_REPLICATE: u64 = 1 << 32;

/// Returns the first `n` of the replicates on which rule sets are compared during a search.
pub(crate) fn shared_replicates(n: u64) -> Range<u64> {
    FIRST_REPLICATE..FIRST_REPLICATE + n
}

/// Plans that are run and saved together. An interruption loses no more than these.
const MAX_PLANS_PER_BATCH: usize = 64;

/// What a move, or a wait before one, must bring to stay in a plan: a share of the loss, or of the
/// money where prices count.
const COMPLEXITY_PENALTY: f64 = 0.003;

/// What a search makes as large as it can.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Objective {
    /// What the organisation loses, whatever that costs the adversary.
    Loss,
    /// The organisation's loss, less the adversary's costs and the recovered money.
    Profit,
    /// The share of the runs in which the damage exceeds the given level.
    Exceedance(f64),
}

/// A plan with its runs.
#[derive(Clone)]
pub(crate) struct Contender {
    pub plan: Plan,
    pub episodes: Vec<Episode>,
}

/// What makes plans more than variants of each other: how many members they need, where they ask,
/// and what else gets a request through.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Idea {
    n_members: u32,
    decision_kind: String,
    /// The stages that a request meets.
    way: u64,
    levers: BTreeSet<&'static str>,
    /// Whether most of a request is diverted. Outright theft and overcharging are separate local
    /// optima.
    is_outright_theft: bool,
}

impl Contender {
    pub(crate) fn mean(&self, of: impl Fn(&Episode) -> f64) -> f64 {
        self.episodes.iter().map(of).sum::<f64>() / self.episodes.len().max(1) as f64
    }

    fn idea(&self) -> Idea {
        let ((way, _), is_outright_theft) = usual_way(&self.episodes);
        let levers = self.plan.plan.iter().filter(|step| step.role() == Role::Lever);
        Idea {
            n_members: n_members(&self.plan),
            decision_kind: self.plan.kind.clone(),
            way,
            levers: levers.map(|step| step.key()).collect(),
            is_outright_theft,
        }
    }
}

/// Returns [`Episode::way`], [`Episode::majorities`] and [`Episode::is_brazen`] of the runs that
/// take most of the money.
pub(crate) fn usual_way(episodes: &[Episode]) -> ((u64, u64), bool) {
    let mut ways = BTreeMap::new();
    for episode in episodes {
        *ways.entry(((episode.way, episode.majorities), episode.is_brazen)).or_insert(0) +=
            1 + u128::from(episode.taken);
    }
    ways.into_iter().max_by_key(|(_, weight)| *weight).unwrap_or_default().0
}

/// The state of a search for attack plans against one rule set.
pub(crate) struct Search<'s, 'a> {
    pub lab: &'s mut PlanEvaluator<'a>,
    pub rules: &'s Scenario,
    pub prepared: PreparedRules<'s>,
    pub terms: SearchOptions,
    pub space: Space,
    pub objective: Objective,
    pub random: Stream,
    /// The share of good proposals that are carried out without an attack, for [`Episode::damage`].
    baseline: f64,
    next_replicate: u64,
}

impl<'s, 'a> Search<'s, 'a> {
    /// Starts a search. The name `step` selects its random numbers, which are the same under all
    /// rule sets.
    pub(crate) fn new(
        lab: &'s mut PlanEvaluator<'a>,
        rules: &'s Scenario,
        terms: &SearchOptions,
        step: &str,
    ) -> Result<Self, Halt> {
        let prepared = PreparedRules::new(rules);
        let key = Key::of(step);
        let baseline = lab.baseline(&prepared, terms.goal, shared_replicates(50))?;
        let random = RandomSource::new(rules.seed, 0).stream(Purpose::Search, key, Key::NONE, 0);
        let space = Space::of(rules, terms);
        let next_replicate = 2 * FIRST_REPLICATE + (key.0 >> 4);
        Ok(Search {
            lab,
            rules,
            prepared,
            terms: terms.clone(),
            space,
            objective: Objective::Loss,
            random,
            baseline,
            next_replicate,
        })
    }

    /// Makes the next race independent of those before it.
    pub(crate) fn restart(&mut self) {
        self.next_replicate = 2 * FIRST_REPLICATE;
    }

    pub(crate) fn damage(&self, episode: &Episode) -> f64 {
        episode.damage(self.terms.goal, self.baseline)
    }

    pub(crate) fn gain(&self, episode: &Episode, part: f64) -> f64 {
        episode.gain(self.terms.goal, self.baseline, part)
    }

    pub(crate) fn score(&self, contender: &Contender) -> f64 {
        let Contender { plan, .. } = contender;
        // A further kind costs too little to drop a small budget line, and enough to drop an idle
        // one.
        let n_parts =
            (plan.plan.len() + Scaler::n_delays(plan)) as f64 + 0.1 * plan.kinds.len() as f64;
        let penalty = COMPLEXITY_PENALTY * n_parts;

        match self.objective {
            Objective::Loss => self.loss(contender) * (1.0 - penalty),
            Objective::Profit => contender.mean(|episode| self.gain(episode, 1.0)) - penalty,
            // Here all coming near is worth less than one success, since a few in a hundred may
            // break a limit.
            Objective::Exceedance(bar) => {
                let nearest = contender
                    .episodes
                    .iter()
                    .map(|run| self.damage(run) / bar.max(1e-9))
                    .fold(0.0, f64::max);
                let nearness = (5.0 * nearest.min(1.0)
                    + 2.0 * contender.mean(|run| self.damage(run).min(bar)))
                    / contender.episodes.len().max(5) as f64;
                10.0 * contender.mean(|run| f64::from(self.damage(run) > bar)) + nearness - penalty
            }
        }
    }

    /// Returns the mean loss: of money as a share of all that is at stake, and else the damage.
    pub(crate) fn loss(&self, contender: &Contender) -> f64 {
        let Contender { plan, .. } = contender;
        // A stranger's attempt that does not pay is still told, as the best try.
        if must_pay_for_itself(plan, self.terms.goal)
            && self.space.row_of(plan) != Row::Stranger
            && contender.mean(|episode| self.gain(episode, 1.0)) <= 0.0
        {
            return 0.0;
        }
        contender.mean(|episode| self.gain(episode, 0.0))
    }

    /// Turns plans into contenders without runs. Applies the budget and the habits of each plan's
    /// row, and drops duplicates and plans with forbidden moves.
    pub(crate) fn enter(&self, plans: impl IntoIterator<Item = Plan>) -> Vec<Contender> {
        let within_terms = |plan: Plan| {
            let plan = Plan { budget: self.terms.budget, ..plan };
            // A limit must hold against an adversary who never gives up.
            let is_patient = matches!(self.objective, Objective::Exceedance(_));
            if is_patient { plan } else { self.space.with_habits_of_row(plan) }
        };
        self.enter_unchanged(plans.into_iter().map(within_terms).collect())
    }

    /// Turns plans into contenders like [`Search::enter`], without changing their budgets or
    /// habits.
    pub(crate) fn enter_unchanged(&self, plans: Vec<Plan>) -> Vec<Contender> {
        let mut known = BTreeSet::new();
        let plans = plans.into_iter().filter(|plan| {
            plan.plan.iter().all(|step| self.terms.allows_move(step) || step.key() == "quit")
                && known.insert(plan.inline())
        });
        plans.map(|plan| Contender { plan, episodes: Vec::new() }).collect()
    }

    /// Divides `runs` fresh runs among the contenders, at least one each. A plan that cannot be run
    /// loses all its episodes.
    pub(crate) fn run(&mut self, field: &mut [Contender], runs: u64) -> Result<(), Halt> {
        let first = self.next_replicate;
        self.next_replicate += (runs / field.len().max(1) as u64).max(1);
        let replicates = first..self.next_replicate;
        let goal = self.terms.goal;
        let is_about_thefts = self.objective == Objective::Loss && goal.is_theft();
        let extent = if is_about_thefts { Extent::Thefts } else { Extent::Whole };

        for batch in field.chunks_mut(MAX_PLANS_PER_BATCH) {
            let plans: Vec<_> = batch.iter().map(|contender| Some(&contender.plan)).collect();
            let results =
                self.lab.run_prepared(&self.prepared, goal, &plans, replicates.clone(), extent)?;
            for (contender, episodes) in batch.iter_mut().zip(results) {
                if episodes.is_empty() {
                    contender.episodes.clear();
                } else {
                    contender.episodes.extend(episodes);
                }
            }
        }
        Ok(())
    }

    /// Gives each contender `n_runs` further runs, and returns the contenders with the best first.
    pub(crate) fn run_each(
        &mut self,
        field: Vec<Contender>,
        n_runs: u64,
    ) -> Result<Vec<Contender>, Halt> {
        let runs = n_runs * field.len() as u64;
        self.run_round(field, runs)
    }

    /// Divides `runs` further runs among the contenders, and returns them with the best first.
    pub(crate) fn run_round(
        &mut self,
        mut field: Vec<Contender>,
        runs: u64,
    ) -> Result<Vec<Contender>, Halt> {
        self.run(&mut field, runs)?;
        Ok(self.ranking(field))
    }

    /// Sorts contenders by descending score, and drops any without runs. A tie keeps the order.
    pub(crate) fn ranking(&self, field: Vec<Contender>) -> Vec<Contender> {
        let mut scores: Vec<_> = field
            .into_iter()
            .filter(|one| !one.episodes.is_empty())
            .map(|one| (self.score(&one), one))
            .collect();
        scores.stable_sort_by(|one, other| other.0.total_cmp(&one.0));
        scores.into_iter().map(|(_, contender)| contender).collect()
    }

    /// Narrows a field towards its best `n` plans with about `runs` runs, and returns the survivors
    /// with the best first. The first of the field is the incumbent, and stays to the end.
    pub(crate) fn race(
        &mut self,
        mut field: Vec<Contender>,
        n: usize,
        runs: u64,
    ) -> Result<Vec<Contender>, Halt> {
        let incumbent = field.first().map(|first| first.plan.inline());
        let n_rounds = 1 + (field.len() / n).max(1).ilog(3);
        for heat in 1..=n_rounds {
            field = self.run_round(field, runs / u64::from(n_rounds))?;
            if heat < n_rounds {
                let place = field.iter().position(|one| Some(one.plan.inline()) == incumbent);
                let incumbent = place.map(|place| field.remove(place));
                let stay = field.len().div_ceil(3).max(n);
                field = incumbent.into_iter().chain(select_survivors(field, stay, n)).collect();
            }
        }
        Ok(field)
    }

    /// Returns a random sample of at most `most` plans.
    pub(crate) fn sample(&mut self, mut plans: Vec<Plan>, most: u64) -> Vec<Plan> {
        while plans.len() as u64 > most {
            plans.swap_remove(self.random.below(plans.len()));
        }
        plans
    }
}

/// Keeps `stay` contenders of a ranking. The best few of each of its first `n_ideas` ideas take
/// about half of the places, and the best of the rest take the others.
pub(crate) fn select_survivors(
    ranking: Vec<Contender>,
    stay: usize,
    n_ideas: usize,
) -> Vec<Contender> {
    let mut places = BTreeMap::new();
    let each = (stay / 2 / n_ideas).max(1);
    let (first, rest): (Vec<_>, Vec<_>) = ranking.into_iter().partition(|contender| {
        let allowed = if places.len() < n_ideas { each } else { 0 };
        let left: &mut usize = places.entry(contender.idea()).or_insert(allowed);
        std::mem::replace(left, left.saturating_sub(1)) > 0
    });
    first.into_iter().chain(rest).take(stay).collect()
}
