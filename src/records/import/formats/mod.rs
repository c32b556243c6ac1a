//! Reads the exports of known platforms, which need no mapping.
//!
//! Start with `read`, which offers a table to each of `READERS` in turn. A reader recognises its
//! format by the headings, adds the rows to the draft, and returns whether the table was of that
//! format. `read_text` handles the formats that are not tables.
//!
//! - `snapshot` and `loomio` read the exports of those platforms.
//! - `governor` reads the events of Governor contracts, and `tally` the API of Tally. Both feed the
//!   `ledger`, which keeps contracts apart, drops repeated events and adds up each voter's events.
//! - `blt` reads ranked elections and `pabulib` participatory budgets. Each file is one poll, which
//!   `anonymous` adds.
//!
//! Files come in any order, so whatever depends on several of them waits for `finish_ledger` and
//! `settle`. A proposal that its platform counts in an unknown way is marked as unsupported, with
//! the reason, and is not counted. Stated totals are kept, so that the import can check the ballots
//! against them.

mod anonymous;
mod blt;
mod governor;
mod ledger;
mod loomio;
mod pabulib;
mod snapshot;
mod tally;

pub(crate) use ledger::{Ledger, finish as finish_ledger};
pub(crate) use loomio::read_poll as read_loomio_poll;
pub(crate) use snapshot::SnapshotMark;

use super::draft::Draft;
use super::mapping::Mapping;
use crate::table::{Table, Writer};
use folkmoot_engine::scenario::Problems;
use std::borrow::Cow;

/// Where a proposal comes from, for the formats that must know it when all files are read.
#[derive(Default)]
pub(crate) enum Origin {
    #[default]
    Other,
    Snapshot(Box<snapshot::Stated>),
    Loomio(loomio::Export),
}

/// The characters at the start of a file that are inspected to recognise BLT and Pabulib.
const START_CHARS: usize = 8192;

type Reader = fn(&Table, &Mapping, &mut Draft) -> Result<bool, Problems>;

const READERS: [(&str, Reader); 6] = [
    ("Loomio", loomio::read_group),
    ("Tally", tally::read_votes),
    ("Tally", tally::read_proposals),
    ("Governor events", governor::read_events),
    ("Snapshot", snapshot::read_votes),
    ("Snapshot", snapshot::read_proposals),
];

/// Headings by which a header is told from the titles above it, as [`crate::table::plain_name`]
/// spells them.
pub(crate) const HEADINGS: [&str; 18] = [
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

/// Completes the Snapshot and Loomio proposals once all files are read. `name` names the import in
/// messages.
pub(crate) fn settle(name: &str, mapping: &Mapping, draft: &mut Draft) {
    if draft.formats.contains("Snapshot") {
        snapshot::settle(name, mapping, draft);
    }
    loomio::settle(draft);
}

/// Reads a table if it has a known format, and returns whether it does.
pub(crate) fn read(table: &Table, mapping: &Mapping, draft: &mut Draft) -> Result<bool, Problems> {
    table.set_writer(Writer::Export);
    for (format, reader) in READERS {
        let is_read = reader(table, mapping, draft)?;
        draft.is_reading_raw_amounts = false;
        if is_read {
            draft.formats.insert(format);
            return Ok(true);
        }
    }
    table.set_writer(Writer::Unknown);
    Ok(false)
}

/// Reads a text if it is a BLT or Pabulib file, and returns whether it is.
pub(crate) fn read_text(file: &str, text: &str, draft: &mut Draft) -> Result<bool, Problems> {
    let start: String = text.chars().take(START_CHARS).collect();
    let is_budget = pabulib::is_start(&start);
    if !is_budget && !blt::is_start(&start, file) {
        return Ok(false);
    }

    let text = if text.contains('\n') { Cow::from(text) } else { text.replace('\r', "\n").into() };
    if is_budget {
        pabulib::read(file, &text, draft)?
    } else {
        blt::read(file, &text, draft)?
    }
    draft.formats.insert(if is_budget { "Pabulib" } else { "BLT" });
    Ok(true)
}
