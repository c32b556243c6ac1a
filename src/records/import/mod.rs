//! Reads exports of votes into a record.
//!
//! ```text
//!   files -> tables -> a known format, or the mapping -> draft -> checked ballots
//! ```
//!
//! Start with `import` and `finish` in this file. Files may come in any order, so readers only
//! collect rows in a `Draft`. A *mark* is a choice as a file spells it; its meaning is decided when
//! all files are read.
//!
//! - `files` goes through folders, and `download` accounts for the pages of a download. `foreign`
//!   explains why a file is not read.
//! - `formats` reads the exports of known platforms, `spreadsheet` home-made tables, `sheets`
//!   workbooks, and `stored` a saved record.
//! - `mapping` is the user's TOML file that names columns and words, with `key`, `values` and
//!   `words`.
//! - `assemble` turns the draft into proposals. `readings`, `choices`, `options` and
//!   `abstentions` interpret the marks. `repeats` leaves one ballot for each voter, and
//!   `reused_ids` detects two decisions under one id.
//! - `checks` compares the ballots with the stated results, and `summary` counts what was read and
//!   dropped.
//! - `kept_rule` keeps a corrected rule in force when a record is imported again.
//! - `source` remembers each row's place for messages, `roll` derives a register from roll calls,
//!   and `size` limits memory.
//!
//! Ambiguous input is refused, with the lines of a mapping that would settle it. A note reports an
//! assumption; a warning reports what was not understood or does not add up.

mod abstentions;
mod assemble;
mod checks;
mod choices;
mod download;
mod draft;
mod files;
mod foreign;
mod formats;
mod kept_rule;
mod key;
mod mapping;
mod options;
mod readings;
mod repeats;
mod reused_ids;
mod roll;
mod sheets;
mod size;
mod source;
mod spreadsheet;
pub(crate) mod stored;
mod summary;
mod values;
mod words;

pub(crate) use summary::Dropped;
pub use summary::{DifferingResult, ImportSummary};

use crate::folder::{decimal_mark, is_stored};
use crate::record::Record;
use crate::rule::{Counts, Rules};
use crate::table::{Content, Notation, Table, Writer, decode_export, plain_name};
use crate::{invalid, settings};
use download::TableUse;
use draft::Draft;
use files::{Files, is_named_as_table, paths_in, unparsed};
use folkmoot_engine::scenario::{Problem, Problems, Severity};
use folkmoot_scenario_file::input::{decode, is_workbook};
use folkmoot_scenario_file::table::{is_error_value, with_notes};
use mapping::Mapping;
use spreadsheet::{listed, mapped_headings};
use std::path::{Path, PathBuf};

/// The most skipped files whose reasons an error gives.
const MAX_REASONS: usize = 3;

/// A record that has been read from exports.
#[derive(Clone, Debug)]
pub struct Imported {
    /// The imported proposals and ballots, with the rule in force.
    pub record: Record,
    /// What was read and dropped.
    pub summary: ImportSummary,
    /// Notes and warnings on what the import assumed or skipped.
    pub notes: Vec<Problem>,
}

/// Reads files and folders of exports, with the mapping in a TOML file if they need one.
/// `edited_rule` is a file of rules that is in force unless the mapping or a stored record has a
/// rule.
///
/// # Errors
/// When a file is missing, cut off or of no known format, when a page of a download has failed,
/// when a cell cannot be read, and when there are no ballots. A file of no known format that is
/// only found in a folder is skipped, and named in the summary.
pub fn import(
    paths: &[PathBuf],
    mapping: Option<&Path>,
    edited_rule: Option<&Path>,
) -> Result<Imported, Problems> {
    if let ([folder], None) = (paths, mapping)
        && is_stored(folder)
    {
        return read_record(folder).map(with_checks);
    }

    let mut draft = Draft::default();
    let load = |path: &Path| {
        let name = path.display().to_string();
        let decoded = settings::read_text(path, "check the path of the mapping")?;
        draft.notes.extend(decoded.note(&name));
        Mapping::parse(&name, &decoded.text)
    };
    let mapping_path = mapping;
    let mapping = mapping_path.map(load).transpose()?.unwrap_or_default();

    let files = Files::read(paths, mapping_path, &mapping, &mut draft)?;
    let name = paths.first().map_or_else(String::new, |path| path.display().to_string());
    let mut imported = finish(name, draft, &mapping, files)?;

    if let Some(path) = edited_rule
        && mapping.rule.is_none()
    {
        imported.keep_rule(path)?;
    }
    Ok(with_checks(imported))
}

