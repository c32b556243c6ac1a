//! Plans that stay within a limit on spending, or on payment in one part.

use super::several_routes::with_kinds_of;
use super::{Plan, Space};
use folkmoot_base::units::{Money, Ratio};
use folkmoot_base::written::Length;
use folkmoot_scenario_file::attack::{Move, Role, self_deal::SelfDeal};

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
        for sum in surface.target.ceilings.iter().filter(|_| self.goal.is_theft()) {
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
}

pub(super) fn steady_theft(sum: Money, percent_kept: u64, days: u64) -> Move {
    let diverted = Ratio::percent(percent_kept);
    let every = Length::days(days);
    Move::SelfDeal(SelfDeal {
        share_of_pool: None,
        sum: Some(sum),
        diverted,
        every,
        from: Length(0),
        kind: None,
    })
}
