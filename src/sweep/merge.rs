//! Merges the rows of a sweep's shards, verbatim, into plan order.
//!
//! ```text
//!   shard 0 -\
//!   shard 1 --> next line of the shard whose run is due -> checked in parallel -> one writer
//!   shard 2 -/
//! ```
//!
//! Each shard is already in plan order, so no lookup is needed and memory does not grow with the
//! rows. The same holds for rows at reporting dates, if requested: quantiles over all runs cannot
//! be computed from those of the shards.

use super::Parts;
use super::line_reader::LineReader;
use crate::execution::run_loop::{Progress, RunContext};
use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::folder::{Entries, Layout, RAW, RUNS, Rows, raw_header};
use folkmoot_runs::plan::round::Round;
use folkmoot_runs::plan::{Job, Schedule};

use folkmoot_runs::variants::Halt;
use rayon::prelude::*;
use std::ops::Range;
use std::path::Path;
use std::sync::atomic::Ordering;

/// The number of batches that are read, and then parsed in parallel.
const BATCHES_AT_ONCE: u64 = 4;

/// The hint for shards whose rows do not fit together.
const RERUN_HINT: &str = "run the shards again with `--force`: they do not belong to one sweep";

/// Appends the rows of all shards in plan order.
///
/// # Errors
/// When a run is missing or there is one too many, and when the disk refuses.
pub(crate) fn merge(
    parts: &Parts,
    rows: &mut Rows,
    schedule: &mut Schedule,
    watch: &mut RunContext,
) -> Result<(), Halt> {
    let layout = rows.layout().clone();
    let dated = if layout.dated.is_empty() {
        Vec::new()
    } else {
        LineReader::of(&parts.tables(RAW), &raw_header(&layout))?
    };
    let mut readers = ShardReaders {
        is_sharded_by_point: schedule.plan().is_adaptive(),
        run_readers: LineReader::of(&parts.tables(RUNS), &layout.header)?,
        dated_row_readers: dated,
    };

    let target = schedule.target();
    loop {
        let round = schedule.round().clone();
        // A batch is a block of rows, if one begins with the round.
        let size = layout.rows_of_block() as u64;
        let aligned = rows.at_block();
        let n_batches = round.n_runs().div_ceil(size);

        for first in (0..n_batches).step_by(BATCHES_AT_ONCE as usize) {
            if watch.stop.load(Ordering::Relaxed) {
                return Err(Halt::Interruption);
            }

            let mut batches = Vec::new();
            for at in first..n_batches.min(first + BATCHES_AT_ONCE) {
                let jobs = at * size..round.n_runs().min((at + 1) * size);
                batches.push(readers.read_batch(&layout, parts, &round, jobs));
            }
            let parse = |batch: Result<RawRowBatch, Error>| {
                batch?.parse_rows(&layout, parts, target, aligned)
            };
            let parsed: Vec<_> =
                watch.pool.install(|| batches.into_par_iter().map(parse).collect());

            for batch in parsed {
                let ParsedRows { run_entries, target_values } = batch?;
                rows.append_all(&run_entries)?;
                for (at, run) in run_entries.heads.iter().enumerate() {
                    let value = target_values.get(at).copied().filter(|value| !value.is_nan());
                    schedule.see(run.point, value);
                    (watch.report)(Progress::New(run));
                }
            }
        }

        if !schedule.next_round() {
            return Ok(readers.ensure_exhausted(parts)?);
        }
    }
}

/// The readers of all shards.
struct ShardReaders {
    /// Whether all runs of a design point are in the same shard.
    is_sharded_by_point: bool,
    run_readers: Vec<LineReader>,
    /// The readers of each shard's rows at reporting dates; empty if there are no such rows.
    dated_row_readers: Vec<LineReader>,
}

