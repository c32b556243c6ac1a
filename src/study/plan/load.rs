//! Loads a plan from an experiment file: names its axes, chooses its columns and hashes it.

use super::analysis;
use super::errors::refuse_two_seeds;
use super::experiment_plan::Plan;
use super::file::{self, Experiment, Instead, unknown_metric_problem};
use super::point::AxisHead;
use super::replicates::Replicates;
use super::{Role, called, named, short, stored_inputs};
use crate::runs::sha256;
use folkmoot_model::metrics::Columns;
use folkmoot_model::scenario::{Problems, Scenario};
use std::collections::BTreeMap;
use std::path::Path;

/// What is reported where the experiment does not say: both errors, delay and power.
pub const REPORTED: [&str; 4] = ["harm_passed_share", "good_blocked_share", "delay_median_days", "decisive_share_top"];

impl Plan {
    /// Reads an experiment and checks every point of it.
    ///
    /// # Errors
    /// Everything that is wrong with the experiment, its scenario or a point.
    pub fn load(path: &Path, instead: Instead) -> Result<Plan, Problems> {
        let text = file::text(path)?;
        let shown = path.display().to_string();
        let experiment = Experiment::read(path, &shown, &text, instead)?;
        refuse_two_seeds(&experiment, instead)?;
        let source = experiment.source()?;
        let base = Scenario::load_of_any_size_with_warnings(&experiment.scenario, &experiment.edits(None));
        let place = |found: Problems| Problems(found.0.into_iter().map(|problem| experiment.relocate_problem(problem)).collect());
        let (base, warnings) = base.map_err(place)?;
        // A drafting error of the scenario may be one that the axes replace; what concerns reading it holds at every point.
        let warnings = warnings.into_iter().filter(|warning| warning.flaw.is_none());
        let mut plan = Plan {
            name: experiment.name.clone(),
            question: experiment.top.question.clone(),
            axes: axis_headers(&experiment, &base)?,
            warnings: experiment.warnings().into_iter().chain(warnings).collect(),
            lists_worlds: !experiment.worlds.design.samples(),
            copies: stored_inputs::portable_copies(&text, &source, &base, &experiment),
            ..Plan::without_points(base, experiment.top.replicates.clone())
        };
        plan.expand_points(&experiment)?;
        plan.choose_columns(&experiment)?;
        plan.asked = analysis::requested_analysis(&experiment, &plan.points)?;
        plan.hash = plan.compute_hash();
        Ok(plan)
    }

    /// Finds the columns, and among them those to report.
    fn choose_columns(&mut self, experiment: &Experiment) -> Result<(), Problems> {
        let mut seen: BTreeMap<String, usize> = BTreeMap::new();
        for point in &mut self.points {
            for column in Columns::of(&point.scenario).all() {
                let place = *seen.entry(column.id.clone()).or_insert(self.columns.len());
                point.places.push(place);
                if place == self.columns.len() {
                    self.columns.push(column.clone());
                }
            }
        }
        let known: Vec<&str> = self.columns.iter().map(|column| column.id.as_str()).collect();
        let place = |id: &str, span| {
            let found = known.iter().position(|known| *known == id);
            found.ok_or_else(|| unknown_metric_problem(&experiment.document, id, span, &known))
        };
        if let Replicates::Until(target) = &self.replicates {
            place(&target.metric, experiment.document.root.get("replicates").map(toml::Spanned::span))?;
        }
        let metrics = experiment.top.metrics.iter().map(|id| place(id.get_ref(), Some(id.span())));
        let reported: Vec<usize> = metrics.collect::<Result<_, Problems>>()?;
        self.reported =
            if reported.is_empty() { REPORTED.iter().filter_map(|id| place(id, None).ok()).collect() } else { reported };
        let Some(every) = &experiment.top.report_every else { return Ok(()) };
        for &column in self.reported.iter().filter(|column| self.columns[**column].has_series()) {
            if !self.dated.contains(&column) {
                self.dated.push(column);
            }
        }
        if self.dated.is_empty() {
            let message = "none of the reported metrics has a time series";
            let hint =
                "`folkmoot metrics` marks those that have one (`run and series`): add one to `metrics`, or remove this key";
            return Err(experiment.document.problem(Some(every.span()), message).hint(hint).into());
        }
        Ok(())
    }

    fn compute_hash(&self) -> String {
        let axes = self.axes.iter().map(|axis| axis.path.as_str());
        let points = self.points.iter().map(|point| point.id.as_str());
        let until = match &self.replicates {
            Replicates::Fixed(_) => String::new(),
            Replicates::Until(target) => format!("{target:?}"),
        };
        let dated = self.dated.iter().map(|&column| self.columns[column].id.as_str());
        let parts: Vec<&str> = axes.chain(points).chain([until.as_str()]).chain(dated).collect();
        sha256(parts.join("\n").as_bytes())
    }
}

fn axis_headers(experiment: &Experiment, base: &Scenario) -> Result<Vec<AxisHead>, Problems> {
    let paths: Vec<&str> = experiment.axes().map(|axis| axis.path.as_str()).collect();
    let mut names = base.names.clone();
    for (end, name) in &experiment.top.names {
        if !matches!(named(end.get_ref(), &paths), Ok(Some(_))) {
            let problem = experiment.document.problem(Some(end.span()), format!("expected an axis, found `{}`", end.get_ref()));
            return Err(problem.hint("name an axis by its path, or by a unique end of its path").into());
        }
        names.insert(end.get_ref().clone(), name.clone());
    }
    let roles = experiment.levers.axes.iter().map(|_| Role::Lever).chain(std::iter::repeat(Role::World));
    let axes = paths.iter().zip(called(&paths, &names)).zip(roles);
    Ok(axes.map(|((&path, name), role)| AxisHead { path: path.to_owned(), short: short(path, &paths), name, role }).collect())
}
