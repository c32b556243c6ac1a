//! The controls on spending, and where the money of a proposal comes from.

use super::{Income, Pays, Scenario, Source};
use folkmoot_base::units::{BodyId, CellId, KindId, Money};
use serde::Serialize;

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
    /// Returns the body whose wallet pays for the proposals of a source; `None` if the common pool
    /// does.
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
        let Some(Income { amount, every }) = self.organisation.treasury.income else {
            return Money(0);
        };
        Money(
            amount
                .0
                .saturating_mul(self.horizon.0.div_ceil(every.ticks(self.clock).0.max(1)).into()),
        )
    }
}
