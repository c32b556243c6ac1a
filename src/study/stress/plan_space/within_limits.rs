//! Plans that stay within a limit: on spending, on payment in one part, or on what one member may
//! sign.

use super::several_routes::with_kinds_of;
use super::{AttackSurface, Plan, Space};
use crate::stress::plan_parameters::two_digits_down;
use folkmoot_base::units::{Money, Ratio};
use folkmoot_base::written::Length;
use folkmoot_model::attack::{Move, Role, below_limit::BelowLimit, self_deal::SelfDeal};
use std::collections::BTreeMap;

impl Space {
    /// Returns plans in which the people of `plan`, or their whole group, ask for all that each
    /// control on spending allows.
    pub(crate) fn at_ceilings(&self, plan: &Plan) -> Vec<Plan> {
        let Some(surface) =
            self.attack_surface_of(plan).filter(|surface| self.serves_goal(surface))
        else {
            return Vec::new();
        };
        let aids: Vec<Move> =
            plan.plan.iter().filter(|step| step.role() <= Role::Lever).cloned().collect();
        let mut plans = Vec::new();
        for sum in surface.ceilings.iter().filter(|_| self.goal.is_theft()) {
            for (kept, days) in [(100, 1), (100, 30), (40, 14)] {
                let moves =
                    [&aids, &[steady_theft(*sum, kept, days)][..], &surface.habits].concat();
                plans.extend([plan.insiders.seats, surface.members.min(12)].map(|seats| {
                    with_kinds_of(plan, self.build_plan(surface, seats, moves.clone()))
                }));
            }
        }
        plans
    }

    /// Returns the plan as each other small group would carry it out with all its members. A limit
    /// on one body does not bind the others.
    pub(crate) fn by_other_groups(&self, plan: &Plan) -> Vec<Plan> {
        let is_other = |surface: &&AttackSurface| {
            surface.kind == plan.kind && !surface.is_of(plan) && self.serves_goal(surface)
        };
        let small = self.surfaces.iter().filter(is_other).filter(|surface| surface.members <= 12);
        // Many small requests race against honest spending, so they are also tried at full pace.
        let at_full_pace = |step: &Move| match step {
            Move::BelowLimit(below) => {
                vec![Move::BelowLimit(BelowLimit { requests: u32::MAX, ..below.clone() }); 2]
            }
            _ => vec![step.clone()],
        };
        let paces = [plan.plan.clone(), plan.plan.iter().flat_map(at_full_pace).collect()];
        let by = |surface: &AttackSurface| {
            paces.clone().map(|moves| self.build_plan(surface, surface.members, moves))
        };
        small.flat_map(by).collect()
    }

    /// Returns the plan by its own insiders and by their whole group, each with up to five more
    /// people in the first move that has any. One more alone may only add to the cost, so a climb
    /// does not get there.
    pub(crate) fn reinforced(&self, plan: &Plan) -> Vec<Plan> {
        let Some(surface) = self.attack_surface_of(plan) else { return Vec::new() };
        let whole = self.build_plan(surface, surface.members.min(12), plan.plan.clone());
        let more = |plan: &Plan| {
            self.with_one_more(plan).into_iter().find(|it| it.insiders.seats == plan.insiders.seats)
        };
        let series = |first| std::iter::successors(Some(first), more).take(6);
        [plan.clone(), whole].into_iter().flat_map(series).collect()
    }

    /// Returns the plan with those moves of `model` that need no further people: at its own pace,
    /// and with daily requests below a limit.
    pub(crate) fn with_tactics_of(&self, plan: &Plan, model: &Plan) -> Vec<Plan> {
        let Some(surface) = self.attack_surface_of(plan) else { return Vec::new() };
        let is_new = |step: &&Move| plan.plan.iter().all(|own| own.key() != step.key());
        let tactics = model.plan.iter().filter(is_new);
        let tactics = tactics.filter(|step| matches!(step, Move::Ambush(_) | Move::Obstruct(_)));
        let moves: Vec<_> = plan.plan.iter().chain(tactics).cloned().collect();
        let daily = |step: &Move| match step {
            Move::BelowLimit(below) => {
                Move::BelowLimit(BelowLimit { every: Length::days(1), ..below.clone() })
            }
            _ => step.clone(),
        };
        let paces = [moves.iter().map(daily).collect(), moves];
        paces.map(|moves| self.build_plan(surface, plan.insiders.seats, moves)).into()
    }

    /// Returns starting plans for each member who can sign alone, and for each kind of decision
    /// that pays some sums unreviewed.
    pub(crate) fn by_sole_authority(&self) -> Vec<Vec<Plan>> {
        let mut fields: BTreeMap<_, Vec<Plan>> = BTreeMap::new();
        for surface in &self.surfaces {
            let Some(authority) = surface.sole_authority else { continue };
            let field = fields
                .entry((
                    &surface.kind,
                    authority.signs.then_some((&surface.group, &surface.office)),
                ))
                .or_default();
            field.extend(self.lone_thefts(surface, authority.cost));
        }
        fields.into_values().collect()
    }

    fn lone_thefts(&self, surface: &AttackSurface, most: Money) -> Vec<Plan> {
        let below = surface
            .sketches
            .iter()
            .filter(|step| matches!(step, Move::BelowLimit(below) if below.limit == most))
            .cloned();
        let steady = [1, 30].map(|days| steady_theft(Money(two_digits_down(most.0)), 100, days));
        below
            .chain(steady)
            .map(|theft| self.build_plan(surface, 1, [&[theft][..], &surface.habits].concat()))
            .collect()
    }
}

fn steady_theft(sum: Money, percent_kept: u64, days: u64) -> Move {
    let diverted = Ratio::percent(percent_kept);
    let every = Length::days(days);
    Move::SelfDeal(SelfDeal {
        share_of_pool: None,
        sum: Some(sum),
        diverted,
        every,
        from: Length(0),
    })
}
