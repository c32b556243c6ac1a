//! Vigilance over spending: caught proposers lose trust, observed thefts are exposed, and pending proposals alarm their readers.
//!
#![doc = include_str!("../../description/vigilance.md")]

use crate::event::Event;
use crate::reuse::reusable;
use crate::scenario::{BodyKind, Scenario};
use crate::world::decisions::slot::Slot;
use crate::world::decisions::stage_state::StageState;
use crate::world::{Parties, World};
use folkmoot_base::units::{BodyId, Money, PartyId, ProposalId, VersionId, share_of};

/// Share of its cost that a typical theft takes; assumed, as in a plan that does not say.
const TYPICAL_THEFT_SHARE: f64 = 0.77;

/// Share of the distrust of its proposer that a completed piece of work takes away; assumed.
const TRUST_RECOVERY_SHARE: f64 = 0.05;

/// What somebody has lost of its satisfaction over something that is pending.
#[derive(Clone, Copy, Debug)]
struct ExpectedLoss {
    proposal: ProposalId,
    party: PartyId,
    felt_loss: f64,
}

/// What readers expect a typical theft to lose, units of merit.
pub(in crate::world) fn typical_theft_loss(scenario: &Scenario) -> f64 {
    TYPICAL_THEFT_SHARE * scenario.value.diversion_loss.0
}

/// What people fear, and what they may talk of tonight.
#[derive(Default)]
pub(in crate::world) struct Concerns {
    /// In order of proposal and party.
    expected_losses: Vec<ExpectedLoss>,
    passed_today: Vec<(Slot, BodyId)>,
    /// The revision of the treasury and the rules by which open proposals were last weighed; `None` once trust has changed.
    pub(super) weighed_by: Option<(u64, VersionId)>,
}

reusable!(Concerns: expected_losses, passed_today);

impl Concerns {
    /// Forgets what passed yesterday.
    pub fn begin_tick(&mut self) {
        self.passed_today.clear();
    }

    /// What bodies have let pass today.
    pub fn passed(&self) -> &[(Slot, BodyId)] {
        &self.passed_today
    }
}

