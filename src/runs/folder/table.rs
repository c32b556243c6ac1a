//! CSV tables: UTF-8, comma-separated, quoted only where needed, no index. No cell is a formula:
//! see [`folkmoot_base::csv_writer`].

use crate::error::Error;
use csv::{ByteRecord, StringRecord};
use std::path::Path;

pub use folkmoot_base::csv_writer::csv;
pub use folkmoot_base::csv_writer::{csv_cell, push_csv_cell};

/// Reads the names of a CSV table's columns, as bytes: another program may have written them.
///
/// # Errors
/// When the table cannot be read.
pub(crate) fn header(path: &Path) -> Result<ByteRecord, Error> {
    let read = |error: csv::Error| Error::io("read", path)(error.into());
    let mut reader = csv::Reader::from_path(path).map_err(read)?;
    reader.byte_headers().cloned().map_err(read)
}

/// Calls `take` with every row of a CSV table that Folkmoot wrote, without the header.
///
/// # Errors
/// When it is not there or is no such table.
pub fn each_row(path: &Path, mut take: impl FnMut(&StringRecord)) -> Result<(), Error> {
    let read = |error: csv::Error| Error::io("read", path)(error.into());
    let mut reader = csv::Reader::from_path(path).map_err(read)?;
    let mut row = StringRecord::new();
    while reader.read_record(&mut row).map_err(read)? {
        take(&row);
    }
    Ok(())
}

/// Splits one line of CSV into its cells.
pub fn cells(line: &str) -> Vec<String> {
    let mut table =
        csv::ReaderBuilder::new().has_headers(false).flexible(true).from_reader(line.as_bytes());
    let row = table.records().next().and_then(Result::ok);
    row.map(|row| row.iter().map(str::to_owned).collect()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cells_are_those_between_commas_outside_quotes() {
        assert_eq!(cells("a,\"b, c\",,d"), ["a", "b, c", "", "d"]);
        assert_eq!(cells(""), [""; 0]);
    }
}
