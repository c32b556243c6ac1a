//! The money of jury cases: fees, appeals, and what jurors win and lose once a case is over.

use crate::event::Event;
use crate::reuse::reusable;
use crate::world::attention::readers::{Flags, StageAction};
use crate::world::decisions::proposal_state::ProposalState;
use crate::world::{Bodies, Decisions, Finance, Members, Slot};
use folkmoot_base::rules::Ending;
use folkmoot_base::rules::dispute::jury::{self, Jury};
use folkmoot_base::units::{Money, PartyId, ProposalId};
use std::cmp::Reverse;

/// A juror of a round that has ended.
#[derive(Clone, Copy, Debug)]
struct Juror {
    proposal: ProposalId,
    round: u8,
    party: PartyId,
    vote: StageAction,
    stake: Money,
}

/// The jurors, stakes and fees of the jury rounds whose case is not over.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct OpenCases {
    jurors: Vec<Juror>,
    fees: Vec<(ProposalId, u8, Money)>,
}

reusable!(OpenCases: jurors, fees);

impl OpenCases {
    pub(crate) fn jurors_mut(&mut self) -> impl Iterator<Item = &mut PartyId> {
        self.jurors.iter_mut().map(|juror| &mut juror.party)
    }

    /// Returns the stakes and fees that are held until their cases end.
    pub(crate) fn held(&self) -> Money {
        let staked: Money = self.jurors.iter().map(|juror| juror.stake).sum();
        staked + self.fees.iter().map(|(_, _, fees)| *fees).sum()
    }
}

impl Finance {
    /// Charges the proposer the fees of a jury's first round, as far as its purse goes. Does
    /// nothing in a round of appeal.
    pub(crate) fn open_jury_case(
        &mut self,
        events: &mut Vec<Event>,
        members: &mut Members,
        decisions: &Decisions,
        rule: &Jury,
        slot: Slot,
    ) {
        let ProposalState { proposal, round, .. } = decisions.states[slot.idx()];
        if round == 0 {
            let proposer = decisions.proposals.proposer()[proposal.idx()];
            let fees = rule.fees_of(0).min(members.table.balance_of(proposer));
            self.pay_jury_fees(events, members, proposal, round, proposer, fees);
        }
    }

    fn pay_jury_fees(
        &mut self,
        events: &mut Vec<Event>,
        members: &mut Members,
        proposal: ProposalId,
        round: u8,
        party: PartyId,
        fees: Money,
    ) {
        if fees > Money(0) {
            members.table.debit_balance(party, fees);
            self.stakes.jury_cases.fees.push((proposal, round, fees));
            events.push(Event::Staked(party, proposal, fees));
        }
    }

    /// Records the jurors' votes and takes their stakes in a round that has ended, and returns
    /// whether somebody appeals. An appellant pays the next round's fees. Without an appeal, the
    /// stakes and fees of all rounds are settled.
    #[expect(clippy::too_many_arguments, reason = "the signature lists what it can change")]
    pub(crate) fn close_jury_round(
        &mut self,
        bodies: &Bodies,
        decisions: &Decisions,
        events: &mut Vec<Event>,
        members: &mut Members,
        rule: &Jury,
        slot: Slot,
        ending: Ending,
    ) -> bool {
        self.record_juror_votes(events, members, bodies, decisions, rule, slot);
        let ProposalState { proposal, round, .. } = decisions.states[slot.idx()];
        if round < rule.appeals
            && let Some(party) =
                self.appellant(members, decisions, slot, ending, rule.fees_of(round + 1))
        {
            self.pay_jury_fees(
                events,
                members,
                proposal,
                round + 1,
                party,
                rule.fees_of(round + 1),
            );
            return true;
        }
        (0..=round).for_each(|round| self.pay_jurors(events, members, proposal, round, ending));

        false
    }

    /// Ends a jury case without a ruling, and pays the jurors of its earlier rounds as after a
    /// lapse.
    pub(crate) fn drop_jury_case(
        &mut self,
        events: &mut Vec<Event>,
        members: &mut Members,
        decisions: &Decisions,
        slot: Slot,
    ) {
        let ProposalState { proposal, round: rounds, .. } = decisions.states[slot.idx()];
        (0..=rounds)
            .for_each(|round| self.pay_jurors(events, members, proposal, round, Ending::Lapse));
    }

