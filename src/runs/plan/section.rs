//! The `[levers]` or `[worlds]` table of an experiment file: its design and its axes, which a CSV
//! table may list.

use super::axis::{Axis, Domain};
use super::cents::round_to_cent;
use super::design::{self, Design, MAX_AXES};
use super::key_places::{MOVE_TO_TOP, design_key_hint, is_top_level};
use super::value::Value;
use folkmoot_engine::scenario::{
    Document, Node, PointTable, Problem, Problems, Severity, Term, entries, report,
};
use serde::Deserialize;
use std::ops::Range;
use std::path::Path;
use toml::de::{DeTable, DeValue, ValueDeserializer};

/// One of the two tables of axes, with its settings.
#[derive(Clone, Debug, Default)]
pub(crate) struct Section {
    /// How the axes are combined.
    pub design: Design,
    /// The location of the design in the file, for error messages.
    pub span: Option<Range<usize>>,
    /// The axes, one for each key that is varied.
    pub axes: Vec<Axis>,
    /// The settings, if a CSV table lists them.
    pub rows: Option<Vec<Vec<Value>>>,
    /// Warnings and notes about the CSV table.
    pub warnings: Vec<Problem>,
    /// Whether the first axis is a list of scenarios, each of which meets every setting that the
    /// design gives the other axes.
    pub lists_scenarios: bool,
    /// The indices in [`Section::designed_axes`] of the axes whose draws are rounded to the cent.
    pub axes_in_cents: Vec<usize>,
}

impl Section {
    /// Returns whether the section has axes and a design for sensitivity analysis.
    pub(crate) fn is_for_sensitivity(&self) -> bool {
        !self.axes.is_empty() && matches!(self.design, Design::Morris(_) | Design::Saltelli(_))
    }

    /// Returns the axes that the design combines: all but a list of scenarios.
    pub(crate) fn designed_axes(&self) -> &[Axis] {
        &self.axes[usize::from(self.lists_scenarios)..]
    }

    /// Returns the size of the full grid of the axes, if the design samples them and the grid has
    /// no more points than the sample.
    pub(crate) fn size_of_smaller_grid(&self) -> Option<usize> {
        if !self.design.samples() || self.is_for_sensitivity() || self.axes.is_empty() {
            return None;
        }

        let mut size = 1_usize;
        for axis in &self.axes {
            let Domain::Listed(values) = &axis.levels else { return None };
            size = size.checked_mul(values.len())?;
        }
        (size <= self.settings(0).ok()?.len()).then_some(size)
    }

    /// Makes a list of scenarios the first axis.
    ///
    /// # Errors
    /// When the design samples: its points have seeds of their own, which the scenarios would not
    /// share.
    pub(crate) fn cross_with_scenarios(
        &mut self,
        document: &Document,
        scenarios: Axis,
    ) -> Result<(), Problems> {
        if self.design.samples() {
            let problem = document.problem(
                self.span.clone(),
                "expected listed levers beside a list of scenarios, found a sample",
            );
            return Err(problem.hint("move the sampled axes to `[worlds]`, where every scenario meets the same samples").into());
        }
        self.axes.insert(0, scenarios);
        self.lists_scenarios = true;
        Ok(())
    }

    /// Returns the settings of all axes, row by row.
    ///
    /// # Errors
    /// A message and a hint, when the design does not suit the axes or gives too many settings.
    pub(crate) fn settings(
        &self,
        seed: u64,
    ) -> Result<Vec<Vec<Value>>, design::LocatedDesignError> {
        let mut rows =
            self.rows.clone().map_or_else(|| self.design.rows(self.designed_axes(), seed), Ok)?;
        for row in &mut rows {
            self.axes_in_cents.iter().for_each(|at| round_to_cent(&mut row[*at]));
        }

        let Some(Domain::Listed(scenarios)) =
            self.axes.first().filter(|_| self.lists_scenarios).map(|axis| &axis.levels)
        else {
            return Ok(rows);
        };
        if scenarios.len().saturating_mul(rows.len()) > design::MAX_SETTINGS {
            let found = format!(
                "{} scenarios with {} settings are more than {}",
                scenarios.len(),
                rows.len(),
                design::MAX_SETTINGS
            );
            return Err((found, "use fewer values, or split the experiment").into());
        }
        Ok(scenarios
            .iter()
            .flat_map(|file| rows.iter().map(move |row| [std::slice::from_ref(file), row].concat()))
            .collect())
    }
}

