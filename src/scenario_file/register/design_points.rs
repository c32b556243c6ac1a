//! A table of design points: each column is the path of a scenario key, and each cell becomes a
//! TOML value.

use super::Register;
use super::headers::normalise_heading;
use super::layout::{Layout, Size};
use crate::ambiguous_numbers::is_counted;
use crate::diagnostics::error_messages;
use crate::parameters::catalogue::CATALOGUE;
use crate::problem::{Problem, Problems, Severity};
use crate::syntax::ambiguity::{Ambiguity, find_ambiguity_in_text};
use crate::table::Figure;
use std::ops::Range;
use std::path::Path;

/// Columns in which other programs number their runs.
const RUN_NUMBER_COLUMNS: [&str; 8] =
    ["scenario", "policy", "index", "id", "no", "point", "run", "row"];

/// How spreadsheets and programs write `true` and `false`.
const BOOLEAN_SPELLINGS: [(&str, &str); 2] =
    [("true", "true wahr vrai verdadero vero waar"), ("false", "false falsch faux falso onwaar")];

/// A path or a TOML value, and its place in the text of its table.
pub(crate) type Spanned = (String, Range<usize>);

/// A table of design points.
pub struct PointTable {
    /// The text that the spans point into.
    pub text: String,
    /// The path of each column.
    pub paths: Vec<Spanned>,
    /// A value for each column, row by row.
    pub rows: Vec<Vec<Spanned>>,
    /// Warnings and notes.
    pub warnings: Vec<Problem>,
}

impl PointTable {
    /// Reads a CSV file or a workbook of at most `max_rows` rows and `max_columns` columns.
    ///
    /// # Errors
    /// When it cannot be read, or has no rows, a column that is no path, an empty cell or an
    /// ambiguous number.
    pub fn read(path: &Path, max_rows: usize, max_columns: usize) -> Result<PointTable, Problems> {
        let shown = path.display().to_string();
        let score = |cell: &str| usize::from(heading_as_path(cell).is_some());
        let bytes = crate::input::read_table(path, &shown)?;
        let mut register = Register::new(Layout::decode(
            bytes,
            &shown,
            &score,
            Size { rows: max_rows, columns: max_columns },
        )?);

        let (columns, paths): (Vec<usize>, Vec<Spanned>) =
            register.path_columns().into_iter().unzip();
        register.number_cols.clone_from(&columns);
        register.check_rows(&columns);

        let counted: Vec<bool> = paths
            .iter()
            .map(|(path, _)| path.split('.').any(|key| is_counted(key) || key == "count"))
            .collect();
        let n_rows = register.n_rows();
        let mut row = |row| {
            columns
                .iter()
                .zip(&counted)
                .map(|(column, counted)| register.cell_as_toml(row, *column, *counted))
                .collect()
        };
        let rows: Vec<Vec<Spanned>> = (0..n_rows).map(&mut row).collect();

        let mut problems = register.problems();
        if rows.is_empty() || paths.is_empty() && problems.is_empty() {
            let hint = "write the paths in the first row, such as `people.core.count`, and one setting in each other row";
            problems.push(
                Problem::of_file(&shown, "expected at least one row of values, found none")
                    .hint(hint),
            );
        }

        let (errors, warnings): (Vec<Problem>, Vec<Problem>) =
            problems.into_iter().partition(|problem| problem.severity == Severity::Error);
        if errors.is_empty() {
            Ok(PointTable { text: register.source.text.clone(), paths, rows, warnings })
        } else {
            Err(Problems(errors))
        }
    }
}

fn top_level_keys() -> impl Iterator<Item = &'static str> {
    CATALOGUE.settings.iter().map(|term| term.name.as_str())
}

/// Returns the path that a heading stands for. Names in a path may have capitals, so it is put in
/// lower case only if its first key needs it.
fn heading_as_path(heading: &str) -> Option<String> {
    let first =
        heading.split('.').next().filter(|_| !heading.contains([' ', '"', ',', ';', '\t', '|']))?;
    let known = top_level_keys().find(|key| key.eq_ignore_ascii_case(first))?;
    Some(if known == first { heading.to_owned() } else { heading.to_lowercase() })
}

