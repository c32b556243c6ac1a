//! Converts a run's results to a line of `runs.csv`, and back.

use super::column_blocks;
use super::columns::{OF_RUNS, column_names};
use super::journal::{self, KEY_FIELDS};
use super::number::{cell, push_cell};
use crate::runs::{Dates, MODEL_VERSION, Run, Status, identity};
use folkmoot_model::metrics::Column;
use std::ops::Range;

/// The shape of a row.
#[derive(Clone, Debug)]
pub struct Layout {
    /// The points that rows belong to.
    pub stems: Vec<Stem>,
    /// Metrics per run.
    pub n_metrics: usize,
    /// Ids of the metrics that have a value at every reporting date.
    pub dated: Vec<String>,
    /// Their values of a run, at most: points that end earlier have fewer dates.
    pub n_series: usize,
    /// Values of a run that tell what its stages did; they come last.
    pub n_stage_values: usize,
    /// First line of the table.
    pub header: String,
    /// The model version that run ids are derived from.
    pub model_version: String,
}

/// What the rows of a point have in common.
#[derive(Clone, Debug)]
pub struct Stem {
    /// Identity of the point.
    pub point: String,
    /// Its values of the axes, as cells with a comma before each.
    pub cells: String,
    /// Its reporting dates.
    pub dates: Dates,
}

/// A run as the files take it.
pub struct Entry {
    /// The run; its series and stages are in the fields alone.
    pub run: Run,
    /// Its line of the table.
    pub line: String,
    /// Its fields, as the journal has them.
    pub fields: Vec<u64>,
}

/// Many runs as the files take them.
pub struct Entries {
    /// The runs without their values.
    pub heads: Vec<Run>,
    /// Their lines of the table.
    pub lines: Vec<u8>,
    /// Their fields, one run after the other, unless they are a block.
    pub fields: Vec<u64>,
    /// The block that they are; nothing if they are none.
    pub block: Vec<u8>,
}

impl Layout {
    /// The shape of the rows of some points.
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

    /// The line of a run.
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

    /// A run made ready to be written.
    ///
    /// # Why
    /// Whoever runs it does this too: one thread writes for all, and text costs more than writing
    /// it.
    pub fn entry(&self, mut run: Run) -> Entry {
        run.series.resize(self.n_series, None);
        run.stages.resize(self.n_stage_values, None);
        let line = self.row(&run);
        let fields = journal::encode_run(&run);
        (run.series, run.stages) = (Vec::new(), Vec::new());
        Entry { run, line, fields }
    }

    /// Runs of which the lines and the fields are there already, made ready to be written;
    /// `aligned` says that a block begins with them.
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

    /// Runs that are best made ready together.
    pub fn rows_of_block(&self) -> usize {
        column_blocks::rows(self.n_fields())
    }

    /// All values of a run.
    pub fn n_values(&self) -> usize {
        self.series().end + self.n_stage_values
    }

    /// Where among them those at reporting dates are.
    pub fn series(&self) -> Range<usize> {
        self.n_metrics..self.n_metrics + self.n_series
    }

    /// What a row belongs to, and its values.
    pub fn n_fields(&self) -> usize {
        KEY_FIELDS + self.n_values()
    }

    /// Reads the line of a run, without its end, and appends its fields as the journal has them, up
    /// to its metrics. `None` if it is another line.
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
        let cells = rest[word.len()..].strip_prefix(&stem.cells)?.strip_prefix(',')?;
        fields.extend([point as u64, replicate, status as u64]);
        parse_number_cells(cells, self.n_metrics, fields)
    }

    /// Reads the lines of a run at its dates, as `series_raw.csv` has them, and appends their
    /// values. `None` if they are others.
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

    /// The first cells of the row of a run, with a comma after each.
    pub(super) fn row_prefix(&self, point: &str, replicate: u64) -> String {
        format!(
            "{},{point},{replicate},",
            identity::run_id_for_version(&self.model_version, point, replicate)
        )
    }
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

/// The first line of `runs.csv`; `axes` are the names of its axes, as cells with a comma before
/// each.
pub(crate) fn header<'c>(columns: impl IntoIterator<Item = &'c Column>, axes: &str) -> String {
    let ids: String = columns.into_iter().map(|column| format!(",{}", column.id)).collect();
    format!("{}{axes}{ids}\n", column_names(OF_RUNS).collect::<Vec<String>>().join(","))
}

#[cfg(test)]
mod tests {
    use super::*;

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
