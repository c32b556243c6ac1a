//! Draws the neighbours of a plan by lot.

use super::several_routes::with_kinds_of;
use super::{Space, key_insider_counts};
use crate::stress::Plan;
use crate::stress::plan_parameters::Scaler;
use folkmoot_base::math;
use folkmoot_base::random::Stream;
use folkmoot_scenario_file::attack::Move;
use std::collections::BTreeSet;

impl Space {
    /// Returns a random neighbour of a plan, which differs in one parameter, all parameters, a
    /// move, or its people. One time in three, a further step follows.
    pub(crate) fn neighbour(&self, plan: &Plan, random: &mut Stream) -> Plan {
        let n_parameters = Scaler::n_parameters(plan);
        let spread = [0.1, 0.4, 1.2][random.below(3)];
        let factors: Vec<f64> =
            (0..n_parameters).map(|_| math::exp(spread * random.normal())).collect();
        let parameter = random.below(n_parameters.max(1));

        let next = match random.below(13) {
            0..4 => {
                Some(self.scaler.scaled(plan, |at| if at == parameter { factors[at] } else { 1.0 }))
            }
            4..6 => Some(self.scaler.scaled(plan, |at| factors[at])),
            6 => pick_random(self.simpler(plan), random),
            7..9 => self.with_varied_head_count(plan, random),
            9 => pick_random(self.siege_variants(plan), random),
            _ => self.with_random_move(plan, random),
        };

        let mut next = with_kinds_of(plan, next.unwrap_or_else(|| plan.clone()));
        next.plan.iter_mut().for_each(|step| self.clamp_to_body_size(step));
        if random.below(3) == 0 { self.neighbour(&next, random) } else { next }
    }

    fn with_varied_head_count(&self, plan: &Plan, random: &mut Stream) -> Option<Plan> {
        let stays = random.below(2) == 0;
        let seats = plan.insiders.seats;
        let surface = pick_random(
            self.surfaces
                .iter()
                .filter(|surface| self.serves_goal(surface) && surface.is_of(plan) == stays),
            random,
        )?;
        let near = if stays { [seats + 1, 2 * seats] } else { [seats; 2] };

        let is_of_use = |step: &&Move| {
            let Move::Recruit(own) = step else { return true };
            let mut recruits = surface.recruits.iter().chain(&surface.later_sketches);
            recruits.any(|other| matches!(other, Move::Recruit(other) if other.body == own.body))
        };
        let moves = plan.plan.iter().filter(is_of_use).cloned().collect();
        Some(self.build_plan(
            surface,
            pick_random(key_insider_counts(surface.members).into_iter().chain(near), random)?,
            moves,
        ))
    }

    /// Returns the plan with a random move added or swapped in. The role is drawn first, then the
    /// type of move, then a sketch: a move with many sketches is no likelier to help than one with
    /// few.
    fn with_random_move(&self, plan: &Plan, random: &mut Stream) -> Option<Plan> {
        let surface = self.attack_surface_of(plan)?;
        let sketches = || surface.all_sketches();
        let role =
            pick_random(sketches().map(|step| step.role()).collect::<BTreeSet<_>>(), random)?;
        let key = pick_random(
            sketches().filter(|step| step.role() == role).map(Move::key).collect::<BTreeSet<_>>(),
            random,
        )?;
        pick_random(
            self.having(
                surface,
                plan,
                pick_random(sketches().filter(|step| step.key() == key), random)?,
            ),
            random,
        )
    }
}

/// Returns one of the items at random; `None` if there are none.
fn pick_random<T>(all: impl IntoIterator<Item = T>, random: &mut Stream) -> Option<T> {
    let mut all: Vec<T> = all.into_iter().collect();
    (!all.is_empty()).then(|| all.swap_remove(random.below(all.len())))
}
