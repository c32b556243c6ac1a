//! All money in a run: the treasury, dues, spending limits, instalments, and members' stakes.
//!
//! Start with `treasury`, the ledger. Money comes into its free pool, or into a wallet. It is
//! committed when an accepted proposal is funded, and then spent or diverted (stolen). The other
//! files work out the amounts, and `world::procedures` calls them in order.
//!
//! - Money in: `funders` pays in the tranches of pledges, and computes refunds on exit. `dues`
//!   collects dues and tracks arrears.
//! - Controls: `limits` applies spending limits, wallets and the reserve, and pays in regular
//!   income. `commitments` records what counts towards each limit. `budgets` fills the cells'
//!   budgets.
//! - Money out: `costs` pays fixed costs, and `instalments` schedules milestone payments.
//! - Forecasts: `outlook` computes the money that is still to come, and changes nothing.
//! - Disputes: `stakes` holds bonds, and `juries` handles fees, appeals and jurors' rewards. This
//!   money comes from members' own purses, and is separate from the treasury.
//!
//! Balances are integers. The treasury and the stakes each conserve money exactly, which their
//! `is_money_conserved` checks. Without any source of money the treasury is *unlimited*: committing
//! a cost always succeeds.
//!
//! An *account* is a body's wallet, or the pool where it is `None`. Money *at hand* is the free
//! pool plus budgets and wallets. Amounts in *major units* count whole currency units, not
//! hundredths.

mod budgets;
mod claim_queue;
mod commitments;
mod costs;
pub(super) mod dues;
mod funders;
pub(super) mod instalments;
mod juries;
pub(super) mod limits;
pub(super) mod outlook;
pub(super) mod stakes;
pub(super) mod treasury;

use crate::reuse::emptied;
use crate::world::{Members, Run, Treasury};
use commitments::Commitments;
use dues::DuesAccounts;
use folkmoot_base::units::PartyId;
use instalments::DueInstalments;
use stakes::Stakes;

/// The treasury, dues, instalments, stakes and commitments of a run. Members' own money, from which
/// they stake, is in the column `purse` of their table.
#[derive(Default)]
pub(in crate::world) struct Finance {
    pub treasury: Treasury,
    pub dues: DuesAccounts,
    pub instalments: DueInstalments,
    pub stakes: Stakes,
    commitments: Commitments,
    claim_queue: claim_queue::ClaimQueue,
}

impl Finance {
    /// Resets all money for a new run, in which the funders have pledged and paid in nothing yet.
    pub(crate) fn restart(&mut self, run: &Run, members: &Members) {
        *self = emptied!(self as Finance: dues, instalments, commitments, claim_queue; treasury, stakes);
        let scenario = run.day_zero;
        let table = &members.table;

        self.treasury.restart(scenario.organisation.exit.charged, scenario.cells.len());
        if run.features.dues
            || run.features.costs
            || scenario.organisation.treasury.income.is_some()
        {
            self.treasury.expect_money();
        }
        if let Some(balance) = scenario.organisation.treasury.balance {
            self.treasury.open_with(balance);
        }

        for (p, pledge) in table.pledge().iter().enumerate().filter(|(_, pledge)| pledge.0 > 0) {
            if table.active()[p] {
                let group = &scenario.groups[table.group()[p].idx()];
                self.treasury.add_funder(PartyId::at(p), *pledge, group.earmark, group.pays_into);
            } else {
                self.treasury.expect_money();
            }
        }

        if run.features.period_limits {
            self.commitments.make_room(run.most_proposals());
        }
        self.init_dues(run, members);
        self.stakes.restart(table.purse());
    }
}
