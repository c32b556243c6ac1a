//! Atomic file writes: write under a temporary name, then rename. Links are never followed, since their targets are not
//! Folkmoot's: a rename replaces the link, and an in-place write is rejected.

use crate::error::{Error, refusal};
use std::fs::{self, File, OpenOptions};
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};

/// Characters of a name that its temporary file keeps: with the longest of them it is still a name that every disk takes.
const MAX_TEMPORARY_NAME_CHARS: usize = 60;

/// The temporary name beside `path`. One writer holds the folder's lock, so the name needs no number.
fn temporary_path(path: &Path) -> PathBuf {
    let name: String = path.file_name().unwrap_or_default().to_string_lossy().chars().take(MAX_TEMPORARY_NAME_CHARS).collect();
    path.with_file_name(format!(".{name}.tmp"))
}

/// Whether a file name is one of ours that a crash may leave behind.
pub fn is_temporary(name: &str) -> bool {
    name.starts_with('.') && name.ends_with(".tmp")
}

/// Whether there is a link here, wherever it leads.
pub fn is_link(path: &Path) -> bool {
    fs::symlink_metadata(path).is_ok_and(|found| found.is_symlink())
}

/// Opens a file that is written in place, or makes it; nothing of it is changed yet.
///
/// # Errors
/// When a link, a folder or anything else but a file lies there, and when the disk refuses.
pub fn open(path: &Path) -> Result<File, Error> {
    let create = || OpenOptions::new().read(true).write(true).create_new(true).open(path).map_err(Error::io("open", path));
    open_existing(path)?.map_or_else(create, Ok)
}

/// Opens a file that is written in place; `None` if there is none.
///
/// # Errors
/// As [`open`].
pub fn open_existing(path: &Path) -> Result<Option<File>, Error> {
    if let Some(found) = fs::symlink_metadata(path).ok().filter(|found| !found.is_file()) {
        let found = if found.is_symlink() { "a link, which is not followed" } else { "something else" };
        let (expected, hint) = ("a file written by Folkmoot, or nothing", "remove it, or write elsewhere with `--out DIR`");
        return Err(refusal(path, found, expected, hint));
    }
    match OpenOptions::new().read(true).write(true).open(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        opened => opened.map(Some).map_err(Error::io("open", path)),
    }
}

/// What puts bytes into a file that is to lie at `path`.
pub fn bytes_writer<'b>(path: &'b Path, bytes: &'b [u8]) -> impl FnOnce(&mut File) -> Result<(), Error> + use<'b> {
    move |file| file.write_all(bytes).map_err(Error::io("write", path))
}

/// Replaces the file at `path` with what `write` puts into it. Nothing but the old file is left if that fails.
///
/// # Errors
/// That of `write`, and when the file cannot be made or renamed.
pub fn replace_with(path: &Path, write: impl FnOnce(&mut File) -> Result<(), Error>) -> Result<(), Error> {
    let mut ready = StagedFiles::default();
    ready.add(path, write)?;
    ready.place()
}

/// Refuses a file that is there already and may not be replaced; `hint` says what leads on.
///
/// # Errors
/// When there is one, without `force`.
pub fn refuse_old(path: &Path, force: bool, hint: &str) -> Result<(), Error> {
    if force || fs::symlink_metadata(path).is_err() {
        return Ok(());
    }
    Err(refusal(path, "a file that is already there", "a new file", hint))
}

/// Writes a file, whether one is there or not; its folder is made.
///
/// # Errors
/// When the disk refuses; the old file is then still there.
pub fn write_new(path: &Path, bytes: &[u8]) -> Result<(), Error> {
    if let Some(folder) = path.parent().filter(|folder| !folder.as_os_str().is_empty()) {
        fs::create_dir_all(folder).map_err(Error::io("make the folder", folder))?;
    }
    replace_with(path, bytes_writer(path, bytes))
}

/// Files that lie ready under temporary names, so that all of them are on the disk before the first takes its place.
#[derive(Default)]
pub struct StagedFiles(Vec<PathBuf>);

impl StagedFiles {
    /// Makes a file ready for its place at `path`.
    ///
    /// # Errors
    /// That of `write`, and when the file cannot be made. None of the files is then left.
    pub fn add(&mut self, path: &Path, write: impl FnOnce(&mut File) -> Result<(), Error>) -> Result<(), Error> {
        let temporary = temporary_path(path);
        // What a crash left, or a link that somebody put there.
        let _ = fs::remove_file(&temporary);
        let mut file = OpenOptions::new().write(true).create_new(true).open(&temporary).map_err(Error::io("write", path))?;
        self.0.push(path.to_owned());
        write(&mut file)?;
        file.sync_all().map_err(Error::io("write", path))
    }

    /// Gives all files their places, the last that was added first.
    ///
    /// # Errors
    /// When one cannot be renamed; it and those after it are then gone, and the old files are there.
    pub fn place(mut self) -> Result<(), Error> {
        while let Some(path) = self.0.last() {
            fs::rename(temporary_path(path), path).map_err(Error::io("write", path))?;
            self.0.pop();
        }
        Ok(())
    }
}

impl Drop for StagedFiles {
    fn drop(&mut self) {
        // Nothing can be done if this fails too; the first error is the one to tell.
        self.0.iter().for_each(|path| drop(fs::remove_file(temporary_path(path))));
    }
}

/// Removes the file at `path` and its temporary file; a file that is not there is removed already.
///
/// # Errors
/// When a file is there and cannot be removed.
pub fn remove(path: &Path) -> Result<(), Error> {
    for path in [path, &temporary_path(path)] {
        match fs::remove_file(path) {
            Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => {}
            removed => removed.map_err(Error::io("remove", path))?,
        }
    }
    Ok(())
}

/// Gives the file at `path` another name, `summary.csv` becoming `summary.kept.csv`, and says which.
///
/// # Errors
/// When the disk refuses.
pub fn set_aside(path: &Path) -> Result<PathBuf, Error> {
    let [stem, end] = [path.file_stem(), path.extension()].map(|part| part.unwrap_or_default().to_string_lossy());
    let name = |number: u32| match number {
        1 => format!("{stem}.kept.{end}"),
        number => format!("{stem}.kept{number}.{end}"),
    };
    let free = (1..).map(|number| path.with_file_name(name(number))).find(|path| fs::symlink_metadata(path).is_err());
    let free = free.expect("a folder holds fewer files than there are numbers");
    fs::rename(path, &free).map_err(Error::io("rename", path))?;
    Ok(free)
}
