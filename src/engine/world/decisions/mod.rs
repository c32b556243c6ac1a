//! Decisions: how a proposal is submitted and passes through the stages of its route.

pub(super) mod admission_queue;
pub(super) mod continuous_approval;
mod counterfactual_tally;
pub(super) mod deadlocks;
mod electorate;
pub(super) mod funding_rounds;
pub(super) mod joint_ballots;
pub(super) mod juries;
pub(super) mod motions;
pub(super) mod objection_rulings;
pub(super) mod open_proposals;
pub(super) mod participation;
pub(super) mod pivotal;
pub(super) mod proposal_state;
pub(super) mod proposals;
pub(super) mod recusal;
mod seat_run_actions;
mod skipped_stages;
pub(super) mod slot;
pub(super) mod stage_endings;
pub(super) mod stage_opening;
pub(super) mod stage_queues;
pub(super) mod stage_state;
pub(super) mod submission;
pub(super) mod withdrawal;
