//! Tables that are read whole, through [`crate::table`]: members of a scenario, seats of
//! `power --table`, and the points of a sweep.
//!
//! ```text
//! rows -> cells with their places (layout, grid) -> columns (headers)
//!      -> members (total_rows, names) or points (design_points) -> numbers
//! ```
//!
//! A cell with one possible meaning is accepted, however a spreadsheet has formatted it. Every
//! assumption and every omitted row is reported. A cell with two meanings, or none, is an error,
//! which is listed only once if the whole file has the same fault.
//!
//! Start with `Register` in this file: a table in memory, with the problems found so far. Most
//! other files add methods to it, which record a problem and carry on, so callers must look at
//! `Register::problems` at the end.
//!
//! - `layout` finds the header, and `grid` stores the cells.
//! - `headers`, `name_columns` and `money` decide what each column is read as. `usage` says how the
//!   caller will use the table, which affects those decisions and the hints.
//! - `total_rows` finds rows that are sums, not members, and `hxl` finds a row of tags.
//! - `non_members` leaves out refunded payments, former members and burn addresses, and applies
//!   `only`.
//! - `names`, `namesakes` and `repeats` handle rows that share a name, and `placeholders` those
//!   that have a word such as `Anonymous` instead.
//! - `qualifiers` checks unread columns that change what a row means.
//! - `numbers` reads amounts, and `errors` groups recurring faults.
//! - `members` and `design_points` produce the results for scenarios and sweeps.

#[cfg(feature = "files")]
mod design_points;
pub(crate) mod errors;
pub(crate) mod grid;
mod headers;
mod hxl;
pub(crate) mod layout;
pub(crate) mod members;
pub(crate) mod money;
mod name_columns;
mod names;
mod namesakes;
mod non_members;
mod numbers;
mod placeholders;
mod qualifiers;
mod repeats;
mod total_rows;
pub(crate) mod usage;

use crate::table::TableText;
#[cfg(feature = "files")]
pub use design_points::PointTable;
pub use errors::and_alike;
pub use headers::ColumnChoice;
pub(crate) use names::normalised_name;
pub use names::repeated;

use crate::diagnostics::error_messages;
#[cfg(feature = "files")]
use crate::file::people::Repeats;
use crate::file::requests::RowFilter;
use crate::input::MAX_ROWS;
use crate::problem::{Problem, Problems, Severity};
use crate::table::currency::is_currency_heading;
use crate::table::{
    ColumnNumbers, DecimalMark, Figure, MAX_COLUMNS, Place, Source, is_footnote, width_hint,
    with_notes,
};
use errors::{Fault, Faults, WIDTH};
use grid::{Grid, Row};
use layout::{Layout, Size};
use std::collections::BTreeMap;
#[cfg(feature = "files")]
use std::path::Path;
use std::sync::Arc;
use usage::Usage;

/// The largest table of members.
const MAX_MEMBER_TABLE_SIZE: Size = Size { rows: MAX_ROWS, columns: MAX_COLUMNS };

/// The hint for two members with the same name.
pub const NAMED_TWICE: &str =
    "give each member a unique name; if they act as one, merge the rows and add up their values";

/// A table that has been read.
pub struct Register {
    source: Arc<Source>,
    grid: Grid,
    header: Row,
    rows: Vec<Row>,
    separator: u8,
    /// Whether rows may lack their last blank cells.
    is_workbook: bool,
    /// What each column is read as: its heading in lower case, or the known name that it was
    /// recognised as.
    names: Vec<String>,
    /// Columns that are skipped in silence: an index, or one in whose place the user chose another.
    ignored_columns: Vec<usize>,
    /// Columns that have a known name or were recognised.
    read_columns: Vec<usize>,
    /// Keys for which the user has chosen `none`.
    declined_keys: Vec<String>,
    /// The columns that are read as values rather than as names.
    number_cols: Vec<usize>,
    /// Columns that may hold a member's name, the best first.
    name_columns: Vec<usize>,
    /// Columns that continue the one read as `name`, such as that of last names.
    name_parts: Vec<usize>,
    /// Whether the names have no usual heading.
    has_guessed_names: bool,
    /// Whether the names are only labels, for which the table is never refused.
    has_optional_names: bool,
    /// By row, the names that got a number because an earlier row has the same.
    numbered_names: BTreeMap<usize, String>,
    /// The rows to merge: pairs of a member's first row and a later one, ordered by the later.
    repeated_rows: Vec<(usize, usize)>,
    usage: Usage,
    /// The column of Open Collective's profiles, and the rows that share a name but not a profile.
    profile_column: Option<usize>,
    same_name_rows: Vec<usize>,
    /// Whether the headings are those of another program's export.
    has_export_headings: bool,
    decimal_mark: DecimalMark,
    /// How each column writes its numbers, by column index.
    column_numbers: Vec<ColumnNumbers>,
    /// The rows that the user has chosen.
    only: RowFilter,
    /// What was assumed in order to read the file.
    notes: Vec<Problem>,
    /// Errors, warnings and notes on which rows are members.
    row_problems: Vec<Problem>,
    faults: Faults,
}

