//! Explains sheets with a column for each voter, which are easily taken the other way round.

use super::listed;
use super::sample::{self, Column, is_number};
use super::strays::also_ignoring;
use crate::import::mapping::{BallotColumns, Mapping};
use crate::import::source::line;
use crate::table::Table;
use folkmoot_engine::scenario::Problems;

pub(super) const TRANSPOSE_HINT: &str =
    "each column looks like one voter's ranking: transpose the sheet, so that each voter has a row";

/// The fewest rows and columns from which the columns are taken for rankings. Fewer could look like
/// rankings by chance.
const MIN_RANKED: usize = 3;

/// Returns whether the columns of numbers rank the rows, and the rows cannot rank the columns.
pub(super) fn are_columns_rankings(table: &Table, mapping: &Mapping) -> bool {
    let mut columns = sample::read(table, 0..table.columns.len(), mapping);
    columns.retain(|column| column.has_only(is_number));

    let n_rows = columns.first().map_or(0, |column| column.cells.len());
    let is_row_ranked =
        |row: usize| is_ranking(&mut columns.iter().map(|it| it.cells[row].as_str()));
    n_rows.min(columns.len()) >= MIN_RANKED
        && columns.iter().all(|column| is_ranking(&mut column.filled()))
        && !(0..n_rows).all(is_row_ranked)
}

fn is_ranking(cells: &mut dyn Iterator<Item = &str>) -> bool {
    let mut ranks: Vec<usize> = cells.filter_map(|cell| cell.parse().ok()).collect();
    ranks.sort_unstable();
    !ranks.is_empty() && ranks.iter().copied().eq(1..=ranks.len())
}

fn has_answers(column: &Column, mapping: &Mapping) -> bool {
    column.has_only(|cell| mapping.words.known(cell).is_some())
}

/// Returns the mapping for a table of no known format, if each of its rows is a motion.
pub(super) fn suggest_mapping(table: &Table, mapping: &Mapping) -> Option<String> {
    let motion = table.find(&super::headings::PROPOSAL)?;
    let columns = sample::read(table, 0..table.columns.len(), mapping);
    let n_voters = columns.iter().filter(|column| has_answers(column, mapping)).count();

    let proposal = line("proposal", [table.columns[motion].as_str()]);
    (n_voters > 1).then(|| format!("if each row is a motion and each voter has a column, give `--map` a file with `[ballots]` and {proposal}"))
}

/// Refuses, all at once, the columns of text that stand among those of the voters.
pub(super) fn check_voters(
    table: &Table,
    voters: &[(usize, &str)],
    ballots: &BallotColumns,
    mapping: &Mapping,
) -> Result<(), Problems> {
    let columns = sample::read(table, voters.iter().map(|(at, _)| *at), mapping);
    let n_answering = columns.iter().filter(|column| has_answers(column, mapping)).count();
    let has_options =
        mapping.proposals.as_ref().is_some_and(|it| it.polls.is_some() || it.options.is_some());
    if n_answering < 2
        || has_options
        || ballots.polls.is_all()
        || mapping.words.of_other_words().is_some()
    {
        return Ok(());
    }

    // One unknown word may well be a voter's.
    let is_text = |column: &&Column| {
        let first = column.filled().next();
        column.has_only(|cell| mapping.words.known(cell).is_none() && !is_number(cell))
            && column.filled().any(|cell| Some(cell) != first)
            && column.filled().count() == column.cells.len()
            && !ballots.keep.contains(column.heading)
    };
    let texts: Vec<&str> = columns.iter().filter(is_text).map(|column| column.heading).collect();
    if texts.is_empty() {
        return Ok(());
    }

    let hint =
        format!("if those are no voters, add {} under `[ballots]`", also_ignoring(&texts, mapping));
    Err(crate::invalid(
        table.file,
        "a voter's answers in each column",
        &format!("other text under {}", listed(&texts)),
        &hint,
    ))
}
