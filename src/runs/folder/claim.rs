//! Claims a result folder for writing. Results are overwritten only on request, other contents
//! never, and no two processes write to the same folder.
//!
//! ```text
//!            | nothing | same scenario, done | same, unfinished | another scenario | not ours
//!   start    | start   | refused             | refused          | refused          | refused
//!   --resume | start   | done, or go on      | go on            | refused          | refused
//!   --force  | start   | start over          | start over       | start over       | refused
//! ```
//!
//! Starting over records what will be run and removes the old results in one write, but only the
//! files that Folkmoot wrote (see `owned_files`). The folder itself may be a link, but no link
//! inside it is followed.

use super::file_names::{BLOCKS, EARLIER, INPUT_COPIES, MANIFEST, RUNS, SIDECAR, TIMING};
use super::lock::Lock;
use super::manifest::{Manifest, State};
use super::owned_files::{self, BOOKKEEPING_FILES, DERIVED_FILES, Hashes};
use super::writer::{Existing, Writer};
use super::{
    AUTHORITY, CHECKPOINT, RECOVERY, SIDES, STAGES, SUMMARY, VOTING_POWER, WITHOUT, WITHOUT_ATTACK,
    WITHOUT_HONEST, atomic_write, permissions,
};
use crate::error::{Error, refusal};
use crate::{Identity, identity};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

/// What to do about results that are there already.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// Refuses a folder that already holds results.
    Fresh,
    /// Continues the existing results where they end.
    Resume,
    /// Replaces the existing results.
    Force,
}

/// What a claimed folder holds.
pub enum Claim {
    /// The folder holds no results to build on.
    Start(Folder),
    /// The folder holds some of the requested runs, as its manifest describes.
    Continue(Folder, Manifest),
    /// The folder holds all of the requested runs, as its manifest describes.
    Done(Folder, Manifest),
}

/// A folder that this process alone may write into, until it is dropped.
pub struct Folder {
    path: PathBuf,
    _lock: Lock,
    /// The manifest of the results that `--force` is about to replace.
    previous_manifest: Option<Manifest>,
    /// Files that the repair of an interrupted write has renamed.
    set_aside: Vec<PathBuf>,
    /// Hashes that are known already, by file.
    file_hashes: Mutex<Hashes>,
}

/// The name of a result folder's lock file.
const LOCK_FILE: &str = ".lock";

/// The name of the subfolder that holds a folder for each shard of a sweep.
pub const SHARDS: &str = "shards";

/// The number of retries for a folder's lock when only a few files are to be written, as another
/// process may be doing too.
pub(super) const LOCK_RETRIES: u32 = 100;

impl Folder {
    /// Claims the folder at `path` for the runs of a scenario that a `wanted` manifest describes;
    /// makes it if it is not there.
    ///
    /// # Errors
    /// As the table of the module says, when another process holds it, and when the disk refuses.
    pub fn claim(
        path: &Path,
        mode: Mode,
        identity: &Identity,
        wanted: &Manifest,
    ) -> Result<Claim, Error> {
        let replicates = wanted.replicates;
        let (folder, manifest) = Folder::open(path, mode)?;
        let Some(manifest) = manifest else { return Ok(Claim::Start(folder)) };
        ensure_results_match(path, &manifest, identity, replicates)?;

        let has_same_disputes =
            manifest.dispute_replicates.is_none_or(|n| Some(n) == wanted.dispute_replicates);
        if manifest.status == State::Complete
            && manifest.runs.total() == replicates
            && has_same_disputes
            && !manifest.is_to_go_on()
        {
            folder.refuse_changed(
                !manifest
                    .changed(
                        path,
                        &[
                            AUTHORITY,
                            RECOVERY,
                            RUNS,
                            VOTING_POWER,
                            SIDES,
                            STAGES,
                            SUMMARY,
                            WITHOUT,
                            WITHOUT_ATTACK,
                            WITHOUT_HONEST,
                        ],
                    )?
                    .is_empty(),
            )?;
            return Ok(Claim::Done(folder, manifest));
        }

        // Finished results are written again, so plots that somebody removed do not matter.
        let written: Vec<&str> =
            owned_files::result_files(false).filter(|name| !name.starts_with("plots/")).collect();
        folder.refuse_changed(
            manifest.status == State::Complete && !manifest.changed(path, &written)?.is_empty(),
        )?;
        folder.remove_derived(&manifest)?;
        Ok(Claim::Continue(folder, manifest))
    }

