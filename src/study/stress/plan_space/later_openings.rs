//! Starting plans that need a change or an open group.

use super::{Plan, Space, key_insider_counts};
use crate::stress::evolution::Family;
use folkmoot_model::attack::Move;

impl Space {
    /// Returns the starting plans that wait for a phase, those that amend the rules, and those that
    /// pack a body. Newcomers need no other insider in their own group, and one in any other.
    pub(crate) fn later_openings(&self) -> [Vec<Plan>; 3] {
        [Family::Phase, Family::Amendment, Family::Packing].map(|family| {
            let mut plans = Vec::new();
            for surface in &self.surfaces {
                for opening in
                    surface.later_openings.iter().filter(|opening| opening.family == family)
                {
                    let mut sizes = match &opening.moves[0] {
                        Move::Join(join) => vec![u32::from(join.group != surface.group)],
                        _ => key_insider_counts(surface.members),
                    };
                    sizes.retain(|seats| {
                        *seats <= surface.members && (*seats > 0 || family == Family::Packing)
                    });
                    let moves = [&opening.moves[..], &surface.habits].concat();
                    plans.extend(
                        sizes
                            .into_iter()
                            .map(|seats| self.build_plan(surface, seats, moves.clone())),
                    );
                }
            }
            plans
        })
    }
}
