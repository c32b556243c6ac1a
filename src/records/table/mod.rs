//! Rows with named columns, from CSV, a workbook or JSON. Rows are parsed one at a time, so a file
//! takes little more memory than its size.
//!
//! Start with `Content::of_text` and `Content::tables`, which turn a file into `Table`s.
//! `Table::for_each` then visits each `Row`, parsing the text anew on every pass.
//!
//! - `sections` finds the tables in delimited text, and `json` the lists of objects in JSON.
//! - `skipped` recognises rows of totals and footnotes.
//! - `row` reads cells as names and amounts, and `times` as dates or blocks. `currencies` checks
//!   that all weights have one currency.
//! - `columns` settles ambiguous cells, such as `1,234` or `03/12/2024`, by a *survey* of their
//!   column, which is made on demand and cached.
//!
//! A cell that stays ambiguous is an error. Assumptions are kept as notes in the table until the
//! caller takes them with `move_notes`. The table's `Writer` limits the guessing: no row of a saved
//! record is skipped.

mod columns;
mod currencies;
mod json;
mod row;
mod sections;
mod skipped;
mod times;

pub(crate) use folkmoot_scenario_file::table::Score;
pub(crate) use json::{parse_list, parse_objects};
pub(crate) use row::Row;

use folkmoot_engine::scenario::{Problem, Problems};
use folkmoot_scenario_file::input::decode;
use folkmoot_scenario_file::table::moment::Orders;
use folkmoot_scenario_file::table::{Cells, DecimalMark, TableText, is_blank};
use std::cell::{Cell, OnceCell, RefCell};

/// The number of notes on a table after which further skipped rows get none.
const MAX_SKIPPED_NOTES: usize = 10;

/// Who wrote a table, as far as it is known.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Writer {
    /// Anybody, with any program.
    #[default]
    Unknown,
    /// A known platform, whose point comes before decimals unless a spreadsheet has visibly changed
    /// that.
    Export,
    /// Folkmoot: every row is data, and every cell is as it was written.
    Record,
}

/// How the user says that numbers and times are written.
#[derive(Clone, Copy, Default)]
pub(crate) struct Notation<'n> {
    pub decimal_mark: Option<char>,
    pub time_format: Option<&'n str>,
}

/// The decoded text of a file.
pub(crate) enum Content {
    Json(String),
    Delimited(TableText),
}

/// Decodes a file that is no workbook. Adds a note to `notes` if its encoding is a guess.
pub(crate) fn decode_export(
    bytes: Vec<u8>,
    file: &str,
    notes: &mut Vec<Problem>,
) -> Result<String, Problems> {
    if bytes.starts_with(b"%PDF") {
        let hint = "export CSV or JSON";
        return Err(crate::invalid(file, "a table or JSON", "a PDF document", hint));
    }

    let hint = "download it again, or save it from the spreadsheet as `.xlsx` or `CSV UTF-8`";
    let decoded = decode(bytes).map_err(|found| crate::invalid(file, "text", &found, hint))?;
    notes.extend(decoded.note(file));
    Ok(decoded.text)
}

impl Content {
    /// Tells JSON from a table, by the first characters of a file's text.
    pub(crate) fn of_text(text: String, file: &str, score: Score) -> Result<Content, Problems> {
        let mut visible = text.chars().filter(|letter| !is_blank(*letter));
        match (visible.next(), visible.next()) {
            (Some('{'), _) | (Some('['), None | Some('{' | '[' | ']' | '"' | '0'..='9')) => {
                return Ok(Content::Json(text));
            }
            (Some('<'), _) => {
                let hint = "the download may have returned an error page; export CSV or JSON";
                return Err(crate::invalid(file, "a table or JSON", "a web page or XML", hint));
            }
            _ => {}
        }

        let table = TableText::of_text(text, score);
        let mut lines = table.text.lines().map(str::trim).filter(|line| !line.is_empty());
        if let (Some(first), Some(second)) = (lines.next(), lines.next())
            && first.starts_with(['/', '#', '`'])
            && (second.starts_with('{') || second.starts_with("[{") || second == "[")
        {
            return Err(crate::invalid(
                file,
                "JSON",
                "a comment or a code fence before it",
                "remove all that is not JSON",
            ));
        }

        Ok(Content::Delimited(table))
    }

    /// Returns whether the text begins like JSON with a key, as no other kind of file does.
    pub(crate) fn starts_with_key(&self) -> bool {
        let Content::Json(text) = self else { return false };
        text.trim_start_matches(|c: char| c.is_whitespace() || "[{".contains(c)).starts_with('"')
    }

