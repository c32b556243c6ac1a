//! `series.csv` of a sweep: how each reported metric spreads over the replicates of a point at each
//! reporting date.
//!
//! # Why only when the experiment sets `report_every`
//! A scenario has its own reporting dates, but thousands of points times a hundred dates would cost
//! more than the runs, and few questions are about time. Only the experiment's reported metrics are
//! written.

use super::summaries::Offsets;
use super::{FinishedSweep, csv_cell};
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::columns::OF_SERIES;
use folkmoot_runs::folder::series::{self, spread};
use folkmoot_runs::folder::{Rows, SERIES, column_names};
use rayon::prelude::*;
use std::io::{BufWriter, Write};

/// Writes `series.csv`, ordered by date, metric and point. `order` holds the point of each row.
///
/// # Errors
/// When the rows cannot be read or the disk refuses.
pub(crate) fn write(ending: &FinishedSweep, rows: &Rows, order: &[u32]) -> Result<(), Error> {
    let FinishedSweep { folder, plan, threads, .. } = *ending;
    let layout = rows.layout();
    let spreads = Offsets::new(plan, order);
    let axes: String = plan.axes.iter().map(|axis| csv_cell(&axis.path) + ",").collect();

    let one = |number: usize| -> Result<String, Error> {
        let mut by_point = Vec::new();
        spreads.column(rows, layout.n_metrics + number, &mut by_point)?;
        let date = number / layout.dated.len();
        let metric = &layout.dated[number % layout.dated.len()];
        let mut text = String::new();
        for (point, stem) in layout.stems.iter().enumerate() {
            if let Some(day) = stem.dates.days().nth(date) {
                let found = spread(day, metric.clone(), spreads.of(point, &by_point));
                text +=
                    &format!("{}{},{}\n", stem.point, stem.cells, series::row(&found).join(","));
            }
        }
        Ok(text)
    };

    folder.fill(SERIES, |file| {
        let mut out = BufWriter::new(file);
        let path = folder.path().join(SERIES);
        let wrong = || Error::io("write", &path);
        out.write_all(
            format!("point,{axes}{}\n", column_names(OF_SERIES).collect::<Vec<String>>().join(","))
                .as_bytes(),
        )
        .map_err(wrong())?;

        for first in (0..layout.n_series).step_by(threads.current_num_threads()) {
            let group = first..layout.n_series.min(first + threads.current_num_threads());
            let texts: Vec<String> =
                threads.install(|| group.into_par_iter().map(one).collect::<Result<_, Error>>())?;
            texts.iter().try_for_each(|text| out.write_all(text.as_bytes())).map_err(wrong())?;
        }
        out.flush().map_err(wrong())
    })
}
