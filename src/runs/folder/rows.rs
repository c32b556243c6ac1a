//! Writes `runs.csv` and its sidecar together, one run at a time. A row counts once it is complete
//! in both.
//!
//! ```text
//!   row -> runs.csv        the table
//!      \-> runs.partial    the journal: what the table says, as numbers and with a checksum
//!            \-> runs.blocks    full blocks of it, stored by column; then the journal restarts
//! ```

use super::append_only::AppendOnlyFile;
use super::column_blocks::{Blocks, encode_block};
use super::file_names::{BLOCKS, RUNS, SIDECAR};
use super::journal;
use super::layout::{Entries, Entry, Layout};
use super::manifest::Counts;
use crate::Run;
use crate::error::Error;
use std::fs::File;
use std::io::{self, BufReader, Read};
use std::ops::Range;
use std::path::Path;

/// The most values held in memory while the final tables are made, which is 1 MB. At least one
/// whole column is always read.
const MAX_VALUES_IN_MEMORY: usize = 1 << 17;

/// Tells whether a run is the next one in the schedule.
type IsDue<'f> = &'f mut dyn FnMut(&Run) -> bool;

/// The rows of a running experiment, kept in `runs.csv` and its binary sidecar.
pub struct Rows {
    layout: Layout,
    runs_csv: AppendOnlyFile,
    journal: AppendOnlyFile,
    column_blocks: Blocks,
    run_counts: Counts,
    /// The fields of the rows after the last full block, row by row.
    pending_rows: Vec<u64>,
}

impl Rows {
    /// Opens the rows in a folder. Keeps the leading rows that are complete in both `runs.csv` and
    /// the sidecar and match `layout`, and truncates the rest. `due` says of each row whether it is
    /// the next in the schedule.
    ///
    /// # Errors
    /// When a file cannot be opened, read or cut.
    pub fn open(
        folder: &Path,
        layout: Layout,
        due: &mut dyn FnMut(&Run) -> bool,
    ) -> Result<Rows, Error> {
        for name in [RUNS, SIDECAR, BLOCKS] {
            super::permissions::create_for_rows(folder, name)?;
        }
        let runs_csv = AppendOnlyFile::open(folder.join(RUNS))?;
        let journal = AppendOnlyFile::open(folder.join(SIDECAR))?;
        let column_blocks = Blocks::open(folder.join(BLOCKS), layout.n_values())?;
        let mut rows = Rows {
            layout,
            runs_csv,
            journal,
            column_blocks,
            run_counts: Counts::default(),
            pending_rows: Vec::new(),
        };
        let found = rows.recover_consistent_rows(due).map_err(Error::io("read", folder))?;
        rows.truncate_to_prefix(&found)?;
        // A crash may have come between the row that fills a block and the block.
        rows.flush_full_block()?;
        Ok(rows)
    }

    /// Returns the layout of the rows.
    pub fn layout(&self) -> &Layout {
        &self.layout
    }

    /// Returns whether the next row begins a column block.
    pub fn at_block(&self) -> bool {
        self.pending_rows.is_empty()
    }

    /// Returns the number of complete rows so far, by status.
    pub fn counts(&self) -> Counts {
        self.run_counts
    }

    /// Appends one run to the journal and to `runs.csv`.
    ///
    /// # Errors
    /// When the disk refuses. A row that only the journal has is cut off when the run is taken up
    /// again.
    pub fn append(&mut self, entry: &Entry) -> Result<(), Error> {
        let mut record = Vec::new();
        journal::append_with_checksum(&entry.fields, &mut record);
        self.journal.add(&record)?;
        self.runs_csv.add(entry.line.as_bytes())?;
        self.run_counts.add(entry.run.status);
        self.pending_rows.extend(&entry.fields);
        self.flush_full_block()
    }

