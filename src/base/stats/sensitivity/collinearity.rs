//! Detects correlated inputs, whose effects cannot be separated.

use super::input::{Input, design_matrix};
use super::partial_correlation::ranks;
use super::regression::{correlations, is_open, take_out};
use super::resample::once;

/// An input counts as collinear if other inputs leave at most this share of its variance
/// unexplained.
///
/// # Source
/// Marquardt, "Generalized inverses, ridge regression, biased linear estimation, and nonlinear
/// estimation" (1970): a variance that others inflate ten times.
const MIN_UNEXPLAINED_VARIANCE: f64 = 0.1;

/// Returns the groups of inputs that are collinear in values or in ranks. Other inputs are in no
/// group.
pub(crate) fn groups(inputs: &[Input]) -> Vec<Vec<usize>> {
    let (owners, values) = design_matrix(inputs);
    let ranked: Vec<Vec<f64>> = values.iter().map(|column| ranks(column)).collect();
    let mut group: Vec<usize> = (0..inputs.len()).collect();
    for columns in [&values, &ranked] {
        let columns: Vec<&[f64]> = columns.iter().map(Vec::as_slice).collect();
        let n = columns.first().map_or(0, |column| column.len());
        let matrix = correlations(&columns, &once(n));
        for (column, &owner) in owners.iter().enumerate() {
            for other in collinear_columns(matrix.clone(), column, &owners, n) {
                let old = group[owners[other]];
                let new = group[owner];
                group.iter_mut().filter(|group| **group == old).for_each(|group| *group = new);
            }
        }
    }
    let of = |number: usize| {
        (0..inputs.len()).filter(|input| group[*input] == number).collect::<Vec<usize>>()
    };
    (0..inputs.len()).map(of).filter(|group| group.len() > 1).collect()
}

/// Selects columns of other inputs, the most explanatory first, until they explain nearly all of
/// `column` over `n` rows. Returns an empty list if even all of them do not.
fn collinear_columns(
    mut matrix: Vec<Vec<f64>>,
    column: usize,
    owners: &[usize],
    n: usize,
) -> Vec<usize> {
    let mut by: Vec<usize> = Vec::new();

    // Each selected column costs one degree of freedom.
    while matrix[column][column] * (n as f64 - 1.0)
        > MIN_UNEXPLAINED_VARIANCE * (n as f64 - 1.0 - by.len() as f64)
    {
        let takes =
            |other: usize| matrix[column][other] * matrix[column][other] / matrix[other][other];
        let open = |other: &usize| {
            owners[*other] != owners[column] && !by.contains(other) && is_open(&matrix, *other)
        };
        let Some(most) =
            (0..owners.len()).filter(open).max_by(|a, b| takes(*a).total_cmp(&takes(*b)))
        else {
            return Vec::new();
        };

        take_out(&mut matrix, most);
        by.push(most);
    }
    by
}
