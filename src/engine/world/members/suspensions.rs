//! The states of a member's suspension in a disciplinary case, and the cap on suspensions per
//! period.

use crate::world::{Members, Run};
use folkmoot_base::units::{ProposalId, Tick, Ticks};
use folkmoot_base::written::Rate;

/// The state of the accused member's suspension in a disciplinary case.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::world) enum Suspension {
    /// No suspension is pending or in force.
    None,
    /// The given motion to suspend is open.
    Proposed(ProposalId),
    /// The suspension is decided, and begins as soon as the cap on suspensions per period
    /// (`at_most`) allows.
    Due,
    /// The suspension ends at the start of the given tick, or sooner if the open motion to
    /// reinstate passes.
    Until(Tick, Option<ProposalId>),
}

impl Suspension {
    pub(crate) fn is_in_force(self) -> bool {
        matches!(self, Suspension::Until(..))
    }

    /// Returns the open motion to suspend or to reinstate, if any.
    pub(crate) fn motion(self) -> Option<ProposalId> {
        match self {
            Suspension::Proposed(motion) => Some(motion),
            Suspension::Until(_, appeal) => appeal,
            Suspension::None | Suspension::Due => None,
        }
    }
}

impl Members {
    pub(crate) fn has_room_for_suspension(&self, run: &Run, most: Rate) -> bool {
        let period = most.within.ticks(run.in_force.clock).max(Ticks(1));
        let recent = self
            .cases
            .suspension_starts
            .iter()
            .rev()
            .take_while(|start| run.now.since(**start) < period);
        (recent.count() as f64) < most.count
    }
}
