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

use super::axis::Axis;
use super::cents::axes_in_cents;
use super::fixed_values::{self, FixedValue};
use super::key_places;
use super::linked::{Links, link};
use super::replicates::Replicates;
use super::scenario_files::{self, ScenarioFile};
use super::section::{Section, read_section};
use super::value::{Value, removed_part, value};
use crate::command_line::{Line, honest_edits};
use folkmoot_base::sort::StableSort;
use folkmoot_engine::metrics::{DISPUTE_METRICS, is_staged_metric};
use folkmoot_engine::scenario::{
    Document, Length, NONE, Node, Problem, Problems, Seed, Severity, ambiguity_warnings,
    did_you_mean, entries, report, unreadable,
};
use folkmoot_scenario_file::input::read_toml;
use serde::Deserialize;
use serde::de::IgnoredAny;
use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::ops::Range;
use std::path::Path;
use toml::Spanned;
use toml::de::{DeTable, DeValue, ValueDeserializer};

/// The version of the experiment file format that this build reads.
const SCHEMA_VERSION: u32 = 1;

/// The top-level keys of an experiment file, as they are deserialised.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TopLevelKeys {
    schema: Spanned<u32>,
    /// The question in the author's words.
    pub question: String,
    scenario: IgnoredAny,
    /// How often each point is run.
    #[serde(default)]
    pub replicates: Replicates,
    /// The seed of all random numbers; `None` to use the scenario's.
    pub seed: Option<Seed>,
    /// Time between two reporting dates, with its place; `None` where nobody asks for a series.
    pub report_every: Option<Spanned<Length>>,
    /// Ids of the metrics to report, with their places.
    #[serde(default)]
    pub metrics: Vec<Spanned<String>>,
    /// Which metrics have rows in `summary.csv`.
    #[serde(default)]
    pub summary: SummaryRows,
    /// Comparisons that every point meets.
    #[serde(default)]
    pub constraints: Vec<Spanned<String>>,
    /// What counts as a case, in the words of `folkmoot discover --where`.
    pub cases: Option<String>,
    /// What people call an axis, by the end of its path.
    #[serde(default)]
    pub names: BTreeMap<Spanned<String>, String>,
    /// The further paths that take the values of an axis.
    #[serde(default)]
    linked: Links,
    set: Option<IgnoredAny>,
    baseline: Option<IgnoredAny>,
    levers: Option<IgnoredAny>,
    worlds: Option<IgnoredAny>,
}

/// Which metrics have rows in `summary.csv`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum SummaryRows {
    #[default]
    All,
    Reported,
}

/// Overrides of the settings in an experiment file; `None` keeps the value in the file.
#[derive(Clone, Copy, Debug, Default)]
pub struct Overrides {
    /// The seed of all random numbers.
    pub seed: Option<u64>,
    /// Replicates of every point.
    pub replicates: Option<u64>,
}

/// A parsed experiment file, with the overrides of the command line applied.
pub(crate) struct Experiment<'t> {
    /// The parsed TOML document, for locating problems.
    pub document: Document<'t>,
    /// The name of the file, without its extension.
    pub name: String,
    /// The top-level keys, with overrides and defaults applied.
    pub top: TopLevelKeys,
    /// The scenario files that the experiment names; never empty.
    pub scenarios: Vec<ScenarioFile>,
    /// The values of `set`, which apply at every point.
    pub fixed: Vec<FixedValue>,
    /// The setting of the levers that the others are compared with.
    pub baseline: BaselineEntries,
    /// The table `[levers]`: the inputs that the organisation can choose.
    pub levers: Section,
    /// The table `[worlds]`: the uncertain inputs that nobody controls.
    pub worlds: Section,
    /// Whether the command line takes the attack out.
    pub is_honest: bool,
}

