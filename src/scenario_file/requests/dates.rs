//! Reads the dates of a table of requests. A date is taken as written, whatever its time or zone.

use super::columns::Columns;
use super::sheet::{CellFault, Sheet};
use crate::file::requests::Day;
use crate::table::moment::{Moment, Orders, Written};
use chrono::{Datelike, Month, NaiveDate};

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
            is_date(cell) || day_of_number(cell).is_some()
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
            None => end_of_month(cell).or_else(|| day_of_number(cell)),
        };
        match (day, written) {
            (Some(day), _) => Ok(Some(day)),
            (None, None) => Err(CellFault {
                column,
                expected: "a date",
                hint: "write it as 2026-03-04; remove a row that is no request, or leave it out \
                       with `only`"
                    .to_owned(),
            }),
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

/// Returns whether a cell is written as a date or a month, be it in doubt. A number is not.
pub(super) fn is_date(cell: &str) -> bool {
    Written::parse(cell).is_some() || end_of_month(cell).is_some()
}

/// Reads a month alone as its last day: `March 2025`, `03/2025` or `2025-03`.
fn end_of_month(cell: &str) -> Option<Day> {
    let (one, other) = cell.split_once([' ', '/', '-'])?;
    let is_year = |text: &str| text.len() == 4 && text.bytes().all(|byte| byte.is_ascii_digit());
    let (year, month) = if is_year(one) { (one, other) } else { (other, one) };
    let month = match month.parse::<Month>() {
        Ok(month) => month.number_from_month(),
        Err(_) => month.parse().ok().filter(|_| month.len() <= 2)?,
    };

    let first = NaiveDate::from_ymd_opt(year.parse().ok().filter(|_| is_year(year))?, month, 1)?;
    first.with_day(first.num_days_in_month().into()).map(Day)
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
