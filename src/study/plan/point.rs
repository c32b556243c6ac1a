//! A design point, and the description of an axis that tables and plots show.

use super::Role;
use folkmoot_model::scenario::Scenario;

/// An axis of a plan.
#[derive(Clone, Debug)]
pub struct AxisHead {
    /// Dotted path.
    pub path: String,
    /// The shortest end of the path that no other axis has.
    pub short: String,
    /// What people call it.
    pub name: String,
    /// What it is to a designer.
    pub role: Role,
}

/// One setting of all axes.
#[derive(Clone)]
pub struct Point {
    /// The first digits of its hash.
    pub id: String,
    /// One value per axis, as tables show it.
    pub values: Vec<String>,
    /// The same as the scenario would say it.
    pub texts: Vec<String>,
    /// Number of its setting of levers, from 0.
    pub lever: usize,
    /// Number of its world, from 0.
    pub world: usize,
    /// Numbers of the plan's columns that its own columns are; beyond the last for one that the
    /// plan leaves out.
    pub places: Vec<usize>,
    /// What runs.
    pub scenario: Scenario,
}