/// Reads the text of an experiment file.
///
/// # Errors
/// When it cannot be read.
pub(crate) fn text(path: &Path) -> Result<String, Problems> {
    read_toml(path).map(|file| file.text).map_err(|error| {
        let hint = "check the path; `folkmoot new --experiment` writes one to start from";
        let problem = unreadable(&path.display().to_string(), &error);
        if error.kind() == ErrorKind::NotFound { problem.hint(hint).into() } else { problem.into() }
    })
}

/// Returns whether a file is an experiment, by its top-level key `scenario`. An unreadable file is
/// not.
pub fn is_experiment(path: &Path) -> bool {
    let text = text(path).unwrap_or_default();
    DeTable::parse_recoverable(&text).0.get_ref().contains_key("scenario")
}

impl<'t> Experiment<'t> {
    /// Parses `text` as the experiment file at `path`. Problems name the file as `shown`.
    ///
    /// # Errors
    /// Everything that is wrong with it, each with its place; of the scenarios, only the titles in
    /// a list are looked at.
    pub(crate) fn read(
        path: &Path,
        shown: &'t str,
        text: &'t str,
        instead: Overrides,
    ) -> Result<Experiment<'t>, Problems> {
        let mut document = Document::parse(shown, text)?;
        let has = |key: &str| document.root.contains_key(key);
        if !has("scenario") && ["people", "bodies", "decisions"].into_iter().any(has) {
            let command = Line::new("sweep").words([shown]).0;
            let hint = format!(
                "`{command} --vary veto` varies one of its rules; so do `quorum`, `exit` and `capture`"
            );
            return Err(document
                .problem(None, "expected an experiment, found a scenario")
                .hint(hint)
                .into());
        }

        let node = Spanned::new(0..0, DeValue::Table(document.root.clone()));
        let mut top = TopLevelKeys::deserialize(ValueDeserializer::from(node))
            .map_err(|error| key_places::with_place(&document, document.worded(&error, None)))?;
        if *top.schema.get_ref() != SCHEMA_VERSION {
            let message =
                format!("expected schema {SCHEMA_VERSION}, found {}", top.schema.get_ref());
            return Err(document
                .problem(Some(top.schema.span()), message)
                .hint("this version reads only that schema")
                .into());
        }

        let _ = (&top.scenario, &top.set, &top.baseline, &top.levers, &top.worlds);
        top.seed = instead.seed.map(Seed).or(top.seed);
        top.replicates = instead.replicates.map_or(top.replicates, Replicates::Fixed);
        let baseline = document
            .root
            .get("baseline")
            .map(|node| read_baseline(&document, node))
            .transpose()?
            .unwrap_or_default();

        let folder = path.parent().unwrap_or(Path::new(""));
        let mut levers = read_section(&mut document, "levers", folder)?;
        let mut worlds = read_section(&mut document, "worlds", folder)?;
        if let Some(axis) = worlds
            .axes
            .iter()
            .find(|world| levers.axes.iter().any(|lever| lever.path == world.path))
        {
            let problem = document.problem(
                Some(axis.span.clone()),
                format!("the path `{}` is both a lever and a world", axis.path),
            );
            return Err(problem.hint("keep it under `[levers]` if you can choose it, and under `[worlds]` if you cannot").into());
        }

        let fixed = fixed_values::read(&document, text)?;
        let is_varied = |fixed: &&FixedValue| {
            levers.axes.iter().chain(&worlds.axes).any(|axis| axis.path == fixed.path)
        };
        if let Some(fixed) = fixed.iter().find(is_varied) {
            let problem = document.problem(
                Some(fixed.span.clone()),
                format!("the path `{}` is both set and varied", fixed.path),
            );
            return Err(problem.hint("remove one of the two").into());
        }

        let mut axes: Vec<&mut Axis> = levers.axes.iter_mut().chain(&mut worlds.axes).collect();
        link(&document, &top.linked, &mut axes, &fixed)?;

        let node = document.root.get(scenario_files::KEY).expect("the key is required");
        let scenarios = scenario_files::read(&document, node, folder)?;
        if let Some(axis) = scenario_files::lever(&scenarios, node.span()) {
            levers.cross_with_scenarios(&document, axis)?;
        }
        let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();

