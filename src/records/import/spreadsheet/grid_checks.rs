//! Refuses the grids whose headings show that their cells cannot be read as the mapping asks.

use super::grid_hints::REVERSED_SCALE_HINT;
use super::ordinals::{is_higher_better, split_id};
use crate::import::mapping::GridKind;
use crate::table::Table;
use folkmoot_engine::scenario::Problems;
use std::collections::BTreeSet;

/// Refuses a grid of fewer than two options.
pub(super) fn check_options(
    table: &Table,
    n_options: usize,
    kind: GridKind,
) -> Result<(), Problems> {
    if n_options > 1 {
        return Ok(());
    }

    let hint = match kind {
        GridKind::Ranks => {
            "if one cell holds a whole ranking, add its `separator` under `[ballots]`"
        }
        GridKind::Scores => {
            "write the points before words, as in `4 - Agree`; otherwise remove `grid`, or list the columns that were left out under `keep`"
        }
        GridKind::Ticks => "remove `grid`, or list the columns that were left out under `keep`",
    };
    let expected = "a column for each of two or more options";
    Err(crate::invalid(table.file, expected, &n_options.to_string(), hint))
}

/// Refuses a question that says that its numbers run the other way.
pub(super) fn check_direction(
    table: &Table,
    question: &str,
    kind: GridKind,
) -> Result<(), Problems> {
    let (expected, hint) = match (kind, is_higher_better(question)) {
        (GridKind::Ranks, Some(true)) => (
            "ranks of which 1 is the best",
            "`grid = \"scores\"` in place of `ranked` reads the numbers as points".to_owned(),
        ),
        (GridKind::Scores, Some(false)) => (
            "points of which more are better",
            format!(
                "{REVERSED_SCALE_HINT}, and correct the headings; for ranks, write `ranked = true` in place of `grid`"
            ),
        ),
        _ => return Ok(()),
    };
    Err(crate::invalid(table.file, expected, &format!("`{question}`"), &hint))
}

/// Refuses a cast vote record with a column for each option at each rank: `Oak(1)`, `Oak(2)`.
pub(super) fn check_one_column_each(table: &Table, free: &[(usize, &str)]) -> Result<(), Problems> {
    let numbered = || free.iter().filter_map(|(_, heading)| split_id(heading));
    let options_at = |rank: &str| -> BTreeSet<&str> {
        numbered().filter(|(_, own)| *own == rank).map(|(option, _)| option).collect()
    };

    let first = options_at("1");
    if first.len() < 2 || first != options_at("2") {
        return Ok(());
    }
    Err(crate::invalid(
        table.file,
        "a column for each option or for each rank",
        "one for each option at each rank",
        "this layout is not read: give each option one column that holds its rank",
    ))
}
