//! Enters ballots and objections in the open stage of a proposal.

use super::proposal_state::ProposalState;
use crate::event::{Ballot, Event};
use crate::world::attention::readers::{Flags, StageAction};
use crate::world::{Attention, Decisions, Run, Slot};
use folkmoot_base::rules::optimistic::Ground;
use folkmoot_base::units::{PartyId, ProposalId};

impl Decisions<'_> {
    /// Counts a party among the accusers if its first ballot names self-dealing.
    pub(crate) fn note_accusation(&mut self, party: PartyId, slot: Slot, ground: Option<Ground>) {
        let is_first = self.states[slot.idx()].readers.act[party.idx()] == StageAction::None;
        let accuses = is_first && ground == Some(Ground::SelfDealing);
        self.states[slot.idx()].stage_state.accusers += u32::from(accuses);
    }

    /// Ends the turn of every member who has just finished reading a proposal, so that doing
    /// nothing counts as silence.
    pub(crate) fn record_silent_consent(&mut self, attention: &Attention) {
        let finished_reads = &attention.finished_reads;
        let states = &mut self.states;
        finished_reads.iter().for_each(|(party, slot)| {
            states[slot.idx()].readers.marks[party.idx()].clear(Flags::MAY_ACT)
        });
    }

    /// Returns whether a party may still act in a proposal's open stage. A party acts once, even if
    /// it is asked twice in a tick: as a judge of another's objection and at a meeting.
    pub(crate) fn may_act(&self, party: PartyId, slot: Slot) -> bool {
        self.states[slot.idx()].readers.has(party, Flags::MAY_ACT)
    }

    pub(crate) fn mark_as_acted(&mut self, party: PartyId, slot: Slot) {
        let state = &mut self.states[slot.idx()];
        let may = state.readers.marks[party.idx()].take(Flags::MAY_ACT);
        debug_assert!(may, "a party acts once in a stage");
    }

    pub(crate) fn cast_vote(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        party: PartyId,
        slot: Slot,
        choice: Ballot,
    ) {
        self.mark_as_acted(party, slot);
        let state = &mut self.states[slot.idx()];
        if run.now >= state.stage_state.only_no_from && !matches!(choice, Ballot::No | Ballot::Veto)
        {
            return;
        }

        state.stage_state.touched = true;
        let ProposalState { readers, stage_state, .. } = state;
        let p = party.idx();
        let weight = stage_state.weight[party.idx()];
        let count = &mut stage_state.count;
        match readers.act[p] {
            StageAction::Yes => count.yes.take(weight),
            StageAction::No => count.no.take(weight),
            StageAction::Abstain => count.abstain.take(weight),
            StageAction::Veto => [&mut count.no, &mut stage_state.objections]
                .into_iter()
                .for_each(|side| side.take(weight)),
            StageAction::None | StageAction::Judged | StageAction::Stands => {}
        }

        let (side, act) = match choice {
            Ballot::Yes => (&mut count.yes, StageAction::Yes),
            Ballot::No => (&mut count.no, StageAction::No),
            Ballot::Abstain => (&mut count.abstain, StageAction::Abstain),
            Ballot::Veto => {
                stage_state.objections.add(weight);
                (&mut count.no, StageAction::Veto)
            }
        };
        side.add(weight);
        if std::mem::replace(&mut readers.act[p], act) != act {
            events.push(Event::Voted(party, state.proposal, choice));
        }

        if choice == Ballot::Yes {
            readers.marks[p].set(Flags::APPROVED);
            if stage_state.for_hat {
                // Approving this proposal withdraws the party's approval of the incumbent.
                self.incumbents.withdraw(party, stage_state.shared_row);
            }
        }
    }

    /// Records that a party has objected to the proposal in `slot`, and returns the proposal's id.
    pub(crate) fn mark_as_objector(
        &mut self,
        party: PartyId,
        slot: Slot,
        ground: Ground,
    ) -> ProposalId {
        let state = &mut self.states[slot.idx()];
        state.readers.marks[party.idx()].set(Flags::OBJECTED);
        state.stage_state.accusers += u32::from(ground == Ground::SelfDealing);
        state.stage_state.touched = true;
        state.proposal
    }
}
