//! Reads a register of holders, and gives its weights to ballots that have none.

use super::margins::has_choices;
use super::statuses::Statuses;
use super::{listed, position, totals};
use crate::amount::Amount;
use crate::import::draft::{Draft, Entry, Holder, Known, Mark, normalised};
use crate::import::key::{IdReader, Role};
use crate::import::mapping::{HolderColumns, HolderRepeats, Mapping};
use crate::import::source::line;
use crate::import::words::Meaning;
use crate::record::ANONYMOUS;
use crate::table::Table;
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::folded;
use std::collections::{BTreeMap, BTreeSet};

const COUNT_HEADS: &str = "`count_heads = true` under `[holders]` in a mapping";

pub(crate) fn read(
    table: &Table,
    columns: &HolderColumns,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<(), Problems> {
    let names = IdReader::new(&columns.voter, Role::Voter, table);
    let weight = position(table, &columns.weight);
    let decimals = columns.decimals.or(mapping.decimals).unwrap_or(0);

    let mut statuses = Statuses::new(table, columns)?;

    let is_unread = |at: &usize| {
        Some(*at) != weight && names.columns().all(|column| column != *at) && !statuses.reads(*at)
    };
    let unread: Vec<_> =
        (0..table.columns.len()).filter(is_unread).map(|at| &table.columns[at]).collect();
    if !unread.is_empty() && !mapping.is_stored {
        let message = format!("reading a register of holders, and ignoring {}", listed(&unread));
        let hint = "in a mapping, `[holders]` names the columns of a register, and `[ballots]` those of ballots";
        let is_guessed =
            mapping.holders.as_ref().is_none_or(|holders| holders.headings().is_empty());
        let report =
            if is_guessed && has_choices(table, mapping) { Draft::warn } else { Draft::note };
        report(draft, table.file, &message, hint);
    }

    table.for_each(|row| {
        if let Some(label) = names.columns().map(|it| row.text(it)).find(|it| totals::is_label(table, it)) {
            let holder = Holder { name: normalised(label), position: draft.position_of(row) };
            let held = weight.map_or(Some(Amount::ONE), |it| row.weight(it, decimals).ok().flatten());
            draft.total_holders.extend(held.map(|held| (holder, held)));
            draft.note_total(table, label);
            return Ok(());
        }
        if !statuses.is_member(row)? {
            return Ok(());
        }
        let missing = |column| row.error(column, "a number of votes", "fill in the cell, or remove the row");
        let held = weight.map_or(Ok(Amount::ONE), |column| row.weight(column, decimals)?.ok_or_else(|| missing(column)))?;
        let name = normalised(&names.read(row, "", None)?);
        let position = draft.position_of(row);
        let key = if mapping.is_stored { name.clone() } else { folded(&name) };
        let first = draft.holder_rows.entry(key).or_insert(Holder { name, position });
        let total = draft.holders.entry(first.name.clone()).or_default();

        let is_copy = mapping.is_stored || draft.sources.table_of(first.position) != draft.sources.table_of(position);
        match columns.repeats {
            _ if first.position == position => *total = held,
            Some(HolderRepeats::Last) => *total = held,
            Some(HolderRepeats::Add) => *total = [*total, held].into_iter().sum(),
            None if is_copy && *total == held => {}
            None => {
                let found = format!("`{}` at {} and at {}", first.name, draft.sources.place(first.position), row.place());
                let column = if let [only] = unread[..] { only.as_str() } else { "COLUMN" };
                let key = line("voter", columns.voter.0.iter().map(String::as_str).chain([column]));
                let hint = format!(
                    "under `[holders]` in a mapping, `repeats = \"add\"` adds up a holder's rows, `repeats = \"last\"` keeps the \
                     last, and {key} tells two holders apart"
                );
                return Err(crate::invalid(&row.place(), "each holder once", &found, &hint));
            }
        }
        Ok(())
    })?;
    statuses.report(draft)
}

/// Takes a row with the label of a total into the register, if a voter of that name has voted.
fn restore_voters(draft: &mut Draft) {
    for (holder, held) in std::mem::take(&mut draft.total_holders) {
        let key = folded(&holder.name);
        if draft.voters.iter().any(|voter| folded(voter) == key) {
            draft.forget_total(&holder.name);
            draft.holders.insert(holder.name.clone(), held);
            draft.holder_rows.insert(key, holder);
        }
    }
}

/// Weighs the ballots of proposals without weights by the register, and reports voters who are not
/// in it.
pub(crate) fn join_register(draft: &mut Draft, mapping: &Mapping) -> Result<(), Problems> {
    restore_voters(draft);
    let Some(first) = draft.holder_rows.values().next().filter(|_| !mapping.is_stored) else {
        return Ok(());
    };
    let register = draft.sources.of(first.position).file.clone();
    if mapping.holders.as_ref().is_some_and(|holders| holders.count_heads) {
        if let Some(entry) = draft
            .proposals
            .iter()
            .flat_map(|listed| &listed.entries)
            .find(|entry| entry.weight.is_some())
        {
            let hint =
                "remove `count_heads`, and count heads with `weight = \"per_seat\"` under `[rule]`";
            return Err(crate::invalid(
                &draft.sources.place(entry.position),
                "no weights with `count_heads`",
                "one",
                hint,
            ));
        }
        draft.holders.values_mut().for_each(|held| *held = Amount::ONE);
    }

    let has_weights = draft.holders.values().any(|held| *held != Amount::ONE);
    let held =
        |name: &String| draft.holders.get(&draft.holder_rows.get(&folded(name))?.name).copied();
    let weights: Vec<_> = draft.voters.iter().map(held).collect();
    let is_cast = |entry: &Entry| match &draft.marks[entry.mark as usize].0 {
        Mark::Known(Known::Absent) => false,
        Mark::Text(text) => {
            !matches!(mapping.words.known(text), Some(Meaning::Absent | Meaning::NotAMember))
        }
        _ => true,
    };

    let mut missing = BTreeMap::new();
    let mut is_joined = false;
    for listed in
        draft.proposals.iter_mut().filter(|listed| listed.is_listed || mapping.proposals.is_none())
    {
        let joins = has_weights && listed.entries.iter().all(|entry| entry.weight.is_none());
        for entry in &mut listed.entries {
            let name = &draft.voters[entry.voter as usize];
            let weight = weights[entry.voter as usize];
            if weight.is_none() && !missing.contains_key(&entry.voter) && is_cast(entry) {
                missing.insert(entry.voter, name);
            }
            if joins && weight.is_none() && is_cast(entry) {
                let (found, fix) = if name.starts_with(ANONYMOUS) {
                    (
                        "a secret ballot".to_owned(),
                        "give the ballots of this proposal their weights in a column `weight`",
                    )
                } else {
                    (
                        format!("no `{name}` in {register}"),
                        "correct the name or add it to the register",
                    )
                };
                let hint = format!("{fix}; for one vote each on all proposals, add {COUNT_HEADS}");
                return Err(crate::invalid(
                    &draft.sources.place(entry.position),
                    "a weight for each voter",
                    &found,
                    &hint,
                ));
            } else if joins {
                (entry.weight, is_joined) = (weight, true);
            }
        }
    }

    let missing: BTreeSet<_> =
        missing.into_values().filter(|name| !name.starts_with(ANONYMOUS)).cloned().collect();
    if is_joined {
        draft.note(
            &register,
            "weighing the ballots by the register",
            &format!("for one vote each, add {COUNT_HEADS}"),
        );
    }
    if !missing.is_empty() {
        let message = format!(
            "counting the ballots of voters who are not in the register: {}",
            listed(&Vec::from_iter(missing))
        );
        draft.warn(
            &register,
            &message,
            "check their spelling; the electorate that the register gives lacks them",
        );
    }
    Ok(())
}
