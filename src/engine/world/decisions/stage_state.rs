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

/// The run of groups that do not sit in the body.
pub(in crate::world) const NO_SEAT_RUN: u32 = u32::MAX;

/// One stage of one proposal.
#[derive(Clone, Debug)]
pub(in crate::world) struct StageState {
    pub stage: StageId,
    /// Its row of [`Seats`].
    pub row: usize,
    /// The row that stands for this stage of its kind, whoever proposes and in whichever version.
    pub shared_row: usize,
    /// Whether it has opened and not ended.
    pub live: bool,
    pub opened: Tick,
    pub closes: Tick,
    /// The latest that it may close, if what extends it comes about.
    pub latest: Tick,
    /// The morning from which on nobody reads for the stage; [`Tick::NEVER`] while they do.
    pub stopped: Tick,
    pub touched: bool,
    pub tabled: bool,
    /// Whether deputies decide, because all members of the body stand aside.
    pub has_deputies: bool,
    /// Whether it would take the place of what is in force.
    pub for_hat: bool,
    /// Whether ballots are counted by group.
    pub by_group: bool,
    /// Whether a ballot against can be a veto.
    pub takes_vetoes: bool,
    /// Whether its round has chosen it; `None` before the round ends.
    pub chosen: Option<bool>,
    /// By party, what ballots say of it where it is compared with others; else empty.
    pub ballots: Vec<Mark>,
    /// What is staked on it.
    pub claim: Claim,
    /// What the rule noted on the evenings before.
    pub memory: Memory,
    /// From when on only ballots against are taken.
    pub only_no_from: Tick,
    /// Those who named self-dealing.
    pub accusers: u32,
    /// Those who took part; 0 until it ends.
    pub took_part: u32,
    pub electorate: Side,
    pub count: Count,
    /// `count` and `objections` without delegated votes, where the rule has delegation.
    pub own_ballots: Option<(Count, Side)>,
    pub objections: Side,
    pub pending: Side,
    pub groups: Vec<GroupFacts>,
    /// What each party weighed when it opened, or when its electorate last changed.
    pub weight: Arc<WeightTable>,
    /// By group: its run of seats in the body; [`NO_SEAT_RUN`] without one.
    pub run_of: Vec<u32>,
    /// By party, where silent seats are represented; else empty.
    pub mandates: Vec<DelegatedWeight>,
    /// Members with a given turnout who are still to come, with their day; the next is the last.
    pub expected: Vec<Reverse<(Tick, PartyId)>>,
}

/// What a ballot carries besides its own seat, and whether somebody else's ballot carries this one.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::world) struct DelegatedWeight {
    /// With its own.
    pub side: Side,
    /// Whether it is silent and another speaks for it.
    pub spoken_for: bool,
}

impl StageState {
    /// Before the first stage.
    pub(crate) fn new(n_groups: usize) -> StageState {
        StageState::empty(Arc::default(), vec![NO_SEAT_RUN; n_groups])
    }

    /// A stage opens this morning, in the room of the last.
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

    /// One that has not opened, in the room of this.
    pub(crate) fn emptied(&mut self, weight: Arc<WeightTable>) -> StageState {
        StageState {
            ballots: self.ballots.emptied(),
            groups: self.groups.emptied(),
            mandates: self.mandates.emptied(),
            expected: self.expected.emptied(),
            ..StageState::empty(weight, take_and_refill(&mut self.run_of, NO_SEAT_RUN))
        }
    }

    /// Not `Default`, which would allocate for the weights whenever a stage opens.
    fn empty(weight: Arc<WeightTable>, run_of: Vec<u32>) -> StageState {
        with_defaults!(StageState {
            stage: StageId(0), closes: Tick::NEVER, latest: Tick::NEVER, only_no_from: Tick::NEVER, weight, run_of;
            row, shared_row, live, opened, stopped, touched, tabled, has_deputies, for_hat, by_group, takes_vetoes, chosen,
            ballots, claim, memory, accusers, took_part,
            electorate, count, own_ballots, objections, pending, groups, mandates, expected
        })
    }

    /// Returns how many of the first seats of its body can take part.
    pub(crate) fn n_seats(&self, seats: &Seats) -> u32 {
        if self.has_deputies { u32::MAX } else { seats.row(self.row).seats }
    }

    /// Whether a party is silent and another speaks for it.
    pub(crate) fn is_spoken_for(&self, p: usize) -> bool {
        self.mandates.get(p).is_some_and(|mandate| mandate.spoken_for)
    }

    /// What the party's act counts for: its own seat, and those that it speaks for.
    pub(crate) fn carries(&self, p: usize) -> Side {
        match self.mandates.get(p) {
            Some(mandate) if mandate.side.seats > 0 => mandate.side,
            Some(_) | None => Side { seats: 1, weight: self.weight[p] },
        }
    }

    /// Days of reading that the stage has had on the morning of `day`.
    pub(crate) fn had(&self, day: Tick) -> Ticks {
        day.min(self.stopped).since(self.opened)
    }

    /// Returns whether the stage is open, and something has happened in it since this was last
    /// asked.
    pub(crate) fn take_change(&mut self) -> bool {
        self.live && std::mem::take(&mut self.touched)
    }

    /// Other weights count. The stage must be counted anew afterwards.
    pub(crate) fn reweigh(&mut self, weight: Arc<WeightTable>) {
        self.weight = weight;
    }

    /// Notes whether the proposer has staked the bond for its claim.
    pub(crate) fn note_claim(&mut self, is_made: bool) {
        self.claim.is_missing = !is_made;
    }

    /// Somebody has answered the claim that stood, so the window for answers begins again.
    pub(crate) fn note_answer(&mut self, now: Tick, window: Ticks, patience: Option<Ticks>) {
        self.claim.answers += 1;
        // What is said in the evening has all of its days from the next morning on.
        self.claim.since = now.since(self.opened) + Ticks(1);
        self.closes = end_of(self.opened, Some(self.claim.since + window), patience);
        self.touched = true;
    }
}

/// When a stage ends that opened at a moment: with its clock or with everybody's patience,
/// whichever comes first.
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
