//! Ideas and motions become proposals.

use crate::event::{Event, Outcome};
use crate::world::attention::scrutiny::{Scrutiny, scrutiny};
use crate::world::decisions::intake::Reception;
use crate::world::decisions::motions::{Motion, Stance};
use crate::world::evolution::forecast::Forecast;
use crate::world::finance::limits::exceeded_request_limit;
use crate::world::{Idea, World};
use folkmoot_base::units::{Money, PartyId, ProposalId, SourceId};

impl World<'_> {
    /// Admits waiting proposals to their routes, the oldest first, as far as there is room. Runs at
    /// the start of the tick.
    pub(crate) fn admit_waiting(&mut self) {
        self.decisions.admit_waiting(&self.run, &mut self.events, &self.members, &self.bodies)
    }

    /// Submits a motion through the stream `id`, and returns the new proposal. The proposer is the
    /// first active person not concerned by the motion in the stream's body, else among its
    /// deputies, else in a body on the route; `None` if there is nobody. The proposer judges the
    /// motion like any other member.
    pub(super) fn submit_motion(&mut self, id: SourceId, motion: Motion) -> Option<ProposalId> {
        let source = &self.run.in_force.sources[id.idx()];
        let may_bring = |party: &PartyId| {
            self.members.table.active()[party.idx()]
                && self.members.table.is_person(*party)
                && !self.members.is_concerned(motion.subject, *party)
        };
        let deputy = self.run.in_force.bodies[source.body.idx()].eligibility.deputy;
        let deciders = self.run.in_force.kinds[source.kind.idx()]
            .route
            .iter()
            .filter_map(|stage| stage.decider.body(source.own_body));
        let bodies = std::iter::once(source.body).chain(deputy).chain(deciders);
        let proposer = bodies.flat_map(|body| self.bodies.seats.members(body)).find(may_bring)?;
        Some(self.submit_motion_by(proposer, id, motion))
    }

    /// Submits a motion in the name of `proposer` through the stream `id`, and returns the new
    /// proposal.
    pub(super) fn submit_motion_by(
        &mut self,
        proposer: PartyId,
        id: SourceId,
        motion: Motion,
    ) -> ProposalId {
        let idea = self.decisions.idea_of_motion(&self.run, proposer, id, motion);
        self.submit_proposal(&idea, Money(0), motion.insiders == Stance::Propose)
    }

    /// Draws the first idea for a source's next request of this tick, skipping requests that nobody
    /// can propose; `None` if none is left.
    #[inline(never)]
    pub(crate) fn next_idea(&mut self, source: SourceId) -> Option<Idea> {
        loop {
            let number = self.decisions.take_due_arrival(&self.run, source)?;
            if let Some(idea) = self.decisions.draw_idea(
                &self.run,
                &self.members,
                &self.bodies,
                &self.work,
                &self.attitudes,
                &self.attack,
                source,
                number,
            ) {
                return Some(idea);
            }
        }
    }

    /// Turns an honest idea towards the wishes of the members who can stop it.
    pub(crate) fn accommodate(&mut self, idea: &mut Idea) {
        let World { run, members, bodies, decisions, attention, finance, .. } = self;
        let known = Forecast { run, members, bodies, decisions, attention, finance };
        self.attitudes.accommodate(known, &self.work, idea);
    }

    /// Draws another idea for the request of the idea `first`. `attempt` counts from 1.
    pub(crate) fn redraw_idea(&mut self, first: &Idea, attempt: u32) -> Idea {
        self.decisions.with_content(&self.run, &self.work, *first, attempt)
    }

    /// Records that a request cannot be submitted.
    pub(crate) fn keep_back(&mut self, idea: &Idea) {
        self.events.push(Event::KeptBack(idea.source));
    }

    /// Turns an idea into a proposal, and admits it to its route or queues it. A proposal above its
    /// kind's or its cell's limit on single requests is rejected at once.
    ///
    /// * `diverted`: the part of the cost that would be stolen.
    /// * `adversary`: whether the adversary chose the idea.
    pub(crate) fn submit_proposal(
        &mut self,
        idea: &Idea,
        diverted: Money,
        adversary: bool,
    ) -> ProposalId {
        let scenario = self.run.in_force;
        let source = &scenario.sources[idea.source.idx()];
        let (scrutiny, is_obstructed) = match idea.motion {
            Some(motion) => (Scrutiny::ROUTINE, motion.insiders == Stance::Oppose),
            None => (
                scrutiny(&self.run, &self.members, &self.finance, source, idea.cost, idea.proposer),
                self.attack.try_obstruct_proposal(&self.run, &self.members, idea.proposer),
            ),
        };

        let (proposal, slot) = self.decisions.enter_proposal(
            &self.run,
            &self.members,
            &self.work,
            idea,
            Reception { scrutiny, diverted, is_from_adversary: adversary, is_obstructed },
        );
        if !adversary && idea.motion.is_none() {
            self.decisions.states[slot.idx()]
                .note_target_shares(self.attitudes.accommodation.shares());
        }

        self.decisions.inform_originators(&self.run, &self.members, slot);
        // A cell does not wait for a thief's request, or feel overruled by its refusal.
        if let Some(cell) = source.cell()
            && !adversary
        {
            self.work.cells[cell.idx()].note_submission();
        }

        self.events.push(Event::Submitted(proposal));
        self.events.extend(
            self.decisions.is_urgent(&self.run, proposal).then_some(Event::Urgent(proposal)),
        );

        if let Some(control) = exceeded_request_limit(
            &self.run,
            self.decisions.source_of(&self.run, proposal),
            idea.cost,
        ) {
            self.events.push(Event::OverLimit(proposal, control));
            // The limit overrules its proposers: they have decided nothing for themselves.
            self.decisions.proposals.mark_overruled(proposal);
            self.finalize_proposal(proposal, Outcome::Rejected);
        } else {
            self.decisions.admit_or_enqueue(
                &self.run,
                &mut self.events,
                &self.members,
                &self.bodies,
                proposal,
            );
        }

        proposal
    }
}
