//! `sides.csv`: what each side can do under the rule set of a result folder.

use super::authority::Authority;
use super::{Rights, Side, SideFigures, SidePower};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::columns::OF_SIDES;
use folkmoot_runs::folder::{Folder, SIDES, cell, column_names, csv_table, table};

/// What stands between two warnings in one cell.
const GAP_SEPARATOR: &str = " | ";

impl Rights {
    /// Writes the table of the sides into a result folder.
    pub fn write(&self, folder: &Folder) -> Result<(), Error> {
        let mut rows: Vec<Vec<String>> = vec![column_names(OF_SIDES).collect()];
        for SidePower { side, by_rule_set } in &self.sides {
            let own = &by_rule_set[0];
            let figures = [
                own.stop_share,
                own.stop_share_full_turnout,
                own.leave_share,
                own.leave_money,
                own.withdraw_share,
                own.withdraw_money,
            ];

            let mut row = vec![side.role.key().to_owned(), side.name.clone()];
            row.extend(figures.map(cell));
            row.push(own.n_runs.to_string());
            row.extend([own.stop_share_margin, own.withdraw_share_margin].map(cell));
            row.push(side.id.clone());
            row.extend([own.n_withdraw_runs, own.n_failed].map(|n| n.to_string()));
            row.push(own.gaps.join(GAP_SEPARATOR));
            row.extend([own.stop_share_if_split, own.stop_share_if_present].map(cell));
            rows.push(row);
        }
        folder.write(SIDES, &csv_table(rows))
    }

    /// Adds the sides of a result folder to the result of [`Rights::of_rules`] for its scenario. An
    /// older folder without `sides.csv` gives no sides.
    pub fn with_stored_sides(
        &self,
        folder: &Folder,
        scenario: &Scenario,
        authority: &Authority,
    ) -> Result<Rights, Error> {
        let mut rights = self.clone();
        rights.voting_power = rights.voting_power.or_by_seat(authority);

        let path = folder.path().join(SIDES);
        if !path.is_file() {
            return Ok(rights);
        }

        let sides = Side::all_of(&[scenario]);
        table::each_row(&path, |row| {
            let number = |at: usize| row.get(at)?.parse().ok();
            let count = |at: usize| row.get(at).and_then(|it| it.parse().ok()).unwrap_or(0);
            let gaps = row.get(14).unwrap_or_default().split(GAP_SEPARATOR);
            let figures = SideFigures {
                stop_share: number(2),
                stop_share_full_turnout: number(3),
                leave_share: number(4),
                leave_money: number(5),
                withdraw_share: number(6),
                withdraw_money: number(7),
                n_runs: count(8),
                stop_share_margin: number(9),
                withdraw_share_margin: number(10),
                n_withdraw_runs: count(12),
                stop_share_if_split: number(15),
                stop_share_if_present: number(16).or(number(3)),
                n_failed: count(13),
                gaps: gaps.filter(|gap| !gap.is_empty()).map(str::to_owned).collect(),
                ..SideFigures::default()
            };
            // An older file has no ids.
            let is_own = |side: &&Side| match row.get(11) {
                Some(id) => id == side.id && row.get(0) == Some(side.role.key()),
                None => row.get(0) == Some(side.role.key()),
            };
            if let Some(side) = sides.iter().find(is_own) {
                rights.sides.push(SidePower { side: side.clone(), by_rule_set: vec![figures] });
            }
        })?;
        Ok(rights)
    }
}
