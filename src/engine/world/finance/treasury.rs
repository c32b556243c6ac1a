//! The treasury, in integers. At every tick, each unit paid in or recovered is free, in a budget or
//! wallet, committed, spent, diverted, returned, lost in a shock, or paid for fixed costs, audits
//! or training.
//!
//! ```text
//!   pledge --tranche--> free --commit--> committed --work done--> spent
//!                        |  \--budget--> budgets --local decision--> committed
//!                        |                              \--inflated proposal--> diverted
//!                        \--exit--> returned
//! ```
//!
//! Under pro-rata charging a funder's own uncommitted money *is* its share of the free pool, so
//! both kinds of refund are equal. Shares are issued like those of a fund, so that money that comes
//! later has not paid for what was bought before. Under the other charging rules each funder's
//! unspent balance is kept to the unit.

mod accounts;
mod shared_wallets;

use crate::reuse::emptied;
use folkmoot_base::rules::exit::{Charging, portion};
use folkmoot_base::units::{BodyId, CellId, Money, PartyId};

/// A party that has pledged money to the pool or to a wallet. It stays listed after it leaves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Funder {
    /// The member who is the funder.
    pub party: PartyId,
    /// The total that the funder promised.
    pub pledged: Money,
    /// The money that the funder has paid in so far.
    pub paid_in: Money,
    /// The cell whose work is charged to this funder's money first, under earmarked charging.
    pub earmark: Option<CellId>,
    pool_shares: u128,
    unspent_balance: Money,
    has_left: bool,
    /// The body into whose wallet the funder pays; `None` for the pool.
    pub(in crate::world) account: Option<BodyId>,
    wallet_shares: u128,
}

/// The ledger of the organisation's money: the common pool, budgets, wallets and funders' claims.
#[derive(Clone, Debug, Default)]
pub struct Treasury {
    charging_rule: Charging,
    funders: Vec<Funder>,
    /// The indices of the funders in the order in which spending is charged to them; empty under
    /// pro-rata charging.
    charging_order: Vec<usize>,
    budgets: Vec<Money>,
    /// The balance of each body's wallet; empty until a wallet is filled.
    wallets: Vec<Money>,
    /// The total shares issued in each wallet.
    wallet_shares: Vec<u128>,
    /// The money committed from each wallet so far.
    wallet_outlays: Vec<Money>,
    /// Whether money comes in other than from the funders who are there at the start.
    has_other_money: bool,
    lost: Money,
    /// The free money that belongs to no funder: the opening balance, the dues of members without a
    /// pledge, and income when no funder was left. Under pro-rata charging, spending does not
    /// reduce it.
    unowned: Money,
    /// The pool shares that no funder can withdraw: those bought by the opening balance and by the
    /// dues of members without a pledge.
    unowned_shares: u128,
    costs_paid: Money,
    costs_owed: Money,
    total_pool_shares: u128,
    paid_in: Money,
    uncommitted: Money,
    committed: Money,
    spent: Money,
    diverted: Money,
    returned: Money,
    recovered: Money,
    audit_fees: Money,
    training_fees: Money,
    revision: u64,
}

impl Treasury {
    /// Empties the treasury for a new run. Spending is unlimited until a funder is added or other
    /// money is expected.
    pub(in crate::world) fn restart(&mut self, charging_rule: Charging, n_cells: usize) {
        *self = Treasury {
            charging_rule,
            ..emptied!(self as Treasury: funders, charging_order, budgets, wallets, wallet_shares, wallet_outlays)
        };
        self.budgets.resize(n_cells, Money(0));
    }

