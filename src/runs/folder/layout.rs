//! Converts a run's results to a line of `runs.csv`, and back.

use super::column_blocks;
use super::columns::{OF_RUNS, column_names};
use super::journal::{self, KEY_FIELDS};
use super::number::{cell, push_cell};
use super::table;
use crate::{Dates, MODEL_VERSION, Run, Status, identity};
use folkmoot_engine::metrics::Column;
use std::ops::Range;

/// The layout of an experiment's rows, in `runs.csv` and in the binary sidecar.
#[derive(Clone, Debug)]
pub struct Layout {
    /// The points that rows belong to.
    pub stems: Vec<Stem>,
    /// Metrics per run.
    pub n_metrics: usize,
    /// Ids of the metrics that have a value at every reporting date.
    pub dated: Vec<String>,
    /// The most time-series values of one run. Points that end earlier have fewer dates.
    pub n_series: usize,
    /// The number of values of a run that count what its stages did; they come last.
    pub n_stage_values: usize,
    /// First line of the table.
    pub header: String,
    /// The model version that run ids are derived from.
    pub model_version: String,
}

/// What the rows of a point have in common.
#[derive(Clone, Debug)]
pub struct Stem {
    /// The id of the design point.
    pub point: String,
    /// The point's values of the axes, as CSV cells with a comma before each.
    pub cells: String,
    /// The point's reporting dates.
    pub dates: Dates,
}

/// A run, encoded for `runs.csv` and for the journal.
pub struct Entry {
    /// The run; its series and stages are in the fields alone.
    pub run: Run,
    /// The run's line of `runs.csv`.
    pub line: String,
    /// The run's fields, as the journal stores them.
    pub fields: Vec<u64>,
}

/// A batch of runs, encoded for `runs.csv` and for the sidecar.
pub struct Entries {
    /// The runs without their values.
    pub heads: Vec<Run>,
    /// The runs' lines of `runs.csv`.
    pub lines: Vec<u8>,
    /// The journal fields of the runs, one run after another; empty if `block` holds them.
    pub fields: Vec<u64>,
    /// The runs as an encoded column block; empty unless they fill exactly one block.
    pub block: Vec<u8>,
}

impl Layout {
    /// Creates the layout for the rows of these points, without stage counts.
    pub fn new(stems: Vec<Stem>, n_metrics: usize, dated: Vec<String>, header: String) -> Layout {
        let n_series = dated.len() * stems.iter().map(|stem| stem.dates.len()).max().unwrap_or(0);
        Layout {
            stems,
            n_metrics,
            dated,
            n_series,
            n_stage_values: 0,
            header,
            model_version: MODEL_VERSION.to_owned(),
        }
    }

    /// Formats a run as its line of `runs.csv`, with the line break.
    pub fn row(&self, run: &Run) -> String {
        // Ids, hashes and numbers need no quotes; cells of axes have theirs.
        let stem = &self.stems[run.point];
        let mut line =
            self.row_prefix(&stem.point, run.replicate) + run.status.word() + &stem.cells;
        for value in &run.metrics {
            line.push(',');
            push_cell(*value, &mut line);
        }
        line.push('\n');
        line
    }

    /// Encodes a run for `runs.csv` and for the journal.
    ///
    /// # Why
    /// The thread that simulates a run also encodes it: one thread writes for all, and formatting
    /// costs more than writing.
    pub fn entry(&self, mut run: Run) -> Entry {
        run.series.resize(self.n_series, None);
        run.stages.resize(self.n_stage_values, None);
        let line = self.row(&run);
        let fields = journal::encode_run(&run);
        (run.series, run.stages) = (Vec::new(), Vec::new());
        Entry { run, line, fields }
    }

    /// Bundles runs whose lines and fields are already encoded, for `Rows::append_all`. `aligned`
    /// says that they start a block.
    pub fn entries(&self, lines: Vec<u8>, fields: Vec<u64>, aligned: bool) -> Entries {
        let heads = fields
            .chunks_exact(self.n_fields())
            .map(|row| journal::decode_run_key(row).expect("what was read has a status"));
        let heads = heads.collect();
        if aligned && fields.len() == self.rows_of_block() * self.n_fields() {
            return Entries {
                heads,
                lines,
                fields: Vec::new(),
                block: column_blocks::encode_block(&fields, self.n_fields()),
            };
        }
        Entries { heads, lines, fields, block: Vec::new() }
    }

    /// Returns the number of rows in a column block, which is the best size for a batch.
    pub fn rows_of_block(&self) -> usize {
        column_blocks::rows(self.n_fields())
    }

    /// Returns the number of values of a run: metrics, time series and stage counts.
    pub fn n_values(&self) -> usize {
        self.series().end + self.n_stage_values
    }

    /// Returns the range of a run's values that holds its time series.
    pub fn series(&self) -> Range<usize> {
        self.n_metrics..self.n_metrics + self.n_series
    }

    /// Returns the number of journal fields in a row: point, replicate, status and values.
    pub fn n_fields(&self) -> usize {
        KEY_FIELDS + self.n_values()
    }

