//! Checks that a row with a name under `on_behalf_of` is exactly one ballot, cast for that member.

use super::position;
use super::rows::{RowReader, ignoring};
use crate::import::mapping::BallotColumns;
use crate::import::source::line;
use crate::table::{Table, plain_name};
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::folded;
use std::collections::BTreeMap;

/// What stands between the names of several members.
const SEPARATORS: [&str; 6] = [",", ";", "\n", " and ", "&", "+"];

/// Refuses a list of members in one cell, and a guessed column of proxies whose rows may be the
/// proxies' own ballots too.
pub(crate) fn check(
    table: &Table,
    columns: &BallotColumns,
    reader: &RowReader,
) -> Result<(), Problems> {
    let Some(column) =
        position(table, &columns.on_behalf_of).filter(|_| !columns.anonymous.is_all())
    else {
        return Ok(());
    };

    let heading = table.columns[column].as_str();
    let mut is_settled = !columns.is_proxy_guessed || !plain_name(heading).contains("proxy");
    let mut principals = BTreeMap::new();
    let mut doubt = None;

    table.for_each(|row| {
        let principal = reader.principal(row);
        if let Some(name) = principal.filter(|name| !columns.keep.contains(name)) {
            // Where the proxy is `Smith, Ann`, a comma is a part of a name.
            let is_in_names = |separator: &str| reader.voter.columns().any(|at| row.text(at).contains(separator));
            if SEPARATORS.iter().any(|separator| name.matches(separator).count() > usize::from(is_in_names(separator))) {
                let keep = line("keep", [name]);
                let hint = format!(
                    "give each ballot a row, the proxy's own too; if it is one name, add {keep} under `[ballots]` in a mapping"
                );
                return Err(row.error(column, "one member", &hint));
            }
        }
        if is_settled {
            return Ok(());
        }

        // One proxy with two rows on a proposal shows that each ballot has a row.
        let first = principals.entry(reader.labels(row).map(folded).collect::<Vec<_>>()).or_insert(principal.map(folded));
        is_settled = *first != principal.map(folded);
        if let Some(name) = principal.filter(|_| doubt.is_none()) {
            let only = line("on_behalf_of", [heading]);
            let own = ignoring(table, column);
            let hint = format!(
                "if it counts for both, give each a row; under `[ballots]` in a mapping, {only} counts it for `{name}` alone, and \
                 {own} for the proxy alone"
            );
            let found = format!("a proxy for `{name}` without a row of their own");
            doubt = Some(crate::invalid(&row.place(), "a row for each ballot", &found, &hint));
        }
        Ok(())
    })?;

    doubt.filter(|_| !is_settled).map_or(Ok(()), Err)
}