/// Returns a heading in lower case, and `currency` for the usual abbreviations of that word.
fn column_name(heading: &str) -> String {
    if is_currency_heading(heading) { "currency".to_owned() } else { heading.to_lowercase() }
}

impl Register {
    /// Reads a CSV file or a workbook, with the choices and hints of the command line. `known`
    /// lists the columns that a table may have; one of them must be there.
    #[cfg(feature = "files")]
    pub fn read_for_command(
        path: &Path,
        known: &[&str],
        columns: &[(&str, &str)],
        repeats: Option<Repeats>,
        only: RowFilter,
    ) -> Result<Register, Problems> {
        let shown = path.display().to_string();
        let chosen = ColumnChoice { columns, example: "--columns tokens=Balance" };
        let usage = Usage { syntax: usage::Syntax::CommandLine, group: None, repeats };
        let bytes = crate::input::read_table(path, &shown)?;
        Ok(Register { only, ..Register::decode(bytes, &shown, known, chosen, usage)? })
    }

    fn decode(
        bytes: Vec<u8>,
        shown: &str,
        known: &[&str],
        chosen: ColumnChoice,
        usage: Usage,
    ) -> Result<Register, Problems> {
        let layout = Layout::decode(
            bytes,
            shown,
            &|cell| headers::match_score(cell, known, chosen),
            MAX_MEMBER_TABLE_SIZE,
        )?;
        Register::from_member_layout(layout, known, chosen, usage)
    }

    /// Reads a text with plain line feeds.
    #[cfg(test)]
    fn parse(text: String, shown: &str, known: &[&str]) -> Result<Register, Problems> {
        let score = |cell: &str| headers::match_score(cell, known, ColumnChoice::NONE);
        let layout =
            Layout::of(TableText::of_text(text, &score), shown, &score, MAX_MEMBER_TABLE_SIZE)?;
        Register::from_member_layout(layout, known, ColumnChoice::NONE, Usage::default())
    }

    fn new(layout: Layout) -> Register {
        let Layout { source, grid, header, rows, separator, is_workbook, notes, .. } = layout;
        let names = grid.texts(&header).take(grid.filled(&header)).map(column_name).collect();

        Register {
            source,
            grid,
            header,
            rows,
            separator,
            is_workbook,
            notes,
            names,
            ignored_columns: Vec::new(),
            read_columns: Vec::new(),
            declined_keys: Vec::new(),
            name_parts: Vec::new(),
            has_guessed_names: false,
            has_optional_names: false,
            numbered_names: BTreeMap::new(),
            repeated_rows: Vec::new(),
            usage: Usage::default(),
            number_cols: Vec::new(),
            name_columns: Vec::new(),
            same_name_rows: Vec::new(),
            column_numbers: Vec::new(),
            profile_column: None,
            has_export_headings: false,
            decimal_mark: DecimalMark::default(),
            only: RowFilter::new(),
            row_problems: Vec::new(),
            faults: Faults::default(),
        }
    }

    fn from_member_layout(
        layout: Layout,
        known: &[&str],
        chosen: ColumnChoice,
        usage: Usage,
    ) -> Result<Register, Problems> {
        let layout = if layout.is_recognised { layout } else { with_loose_header(layout) };
        let is_recognised = layout.is_recognised;
        let mut register = Register { usage, ..Register::new(layout) };
        register.skip_tag_row();

        if !is_recognised && !register.names.is_empty() && chosen.columns.is_empty() {
            let message = format!(
                "expected columns such as `name` and `tokens`, found `{}`",
                register.heading(0)
            );
            let amounts: Vec<usize> =
                register.unread_columns().filter(|at| register.has_numbers(*at)).collect();
            let example = match (register.likely_amount_key(), &amounts[..]) {
                _ if register.names.len() == 1 && amounts.is_empty() => register.choice("name", 0),
                ("pledge", [only]) => register.choice("pledge", *only),
                ("pledge", _) => register.usage.syntax.choice("pledge", &["COLUMN"]),
                _ => chosen.example.to_owned(),
            };
            let hint = format!(
                "the first line names the columns: {}; `{example}` chooses others",
                error_messages::list(known)
            );
            let problem = register.row_location(&register.header).problem(message).hint(hint);
            return Err(Problems(with_notes(vec![problem], &register.notes)));
        }

        register.recognise_columns(known, chosen);
        let read: Vec<usize> = (0..register.names.len())
            .filter(|at| known.contains(&register.names[*at].as_str()))
            .collect();
        register.number_cols =
            read.iter().copied().filter(|at| register.names[*at] != "name").collect();
        register.name_columns =
            register.column("name").into_iter().chain(register.address_column()).collect();

        for name in known {
            if let Some(second) =
                (0..register.names.len()).filter(|at| register.names[*at] == *name).nth(1)
            {
                let message = format!("expected every column once, found `{name}` twice");
                register.report_error(
                    register.heading_location(second),
                    message,
                    "remove the column that should not be used",
                );
            }
        }

        let required =
            if register.has_optional_names { register.number_cols.clone() } else { read };
        register.check_rows(&required);
        Ok(register)
    }

