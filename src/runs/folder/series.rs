//! `series.csv`: how a metric spreads over replicates at each reporting date.

use super::columns::{OF_SERIES, column_names};
use super::rows::Rows;
use super::{cell, known, table};
use crate::error::Error;
use folkmoot_base::stats;
use rayon::ThreadPool;
use rayon::prelude::*;

/// The quantiles of a spread.
pub(crate) const QUANTILES: [f64; 5] = [0.05, 0.25, 0.5, 0.75, 0.95];

/// The distribution of one metric over the runs at one reporting date.
#[derive(Clone, Debug, PartialEq)]
pub struct Spread {
    /// The id of the metric.
    pub metric: String,
    /// Runs that have a value.
    pub n: usize,
    /// The day, with the mean and quantiles of the values.
    pub date: Date,
}

/// How a metric spreads over runs at one reporting date.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Date {
    /// Days since the start.
    pub day: f64,
    /// Mean over the runs that have a value.
    pub mean: Option<f64>,
    /// Quantiles 0.05, 0.25, 0.5, 0.75 and 0.95 over these runs.
    pub quantiles: Option<[f64; 5]>,
}

impl Date {
    /// Creates the spread on one day. The quantiles are kept only if all five are known.
    pub fn new(day: f64, mean: Option<f64>, quantiles: [Option<f64>; 5]) -> Date {
        let quantiles = match quantiles {
            [Some(a), Some(b), Some(c), Some(d), Some(e)] => Some([a, b, c, d, e]),
            _ => None,
        };
        Date { day, mean, quantiles }
    }

    /// Returns how some values spread on a day. NaN stands for a run without one.
    pub fn of(day: f64, values: &[f64]) -> Date {
        let mut values: Vec<f64> = known(values).collect();
        let mean = stats::mean(&values);
        values.sort_unstable_by(f64::total_cmp);
        Date::new(day, mean, QUANTILES.map(|p| stats::quantile(&values, p)))
    }

    /// Returns the spread with its mean and quantiles multiplied by `factor`.
    #[must_use]
    pub fn times(self, factor: f64) -> Date {
        let quantiles = self.quantiles.map(|all| all.map(|value| factor * value));
        Date { mean: self.mean.map(|mean| factor * mean), quantiles, ..self }
    }
}

/// Returns the spread of each metric at each reporting date, over the finished runs of one
/// scenario, ordered by date.
///
/// # Errors
/// When the sidecar cannot be read.
pub fn series(rows: &Rows, threads: &ThreadPool) -> Result<Vec<Spread>, Error> {
    let layout = rows.layout();
    let mut places = layout.stems[0]
        .dates
        .days()
        .flat_map(|day| layout.dated.iter().map(move |id| (day, id.clone())));
    let mut spreads = Vec::new();
    rows.each_column(layout.series(), |group| {
        let places: Vec<(f64, String)> = places.by_ref().take(group.len()).collect();
        let one = |(values, (day, metric)): (&Vec<f64>, (f64, String))| spread(day, metric, values);
        spreads.extend(
            threads.install(|| group.par_iter().zip(places).map(one).collect::<Vec<Spread>>()),
        );
    })?;
    Ok(spreads)
}

/// Returns the spread of a metric's values on one day, ignoring NaN.
pub fn spread(day: f64, metric: String, values: &[f64]) -> Spread {
    Spread { metric, n: known(values).count(), date: Date::of(day, values) }
}

/// Returns the content of `series.csv`.
pub fn to_csv(spreads: &[Spread]) -> Vec<u8> {
    table::csv(
        std::iter::once(column_names(OF_SERIES).collect())
            .chain(spreads.iter().map(|spread| row(spread).to_vec())),
    )
}

/// Formats a spread as a row, in the order of [`OF_SERIES`].
pub fn row(spread: &Spread) -> [String; 9] {
    let Date { day, mean, quantiles } = spread.date;
    let [q05, q25, q50, q75, q95] = quantiles.map_or([None; 5], |all| all.map(Some)).map(cell);
    [
        cell(Some(day)),
        spread.metric.clone(),
        spread.n.to_string(),
        cell(mean),
        q05,
        q25,
        q50,
        q75,
        q95,
    ]
}
