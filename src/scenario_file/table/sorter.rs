//! Decides which rows of a table count: by `only`, and by the columns that sort the rows.
//!
//! A column *sorts* the rows if its heading says so, as `Status` does, or if it holds nothing but
//! debit and credit. No list of words can tell all that such a column may say. So if it has several
//! values, and one of them is unknown, the user is asked which to keep.
//!
//! The readers of requests, of members and of a register of voters all use a [`RowSorter`].

use super::outcomes::{Outcome, OutcomeWord};
use super::questions::{ALL_VALUES, Choice, Question};
use super::{folded, heading_words, is_error_value, is_missing, quoted_list};
use crate::problem::Problem;
use folkmoot_base::format::count_of;
use std::collections::{BTreeMap, BTreeSet};

/// Words of a heading over a column that sorts requests, besides `status`.
const SORTING_WORDS: &str = "type|kind|direction";

/// What ledgers and banks write for the two sides of an account.
const SIDES: &str = "debit|credit|dr|cr|db|d|c|out|in|af|bij|soll|haben|s|h|expense|expenses|\
    expenditure|income|payment|receipt";

/// What banks write for the state of a payment, under any heading.
const STATES: &str = "completed|pending|declined|failed|reverted|reversed|void|voided";

/// Values of a row that is a request, besides its outcome.
const OF_REQUESTS: &str = "debit|dr|out|af|expense|expenses|expenditure|cheque|check|purchase|\
    withdrawal|grant|complete|completed|cleared|reconciled|posted|settled|submitted|yes|no";

/// Words of the unknown values that an error never proposes to keep. The user still decides.
const UNLIKELY: &str = "credit|cr|in|income|deposit|receipt|refund|transfer|lapsed|expired|\
    inactive|terminated|left|removed|no|non";

/// Statuses of a payment that was never made. A declined or withdrawn request was made.
const NEVER_MADE: &str = "void|voided|reversed|reverted";

/// Statuses of a member, or of a member's payment that has arrived.
const OF_MEMBERS: &str = "active|current|member|good standing|in good standing|paid|paid up|\
    received|complete|completed|succeeded|confirmed|approved|ok|yes|true";

/// Statuses of a member's payment or application that has come to nothing.
const COME_TO_NOTHING: &str =
    "refunded|failed|cancelled|canceled|declined|rejected|reversed|void|withdrawn";

/// Statuses of a membership that has ended, whatever the member's earlier rows say.
const ENDED: &str = "resigned|expelled|deceased|former";

/// What the rows of a table are.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum RowsOf {
    /// Requests, or the payments for them.
    Requests,
    /// Members, or their payments.
    Members,
}

/// What becomes of a row. The number is the column that decides it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowFate {
    /// The row counts.
    Kept,
    /// Its status says that it has come to nothing.
    Void(usize),
    /// Its status says that a membership has ended.
    Ended(usize),
    /// `only` wants other values.
    NotChosen(usize),
    /// `only` cannot place it, since its cell is empty, or merged with the one above.
    Blank(usize),
    /// Its cell is the error value of a spreadsheet.
    ErrorValue(usize),
}

/// Returns the text of a row's cell in a column.
type RowCells<'r, 't> = &'r dyn Fn(usize) -> &'t str;

/// One entry of `only`.
struct Filter {
    column: usize,
    heading: String,
    /// The wanted values as the user wrote them, by their folded form.
    wanted: BTreeMap<String, String>,
    /// The values of the column as the table first writes them, by their folded form.
    found: BTreeMap<String, String>,
}

/// A column that sorts the rows, or still may.
struct SortingColumn {
    column: usize,
    heading: String,
    /// Whether its heading says that it sorts the rows.
    is_headed: bool,
    /// The counted values, by their folded form.
    values: BTreeMap<String, ValueCount>,
}

struct ValueCount {
    written: String,
    n_rows: usize,
}

/// Sorts the rows of one table, and collects what it has to ask about them.
pub struct RowSorter {
    rows_of: RowsOf,
    filters: Vec<Filter>,
    sorting: Vec<SortingColumn>,
}

fn is_among(words: &str, value: &str) -> bool {
    words.split('|').any(|word| word == value)
}

/// Returns a cell as it is compared. `N/A` and the like are empty.
fn value_of(cell: &str) -> String {
    if is_missing(cell) { String::new() } else { folded(cell) }
}

/// Returns a status without what may follow it, as in `Resigned 2023` and `Former member`.
fn bare_status(value: &str) -> &str {
    value.trim_end_matches(|letter: char| !letter.is_alphabetic()).trim_suffix(" member")
}

