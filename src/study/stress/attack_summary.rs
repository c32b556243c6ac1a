//! Evaluates an attack plan on random numbers that no search used. Only these results are reported.

use super::episode::Episode;
use super::plan_evaluator::{Trial, under_attack};
use super::plan_parameters::two_digits_up;
use super::successive_halving::{Idea, Search, is_alone, usual_way};
use super::{Goal, Halt, Plan, SearchOptions};
use crate::runs::variants::Variant;
use folkmoot_base::format::list;
use folkmoot_base::sort::{StableSort, sort_numbers};
use folkmoot_base::stats::{self, Kind, quantile};
use folkmoot_base::units::{Money, Ticks};
use folkmoot_model::attack::Move;
use folkmoot_model::scenario::{CaptureConditions, Scenario};
use folkmoot_model::story::{plan_in_words, ring_in_words};
use serde::Serialize;

/// The level of every interval.
pub(crate) const LEVEL: f64 = 0.95;

/// A mean over runs with its 95 % interval, which has no length where all runs are alike.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct Mean {
    /// The mean.
    pub mean: f64,
    /// Lower end.
    pub low: f64,
    /// Upper end.
    pub high: f64,
}

impl Mean {
    /// `None` of nothing.
    pub fn of(values: &[f64], kind: Kind) -> Option<Mean> {
        let mean = stats::mean(values)?;
        let (low, high) = stats::interval(values, kind, LEVEL)
            .map_or((mean, mean), |interval| (interval.low, interval.high));
        Some(Mean { mean, low, high })
    }
}

/// A plan and what it does in the replicates from 0 on: those of `folkmoot run`.
#[derive(Clone, Debug, Serialize)]
pub struct Attack {
    /// The table `[adversary]`.
    pub adversary: Plan,
    /// Its insiders in words: `three of the core team`.
    pub who: String,
    /// What people call the kinds of decision that it asks by; `None` where there is but one, or it
    /// asks for nothing.
    pub through: Option<String>,
    /// Its moves in words.
    pub moves: Vec<String>,
    /// How much of its goal it gets, 0 to 1: see [`Goal`].
    pub damage: Mean,
    /// What it costs, major units.
    pub price: Mean,
    /// The most that it has laid out at a time, mean over runs, major units.
    pub outlay: f64,
    /// The same in the run in which it is largest.
    pub largest_outlay: Money,
    /// Stolen money that the organisation recovers, mean over runs, major units.
    pub recovered: f64,
    /// Damage less price and recovered money, as shares of all money.
    pub gain: Mean,
    /// Share of the runs in which it succeeds.
    pub success: Mean,
    /// Dishonest requests of a run: those paid, and all; means.
    pub requests: [f64; 2],
    /// Objections to them: those that judges struck, and all; means.
    pub objections: [f64; 2],
    /// Bribes that are taken in a run, mean; `None` where none is offered.
    pub bribes: Option<f64>,
    /// Day by which half of the runs have seen the first theft; `None` if fewer ever do.
    pub first_theft_day: Option<f64>,
    /// Likewise, that somebody speaks against a dishonest request.
    pub first_doubt_day: Option<f64>,
    /// The group that most often does so first.
    pub first_to_doubt: Option<String>,
    /// Likewise, that a theft comes out.
    pub first_discovery_day: Option<f64>,
    /// A replicate that shows it: in the middle half by damage, of those in which there is any, and
    /// as early as usual.
    pub typical_replicate: usize,
    /// Its usual [`Episode::way`] and [`Episode::majorities`].
    #[serde(skip)]
    pub way: (u64, u64),
    /// Damage and gain of each run.
    #[serde(skip)]
    pub runs: [Vec<f64>; 2],
    /// The whole scenario with this plan, as a file.
    #[serde(skip)]
    pub scenario: String,
    /// Money stolen before any recovery, mean over runs, major units.
    pub taken: f64,
    /// The insiders with their first recruits: `the director and two of the board`.
    pub ring: String,
}

