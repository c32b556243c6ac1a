//! Suggests the lines of a mapping for a table whose ballots seem to take several columns.

use super::ordinals::{is_listed, praises_one, words};
use super::sample::{self, Column, is_number, is_rank, is_score};
use super::strays::{also_ignoring, fits, is_suspect};
use super::{rank_columns, sideways};
use crate::import::mapping::{GridKind, Mapping};
use crate::import::readings::TICKS;
use crate::import::source::line;
use crate::table::Table;
use std::collections::BTreeSet;

/// The last words of headings whose cells may tell the voters apart.
const IDENTIFYING: &str = "name|voter|member|token|id|email|username|record|ballot|respondent";

/// The highest number that is taken for a rank or for points when nothing says so.
const MAX_LIKELY_MARK: u32 = 100;

pub(super) const REVERSED_SCALE_HINT: &str = "the most points win, but on this scale 1 is the best: reverse the \
    numbers, so that 1 becomes 5 on a scale of five";

/// The kind of grid that some columns of a table appear to form.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Likeness {
    Of(GridKind),
    /// Small numbers, which could be ranks or points.
    Numbers,
}

impl Likeness {
    /// Says which line of `[ballots]` reads such columns.
    pub(crate) fn advice(self) -> &'static str {
        match self {
            Likeness::Of(GridKind::Ranks) => "`ranked = true` reads the columns as one ranked poll",
            Likeness::Of(GridKind::Scores) => {
                "`grid = \"scores\"` reads the cells as points in one poll"
            }
            Likeness::Of(GridKind::Ticks) => {
                "`grid = \"ticks\"` reads the cells as approvals in one poll"
            }
            Likeness::Numbers => {
                "`ranked = true` reads the numbers as ranks in one poll, or `grid = \"scores\"` as points"
            }
        }
    }
}

/// Returns the grid that some columns look like, by their headings or else by their cells.
pub(super) fn likeness(
    table: &Table,
    free: &[(usize, &str)],
    mapping: &Mapping,
) -> Option<Likeness> {
    if free.len() < 2 {
        return None;
    }
    let by_rank = rank_columns::find(table, free, mapping, true).unwrap_or_default();
    if by_rank.iter().any(|columns| columns.look_ranked(table, mapping)) {
        return Some(Likeness::Of(GridKind::Ranks));
    }
    likeness_of_cells(&sample::read(table, free.iter().map(|(at, _)| *at), mapping))
}

fn likeness_of_cells(columns: &[Column]) -> Option<Likeness> {
    let n_with_only =
        |fits: &dyn Fn(&str) -> bool| columns.iter().filter(|column| column.has_only(fits)).count();
    let n_numbers = n_with_only(&is_number);
    let n_ranks_in_words = n_with_only(&|cell| is_rank(cell) || is_number(cell)) - n_numbers;
    let n_labelled = n_with_only(&is_score) - n_numbers;
    // Many scales label only their ends.
    let has_labelled_ends = n_labelled > n_with_only(&|cell| is_score(cell) && !is_number(cell));
    let is_small = |cell: &str| cell.parse::<u32>().is_ok_and(|number| number <= MAX_LIKELY_MARK);

    if n_ranks_in_words > 0 && n_ranks_in_words >= n_labelled && n_ranks_in_words + n_numbers > 1 {
        Some(Likeness::Of(GridKind::Ranks))
    } else if n_labelled > 1 || n_labelled + n_numbers > 1 && has_labelled_ends {
        Some(Likeness::Of(GridKind::Scores))
    } else if n_with_only(&|cell| TICKS.contains(&cell)) > 1 {
        Some(Likeness::Of(GridKind::Ticks))
    } else if n_with_only(&is_small) > 1 {
        Some(Likeness::Numbers)
    } else {
        None
    }
}

/// Returns the mapping for a table of no known format, if its rows look like ballots in several
/// columns.
pub(crate) fn suggest_mapping(table: &Table, mapping: &Mapping) -> Option<String> {
    if sideways::are_columns_rankings(table, mapping) {
        return Some(sideways::TRANSPOSE_HINT.to_owned());
    }
    if let Some(hint) = sideways::suggest_mapping(table, mapping) {
        return Some(hint);
    }

    let headings = table.columns.iter().map(String::as_str).enumerate();
    let free: Vec<_> = headings.filter(|(_, heading)| !is_suspect(heading)).collect();
    let advice = likeness(table, &free, mapping)?.advice();

    let columns = sample::read(table, 0..table.columns.len(), mapping);
    let voter = match columns.iter().find(|column| identifies(column)) {
        Some(column) => line("voter", [column.heading]),
        None => "`anonymous = true`".to_owned(),
    };
    Some(format!(
        "if each row is a ballot, give `--map` a file with `[ballots]` and {voter}; below them, {advice}"
    ))
}

