//! Recognises the copies of a scenario and an experiment in a result folder, and keeps their
//! meaning. This happens where files are read, so that every command sees the same rules in them.

use super::Limit;
use crate::former_defaults;
use serde::Deserialize;
use serde::de::IgnoredAny;
use std::path::Path;

const SCENARIO: &str = "scenario.toml";
const EXPERIMENT: &str = "experiment.toml";

/// What the manifest of a result folder says about the copies beside it.
#[derive(Deserialize)]
pub(super) struct Manifest {
    /// Every manifest has this key, and another program's `manifest.json` does not.
    #[serde(rename = "scenario_hash")]
    _hash: IgnoredAny,
    model_version: Option<String>,
}

/// Returns the manifest of the result folder whose copy of an input is at `path`; `None` for any
/// other file.
pub(super) fn manifest_of(path: &Path) -> Option<Manifest> {
    if !path.ends_with(SCENARIO) && !path.ends_with(EXPERIMENT) {
        return None;
    }
    let text = Limit::STORED.read_text(&path.with_file_name("manifest.json")).ok()?;
    serde_json::from_str(&text).ok()
}

/// Returns the `text` of the file at `path`, with the former defaults written out if the file is a
/// copy from a model that had them.
pub(super) fn with_meaning_kept(path: &Path, text: String) -> String {
    let Some(manifest) = manifest_of(path) else { return text };
    let model_version = manifest.model_version.as_deref();
    if !former_defaults::applied_in(model_version) {
        return text;
    }

    if path.ends_with(SCENARIO) {
        return former_defaults::in_scenario(&text, model_version);
    }
    let scenario = Limit::STORED.read_text(&path.with_file_name(SCENARIO)).unwrap_or_default();
    former_defaults::in_experiment(&text, &scenario, model_version)
}