    /// Returns the file's tables: the lists of objects in JSON, the sections of a Loomio poll, or
    /// else a single table.
    pub(crate) fn tables<'t>(
        &'t self,
        file: &'t str,
        score: Score,
        notation: Notation<'t>,
    ) -> Result<Vec<Table<'t>>, Problems> {
        match self {
            Content::Json(text) => {
                let tables = json::find_tables(file, text)?.into_iter();
                Ok(tables
                    .map(|(columns, rows)| Table::new(file, columns, Body::Json(rows), notation))
                    .collect())
            }
            Content::Delimited(text) => {
                let table = |section: sections::Section<'t>| {
                    let columns = section
                        .rows
                        .header
                        .filled()
                        .iter()
                        .map(|cell| section.as_name(cell).to_owned())
                        .collect();
                    Table::new(file, columns, Body::Delimited(section), notation)
                };
                let mut tables: Vec<Table> =
                    sections::find(file, text, score)?.into_iter().map(table).collect();
                if let [table] = &mut tables[..] {
                    table.find_twins(score);
                }
                Ok(tables)
            }
        }
    }
}

enum Body<'t> {
    Delimited(sections::Section<'t>),
    Json(json::Rows<'t>),
}

pub(crate) struct Table<'t> {
    /// The file, as messages call it.
    pub file: &'t str,
    /// The column headings. Nested JSON keys are joined by dots.
    pub columns: Vec<String>,
    body: Body<'t>,
    notation: Notation<'t>,
    writer: Cell<Writer>,
    /// The columns in which a row may be called a total.
    label_columns: Vec<usize>,
    /// Pairs of columns with the same known heading.
    twins: Vec<(usize, usize)>,
    surveys: Vec<columns::Survey>,
    currencies: currencies::Currencies,
    shared_mark: OnceCell<DecimalMark>,
    shared_orders: OnceCell<Orders>,
    notes: RefCell<Vec<Problem>>,
}

impl<'t> Table<'t> {
    fn new(
        file: &'t str,
        columns: Vec<String>,
        body: Body<'t>,
        notation: Notation<'t>,
    ) -> Table<'t> {
        let is_label =
            |at: &usize| skipped::LABEL_COLUMNS.contains(&plain_name(&columns[*at]).as_str());

