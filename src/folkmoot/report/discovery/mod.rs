//! The report of `folkmoot discover`.

pub(crate) mod condition;
pub(crate) mod inputs;

use super::json::merge;
use super::{invalid, number_format::with_unit, selection};
use condition::Condition;
use folkmoot_base::discovery::{
    Bounds, CaseCount, Discovery, FinalBox, Growth, Limit, Node, Search, discover, tree,
};
use folkmoot_base::format::distinct;
use folkmoot_runs::error::Error;
use folkmoot_runs::tables::{Axis, Tables};
use folkmoot_sweep::origin::OriginError;
use inputs::{Name, SearchSpace, admitted_values, limit_ends, short_name};
use serde::{Serialize, Serializer};
use serde_json::{Value, json};
use std::path::Path;

/// The regions of a sweep's inputs in which a condition holds.
pub struct DiscoveryReport<'a> {
    /// The tables that were searched.
    pub tables: &'a Tables,
    /// The boxes that PRIM found.
    pub found: Discovery,
    /// The classification tree.
    pub tree: Node,
    /// The points, runs and cases, including those held out.
    pub all: CaseCount,
    /// The number of points held out of the search.
    pub n_held_out: usize,
    pub(crate) condition: Condition,
    pub(crate) search_space: SearchSpace,
}

impl<'a> DiscoveryReport<'a> {
    /// Searches the `axes` (paths; all that vary if empty) for runs that meet a condition such as
    /// `drained_share > 20%`, or several with `and` between them. `folder` names the results in
    /// errors.
    ///
    /// # Errors
    /// When the condition, an axis or the peeling share is invalid, nothing varies, or all runs or
    /// none meet the condition.
    pub fn new(
        tables: &'a Tables,
        folder: &Path,
        condition: &str,
        axes: &[String],
        search: Search,
    ) -> Result<Self, OriginError> {
        let metrics: Vec<_> =
            tables.metrics.iter().map(|metric| (metric.id.as_str(), metric.unit)).collect();
        let condition = Condition::parse(condition, "--where", &metrics)?;
        let axes = varying_axes(tables, folder, axes)?;

        let compared: Vec<usize> = condition.comparisons.iter().map(|it| it.metric).collect();
        let values = tables.values(&compared)?;
        let is_case = condition.cases(&values);
        ensure_some_cases(tables, &compared, &values, &is_case)?;
        check_peeling_share(search.patience.alpha)?;

        let search_space = inputs::search_space(tables, &axes, &is_case);
        let found = discover(&search_space.cases, search);
        let tree = tree(
            &search_space.cases,
            Growth {
                depth: 3,
                least: search.patience.least,
                level: search.level,
                seed: search.seed,
            },
        );

        let n_held_out = found.searched.iter().filter(|search_space| !**search_space).count();
        Ok(DiscoveryReport {
            tables,
            found,
            tree,
            all: search_space.cases.tally(|_| true),
            n_held_out,
            condition,
            search_space,
        })
    }

    /// Returns the axis of an input, by the index that boxes and the tree use.
    pub fn axis(&self, input: usize) -> &'a Axis {
        &self.tables.axes[self.search_space.axes[input]]
    }

    /// Describes the limits of a box.
    pub(crate) fn describe_box(&self, bounds: &Bounds, name: Name) -> String {
        let limits = bounds
            .restricted()
            .into_iter()
            .map(|input| inputs::describe_limit(self.axis(input), &bounds.0[input], name));
        limits.collect::<Vec<String>>().join(" and ")
    }

    fn box_json(&self, found: &FinalBox) -> Value {
        let held = found.held.as_ref().map(|held| {
            let interval = held.interval(&self.search_space.cases, 0.95);
            json!({
                "points": held.inside.points,
                "runs": held.inside.runs,
                "cases": held.inside.hits,
                "density": held.inside.density(),
                "low": interval.map(|interval| interval.low),
                "high": interval.map(|interval| interval.high),
                "coverage": held.coverage(),
            })
        });

        let limits = found.restrictions.iter().map(|limit| {
            let test = json!({ "p": limit.p, "density_without": limit.density_without });
            merge(self.limit_json(limit.input, &found.bounds.0[limit.input]), test)
        });

        json!({
            "words": self.describe_box(&found.bounds, short_name),
            "coverage": found.step.coverage,
            "density": found.step.density,
            "mass": found.step.mass,
            "runs": found.step.tally.runs,
            "cases": found.step.tally.hits,
            "p": found.p,
            "held_back": held,
            "limits": limits.collect::<Value>(),
        })
    }

    fn limit_json(&self, input: usize, limit: &Limit) -> Value {
        let axis = self.axis(input);
        let [low, high] = limit_ends(limit);
        let values = matches!(limit, Limit::Among(_)).then(|| admitted_values(axis, limit));
        json!({ "path": axis.path, "low": low, "high": high, "values": values })
    }

    fn node_json(&self, node: &Node) -> Value {
        let tally = json!({ "runs": node.tally.runs, "cases": node.tally.hits });
        let Some(split) = &node.parting else { return tally };
        let branch = |(limit, child)| {
            merge(self.limit_json(split.input, limit), json!({ "node": self.node_json(child) }))
        };
        merge(
            tally,
            json!({ "p": split.p, "ways": split.limits.iter().zip(&split.ways).map(branch).collect::<Value>() }),
        )
    }
}