    /// Registers a party's pledge, and gives the party its place in the charging order. No money is
    /// paid in yet.
    pub(in crate::world) fn add_funder(
        &mut self,
        party: PartyId,
        pledged: Money,
        earmark: Option<CellId>,
        account: Option<BodyId>,
    ) {
        self.revision += 1;
        // Funders stay in party order, though a newcomer's row may come before others.
        let last = self.funders.partition_point(|funder| funder.party < party);
        if last < self.funders.len() {
            self.charging_order.iter_mut().filter(|at| **at >= last).for_each(|at| *at += 1);
        }

        self.funders.insert(
            last,
            Funder {
                party,
                pledged,
                paid_in: Money(0),
                earmark,
                pool_shares: 0,
                unspent_balance: Money(0),
                has_left: false,
                account,
                wallet_shares: 0,
            },
        );

        let funders = &self.funders;
        let order = &mut self.charging_order;
        match self.charging_rule {
            Charging::ProRata => {}
            Charging::Earmarked | Charging::OldestFirst => order.push(last),
            Charging::LeadFirst => {
                let pledged_as_much = |at: &usize| funders[*at].pledged >= pledged;
                order.insert(order.partition_point(pledged_as_much), last);
            }
        }
    }

    /// Adds a funder's payment to the pool or to its wallet, and issues shares for it.
    pub(in crate::world) fn pay_in(&mut self, funder: usize, amount: Money) {
        self.funders[funder].paid_in += amount;
        self.paid_in += amount;
        match self.funders[funder].account {
            Some(body) => {
                self.funders[funder].wallet_shares += self.buy_wallet_shares(body, amount)
            }
            None => self.credit_funder(funder, amount),
        }
    }

    /// Adds `amount` to the free pool, and credits a funder with the new shares and the unspent
    /// balance.
    fn credit_funder(&mut self, funder: usize, amount: Money) {
        let issued = self.buy_pool_shares(amount);
        let row = &mut self.funders[funder];
        row.pool_shares += issued;
        row.unspent_balance += amount;
        self.rescale_pool_shares(self.uncommitted);
    }

    /// Pays money into the free pool that no funder can withdraw on leaving.
    pub(in crate::world) fn receive_unowned(&mut self, amount: Money) {
        self.paid_in += amount;
        self.unowned += amount;
        self.unowned_shares += self.buy_pool_shares(amount);
        self.rescale_pool_shares(self.uncommitted);
    }

    /// Adds `amount` to the free pool, and returns the new shares, which the caller gives to their
    /// owner. If the pool was empty, all earlier shares are cancelled.
    fn buy_pool_shares(&mut self, amount: Money) -> u128 {
        self.revision += 1;
        self.rescale_pool_shares(amount);
        if self.uncommitted == Money(0) {
            // Nothing is left of what was paid in before: claims on it are worth nothing beside
            // fresh money.
            self.funders.iter_mut().for_each(|funder| funder.pool_shares = 0);
            self.total_pool_shares = 0;
            self.unowned_shares = 0;
        }

        let issued = match (self.total_pool_shares, self.uncommitted.0) {
            (0, _) | (_, 0) => u128::from(amount.0) << 20,
            (units, free) => u128::from(amount.0) * units / u128::from(free),
        };
        self.total_pool_shares += issued;
        self.uncommitted += amount;
        issued
    }

    /// Scales all pool shares down if their total times `amount` would overflow.
    fn rescale_pool_shares(&mut self, amount: Money) {
        if self.total_pool_shares.checked_mul(amount.0.into()).is_none() {
            let lot = self.total_pool_shares.ilog2() - 60;
            self.funders.iter_mut().for_each(|funder| funder.pool_shares >>= lot);
            self.unowned_shares >>= lot;
            let of_funders: u128 = self.funders.iter().map(|funder| funder.pool_shares).sum();
            self.total_pool_shares = of_funders + self.unowned_shares;
        }
    }

    /// Commits `cost` to work by `cell`, or to a purchase if that is `None`. With `from_budget`,
    /// the cell's budget pays if it covers the whole cost; otherwise the free pool does. Returns
    /// `false` if there is too little money, which never happens in an unlimited treasury.
    pub(in crate::world) fn try_commit_funds(
        &mut self,
        cost: Money,
        cell: Option<CellId>,
        from_budget: bool,
    ) -> bool {
        if !self.is_limited() {
            return true;
        }
        let budget = cell.filter(|_| from_budget).map(|cell| &mut self.budgets[cell.idx()]);
        if let Some(budget) = budget.filter(|budget| **budget >= cost) {
            *budget -= cost;
            self.revision += 1;
            self.committed += cost;
            return true;
        }

        let enough = self.uncommitted >= cost;
        if enough {
            self.charge_funders(cost, cell);
            self.committed += cost;
        }
        enough
    }

