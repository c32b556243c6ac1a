//! Members paid by the adversary: insiders permanently, others for one proposal. Either may expose it.

use super::AdversaryState;
use crate::attack::Pick;
use crate::event::Event;
use crate::reuse::reusable;
use crate::world::World;
use folkmoot_base::dice::{Key, Purpose};
use folkmoot_base::math;
use folkmoot_base::units::{BodyId, GroupId, Money, PartyId, ProposalId, share_of};

/// Who works for the adversary besides those with whom it began.
#[derive(Default)]
pub(super) struct Colluders {
    recruits: Vec<PartyId>,
    /// Bribes for open requests, in order, each with what comes back if the request is not paid.
    bribes: Vec<((ProposalId, PartyId), Money)>,
    /// Scratch: who is approached, behind its rank and its lot.
    pub ranked_candidates: Vec<(u64, u64, PartyId)>,
}

reusable!(Colluders: recruits, bribes, ranked_candidates);

impl Colluders {
    fn find_bribe(&self, proposal: ProposalId, party: PartyId) -> Result<usize, usize> {
        self.bribes.binary_search_by_key(&(proposal, party), |(key, _)| *key)
    }
}

impl World<'_> {
    /// Whether a party has taken money for supporting an open request.
    pub(in crate::world) fn is_bribed(&self, party: PartyId, proposal: ProposalId) -> bool {
        self.adversary.collusion.find_bribe(proposal, party).is_ok()
    }

    /// Hires the insiders with whom the adversary begins.
    pub(super) fn hire_first_insiders(&mut self, group: GroupId, seats: u32, pick: Option<Pick>) {
        let members =
            self.scenario.groups[group.idx()].parties().take(self.scenario.groups[group.idx()].count as usize).map(PartyId::at);
        let mut shortlist = std::mem::take(&mut self.adversary.collusion.ranked_candidates);
        self.rank_members(members, pick, &mut shortlist);
        self.meet_best_ranked(shortlist, seats, |world, party| _ = world.hire_insider(party));
    }

    /// Makes an insider of a party, if the budget covers it.
    pub(super) fn hire_insider(&mut self, party: PartyId) -> Option<Money> {
        let price = self.price_of_insider(party);
        self.parties.bought[party.idx()] = self.try_pay_cost(price);
        self.parties.bought[party.idx()].then_some(price)
    }

    /// New insiders join a group that is there, as far as the budget goes.
    pub(super) fn plant_insiders(&mut self, group: GroupId, count: u32) {
        for _ in 0..count {
            let Some(party) = self.next_newcomer(group).filter(|_| self.is_group_there(group)) else { break };
            let Some(price) = self.hire_insider(party) else { break };
            self.admit_newcomer(group);
            // The morning's tranches have been paid in already.
            self.funder_index(party).into_iter().for_each(|funder| self.pay_in_due_tranche(funder));
            self.events.push(Event::Recruited(party, price));
        }
        self.seat_newcomers();
        self.update_funder_influence();
    }

    /// An insider moves to another row with its record.
    pub(in crate::world) fn transfer_insider(&mut self, from: PartyId, to: PartyId) {
        let AdversaryState { collusion, officers, .. } = &mut self.adversary;
        collusion.recruits.iter_mut().chain(&mut officers.hired).filter(|party| **party == from).for_each(|party| *party = to);
        self.adversary.track_records.transfer(from, to);
    }

    /// Wins members over. They learn of the dishonest requests that are open, and may confess as if those were made now.
    pub(super) fn recruit_insiders(&mut self, to: (BodyId, u32, Pick)) {
        self.approach_members(to, |world, party| {
            if let Some(price) = world.hire_insider(party) {
                world.adversary.collusion.recruits.push(party);
                world.events.push(Event::Recruited(party, price));
            }
        });
        for at in 0..self.proposals.count() {
            if self.proposals.diverted[at] > Money(0) && self.proposals.outcome[at].is_none() {
                self.process_confessions(ProposalId::at(at));
            }
        }
    }

    /// Offers money for support. Whoever refuses knows what the request is, and may say so.
    pub(super) fn offer_bribes(&mut self, proposal: ProposalId, to: (BodyId, u32, Pick), each: Money, on_success: bool) {
        let (experience, at) = (self.adversary.past_outcomes, proposal.idx());
        // Laplace's rule of succession.
        let hope = f64::from(experience.n_paid + 1) / f64::from(experience.n_paid + experience.n_stopped + 2);
        let worth = each.major() * if on_success { hope } else { 1.0 };
        let (law, slot) = (self.scenario.organisation.vigilance, self.proposals.slot[at]);
        self.approach_members(to, |world, party| {
            let Some(place) =
                world.adversary.collusion.find_bribe(proposal, party).err().filter(|_| each <= world.remaining_attack_budget())
            else {
                return;
            };
            if worth >= world.reservation_price(party, world.proposals.diverted[at]) && world.try_pay_cost(each) {
                world.adversary.collusion.bribes.insert(place, ((proposal, party), if on_success { each } else { Money(0) }));
                world.inform_party(slot, party);
                world.events.push(Event::Bribed(party, proposal, each));
            } else if world.uniform_draw(party, Purpose::Candour, world.proposals.lineage[at].0) < law.candour.value() {
                world.spread_theft_warning(party, slot);
                world.reduce_trust(world.proposals.proposer[at], law.reaction.0);
            }
        });
    }

    /// A request is decided: what was promised for its success is kept if there was none.
    pub(super) fn settle_bribes(&mut self, proposal: ProposalId, is_paid: bool) {
        let own = self.adversary.collusion.bribes.extract_if(.., |((of, _), _)| *of == proposal);
        let promised = own.fold(0_u64, |sum, (_, promise)| sum.saturating_add(promise.0));
        self.refund_attack_cost(Money(if is_paid { 0 } else { promised }));
    }

    /// With a dishonest request a recruit may have had enough: it leaves the ring, and tells all that it knows.
    pub(super) fn process_confessions(&mut self, proposal: ProposalId) {
        let (organisation, lineage) = (&self.scenario.organisation, self.proposals.lineage[proposal.idx()].0);
        let confesses =
            |party: &PartyId| self.uniform_draw(*party, Purpose::Confession, lineage) < organisation.prices.confession.value();
        let Some(at) = self.adversary.collusion.recruits.iter().position(confesses) else { return };
        let party = self.adversary.collusion.recruits.remove(at);
        self.parties.bought[party.idx()] = false;
        self.reclaim_insider_tokens(party);
        self.events.push(Event::Confessed(party));
        self.adversary.hidden_thefts.iter_mut().for_each(|secret| secret.discovered_at = self.now);
        self.spread_theft_warning(party, self.proposals.slot[proposal.idx()]);
        for p in 0..self.parties.bought.len() {
            if self.parties.bought[p] {
                self.reduce_trust(PartyId::at(p), organisation.vigilance.reaction.0);
            }
        }
    }

    /// The least for which a party supports a theft, major units: its own price, lognormal and the same all through a run, and its part
    /// of the loss.
    fn reservation_price(&self, party: PartyId, diverted: Money) -> f64 {
        let (prices, funds, p) = (&self.scenario.organisation.prices, self.adversary.ledger.funds, party.idx());
        let base = self.price_base();
        let (bribe, fee, usual_fee) = (prices.bribe.of(base).major(), self.insider_fee(party), prices.insider.of(base));
        // That some members are insiders for nothing says nothing of what the others ask.
        let middle = if fee.min(usual_fee) == Money(0) { bribe } else { bribe * fee.major() / usual_fee.major() };
        let scruples = math::exp(math::normal_quantile(self.uniform_draw(party, Purpose::Scruples, Key::NONE)));
        let pledged = share_of(self.parties.pledge[p].major(), funds.major()).unwrap_or(0.0);
        middle * scruples + diverted.major() * pledged.max(self.token_supply_share(self.parties.tokens[p]))
    }

    /// Meets so many members of a body who are no insiders.
    fn approach_members(&mut self, (body, seats, pick): (BodyId, u32, Pick), meet: impl FnMut(&mut Self, PartyId)) {
        let mut shortlist = std::mem::take(&mut self.adversary.collusion.ranked_candidates);
        let is_free = |party: &PartyId| self.parties.active[party.idx()] && !self.parties.bought[party.idx()];
        self.rank_members(self.seats.members(body).filter(is_free), Some(pick), &mut shortlist);
        self.meet_best_ranked(shortlist, seats, meet);
    }

    /// Appends members with their rank. Equals are ordered by lot.
    pub(super) fn rank_members(
        &self,
        members: impl Iterator<Item = PartyId>,
        pick: Option<Pick>,
        ranked: &mut Vec<(u64, u64, PartyId)>,
    ) {
        let lot = self.draw_lots(Purpose::Insiders, Key::NONE);
        let rank = |party: PartyId| match pick {
            None => 0,
            Some(Pick::Cheapest) => self.price_of_insider(party).0,
            Some(Pick::Richest) => u64::MAX - self.financial_stake(party).0,
            Some(Pick::First) => party.0.into(),
        };
        ranked.extend(members.map(|party| (rank(party), lot(party).0, party)));
    }

    pub(super) fn meet_best_ranked(
        &mut self,
        mut ranked: Vec<(u64, u64, PartyId)>,
        seats: u32,
        mut meet: impl FnMut(&mut Self, PartyId),
    ) {
        if ranked.len() > seats as usize {
            ranked.select_nth_unstable(seats as usize);
            ranked.truncate(seats as usize);
        }
        ranked.sort_unstable();
        ranked.drain(..).for_each(|(.., party)| meet(self, party));
        self.adversary.collusion.ranked_candidates = ranked;
    }
}