    /// Appends a batch of runs, bypassing the journal. After a crash, only the rows up to the last
    /// full block may be recovered.
    ///
    /// # Errors
    /// When the disk refuses. The table then ends with the rows before.
    pub fn append_all(&mut self, entries: &Entries) -> Result<(), Error> {
        self.runs_csv.add(&entries.lines)?;
        entries.heads.iter().for_each(|run| self.run_counts.add(run.status));
        if !entries.block.is_empty() {
            assert!(self.pending_rows.is_empty(), "a block begins where the one before ends");
            return self.column_blocks.push(&entries.block);
        }
        let full = self.column_blocks.rows() * self.layout.n_fields();
        let mut rest = entries.fields.as_slice();
        while !rest.is_empty() {
            let (now, later) = rest.split_at(rest.len().min(full - self.pending_rows.len()));
            self.pending_rows.extend(now);
            self.flush_full_block()?;
            rest = later;
        }
        Ok(())
    }

    /// Calls `take` with these columns, as many at a time as the memory budget allows. Each column
    /// has one value per row, with NaN for a missing value.
    ///
    /// # Errors
    /// When they cannot be read.
    pub fn each_column(
        &self,
        columns: Range<usize>,
        mut take: impl FnMut(&[Vec<f64>]),
    ) -> Result<(), Error> {
        let n_rows = usize::try_from(self.run_counts.total())
            .expect("rows fit into memory one column at a time");
        let at_once = (MAX_VALUES_IN_MEMORY / n_rows.max(1)).max(1);
        let mut values = Vec::new();
        for start in columns.clone().step_by(at_once) {
            let group = start..columns.end.min(start + at_once);
            values.resize_with(group.len(), || Vec::with_capacity(n_rows));
            values.iter_mut().for_each(Vec::clear);
            self.column_blocks.columns(0..self.column_blocks.n_blocks(), &group, &mut values)?;
            self.read_pending_rows(&group, &mut values);
            take(&values);
        }
        Ok(())
    }

    /// Calls `take` with each row's index, from 0, and its values in `columns`; NaN stands for a
    /// missing value.
    ///
    /// # Errors
    /// When they cannot be read.
    pub fn each_row_of(
        &self,
        columns: &Range<usize>,
        mut take: impl FnMut(usize, &[f64]),
    ) -> Result<(), Error> {
        let mut cells = vec![0.0; columns.len()];
        self.each_part(columns, |first, values| {
            for row in 0..values[0].len() {
                cells.iter_mut().zip(values).for_each(|(cell, values)| *cell = values[row]);
                take(first + row, &cells);
            }
        })
    }

    /// Calls `take` for each block of rows, with the index of its first row and the values of each
    /// of `columns`; NaN stands for a missing value.
    ///
    /// # Errors
    /// When they cannot be read.
    pub fn each_part(
        &self,
        columns: &Range<usize>,
        mut take: impl FnMut(usize, &[Vec<f64>]),
    ) -> Result<(), Error> {
        let mut values = vec![Vec::new(); columns.len()];
        let mut first = 0;
        for block in 0..=self.column_blocks.n_blocks() {
            values.iter_mut().for_each(Vec::clear);
            if block < self.column_blocks.n_blocks() {
                self.column_blocks.columns(block..block + 1, columns, &mut values)?;
            } else {
                self.read_pending_rows(columns, &mut values);
            }
            take(first, &values);
            first += values[0].len();
        }
        Ok(())
    }

    fn read_pending_rows(&self, columns: &Range<usize>, values: &mut [Vec<f64>]) {
        for row in self.pending_rows.chunks_exact(self.layout.n_fields()) {
            let cells = &row[row.len() - self.layout.n_values()..][columns.clone()];
            values
                .iter_mut()
                .zip(cells)
                .for_each(|(values, bits)| values.push(f64::from_bits(*bits)));
        }
    }

    /// Makes a block of the latest rows if they fill one, and begins the journal anew.
    fn flush_full_block(&mut self) -> Result<(), Error> {
        let full = self.column_blocks.rows() * self.layout.n_fields();
        if self.pending_rows.len() < full {
            return Ok(());
        }
        assert_eq!(
            self.pending_rows.len(),
            full,
            "rows come one by one, or up to the end of a block"
        );
        self.column_blocks.push(&encode_block(&self.pending_rows, self.layout.n_fields()))?;
        self.pending_rows.clear();
        self.journal.truncate_to(journal::HEADER_LEN)
    }

