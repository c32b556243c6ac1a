//! Estimates, before any run, whether the cells' capacity and the money cover all that they submit.

use crate::scenario::expected_merit::submitted_by;
use crate::scenario::{Group, Pays, Scenario, Source};
use folkmoot_base::units::CellId;

/// Days in a month, as scenario files count them.
pub(crate) const DAYS_PER_MONTH: f64 = 30.0;

/// Loads and runway if everything that is submitted were approved.
#[derive(Clone, Debug, PartialEq)]
pub struct Outlook {
    /// Work asked of each cell / its capacity at motivation 1, from 0; above 1 its queue grows for ever.
    pub loads: Vec<f64>,
    /// Months until the pledges and income of a run are spent down to the reserve; `None` where no money limits anything, or
    /// nothing costs any.
    pub runway_months: Option<f64>,
    /// Length of the run in the same months.
    pub horizon_months: f64,
}

impl Scenario {
    /// What full approval would ask of cells and money. The adversary's proposals are not counted.
    ///
    /// A cell's load is its submitted ideas a day, times their mean cost, over day rate, members and skill.
    pub fn outlook(&self) -> Outlook {
        let loads = (0..self.cells.len()).map(|cell| self.cell_utilisation(cell)).collect();
        let costs = |source: &&Source| matches!(source.pays, Pays::Work(_) | Pays::AtOnce);
        let daily: f64 = self.sources.iter().filter(costs).map(|source| self.daily_requested_cost(source)).sum();
        let runway_months = (self.expected_funds() > 0.0 && daily > 0.0).then(|| self.spendable_funds() / daily / DAYS_PER_MONTH);
        Outlook { loads, runway_months, horizon_months: self.clock.days(self.horizon) / DAYS_PER_MONTH }
    }

    fn cell_utilisation(&self, idx: usize) -> f64 {
        let cell = &self.cells[idx];
        let own = |source: &&Source| source.cell().map(CellId::idx) == Some(idx);
        let asked: f64 = self.sources.iter().filter(own).map(|source| self.daily_requested_cost(source)).sum();
        asked / (cell.day_rate * cell.skill * f64::from(self.groups[cell.group.idx()].count))
    }

    /// Money that a stream asks for, major units a day.
    fn daily_requested_cost(&self, source: &Source) -> f64 {
        if source.per_day > 0.0 { source.per_day * submitted_by(self, source).0 * source.cost.moments().0.max(0.0) } else { 0.0 }
    }

    /// Money that a group is expected to pay in within the horizon, major units.
    pub(crate) fn expected_contribution(&self, group: &Group) -> f64 {
        let (mean, _) = group.pledge.moments();
        let listed: f64 = group.members.iter().map(|member| member.pledge.unwrap_or(mean)).sum();
        let whole = if group.members.is_empty() { f64::from(group.count) * mean } else { listed };
        let paid = group.tranches.map_or(1.0, |tranches| {
            let last = self.horizon.0.saturating_sub(1) / tranches.every.ticks(self.clock).0.max(1);
            f64::from(tranches.count.min(last + 1)) / f64::from(tranches.count.max(1))
        });
        whole.max(0.0) * paid
    }
}
