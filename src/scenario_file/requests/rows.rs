//! Places each row of a table of requests: it is a request, is left out for one reason, or has a
//! fault.

use super::columns::Columns;
use super::dates::DateReader;
use super::sheet::{CellFault, Sheet};
use super::sums::{Sum, SumReader};
use super::totals::Totals;
use super::{Refusal, Selection};
use crate::ambiguous_numbers::is_thousands;
use crate::file::Positive;
use crate::file::requests::{Day, RequestFile};
use crate::problem::Severity;
use crate::register::errors::{Fault, Faults, WIDTH};
use crate::table::outcomes::Outcome;
use crate::table::{
    ERROR_VALUE_HINT, LeftOut, RowCount, RowFate, RowSorter, RowsOf, folded, is_error_value,
    is_footnote, width_hint,
};
use folkmoot_base::units::Money;
use std::collections::{BTreeMap, BTreeSet};

/// A row that is a request, unless its sign or its year leaves it out.
pub(super) struct Entry {
    pub row: usize,
    /// The request, still without an asker.
    pub request: RequestFile,
    /// `None` in a table without sums.
    pub sum: Option<Sum>,
}

impl Entry {
    /// Returns the sum with its sign; 0 if there is none.
    pub(super) fn hundredths(&self) -> i64 {
        self.sum.map_or(0, |sum| sum.hundredths)
    }
}

/// The rows of a table, under one reading of its columns.
pub(super) struct Ledger<'s> {
    pub sums: SumReader<'s>,
    pub sorter: RowSorter,
    pub totals: Totals,
    pub entries: Vec<Entry>,
    pub left_out: BTreeMap<LeftOut, RowCount>,
    /// The first row that `only` cannot place, and the column in which it is empty.
    pub first_blank: Option<(usize, usize)>,
    /// The refused requests that are left out for want of a date.
    pub n_undated_refusals: usize,
    /// The faults of the rows that may be requests of the chosen years.
    pub faults: Faults,
    /// The dates of all rows but totals.
    pub recorded: BTreeSet<Day>,
}

/// What a row is.
enum Placed {
    Request(Entry),
    LeftOut(LeftOut),
    Undated { is_refused: bool },
    Faulty(Fault),
}

impl<'s> Ledger<'s> {
    /// Places all rows.
    ///
    /// # Errors
    /// If `only` names a column or a value that the table lacks.
    pub(super) fn of(
        sheet: &'s Sheet,
        columns: &'s Columns,
        selection: Selection<'s>,
    ) -> Result<Ledger<'s>, Refusal> {
        let dates = DateReader::new(sheet, columns);
        let sums = SumReader::new(sheet, columns, selection.currency);
        let sorter =
            RowSorter::new(sheet.name(), &sheet.headings(), selection.only, RowsOf::Requests)?;
        let mut ledger = Ledger {
            totals: Totals::find(sheet, &dates, &sums, &sorter),
            sums,
            sorter,
            entries: Vec::new(),
            left_out: BTreeMap::new(),
            first_blank: None,
            n_undated_refusals: 0,
            faults: Faults::default(),
            recorded: BTreeSet::new(),
        };

        let reader = RowReader { sheet, columns, dates, n_headings: sheet.headings().len() };
        for row in 0..sheet.n_rows() {
            ledger.add_row(&reader, row, selection);
        }
        ledger.sorter.check_wanted_values(sheet.name())?;
        Ok(ledger)
    }

    fn add_row(&mut self, reader: &RowReader, row: usize, selection: Selection) {
        let Selection { years, starts_on, .. } = selection;
        let is_total = self.totals.contains(row);
        let day = reader.recorded_day(row).filter(|_| !is_total);
        self.recorded.extend(day);

        let placed =
            if is_total { Placed::LeftOut(LeftOut::Total) } else { self.place(reader, row) };
        let is_in_years =
            years.is_empty() || day.is_none_or(|day| years.contains(&day.year(starts_on)));
        let reason = match placed {
            // The other years are described in questions and errors.
            Placed::Request(entry) => return self.entries.push(entry),
            Placed::Faulty(fault) if is_in_years => return self.faults.push(fault),
            Placed::Undated { is_refused } => {
                self.n_undated_refusals += usize::from(is_refused);
                LeftOut::NoDate
            }
            Placed::LeftOut(reason) if is_in_years => reason,
            Placed::Faulty(_) | Placed::LeftOut(_) => LeftOut::Years,
        };

        let sum = self.sums.of_row(row).ok().flatten();
        self.left_out.entry(reason).or_default().add(sum.map_or(0, |sum| sum.hundredths));
    }

    fn place(&mut self, reader: &RowReader, row: usize) -> Placed {
        let sheet = reader.sheet;
        let fate = self.sorter.sort(&|column| sheet.text(row, column));
        match fate {
            RowFate::NotChosen(column) if sheet.is_bare_formula(row, column) => {
                return Placed::Faulty(sheet.fault(row, error_value(column)));
            }
            RowFate::NotChosen(_) => return Placed::LeftOut(LeftOut::Only),
            RowFate::Void(_) | RowFate::Ended(_) => return Placed::LeftOut(LeftOut::NeverMade),
            RowFate::ErrorValue(column) => {
                return Placed::Faulty(sheet.fault(row, error_value(column)));
            }
            RowFate::Kept | RowFate::Blank(_) => {}
        }

        let placed = match reader.width_fault(row, &self.sums) {
            Some(fault) => Placed::Faulty(fault),
            None => match reader.read(row, &self.sums) {
                Ok(placed) => placed,
                Err(fault) => Placed::Faulty(sheet.fault(row, fault)),
            },
        };
        match (fate, placed) {
            (RowFate::Blank(column), Placed::Request(_) | Placed::Faulty(_)) => {
                self.first_blank.get_or_insert((row, column));
                Placed::LeftOut(LeftOut::Blank)
            }
            (_, placed) => placed,
        }
    }

    /// Leaves out the entries that `is_left_out` holds for.
    pub(super) fn leave_out(&mut self, reason: LeftOut, is_left_out: &dyn Fn(&Entry) -> bool) {
        for entry in self.entries.extract_if(.., |entry| is_left_out(entry)) {
            self.left_out.entry(reason).or_default().add(entry.hundredths());
        }
    }
}

