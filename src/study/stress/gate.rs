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
use crate::error::{Error, refusal};
use folkmoot_base::stats::Kind;
use folkmoot_base::units::{Money, Ratio};
use folkmoot_model::input;
use folkmoot_model::scenario::Scenario;
use folkmoot_model::scenario::{Document, ambiguity_warnings};
use serde::{Deserialize, Serialize};
use std::path::Path;

/// A file of limits.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Gate {
    /// All must hold.
    #[serde(rename = "limit")]
    pub limits: Vec<Limit>,
}

/// Whoever has so much does more damage than this in fewer than so many runs.
#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Limit {
    /// What the adversary wants. Default: `money`.
    #[serde(default)]
    pub goal: Goal,
    /// The most that it may lay out, major units. Absent: no limit.
    pub budget: Option<Money>,
    /// The damage that is too much, 0 to below 1. Absent: what counts as a success of the goal.
    pub damage_above: Option<Ratio>,
    /// Share of the runs, from one in a thousand to 1.
    pub in_fewer_than: Ratio,
}

/// How a limit stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LimitState {
    /// The whole interval lies below it.
    Holds,
    /// So it does, but would not for a damage that is a fiftieth less: a search is not that exact.
    Narrow,
    /// It lies within the interval.
    Unclear,
    /// The whole interval lies at it or above.
    Broken,
}

/// A limit against the best plan that was found.
#[derive(Clone, Debug, Serialize)]
pub struct Ruling {
    /// What was asked.
    pub limit: Limit,
    /// The damage that is too much.
    pub threshold: f64,
    /// How it stands.
    pub state: LimitState,
    /// Share of the runs with more.
    pub frequency: Mean,
    /// Runs of the verdict.
    pub replicates: u64,
    /// The plan; `None` where nobody can attack.
    pub attack: Option<Attack>,
}

/// Share of the damage that is too much, from which on a plan comes too near.
const NEAR_LIMIT_SHARE: f64 = 0.98;

/// The best screened plans, which enter the last races beside the result of the climb.
const N_UNCLIMBED: usize = 6;

const EXAMPLE: &str = "write `[[limit]]`, and below it `budget = 50_000`, `damage_above = \"5%\"` and `in_fewer_than = \"1/20\"`";

impl Gate {
    /// Reads a file.
    ///
    /// # Errors
    /// When it cannot be read, is no list of limits, or has one that cannot fail or cannot be
    /// shown.
    pub fn read(path: &Path) -> Result<Gate, Error> {
        let text = input::read_toml(path).map_err(|error| match input::TooLarge::of(&error) {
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
    /// These terms with its goal and budget, and enough runs for a verdict to expect forty at the
    /// limit.
    pub fn terms(&self, usual: &SearchOptions) -> SearchOptions {
        let replicates = usual.replicates.max((40.0 / self.in_fewer_than.value()).ceil() as u64);
        SearchOptions { goal: self.goal, budget: self.budget, replicates, ..usual.clone() }
    }

    /// Tries to break it.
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
        let state = match self.in_fewer_than.value() {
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
