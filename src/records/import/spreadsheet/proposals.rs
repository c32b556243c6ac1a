//! Reads a table of proposals, which may be the table of their ballots too.

use super::position;
use crate::import::draft::{Draft, ProposalDraft, update};
use crate::import::key::{DAY, IdReader, Role};
use crate::import::mapping::{Condition, Mapping, ProposalColumns, Setting};
use crate::import::source::line;
use crate::method::Method;
use crate::record::{Outcome, Proposal};
use crate::table::{Row, Table, parse_list};
use folkmoot_engine::scenario::{Figure, Problems};
use folkmoot_scenario_file::table::moment::Moment;
use std::collections::BTreeMap;

/// Adds a table's proposals to the draft. `has_ballots` says that the table has a row for each
/// ballot, so that one proposal's rows may have different times.
pub(crate) fn read(
    table: &Table,
    columns: &ProposalColumns,
    has_ballots: bool,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<(), Problems> {
    let ids = IdReader::new(&columns.proposal, Role::Proposal, table);
    let day = position(table, &columns.day).filter(|_| columns.proposal.has(DAY));
    let found = columns
        .headings()
        .into_iter()
        .filter_map(|heading| Some((heading, table.column(heading)?)))
        .collect();
    let reader = Reader { columns, found, mapping };
    let is_ignored = |label: &str| {
        mapping.ballots.as_ref().is_some_and(|ballots| ballots.ignore.contains(label))
    };

    table.for_each(|row| {
        let labels = || ids.columns().map(|column| row.text(column));
        if labels().any(is_ignored) {
            return Ok(());
        }
        // A proposal has a title, a date or an outcome, where a total has only numbers.
        let cells = (0..table.columns.len()).map(|column| row.text(column));
        let mut texts = cells.filter(|cell| !cell.is_empty() && Figure::read(cell).is_none());
        if let Some(label) = labels().find(|label| super::totals::is_label(table, label))
            && texts.all(|text| text == label)
        {
            draft.note_total(table, label);
            return Ok(());
        }
        let listed = draft.listed(&ids.read(row, "", row.moment(day)?)?);
        let earlier = (listed.proposal.quorum, listed.proposal.outcome, listed.proposal.opens);
        reader.read_row(row, listed)?;

        let Proposal { id, quorum, outcome, opens, .. } = &listed.proposal;
        let is_reopened = !has_ballots && !mapping.is_stored && earlier.2.is_some() && earlier.2 != *opens;
        let first = listed.listed_at.get_or_insert_with(|| row.place());
        if is_reopened || earlier.0.is_some() && earlier.0 != *quorum || earlier.1.is_some() && earlier.1 != *outcome {
            let expected = format!("one {} for `{id}`", if is_reopened { "opening time" } else { "quorum and outcome" });
            let key = line("proposal", ["COLUMN"].into_iter().chain(columns.proposal.0.iter().map(String::as_str)));
            let hint = format!(
                "correct it, or tell the votes apart with {key} under `[ballots]` and `[proposals]` in a mapping, where COLUMN is a \
                 heading, `{{day}}` or `{{folder}}`"
            );
            return Err(crate::invalid(&row.place(), &expected, &format!("one at {first} and another at {}", row.place()), &hint));
        }
        Ok(())
    })
}

struct Reader<'m> {
    columns: &'m ProposalColumns,
    /// The position of each heading that the mapping names.
    found: BTreeMap<&'m str, usize>,
    mapping: &'m Mapping,
}