/// Reads a folder that holds a record, and warns of exports that lie beside it.
fn read_record(folder: &Path) -> Result<Imported, Problems> {
    let mut imported = stored::read(folder)?;
    let own = Record::FILES.iter().chain(&[Record::MANIFEST]);
    let own: Vec<PathBuf> = own.map(|name| folder.join(name)).collect();
    let others = paths_in(folder, 0)?.into_iter().filter(|path| !own.contains(path));
    let others: Vec<_> = others.map(|path| path.display().to_string()).collect();
    if !others.is_empty() {
        let message =
            format!("reading the record in this folder, and skipping {}", listed(&others));
        let hint =
            "to import exports that lie beside a record, name their files on the command line";
        imported.notes.push(Problem::of_file(&imported.record.name, message).hint(hint).warning());
    }
    Ok(imported)
}

/// Compares the stated outcomes and winners with the count, and warns of all that differs or is
/// left out.
fn with_checks(mut imported: Imported) -> Imported {
    let Imported { record, summary, notes } = &mut imported;
    match checks::compare_results(record) {
        Ok(differing) => summary.differing_results = differing,
        Err(Problems(problems)) => notes.extend(problems.into_iter().map(|problem| {
            Problem {
                message: format!("cannot check the stated outcomes: {}", problem.message),
                ..problem
            }
            .warning()
        })),
    }
    notes.extend(summary.warnings_about(record));
    summary.warnings = notes.iter().filter(|note| note.severity == Severity::Warning).count();
    imported
}

/// Reads exports that are in memory, each with its file name. One whose name ends in `.toml` is the
/// mapping.
///
/// # Errors
/// As [`import`].
pub fn import_contents(files: Vec<(String, Vec<u8>)>) -> Result<Imported, Problems> {
    let (mut mappings, exports): (Vec<_>, Vec<_>) =
        files.into_iter().partition(|(name, _)| name.to_lowercase().ends_with(".toml"));
    if let [_, (second, _), ..] = &mappings[..] {
        return Err(invalid(
            second,
            "one mapping",
            "a second one",
            "leave out one of the TOML files",
        ));
    }
    let mut draft = Draft::default();
    let parse = |(name, bytes): (String, Vec<u8>)| {
        let decoded = decode(bytes)
            .map_err(|found| invalid(&name, "a mapping", &found, "save it as UTF-8 text"))?;
        draft.notes.extend(decoded.note(&name));
        Mapping::parse(&name, &decoded.text)
    };
    let mapping = mappings.pop().map(parse).transpose()?.unwrap_or_default();
    let files = Files { n_read: exports.len(), ..Files::default() };
    for (name, bytes) in exports {
        read_file(&name, bytes, &mapping, &mut draft)?.map_or(Ok(()), Err)?;
    }
    finish("the files".to_owned(), draft, &mapping, files).map(with_checks)
}

/// Builds the record from the draft once all files are read.
fn finish(
    name: String,
    mut draft: Draft,
    mapping: &Mapping,
    files: Files,
) -> Result<Imported, Problems> {
    let mut summary = ImportSummary {
        files: files.n_read,
        skipped_files: files.skipped.clone(),
        ..ImportSummary::default()
    };
    draft.notes.extend(draft.downloads.check()?);
    formats::finish_ledger(&mut draft, mapping, &mut summary)?;
    if draft.proposals.iter().all(|listed| listed.entries.is_empty()) {
        return Err(without_ballots(&name, draft, mapping, files));
    }

    check_tables_found(&name, mapping, &draft, &files.table_reasons)?;
    refuse_error_values(&name, &draft)?;
    formats::settle(&name, mapping, &mut draft);
    let proposals = assemble::assemble(&mut draft, mapping, &mut summary)?;

    let mut general = proposals
        .iter()
        .filter(|it| draft.kinds.get(&it.kind).is_none_or(|keys| keys.threshold.is_none()));
    let has_thresholds = general.any(|proposal| proposal.quorum.is_some_and(|quorum| quorum.0 > 0));
    let assumed = || {
        Rules::assumed(
            has_thresholds.then(|| draft.threshold_counts.unwrap_or(Counts::Participation)),
        )
    };
    let rules = mapping
        .rule
        .clone()
        .map_or_else(assumed, |keys| Rules::new("the mapping", keys))
        .with_kinds(draft.kinds);

    let record = Record {
        name,
        proposals,
        voters: draft.voters,
        holders: draft.holders.into_iter().collect(),
        rules,
    };

    (summary.formats, summary.is_rule_assumed) =
        (draft.formats.into_iter().collect(), mapping.rule.is_none());
    record.check(&record.rules)?;
    crate::polls::check_rules(&record.rules, &record.proposals)?;
    summary.replaced += draft.n_superseded;
    summary.describe(&record);

    if let [first, others @ ..] = &files.table_reasons[..] {
        let mut message = "skipping a file without ballots or proposals".to_owned();
        if !others.is_empty() {
            message += &format!(", and {} more", others.len());
        }
        let hint = "name it on the command line to see why";
        draft.notes.push(Problem::of_file(&first.file, message).hint(hint).warning());
    }

    Ok(Imported { record, summary, notes: draft.notes })
}

