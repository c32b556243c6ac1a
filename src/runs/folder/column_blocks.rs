//! Columnar storage for an unfinished experiment: blocks of a fixed number of rows, each stored
//! column by column.
//!
//! ```text
//!   file:   "folkmoot" | n_values | block | block | ...
//!   block:  length in words | place, value of each field | column | column | ... | checksum
//! ```
//!
//! Every field is 8 bytes, little-endian, as in the journal: point, replicate, status, then values;
//! a missing value is NaN. A column that is constant in a block has no place (offset), only its
//! value. Places count words from the start of the block.
//!
//! # Why
//! The final tables are built by column. Reading a column from rows touches every row for eight
//! bytes; from blocks it takes a few reads, so memory stays constant and millions of rows are read
//! once. Half the columns of a typical block are constant or empty.

use super::append_only::AppendOnlyFile;
use super::journal::{self, HEADER_LEN, KEY_FIELDS};
use crate::error::Error;
use std::fs::File;
use std::io::{self, Seek, SeekFrom};
use std::ops::Range;
use std::path::PathBuf;

/// The approximate largest size of a block, in bytes. A block still has at least [`MIN_BLOCK_ROWS`]
/// rows: shorter columns would not be worth a read.
const TARGET_BLOCK_BYTES: usize = 1 << 20;
const MIN_BLOCK_ROWS: usize = 64;

/// The file of column blocks of a running experiment.
pub(crate) struct Blocks {
    file: AppendOnlyFile,
    /// The number of fields in a row: point, replicate, status and values.
    n_fields: usize,
    /// The number of rows in each block.
    rows_per_block: usize,
    /// The byte offset at which each block ends.
    ends: Vec<u64>,
}

impl Blocks {
    /// Opens the file of rows of `n_values` values; no block of it is known to be whole yet.
    ///
    /// # Errors
    /// When the disk refuses.
    pub(crate) fn open(path: PathBuf, n_values: usize) -> Result<Blocks, Error> {
        let n_fields = KEY_FIELDS + n_values;
        Ok(Blocks {
            file: AppendOnlyFile::open(path)?,
            n_fields,
            rows_per_block: rows(n_fields),
            ends: Vec::new(),
        })
    }

    /// Returns the number of rows in each block.
    pub(crate) fn rows(&self) -> usize {
        self.rows_per_block
    }

    /// Returns the number of blocks written or read so far.
    pub(crate) fn n_blocks(&self) -> usize {
        self.ends.len()
    }

    /// Appends a full block that [`encode_block`] has made.
    ///
    /// # Errors
    /// When the disk refuses; the file then ends with the block before.
    pub(crate) fn push(&mut self, block: &[u8]) -> Result<(), Error> {
        if self.ends.is_empty() {
            self.file.truncate_to(0)?;
            self.file.add(&journal::header(self.n_fields - KEY_FIELDS))?;
        }
        self.file.add(block)?;
        self.ends.push(self.block_offset(self.n_blocks()) + block.len() as u64);
        Ok(())
    }

    /// Reads the next block of the file, and adds it to the known blocks. Returns its fields row by
    /// row; `None` if the block is missing or corrupt.
    ///
    /// # Errors
    /// When the file cannot be read.
    pub(crate) fn read_next(&mut self) -> io::Result<Option<Vec<u64>>> {
        let mut file = File::open(&self.file.path)?;
        let mut head = [0; HEADER_LEN as usize];
        if !journal::read_exact_or_eof(&mut file, &mut head)?
            || head != journal::header(self.n_fields - KEY_FIELDS)
        {
            return Ok(None);
        }

        let start = self.block_offset(self.n_blocks());
        file.seek(SeekFrom::Start(start))?;
        let mut first = [0; 8];
        let most = (2 + self.n_fields * (2 + self.rows_per_block)) as u64;
        let length = if journal::read_exact_or_eof(&mut file, &mut first)? {
            u64::from_le_bytes(first)
        } else {
            0
        };
        if length < 2 + 2 * self.n_fields as u64 || length > most {
            return Ok(None);
        }

        let mut bytes = vec![0; 8 * (length as usize - 1)];
        if !journal::read_exact_or_eof(&mut file, &mut bytes)? {
            return Ok(None);
        }
        let words: Vec<u64> =
            std::iter::once(length).chain(journal::decode_words(&bytes)).collect();
        let Some(body) = journal::verify_checksum(&words) else { return Ok(None) };

        let mut rows = vec![0; self.rows_per_block * self.n_fields];
        for (field, [place, value]) in
            body[1..].as_chunks::<2>().0[..self.n_fields].iter().enumerate()
        {
            for row in 0..self.rows_per_block {
                rows[row * self.n_fields + field] =
                    if *place == 0 { *value } else { body[*place as usize + row] };
            }
        }

        self.ends.push(start + 8 * length);
        Ok(Some(rows))
    }

