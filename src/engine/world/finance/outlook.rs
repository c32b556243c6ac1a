//! The money that can be spent now, and the money that is still to come.

use super::dues::{contribution, next_dues};
use crate::behaviour::deference::refund_left;
use crate::scenario::Tranches;
use crate::world::{Attitudes, Finance, Funder, Members, Run};
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::units::{GroupId, Money, PartyId, Tick, Ticks};

const DAYS_PER_YEAR: f64 = 365.0;

/// The money for the rest of a run, and how much of it the largest funder could withhold or take
/// back, in major units.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FundingOutlook {
    /// The money that can be spent now or is due before the run ends, less the fixed costs already
    /// owed.
    pub available: f64,
    /// The part of `available` that the largest funder could withhold.
    withheld: f64,
    /// The refund that the largest funder would be paid if it left today, plus the refundable part
    /// of the tranches that it must still pay; 0 during the lock-up.
    refund: f64,
    /// Whether the refund stays the same however much is spent.
    is_refund_fixed: bool,
    time_to_leave: Ticks,
}

impl FundingOutlook {
    /// Returns the money that stays if the largest funder leaves as soon as it can, and
    /// `spent_per_tick` is spent until then.
    pub(crate) fn without_funder(&self, spent_per_tick: f64) -> f64 {
        let money = self.available - self.withheld;
        let spent = spent_per_tick * f64::from(self.time_to_leave.0);

        // A claim on the reserve too cannot take what has been spent before it is paid.
        let refund = refund_left(self.refund.min(money), money, spent, self.is_refund_fixed);
        (money - refund).max(0.0)
    }
}

impl Finance {
    /// Returns the uncommitted money that ordinary requests can use: all but the reserve.
    pub(crate) fn spendable_money(&self, run: &Run) -> Money {
        let reserve = run.in_force.binding_reserve().unwrap_or_default();
        Money(self.treasury.free().0.saturating_sub(reserve.0)) + self.treasury.budgeted()
    }

    /// Returns the next payment of income and of dues, and all further tranches of the funders who
    /// would pay one today, less the fixed costs that come first; in major units.
    pub(crate) fn expected_payments(
        &self,
        run: &Run,
        members: &Members,
        attitudes: &Attitudes,
    ) -> f64 {
        let due = |funder: &Funder| {
            if members.table.on_notice()[funder.party.idx()] {
                funder.tranches_owed(run, members, run.now)
            } else {
                tranches_between(run, members, funder, run.now, Tick::NEVER)
            }
        };

        let tranches: f64 = self
            .treasury
            .funders()
            .iter()
            .filter(|funder| due(funder) > 0.0)
            .filter(|funder| !self.withholds_tranches(run, members, attitudes, funder.party))
            .map(due)
            .sum();

        let policy = run.in_force.organisation.treasury;
        let income = policy.income.map_or(0.0, |income| income.amount.major());
        let costs =
            self.treasury.costs_owed() + policy.costs.map_or(Money(0), |costs| costs.amount);
        tranches + next_dues(run, members) + income - costs.major()
    }

    /// Returns the money against which members weigh a loss, in major units: what is at hand, but
    /// at least a year's regular revenue. So it matters little whether revenue comes by the month
    /// or at once.
    pub(crate) fn money_for_comparison(&self, run: &Run, members: &Members) -> f64 {
        let at_hand = self.treasury.at_hand().major();
        if !run.features.regular_revenue {
            return at_hand;
        }

        let rules = run.in_force;
        let per_year = |amount: Money, days: f64| amount.major() * DAYS_PER_YEAR / days;
        let income = rules.organisation.treasury.income;
        let mut yearly = income.map_or(0.0, |it| per_year(it.amount, it.every.in_days()));

        for (at, group) in rules.groups.iter().enumerate() {
            if let Some(dues) = group.dues {
                let n_payers = f64::from(members.n_members_of(run, GroupId::at(at)));
                yearly += n_payers * per_year(dues.amount, dues.every.in_days());
            }
        }
        for funder in self.treasury.funders() {
            let party = funder.party.idx();
            if let Some(Tranches { count, every }) =
                rules.groups[members.table.group()[party].idx()].tranches
                && members.table.active()[party]
            {
                let pledged = funder.pledged;
                yearly +=
                    per_year(pledged, every.in_days() * f64::from(count)).min(pledged.major());
            }
        }
        at_hand.max(yearly)
    }

    /// Returns the money available until the end of the run, and how much of it depends on the
    /// largest funder; `None` if nobody pledges or pays dues, or that funder is not active.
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

        let mut tranches = 0.0;
        let mut refund = 0.0;
        if let Some(row) = self.funder_index(largest) {
            let funder = &funders[row];
            let to_come =
                tranches_between(run, members, funder, run.now, Tick(run.in_force.horizon.0));
            let owed = funder.tranches_owed(run, members, run.now).min(to_come);
            tranches = to_come - owed;
            refund = self.payout_if_leaving(run, members, row).major()
                + owed * funder.refundable_share(run, members);
        }

        Some(FundingOutlook {
            available: self.spendable_money(run).major()
                + self.money_due_from(run, members, run.now)
                - self.treasury.costs_owed().major(),
            withheld: tranches + self.dues_to_come(run, members, largest),
            refund,
            is_refund_fixed: members.exit_terms(run, largest).takes == Takes::Deposit,
            time_to_leave: members.time_to_leave(run, largest),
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
            let n_before = |tick: Tick| income.every.n_within(Ticks(tick.0), run.in_force.clock);
            income.amount.major() * f64::from(n_before(end).saturating_sub(n_before(from)))
        });
        tranches + income + self.dues_between(run, members, from, end)
    }
}

impl Funder {
    /// Returns the tranches from a tick on that this funder must pay even if it leaves as soon as
    /// it can, in major units; 0 unless tranches stay due.
    pub(in crate::world) fn tranches_owed(&self, run: &Run, members: &Members, from: Tick) -> f64 {
        let terms = members.exit_terms(run, self.party);
        if !terms.tranches_stay_due {
            return 0.0;
        }

        // Tranches are paid at the start of a tick, and members leave at its end.
        let last_tick = run.now.max(Tick(terms.lock_up.0)) + members.time_to_leave(run, self.party);
        tranches_between(run, members, self, from, last_tick + Ticks(1))
    }

    /// Returns the share of an unspent payment that this funder would get back if it left today.
    pub(in crate::world) fn refundable_share(&self, run: &Run, members: &Members) -> f64 {
        let terms = members.exit_terms(run, self.party);
        if terms.takes == Takes::Nothing || run.now.0 < terms.lock_up.0 {
            0.0
        } else {
            1.0 - terms.penalty.value()
        }
    }
}

/// Returns the sum of a funder's tranches that fall due from `from` on and before `end`, in major
/// units; 0 if the funder is not active or pays its pledge at once. A tranche that it has withheld
/// is not owed.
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
