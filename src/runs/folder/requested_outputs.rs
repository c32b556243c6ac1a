//! Writes requested tables and plots, beside existing results or in a folder of their own.
//!
//! An existing file that differs from what Folkmoot wrote is renamed. The manifest records what was
//! written; outside a result folder, a list of hashes in `sha256sum` format does.

use super::atomic_write::exists;
use super::claim::{Folder, LOCK_RETRIES};
use super::file_names::MANIFEST;
use super::manifest::Manifest;
use super::owned_files::{self, Hashes};
use super::writer::{Existing, Writer};
use crate::error::{Error, refusal};
use crate::identity;
use folkmoot_scenario_file::input::Limit;
use std::fs;
use std::path::{Path, PathBuf};

/// The list of hashes in folders without a manifest.
pub const WRITTEN: &str = ".written";

/// The files that `write_outputs` wrote, left alone or renamed.
#[derive(Default)]
pub struct Delivery {
    /// The paths of the files that were written.
    pub written: Vec<PathBuf>,
    /// The paths of existing files that were left alone, because `force` was not set.
    pub kept: Vec<PathBuf>,
    /// New names of files that somebody else had put in their places.
    pub aside: Vec<PathBuf>,
}

/// The options of `write_outputs_on`.
#[derive(Default)]
pub struct Terms<'t> {
    /// Whether files that are there already are replaced.
    pub force: bool,
    /// The name prefixes of files that this command may have written earlier. Such files are
    /// removed unless they are written again now.
    pub earlier: &'t [&'t str],
    /// A check that can refuse the write. It runs while the folder is locked.
    pub check: Option<&'t dyn Fn() -> Result<(), Error>>,
    /// The file whose permissions are given to the files that are not there yet.
    pub original: Option<&'t Path>,
}

/// Writes files into a folder, all of them or none, and creates the folder if needed. Empty content
/// removes the file of that name. Existing files stay unless `force` is set.
///
/// # Errors
/// When another process holds the folder for long, and when the disk refuses; the old files are
/// then still there.
///
/// # Panics
/// When the folder has a manifest and a name is not among the known files of a result folder,
/// because `--force` would leave such a file behind.
pub fn write_outputs(
    path: &Path,
    files: &[(impl AsRef<str>, Vec<u8>)],
    force: bool,
) -> Result<Delivery, Error> {
    let files: Vec<_> =
        files.iter().map(|(name, bytes)| (name.as_ref(), bytes.as_slice())).collect();
    write_outputs_on(path, &files, &Terms { force, ..Terms::default() })
}

/// Does what [`write_outputs`] does, on further terms. The first file is the one that readers need:
/// see [`Writer`].
///
/// # Errors
/// As [`write_outputs`], and that of the check.
pub fn write_outputs_on(
    path: &Path,
    files: &[(&str, &[u8])],
    terms: &Terms,
) -> Result<Delivery, Error> {
    fs::create_dir_all(path).map_err(Error::io("make the folder", path))?;
    let _folder = Folder::lock_with_retries(path, LOCK_RETRIES)?;
    let mut writer = Writer::lock(path)?;
    terms.check.map_or(Ok(()), |check| check())?;

    let mut manifest = Manifest::read(path)?;
    let mut alone = read_written_hashes(path);
    let outdated = outdated_names(&alone, files, terms.earlier);
    let mut left = Delivery::default();

    for (name, bytes) in
        files.iter().copied().chain(outdated.iter().map(|name| (name.as_str(), &[][..])))
    {
        assert!(
            manifest.is_none() || owned_files::is_known_file(name),
            "`{name}` is not among the files of a result folder"
        );
        let is_there = exists(&path.join(name));
        if bytes.is_empty() && !is_there {
            continue;
        }
        let place = owned_files::prepare_path(path, name)?;
        if is_there && !terms.force {
            left.kept.push(place);
            continue;
        }

        let existing = match &manifest {
            // Other commands may be reading the results, and would miss the file.
            Some(manifest) if manifest.owns_file(path, name) => Existing::Overwrite,
            None if owned_files::is_as_written(&place, alone.get(name)) => Existing::Remove,
            _ => Existing::SetAside,
        };
        if bytes.is_empty() {
            writer.take_away(name, existing)?;
            alone.remove(name);
            continue;
        }

        let hash = match terms.original {
            Some(original) if !is_there => writer.put_like(name, bytes, original)?,
            _ => writer.put(name, bytes, existing)?,
        };
        let known = manifest.as_mut().map_or(Some(&mut alone), |manifest| manifest.files.as_mut());
        known.into_iter().for_each(|known| drop(known.insert(name.to_owned(), hash.clone())));
        left.written.push(place);
    }

    let known = match &manifest {
        Some(manifest) => manifest.files.as_ref().map(|_| (MANIFEST, manifest.text())),
        None => Some((WRITTEN, owned_files::checksum_list(&alone))),
    };
    if let Some((name, text)) = known.filter(|_| !left.written.is_empty()) {
        writer.put(name, text.as_bytes(), Existing::Overwrite)?;
    }
    left.aside = writer.commit()?;
    Ok(left)
}

/// Returns the names in `listed` that start with one of `beginnings` and are not among the new
/// `files`.
fn outdated_names(listed: &Hashes, files: &[(&str, &[u8])], beginnings: &[&str]) -> Vec<String> {
    // Anybody may have edited the list, so a name must stay in the folder that its beginning names.
    let is_earlier = |name: &&String| {
        beginnings
            .iter()
            .filter_map(|beginning| name.strip_prefix(beginning))
            .any(|rest| !rest.contains(['/', '\\']))
    };
    listed
        .keys()
        .filter(is_earlier)
        .filter(|name| files.iter().all(|(new, _)| new != name))
        .cloned()
        .collect()
}

/// Returns the text of [`WRITTEN`] for a new folder with these files.
pub fn written_list(files: &[(&str, Vec<u8>)]) -> String {
    owned_files::checksum_list(
        &files.iter().map(|(name, bytes)| ((*name).to_owned(), identity::sha256(bytes))).collect(),
    )
}

/// Returns whether a folder without a manifest has a file that Folkmoot did not write in this form.
pub fn is_edited(folder: &Path, name: &str) -> bool {
    let path = folder.join(name);
    path.is_file() && !owned_files::is_as_written(&path, read_written_hashes(folder).get(name))
}

/// Reads the hashes of the files that Folkmoot wrote into a folder without a manifest. Without the
/// list, no file there counts as Folkmoot's.
fn read_written_hashes(folder: &Path) -> Hashes {
    let text = Limit::SMALL.read_text(&folder.join(WRITTEN)).unwrap_or_default();
    let lines = text.lines().filter_map(|line| line.split_once("  "));
    lines.map(|(hash, name)| (name.to_owned(), hash.to_owned())).collect()
}

/// Refuses a result folder as the destination of tables that are not part of its results.
///
/// # Errors
/// When `folder` holds results, and when its manifest cannot be read.
pub fn refuse_results(folder: &Path) -> Result<(), Error> {
    let Some(manifest) = Manifest::read(folder)? else { return Ok(()) };
    let found = format!("results of `{}`", manifest.name);
    Err(refusal(
        folder,
        found,
        "a separate folder for these tables",
        "`--out DIR` writes elsewhere",
    ))
}
