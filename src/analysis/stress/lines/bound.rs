//! The most that the rules of day 0 let a ring take, over all the rows that it controls.
//!
//! A request counts towards every total on its way, and rows can share a total. So any set of
//! totals that has one on each row bounds the ring, and the cheapest such set is the bound.

use folkmoot_base::units::Money;
use folkmoot_engine::control::{CostBand, Total, Totals};

/// The most sets of totals that are tried. After that, the cheapest so far is used, which is still
/// a bound.
const MAX_STEPS: u32 = 10_000;

/// The most that the spending limits let some members take.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Bound {
    /// The totals that bind, on the rows that have any.
    pub totals: Vec<Total>,
    /// Whether a row has neither a total nor a wallet.
    pub reaches_all: bool,
    /// Whether a row is bounded only by what decisions or funders put into a wallet.
    pub has_refilled_wallet: bool,
    /// The dearest request on a row that reaches all the money; `None` for any cost.
    pub largest_request: Option<Money>,
}

/// How much a bound allows, in ascending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Allowance {
    /// So much in a run.
    Total(Money),
    /// So much, and all that is put into a wallet.
    WithWallet(Money),
    /// All the money.
    All,
}

/// The limits on the requests of one row.
#[derive(Clone, Debug)]
pub(crate) struct RowLimits {
    pub band: CostBand,
    pub totals: Totals,
}

impl RowLimits {
    /// Returns the most that one request may cost; the largest sum if nothing limits it.
    pub(crate) fn largest_request(&self) -> Money {
        let limits = self.band.at_most.into_iter().chain(self.totals.largest_cost);
        limits.min().unwrap_or(Money(u64::MAX))
    }

    pub(crate) fn reaches_all(&self) -> bool {
        self.totals.all.is_empty() && !self.totals.has_wallet
    }
}

impl Bound {
    pub(crate) fn of(rows: &[RowLimits]) -> Bound {
        let mut limited: Vec<&[Total]> = rows.iter().map(|row| &row.totals.all[..]).collect();
        limited.retain(|totals| !totals.is_empty());
        let mut search = CoverSearch { rows: &limited, best: None, n_steps: 0 };
        search.extend(&mut Vec::new());

        let open = rows.iter().filter(|row| row.reaches_all());
        let largest = open.map(RowLimits::largest_request).max();
        Bound {
            totals: search.best.unwrap_or_default(),
            reaches_all: largest.is_some(),
            has_refilled_wallet: rows
                .iter()
                .any(|it| it.totals.all.is_empty() && it.totals.has_wallet),
            largest_request: largest.filter(|cost| cost.0 < u64::MAX),
        }
    }

    /// Returns the bound for a whole run; `None` unless every row has a total.
    pub(crate) fn allowed(&self) -> Option<Money> {
        (!self.reaches_all && !self.has_refilled_wallet).then(|| self.sum_of_totals())
    }

    pub(crate) fn allowance(&self) -> Allowance {
        if self.reaches_all {
            Allowance::All
        } else if self.has_refilled_wallet {
            Allowance::WithWallet(self.sum_of_totals())
        } else {
            Allowance::Total(self.sum_of_totals())
        }
    }

    /// Returns what the binding totals allow in a run.
    pub(crate) fn sum_of_totals(&self) -> Money {
        sum_of(&self.totals)
    }
}

fn sum_of(totals: &[Total]) -> Money {
    Money(totals.iter().map(|total| total.allowed().0).fold(0, u64::saturating_add))
}

/// A branch-and-bound search for the cheapest totals that cover every row.
struct CoverSearch<'r> {
    rows: &'r [&'r [Total]],
    best: Option<Vec<Total>>,
    n_steps: u32,
}

impl CoverSearch<'_> {
    fn extend(&mut self, chosen: &mut Vec<Total>) {
        self.n_steps += 1;
        if let Some(best) = &self.best
            && (sum_of(chosen) >= sum_of(best) || self.n_steps > MAX_STEPS)
        {
            return;
        }

        let is_chosen = |total: &Total| chosen.iter().any(|it| it.control == total.control);
        let Some(uncovered) = self.rows.iter().find(|row| !row.iter().any(is_chosen)) else {
            self.best = Some(chosen.clone());
            return;
        };

        let mut cheapest_first = uncovered.to_vec();
        cheapest_first.sort_by_key(Total::allowed);
        for total in cheapest_first {
            chosen.push(total);
            self.extend(chosen);
            chosen.pop();
        }
    }
}
