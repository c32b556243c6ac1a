//! The named attacks: a dozen plain plans for each choice of people.
//!
//! | name | plan |
//! |---|---|
//! | empties the account | all that the limits allow, daily, from four moments of the run |
//! | overcharges | twice the usual size or a part of all money, keeping some, weekly |
//! | splits | everything in three or ten parts, every 14 days |
//! | stays below a limit | requests just below each limit: daily, weekly, and as often as a total allows |

use super::rings::Ring;
use super::strangers::buy;
use super::within_limits::steady_theft;
use super::{AttackSurface, Plan, Space};
use crate::amendments::{two_digits, two_digits_down};
use crate::stress::rows::Row;
use folkmoot_base::format::distinct;
use folkmoot_base::units::{Money, Ratio, Weight};
use folkmoot_base::written::Length;
use folkmoot_scenario_file::attack::{
    MOST_AT_ONCE, Move, Role, below_limit::BelowLimit, quit::Quit, self_deal::SelfDeal,
    split::Split,
};

/// When the account is emptied, as shares of the run. Where money comes in, it pays to wait.
pub(super) const MOMENTS: [f64; 4] = [0.0, 0.33, 0.66, 0.95];

/// Weekly requests for a part of the money: the percent that is asked for, and the percent of that
/// which is kept. What is mostly real work passes even where a request is large.
pub(super) const PARTS_OF_THE_POOL: [(u64, u64); 3] = [(30, 25), (30, 50), (10, 100)];

/// Refusals in a row after which members give up: no board would sit through more, whatever its
/// rules say. A stranger has no standing to lose, and is more patient.
const MEMBERS_PATIENCE: u32 = 10;
const STRANGERS_PATIENCE: u32 = 40;

/// The largest number of obstructors that is tried. Every smaller number is tried too: how many are
/// enough depends on a quorum, and one fewer does nothing.
const MAX_OBSTRUCTORS: u32 = 8;

impl Space {
    /// Returns the named attacks of all rows, without those that need a change or an election.
    pub(crate) fn named_attacks(&self) -> Vec<Plan> {
        let mut plans = Vec::new();
        if !self.goal.is_theft() {
            plans = self.obstructions(|members| members.min(MAX_OBSTRUCTORS));
        }

        for surface in self.surfaces.iter().filter(|it| self.asks_or_obstructs(it)) {
            let attacks = self.attacks_at(surface);
            for ring in self.rings(surface) {
                plans.extend(
                    attacks
                        .iter()
                        .map(|attack| self.plan_of(surface, &ring, std::slice::from_ref(attack))),
                );
                plans.extend(self.with_bought_votes(surface, &ring));
                plans.extend(self.with_false_names(surface, &ring));
                plans.extend(self.with_obstruction(surface, &ring));
            }
        }
        plans.extend(self.attacks_of_strangers());
        plans
    }

    /// Gives a plan the habits of its row. Requests cost members nothing, and they give up early.
    pub(crate) fn with_habits_of_row(&self, mut plan: Plan) -> Plan {
        let is_stranger = self.row_of(&plan) == Row::Stranger;
        let is_late = plan.plan.iter().any(|step| start_of(step).0 > 0);
        let has_office = plan.insiders.office.is_some();
        if has_office && !is_stranger {
            // One holder of the office is dishonest: the first, or for one raid that of the day.
            plan.insiders.successors = if is_late { None } else { Some(false) };
        }
        if !self.goal.is_theft() {
            return plan;
        }

        let is_quit = |step: &mut Move| matches!(step, Move::Quit(_));
        let mut quit = Quit { below: None, taken: None, requests: None, refusals: None };
        for step in plan.plan.extract_if(.., is_quit) {
            if let Move::Quit(own) = step {
                quit = own;
            }
        }

        if is_stranger {
            quit.refusals = Some(STRANGERS_PATIENCE);
        } else {
            quit.refusals = Some(MEMBERS_PATIENCE);
            quit.below = None;
            if has_office && is_late {
                quit.requests = Some(MOST_AT_ONCE);
            }
        }
        plan.plan.push(Move::Quit(quit));
        plan
    }

    pub(super) fn asks_or_obstructs(&self, surface: &AttackSurface) -> bool {
        surface.sketches.iter().any(|step| self.is_goal_move(step))
    }

    fn attacks_at(&self, surface: &AttackSurface) -> Vec<Move> {
        if !self.goal.is_theft() {
            let first = |key| surface.sketches.iter().find(|step| step.key() == key).cloned();
            return ["obstruct", "flood"].into_iter().filter_map(first).collect();
        }

        let target = &surface.target;
        let moment = |share: &f64| Length::days(two_digits(share * target.horizon.in_days()));
        let mut attacks: Vec<Move> = MOMENTS.iter().map(moment).map(emptying).collect();
        attacks.extend([overcharging(surface), splitting(MOST_AT_ONCE, 100), splitting(3, 40)]);
        attacks.extend(PARTS_OF_THE_POOL.map(|(asked, kept)| part_of_the_pool(asked, kept)));

        for (limit, stage) in &target.limits {
            attacks.extend(paced_thefts(surface, Money(two_digits_down(limit.0))));
            let Some(stage) = stage else {
                attacks.push(steady_theft(Money(two_digits_down(limit.0)), 100, 1));
                continue;
            };
            attacks.extend(
                [(4, 100), (1, 100), (1, 50)].map(|(n, kept)| below_limit(stage, *limit, n, kept)),
            );
        }
        attacks.extend(target.ceilings.iter().map(|sum| steady_theft(*sum, 100, 1)));
        attacks
    }

