//! Reads files that belong together, such as a record or a scenario with its table, while another
//! process may replace them.
//!
//! The writer in `folkmoot-runs` keeps a journal while it replaces several files. Readers take no
//! lock, because a folder may be read-only: they wait while the journal names their files, and read
//! again if the files have changed meanwhile.

use super::Limit;
use serde::{Deserialize, Serialize};
use std::fs::{self, File, TryLockError};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

/// The file that a writer locks, in the folder that it writes into.
pub const LOCK: &str = ".folkmoot.lock.tmp";

/// The writer's working folder, beside the lock file. It holds the journal, each new file until it
/// is in place, and the old files until all new ones are.
pub const STAGING: &str = ".folkmoot.tmp";

/// The list of [`Change`]s in [`STAGING`], as JSON.
const JOURNAL: &str = "journal.json";

/// Time between two checks of a journal.
const PAUSE: Duration = Duration::from_millis(20);

/// Most pauses that a reader waits for a running writer: 30 seconds in all.
const MAX_PAUSES: u32 = 1500;

/// Consecutive checks that must find no writer before a write counts as interrupted. A single check
/// may fall between two writers.
const LOOKS_WITHOUT_WRITER: u32 = 10;

/// Most attempts to read files that keep changing.
const MAX_ATTEMPTS: u32 = 100;

/// What a writer does to one file.
#[derive(Serialize, Deserialize)]
pub struct Change {
    /// Path of the file within the folder.
    pub name: PathBuf,
    /// SHA-256 of the new file; `None` if there is none.
    pub hash: Option<String>,
    /// What happens to the file that was at this path before.
    pub old: OldFile,
}

/// What a write does with the file that is already at a path.
#[derive(PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OldFile {
    /// No file was at the path.
    Absent,
    /// The old file is removed before any new file is placed.
    Removed,
    /// The old file stays until the new file takes its place, so the name is never missing.
    Overwritten,
    /// The old file is moved to this path within the folder.
    SetAside(PathBuf),
}

/// Files cannot be read, because a write to them has not ended.
#[derive(Debug, thiserror::Error)]
#[error(
    "expected files that were written completely, found a write that was interrupted or is still running"
)]
pub struct Interrupted;

impl Interrupted {
    /// How to repair the files.
    pub const HINT: &str = "repeat the command that wrote them, such as `import` or `fit`; it first restores the earlier files";

    /// Returns the cause of an I/O error, if it is an interrupted write.
    pub fn of(error: &io::Error) -> Option<&Interrupted> {
        error.get_ref()?.downcast_ref()
    }
}

/// Returns where the journal of a folder is.
pub fn journal_path(folder: &Path) -> PathBuf {
    folder.join(STAGING).join(JOURNAL)
}

/// Returns the changes that are under way in a folder, or were when their writer died.
///
/// # Errors
/// When there is a journal that cannot be read.
pub fn read_journal(folder: &Path) -> io::Result<Vec<Change>> {
    let path = journal_path(folder);
    match fs::symlink_metadata(&path) {
        Ok(found) if found.is_file() => Ok(serde_json::from_slice(&Limit::STORED.read(&path)?)?),
        Ok(_) => Err(ErrorKind::InvalidData.into()),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(Vec::new()),
        Err(error) => Err(error),
    }
}

/// Returns what `read` gives at a time when no writer replaces any of these files.
///
/// # Errors
/// With [`Interrupted`] inside, when a write to one of them was interrupted, or does not end.
pub fn read_whole<T>(paths: &[impl AsRef<Path>], read: impl Fn() -> T) -> io::Result<T> {
    let settled_stamps = || -> io::Result<Vec<Option<Stamp>>> {
        paths.iter().try_for_each(|path| wait_for_writer(path.as_ref()))?;
        Ok(paths.iter().map(|path| Stamp::of(path.as_ref())).collect::<Vec<_>>())
    };

    for _ in 0..MAX_ATTEMPTS {
        let before = settled_stamps()?;
        let result = read();
        if settled_stamps()? == before {
            return Ok(result);
        }
    }
    Err(io::Error::other(Interrupted))
}

/// Waits until no writer is removing or adding the file at `path`.
///
/// # Errors
/// As [`read_whole`].
pub fn wait_for_writer(path: &Path) -> io::Result<()> {
    let (Some(folder), Some(name)) = (path.parent(), path.file_name()) else { return Ok(()) };
    let is_affected = |change: &Change| change.name == name && change.old != OldFile::Overwritten;

    let mut n_without_writer = 0;
    for _ in 0..MAX_PAUSES {
        if !read_journal(folder).unwrap_or_default().iter().any(is_affected) {
            return Ok(());
        }
        n_without_writer = if is_locked(&folder.join(LOCK)) { 0 } else { n_without_writer + 1 };
        if n_without_writer == LOOKS_WITHOUT_WRITER {
            break;
        }
        std::thread::sleep(PAUSE);
    }
    Err(io::Error::other(Interrupted))
}

fn is_locked(path: &Path) -> bool {
    path.is_file()
        && File::open(path)
            .is_ok_and(|file| matches!(file.try_lock_shared(), Err(TryLockError::WouldBlock)))
}

/// File metadata that changes when the file is replaced, or moved away and back.
#[derive(PartialEq)]
struct Stamp {
    length: u64,
    modified: Option<SystemTime>,
    #[cfg(unix)]
    inode: u64,
    #[cfg(unix)]
    status_changed: [i64; 2],
}

impl Stamp {
    /// Returns the stamp of a regular file. A pipe has none, since it cannot be read twice.
    fn of(path: &Path) -> Option<Stamp> {
        #[cfg(unix)]
        use std::os::unix::fs::MetadataExt;
        let found = fs::metadata(path).ok().filter(fs::Metadata::is_file)?;
        Some(Stamp {
            length: found.len(),
            modified: found.modified().ok(),
            #[cfg(unix)]
            inode: found.ino(),
            #[cfg(unix)]
            status_changed: [found.ctime(), found.ctime_nsec()],
        })
    }
}
