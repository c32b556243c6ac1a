//! Expands an experiment into design points, each parsed as a complete scenario before the first run.

use super::analysis::{self, Analysis};
use super::axis::{Value, all_shown};
use super::constraint::Constraint;
use super::dice::Seeds;
use super::file::{self, Experiment, Instead, Section, no_metric};
use super::replicates::Replicates;
use super::wrong::{none_left, refuse_runs, refuse_two_seeds, tell};
use super::{Role, called, copies, design, named, short};
use crate::runs::{Identity, MODEL_VERSION, sha256};
use folkmoot_model::metrics::{Column, Columns};
use folkmoot_model::scenario::{Document, NONE, Problem, Problems, Scenario, Severity, report};
use rayon::prelude::*;
use std::collections::BTreeMap;
use std::path::Path;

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
    /// Numbers of the plan's columns that its own columns are; beyond the last for one that the plan leaves out.
    pub places: Vec<usize>,
    /// What runs.
    pub scenario: Scenario,
}

/// All that an experiment asks for.
#[derive(Clone)]
pub struct Plan {
    /// Name of the experiment.
    pub name: String,
    /// Its question.
    pub question: String,
    /// The scenario without any axis.
    pub base: Scenario,
    /// Levers, then worlds.
    pub axes: Vec<AxisHead>,
    /// The points in order: levers first, each in every world.
    pub points: Vec<Point>,
    /// Point of each row of the design.
    pub rows: Vec<usize>,
    /// How often each is run.
    pub replicates: Replicates,
    /// Whether worlds are asked for one by one, and not drawn.
    pub lists_worlds: bool,
    /// Columns of all points, in order of their first appearance.
    pub columns: Vec<Column>,
    /// Numbers of the columns to report.
    pub reported: Vec<usize>,
    /// Numbers of those among them that are followed over time, where the experiment says `report_every`.
    pub dated: Vec<usize>,
    /// Whether runs count what each stage does: those of one scenario do, those of a sweep do not.
    pub counts_stages: bool,
    /// What is wanted at the end.
    pub asked: Analysis,
    /// SHA-256 of all that decides which runs there are but their number.
    pub hash: String,
    /// Experiment and scenario as the result folder keeps them.
    pub copies: [String; 2],
    /// The model version of its rows: this build's, unless stored shards of another model are merged.
    pub model_version: String,
    /// Warnings and notes on the experiment, its scenario and their tables.
    pub warnings: Vec<Problem>,
}

/// One setting of all axes before it is read.
pub struct Combination<'v> {
    pub values: Vec<&'v Value>,
    pub shown: Vec<String>,
    lever: usize,
    world: usize,
}

/// Settings that are read side by side before any of their problems are told.
const READ_AT_ONCE: usize = 64;

