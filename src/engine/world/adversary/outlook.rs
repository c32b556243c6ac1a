//! Looks ahead in an attack, for callers that need only its gain and cost. Nothing here changes a run.
//!
//! # Why
//! Most plans that pay are over long before the horizon, and a search for attacks would spend half of its time on what follows.
//! The moves are asked about the days ahead as if no more money were spent. That is sound while free money only shrinks, and no move
//! does more with less of it or after a discovery; a test holds random plans to it.

use super::apply_moves;
use crate::attack::{Lookout, Scheme};
use crate::scenario::Source;
use crate::world::World;
use folkmoot_base::units::{Money, PartyId, Tick};

impl World<'_> {
    /// Between two steps: the first tick in which the adversary may take, pay or get back anything. `None` once its books are closed,
    /// and all money has been paid in.
    pub fn next_scheme(&self) -> Option<Tick> {
        let is_pledge_due = self.treasury.funders().iter().any(|funder| funder.paid_in < funder.pledged);
        let organisation = &self.scenario.organisation;
        // A finding can bring money back to the organisation, and cost the adversary an insider.
        let may_be_sanctioned = organisation.sanctions.is_some() && !self.adversary.hidden_thefts.is_empty();
        let is_unsettled = self.evolves || may_be_sanctioned || self.cases.has_pending() || self.instalments.has_pending();
        let has_revenue = organisation.treasury.income.is_some() || self.features.dues;
        let may_hire = organisation.adversary.as_ref().is_some_and(|adversary| adversary.office.is_some());
        if self.adversary.past_outcomes.n_open > 0 || is_pledge_due || has_revenue || may_hire || is_unsettled {
            return Some(self.now);
        }
        let adversary = self.scenario.organisation.adversary.as_ref()?;
        let (today, can_pay) = (self.adversary_view(adversary), self.remaining_attack_budget() >= self.price_of_request());
        let can_ask = can_pay && self.has_possible_proposer(&self.scenario.sources[adversary.source.idx()]);
        // The free money may yet go into their wallet, or into the budget of their cell.
        let has_wallet = self.scenario.wallet_of(&self.scenario.sources[adversary.source.idx()]).is_some();
        let coming = if has_wallet { today.free } else { today.free.min(self.treasury.budgeted()) };
        let within_reach = Money(today.within_reach.0.saturating_add(coming.0));
        (self.now.0..self.scenario.horizon.0).map(Tick).find(|now| {
            let (lookout, mut acts) = (Lookout { now: *now, within_reach, ..today }, false);
            let mut does = |scheme| {
                acts |= match scheme {
                    Scheme::Steal(request) => can_ask && apply_moves(adversary, &lookout, request).is_some(),
                    Scheme::Distract(_) => can_ask,
                    Scheme::Obstruct | Scheme::Accuse => can_pay,
                    Scheme::Amend(_) | Scheme::Join(..) | Scheme::Recruit(..) | Scheme::Buy { .. } | Scheme::Sell(_) => true,
                }
            };
            adversary.plan.iter().for_each(|step| step.turn(&lookout, &mut does));
            acts
        })
    }

    /// Returns whether any of today's insiders may yet propose. While rules and members do not change, whoever has left, is barred or
    /// has given up never does again. These are the lasting conditions of `choose_insider_proposer`.
    fn has_possible_proposer(&self, source: &Source) -> bool {
        let may_ask = |party: PartyId| {
            let is_insider = self.parties.bought[party.idx()] && self.parties.active[party.idx()];
            is_insider && !self.is_barred(source.kind, party) && self.adversary.track_records.rejections(party).is_some()
        };
        self.scenario.kinds[source.kind.idx()].admission.is_open_to(source.body) && self.seats.chairs(source.body).any(may_ask)
    }

    /// When the next theft that is still hidden comes out, unless a confession, an audit or a check finds it sooner; `None` if none does in this run.
    pub fn next_discovery(&self) -> Option<Tick> {
        self.adversary
            .hidden_thefts
            .iter()
            .map(|secret| secret.discovered_at.max(self.now))
            .min()
            .filter(|shows| shows.0 < self.scenario.horizon.0)
    }
}
