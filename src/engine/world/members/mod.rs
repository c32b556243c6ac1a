//! Members: who they are, what they hold, and when they come, are charged or leave.
//!
//! Start with `member_table`, which has one row for each *party* and one column for each trait or
//! holding. `sampling` fills it at the start of a run, together with `ideal_points`. The other
//! files keep the state that changes. Effects on seats, money and open proposals are in
//! `world::procedures`.
//!
//! - Coming and going: `roster` schedules newcomers, turnover and replacements. `exits` keeps
//!   notices, forks and the refunds of leavers. `headcounts` caches the sizes of groups.
//! - Discipline: `cases` follows a finding to dismissal or clearance, with `suspensions` and
//!   `complaints`. `removals` bars a member from one body.
//! - Eligibility: `activity` tracks who is inactive in a body, and `identities` handles false names
//!   and checks of identity.
//! - Holdings and skill: `tokens`, `reputation` and `training`.
//!
//! Rows are drawn in advance for everybody who may ever join, and a group's rows are consecutive. A
//! newcomer takes the group's next unused row, and a leaver's row is never reused. So a member who
//! changes group moves to another row.
//!
//! The column `active` says that a party has arrived and not left. That differs from being
//! *inactive* in a body, which only costs the seat there. The column `bought` marks the adversary's
//! insiders. Caches compare `Members::revision` to learn that members have changed.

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
    /// How each party's gain from training fades; empty until anybody is trained.
    forgetting: Vec<Option<training::Forgetting>>,
}

impl Members {
    /// Draws the members for a new run, and clears all exits, inactivity, cases, removals and
    /// training.
    pub(crate) fn restart(&mut self, run: &Run) {
        *self = emptied!(self as Members: table, roster, exits, activity, cases, removals, headcounts, forgetting; ideal_points);
        self.draw_members(run);
        self.init_activity(run);
        self.init_roster(run);
        if run.features.blocs {
            self.count_heads(run);
        }
    }

    /// Returns a counter that rises whenever a member comes or goes, or a member's context changes.
    pub(crate) fn revision(&self) -> u64 {
        self.revision
    }

    /// Returns the mean understanding of proposals (`context`, 0 to 1) of a group's members; 0 if
    /// it has none.
    pub(crate) fn mean_context_of(&self, run: &Run, group: GroupId) -> f64 {
        let contexts = self.members_of(run, group).map(|party| self.table.context[party.idx()]);
        share_of(contexts.clone().sum(), contexts.count() as f64).unwrap_or(0.0)
    }

    /// Returns the facilitator and the liaison of a body. Each is the first member of the role's
    /// group for whom `may_act` holds, and who is neither suspended nor a false name.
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

    /// Returns a party's uniform random number for a purpose and a subject.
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

    /// Stores each member's squared distance from the position `from` in the column `off_course`.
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
