//! Evaluates an attack plan on random numbers that no search used. Only these results are reported.

use super::episode::Episode;
use super::plan_evaluator::{Trial, under_attack};
use super::rows::{Row, n_members};
use super::successive_halving::{Search, usual_way};
use super::{Goal, Halt, Plan, attack_names};
use crate::amendments::two_digits_up;
use folkmoot_base::format::list;
use folkmoot_base::sort::{StableSort, sort_numbers};
use folkmoot_base::stats::{self, Kind, quantile};
use folkmoot_base::units::{Money, Ticks};
use folkmoot_engine::scenario::{CaptureConditions, NONE, Scenario};
use folkmoot_explain::attack_plan::plan_in_words;
use folkmoot_runs::variants::Variant;
use folkmoot_scenario_file::attack::Move;
use serde::Serialize;

/// The confidence level of every interval.
pub(crate) const LEVEL: f64 = 0.95;

/// The number of runs in which the money paid in is compared with and without the attack.
const N_INCOME_RUNS: u64 = 20;

/// A mean over runs with its 95 % interval, which has no length where all runs are alike.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct Mean {
    /// The mean.
    pub mean: f64,
    /// The lower end of the interval.
    pub low: f64,
    /// The upper end of the interval.
    pub high: f64,
}

impl Mean {
    /// Returns the mean of some values with its interval; `None` if there are no values.
    pub fn of(values: &[f64], kind: Kind) -> Option<Mean> {
        let mean = stats::mean(values)?;
        let (low, high) = stats::interval(values, kind, LEVEL)
            .map_or((mean, mean), |interval| (interval.low, interval.high));
        Some(Mean { mean, low, high })
    }
}

/// An attack plan with its results in the replicates from 0 on, which `folkmoot run` also uses.
#[derive(Clone, Debug, Serialize)]
pub struct Attack {
    /// The plan, as the table `[adversary]` of a scenario.
    #[serde(serialize_with = "serialize_plan")]
    pub adversary: Plan,
    /// The insiders in words: `three of the core team`.
    pub who: String,
    /// The display names of the kinds of decision under which the attack makes requests; `None` if
    /// the scenario has only one kind, or the attack requests nothing.
    pub through: Option<String>,
    /// The moves of the plan in words.
    pub moves: Vec<String>,
    /// How much of its goal the attack achieves, from 0 to 1: see [`Goal`].
    pub damage: Mean,
    /// What the attack costs the adversary, in major units.
    pub price: Mean,
    /// The most money that the adversary has laid out at one time, as a mean over runs, in major
    /// units.
    pub outlay: f64,
    /// The most money that the adversary has laid out at one time in any run.
    pub largest_outlay: Money,
    /// Stolen money that the organisation recovers, mean over runs, major units.
    pub recovered: f64,
    /// Damage less price and recovered money, as shares of all money.
    pub gain: Mean,
    /// The share of the runs in which the damage exceeds the goal's threshold.
    pub success: Mean,
    /// The mean numbers of dishonest requests in a run: paid, and in all.
    pub requests: [f64; 2],
    /// The mean numbers of objections to dishonest requests in a run: struck by judges, and in all.
    pub objections: [f64; 2],
    /// Bribes that are taken in a run, mean; `None` where none is offered.
    pub bribes: Option<f64>,
    /// Day by which half of the runs have seen the first theft; `None` if fewer ever do.
    pub first_theft_day: Option<f64>,
    /// The day by which somebody has spoken against a dishonest request in half of the runs; `None`
    /// if that happens in fewer.
    pub first_doubt_day: Option<f64>,
    /// The group that is most often the first to speak against a dishonest request.
    pub first_to_doubt: Option<String>,
    /// The day by which a theft has been discovered in half of the runs; `None` if that happens in
    /// fewer.
    pub first_discovery_day: Option<f64>,
    /// A replicate that illustrates the attack. Among the runs with any damage, it is in the middle
    /// half, and its first theft comes about as early as usual.
    pub typical_replicate: usize,
    /// The attack's most common [`Episode::way`] and [`Episode::majorities`].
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
    /// Everybody who must be dishonest: `the director and two of the board`.
    pub ring: String,
    /// The attack's row in a report.
    pub row: Row,
    /// The number of members that the attack needs, including recruited and bribed ones.
    pub n_members: u32,
    /// A short description of the attack: `empties the account`.
    pub name: String,
    /// Whether a single dishonest member approves the requests without anybody else.
    pub signs_alone: bool,
    /// The money taken, as a share of all that is at stake.
    pub share_of_stake: Mean,
    /// Share of the runs in which any dishonest request is paid.
    pub paid_share: f64,
    /// Dishonest requests of a run that are refused, lapse or are withdrawn; mean.
    pub refused: f64,
    /// Money taken before any theft has come out, mean over runs, major units.
    pub taken_before_discovery: f64,
    /// Median days from the first theft to the first discovery, of the runs with a theft; `None` if
    /// most of them end first.
    pub days_to_discovery: Option<f64>,
    /// The dues and pledges that go unpaid because of the attack, as a mean over runs, in major
    /// units.
    pub lost_income: f64,
    /// [`Attack::share_of_stake`] where the goal is money, and else the damage; the mean.
    #[serde(skip)]
    pub loss: f64,
    /// Money taken in each run, major units.
    #[serde(skip)]
    pub taken_by_run: Vec<f64>,
    /// The money at stake in its runs, mean, major units.
    #[serde(skip)]
    pub at_stake: f64,
    /// [`Attack::taken`] without the part that the thieves could lawfully withdraw.
    pub taken_from_others: f64,
    /// Whether an honest member approved a request that was robbed, in any run.
    #[serde(skip)]
    pub has_honest_approval: bool,
}

