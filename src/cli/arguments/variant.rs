//! The variants to compare: several files, or versions of one.

use crate::cli::command_line::Line;
use crate::cli::number_format::once;
use crate::cli::scenario::{self, Edit};
use crate::cli::{Failure, messages};
use crate::folder::Manifest;
use crate::plan::called;
use crate::scenario::{Parameter, Scenario};
use crate::text::{capital, count};
use std::collections::BTreeMap;
use std::fmt;
use std::path::{Path, PathBuf};
use toml::{Table, Value};

/// Parts of a scenario that say nothing of its rules.
const NO_RULES: [&str; 5] = ["title", "question", "currency", "names", "seed"];

/// An edit of one version.
#[derive(Clone, Debug)]
pub struct With {
    /// The version.
    pub name: String,
    /// Its edit.
    pub edit: Edit,
}

/// Reads the `NAME:PATH=VALUE` of `--with`.
///
/// # Errors
/// When there is no `:` or no `=`, or nothing before one of them.
pub fn with(text: &str) -> Result<With, String> {
    let wrong = || "expected NAME:PATH=VALUE, such as `five:people.core.count=5`".to_owned();
    let (name, edit) = text.split_once(':').filter(|(name, _)| !name.trim().is_empty()).ok_or_else(wrong)?;
    Ok(With { name: name.trim().to_owned(), edit: scenario::edit(edit).map_err(|_| wrong())? })
}

impl fmt::Display for With {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{}:{}={}", self.name, self.edit.0, self.edit.1)
    }
}

/// What a line names.
#[derive(clap::Args)]
pub struct Files {
    /// Scenario files or result folders; one is enough if `--with` is given
    #[arg(required = true)]
    pub scenarios: Vec<PathBuf>,
    /// Add a variant of the first scenario; repeat with the same NAME to change several values
    #[arg(long = "with", value_name = "NAME:PATH=VALUE", value_parser = with)]
    pub with: Vec<With>,
}

/// One rule set.
pub struct Variant {
    /// What it is called in tables: the file's stem, or the version's name.
    pub label: String,
    /// The scenario, with the seed that all have.
    pub scenario: Scenario,
    /// The file as it was typed.
    path: PathBuf,
    /// All its edits.
    edits: Vec<Edit>,
    /// Whether it is a version of another file.
    is_version: bool,
}

impl Variant {
    /// The line that tells what became of a proposal.
    pub fn trace(&self, replicate: u64, proposal: &str) -> String {
        self.line("trace").option("--replicate", [replicate]).option("--proposal", [proposal]).0
    }

    /// The line that runs it.
    pub fn run(&self, replicates: u64) -> String {
        self.line("run").option("--replicates", [replicates]).0
    }

    /// What people call it: the version's name, the title of the scenario, or the name of its file.
    pub fn title(&self) -> String {
        let own = Some(&self.scenario.title).filter(|title| !title.is_empty() && !self.is_version);
        own.cloned().unwrap_or_else(|| capital(&self.label.replace('_', " ")))
    }

    /// Its numbers, and which of them the author wrote.
    ///
    /// # Errors
    /// When the file is not as it was.
    pub fn numbers(&self) -> Result<Vec<Parameter>, Failure> {
        Ok(Scenario::load_with_parameters(&self.path, &scenario::with_seed(&self.edits, Some(self.scenario.seed)))?.1)
    }

    /// What it says that another does not, in words: at most so many settings that they can be compared, else how many they are.
    pub fn changed(&self, other: &Variant) -> String {
        const MOST: usize = 3;
        let [own, other] = [self, other].map(|variant| settings(&variant.scenario));
        let gone = other.keys().filter(|path| !own.contains_key(*path)).map(|path| (path.as_str(), "none"));
        let set = own.iter().filter(|(path, value)| other.get(*path) != Some(value));
        let all: Vec<(&str, &str)> = set.map(|(path, value)| (path.as_str(), value.as_str())).chain(gone).collect();
        if all.len() > MOST {
            return format!("with {} other settings", count(all.len() as u32));
        }
        let paths: Vec<&str> = all.iter().map(|(path, _)| *path).collect();
        let said =
            called(&paths, &self.scenario.names).into_iter().zip(&all).map(|(name, (_, value))| format!("{name}: {value}"));
        said.collect::<Vec<String>>().join(", ")
    }

