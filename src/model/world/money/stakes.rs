//! Money that members stake on proposals: held from their purse until it is known who was right.
//!
//! ```text
//!   purse --claim, answer, objection--> held --right--> purse (of whoever the rule says)
//!                                           \--wrong, fees--> lost
//! ```

use crate::event::Event;
use crate::reuse::emptied;
use crate::world::World;
use crate::world::attention::readers::Act;
use crate::world::decisions::juries::Cases;
use crate::world::decisions::stage_state::{StageState, end_of};
use crate::world::decisions::{proposal_state::ProposalState, slot::Slot};
use folkmoot_base::rules::dispute::bonds::Answer;
use folkmoot_base::rules::{Dispute, Mechanism};
use folkmoot_base::units::{Money, PartyId, ProposalId, StageId, Ticks};

/// What money is staked on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::world) enum On {
    /// A claim, or an answer for it.
    Claim,
    /// An answer against it.
    Answer,
    /// An objection.
    Objection,
}

#[derive(Clone, Copy, Debug)]
struct Stake {
    proposal: ProposalId,
    stage: StageId,
    party: PartyId,
    amount: Money,
    on: On,
}

/// Everything that is staked, in the order in which it was.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Stakes {
    held: Vec<Stake>,
    /// The answers that are settled. Kept for its buffer.
    history: Vec<Answer>,
    /// Rounds of juries.
    pub(in crate::world) cases: Cases,
    /// Money that all purses had at the start.
    purses: Money,
    lost: Money,
}

impl Stakes {
    /// Nothing is staked yet.
    pub(in crate::world) fn restart(&mut self, purses: &[Money]) {
        *self = Stakes { purses: purses.iter().copied().sum(), ..emptied!(self as Stakes: held, history, cases) };
    }

    /// Notes money that nobody gets back.
    pub(in crate::world) fn lose(&mut self, amount: Money) {
        self.lost += amount;
    }

    /// Who has staked money against a proposal.
    pub(in crate::world) fn against(&self, proposal: ProposalId) -> impl Iterator<Item = PartyId> + '_ {
        self.held.iter().filter(move |stake| stake.proposal == proposal && stake.on == On::Answer).map(|stake| stake.party)
    }

    /// Whether every unit is in a purse, held, or lost.
    pub(in crate::world) fn balance(&self, purses: &[Money]) -> bool {
        if self.purses == Money(0) {
            return true;
        }
        let held: Money = self.held.iter().map(|stake| stake.amount).sum();
        purses.iter().copied().sum::<Money>() + held + self.cases.held() + self.lost == self.purses
    }
}

impl World<'_> {
    /// Stakes money; `false`, and nothing done, if the purse does not hold it.
    pub(in crate::world) fn stake(&mut self, slot: Slot, party: PartyId, amount: Money, on: On) -> bool {
        let ProposalState { proposal, stage_state: StageState { stage, .. }, .. } = self.states[slot.idx()];
        let pays = self.parties.purse_of(party) >= amount;
        if pays {
            self.parties.take_from_purse(party, amount);
            self.stakes.held.push(Stake { proposal, stage, party, amount, on });
            self.events.push(Event::Staked(party, proposal, amount));
        }
        pays
    }

    /// One of those who are not of the opinion that stands answers, if anybody of them can pay: whoever has most, ties to the
    /// first.
    pub(in crate::world) fn answer(&mut self, (rule, patience): (&Dispute, Option<Ticks>), slot: Slot) {
        let state = &self.states[slot.idx()];
        let claim = state.stage_state.claim;
        let of_proposal = |stake: &&Stake| stake.proposal == state.proposal && stake.stage == state.stage_state.stage;
        let last = self.stakes.held.iter().rev().find(of_proposal).map(|stake| stake.amount);
        let Some(bond) = last.and_then(|last| rule.next_bond(last, claim.answers)) else { return };
        let wanted = if claim.is_answered() { Act::Yes } else { Act::No };
        let proposer = self.proposals.proposer[state.proposal.idx()];
        let would = |party: &PartyId| {
            let says = state.readers.act[party.idx()] == wanted || wanted == Act::Yes && *party == proposer;
            says && self.parties.active[party.idx()] && self.parties.purse_of(*party) >= bond
        };
        let members = self.seats.row(state.stage_state.row).body.into_iter().flat_map(|body| self.seats.members(body));
        let willing = members.chain([proposer]).filter(would);
        let key = |party: &PartyId| (self.parties.purse_of(*party), std::cmp::Reverse(*party));
        let Some(party) = willing.max_by_key(key) else { return };
        let on = if claim.is_answered() { On::Claim } else { On::Answer };
        self.stake(slot, party, bond, on);
        let now = self.now;
        let state = &mut self.states[slot.idx()];
        state.stage_state.claim.answers += 1;
        // What is said in the evening has all of its days from the next morning on.
        state.stage_state.claim.since = now.since(state.stage_state.opened) + Ticks(1);
        state.stage_state.closes = end_of(state.stage_state.opened, Some(state.stage_state.claim.since + rule.window), patience);
        state.stage_state.touched = true;
    }

    /// Pays out what is staked on claims about a proposal; what the rule does not pay is lost.
    ///
    /// * `stage`: of this stage only; `None` for all.
    pub(in crate::world) fn settle_stakes(&mut self, proposal: ProposalId, stage: Option<StageId>, is_right: bool) {
        let asked = |stake: &Stake| stake.proposal == proposal && stage.is_none_or(|stage| stake.stage == stage);
        while let Some(stage) = self.stakes.held.iter().find(|stake| asked(stake)).map(|stake| stake.stage) {
            let kind = self.kind_of(proposal);
            let World { stakes, parties, events, .. } = self;
            let Stakes { held, history, lost, .. } = stakes;
            history.clear();
            held.retain(|stake| {
                let here = stake.proposal == proposal && stake.stage == stage;
                if here {
                    let answer = u32::from(stake.on == On::Claim);
                    history.push(Answer { who: stake.party.0, answer, bond: stake.amount.0.into() });
                }
                !here
            });
            let money = |units: u128| Money(u64::try_from(units).expect("no more than was staked"));
            let staked: Money = history.iter().map(|entry| money(entry.bond)).sum();
            let mut paid = Money(0);
            if let Mechanism::Dispute(rule) = &self.scenario.kinds[kind.idx()].route[stage.idx()].mechanism {
                rule.settle(history, is_right, |who, amount| {
                    let amount = money(amount);
                    parties.fill_purse(PartyId(who), amount);
                    paid += amount;
                    events.push(Event::PaidBack(PartyId(who), proposal, amount));
                });
            }
            *lost += staked - paid;
        }
    }

    /// It is known who was right about an objection, or that nobody will say: its bond is paid back, or lost.
    ///
    /// * `whose`: the party that objected; `None` for all objections of the stage.
    pub(in crate::world) fn release_bonds(&mut self, slot: Slot, whose: Option<PartyId>, is_right: bool) {
        let ProposalState { proposal, stage_state: StageState { stage, .. }, .. } = self.states[slot.idx()];
        let World { stakes, parties, events, .. } = self;
        let Stakes { held, lost, .. } = stakes;
        held.retain(|stake| {
            let objects = stake.on == On::Objection && stake.proposal == proposal && stake.stage == stage;
            let ends = objects && whose.is_none_or(|party| party == stake.party);
            if ends && is_right {
                parties.fill_purse(stake.party, stake.amount);
                events.push(Event::PaidBack(stake.party, proposal, stake.amount));
            } else if ends {
                *lost += stake.amount;
            }
            !ends
        });
    }
}
