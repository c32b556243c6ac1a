//! What is in force where proposals of a kind take each other's place, and who still approves of it.

use super::World;
use super::readers::Act;
use super::standing::Slot;
use crate::reuse::Reuse;
use folkmoot_base::units::{PartyId, Weight};

/// The last proposal of a kind that was lifted in a stage: its approval, and whose that is.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct InForce {
    pub approval: Weight,
    supporters: Vec<(PartyId, Weight)>,
}

impl InForce {
    /// Somebody no longer approves of it.
    pub fn loses(&mut self, party: PartyId) {
        if let Some(at) = self.supporters.iter().position(|(supporter, _)| *supporter == party) {
            self.approval -= self.supporters.swap_remove(at).1;
        }
    }
}

impl World<'_> {
    /// Nothing is in force.
    pub(in crate::world) fn restart_hats(&mut self) {
        self.in_force.resize_with(self.seats.n_rows(), InForce::default);
        let restarted = |there: &mut InForce| InForce { supporters: there.supporters.emptied(), ..InForce::default() };
        self.in_force.iter_mut().for_each(|there| *there = restarted(there));
    }

    /// A proposal takes the place of what was in force.
    pub(in crate::world) fn lift(&mut self, slot: Slot) {
        let standing = &self.standings[slot.idx()];
        let row = self.row_of_kind(standing.proposal, standing.sitting.stage);
        let there = &mut self.in_force[row];
        there.approval = standing.sitting.count.yes.weight;
        there.supporters.clear();
        let readers = &standing.readers;
        let approves = (0_u32..).zip(&readers.act).filter(|(_, act)| **act == Act::Yes);
        there.supporters.extend(approves.map(|(party, _)| (PartyId(party), standing.sitting.weight[party as usize])));
    }
}
