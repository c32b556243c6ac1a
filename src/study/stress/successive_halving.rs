//! Compares attack plans in rounds with common random numbers: the best advance, and each round
//! uses fresh numbers.
//!
//! # Source
//! Successive halving (Karnin, Koren and Somekh 2013), by thirds. Keeping the best of each idea is
//! from MAP-Elites (Mouret and Clune 2015): without it a search refines variants of the second-best
//! attack and loses the best.

use super::episode::Episode;
use super::plan_evaluator::{PlanEvaluator, PreparedRules};
use super::plan_parameters::Scaler;
use super::plan_space::Space;
use super::{Halt, Plan, SearchOptions};
use folkmoot_base::math;
use folkmoot_base::random::{Key, Purpose, RandomSource, Stream};
use folkmoot_base::sort::StableSort;
use folkmoot_model::attack::{Move, Role, recruit::Recruit};
use folkmoot_model::scenario::Scenario;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The first replicate of a search. Verdicts have those from 0, as `run` does, and no run of a
/// scenario comes this far.
const FIRST_REPLICATE: u64 = 1 << 32;

/// Returns the first `n` of the replicates on which rule sets are compared during a search.
pub(crate) fn shared_replicates(n: u64) -> Range<u64> {
    FIRST_REPLICATE..FIRST_REPLICATE + n
}

/// What a move, or a wait before one, must bring to stay in a plan, share of the money.
const COMPLEXITY_PENALTY: f64 = 0.003;

/// What a search makes as large as it can.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Objective {
    /// Damage less this part of the price, both as shares: 1 is the return of the adversary, 0 the
    /// loss of the organisation.
    Return(f64),
    /// Successes for the price.
    Bargain,
    /// Share of the runs in which the damage is above this.
    Exceedance(f64),
}

/// A plan with its runs.
#[derive(Clone)]
pub(crate) struct Contender {
    pub plan: Plan,
    pub episodes: Vec<Episode>,
}

/// What makes plans more than variants of each other: which stages a request meets, which of them
/// the insiders hold, and what else gets it through.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Idea {
    decision_kind: String,
    masks: (u64, u64),
    tactic_names: BTreeSet<&'static str>,
    /// Brazen theft and overcharging are two hills, and one hole.
    is_outright_theft: bool,
    /// Bodies in which people are won over.
    recruited_bodies: BTreeSet<String>,
}

impl Idea {
    /// The idea of a plan whose proposals meet these stages, of which the insiders hold these.
    pub(crate) fn of(plan: &Plan, masks: (u64, u64)) -> Idea {
        let steals = plan.plan.iter().any(|step| step.role() == Role::Theft);
        let means = plan.plan.iter().filter(|step| {
            matches!(step, Move::Amend(_) | Move::Join(_))
                || step.role() == Role::Lever && masks.0 != masks.1
                || !steals && step.role() == Role::Nuisance
        });
        // Whoever asks for nothing is known by where it sits.
        let asks = plan.plan.iter().any(|step| step.inflow().is_some());
        let kind = if asks {
            &plan.kind
        } else {
            plan.insiders.office.as_ref().unwrap_or(&plan.insiders.group)
        };
        let body = |step: &Move| {
            if let Move::Recruit(Recruit { body, if_left: None, .. }) = step {
                Some(body.clone())
            } else {
                None
            }
        };
        let recruited_bodies = plan.plan.iter().filter_map(body).collect();
        Idea {
            decision_kind: kind.clone(),
            masks,
            tactic_names: means.map(|step| step.key()).collect(),
            is_outright_theft: false,
            recruited_bodies,
        }
    }

    /// The kind of decision, and the stages that a request meets.
    pub(crate) fn route(&self) -> (String, u64) {
        (self.decision_kind.clone(), self.masks.0)
    }

    /// Whether both recruit in the same bodies for the same route, however many they recruit, and
    /// use the same further means.
    pub(crate) fn recruits_like(&self, other: &Idea) -> bool {
        !self.recruited_bodies.is_empty()
            && (self.route(), &self.recruited_bodies, &self.tactic_names)
                == (other.route(), &other.recruited_bodies, &other.tactic_names)
    }