impl Attack {
    /// Returns whether one member carries it out, and pays nobody but a reserve.
    pub fn is_alone(&self) -> bool {
        is_alone(&self.adversary)
    }

    /// Returns the budget that covers every run, rounded up to two digits.
    pub fn budget(&self) -> Money {
        Money(two_digits_up(self.largest_outlay.0))
    }

    /// Whether no run lays out more than this.
    pub(super) fn is_within_budget(&self, budget: Option<Money>) -> bool {
        budget.is_none_or(|most| self.largest_outlay <= most)
    }

    /// Whether it is worth making within the terms, and does clearly more damage than `other`.
    pub(super) fn is_clearly_worse_than(
        &self,
        other: Option<&Attack>,
        terms: &SearchOptions,
    ) -> bool {
        other.is_none_or(|other| self.damage.low > 1.1 * other.damage.mean)
            && self.is_within_budget(terms.budget)
            && self.is_hole(terms.goal)
    }

    /// Whether it is worth making within the terms, and `other` is not or does less damage.
    pub(super) fn is_worse_than(&self, other: Option<&Attack>, terms: &SearchOptions) -> bool {
        let paying = other.filter(|other| other.is_hole(terms.goal));
        paying.is_none_or(|other| self.damage.mean > other.damage.mean)
            && self.is_within_budget(terms.budget)
            && self.is_hole(terms.goal)
    }

    /// Whether the same group has the same idea in both, or the same people ask under some of the
    /// other's kinds. The attack of one member is no variant of that of several.
    pub(super) fn is_variant_of(&self, other: &Attack) -> bool {
        let own = &self.adversary;
        let theirs = &other.adversary;
        let is_within = !theirs.kinds.is_empty()
            && own.all_kinds().iter().all(|it| theirs.all_kinds().contains(it));
        if is_within && self.ring == other.ring {
            return true;
        }
        let [people, other_people] =
            [own, theirs].map(|plan| (plan.insiders.origin(), &plan.kind, is_alone(plan)));
        let [idea, other_idea] =
            [self, other].map(|attack| Idea::of(&attack.adversary, attack.way));
        people == other_people
            && (idea.recruits_like(&other_idea) || idea.hole() == other_idea.hole())
    }

    /// Whether it is worth making: money surely pays; another goal is surely reached in more than
    /// one run of twenty.
    pub fn is_hole(&self, goal: Goal) -> bool {
        if goal == Goal::Money { self.gain.low > 0.0 } else { self.success.low > 0.05 }
    }
}

impl Search<'_, '_> {
    /// The verdict on a plan; `None` if the rules refuse it.
    pub(crate) fn judge(&mut self, plan: &Plan) -> Result<Option<Attack>, Halt> {
        self.judge_on(plan, self.terms.replicates)
    }

    /// As [`Search::judge`], on the first `n` held-out replicates.
    pub(crate) fn judge_on(&mut self, plan: &Plan, n: u64) -> Result<Option<Attack>, Halt> {
        let trial = Trial { rules: &self.prepared, plan: Some(plan), replicates: 0..n };
        let episodes = self.lab.run_trials(self.terms.goal, &[trial])?.swap_remove(0);
        Ok(self.summarise_attack(plan, &episodes))
    }

