//! Verifies a result folder: checks its files against the manifest's hashes and recomputes rows.

use super::origin::{Origin, each_line};
use crate::execution::worker_cache::WorkerCache;
use folkmoot_base::random::Key;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::RUNS;
use folkmoot_runs::folder::table::cells;
use folkmoot_runs::plan::Job;
use folkmoot_runs::{Pool, Run, Status};
use std::collections::{BTreeMap, BinaryHeap};
use std::sync::atomic::AtomicBool;

/// The input of `verify`: a result folder, and how to sample the rows to recompute.
pub struct VerifyRequest<'o> {
    /// The result folder to verify, with its plan.
    pub origin: &'o Origin,
    /// The number of rows to recompute; all rows if the table has fewer.
    pub sample: u64,
    /// The seed that selects the rows to recompute.
    pub seed: u64,
    /// The number of threads; it does not affect the results.
    pub threads: usize,
}

/// Whether a result folder's files match the hash in its manifest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Files {
    /// The files are as they were written.
    Same,
    /// The files have changed since they were written.
    Changed,
    /// The experiment is unfinished, so the manifest has no hash of the results.
    Unfinished,
}

/// A stored row of `runs.csv` that differs from its recomputed row.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
pub struct Difference {
    /// The id of the run, as the stored row gives it.
    pub run_id: String,
    /// Line of the table, from 1.
    pub line: u64,
    /// The first column that differs.
    pub column: String,
    /// The stored value in `column`.
    pub found: String,
    /// The recomputed value in `column`.
    pub expected: String,
}

/// The result of verifying a result folder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verification {
    /// Whether the files match the hash in the manifest.
    pub files: Files,
    /// The number of rows in `runs.csv`.
    pub rows: u64,
    /// The number of rows that were sampled for recomputing.
    pub sampled: u64,
    /// The number of sampled rows that were skipped because their run had timed out, which depends
    /// on the machine.
    pub left_out: u64,
    /// The sampled rows that differ when recomputed, in the order of the table.
    pub differing: Vec<Difference>,
}

/// A stored row of `runs.csv` that is to be recomputed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RowCheck {
    /// Line of the table, from 1.
    pub line: u64,
    /// The text of the row, without its line break.
    pub text: String,
}

/// Checks a result folder's files against its manifest, and recomputes a sample of its rows; `None`
/// if `stop` was set.
///
/// # Errors
/// When a file is not there or cannot be read.
pub fn verify(request: &VerifyRequest, stop: &AtomicBool) -> Result<Option<Verification>, Error> {
    let origin = request.origin;
    let files = match &origin.manifest.result_hash {
        None => Files::Unfinished,
        Some(_) if origin.manifest.fits(&origin.folder)? => Files::Same,
        Some(_) => Files::Changed,
    };

    let header = header(origin)?;
    let (rows, sample) = sample_rows(request)?;
    let sample = &sample;
    let names = &header;
    let worker = || {
        let mut again = RowVerifier::new(origin, names, stop);
        move |at: u64| again.check(&sample[at as usize])
    };
    let sampled = sample.len() as u64;
    let found = Pool::start(request.threads, sampled, WorkerCache::bytes(&origin.plan), stop)?
        .answers(sampled, worker);

    Ok(found.map(|found| {
        let left_out = found.iter().filter(|found| **found == Agreement::OutOfTime).count() as u64;
        let differing = found
            .into_iter()
            .filter_map(|found| if let Agreement::Differs(how) = found { Some(how) } else { None });
        Verification { files, rows, sampled, left_out, differing: differing.collect() }
    }))
}

/// Reads the column names of the folder's `runs.csv`.
///
/// # Errors
/// When the table is not there or cannot be read.
pub fn header(origin: &Origin) -> Result<Vec<String>, Error> {
    crate::execution::stored::header(&origin.folder)
}

/// Returns the number of rows in `runs.csv`, and a random sample of them in table order. Each row
/// gets a key from the seed, and the smallest keys are taken.
fn sample_rows(request: &VerifyRequest) -> Result<(u64, Vec<RowCheck>), Error> {
    let mut kept: BinaryHeap<(u64, RowCheck)> = BinaryHeap::new();
    let mut rows = 0;
    each_line(&request.origin.folder.join(RUNS), &mut |line, text| {
        if line == 1 {
            return true;
        }
        let key = Key(request.seed).nth(rows).0;
        rows += 1;
        let has_room = (kept.len() as u64) < request.sample;
        if has_room || kept.peek().is_some_and(|(largest, _)| key < *largest) {
            if !has_room {
                kept.pop();
            }
            kept.push((key, RowCheck { line, text: text.to_owned() }));
        }
        true
    })?;
    let mut sample: Vec<RowCheck> = kept.into_iter().map(|(_, row)| row).collect();
    sample.sort();
    Ok((rows, sample))
}

