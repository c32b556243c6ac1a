//! Reads the cells and numbers of a CSV table row by row. Errors give the line.

use super::Tables;
use crate::error::{Error, refusal};
use csv::StringRecord;
use folkmoot_base::text::unguarded;
use folkmoot_model::scenario::nearest_or_all;
use std::path::{Path, PathBuf};

/// Values held in memory at once: 128 MB.
const MAX_VALUES_IN_MEMORY: usize = 16 << 20;

/// A table on disk.
pub(crate) struct CsvTable {
    /// Where it is.
    pub path: PathBuf,
    /// Names of its columns.
    pub header: Vec<String>,
}

impl CsvTable {
    /// Reads the first line.
    ///
    /// # Errors
    /// When the file cannot be read, is empty, or names a column twice.
    pub(crate) fn open(path: &Path) -> Result<CsvTable, Error> {
        let mut reader = open_reader(path)?;
        let header: Vec<String> = reader
            .headers()
            .map_err(|error| csv_error(path, error))?
            .iter()
            .map(unguarded)
            .map(str::to_owned)
            .collect();
        let twice = header.iter().enumerate().find(|(place, name)| header[..*place].contains(name));
        if let Some((_, name)) = twice {
            let hint = "give each column a unique name";
            return Err(refusal(
                path,
                format!("the column `{name}` twice"),
                "distinct column names",
                hint,
            ));
        }
        Ok(CsvTable { path: path.to_owned(), header })
    }

    /// The place of a column.
    pub(crate) fn place(&self, name: &str) -> Option<usize> {
        self.header.iter().position(|known| known == name)
    }

    /// Gives every row with the number of its line.
    ///
    /// # Errors
    /// When a row cannot be read or has too many or too few cells, and what `take` says.
    pub(crate) fn for_each_row(
        &self,
        mut take: impl FnMut(usize, &StringRecord) -> Result<(), Error>,
    ) -> Result<(), Error> {
        let mut reader = open_reader(&self.path)?;
        let mut row = StringRecord::new();
        let mut line = 1;
        while reader.read_record(&mut row).map_err(|error| csv_error(&self.path, error))? {
            // What was put before a text to keep spreadsheets from running it is no part of it.
            if row.iter().any(|cell| cell.starts_with('\'')) {
                row = row.iter().map(unguarded).collect();
            }
            line += 1;
            take(line, &row)?;
        }
        Ok(())
    }
}

fn open_reader(path: &Path) -> Result<csv::Reader<std::fs::File>, Error> {
    csv::Reader::from_path(path).map_err(|error| csv_error(path, error))
}

fn csv_error(path: &Path, error: csv::Error) -> Error {
    let line = error
        .position()
        .map_or_else(String::new, |position| format!(" in line {}", position.line()));
    let found = match error.kind() {
        csv::ErrorKind::UnequalLengths { expected_len, len, .. } => {
            format!("{len} cells instead of {expected_len}{line}")
        }
        csv::ErrorKind::Utf8 { .. } => format!("bytes that are not UTF-8{line}"),
        _ => return Error::io("read", path)(error.into()),
    };
    let hint = "write the table again; another program's `runs.csv` needs one header line with `point`, `replicate`, `status` and a column for each metric";
    refusal(path, found, "a table as `folkmoot` writes it", hint)
}

/// The problem of a column that is not there.
pub(crate) fn missing_column_error(path: &Path, name: &str, header: &[String]) -> Error {
    let known: Vec<&str> = header.iter().map(String::as_str).collect();
    let near = nearest_or_all(name, &known).filter(|hint| hint.starts_with("did"));
    let hint = near.unwrap_or_else(|| {
        "`runs.csv` needs `point`, `replicate`, `status` and a column for each metric; see `folkmoot summarize --help`".to_owned()
    });
    refusal(path, "none", format!("a column `{name}`"), hint)
}

/// The problem of a cell that is no number.
pub(crate) fn number_error(path: &Path, column: &str, line: usize, found: &str) -> Error {
    let hint = "leave the cell empty if there is no value";
    refusal(path, format!("`{found}` in line {line}"), format!("a number in `{column}`"), hint)
}

