//! Controls on spending besides limits: wallets, the reserve and regular income. A run reads the same tables as the file has.

use super::{Pays, Scenario, Source};
use folkmoot_base::units::{BodyId, CellId, KindId, Money};
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A separate account, filled from the common pool. Its holders' proposals are paid from it and from nothing else.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Wallet {
    /// Amount in the wallet at the start, in currency units.
    pub amount: Money,
    /// Time between top-ups to `amount`, above 0. Absent: only a stream that `refills` the wallet adds to it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub every: Option<Length>,
}

/// Money that comes in regularly, besides pledges.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Income {
    /// Amount of each payment, in currency units, above 0.
    pub amount: Money,
    /// Time between payments, above 0; the first is made at the start.
    pub every: Length,
}

/// The reserve and the regular income of the common pool.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct TreasuryPolicy {
    /// Uncommitted money that proposals, budgets and wallets must leave in the pool, in currency units. It can still pay for
    /// audits, for members who leave, and for a kind of decision with `uses_reserve`. Absent: none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reserve: Option<Money>,
    /// Regular income. Absent: none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub income: Option<Income>,
}

/// The control that keeps a proposal from being paid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SpendingControl {
    /// The limit of its kind of decision.
    Kind(KindId),
    /// The limit of the cell that would do the work or make the purchase.
    Cell(CellId),
    /// The limit of the body that approved it, or that it got past without approval.
    Body(BodyId),
    /// The wallet of the body that proposed it.
    Wallet(BodyId),
    /// The reserve.
    Reserve,
}

impl Scenario {
    /// Returns the body whose wallet pays for the proposals of a source; `None` if the common pool does.
    pub fn wallet_of(&self, source: &Source) -> Option<BodyId> {
        let payer = match source.pays {
            Pays::Work(cell) => self.cells[cell.idx()].body,
            Pays::AtOnce => source.body,
            Pays::Nothing | Pays::Budgets => return None,
        };
        self.bodies[payer.idx()].wallet.map(|_| payer)
    }

    /// Returns all regular income of a run.
    pub fn total_income(&self) -> Money {
        let Some(Income { amount, every }) = self.organisation.treasury.income else { return Money(0) };
        Money(amount.0.saturating_mul(self.horizon.0.div_ceil(every.ticks(self.clock).0.max(1)).into()))
    }
}
