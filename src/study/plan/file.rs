//! The experiment file: a scenario, what is varied in it, and the required precision.
//!
//! ```toml
//! schema     = 1
//! question   = "How long a window do we need?"
//! scenario   = "../partnership.toml"
//! replicates = 100
//! metrics    = ["harm_passed_share"]
//!
//! [levers]
//! "decisions.operational.route.review.optimistic.window" = ["24 hours", "72 hours"]
//! ```

use super::axis::{Axis, Value};
use super::design::{Design, MAX_AXES};
use super::replicates::Replicates;
use super::{analysis, copies, table};
use folkmoot_model::input::read_toml;
use folkmoot_model::scenario::{
    Document, Length, Node, Problem, Problems, Seed, Severity, doubtful, entries, nearest_or_all, report, unreadable,
};
use serde::Deserialize;
use serde::de::IgnoredAny;
use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::ops::Range;
use std::path::{Path, PathBuf};
use toml::Spanned;
use toml::de::{DeTable, DeValue, ValueDeserializer};

/// The format that this version reads.
const SCHEMA: u32 = 1;

/// The keys of the file, word for word.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Top {
    schema: Spanned<u32>,
    /// The question in the author's words.
    pub question: String,
    scenario: Spanned<String>,
    /// How often each point is run.
    #[serde(default)]
    pub replicates: Replicates,
    /// Root of all randomness; `None` for the scenario's.
    pub seed: Option<Seed>,
    /// Time between two reporting dates, with its place; `None` where nobody asks for a series.
    pub report_every: Option<Spanned<Length>>,
    /// Ids of the metrics to report, with their places.
    #[serde(default)]
    pub metrics: Vec<Spanned<String>>,
    /// Comparisons that every point meets.
    #[serde(default)]
    pub constraints: Vec<Spanned<String>>,
    /// What counts as a case, in the words of `folkmoot discover --where`.
    pub cases: Option<String>,
    /// What people call an axis, by the end of its path.
    #[serde(default)]
    pub names: BTreeMap<Spanned<String>, String>,
    baseline: Option<IgnoredAny>,
    levers: Option<IgnoredAny>,
    worlds: Option<IgnoredAny>,
}

/// What stands in for the file's own words.
#[derive(Clone, Copy, Debug, Default)]
pub struct Instead {
    /// Root of all randomness.
    pub seed: Option<u64>,
    /// Replicates of every point.
    pub replicates: Option<u64>,
}

/// One of the two tables of axes, with its settings.
#[derive(Clone, Debug, Default)]
pub struct Section {
    /// How they are combined.
    pub design: Design,
    /// Place of the design, for problems with it.
    pub span: Option<Range<usize>>,
    /// What is varied.
    pub axes: Vec<Axis>,
    /// The settings where a table lists them.
    pub rows: Option<Vec<Vec<Value>>>,
    /// Warnings and notes on that table.
    pub warnings: Vec<Problem>,
}

impl Section {
    /// Whether the design is one that tells what outcomes depend on.
    pub fn is_for_sensitivity(&self) -> bool {
        !self.axes.is_empty() && matches!(self.design, Design::Morris(_) | Design::Saltelli(_))
    }
}

/// An experiment as it was asked for.
pub struct Experiment<'t> {
    /// Its text, for problems with it.
    pub document: Document<'t>,
    /// Name: the file's.
    pub name: String,
    /// What it says at its top, or what stands in for that.
    pub top: Top,
    /// The scenario's file.
    pub scenario: PathBuf,
    /// The setting of the levers that the others are compared with.
    pub baseline: analysis::Mention,
    /// What designers choose.
    pub levers: Section,
    /// What nobody controls.
    pub worlds: Section,
}

/// The text of an experiment file.
///
/// # Errors
/// When it cannot be read.
pub fn text(path: &Path) -> Result<String, Problems> {
    read_toml(path).map_err(|error| {
        let hint = "check the path; `folkmoot new --experiment` writes one to start from";
        let problem = unreadable(&path.display().to_string(), &error);
        if error.kind() == ErrorKind::NotFound { problem.hint(hint).into() } else { problem.into() }
    })
}

/// Whether a file names a scenario, as experiments do and scenarios do not. One that cannot be read is none.
pub fn is_experiment(path: &Path) -> bool {
    let text = read_toml(path).unwrap_or_default();
    DeTable::parse_recoverable(&text).0.get_ref().contains_key("scenario")
}

