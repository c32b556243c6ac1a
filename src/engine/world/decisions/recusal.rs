//! Who must stand aside in a stage, and who decides instead.

use crate::event::Event;
use crate::world::World;
use crate::world::decisions::slot::Slot;
use folkmoot_base::rules::Stage;
use folkmoot_base::units::{BodyId, PartyId, ProposalId};
use std::ops::Range;

impl World<'_> {
    /// Returns whether a party has no say on a proposal in a stage.
    pub(in crate::world) fn stands_aside(&self, stage: &Stage, proposal: ProposalId, party: PartyId) -> bool {
        let at = proposal.idx();
        let is_proposer = || stage.recuses_proposer && party == self.proposals.proposer[at];
        self.proposals.subject[at].map_or_else(is_proposer, |subject| self.is_concerned(subject, party))
            || self.scenario.is_group_recused(stage, self.parties.group[party.idx()], self.proposals.source[at])
    }

    /// Takes those who stand aside out of the electorate of a stage that opens.
    ///
    /// * `range`: the invited members of `group`.
    pub(super) fn recuse_members(&mut self, slot: Slot, stage: &Stage, group: usize, range: Range<usize>) {
        let (proposal, run) = (self.states[slot.idx()].proposal, self.stage_state(slot).run_of[group]);
        let proposer = self.proposals.proposer[proposal.idx()].idx();
        if stage.recuses_groups() || self.proposals.subject[proposal.idx()].is_some() {
            for p in range {
                if self.stands_aside(stage, proposal, PartyId::at(p)) {
                    self.states[slot.idx()].give_up(p, run);
                }
            }
        } else if stage.recuses_proposer && range.contains(&proposer) {
            self.states[slot.idx()].give_up(proposer, run);
        }
    }

    /// Where all members of a body stand aside, its deputies decide, with one vote each.
    #[inline]
    pub(super) fn call_in_deputies(&mut self, slot: Slot, stage: &Stage, body: BodyId) {
        let state = self.stage_state(slot);
        if state.electorate.seats > 0 || self.seats.row(state.row).electorate.seats == 0 {
            return;
        }
        for place in 0.. {
            let Some(party) = self.deputies(slot, body).nth(place) else { break };
            self.invite_late(slot, stage, party);
            self.states[slot.idx()].stage_state.has_deputies = true;
            self.events.push(Event::Deputised(party, self.states[slot.idx()].proposal));
        }
        if self.stage_state(slot).has_deputies {
            self.states[slot.idx()].stage_state.weight = self.seats.equal_weights(self.parties.active.len());
            self.recount(slot, body);
        }
    }

    /// Returns whether the deputies who were asked in a stage are no longer those who would be asked today.
    pub(in crate::world) fn have_deputies_changed(&self, slot: Slot) -> bool {
        let (stage, state) = (self.stage(slot), &self.states[slot.idx()]);
        let (row, asked) = (self.seats.row(state.stage_state.row), state.stage_state.electorate.seats as usize);
        let Some(body) = row.body else { return false };
        let mut holders = self.seats.holders(state.stage_state.row, &self.parties.active).take(row.electorate.seats as usize);
        holders.any(|(_, party, _)| !self.stands_aside(stage, state.proposal, party))
            || asked == 0
            || self.deputies(slot, body).count() != asked
            || self.deputies(slot, body).any(|party| !state.seats(party))
    }

    /// Returns the deputies of a body who need not stand aside themselves; only the first where one decides alone.
    fn deputies(&self, slot: Slot, body: BodyId) -> impl Iterator<Item = PartyId> {
        let (stage, proposal) = (self.stage(slot), self.states[slot.idx()].proposal);
        let all = self.scenario.bodies[body.idx()].eligibility.deputy.into_iter().flat_map(|deputy| self.seats.members(deputy));
        let can_act = move |party: &PartyId| {
            self.parties.active[party.idx()]
                && !self.removals.is_removed(*party, body)
                && !self.stands_aside(stage, proposal, *party)
        };
        all.filter(can_act).take(if stage.mechanism.is_alone() { 1 } else { usize::MAX })
    }
}