/// Returns the column with a heading that the user has written under `key`, in any letter case.
///
/// # Errors
/// If the table `file` has no such column, or several.
pub(crate) fn named_column(
    file: &str,
    headings: &[&str],
    key: &str,
    heading: &str,
) -> Result<usize, Box<Problem>> {
    let is_it = |column: &usize| folded(headings[*column]) == folded(heading);
    let (found, hint) = match (0..headings.len()).filter(is_it).collect::<Vec<_>>()[..] {
        [only] => return Ok(only),
        [] => ("none", format!("the headings are {}", quoted_list(headings.iter().copied()))),
        _ => ("several", "give each column a heading of its own".to_owned()),
    };
    let message = format!("expected one column `{heading}` for `{key}`, found {found}");
    Err(Box::new(Problem::of_file(file, message).hint(hint)))
}

impl RowsOf {
    fn sorts_by(self, heading: &str) -> bool {
        let words = heading_words(heading);
        let has = |list: &str| words.iter().any(|word| is_among(list, word));
        words.iter().any(|word| word.ends_with("status"))
            || match self {
                RowsOf::Requests => has(SORTING_WORDS),
                RowsOf::Members => words == ["active"] || has("state") && has("member|membership"),
            }
    }

    /// Returns what a value of a sorting column says of its row; `None` if it is unknown.
    fn fate(self, value: &str, column: usize) -> Option<RowFate> {
        let status = bare_status(value);
        let is_outcome =
            || Outcome::of_phrase(value).is_some() || OutcomeWord::usual(value).is_some();
        match self {
            _ if value.is_empty() => Some(RowFate::Kept),
            RowsOf::Requests if is_among(NEVER_MADE, status) => Some(RowFate::Void(column)),
            RowsOf::Requests if is_among(OF_REQUESTS, value) || is_outcome() => Some(RowFate::Kept),
            RowsOf::Members if is_among(ENDED, status) => Some(RowFate::Ended(column)),
            RowsOf::Members if is_among(COME_TO_NOTHING, status) => Some(RowFate::Void(column)),
            RowsOf::Members if is_among(OF_MEMBERS, status) => Some(RowFate::Kept),
            RowsOf::Requests | RowsOf::Members => None,
        }
    }
}

impl RowSorter {
    /// Prepares to sort the rows under some `headings`, in the table `file`.
    ///
    /// # Errors
    /// If `only` names a column that the table lacks.
    pub fn new(
        file: &str,
        headings: &[&str],
        only: &BTreeMap<String, impl AsRef<[String]>>,
        rows_of: RowsOf,
    ) -> Result<RowSorter, Box<Problem>> {
        let mut filters = Vec::new();
        for (heading, wanted) in only {
            filters.push(Filter {
                column: named_column(file, headings, "only", heading)?,
                heading: heading.clone(),
                wanted: wanted
                    .as_ref()
                    .iter()
                    .map(|value| (value_of(value), value.clone()))
                    .collect(),
                found: BTreeMap::new(),
            });
        }

        let mut sorting = Vec::new();
        for (column, heading) in headings.iter().enumerate() {
            let is_headed = rows_of.sorts_by(heading);
            if is_headed || rows_of == RowsOf::Requests && !heading.is_empty() {
                let heading = (*heading).to_owned();
                sorting.push(SortingColumn { column, heading, is_headed, values: BTreeMap::new() });
            }
        }
        Ok(RowSorter { rows_of, filters, sorting })
    }

    /// Returns whether a column is one of `only`, or has a heading such as `Status`.
    pub fn reads(&self, column: usize) -> bool {
        self.filters.iter().any(|filter| filter.column == column)
            || self.sorting.iter().any(|it| it.is_headed && it.column == column)
    }

    /// Decides what becomes of a row. A status that `only` lists keeps its row.
    pub fn sort(&mut self, cells: RowCells) -> RowFate {
        let mut fate = RowFate::Kept;
        for filter in &mut self.filters {
            let cell = cells(filter.column);
            let value = value_of(cell);
            let is_wanted =
                filter.wanted.contains_key(&value) || filter.wanted.contains_key(ALL_VALUES);

            fate = match fate {
                RowFate::NotChosen(_) => fate,
                _ if is_error_value(cell) => RowFate::ErrorValue(filter.column),
                _ if is_wanted => fate,
                _ if !value.is_empty() => RowFate::NotChosen(filter.column),
                RowFate::Kept => RowFate::Blank(filter.column),
                _ => fate,
            };
            filter.found.entry(value).or_insert_with(|| cell.to_owned());
        }

        for SortingColumn { column, .. } in self.sorting.iter().filter(|it| it.is_headed) {
            let value = value_of(cells(*column));
            let lists_it = |it: &Filter| it.column == *column && it.wanted.contains_key(&value);
            let own = match self.rows_of.fate(&value, *column) {
                _ if is_error_value(cells(*column)) => RowFate::ErrorValue(*column),
                Some(own) if !self.filters.iter().any(lists_it) => own,
                _ => RowFate::Kept,
            };

            // An ended membership says more than that its row is not chosen.
            let says_more = fate == RowFate::NotChosen(*column) && own != RowFate::Kept;
            if fate == RowFate::Kept || says_more {
                fate = own;
            }
        }
        fate
    }

