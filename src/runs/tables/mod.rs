//! Reads and analyses a result folder from its tables alone.
//!
//! ```text
//!   runs.csv, points.csv, columns.csv -> axes, points, rows, metrics
//!     -> settings x blocks -> answers
//! ```
//!
//! Nothing here knows how the rows were made: the folder of a sweep, of runs of one scenario, of
//! parts that were put together, or another program's tables with the same columns are read alike.
//! Nothing here runs anything or writes anything.
//!
//! Start with `Tables::open` in `open`. It reads the axes (`axis`), the metrics (`metric`) and the
//! optional `metadata`, and indexes the rows. Failed runs are counted and left out. The values stay
//! on disk until `read` is asked for a column.
//!
//! `settings` then groups the design points by the axes of interest. A *block* fixes everything
//! else, and the *sampling unit* (a run, a world or a draw) is what counts as one observation. From
//! there, `metric_results` summarises and compares the settings, `pareto_front` ranks them on two
//! metrics, and `time_series` and `trend` prepare curves. `adjustment` removes the noise from other
//! levers that were sampled, and `blocks` finds the points of one Saltelli block or Morris walk.
//!
//! # Other tools
//!
//! Tables are tidy: UTF-8, a comma between cells, a header, an empty cell for what is undefined,
//! and `columns.csv` for what each column means. `docs/reference/sweeps.md` names scripts
//! that read them in pandas, polars, DuckDB and R, and to one for EMA Workbench.

mod adjustment;
mod axis;
mod blocks;
mod design;
mod metadata;
mod metric;
mod metric_results;
mod open;
mod pareto_front;
mod read;
mod settings;
mod time_series;
mod trend;

pub use axis::{Axis, Levels};
pub use metadata::Metadata;
pub use metric::Measure;
pub use metric_results::{Answer, Contrast, Question, Worst, summarise_metric};
pub use pareto_front::{Standing, standings};
pub use settings::{Over, Settings, Values};
pub use trend::{Trend, course, scale};

use crate::error::Error;
use crate::folder::HonestMeans;
use crate::plan::{Role, ends_in};
use std::path::PathBuf;

/// A point of a design: one setting of all axes.
#[derive(Clone, Debug, PartialEq)]
pub struct Point {
    /// The point's id in the column `point`.
    pub id: String,
    /// One value per axis, as the tables show it.
    pub cells: Vec<String>,
    /// The seed of the point's random numbers, if the tables name one. Points with the same seed
    /// used the same random numbers.
    pub seed: Option<String>,
}

/// The tables of a result folder. Values of metrics stay on disk until they are asked for.
#[derive(Debug)]
pub struct Tables {
    /// The folder's name, question, seed and other metadata.
    pub about: Metadata,
    /// Levers and worlds, in the order of the table.
    pub axes: Vec<Axis>,
    /// The points, in the order of `points.csv`, or of their first row.
    pub points: Vec<Point>,
    /// What was measured, in the order of the table.
    pub metrics: Vec<Measure>,
    /// The number of failed runs, whose rows are left out.
    pub failed: u64,
    /// Each metric's mean with nobody dishonest, if these are attacked runs of one scenario and
    /// their `summary.csv` has it.
    pub honest_means: Option<HonestMeans>,
    /// The path of `runs.csv`.
    runs_path: PathBuf,
    /// The point and the replicate of each row whose run succeeded.
    keys: Vec<(u32, u64)>,
    /// For each point, its pairs of replicate and row index, sorted by replicate.
    point_rows: Vec<Vec<(u64, usize)>>,
    /// The column index of each metric in `runs.csv`.
    metric_cols: Vec<usize>,
    /// The index of the column `status`, if there is one.
    status_col: Option<usize>,
    /// The Saltelli block or Morris walk of each point.
    blocks: blocks::Blocks,
}

/// The values of a metric, one per row of the tables.
pub struct Column<'t>(pub &'t Tables, pub &'t [Option<f64>]);

impl Values for Column<'_> {
    fn of(&self, point: usize) -> impl Iterator<Item = (u64, f64)> {
        self.0.point_rows[point]
            .iter()
            .filter_map(|(replicate, row)| Some((*replicate, self.1[*row]?)))
    }
}

impl Tables {
    /// Returns the number of rows, without those of failed runs.
    pub fn n_rows(&self) -> usize {
        self.keys.len()
    }

    /// Returns the rows of a point, by replicate.
    pub fn rows_of(&self, point: usize) -> impl Iterator<Item = usize> {
        self.point_rows[point].iter().map(|(_, row)| *row)
    }

    /// Returns the index of the design point of each row.
    pub fn points_of_rows(&self) -> impl Iterator<Item = usize> {
        self.keys.iter().map(|(point, _)| *point as usize)
    }

    /// Returns the index of the metric with this id.
    pub fn metric(&self, id: &str) -> Option<usize> {
        self.metrics.iter().position(|metric| metric.id == id)
    }

    /// Returns the index of the axis with this path, or of the only axis whose path ends in `word`.
    pub fn axis(&self, word: &str) -> Option<usize> {
        let whole = self.axes.iter().position(|axis| axis.path == word);
        let mut ending = (0..self.axes.len()).filter(|&idx| ends_in(&self.axes[idx].path, word));
        whole.or_else(|| ending.next().filter(|_| ending.next().is_none()))
    }

    /// Returns the error for an unknown axis `word`; `place` is where it was asked for.
    pub fn no_axis(&self, place: &str, word: &str) -> Error {
        let paths: Vec<&str> = self.axes.iter().map(|axis| axis.path.as_str()).collect();
        settings::no_axis(place, word, &paths)
    }

    /// Returns the indices of the axes that are levers.
    pub fn levers(&self) -> Vec<usize> {
        (0..self.axes.len()).filter(|&idx| self.axes[idx].role == Role::Lever).collect()
    }
}