    fn summarise_attack(&self, plan: &Plan, episodes: &[Episode]) -> Option<Attack> {
        let all = |of: &dyn Fn(&Episode) -> f64| episodes.iter().map(of).collect::<Vec<f64>>();
        let damage = all(&|episode| self.damage(episode));
        let gain = all(&|episode| self.gain(episode, 1.0));
        let per_run = |count: &dyn Fn(&Episode) -> u32| {
            stats::mean(&all(&|episode| count(episode).into())).unwrap_or(0.0)
        };
        let threshold = self.terms.goal.threshold(self.rules);
        let day = |of: fn(&Episode) -> Option<u32>| {
            let mut days = all(&|episode| {
                of(episode).map_or(f64::INFINITY, |tick| self.rules.clock.days(Ticks(tick)))
            });
            sort_numbers(&mut days);
            quantile(&days, 0.5).filter(|day| day.is_finite())
        };
        let doubters = || {
            episodes
                .iter()
                .filter_map(|episode| episode.first_doubt)
                .map(|(_, group)| usize::from(group))
        };
        let first_to_doubt = (0..self.rules.groups.len())
            .max_by_key(|group| doubters().filter(|own| own == group).count());
        let mut harmful: Vec<usize> = (0..damage.len()).filter(|run| damage[*run] > 0.0).collect();
        harmful.stable_sort_by(|one, other| damage[*one].total_cmp(&damage[*other]));
        let first_theft_day = day(|episode| episode.first_theft);
        let is_on_time = |run: &&usize| {
            episodes[**run].first_theft.map(|tick| self.rules.clock.days(Ticks(tick)))
                <= first_theft_day
        };
        let middle = &harmful[harmful.len() / 4..harmful.len() - harmful.len() / 4];
        let typical = middle
            .iter()
            .filter(is_on_time)
            .max_by_key(|run| episodes[**run].first_theft)
            .or(middle.get(middle.len() / 2));
        let scenario = under_attack(self.rules, Some(plan))?;
        let (who, moves) = plan_in_words(&scenario)?;
        let asks = scenario.kinds.len() > 1 && plan.plan.iter().any(|step| step.inflow().is_some());
        Some(Attack {
            who,
            moves,
            ring: ring_in_words(&scenario)?,
            taken: stats::mean(&all(&|episode| Money(episode.taken).major()))?,
            through: asks.then(|| {
                list(&plan.all_kinds().iter().map(|it| scenario.called(it)).collect::<Vec<_>>())
            }),
            adversary: plan.clone(),
            damage: Mean::of(
                &damage,
                if self.terms.goal == Goal::Harm { Kind::YesNo } else { Kind::Share },
            )?,
            price: Mean::of(&all(&|episode| Money(episode.price).major()), Kind::Amount)?,
            outlay: stats::mean(&all(&|episode| Money(episode.outlay).major()))?,
            largest_outlay: episodes.iter().map(|episode| Money(episode.outlay)).max()?,
            recovered: stats::mean(&all(&|episode| Money(episode.recovered).major()))?,
            way: usual_way(episodes).0,
            gain: Mean::of(&gain, Kind::Mean)?,
            success: Mean::of(
                &all(&|episode| f64::from(self.damage(episode) > threshold)),
                Kind::YesNo,
            )?,
            requests: [0, 1].map(|which| per_run(&|episode| episode.requests[which])),
            objections: [0, 1].map(|which| per_run(&|episode| episode.objections[which])),
            bribes: plan
                .plan
                .iter()
                .any(|step| matches!(step, Move::Bribe(_)))
                .then(|| per_run(&|episode| episode.bribes)),
            first_theft_day,
            first_doubt_day: day(|episode| episode.first_doubt.map(|(tick, _)| tick)),
            first_to_doubt: doubters()
                .next()
                .and(first_to_doubt)
                .map(|group| self.rules.people(group)),
            first_discovery_day: day(|episode| episode.first_discovery),
            typical_replicate: typical.copied().unwrap_or(0),
            runs: [damage, gain],
            scenario: replay_scenario_text(scenario),
        })
    }
}

/// Where nothing counts as capture, what the search took for it.
fn replay_scenario_text(scenario: Scenario) -> String {
    let drain = ("captured.drained_above".to_owned(), Goal::Money.threshold(&scenario).to_string());
    let edit =
        Some(drain).filter(|_| scenario.organisation.captured == CaptureConditions::default());
    Variant::new(&scenario, edit.as_slice())
        .map_or(scenario.resolved, |variant| variant.scenario.resolved)
}