impl World<'_> {
    /// Returns whether a body has let a proposal pass today.
    pub(crate) fn has_passed_proposals(&self) -> bool {
        !self.concerns.passed_today.is_empty()
    }

    /// Returns the probability that readers give to a request of this party being dishonest, before they have read it.
    pub(in crate::world) fn initial_doubt(&self, proposer: PartyId) -> f64 {
        1.0 - (1.0 - self.scenario.organisation.vigilance.suspicion.value()) * (1.0 - self.parties.distrust[proposer.idx()])
    }

    /// Diverted share of the money at hand on the day on which a proposal was decided.
    fn diverted_treasury_share(&self, proposal: usize) -> f64 {
        let table = &self.proposals;
        table.stakes[proposal] * share_of(table.stolen[proposal].major(), table.cost[proposal].major()).unwrap_or(0.0)
    }

    /// People trust a party less, and doubt whatever else it has asked for: whoever has let that pass in silence looks at it again.
    pub(in crate::world) fn reduce_trust(&mut self, party: PartyId, by: f64) {
        let by = by.min(1.0);
        self.concerns.weighed_by = None;
        let World { parties, proposals, states, open_proposals, .. } = self;
        let distrust = &mut parties.distrust[party.idx()];
        *distrust += (1.0 - *distrust) * by;
        for slot in open_proposals.open().iter().filter(|_| by > 0.0) {
            let state = &mut states[slot.idx()];
            let at = state.proposal.idx();
            if proposals.proposer[at] == party {
                proposals.doubt[at] += (1.0 - proposals.doubt[at]) * by;
                state.doubted = true;
            }
        }
    }

    /// Work that was done well restores some of the trust in whoever proposed it.
    pub(in crate::world) fn restore_proposer_trust(&mut self, proposal: ProposalId) {
        let distrust = &mut self.parties.distrust[self.proposals.proposer[proposal.idx()].idx()];
        if *distrust > 0.0 {
            *distrust *= 1.0 - TRUST_RECOVERY_SHARE;
            self.concerns.weighed_by = None;
        }
    }

    /// A proposal was stopped: its proposer is trusted less the more of those who took part named self-dealing. In a community of accounts
    /// a name is changed too easily for that.
    pub(in crate::world) fn distrust_if_accused(&mut self, proposal: ProposalId) {
        let scenario = self.scenario;
        let at = proposal.idx();
        let StageState { accusers, took_part, .. } = *self.stage_state(self.proposals.slot[at]);
        let body = scenario.sources[self.proposals.source[at].idx()].body;
        if accusers > 0 && self.proposals.subject[at].is_none() && scenario.bodies[body.idx()].kind != BodyKind::Community {
            let share = f64::from(accusers) / f64::from(took_part.max(accusers));
            self.reduce_trust(self.proposals.proposer[at], scenario.organisation.vigilance.reaction.0 * share);
        }
    }

    /// Diverted money is noticed: its proposer is not trusted any more, and everybody but the insiders feels what was taken, less what it
    /// has feared already.
    pub(in crate::world) fn react_to_found_theft(&mut self, proposal: ProposalId) {
        let law = &self.scenario.organisation.vigilance;
        let taken = self.diverted_treasury_share(proposal.idx());
        self.reduce_trust(self.proposals.proposer[proposal.idx()], law.reaction.0 * (taken / law.materiality.value()).min(1.0));
        let felt = law.reaction.0 * self.scenario.value.diversion_loss.0 * taken;
        let Parties { satisfaction, bought, .. } = &mut self.parties;
        satisfaction.iter_mut().zip(bought).filter(|(_, bought)| !**bought).for_each(|(satisfaction, _)| *satisfaction -= felt);
        self.concerns.expected_losses.retain(|fear| {
            let is_his = fear.proposal == proposal;
            satisfaction[fear.party.idx()] += if is_his { fear.felt_loss.min(felt) } else { 0.0 };
            !is_his
        });
        self.hold_to_account(proposal, &|approval, _| approval - felt);
        self.sentiment.stir();
    }

    /// Somebody has read what only time can stop any more, and thinks ill of it.
    ///
    /// * `bad`: how ill, units of merit.
    pub(in crate::world) fn anticipate_loss(&mut self, party: PartyId, slot: Slot, bad: f64) {
        let proposal = self.states[slot.idx()].proposal;
        let felt_loss = self.scenario.organisation.vigilance.reaction.0 * self.proposals.stakes[proposal.idx()] * bad;
        let place = self.concerns.expected_losses.binary_search_by_key(&(proposal, party), |fear| (fear.proposal, fear.party));
        let more = felt_loss - place.map_or(0.0, |before| self.concerns.expected_losses[before].felt_loss);
        if more > 0.0 {
            self.parties.satisfaction[party.idx()] -= more;
            match place {
                Ok(before) => self.concerns.expected_losses[before].felt_loss = felt_loss,
                Err(place) => self.concerns.expected_losses.insert(place, ExpectedLoss { proposal, party, felt_loss }),
            }
            self.sentiment.stir();
        }
    }

    /// What was feared of a proposal is over if it is not carried out. If it is, a theft is remembered until it is discovered, and
    /// whatever else it was shows when the work is done.
    pub(in crate::world) fn settle_expected_losses(&mut self, proposal: ProposalId, is_executed: bool) {
        if is_executed && self.proposals.diverted[proposal.idx()] > Money(0) {
            return;
        }
        let World { concerns: Concerns { expected_losses, .. }, parties, sentiment, .. } = self;
        for fear in expected_losses.extract_if(.., |fear| fear.proposal == proposal).filter(|_| !is_executed) {
            parties.satisfaction[fear.party.idx()] += fear.felt_loss;
            sentiment.stir();
        }
    }

    /// Somebody tells others that money would go astray: they believe it by half, and look.
    pub(in crate::world) fn spread_theft_warning(&mut self, party: PartyId, slot: Slot) {
        let proposal = self.states[slot.idx()].proposal;
        let at = proposal.idx();
        if !std::mem::replace(&mut self.proposals.told[at], true) {
            self.proposals.doubt[at] += 0.5 * (1.0 - self.proposals.doubt[at]);
            self.events.push(Event::Warned(party, proposal));
            self.raise_salience(slot);
        }
    }

    /// A body has let a proposal pass. Its members hear of it: whoever was not at the meeting reads the minutes.
    pub(in crate::world) fn announce_passed_proposal(&mut self, slot: Slot, body: BodyId, at_meeting: bool) {
        if self.scenario.organisation.vigilance.candour.num == 0 {
            return;
        }
        if at_meeting {
            self.read_minutes(slot, body);
        }
        self.concerns.passed_today.push((slot, body));
    }
}
