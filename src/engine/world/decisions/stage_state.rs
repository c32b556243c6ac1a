//! The state of one proposal's open stage.
//!
//! It is built when the stage opens, and reuses only the previous stage's allocations. State that
//! must outlast a stage belongs in [`crate::world::decisions::proposal_state::ProposalState`].

use crate::reuse::{ReusableBuffer, take_and_refill, with_defaults};
use crate::world::Seats;
use crate::world::bodies::weight_snapshots::WeightTable;
use folkmoot_base::rules::choice::Mark;
use folkmoot_base::rules::dispute::claim::Claim;
use folkmoot_base::rules::route::Stage;
use folkmoot_base::rules::{Count, GroupFacts, Mechanism, Memory, Side};
use folkmoot_base::units::{PartyId, StageId, Tick, Ticks};
use std::cmp::Reverse;
use std::sync::Arc;

/// The entry in `StageState::run_of` for a group that has no seats in the deciding body.
pub(in crate::world) const NO_SEAT_RUN: u32 = u32::MAX;

/// The deadlines, electorate and tallies of one proposal in one stage.
#[derive(Clone, Debug)]
pub(in crate::world) struct StageState {
    pub stage: StageId,
    /// The stage's row of [`Seats`].
    pub row: usize,
    /// The row of `Seats` that identifies this stage of this kind of decision across all proposers
    /// and versions of the rules.
    pub shared_row: usize,
    /// Whether the stage has opened and not ended.
    pub live: bool,
    pub opened: Tick,
    pub closes: Tick,
    /// The latest tick at which the stage may close, with every possible extension.
    pub latest: Tick,
    /// The first tick in which nobody reads for the stage; [`Tick::NEVER`] while members still do.
    pub stopped: Tick,
    pub touched: bool,
    pub tabled: bool,
    /// Whether a meeting that could have taken the proposal up has not.
    pub is_put_off: bool,
    /// Whether deputies decide, because all members of the body are recused.
    pub has_deputies: bool,
    /// Whether the rule is continuous approval voting, where a proposal replaces the one in force.
    pub for_hat: bool,
    /// Whether ballots are counted by group.
    pub by_group: bool,
    /// Whether a ballot against can be a veto.
    pub takes_vetoes: bool,
    /// Whether a funding round or a joint ballot has chosen the proposal; `None` before the round
    /// ends.
    pub chosen: Option<bool>,
    /// The sum of the readers' judgements when a funding round ends, in units of merit.
    pub appraisal: f64,
    /// Each party's mark for the proposal on a joint ballot; empty under other rules.
    pub ballots: Vec<Mark>,
    /// The state of the bonded claim on the proposal, and of the answers to it.
    pub claim: Claim,
    /// What the stage's rule remembers from earlier ticks.
    pub memory: Memory,
    /// The tick from which only ballots against are accepted; `Tick::NEVER` if there is no such
    /// phase.
    pub only_no_from: Tick,
    /// The number of members who accused the proposer of self-dealing.
    pub accusers: u32,
    /// The number of members who took part; 0 until the stage ends.
    pub took_part: u32,
    pub electorate: Side,
    pub count: Count,
    /// `count` and `objections` without delegated votes, where the rule has delegation.
    pub own_ballots: Option<(Count, Side)>,
    pub objections: Side,
    pub pending: Side,
    pub groups: Vec<GroupFacts>,
    /// Each party's voting weight when the stage opened, or when its electorate last changed.
    pub weight: Arc<WeightTable>,
    /// For each group, the index of its range of seats in the deciding body; [`NO_SEAT_RUN`] if it
    /// has none.
    pub run_of: Vec<u32>,
    /// Each party's delegated weight, where silent seats are represented; else empty.
    pub mandates: Vec<DelegatedWeight>,
    /// The members of groups with a stated turnout who have yet to take part, each with the day on
    /// which it will. Sorted with the earliest last.
    pub expected: Vec<Reverse<(Tick, PartyId)>>,
}

/// The seats and weight that one party's ballot carries under delegation.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::world) struct DelegatedWeight {
    /// The seats and weight that the ballot carries, the party's own included.
    pub side: Side,
    /// Whether the party is silent and a delegate votes for it.
    pub spoken_for: bool,
}

impl StageState {
    /// Creates the state of a proposal that has not entered any stage.
    pub(crate) fn new(n_groups: usize) -> StageState {
        StageState::empty(Arc::default(), vec![NO_SEAT_RUN; n_groups])
    }