    /// Moves free money into a cell's budget, as far as there is any.
    pub(in crate::world) fn allocate_budget(&mut self, cell: CellId, amount: Money) {
        let amount = amount.min(self.uncommitted);
        self.charge_funders(amount, Some(cell));
        self.budgets[cell.idx()] += amount;
    }

    /// Books committed money as spent on completed work or a purchase. Does nothing in an unlimited
    /// treasury.
    pub(in crate::world) fn spend(&mut self, amount: Money) {
        if self.is_limited() {
            self.committed -= amount;
            self.spent += amount;
        }
    }

    /// Books committed money as stolen. Does nothing in an unlimited treasury.
    pub(in crate::world) fn divert(&mut self, amount: Money) {
        if self.is_limited() {
            self.committed -= amount;
            self.diverted += amount;
        }
    }

    /// Takes `cost` out of the free pool, which must hold it. Except under pro-rata charging, also
    /// debits the funders' unspent balances by the charging rule, and then the unowned money.
    /// `cell` selects the earmarked money that is used first.
    fn charge_funders(&mut self, cost: Money, cell: Option<CellId>) {
        self.revision += 1;
        self.uncommitted -= cost;
        let mut left = cost;
        match self.charging_rule {
            Charging::ProRata => return,
            Charging::Earmarked => {
                let own = |funder: &Funder| cell.is_some() && funder.earmark == cell;
                debit_funders(&mut self.funders, &self.charging_order, &mut left, own);
                debit_funders(&mut self.funders, &self.charging_order, &mut left, |funder| {
                    funder.earmark.is_none()
                });
            }
            Charging::OldestFirst | Charging::LeadFirst => {}
        }
        debit_funders(&mut self.funders, &self.charging_order, &mut left, |_| true);
        self.unowned -= left;
    }

    /// Returns the uncommitted money that counts as a funder's own: what is left of its payments
    /// and of the income credited to it. Under pro-rata charging, or for the funder of a wallet,
    /// this equals `pro_rata`.
    #[inline(always)]
    pub fn own_uncommitted(&self, funder: usize) -> Money {
        match self.charging_rule {
            Charging::ProRata => self.pro_rata(funder),
            _ if self.funders[funder].account.is_some() => self.pro_rata(funder),
            Charging::OldestFirst | Charging::Earmarked | Charging::LeadFirst => {
                self.funders[funder].unspent_balance
            }
        }
    }

    /// Returns the money that a funder's shares are worth, in the free pool or in the wallet into
    /// which it pays.
    #[inline]
    pub fn pro_rata(&self, funder: usize) -> Money {
        match self.funders[funder].account {
            Some(body) => self.wallet_claim(funder, body),
            None => {
                portion(self.uncommitted, self.funders[funder].pool_shares, self.total_pool_shares)
            }
        }
    }

    /// Pays `amount` to a leaving funder, and ends its claims. The funder's account must hold the
    /// amount.
    pub(in crate::world) fn pay_out(&mut self, funder: usize, amount: Money) {
        self.revision += 1;
        if let Some(body) = self.funders[funder].account {
            return self.pay_out_of_wallet(funder, body, amount);
        }
        let row = &mut self.funders[funder];
        self.total_pool_shares -= row.pool_shares;
        (row.pool_shares, row.has_left) = (0, true);
        let own = row.unspent_balance.min(amount);
        row.unspent_balance -= own;
        self.uncommitted -= amount;
        self.returned += amount;

        if self.charging_rule != Charging::ProRata {
            let mut left = amount - own;
            debit_funders(&mut self.funders, &self.charging_order, &mut left, |_| true);
            self.unowned -= left;
        }
    }

    /// Returns a counter that rises whenever the money at hand or a funder's claim on it may have
    /// changed.
    pub(in crate::world) fn revision(&self) -> u64 {
        self.revision
    }

    /// Returns the parties who have joined with a pledge, in party order, including those who have
    /// left.
    pub fn funders(&self) -> &[Funder] {
        &self.funders
    }

