//! A lock file that keeps two processes from writing the same results.
//!
//! Where the file system supports `flock`, that is the lock, and the system releases it when its
//! holder dies. Elsewhere (Lustre without the `flock` mount option, NFS without a lock daemon) the
//! process that creates the file holds a *lease* on it. The file names its holder, so that a lease
//! that a crash left behind can be taken over:
//!
//! | the holder ran | its lease is stale when |
//! |---|---|
//! | on this machine (Linux only) | the process no longer exists |
//! | anywhere else | the counter in the file, which a holder advances every second, has not moved for 30 seconds |
//!
//! No two clocks are compared, because those of a cluster's nodes may differ.

use super::atomic_write;
use super::lock_holder::Holder;
use crate::error::{Error, refusal};
use crate::seal;
use std::fs::{self, File, OpenOptions, TryLockError};
use std::io::{self, ErrorKind, Read, Seek, Write};
use std::panic::AssertUnwindSafe;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread::{self, JoinHandle};
use std::time::Duration;

/// Time between two attempts to take a lock.
const RETRY_INTERVAL: Duration = Duration::from_millis(50);

/// Time between two renewals of a lease.
const RENEWAL_INTERVAL: Duration = Duration::from_secs(1);

/// How a lock is taken; tests replace both parts.
#[derive(Clone, Copy)]
struct LockMethod {
    flock: fn(&File) -> Result<(), TryLockError>,
    /// The number of retries after which a lease that was not renewed is stale.
    max_retries: u32,
}

/// A lock, held until it is dropped.
pub(crate) struct Lock {
    path: PathBuf,
    file: File,
    /// The thread that renews a lease; dropping the sender stops it.
    renewal_thread: AssertUnwindSafe<Option<(Sender<()>, JoinHandle<()>)>>,
}

/// The outcome of one attempt to take a lock.
enum LockAttempt {
    Taken(Lock),
    /// The file was replaced or removed in the meantime.
    Retry,
    /// The holder is alive, or cannot be shown to be dead.
    Busy,
    /// The file has this text, and its holder is dead.
    Stale(String),
    /// The file has this text, and only a renewal can show that its holder is alive.
    Unknown(String),
}

impl Lock {
    /// Takes the lock `name` in a folder. While a live process holds it, tries again `patience`
    /// times, 50 ms apart.
    ///
    /// # Errors
    /// When another process holds it, and when the file cannot be created.
    pub(crate) fn take(folder: &Path, name: &str, patience: u32) -> Result<Lock, Error> {
        acquire_lock(folder, name, patience, LockMethod { flock: File::try_lock, max_retries: 600 })
    }
}

fn acquire_lock(
    folder: &Path,
    name: &str,
    patience: u32,
    method: LockMethod,
) -> Result<Lock, Error> {
    let path = folder.join(name);
    let mut pauses = 0;
    let mut watched = None::<String>;
    let mut unchanged = 0;

    loop {
        let attempt = try_acquire(&path, method).map_err(|error| match error {
            Error::Io { source, .. } => Error::io("lock", folder)(source),
            error => error,
        })?;

        let is_busy = match attempt {
            LockAttempt::Taken(lock) => return Ok(lock),
            LockAttempt::Retry => continue,
            LockAttempt::Busy => true,
            LockAttempt::Stale(text) if remove_stale_lock(&path, &text) => continue,
            LockAttempt::Stale(_) => true,
            LockAttempt::Unknown(text) if watched.as_ref() != Some(&text) => {
                unchanged = 0;
                watched.replace(text).is_some()
            }
            LockAttempt::Unknown(text) => {
                unchanged += 1;
                // A file that names nobody is being written right now, or never will be.
                let expiry = if Holder::parse(&text).is_some() {
                    method.max_retries
                } else {
                    method.max_retries.div_ceil(10)
                };
                if unchanged >= expiry && remove_stale_lock(&path, &text) {
                    watched = None;
                    continue;
                }
                unchanged >= expiry
            }
        };

        if is_busy && pauses >= patience {
            return Err(busy_error(folder, &path, method));
        }
        pauses += 1;
        thread::sleep(RETRY_INTERVAL);
    }
}

