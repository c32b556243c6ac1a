//! Reads the files and folders that the user names. In a folder, each file is offered to the
//! readers whatever its name, and is either read or listed as skipped.

use super::draft::Draft;
use super::mapping::Mapping;
use super::read_file;
use crate::record::Record;
use crate::settings;
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::{Problem, Problems};
use folkmoot_scenario_file::input::Limit;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The extensions that promise a table, so that such a file is damaged if it cannot be parsed.
const TABLE_EXTENSIONS: [&str; 12] =
    ["csv", "tsv", "json", "jsonl", "ndjson", "xlsx", "xlsm", "xlsb", "xls", "ods", "blt", "pb"];

/// How the names of an editor's backups end. They have the ballots from before a correction.
const BACKUP_ENDINGS: [&str; 3] = ["~", ".bak", ".orig"];

/// The most levels of subfolders that are searched, since links may lead in a circle.
const MAX_FOLDER_DEPTH: usize = 4;

/// What became of the files of an import.
#[derive(Default)]
pub(crate) struct Files {
    pub n_read: usize,
    /// The paths of the files and subfolders that were not read.
    pub skipped: Vec<String>,
    /// Why each skipped file was not read, if its name promises a table.
    pub table_reasons: Vec<Problem>,
    /// Why each other file was not read, if it was offered to the readers.
    pub other_reasons: Vec<Problem>,
}

impl Files {
    /// Adds files and folders to the draft. `mapping_path` may lie in one of the folders.
    ///
    /// # Errors
    /// When a named file cannot be read or is of no known format, and when a table in a folder is
    /// damaged.
    pub(crate) fn read(
        paths: &[PathBuf],
        mapping_path: Option<&Path>,
        mapping: &Mapping,
        draft: &mut Draft,
    ) -> Result<Files, Problems> {
        let mapping_path = mapping_path.and_then(|path| path.canonicalize().ok());
        let is_mapping =
            |path: &Path| mapping_path.is_some() && path.canonicalize().ok() == mapping_path;

        let mut files = Files::default();
        // A pattern such as `exports/*` names litter too.
        for path in paths.iter().filter(|path| !is_litter(path)) {
            if !path.is_dir() {
                read_path(path, mapping, draft)?.map_or(Ok(()), Err)?;
                files.n_read += 1;
                continue;
            }
            let mut read_series = BTreeSet::new();
            let mut unread = Vec::new();
            for found in paths_in(path, 0)?.into_iter().filter(|found| !is_mapping(found)) {
                let n_read_before = files.n_read;
                files.offer(&found, mapping, draft)?;
                if files.n_read == n_read_before {
                    unread.push(found);
                } else if is_named_as_json(&found) {
                    read_series.extend(series_of(&found));
                }
            }
            refuse_unread_page(&unread, &read_series)?;
        }
        Ok(files)
    }

    /// Reads a file that was found in a folder, or lists it as skipped.
    fn offer(&mut self, path: &Path, mapping: &Mapping, draft: &mut Draft) -> Result<(), Problems> {
        let name = path.display().to_string();
        if !path.is_file() || BACKUP_ENDINGS.iter().any(|ending| name.ends_with(ending)) {
            self.skipped.push(name);
            return Ok(());
        }

        let n_notes = draft.notes.len();
        let Some(reason) = read_path(path, mapping, draft)? else {
            self.n_read += 1;
            return Ok(());
        };

        // What was assumed about a file that is not read does not matter.
        draft.notes.truncate(n_notes);
        if is_named_as_table(&name) {
            self.table_reasons.push(reason);
        } else {
            self.other_reasons.push(reason);
        }
        self.skipped.push(name);
        Ok(())
    }
}

/// Refuses a file without rows that is numbered like pages of JSON that were read. A server that
/// fails can answer with any text, and a script saves that like any other page.
fn refuse_unread_page(unread: &[PathBuf], read_series: &BTreeSet<PathBuf>) -> Result<(), Problems> {
    let is_page = |path: &&PathBuf| {
        let is_reply = is_named_as_json(path) || path.extension().is_none_or(|it| it == "html");
        is_reply && path.is_file() && series_of(path).is_some_and(|it| read_series.contains(&it))
    };
    let Some(page) = unread.iter().find(is_page) else { return Ok(()) };

    Err(crate::invalid(
        &page.display().to_string(),
        "a whole page of the download, like the other numbered files",
        "no ballots or proposals",
        "download this page again, or move the file out of the folder if it is no page",
    ))
}

/// Returns what the numbered pages of one download share: their path without the extension and the
/// digits of the name. A name without digits gives `None`.
fn series_of(path: &Path) -> Option<PathBuf> {
    let stem = path.file_stem()?.to_string_lossy();
    let words = stem.replace(|c: char| c.is_ascii_digit(), "");
    if words == stem { None } else { Some(path.with_file_name(words + "#")) }
}

fn is_named_as_json(path: &Path) -> bool {
    let extension = path.extension().unwrap_or_default();
    ["json", "jsonl", "ndjson"].iter().any(|known| extension.eq_ignore_ascii_case(known))
}

/// Adds a file to the draft, like [`read_file`].
fn read_path(
    path: &Path,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<Option<Problem>, Problems> {
    let name = path.display().to_string();
    match Limit::RECORD.read(path) {
        Ok(bytes) => read_file(&name, bytes, mapping, draft),
        Err(error) => unparsed(&name, settings::cannot_read(path, &error, "check the path")),
    }
}

/// Judges a file that cannot be parsed. Returns the reason to skip it.
///
/// # Errors
/// When its name promises a table.
pub(crate) fn unparsed(file: &str, problems: Problems) -> Result<Option<Problem>, Problems> {
    if is_named_as_table(file) {
        return Err(problems);
    }
    Ok(problems.0.into_iter().next())
}

pub(crate) fn is_named_as_table(file: &str) -> bool {
    let extension = Path::new(file).extension().unwrap_or_default();
    TABLE_EXTENSIONS.iter().any(|known| extension.eq_ignore_ascii_case(known))
}

fn is_litter(path: &Path) -> bool {
    ["Thumbs.db", "desktop.ini", "__MACOSX"].iter().any(|name| path.ends_with(name))
}

/// Lists the files in a folder and below it, with numbers in their names in order, but for hidden
/// files and litter. Another record, or a subfolder that lies too deep, is listed as a whole.
pub(crate) fn paths_in(folder: &Path, depth: usize) -> Result<Vec<PathBuf>, Problems> {
    let entries = std::fs::read_dir(folder)
        .map_err(|error| settings::cannot_read(folder, &error, "check the path"))?;
    let is_visible =
        |entry: &std::fs::DirEntry| !entry.file_name().to_string_lossy().starts_with(['.', '~']);
    let mut paths: Vec<PathBuf> =
        entries.flatten().filter(is_visible).map(|entry| entry.path()).collect();
    paths.retain(|path| !is_litter(path));
    paths.stable_sort_by_key(|path| (path.as_os_str().len(), path.clone()));

    let mut found = Vec::new();
    for path in paths {
        if path.is_dir() && depth < MAX_FOLDER_DEPTH && !Record::is_in(&path) {
            found.extend(paths_in(&path, depth + 1)?);
        } else {
            found.push(path);
        }
    }
    Ok(found)
}