/// Explains why an import has found no ballots.
fn without_ballots(name: &str, draft: Draft, mapping: &Mapping, files: Files) -> Problems {
    if !files.table_reasons.is_empty() {
        return Problems(files.table_reasons.into_iter().take(MAX_REASONS).collect());
    }

    let named: Vec<_> = mapping.ballots.iter().flat_map(mapping::BallotColumns::headings).collect();
    let hint = match named[..] {
        [] => "import the files of votes too; `folkmoot help import` lists the formats".to_owned(),
        _ => format!(
            "import the files of votes too, or correct `[ballots]`, which asks for `{}`",
            named.join("`, `")
        ),
    };
    let mut none = invalid(name, "ballots", "none", &draft.suggested_mapping.unwrap_or(hint));

    // They say what was skipped, such as the events of a contract that needs a mapping.
    none.0.extend(draft.notes.into_iter().filter(|note| note.message.starts_with("skipping")));
    none.0.extend(files.other_reasons.into_iter().take(MAX_REASONS));
    none
}

/// Refuses an import in which the mapping's table of proposals or holders is missing, or has none
/// of the ballots' proposals.
fn check_tables_found(
    name: &str,
    mapping: &Mapping,
    draft: &Draft,
    skipped: &[Problem],
) -> Result<(), Problems> {
    let listed = || draft.proposals.iter().filter(|proposal| proposal.is_listed);
    let lacks_proposals = mapping.proposals.is_some() && listed().next().is_none();
    if lacks_proposals || mapping.holders.is_some() && draft.holders.is_empty() {
        let expected = format!(
            "a file with the columns of `[{}]`",
            if lacks_proposals { "proposals" } else { "holders" }
        );
        let Problems(missing) =
            invalid(name, &expected, "none", "add the file, or remove that table from the mapping");
        return Err(Problems(
            missing.into_iter().chain(skipped.iter().take(MAX_REASONS).cloned()).collect(),
        ));
    }

    match (listed().next(), draft.proposals.iter().find(|proposal| !proposal.entries.is_empty())) {
        (Some(known), Some(voted))
            if mapping.proposals.is_some()
                && listed().all(|proposal| proposal.entries.is_empty()) =>
        {
            let expected = format!("ballots on proposals such as `{}`", known.proposal.id);
            let found = &voted.proposal.id;
            let hint =
                "`proposal` must name columns with the same ids in `[ballots]` and `[proposals]`";
            Err(invalid(name, &expected, &format!("only ids such as `{found}`"), hint))
        }
        _ => Ok(()),
    }
}

/// Refuses a voter or a proposal that is the error value of a spreadsheet: rows that have lost
/// their names would count as one.
fn refuse_error_values(name: &str, draft: &Draft) -> Result<(), Problems> {
    let mut names =
        draft.voters.iter().chain(draft.proposals.iter().map(|listed| &listed.proposal.id));
    let Some(value) = names.find(|name| is_error_value(name)) else {
        return Ok(());
    };
    let hint = "search the sheet for it, and repair the formula";
    Err(invalid(
        name,
        "the name of a voter or a proposal",
        &format!("the error value `{value}`"),
        hint,
    ))
}

