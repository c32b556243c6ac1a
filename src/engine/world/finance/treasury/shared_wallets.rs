//! Wallets that have funders of their own. Each keeps shares like the pool under pro-rata charging.
//! Money from the pool buys shares too, which nobody can withdraw.

use crate::world::Treasury;
use folkmoot_base::rules::exit::portion;
use folkmoot_base::units::{BodyId, Money};

impl Treasury {
    /// Returns the money in an account: a wallet, or for `None` the free pool.
    pub(in crate::world) fn balance(&self, account: Option<BodyId>) -> Money {
        account.map_or(self.uncommitted, |body| self.wallet_of(body))
    }

    /// Returns all that has been committed from a wallet.
    pub(in crate::world) fn outlay_of(&self, body: BodyId) -> Money {
        self.wallet_outlays.get(body.idx()).copied().unwrap_or_default()
    }

    /// Adds `amount` to a body's wallet, and returns the new shares. Earlier shares are cancelled
    /// if the wallet was empty, and scaled down if they could overflow.
    pub(super) fn buy_wallet_shares(&mut self, body: BodyId, amount: Money) -> u128 {
        let at = body.idx();
        let balance = self.wallet_of(body);
        self.wallets.resize(self.wallets.len().max(at + 1), Money(0));
        self.wallet_shares.resize(self.wallets.len(), 0);
        self.wallet_outlays.resize(self.wallets.len(), Money(0));
        if amount == Money(0) {
            return 0;
        }

        if self.wallet_shares[at] == 0 {
            // What all funders have left behind is nobody's.
            self.wallet_shares[at] = balance.0.into();
        }

        // Claims on an empty wallet are worth nothing beside fresh money. Otherwise shares are
        // counted in lots so large that their product with any amount fits.
        let lot = match self.wallet_shares[at].checked_ilog2().filter(|_| balance > Money(0)) {
            Some(bits) => (bits + ((balance.0 + amount.0) / balance.0).ilog2()).saturating_sub(62),
            None => u128::BITS - 1,
        };
        for funder in self.funders.iter_mut().filter(|funder| funder.account == Some(body)) {
            funder.wallet_shares >>= lot;
        }
        self.wallet_shares[at] >>= lot;

        let bought = match self.wallet_shares[at] {
            0 => u128::from(amount.0) << amount.0.leading_zeros().min(20),
            shares => u128::from(amount.0) * shares / u128::from(balance.0),
        };
        self.wallet_shares[at] += bought;
        self.wallets[at] += amount;
        self.revision += 1;
        bought
    }

    /// Adds money to a wallet without issuing shares, which raises the worth of the existing ones.
    pub(super) fn return_to_wallet(&mut self, body: BodyId, amount: Money) {
        if amount > Money(0) {
            self.wallets[body.idx()] += amount;
            self.revision += 1;
        }
    }

    /// Returns the money that a funder's shares in the wallet of `body` are worth.
    #[inline(never)]
    pub(super) fn wallet_claim(&self, funder: usize, body: BodyId) -> Money {
        let all = self.wallet_shares.get(body.idx()).copied().unwrap_or(0);
        portion(self.wallet_of(body), self.funders[funder].wallet_shares, all)
    }

    /// Pays `amount` to a leaving funder from its wallet, which must hold it, and cancels its
    /// shares.
    pub(super) fn pay_out_of_wallet(&mut self, funder: usize, body: BodyId, amount: Money) {
        let row = &mut self.funders[funder];
        row.has_left = true;
        if row.paid_in > Money(0) {
            self.wallet_shares[body.idx()] -= std::mem::take(&mut row.wallet_shares);
            self.wallets[body.idx()] -= amount;
            self.returned += amount;
        }
    }
}