    /// Runs every check of a table of members: sums, names and currencies. `amounts` are the
    /// columns that a sum would add up.
    pub fn check_holders(&mut self, amounts: &[usize]) {
        let name = self.column("name");
        amounts.iter().for_each(|column| self.check_split_amounts(*column));
        self.check_members(name, amounts);
        self.check_detached_last_row(name);
        match self.row_sorter() {
            Ok(sorter) => self.drop_non_members(sorter),
            Err(problem) => self.row_problems.push(*problem),
        }

        let total = (0..self.names.len())
            .find(|at| headers::normalise_heading(self.heading(*at)) == "totalamountdonated");
        match (name, self.column("profile").zip(total)) {
            (Some(name), Some((profile, total))) => self.merge_profiles(name, profile, total),
            (Some(name), None) if self.usage.repeats.is_none() => {
                if self.has_optional_names {
                    self.keep_namesakes(name);
                    self.check_addresses(name);
                } else {
                    self.check_names(name);
                }
            }
            (None, _) if self.usage.repeats.is_none() => self.check_unread_names(),
            _ => {
                self.find_repeats(amounts);
                name.into_iter().for_each(|name| self.check_addresses(name));
            }
        }

        if let Some(name) = name {
            self.note_placeholders(name);
        }
        self.check_currencies(amounts);
        self.check_qualifiers();
    }

    /// Returns the name that each column is read as, with the place of its heading.
    pub fn columns(&self) -> Vec<(String, Place)> {
        self.names
            .iter()
            .enumerate()
            .map(|(at, name)| (name.clone(), self.heading_location(at)))
            .collect()
    }

    /// Returns the first column that is read as `name`.
    pub fn column(&self, name: &str) -> Option<usize> {
        self.names.iter().position(|column| column == name)
    }

    /// Returns the number of data rows, without blank rows and rows that were removed.
    pub fn n_rows(&self) -> usize {
        self.rows.len()
    }

    /// Returns the text of a cell.
    pub fn text(&self, row: usize, column: usize) -> &str {
        self.grid.text(&self.rows[row], column)
    }

    /// Returns the text of a cell as a name, with each run of whitespace reduced to one space.
    pub fn name(&self, row: usize, column: usize) -> String {
        let cell = self.text(row, column);
        let name = if self.is_workbook { crate::table::as_name(cell) } else { cell };
        name.split_whitespace().collect::<Vec<_>>().join(" ")
    }

    /// Returns the place of a cell in the file.
    pub fn place(&self, row: usize, column: usize) -> Place {
        Place { source: Arc::clone(&self.source), span: self.grid.span(&self.rows[row], column) }
    }

    /// Returns the place of a whole row in the file.
    pub fn place_of_row(&self, row: usize) -> Place {
        self.row_location(&self.rows[row])
    }

    fn row_location(&self, row: &Row) -> Place {
        let span = self.grid.span(row, 0).start..self.grid.span(row, self.grid.filled(row) - 1).end;
        Place { source: Arc::clone(&self.source), span }
    }

    /// Returns the name of a column as the table writes it.
    pub fn heading(&self, column: usize) -> &str {
        self.grid.text(&self.header, column)
    }

    fn heading_location(&self, column: usize) -> Place {
        let span =
            if self.header.width() == 0 { 0..0 } else { self.grid.span(&self.header, column) };
        Place { source: Arc::clone(&self.source), span }
    }

    /// Returns the line of a row in the file, from 1.
    fn line_number(&self, row: usize) -> usize {
        1 + self.source.text[..self.place(row, 0).span.start].matches('\n').count()
    }

    /// Records the error that a cell does not hold what was `expected`.
    pub fn fault(&mut self, (row, column): (usize, usize), expected: &'static str, hint: &str) {
        let message = format!("expected {expected}, found `{}`", self.text(row, column));
        self.add_problem(Some(expected), Severity::Error, self.place(row, column), message, hint);
    }

