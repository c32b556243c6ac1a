//! The state of an open proposal: what persists across stages, its readers, and its current stage.

use super::motions::Motion;
use super::stage_state::StageState;
use crate::reuse::ReusableBuffer;
use crate::scenario::{Approvers, Scenario};
use crate::world::Subject;
use crate::world::attention::readers::{Flags, Readers, StageAction};
use folkmoot_base::units::{BodyId, GroupId, PartyId, ProposalId, StageId};
use std::sync::Arc;

/// The working state of a proposal while it is open: its current stage, its readers, and what
/// carries over between stages.
#[derive(Clone, Debug)]
pub(in crate::world) struct ProposalState {
    pub proposal: ProposalId,
    /// The stage that is open, or the last that was.
    pub stage_state: StageState,
    /// The number of appeals so far in this stage, each of which is heard by a new jury.
    pub round: u8,
    /// Whether silent readers should judge the proposal again, because distrust of its proposer has
    /// risen or a new speaker has been heard.
    pub doubted: bool,
    /// How conspicuous the proposal is in a reading queue: 1 until somebody objects.
    pub salience: f64,
    /// The body whose members read the proposal: the deciding body or, in a stage that only waits,
    /// a body that may still act on the proposal.
    pub audience: Option<BodyId>,
    /// Whether the proposal has entered its route.
    pub is_admitted: bool,
    /// The bodies whose spending limits apply to the proposal.
    pub approvers: Approvers,
    /// The latest stage to which a spending limit has referred the proposal.
    pub referred_to: Option<StageId>,
    /// Whether anybody has accused the proposer of self-dealing in a stage that has ended.
    pub is_accused: bool,
    pub motion: Option<Motion>,
    /// For a motion to change the rules: its effect on each party's voting power and on the
    /// purpose, in units of merit. Empty for any other proposal.
    pub voting_power_gains: Vec<f64>,
    /// The share that each group's wishes have in the proposal's direction. Empty for a motion, and
    /// for a proposal of the adversary's.
    pub target_shares: Vec<(GroupId, f64)>,
    /// The merit that the proposal would have if no money were diverted.
    pub cover_merit: f64,
    pub readers: Readers,
}

impl ProposalState {
    /// Creates the state of a proposal before its first stage.
    pub(crate) fn new(proposal: ProposalId, scenario: &Scenario) -> ProposalState {
        ProposalState::from_parts(
            proposal,
            StageState::new(scenario.groups.len()),
            Readers::new(scenario),
        )
    }

    /// Resets the state of a decided proposal for a new proposal, keeping the buffers.
    pub(crate) fn restart(&mut self, proposal: ProposalId) {
        let weight = Arc::clone(&self.stage_state.weight);
        let restarted = ProposalState::from_parts(
            proposal,
            self.stage_state.emptied(weight),
            self.readers.restarted(),
        );
        let voting_power_gains = self.voting_power_gains.emptied();
        let target_shares = self.target_shares.emptied();
        *self = ProposalState { voting_power_gains, target_shares, ..restarted };
    }

    fn from_parts(
        proposal: ProposalId,
        stage_state: StageState,
        readers: Readers,
    ) -> ProposalState {
        ProposalState {
            proposal,
            stage_state,
            round: 0,
            doubted: false,
            salience: 1.0,
            audience: None,
            is_admitted: false,
            approvers: Approvers::default(),
            referred_to: None,
            is_accused: false,
            motion: None,
            voting_power_gains: Vec::new(),
            target_shares: Vec::new(),
            cover_merit: 0.0,
            readers,
        }
    }

    /// Removes party `p`, who has not acted yet, from the stage's electorate. Returns `false` if
    /// the party could no longer act, or had no seat that was counted.
    ///
    /// * `run`: the entry of the party's group in `StageState::run_of`.
    pub(crate) fn give_up(&mut self, p: usize, run: u32) -> bool {
        let ProposalState {
            readers,
            stage_state: StageState { electorate, groups, weight, .. },
            ..
        } = self;
        if !readers.marks[p].take(Flags::MAY_ACT) {
            return false;
        }
        readers.marks[p].clear(Flags::SEATED);
        // Whoever only reads has no seat that was counted.
        let Some(group) = groups.get_mut(run as usize) else { return false };
        [electorate, &mut group.electorate].into_iter().for_each(|side| side.take(weight[p]));
        true
    }

    /// Returns whether a party is entitled to act in the stage that was last open to its body.
    pub(crate) fn seats(&self, party: PartyId) -> bool {
        self.readers.has(party, Flags::SEATED)
    }

    /// Entitles a party to act in the open stage.
    pub(crate) fn seat(&mut self, party: PartyId) {
        self.readers.marks[party.idx()].seat(true);
    }

    /// Takes a party out of the open stage, erases its act, and returns whether it had acted there.
    /// The tallies are not updated.
    pub(crate) fn unseat(&mut self, party: PartyId) -> bool {
        self.readers.marks[party.idx()].clear(Flags::MAY_ACT | Flags::SEATED);
        std::mem::take(&mut self.readers.act[party.idx()]) != StageAction::None
    }

    /// Closes the stage, and clears the members' acts in it.
    pub(crate) fn stop_stage(&mut self) {
        self.stage_state.live = false;
        self.readers.act.fill(StageAction::None);
    }

    /// Stores what the change in a new motion would do to each reader's voting power.
    pub(crate) fn set_voting_power_gains(&mut self, gains: &[f64]) {
        self.voting_power_gains.extend_from_slice(gains);
    }

    /// Stores the share that each group's wishes have in the direction of a new proposal.
    pub(crate) fn note_target_shares(&mut self, shares: &[(GroupId, f64)]) {
        self.target_shares.extend_from_slice(shares);
    }

    /// Notes that a spending limit refers the proposal to `stage`. Returns `false` if the proposal
    /// has been referred that far before.
    pub(crate) fn try_note_referral(&mut self, stage: StageId) -> bool {
        let is_further = Some(stage) > self.referred_to;
        self.referred_to = self.referred_to.max(Some(stage));
        is_further
    }

    /// Sets the merit that readers expect of a motion before reading it to `prior(subject)`. Does
    /// nothing for other proposals.
    pub(crate) fn presume(&mut self, prior: impl Fn(Subject) -> f64) {
        self.motion.iter_mut().for_each(|motion| motion.prior = prior(motion.subject));
    }
}
