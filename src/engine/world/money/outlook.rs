//! The money that can be spent now, and the money that is still to come.

use crate::scenario::Tranches;
use crate::world::{Funder, World};
use folkmoot_base::units::{Money, Tick};

/// The money for the rest of a run, in major units.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FundingOutlook {
    /// What can be spent now, and what is due before the run ends.
    pub available: f64,
    /// The part of it that the largest funder could take along or withhold.
    pub at_risk: f64,
}

impl World<'_> {
    /// Returns the uncommitted money that ordinary requests can use: all but the reserve.
    pub(crate) fn spendable_money(&self) -> Money {
        let reserve = self.scenario.binding_reserve().unwrap_or_default();
        Money(self.treasury.free().0.saturating_sub(reserve.0)) + self.treasury.budgeted()
    }

    /// Returns the next payment of income and of dues, and all further tranches of the funders who would pay one today, in major units.
    pub(crate) fn expected_payments(&self) -> f64 {
        let is_willing = |funder: &&Funder| {
            let (party, group) = (funder.party, &self.scenario.groups[self.parties.group[funder.party.idx()].idx()]);
            !self.parties.on_notice[party.idx()] && self.satisfaction_terms(party).level() >= group.renewal
        };
        let due = |funder: &Funder| self.tranches_between(funder, self.now, Tick::NEVER);
        let tranches: f64 = self.treasury.funders().iter().filter(|funder| due(funder) > 0.0).filter(is_willing).map(due).sum();
        tranches + self.next_dues() + self.scenario.organisation.treasury.income.map_or(0.0, |income| income.amount.major())
    }

    /// Returns the outlook until the end of the run; `None` if there is no funder, or the one with the largest pledge has left.
    pub(crate) fn funding_outlook(&self) -> Option<FundingOutlook> {
        let funders = self.treasury.funders();
        let (row, largest) = funders.iter().enumerate().rev().max_by_key(|(_, funder)| funder.pledged)?;
        if !self.parties.active[largest.party.idx()] {
            return None;
        }
        Some(FundingOutlook {
            available: self.spendable_money().major() + self.money_due_from(self.now),
            at_risk: self.payout_if_leaving(row).major()
                + self.tranches_between(largest, self.now, Tick(self.scenario.horizon.0)),
        })
    }

    /// Returns the tranches, income and dues that fall due from a tick on until the run ends, in major units. Newcomers count once
    /// they have joined.
    pub(in crate::world) fn money_due_from(&self, from: Tick) -> f64 {
        let end = Tick(self.scenario.horizon.0);
        let tranches: f64 = self.treasury.funders().iter().map(|funder| self.tranches_between(funder, from, end)).sum();
        let income = self.scenario.organisation.treasury.income.map_or(0.0, |income| {
            let every = income.every.ticks(self.scenario.clock).0.max(1);
            income.amount.major() * f64::from(end.0.div_ceil(every).saturating_sub(from.0.div_ceil(every)))
        });
        tranches + income + self.dues_between(from, end)
    }

    /// Returns what a funder is to pay from `from` on and before `end`, in major units. A tranche that it has withheld is not owed.
    fn tranches_between(&self, funder: &Funder, from: Tick, end: Tick) -> f64 {
        let party = funder.party;
        let tranches = self.scenario.groups[self.parties.group[party.idx()].idx()].tranches;
        let Some(Tranches { count, every }) = tranches.filter(|_| self.parties.active[party.idx()]) else { return 0.0 };
        let (every, joined) = (every.ticks(self.scenario.clock).0.max(1), self.joined_at(party));
        let n_before = |tick: Tick| tick.since(joined).0.div_ceil(every).min(count);
        funder.pledged.major() / f64::from(count) * f64::from(n_before(end).saturating_sub(n_before(from)))
    }
}
