//! Opens a stage: resets its state and asks the eligible members.

use crate::event::Event;
use crate::scenario::has_deadline;
use crate::world::World;
use crate::world::attention::readers::{Flags, Readers, StageAction};
use crate::world::decisions::{proposal_state::ProposalState, slot::Slot};
use crate::world::money::stakes::StakeTarget;
use folkmoot_base::rules::route::Stage;
use folkmoot_base::rules::{Asks, Mechanism};
use folkmoot_base::units::{GroupId, PartyId, ProposalId, StageId};
use std::ops::Range;

impl World<'_> {
    /// Opens a stage this morning.
    #[inline(never)]
    pub(in crate::world) fn open_stage(&mut self, proposal: ProposalId, stage_id: StageId) {
        let slot = self.proposals.slot[proposal.idx()];
        let row_idx = self.stage_row_of(proposal, stage_id);
        let stage = &self.route_of(proposal)[stage_id.idx()];
        self.states[slot.idx()].stage_state.open((stage_id, stage), &self.seats, row_idx, self.now);
        self.events.push(Event::StageOpened(proposal, stage_id));
        if stage.mechanism.asks() != Asks::Nothing {
            self.states[slot.idx()].audience = self.seats.row(row_idx).body;
            self.invite_eligible(slot, stage);
        } else {
            self.invite_observers(slot);
        }
        if let Mechanism::Dispute(rule) = &stage.mechanism {
            // The proposer claims that it should pass.
            let made = self.try_place_stake(slot, self.proposals.proposer[proposal.idx()], rule.bond, StakeTarget::Claim);
            self.states[slot.idx()].stage_state.claim.is_missing = !made;
        } else if let Mechanism::Jury(rule) = &stage.mechanism {
            self.open_jury_case(rule, slot);
        }
    }

    /// Everybody entitled may act; those who have not read the proposal find it on their desk.
    fn invite_eligible(&mut self, slot: Slot, stage: &Stage) {
        let row_idx = self.stage_state(slot).row;
        let body = self.seats.row(row_idx).body.expect("a stage that asks has a body");
        let drawn = self.scenario.panel(stage, self.states[slot.idx()].round);
        if let Some(seats) = drawn {
            self.draw_panel(slot, stage, seats);
        }
        for idx in 0..self.seats.runs(body).len() {
            let World { seats, states, parties, .. } = self;
            let (row, run) = (seats.row(row_idx), &seats.runs(body)[idx]);
            let range = run.up_to(row.seats);
            let ProposalState { readers: Readers { marks, act, .. }, stage_state, .. } = &mut states[slot.idx()];
            stage_state.run_of[run.group] = u32::try_from(idx).expect("runs are fewer than seats");
            act[range.clone()].fill(StageAction::None);
            marks[range.end..run.parties().end].iter_mut().for_each(|marks| marks.clear(Flags::SEATED));
            let members = marks[range.clone()].iter_mut().zip(&parties.active[range.clone()]);
            members.for_each(|(marks, active)| marks.seat(*active));
            let group = run.group;
            if drawn.is_some() || self.seats.has_vacancies(body) {
                self.keep_selected(slot, drawn.is_some(), (body, idx), range.clone());
            }
            self.recuse_members(slot, stage, group, range.clone());
            self.ask(slot, stage, group, range);
        }
        self.call_in_deputies(slot, stage, body);
        if stage.at_meeting {
            self.agendas.put_on_agenda(body, slot);
        }
    }

    /// Lays a proposal before those members of a group who may act, unless they hear of it at a meeting.
    #[inline(always)]
    fn ask(&mut self, slot: Slot, stage: &Stage, group: usize, range: Range<usize>) {
        if let Some(turnout) = self.scenario.groups[group].turnout.filter(|_| has_deadline(stage)) {
            self.schedule_turnout(slot, group, range, turnout);
        } else if !stage.at_meeting {
            self.assign_to_readers(slot, group, range);
        }
    }

    /// Gives one more member a say in a stage that is open. The electorate must be counted anew afterwards.
    pub(super) fn invite_late(&mut self, slot: Slot, stage: &Stage, party: PartyId) {
        let (p, group) = (party.idx(), self.parties.group[party.idx()].idx());
        let readers = &mut self.states[slot.idx()].readers;
        readers.clear_away(&mut self.reading_queue, party, slot);
        readers.marks[p].seat(true);
        self.ask(slot, stage, group, p..p + 1);
        if self.scenario.groups[group].alone {
            self.start_reading_today(slot, party);
        }
    }

    /// Only time decides. Those who may protest go on reading, or else those who decided before, if people react to what they learn.
    fn invite_observers(&mut self, slot: Slot) {
        let law = &self.scenario.organisation.vigilance;
        let state = &mut self.states[slot.idx()];
        state.audience = self.scenario.organisation.protest.map(|protest| protest.body).or(state.audience);
        let Some(body) = state.audience.filter(|_| law.reaction.0 > 0.0 || law.candour.num > 0) else { return };
        for idx in 0..self.seats.runs(body).len() {
            let World { seats, states, parties, .. } = self;
            let run = &seats.runs(body)[idx];
            let (group, range) = (run.group, run.parties());
            if !self.scenario.bodies[body.idx()].groups.contains(&GroupId::at(group)) {
                continue;
            }
            let members = states[slot.idx()].readers.marks[range.clone()].iter_mut().zip(&parties.active[range.clone()]);
            members.for_each(|(marks, active)| marks.seat(*active));
            self.assign_to_readers(slot, group, range);
        }
    }
}