    /// Counts the values of a row that is kept, for the questions.
    pub fn count(&mut self, cells: RowCells) {
        self.sorting.retain_mut(|SortingColumn { column, is_headed, values, .. }| {
            let written = cells(*column);
            let value = value_of(written);
            let may_sort = is_among(SIDES, &value) || is_among(STATES, &value);
            if !*is_headed && !may_sort && !value.is_empty() {
                return false;
            }

            let new = || ValueCount { written: written.to_owned(), n_rows: 0 };
            values.entry(value).or_insert_with(new).n_rows += 1;
            true
        });
    }

    /// Checks that each value of `only` has occurred in the sorted rows, so that a slip in one of
    /// several does not lose rows in silence.
    ///
    /// # Errors
    /// At the first value that the table `file` lacks.
    pub fn check_wanted_values(&self, file: &str) -> Result<(), Box<Problem>> {
        for Filter { heading, wanted, found, .. } in &self.filters {
            let is_lacking = |value: &String| {
                !["", ALL_VALUES].contains(&value.as_str()) && !found.contains_key(value)
            };
            if let Some((_, value)) = wanted.iter().find(|(value, _)| is_lacking(value)) {
                let values = found.values().map(String::as_str).filter(|it| !it.is_empty());
                let message = format!("expected rows with `{value}` under `{heading}`, found none");
                let hint = format!("the values are {}", quoted_list(values));
                return Err(Box::new(Problem::of_file(file, message).hint(hint)));
            }
        }
        Ok(())
    }

    /// Returns a question for each sorting column in which the counted rows have several values,
    /// one of them unknown, unless `only` chooses among them.
    pub fn questions(&self) -> Vec<Question> {
        let chosen: BTreeSet<usize> = self.filters.iter().map(|filter| filter.column).collect();
        let open = self.sorting.iter().filter(|it| !chosen.contains(&it.column));
        open.filter_map(|column| self.question_on(column)).collect()
    }

    fn question_on(&self, sorting: &SortingColumn) -> Option<Question> {
        let SortingColumn { column, heading, is_headed, values } = sorting;
        let is_known = |value: &String| self.rows_of.fate(value, *column) == Some(RowFate::Kept);

        // A lone `C` among empty cells is no side of an account.
        let n_values = values.keys().filter(|value| *is_headed || !value.is_empty()).count();
        if n_values < 2 || values.keys().all(is_known) {
            return None;
        }

        let has_known = values.keys().any(|value| is_known(value) && !value.is_empty());
        let is_of_outcomes = values.keys().any(|value| Outcome::of_phrase(value).is_some());
        let is_proposed = |value: &String| {
            let is_unlikely = value.split([' ', '-']).any(|word| is_among(UNLIKELY, word))
                || self.rows_of.fate(value, *column).is_some();
            let may_be = !has_known || self.rows_of == RowsOf::Requests && is_of_outcomes;
            is_known(value) || may_be && !is_unlikely
        };

        let mut choices = Vec::new();
        for (value, ValueCount { written, n_rows }) in values {
            let (written, name) = match value.as_str() {
                "" => ("", "an empty cell".to_owned()),
                _ => (written.as_str(), format!("`{written}`")),
            };
            let choice = Choice::new(written, format!("{name}: {}", count_of(n_rows, "row")));
            choices.push(Choice { is_proposed: is_proposed(value), ..choice });
        }

        let what = if self.rows_of == RowsOf::Requests { "a request" } else { "a member" };
        Some(Question {
            text: format!("Which values of `{heading}` mark {what}?"),
            key: vec!["only".to_owned(), heading.clone()],
            choices,
            takes_several: true,
        })
    }
}

/// Returns the warning on the rows that `only` cannot place, the first of which is in `line`.
pub fn warn_of_blank_rows(file: &str, heading: &str, n_rows: usize, line: usize) -> Problem {
    let rows = count_of(n_rows, "row");
    let message = format!("leaving out {rows} with nothing under `{heading}`, from line {line}");
    let hint = "fill in the cells, and undo any merging of them; `\"\"` among the values of `only` \
                keeps such rows";
    Problem::of_file(file, message).hint(hint).warning()
}
