//! Checkpoints a study so that an interruption loses no step: a line identifying the study, then
//! one sealed JSON line per step. JSON readers may round numbers, so floats that must round-trip
//! are stored as their bits.

use super::atomic_write;
use super::lock::Lock;
use crate::error::{Error, refusal};
use crate::seal;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fs::File;
use std::io::{BufRead, BufReader, Seek, SeekFrom, Write};
use std::marker::PhantomData;
use std::path::{Path, PathBuf};

/// The identity of a checkpointed study, which keeps any other study from resuming its steps.
pub struct Subject {
    /// The name of the checkpoint file.
    pub file: &'static str,
    /// What people call such a study: "comparison".
    pub noun: &'static str,
    /// One line that differs whenever the steps would.
    pub head: String,
}

/// The locked checkpoint file of a running study, whose steps have the type `T`.
pub struct Checkpoint<T> {
    path: PathBuf,
    file: File,
    _lock: Lock,
    step_type: PhantomData<T>,
}

impl<T: Serialize + DeserializeOwned> Checkpoint<T> {
    /// Opens the checkpoint in `folder`, which is created if needed, and returns it with the saved
    /// steps; without `resume` there are none. The file is truncated before the first step that is
    /// corrupt, or that `fits` rejects given its index from 0.
    ///
    /// # Errors
    /// When another process writes into it, it holds another study, or the disk refuses.
    pub fn open(
        folder: &Path,
        subject: &Subject,
        resume: bool,
        fits: impl Fn(u64, &T) -> bool,
    ) -> Result<(Self, Vec<T>), Error> {
        std::fs::create_dir_all(folder).map_err(Error::io("make the folder", folder))?;
        let path = folder.join(subject.file);
        let _lock = lock(folder, subject.file)?;
        let file = atomic_write::open(&path)?;
        let mut kept = Checkpoint { path, file, _lock, step_type: PhantomData };
        let (steps, whole) = if resume { kept.read_steps(subject, fits)? } else { (Vec::new(), 0) };
        let cut = kept.file.set_len(whole).and_then(|()| kept.file.seek(SeekFrom::Start(whole)));
        cut.map_err(Error::io("shorten", &kept.path))?;
        if whole == 0 {
            kept.append_line(&subject.head)?;
        }
        Ok((kept, steps))
    }

    /// Appends a finished step to the checkpoint, with its checksum.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn keep(&mut self, step: &T) -> Result<(), Error> {
        let line = serde_json::to_string(step).expect("numbers and words are JSON");
        self.append_line(&format!("{} {line}", seal(&line)))
    }

    /// Deletes the checkpoint file. Call this once the study's results are written.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn remove(self) -> Result<(), Error> {
        std::fs::remove_file(&self.path).map_err(Error::io("remove", &self.path))
    }

    fn append_line(&mut self, line: &str) -> Result<(), Error> {
        self.file.write_all(format!("{line}\n").as_bytes()).map_err(Error::io("write", &self.path))
    }

    /// Reads the valid steps, and returns them with the length in bytes of the file's valid part.
    fn read_steps(
        &self,
        subject: &Subject,
        fits: impl Fn(u64, &T) -> bool,
    ) -> Result<(Vec<T>, u64), Error> {
        let mut reader = BufReader::new(&self.file);
        let mut line = String::new();
        let mut steps = Vec::new();
        let mut whole = 0;

        while reader.read_line(&mut line).map_err(Error::io("read", &self.path))? > 0
            && line.ends_with('\n')
        {
            if whole > 0 {
                let sealed =
                    line.trim_end().split_once(' ').filter(|(found, text)| *found == seal(text));
                let step = sealed.and_then(|(_, text)| serde_json::from_str(text).ok());
                let Some(step) = step.filter(|step| fits(steps.len() as u64, step)) else { break };
                steps.push(step);
            } else if line.trim_end() != subject.head {
                let hint = "`--force` replaces them, `--out DIR` writes elsewhere";
                return Err(refusal(
                    &self.path,
                    format!("runs of another {}", subject.noun),
                    "runs of this one",
                    hint,
                ));
            }

            whole += line.len() as u64;
            line.clear();
        }

        Ok((steps, whole))
    }
}

/// Locks a checkpoint. This is not the lock of the folder, which is taken to deliver the results
/// while the checkpoint is still open.
fn lock(folder: &Path, file: &str) -> Result<Lock, Error> {
    Lock::take(folder, &format!(".{}.lock.tmp", file.trim_start_matches('.')), 0)
}

/// Checks that no process is writing the checkpoint `file` of a folder.
///
/// # Errors
/// When one is, and when the folder cannot be locked.
pub fn refuse_open_checkpoint(folder: &Path, file: &str) -> Result<(), Error> {
    lock(folder, file).map(drop)
}
