//! Members: who they are, what they hold, and when they come, are charged or leave.

mod activity;
pub(super) mod cases;
mod complaints;
pub(super) mod exits;
mod headcounts;
pub(super) mod ideal_points;
mod identities;
pub(super) mod member_table;
mod removals;
mod reputation;
pub(super) mod roster;
pub(super) mod sampling;
pub(super) mod suspensions;
mod tokens;
mod training;

use crate::reuse::emptied;
use crate::world::{Ideals, MemberTable, Run};
use activity::Activity;
use cases::Cases;
use exits::Exits;
use folkmoot_base::math::simd::vectorised;
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::units::{BodyId, GroupId, PartyId, Point, share_of};
use headcounts::Headcounts;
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
    pub headcounts: Headcounts,
    revision: u64,
    /// By party; empty until anybody is trained.
    forgetting: Vec<Option<training::Forgetting>>,
}

impl Members {
    /// Draws the members of a run. Nobody has left, is inactive or is charged.
    pub(crate) fn restart(&mut self, run: &Run) {
        *self = emptied!(self as Members: table, roster, exits, activity, cases, removals, headcounts, forgetting; ideal_points);
        self.draw_members(run);
        self.init_activity(run);
        self.init_roster(run);
        if run.features.blocs {
            self.count_heads(run);
        }
    }

    /// Changes whenever somebody comes or goes, or anybody's context changes.
    pub(crate) fn revision(&self) -> u64 {
        self.revision
    }

    /// Returns the mean context of the members of a group; 0 if it has none.
    pub(crate) fn mean_context_of(&self, run: &Run, group: GroupId) -> f64 {
        let contexts = self.members_of(run, group).map(|party| self.table.context[party.idx()]);
        share_of(contexts.clone().sum(), contexts.count() as f64).unwrap_or(0.0)
    }

    /// Returns the facilitator and the liaison of a body, who are among those for whom `may_act` holds.
    #[inline]
    pub(crate) fn role_holders(
        &self,
        run: &Run,
        body: BodyId,
        may_act: impl Fn(PartyId) -> bool,
    ) -> [Option<PartyId>; 2] {
        let body = &run.in_force.bodies[body.idx()];
        let is_free = |party: &PartyId| {
            may_act(*party) && self.table.is_person(*party) && !self.cases.is_suspended(*party)
        };
        [body.facilitator, body.liaison].map(|group| self.members_of(run, group?).find(is_free))
    }

    /// The uniform number of a party for a purpose and a subject.
    pub(crate) fn uniform_draw(
        &self,
        run: &Run,
        party: PartyId,
        purpose: Purpose,
        subject: Key,
    ) -> f64 {
        let group = &run.in_force.groups[self.table.group[party.idx()].idx()];
        run.rng.uniform(purpose, subject, group.key, group.place_of(party).into())
    }

    /// Measures how far each member's ideal point is from the course.
    pub(crate) fn measure_distances(&mut self, from: Point) {
        let ideal_points = &self.ideal_points;
        let rows = &mut self.table.off_course;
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
