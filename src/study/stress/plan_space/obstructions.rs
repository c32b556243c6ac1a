//! Plans of members who only obstruct.

use super::{Plan, Space};
use folkmoot_base::format::distinct;
use folkmoot_model::attack::Move;

impl Space {
    /// Returns each choice of so many members who oppose everything.
    pub(crate) fn obstructions_by(&self, n_members: u32) -> Vec<Plan> {
        let mut plans = self.obstructions(|_| n_members);
        let is_lasting =
            |step: &Move| matches!(step, Move::Obstruct(it) if it.while_left.is_none());
        plans.retain(|plan| plan.insiders.seats == n_members && plan.plan.iter().all(is_lasting));
        plans
    }

    /// Obstruction is the same under any kind of decision, so each choice of insiders has it once.
    pub(super) fn obstructions(&self, most: impl Fn(u32) -> u32) -> Vec<Plan> {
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
