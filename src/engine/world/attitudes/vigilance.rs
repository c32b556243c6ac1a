//! Vigilance over spending: caught proposers lose trust, observed thefts are exposed, and pending
//! proposals alarm their readers.
//!
#![doc = include_str!("../../description/vigilance.md")]

use crate::behaviour;
use crate::reuse::reusable;
use crate::world::{Attitudes, Decisions, Finance, Members, Run, Slot};
use folkmoot_base::rules::Asks;
use folkmoot_base::units::{BodyId, Money, PartyId, ProposalId, VersionId};

/// The satisfaction that a party has lost for fear of a pending proposal.
#[derive(Clone, Copy, Debug)]
struct ExpectedLoss {
    proposal: ProposalId,
    party: PartyId,
    felt_loss: f64,
}

/// A proposal that a body has let pass today.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct Passed {
    pub slot: Slot,
    pub body: BodyId,
    /// The response that the stage asked of the body's members.
    pub asks: Asks,
}

/// The losses that members fear, and the proposals that passed a body in this tick.
#[derive(Default)]
pub(in crate::world) struct Concerns {
    /// The losses that members expect from proposals, in order of proposal and party.
    expected_losses: Vec<ExpectedLoss>,
    passed_today: Vec<Passed>,
    /// The treasury's revision and the rules' version at which the scrutiny of open proposals was
    /// last computed; `None` once the distrust of any member has changed.
    weighed_by: Option<(u64, VersionId)>,
}

reusable!(Concerns: expected_losses, passed_today);

impl Concerns {
    /// Forgets the proposals that have passed.
    pub(crate) fn forget_passed(&mut self) {
        self.passed_today.clear();
    }

    /// Returns the proposals that have just passed a body.
    pub(crate) fn passed(&self) -> &[Passed] {
        &self.passed_today
    }

    /// Records that a body has let a proposal pass today.
    pub(crate) fn note_passed(&mut self, passed: Passed) {
        self.passed_today.push(passed);
    }
}

impl Attitudes {
    /// Returns whether the scrutiny of open proposals must be recomputed, because money, rules or
    /// distrust have changed since the last call.
    pub(crate) fn must_reweigh(&mut self, run: &Run, finance: &Finance) -> bool {
        let state = Some((finance.treasury.revision(), run.version));
        std::mem::replace(&mut self.concerns.weighed_by, state) != state
    }

    /// Returns whether a body has let a proposal pass today.
    pub(crate) fn has_passed_proposals(&self) -> bool {
        !self.concerns.passed_today.is_empty()
    }

    /// Raises the distrust of a member by the share `by` of its distance from full distrust, 1.
    pub(crate) fn raise_distrust(&mut self, members: &mut Members, party: PartyId, by: f64) {
        self.concerns.weighed_by = None;
        let distrust = members.table.distrust_mut(party);
        *distrust = behaviour::trust::raised(*distrust, by);
    }

    /// Restores some of the trust in a proposer whose work was done well.
    pub(crate) fn restore_proposer_trust(
        &mut self,
        members: &mut Members,
        decisions: &Decisions,
        proposal: ProposalId,
    ) {
        let distrust = members.table.distrust_mut(decisions.proposals.proposer()[proposal.idx()]);
        if *distrust > 0.0 {
            *distrust = behaviour::trust::distrust_after_work(*distrust);
            self.concerns.weighed_by = None;
        }
    }

    /// Lowers the satisfaction of every member but the insiders by `felt` for a theft, less what
    /// each has already lost for fear of the proposal.
    pub(crate) fn feel_theft(&mut self, members: &mut Members, proposal: ProposalId, felt: f64) {
        let table = &mut members.table;
        for party in (0..table.bought().len()).map(PartyId::at) {
            if !table.bought()[party.idx()] {
                table.lose_to_theft(party, felt);
            }
        }
        for fear in self.concerns.expected_losses.extract_if(.., |fear| fear.proposal == proposal) {
            table.lose_to_theft(fear.party, -fear.felt_loss.min(felt));
        }
        self.sentiment.note_theft();
        self.sentiment.stir();
    }

    /// Lowers the satisfaction of a party that has read, and dislikes, a proposal that now only
    /// waits for time to pass. Repeated calls deduct only an increase in the feared loss.
    ///
    /// * `bad`: how harmful the party judges the proposal, in units of merit.
    pub(crate) fn anticipate_loss(
        &mut self,
        run: &Run,
        decisions: &Decisions,
        members: &mut Members,
        party: PartyId,
        slot: Slot,
        bad: f64,
    ) {
        let proposal = decisions.states[slot.idx()].proposal;
        let felt_loss = behaviour::satisfaction::loss_from_dread(
            run.in_force.organisation.vigilance.reaction.0,
            decisions.proposals.stakes()[proposal.idx()],
            bad,
        );

        let place = self
            .concerns
            .expected_losses
            .binary_search_by_key(&(proposal, party), |fear| (fear.proposal, fear.party));
        let more =
            felt_loss - place.map_or(0.0, |before| self.concerns.expected_losses[before].felt_loss);

        if more > 0.0 {
            self.feel_dread(members, decisions, party, proposal, more);
            match place {
                Ok(before) => self.concerns.expected_losses[before].felt_loss = felt_loss,
                Err(place) => self
                    .concerns
                    .expected_losses
                    .insert(place, ExpectedLoss { proposal, party, felt_loss }),
            }
        }
    }

    /// Takes `loss` from a party's satisfaction for fear of a proposal, or gives it back if
    /// negative. Only the fear of a dishonest proposal counts as a loss to theft.
    fn feel_dread(
        &mut self,
        members: &mut Members,
        decisions: &Decisions,
        party: PartyId,
        proposal: ProposalId,
        loss: f64,
    ) {
        if decisions.proposals.diverted()[proposal.idx()] > Money(0) {
            members.table.lose_to_theft(party, loss);
            self.sentiment.note_theft();
        } else {
            *members.table.satisfaction_mut(party) -= loss;
        }
        self.sentiment.stir();
    }

    /// Gives back the satisfaction that members lost for fear of a proposal, if it is not executed.
    ///
    /// If it is executed, the loss stays. The records of an executed theft are kept until the theft
    /// is discovered; all others are dropped.
    pub(crate) fn settle_expected_losses(
        &mut self,
        members: &mut Members,
        decisions: &Decisions,
        proposal: ProposalId,
        is_executed: bool,
    ) {
        if is_executed && decisions.proposals.diverted()[proposal.idx()] > Money(0) {
            return;
        }

        let mut fears = std::mem::take(&mut self.concerns.expected_losses);
        for fear in fears.extract_if(.., |fear| fear.proposal == proposal) {
            if !is_executed {
                self.feel_dread(members, decisions, fear.party, proposal, -fear.felt_loss);
            }
        }
        self.concerns.expected_losses = fears;
    }
}
