//! The state of an open proposal: what persists across stages, its readers, and its current stage.

use super::motions::Motion;
use super::stage_state::StageState;
use crate::reuse::ReusableBuffer;
use crate::scenario::{Approvers, Scenario};
use crate::world::Subject;
use crate::world::attention::readers::{Flags, Readers, StageAction};
use folkmoot_base::units::{BodyId, GroupId, PartyId, ProposalId, StageId};
use std::sync::Arc;

/// An open proposal.
#[derive(Clone, Debug)]
pub(in crate::world) struct ProposalState {
    pub proposal: ProposalId,
    /// The stage that is open, or the last that was.
    pub stage_state: StageState,
    /// Appeals so far in this stage: each is a sitting of its own.
    pub round: u8,
    /// Whether its proposer has been caught since anybody looked.
    pub doubted: bool,
    /// How conspicuous it is on a desk: 1 until somebody objects.
    pub salience: f64,
    /// Whose members read it: those who decide, and while only time does, those who may still do
    /// something about it.
    pub audience: Option<BodyId>,
    /// Whether it has entered its route.
    pub is_admitted: bool,
    /// The bodies whose spending limits apply to it.
    pub approvers: Approvers,
    /// The latest stage to which a limit has referred it.
    pub referred_to: Option<StageId>,
    /// Whether anybody has named self-dealing in a stage that has ended.
    pub is_accused: bool,
    pub motion: Option<Motion>,
    /// By party, what a change would do to its say and to the purpose, in units of merit; empty for
    /// anything else.
    pub voting_power_gains: Vec<f64>,
    /// The shares of groups in its target; empty for a motion, or a proposal of the adversary's.
    pub target_shares: Vec<(GroupId, f64)>,
    /// Its merit if nothing were diverted.
    pub cover_merit: f64,
    pub readers: Readers,
}

impl ProposalState {
    /// A proposal before its first stage.
    pub(crate) fn new(proposal: ProposalId, scenario: &Scenario) -> ProposalState {
        ProposalState::from_parts(
            proposal,
            StageState::new(scenario.groups.len()),
            Readers::new(scenario),
        )
    }

    /// Another proposal takes the place of one that is decided.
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

    /// A seat that has not spoken yet is no longer waited for; `false` if it had no say any more.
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

    /// Whether a party is entitled in the stage that was last open to its body.
    pub(crate) fn seats(&self, party: PartyId) -> bool {
        self.readers.has(party, Flags::SEATED)
    }

    /// Gives a party a say in the open stage.
    pub(crate) fn seat(&mut self, party: PartyId) {
        self.readers.marks[party.idx()].seat(true);
    }

    /// Takes a party out of the open stage, and returns whether it had acted there.
    pub(crate) fn unseat(&mut self, party: PartyId) -> bool {
        self.readers.marks[party.idx()].clear(Flags::MAY_ACT | Flags::SEATED);
        std::mem::take(&mut self.readers.act[party.idx()]) != StageAction::None
    }

    /// The stage is open no more, and what members did in it is forgotten.
    pub(crate) fn stop_stage(&mut self) {
        self.stage_state.live = false;
        self.readers.act.fill(StageAction::None);
    }

    /// Tells the readers of a new motion what its change would do to their say.
    pub(crate) fn set_voting_power_gains(&mut self, gains: &[f64]) {
        self.voting_power_gains.extend_from_slice(gains);
    }

    /// Notes whose wishes have shaped a new proposal.
    pub(crate) fn note_target_shares(&mut self, shares: &[(GroupId, f64)]) {
        self.target_shares.extend_from_slice(shares);
    }

    /// Notes that a limit refers it to a stage; `false` if it has been referred that far before.
    pub(crate) fn try_note_referral(&mut self, stage: StageId) -> bool {
        let is_further = Some(stage) > self.referred_to;
        self.referred_to = self.referred_to.max(Some(stage));
        is_further
    }

    /// Changes the merit that readers expect of a motion, by its subject.
    pub(crate) fn presume(&mut self, prior: impl Fn(Subject) -> f64) {
        self.motion.iter_mut().for_each(|motion| motion.prior = prior(motion.subject));
    }
}
