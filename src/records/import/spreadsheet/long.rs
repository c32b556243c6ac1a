//! Reads a table with a row for each ballot, or for each mark on a ballot.

use super::position;
use super::rows::{RowReader, ignoring, is_among};
use crate::ballot::Answer;
use crate::import::draft::{Draft, Entry, Known, Mark, Scope};
use crate::import::mapping::{BallotColumns, Mapping, is_same_value};
use crate::import::source::line;
use crate::import::words::Meaning;
use crate::table::{Row, Table, plain_name};
use folkmoot_model::scenario::Problems;

/// Headings of columns that have one value for each decision, as [`plain_name`] spells them.
const SCOPES: &str = "meeting|meetingid|meetingdate|agm|round|contract|contractaddress|governor|dao|space|space.id|spaceid|\
                      year|sitting|assembly|proposaltitle|motiontitle|motiontext|question";

/// `unread`: the columns that nothing names.
pub fn read(
    table: &Table,
    columns: &BallotColumns,
    unread: &[usize],
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<(), Problems> {
    let reader = RowReader::new(table, columns, unread, mapping, draft);
    reader.note_unread(table, unread, draft);
    let [choice, agrees_with] = [&columns.choice, &columns.agrees_with].map(|heading| position(table, heading));
    let value = position(table, &columns.rank).or(position(table, &columns.score));
    let is_scope = |at: &usize| !mapping.is_stored && SCOPES.split('|').any(|name| name == plain_name(&table.columns[*at]));
    let scopes = Vec::from_iter(unread.iter().copied().filter(is_scope));
    // In a record's own table an empty choice is one that is not known.
    let is_mapped = !mapping.is_stored && mapping.ballots.as_ref().is_some_and(|ballots| ballots.choice.is_some());
    let blank = if is_mapped { Known::Absent } else { Known::Unreadable };
    table.for_each(|row| {
        if reader.labels(row).any(|label| draft.skips_total(table.file, label))
            || !mapping.is_stored && reader.voter.columns().any(|column| skips_result(table, row.text(column), columns, draft))
        {
            return Ok(());
        }
        let mark = match row.code(choice) {
            "" if mapping.words.known("").is_none() => Mark::Known(blank),
            text if agrees_with.is_some()
                && matches!(mapping.words.known(text), None | Some(Meaning::Cast(Answer::Yes | Answer::No))) =>
            {
                Mark::from(if is_same_value(text, row.text(agrees_with)) { Answer::Yes } else { Answer::No })
            }
            text => match row.amount(value, 0)? {
                Some(value) => Mark::Valued(text.to_owned(), value),
                None if value.is_some() && mapping.words.known(text).is_none() => Mark::Known(Known::Absent),
                None => Mark::Text(text.to_owned()),
            },
        };
        let entry = reader.entry(row, draft)?;
        let proposal = draft.proposal_position(&reader.proposal.read(row, "", entry.time)?);
        let voter = reader.voter(row, "", entry.time, draft)?.unwrap_or_else(|| draft.anonymous_voter());
        scopes.iter().try_for_each(|column| check_scope(table, row, *column, proposal, draft))?;
        let mark = draft.mark(mark, || row.place());
        draft.proposals[proposal].entries.push(Entry { voter, mark, ..entry });
        Ok(())
    })
}

/// Returns whether a row states a result in place of a ballot, and warns that it is skipped.
fn skips_result(table: &Table, voter: &str, columns: &BallotColumns, draft: &mut Draft) -> bool {
    let is_result = is_among(&["result", "outcome"], voter) && !columns.keep.contains(voter);
    if is_result {
        let hint = format!("if it is a member, add {} under `[ballots]` in a mapping", line("keep", [voter]));
        draft.warn(table.file, &format!("leaving out the rows of `{voter}`, which seems to be no voter"), &hint);
    }
    is_result
}

/// Refuses a row whose meeting, contract or title is not that of the proposal's earlier rows.
fn check_scope(table: &Table, row: &Row, column: usize, proposal: usize, draft: &mut Draft) -> Result<(), Problems> {
    let (heading, value) = (&table.columns[column], row.text(column));
    let listed = &mut draft.proposals[proposal];
    match listed.scopes.iter().find(|scope| scope.heading.eq_ignore_ascii_case(heading)) {
        _ if value.is_empty() => {}
        None => listed.scopes.push(Scope { heading: heading.clone(), value: value.to_owned(), place: row.place() }),
        Some(first) if first.value.eq_ignore_ascii_case(value) => {}
        Some(first) => {
            let expected = format!("one decision with the id `{}`", listed.proposal.id);
            let found = format!("`{}` under `{heading}` at {} and `{value}` at {}", first.value, first.place, row.place());
            let (apart, together) = (draft.sources.current().proposal_line(heading), ignoring(table, column));
            let hint = format!("under `[ballots]` in a mapping, {apart} tells them apart, and {together} makes them one");
            return Err(crate::invalid(&row.place(), &expected, &found, &hint));
        }
    }
    Ok(())
}