/// The keys that cannot be varied, each with the hint for its error message.
const RESERVED_KEYS: [(&str, &str); 3] = [
    ("schema", "it identifies the file format"),
    ("replicates", "set `replicates` at the top of the experiment"),
    (
        "scenario",
        "list the files at the top of the experiment, as in `scenario = [\"a.toml\", \"b.toml\"]`",
    ),
];

/// Reads the table `name`; a design table is looked for in `folder`.
pub(crate) fn read_section(
    document: &mut Document,
    name: &str,
    folder: &Path,
) -> Result<Section, Problems> {
    let Some(node) = document.root.get(name) else { return Ok(Section::default()) };
    if node.get_ref().as_table().is_none() {
        return Err(document
            .problem(Some(node.span()), format!("expected a table `[{name}]` of axes"))
            .into());
    }

    let mut section = Section::default();
    let mut problems = Vec::new();
    for (key, value) in entries(node) {
        if key.get_ref() == "design" {
            section.span = Some(value.span());
            match Design::deserialize(ValueDeserializer::from(value.clone())) {
                Ok(design) => section.design = design,
                Err(error) => {
                    let problem = document.worded(&error, Some(value.span()));
                    problems
                        .push(Problem { hint: sampling_hint(value).or(problem.hint), ..problem });
                }
            }
            continue;
        }

        if let Some(hint) = other_place(key.get_ref(), value) {
            let message = format!("`{}` does not belong in `[{name}]`", key.get_ref());
            report::add(&mut problems, document.problem(Some(key.span()), message).hint(hint));
            continue;
        }

        collect_axes(
            document,
            (key.get_ref(), key.span()),
            value,
            &mut section.axes,
            &mut problems,
        );
    }

    if let (Design::Table(file), true) = (&section.design, problems.is_empty()) {
        if let Some(axis) = section.axes.first() {
            let problem = document.problem(
                Some(axis.span.clone()),
                "a `table` design cannot be combined with other axes",
            );
            return Err(problem.hint("name the path in the table's header").into());
        }
        read_csv_design(&folder.join(file), document, &mut section)?;
    }

    for axis in &section.axes {
        if let Some((key, why)) = RESERVED_KEYS.iter().find(|(key, _)| *key == axis.path) {
            report::add(
                &mut problems,
                document
                    .problem(Some(axis.span.clone()), format!("`{key}` cannot be varied"))
                    .hint(*why),
            );
        }
    }

    // In a grid, a repeated value would duplicate every point that has it.
    let repeated =
        section.axes.iter().filter(|_| section.design == Design::Grid).filter_map(|axis| {
            let value = axis.repeated()?;
            let span = value.span.clone().unwrap_or(axis.span.clone());
            Some(
                document
                    .problem(Some(span), format!("the value `{}` appears twice", value.text))
                    .hint("remove one of the two"),
            )
        });
    report::extend(&mut problems, Severity::Error, repeated);

    if problems.is_empty() { Ok(section) } else { Err(Problems(problems)) }
}

/// Returns how a design that samples is written, if it is named without a table of its own.
fn sampling_hint(design: &Node) -> Option<String> {
    let mut bare = entries(design).filter(|(_, value)| !value.get_ref().is_table());
    let name = design.get_ref().as_str().or_else(|| Some(&**bare.next()?.0.get_ref()))?;
    let size = match name {
        "random" | "latin_hypercube" | "sobol" | "saltelli" => "samples = 64",
        "morris" => "walks = 20",
        _ => return None,
    };
    Some(format!("give its size in braces, as in `design = {{ {name} = {{ {size} }} }}`"))
}

