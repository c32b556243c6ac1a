//! Which format a result folder has, and which model produced its rows.

use super::manifest::{Manifest, UNKNOWN};
use crate::MODEL_VERSION;
use crate::error::{Error, refusal};
use std::path::Path;

/// The commit of the release that wrote format 0. It called its model 0.1.0, but its results differ
/// from those of model 0.1.0.
const FORMAT_0_COMMIT: &str = "1af6806";

/// The commit of the release that wrote format 1, which defines model 0.1.0.
const FORMAT_1_COMMIT: &str = "867b4b4";

impl Manifest {
    /// Returns the folder's format; see [`FORMAT_VERSION`](super::FORMAT_VERSION).
    pub fn format(&self) -> u32 {
        self.format_version.unwrap_or(u32::from(self.files.is_some()))
    }

    /// Returns whether this build simulates the model that produced the folder's rows.
    pub fn is_current_model(&self) -> bool {
        self.model() == (MODEL_VERSION, None)
    }

    /// Identifies the model: its version, and the commit too where the version was not yet
    /// maintained.
    pub fn model(&self) -> (&str, Option<&str>) {
        let is_versioned = match self.format() {
            0 => false,
            1 => self.commit.starts_with(FORMAT_1_COMMIT) || self.commit == UNKNOWN,
            _ => !self.commit.starts_with(FORMAT_0_COMMIT),
        };
        (&self.model_version, (!is_versioned).then(|| self.short_commit()))
    }

    /// Returns the model version for JSON output. The commit is appended for a model that had no
    /// version of its own: `0.1.0+1af6806`.
    pub fn model_label(&self) -> String {
        let (version, commit) = self.model();
        commit.map_or_else(|| version.to_owned(), |commit| format!("{version}+{commit}"))
    }

    /// Returns the first seven digits of the commit that wrote the folder, or `unknown`.
    pub fn short_commit(&self) -> &str {
        self.commit.get(..7).unwrap_or(&self.commit)
    }

    /// Names the model and the commit for messages, such as `model version 0.1.0 (commit 867b4b4)`.
    pub fn describe_model(&self) -> String {
        match self.model() {
            (version, None) => format!("model version {version} (commit {})", self.short_commit()),
            (version, Some(commit)) => format!(
                "an earlier model (commit {commit}, which also used the model version {version})"
            ),
        }
    }

    /// Names the build that simulates the folder's model, for hints.
    pub fn describe_build(&self) -> String {
        match self.short_commit() {
            UNKNOWN => "the build of folkmoot that wrote it".to_owned(),
            commit => format!("folkmoot built from commit {commit}"),
        }
    }

    /// Returns the error for a request that needs the folder's own model; `action` completes "Use
    /// that build to ...".
    pub fn model_mismatch(&self, folder: &Path, action: &str) -> Error {
        let hint = format!(
            "this build simulates a different model. Use {} to {action}",
            self.describe_build()
        );
        let expected = format!("results of model version {MODEL_VERSION}");
        refusal(folder, format!("results of {}", self.describe_model()), expected, hint)
    }

    /// Returns the error for adding runs to a folder of another model.
    pub fn model_mismatch_error(&self, folder: &Path) -> Error {
        self.model_mismatch(folder, "add runs to this folder, or start a new one with `--out DIR`; the stored rows stay readable")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Identity;
    use folkmoot_engine::scenario::{PRESETS, Scenario};

    #[test]
    fn folders_without_a_format_version_are_recognised_by_their_commit() {
        let scenario = Scenario::parse("partnership", PRESETS[0].text).expect("a shipped scenario");
        let new = Manifest::new(&scenario, &Identity::of(&scenario.resolved), "", 1);
        for (format, commit, model) in [
            (0, "1af6806ab20c", Some("1af6806")),
            (0, "unknown", Some("unknown")),
            (1, "867b4b4e3932", None),
            (1, "867b4b4e3932 with changes", None),
            (1, "unknown", None),
            (1, "0123456789ab", Some("0123456")),
            (2, "0123456789ab", None),
            (2, "1af6806ab20c", Some("1af6806")),
        ] {
            let format_version = new.format_version.filter(|_| format == 2);
            let files = new.files.clone().filter(|_| format > 0);
            let manifest =
                Manifest { format_version, files, commit: commit.to_owned(), ..new.clone() };
            assert_eq!((manifest.format(), manifest.model().1), (format, model), "{commit}");
            assert_eq!(manifest.is_current_model(), model.is_none(), "{commit}");
        }
    }
}
