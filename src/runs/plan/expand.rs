//! Expands an experiment into design points, each parsed as a complete scenario before the first
//! run.

use super::axis_warnings::AxisWarnings;
use super::constraint::Constraint;
use super::design;
use super::errors::{add_point_problems, refuse_too_many_runs};
use super::experiment_plan::Plan;
use super::file::Experiment;
use super::named_steps::closing_instead_of_deleting;
use super::point::Point;
use super::section::Section;
use super::value::{Value, all_shown, removed_part};
use super::world_seeds::Seeds;
use crate::Identity;
use crate::command_line::Edit;
use folkmoot_engine::scenario::{Document, Problem, Problems, Scenario, Severity, report};
use rayon::prelude::*;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The values of all axes at one design point, before its scenario is loaded.
struct AxisCombination<'v> {
    values: Vec<&'v Value>,
    labels: Vec<String>,
    lever_index: usize,
    world_index: usize,
}

/// The scenario at a design point. Its text is dropped unless disputes are staged from it:
/// thousands of points have to fit into memory.
pub(super) struct LoadedPoint {
    pub scenario: Scenario,
    id: String,
    warnings: Vec<Problem>,
}

/// The number of points that are loaded in parallel before their problems are checked.
const POINTS_PER_BATCH: usize = 64;

/// The number of problems at which expansion gives up, checked after each point that loads.
const MAX_REPORTED_PROBLEMS: usize = 5;

impl Plan {
    /// Crosses the settings of levers with the worlds, applies the constraints and loads the
    /// scenario of each point. `originals` are the experiment's scenarios without any axis; without
    /// them, each point derives its own defaults.
    pub(super) fn expand_points(
        &mut self,
        experiment: &Experiment,
        originals: Option<&[Scenario]>,
    ) -> Result<(), Problems> {
        let seed_of_design = self.base.seed;
        let document = &experiment.document;
        let levers = section_design_rows(document, &experiment.levers, seed_of_design)?;
        let worlds = section_design_rows(document, &experiment.worlds, seed_of_design)?;
        let seeds = Seeds::of(experiment, seed_of_design, &levers, &worlds);
        if levers.len().saturating_mul(worlds.len()) > design::MAX_SETTINGS {
            let found = format!(
                "{} settings of levers in {} worlds are more than {}",
                levers.len(),
                worlds.len(),
                design::MAX_SETTINGS
            );
            return Err(document
                .problem(None, found)
                .hint("use fewer values, or split the experiment")
                .into());
        }

        let constraints = parse_constraints(experiment)?;
        let may_repeat =
            may_repeat(&experiment.levers, &levers) || may_repeat(&experiment.worlds, &worlds);
        let mut places: BTreeMap<String, usize> = BTreeMap::new();
        let mut problems = Vec::new();
        let mut axis_warnings = AxisWarnings::default();
        let paths: Vec<&str> = experiment.axes().map(|axis| axis.path.as_str()).collect();
        let settings: Vec<AxisCombination> = combine(&paths, &levers, &worlds)
            .filter(|setting| {
                constraints.iter().all(|constraint| constraint.holds(&setting.labels))
            })
            .collect();
        refuse_too_many_runs(document, settings.len(), self.replicates.most())?;

        for settings in settings.chunks(POINTS_PER_BATCH) {
            // Reading takes a millisecond each, and there may be thousands.
            let one = |setting: &AxisCombination| {
                load_point(
                    experiment,
                    originals,
                    &setting.values,
                    seeds.at(setting.lever_index, setting.world_index),
                )
            };
            let read: Vec<_> = settings.par_iter().map(one).collect();
            for (setting, read) in settings.iter().zip(read) {
                let LoadedPoint { scenario, id, warnings } = match read {
                    Ok(read) => read,
                    Err(found) => {
                        add_point_problems(&mut problems, found, experiment, &setting.values);
                        if report::is_full(&problems, Severity::Error) {
                            return Err(Problems(problems));
                        }
                        continue;
                    }
                };

                axis_warnings.add(experiment, &setting.values, &warnings);
                let texts = setting.values.iter().map(|value| value.text.clone()).collect();
                let values = setting.labels.clone();
                let lever = setting.lever_index;
                let world = setting.world_index;
                let point = Point { id, values, texts, lever, world, places: Vec::new(), scenario };
                let place = *places.entry(point.id.clone()).or_insert(self.points.len());
                self.rows.push(place);
                if place == self.points.len() {
                    self.points.push(if place == 0 { point } else { drop_scenario_text(point) });
                } else if !may_repeat {
                    let before = self.points[place].values.join(", ");
                    let message = format!("{} means the same as {before}", point.values.join(", "));
                    let span = experiment.axes().next().map(|axis| axis.span.clone());
                    problems.push(document.problem(span, message).hint("remove one of the two"));
                }
                if problems.len() >= MAX_REPORTED_PROBLEMS {
                    return Err(Problems(problems));
                }
            }
        }

        if problems.is_empty() && self.points.is_empty() {
            problems.push(infeasibility_problem(
                experiment,
                &constraints,
                &combine(&paths, &levers, &worlds).collect::<Vec<AxisCombination>>(),
            ));
        }
        if problems.is_empty() && self.n_too_large() == self.points.len() {
            let first =
                self.points[0].scenario.too_large.iter().map(|problem| Problem::clone(problem));
            add_point_problems(
                &mut problems,
                Problems(first.collect()),
                experiment,
                &settings[0].values,
            );
        }
        if !problems.is_empty() {
            return Err(Problems(problems));
        }

        self.warnings.extend(axis_warnings.finish());
        self.present_setting = find_present_setting(experiment, &levers, self);
        Ok(())
    }
}

