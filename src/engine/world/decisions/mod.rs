//! Decisions: how a proposal is submitted and passes through the stages of its route.

mod admission_queue;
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
    /// By slot.
    pub states: Vec<ProposalState>,
    /// By slot, the route of its proposal.
    pub routes: Vec<&'s Route>,
    /// By source.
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
}

impl<'s> Decisions<'s> {
    /// Nothing has been proposed, and every stream waits with its first idea. Call
    /// `restart_open_proposals` first.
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

    /// The route of a proposal: that of the version under which it entered, or was restarted.
    #[inline]
    pub(crate) fn route_of(&self, run: &Run<'s>, proposal: ProposalId) -> &'s Route {
        &run.day_zero.version(self.proposals.version[proposal.idx()]).kinds
            [self.kind_of(run, proposal).idx()]
        .route
    }

    /// The row of the seats for a stage of a proposal's route.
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

    /// The kind of decision that a proposal asks for.
    pub(crate) fn kind_of(&self, run: &Run, proposal: ProposalId) -> KindId {
        run.day_zero.sources[self.proposals.source[proposal.idx()].idx()].kind
    }

    /// The stream that a proposal came from.
    pub(crate) fn source_of(&self, run: &Run<'s>, proposal: ProposalId) -> &'s Source {
        &run.day_zero.version(self.proposals.version[proposal.idx()]).sources
            [self.proposals.source[proposal.idx()].idx()]
    }
}
