//! A loaded scenario, with the text and the edits from which it can be loaded again.

use crate::errors::{from_error, from_problems, in_python_terms};
use folkmoot::cli::embedding::{shipped_names, shipped_text};
use folkmoot::export::{Picture, RuleSetSummary};
use folkmoot::folder::LEVEL;
use folkmoot::metrics::Columns;
use folkmoot::runs::Identity;
use folkmoot::scenario::{self, Problem, Problems, nearest_or_all, portable};
use folkmoot::stats::Summary;
use folkmoot_workbench::edit::{TextFile, apply};
use pyo3::prelude::*;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::OnceLock;

/// A dotted path and a TOML value.
type Edit = (String, String);

/// The values of metrics, by id, in the runs that have one.
type Samples = BTreeMap<String, Vec<f64>>;

#[pyclass(frozen, module = "folkmoot._native")]
pub struct Scenario {
    pub loaded: scenario::Scenario,
    /// The author's text without the edits, with its tables of members written out.
    #[pyo3(get)]
    text: String,
    #[pyo3(get)]
    edits: Vec<Edit>,
    /// The message and the full text of each warning.
    #[pyo3(get)]
    warnings: Vec<(String, String)>,
    point: OnceLock<String>,
}

impl Scenario {
    fn parse(name: &str, text: String, edits: Vec<Edit>) -> Result<Scenario, Problems> {
        let loaded = scenario::Scenario::parse_with(&format!("{name}.toml"), &text, &edits)?;
        Ok(Scenario::from_parts(loaded, text, edits))
    }

    fn from_parts(
        (loaded, warnings): (scenario::Scenario, Vec<Problem>),
        text: String,
        edits: Vec<Edit>,
    ) -> Scenario {
        let warnings = warnings.into_iter().map(in_python_terms);
        let warnings = warnings.map(|it| (it.message.clone(), it.render(false))).collect();
        Scenario { loaded, text, edits, warnings, point: OnceLock::new() }
    }

    fn summaries(&self, samples: &Samples) -> BTreeMap<String, Summary> {
        let columns = Columns::of(&self.loaded);
        let summarise = |(id, values): (&String, &Vec<f64>)| {
            let column = columns.all().find(|column| column.id == *id);
            let kind = column.map_or(folkmoot::stats::Kind::Mean, |column| column.unit.kind());
            Some((id.clone(), Summary::of(values, kind, LEVEL)?))
        };
        samples.iter().filter_map(summarise).collect()
    }
}

#[pymethods]
impl Scenario {
    #[new]
    fn new(py: Python, name: &str, text: String, edits: Vec<Edit>) -> PyResult<Scenario> {
        py.detach(|| Scenario::parse(name, text, edits)).map_err(from_problems)
    }

    #[staticmethod]
    fn from_file(py: Python, path: PathBuf) -> PyResult<Scenario> {
        let load = || {
            let text = TextFile::read(&path)?.text;
            let loaded = scenario::Scenario::load_text(&path, &text, &[])?;
            let text = portable(&text, &loaded.0.resolved);
            Ok(Scenario::from_parts(loaded, text, Vec::new()))
        };
        py.detach(load).map_err(from_problems)
    }

    #[staticmethod]
    fn shipped(py: Python, name: &str) -> PyResult<Scenario> {
        let Some(text) = shipped_text(name) else {
            let near = nearest_or_all(name, &shipped_names()).filter(|hint| hint.ends_with('?'));
            let hint = near.unwrap_or_else(|| "`folkmoot new --list` has the names".to_owned());
            let message = format!("expected a file or a shipped scenario, found `{name}`");
            return Err(from_problems(Problem::of_file("load", message).hint(hint).into()));
        };
        Scenario::new(py, name, text, Vec::new())
    }

    #[getter]
    fn name(&self) -> &str {
        &self.loaded.name
    }

    #[getter]
    fn replicates(&self) -> u32 {
        self.loaded.replicates
    }

    pub fn point(&self) -> &str {
        self.point.get_or_init(|| Identity::of(&self.loaded.resolved).point)
    }

    fn groups(&self) -> Vec<&str> {
        self.loaded.groups.iter().map(|group| group.name.as_str()).collect()
    }

    /// Returns each metric's id, whether it has a time series, and whether it is a headline.
    fn metrics(&self) -> Vec<(String, bool, bool)> {
        let columns = Columns::of(&self.loaded);
        columns.all().map(|it| (it.id.clone(), it.has_series(), it.is_headline)).collect()
    }

    fn edited_text(&self) -> PyResult<String> {
        apply(&format!("{}.toml", self.loaded.name), &self.text, &self.edits).map_err(from_problems)
    }

    /// Returns the edits that give this variant the unit of value and the prices of `original`.
    fn edits_to_share_defaults(&self, original: &Scenario) -> Vec<Edit> {
        self.loaded.edits_to_share_defaults(&original.loaded)
    }

    /// Returns the mean, its 95 % interval and the standard deviation of each metric with a value.
    fn summarise(&self, samples: Samples) -> BTreeMap<String, [Option<f64>; 4]> {
        let figures = |it: Summary| {
            [Some(it.mean), it.interval.map(|to| to.low), it.interval.map(|to| to.high), it.sd]
        };
        self.summaries(&samples).into_iter().map(|(id, it)| (id, figures(it))).collect()
    }

    /// Draws the balance of power as SVG.
    fn power_plot(&self, samples: Samples, note: &str) -> PyResult<String> {
        let set = RuleSetSummary::new(&self.loaded.name, &self.loaded, self.summaries(&samples));
        let (_, picture) = Picture::of_rule_sets(&[set], note, "").remove(0);
        Ok(String::from_utf8_lossy(&picture.draw().map_err(from_error)?.svg()).into_owned())
    }
}
