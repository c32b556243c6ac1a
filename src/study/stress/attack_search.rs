//! Finds the best attack of each row: the named attacks first, and then a climb that checks them.

use super::named_races::{Finalists, N_FINAL_RUNS};
use super::rows::{MIN_RISE, Row, attack_of};
use super::successive_halving::{Contender, Search};
use super::{
    Attack, Goal, Halt, Plan, PlanEvaluator, SearchOptions, Vulnerabilities,
    has_changes_or_open_groups,
};
use folkmoot_base::sort::StableSort;
use folkmoot_model::attack::MOVES;
use folkmoot_model::engine::Simulation;
use folkmoot_model::scenario::Scenario;
use std::collections::BTreeSet;

/// Less damage to the work or to the decisions is within the luck of a run.
const MIN_OBSTRUCTION: f64 = 0.1;

/// The plans of each row that meet every drafted remedy, and the least share of the leader's loss that they cause.
const N_ARCHIVED: usize = 3;
const MIN_ARCHIVED: f64 = 0.1;

/// What a search knows before it ends.
#[derive(Clone, Copy)]
pub enum Step<'s> {
    /// The first row with an attack, from a few runs.
    FirstAttack(&'s Attack),
    /// All rows, before the climb.
    NamedAttacks(&'s Vulnerabilities),
}

/// The parts of [`Vulnerabilities`] that a brief shows.
pub(crate) struct NamedAttacks {
    pub at_stake: f64,
    pub holes: Vec<Attack>,
}

/// Finds what one dishonest member, two, more and a stranger can do in a scenario.
///
/// # Errors
/// As [`PlanEvaluator::run`].
pub fn find_attacks(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
) -> Result<Vulnerabilities, Halt> {
    find_attacks_in_steps(lab, scenario, terms, &|_| ())
}

/// As [`find_attacks`], with the same result. It shows `preview` the first attack that it finds, with
/// figures from a few runs.
///
/// # Errors
/// As [`PlanEvaluator::run`].
pub fn holes_with_preview(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
    preview: Option<&dyn Fn(&Attack)>,
) -> Result<Vulnerabilities, Halt> {
    find_attacks_in_steps(lab, scenario, terms, &|step| {
        if let (Step::FirstAttack(attack), Some(preview)) = (step, preview) {
            preview(attack);
        }
    })
}

/// As [`find_attacks`], and tells `on_step` of each result when it is known.
///
/// # Errors
/// As [`PlanEvaluator::run`].
pub fn find_attacks_in_steps(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
    on_step: &dyn Fn(Step),
) -> Result<Vulnerabilities, Halt> {
    let mut search = Search::new(lab, scenario, terms, "holes")?;
    let own = own_plan(scenario, terms);
    let fields = search.named_fields(own.as_slice());
    let n_plans = fields.each_ref().map(Vec::len);

    let mut finalists = Finalists::default();
    let mut has_first = false;
    for (row, plans) in Row::ALL.into_iter().zip(fields) {
        search.race_row(row, plans, &mut finalists)?;
        let Some(leader) = search.leader(&finalists, row) else { continue };
        if !has_first {
            let attack = search.judge_on(&leader.plan, N_FINAL_RUNS.min(terms.replicates))?;
            if let Some(attack) = attack.filter(|it| counts(it, terms.goal)) {
                on_step(Step::FirstAttack(&attack));
                has_first = true;
            }
        }
    }

    let named = search.vulnerabilities(&finalists, own.as_ref(), n_plans)?;
    if terms.runs == 0 {
        return Ok(named);
    }
    on_step(Step::NamedAttacks(&named));

    search.climb_rows(&mut finalists, terms.runs)?;
    search.vulnerabilities(&finalists, own.as_ref(), n_plans)
}

/// Returns the best named attack of each row, and nothing that only the report of `stress` needs.
pub(crate) fn named_attacks(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
) -> Result<NamedAttacks, Halt> {
    let mut search = Search::new(lab, scenario, terms, "holes")?;
    let fields = search.named_fields(own_plan(scenario, terms).as_slice());
    let mut finalists = Finalists::default();
    for (row, plans) in Row::ALL.into_iter().zip(fields) {
        search.race_row(row, plans, &mut finalists)?;
    }

    let holes = search.judge_rows(&finalists, terms.replicates)?;
    Ok(NamedAttacks { at_stake: money_at_stake(scenario, &holes), holes })
}

/// Returns the plan of the scenario itself, within the budget.
fn own_plan(scenario: &Scenario, terms: &SearchOptions) -> Option<Plan> {
    scenario.organisation.adversary.as_ref()?;
    let plan = Plan::of(&scenario.resolved);
    Some(Plan { budget: plan.budget.into_iter().chain(terms.budget).min(), ..plan })
}

/// Returns whether an attack gets a row. Members need no profit.
fn counts(attack: &Attack, goal: Goal) -> bool {
    if attack.row == Row::Stranger {
        return attack.is_hole(goal);
    }
    attack.loss > if goal.is_theft() { 0.0 } else { MIN_OBSTRUCTION }
}

impl Search<'_, '_> {
    /// Returns the verdict on the leader of each row that counts, from so many held-out runs.
    pub(super) fn judge_rows(
        &mut self,
        finalists: &Finalists,
        n_runs: u64,
    ) -> Result<Vec<Attack>, Halt> {
        let mut rows: Vec<Attack> = Vec::new();
        for row in Row::ALL {
            let Some(leader) = self.leader(finalists, row) else { continue };
            let Some(attack) = self.judge_on(&leader.plan, n_runs)? else { continue };

            let by_fewer = attack_of(&rows, row).map_or(0.0, |it| it.loss);
            if counts(&attack, self.terms.goal) && attack.loss > MIN_RISE * by_fewer {
                rows.push(attack);
            }
        }
        Ok(rows)
    }

    /// Returns the leader of each row, and the plans that come next.
    pub(super) fn best_plans(&self, finalists: &Finalists) -> Vec<Plan> {
        let mut plans = Vec::new();
        for row in Row::ALL {
            let Some(leader) = self.leader(finalists, row) else { continue };
            let is_rival = |it: &&Contender| {
                self.space.row_of(&it.plan) == row
                    && !std::ptr::eq(*it, leader)
                    && self.loss(it) > MIN_ARCHIVED * self.loss(leader)
            };
            let mut rivals: Vec<&Contender> = finalists.all.iter().filter(is_rival).collect();
            // A remedy must close each route, so another kind of decision comes first.
            rivals.stable_sort_by_key(|it| it.plan.kind == leader.plan.kind);
            plans.extend(
                [leader].into_iter().chain(rivals).take(N_ARCHIVED).map(|it| it.plan.clone()),
            );
        }
        plans
    }

    /// * `n_plans`: the named attacks of each row.
    fn vulnerabilities(
        &mut self,
        finalists: &Finalists,
        own: Option<&Plan>,
        n_plans: [usize; 4],
    ) -> Result<Vulnerabilities, Halt> {
        let holes = self.judge_rows(finalists, self.terms.replicates)?;
        let own = own.map_or(Ok(None), |plan| self.judge(plan))?;
        let attempt = self.leader(finalists, Row::Stranger);
        let best_try = match attempt {
            Some(attempt) if holes.is_empty() => self.judge(&attempt.plan)?,
            _ => None,
        };

        let threshold = self.terms.goal.threshold(self.rules);
        let price_of_success = |it: &Contender| {
            it.mean(|run| run.price as f64) / it.mean(|run| f64::from(self.damage(run) > threshold))
        };
        let successful = finalists.all.iter().filter(|it| price_of_success(it).is_finite());
        let bargain = successful.min_by(|a, b| price_of_success(a).total_cmp(&price_of_success(b)));
        let cheapest = bargain.map_or(Ok(None), |it| self.judge(&it.plan))?;

        let mut tried: BTreeSet<&str> = self.space.moves().collect();
        if !has_changes_or_open_groups(self.rules) {
            tried.extend(["amend", "join"]);
        }

        let found = Vulnerabilities {
            funds: self.space.scaler.funds.major(),
            at_stake: money_at_stake(self.rules, &holes),
            threshold,
            holes,
            best_try: best_try.filter(|it| it.loss > 0.0),
            cheapest: cheapest.filter(|it| it.success.mean > 0.0),
            own,
            openings: [n_plans.iter().sum(); 2],
            moves_not_tried: MOVES.iter().copied().filter(|key| !tried.contains(key)).collect(),
            is_open_to_strangers: n_plans[Row::Stranger as usize] > 0,
            worst: None,
            archive: self.best_plans(finalists),
        };
        Ok(Vulnerabilities { worst: found.worst().cloned(), ..found })
    }
}

/// Returns the money at stake in the runs of these attacks, or without any on the first day.
fn money_at_stake(rules: &Scenario, attacks: &[Attack]) -> f64 {
    let on_first_day = || {
        let mut simulation = Simulation::new(rules, 0);
        simulation.step();
        let world = simulation.world();
        world.ledger().funds.max(world.treasury().at_hand()).major()
    };
    attacks.iter().map(|attack| attack.at_stake).reduce(f64::max).unwrap_or_else(on_first_day)
}