    /// Returns all money ever paid in: pledges, regular income, dues and the opening balance.
    pub fn paid_in(&self) -> Money {
        self.paid_in
    }

    /// Returns the uncommitted money in the pool, without budgets and wallets.
    pub fn free(&self) -> Money {
        self.uncommitted
    }

    /// Returns all uncommitted money: the free pool, the cells' budgets and the wallets.
    pub fn at_hand(&self) -> Money {
        self.uncommitted + self.budgeted()
    }

    /// Returns the money in the cells' budgets and in wallets.
    pub fn budgeted(&self) -> Money {
        self.budgets.iter().chain(&self.wallets).copied().sum()
    }

    /// Returns the money left in a cell's budget.
    pub fn budget_of(&self, cell: CellId) -> Money {
        self.budgets[cell.idx()]
    }

    /// Returns the money committed to funded proposals and not yet paid out, or zero if the
    /// treasury is unlimited.
    pub fn committed(&self) -> Money {
        self.committed
    }

    /// Returns the money paid for work and purchases, or zero if the treasury is unlimited.
    pub fn spent(&self) -> Money {
        self.spent
    }

    /// Returns the money that has been stolen, including any that was recovered, or zero if the
    /// treasury is unlimited.
    pub fn diverted(&self) -> Money {
        self.diverted
    }

    /// Returns the refunds that were paid to leavers, or set aside for members who will leave.
    pub fn returned(&self) -> Money {
        self.returned
    }

    /// Returns whether spending is limited by the money available. It is not in a scenario without
    /// any source of money.
    pub fn is_limited(&self) -> bool {
        !self.funders.is_empty() || self.has_other_money
    }

    /// Returns whether the balances add up to all money paid in or recovered. Except under pro-rata
    /// charging, the funders' unspent balances and the unowned money must also add up to the free
    /// pool.
    pub(in crate::world) fn is_money_conserved(&self) -> bool {
        let somewhere = self.uncommitted
            + self.budgeted()
            + self.committed
            + self.spent
            + self.diverted
            + self.returned
            + self.audit_fees
            + self.training_fees
            + self.costs_paid
            + self.lost;
        let rests = || self.funders.iter().map(|funder| funder.unspent_balance).sum::<Money>();
        somewhere == self.paid_in + self.recovered
            && (self.charging_rule == Charging::ProRata
                || rests() + self.unowned == self.uncommitted)
    }
}