        let mut experiment = Experiment {
            name,
            scenarios,
            fixed,
            top,
            baseline,
            levers,
            worlds,
            document,
            is_honest: false,
        };
        experiment.levers.axes_in_cents =
            axes_in_cents(&experiment, experiment.levers.designed_axes());
        experiment.worlds.axes_in_cents =
            axes_in_cents(&experiment, experiment.worlds.designed_axes());
        Ok(experiment)
    }

    /// Takes the attack out of every point.
    ///
    /// # Errors
    /// When an axis varies the attack.
    pub(crate) fn make_honest(&mut self) -> Result<(), Problems> {
        for (part, _) in honest_edits() {
            let is_in_part = |path: &String| path.split('.').next() == Some(&part);
            if let Some(axis) = self.axes().find(|axis| axis.paths().any(is_in_part)) {
                let message = format!(
                    "expected no axis in `{part}` beside `--honest`, found `{}`",
                    axis.path
                );
                let problem = self.document.problem(Some(axis.span.clone()), message);
                return Err(problem.hint("remove this axis, or omit `--honest`").into());
            }
        }
        self.is_honest = true;
        Ok(())
    }

    /// Returns the measures of a dispute that the experiment reports, or uses in its stopping rule.
    /// The oldest come first, in their fixed order.
    pub(crate) fn dispute_metrics(&self) -> Vec<&str> {
        let mut ids: Vec<&str> = self.top.metrics.iter().map(|id| id.get_ref().as_str()).collect();
        if let Replicates::Until(target) = &self.top.replicates {
            ids.push(&target.metric);
        }

        ids.retain(|id| is_staged_metric(id));
        ids.stable_sort_by_key(|id| {
            (DISPUTE_METRICS.iter().take_while(|it| it.id != *id).count(), *id)
        });
        ids.dedup();
        ids
    }

    /// Returns the scenario of the point with these values of all axes.
    pub(crate) fn scenario_at(&self, values: &[&Value]) -> &ScenarioFile {
        &self.scenarios[self.scenario_index(values)]
    }

    /// Returns the place in `scenarios` of [`Experiment::scenario_at`].
    pub(crate) fn scenario_index(&self, values: &[&Value]) -> usize {
        let span = values.first().and_then(|value| value.span.as_ref());
        self.scenarios.iter().position(|file| Some(&file.span) == span).unwrap_or(0)
    }

    /// Returns the edits of the point with these values of the axes, or without values those of
    /// every point. A world may have a seed of its own.
    pub(crate) fn edits(&self, values: &[&Value], of_world: Option<u64>) -> Vec<(String, String)> {
        let fixed = self.fixed.iter().map(|fixed| (fixed.path.clone(), fixed.text.clone()));
        let mut edits: Vec<(String, String)> = fixed.collect();
        for (axis, value) in self.axes().zip(values).skip(usize::from(self.levers.lists_scenarios))
        {
            edits.extend(axis.paths().map(|path| (path.clone(), value.text.clone())));
        }
        if self.is_honest {
            edits.extend(honest_edits());
        }
        for (path, text) in &mut edits {
            if let Some(part) = removed_part(path, text) {
                (*path, *text) = (part.to_owned(), NONE.to_owned());
            }
        }

        // What is taken out goes last: other axes may speak of its parts.
        let is_removal = |text: &str| text.trim_matches('"') == NONE;
        let gone: Vec<String> =
            edits.iter().filter(|it| is_removal(&it.1)).map(|it| format!("{}.", it.0)).collect();
        edits.stable_sort_by_key(|(path, text)| {
            let is_inside_another = gone.iter().any(|part| path.starts_with(part));
            is_removal(text).then_some(!is_inside_another)
        });

        let seed = of_world
            .or(self.top.seed.map(|seed| seed.0))
            .map(|seed| ("seed".to_owned(), seed_as_toml(seed)));
        let dates = self
            .top
            .report_every
            .as_ref()
            .map(|every| (REPORT_EVERY_KEY.to_owned(), format!("\"{}\"", every.get_ref())));
        edits.into_iter().chain(seed).chain(dates).collect()
    }

    /// Moves a scenario's problem to the line of the experiment that caused it, if that is in `set`
    /// or `linked`, or is `report_every`.
    pub(crate) fn relocate_problem(&self, problem: Problem, file: &ScenarioFile) -> Problem {
        let dates = self.top.report_every.iter().map(|every| (REPORT_EVERY_KEY, every.span()));
        let fixed = self.fixed.iter().map(|fixed| (fixed.path.as_str(), fixed.span.clone()));
        let linked =
            self.axes().flat_map(|axis| &axis.linked).map(|it| (it.path.as_str(), it.span.clone()));
        let mut edits = dates.chain(fixed).chain(linked);
        match edits.find(|(path, _)| problem.text.starts_with(&format!("--set {path}="))) {
            Some((_, span)) => Problem {
                hint: problem.hint,
                ..self.document.problem(Some(span), problem.message + &file.mention())
            },
            None => problem,
        }
    }

    /// Returns the warnings and notes on the file and its tables.
    pub(crate) fn warnings(&self) -> Vec<Problem> {
        let mut warnings =
            [&self.levers, &self.worlds].map(|section| section.warnings.clone()).concat();
        for section in [&self.levers, &self.worlds] {
            if section.design.samples() && section.axes.is_empty() {
                let problem = self.document.problem(
                    section.span.clone(),
                    "this design has nothing to sample, so it gives one point",
                );
                warnings.push(problem.hint("add an axis, such as `\"people.core.context\" = { uniform = [0.1, 0.6] }`, or remove the design").warning());
            }
        }
        if let Some(size) = self.levers.size_of_smaller_grid() {
            let message = format!(
                "these levers have only {size} settings, which a sample can repeat or miss"
            );
            let problem = self.document.problem(self.levers.span.clone(), message);
            warnings.push(problem.hint("`design = \"grid\"` runs each of them once").warning());
        }
        report::extend(&mut warnings, Severity::Warning, ambiguity_warnings(&self.document));
        warnings
    }

    /// Returns all axes: levers, then worlds.
    pub(crate) fn axes(&self) -> impl Iterator<Item = &Axis> + Clone {
        self.levers.axes.iter().chain(&self.worlds.axes)
    }
}

