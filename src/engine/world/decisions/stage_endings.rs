//! Evaluates and closes stages, and moves proposals on or out of their route.
//!
#![doc = include_str!("../../description/routes.md")]

use crate::event::{Event, Outcome};
use crate::world::World;
use crate::world::attention::readers::StageAction;
use crate::world::decisions::stage_state::{StageState, end_of};
use crate::world::decisions::{proposal_state::ProposalState, slot::Slot};
use folkmoot_base::rules::route::{self, Ending, Stage, Step};
use folkmoot_base::rules::{Asks, Facts, GroupFacts, Mechanism, Memory, Setting};
use folkmoot_base::units::{Money, ProposalId, StageId, Tick, Ticks};

/// What a revision leaves of a proposal's course step on each axis.
const REVISION_STEP_FACTOR: f64 = 0.5;

impl<'s> World<'s> {
    /// The morning: stages whose clock has run out are judged, stages that are due open, until nothing is left to do.
    pub(crate) fn advance_stage_clocks(&mut self) {
        if std::mem::take(&mut self.seats.have_changed_hands) {
            self.update_electorates();
        }
        loop {
            let opened = self.open_due_stages();
            self.close_funding_rounds();
            let mut ended = false;
            for at in 0..self.open_proposals.open().len() {
                let slot = self.open_proposals.open()[at];
                let stage_state = self.stage_state(slot);
                if stage_state.live && stage_state.closes <= self.now {
                    self.close_expired_stage(slot);
                    self.evaluate_stage(slot, self.now);
                    ended |= !self.stage_state(slot).live;
                }
            }
            if !opened && !ended {
                return;
            }
        }
    }

    /// The evening: stages in which somebody did something today are judged; what follows from it opens tomorrow.
    pub(crate) fn evaluate_changed_stages(&mut self) {
        self.record_silent_consent();
        self.close_hearings();
        for at in 0..self.open_proposals.open().len() {
            let slot = self.open_proposals.open()[at];
            let stage_state = &mut self.states[slot.idx()].stage_state;
            if stage_state.live && std::mem::take(&mut stage_state.touched) {
                let Stage { mechanism, lapses_after, .. } = self.stage(slot);
                if let Mechanism::Dispute(rule) = mechanism {
                    self.post_counter_answer((rule, *lapses_after), slot);
                }
                self.evaluate_stage(slot, self.now + Ticks(1));
            }
        }
    }

