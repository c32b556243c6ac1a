//! Reads a table of requests into the list that a scenario keeps.

use super::columns::{self, Columns};
use super::dates::{self, DateReader};
use super::sheet::{CellFault, Sheet, folded, quoted_list};
use super::sums::{Sum, SumReader};
use super::years::{self, YearSummary};
use super::{MAX_REQUESTS, Question, Refusal, RequestTable, Selection, TOO_MANY_HINT, totals};
use crate::ambiguous_numbers::is_thousands;
use crate::file::Positive;
use crate::file::requests::{Day, RequestFile};
use crate::problem::{Problem, Severity};
use crate::register::errors::{Fault, Faults, WIDTH};
use crate::table::outcomes::Outcome;
use crate::table::{is_footnote, width_hint};
use folkmoot_base::format::{count, count_of};
use folkmoot_base::units::Money;
use std::collections::{BTreeMap, BTreeSet};

/// Reads the requests of a CSV file or a workbook, which messages call `shown`.
///
/// # Errors
/// If the columns or the years are in doubt, a chosen row cannot be read, the sums have both signs
/// or several currencies, or there are no requests or too many.
pub fn read_table(
    bytes: Vec<u8>,
    shown: &str,
    selection: Selection,
) -> Result<RequestTable, Refusal> {
    let score = |cell: &str| columns::score(cell, selection);
    let sheet = Sheet::decode(bytes, shown, &score).map_err(|problems| problems.0)?;
    if sheet.n_rows() == 0 {
        return Err(no_requests(&sheet).into());
    }

    let columns = Columns::of(&sheet, selection.columns)?;
    let hint = "`columns` chooses others, and the rest of the table is not kept";
    let mut notes = sheet.layout.notes.clone();
    notes.push(sheet.problem(columns.describe(&sheet)).hint(hint).note());

    let reader = Reader {
        sheet: &sheet,
        columns: &columns,
        dates: DateReader::new(&sheet, &columns),
        sums: SumReader::new(&sheet, &columns, selection.currency),
        selection,
        notes,
    };
    reader.read()
}

fn no_requests(sheet: &Sheet) -> Problem {
    sheet
        .problem("expected one row for each request, found none with a sum")
        .hint("the first row names the columns, such as `Date` and `Amount`")
}

/// A row that is a request.
struct Entry {
    /// The request, still without an asker.
    request: RequestFile,
    sum: Sum,
}

struct Reader<'s> {
    sheet: &'s Sheet,
    columns: &'s Columns,
    dates: DateReader<'s>,
    sums: SumReader<'s>,
    selection: Selection<'s>,
    notes: Vec<Problem>,
}