    fn record_juror_votes(
        &mut self,
        events: &mut Vec<Event>,
        members: &mut Members,
        bodies: &Bodies,
        decisions: &Decisions,
        rule: &Jury,
        slot: Slot,
    ) {
        let states = &decisions.states;
        let seats = &bodies.seats;
        let parties = &mut members.table;
        let stakes = &mut self.stakes;
        let ProposalState { proposal, round, stage_state, readers, .. } = &states[slot.idx()];

        let jurors =
            seats.row(stage_state.row).body.into_iter().flat_map(|body| seats.members(body));
        for party in jurors.filter(|party| readers.has(*party, Flags::SEATED)) {
            let stake = rule.stake.min(parties.balance_of(party));
            if stake > Money(0) {
                parties.debit_balance(party, stake);
                events.push(Event::Staked(party, *proposal, stake));
            }
            let vote = readers.act[party.idx()];
            stakes.jury_cases.jurors.push(Juror {
                proposal: *proposal,
                round: *round,
                party,
                vote,
                stake,
            });
        }
    }

    /// Returns the active member who appeals a jury's ruling and can pay the `fees`, if any.
    ///
    /// The proposer appeals unless the proposal passed. Against a pass, the richest of the members
    /// who staked against the proposal or voted no as jurors appeals.
    fn appellant(
        &self,
        members: &Members,
        decisions: &Decisions,
        slot: Slot,
        ending: Ending,
        fees: Money,
    ) -> Option<PartyId> {
        let ProposalState { proposal, round, .. } = decisions.states[slot.idx()];
        let pays = |party: &PartyId| {
            members.table.active()[party.idx()] && members.table.balance_of(*party) >= fees
        };
        if ending != Ending::Pass {
            return Some(decisions.proposals.proposer()[proposal.idx()]).filter(pays);
        }
        let here = |juror: &&Juror| {
            juror.proposal == proposal && juror.round == round && juror.vote == StageAction::No
        };
        let jurors = self.stakes.jury_cases.jurors.iter().filter(here).map(|juror| juror.party);
        let most = |party: &PartyId| (members.table.balance_of(*party), Reverse(*party));
        jurors.chain(self.stakes.stakers_against(proposal)).filter(pays).max_by_key(most)
    }

    /// Pays the jurors of a round. The jurors who voted for the final ruling, or after a lapse all
    /// who voted, get their stakes back and a share of the fees and of the other jurors' stakes.
    /// Money that is not paid out is forfeited.
    fn pay_jurors(
        &mut self,
        events: &mut Vec<Event>,
        members: &mut Members,
        proposal: ProposalId,
        round: u8,
        ending: Ending,
    ) {
        let stakes = &mut self.stakes;
        let parties = &mut members.table;
        let right = match ending {
            Ending::Pass => Some(StageAction::Yes),
            Ending::Block => Some(StageAction::No),
            Ending::Lapse => None,
        };
        let is_coherent = |juror: &Juror| {
            right.map_or(juror.vote != StageAction::None, |right| juror.vote == right)
        };

        let here = |juror: &&Juror| juror.proposal == proposal && juror.round == round;
        let cases = &mut stakes.jury_cases;
        let of_round = || cases.jurors.iter().filter(here);
        let fees: Money = cases
            .fees
            .iter()
            .filter(|fees| (fees.0, fees.1) == (proposal, round))
            .map(|fees| fees.2)
            .sum();
        let staked: Money = of_round().map(|juror| juror.stake).sum();
        let wrong: Money =
            of_round().filter(|juror| !is_coherent(juror)).map(|juror| juror.stake).sum();

        let n_right = of_round().filter(|juror| is_coherent(juror)).count() as u64;
        let n_all = of_round().count() as u64;
        let (of_stakes, of_fees) =
            jury::rewards(wrong.0.into(), fees.0.into(), (n_right, n_all), right.is_none());
        let reward = Money(u64::try_from(of_stakes + of_fees).expect("no more than was paid in"));

        let mut paid = Money(0);
        for juror in of_round().filter(|juror| is_coherent(juror)) {
            let amount = juror.stake + reward;
            if amount > Money(0) {
                parties.credit_balance(juror.party, amount);
                paid += amount;
                events.push(Event::PaidBack(juror.party, proposal, amount));
            }
        }

        cases.jurors.retain(|juror| !here(&juror));
        cases.fees.retain(|fees| (fees.0, fees.1) != (proposal, round));
        stakes.record_forfeit(staked + fees - paid);
    }
}
