//! Loads a plan from an experiment file: names its axes, chooses its columns and hashes it.

use super::added_parts::without_added_parts;
use super::caveats::{broken_limits, erased_values};
use super::errors::{check_comparable, refuse_two_seeds};
use super::experiment_plan::Plan;
use super::file::{self, Experiment, Overrides, unknown_metric_problem};
use super::point::AxisHead;
use super::replicates::Replicates;
use super::{Role, analysis, axis_names, named, short, stored_inputs};
use crate::sha256;
use folkmoot_base::format::distinct;
use folkmoot_engine::metrics::{Column, Columns, SideMembers, SideMetric, id, staged_metrics};
use folkmoot_engine::scenario::{Problem, Problems, Scenario, Severity, did_you_mean, report};
use std::collections::BTreeMap;
use std::path::Path;
use toml::Spanned;

/// The metrics reported if the experiment names none: harmful proposals passed, good ones blocked,
/// delay and power.
pub const REPORTED: [&str; 4] =
    [id::HARM_PASSED_SHARE, id::GOOD_BLOCKED_SHARE, id::DELAY_MEDIAN_DAYS, id::DECISIVE_SHARE_TOP];

/// Where the points of a sweep get the defaults that follow from a scenario, such as the unit of
/// value.
#[derive(Clone, Copy, PartialEq)]
enum Defaults {
    Shared,
    PerPoint,
}

impl Plan {
    /// Reads an experiment and checks every point of it. All points report value in the unit of the
    /// first scenario, and have the prices of the scenario that they vary.
    ///
    /// # Errors
    /// Everything that is wrong with the experiment, its scenario or a point.
    pub fn load(path: &Path, instead: Overrides) -> Result<Plan, Problems> {
        Plan::load_with(path, instead, Defaults::Shared, false)
    }

    /// Reads an experiment like [`Plan::load`], with nobody dishonest.
    pub fn load_honest(path: &Path, instead: Overrides) -> Result<Plan, Problems> {
        Plan::load_with(path, instead, Defaults::Shared, true)
    }

    /// Reads a stored experiment as the releases up to model version 0.3.0 ran it: each point
    /// derives its own defaults.
    pub fn load_with_defaults_per_point(path: &Path) -> Result<Plan, Problems> {
        Plan::load_with(path, Overrides::default(), Defaults::PerPoint, false)
    }

    fn load_with(
        path: &Path,
        instead: Overrides,
        defaults: Defaults,
        is_honest: bool,
    ) -> Result<Plan, Problems> {
        let text = file::text(path)?;
        let shown = path.display().to_string();
        let mut experiment = Experiment::read(path, &shown, &text, instead)?;
        if is_honest {
            experiment.make_honest()?;
        }
        Plan::of_experiment(&experiment, &text, instead, defaults)
    }

    /// Reads the text of an experiment as if it stood at `path`. Problems call it `shown`.
    pub fn load_draft(
        path: &Path,
        shown: &str,
        text: &str,
        instead: Overrides,
    ) -> Result<Plan, Problems> {
        let experiment = Experiment::read(path, shown, text, instead)?;
        Plan::of_experiment(&experiment, text, instead, Defaults::Shared)
    }

    fn of_experiment(
        experiment: &Experiment,
        text: &str,
        instead: Overrides,
        defaults: Defaults,
    ) -> Result<Plan, Problems> {
        refuse_two_seeds(experiment, instead)?;

        let texts = experiment.scenarios.iter().map(|file| file.text(&experiment.document));
        let texts: Vec<String> = texts.collect::<Result<_, _>>()?;
        let (mut scenarios, warnings) = load_scenarios(experiment)?;
        let copies = stored_inputs::portable_copies(text, &texts, &scenarios, experiment)?;
        let base = scenarios[0].clone();
        let mut plan = Plan {
            name: experiment.name.clone(),
            question: experiment.top.question.clone(),
            axes: axis_headers(experiment, &base)?,
            warnings: experiment.warnings().into_iter().chain(warnings).collect(),
            lists_worlds: !experiment.worlds.design.samples(),
            copies,
            linked_paths: linked_paths(experiment),
            without_added_parts: without_added_parts(experiment),
            is_drafted: false,
            omits_attack: false,
            has_short_summary: experiment.top.summary == super::file::SummaryRows::Reported,
            ..Plan::without_points(base, experiment.top.replicates.clone())
        };

        plan.expand_points(experiment, (defaults == Defaults::Shared).then_some(&scenarios))?;
        plan.caveats = broken_limits(experiment, &scenarios, &plan.points);
        plan.caveats.extend(erased_values(experiment));
        plan.further_scenarios = scenarios.split_off(1);

        plan.choose_columns(experiment)?;
        plan.asked = analysis::requested_analysis(experiment, &plan.points)?;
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
        self.check_sides(experiment)?;
        self.columns
            .extend(experiment.dispute_metrics().into_iter().filter_map(Column::for_dispute));

        // Those measures of a dispute that are not named are only suggested, for a misspelt id.
        let ids = self.columns.iter().map(|column| column.id.as_str());
        let known: Vec<&str> = ids.chain(staged_metrics().map(|metric| metric.id)).collect();
        let place = |id: &str, span| {
            let found = known.iter().position(|known| *known == id);
            found.ok_or_else(|| unknown_metric_problem(&experiment.document, id, span, &known))
        };
        if let Replicates::Until(target) = &self.replicates {
            place(
                &target.metric,
                experiment.document.root.get("replicates").map(toml::Spanned::span),
            )?;
        }
        let metrics = experiment.top.metrics.iter().map(|id| place(id.get_ref(), Some(id.span())));
        let reported: Vec<usize> = metrics.collect::<Result<_, Problems>>()?;
        self.reported = if reported.is_empty() {
            REPORTED.iter().filter_map(|id| place(id, None).ok()).collect()
        } else {
            reported
        };

        let Some(every) = &experiment.top.report_every else { return Ok(()) };
        for &column in self.reported.iter().filter(|column| self.columns[**column].has_series()) {
            if !self.dated.contains(&column) {
                self.dated.push(column);
            }
        }
        if self.dated.is_empty() {
            let message = "none of the reported metrics has a time series";
            let hint = "`folkmoot metrics` marks those that have one (`run and series`): add one to `metrics`, or remove this key";
            return Err(experiment.document.problem(Some(every.span()), message).hint(hint).into());
        }
        Ok(())
    }