fn try_acquire(path: &Path, method: LockMethod) -> Result<LockAttempt, Error> {
    let (mut file, is_new) =
        match OpenOptions::new().read(true).write(true).create_new(true).open(path) {
            Ok(file) => (file, true),
            Err(error) if error.kind() != ErrorKind::AlreadyExists => {
                return Err(Error::io("create", path)(error));
            }
            Err(_) => match atomic_write::open_existing(path)? {
                Some(file) => (file, false),
                None => return Ok(LockAttempt::Retry),
            },
        };

    let has_flock = match (method.flock)(&file) {
        Ok(()) => true,
        Err(TryLockError::WouldBlock) => return Ok(LockAttempt::Busy),
        // ENOSYS, ENOLCK, EOPNOTSUPP or EINVAL, depending on the file system.
        Err(TryLockError::Error(_)) => false,
    };
    // The previous holder may have removed the file between our opening and our locking it.
    if !is_file_at_path(&file, path) {
        return Ok(LockAttempt::Retry);
    }

    let text = if is_new {
        String::new()
    } else {
        read_lock_file(&file).map_err(Error::io("read", path))?
    };
    // The nodes of a cluster may mount one folder differently, so a lease is honoured even where
    // `flock` works.
    match Holder::parse(&text) {
        Some(holder) if holder.has_lease || !has_flock => {
            return Ok(match holder.is_alive() {
                Some(false) => LockAttempt::Stale(text),
                None if holder.has_lease => LockAttempt::Unknown(text),
                _ => LockAttempt::Busy,
            });
        }
        None if !is_new && !has_flock => return Ok(LockAttempt::Unknown(text)),
        _ => {}
    }

    let holder = Holder::this_process(!has_flock);
    let written = file.set_len(0).and_then(|()| write_holder(&mut file, &holder));
    let mut lock = Lock { path: path.to_owned(), file, renewal_thread: AssertUnwindSafe(None) };
    if !has_flock {
        *lock.renewal_thread = Some(
            written
                .and_then(|()| spawn_renewal(&lock.file, holder))
                .map_err(Error::io("write", path))?,
        );
    }
    Ok(LockAttempt::Taken(lock))
}

