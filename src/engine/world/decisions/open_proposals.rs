//! The index of open proposals and free slots. A decided proposal keeps its slot until the end of the day.

use crate::reuse::emptied;
use crate::world::World;
use crate::world::decisions::{proposal_state::ProposalState, slot::Slot};
use folkmoot_base::units::ProposalId;

/// The slots that are in use, and those that are not.
#[derive(Default)]
pub(in crate::world) struct OpenProposals {
    open_slots: Vec<Slot>,
    free_slots: Vec<Slot>,
    accepted: Vec<ProposalId>,
    /// What has been decided today.
    decided_today: Vec<Slot>,
    n_decided: usize,
}

impl OpenProposals {
    /// Proposals in their route, the oldest first.
    pub fn open(&self) -> &[Slot] {
        &self.open_slots
    }

    /// What is to be carried out tonight, or once its proposer is no longer suspended.
    pub fn accepted(&self) -> &[ProposalId] {
        &self.accepted
    }

    /// Whether anything waits to be carried out, or has been decided today.
    pub fn has_outcomes(&self) -> bool {
        !self.accepted.is_empty() || !self.decided_today.is_empty()
    }

    /// Proposals that have left their route so far.
    pub fn n_decided(&self) -> usize {
        self.n_decided
    }

    /// A proposal has passed its whole route.
    pub fn accept(&mut self, proposal: ProposalId) {
        self.accepted.push(proposal);
    }

    /// A proposal is not to be carried out after all.
    pub fn revoke_acceptance(&mut self, proposal: ProposalId) {
        self.accepted.retain(|accepted| *accepted != proposal);
    }

    /// A proposal is decided.
    pub fn strike(&mut self, slot: Slot) {
        self.decided_today.push(slot);
        self.n_decided += 1;
    }
}

impl World<'_> {
    /// Nothing is open, and slots are given out as they would be in a new world.
    pub(in crate::world) fn restart_open_proposals(&mut self) {
        let World { open_proposals, states, seats, .. } = self;
        open_proposals.open_slots.iter().for_each(|slot| states[slot.idx()].stage_state.weight = seats.weights(None));
        *open_proposals = emptied!(open_proposals as OpenProposals: open_slots, free_slots, accepted, decided_today);
        open_proposals.free_slots.extend((0..states.len()).rev().map(slot_from_index));
    }

    /// Puts a new proposal on the docket.
    pub(in crate::world) fn allocate_slot(&mut self, proposal: ProposalId) -> Slot {
        let slot = self.open_proposals.free_slots.pop().unwrap_or_else(|| slot_from_index(self.states.len()));
        match self.states.get_mut(slot.idx()) {
            Some(state) => state.restart(proposal),
            None => self.states.push(ProposalState::new(proposal, self.scenario)),
        }
        let route = self.route_of(proposal);
        self.routes.resize(self.states.len(), route);
        self.routes[slot.idx()] = route;
        self.open_proposals.open_slots.push(slot);
        slot
    }

    /// The evening: other proposals may have the places of those that were decided today.
    pub(in crate::world) fn release_decided_slots(&mut self) {
        let World { open_proposals, states, proposals, seats, .. } = self;
        open_proposals.accepted.retain(|proposal| proposals.outcome[proposal.idx()].is_none());
        if open_proposals.decided_today.is_empty() {
            return;
        }
        open_proposals.open_slots.retain(|slot| proposals.outcome[states[slot.idx()].proposal.idx()].is_none());
        open_proposals.decided_today.iter().for_each(|slot| states[slot.idx()].stage_state.weight = seats.weights(None));
        open_proposals.free_slots.append(&mut open_proposals.decided_today);
    }
}

fn slot_from_index(idx: usize) -> Slot {
    Slot(u32::try_from(idx).expect("open proposals are counted in u32"))
}
