//! Continuous approval: the incumbent proposal of each kind, and who still approves of it.

use crate::reuse::ReusableBuffer;
use crate::world::attention::readers::StageAction;
use crate::world::{Decisions, Slot};
use folkmoot_base::units::{PartyId, Weight};

/// The approval weight and supporters of the incumbent: the proposal that last won a stage of
/// continuous approval.
#[derive(Clone, Debug, Default)]
struct Incumbent {
    approval_weight: Weight,
    supporters: Vec<(PartyId, Weight)>,
}

impl Incumbent {
    /// Removes a party and its weight from the incumbent's supporters.
    fn withdraw_approval(&mut self, party: PartyId) {
        if let Some(at) = self.supporters.iter().position(|(supporter, _)| *supporter == party) {
            self.approval_weight -= self.supporters.swap_remove(at).1;
        }
    }
}

/// The incumbent proposal's support in each stage of each kind.
#[derive(Default)]
pub(in crate::world) struct Incumbents {
    by_stage: Vec<Incumbent>,
}

impl Incumbents {
    /// Clears all incumbents for a new run.
    pub(crate) fn restart(&mut self, n_rows: usize) {
        self.by_stage.resize_with(n_rows, Incumbent::default);
        let restarted = |there: &mut Incumbent| Incumbent {
            supporters: there.supporters.emptied(),
            ..Incumbent::default()
        };
        self.by_stage.iter_mut().for_each(|there| *there = restarted(there));
    }

    /// Returns the weight of the members who still approve of the incumbent of a stage row.
    pub(crate) fn approval(&self, row: usize) -> Weight {
        self.by_stage[row].approval_weight
    }

    /// Withdraws a party's approval of the incumbent of a stage row.
    pub(crate) fn withdraw(&mut self, party: PartyId, row: usize) {
        self.by_stage[row].withdraw_approval(party);
    }

    /// Withdraws a leaver's approval of every incumbent.
    pub(crate) fn withdraw_everywhere(&mut self, party: PartyId) {
        self.by_stage.iter_mut().for_each(|there| there.withdraw_approval(party));
    }
}

impl Decisions<'_> {
    /// Makes a proposal the incumbent of its stage, with its yes voters as supporters.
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
