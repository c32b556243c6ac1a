//! The docket: which proposals are in their route, and which slots others may have. What is decided keeps its slot until the evening.

use crate::reuse::emptied;
use crate::world::World;
use crate::world::decisions::proposal_state::{Slot, Standing};
use folkmoot_base::units::ProposalId;

/// The slots that are in use, and those that are not.
#[derive(Default)]
pub(in crate::world) struct Docket {
    open: Vec<Slot>,
    free: Vec<Slot>,
    accepted: Vec<ProposalId>,
    /// What has been decided today.
    decided: Vec<Slot>,
    n_decided: usize,
}

impl Docket {
    /// Proposals in their route, the oldest first.
    pub fn open(&self) -> &[Slot] {
        &self.open
    }

    /// What is to be carried out tonight.
    pub fn accepted(&self) -> &[ProposalId] {
        &self.accepted
    }

    /// Proposals that have left their route so far.
    pub fn n_decided(&self) -> usize {
        self.n_decided
    }

    /// A proposal has passed its whole route.
    pub fn accept(&mut self, proposal: ProposalId) {
        self.accepted.push(proposal);
    }

    /// A proposal is decided.
    pub fn strike(&mut self, slot: Slot) {
        self.decided.push(slot);
        self.n_decided += 1;
    }
}

impl World<'_> {
    /// Nothing is open, and slots are given out as they would be in a new world.
    pub(in crate::world) fn restart_docket(&mut self) {
        let World { docket, standings, seats, .. } = self;
        docket.open.iter().for_each(|slot| standings[slot.idx()].sitting.weight = seats.weights(None));
        *docket = emptied!(docket as Docket: open, free, accepted, decided);
        docket.free.extend((0..standings.len()).rev().map(slot_at));
    }

    /// Puts a new proposal on the docket.
    pub(in crate::world) fn take_slot(&mut self, proposal: ProposalId) -> Slot {
        let slot = self.docket.free.pop().unwrap_or_else(|| slot_at(self.standings.len()));
        match self.standings.get_mut(slot.idx()) {
            Some(standing) => standing.restart(proposal),
            None => self.standings.push(Standing::new(proposal, self.scenario)),
        }
        self.docket.open.push(slot);
        slot
    }

    /// The evening: other proposals may have the places of those that were decided today.
    pub(in crate::world) fn clear_docket(&mut self) {
        let World { docket, standings, proposals, seats, .. } = self;
        docket.accepted.clear();
        if docket.decided.is_empty() {
            return;
        }
        docket.open.retain(|slot| proposals.outcome[standings[slot.idx()].proposal.idx()].is_none());
        docket.decided.iter().for_each(|slot| standings[slot.idx()].sitting.weight = seats.weights(None));
        docket.free.append(&mut docket.decided);
    }
}

fn slot_at(idx: usize) -> Slot {
    Slot(u32::try_from(idx).expect("open proposals are counted in u32"))
}
