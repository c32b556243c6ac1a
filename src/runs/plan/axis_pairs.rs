//! Builds pairs of scenarios that differ in one axis alone, which many designs do not have.

use super::expand::{load_point, section_design_rows};
use super::experiment_plan::Plan;
use super::file::{self, Experiment, Overrides};
use super::point::Point;
use super::value::Value;
use folkmoot_engine::scenario::{Problems, Scenario};
use std::path::Path;

/// The design of a plan, from which further points can be loaded.
pub struct AxisPairs<'e> {
    experiment: &'e Experiment<'e>,
    levers: Vec<Vec<Value>>,
    worlds: Vec<Vec<Value>>,
}

impl AxisPairs<'_> {
    /// Reads the experiment of a plan again, and passes its design to `visit`.
    pub fn with<T>(
        plan: &Plan,
        path: &Path,
        visit: impl FnOnce(&AxisPairs) -> T,
    ) -> Result<T, Problems> {
        let text = file::text(path)?;
        let shown = path.display().to_string();
        let experiment = &Experiment::read(path, &shown, &text, Overrides::default())?;

        let rows = |section| section_design_rows(&experiment.document, section, plan.base.seed);
        let levers = rows(&experiment.levers)?;
        let worlds = rows(&experiment.worlds)?;
        Ok(visit(&AxisPairs { experiment, levers, worlds }))
    }

    /// Loads a point as it is, and with another point's value of one axis. Both have one seed.
    /// Returns `None` if that value does not go with the point's other values.
    pub fn load(&self, point: &Point, other: &Point, axis: usize) -> Option<[Scenario; 2]> {
        let own = self.values(point)?;
        let mut changed = own.clone();
        *changed.get_mut(axis)? = self.values(other)?[axis];

        let seed = Some(point.scenario.seed);
        let load = |values| load_point(self.experiment, None, values, seed).ok();
        Some([load(&own)?.scenario, load(&changed)?.scenario])
    }

    fn values(&self, point: &Point) -> Option<Vec<&Value>> {
        Some(self.levers.get(point.lever)?.iter().chain(self.worlds.get(point.world)?).collect())
    }
}
