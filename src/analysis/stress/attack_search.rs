//! Finds the best attack of each row: from the lines, or from the named attacks and a climb, or
//! from both.
//!
//! # The wider search
//!
//! To deceive honest approvers, the default search tries only requests of an ordinary size, of
//! which the thief keeps at most half. The wider search has no such bounds. It has three parts:
//!
//! 1. It starts from five standard attacks: empty the account, overcharge, invent requests, split a
//!    sum, and stay just below a limit. With `--goal control` or `--goal standstill`, it starts
//!    instead from obstructing honest requests, and from flooding the bodies with requests.
//! 2. Different numbers of members from every group that may make requests try each attack, alone
//!    and with accomplices from the deciding bodies. A stranger tries to buy 2 to 70 % of the
//!    tokens.
//! 3. It improves four plans: the best of one member, of two, of three or more, and of a stranger.
//!    That takes about `--search-runs` runs.
//!
//! In the wider search, thieving members give up after ten of their requests in a row are refused,
//! and a stranger after forty. When a thief loses an office, such as the treasurer's, the successor
//! does not continue the theft.

use super::lines::{LineSearch, Scope, TheftBasis, TheftLine, best_by_row, taken_by_as_few};
use super::named_races::{Finalists, N_FINAL_RUNS};
use super::rows::{MIN_RISE, Row, attack_of, must_pay_for_itself};
use super::successive_halving::{Contender, Search};
use super::takeover::Takeover;
use super::{
    Attack, Goal, Halt, Plan, PlanEvaluator, SearchOptions, Vulnerabilities,
    has_changes_or_open_groups,
};
use folkmoot_base::sort::StableSort;
use folkmoot_engine::control::step_seats::{on_first_day, seeded};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;
use folkmoot_scenario_file::attack::MOVES;
use std::collections::BTreeSet;

/// The damage that an attack other than theft must exceed to be reported. Less is within the noise
/// of a run.
const MIN_OBSTRUCTION: f64 = 0.1;

/// The number of plans of each row against which every drafted remedy is tested.
const N_ARCHIVED: usize = 3;
/// A plan is archived only if it causes more than this share of the loss of its row's leader.
const MIN_ARCHIVED: f64 = 0.1;

