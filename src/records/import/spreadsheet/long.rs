//! Reads a table with a row for each ballot, or for each mark on a ballot.

use super::rows::{RowReader, ignoring, is_among};
use super::totals::LongTotals;
use super::{position, proxies, scopes};
use crate::ballot::Answer;
use crate::import::draft::{Draft, Entry, Known, Mark, update};
use crate::import::mapping::{BallotColumns, Mapping, is_same_value};
use crate::import::source::line;
use crate::import::words::Meaning;
use crate::table::{Row, Table};
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::outcomes::OutcomeWord;

/// Adds the ballots of a long table to the draft. `unread` lists the columns that the mapping does
/// not name.
pub(crate) fn read(
    table: &Table,
    columns: &BallotColumns,
    unread: &[usize],
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<(), Problems> {
    let reader = RowReader::new(table, columns, unread, mapping, draft);
    proxies::check(table, columns, &reader)?;
    let is_stated = mapping.proposals.as_ref().is_some_and(|listed| listed.outcome.is_some());
    let result = table
        .find(&["result", "outcome"])
        .filter(|at| unread.contains(at) && !is_stated && !mapping.is_stored);
    reader.note_unread(
        table,
        &unread.iter().copied().filter(|at| Some(*at) != result).collect::<Vec<_>>(),
        draft,
    );

    let [choice, agrees_with] =
        [&columns.choice, &columns.agrees_with].map(|heading| position(table, heading));
    let value = position(table, &columns.rank).or(position(table, &columns.score));
    let scopes = if mapping.is_stored { Vec::new() } else { scopes::find(table, unread) };
    // In a record's own table an empty choice is one that is not known.
    let is_mapped = !mapping.is_stored
        && mapping.ballots.as_ref().is_some_and(|ballots| ballots.choice.is_some());
    let blank = if is_mapped { Known::Absent } else { Known::Unreadable };

    let mut totals = LongTotals::new(table, &reader, choice, mapping);
    table.for_each(|row| {
        if let Some(label) = totals.label_of(row)? {
            draft.note_total(table, label);
            return Ok(());
        }
        if !mapping.is_stored
            && reader
                .voter
                .columns()
                .any(|column| skips_result(table, row.text(column), columns, draft))
        {
            return Ok(());
        }
        if row.text(choice).is_empty() && !mapping.is_stored && reader.is_nameless(row) {
            let hint =
                "a log has such rows for its other events; if they are ballots, fill them in";
            draft.note(
                &row.place(),
                "skipping the rows that have neither a voter nor a choice",
                hint,
            );
            return Ok(());
        }

        let mark = match row.code(choice) {
            "" if mapping.words.known("").is_none() => Mark::Known(blank),
            text if agrees_with.is_some()
                && matches!(
                    mapping.words.known(text),
                    None | Some(Meaning::Cast(Answer::Yes | Answer::No))
                ) =>
            {
                Mark::from(if is_same_value(text, row.text(agrees_with)) {
                    Answer::Yes
                } else {
                    Answer::No
                })
            }
            text => match row.amount(value, 0)? {
                Some(value) => Mark::Valued(text.to_owned(), value),
                None if value.is_some() && mapping.words.known(text).is_none() => {
                    Mark::Known(Known::Absent)
                }
                None => Mark::Text(text.to_owned()),
            },
        };

        let entry = reader.entry(row, draft)?;
        let proposal = draft.proposal_position(&reader.proposal.read(row, "", entry.time)?);
        let voter =
            reader.voter(row, "", entry.time, draft)?.unwrap_or_else(|| draft.anonymous_voter());
        scopes.iter().try_for_each(|column| scopes::check(table, row, *column, proposal, draft))?;
        result
            .map_or(Ok(()), |column| read_outcome(table, row, column, proposal, mapping, draft))?;
        let mark = draft.mark(mark, || row.place());
        draft.proposals[proposal].entries.push(Entry { voter, mark, ..entry });
        Ok(())
    })
}

/// Returns whether a row states a result in place of a ballot, and warns that it is skipped.
fn skips_result(table: &Table, voter: &str, columns: &BallotColumns, draft: &mut Draft) -> bool {
    let is_result = is_among(&["result", "outcome"], voter) && !columns.keep.contains(voter);
    if is_result {
        let hint = format!(
            "if it is a member, add {} under `[ballots]` in a mapping",
            line("keep", [voter])
        );
        draft.warn(
            table.file,
            &format!("leaving out the rows of `{voter}`, which seems to be no voter"),
            &hint,
        );
    }
    is_result
}

/// Reads the outcome that a ballot's row states. The column was only guessed, so an unknown word is
/// no error.
fn read_outcome(
    table: &Table,
    row: &Row,
    column: usize,
    proposal: usize,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<(), Problems> {
    let Some(outcome) = mapping.outcome(row.text(column)).map(OutcomeWord::stated) else {
        let message = format!(
            "not checking the outcomes under `{}` whose words are not known",
            table.columns[column]
        );
        let hint = format!(
            "list them under `[outcomes]` in a mapping, or add {} under `[ballots]`",
            ignoring(table, column)
        );
        draft.warn(table.file, &message, &hint);
        return Ok(());
    };

    let proposal = &mut draft.proposals[proposal].proposal;
    if proposal.outcome.zip(outcome).is_some_and(|(earlier, outcome)| earlier != outcome) {
        let expected = format!("the same outcome of `{}` as in its earlier rows", proposal.id);
        let apart = draft.sources.current().proposal_line("COLUMN");
        let other = ignoring(table, column);
        let hint = format!(
            "under `[ballots]` in a mapping, {apart} tells two decisions apart, and {other} leaves the column out"
        );
        return Err(row.error(column, &expected, &hint));
    }

    update(&mut proposal.outcome, outcome);
    Ok(())
}
