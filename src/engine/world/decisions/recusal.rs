//! Recusal: which members may not decide on a proposal in a stage, and which deputies replace them.

use crate::event::Event;
use crate::world::{Bodies, Decisions, Members, Run, Slot};
use folkmoot_base::rules::Stage;
use folkmoot_base::units::{BodyId, PartyId, ProposalId};
use std::ops::Range;

impl Decisions<'_> {
    /// Returns whether a party is recused from deciding on a proposal in a stage.
    pub(crate) fn stands_aside(
        &self,
        run: &Run,
        members: &Members,
        stage: &Stage,
        proposal: ProposalId,
        party: PartyId,
    ) -> bool {
        let at = proposal.idx();
        let is_proposer = || stage.recuses_proposer && party == self.proposals.proposer[at];
        self.proposals.subject[at]
            .map_or_else(is_proposer, |subject| members.is_concerned(subject, party))
            || run.in_force.is_group_recused(
                stage,
                members.table.group()[party.idx()],
                self.proposals.source[at],
            )
    }

    /// Removes the recused members of one group from the electorate of a stage that opens.
    ///
    /// * `range`: the invited members of `group`.
    pub(crate) fn recuse_members(
        &mut self,
        run: &Run,
        members: &Members,
        slot: Slot,
        group: usize,
        range: Range<usize>,
    ) {
        let stage = self.stage(slot);
        let proposal = self.states[slot.idx()].proposal;
        let seat_run = self.stage_state(slot).run_of[group];
        let proposer = self.proposals.proposer[proposal.idx()].idx();

        if stage.recuses_groups() || self.proposals.subject[proposal.idx()].is_some() {
            for p in range {
                if self.stands_aside(run, members, stage, proposal, PartyId::at(p)) {
                    self.states[slot.idx()].give_up(p, seat_run);
                }
            }
        } else if stage.recuses_proposer && range.contains(&proposer) {
            self.states[slot.idx()].give_up(proposer, seat_run);
        }
    }

    /// Marks a proposal's open stage as decided by deputies, and emits `Deputised` for the deputy
    /// `party`.
    pub(crate) fn note_deputy(&mut self, events: &mut Vec<Event>, slot: Slot, party: PartyId) {
        self.states[slot.idx()].stage_state.has_deputies = true;
        events.push(Event::Deputised(party, self.states[slot.idx()].proposal));
    }

    /// Returns whether the deputies who were asked in a stage differ from those who would be asked
    /// today. Also `true` if the electorate is empty, or if a regular member of the body is not
    /// recused.
    pub(super) fn have_deputies_changed(
        &self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        slot: Slot,
    ) -> bool {
        let stage = self.stage(slot);
        let state = &self.states[slot.idx()];
        let row = bodies.seats.row(state.stage_state.row);
        let asked = state.stage_state.electorate.seats as usize;
        let Some(body) = row.body else { return false };

        let mut holders = bodies
            .seats
            .holders(state.stage_state.row, members.table.active())
            .take(row.electorate.seats as usize);
        holders.any(|(_, party, _)| !self.stands_aside(run, members, stage, state.proposal, party))
            || asked == 0
            || self.deputies(run, members, bodies, slot, body).count() != asked
            || self.deputies(run, members, bodies, slot, body).any(|party| !state.seats(party))
    }

    /// Returns the active deputies of a body who are neither recused from the proposal nor removed
    /// from the body; only the first if one member decides the stage alone.
    pub(crate) fn deputies(
        &self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        slot: Slot,
        body: BodyId,
    ) -> impl Iterator<Item = PartyId> {
        let stage = self.stage(slot);
        let proposal = self.states[slot.idx()].proposal;
        let all = run.in_force.bodies[body.idx()]
            .eligibility
            .deputy
            .into_iter()
            .flat_map(|deputy| bodies.seats.members(deputy));
        let can_act = move |party: &PartyId| {
            members.table.active()[party.idx()]
                && !members.removals.is_removed(*party, body)
                && !self.stands_aside(run, members, stage, proposal, *party)
        };
        all.filter(can_act).take(if stage.mechanism.is_alone() { 1 } else { usize::MAX })
    }
}
