//! Joint ballots: proposals due on the same day are compared the evening before, with one ballot per reader of any of them.

use crate::event::Event;
use crate::world::World;
use crate::world::attention::readers::{Flags, StageAction};
use crate::world::decisions::slot::Slot;
use folkmoot_base::rules::choice::{Choice, Mark, Slate};
use folkmoot_base::units::{PartyId, Weight};
use std::ops::Range;

impl World<'_> {
    /// Lays what is compared side by side, the oldest first.
    pub(in crate::world) fn sort_by_joint_ballot(&self, slots: &mut [Slot]) {
        slots.sort_unstable_by_key(|slot| (self.joint_ballot_key(*slot), self.states[slot.idx()].proposal));
    }

    /// Proposals with the same answer are compared with each other: those of one kind in one stage before one body.
    pub(in crate::world) fn joint_ballot_key(&self, slot: Slot) -> (u16, u8, u16) {
        let state = &self.states[slot.idx()];
        let body = self.seats.row(state.stage_state.row).body.expect("somebody chooses");
        (self.kind_of(state.proposal).0, state.stage_state.stage.0, body.0)
    }

    /// What a party's ballot says of a proposal.
    pub(in crate::world) fn record_ballot_mark(&mut self, party: PartyId, slot: Slot, mark: Mark) {
        let state = &mut self.states[slot.idx()];
        let p = party.idx();
        if !state.stage_state.live || !state.seats(party) {
            return;
        }
        state.stage_state.ballots.resize(state.readers.act.len(), Mark::PassedOver);
        state.stage_state.ballots[p] = mark;
        state.readers.marks[p].clear(Flags::MAY_ACT);
        let weight = state.stage_state.weight[p];
        if mark == Mark::PassedOver {
            state.readers.act[p] = StageAction::Abstain;
            state.stage_state.count.abstain.add(weight);
        } else {
            state.readers.act[p] = StageAction::Yes;
            state.stage_state.count.yes.add(weight);
            state.readers.marks[p].set(Flags::APPROVED);
            self.events.push(Event::Marked(party, state.proposal, mark));
        }
    }

    /// Counts the ballots on what was compared.
    ///
    /// * `together`: the proposals, the oldest first.
    pub(in crate::world) fn count_joint_ballots(&mut self, rule: &Choice, together: &[Slot], slate: &mut Slate) {
        self.fill_slate(together, &(0..0), slate);
        rule.choose(slate);
        let World { states, parties, events, .. } = self;
        let took_part = |p: &usize| together.iter().any(|slot| states[slot.idx()].readers.act[*p] != StageAction::None);
        events.extend((0..parties.active.len()).filter(took_part).map(|p| Event::Chose(PartyId::at(p))));
        for (slot, passes) in together.iter().zip(&slate.passes) {
            states[slot.idx()].stage_state.chosen = Some(*passes);
        }
    }

    /// Enters the ballots of all but the `absent` members.
    pub(in crate::world) fn fill_slate(&self, together: &[Slot], absent: &Range<usize>, slate: &mut Slate) {
        slate.clear(together.len(), self.joint_electorate(together));
        let states = &self.states;
        for p in (0..self.parties.active.len()).filter(|p| !absent.contains(p)) {
            let took_part = |slot: &&Slot| states[slot.idx()].readers.act[p] != StageAction::None;
            let power: Option<Weight> =
                together.iter().filter(took_part).map(|slot| states[slot.idx()].stage_state.weight[p]).max();
            if let Some(power) = power {
                let mark = |slot: &Slot| states[slot.idx()].stage_state.ballots.get(p).copied().unwrap_or_default();
                slate.add_ballot(together.iter().map(mark), power);
            }
        }
    }

    /// What everybody weighs together who has a say on any of the proposals: those who are still there, and those who have chosen.
    fn joint_electorate(&self, together: &[Slot]) -> Weight {
        let World { states, seats, parties, .. } = self;
        let body = seats.row(states[together[0].idx()].stage_state.row).body.expect("somebody chooses");
        let weighs = |party: PartyId| {
            let p = party.idx();
            let has_say = |slot: &&Slot| {
                let readers = &states[slot.idx()].readers;
                readers.act[p] != StageAction::None || parties.active[p] && readers.marks[p].any(Flags::SEATED)
            };
            together.iter().filter(has_say).map(|slot| states[slot.idx()].stage_state.weight[p]).max().unwrap_or_default()
        };
        seats.chairs(body).map(weighs).sum()
    }
}