impl ShardReaders {
    /// Returns an error if any shard has rows left after the merge.
    fn ensure_exhausted(&mut self, parts: &Parts) -> Result<(), Error> {
        let of_runs = self.run_readers.iter_mut().enumerate();
        for (number, lines) in of_runs.chain(self.dated_row_readers.iter_mut().enumerate()) {
            let folder = parts.folder(number);
            if lines.next().map_err(Error::io("read", folder))?.is_some() {
                let expected = "only the runs of this shard";
                return Err(refusal(folder, "more rows", expected, RERUN_HINT));
            }
        }
        Ok(())
    }

    fn read_batch(
        &mut self,
        layout: &Layout,
        parts: &Parts,
        round: &Round,
        jobs: Range<u64>,
    ) -> Result<RawRowBatch, Error> {
        let n = self.run_readers.len() as u64;
        let mut batch = RawRowBatch::default();
        for job in jobs.map(|idx| round.job(idx)) {
            let part = job.part(n, self.is_sharded_by_point) as usize;
            let dates = self
                .dated_row_readers
                .get_mut(part)
                .map_or(0, |_| layout.stems[job.point as usize].dates.len());

            let add = |lines: &mut LineReader, to: &mut Vec<u8>| {
                let line = lines.next().map_err(Error::io("read", parts.folder(part)))?;
                to.extend(line.ok_or_else(|| missing_run_error(layout, parts.folder(part), job))?);
                Ok::<(), Error>(())
            };
            add(&mut self.run_readers[part], &mut batch.run_lines)?;
            (0..dates).try_for_each(|_| {
                add(&mut self.dated_row_readers[part], &mut batch.dated_row_lines)
            })?;

            batch.job_line_spans.push((
                job,
                part,
                [batch.run_lines.len(), batch.dated_row_lines.len()],
            ));
        }
        Ok(batch)
    }
}

/// A batch of unparsed lines from the shards, in plan order.
#[derive(Default)]
struct RawRowBatch {
    run_lines: Vec<u8>,
    /// The lines of the runs' values at reporting dates.
    dated_row_lines: Vec<u8>,
    /// For each run, its job, its shard, and where its lines end in `run_lines` and
    /// `dated_row_lines`.
    job_line_spans: Vec<(Job, usize, [usize; 2])>,
}

impl RawRowBatch {
    /// Parses the lines, and checks that each belongs to the run that is due. `aligned` says that
    /// the batch starts a block of rows.
    fn parse_rows(
        self,
        layout: &Layout,
        parts: &Parts,
        target: Option<usize>,
        aligned: bool,
    ) -> Result<ParsedRows, Error> {
        let mut fields = Vec::with_capacity(self.job_line_spans.len() * layout.n_fields());
        let mut target_values = Vec::new();
        let [mut from, mut since] = [0, 0];

        for (job, part, [to, until]) in self.job_line_spans {
            let point = job.point as usize;
            let replicate = u64::from(job.replicate);
            let read = |fields: &mut Vec<u64>| {
                let line =
                    std::str::from_utf8(self.run_lines[from..to].strip_suffix(b"\n")?).ok()?;
                layout.read(line, point, replicate, fields)?;
                layout.read_dates(
                    std::str::from_utf8(&self.dated_row_lines[since..until]).ok()?,
                    point,
                    replicate,
                    fields,
                )
            };
            read(&mut fields).ok_or_else(|| missing_run_error(layout, parts.folder(part), job))?;
            let values = fields.len() - layout.n_values();
            target_values.extend(target.map(|column| f64::from_bits(fields[values + column])));
            [from, since] = [to, until];
        }

        Ok(ParsedRows {
            run_entries: layout.entries(self.run_lines, fields, aligned),
            target_values,
        })
    }
}

/// A batch of parsed and checked rows, ready to be appended.
struct ParsedRows {
    run_entries: Entries,
    /// Each row's value of the metric of the stopping rule; empty if there is no such rule.
    target_values: Vec<f64>,
}

/// Returns the error for a run that is missing from its shard.
fn missing_run_error(layout: &Layout, folder: &Path, job: Job) -> Error {
    let found = format!(
        "no replicate {} of point {}",
        job.replicate, layout.stems[job.point as usize].point
    );
    refusal(folder, found, "every run in its shard", RERUN_HINT)
}