    /// Claims the folder at `path` whatever results it holds; makes it if it is not there. Gives
    /// the manifest of the results to go on with, if there are any.
    ///
    /// # Errors
    /// When it holds results and the mode is [`Mode::Fresh`], when it holds anything else, when
    /// another process holds it, and when the disk refuses.
    pub fn open(path: &Path, mode: Mode) -> Result<(Folder, Option<Manifest>), Error> {
        let set_aside = Writer::repair(path)?;
        ensure_no_foreign_files(path)?;
        fs::create_dir_all(path).map_err(Error::io("make the folder", path))?;
        let mut folder = Folder { set_aside, ..Folder::lock_with_retries(path, 0)? };
        // Another process may have come and gone before the lock.
        ensure_no_foreign_files(path)?;
        let Some(mut manifest) = Manifest::read(path)? else { return Ok((folder, None)) };
        manifest.note_permissions(path);
        match mode {
            Mode::Fresh => Err(existing_results_error(path, &manifest)),
            Mode::Resume => Ok((folder, Some(manifest))),
            Mode::Force => {
                folder.previous_manifest = Some(manifest);
                Ok((folder, None))
            }
        }
    }

    /// Locks the folder at `path`, and retries up to `patience` times while another process holds
    /// it.
    pub(super) fn lock_with_retries(path: &Path, patience: u32) -> Result<Folder, Error> {
        Ok(Folder {
            _lock: Lock::take(path, LOCK_FILE, patience)?,
            path: path.to_owned(),
            previous_manifest: None,
            set_aside: Vec::new(),
            file_hashes: Mutex::default(),
        })
    }

    /// Starts new results: writes the manifest and the copies of the inputs, and removes the old
    /// results, all in one commit. Other people's files that are in the way are renamed; returns
    /// their new paths.
    ///
    /// # Errors
    /// When I/O fails. The old files are then still there.
    pub fn begin(
        &self,
        manifest: &mut Manifest,
        inputs: &[(&str, &[u8])],
    ) -> Result<Vec<PathBuf>, Error> {
        if let Some(previous) = &self.previous_manifest {
            manifest.permissions.clone_from(&previous.permissions);
        }

        let mut writer = Writer::lock(&self.path)?;
        writer.put(MANIFEST, manifest.text().as_bytes(), Existing::Overwrite)?;

        for name in owned_files::known_file_names().filter(|name| *name != MANIFEST) {
            let path = self.path.join(name);
            if owned_files::is_beyond_link(&self.path, name) {
                continue;
            }
            atomic_write::remove_temporary(&path);
            let input = inputs.iter().find(|(input, _)| *input == name).map(|(_, bytes)| *bytes);
            let is_needed =
                || owned_files::result_files(manifest.sweep.is_some()).any(|result| result == name);
            match input {
                // The command may have been started with this file, so one version of it is always
                // there.
                Some(bytes)
                    if self.is_replaceable(name)
                        || fs::read(&path).is_ok_and(|there| there == bytes) =>
                {
                    writer.put(name, bytes, Existing::Overwrite)?;
                }
                Some(bytes) => drop(writer.put(name, bytes, Existing::SetAside)?),
                None if self.is_replaceable(name) => writer.take_away(name, Existing::Remove)?,
                None if is_needed() => writer.take_away(name, Existing::SetAside)?,
                None => {}
            }
        }

        for (name, bytes) in inputs.iter().filter(|(name, _)| !owned_files::is_known_file(name)) {
            writer.put(name, bytes, Existing::Overwrite)?;
        }

        let aside = writer.commit()?;
        // The folder of plots stays if somebody else's files are in it, or if it is private.
        let plots = self.path.join("plots");
        if !permissions::is_private(&plots) {
            let _ = fs::remove_dir(plots);
        }
        Ok([self.set_aside.clone(), aside].concat())
    }

    /// Writes the manifest of results that go on, and renews the copies of the inputs in the same
    /// commit. A copy that somebody has edited is renamed; returns the new paths of those.
    ///
    /// # Errors
    /// When I/O fails. The old files are then still there.
    pub fn write_manifest_and_inputs(
        &self,
        manifest: &Manifest,
        inputs: &[(&str, &[u8])],
    ) -> Result<Vec<PathBuf>, Error> {
        let mut outdated = inputs.to_vec();
        outdated.retain(|(name, bytes)| {
            !owned_files::is_as_written(&self.path.join(name), Some(&identity::sha256(bytes)))
        });
        if outdated.is_empty() {
            manifest.write(&self.path)?;
            return Ok(Vec::new());
        }

        let before = Manifest::read(&self.path)?;
        let mut writer = Writer::lock(&self.path)?;
        writer.put(MANIFEST, manifest.text().as_bytes(), Existing::Overwrite)?;
        for (name, bytes) in outdated {
            let is_ours = before.as_ref().is_some_and(|it| it.owns_file(&self.path, name));
            let existing = if is_ours { Existing::Overwrite } else { Existing::SetAside };
            writer.put(name, bytes, existing)?;
        }
        writer.commit()
    }

