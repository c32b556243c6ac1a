//! Choices: what waits for the same day is compared on the evening before, with one ballot from everybody who has read any of it.

use crate::event::Event;
use crate::world::World;
use crate::world::attention::readers::{Act, Marks};
use crate::world::decisions::proposal_state::Slot;
use folkmoot_base::rules::choice::{Choice, Mark, Slate};
use folkmoot_base::units::{PartyId, Weight};

impl World<'_> {
    /// Lays what is compared side by side, the oldest first.
    pub(in crate::world) fn line_up(&self, slots: &mut [Slot]) {
        slots.sort_unstable_by_key(|slot| (self.compared_by(*slot), self.standings[slot.idx()].proposal));
    }

    /// Proposals with the same answer are compared with each other: those of one kind in one stage before one body.
    pub(in crate::world) fn compared_by(&self, slot: Slot) -> (u16, u8, u16) {
        let standing = &self.standings[slot.idx()];
        let body = self.seats.row(standing.sitting.row).body.expect("somebody chooses");
        (self.kind_of(standing.proposal).0, standing.sitting.stage.0, body.0)
    }

    /// What a party's ballot says of a proposal.
    pub(in crate::world) fn mark(&mut self, party: PartyId, slot: Slot, mark: Mark) {
        let standing = &mut self.standings[slot.idx()];
        let p = party.idx();
        if !standing.sitting.live || !standing.seats(party) {
            return;
        }
        standing.sitting.ballots.resize(standing.readers.act.len(), Mark::PassedOver);
        standing.sitting.ballots[p] = mark;
        standing.readers.marks[p].clear(Marks::MAY_ACT);
        let weight = standing.sitting.weight[p];
        if mark == Mark::PassedOver {
            standing.readers.act[p] = Act::Abstain;
            standing.sitting.count.abstain.add(weight);
        } else {
            standing.readers.act[p] = Act::Yes;
            standing.sitting.count.yes.add(weight);
            standing.readers.marks[p].set(Marks::APPROVED);
            self.events.push(Event::Marked(party, standing.proposal, mark));
        }
    }

    /// Counts the ballots on what was compared.
    ///
    /// * `together`: the proposals, the oldest first.
    pub(in crate::world) fn choose(&mut self, rule: &Choice, together: &[Slot], slate: &mut Slate) {
        slate.clear(together.len(), self.electorate_of(together));
        let World { standings, parties, events, .. } = self;
        for p in 0..parties.active.len() {
            let took_part = |slot: &&Slot| standings[slot.idx()].readers.act[p] != Act::None;
            let power: Option<Weight> =
                together.iter().filter(took_part).map(|slot| standings[slot.idx()].sitting.weight[p]).max();
            if let Some(power) = power {
                let mark = |slot: &Slot| standings[slot.idx()].sitting.ballots.get(p).copied().unwrap_or_default();
                slate.add_ballot(together.iter().map(mark), power);
                events.push(Event::Chose(PartyId::at(p)));
            }
        }
        rule.choose(slate);
        for (slot, passes) in together.iter().zip(&slate.passes) {
            standings[slot.idx()].sitting.chosen = Some(*passes);
        }
    }

    /// What everybody weighs together who has a say on any of the proposals: those who are still there, and those who have chosen.
    fn electorate_of(&self, together: &[Slot]) -> Weight {
        let World { standings, seats, parties, .. } = self;
        let body = seats.row(standings[together[0].idx()].sitting.row).body.expect("somebody chooses");
        let weighs = |party: PartyId| {
            let p = party.idx();
            let has_say = |slot: &&Slot| {
                let readers = &standings[slot.idx()].readers;
                readers.act[p] != Act::None || parties.active[p] && readers.marks[p].any(Marks::SEATED)
            };
            together.iter().filter(has_say).map(|slot| standings[slot.idx()].sitting.weight[p]).max().unwrap_or_default()
        };
        seats.chairs(body).map(weighs).sum()
    }
}
