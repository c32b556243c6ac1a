//! Limits that a rule set must keep, for continuous integration: "whoever spends 50 000 takes more
//! than 5 % in fewer than 1 run in 20".
//!
//! Each limit has a search of its own for the plan that breaks it most often. It holds only if the
//! whole interval lies below it.

use super::attack_summary::{Attack, Mean};
use super::climb::Bounds;
use super::plan_evaluator::PlanEvaluator;
use super::successive_halving::{Objective, Search, select_survivors};
use super::{Goal, Halt, Plan, SearchOptions};
use folkmoot_base::stats::Kind;
use folkmoot_base::units::{Money, Ratio};
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::scenario::{Document, ambiguity_warnings};
use folkmoot_runs::error::{Error, refusal};
use folkmoot_scenario_file::input;
use serde::{Deserialize, Serialize};
use std::path::Path;

/// The limits on damage that `stress --gate` reads from a file.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Gate {
    /// The limits, all of which must hold.
    #[serde(rename = "limit")]
    pub limits: Vec<Limit>,
}

/// A requirement that an adversary with a given budget exceeds a given damage in less than a given
/// share of the runs.
#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Limit {
    /// What the adversary wants. Default: `money`.
    #[serde(default)]
    pub goal: Goal,
    /// The most that the adversary may lay out, in major units. Absent: no limit.
    pub budget: Option<Money>,
    /// The damage that is too much, 0 to below 1. Absent: what counts as a success of the goal.
    pub damage_above: Option<Ratio>,
    /// The frequency of excess damage must stay below this share of the runs, from 1/1000 to 1.
    pub in_fewer_than: Ratio,
}

/// Whether a limit holds, judged by the confidence interval of how often it is breached.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LimitState {
    /// The whole interval lies below the allowed frequency.
    Holds,
    /// The limit holds, but would not if the allowed damage were 2 % lower. A search is not that
    /// exact.
    Narrow,
    /// The allowed frequency lies within the interval.
    Unclear,
    /// The whole interval lies at or above the allowed frequency.
    Broken,
    /// Nothing was tested: no decision pays anybody, or no plan could be run at any price.
    Untested,
}

/// The result of testing a limit against the best plan that was found.
#[derive(Clone, Debug, Serialize)]
pub struct Ruling {
    /// The limit that was tested.
    pub limit: Limit,
    /// The damage above which a run breaches the limit.
    pub threshold: f64,
    /// Whether the limit holds.
    pub state: LimitState,
    /// The share of the runs whose damage exceeds `threshold`.
    pub frequency: Mean,
    /// The number of held-out runs behind `frequency`.
    pub replicates: u64,
    /// The attack that breaches the limit most often; `None` if nobody can attack.
    pub attack: Option<Attack>,
}

/// A limit is only narrowly kept if it would not hold at this fraction of its allowed damage.
const NEAR_LIMIT_SHARE: f64 = 0.98;

/// How many of the best screened plans enter the last races beside the result of the climb.
const N_UNCLIMBED: usize = 6;

const EXAMPLE: &str = "write `[[limit]]`, and below it `budget = 50_000`, `damage_above = \"5%\"` and `in_fewer_than = \"1/20\"`";

impl Gate {
    /// Reads and validates a TOML file of limits.
    ///
    /// # Errors
    /// When the file cannot be read, is not a list of limits, or has a limit that cannot fail or
    /// cannot be verified.
    pub fn read(path: &Path) -> Result<Gate, Error> {
        let input::Decoded { text, .. } =
            input::read_toml(path).map_err(|error| match input::TooLarge::of(&error) {
                Some(size) => refusal(path, &size.found, &size.expected, size.hint),
                None => refusal(path, error.to_string(), "a file of limits", EXAMPLE),
            })?;

        let gate: Gate = toml::from_str(&text).map_err(|error| {
            let line = 1 + text
                .bytes()
                .take(error.span().map_or(0, |span| span.start))
                .filter(|byte| *byte == b'\n')
                .count();
            let (found, hint) =
                error.message().split_once('\n').unwrap_or((error.message(), EXAMPLE));
            refusal(
                format!("{}:{line}", path.display()).as_ref(),
                format!("an error: {found}"),
                "a valid limit",
                hint,
            )
        })?;

        let shown = path.display().to_string();
        if let Some(doubt) = Document::parse(&shown, &text)
            .ok()
            .and_then(|document| ambiguity_warnings(&document).next())
        {
            let found = format!("that {}", doubt.message);
            return Err(refusal(
                doubt.place().as_ref(),
                found,
                "an unambiguous number",
                doubt.hint.unwrap_or_default(),
            ));
        }

        for (limit, n) in gate.limits.iter().zip(1..) {
            let refuse = |found: Ratio, expected| {
                Err(refusal(path, format!("{found} in limit {n}"), expected, EXAMPLE))
            };
            if limit.in_fewer_than.value() < 0.001 {
                return refuse(
                    limit.in_fewer_than,
                    "`in_fewer_than` of at least 1/1000, the lowest rate that can be verified",
                );
            } else if let Some(all) = limit.damage_above.filter(|share| share.num >= share.den) {
                return refuse(all, "`damage_above` below 100 %");
            }
        }

        if gate.limits.is_empty() {
            Err(refusal(path, "none", "at least one limit", EXAMPLE))
        } else {
            Ok(gate)
        }
    }
}

