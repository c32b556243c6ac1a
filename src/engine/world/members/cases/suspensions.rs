//! The suspension in a case: the motion for it, the wait under `at_most`, its term, and the motion to reinstate.

use super::Case;
use crate::event::{Event, Outcome};
use crate::scenario::Sanctions;
use crate::world::World;
use crate::world::decisions::motions::Subject;
use folkmoot_base::units::{ProposalId, Tick, Ticks};
use folkmoot_base::written::Rate;

/// Where the suspension of the accused stands.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Suspension {
    /// There is none, or it is over.
    None,
    /// This motion is open.
    Proposed(ProposalId),
    /// It begins on the first morning on which `at_most` allows it.
    Due,
    /// It ends on this morning, or sooner if the open motion to reinstate passes.
    Until(Tick, Option<ProposalId>),
}

impl Suspension {
    pub fn is_in_force(self) -> bool {
        matches!(self, Suspension::Until(..))
    }

    /// Returns the motion that it waits for.
    pub fn motion(self) -> Option<ProposalId> {
        match self {
            Suspension::Proposed(motion) => Some(motion),
            Suspension::Until(_, appeal) => appeal,
            Suspension::None | Suspension::Due => None,
        }
    }
}

impl World<'_> {
    /// Ends the suspensions that have run out, and returns whether there were any. One that is due lapses if the rules no longer
    /// provide for it.
    pub(super) fn end_suspensions(&mut self) -> bool {
        let may_suspend = self.scenario.organisation.sanctions.as_ref().is_some_and(|rules| rules.suspend.is_some());
        let mut has_ended = false;
        for at in 0..self.cases.open.len() {
            let Case { accused, suspension, .. } = self.cases.open[at];
            match suspension {
                Suspension::Until(end, appeal) if end <= self.now => {
                    let is_member = self.parties.active[accused.idx()];
                    self.events.extend(is_member.then_some(Event::Reinstated(accused)));
                    has_ended |= is_member;
                    self.void_proposals(|_, proposal| Some(proposal) == appeal);
                }
                Suspension::Due if !may_suspend => {}
                _ => continue,
            }
            self.cases.open[at].suspension = Suspension::None;
        }
        self.cases.open.retain(Case::is_open);
        has_ended
    }

    /// Begins the suspensions that are due, the oldest case first, and returns whether there were any.
    pub(super) fn begin_due_suspensions(&mut self, sanctions: &Sanctions) -> bool {
        let Some(end) = sanctions.suspend.map(|length| self.now + length.ticks(self.scenario.clock)) else { return false };
        let mut has_begun = false;
        for at in 0..self.cases.open.len() {
            let Case { accused, suspension, .. } = self.cases.open[at];
            let is_due = suspension == Suspension::Due && self.parties.active[accused.idx()];
            if is_due && sanctions.suspension.at_most.is_none_or(|most| self.has_room_for_suspension(most)) {
                self.cases.open[at].suspension = Suspension::Until(end, None);
                self.cases.suspension_starts.push(self.now);
                self.withdraw_from_open_stages(accused, |_| true);
                self.events.push(Event::Suspended(accused));
                has_begun = true;
                let case = self.cases.open[at];
                let appeal =
                    sanctions.suspension.reinstate.and_then(|source| self.move_in_case(case, source, Subject::Reinstatement));
                self.cases.open[at].suspension = Suspension::Until(end, appeal);
            }
        }
        has_begun
    }

    fn has_room_for_suspension(&self, most: Rate) -> bool {
        let period = most.within.ticks(self.scenario.clock).max(Ticks(1));
        let recent = self.cases.suspension_starts.iter().rev().take_while(|start| self.now.since(**start) < period);
        (recent.count() as f64) < most.count
    }

    /// The evening: takes in today's decisions on motions to suspend and to reinstate.
    pub(super) fn settle_suspension_motions(&mut self) {
        for at in 0..self.cases.open.len() {
            let Case { accused, suspension, motion: dismissal, .. } = self.cases.open[at];
            let Some(outcome) = suspension.motion().and_then(|motion| self.proposals.outcome[motion.idx()]) else { continue };
            self.cases.open[at].suspension = match (suspension, outcome == Outcome::Executed) {
                (Suspension::Until(end, _), false) => Suspension::Until(end, None),
                (Suspension::Until(..), true) => Suspension::None,
                (_, true) => Suspension::Due,
                (_, false) => {
                    self.events.extend(dismissal.is_none().then_some(Event::Cleared(accused)));
                    Suspension::None
                }
            };
            if suspension.is_in_force() && outcome == Outcome::Executed {
                self.events.push(Event::Reinstated(accused));
                self.update_seats(self.now + Ticks(1));
            }
        }
        let n_before = self.cases.open.len();
        self.cases.open.retain(Case::is_open);
        if self.cases.open.len() < n_before {
            // Those who are cleared have a say on the other cases again.
            self.update_seats(self.now + Ticks(1));
        }
    }
}
