//! A design point, and the description of an axis that tables and plots show.

use super::Role;
use folkmoot_engine::scenario::Scenario;

/// The names and role of one axis of a plan.
#[derive(Clone, Debug)]
pub struct AxisHead {
    /// The dotted key path in the scenario.
    pub path: String,
    /// The shortest end of the path that no other axis has.
    pub short: String,
    /// The display name of the axis.
    pub name: String,
    /// Whether the axis is a lever or belongs to the worlds.
    pub role: Role,
}

/// A design point: one value of every axis, and the resulting scenario.
#[derive(Clone)]
pub struct Point {
    /// The point's id: the first digits of its scenario's hash.
    pub id: String,
    /// One value per axis, as tables show it.
    pub values: Vec<String>,
    /// One value per axis, in TOML.
    pub texts: Vec<String>,
    /// The index of the point's setting of the levers.
    pub lever: usize,
    /// The index of the point's world.
    pub world: usize,
    /// The index in the plan's columns of each of the scenario's own columns; out of range for a
    /// column that the plan leaves out.
    pub places: Vec<usize>,
    /// The scenario with the point's values applied.
    pub scenario: Scenario,
}
