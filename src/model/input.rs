//! Size limits of input files, and reading that stops at the limit.

use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;

/// Bytes in a megabyte.
const MB: u64 = 1_000_000;

/// Rows of a table of members or seats, not counting blank rows. All tables of one scenario share this limit.
pub const MAX_ROWS: usize = 500_000;

/// Cells of a table: rows times columns.
pub const MAX_CELLS: usize = 3_000_000;

/// Bytes of one cell of a table. A spreadsheet holds 32 767 characters.
pub const MAX_CELL_BYTES: usize = 200_000;

/// The size limit of one kind of file.
#[derive(Clone, Copy, Debug)]
pub struct Limit {
    megabytes: u64,
    hint: &'static str,
}

impl Limit {
    /// Scenarios and experiments. Parsed TOML takes up to a hundred times the memory of its text.
    pub const TOML: Limit = Limit {
        megabytes: 2,
        hint: "check that this is the right file; long lists go into a CSV file: `table = \"members.csv\"` in a scenario, \
               `design = { table = \"points.csv\" }` in an experiment",
    };

    /// CSV tables of members, seats and design points.
    pub const TABLE: Limit = Limit { megabytes: 32, hint: "remove the rows and columns that are not needed" };

    /// Files without long lists: limits of `stress --gate`, test vectors, manifests.
    pub const SMALL: Limit = Limit { megabytes: 2, hint: "check that this is the right file, or split it" };

    /// Files that Folkmoot wrote into an output folder, where a scenario or experiment has its tables written out.
    pub const STORED: Limit = Limit { megabytes: 100, hint: "Folkmoot writes no such file: restore it from a copy" };

    /// Returns the limit of the scenario or experiment at `path`, which is higher in an output folder.
    pub fn of_toml(path: &Path) -> Limit {
        let is_stored = ["manifest.json", ".written"].iter().any(|name| path.with_file_name(name).is_file());
        if is_stored { Limit::STORED } else { Limit::TOML }
    }

    /// Reads a file. A pipe or device, whose size is unknown, is read no further than the limit.
    ///
    /// # Errors
    /// When the file cannot be read, and with a [`TooLarge`] inside when it exceeds the limit.
    pub fn read(self, path: &Path) -> io::Result<Vec<u8>> {
        let max = self.megabytes * MB;
        let too_large = |found: String| {
            let expected = format!("a file of at most {} MB", self.megabytes);
            io::Error::new(ErrorKind::FileTooLarge, TooLarge { expected, found, hint: self.hint })
        };
        let file = File::open(path)?;
        let size = file.metadata()?.len();
        if size > max {
            return Err(too_large(format!("{size} bytes")));
        }
        let mut bytes = Vec::with_capacity(size as usize);
        file.take(max + 1).read_to_end(&mut bytes)?;
        if bytes.len() as u64 > max { Err(too_large("a longer one".to_owned())) } else { Ok(bytes) }
    }

    /// Reads a file as UTF-8 text.
    ///
    /// # Errors
    /// As [`Limit::read`], and when the file is not UTF-8.
    pub fn read_text(self, path: &Path) -> io::Result<String> {
        String::from_utf8(self.read(path)?).map_err(|error| io::Error::new(ErrorKind::InvalidData, error.utf8_error()))
    }
}

/// Reads a scenario or an experiment.
///
/// # Errors
/// As [`Limit::read_text`].
pub fn read_toml(path: &Path) -> io::Result<String> {
    Limit::of_toml(path).read_text(path)
}

/// The parts of the error message for a file that exceeds its limit.
#[derive(Debug, thiserror::Error)]
#[error("expected {expected}, found {found}")]
pub struct TooLarge {
    /// The limit.
    pub expected: String,
    /// The size of the file.
    pub found: String,
    /// A suggested fix.
    pub hint: &'static str,
}

impl TooLarge {
    /// Returns the details of an error of [`Limit::read`], if its cause is the size of the file.
    pub fn of(error: &io::Error) -> Option<&TooLarge> {
        error.get_ref()?.downcast_ref()
    }
}
