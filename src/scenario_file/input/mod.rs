//! Input files: their size limits, and the encodings in which people save text.

mod encoding;
#[cfg(feature = "files")]
mod files;
#[cfg(feature = "files")]
pub mod interrupted;
#[cfg(feature = "files")]
mod stored_copies;

pub use encoding::{Decoded, decode};
#[cfg(feature = "files")]
pub(crate) use files::read_table;
#[cfg(feature = "files")]
pub use files::{read_toml, unreadable};

use crate::problem::Problem;
use std::io;

/// Bytes in a megabyte.
const BYTES_PER_MB: u64 = 1_000_000;

const ZIP_SIGNATURE: &[u8] = b"PK\x03\x04";
pub(crate) const XLS_SIGNATURE: &[u8] = &[0xD0, 0xCF, 0x11, 0xE0];

#[cfg(any(feature = "files", feature = "workbooks"))]
pub(crate) const LARGE_WORKBOOK_HINT: &str =
    "remove the sheets, rows and pictures that are not needed, or save the table as `CSV UTF-8`";

/// Most rows in a table of members or seats, not counting blank rows. All tables of one scenario
/// share this limit.
pub const MAX_ROWS: usize = 500_000;

/// Most cells in a table: rows times columns.
pub const MAX_CELLS: usize = 3_000_000;

/// Most bytes in one cell of a table. A spreadsheet's cell holds 32 767 characters.
pub const MAX_CELL_BYTES: usize = 200_000;

/// The size limit of one kind of file.
#[derive(Clone, Copy, Debug)]
pub struct Limit {
    megabytes: u64,
    hint: &'static str,
}

impl Limit {
    /// Scenarios and experiments.
    pub const TOML: Limit = Limit {
        megabytes: 2,
        hint: "check that this is the right file; long lists go into a CSV file: `table = \"members.csv\"` in a scenario, \
               `design = { table = \"points.csv\" }` in an experiment",
    };

    /// CSV tables of members, seats and design points.
    pub const TABLE: Limit =
        Limit { megabytes: 32, hint: "remove the rows and columns that are not needed" };

    /// Exports of ballots, and the tables of a voting record.
    pub const RECORD: Limit =
        Limit { megabytes: 1000, hint: "split it into several files, and import them together" };

    /// Files without long lists: limits of `stress --gate`, test vectors, manifests.
    pub const SMALL: Limit =
        Limit { megabytes: 2, hint: "check that this is the right file, or split it" };

    /// Files that Folkmoot wrote into an output folder, where a scenario or experiment has its
    /// tables written out.
    pub const STORED: Limit = Limit {
        megabytes: 100,
        hint: "Folkmoot never writes a file this large: restore it from a copy",
    };

    /// Refuses a file of `size` bytes that exceeds the limit.
    pub(crate) fn check_size(self, size: u64) -> Result<(), TooLarge> {
        if size > self.megabytes * BYTES_PER_MB {
            Err(self.exceeded_by(format!("{size} bytes")))
        } else {
            Ok(())
        }
    }

    fn exceeded_by(self, found: String) -> TooLarge {
        TooLarge {
            expected: format!("a file of at most {} MB", self.megabytes),
            found,
            hint: self.hint,
        }
    }
}

/// Returns whether the bytes begin like a ZIP archive or an old Excel file.
pub fn is_workbook(bytes: &[u8]) -> bool {
    bytes.starts_with(ZIP_SIGNATURE) || bytes.starts_with(XLS_SIGNATURE)
}

#[cfg(any(feature = "files", feature = "workbooks"))]
pub(crate) fn check_workbook_size(size: u64) -> Result<(), TooLarge> {
    const MAX_WORKBOOK_MB: u64 = 32;
    if size <= MAX_WORKBOOK_MB * BYTES_PER_MB {
        return Ok(());
    }
    let expected = format!("a workbook of at most {MAX_WORKBOOK_MB} MB");
    Err(TooLarge { expected, found: format!("{size} bytes"), hint: LARGE_WORKBOOK_HINT })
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
    /// Converts the error into a problem of the file that messages call `shown`.
    pub(crate) fn problem(&self, shown: &str) -> Problem {
        Problem::of_file(shown, self.to_string()).hint(self.hint)
    }

    /// Returns the details of an error of reading a file, if its cause is the size of the file.
    pub fn of(error: &io::Error) -> Option<&TooLarge> {
        error.get_ref()?.downcast_ref()
    }
}
