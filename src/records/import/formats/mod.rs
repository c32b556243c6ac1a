//! The exports that need no mapping. Each reader returns whether the table is of its format.

mod governor;
mod loomio;
mod snapshot;
mod tally;

pub use loomio::read_poll as read_loomio_poll;
pub use snapshot::SnapshotMark;

use super::draft::Draft;
use super::mapping::Mapping;
use crate::table::Table;
use folkmoot_model::scenario::Problems;

/// Where a proposal comes from, for the formats that must know it when all files are read.
#[derive(Default)]
pub enum Origin {
    #[default]
    Other,
    Snapshot(Box<snapshot::Stated>),
    Loomio(loomio::Export),
}

type Reader = fn(&Table, &Mapping, &mut Draft) -> Result<bool, Problems>;

const READERS: [(&str, Reader); 6] = [
    ("Loomio", loomio::read_group),
    ("Tally", tally::read_votes),
    ("Tally", tally::read_proposals),
    ("Governor events", governor::read_events),
    ("Snapshot", snapshot::read_votes),
    ("Snapshot", snapshot::read_proposals),
];

/// Headings by which a header is told from the titles above it, as [`crate::table::plain_name`] spells them.
pub const HEADINGS: [&str; 18] = [
    "proposal",
    "proposalid",
    "motion",
    "resolution",
    "voter",
    "member",
    "address",
    "choice",
    "vote",
    "weight",
    "votingpower",
    "support",
    "votes",
    "id",
    "pollid",
    "state",
    "proposer",
    "outcome",
];

/// Decides what depends on several files. `name` is what messages call them.
pub fn settle(name: &str, mapping: &Mapping, draft: &mut Draft) {
    if draft.formats.contains("Snapshot") {
        snapshot::settle(name, mapping, draft);
    }
    loomio::settle(draft);
}

/// Reads a table if it has a known format, and returns whether it does.
pub fn read(table: &Table, mapping: &Mapping, draft: &mut Draft) -> Result<bool, Problems> {
    for (format, reader) in READERS {
        let is_read = reader(table, mapping, draft)?;
        draft.is_reading_raw_amounts = false;
        if is_read {
            draft.formats.insert(format);
            return Ok(true);
        }
    }
    Ok(false)
}
