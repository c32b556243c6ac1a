//! Finds a column that may weigh the ballots although its heading does not settle that, such as
//! `Votes` or `Count`. Counting heads beside it could give another winner.

use super::headings::WEIGHT;
use super::sample::{self, Column, is_number};
use super::strays::also_ignoring;
use crate::import::draft::Draft;
use crate::import::mapping::{BallotColumns, Mapping};
use crate::import::source::line;
use crate::table::{Table, plain_name};
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::TOKEN_HEADINGS;
use std::collections::BTreeMap;

/// Headings of the number of equal ballots for which a row stands.
const TALLIES: [&str; 6] =
    ["count", "voters", "ballots", "frequency", "numberofvoters", "numberofballots"];

/// Headings of tokens that, beside ballots, are more often a choice or the cost of a proposal.
const OTHER_MEANINGS: [&str; 3] = ["vote", "amount", "value"];

/// Checks the `free` columns of a table whose ballots have no weights.
///
/// # Errors
/// When one may hold weights. A mapping that names the columns to read gets only a warning.
pub(super) fn check(
    table: &Table,
    columns: &BallotColumns,
    free: &[usize],
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<(), Problems> {
    let is_wide = columns.choice.is_none();
    let is_weight = |at: &usize| WEIGHT.contains(&plain_name(&table.columns[*at]).as_str());
    let has_weights = columns.weight.is_some()
        || mapping.holders.is_some()
        || is_wide && columns.columns.is_none() && free.iter().any(is_weight);
    let has_motions_in_rows = is_wide && columns.proposal.is_whole();
    if has_weights || has_motions_in_rows || mapping.is_stored {
        return Ok(());
    }

    let is_open = |heading: &str| may_weigh(heading) && !columns.keep.contains(heading);
    let open = free.iter().copied().filter(|at| is_open(&table.columns[*at]));
    let sample = sample::read(table, open, mapping);
    if sample.is_empty() {
        return Ok(());
    }

    let keys = columns.proposal.headings().filter_map(|heading| table.column(heading));
    let proposals = sample::read(table, keys, mapping);
    let Some(heading) =
        sample.iter().find(|it| has_unequal_numbers(it, &proposals)).map(|it| it.heading)
    else {
        return Ok(());
    };

    let mut hint = format!(
        "under `[ballots]` in a mapping, {} weighs each row by it, and {} counts each row once",
        line("weight", [heading]),
        also_ignoring(&[heading], mapping)
    );
    let named = mapping.ballots.as_ref();
    if named.is_some_and(|named| named.choice.is_some() || named.columns.is_some()) {
        let message = format!("reading no weights, although `{heading}` may hold them");
        draft.warn(table.file, &message, &hint);
        return Ok(());
    }

    if is_wide {
        hint += &format!("; {} reads it as an option or a motion", line("keep", [heading]));
    }
    let found = format!("`{heading}`, which may hold the weights of the ballots");
    Err(crate::invalid(table.file, "columns with one meaning", &found, &hint))
}

fn may_weigh(heading: &str) -> bool {
    let name = plain_name(heading);
    let name = name.as_str();
    let is_of_tokens = TOKEN_HEADINGS.iter().any(|headings| headings.contains(&name));
    TALLIES.contains(&name) || is_of_tokens && !OTHER_MEANINGS.contains(&name)
}

/// Returns whether a numeric column differs between two ballots on one proposal, as weights can and
/// a turnout cannot. `proposals` are the columns that name a row's proposal.
fn has_unequal_numbers(column: &Column, proposals: &[Column]) -> bool {
    if !column.has_only(is_number) {
        return false;
    }

    let mut first_numbers = BTreeMap::new();
    for (row, cell) in column.cells.iter().enumerate().filter(|(_, cell)| !cell.is_empty()) {
        let proposal: Option<Vec<_>> = proposals.iter().map(|key| key.cells.get(row)).collect();
        if proposal.is_some() && *first_numbers.entry(proposal).or_insert(cell) != cell {
            return true;
        }
    }
    false
}