    /// Resets the state for a stage that opens at `now`, reusing the previous stage's buffers.
    pub(crate) fn open(
        &mut self,
        id: StageId,
        stage: &Stage,
        seats: &Seats,
        row: usize,
        now: Tick,
    ) {
        let Stage { mechanism, lapses_after, .. } = stage;
        let round_ends = mechanism.ends(now);

        *self = StageState {
            stage: id,
            row,
            shared_row: seats.shared_row(row),
            live: true,
            opened: now,
            closes: end_of(now, mechanism.wakes(), *lapses_after).min(round_ends),
            latest: end_of(now, mechanism.longest_clock(), *lapses_after).min(round_ends),
            stopped: Tick::NEVER,
            // A rule may have its answer although nobody can act: no seat left, approvals out of
            // reach.
            touched: true,
            for_hat: matches!(mechanism, Mechanism::Hat(_)),
            by_group: mechanism.counts_groups(),
            takes_vetoes: mechanism.takes_vetoes(),
            electorate: seats.row(row).electorate,
            ..self.emptied(seats.weights(Some(row)))
        };
        self.groups.extend_from_slice(&seats.row(row).groups);
    }

    /// Returns the state of a stage that has not opened, taking over this state's buffers.
    pub(crate) fn emptied(&mut self, weight: Arc<WeightTable>) -> StageState {
        StageState {
            ballots: self.ballots.emptied(),
            groups: self.groups.emptied(),
            mandates: self.mandates.emptied(),
            expected: self.expected.emptied(),
            ..StageState::empty(weight, take_and_refill(&mut self.run_of, NO_SEAT_RUN))
        }
    }

    /// Creates a blank state. This is not `Default`, which would allocate for the weights whenever
    /// a stage opens.
    fn empty(weight: Arc<WeightTable>, run_of: Vec<u32>) -> StageState {
        with_defaults!(StageState {
            stage: StageId(0), closes: Tick::NEVER, latest: Tick::NEVER, only_no_from: Tick::NEVER, weight, run_of;
            row, shared_row, live, opened, stopped, touched, tabled, is_put_off, has_deputies, for_hat, by_group,
            takes_vetoes, chosen, appraisal, ballots, claim, memory, accusers, took_part,
            electorate, count, own_ballots, objections, pending, groups, mandates, expected
        })
    }

    /// Returns how many seats of the deciding body, counted from the first, can take part;
    /// `u32::MAX` if deputies decide.
    pub(crate) fn n_seats(&self, seats: &Seats) -> u32 {
        if self.has_deputies { u32::MAX } else { seats.row(self.row).seats }
    }

    /// Returns whether party `p` is silent and a delegate votes for it.
    pub(crate) fn is_spoken_for(&self, p: usize) -> bool {
        self.mandates.get(p).is_some_and(|mandate| mandate.spoken_for)
    }

    /// Returns the seats and weight that the act of party `p` counts for: its own, and those
    /// delegated to it.
    pub(crate) fn carries(&self, p: usize) -> Side {
        match self.mandates.get(p) {
            Some(mandate) if mandate.side.seats > 0 => mandate.side,
            Some(_) | None => Side { seats: 1, weight: self.weight[p] },
        }
    }

    /// Returns how long members have been able to read in the stage, at the start of `day`.
    pub(crate) fn had(&self, day: Tick) -> Ticks {
        day.min(self.stopped).since(self.opened)
    }

    /// Returns whether the stage is open, and something has happened in it since this was last
    /// asked.
    pub(crate) fn take_change(&mut self) -> bool {
        self.live && std::mem::take(&mut self.touched)
    }

    /// Replaces the voting weights. The stage must be counted anew afterwards.
    pub(crate) fn reweigh(&mut self, weight: Arc<WeightTable>) {
        self.weight = weight;
    }

    /// Notes whether the proposer has staked the bond for its claim.
    pub(crate) fn note_claim(&mut self, is_made: bool) {
        self.claim.is_missing = !is_made;
    }

    /// Counts a bonded answer in a dispute, and restarts the `window` for the next answer, within
    /// the stage's time limit `patience`.
    pub(crate) fn note_answer(&mut self, now: Tick, window: Ticks, patience: Option<Ticks>) {
        self.claim.answers += 1;
        // An answer comes at the end of a tick, so its full window starts with the next tick.
        self.claim.since = now.since(self.opened) + Ticks(1);
        self.closes = end_of(self.opened, Some(self.claim.since + window), patience);
        self.touched = true;
    }
}

/// Returns when a stage ends: after its rule's `clock` or its time limit `patience`, whichever is
/// shorter, or never if it has neither.
pub(in crate::world) fn end_of(
    opened: Tick,
    clock: Option<Ticks>,
    patience: Option<Ticks>,
) -> Tick {
    match (clock, patience) {
        (Some(clock), Some(patience)) => opened + clock.min(patience),
        (Some(length), None) | (None, Some(length)) => opened + length,
        (None, None) => Tick::NEVER,
    }
}
