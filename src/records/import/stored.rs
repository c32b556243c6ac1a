//! Reads the folder of a record, which may have been edited by hand.

use super::draft::Draft;
use super::files::Files;
use super::mapping::Mapping;
use super::{Imported, finish, read_file};
use crate::amount::{Amount, PLACES};
use crate::folder::{
    BALLOTS, HOLDERS, LEFT_OUT, Manifest, PROBLEMS, PROPOSALS, RULE, StoredPoll, decimal_mark,
};
use crate::record::{Discrepancy, Proposal, Record};
use crate::rule::Rules;
use crate::table::{Content, Notation, Row, Writer, decode_export};
use crate::{invalid, settings};
use folkmoot_engine::scenario::{Problem, Problems};
use folkmoot_scenario_file::input::Limit;
use folkmoot_scenario_file::input::interrupted::read_whole;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// Reads all files of a record, as one import left them.
pub(crate) fn read(folder: &Path) -> Result<Imported, Problems> {
    let paths: Vec<_> =
        Record::FILES.iter().chain(&[Record::MANIFEST]).map(|name| folder.join(name)).collect();
    read_whole(&paths, || read_files(folder))
        .map_err(|error| settings::cannot_read(folder, &error, "import the record again"))?
}

fn read_files(folder: &Path) -> Result<Imported, Problems> {
    let name = folder.display().to_string();
    if !Record::is_in(folder) {
        let found = if folder.is_dir() {
            "a folder without them"
        } else if folder.exists() {
            "a file"
        } else {
            "nothing of this name"
        };
        let hint = "`folkmoot import FILES --out DIR` makes a record from exports";
        return Err(invalid(&name, "a folder with `proposals.csv` and `ballots.csv`", found, hint));
    }

    let manifest = Manifest::read(folder)?;
    let mut notes =
        manifest.as_ref().map_or_else(Vec::new, |manifest| compare_files(folder, &manifest.files));
    let tables: Vec<_> = [PROPOSALS, BALLOTS, HOLDERS]
        .iter()
        .map(|name| folder.join(name))
        .filter(|path| path.exists())
        .collect();
    let mut imported = read_tables(&tables, manifest.map(|manifest| manifest.polls))?;

    if folder.join(RULE).exists() {
        imported.record.rules = Rules::load(&folder.join(RULE), None)?;
    }
    if folder.join(PROBLEMS).exists() {
        read_problems(&folder.join(PROBLEMS), &mut imported.record.proposals)?;
    }

    imported.record.name = name;
    imported.summary.describe(&imported.record);
    imported.notes.append(&mut notes);
    Ok(imported)
}

/// Reads the CSV tables of a saved record. `polls` lists the polls in its manifest, if it has one.
fn read_tables(tables: &[PathBuf], polls: Option<Vec<StoredPoll>>) -> Result<Imported, Problems> {
    let mapping = Mapping { is_stored: true, ..Mapping::default() };
    let mut draft = Draft::default();
    draft.is_stored = true;
    for file in tables {
        let bytes = Limit::RECORD
            .read(file)
            .map_err(|error| settings::cannot_read(file, &error, "check the path"))?;
        read_file(&file.display().to_string(), bytes, &mapping, &mut draft)?.map_or(Ok(()), Err)?;
    }

    draft.proposals.iter_mut().for_each(|listed| listed.is_decision = polls.is_some());
    for poll in polls.into_iter().flatten() {
        match draft.existing(&poll.proposal) {
            Some(listed) => poll.describe(&mut listed.proposal),
            None => {
                let message = format!("the tables lack the poll `{}`", poll.proposal);
                draft.warn(
                    Record::MANIFEST,
                    &message,
                    "if you have renamed or removed it, do so in the manifest too",
                );
            }
        }
    }

    let files = Files { n_read: tables.len(), ..Files::default() };
    finish(tables[0].display().to_string(), draft, &mapping, files)
}

/// Says which files are not as the manifest lists them.
fn compare_files(folder: &Path, listed: &[String]) -> Vec<Problem> {
    let hint = format!("if that is intended, correct `files` in {}", Record::MANIFEST);
    let compare = |name: &str| {
        let path = folder.join(name);
        let message = match (listed.iter().any(|listed| listed == name), path.exists()) {
            (true, false) => "going on without this file, which the record was imported with",
            (false, true) => "reading this file, which the record was not imported with",
            _ => return None,
        };
        Some(Problem::of_file(&path.display().to_string(), message).hint(&hint).warning())
    };
    Record::FILES.into_iter().filter_map(compare).collect()
}

/// Takes from `problems.csv` what no other file knows: totals without a column in `proposals.csv`,
/// and what cannot be counted.
fn read_problems(path: &Path, proposals: &mut [Proposal]) -> Result<(), Problems> {
    let file = path.display().to_string();
    let score = |cell: &str| usize::from(cell == "problem");
    let bytes = Limit::RECORD
        .read(path)
        .map_err(|error| settings::cannot_read(path, &error, "import the record again"))?;

    let positions: BTreeMap<String, usize> =
        proposals.iter().map(|it| it.id.clone()).zip(0..).collect();
    let notation = Notation { decimal_mark: decimal_mark(&bytes), ..Notation::default() };

    let text = decode_export(bytes, &file, &mut Vec::new())?;
    for table in Content::of_text(text, &file, &score)?.tables(&file, &score, notation)? {
        table.set_writer(Writer::Record);
        let [id, problem, stated, found] =
            ["proposal", "problem", "stated", "found"].map(|name| table.column(name));
        table.for_each(|row| {
            let Some(proposal) = positions.get(row.text(id)).map(|at| &mut proposals[*at]) else {
                return Ok(());
            };
            let is_unstored = |total: &&str| {
                ["abstain", "weight", "ballots"].contains(total) || total.starts_with("option_")
            };
            if let Some(total) = row.text(problem).strip_suffix("_differs").filter(is_unstored) {
                let stated = read_sum(row, stated)?;
                let found = read_sum(row, found)?.unwrap_or_default();
                proposal.discrepancies.retain(|known| known.total != total);
                proposal.discrepancies.push(Discrepancy {
                    proposal: proposal.id.clone(),
                    total: total.to_owned(),
                    stated,
                    found,
                });
            } else if row.text(problem) == LEFT_OUT {
                proposal.unsupported = Some(row.text(found).to_owned());
            }
            Ok(())
        })?;
    }
    Ok(())
}

/// Reads a sum of weights, which may exceed the largest single weight.
fn read_sum(row: &Row, column: Option<usize>) -> Result<Option<Amount>, Problems> {
    row.amount(column, 0).or_else(|problems| {
        let (whole, fraction) = row.text(column).split_once('.').unwrap_or((row.text(column), ""));
        let digits = format!("{whole}{fraction:0<width$}", width = PLACES as usize);
        digits.parse().map(|units| Some(Amount(units))).map_err(|_| problems)
    })
}
