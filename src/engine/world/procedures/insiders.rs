//! Insiders are won, bribed and lost, and trade tokens.

use crate::event::Event;
use crate::scenario::{Adversary, InsiderOffice};
use crate::world::World;
use crate::world::attack::collusion::{Bribe, Recruitment};
use folkmoot_base::random::Purpose;
use folkmoot_base::units::{GroupId, Money, PartyId, ProposalId, Weight};
use folkmoot_base::written::Length;

impl World<'_> {
    /// Adds up to `count` new insiders to an existing group, as far as the adversary's budget and
    /// the group's unused rows go.
    pub(super) fn plant_insiders(&mut self, group: GroupId, count: u32) {
        for _ in 0..count {
            let Some(party) = self
                .members
                .next_newcomer(&self.run, group)
                .filter(|_| self.members.is_group_there(group))
            else {
                break;
            };
            let Some(price) = self.attack.hire_insider(&self.run, &mut self.members, party) else {
                break;
            };

            self.admit_newcomer(group);
            // This tick's tranches have been paid in already.
            if let Some(funder) = self.finance.funder_index(party) {
                self.finance.pay_in_due_tranche(
                    &self.run,
                    &mut self.events,
                    &self.members,
                    &self.attitudes,
                    funder,
                );
            }
            self.events.push(Event::Recruited(party, price));
        }

        self.seat_newcomers();
        self.attitudes.update_funder_influence(&self.run, &self.members, &self.finance);
    }

    /// Creates up to `n_names - 1` Sybil accounts for each insider, as far as the adversary's
    /// budget and the group's unused rows go. Divides the insider's holdings among itself and these
    /// accounts.
    pub(super) fn split_identities(&mut self, n_names: u32) {
        if !self.run.evolves {
            // No group has a row for a further name.
            return;
        }

        for owner in (0..self.run.n_rows).map(PartyId::at) {
            let table = &self.members.table;
            let group = table.group()[owner.idx()];
            let is_insider = table.active()[owner.idx()]
                && table.bought()[owner.idx()]
                && table.is_person(owner);
            let price = is_insider.then(|| self.attack.price_of_name(&self.run, group)).flatten();
            let Some((price, first)) = price.zip(self.members.next_newcomer(&self.run, group))
            else {
                continue;
            };

            let mut names = first.idx()..first.idx();
            while names.len() + 1 < n_names as usize
                && let Some(name) = self.members.next_newcomer(&self.run, group)
                && self.attack.try_pay_cost(&self.run, price)
            {
                self.members.make_name(name, owner);
                let purse = self.members.table.balance_of(name);
                self.members.table.debit_balance(name, purse);
                self.finance.stakes.record_forfeit(purse);
                self.occupy_row(group, self.run.now);
                self.events.push(Event::AliasCreated(name, owner));
                names.end += 1;
            }

            self.members.roster.note_seat_change(!names.is_empty());
            self.members.divide_holding(owner, names);
        }

        self.seat_newcomers();
    }

    /// Recruits members of a body as insiders. They learn of the open dishonest proposals, and may
    /// confess as if those were submitted now.
    pub(super) fn recruit_insiders(&mut self, to: Recruitment) {
        self.attack.hire_recruits(&self.run, &mut self.events, &mut self.members, &self.bodies, to);
        for at in 0..self.decisions.proposals.count() {
            if self.decisions.proposals.diverted()[at] > Money(0)
                && self.decisions.proposals.outcome()[at].is_none()
            {
                self.process_confessions(ProposalId::at(at));
            }
        }
    }

    /// Offers bribes for supporting a proposal. A member who refuses knows that the proposal is
    /// dishonest, and may warn the others.
    pub(super) fn offer_bribes(
        &mut self,
        proposal: ProposalId,
        to: Recruitment,
        each: Money,
        on_success: bool,
    ) {
        let at = proposal.idx();
        let bribe = Bribe { proposal, amount: each, on_success };
        let law = self.run.in_force.organisation.vigilance;
        let slot = self.decisions.proposals.slot()[at];

        for rank in 0..self.attack.shortlist_members(&self.run, &self.members, &self.bodies, to) {
            let party = self.attack.shortlisted(rank);
            match self.attack.offer_bribe(&self.run, &self.members, &self.decisions, party, bribe) {
                Some(true) => {
                    self.decisions.inform_party(&self.run, &self.members, slot, party);
                    self.events.push(Event::Bribed(party, proposal, each));
                }
                Some(false)
                    if self.members.uniform_draw(
                        &self.run,
                        party,
                        Purpose::Candour,
                        self.decisions.proposals.lineage()[at].0,
                    ) < law.candour.value() =>
                {
                    self.spread_theft_warning(party, slot);
                    self.reduce_trust(self.decisions.proposals.proposer()[at], law.reaction.0);
                }
                Some(false) | None => {}
            }
        }
    }

    /// Draws whether a recruit confesses over a dishonest proposal. A recruit who does leaves the
    /// ring and warns the others, and all remaining insiders lose trust.
    pub(super) fn process_confessions(&mut self, proposal: ProposalId) {
        let Some(party) = self.attack.draw_confessor(
            &self.run,
            &self.members,
            self.decisions.proposals.lineage()[proposal.idx()].0,
        ) else {
            return;
        };
        self.drop_insider(party);
        self.events.push(Event::Confessed(party));

        self.spread_theft_warning(party, self.decisions.proposals.slot()[proposal.idx()]);
        for p in 0..self.members.table.bought().len() {
            if self.members.table.bought()[p] {
                self.reduce_trust(
                    PartyId::at(p),
                    self.run.in_force.organisation.vigilance.reaction.0,
                );
            }
        }
    }

    /// Buys up to `asked` tokens for the insiders, as far as they are for sale and the budget
    /// covers them. `agreed` is a fixed price for all `asked` tokens; without it, the market price
    /// applies, which earlier purchases have moved.
    pub(super) fn buy_tokens(&mut self, asked: Weight, agreed: Option<Money>) {
        if let Some((tokens, price)) =
            self.attack.pay_for_tokens(&self.run, &self.members, asked, agreed)
        {
            self.transfer_tokens(tokens, true);
            self.events.push(Event::Bought(price));
        }
    }

    /// Sells up to `most` of the tokens that the adversary bought, never at a profit: a token is
    /// worth less by the share of the money that has been stolen. Selling in several lots brings in
    /// as much as selling at once.
    pub(super) fn sell_tokens(&mut self, most: Weight) {
        let sold = self.transfer_tokens(most.min(self.attack.tokens_bought()), false);
        if sold.0 > 0 {
            self.attack.book_sale(&self.run, &mut self.events, &self.finance, sold);
        }
    }

    pub(super) fn borrow_tokens(&mut self, asked: Weight, lasts: Length) {
        if let Some(tokens) =
            self.attack.pay_for_loan(&self.run, &mut self.events, &self.members, asked, lasts)
        {
            let lent = self.transfer_tokens(tokens, true);
            self.attack.book_loan(&self.run, lent, lasts);
        }
    }

    /// Makes an insider honest again, and gives its part of the adversary's bought and borrowed
    /// tokens to the first remaining insider. The last insider keeps its tokens.
    fn drop_insider(&mut self, party: PartyId) {
        self.members.table.set_insider(party, false);
        if self.members.table.hand_on_tokens(party, self.attack.extra_tokens()) {
            self.bodies.seats.rebuild_stage_rows(self.run.in_force, &self.members.table);
        }
    }

    /// Moves up to `most` tokens to the insiders, or from them, updates the voting weights, and
    /// returns how many moved.
    pub(super) fn transfer_tokens(&mut self, most: Weight, to_insiders: bool) -> Weight {
        let moved = self.members.table.trade_tokens(most, to_insiders);
        if moved.0 > 0 {
            self.bodies.seats.rebuild_stage_rows(self.run.in_force, &self.members.table);
        }
        moved
    }

    /// Hires seat holders of the body that the adversary targets as insiders, as far as the budget
    /// goes. If the plan hires successors too, insiders who have lost their seat are dropped.
    pub(super) fn review_officers(&mut self, adversary: &Adversary) {
        let Some(InsiderOffice { body, successors }) = adversary.office else { return };
        if !self.attack.hire_officers(
            &self.run,
            &mut self.events,
            &mut self.members,
            &self.bodies,
            adversary,
        ) {
            return;
        }

        // After the hiring, so that a successor is there to take over the adversary's tokens.
        while successors
            && let Some(party) =
                self.attack.take_former_officer(&self.run, &self.members, &self.bodies, body)
        {
            if self.members.table.active()[party.idx()] {
                self.drop_insider(party);
                self.events.push(Event::InsiderDropped(party));
            }
        }
    }
}
