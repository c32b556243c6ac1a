//! Regression on a correlation matrix: the residuals of columns given other columns.

use crate::math;

/// Residual variance up to this value is rounding error and counts as zero.
const NEGLIGIBLE_VARIANCE: f64 = 1e-9;

/// Returns the correlation matrix of equally long columns with weighted rows. All entries of a
/// constant column are 0.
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

/// Centres a column and scales it to unit weighted norm; all zeros if it is constant over the rows
/// with weight.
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

/// Returns whether a column that has not been swept out has residual variance.
pub(crate) fn is_open(matrix: &[Vec<f64>], column: usize) -> bool {
    matrix[column][column] > NEGLIGIBLE_VARIANCE
}

/// Regresses a column out of all others (the sweep operator). Returns `false` and changes nothing
/// if the column has no residual variance.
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
