//! Reads the dates of a table of requests. A date is taken as written, whatever its time or zone.

use super::columns::Columns;
use super::sheet::{CellFault, Sheet};
use crate::file::requests::Day;
use crate::table::moment::{Moment, Orders, Written};

/// Reads the cells of the columns of dates.
pub(super) struct DateReader<'s> {
    sheet: &'s Sheet,
    /// Each column of dates, with the orders of day, month and year that its cells allow.
    orders: Vec<(usize, Orders)>,
}

impl<'s> DateReader<'s> {
    pub(super) fn new(sheet: &'s Sheet, columns: &Columns) -> DateReader<'s> {
        let of_column = |column| {
            let cells = (0..sheet.n_rows()).map(|row| sheet.text(row, column));
            let dates: Vec<Written> = cells.filter_map(Written::parse).collect();
            (column, Orders::of_column(&dates))
        };
        let mut orders: Vec<(usize, Orders)> = columns.dates().map(of_column).collect();

        // One table writes its dates in one way, so a column can settle the other's doubt.
        let shared = orders.iter().fold(Orders::ALL, |shared, (_, own)| shared.and(*own));
        if !shared.is_empty() {
            orders.iter_mut().for_each(|(_, own)| *own = shared);
        }
        DateReader { sheet, orders }
    }

    /// Returns whether a row has a date in any column of dates, be it in doubt.
    pub(super) fn has_date(&self, row: usize) -> bool {
        self.orders.iter().any(|(column, _)| {
            let cell = self.sheet.text(row, *column);
            Written::parse(cell).is_some() || day_of_number(cell).is_some()
        })
    }

    /// Reads a row's cell in a column of dates; `None` without such a column, or if it is empty.
    pub(super) fn read(&self, row: usize, column: Option<usize>) -> Result<Option<Day>, CellFault> {
        let Some(&(column, orders)) = self.orders.iter().find(|(own, _)| Some(*own) == column)
        else {
            return Ok(None);
        };
        // Contracts write 0 for a time that has not come.
        let Some(cell) = self.sheet.value(row, column).filter(|cell| *cell != "0") else {
            return Ok(None);
        };

        let written = Written::parse(cell).filter(Written::is_date);
        let day = match written {
            Some(written) => written.date_under(orders).map(Day),
            None => day_of_number(cell),
        };
        match (day, written) {
            (Some(day), _) => Ok(Some(day)),
            (None, None) => Err(unreadable(column)),
            (None, Some(_)) => Err(CellFault {
                column,
                expected: "an unambiguous date",
                hint: "the table does not show one order of day, month and year: write the dates \
                       as 2026-03-04, or save it as `.xlsx`"
                    .to_owned(),
            }),
        }
    }
}

/// Returns the fault of a cell that should hold a date.
pub(super) fn unreadable(column: usize) -> CellFault {
    let hint =
        "write it as 2026-03-04; remove a row that is no request, or leave it out with `only`";
    CellFault { column, expected: "a date", hint: hint.to_owned() }
}

/// Reads a spreadsheet's day number, a Unix time, or a date without separators.
fn day_of_number(cell: &str) -> Option<Day> {
    let moment = match cell.replace(',', ".").parse::<f64>() {
        Ok(number) if number >= Moment::FIRST_UNIX_TIME => Moment::of_unix_time(number),
        Ok(number) => Moment::of_day_number(number),
        Err(_) => Moment::of_digits(cell),
    };
    moment?.date().map(Day)
}
