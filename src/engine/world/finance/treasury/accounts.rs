//! The treasury's wallets, its fees, and money that comes from no funder's pledge.

use crate::world::{Funder, Treasury};
use folkmoot_base::units::{BodyId, CellId, Money, Ratio};

impl Treasury {
    /// Returns the money in a body's wallet.
    pub fn wallet_of(&self, body: BodyId) -> Money {
        self.wallets.get(body.idx()).copied().unwrap_or_default()
    }

    /// Returns the money in all wallets.
    pub(in crate::world) fn in_wallets(&self) -> Money {
        self.wallets.iter().copied().sum()
    }

    /// Moves free money, which must be there, into a wallet.
    ///
    /// * `cell`: the cell that owns the wallet, if any. It selects the earmarked money that is used
    ///   first.
    pub(in crate::world) fn fill_wallet(
        &mut self,
        body: BodyId,
        cell: Option<CellId>,
        amount: Money,
    ) {
        self.charge_funders(amount, cell);
        self.buy_wallet_shares(body, amount);
    }

    /// Commits money from a wallet, which must hold it.
    pub(in crate::world) fn commit_from_wallet(&mut self, body: BodyId, cost: Money) {
        if cost > Money(0) {
            self.revision += 1;
            self.wallets[body.idx()] -= cost;
            self.wallet_outlays[body.idx()] += cost;
            self.committed += cost;
        }
    }

    /// Puts the opening balance into the empty pool, as money that no funder owns, and makes the
    /// treasury limited.
    pub(in crate::world) fn open_with(&mut self, balance: Money) {
        self.expect_money();
        self.paid_in = balance;
        self.uncommitted = balance;
        self.unowned = balance;
        self.unowned_shares = u128::from(balance.0) << 20;
        self.total_pool_shares = self.unowned_shares;
    }

    /// Adds a bill to the fixed costs that are owed, pays as much of them as the free pool covers,
    /// and returns the amount paid.
    pub(in crate::world) fn pay_costs(&mut self, bill: Money) -> Money {
        self.costs_owed += bill;
        let paid = self.costs_owed.min(self.uncommitted);
        if paid > Money(0) {
            self.charge_funders(paid, None);
            self.costs_owed -= paid;
            self.costs_paid += paid;
        }
        paid
    }

    /// Returns the money paid for fixed costs.
    pub fn costs_paid(&self) -> Money {
        self.costs_paid
    }

    /// Returns the fixed costs that have fallen due, and could not be paid yet.
    pub fn costs_owed(&self) -> Money {
        self.costs_owed
    }

    /// Returns all money that has left for work, purchases, thefts and fixed costs.
    pub(crate) fn outflow(&self) -> Money {
        self.spent + self.diverted + self.costs_paid
    }

    /// Adds regular income or dues to the free pool, and credits the pool's remaining funders in
    /// proportion to what they have paid in.
    pub(in crate::world) fn receive_income(&mut self, amount: Money) {
        self.paid_in += amount;
        self.credit_remaining_funders(amount);
    }

    /// Returns the stolen money that has come back. [`Treasury::diverted`] still counts it.
    pub fn recovered(&self) -> Money {
        self.recovered
    }

    /// Returns the money paid for audits.
    pub fn audit_fees(&self) -> Money {
        self.audit_fees
    }

    /// Returns the money paid for training.
    pub fn training_fees(&self) -> Money {
        self.training_fees
    }

    /// Returns the money that shocks have destroyed.
    pub fn lost(&self) -> Money {
        self.lost
    }

    /// Destroys a share of the free money, and returns the amount lost.
    pub(in crate::world) fn lose(&mut self, share: Ratio) -> Money {
        let amount = Money(share.floor_of(self.uncommitted.0));
        self.charge_funders(amount, None);
        self.lost += amount;
        amount
    }

    /// Notes that money will come in later, so that spending is limited from the start.
    pub(in crate::world) fn expect_money(&mut self) {
        self.has_other_money = true;
    }

    /// Moves the budget and the wallet of a closing cell back to the free pool.
    pub(in crate::world) fn close_accounts(&mut self, cell: CellId, body: BodyId) {
        let wallet = self.wallets.get_mut(body.idx()).map(std::mem::take).unwrap_or_default();
        let budget = std::mem::take(&mut self.budgets[cell.idx()]);
        self.credit_remaining_funders(budget + wallet);
    }

    /// Adds recovered stolen money to an account: a wallet, or for `None` the free pool. Does
    /// nothing in an unlimited treasury.
    pub(in crate::world) fn recover(&mut self, amount: Money, account: Option<BodyId>) {
        if self.is_limited() {
            self.recovered += amount;
            self.credit_account(amount, account);
        }
    }

    /// Moves committed money back to an account: a wallet, or for `None` the free pool. Does
    /// nothing in an unlimited treasury.
    pub(in crate::world) fn release_commitment(&mut self, amount: Money, account: Option<BodyId>) {
        if self.is_limited() {
            self.committed -= amount;
            self.credit_account(amount, account);
        }
    }

    fn credit_account(&mut self, amount: Money, account: Option<BodyId>) {
        match account {
            Some(body) => self.return_to_wallet(body, amount),
            None => self.credit_remaining_funders(amount),
        }
    }

    /// Pays for an audit from the free pool; `false` if that holds too little. An unlimited
    /// treasury books nothing and returns `true`.
    pub(in crate::world) fn try_pay_for_audit(&mut self, fee: Money) -> bool {
        self.take_fee(fee).map(|paid| self.audit_fees += paid).is_some()
    }

    /// Pays for a training course from the free pool; `false` if that holds too little. An
    /// unlimited treasury books nothing and returns `true`.
    pub(in crate::world) fn try_pay_for_training(&mut self, fee: Money) -> bool {
        self.take_fee(fee).map(|paid| self.training_fees += paid).is_some()
    }

    /// Takes a fee from the free pool, and returns the amount taken: 0 in an unlimited treasury.
    /// Returns `None`, and takes nothing, if the pool holds too little.
    fn take_fee(&mut self, fee: Money) -> Option<Money> {
        if !self.is_limited() {
            return Some(Money(0));
        }
        (fee <= self.uncommitted).then(|| {
            self.charge_funders(fee, None);
            fee
        })
    }

    /// Adds `amount` to the free pool, and credits it to funders in proportion to what they have
    /// paid in. Skips funders who have left or who pay into a wallet. With no funder to credit, the
    /// amount has no owner.
    fn credit_remaining_funders(&mut self, amount: Money) {
        let is_credited = |funder: &Funder| !funder.has_left && funder.account.is_none();
        let mut shares: u64 = self
            .funders
            .iter()
            .filter(|funder| is_credited(funder))
            .map(|funder| funder.paid_in.0)
            .sum();

        let mut left = amount;
        for at in 0..self.funders.len() {
            let funder = self.funders[at];
            if is_credited(&funder) && funder.paid_in > Money(0) {
                let part = Money(Ratio { num: funder.paid_in.0, den: shares }.floor_of(left.0));
                self.credit_funder(at, part);
                (left, shares) = (left - part, shares - funder.paid_in.0);
            }
        }

        self.revision += 1;
        self.unowned += left;
        self.uncommitted += left;
    }
}
