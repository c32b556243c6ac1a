//! Refuses weights in several currencies, while the rows are read.

use super::Row;
use folkmoot_engine::scenario::{Problem, Problems};
use folkmoot_scenario_file::table::{CURRENCY_HINT, OneCurrency, currency_column};
use std::cell::{OnceCell, RefCell};

/// The currencies that the weights of a table have shown so far.
#[derive(Default)]
pub(super) struct Currencies {
    beside_weights: RefCell<OneCurrency>,
    /// The column that names the currency of each row's weight.
    column: OnceCell<Option<usize>>,
    in_column: RefCell<OneCurrency>,
}

impl Row<'_> {
    /// Checks that the weight in a column has the currency of the earlier weights.
    pub(super) fn check_currency(&self, weights: usize) -> Result<(), Problems> {
        let Currencies { beside_weights, column, in_column } = &self.table.currencies;
        let refusal =
            |message: String| Problem::of_file(&self.place(), message).hint(CURRENCY_HINT);

        let cell = self.text(weights);
        if !cell.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') {
            beside_weights.borrow_mut().add(cell).map_err(refusal)?;
        }
        if let Some(column) = column.get_or_init(|| currency_column(&self.table.columns, weights)) {
            in_column.borrow_mut().add(self.text(*column)).map_err(refusal)?;
        }
        Ok(())
    }
}
