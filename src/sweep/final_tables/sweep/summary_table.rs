//! `summary.csv` of a sweep: a row for each point and metric.
//!
//! Every row repeats the axes, so a thousand points make tens of megabytes. The table is therefore
//! written in batches, and never held whole.

use super::{FinishedSweep, SweepSummary, comma_prefixed_cells};
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::columns::OF_SUMMARY;
use folkmoot_runs::folder::{Statistics, column_names, summary, table};
use folkmoot_runs::plan::{Plan, Point};
use rayon::prelude::*;
use std::io::Write;

const SUMMARY: &str = "summary.csv";

/// The points formatted at a time: enough to keep the threads busy, while their rows take a few
/// megabytes.
const POINTS_PER_BATCH: usize = 64;

/// Writes the table, in the order of the points.
pub(super) fn write(ending: &FinishedSweep, found: &SweepSummary) -> Result<(), Error> {
    let FinishedSweep { folder, plan, threads, .. } = *ending;
    let path = folder.path().join(SUMMARY);
    let axes = plan.axes.iter().map(|axis| axis.path.clone());
    let header = std::iter::once("point".to_owned()).chain(axes).chain(column_names(OF_SUMMARY));
    let rows_at = |at: usize| summary_rows(plan, &plan.points[at], &found.points[at]);

    folder.fill(SUMMARY, |file| {
        file.write_all(&table::csv([header])).map_err(Error::io("write", &path))?;

        for first in (0..plan.points.len()).step_by(POINTS_PER_BATCH) {
            let batch = first..plan.points.len().min(first + POINTS_PER_BATCH);
            let texts: Vec<String> =
                threads.install(|| batch.into_par_iter().map(rows_at).collect());
            for text in texts {
                file.write_all(text.as_bytes()).map_err(Error::io("write", &path))?;
            }
        }
        Ok(())
    })
}

/// Formats a point's rows of `summary.csv`, given its statistics for each column.
pub(crate) fn summary_rows(plan: &Plan, point: &Point, answers: &[Statistics]) -> String {
    let first_cells = format!("{}{}", point.id, comma_prefixed_cells(&point.values));

    let mut text = String::new();
    for (column, (metric, answer)) in plan.columns.iter().zip(answers).enumerate() {
        if !plan.is_summarised(column) {
            continue;
        }

        text += &first_cells;
        for cell in summary::row(metric, answer) {
            text.push(',');
            table::push_csv_cell(&cell, &mut text);
        }
        text.push('\n');
    }
    text
}
