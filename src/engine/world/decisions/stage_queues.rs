//! Proposals that wait for a stage to open. Some stages admit only a fixed number of proposals at a
//! time, or one in each period. Waiting proposals keep their order.

use crate::event::{Event, Obstacle};
use crate::reuse::ReusableBuffer;
use crate::world::{Attention, Bodies, Decisions, Run};
use folkmoot_base::rules::Stage;
use folkmoot_base::rules::tally::moloch;
use folkmoot_base::units::{ProposalId, StageId, Tick};

/// A proposal that is to enter a stage at the start of a coming tick.
#[derive(Clone, Copy, Debug)]
struct ScheduledOpening {
    opens_at: Tick,
    proposal: ProposalId,
    stage: StageId,
    /// Whether the proposal needs no new period in a stage that admits one proposal in each period:
    /// it has been given one, or is returning to the stage.
    has_assigned_period: bool,
    /// Whether the proposal was due, and the stage did not admit it.
    is_put_off: bool,
}

impl ScheduledOpening {
    fn new(proposal: ProposalId, stage: StageId, opens_at: Tick) -> ScheduledOpening {
        ScheduledOpening {
            opens_at,
            proposal,
            stage,
            has_assigned_period: false,
            is_put_off: false,
        }
    }

    /// Returns the opening for a proposal that returns to its stage.
    fn again(proposal: ProposalId, stage: StageId, at: Tick) -> ScheduledOpening {
        ScheduledOpening { has_assigned_period: true, ..ScheduledOpening::new(proposal, stage, at) }
    }
}

/// The proposals that wait to enter a stage.
#[derive(Default)]
pub(in crate::world) struct StageQueues {
    openings: Vec<ScheduledOpening>,
    /// Stages that open at the end of this tick, at the meeting that ended the previous stage.
    continuations: Vec<(ProposalId, StageId)>,
    /// The last period that was given to a proposal, by stage of a kind.
    last_assigned_period: Vec<Option<u64>>,
}

impl StageQueues {
    /// Empties the queues and forgets the assigned periods, for a new run.
    pub(crate) fn restart(&mut self, n_rows: usize) {
        *self = StageQueues {
            openings: self.openings.emptied(),
            continuations: self.continuations.emptied(),
            last_assigned_period: self.last_assigned_period.emptied(),
        };
        self.last_assigned_period.resize(n_rows, None);
    }

    /// Queues a proposal to enter a stage at the start of tick `at`, or later when its turn comes.
    pub(crate) fn join(&mut self, proposal: ProposalId, stage: StageId, at: Tick) {
        self.openings.push(ScheduledOpening::new(proposal, stage, at));
    }

    /// Queues a proposal to enter a stage at the end of this tick, at the same meeting.
    pub(crate) fn continue_today(&mut self, proposal: ProposalId, stage: StageId) {
        self.continuations.push((proposal, stage));
    }

    /// Removes and returns the next stage that opens at the end of this tick, in the order of the
    /// agenda.
    pub(crate) fn take_continuation(&mut self) -> Option<(ProposalId, StageId)> {
        (!self.continuations.is_empty()).then(|| self.continuations.remove(0))
    }

    /// Removes and returns the proposal that has waited longest, whenever its stage would open.
    pub(crate) fn take_first(&mut self) -> Option<(ProposalId, StageId)> {
        let first = (!self.openings.is_empty()).then(|| self.openings.remove(0))?;
        Some((first.proposal, first.stage))
    }

    /// Queues a proposal to return to the stage that it was in, without waiting for a new period.
    pub(crate) fn rejoin(&mut self, proposal: ProposalId, stage: StageId, at: Tick) {
        self.openings.push(ScheduledOpening::again(proposal, stage, at));
    }

    /// Removes a proposal from the queue of any stage that it waits for.
    pub(crate) fn leave(&mut self, proposal: ProposalId) {
        self.openings.retain(|opening| opening.proposal != proposal);
    }

    /// Queues a proposal as [`StageQueues::rejoin`] does, but ahead of all waiting proposals.
    pub(crate) fn rejoin_in_front(&mut self, proposal: ProposalId, stage: StageId, at: Tick) {
        self.openings.insert(0, ScheduledOpening::again(proposal, stage, at));
    }
}

