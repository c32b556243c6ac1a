//! Identifies the files in a result folder that Folkmoot wrote, and whether they are unchanged.
//!
//! A finished manifest has every file's hash. A file with a Folkmoot name that is unlisted or has
//! another hash is the user's: it is never removed, only renamed if its name is needed
//! ([`super::Existing::SetAside`]). Unfinished results have hashes only for the copies of their
//! inputs. For their other files, and for versions that kept no hashes, names decide.

use super::file_names::{
    AUTHORITY, BLOCKS, COLUMNS, EARLIER, INPUT_COPIES, MANIFEST, OF_ONE_SCENARIO, README, RECOVERY,
    SIDECAR, SIDES, TABLES, TIMING, VOTING_POWER, WITHOUT_ATTACK, WITHOUT_HONEST,
};
use super::{CHECKPOINT, CONTRASTS, Kind, SENSITIVITY, SETTINGS, atomic_write};
use crate::error::{Error, refusal};
use crate::identity;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

/// SHA-256 of files, by name.
pub(crate) type Hashes = BTreeMap<String, String>;

/// The file stems of the plots that are part of the results. Only stored folders have
/// `delay_and_errors` and `people`, which their hashes cover.
const RESULT_PLOTS: [&str; 6] =
    ["delay_and_errors", "levers", "money", "people", "power", "throughput"];

/// Files that results consist of, by name; the hash covers those that exist.
static RESULT_FILES: LazyLock<Vec<String>> = LazyLock::new(|| {
    let alone = [AUTHORITY, COLUMNS, RECOVERY, VOTING_POWER, SIDES, WITHOUT_ATTACK, WITHOUT_HONEST]
        .into_iter()
        .chain(INPUT_COPIES)
        .map(str::to_owned);
    let tables =
        TABLES.into_iter().flat_map(|stem| ["csv", "parquet"].map(|form| format!("{stem}.{form}")));
    sorted_file_names(alone.chain(tables), RESULT_PLOTS)
});

/// Files that are made from results afterwards, as somebody asks for them; no part of the results,
/// and gone with them.
pub(crate) static DERIVED_FILES: LazyLock<Vec<String>> = LazyLock::new(|| {
    let tables =
        ["boxes.csv", CONTRASTS, "peeling.csv", README, SENSITIVITY, SETTINGS].map(str::to_owned);
    sorted_file_names(
        tables,
        Kind::ALL.iter().map(|kind| kind.word()).chain(["boxes", "sensitivity"]),
    )
});

/// Returns the sorted names of `files` and of the PNG and SVG file of each plot in `pictures`.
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

/// Returns the names of all files that Folkmoot may write into a result folder.
pub(crate) fn known_file_names() -> impl Iterator<Item = &'static str> {
    DERIVED_FILES.iter().chain(RESULT_FILES.iter()).map(String::as_str).chain(BOOKKEEPING_FILES)
}

/// Returns whether Folkmoot may write a file of this name into a result folder.
pub(crate) fn is_known_file(name: &str) -> bool {
    known_file_names().any(|known| known == name)
}

/// Returns the names of the result files that a sweep may have if `of_sweep`, and otherwise those
/// of a single scenario.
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

/// Returns whether a file still has the hash that it was written with. False for a link, and if
/// `hash` is `None`.
pub(crate) fn is_as_written(path: &Path, hash: Option<&String>) -> bool {
    !atomic_write::is_link(path)
        && hash.is_some_and(|hash| identity::sha256_of(path).is_ok_and(|found| found == *hash))
}

/// Returns whether `name` lies in a subfolder, such as `plots`, that is a link and so not
/// Folkmoot's.
pub(crate) fn is_beyond_link(folder: &Path, name: &str) -> bool {
    name.split_once('/').is_some_and(|(inside, _)| atomic_write::is_link(&folder.join(inside)))
}

/// Returns the path of the file `name` in `folder`, and creates its parent folder.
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

/// Returns the SHA-256 of each named file that exists, reusing the hashes in `known`.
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

/// Returns one SHA-256 over the names and hashes of these files.
pub(crate) fn combined_hash(hashes: &Hashes) -> String {
    identity::sha256(checksum_list(hashes).as_bytes())
}

/// Formats hashes and names line by line, as `sha256sum` writes and checks them.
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
