//! Motions: proposals that an event brings about, and that move neither money nor the organisation's position.

use crate::world::{Idea, World};
use folkmoot_base::dice::{Key, Lineage, Purpose};
use folkmoot_base::units::{BodyId, Money, PartyId, Point, ProposalId, SourceId};
use serde::Serialize;

/// What a motion is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Subject {
    /// The dismissal of a member.
    Dismissal(PartyId),
    /// The removal of a member from a body.
    Removal(PartyId, BodyId),
}

/// How a motion meets its readers.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct Motion {
    pub subject: Subject,
    /// Its true merit, which readers see through their usual error.
    pub merit: f64,
    /// The merit that readers expect before they have read it.
    pub prior: f64,
    /// Whether the insiders support it; if not, they oppose it.
    pub has_insiders_support: bool,
}

impl World<'_> {
    /// Submits a motion through its stream; `None` if nobody is left to bring it. Its proposer judges it like any other member.
    pub(in crate::world) fn submit_motion(&mut self, id: SourceId, motion: Motion) -> Option<ProposalId> {
        let source = &self.scenario.sources[id.idx()];
        let may_bring = |party: &PartyId| self.parties.active[party.idx()] && !self.is_concerned(motion.subject, *party);
        let proposer = self.seats.members(source.body).find(may_bring)?;
        let number = self.arrivals[id.idx()].take_number();
        let idea = Idea {
            source: id,
            lineage: Lineage::of(source.key, number),
            arrival_number: number,
            merit: motion.merit,
            proposer,
            cost: Money(0),
            size: 0.0,
            risk: 0.0,
            step: Point::default(),
            step_fraction: 0.0,
            shared_error: self.rng.normal(Purpose::SharedError, source.key, Key::NONE, number.into()),
            motion: Some(motion),
        };
        Some(self.submit_proposal(&idea, Money(0), false))
    }

    /// Returns whether a party has no say on a motion because it is among the accused.
    pub(in crate::world) fn is_concerned(&self, subject: Subject, party: PartyId) -> bool {
        match subject {
            Subject::Dismissal(_) => self.cases.is_charged(party),
            Subject::Removal(accused, _) => party == accused,
        }
    }
}