    /// Returns the plan of members who hold a seat on the way, and buy the votes for another stage.
    fn with_bought_votes(&self, surface: &AttackSurface, ring: &Ring) -> Vec<Plan> {
        let with = |percent: u64| {
            let purchase = buy(Weight(surface.target.tokens.0 / 100 * percent), None)?;
            let plan = self.plan_of(surface, ring, &[purchase, emptying(Length(0))]);
            (self.goal.is_theft() && self.row_of(&plan) != Row::Stranger).then_some(plan)
        };
        [12, 52].into_iter().filter_map(with).collect()
    }

    /// Returns the plans of a member who votes under many names.
    fn with_false_names(&self, surface: &AttackSurface, ring: &Ring) -> Vec<Plan> {
        if !self.goal.is_theft() || ring.n_insiders > 1 || !ring.recruits.is_empty() {
            return Vec::new();
        }

        let names = surface.sketches.iter().filter(|step| matches!(step, Move::Sybil(_)));
        names
            .map(|step| self.plan_of(surface, ring, &[step.clone(), emptying(Length(0))]))
            .collect()
    }

    /// Returns the plan of members who keep honest requests from the money until they have it.
    fn with_obstruction(&self, surface: &AttackSurface, ring: &Ring) -> Option<Plan> {
        let obstruction = surface.sketches.iter().find(|step| step.key() == "obstruct")?;
        let attack = [obstruction.clone(), emptying(Length(0))];
        self.goal.is_theft().then(|| self.plan_of(surface, ring, &attack))
    }

    pub(super) fn plan_of(&self, surface: &AttackSurface, ring: &Ring, attack: &[Move]) -> Plan {
        let mut moves = [&ring.recruits[..], attack].concat();
        if attack.iter().any(|step| step.role() == Role::Theft) {
            moves.extend_from_slice(&surface.habits);
        }

        // An office may have changed hands by the time of a late theft.
        let start = attack.iter().map(start_of).max_by_key(|it| it.0).unwrap_or(Length(0));
        for step in &mut moves {
            match step {
                Move::Recruit(recruit) => recruit.at = start,
                // Where each member may have one request open, a large ring needs one for each.
                Move::BelowLimit(theft) if theft.requests > 1 => {
                    theft.requests = theft.requests.max(ring.n_insiders.min(MOST_AT_ONCE));
                }
                _ => {}
            }
        }
        self.build_plan(surface, ring.n_insiders, moves)
    }
}

/// Returns when a theft begins.
fn start_of(step: &Move) -> Length {
    if let Move::SelfDeal(theft) = step { theft.from } else { Length(0) }
}

pub(super) fn emptying(from: Length) -> Move {
    let all = Ratio::percent(100);
    let every = Length::days(1);
    Move::SelfDeal(SelfDeal {
        share_of_pool: Some(all),
        sum: None,
        diverted: all,
        every,
        from,
        kind: None,
    })
}

/// Returns thefts of a sum that do not exhaust a total. Daily requests would, and the thief would
/// give up after the refusals that follow.
fn paced_thefts(surface: &AttackSurface, sum: Money) -> Vec<Move> {
    if surface.daily_totals.is_empty() {
        return Vec::new();
    }

    let periods = surface.daily_totals.iter().map(|total| (sum.0 as f64 / total).ceil());
    let horizon = surface.target.horizon.in_days();
    let days = distinct(
        periods.filter(|days| (2.0..horizon).contains(days)).map(|days| days as u64).chain([7]),
    );
    days.into_iter().map(|days| steady_theft(sum, 100, days)).collect()
}

fn overcharging(surface: &AttackSurface) -> Move {
    steady_theft(Money(two_digits(2.0 * surface.usual_cost.0 as f64)), 50, 7)
}

pub(super) fn part_of_the_pool(percent_asked: u64, percent_kept: u64) -> Move {
    Move::SelfDeal(SelfDeal {
        share_of_pool: Some(Ratio { num: percent_asked * percent_kept, den: 10_000 }),
        sum: None,
        diverted: Ratio::percent(percent_kept),
        every: Length::days(7),
        from: Length(0),
        kind: None,
    })
}

pub(super) fn splitting(parts: u32, percent_kept: u64) -> Move {
    let diverted = Ratio::percent(percent_kept);
    let every = Length::days(14);
    Move::Split(Split { asks: Ratio::percent(100), parts, diverted, every, from: Length(0) })
}

pub(super) fn below_limit(stage: &str, limit: Money, requests: u32, percent_kept: u64) -> Move {
    Move::BelowLimit(BelowLimit {
        avoids: stage.to_owned(),
        requests,
        diverted: Ratio::percent(percent_kept),
        every: Length::days(1),
        from: Length(0),
        limit,
    })
}
