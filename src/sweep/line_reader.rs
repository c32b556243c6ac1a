//! Reads a table line by line, opening its file only for each chunk: a process may not be able to
//! keep a thousand shards open.

use folkmoot_runs::error::{Error, refusal};
use std::fs::File;
use std::io::{self, BufRead, Read, Seek, SeekFrom};
use std::path::PathBuf;

/// The approximate bytes that the buffers of all readers take together.
const TOTAL_BUFFER_BYTES: usize = 8 << 20;
const MIN_BUFFER_BYTES: usize = 16 << 10;

/// A buffered reader of a table's lines that keeps no file open between chunks.
pub(crate) struct LineReader {
    path: PathBuf,
    /// The position in the file at which the next chunk begins.
    file_offset: u64,
    /// The current chunk of the file.
    buffer: Vec<u8>,
    /// The position in `buffer` at which the next line begins.
    line_start: usize,
    chunk_bytes: usize,
}

impl LineReader {
    /// Opens a reader for each table, positioned after its header.
    ///
    /// # Errors
    /// When a table cannot be read, or its first line is not `header`.
    pub(crate) fn of(tables: &[PathBuf], header: &str) -> Result<Vec<LineReader>, Error> {
        let chunk_bytes = (TOTAL_BUFFER_BYTES / tables.len().max(1)).max(MIN_BUFFER_BYTES);
        let open = |path: &PathBuf| {
            let mut lines = LineReader {
                path: path.clone(),
                file_offset: 0,
                buffer: Vec::new(),
                line_start: 0,
                chunk_bytes,
            };
            if lines.next().map_err(Error::io("read", path))? != Some(header.as_bytes()) {
                let hint = "run the shard again with `--force`";
                return Err(refusal(
                    path,
                    "rows with other columns",
                    "rows of this experiment",
                    hint,
                ));
            }
            Ok(lines)
        };
        tables.iter().map(open).collect()
    }

    /// Returns the next line with its line break; `None` after the last complete line.
    pub(crate) fn next(&mut self) -> io::Result<Option<&[u8]>> {
        let mut length = first_line_length(&self.buffer[self.line_start..])?;
        while length.is_none() && self.refill_buffer()? {
            length = first_line_length(&self.buffer[self.line_start..])?;
        }
        let Some(length) = length else { return Ok(None) };
        self.line_start += length;
        Ok(Some(&self.buffer[self.line_start - length..self.line_start]))
    }

    /// Drops the consumed lines from the buffer and appends the next chunk. Returns `false` at the
    /// end of the file.
    fn refill_buffer(&mut self) -> io::Result<bool> {
        self.buffer.drain(..self.line_start);
        self.line_start = 0;
        let mut file = File::open(&self.path)?;
        file.seek(SeekFrom::Start(self.file_offset))?;
        let read = file.take(self.chunk_bytes as u64).read_to_end(&mut self.buffer)?;
        self.file_offset += read as u64;
        Ok(read > 0)
    }
}

/// Returns the length of the first line including its line break; `None` if `bytes` has no complete
/// line.
fn first_line_length(bytes: &[u8]) -> io::Result<Option<usize>> {
    let mut rest = bytes;
    let length = rest.skip_until(b'\n')?;
    Ok(bytes[..length].ends_with(b"\n").then_some(length))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_come_out_whole_whatever_the_pieces() {
        let place = tempfile::tempdir().expect("a folder can be made");
        let path = place.path().join("table");
        let text: String = (0..200).map(|n| format!("{}\n", "x".repeat(n))).collect();
        std::fs::write(&path, format!("head\n{text}torn")).expect("it can be written");
        let mut lines = LineReader::of(std::slice::from_ref(&path), "head\n")
            .unwrap_or_else(|error| panic!("{error}"));
        let mut only = lines.remove(0);
        only.chunk_bytes = 7;
        let mut found = Vec::new();
        while let Some(line) = only.next().expect("it can be read") {
            found.extend(line);
        }
        assert_eq!(String::from_utf8(found).ok(), Some(text), "a line without an end is none");
        assert!(LineReader::of(std::slice::from_ref(&path), "tail\n").is_err());
    }
}
