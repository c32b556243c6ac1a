//! The result folder of a brief. All briefs have the same default folder, so one replaces another
//! there only if both are on the same rule sets.

use crate::cli::Failure;
use crate::cli::variant::Alternative;
use folkmoot_runs::folder::refuse_results;
use folkmoot_runs::sha256;
use folkmoot_scenario_file::input::Limit;
use std::path::{Path, PathBuf};

const DEFAULT_FOLDER: &str = "output/brief";

/// The file that tells which rule sets the brief beside it is on.
pub(crate) const SUBJECT_FILE: &str = ".subject";

/// A folder that a brief may be written into.
pub(crate) struct BriefFolder {
    pub path: PathBuf,
    /// The content of [`SUBJECT_FILE`]. It is a hash, because the folder may be sent to others.
    pub subject: Vec<u8>,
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
        let path = out.unwrap_or(Path::new(DEFAULT_FOLDER)).to_owned();
        refuse_results(&path)?;

        let mut names: Vec<String> = sets.iter().map(identify).collect();
        names.sort_unstable();
        let subject = format!("{}\n", sha256(names.join("\n").as_bytes())).into_bytes();

        let is_same = Limit::SMALL.read(&path.join(SUBJECT_FILE)).is_ok_and(|old| old == subject);
        if out.is_none() && !force && path.join("brief.html").exists() && !is_same {
            return Err(Failure::wrong(
                DEFAULT_FOLDER,
                "another brief",
                "no brief, or one on the same rule sets",
                "`--force` replaces it, `--out DIR` writes elsewhere",
            ));
        }
        Ok(BriefFolder { path, subject })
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