/// Takes up to `left` from the unspent balances of the funders that `from` selects, in `order`, and
/// reduces `left` by what was taken.
fn debit_funders(
    funders: &mut [Funder],
    order: &[usize],
    left: &mut Money,
    from: impl Fn(&Funder) -> bool,
) {
    for at in order {
        let funder = &mut funders[*at];
        if from(funder) {
            let part = funder.unspent_balance.min(*left);
            funder.unspent_balance -= part;
            *left -= part;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const CELL: CellId = CellId(0);

    fn pool(charging: Charging, pledges: &[u64]) -> Treasury {
        let mut pool = Treasury::default();
        pool.restart(charging, 2);
        for (at, pledge) in pledges.iter().enumerate() {
            let earmark = (at == 1).then_some(CELL);
            pool.add_funder(PartyId(at as u32), Money(*pledge), earmark, None);
            pool.pay_in(at, Money(*pledge));
        }
        pool
    }

    fn rests(pool: &Treasury) -> Vec<u64> {
        (0..pool.funders().len()).map(|at| pool.own_uncommitted(at).0).collect()
    }

    #[test]
    fn each_charging_rule_uses_up_its_own_money_first() {
        for (charging, left) in [
            (Charging::ProRata, [75, 150, 225]),
            (Charging::OldestFirst, [0, 150, 300]),
            (Charging::Earmarked, [100, 50, 300]),
            (Charging::LeadFirst, [100, 200, 150]),
        ] {
            let mut pool = pool(charging, &[100, 200, 300]);
            assert!(pool.try_commit_funds(Money(150), Some(CELL), false));
            assert_eq!(rests(&pool), left, "{charging:?}");
            assert!(pool.is_money_conserved());
        }
    }

    #[test]
    fn money_that_comes_later_has_not_paid_for_what_was_bought_before() {
        let mut pool = pool(Charging::ProRata, &[100, 100]);
        assert!(pool.try_commit_funds(Money(100), None, false));
        pool.pay_in(1, Money(100));
        assert_eq!(rests(&pool), [50, 150]);
    }

    #[test]
    fn who_pays_into_an_empty_pool_owns_what_is_in_it() {
        let mut pool = pool(Charging::ProRata, &[100, 100]);
        pool.allocate_budget(CELL, Money(200));
        pool.pay_in(0, Money(100));
        pool.pay_in(1, Money(100));
        assert_eq!(rests(&pool), [100, 100]);
    }

    #[test]
    fn the_largest_pledges_are_shared_out_as_small_ones_are() {
        const MOST: u64 = 100_000_000_000_000_000;
        let mut pool = pool(Charging::ProRata, &[MOST, MOST, 2 * MOST]);
        for _ in 0..3 {
            let shares = rests(&pool);
            assert!(
                shares
                    .iter()
                    .zip([1, 1, 2])
                    .all(|(share, parts)| share.abs_diff(parts * MOST) < 10),
                "{shares:?}"
            );
            // All but a hundredth is spent, and as much comes again: units pile up.
            let left = pool.free().0 - 1;
            assert!(pool.try_commit_funds(Money(left), None, false));
            for (funder, amount) in [MOST, MOST, 2 * MOST].into_iter().enumerate() {
                pool.pay_in(funder, Money(amount));
                assert!(rests(&pool).iter().sum::<u64>().abs_diff(pool.free().0) < 10);
            }
        }
    }

    #[test]
    fn a_local_decision_is_paid_from_the_budget_first() {
        let mut pool = pool(Charging::OldestFirst, &[100]);
        pool.allocate_budget(CELL, Money(30));
        assert!(pool.try_commit_funds(Money(20), Some(CELL), true));
        assert_eq!(
            (pool.free(), pool.budget_of(CELL), pool.committed()),
            (Money(70), Money(10), Money(20))
        );
        assert!(
            pool.try_commit_funds(Money(20), Some(CELL), true),
            "what the budget lacks comes from the pool"
        );
        assert_eq!((pool.free(), pool.budget_of(CELL)), (Money(50), Money(10)));
        assert!(!pool.try_commit_funds(Money(60), Some(CELL), true));
        assert!(pool.is_money_conserved());
    }

    #[test]
    fn nobody_pledges_nothing_is_limited() {
        let mut pool = pool(Charging::ProRata, &[]);
        assert!(pool.try_commit_funds(Money(1_000), None, false));
        pool.spend(Money(1_000));
        assert!(pool.is_money_conserved());
    }

    proptest! {
        #[test]
        fn money_is_conserved_and_pro_rata_exits_commute(
            pledges in proptest::collection::vec(1_u64..1_000_000, 1..6),
            costs in proptest::collection::vec(1_u64..300_000, 0..8),
            rule in 0_usize..4,
        ) {
            let charging = [Charging::ProRata, Charging::OldestFirst, Charging::Earmarked, Charging::LeadFirst][rule];
            let mut pool = pool(charging, &pledges);
            for cost in &costs {
                pool.try_commit_funds(Money(*cost), Some(CELL), false);
                prop_assert!(pool.is_money_conserved());
            }

            let leave = |order: &mut dyn Iterator<Item = usize>| {
                let mut pool = pool.clone();
                let mut paid = vec![0; pledges.len()];
                for funder in order {
                    let share = pool.pro_rata(funder);
                    pool.pay_out(funder, share);
                    assert!(pool.is_money_conserved());
                    paid[funder] = share.0;
                }
                paid
            };

            let forwards = leave(&mut (0..pledges.len()));
            let backwards = leave(&mut (0..pledges.len()).rev());
            for (one, other) in forwards.iter().zip(&backwards) {
                prop_assert!(one.abs_diff(*other) <= pledges.len() as u64, "{forwards:?} {backwards:?}");
            }
        }
    }
}
