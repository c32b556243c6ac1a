//! Settles a cell that has two meanings by the rest of its column. That takes another pass over the
//! rows, so it is done on demand, once.

use super::{Body, Row, Table, Writer};
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::moment::{Moment, Orders, Written, Zone};
use folkmoot_scenario_file::table::{
    ColumnNumbers, DecimalMark, Figure, THOUSANDS_HINT, is_missing,
};
use std::cell::{Cell, OnceCell};

/// Rows after which a column's numbers are not examined further, if they agree.
const ENOUGH_ROWS: usize = 10_000;

/// The day numbers of spreadsheets that a column may have without a heading that says so: the years
/// 1954 to 2119.
const LIKELY_DAYS: std::ops::Range<f64> = 20_000.0..80_000.0;

/// Cached facts about a column's notation, each computed when an ambiguous cell first needs it.
#[derive(Default)]
pub(crate) struct Survey {
    numbers: OnceCell<ColumnNumbers>,
    orders: OnceCell<Orders>,
    has_day_numbers: OnceCell<bool>,
    has_fractions: OnceCell<bool>,
    has_one_zone: OnceCell<bool>,
    has_only_percentages: OnceCell<bool>,
    pub clock: OnceCell<Clock>,
    /// Whether a cell such as `1.125` has turned out to be a fraction, so that the next ones need
    /// no examination.
    pub has_decimal_point: Cell<bool>,
    /// Whether its note, and its warning, have been given.
    pub has_note: Cell<bool>,
    pub has_warning: Cell<bool>,
}

/// What a heading says of the bare numbers in a column of times.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Clock {
    Blocks,
    Dates,
    Unknown,
}

