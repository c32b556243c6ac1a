//! Regression on a correlation matrix: the residuals of columns given other columns.

use crate::math;

/// What is left of the variance of a column once others are known, below which nothing is: the rest
/// is rounding.
const NEGLIGIBLE_VARIANCE: f64 = 1e-9;

/// Correlations of equally long columns whose rows count so often; 0 throughout for a column
/// without variance.
pub fn correlations(columns: &[&[f64]], weights: &[f64]) -> Vec<Vec<f64>> {
    let columns: Vec<Vec<f64>> =
        columns.iter().map(|column| standardise_column(column, weights)).collect();
    let product = |a: &[f64], b: &[f64]| {
        a.iter().zip(b).zip(weights).map(|((a, b), weight)| a * b * weight).sum::<f64>()
    };
    let mut matrix = vec![vec![0.0; columns.len()]; columns.len()];
    for row in 0..columns.len() {
        for column in 0..=row {
            let entry = product(&columns[row], &columns[column]);
            (matrix[row][column], matrix[column][row]) = (entry, entry);
        }
    }
    matrix
}

/// A column less its mean, over its spread; 0 where all rows that count have the same.
fn standardise_column(column: &[f64], weights: &[f64]) -> Vec<f64> {
    let sum = |of: &dyn Fn(f64) -> f64| {
        column.iter().zip(weights).map(|(value, weight)| weight * of(*value)).sum::<f64>()
    };
    let mean = sum(&|value| value) / weights.iter().sum::<f64>();
    let squares = sum(&|value| (value - mean) * (value - mean));
    let spread = if squares > 1e-20 * sum(&|value| value * value) {
        math::sqrt(squares)
    } else {
        f64::INFINITY
    };
    column.iter().map(|value| (value - mean) / spread).collect()
}

/// Whether anything is left of a column that was not taken out.
pub(crate) fn is_open(matrix: &[Vec<f64>], column: usize) -> bool {
    matrix[column][column] > NEGLIGIBLE_VARIANCE
}

/// Takes a column out of all others, and gives whether anything was left of it to take.
///
/// Of a column `x` that was taken out and one `y` that was not, `matrix[x][y]` is the coefficient
/// of `x` in the regression of `y` on all that were taken out; `matrix[y][y]` is what is left of
/// the variance of `y`, and `matrix[x][x]` the inverse of what the others leave of that of `x`.
///
/// # Source
/// Goodnight, "A tutorial on the SWEEP operator" (1979).
pub fn take_out(matrix: &mut [Vec<f64>], column: usize) -> bool {
    if !is_open(matrix, column) {
        return false;
    }
    let left = matrix[column][column];
    let mut taken: Vec<f64> = matrix[column].iter().map(|entry| entry / left).collect();
    for row in (0..matrix.len()).filter(|row| *row != column) {
        let factor = matrix[row][column];
        matrix[row].iter_mut().zip(&taken).for_each(|(entry, taken)| *entry -= factor * taken);
        matrix[row][column] = -factor / left;
    }
    taken[column] = 1.0 / left;
    matrix[column] = taken;
    true
}
