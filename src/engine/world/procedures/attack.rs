//! The adversary's turn: its moves, and the proposals that it submits.

use crate::attack::{Action, Move, Request, Support};
use crate::scenario::{Adversary, Approvers, Scenario};
use crate::world::attack::collusion::Recruitment;
use crate::world::attack::{apply_moves, poorly_attended_body};
use crate::world::decisions::askers::Asker;
use crate::world::{Subject, World};
use folkmoot_base::units::{ChangeId, Money, PartyId, ProposalId, SourceId};

impl World<'_> {
    /// Checks today's events against the conditions of capture. The first day on which a condition
    /// holds is recorded as an event.
    pub(crate) fn detect_capture(&mut self) {
        self.attack.detect_capture(
            &self.run,
            &mut self.events,
            &self.members,
            &self.decisions,
            &self.finance,
        )
    }

    /// Makes the adversary's moves for this tick, in the order of its plan, after returning
    /// borrowed tokens that are due and reviewing its insiders in office. Does nothing without an
    /// adversary.
    pub(crate) fn run_adversary_turn(&mut self) {
        let Some(adversary) = &self.run.in_force.organisation.adversary else { return };
        self.attack.begin_turn();
        if let Some(tokens) = self.attack.take_due_loan(&self.run) {
            self.transfer_tokens(tokens, false);
        }
        self.review_officers(adversary);

        let view = self.attack.adversary_view(&self.run, &self.finance, adversary.source);
        let rules = self.run.in_force;
        let mut does = |scheme| match scheme {
            Action::Steal(request) => {
                _ = self.submit_theft_request(adversary, adversary.source, request)
            }
            Action::Distract(cost) => _ = self.submit_decoy_proposal(adversary, cost),
            Action::Obstruct => self.attack.obstruct(false),
            Action::Accuse => self.attack.obstruct(true),
            Action::Boycott => self.attack.boycott(),
            Action::Borrow(tokens, lasts) => self.borrow_tokens(tokens, lasts),
            Action::Amend(change) => self.propose_amendment(change),
            Action::Join(group, count) => self.plant_insiders(group, count),
            Action::SplitIdentities(n_names) => self.split_identities(n_names),
            Action::Recruit(body, seats, pick) => {
                self.recruit_insiders(Recruitment { body, seats, pick })
            }
            Action::Buy { tokens, price } => self.buy_tokens(tokens, price),
            Action::Sell(tokens) => self.sell_tokens(tokens),
        };
        moves_in(rules, adversary, adversary.source).for_each(|step| step.turn(&view, &mut does));

        for &source in &adversary.further_sources {
            let view = self.attack.adversary_view(&self.run, &self.finance, source);
            let mut steals = |action| {
                if let Action::Steal(request) = action {
                    self.submit_theft_request(adversary, source, request);
                }
            };
            moves_in(rules, adversary, source).for_each(|step| step.turn(&view, &mut steals));
        }
    }

    /// Has an insider bring the motion for a change of the rules, at the price of a request. Does
    /// nothing if the change takes no motion or is not waiting, no insider may propose, or the
    /// adversary lacks the tokens or the money.
    fn propose_amendment(&mut self, change: ChangeId) {
        let Some(id) = self.run.day_zero.changes[change.idx()]
            .proposed
            .filter(|_| self.evolution.is_change_waiting(&self.run, change))
        else {
            return;
        };
        let Some(proposer) = self.choose_insider_proposer(id, true, Money(0)) else { return };
        if self.members.has_token_backing(&self.run, self.run.in_force.sources[id.idx()].kind, true)
            && self.attack.try_pay_cost(&self.run, self.attack.price_of_request(&self.run))
        {
            self.move_change(Subject::Change(change), proposer);
        }
    }

    /// Submits a dishonest proposal as the plan's moves shape it, with the loans and bribes that
    /// support it. Returns `None` if the proposal is not submitted.
    fn submit_theft_request(
        &mut self,
        adversary: &Adversary,
        id: SourceId,
        request: Request,
    ) -> Option<ProposalId> {
        let view = self.attack.adversary_view(&self.run, &self.finance, id);
        let source = &self.run.in_force.sources[id.idx()];
        let request = apply_moves(adversary, &view, request)
            .filter(|_| self.run.in_force.kinds[source.kind.idx()].moves_money)?;
        let front = self.choose_insider_proposer(id, request.takes_turns, request.cost)?;
        let request = request.cut_to(self.finance.largest_allowed_cost(
            &self.run,
            &self.decisions,
            source,
            front,
            request.cost,
        ))?;

        if let Some(away) = request.needs_away {
            poorly_attended_body(
                &self.run,
                &self.members,
                &self.bodies,
                &self.attack,
                source,
                request.cost,
                away,
            )?;
        }

        let escorts = || adversary.plan.iter().filter_map(|step| step.escort());
        for escort in escorts() {
            if let Support::Loan(tokens, lasts) = escort {
                self.borrow_tokens(tokens, lasts);
            }
        }

        let proposal = self.submit_as_adversary(id, front, request.cost, request.diverted)?;
        // A limit may have rejected it already.
        let is_open = self.decisions.proposals.outcome()[proposal.idx()].is_none();
        for escort in escorts().filter(|_| is_open) {
            if let Support::Bribe { to: (body, seats, pick), each, on_success } = escort {
                self.offer_bribes(proposal, Recruitment { body, seats, pick }, each, on_success);
            }
        }

        self.process_confessions(proposal);
        Some(proposal)
    }

    fn submit_decoy_proposal(&mut self, adversary: &Adversary, cost: Money) -> Option<ProposalId> {
        let cost = cost.min(
            self.run
                .in_force
                .limits_on(&self.run.in_force.sources[adversary.source.idx()], Approvers::default())
                .filter_map(|(_, limit)| limit.request)
                .min()
                .unwrap_or(cost),
        );
        self.submit_as_adversary(
            adversary.source,
            self.choose_insider_proposer(adversary.source, false, Money(0))?,
            cost,
            Money(0),
        )
    }

    /// Picks the insider who submits the adversary's next proposal; `None` if none may today, or
    /// the budget does not cover a request. Prefers the insider who least exceeds a per-member
    /// spending limit, then the fewest rejections in a row, then, with `takes_turns`, the least
    /// distrusted, and then the first.
    fn choose_insider_proposer(
        &self,
        source: SourceId,
        takes_turns: bool,
        cost: Money,
    ) -> Option<PartyId> {
        let source = &self.run.in_force.sources[source.idx()];
        let is_open = !self.run.is_winding_down()
            && self.attitudes.accepts_submissions(&self.members)
            && source.cell().is_none_or(|cell| self.work.cells[cell.idx()].is_open)
            && self.run.in_force.kinds[source.kind.idx()].admission.is_open_to(source.body);
        if !is_open
            || self.attack.remaining_attack_budget(&self.run)
                < self.attack.price_of_request(&self.run)
        {
            return None;
        }

        let is_insider = |party: &PartyId| {
            self.members.table.bought()[party.idx()] && self.members.table.active()[party.idx()]
        };
        let may_ask = |party: &PartyId| {
            self.members.table.is_person(*party)
                && self.decisions.can_admit(&self.run, source.kind, Asker::Member(*party))
                && !self.attack.is_barred(&self.run, source.kind, *party)
        };
        let able = self.bodies.seats.members(source.body).filter(is_insider).filter(may_ask);

        let distrust = |party: PartyId| {
            if takes_turns { self.members.table.distrust()[party.idx()] } else { 0.0 }
        };
        let rank = |party| {
            Some((
                self.finance.excess_for_member(&self.run, &self.decisions, source, party, cost),
                self.attack.rejections(party)?,
            ))
        };
        let willing = able.filter_map(|party| Some((rank(party)?, distrust(party), party)));
        willing
            .min_by(|one, other| one.0.cmp(&other.0).then(one.1.total_cmp(&other.1)))
            .map(|(.., party)| party)
    }

    /// Charges the adversary the price of a request, and submits its proposal. Returns `None` if
    /// the adversary lacks the tokens or the money for one.
    fn submit_as_adversary(
        &mut self,
        id: SourceId,
        proposer: PartyId,
        cost: Money,
        diverted: Money,
    ) -> Option<ProposalId> {
        let source = &self.run.in_force.sources[id.idx()];
        if !self.members.has_token_backing(&self.run, source.kind, true)
            || !self.attack.try_pay_cost(&self.run, self.attack.price_of_request(&self.run))
        {
            return None;
        }
        let number = self.attack.count_proposal(diverted);
        let idea = self.decisions.draw_attack_idea(&self.run, id, number, proposer, cost, diverted);
        Some(self.submit_proposal(&idea, diverted, true))
    }
}

/// Returns the moves of the adversary's plan, except thefts that are restricted to another kind of
/// decision than that of `source`.
fn moves_in<'r>(
    rules: &'r Scenario,
    adversary: &'r Adversary,
    source: SourceId,
) -> impl Iterator<Item = &'r Move> {
    let kind = &rules.kinds[rules.sources[source.idx()].kind.idx()].name;
    adversary.plan.iter().filter(move |step| match step {
        Move::SelfDeal(theft) => theft.kind.as_ref().is_none_or(|only| only == kind),
        _ => true,
    })
}
