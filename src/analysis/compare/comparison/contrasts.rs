//! Paired differences between rule sets, by metric: the table written by `compare --out`, and by
//! `run` when the scenario names a rule under study.

use super::Comparison;
use crate::compare::robustness::Robustness;
use folkmoot_base::stats::{Interval, Method, Paired};
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::summary::paired_difference_cells;
use folkmoot_runs::folder::{Folder, WITHOUT, cell, columns, table};
use std::path::Path;

/// Returns the differences and their verdicts as CSV, with a row for each pair of rule sets and
/// metric. `labels` are the names of the rule sets.
pub fn contrasts(verdict: &Comparison, labels: &[&str]) -> Vec<u8> {
    let cells = |found: Option<&Robustness>| {
        let verdict = found.map_or("", |found| found.verdict.id()).to_owned();
        [verdict, cell(found.map(|it| it.kept)), cell(found.map(|it| it.reversed))]
    };
    let contrasts = verdict.pairs.iter().flat_map(|pair| &pair.contrasts);
    let further = std::iter::once(["verdict", "kept", "reversed"].map(str::to_owned))
        .chain(contrasts.map(|contrast| cells(contrast.robustness.as_ref())));
    table::csv(rows(verdict, labels).zip(further).map(|(row, more)| [row, more.into()].concat()))
}

/// Returns the CSV table of [`contrasts`] without the columns of the verdicts.
pub fn differences_table(verdict: &Comparison, labels: &[&str]) -> Vec<u8> {
    table::csv(rows(verdict, labels))
}

/// Returns the header of the table of differences, then a row for each pair of rule sets and
/// metric.
fn rows(verdict: &Comparison, labels: &[&str]) -> impl Iterator<Item = Vec<String>> {
    let rows = verdict.pairs.iter().flat_map(move |pair| {
        pair.contrasts.iter().map(move |contrast| {
            let standing = &verdict.standings[contrast.metric];
            let mut row = pair.of.map(|which| labels[which].to_owned()).to_vec();
            row.extend([
                standing.metric.id.clone(),
                columns::unit(standing.metric.unit).to_owned(),
            ]);
            let [difference, probable] = paired_difference_cells(contrast.paired, contrast.p_holm);
            let interval = contrast.paired.and_then(|paired| paired.interval);
            row.extend(difference);
            row.push(
                interval.map_or_else(String::new, |interval| interval.method.name().to_owned()),
            );
            row.extend(probable);
            row.push(cell(standing.best.get(pair.of[1]).copied()));
            row
        })
    });
    std::iter::once(columns::column_names(columns::OF_WITHOUT).collect()).chain(rows)
}

/// Reads the effect of the rule under study from a finished results folder. Returns the id and
/// paired difference of each metric that has a value both with and without the rule.
///
/// # Errors
/// When the table is not there or is no such table.
pub fn differences(folder: &Folder) -> Result<Vec<(String, Paired)>, Error> {
    read_differences(&folder.path().join(WITHOUT))
}

/// Reads paired differences as [`differences`] does, from the table at `path`.
pub fn read_differences(path: &Path) -> Result<Vec<(String, Paired)>, Error> {
    let mut found = Vec::new();
    let take = |row: &csv::StringRecord| {
        found.extend(parse_paired_row(row).map(|paired| (row[2].to_owned(), paired)))
    };
    table::each_row(path, take)?;
    Ok(found)
}

/// Parses a row of the table of differences; `None` if no run has a value under both rule sets.
fn parse_paired_row(row: &csv::StringRecord) -> Option<Paired> {
    let number = |place: usize| row.get(place)?.parse::<f64>().ok();
    let method = Method::ALL.into_iter().find(|method| row.get(10) == Some(method.name()));
    let interval =
        method.and_then(|method| Some(Interval { low: number(8)?, high: number(9)?, method }));
    let n = row.get(4)?.parse().ok()?;
    let a = number(5)?;
    let b = number(6)?;
    let difference = number(7)?;
    Some(Paired {
        n,
        a,
        b,
        difference,
        error: None,
        interval,
        p: number(12),
        variance_ratio: number(11),
    })
}
