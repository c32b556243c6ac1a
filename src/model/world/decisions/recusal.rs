//! Who must stand aside in a stage.

use crate::world::World;
use crate::world::decisions::slot::Slot;
use folkmoot_base::rules::Stage;
use folkmoot_base::units::{PartyId, ProposalId};
use std::ops::Range;

impl World<'_> {
    /// Returns whether a party has no say on a proposal in a stage.
    pub(in crate::world) fn stands_aside(&self, stage: &Stage, proposal: ProposalId, party: PartyId) -> bool {
        let at = proposal.idx();
        if let Some(subject) = self.proposals.subject[at] {
            return self.is_concerned(subject, party);
        }
        stage.recuses_proposer && party == self.proposals.proposer[at]
            || self.scenario.is_group_recused(stage, self.parties.group[party.idx()], self.proposals.source[at])
    }

    /// Takes those who stand aside out of the electorate of a stage that opens.
    ///
    /// * `range`: the invited members of `group`.
    pub(super) fn recuse_members(&mut self, slot: Slot, stage: &Stage, group: usize, range: Range<usize>) {
        let (proposal, run) = (self.states[slot.idx()].proposal, self.stage_state(slot).run_of[group]);
        let proposer = self.proposals.proposer[proposal.idx()].idx();
        if stage.recuses_beneficiaries || self.proposals.subject[proposal.idx()].is_some() {
            for p in range {
                if self.stands_aside(stage, proposal, PartyId::at(p)) {
                    self.states[slot.idx()].give_up(p, run);
                }
            }
        } else if stage.recuses_proposer && range.contains(&proposer) {
            self.states[slot.idx()].give_up(proposer, run);
        }
    }
}
