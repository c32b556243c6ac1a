//! Reads the cells and numbers of a CSV table row by row. Errors give the line.

use super::Tables;
use crate::error::{Error, refusal};
use csv::StringRecord;
use folkmoot_base::text::unguarded;
use folkmoot_engine::scenario::did_you_mean;
use std::path::{Path, PathBuf};

/// The most values that are held in memory at once, which take 128 MB.
const MAX_VALUES_IN_MEMORY: usize = 16 << 20;

/// A CSV file whose header has been read.
pub(crate) struct CsvTable {
    /// The path of the file.
    pub path: PathBuf,
    /// Names of its columns.
    pub header: Vec<String>,
}

impl CsvTable {
    /// Opens a CSV file and reads its header.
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

    /// Returns the index of the column with this name.
    pub(crate) fn place(&self, name: &str) -> Option<usize> {
        self.header.iter().position(|known| known == name)
    }

    /// Calls `take` with the line number and the cells of every row.
    ///
    /// # Errors
    /// When a row cannot be read or has too many or too few cells, or when `take` fails.
    pub(crate) fn for_each_row(
        &self,
        mut take: impl FnMut(usize, &StringRecord) -> Result<(), Error>,
    ) -> Result<(), Error> {
        let mut reader = open_reader(&self.path)?;
        let mut row = StringRecord::new();
        let mut line = 1;
        while reader.read_record(&mut row).map_err(|error| csv_error(&self.path, error))? {
            // Remove the apostrophe that keeps a spreadsheet from evaluating a text as a formula.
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

/// Returns the error for a missing column, with a similar name as a hint if there is one.
pub(crate) fn missing_column_error(path: &Path, name: &str, header: &[String]) -> Error {
    let known: Vec<&str> = header.iter().map(String::as_str).collect();
    let near = did_you_mean(name, &known);
    let hint = near.unwrap_or_else(|| {
        "`runs.csv` needs `point`, `replicate`, `status` and a column for each metric; see `folkmoot summarize --help`".to_owned()
    });
    refusal(path, "none", format!("a column `{name}`"), hint)
}

/// Returns the error for a cell that is not a number.
pub(crate) fn number_error(path: &Path, column: &str, line: usize, found: &str) -> Error {
    let hint = "leave the cell empty if there is no value";
    refusal(path, format!("`{found}` in line {line}"), format!("a number in `{column}`"), hint)
}

/// The largest magnitude that is accepted. The squares of a billion such numbers still have a
/// finite sum.
const MAX_MAGNITUDE: f64 = 1e149;

/// The spellings of a missing value, which are matched without regard to case.
const MISSING_VALUE_MARKERS: [&str; 13] =
    ["", "na", "n/a", "#n/a", "<na>", "nan", "null", "none", "-", "–", "—", ".", "?"];

/// Parses a cell as a number; `None` if it marks a missing value.
///
/// # Errors
/// When the cell is neither, or its magnitude exceeds `MAX_MAGNITUDE`.
pub(crate) fn number(cell: &str) -> Result<Option<f64>, ()> {
    if MISSING_VALUE_MARKERS.iter().any(|nothing| cell.eq_ignore_ascii_case(nothing)) {
        return Ok(None);
    }
    cell.parse::<f64>().ok().filter(|number| number.abs() <= MAX_MAGNITUDE).map(Some).ok_or(())
}

impl Tables {
    /// Checks that every cell of a column is a number or a missing value. A column that does not
    /// exist passes.
    ///
    /// # Errors
    /// At the first cell that is not a number, or when the table cannot be read.
    pub fn refuse_words(&self, column: &str) -> Result<(), Error> {
        let table = CsvTable::open(&self.runs_path)?;
        let Some(place) = table.place(column) else { return Ok(()) };
        table.for_each_row(|line, row| {
            number(&row[place])
                .map(drop)
                .map_err(|()| number_error(&self.runs_path, column, line, &row[place]))
        })
    }

    /// Reads the metrics with these indices, and returns for each a value per row.
    ///
    /// # Errors
    /// When the table cannot be read, or a cell is no number.
    pub fn values(&self, metrics: &[usize]) -> Result<Vec<Vec<Option<f64>>>, Error> {
        Ok(self.read_columns_with_nan(metrics)?.iter().map(|column| nan_to_none(column)).collect())
    }

    /// Reads the columns of some metrics with `NaN` for a missing value, which takes half the
    /// memory of an `Option`.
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

    /// Calls `take` with the index and the values of every metric, reading as many at a time as fit
    /// into memory.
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