    /// Drops the last block from the known blocks, for when its rows fail validation.
    pub(crate) fn forget_last(&mut self) {
        self.ends.pop();
    }

    /// Truncates the file after the last known block.
    ///
    /// # Errors
    /// When the disk refuses.
    pub(crate) fn truncate_to_known_blocks(&mut self) -> Result<(), Error> {
        self.file.truncate_to(if self.ends.is_empty() {
            0
        } else {
            self.block_offset(self.n_blocks())
        })
    }

    /// Appends the values of columns of some blocks, one vector for each; NaN where a row has none.
    ///
    /// # Errors
    /// When the file cannot be read.
    pub(crate) fn columns(
        &self,
        blocks: Range<usize>,
        columns: &Range<usize>,
        values: &mut [Vec<f64>],
    ) -> Result<(), Error> {
        let read_at = |start: u64, buffer: &mut [u8]| {
            self.file.read_at(start, buffer).map_err(Error::io("read", &self.file.path))
        };

        // Columns that follow each other lie side by side: one reading for their places, and one
        // for all of them.
        let mut places = vec![0; 16 * columns.len()];
        let mut bytes = Vec::new();
        for start in blocks.map(|block| self.block_offset(block)) {
            read_at(start + 8 * (1 + 2 * (columns.start + KEY_FIELDS) as u64), &mut places)?;
            let words: Vec<u64> = journal::decode_words(&places).collect();
            let (places, _) = words.as_chunks::<2>();

            let laid = places.iter().map(|[place, _]| *place).filter(|place| *place > 0);
            if let (Some(first), Some(last)) = (laid.clone().min(), laid.max()) {
                bytes.resize(8 * ((last - first) as usize + self.rows_per_block), 0);
                read_at(start + 8 * first, &mut bytes)?;
            }

            let mut laid = bytes.chunks_exact(8 * self.rows_per_block);
            for ([place, value], values) in places.iter().zip(values.iter_mut()) {
                let column = if *place > 0 { laid.next() } else { None };
                match column {
                    Some(column) => {
                        values.extend(journal::decode_words(column).map(f64::from_bits))
                    }
                    None => {
                        values.resize(values.len() + self.rows_per_block, f64::from_bits(*value))
                    }
                }
            }
        }
        Ok(())
    }

    /// Returns the byte offset at which a block begins. `block` may be one past the last.
    fn block_offset(&self, block: usize) -> u64 {
        if block == 0 { HEADER_LEN } else { self.ends[block - 1] }
    }
}

/// Returns the number of rows in a block whose rows have `fields` fields.
pub(crate) fn rows(fields: usize) -> usize {
    (TARGET_BLOCK_BYTES / (8 * fields)).max(MIN_BLOCK_ROWS)
}