/// Returns whether a column identifies its rows: its heading ends in a word of `IDENTIFYING`, and
/// its cells are all filled and distinct.
fn identifies(column: &Column) -> bool {
    let is_named =
        words(column.heading).last().is_some_and(|word| is_listed(IDENTIFYING, &word.text));
    is_named && column.filled().collect::<BTreeSet<_>>().len() == column.cells.len()
}

/// A cell of a grid that is not a valid rank, score or tick for its column's option.
pub(super) struct Misfit<'m> {
    pub cell: &'m str,
    /// The position of its column.
    pub at: usize,
    pub kind: GridKind,
}

impl Misfit<'_> {
    /// Returns a hint on how to correct the cell or the mapping. `positions` are the columns of the
    /// cell's poll.
    pub(super) fn hint(
        &self,
        table: &Table,
        positions: impl Iterator<Item = usize>,
        mapping: &Mapping,
    ) -> String {
        let Misfit { cell, at, kind } = *self;
        let columns = sample::read(table, positions, mapping);
        if let Some(likeness @ Likeness::Of(other)) = likeness_of_cells(&columns)
            && other != kind
        {
            return format!(
                "in place of the line for {} under `[ballots]`, {}",
                kind.noun(),
                likeness.advice()
            );
        }

        if kind == GridKind::Scores && praises_one(cell) {
            return REVERSED_SCALE_HINT.to_owned();
        }
        if kind == GridKind::Ranks && cell.contains(';') {
            let separator = line("separator", [";"]);
            let ignore = also_ignoring(&[&table.columns[at]], mapping);
            return format!(
                "under `[ballots]`, add {separator} if the cell holds a whole ranking, or {ignore} if it is a remark"
            );
        }

        let is_stray = |column: &&Column| {
            column.has_only(|cell| !fits(cell, column, kind, columns.len(), mapping))
        };
        let strays: Vec<_> = columns.iter().filter(is_stray).map(|column| column.heading).collect();
        let heading = table.columns[at].as_str();
        let has_options = columns.len() >= strays.len() + 2;
        if strays.contains(&heading) && has_options && cell != "0" {
            let ignore = also_ignoring(&strays, mapping);
            return format!(
                "if that is no option, add {ignore} under `[ballots]`; otherwise correct the cells"
            );
        }
        if strays.len() > 1 && !has_options && !is_number(cell) {
            return kind.form_of_cells().to_owned();
        }

        let ignore = also_ignoring(&[heading], mapping);
        let meaning = match kind {
            GridKind::Ticks => "list it under `[words]`, as `yes` or `no`".to_owned(),
            GridKind::Ranks if is_number(cell) && is_rank(cell) => {
                "`grid = \"scores\"` in place of `ranked` reads points".to_owned()
            }
            _ => format!(
                "{} under `[words]` says that the voter has left it empty",
                line("absent", [cell])
            ),
        };
        let correction = if kind == GridKind::Ticks || is_number(cell) {
            "correct the cell"
        } else {
            "write the cell as a number"
        };
        format!(
            "{correction}; in the mapping, {ignore} under `[ballots]` says that the column is no option, or {meaning}"
        )
    }
}

impl GridKind {
    fn noun(self) -> &'static str {
        match self {
            GridKind::Ranks => "ranks",
            GridKind::Scores => "scores",
            GridKind::Ticks => "ticks",
        }
    }

    /// Says what to do with a table in which no column has such marks.
    fn form_of_cells(self) -> &'static str {
        match self {
            GridKind::Ranks => {
                "if the cells name options, head the columns `1st choice`, `2nd choice` and so on; otherwise write each rank as a number"
            }
            GridKind::Scores => "write the points before each word, as in `5 - Excellent`",
            GridKind::Ticks => "list the words under `[words]` in the mapping, as `yes` or `no`",
        }
    }
}
