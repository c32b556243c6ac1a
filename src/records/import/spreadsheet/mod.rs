//! Reads home-made tables through a mapping: the user's, the one that their headings suggest, or
//! some of each.
//!
//! Start with `read_mapped` and `read_guessed`. They use `headings` to complete the mapping, and
//! pass the table to `proposals`, to `register` or to a reader of ballots:
//!
//! - A *long* table has a row for each ballot or mark; see `long`.
//! - A *wide* table has members by motions, or motions by members; see `wide`. `margins` sets aside
//!   attendance, weights and results.
//! - A *grid* is one poll that spans several columns of a wide table; see `grid`. `rank_columns`
//!   and `ordinals` recognise ranks, and `strays` finds columns that are not options.
//!
//! `rows` reads the voter, weight and time for both layouts. A *free* column is one that the
//! mapping neither names nor ignores.
//!
//! A wrong guess could change a winner, so a doubtful layout gets an error or a warning, with the
//! mapping line that settles it. Those checks and hints are in `proxies`, `scopes`, `sideways`,
//! `unread_weights`, `grid_checks` and `grid_hints`. Several look only at a `sample` of the first
//! rows.

mod grid;
mod grid_checks;
mod grid_hints;
mod headings;
mod long;
mod margins;
mod ordinals;
mod proposals;
mod proxies;
mod rank_columns;
mod register;
mod rows;
mod sample;
mod scopes;
mod sideways;
mod statuses;
mod strays;
mod totals;
mod unread_weights;
mod wide;

pub(crate) use grid_hints::{Likeness, suggest_mapping};
pub(crate) use ordinals::without_id;
pub(crate) use register::join_register;

use super::draft::Draft;
use super::mapping::{BallotColumns, HolderColumns, Mapping, ProposalColumns};
use crate::table::Table;
use folkmoot_engine::scenario::Problems;
use std::collections::BTreeMap;

pub(crate) const FORMAT: &str = "spreadsheet";

/// The most names that one message lists.
const MAX_NAMED: usize = 20;

