//! The values of one input of a sensitivity analysis, and their encoding for a regression.

use super::pawn::slices;

/// The values of an input, row by row.
#[derive(Clone, Debug, PartialEq)]
pub enum Input {
    /// Numbers, which have an order.
    Numbers(Vec<f64>),
    /// Categories without an order, each given by its index.
    Words(Vec<usize>),
}

impl Input {
    pub(super) fn select_rows(&self, kept: &[usize]) -> Input {
        match self {
            Input::Numbers(values) => Input::Numbers(kept.iter().map(|&row| values[row]).collect()),
            Input::Words(values) => Input::Words(kept.iter().map(|&row| values[row]).collect()),
        }
    }

    pub(super) fn slice_by_row(&self) -> Vec<usize> {
        match self {
            Input::Numbers(values) => slices(values),
            Input::Words(values) => values.clone(),
        }
    }

    /// Returns the input's regression columns: its values, or an indicator column for each category
    /// but the first.
    fn regression_columns(&self) -> Vec<Vec<f64>> {
        match self {
            Input::Numbers(values) => vec![values.clone()],
            Input::Words(values) => {
                let words = values.iter().max().map_or(0, |last| last + 1);
                let of = |word: usize| {
                    values
                        .iter()
                        .map(|value| f64::from(u8::from(*value == word)))
                        .collect::<Vec<f64>>()
                };
                (1..words).map(of).collect()
            }
        }
    }
}

/// Returns the index of the input behind each regression column, and the columns.
pub(super) fn design_matrix(inputs: &[Input]) -> (Vec<usize>, Vec<Vec<f64>>) {
    let of = |(number, input): (usize, &Input)| {
        input.regression_columns().into_iter().map(move |column| (number, column))
    };
    inputs.iter().enumerate().flat_map(of).unzip()
}