impl Serialize for DiscoveryReport<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Discovery { boxes, last, .. } = &self.found;
        let object = json!({
            "name": self.tables.about.name,
            "where": self.condition.shown(),
            "runs": self.all.runs,
            "cases": self.all.hits,
            "points": self.all.points,
            "points_held_back": self.n_held_out,
            "p": last.as_ref().map(|ending| ending.p).or(boxes.last().map(|found| found.p)),
            "boxes": boxes.iter().map(|found| self.box_json(found)).collect::<Value>(),
            "tree": self.node_json(&self.tree),
        });
        object.serialize(serializer)
    }
}

/// Checks the share that one peeling step removes.
fn check_peeling_share(share: f64) -> Result<(), Error> {
    if (0.001..=0.5).contains(&share) {
        return Ok(());
    }
    let hint =
        "each step removes a small share of the runs: 5 % is usual, 2 % searches more finely";
    Err(invalid("--alpha", &format!("{} %", 100.0 * share), "a share between 0.1 % and 50 %", hint))
}

/// Returns the named axes that vary, or all that vary if none is named.
fn varying_axes(tables: &Tables, folder: &Path, named: &[String]) -> Result<Vec<usize>, Error> {
    let asked = selection::find_axes(tables, "--inputs", named)?;
    let all = if asked.is_empty() { (0..tables.axes.len()).collect() } else { asked };
    let varying: Vec<usize> = all.into_iter().filter(|&axis| tables.axes[axis].varies()).collect();
    if varying.is_empty() {
        let place = folder.display().to_string();
        let hint = "`folkmoot sweep` varies rules and worlds; `folkmoot new --experiment` writes an experiment to start from";
        return Err(invalid(&place, "results in which nothing was varied", "a sweep", hint));
    }
    Ok(varying)
}

/// Checks that some runs meet the condition and others do not. Otherwise there is nothing to search
/// for.
///
/// * `compared`: the metrics of the condition, of which `values` has every run.
fn ensure_some_cases(
    tables: &Tables,
    compared: &[usize],
    values: &[Vec<Option<f64>>],
    is_case: &[Option<bool>],
) -> Result<(), Error> {
    let n_known = is_case.iter().flatten().count();
    let n_cases = is_case.iter().filter(|it| **it == Some(true)).count();
    if 0 < n_cases && n_cases < n_known {
        return Ok(());
    }

    let expected = "a condition that some runs meet and others do not";
    let mut ranges = Vec::new();
    for (metric, own) in compared.iter().map(|at| &tables.metrics[*at]).zip(values) {
        let id = &metric.id;
        let mut known: Vec<f64> = own.iter().flatten().copied().collect();
        if known.is_empty() {
            let found = format!("no run with a value of `{id}`");
            return Err(invalid("--where", &found, expected, "choose another metric"));
        }

        known.sort_by(f64::total_cmp);
        let [low, middle, high] =
            [0, known.len() / 2, known.len() - 1].map(|at| with_unit(metric.unit, known[at]));
        ranges.push(format!("`{id}` ranges from {low} to {high}, with a median of {middle}"));
    }

    let found = format!("{} {n_known} runs", if n_cases == 0 { "none of" } else { "all" });
    Err(invalid(
        "--where",
        &found,
        expected,
        &format!("in these results {}", distinct(ranges).join("; ")),
    ))
}
