//! Reads a table of members by motions, or of motions by members. What minutes have beside the
//! ballots is named and left out.

use super::grid::{self, Grid};
use super::grid_hints::{self, Likeness};
use super::headings::WEIGHT;
use super::margins::{RESULTS, Sorted, is_no, sort_columns};
use super::rows::{RowReader, ignoring, is_among};
use super::{listed, proxies, scopes, sideways, totals};
use crate::amount::Amount;
use crate::import::draft::{Draft, Entry, Known, Mark, update};
use crate::import::key::Role;
use crate::import::mapping::{BallotColumns, GridKind, Mapping};
use crate::import::source::line;
use crate::table::{Row, Table};
use folkmoot_engine::scenario::{Figure, Problems};
use folkmoot_scenario_file::table::folded;
use std::collections::BTreeSet;

/// Adds the ballots of a wide table to the draft, and returns whether it has a column of choices.
/// `free` lists the columns that the mapping does not name.
pub(crate) fn read(
    table: &Table,
    columns: &BallotColumns,
    free: &[usize],
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<bool, Problems> {
    let role = if columns.proposal.is_whole() { Role::Voter } else { Role::Proposal };
    let (sums, free): (Vec<usize>, Vec<usize>) =
        free.iter().partition(|at| totals::is_column_of_sums(table, **at, mapping));
    sums.iter().for_each(|at| draft.note_total(table, &table.columns[*at]));
    let mut sorted = sort_columns(table, columns, &free, role, mapping)?;
    if role == Role::Voter {
        sideways::check_voters(table, &sorted.named, columns, mapping)?;
    } else if columns.grid.is_none() && sideways::are_columns_rankings(table, mapping) {
        draft.warn(table.file, "reading each row as a ballot", sideways::TRANSPOSE_HINT);
    }

    let grids = if role == Role::Proposal {
        grid::take(table, &mut sorted, columns, mapping)?
    } else {
        Vec::new()
    };
    grids.iter().try_for_each(|grid| grid.note(table, draft))?;
    let likeness = unasked_grid(table, &sorted, columns, mapping);
    warn_of_numbers(table, &sorted, likeness, columns, mapping, draft);
    let Sorted { mut named, left_out, unread, weight, result, .. } = sorted;
    named.extend(grids.iter().map(|grid| (grid.first_column(), grid.name.as_str())));
    if let Some(pattern) = columns.columns.as_ref().filter(|_| named.is_empty()) {
        let hint = "in `columns`, `{}` stands for the name and `*` for any text";
        return Err(crate::invalid(
            table.file,
            &format!("columns with headings like `{pattern}`"),
            "none",
            hint,
        ));
    } else if named.is_empty() {
        return Ok(false);
    }
    check_headings_differ(table, &named)?;

    let mut others = [&left_out[..], &unread].concat();
    let mut reader = RowReader::new(table, columns, &others, mapping, draft);
    draft.sources.current().likeness = likeness;
    proxies::check(table, columns, &reader)?;
    if let Some(at) = weight {
        let hint = format!("to count heads, add {} under `[ballots]`", ignoring(table, at));
        draft.note(
            table.file,
            &format!("reading `{}` as the weights of the ballots", table.columns[at]),
            &hint,
        );
        reader.weight = weight;
    }

    reader.note_unread(table, &unread, draft);
    // In a member's row, these describe the member.
    others
        .retain(|at| role == Role::Voter || !is_among(&["title", "subject"], &table.columns[*at]));
    let scopes = scopes::find(table, &others);
    let ids = Vec::new();
    let first_id = String::new();
    let mut sheet = Sheet {
        table,
        reader,
        named,
        grids: &grids,
        role,
        result,
        scopes,
        weights: Vec::new(),
        mapping,
        ids,
        first_id,
    };
    let weight_row = if role == Role::Voter && columns.weight.is_none() {
        sheet.read_weights(columns, draft)?
    } else {
        None
    };
    let mut skipped: Vec<_> = left_out.iter().map(|at| table.columns[*at].clone()).collect();
    let of_rows = if role == Role::Voter { Role::Proposal } else { Role::Voter };
    table.for_each(|row| {
        let is_ignored = |label| columns.ignore.contains(label);
        if weight_row == Some(row.number()) || sheet.reader.labels(row).any(is_ignored) {
            return Ok(());
        }
        if let Some(label) = sheet.reader.labels(row).find(|it| totals::is_label(table, it))
            && !sheet.named.iter().any(|(at, _)| totals::is_ballot_word(row.text(*at), mapping))
        {
            draft.note_total(table, label);
            return Ok(());
        }
        let other = sheet
            .reader
            .labels(row)
            .find(|label| is_no(of_rows, label) && !columns.keep.contains(label));
        let Some(label) = other else { return sheet.read_row(row, draft) };
        if of_rows == Role::Proposal
            || !is_among(&RESULTS, label)
            || !sheet.read_results(row, draft)
        {
            skipped.push(label.to_owned());
        }
        Ok(())
    })?;
    warn_of_skipped(table, &skipped, role, draft);
    Ok(true)
}

fn check_headings_differ(table: &Table, named: &[(usize, &str)]) -> Result<(), Problems> {
    let mut names = BTreeSet::new();
    let Some((_, twice)) = named.iter().find(|(_, name)| !names.insert(folded(name))) else {
        return Ok(());
    };

    let hint = "give each column a heading of its own";
    Err(crate::invalid(table.file, "every heading once", &format!("`{twice}` twice"), hint))
}

/// Returns the grid that the remaining columns look like, if the mapping leaves that open.
fn unasked_grid(
    table: &Table,
    sorted: &Sorted,
    columns: &BallotColumns,
    mapping: &Mapping,
) -> Option<Likeness> {
    if columns.ranked.is_some() || columns.grid.is_some() || columns.proposal.is_whole() {
        return None;
    }
    let is_open = |(at, name): &(usize, &str)| {
        !sorted.with_words.contains(at) && !columns.keep.contains(name)
    };
    let open: Vec<_> = sorted.named.iter().copied().filter(is_open).collect();
    grid_hints::likeness(table, &open, mapping)
}

/// Warns where numbers are taken for options without a word from the mapping, or seem to be ranks.
fn warn_of_numbers(
    table: &Table,
    sorted: &Sorted,
    likeness: Option<Likeness>,
    columns: &BallotColumns,
    mapping: &Mapping,
    draft: &mut Draft,
) {
    let may_be_ranked = columns.ranked.is_none()
        && columns.grid.is_none()
        && !columns.proposal.is_whole()
        && sorted.named.len() > 1;
    if mapping.words.names_answers() {
        return;
    }

    // Without `polls`, names under such headings are refused with the same hint.
    let are_ranks_polls = likeness == Some(Likeness::Of(GridKind::Ranks)) && columns.polls.is_all();
    if are_ranks_polls || may_be_ranked && grid::looks_ranked(table, &sorted.named) {
        let hint = "under `[ballots]`, `ranked = true` reads the columns as one ranked poll, and `ranked = false` keeps them apart";
        draft.warn(
            table.file,
            "reading each column as a poll of its own, although each row looks like a ranking",
            hint,
        );
    } else if !sorted.numbered.is_empty() {
        let hint = "`[words]` says which numbers mean yes and no; under `[ballots]`, `polls = true` confirms it, `grid = \"scores\"` or `ranked = true` reads the columns as one poll, and `ignore` skips some";
        draft.warn(
            table.file,
            &format!(
                "reading the numbers under {} as the options of polls",
                listed(&sorted.numbered)
            ),
            hint,
        );
    }
}

/// Names the rows and columns that were left out. `role`: what the headings name.
fn warn_of_skipped(table: &Table, skipped: &[String], role: Role, draft: &mut Draft) {
    let Some(first) = skipped.first() else { return };
    let [ignore, keep] = ["ignore", "keep"].map(|key| line(key, [first.as_str()]));
    let weights = if role == Role::Proposal {
        "`weight` names a column of weights"
    } else {
        "a row called `Shares` gives weights"
    };
    let message =
        format!("leaving out what seems to be neither a motion nor a voter: {}", listed(skipped));
    let hint = format!(
        "under `[ballots]`, {ignore} confirms it, {keep} reads it as ballots, and {weights}"
    );
    draft.warn(table.file, &message, &hint);
}

struct Sheet<'t> {
    table: &'t Table<'t>,
    reader: RowReader<'t>,
    named: Vec<(usize, &'t str)>,
    /// The polls that take several columns. `named` has the first of each.
    grids: &'t [Grid],
    /// Whether the column headings name proposals or voters.
    role: Role,
    /// The column of outcomes.
    result: Option<usize>,
    scopes: Vec<usize>,
    /// The weight of each column's voter, if a row gives them.
    weights: Vec<Option<Amount>>,
    mapping: &'t Mapping,
    /// The position of each column's proposal or voter in the draft.
    ids: Vec<usize>,
    /// The id of the first column when `ids` was filled. It can change between rows, because a
    /// row's meeting may be part of the id.
    first_id: String,
}

impl Sheet<'_> {
    /// Reads the row that gives the weights of the voters above it, and returns its number.
    fn read_weights(
        &mut self,
        columns: &BallotColumns,
        draft: &mut Draft,
    ) -> Result<Option<usize>, Problems> {
        let mut number = None;
        self.table.for_each(|row| {
            let is_free =
                |label: &&str| !columns.ignore.contains(label) && !columns.keep.contains(label);
            let Some(label) =
                self.reader.labels(row).filter(is_free).find(|label| is_among(&WEIGHT, label))
            else {
                return Ok(());
            };

            if self.named.iter().all(|(at, _)| Figure::read(row.text(*at)).is_none()) {
                return Ok(());
            } else if number.replace(row.number()).is_some() {
                return Err(crate::invalid(
                    &row.place(),
                    "one row of weights",
                    "a second",
                    "put each meeting into a file of its own",
                ));
            }

            self.weights = self
                .named
                .iter()
                .map(|(at, _)| row.weight(*at, self.reader.decimals()))
                .collect::<Result<_, _>>()?;
            let hint = format!("to count heads, add {} under `[ballots]`", line("ignore", [label]));
            draft.note(
                &row.place(),
                &format!("reading `{label}` as the weights of the ballots"),
                &hint,
            );
            Ok(())
        })?;
        Ok(number)
    }

    fn read_row(&mut self, row: &Row, draft: &mut Draft) -> Result<(), Problems> {
        let entry = self.reader.entry(row, draft)?;
        let of_columns =
            if self.role == Role::Proposal { &self.reader.proposal } else { &self.reader.voter };
        let first_id = of_columns.read(row, self.named[0].1, entry.time)?;
        if first_id != self.first_id {
            self.ids.clear();
            for (_, name) in &self.named {
                let id = of_columns.read(row, name, entry.time)?;
                self.ids.push(if self.role == Role::Proposal {
                    draft.proposal_position(&id)
                } else {
                    draft.voter(&id) as usize
                });
            }
            self.first_id = first_id.into_owned();
            for (grid, id) in self.grids.iter().rev().zip(self.ids.iter().rev()) {
                draft.proposals[*id].headings.extend(grid.options().map(str::to_owned));
            }
        }

        let (own_voter, own_proposal) = match self.role {
            Role::Proposal => (self.reader.voter(row, "", entry.time, draft)?, None),
            Role::Voter => (
                None,
                Some(draft.proposal_position(&self.reader.proposal.read(row, "", entry.time)?)),
            ),
        };

        let is_blank_absent = self.mapping.words.known("").is_none();
        for (nth, ((at, _), id)) in self.named.iter().zip(&self.ids).enumerate() {
            let mark =
                match (self.grids.iter().find(|grid| grid.first_column() == *at), row.code(*at)) {
                    (Some(grid), _) => grid.mark(self.table, row, self.mapping, draft)?,
                    (None, "") if is_blank_absent => Mark::Known(Known::Absent),
                    (None, text) => Mark::Text(text.to_owned()),
                };
            let voter = own_proposal
                .map(|_| *id as u32)
                .or(own_voter)
                .unwrap_or_else(|| draft.anonymous_voter());
            let proposal = own_proposal.unwrap_or(*id);
            let mark = draft.mark(mark, || row.place());
            self.scopes
                .iter()
                .try_for_each(|column| scopes::check(self.table, row, *column, proposal, draft))?;
            let weight = self.weights.get(nth).copied().unwrap_or(entry.weight);
            draft.proposals[proposal].entries.push(Entry { voter, mark, weight, ..entry });
            draft.proposals[proposal].has_roll = true;
        }

        if let Some((proposal, column)) = own_proposal.zip(self.result) {
            let hint = "list it under `[outcomes]` in the mapping, or the column under `ignore`";
            let outcome = self
                .mapping
                .outcome(row.text(column))
                .ok_or_else(|| row.error(column, "a known outcome", hint))?;
            update(&mut draft.proposals[proposal].proposal.outcome, outcome.stated());
        }
        Ok(())
    }

    /// Reads a row of outcomes below the ballots, and returns whether all its words are known.
    fn read_results(&self, row: &Row, draft: &mut Draft) -> bool {
        let outcomes: Option<Vec<_>> =
            self.named.iter().map(|(at, _)| self.mapping.outcome(row.text(*at))).collect();
        let Some(outcomes) = outcomes.filter(|_| !self.ids.is_empty()) else { return false };
        self.ids.iter().zip(outcomes).for_each(|(id, outcome)| {
            update(&mut draft.proposals[*id].proposal.outcome, outcome.stated())
        });
        let message = format!(
            "reading the row `{}` as the outcomes",
            self.reader.labels(row).collect::<String>()
        );
        draft.note(
            &row.place(),
            &message,
            "`ignore` under `[ballots]` leaves it out, and `keep` makes it a voter",
        );
        true
    }
}
