//! Decisions: how a proposal is submitted and passes through the stages of its route.
//!
//! The decision rules live in `folkmoot_base::rules`. This module keeps the state that they judge,
//! and applies their results. A proposal moves through these files:
//!
//! 1. `submission.rs` generates ideas, and `intake.rs` enters them as proposals. `motions.rs` adds
//!    the proposals that events bring about.
//! 2. `admission_queue.rs` and `stage_queues.rs` hold a proposal until it may enter its route and
//!    its next stage.
//! 3. `stage_opening.rs` opens the stage and seats its electorate.
//! 4. `ballots.rs` enters votes and objections.
//! 5. `stage_endings.rs` ends the stage, and `pivotal.rs` finds who was decisive.
//! 6. `outcomes.rs` records what becomes of the proposal.
//!
//! Most other files handle one special case, such as delegation, drawn panels, funding rounds,
//! recusal or a change of seats during a stage.
//!
//! Read `proposal_state.rs` first. State has three lifetimes: a row of `Proposals` lasts for the
//! run and covers all revisions, a `ProposalState` lasts while the proposal is open, and a
//! `StageState` lasts for one stage.
//!
//! A *slot* indexes the tables of open proposals. A decided proposal keeps its slot until the end
//! of the tick, after which the slot is reused, so only a `ProposalId` identifies a proposal for
//! longer. A proposal follows the route of the version of the rules under which it entered or was
//! restarted, which need not be the version in force.

mod admission_queue;
pub(super) mod askers;
mod ballots;
mod continuous_approval;
mod counterfactual_tally;
mod delegated_votes;
mod drawn_panels;
mod electorate;
mod funding_rounds;
mod handover;
pub(super) mod intake;
mod joint_ballots;
pub(super) mod motions;
pub(super) mod objection_rulings;
mod open_proposals;
mod outcomes;
pub(super) mod participation;
mod pivotal;
pub(super) mod proposal_state;
pub(super) mod proposals;
mod recusal;
mod referrals;
mod seat_run_actions;
mod skipped_stages;
pub(super) mod slot;
pub(super) mod stage_endings;
mod stage_opening;
mod stage_queues;
pub(super) mod stage_state;
pub(super) mod submission;

use crate::reuse::emptied;
use crate::scenario::Source;
use crate::world::{Bodies, Proposals, Run};
use admission_queue::AdmissionQueue;
use continuous_approval::Incumbents;
use drawn_panels::Panel;
use folkmoot_base::rules::Route;
use folkmoot_base::units::{KindId, ProposalId, StageId};
use funding_rounds::Rounds;
use objection_rulings::PendingObjections;
use open_proposals::OpenProposals;
use participation::Participation;
use pivotal::PivotalityBuffers;
use proposal_state::ProposalState;
use stage_queues::StageQueues;
use submission::Arrivals;

/// Every proposal, and where each open one stands.
#[derive(Default)]
pub(in crate::world) struct Decisions<'s> {
    pub proposals: Proposals,
    /// The state of each open proposal, by slot.
    pub states: Vec<ProposalState>,
    /// By slot, the route of its proposal.
    pub routes: Vec<&'s Route>,
    /// The stream of ideas of each source.
    pub arrivals: Vec<Arrivals>,
    pub open_proposals: OpenProposals,
    pub stage_queues: StageQueues,
    pub objections: PendingObjections,
    pub incumbents: Incumbents,
    pub participation: Participation,
    admission_queue: AdmissionQueue,
    rounds: Option<Box<Rounds>>,
    drawn_panel: Panel,
    pivot_buffers: PivotalityBuffers,
    /// Whether a caller's voter sees the tallies of open stages.
    pub shows_running_tallies: bool,
}

impl<'s> Decisions<'s> {
    /// Resets the decisions for a new run: nothing is proposed, and every stream has its first idea
    /// ready. Call `restart_open_proposals` first.
    pub(crate) fn restart(&mut self, run: &Run, bodies: &Bodies) {
        *self = Decisions {
            rounds: self.rounds.take().map(Rounds::restarted).or_else(|| Rounds::of(run.day_zero)),
            ..emptied!(self as Decisions:
                proposals, arrivals, objections, admission_queue;
                states, routes, open_proposals, stage_queues, incumbents, participation, drawn_panel, pivot_buffers)
        };
        self.proposals.make_room(run.most_proposals());
        self.participation.restart(bodies.seats.n_rows());
        self.stage_queues.restart(bodies.seats.n_rows());
        self.incumbents.restart(bodies.seats.n_rows());
        self.restart_idea_streams(run);
    }

    /// Returns a proposal's route, in the version of the rules under which it entered or was
    /// restarted.
    #[inline]
    pub(crate) fn route_of(&self, run: &Run<'s>, proposal: ProposalId) -> &'s Route {
        &run.day_zero.version(self.proposals.version[proposal.idx()]).kinds
            [self.kind_of(run, proposal).idx()]
        .route
    }

    /// Returns the stage row for a stage of a proposal's route.
    pub(crate) fn stage_row_of(
        &self,
        bodies: &Bodies,
        proposal: ProposalId,
        stage: StageId,
    ) -> usize {
        bodies.seats.row_in(
            self.proposals.version[proposal.idx()],
            self.proposals.source[proposal.idx()],
            stage,
        )
    }

    /// Returns the kind of decision that a proposal asks for.
    pub(crate) fn kind_of(&self, run: &Run, proposal: ProposalId) -> KindId {
        run.day_zero.sources[self.proposals.source[proposal.idx()].idx()].kind
    }

    /// Returns the source that a proposal came from.
    pub(crate) fn source_of(&self, run: &Run<'s>, proposal: ProposalId) -> &'s Source {
        &run.day_zero.version(self.proposals.version[proposal.idx()]).sources
            [self.proposals.source[proposal.idx()].idx()]
    }
}