/// Failing points whose problems are told.
const TOLD: usize = 5;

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
        let place = |found: Problems| Problems(found.0.into_iter().map(|problem| experiment.placed(problem)).collect());
        let (base, warnings) = base.map_err(place)?;
        let mut plan = Plan {
            name: experiment.name.clone(),
            question: experiment.top.question.clone(),
            axes: heads(&experiment, &base)?,
            // A drafting error of the scenario may be one that the axes replace; what concerns reading it holds at every point.
            warnings: experiment
                .warnings()
                .into_iter()
                .chain(warnings.into_iter().filter(|warning| warning.flaw.is_none()))
                .collect(),
            lists_worlds: !experiment.worlds.design.samples(),
            copies: copies::of(&text, &source, &base, &experiment),
            ..Plan::without_points(base, experiment.top.replicates.clone())
        };
        plan.fill(&experiment)?;
        plan.choose(&experiment)?;
        plan.asked = analysis::of(&experiment, &plan.points)?;
        plan.hash = plan.hashed();
        Ok(plan)
    }

    /// The plan of a scenario as it is: a single point, of which every metric is wanted, and followed over time if it can be.
    pub fn of(scenario: &Scenario, replicates: u64) -> Plan {
        let Identity { scenario: hash, point: id } = Identity::of(&scenario.resolved);
        let columns: Vec<Column> = Columns::of(scenario).all().cloned().collect();
        let places: Vec<usize> = (0..columns.len()).collect();
        let dated = places.iter().copied().filter(|&column| columns[column].has_series()).collect();
        let (values, texts) = (Vec::new(), Vec::new());
        let point = Point { id, values, texts, lever: 0, world: 0, places, scenario: scenario.clone() };
        let plan = Plan::without_points(scenario.clone(), Replicates::Fixed(replicates));
        Plan { points: vec![point], rows: vec![0], columns, dated, counts_stages: true, hash, ..plan }
    }

    fn without_points(base: Scenario, replicates: Replicates) -> Plan {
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
            asked: Analysis::default(),
            hash: String::new(),
            copies: [String::new(), String::new()],
            model_version: MODEL_VERSION.to_owned(),
            warnings: Vec::new(),
        }
    }

    /// Makes the points.
    fn fill(&mut self, experiment: &Experiment) -> Result<(), Problems> {
        let seed_of_design = self.base.seed;
        let document = &experiment.document;
        let levers = settings(document, &experiment.levers, seed_of_design)?;
        let worlds = settings(document, &experiment.worlds, seed_of_design)?;
        let seeds = Seeds::of(experiment, seed_of_design, &levers, &worlds);
        if levers.len().saturating_mul(worlds.len()) > design::MOST {
            let found = format!("{} settings of levers in {} worlds are more than {}", levers.len(), worlds.len(), design::MOST);
            return Err(document.problem(None, found).hint("use fewer values, or split the experiment").into());
        }
        let constraints = constraints(experiment)?;
        // Whatever else is said of a part that was taken out, the scenario is the same.
        let takes_out = || levers.iter().chain(&worlds).flatten().any(|value| value.shown() == NONE);
        let may_repeat = experiment.levers.design.samples() || experiment.worlds.design.samples() || takes_out();
        let mut places: BTreeMap<String, usize> = BTreeMap::new();
        let mut problems = Vec::new();
        let paths: Vec<&str> = experiment.axes().map(|axis| axis.path.as_str()).collect();
        let settings: Vec<Combination> = crossed(&paths, &levers, &worlds)
            .filter(|setting| constraints.iter().all(|constraint| constraint.holds(&setting.shown)))
            .collect();
        refuse_runs(document, settings.len(), self.replicates.most())?;
        for settings in settings.chunks(READ_AT_ONCE) {
            // Reading takes a millisecond each, and there may be thousands.
            let one = |setting: &Combination| point(experiment, &setting.values, seeds.at(setting.lever, setting.world));
            let read: Vec<_> = settings.par_iter().map(one).collect();
            for (setting, read) in settings.iter().zip(read) {
                let (scenario, id) = match read {
                    Ok(read) => read,
                    Err(found) => {
                        tell(&mut problems, found, experiment, &setting.values);
                        if report::is_full(&problems, Severity::Error) {
                            return Err(Problems(problems));
                        }
                        continue;
                    }
                };
                let texts = setting.values.iter().map(|value| value.text.clone()).collect();
                let (values, lever, world) = (setting.shown.clone(), setting.lever, setting.world);
                let point = Point { id, values, texts, lever, world, places: Vec::new(), scenario };
                let place = *places.entry(point.id.clone()).or_insert(self.points.len());
                self.rows.push(place);
                if place == self.points.len() {
                    self.points.push(if place == 0 { point } else { without_text(point) });
                } else if !may_repeat {
                    let before = self.points[place].values.join(", ");
                    let message = format!("{} means the same as {before}", point.values.join(", "));
                    let span = experiment.axes().next().map(|axis| axis.span.clone());
                    problems.push(document.problem(span, message).hint("remove one of the two"));
                }
                if problems.len() >= TOLD {
                    return Err(Problems(problems));
                }
            }
        }
        if problems.is_empty() && self.points.is_empty() {
            problems.push(none_left(experiment, &constraints, &crossed(&paths, &levers, &worlds).collect::<Vec<Combination>>()));
        }
        if problems.is_empty() && self.n_too_large() == self.points.len() {
            let first = self.points[0].scenario.too_large.iter().map(|problem| Problem::clone(problem));
            tell(&mut problems, Problems(first.collect()), experiment, &settings[0].values);
        }
        if problems.is_empty() { Ok(()) } else { Err(Problems(problems)) }
    }

    /// Finds the columns, and among them those to report.
    fn choose(&mut self, experiment: &Experiment) -> Result<(), Problems> {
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
            found.ok_or_else(|| no_metric(&experiment.document, id, span, &known))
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

    /// Points that ask for more than a run may take: their rows say so, and the others are run.
    pub fn n_too_large(&self) -> usize {
        self.points.iter().filter(|point| point.scenario.too_large.is_some()).count()
    }

    /// Whether points are run until a target is met.
    pub fn is_adaptive(&self) -> bool {
        matches!(self.replicates, Replicates::Until(_))
    }

    /// Whether an axis names the seeds.
    pub fn varies_seed(&self) -> bool {
        self.axes.iter().any(|axis| axis.path == "seed")
    }

    /// Whether worlds have dice of their own, which no axis names.
    pub fn has_seeds(&self) -> bool {
        !self.varies_seed() && self.points.iter().any(|point| point.scenario.seed != self.base.seed)
    }

    /// Whether each row of the design is a point of its own, in order.
    pub fn rows_are_points(&self) -> bool {
        self.rows.iter().copied().eq(0..self.points.len())
    }

    /// Numbers of the axes that are levers.
    pub fn levers(&self) -> Vec<usize> {
        (0..self.axes.len()).filter(|&idx| self.axes[idx].role == Role::Lever).collect()
    }

    /// The number of the column with this id.
    pub fn column(&self, id: &str) -> Option<usize> {
        self.columns.iter().position(|column| column.id == id)
    }

    fn hashed(&self) -> String {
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

/// Every setting of the levers in every world.
fn crossed<'v>(paths: &[&str], levers: &'v [Vec<Value>], worlds: &'v [Vec<Value>]) -> impl Iterator<Item = Combination<'v>> {
    levers.iter().enumerate().flat_map(move |(lever, chosen)| {
        worlds.iter().enumerate().map(move |(world, there)| {
            let values: Vec<&Value> = chosen.iter().chain(there).collect();
            let shown = all_shown(paths, values.iter().copied());
            Combination { values, shown, lever, world }
        })
    })
}

/// What is reported where the experiment does not say: both errors, delay and power.
pub const REPORTED: [&str; 4] = ["harm_passed_share", "good_blocked_share", "delay_median_days", "decisive_share_top"];

fn heads(experiment: &Experiment, base: &Scenario) -> Result<Vec<AxisHead>, Problems> {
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
    let head = |((path, name), role): ((&&str, String), Role)| AxisHead {
        path: (*path).to_owned(),
        short: short(path, &paths),
        name,
        role,
    };
    Ok(paths.iter().zip(called(&paths, &names)).zip(roles).map(head).collect())
}

fn settings(document: &Document, section: &Section, seed: u64) -> Result<Vec<Vec<Value>>, Problems> {
    if let Some(rows) = &section.rows {
        return Ok(rows.clone());
    }
    section.design.settings(&section.axes, seed).map_err(|(message, hint)| {
        // The axis that it names, else the design.
        let named = section.axes.iter().find(|axis| message.contains(&format!("`{}`", axis.path))).map(|axis| axis.span.clone());
        let first = || section.axes.first().map(|axis| axis.span.clone());
        document.problem(named.or_else(|| section.span.clone()).or_else(first), message).hint(hint).into()
    })
}

fn constraints(experiment: &Experiment) -> Result<Vec<Constraint>, Problems> {
    let paths: Vec<&str> = experiment.axes().map(|axis| axis.path.as_str()).collect();
    let parse = |text: &toml::Spanned<String>| {
        let hint = || match paths.first() {
            Some(path) => format!("each side is a number or an axis, named by its path or the end of its path, such as `{path}`"),
            None => "the experiment has no axes: remove the constraints".to_owned(),
        };
        let problem = |wrong: String| experiment.document.problem(Some(text.span()), wrong).hint(hint());
        Constraint::parse(text.get_ref(), &paths).map_err(|wrong| problem(wrong).into())
    };
    experiment.top.constraints.iter().map(parse).collect()
}

/// The scenario at a point under the seed of its world, and its id. Its text is let go: thousands of points have to fit into memory.
fn point(experiment: &Experiment, values: &[&Value], seed: Option<u64>) -> Result<(Scenario, String), Problems> {
    let axes = experiment.axes().map(|axis| axis.path.clone());
    // What is taken out goes last: other axes may speak of its parts.
    let mut edits: Vec<(String, String)> = axes.zip(values.iter().map(|value| value.text.clone())).collect();
    edits.sort_by_key(|(_, text)| text.trim_matches('"') == NONE);
    edits.extend(experiment.edits(seed));
    let mut scenario = Scenario::load_of_any_size(&experiment.scenario, &edits)?;
    let id = Identity::of(&std::mem::take(&mut scenario.resolved)).point;
    Ok((scenario, id))
}

/// A point that keeps no text of its scenario beside what it says of its size.
fn without_text(mut point: Point) -> Point {
    if let Some(problem) = &mut point.scenario.too_large {
        (problem.text, problem.span) = (String::new(), None);
    }
    point
}