/// Largest number that is read: the squares of a billion of them add up to one.
const MAX_MAGNITUDE: f64 = 1e149;

/// What programs and people write where there is no value, in small letters or large ones.
const MISSING_VALUE_MARKERS: [&str; 13] =
    ["", "na", "n/a", "#n/a", "<na>", "nan", "null", "none", "-", "–", "—", ".", "?"];

/// A cell as a number, or that there is none.
///
/// # Errors
/// When it is something else, or too large to be added up.
pub(crate) fn number(cell: &str) -> Result<Option<f64>, ()> {
    if MISSING_VALUE_MARKERS.iter().any(|nothing| cell.eq_ignore_ascii_case(nothing)) {
        return Ok(None);
    }
    cell.parse::<f64>().ok().filter(|number| number.abs() <= MAX_MAGNITUDE).map(Some).ok_or(())
}

impl Tables {
    /// Refuses a column for its first cell that is no number; one of numbers, or that is not there,
    /// passes.
    ///
    /// # Errors
    /// That cell, and when the table cannot be read.
    pub fn refuse_words(&self, column: &str) -> Result<(), Error> {
        let table = CsvTable::open(&self.runs_path)?;
        let Some(place) = table.place(column) else { return Ok(()) };
        table.for_each_row(|line, row| {
            number(&row[place])
                .map(drop)
                .map_err(|()| number_error(&self.runs_path, column, line, &row[place]))
        })
    }

    /// The values of metrics, by metric one per row.
    ///
    /// # Errors
    /// When the table cannot be read, or a cell is no number.
    pub fn values(&self, metrics: &[usize]) -> Result<Vec<Vec<Option<f64>>>, Error> {
        Ok(self.read_columns_with_nan(metrics)?.iter().map(|column| nan_to_none(column)).collect())
    }

    /// The same with `NaN` where there is no value, which takes half the room.
    fn read_columns_with_nan(&self, metrics: &[usize]) -> Result<Vec<Vec<f64>>, Error> {
        let table = CsvTable::open(&self.runs_path)?;
        let mut values = vec![Vec::with_capacity(self.keys.len()); metrics.len()];
        table.for_each_row(|line, row| {
            if self.status_col.is_some_and(|place| &row[place] != "ok") {
                return Ok(());
            }
            for (values, &metric) in values.iter_mut().zip(metrics) {
                let cell = &row[self.metric_cols[metric]];
                let value = number(cell).map_err(|()| {
                    number_error(&self.runs_path, &self.metrics[metric].id, line, cell)
                })?;
                values.push(value.unwrap_or(f64::NAN));
            }
            Ok(())
        })?;
        Ok(values)
    }

    /// Gives every metric with its values, in groups that fit into memory.
    ///
    /// # Errors
    /// As [`Tables::values`].
    pub fn each_metric(&self, mut take: impl FnMut(usize, &[Option<f64>])) -> Result<(), Error> {
        let at_once = (MAX_VALUES_IN_MEMORY / self.keys.len().max(1)).max(1);
        let all: Vec<usize> = (0..self.metrics.len()).collect();
        for group in all.chunks(at_once) {
            let columns = self.read_columns_with_nan(group)?;
            group
                .iter()
                .zip(&columns)
                .for_each(|(metric, column)| take(*metric, &nan_to_none(column)));
        }
        Ok(())
    }
}

fn nan_to_none(column: &[f64]) -> Vec<Option<f64>> {
    column.iter().map(|value| (!value.is_nan()).then_some(*value)).collect()
}

#[cfg(test)]
mod tests {
    use super::number;

    #[test]
    fn nothing_is_no_value_and_a_word_is_no_number() {
        assert_eq!(number(""), Ok(None));
        assert_eq!(number("NA"), Ok(None));
        assert_eq!(number("-"), Ok(None));
        assert_eq!(number("Null"), Ok(None));
        assert_eq!(number("2.5e-3"), Ok(Some(0.0025)));
        for cell in ["abc", "inf", "1e400", "-1e300", "1,5", "3 days"] {
            assert_eq!(number(cell), Err(()), "{cell}");
        }
    }
}
