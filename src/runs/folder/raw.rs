//! `series_raw.csv`: the time series of every run, a row per run and reporting date.
//!
//! Shards write it if the experiment asks for a series, so that `folkmoot merge` can compute the
//! spread over all runs. Otherwise only `--series raw` does: it may be a hundred times as long as
//! `runs.csv`, and take longer than the runs.

use super::file_names::RAW;
use super::layout::Layout;
use super::number::{cell, push_cell};
use super::{Folder, RUNS, Rows};
use crate::error::{Error, refusal};
use rayon::ThreadPool;
use rayon::prelude::*;
use std::fs::File;
use std::io::{BufRead, BufReader, BufWriter, Write};
use std::path::Path;

/// Returns the header line of `series_raw.csv`.
pub fn header(layout: &Layout) -> String {
    format!("run_id,point,replicate,day,{}\n", layout.dated.join(","))
}

/// Writes `series_raw.csv`, in the order of `runs.csv` and with the same key cells. `order` holds
/// the point of each row.
///
/// # Errors
/// When the rows cannot be read or the disk refuses.
pub fn write(
    folder: &Folder,
    rows: &Rows,
    order: &[u32],
    threads: &ThreadPool,
) -> Result<(), Error> {
    let layout = rows.layout();
    let path = folder.path().join(RUNS);
    let mut table =
        BufReader::new(File::open(&path).map_err(Error::io("read", &path))?).lines().skip(1);

    folder.fill(RAW, |file| {
        let mut out = BufWriter::new(file);
        let mut wrong = out.write_all(header(layout).as_bytes()).err();
        rows.each_part(&layout.series(), |first, values| {
            let heads: std::io::Result<Vec<String>> =
                table.by_ref().take(values[0].len()).map(|line| line.map(key_cells)).collect();
            let heads = heads.unwrap_or_else(|error| {
                wrong.get_or_insert(error);
                Vec::new()
            });

            let lines = |(row, head): (usize, &String)| {
                format_run_rows(
                    layout,
                    head,
                    order[first + row] as usize,
                    values.iter().map(|values| values[row]),
                )
            };
            let texts: Vec<String> =
                threads.install(|| heads.par_iter().enumerate().map(lines).collect());
            for text in texts {
                wrong = wrong.take().or_else(|| out.write_all(text.as_bytes()).err());
            }
        })?;

        wrong
            .or_else(|| out.flush().err())
            .map_or(Ok(()), |source| Err(Error::io("write", &folder.path().join(RAW))(source)))
    })
}

/// Refuses a finished folder that lacks `series_raw.csv`: the values to build it from are gone.
///
/// # Errors
/// When it is not there.
pub fn refuse_missing(folder: &Path) -> Result<(), Error> {
    if folder.join(RAW).is_file() {
        return Ok(());
    }
    let hint = "`--force` runs it again and keeps them, `--out DIR` writes elsewhere";
    Err(refusal(
        folder,
        "finished results without a time series for each run",
        format!("`{RAW}`"),
        hint,
    ))
}

/// Returns the first three cells of a row, each with its trailing comma.
fn key_cells(mut line: String) -> String {
    let end = line.match_indices(',').nth(2).map_or(0, |(at, _)| at + 1);
    line.truncate(end);
    line
}

/// Formats a run's lines of `series_raw.csv`, from values that come date by date.
fn format_run_rows(
    layout: &Layout,
    head: &str,
    point: usize,
    mut values: impl Iterator<Item = f64>,
) -> String {
    let mut text = String::new();
    for day in layout.stems[point].dates.days() {
        text += head;
        text += &cell(Some(day));
        for value in values.by_ref().take(layout.dated.len()) {
            text.push(',');
            push_cell(Some(value).filter(|value| !value.is_nan()), &mut text);
        }
        text.push('\n');
    }
    text
}