/// The key for the time between reporting dates, which an experiment passes on to its scenario.
const REPORT_EVERY_KEY: &str = "report_every";

/// Returns the error for an unknown metric id, with a suggestion from `known`.
pub(crate) fn unknown_metric_problem(
    document: &Document,
    id: &str,
    span: Option<Range<usize>>,
    known: &[&str],
) -> Problems {
    let problem = document.problem(span, format!("there is no metric `{id}`"));
    let suggestion = if known.len() > 1 { did_you_mean(id, known) } else { None };
    problem.hint(suggestion.as_deref().unwrap_or("`folkmoot metrics SCENARIO` lists them")).into()
}

/// The entries of an experiment's `baseline`: a lever's path, its byte range in the file, and its
/// value.
pub(crate) type BaselineEntries = Vec<(String, Range<usize>, Value)>;

/// Reads a table of paths and values.
///
/// # Errors
/// When it is no table.
fn read_baseline(document: &Document, node: &Node) -> Result<BaselineEntries, Problems> {
    if node.get_ref().as_table().is_none_or(|table| table.is_empty()) {
        let problem =
            document.problem(Some(node.span()), "expected a table of levers and their values");
        return Err(problem.hint("for example `baseline = { window = \"72 hours\" }`").into());
    }
    entries(node)
        .map(|(key, node)| Ok((key.get_ref().to_string(), key.span(), value(document, node)?)))
        .collect()
}

/// Formats a seed as a TOML integer, or as a string if it is too large for one.
pub(crate) fn seed_as_toml(seed: u64) -> String {
    if i64::try_from(seed).is_ok() { seed.to_string() } else { format!("\"{seed}\"") }
}