    fn line(&self, verb: &str) -> Line {
        Line::of(verb).words([self.path.display()]).sets(&self.edits).option("--seed", [self.scenario.seed])
    }
}

/// All of them, in the order of the line: files, then the versions of the first. `sets` are edits of all; without a seed all have
/// that of the first.
///
/// # Errors
/// Fewer than two, and what is wrong with a scenario.
pub fn all(files: &Files, sets: &[Edit], mut seed: Option<u64>) -> Result<Vec<Variant>, Failure> {
    let names = names(files, sets)?;
    for folder in files.scenarios.iter().filter(|path| path.is_dir()) {
        if let Some(manifest) = Manifest::read(folder).ok().flatten().filter(|manifest| !manifest.is_current_model()) {
            let (folder, model) = (folder.display(), manifest.describe_model());
            messages::say(&format!(
                "note: {folder} holds results of {model}; its scenario is simulated again with the current model"
            ));
        }
    }
    let mut variants: Vec<Variant> = Vec::new();
    for (at, (label, path, edits)) in names.into_iter().enumerate() {
        let scenario = scenario::load(&path, &scenario::with_seed(&edits, seed))?;
        seed = Some(scenario.seed);
        let edits = edits.into_iter().filter(|(path, _)| path != "seed").collect();
        variants.push(Variant { label, scenario, path, edits, is_version: at >= files.scenarios.len() });
    }
    for (idx, variant) in variants.iter().enumerate() {
        if variants[..idx].iter().any(|other| other.label == variant.label) {
            let (found, expected) = (format!("`{}` twice", variant.label), "distinct names");
            return Err(Failure::wrong("the command line", &found, expected, "rename one of the files or variants"));
        }
    }
    Ok(variants)
}

/// Label, file and edits of each. A result folder stands for the scenario that it is of.
fn names(files: &Files, sets: &[Edit]) -> Result<Vec<(String, PathBuf, Vec<Edit>)>, Failure> {
    let stem = |path: &Path| path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
    let file = |path: &PathBuf| if path.is_dir() { path.join("scenario.toml") } else { path.clone() };
    let mut names: Vec<(String, PathBuf, Vec<Edit>)> =
        files.scenarios.iter().map(|path| (stem(path), file(path), sets.to_vec())).collect();
    for name in once(files.with.iter().map(|with| &with.name)) {
        let own = files.with.iter().filter(|with| with.name == *name).map(|with| &with.edit);
        names.push((name.clone(), names[0].1.clone(), sets.iter().chain(own).cloned().collect()));
    }
    if names.len() < 2 {
        let hint = "give a second file, or a variant of this one: `--with five:people.core.count=5`";
        return Err(Failure::wrong("the command line", "one rule set", "two or more to compare", hint));
    }
    Ok(names)
}

/// Everything that a scenario says of its organisation, by path.
fn settings(scenario: &Scenario) -> BTreeMap<String, String> {
    let mut all = BTreeMap::new();
    let whole: Table = scenario.resolved.parse().expect("what was read can be read");
    for (key, value) in whole.iter().filter(|(key, _)| !NO_RULES.contains(&key.as_str())) {
        gather(key.clone(), value, &mut all);
    }
    all
}

fn gather(path: String, value: &Value, all: &mut BTreeMap<String, String>) {
    match value {
        Value::Table(table) => table.iter().for_each(|(key, value)| gather(format!("{path}.{key}"), value, all)),
        Value::Array(values) if values.iter().any(Value::is_table) => {
            for (at, value) in values.iter().enumerate() {
                let name = value.get("name").and_then(Value::as_str).map_or_else(|| at.to_string(), str::to_owned);
                gather(format!("{path}.{name}"), value, all);
            }
        }
        Value::String(text) => drop(all.insert(path, text.clone())),
        other => drop(all.insert(path, other.to_string())),
    }
}
