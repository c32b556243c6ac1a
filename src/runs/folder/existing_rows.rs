//! Looks up, by run, the existing rows of a finished sweep that is being extended.

use super::file_names::{EARLIER, RUNS};
use super::{Layout, atomic_write, journal};
use crate::error::{Error, refusal};
use crate::{Run, Status, run_id, seal};
use std::fs::File;
use std::io::{BufRead, BufReader, BufWriter, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};

/// An index, by run id, of the rows that a sweep had before it was extended.
pub struct ExistingRows {
    path: Option<PathBuf>,
    /// Each run's id as a number, and the byte offset of its line; sorted.
    offsets_by_run_hash: Vec<(u64, u64)>,
}

impl ExistingRows {
    /// Indexes the rows of the table at `path`, whose first line must be `header`.
    ///
    /// # Errors
    /// When the file cannot be read or has other columns.
    pub fn find(path: PathBuf, header: &str) -> Result<ExistingRows, Error> {
        let mut offsets_by_run_hash = Vec::new();
        let mut reader = BufReader::new(File::open(&path).map_err(Error::io("read", &path))?);
        let mut line = String::new();
        let mut place = reader.read_line(&mut line).map_err(Error::io("read", &path))? as u64;
        if line != header {
            let hint = "`--force` replaces the results, `--out DIR` writes elsewhere";
            return Err(refusal(&path, "rows with other columns", "rows of this experiment", hint));
        }
        loop {
            line.clear();
            let length = reader.read_line(&mut line).map_err(Error::io("read", &path))? as u64;
            // A line without an end was being written.
            let Some(hash) = line.get(..16).filter(|_| line.ends_with('\n')).and_then(parse_run_id)
            else {
                break;
            };
            offsets_by_run_hash.push((hash, place));
            place += length;
        }
        offsets_by_run_hash.sort_unstable();
        Ok(ExistingRows { path: Some(path), offsets_by_run_hash })
    }

    /// Returns an empty index, for a sweep with no rows to reuse.
    pub fn none() -> ExistingRows {
        ExistingRows { path: None, offsets_by_run_hash: Vec::new() }
    }

    /// Returns a reader with which one thread looks up rows of this layout.
    pub fn reader<'e>(&'e self, layout: &'e Layout) -> Lookup<'e> {
        Lookup { existing_rows: self, row_layout: layout, reader: None, line_buffer: String::new() }
    }

    /// Copies the rows of a folder's `runs.csv` to `runs.earlier`, with checksums, for reuse while
    /// the sweep is extended. Rows that an earlier extension left there are kept.
    ///
    /// # Errors
    /// When those have other columns, or the disk refuses.
    pub fn keep(folder: &Path) -> Result<(), Error> {
        let rows = folder.join(RUNS);
        let place = folder.join(EARLIER);
        let read = || Error::io("read", &rows);
        let mut reader = BufReader::new(File::open(&rows).map_err(read())?);
        let mut line = String::new();
        reader.read_line(&mut line).map_err(read())?;

        let before = if place.is_file() {
            ExistingRows::find(place.clone(), &line)?
        } else {
            ExistingRows::none()
        };

        atomic_write::replace_with(&place, super::permissions::of_file(&rows), |file| {
            let mut out = BufWriter::new(file);
            let write = || Error::io("write", &place);
            match &before.path {
                Some(old) => {
                    File::open(old).and_then(|mut old| std::io::copy(&mut old, &mut out)).map(drop)
                }
                None => out.write_all(line.as_bytes()),
            }
            .map_err(write())?;

            loop {
                line.clear();
                reader.read_line(&mut line).map_err(read())?;
                let Some(row) = line.strip_suffix('\n') else { break };
                let Some(hash) = row.get(..16).and_then(parse_run_id) else { break };
                if before.line_offset(hash).is_none() {
                    writeln!(out, "{row}{CHECKSUM_SEPARATOR}{}", seal(row)).map_err(write())?;
                }
            }
            out.flush().map_err(write())
        })
    }

    /// Returns the path of the file that [`ExistingRows::keep`] left in a folder, if there is one.
    pub fn kept(folder: &Path) -> Option<PathBuf> {
        Some(folder.join(EARLIER)).filter(|path| path.is_file())
    }

    fn line_offset(&self, wanted: u64) -> Option<u64> {
        let at = self.offsets_by_run_hash.partition_point(|(hash, _)| *hash < wanted);
        self.offsets_by_run_hash
            .get(at)
            .filter(|(hash, _)| *hash == wanted)
            .map(|(_, place)| *place)
    }
}

/// The character between a kept row and its checksum. A row whose checksum is wrong is run again.
const CHECKSUM_SEPARATOR: char = '|';

fn parse_run_id(id: &str) -> Option<u64> {
    u64::from_str_radix(id, 16).ok()
}

/// One thread's reader of the rows in an `ExistingRows` index.
pub struct Lookup<'e> {
    existing_rows: &'e ExistingRows,
    row_layout: &'e Layout,
    reader: Option<BufReader<File>>,
    line_buffer: String,
}

impl Lookup<'_> {
    /// Returns the stored run of a replicate at the design point with index `number` and id
    /// `point`; `None` if it is missing, corrupt or had timed out.
    pub fn run(&mut self, number: usize, point: &str, replicate: u64) -> Option<Run> {
        if self.existing_rows.offsets_by_run_hash.is_empty() {
            return None;
        }
        let id = run_id(point, replicate);
        let place = self.existing_rows.line_offset(parse_run_id(&id)?)?;
        if self.reader.is_none() {
            self.reader = File::open(self.existing_rows.path.as_ref()?).ok().map(BufReader::new);
        }
        let reader = self.reader.as_mut()?;
        reader.seek(SeekFrom::Start(place)).ok()?;
        self.line_buffer.clear();
        reader.read_line(&mut self.line_buffer).ok()?;
        let (row, _) = self
            .line_buffer
            .trim_end()
            .rsplit_once(CHECKSUM_SEPARATOR)
            .filter(|(row, found)| *found == seal(row))?;
        let mut fields = Vec::new();
        self.row_layout.read(row, number, replicate, &mut fields)?;
        // What ran out of time may do better now.
        journal::decode_run(&fields, self.row_layout.n_metrics)
            .filter(|run| run.status != Status::TimedOut)
    }
}
