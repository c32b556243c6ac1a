//! Writes the result folder of a sweep: tables of points, runs and summaries, and a plot over the
//! levers.
//!
//! ```text
//!   points.csv    a row per point: its id and its axes
//!   runs.csv      a row per run: point, replicate, axes, metrics
//!   summary.csv   a row per point and metric
//!   series.csv    a row per date, metric and point, where the experiment asks for it
//!   plots/levers  what the levers do
//! ```

mod plot_data;
mod series;
mod summaries;
mod summary_table;

pub(super) use summaries::summarise_points;
pub use summaries::{SweepSummary, read_back};
pub(crate) use summary_table::summary_rows;

pub use plot_data::survey_of;

use folkmoot_engine::metrics::StageLedger;
use folkmoot_plots::Plots;
use folkmoot_runs::Dates;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::{
    Folder, Layout, RAW, Rows, SEED, SERIES, Stem, csv_cell, layout, raw, table,
};
use folkmoot_runs::plan::{Plan, Point};
use rayon::ThreadPool;

/// Returns the layout of the rows that a plan's runs write.
pub fn layout(plan: &Plan) -> Layout {
    let stem = |point: &Point| Stem {
        point: point.id.clone(),
        cells: comma_prefixed_cells(&point.values),
        dates: Dates::of(&point.scenario),
    };
    let axes: Vec<String> = plan.axes.iter().map(|axis| axis.path.clone()).collect();
    let header = layout::header(&plan.columns, &comma_prefixed_cells(&axes));
    let dated = plan.dated.iter().map(|&column| plan.columns[column].id.clone()).collect();
    let n_details = plan.base.scope.as_ref().map_or(0, |scope| scope.details().len());
    let n_stage_values =
        if plan.counts_stages { StageLedger::n_values(&plan.base) + n_details } else { 0 };
    let layout =
        Layout::new(plan.points.iter().map(stem).collect(), plan.columns.len(), dated, header);
    Layout { n_stage_values, model_version: plan.model_version.clone(), ..layout }
}

fn comma_prefixed_cells(cells: &[String]) -> String {
    cells.iter().map(|cell| format!(",{}", csv_cell(cell))).collect()
}

/// Returns `points.csv`: each design point's id and axis values. With the seed of its world beside
/// it, one `run` reproduces the rows of a point.
pub fn points(plan: &Plan) -> Vec<u8> {
    let seeds = plan.has_seeds();
    let paths = plan.axes.iter().map(|axis| axis.path.clone());
    let header =
        std::iter::once("point".to_owned()).chain(paths).chain(seeds.then(|| SEED.to_owned()));
    let row = |point: &Point| {
        let seed = seeds.then(|| point.scenario.seed.to_string());
        std::iter::once(point.id.clone())
            .chain(point.values.clone())
            .chain(seed)
            .collect::<Vec<String>>()
    };
    table::csv(std::iter::once(header.collect()).chain(plan.points.iter().map(row)))
}

/// Returns `design.csv`, which maps each row of the design to its point.
pub fn design(plan: &Plan) -> Vec<u8> {
    let header = ["row", "point"].map(str::to_owned);
    let row = |(row, point): (usize, &usize)| [row.to_string(), plan.points[*point].id.clone()];
    table::csv(std::iter::once(header).chain(plan.rows.iter().enumerate().map(row)))
}

/// A sweep that has all its rows, with the options for writing its final tables and plots.
pub struct FinishedSweep<'e> {
    /// The result folder.
    pub folder: &'e Folder,
    /// The plan that was run.
    pub plan: &'e Plan,
    /// The command line that reproduces the results.
    pub command: &'e str,
    /// The thread pool; it does not affect the results.
    pub threads: &'e ThreadPool,
    /// Whether to write the time series of every run.
    pub raw: bool,
    /// Which plot files to write.
    pub plots: Plots,
}

/// Writes the time series of every run if they are wanted, and otherwise removes any that an
/// earlier sweep left. `order` holds the point of each row.
///
/// # Errors
/// As [`finish`].
pub fn finish_raw(ending: &FinishedSweep, rows: &Rows, order: &[u32]) -> Result<(), Error> {
    if ending.raw && !ending.plan.dated.is_empty() {
        return raw::write(ending.folder, rows, order, ending.threads);
    }
    ending.folder.remove(RAW)
}

/// Writes `summary.csv`, `series.csv` if it is asked for, and the picture of a finished sweep;
/// `order` holds the point of each row.
///
/// # Errors
/// When the sidecar cannot be read or the disk refuses. Each file is then either as it was or
/// whole.
pub fn finish(ending: &FinishedSweep, rows: &Rows, order: &[u32]) -> Result<SweepSummary, Error> {
    let FinishedSweep { folder, plan, command, threads, plots, .. } = *ending;
    let (sweep_summary, hashed) = threads.install(|| {
        rayon::join(|| summarise_points(plan, rows, order, threads), || folder.hash_runs())
    });
    let mut sweep_summary = sweep_summary?;
    hashed?;

    summary_table::write(ending, &sweep_summary)?;
    if plan.dated.is_empty() {
        folder.remove(SERIES)?;
    } else {
        series::write(ending, rows, order)?;
    }
    finish_raw(ending, rows, order)?;

    #[cfg(feature = "plots")]
    let undrawn = folkmoot_plots::draw::write_levers(
        folder,
        &survey_of(plan, &sweep_summary, command, rows.counts()).for_readers(),
        plots,
    )
    .err();
    #[cfg(not(feature = "plots"))]
    let undrawn = {
        let _ = (command, plots);
        None
    };

    sweep_summary.keep_only_stored(plan);
    sweep_summary.undrawn = undrawn;
    Ok(sweep_summary)
}
