//! Files that a command may replace only with `--force`.

use crate::cli::result_folders::report_set_aside;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::{Existing, Writer, refuse_old};
use std::path::{Path, PathBuf};

/// The files that a command is about to create in one folder. Their names are checked before the
/// work, and again under the lock, since another command may have been faster.
pub(crate) struct NewFiles {
    folder: PathBuf,
    names: Vec<PathBuf>,
    force: bool,
    hint: &'static str,
}

impl NewFiles {
    /// Rolls back any interrupted write in the folder, and checks that the names are free.
    ///
    /// # Errors
    /// When one of the files is there, without `force`; `hint` says what to do then.
    pub(crate) fn claim(
        folder: &Path,
        names: &[impl AsRef<Path>],
        force: bool,
        hint: &'static str,
    ) -> Result<NewFiles, Error> {
        report_set_aside(&Writer::repair(folder)?);
        let names = names.iter().map(|name| name.as_ref().to_owned()).collect();
        let files = NewFiles { folder: folder.to_owned(), names, force, hint };
        files.check()?;
        Ok(files)
    }

    /// Checks that none of the files exists, unless `force` is set.
    ///
    /// # Errors
    /// As [`NewFiles::claim`].
    pub(crate) fn check(&self) -> Result<(), Error> {
        self.names
            .iter()
            .try_for_each(|name| refuse_old(&self.folder.join(name), self.force, self.hint))
    }

    /// Writes all files, in the order of their names, or none. The folder is made.
    ///
    /// # Errors
    /// As [`NewFiles::claim`], and when the disk refuses.
    pub(crate) fn write(&self, contents: &[&[u8]]) -> Result<(), Error> {
        let mut writer = Writer::create(&self.folder)?;
        self.check()?;
        for (name, bytes) in self.names.iter().zip(contents) {
            writer.put(name, bytes, Existing::Remove)?;
        }
        report_set_aside(&writer.commit()?);
        Ok(())
    }
}
