//! `summary.csv`: one row per metric, over all replicates.

use super::{Folder, SUMMARY, cell, columns, table};
use crate::error::Error;
use folkmoot_base::stats::Paired;
use folkmoot_base::stats::{Interval, Kind, Method, Summary, quantile_interval};
use folkmoot_engine::metrics::{Column, Columns};
use folkmoot_engine::scenario::Scenario;
use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;

/// The confidence level of every interval.
pub const LEVEL: f64 = 0.95;

/// The places of the honest means in `summary.csv`, if it has them: straight after `mean`.
const HONEST_COLUMNS: Range<usize> = 4..4 + columns::OF_HONEST_SUMMARY.len();

/// A metric with its summary over the replicates.
pub struct Finding {
    /// The metric.
    pub metric: Column,
    /// The mean, interval and quantiles over the runs that have a value; `None` if no run has one.
    pub summary: Option<Summary>,
}

/// The mean of a metric over runs, with its interval.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MeanEstimate {
    /// The mean, in the unit of the metric.
    pub mean: f64,
    /// The 95 % interval of the mean; `None` where the runs give none.
    pub interval: Option<Interval>,
}

impl From<Summary> for MeanEstimate {
    fn from(summary: Summary) -> MeanEstimate {
        MeanEstimate { mean: summary.mean, interval: summary.interval }
    }
}

/// The means of a scenario's runs without its adversary, by the id of each metric that has a value.
pub type HonestMeans = BTreeMap<String, MeanEstimate>;

/// The statistics of one metric over the replicates, without the metric's name.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Statistics {
    /// The mean, interval and quantiles over the runs that have a value; `None` if no run has one.
    pub summary: Option<Summary>,
    /// Interval of the median over runs.
    pub median: Option<Interval>,
}

impl Statistics {
    /// Summarises the values of a metric, and leaves them sorted. Pass them in the order of the
    /// runs: floating-point sums must not depend on anything else.
    pub fn of(values: &mut [f64], kind: Kind) -> Statistics {
        let summary = Summary::and_sort(values, kind, LEVEL);
        Statistics { summary, median: quantile_interval(values, 0.5, LEVEL) }
    }

    /// Pairs the summary with its metric.
    pub fn about(self, metric: &Column) -> Finding {
        Finding { metric: metric.clone(), summary: self.summary }
    }
}

/// Returns the values that are not missing (NaN).
pub fn known(values: &[f64]) -> impl Iterator<Item = f64> {
    values.iter().copied().filter(|value| !value.is_nan())
}

/// Returns the content of `summary.csv` for one scenario, with any `honest` means after `mean`.
pub fn to_csv<'a>(
    answers: impl Iterator<Item = (&'a Column, &'a Statistics)>,
    honest: Option<&HonestMeans>,
) -> Vec<u8> {
    let mut header: Vec<String> = columns::column_names(columns::OF_SUMMARY).collect();
    if honest.is_some() {
        let names = columns::column_names(columns::OF_HONEST_SUMMARY);
        header.splice(HONEST_COLUMNS.start..HONEST_COLUMNS.start, names);
    }

    let mut rows = vec![header];
    for (metric, answer) in answers {
        let mut cells = row(metric, answer);
        if let Some(means) = honest {
            let further = honest_cells(means.get(&metric.id));
            cells.splice(HONEST_COLUMNS.start..HONEST_COLUMNS.start, further);
        }
        rows.push(cells);
    }
    table::csv(rows)
}

/// Formats an honest mean, in the order of [`columns::OF_HONEST_SUMMARY`].
fn honest_cells(estimate: Option<&MeanEstimate>) -> [String; 4] {
    let interval = estimate.and_then(|estimate| estimate.interval);
    [
        cell(estimate.map(|estimate| estimate.mean)),
        cell(interval.map(|interval| interval.low)),
        cell(interval.map(|interval| interval.high)),
        interval.map(|interval| interval.method.name().to_owned()).unwrap_or_default(),
    ]
}

/// Formats a metric's row, in the order of [`columns::OF_SUMMARY`].
pub fn row(metric: &Column, answer: &Statistics) -> Vec<String> {
    cells(&metric.id, columns::unit(metric.unit), answer.summary.as_ref(), answer.median)
}

/// Formats a row of `summary.csv` for a metric of which only id and unit are known.
pub fn cells(
    id: &str,
    unit: &str,
    summary: Option<&Summary>,
    median: Option<Interval>,
) -> Vec<String> {
    let of = |value: fn(&Summary) -> f64| cell(summary.map(value));
    let interval = summary.and_then(|summary| summary.interval);

    vec![
        id.to_owned(),
        unit.to_owned(),
        summary.map_or(0, |summary| summary.n).to_string(),
        of(|summary| summary.mean),
        cell(summary.and_then(|summary| summary.sd)),
        cell(interval.map(|interval| interval.low)),
        cell(interval.map(|interval| interval.high)),
        interval.map(|interval| interval.method.name().to_owned()).unwrap_or_default(),
        of(|summary| summary.q05),
        of(|summary| summary.q25),
        of(|summary| summary.q50),
        cell(median.map(|interval| interval.low)),
        cell(median.map(|interval| interval.high)),
        of(|summary| summary.q75),
        of(|summary| summary.q95),
    ]
}

