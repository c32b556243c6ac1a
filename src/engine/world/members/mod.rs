//! Members: who they are, what they hold, and when they come, are charged or leave.

mod activity;
pub(super) mod cases;
mod complaints;
pub(super) mod exits;
pub(super) mod ideal_points;
pub(super) mod member_table;
mod removals;
mod reputation;
pub(super) mod roster;
pub(super) mod sampling;
pub(super) mod suspensions;
mod tokens;

use crate::reuse::emptied;
use crate::world::{Ideals, MemberTable, Run};
use activity::Activity;
use cases::Cases;
use exits::Exits;
use folkmoot_base::math::simd::vectorised;
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::units::{PartyId, Point};
use removals::Removals;
use roster::Roster;

/// Everybody who belongs to the organisation, has belonged to it, or may join.
#[derive(Default)]
pub(in crate::world) struct Members {
    pub table: MemberTable,
    pub ideal_points: Ideals,
    pub roster: Roster,
    pub exits: Exits,
    pub activity: Activity,
    pub cases: Cases,
    pub removals: Removals,
}

impl Members {
    /// Draws the members of a run. Nobody has left, is inactive or is charged.
    pub fn restart(&mut self, run: &Run) {
        *self = emptied!(self as Members: table, roster, exits, activity, cases, removals; ideal_points);
        self.draw_members(run);
        self.init_activity(run);
        self.init_roster(run);
    }

    /// The uniform number of a party for a purpose and a subject.
    pub fn uniform_draw(&self, run: &Run, party: PartyId, purpose: Purpose, subject: Key) -> f64 {
        let group = &run.in_force.groups[self.table.group[party.idx()].idx()];
        run.rng.uniform(purpose, subject, group.key, group.place_of(party).into())
    }

    /// Measures how far each member's ideal point is from the course.
    pub fn measure_distances(&mut self, from: Point) {
        let (ideal_points, rows) = (&self.ideal_points, &mut self.table.off_course);
        vectorised(
            #[inline(always)]
            || {
                ideal_points.visit_distances(0..rows.len(), from, rows.iter_mut(), |off, apart| {
                    *off = apart
                })
            },
        );
    }
}
