//! Explains why a file is of no known format, and how a mapping could read it.

use super::mapping::Mapping;
use super::spreadsheet::{self, listed, mapped_headings};
use crate::table::Table;
use folkmoot_engine::scenario::{Problem, did_you_mean};

/// Explains why a file was not read: the column of the mapping that it lacks, or the columns that
/// it has instead of known ones.
pub(crate) fn explain(file: &str, table: Option<&Table>, mapping: &Mapping) -> Problem {
    let columns: Vec<_> =
        table.iter().flat_map(|table| &table.columns).map(String::as_str).collect();
    let found = if columns.is_empty() {
        "no table".to_owned()
    } else {
        format!("the columns {}", listed(&columns))
    };

    let is_missing = |heading: &&str| table.is_none_or(|table| table.column(heading).is_none());
    let closest = mapped_headings(mapping)
        .into_iter()
        .rev()
        .max_by_key(|headings| headings.iter().filter(|heading| !is_missing(heading)).count());
    match closest.and_then(|headings| headings.into_iter().find(is_missing)) {
        Some(missing) => {
            let hint = did_you_mean(missing, &columns);
            Problem::of_file(file, format!("expected the column `{missing}` of the mapping, found {found}"))
                .hint(hint.or_else(|| table?.nested_hint()).unwrap_or("correct the mapping, or leave out this file".to_owned()))
        }
        None if mapping.names_ballot_columns() => Problem::of_file(file, format!("expected a column of choices, found {found}"))
            .hint(
                "name `proposal`, `voter` and `choice` under `[ballots]`; in a wide table, `keep` lists columns that are motions",
            ),
        None => unmapped(file, table, &found, mapping),
    }
}

/// Explains how a mapping can read a file that is of no known format.
fn unmapped(file: &str, table: Option<&Table>, found: &str, mapping: &Mapping) -> Problem {
    let nested_hint = table.and_then(Table::nested_hint);
    if nested_hint.is_none()
        && let Some(hint) = table.and_then(|table| spreadsheet::suggest_mapping(table, mapping))
    {
        let hint =
            format!("{hint}; `folkmoot help import` describes `ranked`, `grid` and the other keys");
        return Problem::of_file(
            file,
            format!("expected a known export or a mapping, found {found}"),
        )
        .hint(hint);
    }

    let message =
        format!("expected an export of Snapshot, a Governor, Tally or Loomio, found {found}");
    let hint = "name the columns `proposal`, `voter` and `choice`, or describe them with `--map`: see `folkmoot help import`";
    Problem::of_file(file, message).hint(nested_hint.unwrap_or(hint.to_owned()))
}
