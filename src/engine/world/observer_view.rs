//! What the tables of a run in Python show beyond the events and the public columns.

use crate::world::World;
use crate::world::bodies::weight_snapshots::WeightTable;
use folkmoot_base::units::{PartyId, ProposalId, StageId, Weight};
use std::sync::Arc;

/// A view of the world between two ticks, with the weights and attention that Python's tables show.
#[derive(Clone, Copy)]
pub struct ObserverView<'w>(pub &'w World<'w>);

/// The voting weight of each member of the body that decides a stage.
#[derive(Clone)]
pub struct StageWeights(Arc<WeightTable>);

impl StageWeights {
    /// Returns a party's weight in the stage; `None` for a party outside the body.
    pub fn of(&self, party: PartyId) -> Option<Weight> {
        self.0.get(party.idx())
    }
}

impl ObserverView<'_> {
    /// Returns the voting weights with which a proposal's stage is counted; `None` once the
    /// proposal has entered another stage, or its slot has been reused.
    pub fn counted_weights(self, proposal: ProposalId, stage: StageId) -> Option<StageWeights> {
        let mut states = self.0.decisions.states.iter();
        let state = states.find(|it| it.proposal == proposal && it.stage_state.stage == stage)?;
        Some(StageWeights(Arc::clone(&state.stage_state.weight)))
    }

    /// Returns the weights that a stage would have if it opened now.
    pub fn present_weights(self, proposal: ProposalId, stage: StageId) -> StageWeights {
        StageWeights(self.0.seats().weights(Some(self.0.stage_row_of(proposal, stage))))
    }

    /// Returns the number of routine proposals that a member can read in a day.
    pub fn attention(self, party: PartyId) -> f64 {
        self.0.attention.reading_queue.rate_of(party) / self.0.run.days_per_tick
    }
}
