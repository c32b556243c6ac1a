//! Keeps the electorate of an open stage in step with the seats of its body, unless the stage has a record date.

use crate::event::Event;
use crate::world::World;
use crate::world::attention::readers::{Flags, StageAction};
use crate::world::decisions::{proposal_state::ProposalState, slot::Slot};
use folkmoot_base::rules::{Count, GroupFacts, Mechanism, Side, Stage};
use folkmoot_base::units::{BodyId, PartyId};

impl World<'_> {
    /// The morning after seats have changed hands: former members no longer count in open stages, and new ones are asked.
    pub(super) fn update_electorates(&mut self) {
        for at in 0..self.open_proposals.open().len() {
            let slot = self.open_proposals.open()[at];
            let (state, stage) = (self.stage_state(slot), self.stage(slot));
            let has_period = stage.mechanism.clock().is_some() || stage.mechanism.is_joint();
            if !state.live || has_period && state.closes <= self.now || state.has_deputies || stage.mechanism.is_alone() {
                continue;
            }
            if let Some(body) = self.seats.row(state.row).body.filter(|body| self.scenario.follows_seats(stage, *body)) {
                self.update_electorate(slot, stage, body);
            }
        }
    }

    fn update_electorate(&mut self, slot: Slot, stage: &Stage, body: BodyId) {
        let (proposal, round) = (self.states[slot.idx()].proposal, self.states[slot.idx()].round);
        let is_drawn = self.scenario.panel(stage, round).is_some();
        let (mut has_lost, mut has_gained) = (false, false);
        for run in 0..self.seats.runs(body).len() {
            let (first_seat, parties) = (self.seats.runs(body)[run].seat, self.seats.runs(body)[run].parties());
            for (seat, party) in (first_seat..).zip(parties.map(PartyId::at)) {
                let has_seat = self.parties.active[party.idx()] && self.seats.is_held(body, seat);
                let counts = self.states[slot.idx()].seats(party);
                if counts && !has_seat {
                    has_lost |= self.unseat(slot, stage, party);
                } else if has_seat && !counts && !is_drawn && !self.stands_aside(stage, proposal, party) {
                    self.invite_late(slot, stage, party);
                    has_gained = true;
                }
            }
        }
        // A casting vote can pass to another member while the body stays the same, and an empty stage can get deputies or lapse.
        if has_lost || has_gained || stage.chair.is_some() || self.stage_state(slot).electorate.seats == 0 {
            let state = &mut self.states[slot.idx()].stage_state;
            state.weight = self.seats.weights(Some(state.row));
            // What the former members have taken up comes before their successors again.
            state.tabled &= !(has_lost && has_gained);
            self.recount(slot, body);
            self.call_in_deputies(slot, stage, body);
        }
    }

    /// Takes a former member out of a stage with all that it did there; `false` if the rule keeps its approval.
    fn unseat(&mut self, slot: Slot, stage: &Stage, party: PartyId) -> bool {
        let ProposalState { readers, proposal, .. } = &mut self.states[slot.idx()];
        let keeps_approvals = matches!(&stage.mechanism, Mechanism::Council(rule) if rule.keeps_approvals);
        if keeps_approvals && readers.act[party.idx()] == StageAction::Yes {
            return false;
        }
        readers.clear_away(&mut self.reading_queue, party, slot);
        readers.marks[party.idx()].clear(Flags::MAY_ACT | Flags::SEATED);
        if std::mem::take(&mut readers.act[party.idx()]) != StageAction::None {
            self.events.push(Event::BallotLapsed(party, *proposal));
            self.objections.withdraw(slot, party);
            self.release_bonds(slot, Some(party), true);
        }
        true
    }

    /// Counts the electorate, the ballots and the objections of a stage anew.
    pub(super) fn recount(&mut self, slot: Slot, body: BodyId) {
        let ProposalState { readers, stage_state: state, .. } = &mut self.states[slot.idx()];
        (state.electorate, state.objections, state.pending) = <(Side, Side, Side)>::default();
        (state.count, state.touched) = (Count::default(), true);
        for (run, group) in self.seats.runs(body).iter().zip(&mut state.groups) {
            *group = GroupFacts::default();
            for p in run.parties().filter(|p| readers.marks[*p].any(Flags::SEATED)) {
                let weight = state.weight[p];
                let add_to = |sides: &mut [&mut Side]| sides.iter_mut().for_each(|side| side.add(weight));
                add_to(&mut [&mut state.electorate, &mut group.electorate]);
                match readers.act[p] {
                    StageAction::None => {}
                    StageAction::Yes => state.count.yes.add(weight),
                    StageAction::No => state.count.no.add(weight),
                    StageAction::Abstain => state.count.abstain.add(weight),
                    StageAction::Judged => state.pending.add(weight),
                    StageAction::Stands => add_to(&mut [&mut state.objections, &mut group.objections]),
                    StageAction::Veto => add_to(&mut [&mut state.objections, &mut state.count.no]),
                }
            }
        }
    }
}
