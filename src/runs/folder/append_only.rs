//! An append-only file, and the length of it known to be complete.

use super::atomic_write;
use crate::error::Error;
use std::fs::File;
use std::io::{self, Seek, SeekFrom, Write};
use std::path::PathBuf;

/// A file that grows at its end.
pub(crate) struct AppendOnlyFile {
    /// The path of the file.
    pub path: PathBuf,
    file: File,
    /// The length, in bytes, up to which the file is known to be complete.
    complete_length: u64,
}

impl AppendOnlyFile {
    /// Opens or creates a file. None of its content counts as complete yet.
    ///
    /// # Errors
    /// When the disk refuses.
    pub(crate) fn open(path: PathBuf) -> Result<AppendOnlyFile, Error> {
        let file = atomic_write::open(&path)?;
        Ok(AppendOnlyFile { path, file, complete_length: 0 })
    }

    /// Appends `bytes` entirely, or not at all if the write fails. Nothing is buffered, so a crash
    /// can lose only the bytes being written.
    ///
    /// # Errors
    /// When the disk refuses.
    pub(crate) fn add(&mut self, bytes: &[u8]) -> Result<(), Error> {
        if let Err(error) = self.file.write_all(bytes) {
            // The first error is the one to report.
            let _ = self.truncate_to(self.complete_length);
            return Err(Error::io("write", &self.path)(error));
        }
        self.complete_length += bytes.len() as u64;
        Ok(())
    }

    /// Fills the buffer from a place in the file. Several threads may do so at once.
    ///
    /// # Errors
    /// When the disk refuses, and at the end of the file.
    pub(crate) fn read_at(&self, start: u64, buffer: &mut [u8]) -> io::Result<()> {
        #[cfg(unix)]
        let read = std::os::unix::fs::FileExt::read_exact_at(&self.file, buffer, start);
        #[cfg(not(unix))]
        let read = File::open(&self.path).and_then(|mut file| {
            file.seek(SeekFrom::Start(start))?;
            io::Read::read_exact(&mut file, buffer)
        });
        read
    }

    /// Truncates the file to `length` bytes, which then count as complete.
    ///
    /// # Errors
    /// When the disk refuses.
    pub(crate) fn truncate_to(&mut self, length: u64) -> Result<(), Error> {
        let cut = self.file.set_len(length).and_then(|()| self.file.seek(SeekFrom::Start(length)));
        self.complete_length = cut.map_err(Error::io("shorten", &self.path))?;
        Ok(())
    }
}
