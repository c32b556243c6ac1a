//! Rebuilds any run of a result folder from its stored copies of the scenario and experiment.

pub use crate::execution::stored::{each_line, points_of};

use crate::execution::stored;
use crate::final_tables::sweep;
use folkmoot_engine::scenario::{Problems, Scenario};
use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::folder::{Layout, Manifest};
use folkmoot_runs::plan::{EXPERIMENT, Overrides, Plan, SCENARIO};
use std::path::{Path, PathBuf};

/// A result folder, with the plan from which its runs can be simulated again.
pub struct Origin {
    /// The path of the result folder.
    pub folder: PathBuf,
    /// The folder's manifest.
    pub manifest: Manifest,
    /// The layout of the folder's rows, as this version writes them.
    pub layout: Layout,
    /// What ran: a sweep, or a scenario alone.
    pub plan: Plan,
    /// The ids of the design points as stored, if another version of the model gave them other ids;
    /// otherwise empty.
    on_disk: Vec<String>,
}

/// Why the runs of a result folder cannot be rebuilt.
#[derive(Debug, thiserror::Error)]
#[error(transparent)]
pub enum OriginError {
    /// The folder's copy of the scenario or experiment is invalid.
    Problems(#[from] Problems),
    /// The folder holds no results, or those of something else.
    Folder(#[from] Error),
}

impl Origin {
    /// Reads a result folder's manifest, and rebuilds its plan from the stored inputs.
    ///
    /// # Errors
    /// When the folder holds no Folkmoot results, or its stored inputs no longer match what was
    /// run.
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

    /// Returns whether this version of the model wrote the folder. If not, results may differ.
    pub fn same_version(&self) -> bool {
        self.manifest.is_current_model()
    }

    /// Returns the index of the design point whose id, current or stored, is `point`.
    pub fn place(&self, point: &str) -> Option<usize> {
        let ours = self.layout.stems.iter().position(|stem| stem.point == point);
        ours.or_else(|| self.on_disk.iter().position(|written| written == point))
            .filter(|place| *place < self.layout.stems.len())
    }

    /// Returns the key path and displayed value of each axis at the design point with index
    /// `place`.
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
