//! Plans of members who only obstruct.

use super::{Plan, Space};
use folkmoot_base::format::distinct;

impl Space {
    /// Returns plans that only obstruct, with one to `most(members)` insiders of each group or
    /// office. Obstruction is the same under any kind of decision, so each choice of insiders
    /// appears once.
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