fn read_lock_file(file: &File) -> io::Result<String> {
    let mut bytes = Vec::new();
    file.take(1000).read_to_end(&mut bytes)?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

fn write_holder(file: &mut File, holder: &Holder) -> io::Result<()> {
    file.rewind()?;
    file.write_all(holder.text().as_bytes())?;
    // Other machines must see a renewal.
    if holder.has_lease { atomic_write::flush(file) } else { Ok(()) }
}

/// Starts the thread that renews a lease.
fn spawn_renewal(file: &File, mut holder: Holder) -> io::Result<(Sender<()>, JoinHandle<()>)> {
    let mut file = file.try_clone()?;
    let (stop, stopped) = mpsc::channel();
    let thread = thread::Builder::new().spawn(move || {
        while stopped.recv_timeout(RENEWAL_INTERVAL) == Err(RecvTimeoutError::Timeout) {
            holder.renewals += 1;
            // The next renewal tries again, and a disk that stays broken ends the run by itself.
            let _ = write_holder(&mut file, &holder);
        }
    })?;
    Ok((stop, thread))
}

/// Removes a lock file if it still has this text, and returns whether it did.
///
/// Of several processes that find the same stale lease, only the one that creates the marker goes
/// on. Otherwise the slower one could remove the new lock of the faster one.
fn remove_stale_lock(path: &Path, text: &str) -> bool {
    let marker = path.with_file_name(format!(".takeover-{}.tmp", seal(text)));
    if File::create_new(&marker).is_err() {
        return false;
    }
    let is_unchanged =
        File::open(path).and_then(|file| read_lock_file(&file)).is_ok_and(|found| found == text);
    let is_removed = is_unchanged && fs::remove_file(path).is_ok();
    let _ = fs::remove_file(marker);
    is_removed
}

fn busy_error(folder: &Path, path: &Path, method: LockMethod) -> Error {
    let mut hint = "wait for it to finish, or write elsewhere with `--out DIR`".to_owned();
    if let Ok(file) = File::open(path)
        && !matches!((method.flock)(&file), Err(TryLockError::WouldBlock))
        && let Some(holder) = read_lock_file(&file).ok().and_then(|text| Holder::parse(&text))
    {
        hint += &format!("; if {holder} no longer runs, delete `{}`", path.display());
    }
    refusal(folder, "another process writing to it", "a folder that is not in use", hint)
}

impl Drop for Lock {
    fn drop(&mut self) {
        if let Some((stop, thread)) = self.renewal_thread.take() {
            drop(stop);
            let _ = thread.join();
        }
        // Removed while still locked: see `try_acquire`. After a takeover the file at this path is
        // another process's.
        if is_file_at_path(&self.file, &self.path) {
            let _ = fs::remove_file(&self.path);
        }
        let _ = self.file.unlock();
    }
}

#[cfg(unix)]
fn is_file_at_path(file: &File, path: &Path) -> bool {
    use std::os::unix::fs::MetadataExt;
    let inode = |meta: fs::Metadata| (meta.dev(), meta.ino());
    file.metadata().map(inode).ok() == fs::symlink_metadata(path).map(inode).ok()
}

#[cfg(windows)]
fn is_file_at_path(file: &File, path: &Path) -> bool {
    use same_file::Handle;
    let own = file.try_clone().and_then(Handle::from_file);
    own.is_ok_and(|own| Handle::from_path(path).is_ok_and(|other| own == other))
}

#[cfg(not(any(unix, windows)))]
fn is_file_at_path(_file: &File, path: &Path) -> bool {
    path.exists()
}

#[cfg(test)]
mod tests {
    use super::*;

    const FLOCK: LockMethod = LockMethod { flock: File::try_lock, max_retries: u32::MAX };
    const LEASE: LockMethod = LockMethod {
        flock: |_| Err(TryLockError::Error(ErrorKind::Unsupported.into())),
        max_retries: u32::MAX,
    };

    fn is_refused(folder: &Path, method: LockMethod) -> bool {
        matches!(acquire_lock(folder, ".lock", 0, method), Err(Error::Refused(_)))
    }

    fn elsewhere(has_lease: bool) -> Holder {
        Holder { machine: "another".to_owned(), ..Holder::this_process(has_lease) }
    }

    #[test]
    #[cfg(target_os = "linux")]
    fn one_process_holds_the_lock_whichever_side_has_flock() {
        for (first, second) in [(LEASE, LEASE), (LEASE, FLOCK), (FLOCK, LEASE), (FLOCK, FLOCK)] {
            let folder = tempfile::tempdir().unwrap();
            let lock = acquire_lock(folder.path(), ".lock", 0, first).unwrap();
            assert!(is_refused(folder.path(), second));
            drop(lock);
            drop(acquire_lock(folder.path(), ".lock", 0, second).unwrap());
            assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0);
        }
    }

    #[test]
    fn a_lease_is_taken_over_when_its_holder_is_dead_or_silent() {
        let expiring = LockMethod { max_retries: 2, ..LEASE };
        let mut cases = vec![(elsewhere(true).text(), expiring), (String::new(), expiring)];
        if cfg!(target_os = "linux") {
            // The same process id with another start time is a process that has ended.
            let dead = Holder { started: "0".to_owned(), ..Holder::this_process(true) };
            cases.extend([(dead.text(), LEASE), (dead.text(), FLOCK)]);
        }
        for (text, method) in cases {
            let folder = tempfile::tempdir().unwrap();
            fs::write(folder.path().join(".lock"), &text).unwrap();
            drop(acquire_lock(folder.path(), ".lock", 0, method).unwrap());
            assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0, "{text}");
        }
    }

    #[test]
    fn a_lease_that_another_machine_renews_is_not_taken_over() {
        let folder = tempfile::tempdir().unwrap();
        let mut file = File::create(folder.path().join(".lock")).unwrap();
        write_holder(&mut file, &elsewhere(true)).unwrap();
        let _renewal = spawn_renewal(&file, elsewhere(true)).unwrap();
        assert!(is_refused(folder.path(), LockMethod { max_retries: 1200, ..LEASE }));
    }

    #[test]
    fn a_flock_that_cannot_be_checked_is_left_alone_and_the_hint_names_the_file() {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join(".lock"), elsewhere(false).text()).unwrap();
        let Err(Error::Refused(refusal)) =
            acquire_lock(folder.path(), ".lock", 0, LockMethod { max_retries: 1, ..LEASE })
        else {
            panic!()
        };
        assert!(
            refusal.hint.contains("no longer runs, delete `") && refusal.hint.ends_with(".lock`"),
            "{}",
            refusal.hint
        );
    }

    #[test]
    fn a_late_takeover_leaves_the_new_lock_in_place() {
        let folder = tempfile::tempdir().unwrap();
        let lock = acquire_lock(folder.path(), ".lock", 0, LEASE).unwrap();
        assert!(!remove_stale_lock(&lock.path, &elsewhere(true).text()) && lock.path.exists());
    }
}