impl Register {
    /// Returns the columns that are paths, and reports the others.
    fn path_columns(&mut self) -> Vec<(usize, Spanned)> {
        self.handle_index_column();

        let mut paths: Vec<(usize, Spanned)> = Vec::new();
        for at in 0..self.names.len() {
            let heading = self.heading(at);
            let place = self.heading_location(at);
            let is_numbered =
                || (0..self.n_rows()).all(|row| self.text(row, at).parse::<u64>().is_ok());

            let (severity, message, hint) = match heading_as_path(heading) {
                _ if heading.is_empty() || self.is_column_ignored(at) => continue,
                Some(path) if paths.iter().all(|(_, (other, _))| *other != path) => {
                    paths.push((at, (path, place.span)));
                    continue;
                }
                Some(path) => (
                    Severity::Error,
                    format!("the path `{path}` appears twice"),
                    "remove one of the two columns".to_owned(),
                ),
                None if RUN_NUMBER_COLUMNS.contains(&normalise_heading(heading).as_str())
                    && is_numbered() =>
                {
                    (
                        Severity::Note,
                        format!("ignoring the column `{heading}`, which numbers the rows"),
                        "remove it to silence this note".to_owned(),
                    )
                }
                None => {
                    let keys: Vec<&str> = top_level_keys().collect();
                    let near = error_messages::nearest(
                        heading.split('.').next().unwrap_or_default(),
                        &keys,
                    );
                    let otherwise =
                        "remove the column, or name it by a whole path such as `people.core.count`";
                    let hint = near.map_or_else(
                        || otherwise.to_owned(),
                        |key| format!("did you mean `{key}`?"),
                    );
                    (
                        Severity::Error,
                        format!(
                            "expected the path of a scenario key, found the column `{heading}`"
                        ),
                        hint,
                    )
                }
            };
            self.add_problem(None, severity, place, message, &hint);
        }
        paths
    }

    /// Returns a cell as a TOML value. `is_counted`: whether it can be in the thousands, so that
    /// `1.500` has two meanings.
    fn cell_as_toml(&mut self, row: usize, column: usize, is_counted: bool) -> Spanned {
        let cell = self.text(row, column).to_owned();
        let truth = BOOLEAN_SPELLINGS
            .iter()
            .find(|(_, words)| words.split(' ').any(|word| word.eq_ignore_ascii_case(&cell)));

        if let Some(Ambiguity { message, hint, .. }) = find_ambiguity_in_text("", &cell) {
            self.add_problem(
                Some("doubt"),
                Severity::Warning,
                self.place(row, column),
                message,
                &hint,
            );
        }

        let percent = cell.strip_suffix('%').and_then(parse_decimal);
        let value = match Figure::read(&cell) {
            _ if cell.is_empty() => {
                let message = format!("expected a value of `{}`, found none", self.heading(column));
                let hint = "write `unchanged` to keep the scenario's value, or remove the row";
                self.add_problem(
                    Some("empty"),
                    Severity::Error,
                    self.place(row, column),
                    message,
                    hint,
                );
                String::new()
            }
            Some(_) if is_counted => {
                toml_number(&self.number((row, column), "a number", "").unwrap_or_default())
            }
            // `5m` is five minutes or months as easily as five million.
            Some(_) if !cell.ends_with(['m', 'M']) => {
                toml_number(&self.plain_digits(&cell).or(parse_decimal(&cell)).unwrap_or_default())
            }
            _ if percent.is_some() => format!("\"{}%\"", percent.unwrap_or_default()),
            _ if truth.is_some() => truth.map_or("", |(truth, _)| truth).to_owned(),
            _ if cell.parse::<toml::Value>().is_ok() => cell,
            _ => toml::Value::String(cell).to_string(),
        };
        (value, self.place(row, column).span)
    }
}

/// Reads a number that is never in the thousands, so that a single mark comes before decimals.
fn parse_decimal(cell: &str) -> Option<String> {
    match Figure::read(cell)? {
        Figure::One(number, _) => Some(number),
        Figure::Two(whole, _, behind) => Some(format!("{whole}.{behind}")),
    }
}

/// Writes plain digits as TOML. `5.0` becomes `5`, because pandas writes whole numbers so; what
/// exceeds an integer becomes text.
fn toml_number(digits: &str) -> String {
    let digits = if digits.contains('.') {
        digits.trim_end_matches('0').trim_end_matches('.')
    } else {
        digits
    };
    match (digits.parse::<i64>(), digits.parse::<f64>()) {
        (Ok(whole), _) => whole.to_string(),
        (_, Ok(number)) if digits.contains('.') => number.to_string(),
        _ => format!("\"{digits}\""),
    }
}
