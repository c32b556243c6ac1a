//! Keeps the permissions of replaced files.
//!
//! `--force` and `--resume` remove old results long before they write the new ones, perhaps in
//! another process. So a new file of a result folder takes the permissions of the manifest, which
//! is never missing, and the manifest lists the files that had others.

use super::atomic_write::{self, exists, is_unsupported};
use super::file_names::{MANIFEST, RUNS};
use super::manifest::Manifest;
use super::owned_files;
use crate::error::Error;
use std::fs::{self, File, Permissions};
use std::io::{self, ErrorKind};
use std::path::Path;

const OWNER_MAY_WRITE: u32 = 0o600;
const OTHERS: u32 = 0o007;

impl Manifest {
    /// Lists the files of its folder whose permissions are not the manifest's. A missing file keeps
    /// its entry.
    pub(super) fn note_permissions(&mut self, folder: &Path) {
        let mode = |name| of_file(&folder.join(name)).as_ref().and_then(mode_of);
        let usual = mode(MANIFEST);
        for name in owned_files::known_file_names() {
            match mode(name) {
                Some(own) if Some(own) == usual => drop(self.permissions.remove(name)),
                Some(own) => drop(self.permissions.insert(name.to_owned(), own)),
                None => {}
            }
        }
    }
}

/// Returns the permissions of a file; `None` if it is missing or a link.
pub(super) fn of_file(path: &Path) -> Option<Permissions> {
    Some(fs::symlink_metadata(path).ok().filter(fs::Metadata::is_file)?.permissions())
}

/// Returns the permissions with which to write the file `name` of a folder; `None` for those of any
/// new file.
pub(super) fn for_file(folder: &Path, name: &Path) -> Option<Permissions> {
    if let Some(own) = of_file(&folder.join(name)) {
        return Some(own);
    }
    let manifest = Manifest::read(folder).ok()??;
    let listed = manifest.permissions.get(name.to_str()?).copied();
    with_mode(listed.or_else(|| mode_of(&of_file(&folder.join(MANIFEST))?))?)
}

/// Gives a file some permissions, unless its file system has none to give.
pub(super) fn set(file: &File, permissions: Option<Permissions>) -> io::Result<()> {
    let Some(permissions) = permissions else { return Ok(()) };
    match file.set_permissions(permissions) {
        // Memory sticks and shared drives may have one set of permissions for all files.
        Err(error) if error.kind() == ErrorKind::PermissionDenied || is_unsupported(&error) => {
            Ok(())
        }
        result => result,
    }
}

/// Creates a file for the rows of a result folder, if it is missing. It gets the permissions of
/// `runs.csv`, but its owner may always append to it.
///
/// # Errors
/// When the disk refuses.
pub(super) fn create_for_rows(folder: &Path, name: &str) -> Result<(), Error> {
    let path = folder.join(name);
    if exists(&path) {
        return Ok(());
    }
    let mode = for_file(folder, Path::new(RUNS)).as_ref().and_then(mode_of);
    let permissions = mode.and_then(|mode| with_mode(mode | OWNER_MAY_WRITE));
    set(&atomic_write::open(&path)?, permissions).map_err(Error::io("write", &path))
}

/// Returns whether a folder is closed to other users.
pub(super) fn is_private(folder: &Path) -> bool {
    let mode = fs::metadata(folder).ok().and_then(|found| mode_of(&found.permissions()));
    mode.is_some_and(|mode| mode & OTHERS == 0)
}

#[cfg(unix)]
fn mode_of(permissions: &Permissions) -> Option<u32> {
    Some(std::os::unix::fs::PermissionsExt::mode(permissions) & 0o777)
}

#[cfg(unix)]
fn with_mode(mode: u32) -> Option<Permissions> {
    Some(std::os::unix::fs::PermissionsExt::from_mode(mode & 0o777))
}

// On Windows the only permission is "read-only", which keeps nothing private.
#[cfg(not(unix))]
fn mode_of(_: &Permissions) -> Option<u32> {
    None
}

#[cfg(not(unix))]
fn with_mode(_: u32) -> Option<Permissions> {
    None
}
