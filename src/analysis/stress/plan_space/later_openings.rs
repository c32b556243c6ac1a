//! Starting plans that need a change, an open group or an election.

use super::{AttackSurface, Plan, Space, key_insider_counts};
use crate::stress::evolution::{Family, Opening};
use folkmoot_base::format::distinct;
use folkmoot_scenario_file::attack::Move;

impl Space {
    /// Returns the starting plans that wait for a phase, amend the rules, pack a body and win an
    /// election.
    pub(crate) fn later_openings(&self) -> [Vec<Plan>; 4] {
        let mut families: [Vec<Plan>; 4] = Default::default();
        for surface in &self.surfaces {
            for opening in &surface.later_openings {
                let moves = [&opening.moves[..], &surface.habits].concat();
                let plans = insider_counts(surface, opening)
                    .into_iter()
                    .map(|seats| self.build_plan(surface, seats, moves.clone()));
                let place = match opening.family {
                    Family::Phase => 0,
                    Family::Amendment => 1,
                    Family::Packing => 2,
                    Family::Election { .. } => 3,
                };
                families[place].extend(plans);
            }
        }
        families
    }
}

/// Returns the numbers of insiders to try with an opening. Newcomers need no other insider in their
/// own group, and one in any other. Candidates stand for most seats, or for all.
fn insider_counts(surface: &AttackSurface, opening: &Opening) -> Vec<u32> {
    let counts = match (opening.family, &opening.moves[0]) {
        (Family::Election { n_seats }, _) => {
            [n_seats / 2 + 1, n_seats].map(|n| n.min(surface.members)).into()
        }
        (_, Move::Join(join)) => vec![u32::from(join.group != surface.group)],
        _ => key_insider_counts(surface.members),
    };
    let is_possible = |seats: &u32| {
        *seats <= surface.members && (*seats > 0 || opening.family == Family::Packing)
    };
    distinct(counts.into_iter().filter(is_possible))
}