        Table {
            label_columns: (0..columns.len())
                .filter(is_label)
                .take(skipped::LABEL_COLUMNS.len())
                .collect(),
            surveys: columns.iter().map(|_| columns::Survey::default()).collect(),
            file,
            columns,
            body,
            notation,
            writer: Cell::default(),
            twins: Vec::new(),
            currencies: currencies::Currencies::default(),
            shared_mark: OnceCell::new(),
            shared_orders: OnceCell::new(),
            notes: RefCell::default(),
        }
    }

    /// Records in `twins` the known headings that appear twice. `id` is exempt, because joined
    /// tables each bring one.
    fn find_twins(&mut self, score: Score) {
        let mut firsts = std::collections::BTreeMap::new();
        for (at, heading) in self
            .columns
            .iter()
            .enumerate()
            .filter(|(_, heading)| score(heading) > 0 && *heading != "id")
        {
            let first = *firsts.entry(heading).or_insert(at);
            self.twins.extend((first != at).then_some((first, at)));
        }
    }

    /// Returns whether the table is as Folkmoot saved it in a record.
    pub(crate) fn is_as_saved(&self) -> bool {
        self.writer.get() == Writer::Record
    }

    /// Sets who wrote the table, unless it is already known to belong to a saved record.
    pub(crate) fn set_writer(&self, writer: Writer) {
        if !self.is_as_saved() {
            self.writer.set(writer);
        }
    }

    /// Moves the table's notes and warnings into `notes`. A note that many files share is kept for
    /// at most three of them.
    pub(crate) fn move_notes(&self, notes: &mut Vec<Problem>) {
        for note in self.notes.take() {
            let n_alike = notes
                .iter()
                .filter(|other| other.hint == note.hint && other.file != note.file)
                .count();
            if n_alike < 3 && !notes.iter().any(|other| other.message == note.message) {
                notes.push(note);
            }
        }
    }

    fn note(&self, message: String, hint: &str) {
        self.notes.borrow_mut().push(Problem::of_file(self.file, message).hint(hint).note());
    }

    fn warn(&self, message: String, hint: &str) {
        self.notes.borrow_mut().push(Problem::of_file(self.file, message).hint(hint).warning());
    }

    /// Returns the column that the user means by a name: as it is written if there is one, or else
    /// in any case and with any spaces.
    pub(crate) fn column(&self, name: &str) -> Option<usize> {
        let name = name.trim();
        let position = |fits: &dyn Fn(&String) -> bool| self.columns.iter().position(fits);
        position(&|column| column == name)
            .or_else(|| position(&|column| column.to_lowercase() == name.to_lowercase()))
            .or_else(|| {
                position(&|column| letters(column).eq(letters(name)))
                    .filter(|_| letters(name).next().is_some())
            })
    }

    /// Returns the column with the first of these names, each spelt as [`plain_name`] does.
    pub(crate) fn find(&self, names: &[&str]) -> Option<usize> {
        names
            .iter()
            .find_map(|name| self.columns.iter().position(|column| plain_name(column) == *name))
    }

    /// Returns whether the table is an empty JSON list, which may stand for any kind of table.
    pub(crate) fn is_empty_list(&self) -> bool {
        matches!(&self.body, Body::Json(rows) if rows.is_empty())
    }

    /// Returns the file's name without its folder and extension. One of several sheets keeps both
    /// names: `votes.xlsx[Roof]`.
    pub(crate) fn file_stem(&self) -> &str {
        let path = std::path::Path::new(self.file);
        let stem = if self.file.ends_with(']') { path.file_name() } else { path.file_stem() };
        stem.and_then(|stem| stem.to_str()).unwrap_or(self.file)
    }

    /// Visits every row that holds data.
    pub(crate) fn for_each(
        &self,
        mut visit: impl FnMut(&Row) -> Result<(), Problems>,
    ) -> Result<(), Problems> {
        let mut visit =
            |cells: &[String], number: usize| visit(&Row { table: self, cells, number });
        match &self.body {
            Body::Delimited(section) => self.for_each_line(section, &mut visit),
            Body::Json(rows) => json::for_each(
                rows,
                &self.columns,
                &mut vec![String::new(); self.columns.len()],
                &mut visit,
            ),
        }
    }

    fn for_each_line(&self, section: &sections::Section, visit: Visitor) -> Result<(), Problems> {
        let mut rows = section.rows.clone();
        let mut cells = Cells::default();
        let mut n_rows = 0;
        if self.is_as_saved() {
            // One cell holds the labels of all options.
            rows.scanner.allow_long_cells();
        }

        while rows.read_row(&mut cells).map_err(|unreadable| unreadable.problem(self.file))? {
            let line = cells.line();
            let is_short = cells.texts().len() < self.columns.len() && !section.source.is_workbook;
            if !self.is_as_saved() && self.skips(cells.padded(self.columns.len()), is_short) {
                continue;
            }

            n_rows += 1;
            section.check_shape(self.file, &rows, &cells, n_rows)?;
            let cells = cells.padded(self.columns.len());
            if let Some((first, _)) =
                self.twins.iter().find(|(first, second)| cells[*first] != cells[*second])
            {
                let found = format!("`{}` twice, with different cells", self.columns[*first]);
                let hint = "rename or remove the column that should not be used";
                return Err(crate::invalid(
                    &format!("{}:{line}", self.file),
                    "every heading once",
                    &found,
                    hint,
                ));
            }

            visit(cells, line)?;
        }
        Ok(())
    }

    /// Returns whether a row is a total or a footnote, and notes that it is skipped.
    fn skips(&self, cells: &[String], is_short: bool) -> bool {
        let total = skipped::total_label(cells, &self.label_columns).map(|label| (label, "total"));
        let Some((label, what)) =
            total.or_else(|| Some((skipped::footnote(cells, is_short)?, "footnote")))
        else {
            return false;
        };
        let message = format!("skipping `{label}` as a {what}");
        if self.notes.borrow().len() < MAX_SKIPPED_NOTES
            && self.notes.borrow().iter().all(|note| note.message != message)
        {
            self.note(message, "if it is a member or a proposal, give it another name");
        }
        true
    }
}

/// Spells a heading in lower case, without `_`, spaces and the prefixes that tools put before an
/// event's fields.
pub(crate) fn plain_name(heading: &str) -> String {
    let plain: String = letters(heading).filter(|c| *c != '-').collect();
    let unprefixed =
        ["args.", "returnvalues.", "node."].iter().find_map(|prefix| plain.strip_prefix(prefix));
    unprefixed.map(str::to_owned).unwrap_or(plain)
}

fn letters(heading: &str) -> impl Iterator<Item = char> {
    heading.chars().filter(|c| !c.is_whitespace() && *c != '_').flat_map(char::to_lowercase)
}

/// A callback that receives the cells of a row, and its line or position.
type Visitor<'v> = &'v mut dyn FnMut(&[String], usize) -> Result<(), Problems>;
