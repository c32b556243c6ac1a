//! The folder of a record: the names of its files, and its manifest.

mod manifest;

pub(crate) use manifest::{Manifest, StoredPoll};

use crate::record::Record;
use folkmoot_scenario_file::input::interrupted::wait_for_writer;
use std::path::Path;

pub(crate) const PROPOSALS: &str = "proposals.csv";
pub(crate) const BALLOTS: &str = "ballots.csv";
pub(crate) const HOLDERS: &str = "holders.csv";
pub(crate) const PROBLEMS: &str = "problems.csv";
pub(crate) const RULE: &str = "rule.toml";

/// The entry in `problems.csv` for a proposal that cannot be counted.
pub(crate) const LEFT_OUT: &str = "left_out";

/// Returns the decimal mark of a stored table, unless a spreadsheet has saved it with another
/// separator.
pub(crate) fn decimal_mark(table: &[u8]) -> Option<char> {
    table.iter().find(|byte| b",;\t\n".contains(byte)).filter(|byte| **byte == b',').map(|_| '.')
}

impl Record {
    /// The names of the files that [`Record::open`] reads, beside [`Record::MANIFEST`].
    pub const FILES: [&str; 5] = [PROPOSALS, BALLOTS, HOLDERS, PROBLEMS, RULE];

    /// The name of the file that gives a record's format, its files and its polls. Records of
    /// Folkmoot 0.1.0 have none.
    pub const MANIFEST: &str = manifest::NAME;

    /// The name of the file with the rule in force.
    pub const RULE: &str = RULE;

    /// Returns whether a folder holds a record.
    pub fn is_in(folder: &Path) -> bool {
        [PROPOSALS, BALLOTS].iter().all(|name| folder.join(name).is_file())
    }
}

/// Returns whether a folder holds a record with a manifest, or an import into it has not ended.
pub(crate) fn is_stored(folder: &Path) -> bool {
    wait_for_writer(&folder.join(PROPOSALS)).is_err()
        || folder.join(Record::MANIFEST).exists() && Record::is_in(folder)
}
