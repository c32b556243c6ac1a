//! The index of open proposals and free slots. A decided proposal keeps its slot until the end of
//! the day.

use super::proposal_state::ProposalState;
use crate::behaviour;
use crate::reuse::emptied;
use crate::world::attention::readers::Flags;
use crate::world::{Bodies, Decisions, Run, Slot};
use folkmoot_base::units::{PartyId, ProposalId};

/// The slots of open proposals, the free slots, and the accepted proposals that await execution.
#[derive(Default)]
pub(in crate::world) struct OpenProposals {
    open_slots: Vec<Slot>,
    free_slots: Vec<Slot>,
    accepted: Vec<ProposalId>,
    /// The slots of the proposals that were decided today.
    decided_today: Vec<Slot>,
    n_decided: usize,
}

impl OpenProposals {
    /// Returns the slots of the open proposals, the oldest first. This includes proposals that
    /// await admission or execution, and those decided in this tick.
    pub(crate) fn open(&self) -> &[Slot] {
        &self.open_slots
    }

    /// Returns the proposals to carry out at the end of the tick, or once their proposer is no
    /// longer suspended.
    pub(crate) fn accepted(&self) -> &[ProposalId] {
        &self.accepted
    }

    /// Returns whether any proposal waits to be carried out, or was decided today.
    pub(crate) fn has_outcomes(&self) -> bool {
        !self.accepted.is_empty() || !self.decided_today.is_empty()
    }

    /// Returns the number of proposals that have reached an outcome so far.
    pub(crate) fn n_decided(&self) -> usize {
        self.n_decided
    }

    /// Queues for execution a proposal that has passed its whole route.
    pub(crate) fn accept(&mut self, proposal: ProposalId) {
        self.accepted.push(proposal);
    }

    /// Removes a proposal from the queue for execution.
    pub(crate) fn revoke_acceptance(&mut self, proposal: ProposalId) {
        self.accepted.retain(|accepted| *accepted != proposal);
    }

    /// Counts a proposal as decided, so that its slot is freed at the end of the tick.
    pub(crate) fn strike(&mut self, slot: Slot) {
        self.decided_today.push(slot);
        self.n_decided += 1;
    }
}

impl<'s> Decisions<'s> {
    /// Returns the slot at an index of the list of open proposals, oldest first; `None` past its
    /// end.
    pub(crate) fn open_proposal_at(&self, position: usize) -> Option<Slot> {
        self.open_proposals.open().get(position).copied()
    }

    /// Raises the suspicion of theft in each open proposal of a party by the share `by` of its
    /// distance from 1, so that silent readers look again.
    pub(crate) fn doubt_proposals_of(&mut self, party: PartyId, by: f64) {
        for slot in self.open_proposals.open() {
            let state = &mut self.states[slot.idx()];
            let at = state.proposal.idx();
            if self.proposals.proposer[at] == party {
                self.proposals.doubt[at] = behaviour::trust::raised(self.proposals.doubt[at], by);
                state.doubted = true;
            }
        }
    }

    /// Frees all slots for a new run, so that they are given out in the same order as in a new
    /// world.
    pub(crate) fn restart_open_proposals(&mut self, bodies: &Bodies) {
        let Decisions { open_proposals, states, .. } = self;
        let seats = &bodies.seats;
        open_proposals
            .open_slots
            .iter()
            .for_each(|slot| states[slot.idx()].stage_state.weight = seats.weights(None));
        *open_proposals = emptied!(open_proposals as OpenProposals: open_slots, free_slots, accepted, decided_today);
        open_proposals.free_slots.extend((0..states.len()).rev().map(slot_from_index));
    }

    /// Gives a new proposal a slot with a fresh state, and lists the proposal as open.
    pub(super) fn allocate_slot(&mut self, run: &Run<'s>, proposal: ProposalId) -> Slot {
        let slot = self
            .open_proposals
            .free_slots
            .pop()
            .unwrap_or_else(|| slot_from_index(self.states.len()));
        match self.states.get_mut(slot.idx()) {
            Some(state) => state.restart(proposal),
            None => self.states.push(ProposalState::new(proposal, run.in_force)),
        }

        let route = self.route_of(run, proposal);
        self.routes.resize(self.states.len(), route);
        self.routes[slot.idx()] = route;
        self.open_proposals.open_slots.push(slot);
        slot
    }

    /// Frees the slots of the proposals that were decided today. Runs at the end of the tick.
    pub(crate) fn release_decided_slots(&mut self, bodies: &Bodies) {
        let Decisions { open_proposals, states, proposals, .. } = self;
        let seats = &bodies.seats;
        open_proposals.accepted.retain(|proposal| proposals.outcome[proposal.idx()].is_none());
        if open_proposals.decided_today.is_empty() {
            return;
        }

        open_proposals
            .open_slots
            .retain(|slot| proposals.outcome[states[slot.idx()].proposal.idx()].is_none());
        open_proposals
            .decided_today
            .iter()
            .for_each(|slot| states[slot.idx()].stage_state.weight = seats.weights(None));
        open_proposals.free_slots.append(&mut open_proposals.decided_today);
    }

    /// Returns whether the terms of exit let a party give notice today.
    pub(crate) fn do_terms_allow_notice(&self, run: &Run, party: PartyId) -> bool {
        let right = &run.in_force.organisation.exit;
        right.takes_notice(run.now) && !(right.bound_by_yes && self.has_pending_approval(party))
    }

    /// Returns whether a party has voted for a proposal that is still open.
    fn has_pending_approval(&self, party: PartyId) -> bool {
        self.open_proposals
            .open()
            .iter()
            .any(|slot| self.states[slot.idx()].readers.has(party, Flags::APPROVED))
    }
}

fn slot_from_index(idx: usize) -> Slot {
    Slot(u32::try_from(idx).expect("open proposals are counted in u32"))
}
