//! Rows with named columns, from CSV, a workbook or JSON. Rows are parsed one at a time, so a file takes little more memory than its
//! size.

mod delimited;
mod json;
mod row;

pub use json::{parse_list, parse_objects};
pub use row::Row;

use crate::moment::Moment;
use folkmoot_model::input::decode;
use folkmoot_model::scenario::{Figure, Problem, Problems, TableText};
use std::cell::OnceCell;

/// Rates a cell as the name of a column: 0 if it is unknown.
pub type Score<'s> = &'s dyn Fn(&str) -> usize;

/// How the user says that numbers and times are written.
#[derive(Clone, Copy, Default)]
pub struct Notation<'n> {
    pub decimal_mark: Option<char>,
    pub time_format: Option<&'n str>,
}

/// The decoded text of a file.
pub enum Content {
    Json(String),
    Delimited(TableText),
}

impl Content {
    /// Decodes a file, and adds what had to be assumed to `notes`.
    pub fn decode(bytes: Vec<u8>, file: &str, score: Score, notes: &mut Vec<Problem>) -> Result<Content, Problems> {
        // Byte order marks and the zeros of UTF-16 come before the first character too.
        let mut visible = bytes.iter().filter(|byte| byte.is_ascii_graphic());
        let (first, second) = (visible.next(), visible.next());
        if matches!((first, second), (Some(b'{'), _) | (Some(b'['), None | Some(b'{' | b'[' | b']' | b'"' | b'0'..=b'9'))) {
            let hint = "download the file again";
            return decode(bytes)
                .map(|(text, _)| Content::Json(text))
                .map_err(|found| crate::invalid(file, "JSON", &found, hint));
        } else if first == Some(&b'<') {
            let hint = "the download may have returned an error page; export CSV or JSON";
            return Err(crate::invalid(file, "a table or JSON", "a web page or XML", hint));
        } else if bytes.starts_with(b"%PDF") {
            return Err(crate::invalid(file, "a table or JSON", "a PDF document", "export CSV or JSON"));
        }
        let mut table = TableText::decode(bytes, file, score)?;
        notes.append(&mut table.notes);
        Ok(Content::Delimited(table))
    }

    /// Returns its tables: the lists of objects in JSON, the sections of a Loomio poll, or else the one table.
    pub fn tables<'t>(&'t self, file: &'t str, score: Score, notation: Notation<'t>) -> Result<Vec<Table<'t>>, Problems> {
        let table = |(columns, body)| Table { file, columns, body, notation, inferred_mark: OnceCell::new() };
        Ok(match self {
            Content::Json(text) => {
                json::find_tables(file, text)?.into_iter().map(|(columns, rows)| table((columns, Body::Json(rows)))).collect()
            }
            Content::Delimited(text) => {
                let sections = delimited::find_sections(file, text, score)?.into_iter();
                sections.map(|(columns, rows)| table((columns, Body::Delimited(rows)))).collect()
            }
        })
    }
}

enum Body<'t> {
    Delimited(delimited::Rows<'t>),
    Json(json::Rows<'t>),
}

pub struct Table<'t> {
    /// The file, as messages call it.
    pub file: &'t str,
    /// Nested JSON keys are joined by dots.
    pub columns: Vec<String>,
    body: Body<'t>,
    notation: Notation<'t>,
    inferred_mark: OnceCell<Option<char>>,
}

impl Table<'_> {
    /// Returns the column that the user means by a name: in the same case if there is one, or else in any.
    pub fn column(&self, name: &str) -> Option<usize> {
        let (name, position) = (name.trim(), |fits: &dyn Fn(&String) -> bool| self.columns.iter().position(fits));
        position(&|column| column == name).or_else(|| position(&|column| column.to_lowercase() == name.to_lowercase()))
    }

    /// Returns the column with the first of these names, each spelt as [`plain_name`] does.
    pub fn find(&self, names: &[&str]) -> Option<usize> {
        names.iter().find_map(|name| self.columns.iter().position(|column| plain_name(column) == *name))
    }

    /// Returns whether it is an empty JSON list, which may stand for any table.
    pub fn is_empty_list(&self) -> bool {
        matches!(&self.body, Body::Json(rows) if rows.is_empty())
    }

    /// Returns the file's name without its folder and extension. One of several sheets keeps both names: `votes.xlsx[Roof]`.
    pub fn file_stem(&self) -> &str {
        let path = std::path::Path::new(self.file);
        let stem = if self.file.ends_with(']') { path.file_name() } else { path.file_stem() };
        stem.and_then(|stem| stem.to_str()).unwrap_or(self.file)
    }

    /// Visits every row that is not blank.
    pub fn for_each(&self, mut visit: impl FnMut(&Row) -> Result<(), Problems>) -> Result<(), Problems> {
        let mut cells = vec![String::new(); self.columns.len()];
        let mut visit = |cells: &[String], number: usize| visit(&Row { table: self, cells, number });
        match &self.body {
            Body::Delimited(rows) => rows.for_each(self.file, &self.columns, &mut cells, &mut visit),
            Body::Json(rows) => json::for_each(rows, &self.columns, &mut cells, &mut visit),
        }
    }

    /// Returns the mark before the decimals of a number that has two meanings, such as `1,234`: as the user says, as the other
    /// numbers of its column show, or a point where commas separate the cells.
    fn decimal_mark(&self, column: usize, found: char) -> Option<char> {
        let is_machine_made = match &self.body {
            Body::Json(_) => true,
            Body::Delimited(rows) => rows.separator == b',' && found == '.',
        };
        let infer = || {
            let mut marks = Vec::new();
            // An error is reported when the rows are read in earnest.
            let _ = self.for_each(|row| {
                if let Some(Figure::One(_, Some(mark))) = Figure::read(row.text(column)) {
                    marks.extend((!marks.contains(&mark)).then_some(mark));
                }
                Ok(())
            });
            if let [mark] = marks[..] { Some(mark) } else { None }
        };
        self.notation.decimal_mark.or(is_machine_made.then_some('.')).or_else(|| *self.inferred_mark.get_or_init(infer))
    }

    fn parse_moment(&self, text: &str) -> Option<Moment> {
        Moment::parse(text, self.notation.time_format)
    }
}

/// Spells a heading in lower case, without `_`, spaces and the prefixes that tools put before an event's fields.
pub fn plain_name(heading: &str) -> String {
    let plain: String = heading.chars().filter(|c| !" _-".contains(*c)).flat_map(char::to_lowercase).collect();
    let unprefixed = ["args.", "returnvalues.", "node."].iter().find_map(|prefix| plain.strip_prefix(prefix));
    unprefixed.map(str::to_owned).unwrap_or(plain)
}

/// Takes the cells of a row, and its line or position.
type Visitor<'v> = &'v mut dyn FnMut(&[String], usize) -> Result<(), Problems>;
