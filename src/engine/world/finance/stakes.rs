//! Money that members stake on proposals: held from their purse until it is known who was right.
//!
//! ```text
//!   purse --claim, answer, objection--> held --right--> purse (of whoever the rule says)
//!                                           \--wrong, fees--> lost
//! ```

use super::juries::OpenCases;
use crate::event::Event;
use crate::reuse::emptied;
use crate::world::attention::readers::StageAction;
use crate::world::decisions::proposal_state::ProposalState;
use crate::world::decisions::stage_state::StageState;
use crate::world::{Bodies, Decisions, Finance, Members, Run, Slot};
use folkmoot_base::rules::dispute::bonds::Answer;
use folkmoot_base::rules::{Dispute, Mechanism};
use folkmoot_base::units::{Money, PartyId, ProposalId, StageId};

/// What a member's stake backs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::world) enum StakeTarget {
    /// The claim that a proposal should pass, or an answer in support of that claim.
    Claim,
    /// An answer in a dispute that opposes the claim that a proposal should pass.
    Answer,
    /// An objection that needs a bond.
    Objection,
}

#[derive(Clone, Copy, Debug)]
struct Stake {
    proposal: ProposalId,
    stage: StageId,
    party: PartyId,
    amount: Money,
    target: StakeTarget,
}

/// All money that members have staked on proposals, in the order of staking.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Stakes {
    held: Vec<Stake>,
    /// Scratch buffer for the answers that are being settled.
    settled_answers: Vec<Answer>,
    /// The stakes and fees of jury cases that are not over.
    pub(super) jury_cases: OpenCases,
    /// Money that all purses had at the start.
    initial_balance_total: Money,
    forfeited: Money,
}

impl Stakes {
    /// Reassigns the stakes and jury votes of a member who moves to another row of the table of
    /// parties.
    pub(in crate::world) fn transfer(&mut self, from: PartyId, to: PartyId) {
        let stakers =
            self.held.iter_mut().map(|stake| &mut stake.party).chain(self.jury_cases.jurors_mut());
        stakers.filter(|party| **party == from).for_each(|party| *party = to);
    }

    /// Clears all stakes for a new run, and notes the total in the members' purses.
    pub(in crate::world) fn restart(&mut self, purses: &[Money]) {
        *self = Stakes {
            initial_balance_total: purses.iter().copied().sum(),
            ..emptied!(self as Stakes: held, settled_answers, jury_cases)
        };
    }

    /// Adds to the total of staked money that has been forfeited.
    pub(in crate::world) fn record_forfeit(&mut self, amount: Money) {
        self.forfeited += amount;
    }

    /// Returns the parties who have staked money on an answer against a proposal.
    pub(in crate::world) fn stakers_against(
        &self,
        proposal: ProposalId,
    ) -> impl Iterator<Item = PartyId> + '_ {
        self.held
            .iter()
            .filter(move |stake| stake.proposal == proposal && stake.target == StakeTarget::Answer)
            .map(|stake| stake.party)
    }

    /// Returns whether every unit that the purses began with is in a purse, held, or forfeited.
    /// Always `true` if all purses began empty.
    pub(in crate::world) fn is_money_conserved(&self, purses: &[Money]) -> bool {
        if self.initial_balance_total == Money(0) {
            return true;
        }
        let held: Money = self.held.iter().map(|stake| stake.amount).sum();
        purses.iter().copied().sum::<Money>() + held + self.jury_cases.held() + self.forfeited
            == self.initial_balance_total
    }
}

impl Finance {
    /// Moves money from a party's purse to a stake on a proposal. Returns `false`, and does
    /// nothing, if the purse holds too little.
    #[expect(clippy::too_many_arguments, reason = "the signature lists what it can change")]
    pub(crate) fn try_place_stake(
        &mut self,
        decisions: &Decisions,
        events: &mut Vec<Event>,
        members: &mut Members,
        party: PartyId,
        slot: Slot,
        amount: Money,
        target: StakeTarget,
    ) -> bool {
        let ProposalState { proposal, stage_state: StageState { stage, .. }, .. } =
            decisions.states[slot.idx()];
        let pays = members.table.balance_of(party) >= amount;
        if pays {
            members.table.debit_balance(party, amount);
            self.stakes.held.push(Stake { proposal, stage, party, amount, target });
            events.push(Event::Staked(party, proposal, amount));
        }
        pays
    }

