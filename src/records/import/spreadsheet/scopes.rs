//! Checks the columns that have one value for each decision, such as its meeting, contract or
//! title.

use super::rows::{ignoring, is_among};
use crate::import::draft::{Draft, Scope};
use crate::table::{Row, Table, plain_name};
use folkmoot_engine::scenario::Problems;

/// The headings of columns that have one value for each decision, as [`plain_name`] spells them.
const SCOPES: &str = "meeting|meetingid|meetingdate|agm|round|contract|contractaddress|governor|dao|space|space.id|spaceid|\
                      year|sitting|assembly|proposaltitle|motiontitle|resolutiontitle|motiontext|question|title|subject";

/// Values which show that a column `Title` holds the member's title, and not the motion's.
const PERSONAL_TITLES: [&str; 18] = [
    "mr",
    "mrs",
    "ms",
    "miss",
    "mx",
    "dr",
    "prof",
    "rev",
    "sir",
    "dame",
    "cllr",
    "councillor",
    "chair",
    "president",
    "secretary",
    "treasurer",
    "director",
    "member",
];

/// The characters of a value that are compared. Each proposal of a wide table keeps a copy.
const MAX_LENGTH: usize = 200;

/// Returns the `unread` columns that should have one value for each decision, such as its meeting
/// or title.
pub(crate) fn find(table: &Table, unread: &[usize]) -> Vec<usize> {
    let is_scope =
        |at: &usize| SCOPES.split('|').any(|name| name == plain_name(&table.columns[*at]));
    let mut scopes: Vec<_> = unread.iter().copied().filter(is_scope).collect();
    if let Some(title) = table.find(&["title"]).filter(|title| scopes.contains(title))
        && !table.all(|row| !is_among(&PERSONAL_TITLES, row.text(title).trim_end_matches('.')))
    {
        scopes.retain(|at| *at != title);
    }
    scopes
}

/// Refuses a row whose value in `column` differs from that in the proposal's earlier rows.
pub(crate) fn check(
    table: &Table,
    row: &Row,
    column: usize,
    proposal: usize,
    draft: &mut Draft,
) -> Result<(), Problems> {
    let heading = &table.columns[column];
    let value = row.text(column);
    let value = if value.len() > MAX_LENGTH {
        value.char_indices().nth(MAX_LENGTH).map_or(value, |(end, _)| &value[..end])
    } else {
        value
    };

    let listed = &mut draft.proposals[proposal];
    match listed.scopes.iter().find(|scope| scope.heading.eq_ignore_ascii_case(heading)) {
        _ if value.is_empty() => {}
        None => listed.scopes.push(Scope {
            heading: heading.clone(),
            value: value.to_owned(),
            place: row.place(),
        }),
        Some(first) if first.value.eq_ignore_ascii_case(value) => {}
        Some(first) => {
            let expected = format!("one decision with the id `{}`", listed.proposal.id);
            let found = format!(
                "`{}` under `{heading}` at {} and `{value}` at {}",
                first.value,
                first.place,
                row.place()
            );
            let apart = draft.sources.current().proposal_line(heading);
            let together = ignoring(table, column);
            let hint = format!(
                "under `[ballots]` in a mapping, {apart} tells them apart, and {together} makes them one"
            );
            return Err(crate::invalid(&row.place(), &expected, &found, &hint));
        }
    }
    Ok(())
}
