//! Identifies the files in a result folder that Folkmoot wrote, and whether they are unchanged.
//!
//! A finished manifest has every file's hash. A file with a Folkmoot name that is unlisted or has
//! another hash is the user's: it is never removed, only renamed if its name is needed
//! ([`super::Existing::SetAside`]). For unfinished results, and for versions that kept no hashes,
//! names decide.

use super::file_names::{
    AUTHORITY, BLOCKS, COLUMNS, EARLIER, MANIFEST, OF_ONE_SCENARIO, RECOVERY, SIDECAR, SIDES,
    TABLES, TIMING, VOTING_POWER, WITHOUT_ATTACK, WITHOUT_HONEST,
};
use super::{CHECKPOINT, CONTRASTS, Kind, SENSITIVITY, SETTINGS, atomic_write};
use crate::error::{Error, refusal};
use crate::runs::identity;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

/// SHA-256 of files, by name.
pub(crate) type Hashes = BTreeMap<String, String>;

/// Pictures that results have.
const RESULT_PLOTS: [&str; 6] =
    ["delay_and_errors", "levers", "money", "people", "power", "throughput"];

/// Files that results consist of, by name; the hash covers those that exist.
static RESULT_FILES: LazyLock<Vec<String>> = LazyLock::new(|| {
    let alone = [
        AUTHORITY,
        COLUMNS,
        RECOVERY,
        VOTING_POWER,
        SIDES,
        WITHOUT_ATTACK,
        WITHOUT_HONEST,
        "experiment.toml",
        "scenario.toml",
    ]
    .map(str::to_owned);
    let tables =
        TABLES.into_iter().flat_map(|stem| ["csv", "parquet"].map(|form| format!("{stem}.{form}")));
    sorted_file_names(alone.into_iter().chain(tables), RESULT_PLOTS)
});

/// Files that are made from results afterwards, as somebody asks for them; no part of the results,
/// and gone with them.
pub(crate) static DERIVED_FILES: LazyLock<Vec<String>> = LazyLock::new(|| {
    let tables = ["boxes.csv", CONTRASTS, "peeling.csv", SENSITIVITY, SETTINGS].map(str::to_owned);
    sorted_file_names(tables, Kind::ALL.map(Kind::word).into_iter().chain(["boxes", "sensitivity"]))
});

/// These files and both forms of these pictures, by name.
fn sorted_file_names<'n>(
    files: impl IntoIterator<Item = String>,
    pictures: impl IntoIterator<Item = &'n str>,
) -> Vec<String> {
    let pictures = pictures
        .into_iter()
        .flat_map(|stem| ["png", "svg"].map(|form| format!("plots/{stem}.{form}")));
    let mut names: Vec<String> = files.into_iter().chain(pictures).collect();
    names.sort_unstable();
    names
}

/// Files that depend on the machine or do not last.
pub(crate) const BOOKKEEPING_FILES: [&str; 6] =
    [MANIFEST, TIMING, BLOCKS, SIDECAR, EARLIER, CHECKPOINT];

/// All files that belong into a result folder.
pub(crate) fn known_file_names() -> impl Iterator<Item = &'static str> {
    DERIVED_FILES.iter().chain(RESULT_FILES.iter()).map(String::as_str).chain(BOOKKEEPING_FILES)
}

/// Whether a file belongs into a result folder.
pub(crate) fn is_known_file(name: &str) -> bool {
    known_file_names().any(|known| known == name)
}

/// Files that a sweep may consist of, or runs of one scenario.
pub(crate) fn result_files(of_sweep: bool) -> impl Iterator<Item = &'static str> {
    const SWEEP_FILE_STEMS: [&str; 4] = ["design", "experiment", "plots/levers", "points"];
    RESULT_FILES.iter().map(String::as_str).filter(move |name| {
        let stem = name.split('.').next().unwrap_or_default();
        let is_of_sweep = SWEEP_FILE_STEMS.contains(&stem);
        let is_of_one_scenario = name.starts_with("plots/")
            || OF_ONE_SCENARIO.contains(&stem)
            || [AUTHORITY, RECOVERY, VOTING_POWER, SIDES, WITHOUT_ATTACK, WITHOUT_HONEST]
                .contains(name);
        if of_sweep { is_of_sweep || !is_of_one_scenario } else { !is_of_sweep }
    })
}

/// Whether a file still has the hash that it was written with, if that is known. A link has none.
pub(crate) fn is_as_written(path: &Path, hash: Option<&String>) -> bool {
    !atomic_write::is_link(path)
        && hash.is_some_and(|hash| identity::sha256_of(path).is_ok_and(|found| found == *hash))
}

/// Whether `plots` is a link that a name leads through: to another folder, which is not ours.
pub(crate) fn is_beyond_link(folder: &Path, name: &str) -> bool {
    name.split_once('/').is_some_and(|(inside, _)| atomic_write::is_link(&folder.join(inside)))
}

/// Where a file of a folder goes; the folder for it is made.
///
/// # Errors
/// When a link would lead elsewhere, and when the disk refuses.
pub(crate) fn prepare_path(folder: &Path, name: &str) -> Result<PathBuf, Error> {
    let path = folder.join(name);
    let parent = path.parent().unwrap_or(folder);
    if is_beyond_link(folder, name) {
        let hint = "remove the link, or write elsewhere with `--out DIR`";
        return Err(refusal(
            parent,
            "a link, which is not followed",
            "a folder written by Folkmoot, or nothing",
            hint,
        ));
    }
    fs::create_dir_all(parent).map_err(Error::io("make the folder", parent))?;
    Ok(path)
}

/// The hashes of files, of those that are there.
///
/// # Errors
/// When one cannot be read.
pub(crate) fn hashes(
    folder: &Path,
    names: impl Iterator<Item = &'static str>,
    known: &Hashes,
) -> Result<Hashes, Error> {
    let mut hashes = Hashes::new();
    for name in names {
        let path = folder.join(name);
        if path.exists() {
            let hash = known.get(name).cloned().map_or_else(|| identity::sha256_of(&path), Ok);
            hashes.insert(name.to_owned(), hash.map_err(Error::io("read", &path))?);
        }
    }
    Ok(hashes)
}

/// SHA-256 over name and content of the files that results consist of.
pub(crate) fn combined_hash(hashes: &Hashes) -> String {
    identity::sha256(checksum_list(hashes).as_bytes())
}

/// Hashes and names line by line, as `sha256sum` writes and checks them.
pub(crate) fn checksum_list(hashes: &Hashes) -> String {
    hashes.iter().map(|(name, hash)| format!("{hash}  {name}\n")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_name_belongs_to_a_sweep_or_to_runs_of_one_scenario() {
        let [runs, sweep] =
            [false, true].map(|of_sweep| result_files(of_sweep).collect::<Vec<&str>>());
        assert!(
            RESULT_FILES
                .iter()
                .all(|name| runs.contains(&name.as_str()) || sweep.contains(&name.as_str()))
        );
        for (name, of) in [
            ("runs.csv", [true, true]),
            ("experiment.toml", [false, true]),
            ("plots/money.svg", [true, false]),
        ] {
            assert_eq!([runs.contains(&name), sweep.contains(&name)], of, "{name}");
        }
    }
}