/// Returns whether two rows of a design may be the same scenario.
fn may_repeat(section: &Section, rows: &[Vec<Value>]) -> bool {
    // Whatever else is said of a part that was taken out, the scenario is the same.
    let mut cells = rows.iter().flat_map(|row| section.axes.iter().zip(row));
    section.design.samples()
        || cells.any(|(axis, value)| removed_part(&axis.path, &value.shown()).is_some())
}

/// Finds the listed setting of the levers that leaves the scenario as it is.
fn find_present_setting(
    experiment: &Experiment,
    levers: &[Vec<Value>],
    plan: &Plan,
) -> Option<usize> {
    if experiment.levers.axes.is_empty() || experiment.levers.design.samples() {
        return None;
    }

    let present = Identity::of(&plan.present_rules().resolved).point;
    if experiment.worlds.axes.is_empty() {
        return plan.points.iter().find(|point| point.id == present).map(|point| point.lever);
    }
    levers.par_iter().position_first(|setting| {
        let values: Vec<&Value> = setting.iter().collect();
        load_point(experiment, None, &values, None).is_ok_and(|point| point.id == present)
    })
}

/// Yields every setting of the levers in every world; the world changes fastest.
fn combine<'v>(
    paths: &[&str],
    levers: &'v [Vec<Value>],
    worlds: &'v [Vec<Value>],
) -> impl Iterator<Item = AxisCombination<'v>> {
    levers.iter().enumerate().flat_map(move |(lever_index, chosen)| {
        worlds.iter().enumerate().map(move |(world_index, there)| {
            let values: Vec<&Value> = chosen.iter().chain(there).collect();
            let labels = all_shown(paths, values.iter().copied());
            AxisCombination { values, labels, lever_index, world_index }
        })
    })
}

pub(super) fn section_design_rows(
    document: &Document,
    section: &Section,
    seed: u64,
) -> Result<Vec<Vec<Value>>, Problems> {
    section.settings(seed).map_err(|error| {
        let first = || section.axes.first().map(|axis| axis.span.clone());
        let span = error.axis_span.or_else(|| section.span.clone()).or_else(first);
        document.problem(span, error.message).hint(error.hint).into()
    })
}

fn parse_constraints(experiment: &Experiment) -> Result<Vec<Constraint>, Problems> {
    let paths: Vec<&str> = experiment.axes().map(|axis| axis.path.as_str()).collect();
    let parse = |text: &toml::Spanned<String>| {
        let hint = || match paths.first() {
            Some(path) => format!(
                "each side is a number or an axis, named by its path or the end of its path, such as `{path}`"
            ),
            None => "the experiment has no axes: remove the constraints".to_owned(),
        };
        let problem =
            |wrong: String| experiment.document.problem(Some(text.span()), wrong).hint(hint());
        Constraint::parse(text.get_ref(), &paths).map_err(|wrong| problem(wrong).into())
    };
    experiment.top.constraints.iter().map(parse).collect()
}

/// Loads the scenario at a point under the seed of its world.
pub(super) fn load_point(
    experiment: &Experiment,
    originals: Option<&[Scenario]>,
    values: &[&Value],
    seed: Option<u64>,
) -> Result<LoadedPoint, Problems> {
    let file = experiment.scenario_index(values);
    let source = &experiment.scenarios[file];
    let mut edits = experiment.edits(values, seed);
    let (mut scenario, warnings) = match source.load_point(&edits) {
        Ok(loaded) => loaded,
        Err(problems) => {
            let load = |edits: &[Edit]| Ok(source.load(edits)?.0);
            edits = closing_instead_of_deleting(&edits, &load).ok_or(problems)?;
            // That no request enters the step is no fault here.
            (source.load_point(&edits)?.0, Vec::new())
        }
    };
    if let Some(originals) = originals {
        let mut shared = scenario.edits_to_share_unit(&originals[0]);
        shared.extend(scenario.edit_to_share_prices(&originals[file]));
        shared.extend(scenario.edits_to_share_day_rates(&originals[file]));
        if !shared.is_empty() {
            (scenario, _) = source.load_point(&[edits, shared].concat())?;
        }
    }

    let id = Identity::of_identifying_text(&scenario.resolved).point;
    if experiment.dispute_metrics().is_empty() {
        scenario.resolved = String::new();
    }
    Ok(LoadedPoint { scenario, id, warnings })
}

/// Removes the copy of the scenario's text from a point's `too_large` problem, if it has one.
fn drop_scenario_text(mut point: Point) -> Point {
    if let Some(problem) = &mut point.scenario.too_large {
        (problem.text, problem.span) = (String::new(), None);
    }
    point
}

/// Returns the error for constraints that no point meets, located at the constraint that excludes
/// the most points.
fn infeasibility_problem(
    experiment: &Experiment,
    constraints: &[Constraint],
    all: &[AxisCombination],
) -> Problem {
    let n = all.len();
    let left_out =
        |at: usize| all.iter().filter(|setting| !constraints[at].holds(&setting.labels)).count();
    let worst = (0..constraints.len())
        .map(|at| (left_out(at), at))
        .max_by_key(|(count, at)| (*count, Reverse(*at)));
    let span = worst.map(|(_, at)| experiment.top.constraints[at].span());
    let problem =
        experiment.document.problem(span, format!("none of {n} points meets the constraints"));
    let count = worst.map_or(0, |(count, _)| count);
    problem.hint(format!(
        "this constraint excludes {count} of them: remove it, or give its axes other values"
    ))
}
