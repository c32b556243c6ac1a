//! Proposals that wait for a stage to open. Some stages do not take everything at once: so many at
//! a time, or one in each period. What waits keeps its order.

use crate::reuse::ReusableBuffer;

use crate::world::{Attention, Bodies, Decisions, Run};
use folkmoot_base::rules::Stage;
use folkmoot_base::rules::tally::moloch;
use folkmoot_base::units::{ProposalId, StageId, Tick};

/// A proposal that enters a stage on a coming morning.
#[derive(Clone, Copy, Debug)]
struct ScheduledOpening {
    opens_at: Tick,
    proposal: ProposalId,
    stage: StageId,
    /// Whether it has been given its period, where the stage lets one in for each.
    has_assigned_period: bool,
}

/// What waits for a stage.
#[derive(Default)]
pub(in crate::world) struct StageQueues {
    openings: Vec<ScheduledOpening>,
    /// Stages that open this evening, at a meeting that has ended the stage before.
    continuations: Vec<(ProposalId, StageId)>,
    /// The last period that was given to a proposal, by stage of a kind.
    last_assigned_period: Vec<Option<u64>>,
}

impl StageQueues {
    /// Nothing waits, and no period has been given to anybody.
    pub(crate) fn restart(&mut self, n_rows: usize) {
        *self = StageQueues {
            openings: self.openings.emptied(),
            continuations: self.continuations.emptied(),
            last_assigned_period: self.last_assigned_period.emptied(),
        };
        self.last_assigned_period.resize(n_rows, None);
    }

    /// A proposal enters a stage on this morning, or when its turn comes.
    pub(crate) fn join(&mut self, proposal: ProposalId, stage: StageId, at: Tick) {
        self.openings.push(ScheduledOpening {
            opens_at: at,
            proposal,
            stage,
            has_assigned_period: false,
        });
    }

    /// Has a proposal enter a stage this evening.
    pub(crate) fn continue_today(&mut self, proposal: ProposalId, stage: StageId) {
        self.continuations.push((proposal, stage));
    }

    /// Returns the next stage that opens this evening, in the order of the agenda.
    pub(crate) fn take_continuation(&mut self) -> Option<(ProposalId, StageId)> {
        (!self.continuations.is_empty()).then(|| self.continuations.remove(0))
    }

    /// A proposal comes back to the stage that it was in, and needs no new period.
    pub(crate) fn rejoin(&mut self, proposal: ProposalId, stage: StageId, at: Tick) {
        self.openings.push(ScheduledOpening {
            opens_at: at,
            proposal,
            stage,
            has_assigned_period: true,
        });
    }

    /// A proposal waits for no stage any more.
    pub(crate) fn leave(&mut self, proposal: ProposalId) {
        self.openings.retain(|opening| opening.proposal != proposal);
    }

    /// As [`StageQueues::rejoin`], but in front of all that waits.
    pub(crate) fn rejoin_in_front(&mut self, proposal: ProposalId, stage: StageId, at: Tick) {
        self.openings.insert(
            0,
            ScheduledOpening { opens_at: at, proposal, stage, has_assigned_period: true },
        );
    }
}

impl Decisions<'_> {
    /// Between two ticks: proposals that a stage has not let in, because it was full or their
    /// period has not begun.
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

    /// Takes the next proposal that may enter its stage out of the queue, looking from the place
    /// `at` on.
    pub(crate) fn take_due_opening(
        &mut self,
        run: &Run,
        bodies: &Bodies,
        at: &mut usize,
    ) -> Option<(ProposalId, StageId)> {
        // Thousands may wait for one stage. Counting its proposals for each would take quadratic time.
        let mut full_row = None;
        while let Some(opening) = self.stage_queues.openings.get(*at).copied() {
            if opening.opens_at <= run.now && self.may_enter_stage(run, bodies, *at, &mut full_row)
            {
                self.stage_queues.openings.remove(*at);
                return Some((opening.proposal, opening.stage));
            }
            *at += 1;
        }
        None
    }

    /// Whether a proposal that is due may enter its stage now. One that is given a later period
    /// waits for that. `full_row` is the last stage that was found full.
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

    /// Counts the proposals in a stage of a kind, up to `most`.
    fn n_in_stage(&self, row: usize, most: usize) -> usize {
        let there = self.open_proposals.open().iter().map(|slot| self.stage_state(*slot));
        there.filter(|state| state.live && state.shared_row == row).take(most).count()
    }
}

impl Decisions<'_> {
    /// Sends a proposal from a stage that has ended to a later one: at the same meeting if that stage
    /// says so, and otherwise on the morning of `next`.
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
