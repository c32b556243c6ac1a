//! Admission rules, applied before a route's first stage: who may propose, how many proposals at
//! once, and how soon again.
//!
//! # Source
//! Compound's Governor Bravo: one live proposal for each proposer, and a number of votes that the
//! proposer must hold until the proposal is carried out, or anybody may cancel it. Standing orders
//! commonly keep a motion that was lost from coming back for some months; since a request is easily
//! reworded, the pause here lies on whoever brought it.

use crate::units::{BodyId, Tick, Ticks, Weight};

/// The conditions for submitting a proposal of one kind. By default there are none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Admission {
    /// The bodies whose members may submit such a proposal; empty if everybody may.
    pub brought_by: Vec<BodyId>,
    /// Requests of one member that may be in the route at a time.
    pub open_at_most: Option<u32>,
    /// How long a member waits after a request of its own was stopped.
    pub again_after: Option<Ticks>,
    /// The tokens that must back a request when it is made, and when it is carried out; exactly
    /// that many are enough.
    pub holding: Option<Weight>,
    /// Whether a member whose theft has come out may ask no more.
    pub bars_thieves: bool,
}

/// One member's recent proposals of one kind, as far as admission depends on them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Applicant {
    /// The number of the member's proposals that are in the route now.
    pub n_open: u32,
    /// When a proposal of the member's was last stopped.
    pub last_stopped: Option<Tick>,
}

impl Admission {
    /// Returns whether members of a body may submit this kind of proposal.
    pub fn is_open_to(&self, body: BodyId) -> bool {
        self.brought_by.is_empty() || self.brought_by.contains(&body)
    }

    /// Returns whether a proposal can ever have to wait for admission.
    pub fn is_paced(&self) -> bool {
        self.open_at_most.is_some() || self.again_after.is_some()
    }

    /// Returns whether another of a member's requests may enter the route now. The pause is over at
    /// the start of the tick in which it has lasted `again_after`.
    pub fn has_room(&self, applicant: Applicant, now: Tick) -> bool {
        let pause = applicant.last_stopped.zip(self.again_after);
        self.open_at_most.is_none_or(|most| applicant.n_open < most)
            && pause.is_none_or(|(from, pause)| now >= from + pause)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn there_is_room_below_the_limit_and_after_the_pause() {
        let rule = Admission {
            open_at_most: Some(2),
            again_after: Some(Ticks(5)),
            ..Admission::default()
        };
        for (n_open, stopped, now, has_room) in
            [(1, None, 0, true), (2, None, 0, false), (0, Some(3), 7, false), (0, Some(3), 8, true)]
        {
            let applicant = Applicant { n_open, last_stopped: stopped.map(Tick) };
            assert_eq!(rule.has_room(applicant, Tick(now)), has_room, "{applicant:?} on day {now}");
            assert!(Admission::default().has_room(applicant, Tick(now)));
        }
    }
}