/// Returns a hint about where `key` belongs, if it is a setting of the experiment and not an axis.
fn other_place(key: &str, value: &Node) -> Option<&'static str> {
    // Some of these are keys of a scenario too, and `RESERVED_KEYS` has the hint for varying one.
    let is_varied = value.get_ref().is_array() || value.get_ref().is_table();
    let may_be_axis = is_varied && (key == "scenario" || Term::at(key).is_some());
    if is_top_level(key) && !may_be_axis { Some(MOVE_TO_TOP) } else { design_key_hint(key) }
}

/// Reads the axes and rows of a section from a table. The table becomes part of the document, so
/// that problems point to its cells.
///
/// # Errors
/// As [`PointTable::read`].
fn read_csv_design(
    path: &Path,
    document: &mut Document,
    section: &mut Section,
) -> Result<(), Problems> {
    let shown = path.display().to_string();
    if !path.exists() {
        let problem = document
            .problem(section.span.clone(), format!("expected a table, found nothing at `{shown}`"));
        return Err(problem.hint("the path is relative to the experiment's folder").into());
    }

    let PointTable { text, paths, rows, warnings } =
        PointTable::read(path, design::MAX_SETTINGS, MAX_AXES)?;
    let offset = document.add_file(&shown, text);
    let shifted = |span: Range<usize>| offset + span.start..offset + span.end;
    let values = |row: Vec<_>| {
        row.into_iter().map(|(text, span)| Value { text, span: Some(shifted(span)) }).collect()
    };

    section.axes = paths
        .into_iter()
        .map(|(path, span)| Axis {
            path,
            span: shifted(span),
            levels: Domain::Listed(Vec::new()),
            linked: Vec::new(),
        })
        .collect();
    (section.rows, section.warnings) = (Some(rows.into_iter().map(values).collect()), warnings);
    Ok(())
}

/// Adds the axes below a key to `found`. An unquoted dotted key is parsed as nested tables, which
/// are followed down to their axes.
fn collect_axes(
    document: &Document,
    at: (&str, Range<usize>),
    node: &Node,
    found: &mut Vec<Axis>,
    problems: &mut Vec<Problem>,
) {
    let (path, span) = at;
    if report::is_full(problems, Severity::Error) || found.len() > MAX_AXES {
        return;
    }

    if node.get_ref().as_table().is_some_and(is_path_segment) {
        for (key, node) in entries(node) {
            collect_axes(
                document,
                (&format!("{path}.{}", key.get_ref()), key.span()),
                node,
                found,
                problems,
            );
        }
        return;
    }

    match Axis::read(document, path, span, node, found) {
        Ok(axis) => found.push(axis),
        Err(wrong) => report::extend(problems, Severity::Error, wrong.0),
    }

    if let Some(axis) = found.get(MAX_AXES) {
        let problem = document.problem(
            Some(axis.span.clone()),
            format!("expected at most {MAX_AXES} axes, found more"),
        );
        report::add(problems, problem.hint("split the experiment"));
    }
}

/// Returns whether a table is a segment of a dotted path: all its values are lists or tables, and
/// none of its keys belongs to a distribution or a range.
fn is_path_segment(table: &DeTable) -> bool {
    let is_law = |key: &str| {
        ["uniform", "normal", "lognormal", "exponential", "pareto", "from", "to", "step"]
            .contains(&key)
    };
    let nested = |value: &Node| matches!(value.get_ref(), DeValue::Array(_) | DeValue::Table(_));
    !table.is_empty() && table.iter().all(|(key, value)| !is_law(key.get_ref()) && nested(value))
}