impl<'t> Experiment<'t> {
    /// Reads the text of the file at `path`, shown as `shown`.
    ///
    /// # Errors
    /// Everything that is wrong with it, each with its place; nothing of the scenario is looked at.
    pub fn read(path: &Path, shown: &'t str, text: &'t str, instead: Instead) -> Result<Experiment<'t>, Problems> {
        let mut document = Document::parse(shown, text)?;
        if !document.root.contains_key("scenario")
            && ["people", "bodies", "decisions"].iter().any(|key| document.root.contains_key(*key))
        {
            let problem = document.problem(None, "expected an experiment, found a scenario");
            return Err(problem
                .hint("`folkmoot run` runs it; `folkmoot new --experiment` writes an experiment to start from")
                .into());
        }
        let node = Spanned::new(0..0, DeValue::Table(document.root.clone()));
        let mut top = Top::deserialize(ValueDeserializer::from(node)).map_err(|error| document.worded(&error, None))?;
        if *top.schema.get_ref() != SCHEMA {
            let message = format!("expected schema {SCHEMA}, found {}", top.schema.get_ref());
            return Err(document.problem(Some(top.schema.span()), message).hint("this version reads only that schema").into());
        }
        let _ = (&top.baseline, &top.levers, &top.worlds);
        top.seed = instead.seed.map(Seed).or(top.seed);
        top.replicates = instead.replicates.map_or(top.replicates, Replicates::Fixed);
        let baseline = document.root.get("baseline").map(|node| analysis::said(&document, node)).transpose()?.unwrap_or_default();
        let folder = path.parent().unwrap_or(Path::new(""));
        let levers = section(&mut document, "levers", folder)?;
        let worlds = section(&mut document, "worlds", folder)?;
        if let Some(axis) = worlds.axes.iter().find(|world| levers.axes.iter().any(|lever| lever.path == world.path)) {
            let problem =
                document.problem(Some(axis.span.clone()), format!("the path `{}` is both a lever and a world", axis.path));
            return Err(problem.hint("keep it under `[levers]` if you can choose it, and under `[worlds]` if you cannot").into());
        }
        Ok(Experiment {
            name: path.file_stem().map_or_else(String::new, |stem| stem.to_string_lossy().into_owned()),
            scenario: folder.join(top.scenario.get_ref()),
            top,
            baseline,
            levers,
            worlds,
            document,
        })
    }

    /// The text of the scenario.
    ///
    /// # Errors
    /// When it cannot be read, at the place that names it.
    pub fn source(&self) -> Result<String, Problems> {
        read_toml(&self.scenario).map_err(|error| {
            let (shown, problem) =
                (self.scenario.display().to_string(), |what| self.document.problem(Some(self.top.scenario.span()), what));
            if error.kind() == ErrorKind::NotFound {
                let hint = "the path is relative to the experiment's folder; `folkmoot new partnership` writes a scenario";
                return problem(format!("expected a scenario, found nothing at `{shown}`")).hint(hint).into();
            }
            let found = unreadable(&shown, &error);
            Problem { hint: found.hint, ..problem(format!("{} at `{shown}`", found.message)) }.into()
        })
    }

    /// What the experiment changes at every point; a world may have a seed of its own.
    pub fn edits(&self, of_world: Option<u64>) -> Vec<(String, String)> {
        let seed = of_world.or(self.top.seed.map(|seed| seed.0)).map(|seed| ("seed".to_owned(), copies::seed(seed)));
        let dates = self.top.report_every.as_ref().map(|every| (REPORT_EVERY.to_owned(), format!("\"{}\"", every.get_ref())));
        seed.into_iter().chain(dates).collect()
    }

    /// A problem of the scenario, put where the experiment says what is wrong.
    pub fn placed(&self, problem: Problem) -> Problem {
        match self.top.report_every.as_ref().filter(|_| problem.text.starts_with(&format!("--set {REPORT_EVERY}="))) {
            Some(every) => Problem { hint: problem.hint, ..self.document.problem(Some(every.span()), problem.message) },
            None => problem,
        }
    }

    /// Returns the warnings and notes on the file and its tables.
    pub fn warnings(&self) -> Vec<Problem> {
        let mut warnings = [&self.levers, &self.worlds].map(|section| section.warnings.clone()).concat();
        report::extend(&mut warnings, Severity::Warning, doubtful(&self.document));
        warnings
    }

    /// All axes: levers, then worlds.
    pub fn axes(&self) -> impl Iterator<Item = &Axis> + Clone {
        self.levers.axes.iter().chain(&self.worlds.axes)
    }
}

