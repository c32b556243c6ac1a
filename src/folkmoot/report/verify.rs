//! Report of `folkmoot verify`: whether a result folder matches its manifest and its scenario.

use super::replay::replay_command;
use folkmoot_runs::MODEL_VERSION;
use folkmoot_runs::error::Error;
use folkmoot_sweep::verify::{Difference, Files, Verification, VerifyRequest, verify};
use serde::Serialize;
use std::sync::atomic::AtomicBool;

/// The state of a result folder's files, and the outcome of rerunning a sample of its rows.
#[derive(Serialize)]
pub struct VerifyReport {
    /// The result folder.
    pub folder: String,
    /// The name of its scenario or experiment.
    pub name: String,
    /// Its status, as in the manifest.
    pub status: &'static str,
    /// The model version that wrote it.
    pub model_version: String,
    /// The model version of this build.
    pub this_version: &'static str,
    /// The commit of the build that wrote it.
    pub commit: String,
    /// Whether this build has the same model.
    pub same_model: bool,
    /// Whether the files match the hash in the manifest.
    pub files: Files,
    /// Number of rows in `runs.csv`.
    pub rows: u64,
    /// Number of rows sampled.
    pub sampled: u64,
    /// Number of sampled rows that were not compared because their runs exceeded the time limit.
    pub left_out: u64,
    /// The sampled rows that differ, in order.
    pub differing: Vec<DifferingRow>,
}

/// A stored row that its rerun does not reproduce.
#[derive(Serialize)]
pub struct DifferingRow {
    /// The first cell that differs.
    #[serde(flatten)]
    pub difference: Difference,
    /// The command that reruns this row.
    pub replay: String,
}

impl VerifyReport {
    /// Verifies a result folder. Returns `None` if stopped.
    ///
    /// # Errors
    /// If a file is missing or unreadable.
    pub fn new(request: &VerifyRequest, stop: &AtomicBool) -> Result<Option<Self>, Error> {
        let origin = request.origin;
        let row = |difference: Difference| DifferingRow {
            replay: replay_command(&difference.run_id, &origin.folder),
            difference,
        };
        Ok(verify(request, stop)?.map(
            |Verification { files, rows, sampled, left_out, differing }| VerifyReport {
                folder: origin.folder.display().to_string(),
                name: origin.manifest.name.clone(),
                status: origin.manifest.status.word(),
                model_version: origin.manifest.model_version.clone(),
                this_version: MODEL_VERSION,
                commit: origin.manifest.commit.clone(),
                same_model: origin.same_version(),
                files,
                rows,
                sampled,
                left_out,
                differing: differing.into_iter().map(row).collect(),
            },
        ))
    }
}