    /// As it is told. To buy every body on the way is one idea, whichever way it is.
    pub(crate) fn hole(self) -> Idea {
        if !self.recruited_bodies.is_empty()
            && self.masks.0 == self.masks.1
            && !self.tactic_names.contains("amend")
        {
            Idea::default()
        } else {
            Idea { is_outright_theft: false, ..self }
        }
    }
}

impl Contender {
    /// Whether it takes the same way at much the same price: with the same people, or with the same
    /// means and some more or fewer.
    pub(crate) fn is_variant_of(&self, other: &Contender) -> bool {
        let [own, theirs] = [self, other].map(Contender::idea);
        let prices = [self, other].map(|one| one.mean(|run| run.price as f64));
        let has_same_means = own.masks == theirs.masks
            && (own.tactic_names.is_superset(&theirs.tactic_names)
                || own.tactic_names.is_subset(&theirs.tactic_names));
        own.route() == theirs.route()
            && (has_same_means || !own.recruited_bodies.is_disjoint(&theirs.recruited_bodies))
            && (0.7 * prices[1]..=1.4 * prices[1]).contains(&prices[0])
    }

    /// Whether one insider does it, and pays nobody but a reserve.
    pub(crate) fn is_alone(&self) -> bool {
        is_alone(&self.plan)
    }

    pub(crate) fn mean(&self, of: impl Fn(&Episode) -> f64) -> f64 {
        self.episodes.iter().map(of).sum::<f64>() / self.episodes.len().max(1) as f64
    }

    pub(crate) fn idea(&self) -> Idea {
        let (masks, is_outright_theft) = usual_way(&self.episodes);
        Idea { is_outright_theft, ..Idea::of(&self.plan, masks) }
    }
}

