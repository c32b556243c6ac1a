//! The steps on disk by which [`super::Writer`] replaces files, and by which it takes an unfinished
//! write back.
//!
//! ```text
//!   1  the new files are written into the staging folder, and then the journal
//!   2  the old files move out, the first one first
//!   3  the new files move in, the first one last; that rename commits the write
//!   4  the journal is removed, and then the rest of the staging folder
//! ```
//!
//! So old and new files never lie side by side, and an incomplete set lacks its first file. Even a
//! copy without the hidden files cannot pass for whole. Undoing goes backwards through the same
//! states, so it may be interrupted too.

use super::atomic_write::{exists, is_link, kept_path};
use super::owned_files::is_as_written;
use crate::error::{Error, refusal};
use crate::identity::sha256_of;
use folkmoot_scenario_file::input::interrupted::{
    Change, OldFile, STAGING, journal_path, read_journal,
};
use std::fs::{self, File, Permissions};
use std::io::{self, Write};
use std::path::{Component, Path, PathBuf};

/// The staging folder within a folder whose lock is held.
pub(crate) struct Staging {
    pub folder: PathBuf,
}

impl Staging {
    fn path(&self) -> PathBuf {
        self.folder.join(STAGING)
    }

    fn new_file(&self, index: usize) -> PathBuf {
        self.path().join(format!("new-{index}"))
    }

    fn old_file(&self, index: usize) -> PathBuf {
        self.path().join(format!("old-{index}"))
    }

    /// Writes the new file of a change, with the `permissions`, if any.
    pub(crate) fn add(
        &self,
        index: usize,
        permissions: Option<Permissions>,
        bytes: &[u8],
    ) -> io::Result<()> {
        fs::create_dir_all(self.path())?;
        let mut file = File::create_new(self.new_file(index))?;
        super::permissions::set(&file, permissions)?;
        file.write_all(bytes)?;
        super::atomic_write::flush(&file)
    }

    /// Commits the staged changes: writes the journal, moves the old files out, and moves the new
    /// files in.
    pub(crate) fn apply(&self, changes: &[Change]) -> Result<(), Error> {
        let rename = |from: &Path, to: &Path, place: &Path| {
            fs::rename(from, to).map_err(Error::io("write", place))
        };

        if let [
            Change {
                name,
                hash: Some(_),
                old: OldFile::Absent | OldFile::Overwritten | OldFile::Removed,
            },
        ] = changes
        {
            // One rename needs no journal.
            let place = self.folder.join(name);
            return rename(&self.new_file(0), &place, &place);
        }

        self.write_journal(changes).map_err(Error::io("write", &self.folder))?;
        for (index, change) in changes.iter().enumerate() {
            let place = self.folder.join(&change.name);
            match &change.old {
                OldFile::Absent | OldFile::Overwritten => {}
                OldFile::Removed => rename(&place, &self.old_file(index), &place)?,
                OldFile::SetAside(name) => rename(&place, &self.folder.join(name), &place)?,
            }
        }

        for (index, change) in
            changes.iter().enumerate().rev().filter(|(_, change)| change.hash.is_some())
        {
            let place = self.folder.join(&change.name);
            fs::create_dir_all(place.parent().unwrap_or(&self.folder))
                .map_err(Error::io("write", &place))?;
            rename(&self.new_file(index), &place, &place)?;
        }
        Ok(())
    }

    /// Backs up the files that will be overwritten, and then writes the journal.
    fn write_journal(&self, changes: &[Change]) -> io::Result<()> {
        fs::create_dir_all(self.path())?;
        for (index, change) in
            changes.iter().enumerate().filter(|(_, change)| change.old == OldFile::Overwritten)
        {
            let place = self.folder.join(&change.name);
            let backup = self.old_file(index);
            fs::hard_link(&place, &backup).or_else(|_| fs::copy(&place, &backup).map(drop))?;
        }
        let draft = self.path().join("draft");
        let mut file = File::create_new(&draft)?;
        file.write_all(&serde_json::to_vec(changes)?)?;
        super::atomic_write::flush(&file)?;
        fs::rename(draft, journal_path(&self.folder))?;
        sync_folder(&self.path());
        sync_folder(&self.folder);
        Ok(())
    }

