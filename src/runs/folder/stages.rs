//! `stages.csv`: what each stage of each kind of decision did, summed over the runs that reached
//! their end.

use super::columns::{OF_STAGES, column_names};
use super::{Folder, Rows, STAGES, cell, known, table};
use crate::error::Error;
use csv::StringRecord;
use folkmoot_base::text::unguarded;
use folkmoot_engine::metrics::{StageCounts, StageTotals};
use folkmoot_engine::scenario::Scenario;

/// Returns the content of `stages.csv` for the finished runs of one scenario.
///
/// # Errors
/// When the sidecar cannot be read.
pub fn to_csv(scenario: &Scenario, rows: &Rows) -> Result<Vec<u8>, Error> {
    let mut sums: Vec<u64> = Vec::new();
    rows.each_column(rows.layout().series().end..rows.layout().n_values(), |group| {
        sums.extend(
            group.iter().map(|values| known(values).map(|value| value as u64).sum::<u64>()),
        );
    })?;
    let header = column_names(OF_STAGES)
        .chain(StageCounts::COLUMNS.iter().map(|(name, _)| (*name).to_owned()))
        .collect();
    Ok(table::csv(
        std::iter::once(header)
            .chain(StageTotals::of(scenario, rows.counts().ok, &sums).into_iter().map(totals_row)),
    ))
}

/// Reads `stages.csv` from a finished folder; empty if an older version wrote the folder without
/// that table.
///
/// # Errors
/// When it cannot be read.
pub fn read(folder: &Folder) -> Result<Vec<StageTotals>, Error> {
    let path = folder.path().join(STAGES);
    let mut stages = Vec::new();
    if path.exists() {
        table::each_row(&path, |row| stages.extend(parse_totals(row)))?;
    }
    Ok(stages)
}

fn totals_row(totals: StageTotals) -> Vec<String> {
    let StageTotals {
        kind,
        stage,
        runs,
        days_mean,
        turned_by_one,
        top_group,
        turned_by_top_group,
        counts,
    } = totals;
    let [by_one, by_group] =
        [turned_by_one, turned_by_top_group].map(|n| n.map_or_else(String::new, |n| n.to_string()));
    let head = [
        kind,
        stage,
        runs.to_string(),
        cell(days_mean),
        by_one,
        top_group.unwrap_or_default(),
        by_group,
    ];
    head.into_iter().chain(counts.values().map(|n| n.to_string())).collect()
}

fn parse_totals(row: &StringRecord) -> Option<StageTotals> {
    let mut cells = row.iter().map(unguarded);
    Some(StageTotals {
        kind: cells.next()?.to_owned(),
        stage: cells.next()?.to_owned(),
        runs: cells.next()?.parse().ok()?,
        days_mean: cells.next()?.parse().ok(),
        turned_by_one: cells.next()?.parse().ok(),
        top_group: Some(cells.next()?.to_owned()).filter(|name| !name.is_empty()),
        turned_by_top_group: cells.next()?.parse().ok(),
        // Tables of model 0.7.0 and earlier end before `meetings_special`.
        counts: StageCounts::take(&mut cells.map_while(|cell| cell.parse().ok()).chain([0]))?,
    })
}