impl Decisions<'_> {
    /// Returns the proposals that a stage has not admitted, because it was full or their period has
    /// not begun. Call this between two ticks.
    pub(crate) fn queued(&self, run: &Run) -> impl Iterator<Item = (ProposalId, StageId)> {
        let is_held = |opening: &&ScheduledOpening| {
            let stage = &self.route_of(run, opening.proposal)[opening.stage.idx()];
            opening.opens_at < run.now || opening.has_assigned_period && stage.one_per.is_some()
        };
        self.stage_queues
            .openings
            .iter()
            .filter(is_held)
            .map(|opening| (opening.proposal, opening.stage))
    }

    /// Removes from the queue, and returns, the next proposal that may enter its stage now. The
    /// search starts at index `at` and advances it. Proposals that are passed over may be assigned
    /// their period.
    pub(crate) fn take_due_opening(
        &mut self,
        run: &Run,
        bodies: &Bodies,
        events: &mut Vec<Event>,
        at: &mut usize,
    ) -> Option<(ProposalId, StageId)> {
        // Thousands may wait for one stage. Counting its proposals for each would take quadratic
        // time.
        let mut full_row = None;
        while let Some(opening) = self.stage_queues.openings.get(*at).copied() {
            if opening.opens_at <= run.now {
                if self.may_enter_stage(run, bodies, *at, &mut full_row) {
                    self.stage_queues.openings.remove(*at);
                    return Some((opening.proposal, opening.stage));
                }
                if !opening.is_put_off {
                    self.stage_queues.openings[*at].is_put_off = true;
                    events.push(Event::PutOff(opening.proposal, Obstacle::Queue));
                }
            }
            *at += 1;
        }
        None
    }

    /// Returns whether a proposal that is due may enter its stage now. In a stage that admits one
    /// in each period, the first call assigns the period, and the proposal waits for it.
    ///
    /// `full_row` caches the last stage that was found full.
    fn may_enter_stage(
        &mut self,
        run: &Run,
        bodies: &Bodies,
        opening: usize,
        full_row: &mut Option<usize>,
    ) -> bool {
        let asked = self.stage_queues.openings[opening];
        let stage = &self.route_of(run, asked.proposal)[asked.stage.idx()];
        if let Some(period) = stage.one_per.filter(|_| !asked.has_assigned_period) {
            // Periods are counted for a stage of a kind, whoever proposes.
            let row = self.kind_stage_row(bodies, asked.proposal, asked.stage);
            let now = u64::from(run.now.0 / period.0.max(1));
            let starts = moloch::starts(now, self.stage_queues.last_assigned_period[row]);
            self.stage_queues.last_assigned_period[row] = Some(starts);
            let at = u32::try_from(starts)
                .ok()
                .and_then(|starts| starts.checked_mul(period.0))
                .map_or(Tick::NEVER, Tick);
            self.stage_queues.openings[opening].opens_at = at;
            self.stage_queues.openings[opening].has_assigned_period = true;
            return false;
        }

        let Some(most) = stage.at_a_time else { return true };
        let row = self.kind_stage_row(bodies, asked.proposal, asked.stage);
        let is_full =
            *full_row == Some(row) || self.n_in_stage(row, most as usize) >= most as usize;
        if is_full {
            *full_row = Some(row);
        }
        !is_full
    }

    /// Counts, up to `most`, the proposals whose open stage has `row` as its
    /// `StageState::shared_row`.
    fn n_in_stage(&self, row: usize, most: usize) -> usize {
        let there = self.open_proposals.open().iter().map(|slot| self.stage_state(*slot));
        there.filter(|state| state.live && state.shared_row == row).take(most).count()
    }
}

impl Decisions<'_> {
    /// Queues a proposal for the stage `later`, from the start of tick `next`. The proposal goes on
    /// today instead if `later` is to be held at the same meeting, and both it and `ended` are
    /// decided at meetings that took place today.
    pub(crate) fn queue_for_stage(
        &mut self,
        run: &Run,
        attention: &Attention,
        proposal: ProposalId,
        later: StageId,
        ended: &Stage,
        next: Tick,
    ) {
        let stage = &self.route_of(run, proposal)[later.idx()];
        let has_met = |stage: &Stage| {
            let body = stage.decider.body(self.source_of(run, proposal).own_body);
            stage.at_meeting && body.is_some_and(|body| attention.agendas.has_met(body, run.now))
        };

        if stage.is_at_same_meeting && has_met(ended) && has_met(stage) {
            self.stage_queues.continue_today(proposal, later);
        } else {
            self.stage_queues.join(proposal, later, next);
        }
    }
}
