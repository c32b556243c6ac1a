//! Joint ballots: proposals that are due on the same day are compared with each other at the end of
//! the previous tick. Each member who has read any of them casts one ballot over all.

use crate::event::Event;
use crate::world::attention::readers::{Flags, StageAction};
use crate::world::{Bodies, Decisions, Members, Run, Slot};
use folkmoot_base::rules::choice::{Choice, Mark, Slate};
use folkmoot_base::units::{PartyId, Weight};
use std::ops::Range;

impl Decisions<'_> {
    /// Sorts `slots` so that the proposals of each joint ballot are adjacent, the oldest first.
    pub(crate) fn sort_by_joint_ballot(&self, run: &Run, bodies: &Bodies, slots: &mut [Slot]) {
        slots.sort_unstable_by_key(|slot| {
            (self.joint_ballot_key(run, bodies, *slot), self.states[slot.idx()].proposal)
        });
    }

    /// Returns a proposal's kind of decision, stage and deciding body. Proposals with an equal key
    /// compete on one joint ballot.
    pub(crate) fn joint_ballot_key(
        &self,
        run: &Run,
        bodies: &Bodies,
        slot: Slot,
    ) -> (u16, u8, u16) {
        let state = &self.states[slot.idx()];
        let body = bodies.seats.row(state.stage_state.row).body.expect("somebody chooses");
        (self.kind_of(run, state.proposal).0, state.stage_state.stage.0, body.0)
    }

    /// Records the mark that a party's joint ballot gives to one proposal. Does nothing if the
    /// stage has ended or the party has no seat in it.
    pub(crate) fn record_ballot_mark(
        &mut self,
        events: &mut Vec<Event>,
        party: PartyId,
        slot: Slot,
        mark: Mark,
    ) {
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
            events.push(Event::Marked(party, state.proposal, mark));
        }
    }

    /// Counts a joint ballot, and records for each of its proposals whether it was chosen.
    ///
    /// * `together`: the proposals, the oldest first.
    pub(super) fn count_joint_ballots(
        &mut self,
        events: &mut Vec<Event>,
        members: &Members,
        bodies: &Bodies,
        rule: &Choice,
        together: &[Slot],
        slate: &mut Slate,
    ) {
        self.fill_slate(members, bodies, together, &(0..0), slate);
        rule.choose(slate);

        let states = &mut self.states;
        let parties = &members.table;
        let took_part = |p: &usize| {
            together.iter().any(|slot| states[slot.idx()].readers.act[*p] != StageAction::None)
        };
        events.extend(
            (0..parties.active().len()).filter(took_part).map(|p| Event::Chose(PartyId::at(p))),
        );

        for (slot, passes) in together.iter().zip(&slate.passes) {
            states[slot.idx()].stage_state.chosen = Some(*passes);
        }
    }

    /// Fills `slate` with the ballots on the proposals in `together`, but for those of the `absent`
    /// members.
    pub(super) fn fill_slate(
        &self,
        members: &Members,
        bodies: &Bodies,
        together: &[Slot],
        absent: &Range<usize>,
        slate: &mut Slate,
    ) {
        slate.clear(together.len(), self.joint_electorate(members, bodies, together));

        let states = &self.states;
        for p in (0..members.table.active().len()).filter(|p| !absent.contains(p)) {
            let took_part = |slot: &&Slot| states[slot.idx()].readers.act[p] != StageAction::None;
            let power: Option<Weight> = together
                .iter()
                .filter(took_part)
                .map(|slot| states[slot.idx()].stage_state.weight[p])
                .max();
            if let Some(power) = power {
                let mark = |slot: &Slot| {
                    states[slot.idx()].stage_state.ballots.get(p).copied().unwrap_or_default()
                };
                slate.add_ballot(together.iter().map(mark), power);
            }
        }
    }

    /// Returns the total weight of the members who may vote on any proposal of a joint ballot. A
    /// member counts if it is still active or has already voted.
    fn joint_electorate(&self, members: &Members, bodies: &Bodies, together: &[Slot]) -> Weight {
        let states = &self.states;
        let seats = &bodies.seats;
        let parties = &members.table;
        let body =
            seats.row(states[together[0].idx()].stage_state.row).body.expect("somebody chooses");

        let weighs = |party: PartyId| {
            let p = party.idx();
            let has_voting_power = |slot: &&Slot| {
                let readers = &states[slot.idx()].readers;
                readers.act[p] != StageAction::None
                    || parties.active()[p] && readers.marks[p].any(Flags::SEATED)
            };
            together
                .iter()
                .filter(has_voting_power)
                .map(|slot| states[slot.idx()].stage_state.weight[p])
                .max()
                .unwrap_or_default()
        };

        seats.chairs(body).map(weighs).sum()
    }
}
