//! Continuous approval: the incumbent proposal of each kind, and who still approves of it.

use crate::reuse::ReusableBuffer;
use crate::world::attention::readers::StageAction;
use crate::world::{Decisions, Slot};
use folkmoot_base::units::{PartyId, Weight};

/// The last proposal of a kind that was lifted in a stage: its approval, and whose that is.
#[derive(Clone, Debug, Default)]
struct Incumbent {
    approval_weight: Weight,
    supporters: Vec<(PartyId, Weight)>,
}

impl Incumbent {
    /// Somebody no longer approves of it.
    fn withdraw_approval(&mut self, party: PartyId) {
        if let Some(at) = self.supporters.iter().position(|(supporter, _)| *supporter == party) {
            self.approval_weight -= self.supporters.swap_remove(at).1;
        }
    }
}

/// What is in force, by stage of a kind.
#[derive(Default)]
pub(in crate::world) struct Incumbents {
    by_stage: Vec<Incumbent>,
}

impl Incumbents {
    /// Nothing is in force.
    pub(crate) fn restart(&mut self, n_rows: usize) {
        self.by_stage.resize_with(n_rows, Incumbent::default);
        let restarted = |there: &mut Incumbent| Incumbent {
            supporters: there.supporters.emptied(),
            ..Incumbent::default()
        };
        self.by_stage.iter_mut().for_each(|there| *there = restarted(there));
    }

    /// The weight of those who still approve of what is in force.
    pub(crate) fn approval(&self, row: usize) -> Weight {
        self.by_stage[row].approval_weight
    }

    /// A party approves of something else.
    pub(crate) fn withdraw(&mut self, party: PartyId, row: usize) {
        self.by_stage[row].withdraw_approval(party);
    }

    /// A party has left.
    pub(crate) fn withdraw_everywhere(&mut self, party: PartyId) {
        self.by_stage.iter_mut().for_each(|there| there.withdraw_approval(party));
    }
}

impl Decisions<'_> {
    /// A proposal takes the place of what was in force.
    pub(crate) fn replace_incumbent(&mut self, slot: Slot) {
        let state = &self.states[slot.idx()];
        let row = state.stage_state.shared_row;
        let there = &mut self.incumbents.by_stage[row];
        there.approval_weight = state.stage_state.count.yes.weight;
        there.supporters.clear();
        let readers = &state.readers;
        let approves = (0_u32..).zip(&readers.act).filter(|(_, act)| **act == StageAction::Yes);
        there.supporters.extend(
            approves.map(|(party, _)| (PartyId(party), state.stage_state.weight[party as usize])),
        );
    }
}
