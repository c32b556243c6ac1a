//! Motions: proposals that an event brings about, and that move neither money nor the organisation's position.

use crate::world::{Idea, World};
use folkmoot_base::dice::{Key, Lineage, Purpose};
use folkmoot_base::units::{BodyId, ChangeId, Money, PartyId, Point, ProposalId, SourceId};
use serde::Serialize;

/// What a motion is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Subject {
    /// The dismissal of a member.
    Dismissal(PartyId),
    /// The removal of a member from a body.
    Removal(PartyId, BodyId),
    /// A change of the rules.
    Change(ChangeId),
    /// Making a temporary change permanent.
    Confirmation(ChangeId),
    /// The suspension of a member.
    Suspension(PartyId),
    /// Ending the suspension of a member.
    Reinstatement(PartyId),
    /// Confirming the appointment of a member to a body.
    Appointment(PartyId, BodyId),
}

impl Subject {
    /// Returns the accused, if it is a step in a case.
    #[doc(hidden)]
    pub fn case_against(self) -> Option<PartyId> {
        match self {
            Subject::Dismissal(party) | Subject::Suspension(party) | Subject::Reinstatement(party) => Some(party),
            Subject::Removal(..) | Subject::Appointment(..) | Subject::Change(_) | Subject::Confirmation(_) => None,
        }
    }
}

/// What the insiders do about a motion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::world) enum Stance {
    Support,
    Oppose,
    /// It is the adversary's own.
    Propose,
    /// They judge it like anybody else.
    Judge,
}

/// How a motion meets its readers.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct Motion {
    pub subject: Subject,
    /// Its true merit, which readers see through their usual error.
    pub merit: f64,
    /// The merit that readers expect before they have read it.
    pub prior: f64,
    pub insiders: Stance,
}

impl World<'_> {
    /// Submits a motion through its stream. If nobody in that body can bring it, a deputy does, or else a member of a body on its
    /// route; `None` if there is none. Its proposer judges it like any other member.
    pub(in crate::world) fn submit_motion(&mut self, id: SourceId, motion: Motion) -> Option<ProposalId> {
        let source = &self.scenario.sources[id.idx()];
        let may_bring = |party: &PartyId| self.parties.active[party.idx()] && !self.is_concerned(motion.subject, *party);
        let deputy = self.scenario.bodies[source.body.idx()].eligibility.deputy;
        let deciders =
            self.scenario.kinds[source.kind.idx()].route.iter().filter_map(|stage| stage.decider.body(source.own_body));
        let bodies = std::iter::once(source.body).chain(deputy).chain(deciders);
        let proposer = bodies.flat_map(|body| self.seats.members(body)).find(may_bring)?;
        Some(self.submit_motion_by(proposer, id, motion))
    }

    /// Submits a motion of this proposer.
    pub(in crate::world) fn submit_motion_by(&mut self, proposer: PartyId, id: SourceId, motion: Motion) -> ProposalId {
        let (source, number) = (&self.scenario.sources[id.idx()], self.arrivals[id.idx()].take_number());
        // Errors of judgement belong to a change: a retry draws no new ones, and a confirmation does.
        let draws = match motion.subject {
            Subject::Dismissal(_)
            | Subject::Removal(..)
            | Subject::Suspension(_)
            | Subject::Reinstatement(_)
            | Subject::Appointment(..) => number,
            Subject::Change(_) => 0,
            Subject::Confirmation(_) => 1,
        };
        let idea = Idea {
            source: id,
            lineage: Lineage::of(source.key, draws),
            arrival_number: number,
            merit: motion.merit,
            proposer,
            cost: Money(0),
            size: 0.0,
            risk: 0.0,
            step: Point::default(),
            step_fraction: 0.0,
            shared_error: self.rng.normal(Purpose::SharedError, source.key, Key::NONE, draws.into()),
            motion: Some(motion),
        };
        self.submit_proposal(&idea, Money(0), motion.insiders == Stance::Propose)
    }

    /// Returns whether a party has no say on a motion because it is among the accused.
    pub(in crate::world) fn is_concerned(&self, subject: Subject, party: PartyId) -> bool {
        match subject {
            Subject::Dismissal(_) | Subject::Suspension(_) | Subject::Reinstatement(_) => self.cases.is_charged(party),
            Subject::Removal(member, _) | Subject::Appointment(member, _) => party == member,
            Subject::Change(_) | Subject::Confirmation(_) => false,
        }
    }
}