impl Reader<'_> {
    fn read(mut self) -> Result<RequestTable, Refusal> {
        let rows = self.rows_without_totals();
        let rows = self.chosen_rows(rows)?;
        let mut entries = self.read_rows(&rows)?;

        let years = self.choose_years(&entries)?;
        entries.retain(|entry| self.is_in_years(entry.request.recorded()));
        if entries.len() > MAX_REQUESTS {
            let [most, found] = [MAX_REQUESTS, entries.len()].map(count);
            let message = format!("expected at most {most} requests, found {found}");
            return Err(self.sheet.problem(message).hint(TOO_MANY_HINT).into());
        }

        let sums: Vec<Sum> = entries.iter().map(|entry| entry.sum).collect();
        self.check_signs(&sums)?;
        self.notes.extend(self.sums.check_currency(&sums).map_err(|problem| *problem)?);
        self.notes.extend(self.sums.note_on_thousands());
        self.note_unknown_outcomes(&entries);
        self.drop_early_decisions(&mut entries);

        let requests = self.with_numbered_askers(entries);
        Ok(RequestTable { requests, years, notes: self.notes })
    }

    /// Notes that some rows are left out, if there are any. `what` follows their number.
    fn note_left_out(&mut self, rows: &[usize], what: &str, hint: &str) {
        let Some(first) = rows.first() else { return };
        let from = if rows.len() == 1 { "in" } else { "the first in" };
        let n_rows = count_of(rows.len(), "row");
        let message = format!("skipping {n_rows} {what}, {from} line {}", self.sheet.line(*first));
        self.notes.push(self.sheet.problem(message).hint(hint).note());
    }

    fn rows_without_totals(&mut self) -> Vec<usize> {
        let totals = totals::find(self.sheet, &self.dates, &self.sums);
        let (totals, others): (Vec<usize>, Vec<usize>) =
            (0..self.sheet.n_rows()).partition(|row| totals.contains(row));
        self.note_left_out(
            &totals,
            "of totals",
            "a request has a date, and no label such as `Total`",
        );
        others
    }

    /// Keeps the rows that `only` chooses. Each of its values must occur, so that a slip in one of
    /// several does not lose rows in silence.
    fn chosen_rows(&self, all: Vec<usize>) -> Result<Vec<usize>, Refusal> {
        let sheet = self.sheet;
        let mut rows = all.clone();
        for (heading, wanted) in self.selection.only {
            let column = columns::named(sheet, "only", heading)?;
            let refusal = |rows: &[usize], value: &str| {
                let values: BTreeSet<&str> =
                    rows.iter().map(|it| sheet.text(*it, column)).collect();
                let message = format!("expected rows with `{value}` under `{heading}`, found none");
                sheet.problem(message).hint(format!("the values are {}", quoted_list(values)))
            };

            let cells: Vec<String> =
                (0..sheet.n_rows()).map(|row| folded(sheet.text(row, column))).collect();
            let values: Vec<String> = wanted.0.iter().map(|value| folded(value)).collect();
            if let Some(at) = values.iter().position(|value| !cells.contains(value)) {
                return Err(refusal(&all, &wanted.0[at]).into());
            }
            if !rows.iter().any(|row| values.contains(&cells[*row])) {
                return Err(refusal(&rows, &wanted.0[0]).into());
            }
            rows.retain(|row| values.contains(&cells[*row]));
        }
        Ok(rows)
    }

    /// Returns whether a day lies in the chosen years. It does if none are chosen, or it is
    /// unknown.
    fn is_in_years(&self, day: Option<Day>) -> bool {
        let Selection { years, starts_on, .. } = self.selection;
        years.is_empty() || day.is_none_or(|day| years.contains(&day.year(starts_on)))
    }

    /// Reads the requests of all years. Only the chosen years must be free of faults.
    fn read_rows(&mut self, rows: &[usize]) -> Result<Vec<Entry>, Refusal> {
        let mut entries = Vec::new();
        let mut without_sum = Vec::new();
        let mut faults = Faults::default();
        let n_headings = self.sheet.headings().len();

        for &row in rows {
            let read = match self.width_fault(row, n_headings) {
                Some(fault) => Err(fault),
                None => self.read_row(row).map_err(|fault| self.sheet.fault(row, fault)),
            };
            match read {
                Ok(Some(entry)) => entries.push(entry),
                _ if !self.is_in_years(self.recorded_day(row)) => {}
                Ok(None) => without_sum.push(row),
                Err(fault) => faults.push(fault),
            }
        }

        let problems = faults.problems(rows.len());
        if !problems.is_empty() {
            return Err(problems.into());
        } else if entries.is_empty() && without_sum.len() == rows.len() {
            return Err(no_requests(self.sheet).into());
        }
        self.note_left_out(&without_sum, "without a sum", "a request asks for more than 0");
        Ok(entries)
    }

    /// Returns the day by which a row belongs to a year, if it can be read.
    fn recorded_day(&self, row: usize) -> Option<Day> {
        let date = self.dates.read(row, self.columns.date).ok()?;
        date.or_else(|| self.dates.read(row, self.columns.decided).ok()?)
    }

    /// Returns the fault of a row with more cells than headings, as after `1,500` without quotes.
    fn width_fault(&self, row: usize, n_headings: usize) -> Option<Fault> {
        let sheet = self.sheet;
        let layout = &sheet.layout;
        let cells = &layout.rows[row];
        let is_split = |column: &usize| {
            layout.separator == b','
                && !layout.is_workbook
                && cells.width() > layout.header.width()
                && is_thousands(sheet.text(row, *column), sheet.text(row, column + 1))
        };
        let is_too_wide = layout.grid.filled(cells) > n_headings;
        if !is_too_wide && !self.columns.amounts.iter().any(is_split) || self.is_note(row) {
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
    fn is_note(&self, row: usize) -> bool {
        let cells = self.sheet.texts(row).filter(|cell| !cell.is_empty());
        let is_lone_text =
            cells.clone().count() == 1 && !matches!(self.sums.of_row(row), Ok(Some(_)));
        (is_lone_text || is_footnote(cells)) && !self.dates.has_date(row)
    }

    /// Reads a row; `None` if it has no sum.
    fn read_row(&self, row: usize) -> Result<Option<Entry>, CellFault> {
        let sum = match self.sums.of_row(row) {
            Ok(Some(sum)) => sum,
            Err(fault) if !self.is_note(row) => return Err(fault),
            _ => return Ok(None),
        };
        if totals::has_total_label(self.sheet, row) && !self.dates.has_date(row) {
            let hint = "check that no row is missing, then remove this one".to_owned();
            let expected = "the total of other rows";
            return Err(CellFault { column: sum.column, expected, hint });
        }

        let cost = Money(sum.hundredths.unsigned_abs());
        let request = RequestFile {
            date: self.dates.read(row, self.columns.date)?,
            decided: self.dates.read(row, self.columns.decided)?,
            amount: Positive(cost.major()),
            asker: None,
            outcome: self.columns.outcome.and_then(|it| outcome_of(self.sheet.text(row, it))),
        };
        if request.recorded().is_none() {
            return Err(dates::unreadable(self.columns.dates().next().unwrap_or(sum.column)));
        }
        Ok(Some(Entry { request, sum }))
    }

    fn choose_years(&self, entries: &[Entry]) -> Result<Vec<i32>, Refusal> {
        let Selection { years: wanted, starts_on, currency, .. } = self.selection;
        let present = YearSummary::all_of(entries.iter().map(|entry| &entry.request), starts_on);

        // A year in which `only` finds no row is a quiet one, if the table has other rows of it.
        let is_covered = |year| {
            let mut days = (0..self.sheet.n_rows()).filter_map(|row| self.recorded_day(row));
            days.any(|day| day.year(starts_on) == year)
        };
        let problem = |message| self.sheet.problem(message);
        let chosen = years::choose(&present, wanted, &is_covered, currency, &problem);
        chosen.map_err(|problem| Refusal {
            problems: vec![*problem],
            question: Some(Question::Years(present)),
        })
    }

    /// Refuses sums of both signs: a ledger then also lists income, or corrections.
    fn check_signs(&self, sums: &[Sum]) -> Result<(), Refusal> {
        let (positive, negative): (Vec<Sum>, Vec<Sum>) =
            sums.iter().partition(|sum| sum.hundredths > 0);
        if positive.is_empty() || negative.is_empty() {
            return Ok(());
        }

        let describe = |sums: &[Sum], sign: &str| {
            format!("{} {sign} from line {}", count(sums.len()), self.sheet.line(sums[0].row))
        };
        let message = format!(
            "expected sums of one sign, found {} and {}",
            describe(&positive, "positive"),
            describe(&negative, "negative")
        );
        let odd = if negative.len() <= positive.len() { negative[0] } else { positive[0] };
        let problem = self.sheet.place(odd.row, odd.column).problem(message);
        Err(problem.hint("choose rows with `only`, or remove the others").into())
    }

    /// Notes the requests whose outcome is written in unknown words. The words are not quoted,
    /// because free text may hold a name.
    fn note_unknown_outcomes(&mut self, entries: &[Entry]) {
        let Some(column) = self.columns.outcome else { return };
        let unstated = entries.iter().filter(|entry| entry.request.outcome.is_none());
        let mut rows: Vec<usize> = unstated.map(|entry| entry.sum.row).collect();
        rows.retain(|row| self.sheet.value(*row, column).is_some());

        let Some(first) = rows.first() else { return };
        let message = format!(
            "`{}` states no outcome in {}, from line {}",
            self.sheet.heading(column),
            count_of(rows.len(), "row"),
            self.sheet.line(*first)
        );
        let hint = "these requests are simulated, but only words such as `approved` and `declined` \
                    count towards `[facts]`";
        self.notes.push(self.sheet.problem(message).hint(hint).note());
    }

    /// Forgets the day of a decision that comes before its request, with a warning.
    fn drop_early_decisions(&mut self, entries: &mut [Entry]) {
        let mut rows = Vec::new();
        for Entry { request, sum } in entries {
            if request.decided.is_some() && request.decided < request.date {
                request.decided = None;
                rows.push(sum.row);
            }
        }

        let Some(first) = rows.first() else { return };
        let message = format!(
            "the decision comes before the request in {}, from line {}, and gives no wait there",
            count_of(rows.len(), "row"),
            self.sheet.line(*first)
        );
        let hint = "correct the dates, or write `columns = { date = \"none\" }` if that column does \
                    not say when requests were made";
        self.notes.push(self.sheet.problem(message).hint(hint).warning());
    }

    /// Sorts the requests by date, sum and asker, and numbers the askers by their first request.
    fn with_numbered_askers(&self, entries: Vec<Entry>) -> Vec<RequestFile> {
        let name = |row| self.sheet.value(row, self.columns.asker?).map(folded);
        let mut named: Vec<(RequestFile, Option<String>)> =
            entries.into_iter().map(|entry| (entry.request, name(entry.sum.row))).collect();
        named.sort_by_cached_key(|(it, name)| {
            (it.recorded(), it.cost(), name.clone(), it.date, it.decided, it.outcome)
        });

        let mut numbers = BTreeMap::new();
        let mut requests = Vec::new();
        for (request, name) in named {
            let next = numbers.len() as u32 + 1;
            let asker = name.map(|name| *numbers.entry(name).or_insert(next));
            requests.push(RequestFile { asker, ..request });
        }
        requests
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
