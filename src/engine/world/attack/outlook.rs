//! Looks ahead in an attack, for callers that need only its gain and cost. Nothing here changes a
//! run.
//!
//! # Why
//! Most plans that pay are over long before the horizon, and a search for attacks would spend half
//! of its time on what follows. The moves are asked about the days ahead as if no more money were
//! spent. That is sound while free money only shrinks, and no move does more with less of it or
//! after a discovery; a test holds random plans to it.

use super::apply_moves;
use crate::attack::{Action, AdversaryView};
use crate::scenario::{Adversary, Source};
use crate::world::{Attack, Bodies, Finance, Members, Run};
use folkmoot_base::units::{Money, PartyId, SourceId, Tick};

impl Attack {
    /// Returns the first tick in which the adversary may take, pay or get back any money; `None` if
    /// it never will again and all money has been paid in. Call it between two steps.
    pub(crate) fn next_scheme(
        &self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        finance: &Finance,
    ) -> Option<Tick> {
        let is_pledge_due =
            finance.treasury.funders().iter().any(|funder| funder.paid_in < funder.pledged);
        let organisation = &run.in_force.organisation;
        // A finding can bring money back to the organisation, and cost the adversary an insider.
        let may_be_sanctioned = organisation.sanctions.is_some() && !self.hidden_thefts.is_empty();
        let is_unsettled = run.evolves
            || may_be_sanctioned
            || members.cases.has_pending()
            || finance.instalments.has_pending();
        let has_revenue = organisation.treasury.income.is_some() || run.features.dues;
        let may_hire =
            organisation.adversary.as_ref().is_some_and(|adversary| adversary.office.is_some());

        if self.past_outcomes.n_open > 0 || is_pledge_due || has_revenue || may_hire || is_unsettled
        {
            return Some(run.now);
        }

        let adversary = run.in_force.organisation.adversary.as_ref()?;
        let sources = adversary.further_sources.iter().chain([&adversary.source]);
        sources
            .filter_map(|id| self.next_action(run, members, bodies, finance, adversary, *id))
            .min()
    }

    /// Returns the first tick in which a move of the adversary's plan may act through the proposal
    /// stream `id`; `None` if no move can before the horizon.
    fn next_action(
        &self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        finance: &Finance,
        adversary: &Adversary,
        id: SourceId,
    ) -> Option<Tick> {
        let source = &run.in_force.sources[id.idx()];
        let today = self.adversary_view(run, finance, id);
        let can_pay = self.remaining_attack_budget(run) >= self.price_of_request(run);
        let can_ask = can_pay && self.has_possible_proposer(run, members, bodies, source);

        // The free money may yet go into their wallet, or into the budget of their cell.
        let has_wallet = run.in_force.wallet_of(source).is_some();
        let coming =
            if has_wallet { today.free } else { today.free.min(finance.treasury.budgeted()) };
        let within_reach = Money(today.within_reach.0.saturating_add(coming.0));
        let wallet = today.wallet.map(|held| Money(held.0.saturating_add(coming.0)));

        (run.now.0..run.in_force.horizon.0).map(Tick).find(|now| {
            let view = AdversaryView { now: *now, within_reach, wallet, ..today };
            let mut acts = false;
            let mut does = |scheme| {
                acts |= match scheme {
                    Action::Steal(request) => {
                        can_ask && apply_moves(adversary, &view, request).is_some()
                    }
                    Action::Distract(_) => can_ask,
                    Action::Obstruct | Action::Accuse | Action::Boycott => can_pay,
                    Action::Amend(_)
                    | Action::Join(..)
                    | Action::SplitIdentities(_)
                    | Action::Recruit(..)
                    | Action::Buy { .. }
                    | Action::Borrow(..)
                    | Action::Sell(_) => true,
                }
            };
            adversary.plan.iter().for_each(|step| step.turn(&view, &mut does));
            acts
        })
    }

    /// Returns whether any of today's insiders may yet propose. While rules and members do not
    /// change, whoever has left, is barred or has given up never does again. These are the lasting
    /// conditions of `choose_insider_proposer`.
    fn has_possible_proposer(
        &self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        source: &Source,
    ) -> bool {
        let may_ask = |party: PartyId| {
            let is_insider =
                members.table.bought()[party.idx()] && members.table.active()[party.idx()];
            is_insider
                && !self.is_barred(run, source.kind, party)
                && self.track_records.rejections(party).is_some()
        };
        run.in_force.kinds[source.kind.idx()].admission.is_open_to(source.body)
            && bodies.seats.chairs(source.body).any(may_ask)
    }

    /// Returns when the next hidden theft is discovered, unless a confession, an audit, a check or
    /// the opening of books finds it sooner; `None` if none is in this run.
    pub(crate) fn next_discovery(&self, run: &Run) -> Option<Tick> {
        self.hidden_thefts
            .iter()
            .map(|secret| secret.discovered_at.max(run.now))
            .min()
            .filter(|shows| shows.0 < run.in_force.horizon.0)
    }
}
