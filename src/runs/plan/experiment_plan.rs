//! The plan of an experiment: its design points, replicates and columns.

use super::Role;
use super::analysis::Analysis;
use super::caveats::Caveat;
use super::point::{AxisHead, Point};
use super::replicates::Replicates;
use crate::{Identity, MODEL_VERSION};
use folkmoot_engine::metrics::{Column, Columns, is_staged_metric};
use folkmoot_engine::scenario::{Problem, Scenario};
use std::collections::BTreeMap;

/// A checked experiment: its design points, each with its scenario, and the replicates and metrics
/// to run.
#[derive(Clone)]
pub struct Plan {
    /// Name of the experiment.
    pub name: String,
    /// The question that the experiment asks, in its author's words.
    pub question: String,
    /// The scenario without any axis; the first, where the experiment lists several.
    pub base: Scenario,
    /// The axes: levers first, then the axes of the worlds.
    pub axes: Vec<AxisHead>,
    /// The points in order: levers first, each in every world.
    pub points: Vec<Point>,
    /// The index in `points` of each row of the design. Several rows can share a point.
    pub rows: Vec<usize>,
    /// How often each point is run.
    pub replicates: Replicates,
    /// Whether worlds are asked for one by one, and not drawn.
    pub lists_worlds: bool,
    /// Columns of all points, in order of their first appearance.
    pub columns: Vec<Column>,
    /// The indices in `columns` of the metrics to report.
    pub reported: Vec<usize>,
    /// The indices in `columns` of the metrics that get a time series. A sweep has some only if the
    /// experiment sets `report_every`.
    pub dated: Vec<usize>,
    /// Whether runs count what each stage does: those of one scenario do, those of a sweep do not.
    pub counts_stages: bool,
    /// The analyses to make once the runs are done.
    pub asked: Analysis,
    /// The SHA-256 of everything that determines the runs, except a fixed number of replicates.
    pub hash: String,
    /// Experiment and scenario as the result folder keeps them.
    pub copies: [String; 2],
    /// The model version of its rows: this build's, unless stored shards of another model are
    /// merged.
    pub model_version: String,
    /// Warnings and notes on the experiment, its scenario and their tables.
    pub warnings: Vec<Problem>,
    /// Whether only the reported metrics have rows in `summary.csv`.
    pub has_short_summary: bool,
    /// The [setting](Point::lever) that the scenario has by itself, where the levers are listed.
    pub present_setting: Option<usize>,
    /// The scenarios of a list after the first, without any axis.
    pub further_scenarios: Vec<Scenario>,
    /// Warnings on settings that do not mean what their labels say, each with its fix.
    pub caveats: Vec<Caveat>,
    /// The further paths that an axis moves, by the axis's own path.
    pub linked_paths: BTreeMap<String, Vec<String>>,
    /// `base` without a step or an attack that `set` adds and a lever takes out, if there is one.
    pub without_added_parts: Option<Scenario>,
    /// Whether `--vary` has drafted the experiment.
    pub is_drafted: bool,
    /// Whether `--vary` has taken the scenario's attack out, unasked.
    pub omits_attack: bool,
}

impl Plan {
    /// Returns the plan for one unchanged scenario: a single point with every metric, and every
    /// available time series.
    pub fn of(scenario: &Scenario, replicates: u64) -> Plan {
        let Identity { scenario: hash, point: id } = Identity::of(&scenario.resolved);
        let columns: Vec<Column> = Columns::of(scenario).all().cloned().collect();
        let places: Vec<usize> = (0..columns.len()).collect();
        let dated = places.iter().copied().filter(|&column| columns[column].has_series()).collect();
        let values = Vec::new();
        let texts = Vec::new();
        let point =
            Point { id, values, texts, lever: 0, world: 0, places, scenario: scenario.clone() };
        let plan = Plan::without_points(scenario.clone(), Replicates::Fixed(replicates));
        Plan {
            points: vec![point],
            rows: vec![0],
            columns,
            dated,
            counts_stages: true,
            hash,
            ..plan
        }
    }

    /// Returns the scenario that reports call the present rules.
    pub fn present_rules(&self) -> &Scenario {
        self.without_added_parts.as_ref().unwrap_or(&self.base)
    }

    /// Returns whether a column has rows in `summary.csv`.
    pub fn is_summarised(&self, column: usize) -> bool {
        !self.has_short_summary || self.reported.contains(&column)
    }

    pub(super) fn without_points(base: Scenario, replicates: Replicates) -> Plan {
        Plan {
            name: base.name.clone(),
            question: String::new(),
            base,
            axes: Vec::new(),
            points: Vec::new(),
            rows: Vec::new(),
            replicates,
            lists_worlds: true,
            columns: Vec::new(),
            reported: Vec::new(),
            dated: Vec::new(),
            counts_stages: false,
            has_short_summary: false,
            present_setting: None,
            further_scenarios: Vec::new(),
            caveats: Vec::new(),
            linked_paths: BTreeMap::new(),
            without_added_parts: None,
            is_drafted: false,
            omits_attack: false,
            asked: Analysis::default(),
            hash: String::new(),
            copies: [String::new(), String::new()],
            model_version: MODEL_VERSION.to_owned(),
            warnings: Vec::new(),
        }
    }

    /// Returns the number of points that exceed the size limits of a run. Their rows say so, and
    /// the other points are run.
    pub fn n_too_large(&self) -> usize {
        self.points.iter().filter(|point| point.scenario.too_large.is_some()).count()
    }

    /// Returns the unit of value of all rows, as [`Scenario::value_unit`] gives it; `None` if the
    /// points have different currencies, or the rows are those of another model.
    pub fn value_unit(&self) -> Option<f64> {
        let is_shared =
            self.points.iter().all(|point| point.scenario.shares_value_unit_with(&self.base));
        (is_shared && self.model_version == MODEL_VERSION).then(|| self.base.value_unit())
    }

    /// Returns whether points are run until a target precision is met.
    pub fn is_adaptive(&self) -> bool {
        matches!(self.replicates, Replicates::Until(_))
    }

    /// Returns whether the seed is an axis.
    pub fn varies_seed(&self) -> bool {
        self.axes.iter().any(|axis| axis.path == "seed")
    }

    /// Returns whether worlds have seeds of their own, although the seed is not an axis.
    pub fn has_seeds(&self) -> bool {
        !self.varies_seed() && self.points.iter().any(|point| point.scenario.seed != self.base.seed)
    }

    /// Returns whether each row of the design is a point of its own, in order.
    pub fn rows_are_points(&self) -> bool {
        self.rows.iter().copied().eq(0..self.points.len())
    }

    /// Returns the indices of the axes that are levers.
    pub fn levers(&self) -> Vec<usize> {
        (0..self.axes.len()).filter(|&idx| self.axes[idx].role == Role::Lever).collect()
    }

    /// Returns the ids of the columns.
    pub fn ids(&self) -> impl Iterator<Item = &String> {
        self.columns.iter().map(|column| &column.id)
    }

    /// Returns the ids of the columns that take a staged dispute.
    pub fn dispute_metrics(&self) -> Vec<&String> {
        self.ids().filter(|id| is_staged_metric(id)).collect()
    }

    /// Returns the index of the column with this id.
    pub fn column(&self, id: &str) -> Option<usize> {
        self.columns.iter().position(|column| column.id == id)
    }
}