    /// The stage of the route that a standing is in.
    #[inline]
    pub(in crate::world) fn stage(&self, slot: Slot) -> &'s Stage {
        let ProposalState { proposal, stage_state: StageState { stage, .. }, .. } = self.states[slot.idx()];
        debug_assert!(std::ptr::eq(self.routes[slot.idx()], self.route_of(proposal)), "the slot has its proposal's route");
        &self.routes[slot.idx()][stage.idx()]
    }

    /// The stage that is open for a proposal, or the last that was.
    pub(in crate::world) fn stage_state(&self, slot: Slot) -> &StageState {
        &self.states[slot.idx()].stage_state
    }

    /// The clock has run out: nobody reads for this stage any more. The closing moment does not count.
    fn close_expired_stage(&mut self, slot: Slot) {
        if self.stage_state(slot).stopped < Tick::NEVER || self.stage(slot).mechanism.clock().is_none() {
            return;
        }
        // A window of no length closes on the morning it opened: whoever was asked then is not asked twice by the next stage.
        self.finished_reads.retain(|(_, asked)| *asked != slot);
        self.stop_proposal_reading(slot, self.now);
    }

    /// Takes a proposal off all desks and agendas; what readers have done so far is kept.
    pub(in crate::world) fn stop_proposal_reading(&mut self, slot: Slot, morning: Tick) {
        if self.stage_state(slot).stopped < Tick::NEVER {
            return;
        }
        self.stop_reading(slot, morning);
        if let Some(body) = self.seats.row(self.stage_state(slot).row).body {
            self.agendas.take_off_agenda(body, slot);
        }
    }

    /// Asks the rule, and ends the stage if it has an answer. Stages that follow open at `next`.
    fn evaluate_stage(&mut self, slot: Slot, next: Tick) {
        let stage = self.stage(slot);
        if let Some(rule) = stage.mechanism.delegation() {
            self.count_with_delegates(rule, slot);
        }
        if stage.mechanism.counts_groups() {
            self.count_by_group(slot);
        }
        let state = &self.states[slot.idx()];
        let mut facts = self.facts(state, &state.stage_state.groups);
        if let Some(memory) = stage.mechanism.remember(&facts) {
            facts.memory = memory;
        }
        let ending = stage.ending(&facts).or_else(|| self.has_nobody_to_meet(slot).then_some(Ending::Lapse));
        let memory = facts.memory;
        self.store_rule_memory(stage, slot, memory);
        if let Some(ending) = ending {
            self.end_stage(slot, ending, next);
        }
    }

    /// Returns whether a stage waits for a meeting of a body whose members all stand aside.
    fn has_nobody_to_meet(&self, slot: Slot) -> bool {
        let (state, seats) = (self.stage_state(slot), &self.seats);
        let is_empty = state.electorate.seats == 0 && self.stage(slot).at_meeting;
        is_empty && seats.row(state.row).electorate.seats > 0 && !seats.have_changed_hands
    }

    /// What the rule may know of an open stage.
    pub(in crate::world) fn facts<'g>(&self, state: &ProposalState, groups: &'g [GroupFacts]) -> Facts<'g> {
        let stage_state = &state.stage_state;
        let (at, row) = (state.proposal.idx(), self.seats.shared_row(stage_state.row));
        Facts {
            elapsed: self.now.since(stage_state.opened),
            electorate: stage_state.electorate,
            count: stage_state.count,
            own_ballots: stage_state.own_ballots,
            objections: stage_state.objections,
            pending: stage_state.pending,
            groups,
            tabled: stage_state.tabled,
            usual_turnout: self.participation.usual(row),
            memory: stage_state.memory,
            setting: Setting {
                held: self.is_submission_on_hold(self.proposals.submitted[at]),
                still: Some(self.seats.row(stage_state.row).electorate),
                in_force: self.incumbents.approval(row),
                asked: self.proposals.cost[at],
                pool: self.treasury.free(),
                chosen: stage_state.chosen,
                claim: stage_state.claim,
            },
        }
    }

    /// Keeps what the rule noted, and moves the end of the stage where that moves it.
    fn store_rule_memory(&mut self, stage: &Stage, slot: Slot, memory: Memory) {
        let stage_state = &mut self.states[slot.idx()].stage_state;
        if stage_state.memory == memory {
            return;
        }
        stage_state.memory = memory;
        stage_state.closes = end_of(stage_state.opened, stage.mechanism.wakes_after(memory), stage.lapses_after);
        stage_state.only_no_from =
            stage.mechanism.takes_only_no_from(memory).map_or(Tick::NEVER, |from| stage_state.opened + from);
    }

    fn end_stage(&mut self, slot: Slot, ending: Ending, next: Tick) {
        self.stop_proposal_reading(slot, next);
        self.objections.dismiss(slot);
        // Bonds of objections that nobody ruled on are paid back.
        self.release_bonds(slot, None, true);
        let stage = self.stage(slot);
        if self.records_pivotality() {
            self.record_pivotality(stage, slot, ending);
        }
        let part = self.record_turnout(stage, slot);
        self.note_participation(stage, slot);
        self.states[slot.idx()].stage_state.took_part = part;
        let proposal = self.states[slot.idx()].proposal;
        let StageState { stage: stage_id, row: row_idx, .. } = *self.stage_state(slot);
        self.record_stage_result(stage, slot);
        if ending == Ending::Pass && self.stage_state(slot).for_hat {
            self.replace_incumbent(slot);
        }
        let appeal = match &stage.mechanism {
            Mechanism::Jury(rule) if self.close_jury_round(rule, slot, ending) => Some(rule.appeal_takes),
            _ => None,
        };
        let state = &mut self.states[slot.idx()];
        state.stage_state.live = false;
        state.is_accused |= state.stage_state.accusers > 0;
        state.readers.act.fill(StageAction::None);
        self.events.push(Event::StageEnded(proposal, stage_id, ending));
        let at = proposal.idx();
        let source = self.source_of(proposal);
        let is_asked = stage.mechanism.asks() != Asks::Nothing;
        if let Some(body) = self.states[slot.idx()].audience.filter(|_| is_asked && ending == Ending::Pass) {
            self.announce_passed_proposal(slot, body, stage.at_meeting);
        }
        let approvers = &mut self.states[slot.idx()].approvers;
        *approvers = approvers.after(stage, source.own_body, ending);
        let is_own = !is_asked || self.seats.row(row_idx).body.is_none_or(|body| body == source.own_body);
        self.proposals.local[at] &= is_own;
        if let Some(cell) = source.cell().filter(|_| !is_own && part > 0) {
            self.correct_cell_drift(cell);
        }
        if let Some(takes) = appeal {
            self.save_reading_progress(slot);
            self.stage_queues.rejoin(proposal, stage_id, next + takes);
            return;
        }
        self.advance_on_route(slot, (stage_id, ending), next);
    }

    /// Where the proposal goes from the stage that has ended.
    fn advance_on_route(&mut self, slot: Slot, (stage_id, ending): (StageId, Ending), next: Tick) {
        let proposal = self.states[slot.idx()].proposal;
        let at = proposal.idx();
        let route = self.route_of(proposal);
        let step = route::advance(route, stage_id, ending, self.proposals.cost[at], self.proposals.revisions[at]);
        let step = self.skip_stages(proposal, step);
        if matches!(step, Step::Enter(_) | Step::Escalate(_) | Step::Revise(..)) {
            self.save_reading_progress(slot);
        }
        if !matches!(step, Step::Escalate(_)) {
            self.settle_stakes(proposal, Some(stage_id), ending == Ending::Pass);
        }
        if matches!(step, Step::Rejected | Step::Lapsed | Step::Withdrawn) && self.proposals.subject[at].is_none() {
            let is_accused = self.states[slot.idx()].is_accused;
            self.proposals.suspected[at] = is_accused || self.proposals.told[at];
            if is_accused {
                self.report_accusation(proposal);
            }
        }
        match step {
            Step::Enter(stage) => self.stage_queues.join(proposal, stage, next),
            Step::Escalate(stage) => {
                self.events.push(Event::Escalated(proposal, stage));
                self.stage_queues.join(proposal, stage, next);
            }
            Step::Revise(stage, takes) => {
                self.revise(proposal);
                self.stage_queues.join(proposal, stage, next + takes);
            }
            Step::Passed => self.open_proposals.accept(proposal),
            Step::Rejected => self.finalize_proposal(proposal, Outcome::Rejected),
            Step::Lapsed => self.finalize_proposal(proposal, Outcome::Lapsed),
            Step::Withdrawn => self.finalize_proposal(proposal, Outcome::Withdrawn),
        }
    }

    /// The proposer concedes a part of the step. A theft stays as harmful as it was, and a motion neither good nor harmful.
    fn revise(&mut self, proposal: ProposalId) {
        let at = proposal.idx();
        self.proposals.revisions[at] += 1;
        self.proposals.step[at].iter_mut().for_each(|axis| *axis *= REVISION_STEP_FACTOR);
        self.proposals.pull[at] *= REVISION_STEP_FACTOR;
        if self.proposals.subject[at].is_none() && self.proposals.diverted[at] == Money(0) {
            self.proposals.worth[at] = self.proposals.merit[at] + self.position.worth_of(&self.remaining_step(at));
        }
        self.sentiment.forget_objections(proposal);
        self.events.push(Event::Revised(proposal));
    }

    /// The row that stands for a stage of a proposal's kind, whoever proposes and in whichever version.
    pub(in crate::world) fn kind_stage_row(&self, proposal: ProposalId, stage: StageId) -> usize {
        self.seats.shared_row(self.stage_row_of(proposal, stage))
    }
}