/// The scenario's key that the experiment has too.
const REPORT_EVERY: &str = "report_every";

/// Keys that no axis may have.
const NO_AXES: [(&str, &str); 2] =
    [("schema", "it identifies the file format"), ("replicates", "set `replicates` at the top of the experiment")];

fn section(document: &mut Document, name: &str, folder: &Path) -> Result<Section, Problems> {
    let Some(node) = document.root.get(name) else { return Ok(Section::default()) };
    if node.get_ref().as_table().is_none() {
        return Err(document.problem(Some(node.span()), format!("expected a table `[{name}]` of axes")).into());
    }
    let mut section = Section::default();
    let mut problems = Vec::new();
    for (key, value) in entries(node) {
        if key.get_ref() == "design" {
            section.span = Some(value.span());
            match Design::deserialize(ValueDeserializer::from(value.clone())) {
                Ok(design) => section.design = design,
                Err(error) => problems.push(document.worded(&error, Some(value.span()))),
            }
            continue;
        }
        axes(document, (key.get_ref(), key.span()), value, &mut section.axes, &mut problems);
    }
    if let (Design::Table(file), true) = (&section.design, problems.is_empty()) {
        if let Some(axis) = section.axes.first() {
            let problem = document.problem(Some(axis.span.clone()), "a `table` design cannot be combined with other axes");
            return Err(problem.hint("name the path in the table's header").into());
        }
        table::read(&folder.join(file), document, &mut section)?;
    }
    for axis in &section.axes {
        if let Some((key, why)) = NO_AXES.iter().find(|(key, _)| *key == axis.path) {
            report::add(&mut problems, document.problem(Some(axis.span.clone()), format!("`{key}` cannot be varied")).hint(*why));
        }
    }
    // In a grid, a value that is there twice would make every point with it twice.
    let repeated = section.axes.iter().filter(|_| section.design == Design::Grid).filter_map(|axis| {
        let value = axis.repeated()?;
        let span = value.span.clone().unwrap_or(axis.span.clone());
        Some(document.problem(Some(span), format!("the value `{}` appears twice", value.text)).hint("remove one of the two"))
    });
    report::extend(&mut problems, Severity::Error, repeated);
    if problems.is_empty() { Ok(section) } else { Err(Problems(problems)) }
}

/// A key holds an axis, or, without quotes around its dots, tables on the way to one.
fn axes(document: &Document, at: (&str, Range<usize>), node: &Node, found: &mut Vec<Axis>, problems: &mut Vec<Problem>) {
    let (path, span) = at;
    if report::is_full(problems, Severity::Error) || found.len() > MAX_AXES {
        return;
    }
    if let Some(table) = node.get_ref().as_table().filter(|table| leads_on(table)) {
        let mut inside: Vec<_> = table.iter().collect();
        inside.sort_by_key(|(key, _)| key.span().start);
        for (key, node) in inside {
            axes(document, (&format!("{path}.{}", key.get_ref()), key.span()), node, found, problems);
        }
        return;
    }
    match Axis::read(document, path, span, node, found) {
        Ok(axis) => found.push(axis),
        Err(wrong) => report::extend(problems, Severity::Error, wrong.0),
    }
    if let Some(axis) = found.get(MAX_AXES) {
        let problem = document.problem(Some(axis.span.clone()), format!("expected at most {MAX_AXES} axes, found more"));
        report::add(problems, problem.hint("split the experiment"));
    }
}

/// Whether a table is part of a path: no axis holds a list or another table but a law its numbers.
fn leads_on(table: &DeTable) -> bool {
    let is_law = |key: &str| ["uniform", "normal", "lognormal", "exponential", "pareto", "from", "to", "step"].contains(&key);
    let nested = |value: &Node| matches!(value.get_ref(), DeValue::Array(_) | DeValue::Table(_));
    !table.is_empty() && table.iter().all(|(key, value)| !is_law(key.get_ref()) && nested(value))
}

/// The problem of a metric that is not there.
pub fn no_metric(document: &Document, id: &str, span: Option<Range<usize>>, known: &[&str]) -> Problems {
    let problem = document.problem(span, format!("there is no metric `{id}`"));
    match nearest_or_all(id, known).filter(|_| known.len() > 1).filter(|hint| hint.starts_with("did")) {
        Some(hint) => problem.hint(hint),
        None => problem.hint("`folkmoot metrics SCENARIO` lists them"),
    }
    .into()
}