/// Reads the summary of a finished folder back. Cells read back as the numbers they were.
///
/// # Errors
/// When `summary.csv` is not there or is no such table.
pub fn read_back(folder: &Folder, scenario: &Scenario) -> Result<Vec<Finding>, Error> {
    let registry = Columns::of(scenario);
    let column = |id: &str| registry.all().find(|column| column.id == id);
    let mut findings = Vec::new();
    each_answer(folder, 0, |id, answer| {
        findings.extend(column(id).map(|column| answer.about(column)))
    })?;
    Ok(findings)
}

/// Calls `take` with the first cell and the statistics of each row of `summary.csv`. `before` is
/// the number of columns before the metric's id.
///
/// # Errors
/// When it is not there or is no such table.
pub fn each_answer(
    folder: &Folder,
    before: usize,
    mut take: impl FnMut(&str, Statistics),
) -> Result<(), Error> {
    let path = folder.path().join(SUMMARY);
    let skipped = if has_honest_columns(&path)? { HONEST_COLUMNS } else { 0..0 };
    table::each_row(&path, |row| {
        let own = row.iter().enumerate().filter(|(place, _)| !skipped.contains(place));
        let row: csv::StringRecord = own.map(|(_, cell)| cell).collect();
        take(row.get(0).unwrap_or_default(), parse_statistics(&row, before).unwrap_or_default());
    })
}

/// Reads the honest means of a result folder. Returns `None` if it has none: its scenario has no
/// adversary, or a sweep, an earlier release or another program wrote it.
///
/// # Errors
/// When `summary.csv` is there, but cannot be read.
pub fn read_honest_means(folder: &Path) -> Result<Option<HonestMeans>, Error> {
    let path = folder.join(SUMMARY);
    if !path.is_file() || !has_honest_columns(&path)? {
        return Ok(None);
    }

    let mut means = HonestMeans::new();
    table::each_row(&path, |row| {
        if let Some(estimate) = parse_honest_mean(row) {
            means.insert(row[0].to_owned(), estimate);
        }
    })?;
    Ok(Some(means))
}

fn has_honest_columns(path: &Path) -> Result<bool, Error> {
    let header = table::header(path)?;
    let found = header.iter().skip(HONEST_COLUMNS.start).take(HONEST_COLUMNS.len());
    Ok(found.eq(columns::OF_HONEST_SUMMARY.iter().map(|column| column.name.as_bytes())))
}

/// Parses the honest mean in a row of `summary.csv`; `None` if the metric has no value.
fn parse_honest_mean(row: &csv::StringRecord) -> Option<MeanEstimate> {
    let cell = |place: usize| row.get(HONEST_COLUMNS.start + place);
    let number = |place: usize| cell(place)?.parse::<f64>().ok();
    let interval = |method| Some(Interval { low: number(1)?, high: number(2)?, method });
    let method = cell(3).and_then(parse_method);
    Some(MeanEstimate { mean: number(0)?, interval: method.and_then(interval) })
}

fn parse_method(name: &str) -> Option<Method> {
    Method::ALL.into_iter().find(|method| method.name() == name)
}

/// Parses the statistics in a row of `summary.csv`, after its first `before` cells; `None` if the
/// metric has no value.
fn parse_statistics(row: &csv::StringRecord, before: usize) -> Option<Statistics> {
    let cell = |place: usize| row.get(before + place).filter(|cell| !cell.is_empty());
    let number = |place: usize| cell(place)?.parse::<f64>().ok();
    let interval =
        |low, high, method| Some(Interval { low: number(low)?, high: number(high)?, method });
    let method = cell(7).and_then(parse_method);
    let summary = Summary {
        n: cell(2)?.parse().ok()?,
        mean: number(3)?,
        sd: number(4),
        interval: method.and_then(|method| interval(5, 6, method)),
        q05: number(8)?,
        q25: number(9)?,
        q50: number(10)?,
        q75: number(13)?,
        q95: number(14)?,
    };
    Some(Statistics { summary: Some(summary), median: interval(11, 12, Method::OrderStatistics) })
}

/// Formats a paired difference as two groups of cells: the number of pairs, both means, the
/// difference and its interval; then the variance ratio, and the raw and adjusted p values.
pub fn paired_difference_cells(paired: Option<Paired>, p_holm: Option<f64>) -> [Vec<String>; 2] {
    let of = |value: fn(&Paired) -> Option<f64>| cell(paired.as_ref().and_then(value));
    let n = paired.map_or(0, |paired| paired.n).to_string();
    let means = [
        of(|paired| Some(paired.a)),
        of(|paired| Some(paired.b)),
        of(|paired| Some(paired.difference)),
    ];
    let ends = [of(|paired| Some(paired.interval?.low)), of(|paired| Some(paired.interval?.high))];
    let probable = vec![of(|paired| paired.variance_ratio), of(|paired| paired.p), cell(p_holm)];
    [std::iter::once(n).chain(means).chain(ends).collect(), probable]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_reads_back_as_what_it_says() {
        let registry = Columns::of(
            &Scenario::load("../../scenarios/partnership.toml").expect("a shipped scenario"),
        );
        let metric = registry.all().next().expect("there are metrics");
        for values in [
            vec![],
            vec![0.1],
            vec![0.3, 0.1, 1.0 / 3.0],
            (0..40).map(|n| f64::from(n) / 7.0).collect(),
        ] {
            for kind in [Kind::Mean, Kind::YesNo, Kind::Count] {
                let answer = Statistics::of(&mut values.clone(), kind);
                let read = parse_statistics(&csv::StringRecord::from(row(metric, &answer)), 0);
                assert_eq!(read.unwrap_or_default(), answer, "{values:?}");
            }
        }
    }
}
