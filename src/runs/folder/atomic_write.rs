//! Replaces single files of a result folder, whose lock is held and whose manifest says when it is
//! complete. All other files go through [`super::Writer`]. Links are never followed, since their
//! targets are not Folkmoot's: a rename replaces the link, and an in-place write is rejected.

use crate::error::{Error, refusal};
use std::fs::{self, File, OpenOptions, Permissions};
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};

/// The most characters of a file's name that its temporary name keeps, so that every file system
/// accepts it even with multi-byte characters.
const MAX_TEMPORARY_NAME_CHARS: usize = 60;

/// Returns the path of the temporary file beside `path`. One writer holds the folder's lock, so the
/// name needs no number.
fn temporary_path(path: &Path) -> PathBuf {
    let name: String = path
        .file_name()
        .unwrap_or_default()
        .to_string_lossy()
        .chars()
        .take(MAX_TEMPORARY_NAME_CHARS)
        .collect();
    path.with_file_name(format!(".{name}.tmp"))
}

/// Returns whether a name has the form of Folkmoot's temporary files, which a crash may leave
/// behind.
pub(crate) fn is_temporary(name: &str) -> bool {
    name.starts_with('.') && name.ends_with(".tmp")
}

/// Returns whether anything exists at `path`, even a dangling link.
pub(crate) fn exists(path: &Path) -> bool {
    fs::symlink_metadata(path).is_ok()
}

/// Returns whether `path` is a symbolic link, wherever it leads.
pub(crate) fn is_link(path: &Path) -> bool {
    fs::symlink_metadata(path).is_ok_and(|found| found.is_symlink())
}

/// Opens or creates a file for writing in place, without truncating it.
///
/// # Errors
/// When a link, a folder or anything else but a file lies there, and when the disk refuses.
pub(crate) fn open(path: &Path) -> Result<File, Error> {
    let create = || {
        OpenOptions::new()
            .read(true)
            .write(true)
            .create_new(true)
            .open(path)
            .map_err(Error::io("open", path))
    };
    open_existing(path)?.map_or_else(create, Ok)
}

/// Opens a file that is written in place; `None` if there is none.
///
/// # Errors
/// As [`open`].
pub(crate) fn open_existing(path: &Path) -> Result<Option<File>, Error> {
    if let Some(found) = fs::symlink_metadata(path).ok().filter(|found| !found.is_file()) {
        let found =
            if found.is_symlink() { "a link, which is not followed" } else { "something else" };
        let expected = "a file written by Folkmoot, or nothing";
        let hint = "remove it, or write elsewhere with `--out DIR`";
        return Err(refusal(path, found, expected, hint));
    }
    match OpenOptions::new().read(true).write(true).open(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        opened => opened.map(Some).map_err(Error::io("open", path)),
    }
}

/// Returns a callback for `replace_with` that writes `bytes`. `path` appears only in errors.
pub(crate) fn bytes_writer<'b>(
    path: &'b Path,
    bytes: &'b [u8],
) -> impl FnOnce(&mut File) -> Result<(), Error> + use<'b> {
    move |file| file.write_all(bytes).map_err(Error::io("write", path))
}

/// Replaces the file at `path` with what `write` puts into it, and gives it the `permissions`, if
/// any. Nothing but the old file is left if that fails.
///
/// # Errors
/// That of `write`, and when the file cannot be made or renamed.
pub(crate) fn replace_with(
    path: &Path,
    permissions: Option<Permissions>,
    write: impl FnOnce(&mut File) -> Result<(), Error>,
) -> Result<(), Error> {
    let temporary = temporary_path(path);
    remove_temporary(path);
    let mut file = File::create_new(&temporary).map_err(Error::io("write", path))?;
    super::permissions::set(&file, permissions)
        .map_err(Error::io("write", path))
        .and_then(|()| write(&mut file))
        .and_then(|()| {
            flush(&file)
                .and_then(|()| fs::rename(&temporary, path))
                .map_err(Error::io("write", path))
        })
        .inspect_err(|_| remove_temporary(path))
}

/// Syncs a file to disk. Succeeds too if the file system does not support syncing.
pub(crate) fn flush(file: &File) -> std::io::Result<()> {
    let flushed = file.sync_all();
    // There `sync_all` asks for more than `fsync`, and a shared drive may refuse only that.
    #[cfg(target_vendor = "apple")]
    let flushed = flushed.or_else(|error| {
        if is_unsupported(&error) { Ok(rustix::fs::fsync(file)?) } else { Err(error) }
    });
    flushed.or_else(|error| if is_unsupported(&error) { Ok(()) } else { Err(error) })
}

/// Returns whether an error means that the file system lacks an optional feature. Not every such
/// error has the kind `Unsupported`.
pub(crate) fn is_unsupported(error: &std::io::Error) -> bool {
    #[cfg(unix)]
    let codes = {
        use rustix::io::Errno;
        [Errno::NOTSUP, Errno::OPNOTSUPP, Errno::INVAL, Errno::NOTTY].map(Errno::raw_os_error)
    };
    // ERROR_INVALID_FUNCTION and ERROR_NOT_SUPPORTED.
    #[cfg(not(unix))]
    let codes = [1, 50];
    error.kind() == ErrorKind::Unsupported
        || error.raw_os_error().is_some_and(|code| codes.contains(&code))
}

/// Removes the temporary file of `path` that a crash left behind, or a link that somebody put in
/// its place.
pub(crate) fn remove_temporary(path: &Path) {
    let _ = fs::remove_file(temporary_path(path));
}

/// Refuses to replace an existing file unless `force` is set. `hint` tells the user how to proceed.
///
/// # Errors
/// When something exists at `path` and `force` is not set.
pub fn refuse_old(path: &Path, force: bool, hint: &str) -> Result<(), Error> {
    if force || !exists(path) {
        return Ok(());
    }
    Err(refusal(path, "a file that is already there", "a new file", hint))
}

/// Removes the file at `path` and its temporary file. A missing file is no error.
///
/// # Errors
/// When a file is there and cannot be removed.
pub(crate) fn remove(path: &Path) -> Result<(), Error> {
    for path in [path, &temporary_path(path)] {
        match fs::remove_file(path) {
            Err(error)
                if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => {}
            removed => removed.map_err(Error::io("remove", path))?,
        }
    }
    Ok(())
}

/// Returns a free name for a file that is in the way: `summary.kept.csv` for `summary.csv`.
pub(crate) fn kept_path(path: &Path) -> PathBuf {
    let [stem, end] =
        [path.file_stem(), path.extension()].map(|part| part.unwrap_or_default().to_string_lossy());
    let name = |number: u32| match number {
        1 => format!("{stem}.kept.{end}"),
        number => format!("{stem}.kept{number}.{end}"),
    };
    let free = (1..).map(|number| path.with_file_name(name(number))).find(|path| !exists(path));
    free.expect("a folder holds fewer files than there are numbers")
}