/// Returns whether one insider carries out a plan, and pays nobody but a reserve.
pub(crate) fn is_alone(plan: &Plan) -> bool {
    let is_help = |step: &Move| {
        matches!(
            step,
            Move::Recruit(Recruit { if_left: None, .. }) | Move::Bribe(_) | Move::Join(_)
        )
    };
    plan.insiders.seats == 1 && !plan.plan.iter().any(is_help)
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

/// A search against one rule set.
pub(crate) struct Search<'s, 'a> {
    pub lab: &'s mut PlanEvaluator<'a>,
    pub rules: &'s Scenario,
    pub prepared: PreparedRules<'s>,
    pub terms: SearchOptions,
    pub space: Space,
    pub objective: Objective,
    pub random: Stream,
    /// See [`Episode::damage`].
    baseline: f64,
    next_replicate: u64,
}

impl<'s, 'a> Search<'s, 'a> {
    /// One with random numbers of its own for each name of a step; under all rule sets the same.
    pub(crate) fn new(
        lab: &'s mut PlanEvaluator<'a>,
        rules: &'s Scenario,
        terms: &SearchOptions,
        step: &str,
    ) -> Result<Self, Halt> {
        let prepared = PreparedRules::new(rules);
        let key = Key::of(step);
        let baseline = lab.baseline(&prepared, terms.goal, shared_replicates(200))?;
        let random = RandomSource::new(rules.seed, 0).stream(Purpose::Search, key, Key::NONE, 0);
        let space = Space::of(rules, terms);
        let next_replicate = 2 * FIRST_REPLICATE + (key.0 >> 4);
        Ok(Search {
            lab,
            rules,
            prepared,
            terms: terms.clone(),
            space,
            objective: Objective::Return(1.0),
            random,
            baseline,
            next_replicate,
        })
    }

    pub(crate) fn damage(&self, episode: &Episode) -> f64 {
        episode.damage(self.terms.goal, self.baseline)
    }

    pub(crate) fn gain(&self, episode: &Episode, part: f64) -> f64 {
        episode.gain(self.terms.goal, self.baseline, part)
    }

    pub(crate) fn score(&self, contender: &Contender) -> f64 {
        // Coming near counts a little, or nothing would lead to the first success.
        let successes = |bar: f64| {
            contender.mean(|run| {
                if self.damage(run) > bar { 1.0 } else { 0.02 * self.damage(run) / bar.max(1e-9) }
            })
        };
        let worth = match self.objective {
            Objective::Return(part) => contender.mean(|episode| self.gain(episode, part)),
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
                10.0 * contender.mean(|run| f64::from(self.damage(run) > bar)) + nearness
            }
            Objective::Bargain => {
                let price = contender.mean(|episode| episode.price as f64).max(1.0);
                0.2 * math::ln(successes(self.terms.goal.threshold(self.rules)).max(1e-30) / price)
            }
        };
        let Contender { plan, .. } = contender;
        // A further kind costs too little to drop a small budget line, and enough to drop an idle one.
        worth
            - COMPLEXITY_PENALTY
                * ((plan.plan.len() + Scaler::n_delays(plan)) as f64
                    + 0.1 * plan.kinds.len() as f64)
    }

    /// Each of these plans once, within the terms, before any run.
    pub(crate) fn enter(&self, plans: impl IntoIterator<Item = Plan>) -> Vec<Contender> {
        let mut known = BTreeSet::new();
        let plans = plans.into_iter().map(|plan| Plan { budget: self.terms.budget, ..plan });
        let plans = plans.filter(|plan| {
            plan.plan.iter().all(|step| self.terms.allows_move(step)) && known.insert(plan.inline())
        });
        plans.map(|plan| Contender { plan, episodes: Vec::new() }).collect()
    }

    /// Gives each its part of so many runs, at least one. Plans that cannot be run are left without
    /// any.
    pub(crate) fn run(&mut self, field: &mut [Contender], runs: u64) -> Result<(), Halt> {
        let first = self.next_replicate;
        self.next_replicate += (runs / field.len().max(1) as u64).max(1);
        let plans: Vec<_> = field.iter().map(|contender| Some(&contender.plan)).collect();
        let results = self.lab.run_prepared(
            &self.prepared,
            self.terms.goal,
            &plans,
            first..self.next_replicate,
        )?;
        for (contender, episodes) in field.iter_mut().zip(results) {
            if episodes.is_empty() {
                contender.episodes.clear()
            } else {
                contender.episodes.extend(episodes)
            }
        }
        Ok(())
    }

    /// The same, and the best first.
    pub(crate) fn run_round(
        &mut self,
        mut field: Vec<Contender>,
        runs: u64,
    ) -> Result<Vec<Contender>, Halt> {
        self.run(&mut field, runs)?;
        Ok(self.ranking(field))
    }

    /// The best first; a tie keeps the order.
    pub(crate) fn ranking(&self, field: Vec<Contender>) -> Vec<Contender> {
        let mut scores: Vec<_> = field
            .into_iter()
            .filter(|one| !one.episodes.is_empty())
            .map(|one| (self.score(&one), one))
            .collect();
        scores.stable_sort_by(|one, other| other.0.total_cmp(&one.0));
        scores.into_iter().map(|(_, contender)| contender).collect()
    }

    /// Spends about so many runs on finding the best `n`, who come first. The first of the field is
    /// the incumbent, and stays to the end.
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

    /// So many of these, by lot.
    pub(crate) fn sample(&mut self, mut plans: Vec<Plan>, most: u64) -> Vec<Plan> {
        while plans.len() as u64 > most {
            plans.swap_remove(self.random.below(plans.len()));
        }
        plans
    }
}

/// So many of a ranking: the best few of each of its first ideas take half of the places, the best
/// of the rest the others.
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

/// The best of each idea in a ranking.
pub(crate) fn best_per_idea(ranking: Vec<Contender>) -> impl Iterator<Item = Contender> {
    let mut known = BTreeSet::new();
    ranking.into_iter().filter(move |contender| known.insert(contender.idea()))
}