    /// Refuses the measure of a side with a group or a row that no point has.
    fn check_sides(&self, experiment: &Experiment) -> Result<(), Problems> {
        for id in experiment.dispute_metrics() {
            let Some(metric) = SideMetric::parse(id) else { continue };
            let groups = self.points.iter().flat_map(|point| &point.scenario.groups);
            let known = distinct(groups.clone().map(|group| group.name.as_str()));
            let span =
                experiment.top.metrics.iter().find(|it| it.get_ref() == id).map(Spanned::span);

            if let Some(unknown) = metric.groups.iter().find(|name| !known.contains(name)) {
                let message =
                    format!("expected a group of the scenario in `{id}`, found `{unknown}`");
                let hint = did_you_mean(unknown, &known)
                    .unwrap_or_else(|| format!("the groups are `{}`", known.join("`, `")));
                return Err(experiment.document.problem(span, message).hint(hint).into());
            }

            let own = groups.filter(|group| metric.groups.contains(&group.name.as_str()));
            let n_rows = own.map(|group| group.count as usize).max().unwrap_or(0);
            if let SideMembers::Row(place) = metric.members
                && place >= n_rows
            {
                let message =
                    format!("expected a row from 1 to {n_rows} in `{id}`, found {}", place + 1);
                let hint = "count the rows of the group's table from 1, without its header";
                return Err(experiment.document.problem(span, message).hint(hint).into());
            }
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
        let mut parts: Vec<&str> =
            axes.chain(points).chain([until.as_str()]).chain(dated).collect();
        // A finished folder is read back from its summary, which must have the rows that are asked
        // for.
        if self.has_short_summary {
            parts.push("summary");
            parts.extend(self.reported.iter().map(|&column| self.columns[column].id.as_str()));
        }
        parts.extend(self.dispute_metrics().into_iter().map(String::as_str));
        sha256(parts.join("\n").as_bytes())
    }
}

/// Loads each scenario without any axis, and returns the warnings on all of them.
fn load_scenarios(experiment: &Experiment) -> Result<(Vec<Scenario>, Vec<Problem>), Problems> {
    let mut scenarios = Vec::new();
    let mut warnings = Vec::new();
    let mut errors = Vec::new();

    for file in &experiment.scenarios {
        match file.load(&experiment.edits(&[], None)) {
            Ok((scenario, found)) => {
                scenarios.push(scenario);
                // A drafting error of the scenario may be one that the axes replace; what concerns
                // reading it holds at every point.
                warnings.extend(found.into_iter().filter(|warning| warning.flaw.is_none()));
            }
            Err(found) => errors.extend(
                found.0.into_iter().map(|problem| experiment.relocate_problem(problem, file)),
            ),
        }
        if report::is_full(&errors, Severity::Error) {
            break;
        }
    }

    if !errors.is_empty() {
        return Err(Problems(errors));
    }
    warnings.extend(check_comparable(experiment, &scenarios)?);
    Ok((scenarios, warnings))
}

fn axis_headers(experiment: &Experiment, base: &Scenario) -> Result<Vec<AxisHead>, Problems> {
    let paths: Vec<&str> = experiment.axes().map(|axis| axis.path.as_str()).collect();
    let mut names = BTreeMap::new();
    for (end, name) in &experiment.top.names {
        if !matches!(named(end.get_ref(), &paths), Ok(Some(_))) {
            let problem = experiment
                .document
                .problem(Some(end.span()), format!("expected an axis, found `{}`", end.get_ref()));
            return Err(problem
                .hint("name an axis by its path, or by a unique end of its path")
                .into());
        }
        names.insert(end.get_ref().clone(), name.clone());
    }

    let roles =
        experiment.levers.axes.iter().map(|_| Role::Lever).chain(std::iter::repeat(Role::World));
    let axes = paths.iter().zip(axis_names(&paths, &base.names, &names)).zip(roles);
    Ok(axes
        .map(|((&path, name), role)| AxisHead {
            path: path.to_owned(),
            short: short(path, &paths),
            name,
            role,
        })
        .collect())
}

fn linked_paths(experiment: &Experiment) -> BTreeMap<String, Vec<String>> {
    let axes = experiment.levers.axes.iter().chain(&experiment.worlds.axes);
    axes.filter(|axis| !axis.linked.is_empty())
        .map(|axis| (axis.path.clone(), axis.linked.iter().map(|it| it.path.clone()).collect()))
        .collect()
}
