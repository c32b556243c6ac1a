//! Recruits and bribes members. The adversary pays insiders for lasting help, and bribes others for
//! one proposal. A recruit may confess, and a member who refuses a bribe may warn the others.

use crate::attack::Pick;
use crate::event::Event;
use crate::reuse::{ReusableBuffer, reusable};
use crate::world::finance::dues::contribution;
use crate::world::{Attack, Bodies, Decisions, Members, Run};
use folkmoot_base::math;
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::units::{BodyId, GroupId, Money, PartyId, ProposalId, share_of};

/// The members whom the adversary approaches, to recruit or to bribe them.
#[derive(Clone, Copy)]
pub(crate) struct Recruitment {
    pub body: BodyId,
    pub seats: u32,
    pub pick: Pick,
}

/// An offer of money for supporting a request.
#[derive(Clone, Copy)]
pub(in crate::world) struct Bribe {
    pub proposal: ProposalId,
    pub amount: Money,
    /// Whether the bribe is paid only if the dishonest proposal is accepted and paid.
    pub on_success: bool,
}

/// The members whom the adversary has recruited or bribed during the run.
#[derive(Default)]
pub(super) struct Colluders {
    recruits: Vec<PartyId>,
    /// The bribes taken for open proposals, sorted by proposal and member, each with the amount
    /// that the adversary gets back if the proposal is not paid.
    bribes: Vec<((ProposalId, PartyId), Money)>,
    /// The latest shortlist of members to hire or bribe, best first: each candidate's sort key,
    /// random tie-breaker and id.
    ranked_candidates: Vec<(u64, u64, PartyId)>,
}

reusable!(Colluders: recruits, bribes, ranked_candidates);

impl Colluders {
    fn find_bribe(&self, proposal: ProposalId, party: PartyId) -> Result<usize, usize> {
        self.bribes.binary_search_by_key(&(proposal, party), |(key, _)| *key)
    }
}

impl Attack {
    /// Returns whether a party has taken money for supporting an open request.
    pub(crate) fn is_bribed(&self, party: PartyId, proposal: ProposalId) -> bool {
        self.collusion.find_bribe(proposal, party).is_ok()
    }

    /// Hires up to `seats` founding members of `group` as the first insiders, in the order of
    /// `pick` and as far as the budget goes.
    pub(super) fn hire_first_insiders(
        &mut self,
        run: &Run,
        members: &mut Members,
        group: GroupId,
        seats: u32,
        pick: Option<Pick>,
    ) {
        let founders = run.in_force.groups[group.idx()]
            .parties()
            .take(run.in_force.groups[group.idx()].count as usize)
            .map(PartyId::at);
        for rank in 0..self.shortlist(run, members, founders, pick, seats) {
            self.hire_insider(run, members, self.shortlisted(rank));
        }
    }

    /// Makes a party an insider and returns the price paid; `None` if the budget does not cover the
    /// price.
    pub(crate) fn hire_insider(
        &mut self,
        run: &Run,
        members: &mut Members,
        party: PartyId,
    ) -> Option<Money> {
        let price = self.price_of_insider(run, members, party);
        let is_hired = self.try_pay_cost(run, price);
        members.table.set_insider(party, is_hired);
        is_hired.then_some(price)
    }

    /// Moves an insider's records to the new party id that it gets on changing cells.
    pub(crate) fn transfer_insider(&mut self, from: PartyId, to: PartyId) {
        let Attack { collusion, officers, .. } = self;
        collusion
            .recruits
            .iter_mut()
            .chain(&mut officers.hired)
            .filter(|party| **party == from)
            .for_each(|party| *party = to);
        self.track_records.transfer(from, to);
        self.unanswered_thefts.iter_mut().for_each(|theft| theft.transfer(from, to));
    }

    /// Hires up to `to.seats` members of `to.body` as insiders, as far as the adversary's budget
    /// goes.
    pub(crate) fn hire_recruits(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &mut Members,
        bodies: &Bodies,
        to: Recruitment,
    ) {
        for rank in 0..self.shortlist_members(run, members, bodies, to) {
            let party = self.shortlisted(rank);
            if let Some(price) = self.hire_insider(run, members, party) {
                self.collusion.recruits.push(party);
                events.push(Event::Recruited(party, price));
            }
        }
    }

    /// Offers a member a bribe, books it if it is taken, and returns whether it was. Returns `None`
    /// if the member is already bribed for this proposal, or the budget does not cover the amount.
    pub(crate) fn offer_bribe(
        &mut self,
        run: &Run,
        members: &Members,
        decisions: &Decisions,
        party: PartyId,
        Bribe { proposal, amount, on_success }: Bribe,
    ) -> Option<bool> {
        let place = self
            .collusion
            .find_bribe(proposal, party)
            .err()
            .filter(|_| amount <= self.remaining_attack_budget(run))?;

        let experience = self.past_outcomes;
        // Laplace's rule of succession.
        let hope = f64::from(experience.n_paid + 1)
            / f64::from(experience.n_paid + experience.n_stopped + 2);
        let worth = amount.major() * if on_success { hope } else { 1.0 };
        let is_taken = worth
            >= self.reservation_price(
                run,
                members,
                party,
                decisions.proposals.diverted()[proposal.idx()],
            )
            && self.try_pay_cost(run, amount);

        if is_taken {
            self.collusion
                .bribes
                .insert(place, ((proposal, party), if on_success { amount } else { Money(0) }));
        }
        Some(is_taken)
    }

