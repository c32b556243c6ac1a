//! The only place where agents' intents are applied to the world.

use super::World;
use crate::event::{Ballot, Event};
use crate::world::attention::readers::{Flags, StageAction};
use crate::world::decisions::{proposal_state::ProposalState, slot::Slot};
use crate::world::money::stakes::StakeTarget;
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::choice::Mark;
use folkmoot_base::rules::optimistic::Ground;
use folkmoot_base::units::PartyId;

/// What a party wants to do.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Intent {
    /// Cast a ballot; in a consent round, `Yes` says that nothing stands in the way. A ballot against has a ground too.
    Vote(PartyId, Slot, Ballot, Option<Ground>),
    /// What one's ballot says of a proposal that is compared with others.
    Mark(PartyId, Slot, Mark),
    /// Object.
    Object(PartyId, Slot, Ground),
    /// Fear what is pending: how bad it looks, units of merit.
    Dread(PartyId, Slot, f64),
    /// Tell others that its money would go astray.
    Tell(PartyId, Slot),
    /// Judges' votes on the n-th hearing of the day: uphold, strike.
    Rule(u32, u32, u32),
    /// Give notice, or take it back.
    Notice(PartyId),
    /// Join a protest, or leave it.
    Protest(PartyId),
}

impl World<'_> {
    /// Carries out what agents want, in the order given. No tally depends on that order.
    pub(crate) fn apply_intents(&mut self, intents: &[Intent]) {
        let n_before = self.objections.n_objections();
        for intent in intents {
            match *intent {
                Intent::Vote(party, slot, choice, ground) if self.may_act(party, slot) => {
                    let is_first = self.states[slot.idx()].readers.act[party.idx()] == StageAction::None;
                    let accuses = is_first && ground == Some(Ground::SelfDealing);
                    self.states[slot.idx()].stage_state.accusers += u32::from(accuses);
                    self.cast_vote(party, slot, choice);
                }
                Intent::Mark(party, slot, mark) => self.record_ballot_mark(party, slot, mark),
                Intent::Object(party, slot, ground) if self.may_act(party, slot) => self.raise_objection(party, slot, ground),
                Intent::Dread(party, slot, bad) => self.anticipate_loss(party, slot, bad),
                Intent::Tell(party, slot) => self.spread_theft_warning(party, slot),
                Intent::Rule(hearing, upheld, struck) => self.rule_on_objection(hearing, upheld, struck),
                Intent::Notice(party) => self.toggle_exit_notice(party),
                Intent::Protest(party) => self.parties.protests[party.idx()] ^= true,
                Intent::Vote(..) | Intent::Object(..) => {}
            }
        }
        self.objections.sort_from(n_before, &self.states);
    }

    /// Whoever has read a proposal and done nothing lets it pass in silence.
    pub(in crate::world) fn record_silent_consent(&mut self) {
        let World { finished_reads, states, .. } = self;
        finished_reads.iter().for_each(|(party, slot)| states[slot.idx()].readers.marks[party.idx()].clear(Flags::MAY_ACT));
    }

    /// A party acts once in a stage, even if it is asked twice in a day: as a judge of another's objection and at the table.
    fn may_act(&self, party: PartyId, slot: Slot) -> bool {
        self.states[slot.idx()].readers.has(party, Flags::MAY_ACT)
    }

    fn mark_as_acted(&mut self, party: PartyId, slot: Slot) {
        let state = &mut self.states[slot.idx()];
        let may = state.readers.marks[party.idx()].take(Flags::MAY_ACT);
        debug_assert!(may, "a party acts once in a stage");
    }

    pub(in crate::world) fn cast_vote(&mut self, party: PartyId, slot: Slot, choice: Ballot) {
        self.mark_as_acted(party, slot);
        let state = &mut self.states[slot.idx()];
        if self.now >= state.stage_state.only_no_from && !matches!(choice, Ballot::No | Ballot::Veto) {
            return;
        }
        state.stage_state.touched = true;
        let ProposalState { readers, stage_state, .. } = state;
        let (p, weight, count) = (party.idx(), stage_state.weight[party.idx()], &mut stage_state.count);
        match readers.act[p] {
            StageAction::Yes => count.yes.take(weight),
            StageAction::No => count.no.take(weight),
            StageAction::Abstain => count.abstain.take(weight),
            StageAction::Veto => [&mut count.no, &mut stage_state.objections].into_iter().for_each(|side| side.take(weight)),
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
            self.events.push(Event::Voted(party, state.proposal, choice));
        }
        if choice == Ballot::Yes {
            readers.marks[p].set(Flags::APPROVED);
            if stage_state.for_hat {
                // No longer of what is in force.
                let (proposal, stage) = (state.proposal, stage_state.stage);
                let row = self.kind_stage_row(proposal, stage);
                self.incumbents.withdraw(party, row);
            }
        }
    }

    fn raise_objection(&mut self, party: PartyId, slot: Slot, ground: Ground) {
        let stage = self.stage(slot);
        let bond = stage.mechanism.bond();
        if bond.0 > 0 && !self.try_place_stake(slot, party, bond, StakeTarget::Objection) {
            self.mark_as_acted(party, slot);
            return;
        }
        let state = &mut self.states[slot.idx()];
        state.readers.marks[party.idx()].set(Flags::OBJECTED);
        state.stage_state.accusers += u32::from(ground == Ground::SelfDealing);
        state.stage_state.touched = true;
        let proposal = state.proposal;
        self.sentiment.note_objection(party, proposal);
        self.events.push(Event::Objected(party, proposal, ground));
        let verdict = self.file_objection(stage, (party, slot), ground);
        if let Some(stands) = verdict {
            self.events.push(Event::Judged(party, proposal, stands, 0));
        }
        if verdict == Some(false) && stage.mechanism.asks() == Asks::Consent {
            self.cast_vote(party, slot, Ballot::Yes);
        } else {
            self.mark_as_acted(party, slot);
        }
        self.raise_salience(slot);
    }
}