    /// Stakes the next bond against the answer that stands in a dispute, and returns whether
    /// anybody did. The richest member who disagrees and can pay answers; a tie goes to the first.
    pub(crate) fn post_counter_answer(
        &mut self,
        events: &mut Vec<Event>,
        members: &mut Members,
        bodies: &Bodies,
        decisions: &Decisions,
        rule: &Dispute,
        slot: Slot,
    ) -> bool {
        let state = &decisions.states[slot.idx()];
        let claim = state.stage_state.claim;
        let of_proposal = |stake: &&Stake| {
            stake.proposal == state.proposal && stake.stage == state.stage_state.stage
        };
        let last = self.stakes.held.iter().rev().find(of_proposal).map(|stake| stake.amount);
        let Some(bond) = last.and_then(|last| rule.next_bond(last, claim.answers)) else {
            return false;
        };

        let wanted = if claim.is_answered() { StageAction::Yes } else { StageAction::No };
        let proposer = decisions.proposals.proposer()[state.proposal.idx()];
        let would = |party: &PartyId| {
            let says = state.readers.act[party.idx()] == wanted
                || wanted == StageAction::Yes && *party == proposer;
            says && members.table.active()[party.idx()] && members.table.balance_of(*party) >= bond
        };
        let voters = bodies
            .seats
            .row(state.stage_state.row)
            .body
            .into_iter()
            .flat_map(|body| bodies.seats.members(body));
        let willing = voters.chain([proposer]).filter(would);
        let key = |party: &PartyId| (members.table.balance_of(*party), std::cmp::Reverse(*party));
        let Some(party) = willing.max_by_key(key) else { return false };

        let on = if claim.is_answered() { StakeTarget::Claim } else { StakeTarget::Answer };
        self.try_place_stake(decisions, events, members, party, slot, bond, on);
        true
    }

    /// Pays out the bonds of the disputes over a proposal. What the rule does not pay is forfeited.
    ///
    /// * `stage`: the only stage to settle; `None` for all.
    /// * `is_right`: whether the claim that the proposal should pass has prevailed.
    #[expect(clippy::too_many_arguments, reason = "the signature lists what it can change")]
    pub(crate) fn settle_stakes(
        &mut self,
        run: &Run,
        decisions: &Decisions,
        events: &mut Vec<Event>,
        members: &mut Members,
        proposal: ProposalId,
        stage: Option<StageId>,
        is_right: bool,
    ) {
        let asked = |stake: &Stake| {
            stake.proposal == proposal && stage.is_none_or(|stage| stake.stage == stage)
        };
        while let Some(stage) =
            self.stakes.held.iter().find(|stake| asked(stake)).map(|stake| stake.stage)
        {
            let route = decisions.route_of(run, proposal);
            let stakes = &mut self.stakes;
            let parties = &mut members.table;
            let Stakes { held, settled_answers, forfeited, .. } = stakes;

            settled_answers.clear();
            held.retain(|stake| {
                let here = stake.proposal == proposal && stake.stage == stage;
                if here {
                    let answer = u32::from(stake.target == StakeTarget::Claim);
                    settled_answers.push(Answer {
                        who: stake.party.0,
                        answer,
                        bond: stake.amount.0.into(),
                    });
                }
                !here
            });

            let money = |units: u128| Money(u64::try_from(units).expect("no more than was staked"));
            let staked: Money = settled_answers.iter().map(|entry| money(entry.bond)).sum();
            let mut paid = Money(0);
            if let Mechanism::Dispute(rule) = &route[stage.idx()].mechanism {
                rule.settle(settled_answers, is_right, |who, amount| {
                    let amount = money(amount);
                    parties.credit_balance(PartyId(who), amount);
                    paid += amount;
                    events.push(Event::PaidBack(PartyId(who), proposal, amount));
                });
            }
            *forfeited += staked - paid;
        }
    }

    /// Pays the bonds of all claims, answers and objections on a proposal back to their owners.
    /// Jurors' stakes and jury fees stay held.
    pub(crate) fn refund_stakes(
        &mut self,
        events: &mut Vec<Event>,
        members: &mut Members,
        proposal: ProposalId,
    ) {
        for stake in self.stakes.held.extract_if(.., |stake| stake.proposal == proposal) {
            members.table.credit_balance(stake.party, stake.amount);
            events.push(Event::PaidBack(stake.party, proposal, stake.amount));
        }
    }

    /// Settles the bonds of objections in a proposal's current stage: pays them back if `is_right`,
    /// and forfeits them otherwise.
    ///
    /// * `whose`: the party that objected; `None` for all objections of the stage.
    pub(crate) fn release_bonds(
        &mut self,
        decisions: &Decisions,
        events: &mut Vec<Event>,
        members: &mut Members,
        slot: Slot,
        whose: Option<PartyId>,
        is_right: bool,
    ) {
        let ProposalState { proposal, stage_state: StageState { stage, .. }, .. } =
            decisions.states[slot.idx()];
        let stakes = &mut self.stakes;
        let parties = &mut members.table;
        let Stakes { held, forfeited, .. } = stakes;

        held.retain(|stake| {
            let objects = stake.target == StakeTarget::Objection
                && stake.proposal == proposal
                && stake.stage == stage;
            let ends = objects && whose.is_none_or(|party| party == stake.party);
            if ends && is_right {
                parties.credit_balance(stake.party, stake.amount);
                events.push(Event::PaidBack(stake.party, proposal, stake.amount));
            } else if ends {
                *forfeited += stake.amount;
            }
            !ends
        });
    }
}
