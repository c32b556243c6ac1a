//! Groups whose turnout is given: in a stage with a deadline each member takes part with that probability, on any day of it alike.
//!
//! One number of a member decides whether and when, the same in every stage of a proposal: whoever objected also votes, and whoever
//! comes at a turnout of 20 % comes at 40 % too. What is decided together has one number for all of it.
//!
//! # Why
//! No rate of attention gives a turnout: what comes of a rate depends on the window, on what else is open and on what is at stake.

use crate::event::Event;
use crate::world::attention::readers::Marks;
use crate::world::attention::reading::Minds;
use crate::world::decisions::proposal_state::Slot;
use crate::world::{View, World};
use folkmoot_base::dice::{Key, Purpose};
use folkmoot_base::rules::Asks;
use folkmoot_base::units::{PartyId, Ratio, Ticks};
use std::cmp::Reverse;
use std::ops::Range;

impl World<'_> {
    /// Notes who of a group will take part in the stage that opens, and when. Whoever has read the proposal does not wait.
    pub(in crate::world) fn expect_turnout(&mut self, slot: Slot, group: usize, range: Range<usize>, turnout: Ratio) {
        let (rule, standing) = (&self.stage(slot).mechanism, &self.standings[slot.idx()]);
        let subject = match rule.is_joint() {
            true => Key::NONE.nth(rule.ends(self.now).0.into()),
            false => self.proposals.lineage[standing.proposal.idx()].0,
        };
        let window = f64::from(standing.sitting.closes.since(self.now).0);
        let mut stream = self.dice.stream(Purpose::Turnout, subject, self.scenario.groups[group].key, 0);
        self.standings[slot.idx()].sitting.expected.reserve(range.len());
        for party in range.map(PartyId::at) {
            let (luck, marks) = (stream.uniform(), self.standings[slot.idx()].readers.marks[party.idx()]);
            let comes = luck < turnout.value();
            if marks.only(Marks::MAY_ACT | Marks::READ, Marks::NONE) && (comes || self.needs_no_call(party, slot)) {
                self.fresh.push((party, slot));
            } else if comes && marks.any(Marks::MAY_ACT) {
                let day = self.now + Ticks((luck / turnout.value() * window) as u32);
                self.standings[slot.idx()].sitting.expected.push(Reverse((day, party)));
            }
        }
        self.standings[slot.idx()].sitting.expected.sort_unstable();
    }

    /// Those whose day it is read the proposal, and may act.
    pub(in crate::world) fn turn_out(&mut self) {
        let World { scenario, docket, standings, fresh, events, dice, parties, proposals, now, .. } = self;
        if scenario.groups.iter().all(|group| group.turnout.is_none()) {
            return;
        }
        let minds = Minds { scenario, dice, parties, proposals };
        for slot in docket.open() {
            let standing = &mut standings[slot.idx()];
            while let Some(Reverse((_, party))) = standing.sitting.expected.pop_if(|Reverse((day, _))| day <= now) {
                if standing.readers.has(party, Marks::MAY_ACT) && parties.active[party.idx()] {
                    events.extend(minds.read(standing, party).then_some(Event::Read(party, standing.proposal)));
                    fresh.push((party, *slot));
                }
            }
        }
    }

    /// Whether somebody who knows a proposal takes part in any case: it is its own, it is paid to, or to know it is to take part.
    fn needs_no_call(&self, party: PartyId, slot: Slot) -> bool {
        let view = View::of(self);
        let matter = view.matter(slot);
        matter.asks == Asks::Objection || view.is_behind(party, &matter) || view.is_against(party, &matter)
    }
}
