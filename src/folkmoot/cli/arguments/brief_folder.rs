//! The result folder of a brief. All briefs have the same default folder, so one replaces another
//! there only if both are on the same rule sets.

use crate::cli::variant::Alternative;
use crate::cli::{Failure, Output};
use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::folder::refuse_results;
use folkmoot_runs::sha256;
use folkmoot_scenario_file::input::Limit;
use std::path::{Path, PathBuf};

const DEFAULT_FOLDER: &str = "output/brief";

const PAGE: &str = "brief.html";

/// The file that tells which rule sets the brief beside it is on.
const SUBJECT_FILE: &str = ".subject";

/// A folder that a brief may be written into.
pub(crate) struct BriefFolder {
    path: PathBuf,
    /// The content of [`SUBJECT_FILE`]. It is a hash, because the folder may be sent to others.
    subject: Vec<u8>,
    /// Whether a brief on other rule sets may be replaced too.
    replaces_any_brief: bool,
}

impl BriefFolder {
    /// Returns the folder `out`, or else the default one.
    ///
    /// # Errors
    /// When the folder holds results, or the default one holds a brief on other rule sets and
    /// `force` is not set.
    pub(crate) fn choose(
        out: Option<&Path>,
        force: bool,
        sets: &[Alternative],
    ) -> Result<BriefFolder, Failure> {
        let mut names: Vec<String> = sets.iter().map(identify).collect();
        names.sort_unstable();

        let folder = BriefFolder {
            path: out.unwrap_or(Path::new(DEFAULT_FOLDER)).to_owned(),
            subject: format!("{}\n", sha256(names.join("\n").as_bytes())).into_bytes(),
            replaces_any_brief: out.is_some() || force,
        };
        folder.check()?;
        Ok(folder)
    }

    /// Writes the files of a brief, and prints its text. Returns the path of the page.
    ///
    /// # Errors
    /// As [`BriefFolder::choose`], since another command may have been faster, and when the disk
    /// refuses.
    pub(crate) fn deliver(&self, output: Output) -> Result<PathBuf, Failure> {
        let page = self.path.join(PAGE);
        let output = output.file(SUBJECT_FILE, self.subject.clone());
        output.guarded(|| self.check()).deliver(&self.path, &page)?;
        Ok(page)
    }

    fn check(&self) -> Result<(), Error> {
        refuse_results(&self.path)?;

        let old = Limit::SMALL.read(&self.path.join(SUBJECT_FILE));
        let is_same = old.is_ok_and(|old| old == self.subject);
        if self.replaces_any_brief || is_same || !self.path.join(PAGE).exists() {
            return Ok(());
        }
        Err(refusal(
            &self.path,
            "another brief",
            "no brief, or one on the same rule sets",
            "`--force` replaces it, `--out DIR` writes elsewhere",
        ))
    }
}

/// Names a rule set by its file and the edits of the command line. The file's content does not
/// count, so that its author can correct it and write the brief again.
fn identify(set: &Alternative) -> String {
    let (file, _) = set.source();
    let file = file.canonicalize().unwrap_or_else(|_| file.to_owned());
    let here = Path::new(".").canonicalize().unwrap_or_default();
    format!(
        "{:?} {:?}",
        file.strip_prefix(here).unwrap_or(&file).to_string_lossy(),
        set.own_edits()
    )
}
