//! The money that can be spent now, and the money that is still to come.

use super::dues::{contribution, next_dues};
use crate::scenario::Tranches;
use crate::world::{Attitudes, Finance, Funder, Members, Run};
use folkmoot_base::units::{GroupId, Money, PartyId, Tick};

/// The money for the rest of a run, in major units.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FundingOutlook {
    /// What can be spent now, and what is due before the run ends.
    pub available: f64,
    /// The part of it that the largest funder could take along or withhold.
    pub at_risk: f64,
}

impl Finance {
    /// Returns the uncommitted money that ordinary requests can use: all but the reserve.
    pub(crate) fn spendable_money(&self, run: &Run) -> Money {
        let reserve = run.in_force.binding_reserve().unwrap_or_default();
        Money(self.treasury.free().0.saturating_sub(reserve.0)) + self.treasury.budgeted()
    }

    /// Returns the next payment of income and of dues, and all further tranches of the funders who
    /// would pay one today, in major units.
    pub(crate) fn expected_payments(
        &self,
        run: &Run,
        members: &Members,
        attitudes: &Attitudes,
    ) -> f64 {
        let is_willing = |funder: &&Funder| {
            let party = funder.party;
            let group = &run.in_force.groups[members.table.group()[funder.party.idx()].idx()];
            !members.table.on_notice()[party.idx()]
                && attitudes.satisfaction_terms(run, members, self, party).level() >= group.renewal
        };
        let due = |funder: &Funder| tranches_between(run, members, funder, run.now, Tick::NEVER);
        let tranches: f64 = self
            .treasury
            .funders()
            .iter()
            .filter(|funder| due(funder) > 0.0)
            .filter(is_willing)
            .map(due)
            .sum();
        tranches
            + next_dues(run, members)
            + run.in_force.organisation.treasury.income.map_or(0.0, |income| income.amount.major())
    }

    /// Returns the outlook until the end of the run; `None` if nobody pledges or pays dues, or the
    /// largest funder has left.
    pub(crate) fn funding_outlook(&self, run: &Run, members: &Members) -> Option<FundingOutlook> {
        let given = |party: PartyId| contribution(run, members, party);
        let funders = self.treasury.funders();
        // The members of a group pay alike, so one stands for all.
        let paying_groups =
            (0..run.day_zero.groups.len()).map(GroupId::at).filter(|_| run.features.dues);
        let payers = paying_groups.filter_map(|group| members.members_of(run, group).next());
        let all = funders.iter().map(|funder| funder.party).chain(payers);
        let largest =
            all.reduce(|most, next| if given(next) > given(most) { next } else { most })?;
        if !members.table.active()[largest.idx()] || given(largest) == Money(0) {
            return None;
        }
        let pledge_at_risk = self.funder_index(largest).map_or(0.0, |row| {
            self.payout_if_leaving(run, members, row).major()
                + tranches_between(
                    run,
                    members,
                    &funders[row],
                    run.now,
                    Tick(run.in_force.horizon.0),
                )
        });
        Some(FundingOutlook {
            available: self.spendable_money(run).major()
                + self.money_due_from(run, members, run.now),
            at_risk: pledge_at_risk + self.dues_to_come(run, members, largest),
        })
    }

    /// Returns the tranches, income and dues that fall due from a tick on until the run ends, in
    /// major units. Newcomers count once they have joined.
    pub(crate) fn money_due_from(&self, run: &Run, members: &Members, from: Tick) -> f64 {
        let end = Tick(run.in_force.horizon.0);
        let tranches: f64 = self
            .treasury
            .funders()
            .iter()
            .map(|funder| tranches_between(run, members, funder, from, end))
            .sum();
        let income = run.in_force.organisation.treasury.income.map_or(0.0, |income| {
            let every = income.every.ticks(run.in_force.clock).0.max(1);
            income.amount.major()
                * f64::from(end.0.div_ceil(every).saturating_sub(from.0.div_ceil(every)))
        });
        tranches + income + self.dues_between(run, members, from, end)
    }
}

/// Returns what a funder is to pay from `from` on and before `end`, in major units. A tranche that
/// it has withheld is not owed.
fn tranches_between(run: &Run, members: &Members, funder: &Funder, from: Tick, end: Tick) -> f64 {
    let party = funder.party;
    let tranches = run.in_force.groups[members.table.group()[party.idx()].idx()].tranches;
    let Some(Tranches { count, every }) = tranches.filter(|_| members.table.active()[party.idx()])
    else {
        return 0.0;
    };
    let every = every.ticks(run.in_force.clock).0.max(1);
    let joined = members.joined_at(party);
    let n_before = |tick: Tick| tick.since(joined).0.div_ceil(every).min(count);
    funder.pledged.major() / f64::from(count)
        * f64::from(n_before(end).saturating_sub(n_before(from)))
}
