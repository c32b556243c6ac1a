//! A loaded scenario, with the source and the edits from which it can be loaded again.

use crate::errors::{from_error, from_problems, in_python_terms};
use crate::source::{Edit, Source, Tables};
use folkmoot::cli::embedding::{shipped, shipped_text};
use folkmoot_analysis::compare::robustness::Ranges;
use folkmoot_engine::metrics::{Columns, Unit};
use folkmoot_engine::scenario::{self, Problem, Problems, nearest_or_all, portable, split_path};
use folkmoot_runs::Identity;
use folkmoot_scenario_file::diagnostics::error_messages::did_you_mean;
use folkmoot_workbench::edit::{TextFile, Tree};
use pyo3::prelude::*;
use pyo3::types::PyType;
use std::path::PathBuf;
use std::sync::{Arc, OnceLock};

/// The message and the full text of a warning.
pub(crate) type Warning = (String, String);

#[pyclass(frozen, module = "folkmoot._native")]
pub struct Scenario {
    pub(crate) loaded: Arc<scenario::Scenario>,
    pub(crate) source: Source,
    #[pyo3(get)]
    pub(crate) edits: Vec<Edit>,
    #[pyo3(get)]
    warnings: Vec<Warning>,
    /// The scenario before its edits. It is unknown after an edited scenario is unpickled.
    origin: Option<Arc<scenario::Scenario>>,
    point: OnceLock<String>,
}

pub(crate) fn in_words(warnings: Vec<Problem>) -> Vec<Warning> {
    let warnings = warnings.into_iter().map(in_python_terms);
    warnings.map(|it| (it.message.clone(), it.render(false))).collect()
}

impl Scenario {
    fn from_parts(
        source: Source,
        edits: Vec<Edit>,
        loaded: scenario::Scenario,
        warnings: Vec<Problem>,
    ) -> Scenario {
        let loaded = Arc::new(loaded);
        let warnings = in_words(warnings);
        let origin = edits.is_empty().then(|| Arc::clone(&loaded));
        Scenario { loaded, source, edits, warnings, origin, point: OnceLock::new() }
    }

    pub(crate) fn load(source: Source, edits: Vec<Edit>) -> Result<Scenario, Problems> {
        let (loaded, warnings) = source.load(&edits)?;
        if let Some(listed) = source.without_request_tables(&edits, &loaded)? {
            return Ok(Scenario::from_parts(listed, Vec::new(), loaded, warnings));
        }
        Ok(Scenario::from_parts(source, edits, loaded, warnings))
    }
}

#[pymethods]
impl Scenario {
    #[new]
    fn new(
        py: Python,
        name: &str,
        text: &str,
        edits: Vec<Edit>,
        tables: Tables,
    ) -> PyResult<Scenario> {
        py.detach(|| Scenario::load(Source::new(name, text, tables), edits)).map_err(from_problems)
    }

