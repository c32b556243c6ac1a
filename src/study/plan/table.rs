//! A design from a table: the header names paths, each row is a setting.

use super::axis::{Axis, Domain, Value};
use super::design::{self, MAX_AXES};
use super::file::read_or;
use folkmoot_base::text::unguarded;
use folkmoot_model::input::{Limit, MAX_CELL_BYTES, MAX_CELLS};
use folkmoot_model::scenario::{Problem, Problems};
use std::ops::Range;
use std::path::Path;

/// Axes of a table, and its rows.
pub type Table = (Vec<Axis>, Vec<Vec<Value>>);

/// Reads a table; `span` is where the experiment names it. A cell is TOML, or else a text.
///
/// # Errors
/// When it cannot be read, has no rows, an empty cell, or a path twice.
pub fn read(path: &Path, span: &Range<usize>) -> Result<Table, Problems> {
    let shown = path.display().to_string();
    let text = read_or(path, Limit::TABLE, "the path starts from the folder of the experiment")?;
    check_size(&text, &shown)?;
    let mut reader = csv::ReaderBuilder::new().trim(csv::Trim::All).from_reader(text.as_bytes());
    let broken = |error: csv::Error| Problem::of_file(&shown, format!("this table cannot be read: {error}"));
    let header = reader.headers().map_err(broken)?.clone();
    let again = (1..header.len()).find(|&idx| header.iter().take(idx).any(|path| path == &header[idx]));
    if let Some(idx) = again {
        return Err(Problem::of_file(&shown, format!("the path `{}` is there twice", &header[idx])).into());
    }
    let mut rows = Vec::new();
    for row in reader.records() {
        let row = row.map_err(broken)?;
        if let Some(idx) = row.iter().position(str::is_empty) {
            let line = row.position().map_or(0, csv::Position::line);
            let message = format!("expected a value of `{}` in line {line}, found none", &header[idx]);
            return Err(Problem::of_file(&shown, message).into());
        }
        rows.push(row.iter().map(|cell| value(unguarded(cell), span)).collect());
    }
    if rows.is_empty() {
        return Err(Problem::of_file(&shown, "expected at least one row of values, found none").into());
    }
    let axis = |path: &str| Axis { path: path.to_owned(), span: span.clone(), levels: Domain::Listed(Vec::new()) };
    Ok((header.iter().map(axis).collect(), rows))
}

/// Rejects a table with too many rows, columns or cells, before any cell is parsed.
fn check_size(text: &str, shown: &str) -> Result<(), Problems> {
    let mut reader = csv::ReaderBuilder::new().has_headers(false).flexible(true).from_reader(text.as_bytes());
    let (mut row, mut n_rows) = (csv::ByteRecord::new(), 0);
    while reader.read_byte_record(&mut row).unwrap_or(false) {
        let longest = row.iter().map(<[u8]>::len).max().unwrap_or(0);
        let sizes = [
            (longest, MAX_CELL_BYTES, "bytes in a cell"),
            (row.len(), MAX_AXES, "columns"),
            (n_rows, design::MOST, "rows"),
            (n_rows * row.len(), MAX_CELLS, "cells"),
        ];
        if let Some((_, max, what)) = sizes.into_iter().find(|(found, max, _)| found > max) {
            let problem = Problem::of_file(shown, format!("expected a table of at most {max} {what}, found more"));
            return Err(problem.hint("split it into several experiments").into());
        }
        n_rows += 1;
    }
    Ok(())
}

fn value(cell: &str, span: &Range<usize>) -> Value {
    let text = match format!("v = {cell}").parse::<toml::Table>() {
        Ok(_) => cell.to_owned(),
        Err(_) => toml::Value::String(cell.to_owned()).to_string(),
    };
    Value { text, span: Some(span.clone()) }
}
