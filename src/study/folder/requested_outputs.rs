//! Writes requested tables and plots, beside existing results or in a folder of their own.
//!
//! An existing file that differs from what Folkmoot wrote is renamed. The manifest records what was written; outside a result
//! folder, a list of hashes in `sha256sum` format does.

use super::atomic_write;
use super::claim::{Folder, LOCK_RETRIES};
use super::file_names::MANIFEST;
use super::manifest::Manifest;
use super::owned_files::{self, Hashes};
use crate::error::{Error, refusal};
use crate::runs::identity;
use folkmoot_model::input::Limit;
use std::fs;
use std::path::{Path, PathBuf};

/// The list of hashes in folders without a manifest.
pub const WRITTEN: &str = ".written";

/// What became of files.
#[derive(Default)]
pub struct Delivery {
    /// Those that were written.
    pub written: Vec<PathBuf>,
    /// Those that had been there and were to stay.
    pub kept: Vec<PathBuf>,
    /// New names of files that somebody else had put in their places.
    pub aside: Vec<PathBuf>,
}

/// Leaves files in a folder, which is made, all of them or none; an empty one takes away what lies under its name. What is there
/// already stays unless `force` says otherwise.
///
/// # Errors
/// When another process holds the folder for long, and when the disk refuses; the old files are then still there.
///
/// # Panics
/// For a name that is not listed, beside results: `--force` would leave it behind.
pub fn leave(path: &Path, files: &[(impl AsRef<str>, Vec<u8>)], force: bool) -> Result<Delivery, Error> {
    fs::create_dir_all(path).map_err(Error::io("make the folder", path))?;
    let _folder = Folder::lock_with_retries(path, LOCK_RETRIES)?;
    let mut manifest = Manifest::read(path)?;
    let mut alone = read_written_hashes(path);
    let (mut left, mut ready) = (Delivery::default(), atomic_write::StagedFiles::default());
    let (mut gone, mut others) = (Vec::new(), Vec::new());
    for (name, bytes) in files {
        let name = name.as_ref();
        assert!(manifest.is_none() || owned_files::is_known_file(name), "`{name}` is not among the files of a result folder");
        let is_there = fs::symlink_metadata(path.join(name)).is_ok();
        if bytes.is_empty() && !is_there {
            continue;
        }
        let place = owned_files::prepare_path(path, name)?;
        if is_there && !force {
            left.kept.push(place);
            continue;
        }
        let is_ours = match &manifest {
            Some(manifest) => manifest.owns_file(path, name),
            None => owned_files::is_as_written(&place, alone.get(name)),
        };
        if bytes.is_empty() {
            gone.extend(Some(place).filter(|_| is_ours));
            continue;
        }
        ready.add(&place, atomic_write::bytes_writer(&place, bytes))?;
        if is_there && !is_ours {
            others.push(place.clone());
        }
        let known = manifest.as_mut().map_or(Some(&mut alone), |manifest| manifest.files.as_mut());
        known.into_iter().for_each(|known| drop(known.insert(name.to_owned(), identity::sha256(bytes))));
        left.written.push(place);
    }
    let known = match &manifest {
        Some(manifest) => manifest.files.as_ref().map(|_| (MANIFEST, manifest.text())),
        None => Some((WRITTEN, owned_files::checksum_list(&alone))),
    };
    if let Some((name, text)) = known.filter(|_| !left.written.is_empty()) {
        let place = path.join(name);
        ready.add(&place, atomic_write::bytes_writer(&place, text.as_bytes()))?;
    }
    left.aside = others.iter().map(|other| atomic_write::set_aside(other)).collect::<Result<_, Error>>()?;
    ready.place()?;
    gone.iter().try_for_each(|place| atomic_write::remove(place)).map(|()| left)
}

/// Takes outdated files out of a folder without a manifest. One that Folkmoot wrote is removed; any other is renamed, and its new
/// name is returned.
///
/// # Errors
/// When another process holds the folder for long, and when a file cannot be removed or renamed.
pub fn withdraw(path: &Path, names: &[&str]) -> Result<Vec<PathBuf>, Error> {
    let (known, mut aside) = (read_written_hashes(path), Vec::new());
    for name in names.iter().filter(|name| fs::symlink_metadata(path.join(name)).is_ok()) {
        let (_folder, place) = (Folder::lock_with_retries(path, LOCK_RETRIES)?, path.join(name));
        if owned_files::is_as_written(&place, known.get(*name)) {
            atomic_write::remove(&place)?;
        } else {
            aside.push(atomic_write::set_aside(&place)?);
        }
    }
    Ok(aside)
}

/// The hashes of what we wrote into a folder without a manifest; where nobody says, nothing there is ours.
fn read_written_hashes(folder: &Path) -> Hashes {
    let text = Limit::SMALL.read_text(&folder.join(WRITTEN)).unwrap_or_default();
    let lines = text.lines().filter_map(|line| line.split_once("  "));
    lines.map(|(hash, name)| (name.to_owned(), hash.to_owned())).collect()
}

/// Refuses a folder with results as the place of tables that are no part of them.
///
/// # Errors
/// When it is one, and when its manifest cannot be read.
pub fn refuse_results(folder: &Path) -> Result<(), Error> {
    let Some(manifest) = Manifest::read(folder)? else { return Ok(()) };
    let found = format!("results of `{}`", manifest.name);
    Err(refusal(folder, found, "a separate folder for these tables", "`--out DIR` writes elsewhere"))
}
