//! The share of variance due to simulation noise.

use super::{Cell, Estimate, How, Measure, replicate_mean};
use crate::stats::mean;

/// Estimates the shares of variance due to random numbers, in single runs and in row means.
///
/// ```text
///   value at row x in replicate r = mean + row + dice + rest
///
///   row   the effect of the inputs at x
///   dice  the effect of r's random numbers that all rows share
///   rest  their further effect at x
/// ```
///
/// * `outcomes`: the values at each row, by replicate; replicate `r` has the same dice in every
///   row.
/// * returns: [`Measure::DiceShare`], (dice + rest) / (row + dice + rest): how much of the
///   difference between two runs is luck; and [`Measure::NoiseShare`], rest / replicates over the
///   variance of the rows' means: how much of what the inputs seem to do is luck that more
///   replicates would take away. Without intervals: all rows share the few replicates, of whose
///   spread nobody knows how usual it is. Empty where fewer than two rows have a value, where no
///   row has two, or where nothing varies. Never clipped.
///
/// # Source
/// Two-way analysis of variance with random effects, moments estimator: Searle, Casella and
/// McCulloch, "Variance Components" (1992), 4.3; with rows of different numbers of replicates,
/// replicates are first taken off by their means.
pub fn noise(outcomes: &[Cell]) -> Vec<Estimate> {
    let there: Vec<&Cell> = outcomes.iter().filter(|cell| replicate_mean(cell).is_some()).collect();
    let replicates = there.iter().map(|cell| cell.len()).max().unwrap_or(0);
    let of_replicate =
        |r: usize| mean(&there.iter().filter_map(|cell| *cell.get(r)?).collect::<Vec<f64>>());
    let shifts: Vec<Option<f64>> = (0..replicates).map(of_replicate).collect();
    let grand = replicate_mean(&shifts).unwrap_or(0.0);

    let rows: Vec<RowSummary> =
        there.iter().map(|cell| RowSummary::from_cell(cell, &shifts, grand)).collect();
    let shared =
        shifts.iter().flatten().map(|shift| (shift - grand) * (shift - grand)).sum::<f64>()
            / (replicates as f64 - 1.0);

    let estimate = |(measure, value): (Measure, Option<f64>)| {
        value.map(|value| Estimate {
            input: None,
            measure,
            value,
            interval: None,
            how: How::Moments,
            n: rows.len(),
        })
    };
    [Measure::DiceShare, Measure::NoiseShare]
        .into_iter()
        .zip(variance_shares(&rows, shared))
        .filter_map(estimate)
        .collect()
}

/// Statistics of one row, after each replicate's common shift is subtracted.
struct RowSummary {
    mean: f64,
    sum_of_squares: f64,
    n_replicates: f64,
}

impl RowSummary {
    fn from_cell(cell: &Cell, shifts: &[Option<f64>], grand: f64) -> RowSummary {
        let values = cell
            .iter()
            .zip(shifts)
            .filter_map(|(value, shift)| Some((*value)? - (*shift)? + grand));
        let values: Vec<f64> = values.collect();
        let n_replicates = values.len() as f64;
        let mean = mean(&values).unwrap_or(grand);
        RowSummary {
            mean,
            sum_of_squares: values.iter().map(|value| (value - mean) * (value - mean)).sum(),
            n_replicates,
        }
    }
}

fn variance_shares(rows: &[RowSummary], shared: f64) -> [Option<f64>; 2] {
    let over = |of: fn(&RowSummary) -> f64| mean(&rows.iter().map(of).collect::<Vec<f64>>());
    let n = rows.len() as f64;
    let found = || {
        let squares = over(|row| row.sum_of_squares)?;
        let freedom = over(|row| row.n_replicates - 1.0)?;
        let per_mean = over(|row| 1.0 / row.n_replicates)?;
        // Corrects for the degrees of freedom spent on the replicate means.
        let rest = (freedom > 0.0 && n > 1.0).then_some(squares / (freedom * (n - 1.0) / n))?;
        let mean = over(|row| row.mean)?;
        let square = over(|row| row.mean * row.mean)?;
        let between = (square - mean * mean) * n / (n - 1.0);
        let left = rest * per_mean;
        let dice = shared - rest / n;
        let row = between - left;
        let whole = row + dice + rest;
        Some([
            (whole > 0.0).then(|| (dice + rest) / whole),
            (between > 0.0).then(|| left / between),
        ])
    };
    found().unwrap_or_default()
}