    /// Records a problem. Problems of the same `kind` in many rows are reported as one.
    fn add_problem(
        &mut self,
        kind: Option<&'static str>,
        severity: Severity,
        place: Place,
        message: String,
        hint: &str,
    ) {
        self.faults.push(Fault { kind, place, message, hint: hint.to_owned(), severity });
    }

    /// Returns all recorded problems. A fault that many rows share is listed once.
    pub fn problems(&self) -> Vec<Problem> {
        let found = [self.row_problems.clone(), self.faults.problems(self.rows.len())].concat();
        if found.iter().any(|problem| problem.severity == Severity::Error) {
            return with_notes(found, &self.notes);
        }
        [self.notes.clone(), found].concat()
    }

    /// Records an error that is never grouped with those of other rows.
    fn report_error(&mut self, place: Place, message: String, hint: &str) {
        self.add_problem(None, Severity::Error, place, message, hint);
    }

    /// Removes rows, given in ascending order, with a warning that says `why` of each.
    fn drop_rows_and_warn(&mut self, rows: &[usize], why: &'static str, hint: &str) {
        self.warn_dropped_rows(rows, why, hint);
        self.remove_rows(rows);
    }

    fn warn_dropped_rows(&mut self, rows: &[usize], why: &'static str, hint: &str) {
        for &row in rows {
            let column = self.label_column(row, self.column("name"));
            let message = format!("`{}` is ignored: it {why}", self.text(row, column));
            self.add_problem(Some(why), Severity::Warning, self.place(row, column), message, hint);
        }
    }

    fn remove_rows(&mut self, rows: &[usize]) {
        let mut numbers = 0..;
        self.rows.retain(|_| numbers.next().is_some_and(|row| rows.binary_search(&row).is_err()));
    }

    /// Removes footnotes, checks that the other rows fit the header, and finds the decimal mark.
    /// `required`: the columns that every row must reach.
    fn check_rows(&mut self, required: &[usize]) {
        let is_footnote = |row: &usize| is_footnote(self.grid.texts(&self.rows[*row]));
        let n_footnotes = (0..self.n_rows()).rev().take_while(is_footnote).count();
        let footnotes: Vec<_> = (self.n_rows() - n_footnotes..self.n_rows()).collect();
        self.drop_rows_and_warn(
            &footnotes,
            "is a footnote",
            "if it belongs to the table, move it up",
        );

        let width = self.names.len();
        let needed = required.last().filter(|_| !self.is_workbook).map_or(0, |last| last + 1);
        for row in 0..self.n_rows() {
            let cells = self.rows[row].width();
            let filled = self.grid.filled(&self.rows[row]);
            if cells < needed || filled > width {
                let message = format!(
                    "expected {width} cells in this row, found {}",
                    if filled > width { filled } else { cells }
                );
                let hint = width_hint(filled > width, self.separator, self.is_workbook);
                self.add_problem(
                    Some(WIDTH),
                    Severity::Error,
                    self.place_of_row(row),
                    message,
                    hint,
                );
            }
        }

        let unnamed =
            (0..width).filter(|at| self.names[*at].is_empty() && !self.is_column_ignored(*at));
        let mut cells = unnamed.flat_map(|column| (0..self.n_rows()).map(move |row| (row, column)));
        if let Some((row, column)) =
            cells.find(|(row, column)| !self.text(*row, *column).is_empty())
        {
            let message = format!(
                "expected a name above every column, found `{}` in an unnamed column",
                self.text(row, column)
            );
            self.report_error(self.place(row, column), message, "name the column, or remove it");
        }

        self.infer_decimal_mark();
    }
}

/// Looks for a header of less usual words, in a table without a known heading. Returns the layout
/// unchanged if there is none.
fn with_loose_header(layout: Layout) -> Layout {
    // Tags such as `#value+funding` often have more of these words than the headings above them.
    let has_tags = layout.rows.iter().any(|row| hxl::is_tag_row(layout.grid.texts(row)));
    let score = &|cell: &str| {
        if has_tags && cell.starts_with('#') { 0 } else { headers::loose_score(cell) }
    };

    let mut text = TableText::of_text(layout.source.text.clone(), score);
    if layout.is_workbook {
        text = TableText { separator: layout.separator, is_workbook: true, ..text };
    }
    let Ok(loose) = Layout::of(text, &layout.source.file, score, MAX_MEMBER_TABLE_SIZE) else {
        return layout;
    };

    // In a table without a header, a member may be called `Grant`.
    let has_number = loose.grid.texts(&loose.header).any(|cell| Figure::read(cell).is_some());
    let is_header = loose.is_recognised && loose.grid.filled(&loose.header) > 1 && !has_number;
    if is_header { Layout { notes: layout.notes, ..loose } } else { layout }
}