    /// Removes the bribes for a decided request. If it was not paid, the adversary keeps the bribes
    /// that depended on success.
    pub(super) fn settle_bribes(&mut self, proposal: ProposalId, is_paid: bool) {
        let own = self.collusion.bribes.extract_if(.., |((of, _), _)| *of == proposal);
        let promised = own.fold(0_u64, |sum, (_, promise)| sum.saturating_add(promise.0));
        self.refund_attack_cost(Money(if is_paid { 0 } else { promised }));
    }

    /// Draws whether a recruited insider confesses over a dishonest proposal, and returns the first
    /// who does. That member leaves the list of recruits, and all hidden thefts are discovered
    /// today. Nobody confesses if the insiders are declared loyal.
    pub(crate) fn draw_confessor(
        &mut self,
        run: &Run,
        members: &Members,
        lineage: Key,
    ) -> Option<PartyId> {
        if run.in_force.organisation.adversary.as_ref().is_some_and(|it| it.is_loyal) {
            return None;
        }

        let chance = run.in_force.organisation.prices.confession.value();
        let confesses = |party: &PartyId| {
            members.uniform_draw(run, *party, Purpose::Confession, lineage) < chance
        };
        let at = self.collusion.recruits.iter().position(confesses)?;
        self.hidden_thefts.iter_mut().for_each(|theft| theft.discovered_at = run.now);
        Some(self.collusion.recruits.remove(at))
    }

    /// Returns the smallest bribe for which a party supports a theft, in major units: its own
    /// price, which is lognormal and fixed for a run, plus its share of the loss.
    fn reservation_price(
        &self,
        run: &Run,
        members: &Members,
        party: PartyId,
        diverted: Money,
    ) -> f64 {
        let prices = &run.in_force.organisation.prices;
        let funds = self.ledger.funds;
        let p = party.idx();
        let base = self.price_base(run);
        let bribe = prices.bribe.of(base).major();
        let fee = self.insider_fee(run, members, party);
        let usual_fee = prices.insider.of(base);

        // That some members are insiders for nothing says nothing of what the others ask.
        let middle = if fee.min(usual_fee) == Money(0) {
            bribe
        } else {
            bribe * fee.major() / usual_fee.major()
        };

        let scruples = math::exp(math::normal_quantile(members.uniform_draw(
            run,
            party,
            Purpose::Scruples,
            Key::NONE,
        )));
        let given =
            share_of(contribution(run, members, party).major(), funds.major()).unwrap_or(0.0);
        middle * scruples
            + diverted.major() * given.max(self.token_supply_share(members.table.tokens()[p]))
    }

    /// Shortlists up to `seats` active members of a body who are not yet insiders, and returns
    /// their number. `shortlisted` reads the list.
    pub(crate) fn shortlist_members(
        &mut self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        Recruitment { body, seats, pick }: Recruitment,
    ) -> usize {
        let is_free = |party: &PartyId| {
            members.table.active()[party.idx()] && !members.table.bought()[party.idx()]
        };
        self.shortlist(run, members, bodies.seats.members(body).filter(is_free), Some(pick), seats)
    }

    /// Replaces the shortlist for hiring or bribing with the first `most` of `parties` in the order
    /// of `pick`, and returns its length. Ties are broken by lot.
    pub(super) fn shortlist(
        &mut self,
        run: &Run,
        members: &Members,
        parties: impl Iterator<Item = PartyId>,
        pick: Option<Pick>,
        most: u32,
    ) -> usize {
        let mut ranked = self.collusion.ranked_candidates.emptied();
        let lot = run.draw_lots(Purpose::Insiders, Key::NONE);
        let rank = |party: PartyId| match pick {
            None => 0,
            Some(Pick::Cheapest) => self.price_of_insider(run, members, party).0,
            Some(Pick::Richest) => u64::MAX - self.financial_stake(run, members, party).0,
            Some(Pick::First) => party.0.into(),
        };

        ranked.extend(parties.map(|party| (rank(party), lot(party).0, party)));
        if ranked.len() > most as usize {
            ranked.select_nth_unstable(most as usize);
            ranked.truncate(most as usize);
        }
        ranked.sort_unstable();

        self.collusion.ranked_candidates = ranked;
        self.collusion.ranked_candidates.len()
    }

    /// Returns the party of this rank on the last shortlist, from 0.
    pub(crate) fn shortlisted(&self, rank: usize) -> PartyId {
        self.collusion.ranked_candidates[rank].2
    }
}