impl Table<'_> {
    /// Visits rows while `visit` returns true, and returns whether it always did.
    pub(crate) fn all(&self, mut visit: impl FnMut(&Row) -> bool) -> bool {
        let mut holds = true;
        // An error is reported when the rows are read in earnest.
        let _ = self.for_each(|row| {
            holds = visit(row);
            if holds { Ok(()) } else { Err(Problems(Vec::new())) }
        });
        holds
    }

    /// Checks that the first row, if there is one, fits the header.
    pub(crate) fn check_first_row(&self) -> Result<(), Problems> {
        match self.for_each(|_| Err(Problems(Vec::new()))) {
            Err(problems) if !problems.0.is_empty() => Err(problems),
            _ => Ok(()),
        }
    }

    /// Converts a cell such as `1,234` to plain digits; `None` if it stays ambiguous. The decimal
    /// mark comes from the mapping, or else from the column, the exporting program or the table's
    /// other numbers.
    pub(super) fn digits(&self, column: usize, figure: Figure, cell: &str) -> Option<String> {
        let Figure::Two(_, found, _) = figure else { return figure.under(None) };
        let (is_json, has_semicolons) = match &self.body {
            Body::Json(_) => (true, false),
            Body::Delimited(section) => (false, section.source.separator == b';'),
        };
        let is_certain = found == '.' && is_json;
        if let Some(mark) = self.notation.decimal_mark.or(is_certain.then_some('.')) {
            return figure.under(Some(mark));
        }

        let own = self.surveys[column].numbers.get_or_init(|| self.numbers_in(column));
        let is_by_program =
            is_json || found == '.' && self.writer.get() == Writer::Export && !has_semicolons;
        let mark = DecimalMark::of(&[*own]);
        let (digits, is_assumed) = match mark.digits(figure.clone(), cell, own) {
            Some(digits) => (digits, mark.assumed_from.is_some()),
            None if is_by_program => return figure.under(Some('.')),
            None => (
                self.shared_mark
                    .get_or_init(|| self.mark_of_all_numbers())
                    .digits(figure, cell, own)?,
                true,
            ),
        };

        if is_assumed && !self.surveys[column].has_note.replace(true) {
            self.note(format!("reading `{cell}` as {digits}"), THOUSANDS_HINT);
        }
        Some(digits)
    }

    fn numbers_in(&self, column: usize) -> ColumnNumbers {
        let mut numbers = ColumnNumbers::default();
        let mut n_rows = 0;
        self.all(|row| {
            numbers.add(n_rows, row.text(column));
            n_rows += 1;
            n_rows < ENOUGH_ROWS || !numbers.is_settled()
        });
        numbers
    }

    /// Returns the mark of the columns that hold only numbers. Ids such as `4.1` and times show
    /// nothing of the amounts.
    fn mark_of_all_numbers(&self) -> DecimalMark {
        let is_amounts = |at| (!self.label_columns.contains(&at)).then(ColumnNumbers::default);
        let mut columns: Vec<Option<ColumnNumbers>> =
            (0..self.columns.len()).map(is_amounts).collect();
        self.all(|row| {
            for (column, cell) in
                columns.iter_mut().zip(row.cells).filter(|(_, cell)| !is_missing(cell))
            {
                column.take_if(|numbers| !numbers.add(row.number, cell));
            }
            true
        });
        DecimalMark::of(&columns.into_iter().flatten().collect::<Vec<_>>())
    }

    /// Returns whether a column has numbers such as `4.1`, beside which `4.0` is no whole number.
    pub(super) fn has_fractions(&self, column: usize) -> bool {
        let is_fraction = |cell: &str| {
            cell.contains('.') && cell.parse::<f64>().is_ok() && super::row::whole(cell).is_none()
        };
        *self.surveys[column]
            .has_fractions
            .get_or_init(|| !self.all(|row| !is_fraction(row.text(column))))
    }

    pub(super) fn has_only_percentages(&self, column: usize) -> bool {
        let is_percentage = |cell: &str| cell.ends_with('%') || is_missing(cell);
        *self.surveys[column]
            .has_only_percentages
            .get_or_init(|| self.all(|row| is_percentage(row.text(column))))
    }

    /// Returns the orders of day, month and year that fit all dates of a column; if several do,
    /// those that fit the whole table.
    pub(super) fn orders(&self, column: usize) -> Orders {
        let fitting = |columns: std::ops::Range<usize>| {
            let mut orders = Orders::ALL;
            self.all(|row| {
                let dates =
                    row.cells[columns.clone()].iter().filter_map(|cell| Written::parse(cell));
                orders = dates.fold(orders, |orders, date| orders.and(date.orders()));
                true
            });
            orders
        };
        *self.surveys[column].orders.get_or_init(|| match fitting(column..column + 1) {
            own if own.are_several() => {
                own.and(*self.shared_orders.get_or_init(|| fitting(0..self.columns.len())))
            }
            own => own,
        })
    }

    /// Returns whether all bare numbers of a column can be dates, which blocks hardly ever are.
    pub(super) fn has_day_numbers(&self, column: usize) -> bool {
        let is_day = |number: f64| {
            number == 0.0
                || LIKELY_DAYS.contains(&number)
                || number > 1e7 && Moment::of_day_number(number).is_some()
        };
        let number = |cell: &str| Figure::read(cell)?.under(Some('.'))?.parse().ok();
        *self.surveys[column]
            .has_day_numbers
            .get_or_init(|| self.all(|row| number(row.text(column)).is_none_or(is_day)))
    }

    /// Returns whether all times of a column are in one zone, which is only known by this name.
    pub(super) fn has_one_zone(&self, column: usize, name: &str) -> bool {
        let is_same = |cell: &str| {
            self.written(cell)
                .is_none_or(|time| [Zone::Named(name), Zone::Unstated].contains(&time.zone))
        };
        *self.surveys[column].has_one_zone.get_or_init(|| self.all(|row| is_same(row.text(column))))
    }

    /// Splits a date by the user's format, or else as usual.
    pub(super) fn written<'c>(&self, cell: &'c str) -> Option<Written<'c>> {
        self.notation
            .time_format
            .and_then(|format| Written::parse_as(cell, format))
            .or_else(|| Written::parse(cell))
    }
}
