//! What a member weighs before leaving or withholding a tranche.
//!
//! # Why
//! The organisation's position and a member's satisfaction wander, and sooner or later cross any
//! threshold. If that made members leave, an assumed threshold and the length of the run would
//! decide whether the money lasts. So a member of a group that leaves only over thefts compares the
//! day of joining with what thefts have done since. Protests, recalls and surveys cost the
//! organisation no money, and read the whole satisfaction.

use super::satisfaction::Satisfaction;
use crate::behaviour::satisfaction::starting;
use crate::scenario::LeavesOver;
use crate::world::{Attitudes, Finance, Members, Run};
use folkmoot_base::units::{Money, PartyId};

impl Attitudes {
    /// Returns the terms by which a party decides whether to leave, given that the leavers before
    /// it claim `ahead`; `None` if it has nothing to leave over.
    #[inline]
    pub(crate) fn reasons_to_leave(
        &self,
        run: &Run,
        members: &Members,
        finance: &Finance,
        party: PartyId,
        ahead: Money,
    ) -> Option<Satisfaction> {
        let all = self.satisfaction_in_queue(run, members, finance, party, ahead);
        let group = &run.in_force.groups[members.table.group()[party.idx()].idx()];
        if group.leaves_over == LeavesOver::Anything {
            return Some(all);
        }

        let grievance = members.table.grievance().get(party.idx())?;
        if grievance.theft_loss + all.impunity <= 0.0 {
            return None;
        }

        // Members who joined with little trust would otherwise leave over a theft of any size.
        Some(Satisfaction {
            satisfaction: starting(grievance.satisfaction_on_joining),
            theft_loss: grievance.theft_loss,
            distance: 0.0,
            ..all
        })
    }

    /// Returns whether a party has something to leave over, and its value of staying is below
    /// `level`. The claims ahead of it are added up only if the answer depends on them.
    pub(crate) fn is_below(
        &self,
        run: &Run,
        members: &Members,
        finance: &Finance,
        party: PartyId,
        level: f64,
    ) -> bool {
        let Some(first) = self.reasons_to_leave(run, members, finance, party, Money(0)) else {
            return false;
        };
        let last = Satisfaction { waiting: run.in_force.organisation.feelings.waiting.0, ..first };
        if (first.level() < level) == (last.level() < level) {
            return first.level() < level;
        }

        let waiting = self.satisfaction_terms(run, members, finance, party).waiting;
        Satisfaction { waiting, ..first }.level() < level
    }
}
