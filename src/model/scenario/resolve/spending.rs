//! Resolves spending limits, wallets, the reserve and regular income.

use super::Resolver;
use crate::scenario::file::ProposalsFile;
use crate::scenario::{Body, Distribution, Group, Limit, Pays, TreasuryPolicy, Wallet};
use folkmoot_base::rules::weight::Measure;
use folkmoot_base::units::{BodyId, Money};

impl Resolver<'_, '_> {
    pub(super) fn resolve_limit(&mut self, path: &str, limit: Option<Limit>) -> Option<Limit> {
        let Limit { request, amount, every } = limit?;
        for (key, money) in [("request", request), ("amount", amount)] {
            money.into_iter().for_each(|money| self.check_amount(&format!("{path}.{key}"), money, "omit the key for no limit"));
        }
        match (amount, every) {
            (Some(_), Some(every)) => _ = self.positive_ticks(&format!("{path}.every"), every),
            (Some(_), None) => {
                let hint = "add the length of a period, as in `every = \"90 days\"`; `request` limits a single proposal";
                self.error_hint(&format!("{path}.amount"), "expected `every` beside `amount`, found none", hint);
            }
            (None, Some(_)) => {
                let hint = "add the total for a period, as in `amount = 100_000`, or remove `every`";
                self.error_hint(&format!("{path}.every"), "expected `amount` beside `every`, found none", hint);
            }
            (None, None) if request.is_none() => {
                let hint = "write `limit = { request = 30_000 }`, or `limit = { amount = 100_000, every = \"90 days\" }`";
                self.error_hint(path, "expected `request` or `amount`, found neither", hint);
            }
            (None, None) => {}
        }
        limit
    }

    pub(super) fn resolve_wallet(&mut self, path: &str, wallet: Option<Wallet>) -> Option<Wallet> {
        if let Some(every) = wallet?.every {
            self.positive_ticks(&format!("{path}.every"), every);
        }
        wallet
    }

    /// Returns the body whose wallet a stream refills.
    pub(super) fn resolve_refill(&mut self, path: &str, stream: &ProposalsFile) -> Option<BodyId> {
        let (name, path) = (stream.refills.as_ref()?, format!("{path}.refills"));
        let bodies = self.file.bodies.0.iter().map(|(name, body)| (name, body.wallet));
        let mut holders = bodies.chain(self.file.cells.0.iter().map(|(name, cell)| (name, cell.wallet)));
        if holders.any(|(holder, wallet)| holder == name && wallet.is_none()) {
            let hint = format!("give `{name}` one, as in `wallet = {{ amount = 50_000 }}`");
            self.error_hint(&path, format!("expected a body or cell with a wallet, found `{name}`, which has none"), hint);
        }
        if stream.pays == Pays::AtOnce {
            self.error_hint(&path, "a proposal cannot both refill a wallet and spend its money at once", "remove `pays`");
        }
        Some(self.body_id(&path, name))
    }

    pub(super) fn resolve_treasury(&mut self) -> TreasuryPolicy {
        let policy = self.file.treasury.unwrap_or_default();
        if let Some(income) = policy.income {
            self.check_amount("treasury.income.amount", income.amount, "omit `income` if there is none");
            self.positive_ticks("treasury.income.every", income.every);
            let payments = self.file.horizon.0.div_ceil(income.every.0.max(1)).max(1) as f64;
            self.check_max_amount("treasury.income.amount", Distribution::Fixed(income.amount.major()), payments);
        }
        policy
    }

    /// Wallets and a reserve are parts of the common pool, so there must be one.
    pub(super) fn check_pool_exists(&mut self, groups: &[Group], bodies: &[Body]) {
        let policy = self.file.treasury.unwrap_or_default();
        let is_pledged = groups.iter().any(|group| super::weight::may_have_weight(group, Measure::Contribution));
        if !self.is_fully_parsed || is_pledged || policy.income.is_some() {
            return;
        }
        let section = |body: &Body| if self.names.cells.contains(&body.name) { "cells" } else { "bodies" };
        let wallets =
            bodies.iter().filter(|body| body.wallet.is_some()).map(|body| format!("{}.{}.wallet", section(body), body.name));
        for path in wallets.chain(policy.reserve.map(|_| "treasury.reserve".to_owned())).collect::<Vec<_>>() {
            let hint = "give a group a `pledge`, or add `income` under `[treasury]`";
            self.error_hint(&path, "expected money to set aside, found no pledges and no income", hint);
        }
    }

    /// Rejects an amount of 0.
    pub(super) fn check_amount(&mut self, path: &str, amount: Money, hint: &str) {
        if amount == Money(0) {
            self.error_hint(path, "expected an amount above 0, found 0", hint);
        }
    }
}