/// Encodes rows of `fields` words each as one block: column by column, with constant columns stored
/// once, and a checksum.
pub(crate) fn encode_block(rows: &[u64], fields: usize) -> Vec<u8> {
    let first = &rows[..fields];
    let n = rows.len() / fields;
    let mut differs = vec![false; fields];
    for row in rows.chunks_exact(fields) {
        differs
            .iter_mut()
            .zip(row.iter().zip(first))
            .for_each(|(differs, (word, first))| *differs |= word != first);
    }

    let mut columns = Vec::with_capacity(fields);
    let mut length = 1 + 2 * fields;
    for (differs, value) in differs.iter().zip(first) {
        columns.push(if *differs { (length as u64, 0) } else { (0, *value) });
        length += if *differs { n } else { 0 };
    }
    let mut words = vec![0; length];
    words[0] = length as u64 + 1;
    for (field, (place, value)) in columns.iter().enumerate() {
        (words[1 + 2 * field], words[2 + 2 * field]) = (*place, *value);
    }

    // Eight rows at a time: what they write of a column lies side by side.
    for (eight, group) in rows.chunks(8 * fields).enumerate() {
        for (field, (place, _)) in columns.iter().enumerate().filter(|(_, (place, _))| *place > 0) {
            let places = words[*place as usize + 8 * eight..].iter_mut();
            group[field..]
                .iter()
                .step_by(fields)
                .zip(places)
                .for_each(|(word, place)| *place = *word);
        }
    }

    let mut bytes = Vec::with_capacity(8 * (words.len() + 1));
    journal::append_with_checksum(&words, &mut bytes);
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns one block's worth of test rows, whose first value is always NaN.
    fn rows(blocks: &Blocks, from: u64) -> Vec<u64> {
        let word = |at: u64| if at % 5 == 3 { f64::NAN } else { (from + at) as f64 };
        (0..(blocks.rows_per_block * blocks.n_fields) as u64).map(word).map(f64::to_bits).collect()
    }

    #[test]
    fn columns_come_out_in_the_order_of_rows() {
        let place = tempfile::tempdir().expect("a folder can be made");
        let mut blocks = Blocks::open(place.path().join("blocks"), 2).expect("it can be made");
        let first = rows(&blocks, 0);
        let second = rows(&blocks, 7);
        blocks.push(&encode_block(&first, 5)).expect("there is room");
        blocks.push(&encode_block(&second, 5)).expect("there is room");
        let mut again = Blocks::open(place.path().join("blocks"), 2).expect("it is there");
        assert_eq!(again.read_next().expect("it can be read"), Some(first.clone()));
        assert_eq!(again.read_next().expect("it can be read"), Some(second.clone()));
        assert_eq!((again.read_next().expect("it can be read"), again.n_blocks()), (None, 2));
        for blocks in [&blocks, &again] {
            columns_are(blocks, &first, &second);
        }
    }

    fn columns_are(blocks: &Blocks, first: &[u64], second: &[u64]) {
        let mut values = [Vec::new(), Vec::new()];
        blocks.columns(0..2, &(0..2), &mut values).expect("it can be read");
        let expected = |column: usize| -> Vec<u64> {
            let rows = first.chunks(5).chain(second.chunks(5));
            rows.map(|row| row[3 + column]).collect()
        };
        for (column, values) in values.iter().enumerate() {
            assert_eq!(
                values.iter().map(|value| value.to_bits()).collect::<Vec<u64>>(),
                expected(column)
            );
        }
    }

    #[test]
    fn a_failed_read_names_the_file_of_blocks() {
        let place = tempfile::tempdir().expect("a folder can be made");
        let file = place.path().join("blocks");
        let mut blocks = Blocks::open(file.clone(), 2).expect("it can be made");
        blocks.push(&encode_block(&rows(&blocks, 0), 5)).expect("there is room");
        std::fs::write(&file, "").expect("it can be emptied");

        let read = blocks.columns(0..1, &(0..1), &mut [Vec::new()]);
        assert!(matches!(read, Err(Error::Io { path, .. }) if path == file));
    }

    #[test]
    fn a_torn_block_is_none_and_can_be_cut_off() {
        let place = tempfile::tempdir().expect("a folder can be made");
        let path = place.path().join("blocks");
        let mut blocks = Blocks::open(path.clone(), 2).expect("it can be made");
        let full = rows(&blocks, 3);
        blocks.push(&encode_block(&full, 5)).expect("there is room");
        blocks.push(&encode_block(&full, 5)).expect("there is room");
        let mut bytes = std::fs::read(&path).expect("it is there");
        let last = bytes.len() - 30;
        bytes[last] ^= 1;
        std::fs::write(&path, &bytes).expect("it can be written");
        let mut again = Blocks::open(path.clone(), 2).expect("it is there");
        assert_eq!(again.read_next().expect("it can be read"), Some(full.clone()));
        assert_eq!(again.read_next().expect("it can be read"), None);
        again.truncate_to_known_blocks().expect("it can be cut");
        again.push(&encode_block(&full, 5)).expect("there is room");
        again.forget_last();
        assert_eq!(again.read_next().expect("it can be read"), Some(full));
        let mut other = Blocks::open(path, 3).expect("it is there");
        assert_eq!(other.read_next().expect("it can be read"), None, "rows of another shape");
    }
}
