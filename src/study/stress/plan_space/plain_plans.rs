//! Plans that are easy to understand: plainer forms of an attack, and members who only obstruct.

use super::{AttackSurface, Plan, Space};
use crate::stress::plan_parameters::Scaler;
use folkmoot_base::format::distinct;
use folkmoot_base::units::Ratio;
use folkmoot_base::written::Length;
use folkmoot_model::attack::{Move, Role, SearchParameter, self_deal::SelfDeal};

/// The most insiders with whom each size of a boycott is tried.
const MAX_BOYCOTTERS: u32 = 8;

/// Returns how much there is to explain in a plan: its moves, its dates, and each theft that is
/// not simply one of everything.
pub(crate) fn oddness(plan: &Plan) -> usize {
    let is_odd = |step: &&Move| match step {
        Move::SelfDeal(theft) => theft.diverted.num < theft.diverted.den,
        Move::Split(_) | Move::Flood(_) | Move::Ambush(_) => true,
        _ => false,
    };
    plan.plan.len() + Scaler::n_delays(plan) + plan.plan.iter().filter(is_odd).count()
}

impl Space {
    /// Returns the forms of a plan that are less odd, with the same people.
    pub(crate) fn plainer(&self, plan: &Plan) -> Vec<Plan> {
        let with = |moves: Vec<Move>| Plan { plan: moves, ..plan.clone() };
        let keeping = |keeps: &dyn Fn(&Move) -> bool| {
            plan.plan.iter().filter(|step| keeps(step)).cloned().collect::<Vec<_>>()
        };
        let is_core = |step: &Move| step.role() == Role::Ring || step.key() == "quit";
        let bare = keeping(&|step| is_core(step) || self.is_goal_move(step));
        let mut at_once = plan.plan.clone();
        for dial in at_once.iter_mut().flat_map(|step| step.dials()) {
            if let SearchParameter::Moment(moment) = dial {
                *moment = Length(0);
            }
        }
        let all = Ratio::percent(100);
        let every = Length::days(1);
        let theft =
            SelfDeal { share_of_pool: Some(all), sum: None, diverted: all, every, from: Length(0) };
        let outright = [keeping(&is_core), keeping(&|step| step.role() != Role::Theft)]
            .map(|moves| [moves, vec![Move::SelfDeal(theft.clone())]].concat());
        let outright = outright.into_iter().filter(|_| self.goal.is_theft());

        let mut plans: Vec<_> = [bare, at_once].into_iter().chain(outright).map(with).collect();
        plans.extend(self.simpler(plan));
        plans.retain(|other| oddness(other) < oddness(plan));
        plans
    }

    /// Returns each purchase of votes with a theft of everything: at once with votes that are sold the next
    /// day, or in parts with votes that are kept. Small parts draw fewer voters, so fewer votes are enough.
    pub(super) fn thefts_with_bought_votes(
        &self,
        surface: &AttackSurface,
        at_once: &Move,
    ) -> Vec<Plan> {
        let in_parts = surface.sketches.iter().find(|step| matches!(step, Move::Split(_)));
        let plan = |purchase: &Move| {
            let theft = match purchase {
                Move::BuyWeight(it) if it.sells_after == Some(Length::days(1)) => at_once,
                Move::BuyWeight(it) if it.sells_after.is_none() => in_parts?,
                _ => return None,
            };
            Some(self.build_plan(
                surface,
                1,
                [&[purchase.clone(), theft.clone()][..], &surface.habits].concat(),
            ))
        };
        surface.sketches.iter().filter_map(plan).collect()
    }

    /// Returns each choice of so many members who oppose everything.
    pub(crate) fn obstructions_by(&self, n_members: u32) -> Vec<Plan> {
        let mut plans = self.obstructions(|_| n_members);
        plans.retain(|plan| plan.insiders.seats == n_members);
        plans
    }

    /// Returns each small number of members who stay away. Which is enough depends on a quorum, and
    /// one fewer does nothing, so no climb leads there.
    pub(super) fn boycotts(&self) -> Vec<Plan> {
        let boycotts = |step: &Move| matches!(step, Move::Obstruct(it) if it.boycotts);
        let mut plans = self.obstructions(|members| members.min(MAX_BOYCOTTERS));
        plans.retain(|plan| plan.plan.iter().any(boycotts));
        plans
    }

    /// Obstruction is the same under any kind of decision, so each choice of insiders has it once.
    fn obstructions(&self, most: impl Fn(u32) -> u32) -> Vec<Plan> {
        let people = distinct(self.surfaces.iter().map(|it| (&it.group, &it.office, it.pick)));
        let mut plans = Vec::new();
        for who in people {
            let surface = self.surfaces.iter().find(|it| (&it.group, &it.office, it.pick) == who);
            let surface = surface.expect("the people are those of a surface");
            for step in surface.sketches.iter().filter(|step| step.key() == "obstruct") {
                let sizes = 1..=most(surface.members).min(surface.members);
                plans
                    .extend(sizes.map(|seats| self.build_plan(surface, seats, vec![step.clone()])));
            }
        }
        plans
    }
}