    fn __reduce__<'py>(
        &self,
        py: Python<'py>,
    ) -> (Bound<'py, PyType>, (&str, &str, Vec<Edit>, Tables)) {
        (py.get_type::<Scenario>(), (self.name(), self.text(), self.edits.clone(), self.tables()))
    }

    #[staticmethod]
    fn from_file(py: Python, path: PathBuf) -> PyResult<Scenario> {
        let load = || {
            let text = TextFile::read(&path)?.text;
            let (loaded, warnings) = scenario::Scenario::load_text(&path, &text, &[])?;
            Ok(Scenario::from_parts(
                Source::of_file(&path, &text, &loaded)?,
                Vec::new(),
                loaded,
                warnings,
            ))
        };
        py.detach(load).map_err(from_problems)
    }

    #[staticmethod]
    fn shipped(py: Python, name: &str) -> PyResult<Scenario> {
        let Some(text) = shipped_text(name) else {
            let names: Vec<_> = shipped().filter(|it| it.1 == "scenario").map(|it| it.0).collect();
            let near = did_you_mean(name, &names);
            let hint = near.unwrap_or_else(|| "`folkmoot.shipped()` has the names".to_owned());
            let message = format!("expected a file or a shipped scenario, found `{name}`");
            return Err(from_problems(Problem::of_file("load", message).hint(hint).into()));
        };
        Scenario::new(py, name, &text, Vec::new(), Tables::new())
    }

    /// Returns it after further edits, which may name further tables.
    fn edited(&self, py: Python, edits: Vec<Edit>, tables: Tables) -> PyResult<Scenario> {
        let mut source = self.source.clone();
        if !tables.is_empty() {
            Arc::make_mut(&mut source.tables).extend(tables);
        }
        let edits = [self.edits.clone(), edits].concat();
        let edited = py.detach(|| Scenario::load(source, edits)).map_err(from_problems)?;
        Ok(Scenario { origin: self.origin.clone(), ..edited })
    }

    /// Returns it with its members and edits in the text, so that an edit can name a member.
    fn written_out(&self, py: Python) -> PyResult<Scenario> {
        let written =
            Scenario::new(py, self.name(), &self.portable_text()?, Vec::new(), Tables::new())?;
        Ok(Scenario { origin: self.origin.clone(), ..written })
    }

    #[getter]
    fn name(&self) -> &str {
        &self.source.name
    }

    #[getter]
    fn text(&self) -> &str {
        &self.source.text
    }

    #[getter]
    fn tables(&self) -> Tables {
        Tables::clone(&self.source.tables)
    }

    #[getter]
    fn has_tables(&self) -> bool {
        !self.source.tables.is_empty()
    }

    #[getter]
    fn replicates(&self) -> u32 {
        self.loaded.replicates
    }

    #[getter]
    fn seed(&self) -> u64 {
        self.loaded.seed
    }

    #[getter]
    fn value_unit(&self) -> f64 {
        self.loaded.value_unit()
    }

    pub fn point(&self) -> &str {
        self.point.get_or_init(|| Identity::of(&self.loaded.resolved).point)
    }

    fn groups(&self) -> Vec<&str> {
        self.loaded.groups.iter().map(|group| group.name.as_str()).collect()
    }

    /// Returns each metric's id, whether it is a headline, and whether it is in the unit of value.
    fn metrics(&self) -> Vec<(String, bool, bool)> {
        let columns = Columns::of(&self.loaded);
        columns
            .all()
            .map(|it| (it.id.clone(), it.is_headline, it.unit == Unit::MeritPerMonth))
            .collect()
    }

    /// Returns the text of `columns.csv`.
    fn columns(&self) -> String {
        String::from_utf8_lossy(&folkmoot_runs::folder::columns(&self.loaded, false)).into_owned()
    }

    fn edited_text(&self) -> PyResult<String> {
        self.source.edited_text(&self.edits).map_err(from_problems)
    }

    fn portable_text(&self) -> PyResult<String> {
        let text = self.edited_text()?;
        Ok(if self.has_tables() { portable(&text, &self.loaded.resolved) } else { text })
    }

    /// Returns the value in force at a dotted path, as TOML.
    fn value(&self, path: &str) -> PyResult<String> {
        let root = Tree::parse("", &self.loaded.resolved).map_err(from_problems)?;
        let mut tree = &root;
        for (_, word) in split_path(path) {
            tree = tree.child(word).ok_or_else(|| {
                let keys = tree.entries().iter().map(|(key, _)| key.as_str());
                let known: Vec<_> = keys
                    .chain(tree.elements().into_iter().flatten().filter_map(Tree::name))
                    .collect();
                let hint = nearest_or_all(word, &known)
                    .unwrap_or_else(|| "`get` of a shorter path shows its keys".to_owned());
                let message = format!("expected a key that has a value, found `{word}`");
                from_problems(Problem::of_file(path, message).hint(hint).into())
            })?;
        }
        Ok(tree.inline())
    }

    /// Takes paths to parts of values, each with the path of the whole. Returns edits that write out the
    /// wholes that are defaults, because an edit of one part would lose the others.
    fn defaults_around(&self, parts: Vec<(String, String)>) -> PyResult<Vec<Edit>> {
        let written = Tree::parse("", &self.edited_text()?).map_err(from_problems)?;
        let resolved = Tree::parse("", &self.loaded.resolved).map_err(from_problems)?;
        let default = |(part, whole): (String, String)| {
            let is_default = resolved.at(&part).is_some() && written.at(&whole).is_none();
            let value = resolved.at(&whole).filter(|_| is_default)?.inline();
            Some((whole, value))
        };
        Ok(parts.into_iter().filter_map(default).collect())
    }

    /// Returns each assumed number's path, its value with the ends of its range, its unit and its question.
    fn assumptions(&self) -> PyResult<Vec<(String, [f64; 3], &'static str, String)>> {
        let ranges = Ranges::of(std::slice::from_ref(&self.loaded)).map_err(from_error)?;
        Ok(ranges
            .listed
            .into_iter()
            .map(|it| (it.path, it.numbers, it.unit, it.question))
            .collect())
    }

    /// Returns the edits that give this variant the unit of value and the prices of `original`.
    fn edits_to_share_defaults(&self, original: &Scenario) -> Vec<Edit> {
        self.loaded.edits_to_share_defaults(&original.loaded)
    }

    /// Returns the edits that would give it the unit of value and the prices that it had before its edits.
    fn moved_defaults(&self) -> Vec<Edit> {
        let origin = self.origin.clone().or_else(|| Some(Arc::new(self.source.load(&[]).ok()?.0)));
        origin.map_or_else(Vec::new, |origin| self.loaded.edits_to_share_defaults(&origin))
    }
}