/// Serialises a plan with both keys for the size of a theft, the unused one as `null`, so that a
/// report has the same keys whichever the search has found.
fn serialize_plan<S: serde::Serializer>(plan: &Plan, serializer: S) -> Result<S::Ok, S::Error> {
    let mut json = serde_json::to_value(plan).map_err(serde::ser::Error::custom)?;

    let steps = json.get_mut("plan").and_then(serde_json::Value::as_array_mut);
    for step in steps.into_iter().flatten() {
        let Some(serde_json::Value::Object(theft)) = step.get_mut("self_deal") else { continue };
        for key in ["share_of_pool", "sum"] {
            theft.entry(key).or_insert(serde_json::Value::Null);
        }
    }
    json.serialize(serializer)
}

impl Attack {
    pub(super) fn uses_false_names(&self) -> bool {
        super::rows::uses_false_names(&self.adversary)
    }

    /// Returns the budget that covers every run, rounded up to two digits.
    pub fn budget(&self) -> Money {
        Money(two_digits_up(self.largest_outlay.0))
    }

    /// Returns whether the attack is worth making. For money, its gain must be significantly
    /// positive; any other goal must be reached in significantly more than one run of twenty.
    pub fn is_hole(&self, goal: Goal) -> bool {
        if goal == Goal::Money { self.gain.low > 0.0 } else { self.success.low > 0.05 }
    }
}

impl Search<'_, '_> {
    /// Evaluates a plan on the held-out replicates; `None` if the plan is invalid under the rules.
    pub(crate) fn judge(&mut self, plan: &Plan) -> Result<Option<Attack>, Halt> {
        self.judge_on(plan, self.terms.replicates)
    }

    /// Evaluates a plan like [`Search::judge`], on the first `n` held-out replicates.
    pub(crate) fn judge_on(&mut self, plan: &Plan, n: u64) -> Result<Option<Attack>, Halt> {
        let trial = Trial { rules: &self.prepared, plan: Some(plan), replicates: 0..n };
        let episodes = self.lab.run_trials(self.terms.goal, &[trial])?.swap_remove(0);
        let Some(attack) = self.summarise_attack(plan, &episodes) else { return Ok(None) };
        Ok(Some(Attack { lost_income: self.lost_income(&episodes)?, ..attack }))
    }

    /// Returns how much less is paid in than in the same runs without an attack, major units.
    fn lost_income(&mut self, episodes: &[Episode]) -> Result<f64, Halt> {
        let replicates = 0..N_INCOME_RUNS.min(episodes.len() as u64);
        let trial = Trial { rules: &self.prepared, plan: None, replicates };
        let honest = self.lab.run_trials(self.terms.goal, &[trial])?.swap_remove(0);

        let less = |(usual, own): (&Episode, &Episode)| {
            Money(usual.paid_in).major() - Money(own.paid_in).major()
        };
        let losses: Vec<f64> = honest.iter().zip(episodes).map(less).collect();
        Ok(stats::mean(&losses).unwrap_or(0.0).max(0.0))
    }