    /// Takes back a write that was not committed, and removes the staging folder. Returns the new
    /// names of files that somebody has changed or put in the way since.
    pub(crate) fn recover(&self) -> Result<Vec<PathBuf>, Error> {
        if !exists(&self.path()) {
            return Ok(Vec::new());
        }
        let changes = self.checked_journal()?;
        let first_new = changes.iter().position(|change| change.hash.is_some());
        let is_committed = first_new.is_some_and(|index| !exists(&self.new_file(index)));
        let mut aside = Vec::new();
        if !is_committed {
            for (index, change) in changes.iter().enumerate() {
                aside.extend(self.take_out_new(index, change)?);
            }
            for (index, change) in changes.iter().enumerate().rev() {
                aside.extend(self.bring_back_old(index, change)?);
            }
        }
        self.remove().map_err(Error::io("remove", &self.path()))?;
        Ok(aside)
    }

    /// Reads the journal. It may have come with a folder from somebody else, so no path in it may
    /// lead elsewhere.
    fn checked_journal(&self) -> Result<Vec<Change>, Error> {
        let is_inside = |name: &Path| {
            let mut folders =
                name.ancestors().skip(1).filter(|folder| !folder.as_os_str().is_empty());
            name.file_name().is_some()
                && name.components().all(|part| matches!(part, Component::Normal(_)))
                && !folders.any(|folder| is_link(&self.folder.join(folder)))
        };
        let is_sound = |change: &Change| match &change.old {
            OldFile::SetAside(name) => is_inside(&change.name) && is_inside(name),
            _ => is_inside(&change.name),
        };

        let changes = read_journal(&self.folder)
            .ok()
            .filter(|changes| !is_link(&self.path()) && changes.iter().all(is_sound));
        changes.ok_or_else(|| {
            let hint = "copy what you need from it, and remove it";
            refusal(
                &self.path(),
                "something else",
                "an unfinished write of Folkmoot, or nothing",
                hint,
            )
        })
    }

    fn take_out_new(&self, index: usize, change: &Change) -> Result<Option<PathBuf>, Error> {
        let place = self.folder.join(&change.name);
        let new = self.new_file(index);
        let old = self.old_file(index);
        let is_overwritten = change.old == OldFile::Overwritten;
        if change.hash.is_none() || exists(&new) || is_overwritten && !exists(&old) {
            return Ok(None);
        }
        let is_changed = exists(&place) && !is_as_written(&place, change.hash.as_ref());
        let aside = is_changed.then(|| set_aside(&place)).transpose()?;
        let undone = if is_overwritten {
            fs::rename(&old, &place)
        } else if exists(&place) {
            fs::rename(&place, &new)
        } else {
            // Marks the step as undone, so that the old file is never taken for the new one.
            File::create_new(&new).map(drop)
        };
        undone.map_err(Error::io("restore", &place))?;
        Ok(aside)
    }

    fn bring_back_old(&self, index: usize, change: &Change) -> Result<Option<PathBuf>, Error> {
        let place = self.folder.join(&change.name);
        let old = match &change.old {
            OldFile::Removed => self.old_file(index),
            OldFile::SetAside(name) if !exists(&place) => self.folder.join(name),
            _ => return Ok(None),
        };
        if !exists(&old) {
            return Ok(None);
        }
        let is_in_the_way = exists(&place) && !is_as_written(&place, sha256_of(&old).ok().as_ref());
        let aside = is_in_the_way.then(|| set_aside(&place)).transpose()?;
        let restored = fs::create_dir_all(place.parent().unwrap_or(&self.folder))
            .and_then(|()| fs::rename(&old, &place));
        restored.map_err(Error::io("restore", &place))?;
        Ok(aside)
    }

    /// Removes the journal, and then the rest of the staging folder.
    pub(crate) fn remove(&self) -> io::Result<()> {
        let journal = journal_path(&self.folder);
        if exists(&journal) {
            sync_folder(&self.folder);
            fs::remove_file(journal)?;
            sync_folder(&self.path());
        }
        for entry in fs::read_dir(self.path())? {
            let path = entry?.path();
            // macOS removes `._NAME` together with `NAME`.
            if exists(&path) {
                fs::remove_file(path)?;
            }
        }
        fs::remove_dir(self.path())
    }
}

fn set_aside(path: &Path) -> Result<PathBuf, Error> {
    let kept = kept_path(path);
    fs::rename(path, &kept).map_err(Error::io("rename", path))?;
    Ok(kept)
}

/// Puts a folder's renames on disk before later ones, against a power cut. Not every system can.
fn sync_folder(folder: &Path) {
    let _ = File::open(folder.join(".")).and_then(|folder| folder.sync_all());
}