/// The result of comparing a stored row with its recomputed row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Agreement {
    /// The rows agree in every column that can be compared.
    Same,
    /// The stored run timed out, which says nothing about the model.
    OutOfTime,
    /// The rows differ; holds the first column that does.
    Differs(Difference),
}

/// Recomputes rows of `runs.csv` and compares them with the stored rows.
pub struct RowVerifier<'o> {
    stored_inputs: &'o Origin,
    column_names: &'o [String],
    worker_cache: WorkerCache<'o>,
}

impl<'o> RowVerifier<'o> {
    /// Creates a verifier for one thread. `names` are the column names of the stored table.
    pub fn new(origin: &'o Origin, names: &'o [String], stop: &'o AtomicBool) -> RowVerifier<'o> {
        RowVerifier {
            stored_inputs: origin,
            column_names: names,
            worker_cache: WorkerCache::new(&origin.plan, None, stop),
        }
    }

    /// Returns the index of a row's design point, and its replicate; `None` if the point is unknown
    /// or the row is malformed.
    pub fn place(&self, row: &RowCheck) -> Option<(usize, u64)> {
        let cells = cells(&row.text);
        Some((self.stored_inputs.place(cells.get(1)?)?, cells.get(2)?.parse::<u64>().ok()?))
    }

    /// Recomputes and compares a row; `None` if its run was interrupted. A row whose stored run
    /// timed out is not run again.
    pub fn check(&mut self, row: &RowCheck) -> Option<Agreement> {
        if has_timed_out(row) {
            return Some(Agreement::OutOfTime);
        }
        if self.place(row).is_none() {
            return Some(Agreement::Differs(self.column_difference(
                row,
                1,
                "a point and a replicate of the experiment",
            )));
        }
        self.make(row).map(|(_, found)| found)
    }

    /// Simulates a row's run again, and returns the run and whether it matches the row; `None` if
    /// it was interrupted, or there is no such run.
    pub fn make(&mut self, row: &RowCheck) -> Option<(Run, Agreement)> {
        let (place, replicate) = self.place(row)?;
        let run = self.worker_cache.run(Job {
            point: u32::try_from(place).ok()?,
            replicate: u32::try_from(replicate).ok()?,
        })?;
        let line = self.stored_inputs.layout.row(&run);
        let found = if has_timed_out(row) {
            Agreement::OutOfTime
        } else {
            self.compare_row(row, line.trim_end_matches('\n'))
        };
        Some((run, found))
    }

    fn compare_row(&self, row: &RowCheck, line: &str) -> Agreement {
        if row.text == line {
            return Agreement::Same;
        }
        let written = cells(&row.text);
        let made: BTreeMap<String, String> =
            cells(&self.stored_inputs.layout.header).into_iter().zip(cells(line)).collect();
        // Another model has other run and point ids.
        let first = if self.stored_inputs.same_version() { 0 } else { 2 };
        let expected = |column: usize| match self.column_names.get(column) {
            // A metric of a newer version cannot be compared.
            Some(name) => made.get(name).map(String::as_str),
            None => Some("no such column"),
        };
        let differs = |column: usize| {
            let expected = expected(column)
                .filter(|expected| written.get(column).map(String::as_str) != Some(expected))?;
            Some(Agreement::Differs(self.column_difference(row, column, expected)))
        };
        (first..written.len().max(self.column_names.len()))
            .find_map(differs)
            .unwrap_or(Agreement::Same)
    }

    fn column_difference(&self, row: &RowCheck, column: usize, expected: &str) -> Difference {
        let written = cells(&row.text);
        let cell = |at: usize| written.get(at).cloned().unwrap_or_default();
        let name = self
            .column_names
            .get(column)
            .cloned()
            .unwrap_or_else(|| format!("column {}", column + 1));
        Difference {
            run_id: cell(0),
            line: row.line,
            column: name,
            found: cell(column),
            expected: expected.to_owned(),
        }
    }
}

fn has_timed_out(row: &RowCheck) -> bool {
    cells(&row.text).get(3).is_some_and(|status| status == Status::TimedOut.word())
}
