//! The key `scenario` of an experiment: one file, or a list of files that become the values of the
//! lever `scenario`.
//!
//! ```toml
//! scenario = ["partnership.toml", "hierarchy.toml"]
//! ```
//!
//! The experiment in a result folder has each file of a list written out, as
//! `{ name = "hierarchy", text = "..." }`.

use super::axis::{Axis, Domain};
use super::value::Value;
use folkmoot_engine::scenario::{
    Document, Node, Problem, Problems, Scenario, Severity, report, unreadable,
};
use folkmoot_scenario_file::input::read_toml;
use std::io::ErrorKind;
use std::ops::Range;
use std::path::{Path, PathBuf};
use toml::de::{DeTable, DeValue};

/// The key that names an experiment's scenarios. It is also the path of the lever that a list of
/// them makes.
pub(crate) const KEY: &str = "scenario";

/// A scenario that an experiment names.
pub(crate) struct ScenarioFile {
    source: Source,
    /// The byte range at which the experiment file names the scenario.
    pub span: Range<usize>,
    /// The scenario's value of the lever `scenario`: its title, or else its name. `None` unless it
    /// is in a list.
    pub label: Option<String>,
}

enum Source {
    File(PathBuf),
    WrittenOut { name: String, text: String },
}

impl ScenarioFile {
    /// Returns the scenario's name: the name of its file, without the extension.
    pub(crate) fn name(&self) -> String {
        match &self.source {
            Source::File(path) => {
                path.file_stem().unwrap_or_default().to_string_lossy().into_owned()
            }
            Source::WrittenOut { name, .. } => name.clone(),
        }
    }

    /// Returns the scenario's TOML text.
    ///
    /// # Errors
    /// When it cannot be read, at the place in the experiment that names it.
    pub(crate) fn text(&self, experiment: &Document) -> Result<String, Problems> {
        let path = match &self.source {
            Source::File(path) => path,
            Source::WrittenOut { text, .. } => return Ok(text.clone()),
        };
        read_toml(path).map(|file| file.text).map_err(|error| {
            let shown = path.display().to_string();
            let problem = |what| experiment.problem(Some(self.span.clone()), what);
            if error.kind() == ErrorKind::NotFound {
                let hint = "the path is relative to the experiment's folder; `folkmoot new partnership` writes a scenario";
                return problem(format!("expected a scenario, found nothing at `{shown}`")).hint(hint).into();
            }
            let found = unreadable(&shown, &error);
            Problem { hint: found.hint, ..problem(format!("{} at `{shown}`", found.message)) }.into()
        })
    }

    /// Loads the scenario after some edits, with its warnings.
    ///
    /// # Errors
    /// Everything that is wrong with it.
    pub(crate) fn load(
        &self,
        edits: &[(String, String)],
    ) -> Result<(Scenario, Vec<Problem>), Problems> {
        match &self.source {
            Source::File(path) => Scenario::load_of_any_size_with_warnings(path, edits),
            Source::WrittenOut { name, text } => {
                Scenario::parse_of_any_size(&format!("{name}.toml"), text, edits)
            }
        }
    }

    /// Loads the scenario like [`Self::load`], with the identifying text in place of the resolved
    /// one.
    pub(crate) fn load_point(
        &self,
        edits: &[(String, String)],
    ) -> Result<(Scenario, Vec<Problem>), Problems> {
        match &self.source {
            Source::File(path) => Scenario::load_point(path, edits),
            Source::WrittenOut { name, text } => {
                Scenario::parse_point(&format!("{name}.toml"), text, edits)
            }
        }
    }

    /// Returns the words that tell in a message which scenario of a list is meant; none for a
    /// single scenario.
    pub(crate) fn mention(&self) -> String {
        self.label.as_ref().map_or_else(String::new, |_| format!(" (in `{}`)", self.name()))
    }