/// Adds a file to the draft. If the file is of no known format, returns the problem that explains
/// this.
fn read_file(
    file: &str,
    bytes: Vec<u8>,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<Option<Problem>, Problems> {
    draft.sources.begin(file);
    draft.size.add_file(&bytes);

    let mut mapped = mapped_headings(mapping).concat();
    // Any row with a gap would pass for the headings.
    mapped.retain(|heading| !heading.is_empty());
    let score = |cell: &str| {
        if mapped.iter().any(|heading| heading.to_lowercase() == cell.to_lowercase()) {
            10
        } else {
            usize::from(cell.len() < 20 && formats::HEADINGS.contains(&plain_name(cell).as_str()))
        }
    };

    let decimal_mark = if mapping.is_stored { decimal_mark(&bytes) } else { mapping.decimal_mark };
    let notation = Notation { decimal_mark, time_format: mapping.time_format.as_deref() };
    if is_workbook(&bytes) {
        return sheets::read(file, bytes, &score, notation, mapping, draft);
    }

    let mut notes = Vec::new();
    let text = match decode_export(bytes, file, &mut notes) {
        Ok(text) => text,
        Err(problems) => return unparsed(file, problems),
    };
    draft.notes.extend_from_slice(&notes);
    if formats::read_text(file, &text, draft)? {
        return Ok(None);
    }

    let content = match Content::of_text(text, file, &score) {
        Ok(content) => content,
        Err(problems) => return unparsed(file, problems),
    };
    let tables = match content.tables(file, &score, notation) {
        Ok(tables) => tables,
        Err(problems) if content.starts_with_key() => return Err(problems),
        Err(problems) => return unparsed(file, problems),
    };

    // A line of prose can list the headings of a table.
    if !is_named_as_table(file)
        && let [table] = &tables[..]
        && table.columns.len() > 1
        && let Err(problems) = table.check_first_row()
    {
        return unparsed(file, problems);
    }

    if mapping.is_stored && decimal_mark.is_some() {
        tables.iter().for_each(|table| table.set_writer(Writer::Record));
    }
    read_tables(file, &tables, mapping, draft).map_err(|it| Problems(with_notes(it.0, &notes)))
}

/// Adds the tables of a file or sheet to the draft. If no table is recognised, returns the problem
/// that explains this.
fn read_tables(
    file: &str,
    tables: &[Table],
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<Option<Problem>, Problems> {
    draft.sources.begin(file);
    let is_poll = read_export(file, mapping, draft, &|draft| {
        formats::read_loomio_poll(tables, mapping, draft)
    })?;

    let mut uses = vec![TableUse::Rows; tables.len()];
    if !is_poll {
        for (table, table_use) in tables.iter().zip(&mut uses) {
            *table_use = read_with_lists(table, mapping, draft)?;
        }
    }
    tables.iter().for_each(|table| table.move_notes(&mut draft.notes));

    let widest = tables.iter().max_by_key(|table| table.columns.len());
    let is_known = uses.iter().any(|table_use| *table_use != TableUse::Unread);
    if !is_known && !widest.is_some_and(Table::is_empty_list) {
        return Ok(Some(foreign::explain(file, widest, mapping)));
    }
    if let Some(table) = download::find_misfit(tables, &uses) {
        let place = format!("{file}, page {}", table.paging().page.unwrap_or_default());
        return Err(foreign::explain(&place, Some(table), mapping).into());
    }

    download::account_for(file, tables, &uses, draft);
    Ok(None)
}

/// Reads a table, and the lists inside its rows that the mapping names.
fn read_with_lists(
    table: &Table,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<TableUse, Problems> {
    let is_read = read_table(table, mapping, draft)?;
    let mut table_use = if is_read { TableUse::Rows } else { TableUse::Unread };

    for headings in mapped_headings(mapping) {
        let Some(nested) = table.nested(&headings)? else { continue };
        draft.sources.begin(table.file);
        if spreadsheet::read_mapped(&nested, mapping, draft)? {
            table_use = if nested.is_nested() { TableUse::NestedBallots } else { TableUse::Rows };
        }
        nested.move_notes(&mut draft.notes);
    }
    Ok(table_use)
}

/// Reads a table by the mapping, or else as a known export, or else by guessing from its headings.
/// Returns whether the table was read.
fn read_table(table: &Table, mapping: &Mapping, draft: &mut Draft) -> Result<bool, Problems> {
    draft.sources.begin(table.file);
    Ok(spreadsheet::read_mapped(table, mapping, draft)?
        || read_export(table.file, mapping, draft, &|draft| formats::read(table, mapping, draft))?
        || spreadsheet::read_guessed(table, mapping, draft)?)
}

/// Runs `read`, the reader of a known format, unless the mapping names the ballot columns itself.
/// The mapping may still prefix the ids with the file or folder. Returns whether anything was read.
fn read_export(
    file: &str,
    mapping: &Mapping,
    draft: &mut Draft,
    read: &dyn Fn(&mut Draft) -> Result<bool, Problems>,
) -> Result<bool, Problems> {
    if mapping.names_ballot_columns() {
        return Ok(false);
    }
    draft.set_prefix(
        mapping.ballots.as_ref().map(|ballots| ballots.proposal.prefix(file)).unwrap_or_default(),
    );
    let is_read = read(draft);
    draft.set_prefix(String::new());
    is_read
}