impl Limit {
    /// Returns the search options with this limit's goal and budget, and with enough replicates to
    /// expect forty breaches at the allowed frequency.
    pub fn terms(&self, usual: &SearchOptions) -> SearchOptions {
        let replicates = usual.replicates.max((40.0 / self.in_fewer_than.value()).ceil() as u64);
        SearchOptions { goal: self.goal, budget: self.budget, replicates, ..usual.clone() }
    }

    /// Searches for the plan that breaches this limit most often, and rules on whether the limit
    /// holds.
    ///
    /// # Errors
    /// As [`PlanEvaluator::run`].
    pub fn check(
        &self,
        lab: &mut PlanEvaluator,
        scenario: &Scenario,
        usual: &SearchOptions,
    ) -> Result<Ruling, Halt> {
        let terms = self.terms(usual);
        let threshold = self.damage_above.map_or(self.goal.threshold(scenario), Ratio::value);

        let mut search = Search::new(lab, scenario, &terms, "gate")?;
        search.objective = Objective::Exceedance(threshold);
        let own: Vec<Plan> =
            scenario.organisation.adversary.iter().map(|_| Plan::of(&scenario.resolved)).collect();
        let attack = search.most_frequent_breach(own, threshold)?;
        let attack = attack.map_or(Ok(None), |plan| search.judge(&plan))?;

        let [frequency, nearly] = [threshold, NEAR_LIMIT_SHARE * threshold].map(|bar| {
            let beyond = attack
                .iter()
                .flat_map(|attack| &attack.runs[0])
                .map(|damage| f64::from(*damage > bar));
            Mean::of(&beyond.collect::<Vec<f64>>(), Kind::YesNo).unwrap_or_default()
        });

        let pays_nobody = self.goal.is_theft() && scenario.kinds.iter().all(|kind| !kind.pays_out);
        let state = match self.in_fewer_than.value() {
            _ if attack.is_none() && (pays_nobody || self.budget.is_none()) => LimitState::Untested,
            most if frequency.high < most && nearly.high >= most => LimitState::Narrow,
            most if frequency.high < most => LimitState::Holds,
            most if frequency.low >= most => LimitState::Broken,
            _ => LimitState::Unclear,
        };

        Ok(Ruling {
            limit: *self,
            threshold,
            state,
            frequency,
            replicates: terms.replicates,
            attack,
        })
    }
}

impl Search<'_, '_> {
    /// Returns the plan that does more than some damage most often; `None` if none can be run.
    fn most_frequent_breach(
        &mut self,
        own: Vec<Plan>,
        threshold: f64,
    ) -> Result<Option<Plan>, Halt> {
        let SearchOptions { runs, replicates, .. } = self.terms;
        let mut plans =
            [self.named_fields(&own).concat(), self.space.essential_plans(threshold)].concat();
        for tier in self.space.openings() {
            plans.extend(self.sample(tier, runs / 30));
        }
        let screened = self.run_each(self.enter(plans), 1)?;
        let hopeful = select_survivors(screened, (runs / 60).max(8) as usize, 8);
        let mut plans: Vec<Plan> = hopeful.into_iter().map(|it| it.plan).collect();
        let climbed = self.climb(plans.clone(), Bounds::All, runs / 3)?;

        // What breaks a limit seldom is lost in heats of a few runs, so the last races are long.
        plans.truncate(N_UNCLIMBED);
        for plan in plans.clone() {
            plans.push(self.widen(plan, Bounds::All)?);
        }
        let field = self
            .enter([climbed.as_slice(), &plans, &own, &self.space.just_above(threshold)].concat());
        let mut best = self.race(field, 2, (runs / 3).max(2 * replicates))?.into_iter().next();
        if let Some(leader) = best.take_if(|_| runs >= 10 * replicates) {
            let steps =
                self.enter([vec![leader.plan.clone()], self.space.steps(&leader.plan)].concat());
            best = self.race(steps, 2, runs / 3)?.into_iter().next();
        }
        best.map(|best| self.trim(best.plan)).transpose()
    }
}