    fn is_same_file(&self, other: &ScenarioFile) -> bool {
        let (Source::File(one), Source::File(other)) = (&self.source, &other.source) else {
            return false;
        };
        one.canonicalize().ok() == other.canonicalize().ok()
    }
}

/// Reads the value of `scenario`; paths are relative to `folder`. The files of a list are opened
/// for their titles.
///
/// # Errors
/// When it is no path or list of paths, the list is empty, or a file in it cannot be read or has
/// the label of another.
pub(crate) fn read(
    document: &Document,
    node: &Node,
    folder: &Path,
) -> Result<Vec<ScenarioFile>, Problems> {
    let Some(nodes) = node.get_ref().as_array() else {
        return Ok(vec![read_entry(document, node, folder)?]);
    };
    if nodes.is_empty() {
        return Err(document
            .problem(Some(node.span()), "expected at least one scenario, found none")
            .hint(EXAMPLE)
            .into());
    }

    let mut files = Vec::new();
    let mut problems = Vec::new();
    for node in nodes.iter() {
        match read_entry(document, node, folder).and_then(|file| with_label(document, file, &files))
        {
            Ok(file) => files.push(file),
            Err(found) => report::extend(&mut problems, Severity::Error, found.0),
        }
        if report::is_full(&problems, Severity::Error) {
            break;
        }
    }
    if problems.is_empty() { Ok(files) } else { Err(Problems(problems)) }
}

const EXAMPLE: &str =
    "write `scenario = \"a.toml\"`, or `scenario = [\"a.toml\", \"b.toml\"]` to compare rule sets";

fn read_entry(document: &Document, node: &Node, folder: &Path) -> Result<ScenarioFile, Problems> {
    let word = |key: &str| Some(node.get_ref().get(key)?.get_ref().as_str()?.to_owned());
    let source = match (node.get_ref(), word("name").zip(word("text"))) {
        (DeValue::String(path), _) => Source::File(folder.join(path.as_ref())),
        (_, Some((name, text))) => Source::WrittenOut { name, text },
        (other, None) => {
            let message = format!(
                "expected the path of a scenario, found a value of type {}",
                other.type_str()
            );
            return Err(document.problem(Some(node.span()), message).hint(EXAMPLE).into());
        }
    };
    Ok(ScenarioFile { source, span: node.span(), label: None })
}

/// Labels a file of a list, unless one of the `earlier` files has that label.
fn with_label(
    document: &Document,
    file: ScenarioFile,
    earlier: &[ScenarioFile],
) -> Result<ScenarioFile, Problems> {
    let text = file.text(document)?;
    // Errors in the text are reported when it is loaded.
    let (table, _) = DeTable::parse_recoverable(&text);
    let title =
        table.get_ref().get("title").and_then(|title| title.get_ref().as_str()).map(str::trim);
    let label = title.filter(|title| !title.is_empty()).map_or_else(|| file.name(), str::to_owned);
    let (message, hint) = match earlier.iter().find(|other| other.label.as_ref() == Some(&label)) {
        None => return Ok(ScenarioFile { label: Some(label), ..file }),
        Some(other) if other.is_same_file(&file) => {
            (format!("`{}` is listed twice", file.name()), "remove one of the two")
        }
        Some(other) => (
            format!("expected a title of its own, found `{label}`, as in `{}`", other.name()),
            "results are labelled by title: give one of the two files another `title`",
        ),
    };
    Err(document.problem(Some(file.span), message).hint(hint).into())
}

/// Returns the lever whose values are the labels of a list; `None` for a single scenario.
pub(crate) fn lever(files: &[ScenarioFile], span: Range<usize>) -> Option<Axis> {
    let value = |file: &ScenarioFile| {
        Some(Value {
            text: toml::Value::from(file.label.clone()?).to_string(),
            span: Some(file.span.clone()),
        })
    };
    Some(Axis {
        linked: Vec::new(),
        path: KEY.to_owned(),
        span,
        levels: Domain::Listed(files.iter().map(value).collect::<Option<_>>()?),
    })
}