fn error_value(column: usize) -> CellFault {
    CellFault { column, expected: "a value", hint: ERROR_VALUE_HINT.to_owned() }
}

/// Reads the cells of single rows.
struct RowReader<'s> {
    sheet: &'s Sheet,
    columns: &'s Columns,
    dates: DateReader<'s>,
    n_headings: usize,
}

impl RowReader<'_> {
    /// Returns the day by which a row belongs to a year, if it can be read.
    fn recorded_day(&self, row: usize) -> Option<Day> {
        let date = self.dates.read(row, self.columns.date).ok()?;
        date.or_else(|| self.dates.read(row, self.columns.decided).ok()?)
    }

    /// Returns the fault of a row with more cells than headings, as after `1,500` without quotes.
    fn width_fault(&self, row: usize, sums: &SumReader) -> Option<Fault> {
        let RowReader { sheet, n_headings, .. } = *self;
        let layout = &sheet.layout;
        let cells = &layout.rows[row];
        let is_split = |column: &usize| {
            layout.separator == b','
                && !layout.is_workbook
                && cells.width() > layout.header.width().max(n_headings)
                && is_thousands(sheet.text(row, *column), sheet.text(row, column + 1))
        };
        let is_too_wide = layout.grid.filled(cells) > n_headings;
        if !is_too_wide && !self.columns.amounts.iter().any(is_split) || self.is_note(row, sums) {
            return None;
        }

        Some(Fault {
            kind: Some(WIDTH),
            place: sheet.place(row, n_headings),
            message: format!("expected {n_headings} cells in this row, found {}", cells.width()),
            hint: width_hint(true, layout.separator, layout.is_workbook).to_owned(),
            severity: Severity::Error,
        })
    }

    /// Returns whether a row is a footnote or the title of a section.
    fn is_note(&self, row: usize, sums: &SumReader) -> bool {
        let cells = self.sheet.texts(row).filter(|cell| !cell.is_empty());
        let is_lone_text = cells.clone().count() == 1 && !matches!(sums.of_row(row), Ok(Some(_)));
        (is_lone_text || is_footnote(cells)) && !self.dates.has_date(row)
    }

    fn read(&self, row: usize, sums: &SumReader) -> Result<Placed, CellFault> {
        let RowReader { sheet, columns, dates, .. } = self;
        if let Some(column) = columns.all().find(|it| is_error_value(sheet.text(row, *it))) {
            return Err(error_value(column));
        }

        let sum = match sums.of_row(row) {
            Ok(Some(sum)) => Some(sum),
            Ok(None) if columns.amounts.is_empty() && !self.is_note(row, sums) => None,
            Err(fault) if !self.is_note(row, sums) => return Err(fault),
            _ => return Ok(Placed::LeftOut(LeftOut::NoSum)),
        };
        let request = RequestFile {
            date: dates.read(row, columns.date)?,
            decided: dates.read(row, columns.decided)?,
            amount: sum.map(|sum| Positive(Money(sum.hundredths.unsigned_abs()).major())),
            asker: None,
            outcome: columns.outcome.and_then(|column| outcome_of(sheet.text(row, column))),
        };

        // A chequebook has `VOID` in the place of the payee.
        if columns.asker.is_some_and(|it| sheet.text(row, it).eq_ignore_ascii_case("void")) {
            return Ok(Placed::LeftOut(LeftOut::NeverMade));
        } else if request.recorded().is_none() {
            return Ok(Placed::Undated { is_refused: request.outcome == Some(Outcome::Failed) });
        }
        Ok(Placed::Request(Entry { row, request, sum }))
    }
}

/// Reads the outcome that a cell states, if any. A column such as `Approved` has yes and no.
fn outcome_of(cell: &str) -> Option<Outcome> {
    match folded(cell).as_str() {
        "yes" | "y" | "true" => Some(Outcome::Passed),
        "no" | "n" | "false" => Some(Outcome::Failed),
        other => Outcome::of_phrase(other),
    }
}