    /// Returns the path of the folder.
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Returns whether the file `name` can be replaced without loss: it is missing, Folkmoot wrote
    /// it, or no earlier results are being replaced.
    fn is_replaceable(&self, name: &str) -> bool {
        let is_there = fs::symlink_metadata(self.path.join(name)).is_ok();
        let is_ours = |before: &Manifest| {
            BOOKKEEPING_FILES.contains(&name) || before.owns_file(&self.path, name)
        };
        // Many folders have a file of this name.
        let is_ours_by_name = name != super::README;
        !is_there || self.previous_manifest.as_ref().map_or(is_ours_by_name, is_ours)
    }

    /// Replaces a file of the folder.
    ///
    /// # Errors
    /// When the disk refuses; the old file is then still there.
    ///
    /// # Panics
    /// For a name that is not listed: `--force` would leave it behind and the hash would not cover
    /// it.
    pub fn write(&self, name: &str, bytes: &[u8]) -> Result<(), Error> {
        self.fill(name, atomic_write::bytes_writer(&self.path.join(name), bytes))
    }

    /// Replaces a file of the folder with what `write` puts into it.
    ///
    /// # Errors
    /// When the disk refuses; the old file is then still there.
    ///
    /// # Panics
    /// As [`Folder::write`].
    pub fn fill(
        &self,
        name: &str,
        write: impl FnOnce(&mut File) -> Result<(), Error>,
    ) -> Result<(), Error> {
        assert!(
            owned_files::is_known_file(name),
            "`{name}` is not among the files of a result folder"
        );
        let path = owned_files::prepare_path(&self.path, name)?;
        atomic_write::replace_with(&path, permissions::for_file(&self.path, Path::new(name)), write)
    }

    /// Removes a file of the folder. A missing file is no error.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn remove(&self, name: &str) -> Result<(), Error> {
        assert!(
            owned_files::is_known_file(name),
            "`{name}` is not among the files of a result folder"
        );
        if owned_files::is_beyond_link(&self.path, name) {
            Ok(())
        } else {
            atomic_write::remove(&self.path.join(name))
        }
    }

    /// Returns the hashes of the existing result files: a sweep's if `of_sweep`, and otherwise a
    /// single scenario's.
    ///
    /// # Errors
    /// When a file cannot be read.
    pub fn hashes(&self, of_sweep: bool) -> Result<Hashes, Error> {
        let known = self.file_hashes.lock().unwrap_or_else(PoisonError::into_inner);
        owned_files::hashes(&self.path, owned_files::result_files(of_sweep), &known)
    }

    /// Hashes the finished `runs.csv` and caches the hash for `hashes`, so that this can run while
    /// the final tables are built. The file must not change afterwards.
    ///
    /// # Errors
    /// When it cannot be read.
    pub fn hash_runs(&self) -> Result<(), Error> {
        let path = self.path.join(RUNS);
        let hash = identity::sha256_of(&path).map_err(Error::io("read", &path))?;
        self.file_hashes
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .insert(RUNS.to_owned(), hash);
        Ok(())
    }

    /// Removes the working files once the results no longer need them: the sidecar, the checkpoint,
    /// and the kept rows of an extended sweep.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn remove_sidecar(&self) -> Result<(), Error> {
        [SIDECAR, BLOCKS, CHECKPOINT, EARLIER]
            .iter()
            .try_for_each(|name| atomic_write::remove(&self.path.join(name)))
    }

    /// Removes the tables and plots that other commands derived from the results of `before`, which
    /// are about to change.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn remove_derived(&self, before: &Manifest) -> Result<(), Error> {
        DERIVED_FILES
            .iter()
            .filter(|name| before.owns_file(&self.path, name))
            .try_for_each(|name| self.remove(name))
    }

    /// Refuses to build on result files that were modified after they were written.
    ///
    /// # Errors
    /// If `changed` is true.
    pub fn refuse_changed(&self, changed: bool) -> Result<(), Error> {
        if !changed {
            return Ok(());
        }
        let hint = "`--force` replaces the results, `--out DIR` writes elsewhere";
        Err(refusal(
            &self.path,
            "files that were changed since they were written",
            "unmodified results",
            hint,
        ))
    }
}

