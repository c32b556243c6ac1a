//! Rebuilds any run of a result folder from its stored copies of the scenario and experiment.

pub use super::stored::{each_line, points_of};

use super::stored;
use crate::error::{Error, refusal};
use crate::final_tables::sweep;
use crate::folder::{Layout, Manifest};
use crate::plan::{EXPERIMENT, Overrides, Plan, SCENARIO};
use folkmoot_model::scenario::{Problems, Scenario};
use std::path::{Path, PathBuf};

/// A result folder and what made it.
pub struct Origin {
    /// The folder.
    pub folder: PathBuf,
    /// Its manifest.
    pub manifest: Manifest,
    /// The shape of its rows, as this version makes them.
    pub layout: Layout,
    /// What ran: a sweep, or a scenario alone.
    pub plan: Plan,
    /// Ids of the points as the folder has them; other than ours if another version wrote it.
    on_disk: Vec<String>,
}

/// Why rows cannot be made again.
#[derive(Debug, thiserror::Error)]
#[error(transparent)]
pub enum OriginError {
    /// The copies are not sound.
    Problems(#[from] Problems),
    /// The folder holds no results, or those of something else.
    Folder(#[from] Error),
}

impl Origin {
    /// Reads what made a folder.
    ///
    /// # Errors
    /// When the folder holds no results of ours, or its copies no longer mean what was run.
    pub fn of(folder: &Path) -> Result<Origin, OriginError> {
        let hint = "name a folder that `run`, `sweep` or `merge` wrote; the shards of a sweep are in its `shards/I-of-N`";
        let manifest = Manifest::read(folder)?.ok_or_else(|| {
            refusal(folder, "no Folkmoot manifest", "a folder with results", hint)
        })?;
        let plan = match (load_stored_plan(folder, &manifest), manifest.is_current_model()) {
            (Err(_), false) => {
                return Err(manifest.model_mismatch(folder, "simulate its runs again").into());
            }
            (plan, _) => plan?,
        };
        let same = plan.hash == manifest.scenario_hash;
        if !same && manifest.is_current_model() {
            return Err(changed_inputs_error(folder).into());
        }
        let on_disk = match manifest.sweep {
            _ if same => Vec::new(),
            Some(_) => points_of(folder)?,
            None => vec![manifest.point.clone()],
        };
        let plan = stored::with_stored_columns(&plan, folder)?.unwrap_or(plan);
        Ok(Origin {
            folder: folder.to_owned(),
            manifest,
            layout: sweep::layout(&plan),
            plan,
            on_disk,
        })
    }

    /// Whether this version of the model wrote the folder. If not, results may differ.
    pub fn same_version(&self) -> bool {
        self.manifest.is_current_model()
    }

    /// The number of the point that the folder calls so.
    pub fn place(&self, point: &str) -> Option<usize> {
        let ours = self.layout.stems.iter().position(|stem| stem.point == point);
        ours.or_else(|| self.on_disk.iter().position(|written| written == point))
            .filter(|place| *place < self.layout.stems.len())
    }

    /// The axes of a point: path and value, as tables show it.
    pub fn axes(&self, place: usize) -> Vec<(&str, &str)> {
        let paths = self.plan.axes.iter().map(|axis| axis.path.as_str());
        paths.zip(self.plan.points[place].values.iter().map(String::as_str)).collect()
    }
}

/// Reads the plan from the folder's copies of its inputs.
fn load_stored_plan(folder: &Path, manifest: &Manifest) -> Result<Plan, Problems> {
    if manifest.sweep.is_some() {
        let plan = Plan::load(&folder.join(EXPERIMENT), Overrides::default())?;
        let shares_defaults = manifest.value_unit.is_some() || plan.hash == manifest.scenario_hash;
        return if shares_defaults {
            Ok(plan)
        } else {
            Plan::load_with_defaults_per_point(&folder.join(EXPERIMENT))
        };
    }
    let scenario = Scenario::load(folder.join(SCENARIO))?;
    Ok(Plan::of(&Scenario { name: manifest.name.clone(), ..scenario }, manifest.replicates))
}

/// Returns whether the points of a stored sweep are known to report value in different units.
#[doc(hidden)]
pub fn has_mixed_value_units(folder: &Path, manifest: &Manifest) -> bool {
    let is_mixed = |plan: Plan| {
        plan.points
            .iter()
            .any(|point| !point.scenario.shares_value_unit_with(&plan.points[0].scenario))
    };
    manifest.sweep.is_some()
        && manifest.value_unit.is_none()
        && Plan::load_with_defaults_per_point(&folder.join(EXPERIMENT)).is_ok_and(is_mixed)
}

/// The error for stored inputs of the current model that no longer give the recorded runs.
pub(super) fn changed_inputs_error(folder: &Path) -> Error {
    let found = "a scenario or experiment that does not match the hash in manifest.json";
    refusal(
        folder,
        found,
        "the inputs that were run",
        "restore scenario.toml and experiment.toml from the original folder",
    )
}