    /// Parses a line of `runs.csv`, without its line break, and appends its key fields and metrics
    /// to `fields`. Returns `None` if the line is malformed or belongs to another run.
    pub fn read(
        &self,
        line: &str,
        point: usize,
        replicate: u64,
        fields: &mut Vec<u64>,
    ) -> Option<()> {
        let stem = &self.stems[point];
        let rest = line.strip_prefix(&self.row_prefix(&stem.point, replicate))?;
        let (word, _) = rest.split_once(',')?;
        let status = Status::ALL.iter().position(|status| status.word() == word)?;
        let rest = &rest[word.len()..];
        let cells = match rest.strip_prefix(&stem.cells) {
            Some(cells) => cells,
            None => rest.strip_prefix(&with_fewer_quotes(&stem.cells))?,
        };
        let cells = cells.strip_prefix(',')?;
        fields.extend([point as u64, replicate, status as u64]);
        parse_number_cells(cells, self.n_metrics, fields)
    }

    /// Parses a run's lines of `series_raw.csv`, and appends their values to `fields`. Returns
    /// `None` if the lines are malformed or belong to another run.
    pub fn read_dates(
        &self,
        lines: &str,
        point: usize,
        replicate: u64,
        fields: &mut Vec<u64>,
    ) -> Option<()> {
        if self.dated.is_empty() {
            return lines.is_empty().then_some(());
        }

        let stem = &self.stems[point];
        let end = fields.len() + self.n_series;
        let head = self.row_prefix(&stem.point, replicate);
        let mut lines = lines.lines();
        for day in stem.dates.days() {
            let cells = lines
                .next()?
                .strip_prefix(&head)?
                .strip_prefix(&cell(Some(day)))?
                .strip_prefix(',')?;
            parse_number_cells(cells, self.dated.len(), fields)?;
        }

        fields.resize(end, f64::NAN.to_bits());
        lines.next().is_none().then_some(())
    }

    /// Returns the first cells of a run's row (run id, point and replicate), with a comma after
    /// each.
    pub(super) fn row_prefix(&self, point: &str, replicate: u64) -> String {
        format!(
            "{},{point},{replicate},",
            identity::run_id_for_version(&self.model_version, point, replicate)
        )
    }
}

/// Spells the cells of a [`Stem`] as Folkmoot 0.8.0 stored them: without quotes around a semicolon
/// or a tab.
fn with_fewer_quotes(cells: &str) -> String {
    let mut stored = String::new();
    for cell in table::cells(cells).iter().skip(1) {
        if cell.contains([',', '"', '\n', '\r']) {
            stored += &format!(",\"{}\"", cell.replace('"', "\"\""));
        } else {
            stored += &format!(",{cell}");
        }
    }
    stored
}

/// Reads `n` cells, no more and no fewer, and appends them as the journal has them; an empty one is
/// NaN.
fn parse_number_cells(cells: &str, n: usize, fields: &mut Vec<u64>) -> Option<()> {
    let start = fields.len();
    let mut rest = Some(cells);
    while let Some(text) = rest {
        // Most cells are empty or one digit.
        let (value, length) = match text.as_bytes() {
            [] | [b',', ..] => (f64::NAN, 0),
            [digit @ b'0'..=b'9'] | [digit @ b'0'..=b'9', b',', ..] => (f64::from(digit - b'0'), 1),
            bytes => {
                let length = bytes.iter().position(|byte| *byte == b',').unwrap_or(bytes.len());
                (text[..length].parse::<f64>().ok()?, length)
            }
        };
        fields.push(value.to_bits());
        rest = (length < text.len()).then(|| &text[length + 1..]);
    }
    (fields.len() - start == n).then_some(())
}

/// Returns the header line of `runs.csv`. `axes` are the names of the axes, as cells with a comma
/// before each.
pub fn header<'c>(columns: impl IntoIterator<Item = &'c Column>, axes: &str) -> String {
    let ids: String = columns.into_iter().map(|column| format!(",{}", column.id)).collect();
    format!("{}{axes}{ids}\n", column_names(OF_RUNS).collect::<Vec<String>>().join(","))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stored_row_may_lack_the_quotes_around_a_semicolon() {
        assert_eq!(with_fewer_quotes(r#","a;b","c, ""d""",'=1"#), r#",a;b,"c, ""d""",'=1"#);
    }

    #[test]
    fn cells_are_the_numbers_that_they_say() {
        let mut fields = Vec::new();
        assert_eq!(parse_number_cells("0,7,0.25,-3,1e-7", 5, &mut fields), Some(()));
        assert_eq!(fields, [0.0, 7.0, 0.25, -3.0, 1e-7].map(f64::to_bits));
    }

    #[test]
    fn an_empty_cell_is_no_value_and_a_word_is_no_cell() {
        let mut fields = Vec::new();
        assert_eq!(parse_number_cells(",3,", 3, &mut fields), Some(()));
        assert!(f64::from_bits(fields[0]).is_nan() && f64::from_bits(fields[2]).is_nan());
        for (cells, n) in [("1,2", 3), ("1,2,3", 2), ("1,two", 2), ("1.2.3", 1), (".5.", 1)] {
            assert_eq!(parse_number_cells(cells, n, &mut Vec::new()), None, "{cells}");
        }
    }
}
