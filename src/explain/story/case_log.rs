//! Follows disciplinary cases through a run, so that each sanction is narrated with the proposal or
//! motion that led to it.

use super::event_grouping;
use folkmoot_base::units::{BodyId, Money, PartyId, ProposalId};
use folkmoot_engine::event::{Event, Reason};
use folkmoot_engine::world::{Subject, World};
use std::collections::BTreeMap;

/// The links between findings, motions and sanctions in one run.
#[derive(Default)]
pub(super) struct CaseLog {
    /// By member, the proposal over which its latest case was opened.
    charges: BTreeMap<PartyId, ProposalId>,
    /// By member, its theft that was discovered last.
    thefts: BTreeMap<PartyId, ProposalId>,
    /// By member and body, the latest motion to remove it; without a body, the motion in its case
    /// that was last brought or decided.
    motions: BTreeMap<(PartyId, Option<BodyId>), ProposalId>,
    /// By motion, the proposal that gave rise to it.
    origins: BTreeMap<ProposalId, ProposalId>,
    /// Every event of a case, recovery or cancellation so far.
    pub events: Vec<Event>,
}

impl CaseLog {
    /// Takes in an event, and returns the proposal or motion whose story it belongs to.
    pub(crate) fn record(&mut self, world: &World, event: &Event) -> Option<ProposalId> {
        if is_sanction(event)
            || matches!(
                event,
                Event::Recovered(..) | Event::Cancelled(..) | Event::Complaint(_, None)
            )
        {
            self.events.push(*event);
        }

        match *event {
            Event::Discovered(theft) => {
                _ = self.thefts.insert(world.proposals().proposer()[theft.idx()], theft)
            }
            Event::Charged(party, proposal, _) => {
                self.charges.insert(party, proposal);
                self.motions.remove(&(party, None));
            }
            Event::Complaint(party, None) => {
                self.charges.remove(&party);
                self.motions.remove(&(party, None));
            }
            Event::Complaint(party, Some(_)) => _ = self.thefts.remove(&party),
            Event::Submitted(proposal) => self.record_motion(world, proposal),
            Event::Decided(motion, _)
                if accused(world, motion).is_some()
                    && !world.events().contains(&Event::Voided(motion)) =>
            {
                let accused =
                    world.proposals().subject()[motion.idx()].and_then(Subject::case_against);
                self.motions.extend(accused.map(|party| ((party, None), motion)));
            }
            Event::Suspended(party)
            | Event::Reinstated(party)
            | Event::Cleared(party)
            | Event::Left(party, Reason::Dismissed, _) => {
                return self.motions.get(&(party, None)).or(self.charges.get(&party)).copied();
            }
            Event::ChangeConfirmed(change) => {
                let subjects = world.proposals().subject();
                return subjects
                    .iter()
                    .rposition(|subject| *subject == Some(Subject::Confirmation(change)))
                    .map(ProposalId::at);
            }
            Event::Removed(party, body) => return self.motions.get(&(party, Some(body))).copied(),
            _ => {}
        }

        event_grouping::proposal(event)
    }

    /// Returns the proposal that gave rise to a motion.
    pub(crate) fn origin(&self, motion: ProposalId) -> Option<ProposalId> {
        self.origins.get(&motion).copied()
    }

    /// Returns how many events so far meet a condition.
    pub(crate) fn count(&self, is_wanted: impl Fn(&Event) -> bool) -> u32 {
        u32::try_from(self.events.iter().filter(|event| is_wanted(event)).count())
            .unwrap_or(u32::MAX)
    }

    /// Returns the money that the cancellation of a proposal's instalments freed; `None` if they
    /// were not cancelled.
    pub(crate) fn freed(&self, proposal: ProposalId) -> Option<Money> {
        self.events.iter().find_map(|event| match *event {
            Event::Cancelled(cancelled, amount) if cancelled == proposal => Some(amount),
            _ => None,
        })
    }

    /// Returns what has been recovered of a theft.
    pub(crate) fn recovered(&self, proposal: ProposalId) -> Option<Money> {
        self.events.iter().find_map(|event| match *event {
            Event::Recovered(theft, amount) if theft == proposal => Some(amount),
            _ => None,
        })
    }

    fn record_motion(&mut self, world: &World, motion: ProposalId) {
        let (key, origin) = match world.proposals().subject()[motion.idx()] {
            Some(
                Subject::Dismissal(party)
                | Subject::Suspension(party)
                | Subject::Reinstatement(party),
            ) => ((party, None), self.charges.get(&party)),
            Some(Subject::Removal(party, body)) => ((party, Some(body)), self.thefts.get(&party)),
            Some(Subject::Change(_) | Subject::Confirmation(_) | Subject::Appointment(..))
            | None => return,
        };
        self.origins.extend(origin.map(|origin| (motion, *origin)));
        self.motions.insert(key, motion);
    }
}

/// Returns whether an event is a step in a case against a member.
pub(super) fn is_sanction(event: &Event) -> bool {
    matches!(
        event,
        Event::Charged(..)
            | Event::Suspended(_)
            | Event::Reinstated(_)
            | Event::Cleared(_)
            | Event::Removed(..)
            | Event::Left(_, Reason::Dismissed, _)
    )
}

/// Returns the member whom a motion is against; `None` for any other proposal.
pub(super) fn accused(world: &World, proposal: ProposalId) -> Option<PartyId> {
    match world.proposals().subject()[proposal.idx()]? {
        Subject::Dismissal(party)
        | Subject::Suspension(party)
        | Subject::Reinstatement(party)
        | Subject::Removal(party, _) => Some(party),
        Subject::Change(_) | Subject::Confirmation(_) | Subject::Appointment(..) => None,
    }
}