    /// Loads the leading rows on which `runs.csv`, the sidecar and the schedule agree, and returns
    /// how far they reach.
    fn recover_consistent_rows(&mut self, due: IsDue) -> io::Result<ConsistentPrefix> {
        let mut table = BufReader::with_capacity(1 << 16, File::open(&self.runs_csv.path)?);
        let head = &self.layout.header;
        if !next_bytes_match(&mut table, head.as_bytes())? {
            return Ok(ConsistentPrefix::default());
        }

        let mut common =
            ConsistentPrefix { table_bytes: head.len() as u64, ..ConsistentPrefix::default() };
        let n_fields = self.layout.n_fields();
        while let Some(block) = self.column_blocks.read_next()? {
            for row in block.chunks_exact(n_fields) {
                if !self.recover_row(row, &mut table, due, &mut common)? {
                    self.column_blocks.forget_last();
                    return Ok(common);
                }
            }
            self.pending_rows.clear();
        }

        let mut journal = BufReader::new(File::open(&self.journal.path)?);
        common.has_journal_rows =
            next_bytes_match(&mut journal, &journal::header(self.layout.n_values()))?;
        let mut record = vec![0; journal::record_len(self.layout.n_values())];
        while common.has_journal_rows && journal::read_exact_or_eof(&mut journal, &mut record)? {
            let words: Vec<u64> = journal::decode_words(&record).collect();
            let Some(row) = journal::verify_checksum(&words) else { break };
            if !self.recover_row(row, &mut table, due, &mut common)? {
                break;
            }
        }
        Ok(common)
    }

    /// Keeps a row of the sidecar if it matches the next line of `runs.csv` and is next in the
    /// schedule. Returns whether it was kept.
    fn recover_row(
        &mut self,
        row: &[u64],
        table: &mut impl Read,
        due: IsDue,
        common: &mut ConsistentPrefix,
    ) -> io::Result<bool> {
        let run = journal::decode_run(row, self.layout.n_metrics)
            .filter(|run| run.point < self.layout.stems.len());
        let Some(run) = run else { return Ok(false) };
        let line = self.layout.row(&run);
        if !next_bytes_match(table, line.as_bytes())? || !due(&run) {
            return Ok(false);
        }
        self.run_counts.add(run.status);
        self.pending_rows.extend(row);
        common.table_bytes += line.len() as u64;
        Ok(true)
    }

    /// Truncates all files to the recovered rows, and writes any missing headers.
    fn truncate_to_prefix(&mut self, common: &ConsistentPrefix) -> Result<(), Error> {
        self.runs_csv.truncate_to(common.table_bytes)?;
        if common.table_bytes == 0 {
            self.runs_csv.add(self.layout.header.as_bytes())?;
        }
        // The journal holds the latest rows and nothing else; where a block was torn, they come
        // from its beginning.
        let n_latest = self.pending_rows.len() / self.layout.n_fields();
        let length =
            journal::HEADER_LEN + (n_latest * journal::record_len(self.layout.n_values())) as u64;
        self.journal.truncate_to(if common.has_journal_rows { length } else { 0 })?;
        if !common.has_journal_rows {
            let mut bytes = journal::header(self.layout.n_values()).to_vec();
            self.pending_rows
                .chunks_exact(self.layout.n_fields())
                .for_each(|row| journal::append_with_checksum(row, &mut bytes));
            self.journal.add(&bytes)?;
        }
        self.column_blocks.truncate_to_known_blocks()
    }
}

/// The extent of the leading rows on which `runs.csv` and the sidecar agree.
#[derive(Default)]
struct ConsistentPrefix {
    /// The valid length of `runs.csv`, in bytes.
    table_bytes: u64,
    /// Whether the rows after the last full block were read from a valid journal.
    has_journal_rows: bool,
}

/// Reads the next bytes of a file, and returns whether they equal `expected`.
fn next_bytes_match(file: &mut impl Read, expected: &[u8]) -> io::Result<bool> {
    let mut found = vec![0; expected.len()];
    Ok(journal::read_exact_or_eof(file, &mut found)? && found == expected)
}