impl Manifest {
    /// Writes `timing.csv` and the manifest, with the files' hashes if the results are complete.
    /// The sidecar of complete results is removed last: until then, everything can be rebuilt from
    /// it.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn conclude(&mut self, folder: &Folder) -> Result<(), Error> {
        let complete = self.status == State::Complete;
        if complete {
            let mut hashes = folder.hashes(self.sweep.is_some())?;
            // A copy that was edited during the runs must not pass for the one that made them.
            for (name, first) in self.files.iter().flatten() {
                if INPUT_COPIES.contains(&name.as_str())
                    && let Some(hash) = hashes.get_mut(name)
                {
                    hash.clone_from(first);
                }
            }

            self.result_hash = Some(owned_files::combined_hash(&hashes));
            // Files that were made from the results stay known.
            self.files.iter_mut().for_each(|files| files.extend(hashes.clone()));
        }
        folder.write(TIMING, self.timing().as_bytes())?;
        self.write(folder.path())?;
        if complete && !self.undrawn { folder.remove_sidecar() } else { Ok(()) }
    }
}

/// Refuses a path that is not a folder, and a folder that has files but no Folkmoot manifest.
fn ensure_no_foreign_files(path: &Path) -> Result<(), Error> {
    if !path.exists() {
        return Ok(());
    }

    let hint = "`--out DIR` writes elsewhere; nothing in this folder was changed";
    let expected = "a new or empty folder, or one with Folkmoot results";
    if !path.is_dir() {
        return Err(refusal(path, "a file", expected, hint));
    }

    let mut names = Vec::new();
    for entry in fs::read_dir(path).map_err(Error::io("read the folder", path))? {
        let entry = entry.map_err(Error::io("read the folder", path))?;
        names.push(entry.file_name().to_string_lossy().into_owned());
    }
    names.sort();

    let strange = names.iter().find(|name| {
        ![LOCK_FILE, SHARDS].contains(&name.as_str())
            && !atomic_write::is_temporary(name)
            && !super::is_litter(name)
    });
    match strange {
        Some(name) if Manifest::read(path)?.is_none() => {
            Err(refusal(path, format!("`{name}` and no Folkmoot manifest"), expected, hint))
        }
        _ => Ok(()),
    }
}

fn existing_results_error(path: &Path, manifest: &Manifest) -> Error {
    let mut found = match manifest.status {
        State::Running => format!("an unfinished run of `{}`", manifest.name),
        status => format!(
            "{} of {} runs of `{}` ({})",
            manifest.runs.total(),
            manifest.asked(),
            manifest.name,
            status.word()
        ),
    };
    // Two sweeps of one scenario can have the same name, and so the same default folder.
    if manifest.sweep.is_some() {
        found += &format!(" from `{}`", manifest.command);
    }

    if !manifest.is_current_model() {
        let found = format!("{found}, produced by {}", manifest.describe_model());
        let hint = "`--out DIR` writes elsewhere; this build cannot reproduce these results";
        return refusal(path, found, "a new or empty folder", hint);
    }
    let hint = "`--resume` continues them, `--force` replaces them, `--out DIR` writes elsewhere";
    refusal(path, found, "a new or empty folder", hint)
}

/// Refuses to resume a sweep, results of another model, scenario or seed, or more runs than
/// requested.
fn ensure_results_match(
    path: &Path,
    manifest: &Manifest,
    identity: &Identity,
    replicates: u64,
) -> Result<(), Error> {
    if !manifest.is_current_model() {
        return Err(manifest.model_mismatch_error(path));
    }

    let elsewhere = "`--force` replaces the results, `--out DIR` writes elsewhere";
    // The manifest of a sweep names no point.
    if manifest.point.is_empty() {
        let found = "results of a sweep".to_owned();
        return Err(refusal(path, found, "runs of one scenario", elsewhere));
    }

    if manifest.scenario_hash != identity.scenario {
        let found = format!(
            "results of another scenario or seed (point {}, seed {})",
            manifest.point, manifest.seed
        );
        return Err(refusal(
            path,
            found,
            format!("results of this one (point {})", identity.point),
            elsewhere,
        ));
    }
    refuse_more(path, manifest.runs.total(), replicates)
}

/// Returns an error if a folder holds more runs (`there`) than the `replicates` requested.
pub fn refuse_more(path: &Path, there: u64, replicates: u64) -> Result<(), Error> {
    if there <= replicates {
        return Ok(());
    }
    let hint = format!("`--replicates {there}` or more keeps these runs, `--force` replaces them");
    Err(refusal(path, format!("{there} runs"), format!("at most {replicates}, as requested"), hint))
}
