//! Controls on spending: limits, wallets, the reserve and regular income. A run reads the same tables as the file has.

use super::{Pays, Scenario, Source};
use folkmoot_base::rules::route::{self, Step};
use folkmoot_base::rules::{Asks, Ending, Stage};
use folkmoot_base::units::{BodyId, CellId, KindId, Money};
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A spending limit: a largest proposal, a total per period, or both.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Limit {
    /// Largest cost of one proposal, in currency units, above 0; exactly this much is allowed. Absent: any cost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request: Option<Money>,
    /// Largest total that is paid in one period, in currency units, above 0; needs `every`. Absent: any total.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
    /// Length of a period, above 0; the first begins at the start. What a period leaves unspent is not carried over.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub every: Option<Length>,
}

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
    /// The limit of the cell that would do the work.
    Cell(CellId),
    /// The limit of the body that approved it.
    Body(BodyId),
    /// The wallet of the body that proposed it.
    Wallet(BodyId),
    /// The reserve.
    Reserve,
}

/// Returns the body that has approved a proposal once it has passed a stage. Silence lifts no earlier body's limit.
pub(crate) fn approver_after(stage: &Stage, own: BodyId, before: Option<BodyId>) -> Option<BodyId> {
    match stage.mechanism.asks() {
        Asks::Nothing => before,
        Asks::Objection => before.or(stage.decider.body(own)),
        Asks::Ballot | Asks::Consent | Asks::Choice(_) => stage.decider.body(own),
    }
}

impl Scenario {
    /// Returns the limits on a proposal of this source that this body has approved.
    pub(crate) fn limits_on(&self, source: &Source, approver: Option<BodyId>) -> impl Iterator<Item = (SpendingControl, Limit)> {
        let limits = [
            self.kinds[source.kind.idx()].limit.map(|limit| (SpendingControl::Kind(source.kind), limit)),
            source.cell().and_then(|cell| Some((SpendingControl::Cell(cell), self.cells[cell.idx()].limit?))),
            approver.and_then(|body| Some((SpendingControl::Body(body), self.bodies[body.idx()].limit?))),
        ];
        limits.into_iter().flatten().take(if source.pays == Pays::Nothing { 0 } else { limits.len() })
    }

    /// Returns the body whose limit applies to a proposal of this source and cost that passes every stage.
    pub fn approver(&self, source: &Source, cost: Money) -> Option<BodyId> {
        let route = &self.kinds[source.kind.idx()].route;
        let (mut step, mut approver) = (route::begin(route, cost), None);
        while let Step::Enter(stage) | Step::Escalate(stage) = step {
            approver = approver_after(&route[stage.idx()], source.body, approver);
            step = route::advance(route, stage, Ending::Pass, cost, u8::MAX);
        }
        approver
    }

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
