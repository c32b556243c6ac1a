//! The one way to write files that belong together, or to replace one: all or nothing, after a
//! failure, after a kill, and beside another writer. `staging` has the steps, and
//! `folkmoot_scenario_file::input::interrupted` the readers' side.

use super::atomic_write::{exists, kept_path};
use super::lock::Lock;
use super::permissions;
use super::staging::Staging;
use crate::error::Error;
use crate::identity::sha256;
use folkmoot_scenario_file::input::interrupted::{Change, LOCK, OldFile, STAGING};
use std::fs::{self, Permissions};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

/// The number of retries for a folder that another writer has locked, which take 30 seconds.
const LOCK_RETRIES: u32 = 600;

/// What to do with a file that has the name already. A link counts as the file; its target is never
/// touched.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Existing {
    /// Removes the old file before any new file is moved in.
    Remove,
    /// Leaves the old file until the new file takes its place: for a file that must never be
    /// missing, such as a manifest.
    Overwrite,
    /// Renames the old file, such as `summary.csv` to `summary.kept.csv`.
    SetAside,
}

/// A transaction on the files of one folder, which it keeps locked. Dropping it without
/// [`Writer::commit`] changes nothing.
///
/// Name first the file without which readers reject the others: it is missing for as long as the
/// set is incomplete.
pub struct Writer {
    staging: Staging,
    changes: Vec<Change>,
    aside: Vec<PathBuf>,
    _lock: Lock,
}

impl Writer {
    /// Waits for a folder's lock, and rolls back any write that was interrupted there.
    ///
    /// # Errors
    /// When the folder is missing, another process holds it for long, or the disk refuses.
    pub fn lock(folder: &Path) -> Result<Writer, Error> {
        let _lock =
            Lock::take(or_current(folder), LOCK, LOCK_RETRIES).map_err(|error| match error {
                Error::Io { path, source, .. } => Error::Io { doing: "write", path, source },
                error => error,
            })?;
        let staging = Staging { folder: folder.to_owned() };
        let aside = staging.recover()?;
        Ok(Writer { staging, changes: Vec::new(), aside, _lock })
    }

    /// Makes a folder if it is not there, and locks it.
    ///
    /// # Errors
    /// As [`Writer::lock`].
    pub fn create(folder: &Path) -> Result<Writer, Error> {
        fs::create_dir_all(folder).map_err(Error::io("make the folder", folder))?;
        Writer::lock(folder)
    }

    /// Takes back an interrupted write, if a folder has one, so that its files can be judged.
    /// Returns as [`Writer::commit`] does.
    ///
    /// # Errors
    /// As [`Writer::lock`].
    pub fn repair(folder: &Path) -> Result<Vec<PathBuf>, Error> {
        if exists(&folder.join(STAGING)) { Writer::lock(folder)?.commit() } else { Ok(Vec::new()) }
    }

    /// Stages a file for the commit, by its path within the folder, and returns its SHA-256.
    ///
    /// # Errors
    /// When the disk refuses, or a folder would be replaced.
    pub fn put(
        &mut self,
        name: impl AsRef<Path>,
        bytes: &[u8],
        existing: Existing,
    ) -> Result<String, Error> {
        let name = name.as_ref();
        self.stage(name, bytes, existing, permissions::for_file(&self.staging.folder, name))
    }

    /// Stages a file that overwrites any of its name, with the permissions of the file `model`.
    ///
    /// # Errors
    /// As [`Writer::put`].
    pub fn put_like(&mut self, name: &str, bytes: &[u8], model: &Path) -> Result<String, Error> {
        // On Windows the only permission is "read-only", and such a file cannot be overwritten.
        let model = match fs::canonicalize(model) {
            Ok(model) if cfg!(unix) => model,
            _ => self.staging.folder.join(name),
        };
        self.stage(Path::new(name), bytes, Existing::Overwrite, permissions::of_file(&model))
    }

    fn stage(
        &mut self,
        name: &Path,
        bytes: &[u8],
        existing: Existing,
        permissions: Option<Permissions>,
    ) -> Result<String, Error> {
        let place = self.staging.folder.join(name);
        let old = self.old_file(name, existing)?;
        self.staging
            .add(self.changes.len(), permissions, bytes)
            .map_err(Error::io("write", &place))?;
        let hash = sha256(bytes);
        self.changes.push(Change { name: name.to_owned(), hash: Some(hash.clone()), old });
        Ok(hash)
    }

    /// Stages the removal of a file, or its renaming if `existing` is `SetAside`. A missing file is
    /// ignored.
    ///
    /// # Errors
    /// When a folder would be removed.
    pub fn take_away(&mut self, name: impl AsRef<Path>, existing: Existing) -> Result<(), Error> {
        let existing = if existing == Existing::Overwrite { Existing::Remove } else { existing };
        let old = self.old_file(name.as_ref(), existing)?;
        if old != OldFile::Absent {
            self.changes.push(Change { name: name.as_ref().to_owned(), hash: None, old });
        }
        Ok(())
    }

    fn old_file(&self, name: &Path, existing: Existing) -> Result<OldFile, Error> {
        let place = self.staging.folder.join(name);
        let Ok(found) = fs::symlink_metadata(&place) else { return Ok(OldFile::Absent) };
        match existing {
            Existing::SetAside => Ok(OldFile::SetAside(
                name.with_file_name(kept_path(&place).file_name().unwrap_or_default()),
            )),
            _ if found.is_dir() => Err(Error::io("write", &place)(ErrorKind::IsADirectory.into())),
            Existing::Remove => Ok(OldFile::Removed),
            Existing::Overwrite => Ok(OldFile::Overwritten),
        }
    }

    /// Makes all changes, and returns the new paths of the files that were set aside.
    ///
    /// # Errors
    /// When the disk refuses. The old files are then back; if that fails too, the next writer
    /// brings them back.
    pub fn commit(mut self) -> Result<Vec<PathBuf>, Error> {
        if !self.changes.is_empty() {
            self.staging.apply(&self.changes)?;
            // The write has happened, and the next writer removes what is left.
            let _ = self.staging.remove();
        }
        for change in &self.changes {
            if let OldFile::SetAside(name) = &change.old {
                self.aside.push(self.staging.folder.join(name));
            }
        }
        Ok(std::mem::take(&mut self.aside))
    }
}

impl Drop for Writer {
    fn drop(&mut self) {
        // The first error is the one to report.
        let _ = self.staging.recover();
    }
}

fn or_current(folder: &Path) -> &Path {
    if folder.as_os_str().is_empty() { Path::new(".") } else { folder }
}

/// Returns the folder of a file, which is empty for the current one, and the file's name.
pub fn folder_and_name(path: &Path) -> (&Path, &Path) {
    (path.parent().unwrap_or(path), path.file_name().unwrap_or_default().as_ref())
}

/// Writes or atomically replaces one file, and creates its folder if needed.
///
/// # Errors
/// When the disk refuses; the old file is then still there.
pub fn write_new(path: &Path, bytes: &[u8]) -> Result<(), Error> {
    let (folder, name) = folder_and_name(path);
    let mut writer = Writer::create(folder)?;
    writer.put(name, bytes, Existing::Overwrite)?;
    writer.commit().map(drop)
}