/// An intermediate result of a search for attacks.
#[derive(Clone, Copy)]
pub enum Step<'s> {
    /// The first row with an attack, from a few runs.
    FirstAttack(&'s Attack),
    /// All rows, before the climb.
    NamedAttacks(&'s Vulnerabilities),
}

/// Finds what one dishonest member, two, more and a stranger can do in a scenario.
///
/// Each intermediate result is passed to `on_step`.
///
/// # Errors
/// As [`PlanEvaluator::run`].
pub fn find_attacks(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
    on_step: &dyn Fn(Step),
) -> Result<Vulnerabilities, Halt> {
    if !terms.has_lines() {
        return search_rows(lab, scenario, terms, on_step);
    }

    let found = find_lines(lab, scenario, terms, on_step)?;
    if terms.runs == 0 {
        return Ok(found);
    }

    on_step(Step::NamedAttacks(&found));
    Ok(found.with_search(search_rows(lab, scenario, terms, &|_| ())?))
}

fn find_lines(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
    on_step: &dyn Fn(Step),
) -> Result<Vulnerabilities, Halt> {
    let mut found =
        LineSearch::run(lab, scenario, terms, Scope::All, &|it| on_step(Step::FirstAttack(it)))?;
    let own = own_plan(scenario, terms);
    if let Some(plan) = &own
        && let Some(attack) = found.search.judge(plan)?
        && counts(&attack, terms.goal)
    {
        found.add_if_larger(TheftBasis::Own, attack);
    }

    let LineSearch { mut search, lines, rings, finalists, n_plans } = found;
    let holes = best_by_row(lines.iter().flat_map(|line| &line.attack));
    Ok(Vulnerabilities {
        lines,
        rings,
        ..search.vulnerabilities(holes, &finalists, own.as_ref(), n_plans)?
    })
}

impl Vulnerabilities {
    /// Adds what the search has found. The attack that adds most gets a line.
    fn with_search(mut self, searched: Vulnerabilities) -> Vulnerabilities {
        let lead = |attack: &Attack| attack.taken - taken_by_as_few(&self.lines, attack);
        let best = searched.holes.iter().max_by(|one, other| lead(one).total_cmp(&lead(other)));
        self.lines.extend(best.map(|it| TheftLine::of_attack(TheftBasis::Search, it.clone())));

        let price = |it: &Attack| it.price.mean / it.success.mean;
        let bargains = searched.cheapest.into_iter().chain(self.cheapest);
        let holes = best_by_row(self.holes.iter().chain(&searched.holes));
        let merged = Vulnerabilities {
            best_try: if holes.is_empty() { searched.best_try } else { None },
            holes,
            cheapest: bargains.min_by(|one, other| price(one).total_cmp(&price(other))),
            openings: [self.openings[0] + searched.openings[0]; 2],
            at_stake: self.at_stake.max(searched.at_stake),
            lines: self.lines,
            rings: self.rings,
            ..searched
        };
        Vulnerabilities { worst: merged.worst().cloned(), ..merged }
    }
}

/// Races the named attacks of all people, without bounds on deception, and climbs from the best.
fn search_rows(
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

    let holes = search.judge_rows(&finalists, terms.replicates)?;
    let named = search.vulnerabilities(holes, &finalists, own.as_ref(), n_plans)?;
    if terms.runs == 0 {
        return Ok(named);
    }
    on_step(Step::NamedAttacks(&named));

    search.climb_rows(&mut finalists, terms.runs)?;
    let holes = search.judge_rows(&finalists, terms.replicates)?;
    Ok(Vulnerabilities {
        has_climbed: true,
        ..search.vulnerabilities(holes, &finalists, own.as_ref(), n_plans)?
    })
}

/// Returns the plan of the scenario itself, within the budget.
fn own_plan(scenario: &Scenario, terms: &SearchOptions) -> Option<Plan> {
    scenario.organisation.adversary.as_ref()?;
    let plan = Plan::of(&scenario.resolved);
    Some(Plan { budget: plan.budget.into_iter().chain(terms.budget).min(), ..plan })
}

/// Returns whether an attack gets a row. Members need no profit, unless they buy votes.
fn counts(attack: &Attack, goal: Goal) -> bool {
    if attack.row == Row::Stranger || must_pay_for_itself(&attack.adversary, goal) {
        return attack.is_hole(goal);
    }
    attack.loss > if goal.is_theft() { 0.0 } else { MIN_OBSTRUCTION }
}

impl Search<'_, '_> {
    /// Evaluates the best plan of each row on `n_runs` held-out runs. Returns the attacks that
    /// count and do clearly more damage than fewer members can.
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

    /// Assembles the result of a search from its attacks, and evaluates the scenario's own plan,
    /// the best try and the cheapest success. `n_plans` is the number of named attacks in each row.
    fn vulnerabilities(
        &mut self,
        holes: Vec<Attack>,
        finalists: &Finalists,
        own: Option<&Plan>,
        n_plans: [usize; 4],
    ) -> Result<Vulnerabilities, Halt> {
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
            lines: Vec::new(),
            rings: Default::default(),
            takeover: on_first_day(self.rules, Takeover::of),
            has_climbed: false,
        };
        Ok(Vulnerabilities { worst: found.worst().cloned(), ..found })
    }
}

/// Returns the most money at stake in the runs of these attacks, or the money of the first day if
/// there are no attacks.
pub(super) fn money_at_stake(rules: &Scenario, attacks: &[Attack]) -> f64 {
    let on_first_day = || {
        let mut simulation = Simulation::new(rules, 0);
        simulation.step();
        let world = simulation.world();
        world.ledger().funds_within_run().max(world.treasury().at_hand()).major()
    };
    attacks.iter().map(|attack| attack.at_stake).reduce(f64::max).unwrap_or_else(on_first_day)
}

/// Returns the sum that counts as all the money, in major units. A total above it does not bind.
pub(super) fn all_money(rules: &Scenario) -> f64 {
    money_at_stake(&seeded(rules), &[]).max(rules.expected_funds())
}