/// Reads a table as ballots, proposals or a register, if it has all the columns that the mapping
/// names for one of those. Returns whether the table was read.
pub(crate) fn read_mapped(
    table: &Table,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<bool, Problems> {
    let ballots = mapping
        .ballots
        .as_ref()
        .filter(|columns| columns.names_columns())
        .and_then(|columns| columns.fitted(table));
    let proposals = mapping.proposals.as_ref().filter(|columns| !columns.headings().is_empty());
    let holders = mapping.holders.as_ref().filter(|columns| !columns.headings().is_empty());
    let holders = holders.and_then(|columns| columns.fitted(table));

    if let Some(ballots) = ballots.filter(|ballots| {
        holders.is_none() || ballots.choice.is_some() || margins::has_choices(table, mapping)
    }) && read_ballots(table, &ballots, mapping, draft)?
    {
        return Ok(true);
    }

    let proposals = proposals.and_then(|columns| columns.fitted(table, None));
    if proposals.is_some() && guess_ballots(table, mapping).is_some() {
        return Ok(false);
    }
    match (proposals, holders) {
        (Some(columns), _) => proposals::read(table, &columns, false, mapping, draft)?,
        (None, Some(columns)) if guess_ballots(table, mapping).is_none() => {
            register::read(table, &columns, mapping, draft)?
        }
        _ => return Ok(false),
    }
    Ok(true)
}

/// Reads a table as ballots, proposals or a register, as its headings suggest. Returns whether the
/// table was recognised.
pub(crate) fn read_guessed(
    table: &Table,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<bool, Problems> {
    if let Some(columns) = guess_ballots(table, mapping) {
        return read_ballots(table, &columns, mapping, draft);
    }

    // A table of ballots that lacks a column of the mapping must not pass for something else.
    let is_free = mapping.ballots.as_ref().is_none_or(|ballots| ballots.choice.is_none());
    let proposals = mapping.proposals.clone().unwrap_or_default();
    let is_proposals =
        is_free && proposals.headings().is_empty() && table.column("voter").is_none();
    if let Some(mut columns) =
        proposals.fitted(table, None).filter(|columns| is_proposals && columns.headings().len() > 1)
    {
        let key = mapping
            .ballots
            .iter()
            .map(|ballots| &ballots.proposal)
            .find(|key| !key.is_whole() && headings::has_all(table, key));
        columns.proposal =
            key.map_or(columns.proposal.clone(), |key| key.around(&columns.proposal.0[0]));
        proposals::read(table, &columns, false, mapping, draft)?;
        return Ok(true);
    }

    let holders = mapping.holders.clone().unwrap_or_default();
    let is_holders = holders.headings().is_empty()
        && (is_free || mapping.holders.is_some() || table.columns.len() == 2);
    let Some(columns) = holders.fitted(table).filter(|_| is_holders) else { return Ok(false) };
    if draft.suggested_mapping.is_none() {
        draft.suggested_mapping = suggest_mapping(table, mapping);
    }
    register::read(table, &columns, mapping, draft)?;
    Ok(true)
}

/// Recognises a table of ballots by its headings, if the mapping names none.
fn guess_ballots(table: &Table, mapping: &Mapping) -> Option<BallotColumns> {
    mapping
        .ballots
        .clone()
        .unwrap_or_default()
        .fitted(table)
        .filter(|_| !mapping.names_ballot_columns())
}

/// Reads ballots, and what the same table says about their proposals. Returns whether it has a
/// column of choices.
fn read_ballots(
    table: &Table,
    columns: &BallotColumns,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<bool, Problems> {
    let is_guessed = columns.choice.is_some()
        && mapping.ballots.as_ref().is_none_or(|ballots| ballots.choice.is_none());
    let described = mapping.proposals.clone().or_else(|| is_guessed.then(ProposalColumns::default));
    let described = described
        .filter(|_| columns.proposal.is_whole())
        .and_then(|described| described.fitted(table, Some(columns)));
    let n_key_columns = columns.proposal.headings().count();
    let described = described.filter(|described| {
        mapping.proposals.is_some() || described.headings().len() > n_key_columns
    });

    let taken =
        [columns.headings(), described.iter().flat_map(ProposalColumns::headings).collect()]
            .concat();
    let taken: Vec<_> = taken.into_iter().filter_map(|heading| table.column(heading)).collect();
    let is_free = |at: &usize| !taken.contains(at) && !columns.ignore.contains(&table.columns[*at]);
    let free: Vec<_> = (0..table.columns.len()).filter(is_free).collect();

    unread_weights::check(table, columns, &free, mapping, draft)?;
    if columns.choice.is_some() {
        long::read(table, columns, &free, mapping, draft)?;
    } else if !wide::read(table, columns, &free, mapping, draft)? {
        return Ok(false);
    }

    draft.formats.insert(FORMAT);
    warn_of_similar_ids(table, draft);
    described
        .map_or(Ok(()), |described| proposals::read(table, &described, true, mapping, draft))?;
    Ok(true)
}

/// Warns of motions whose ids differ only in punctuation. Punctuation between digits counts, so
/// `1.1` is not like `11`.
fn warn_of_similar_ids(table: &Table, draft: &mut Draft) {
    let mut seen = BTreeMap::new();
    let mut pairs = Vec::new();
    for id in draft.proposals.iter().map(|it| &it.proposal.id) {
        let lower = id.to_lowercase().replace(['\'', '\u{2019}'], "");
        let words = lower
            .split([' ', '.', ',', ';', ':', '!', '?', '-', '"'])
            .filter(|word| !word.is_empty());
        let earlier = seen.insert(words.collect::<Vec<_>>().join(" "), id);
        pairs.extend(
            earlier
                .filter(|earlier| *earlier != id)
                .map(|earlier| format!("`{earlier}` and `{id}`")),
        );
    }

    for pair in pairs.iter().take(MAX_NAMED) {
        let message =
            format!("{pair} count as two motions, although only their punctuation differs");
        draft.warn(table.file, &message, "if they are one, spell them alike");
    }
}

/// Returns the headings that each table of the mapping names.
pub(crate) fn mapped_headings(mapping: &Mapping) -> Vec<Vec<&str>> {
    let ballots = mapping.ballots.iter().map(BallotColumns::headings);
    let proposals = mapping.proposals.iter().map(ProposalColumns::headings);
    ballots.chain(proposals).chain(mapping.holders.iter().map(HolderColumns::headings)).collect()
}

fn position(table: &Table, heading: &Option<String>) -> Option<usize> {
    table.column(heading.as_deref()?)
}

/// Lists names for a message.
pub(crate) fn listed(names: &[impl AsRef<str>]) -> String {
    let first = names.iter().take(MAX_NAMED).map(AsRef::as_ref).collect::<Vec<_>>().join("`, `");
    if names.len() > MAX_NAMED {
        format!("`{first}` and {} more", names.len() - MAX_NAMED)
    } else {
        format!("`{first}`")
    }
}
