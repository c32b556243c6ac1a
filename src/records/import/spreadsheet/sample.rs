//! The first rows of some columns of a wide table. They show what the columns hold, at a cost that
//! does not grow with the number of ballots.

use super::ordinals::{labelled_score, rank_in_cell};
use super::rows::is_among;
use crate::ballot::Answer;
use crate::import::abstentions::declines_to_choose;
use crate::import::mapping::Mapping;
use crate::import::readings::INVALID;
use crate::import::words::Meaning;
use crate::table::Table;
use folkmoot_engine::scenario::Figure;
use folkmoot_scenario_file::table::is_missing;

/// The most cells that are looked at.
const MAX_CELLS: usize = 10_000;

/// What stands for a rank or an option that the voter has passed over, besides the words that
/// decline to choose in any poll.
const SKIPPED: [&str; 11] = [
    "-",
    "--",
    "\u{2013}",
    "\u{2014}",
    "under",
    "skipped",
    "xxx",
    "no second choice",
    "no third choice",
    "unranked",
    "not ranked",
];

/// Returns whether a cell says that the voter has left it empty.
pub(super) fn is_no_mark(cell: &str, mapping: &Mapping) -> bool {
    let is_kept = mapping.ballots.as_ref().is_some_and(|columns| columns.keep.contains(cell));
    let is_absent = matches!(
        mapping.words.known(cell),
        Some(Meaning::Absent | Meaning::NotAMember | Meaning::Cast(Answer::Abstain))
    );
    !is_kept
        && (is_absent || is_missing(cell) || is_among(&SKIPPED, cell) || declines_to_choose(cell))
}

pub(super) fn is_number(cell: &str) -> bool {
    Figure::read(cell).is_some()
}

pub(super) fn is_score(cell: &str) -> bool {
    is_number(cell) || labelled_score(cell).is_some()
}

pub(super) fn is_rank(cell: &str) -> bool {
    rank_in_cell(cell).is_some()
}

/// The first cells of a column.
pub(super) struct Column<'t> {
    /// The column's index in the table.
    pub at: usize,
    pub heading: &'t str,
    /// The cell of each sampled row; empty where there is no mark.
    pub cells: Vec<String>,
}

impl Column<'_> {
    pub(super) fn filled(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().map(String::as_str).filter(|cell| !cell.is_empty())
    }

    pub(super) fn is_empty(&self) -> bool {
        self.filled().next().is_none()
    }

    /// Returns whether the column has at least one mark, and all of its marks satisfy `fits`.
    pub(super) fn has_only(&self, fits: impl Fn(&str) -> bool) -> bool {
        !self.is_empty() && self.filled().all(fits)
    }
}

/// Reads the first rows of the columns at these positions.
pub(super) fn read<'t>(
    table: &'t Table,
    positions: impl Iterator<Item = usize>,
    mapping: &Mapping,
) -> Vec<Column<'t>> {
    let empty = |at: usize| Column { at, heading: &table.columns[at], cells: Vec::new() };
    let mut columns: Vec<_> = positions.map(empty).collect();
    if columns.is_empty() {
        return columns;
    }

    let mut n_cells = 0;
    table.all(|row| {
        for column in &mut columns {
            let cell = row.code(column.at);
            let is_mark = !is_no_mark(cell, mapping) && !is_among(&INVALID, cell);
            column.cells.push(if is_mark { cell.to_owned() } else { String::new() });
        }
        n_cells += columns.len();
        n_cells < MAX_CELLS
    });
    columns
}