impl Reader<'_> {
    fn at(&self, heading: &Option<String>) -> Option<usize> {
        self.found.get(heading.as_deref()?).copied()
    }

    fn holds(&self, row: &Row, condition: &Condition) -> bool {
        condition.holds(row.text(self.found.get(condition.column.as_str()).copied()))
    }

    fn read_row(&self, row: &Row, listed: &mut ProposalDraft) -> Result<(), Problems> {
        let ProposalDraft {
            proposal, stated_abstain, stated_weight, stated_ballots, winners, ..
        } = listed;
        let columns = self.columns;
        let decimals = self.columns.decimals.or(self.mapping.decimals).unwrap_or(0);

        update(&mut proposal.opens, row.moment(self.at(&columns.opens))?);
        update(&mut proposal.closes, row.moment(self.at(&columns.closes))?);
        if let (Some(Moment::Time(opens)), Some(seconds)) =
            (proposal.opens, row.amount(self.at(&columns.duration), 0)?)
        {
            proposal.closes = Moment::at(opens.saturating_add(seconds.votes() as i64));
        }

        let kind = columns
            .kinds
            .iter()
            .find(|(_, condition)| self.holds(row, condition))
            .map(|(kind, _)| kind.as_str());
        if let Some(kind) =
            kind.or(Some(row.text(self.at(&columns.kind)))).filter(|kind| !kind.is_empty())
        {
            kind.clone_into(&mut proposal.kind);
        }
        for (list, heading) in
            [(&mut proposal.options, &columns.options), (&mut *winners, &columns.stated_winner)]
        {
            match row.text(self.at(heading)) {
                "" => {}
                text if text.starts_with('[') && !parse_list(text).is_empty() => {
                    *list = parse_list(text)
                }
                text => *list = text.split('|').map(|label| label.trim().to_owned()).collect(),
            }
        }

        update(&mut proposal.quorum, row.amount(self.at(&columns.quorum), decimals)?);
        update(&mut proposal.electorate, row.amount(self.at(&columns.electorate), decimals)?);
        update(&mut proposal.stated_yes, row.amount(self.at(&columns.stated_yes), decimals)?);
        update(&mut proposal.stated_no, row.amount(self.at(&columns.stated_no), decimals)?);
        update(stated_abstain, row.amount(self.at(&columns.stated_abstain), decimals)?);
        update(stated_weight, row.amount(self.at(&columns.stated_weight), decimals)?);
        update(stated_ballots, row.amount(self.at(&columns.stated_ballots), 0)?);

        if columns.polls.as_ref().is_none_or(|condition| self.holds(row, condition)) {
            update(
                &mut proposal.poll.method,
                self.setting(row, &columns.method, Method::WORDS, Method::named)?,
            );
            let seats = |text: &str| text.parse().ok().filter(|seats| *seats > 0);
            update(
                &mut proposal.poll.seats,
                self.setting(row, &columns.seats, "a number of seats from 1", seats)?,
            );
            proposal.is_poll |= columns.polls.is_some()
                || proposal.poll.method.is_some()
                || proposal.poll.seats.is_some();
        }

        if columns.open.as_ref().is_some_and(|condition| self.holds(row, condition)) {
            proposal.outcome = Some(Outcome::Open);
        } else if let Some(column) = self.at(&columns.outcome) {
            let hint = "list it under `[outcomes]` in the mapping, as `passed`, `failed`, `open`, `cancelled` or `unknown`";
            let outcome = self.mapping.outcomes.meaning(row.text(column));
            update(
                &mut proposal.outcome,
                outcome.ok_or_else(|| row.error(column, "a known outcome", hint))?.stated(),
            );
        }
        Ok(())
    }

    fn setting<T: Copy>(
        &self,
        row: &Row,
        setting: &Option<Setting<T>>,
        expected: &str,
        parse: fn(&str) -> Option<T>,
    ) -> Result<Option<T>, Problems> {
        let column = match setting {
            Some(Setting::Value(value)) => return Ok(Some(*value)),
            Some(Setting::Column { column }) => self.found.get(column.as_str()).copied(),
            None => None,
        };
        let read = |column| {
            parse(row.text(column))
                .ok_or_else(|| row.error(column, expected, "correct the cell, or empty it"))
        };
        column.filter(|column| !row.text(*column).is_empty()).map(read).transpose()
    }
}

impl Method {
    const WORDS: &str =
        "`sum`, `quadratic`, `run_off`, `copeland`, `copeland_with_ties`, `borda`, `stv` or `meek`";

    fn named(word: &str) -> Option<Method> {
        toml::Value::from(word.to_lowercase().replace(['-', ' '], "_"))
            .try_into()
            .ok()
            .filter(|method: &Method| !method.is_for_budget())
    }
}