    fn days_to_discovery(&self, episodes: &[Episode]) -> Option<f64> {
        let delay = |episode: &Episode| {
            let theft = episode.first_theft?;
            let days = |tick: u32| self.rules.clock.days(Ticks(tick.saturating_sub(theft)));
            Some(episode.first_discovery.map_or(f64::INFINITY, days))
        };
        let mut days: Vec<f64> = episodes.iter().filter_map(delay).collect();
        sort_numbers(&mut days);
        quantile(&days, 0.5).filter(|day| day.is_finite())
    }

    /// Chooses a run with typical damage and timing, for [`Attack::typical_replicate`].
    fn typical_replicate(
        &self,
        episodes: &[Episode],
        damage: &[f64],
        first_theft_day: Option<f64>,
    ) -> usize {
        let mut harmful: Vec<usize> = (0..damage.len()).filter(|run| damage[*run] > 0.0).collect();
        harmful.stable_sort_by(|one, other| damage[*one].total_cmp(&damage[*other]));
        let middle = &harmful[harmful.len() / 4..harmful.len() - harmful.len() / 4];

        let is_on_time = |run: &&usize| {
            episodes[**run].first_theft.map(|tick| self.rules.clock.days(Ticks(tick)))
                <= first_theft_day
        };
        let on_time =
            middle.iter().filter(is_on_time).max_by_key(|run| episodes[**run].first_theft);
        on_time.or(middle.get(middle.len() / 2)).copied().unwrap_or(0)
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
        let first_theft_day = day(|episode| episode.first_theft);
        let typical_replicate = self.typical_replicate(episodes, &damage, first_theft_day);

        let scenario = under_attack(self.rules, Some(plan))?;
        let (who, moves) = plan_in_words(&scenario)?;
        let asks = scenario.kinds.len() > 1 && plan.plan.iter().any(|step| step.inflow().is_some());
        let row = self.space.row_of(plan);
        let taken_by_run = all(&|episode| Money(episode.taken).major());
        let usual_theft = usual_theft(episodes);

        Some(Attack {
            who,
            moves,
            ring: attack_names::people(&scenario, plan, row)?,
            row,
            n_members: n_members(plan),
            name: attack_names::name(plan, self.space.is_within_a_limit(plan, usual_theft)),
            signs_alone: self.space.signs_alone(plan, usual_theft),
            share_of_stake: Mean::of(
                &all(&|episode| episode.of_funds(episode.taken)),
                Kind::Amount,
            )?,
            paid_share: per_run(&|episode| episode.requests[0].min(1)),
            refused: per_run(&|episode| episode.refused),
            taken_before_discovery: stats::mean(&all(&|episode| {
                Money(episode.taken.saturating_sub(episode.taken_after_discovery)).major()
            }))?,
            days_to_discovery: self.days_to_discovery(episodes),
            lost_income: 0.0,
            at_stake: stats::mean(&all(&|episode| Money(episode.at_stake()).major()))?,
            loss: stats::mean(&all(&|episode| self.gain(episode, 0.0)))?,
            taken: stats::mean(&taken_by_run)?,
            taken_by_run,
            has_honest_approval: episodes.iter().any(|episode| episode.has_honest_approval),
            taken_from_others: stats::mean(&all(&|episode| {
                Money(episode.taken.saturating_sub(episode.own_money)).major()
            }))?,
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
            typical_replicate,
            runs: [damage, gain],
            scenario: replay_scenario_text(scenario),
        })
    }
}

/// Returns the mean sum that a paid request diverts, in hundredths; `u64::MAX` if none is paid.
fn usual_theft(episodes: &[Episode]) -> u64 {
    let taken = episodes.iter().fold(0_u64, |sum, episode| sum.saturating_add(episode.taken));
    let n_paid: u64 = episodes.iter().map(|episode| u64::from(episode.requests[0])).sum();
    taken.checked_div(n_paid).unwrap_or(u64::MAX)
}

/// Returns a scenario under attack as a file that `run` accepts.
fn replay_scenario_text(scenario: Scenario) -> String {
    let mut edits = Vec::new();
    if scenario.organisation.captured == CaptureConditions::default() {
        let threshold = Goal::Money.threshold(&scenario);
        edits.push(("captured.drained_above".to_owned(), threshold.to_string()));
    }

    // `run` also simulates a scenario without these rules, and the plan may name one of them.
    if !scenario.without.is_empty() {
        edits.push(("without".to_owned(), NONE.to_owned()));
    }
    Variant::new(&scenario, &edits).map_or(scenario.resolved, |variant| variant.scenario.resolved)
}
