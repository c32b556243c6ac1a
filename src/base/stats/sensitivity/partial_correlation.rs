//! Partial rank correlation: does the outcome rise with an input where all other inputs are held?

use super::pawn::steps;
use super::regression::{correlations, is_open, take_out};
use crate::math;

/// The rank-transformed columns of the inputs and the outcome.
pub(crate) struct Ranks {
    /// Ranks of each input column, followed by those of the outcome.
    columns: Vec<Vec<f64>>,
    /// By column of an input: columns that move together with it, and are not held.
    collinear_columns: Vec<Vec<usize>>,
}

impl Ranks {
    /// The ranks of equally long columns, the outcome last.
    pub(crate) fn new<'c>(
        columns: impl Iterator<Item = &'c [f64]>,
        along: Vec<Vec<usize>>,
    ) -> Ranks {
        Ranks { columns: columns.map(ranks).collect(), collinear_columns: along }
    }

    /// Returns the partial correlation of each column with the outcome, controlling for all columns
    /// not collinear with it. `weights` says how often each row counts, and `order` permutes the
    /// outcome's rows.
    ///
    /// * returns: -1 to 1, one per column but the last; `None` for a column without variance, or
    ///   with none that others leave it, and for all columns where there are not enough rows.
    ///
    /// # Source
    /// Iman and Helton, "An investigation of uncertainty and sensitivity analysis techniques for
    /// computer models" (1988). Resamples keep the ranks of the whole: ranks taken anew would tie
    /// rows drawn twice and hide effects that are small and sure.
    pub(crate) fn partial(&self, weights: &[f64], order: Option<&[usize]>) -> Vec<Option<f64>> {
        let last = self.columns.len() - 1;
        let dealt: Option<Vec<f64>> =
            order.map(|order| order.iter().map(|&row| self.columns[last][row]).collect());
        let outcome = dealt.as_ref().unwrap_or(&self.columns[last]);
        let columns: Vec<&[f64]> =
            self.columns[..last].iter().chain([outcome]).map(Vec::as_slice).collect();
        let matrix = correlations(&columns, weights);

        // Regresses out all input columns except `along`.
        let without = |along: &[usize]| {
            let mut matrix = matrix.clone();
            let held = (0..last)
                .filter(|column| !along.contains(column) && take_out(&mut matrix, *column))
                .count();
            (held + 3 <= weights.len()).then_some(matrix)
        };

        let all = without(&[]);
        let of = |column: usize| {
            let along = &self.collinear_columns[column];
            let own = if along.is_empty() { None } else { without(along) };
            partial_correlation(
                if along.is_empty() { all.as_ref() } else { own.as_ref() }?,
                column,
                last,
            )
        };
        if is_open(&matrix, last) { (0..last).map(of).collect() } else { vec![None; last] }
    }
}

/// The partial correlation of a column with the last, once all columns but the last are taken out.
fn partial_correlation(matrix: &[Vec<f64>], column: usize, last: usize) -> Option<f64> {
    let coefficient = matrix[column][last];
    let inverse = matrix[column][column];
    // If the inputs explain the outcome fully, its residual variance is rounding error.
    let left = inverse * matrix[last][last].max(1e-12);
    // Only a column that was swept out has an inverse here, and an inverse is at least 1.
    (inverse > 0.5)
        .then(|| (coefficient / math::sqrt(coefficient * coefficient + left)).clamp(-1.0, 1.0))
}

/// Ranks from 1; equal values share the mean of theirs.
pub fn ranks(column: &[f64]) -> Vec<f64> {
    let mut ranks = vec![0.0; column.len()];
    let mut before = 0.0;
    for step in steps(column) {
        let size = step.len() as f64;
        step.iter().for_each(|&row| ranks[row] = before + 0.5 * (size + 1.0));
        before += size;
    }
    ranks
}
