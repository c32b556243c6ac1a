//! Finance: the treasury, dues, limits, instalments, and what members stake on disputes.

mod budgets;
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

/// All money, wherever it is. What members may stake is in the column `purse` of their table.
#[derive(Default)]
pub(in crate::world) struct Finance {
    pub treasury: Treasury,
    pub dues: DuesAccounts,
    pub instalments: DueInstalments,
    pub stakes: Stakes,
    commitments: Commitments,
}

impl Finance {
    /// The funders have pledged, and have paid in nothing yet.
    pub(crate) fn restart(&mut self, run: &Run, members: &Members) {
        *self = emptied!(self as Finance: dues, instalments, commitments; treasury, stakes);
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
