//! A result folder's optional metadata: name, question and seed.

use crate::folder::{Manifest, RUNS};
use crate::plan::Design;
use folkmoot_engine::scenario::describe_value_unit;
use std::collections::BTreeMap;
use std::path::Path;

/// What the manifest, the experiment and the scenario in a result folder say about its tables.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Metadata {
    /// Name of the experiment, else of the folder.
    pub name: String,
    /// The experiment's question; empty if it states none.
    pub question: String,
    /// The seed of the runs, if there is a manifest.
    pub seed: Option<u64>,
    /// Ids of the metrics that the experiment reports.
    pub reported: Vec<String>,
    /// The experiment's baseline setting: ends of paths, and values as tables show them.
    pub baseline: Vec<(String, String)>,
    /// What people call parts of the scenario, and axes by the ends of their paths.
    pub names: BTreeMap<String, String>,
    /// Whether the experiment lists its worlds instead of sampling them.
    pub lists_worlds: bool,
    /// Whether the experiment lists its lever settings instead of sampling them.
    pub lists_levers: bool,
    /// The design that the experiment's `[levers]` name.
    pub(crate) lever_design: Option<Design>,
    /// The design that the experiment's `[worlds]` name.
    pub(crate) world_design: Option<Design>,
    /// The names of the input files that have changed since the manifest was written.
    pub changed: Vec<&'static str>,
    /// The model that produced the rows; see [`Manifest::model_label`].
    pub model_version: Option<String>,
    /// The sentence that states the unit of value; `None` if the manifest records none.
    pub value_unit_note: Option<String>,
}

impl Metadata {
    /// Reads the metadata of a result folder. Missing or invalid files give empty values.
    pub fn of(folder: &Path, manifest: Option<&Manifest>) -> Metadata {
        let text = |name: &str| {
            Some(folkmoot_scenario_file::input::read_toml(&folder.join(name)).ok()?.text)
        };
        let document = |name: &str| text(name).and_then(|text| text.parse::<toml::Table>().ok());

        // In a folder of runs of one scenario, an experiment file does not describe the results.
        let swept = manifest
            .is_none_or(|manifest| manifest.sweep.is_some())
            .then(|| document("experiment.toml"))
            .flatten();

        let scenario = document("scenario.toml").unwrap_or_default();
        let mut names = read_display_names(&scenario);
        let currency = scenario.get("currency").and_then(toml::Value::as_str).unwrap_or_default();
        let value_unit_note = manifest
            .and_then(|manifest| manifest.value_unit)
            .map(|unit| describe_value_unit(currency, unit));

        let experiment = swept.unwrap_or(scenario);
        names.extend(self::read_display_names(&experiment));
        let word = |key: &str| {
            experiment.get(key).and_then(toml::Value::as_str).unwrap_or_default().to_owned()
        };
        let design = |key: &str| -> Option<Design> {
            experiment.get(key)?.get("design")?.clone().try_into().ok()
        };
        let lists = |key: &str| {
            experiment.get(key).is_some_and(toml::Value::is_table)
                && !design(key).is_some_and(|design| design.samples())
        };

        let ids = experiment.get("metrics").and_then(toml::Value::as_array);
        let reported =
            ids.into_iter().flatten().filter_map(toml::Value::as_str).map(str::to_owned).collect();
        let stem = folder
            .canonicalize()
            .ok()
            .and_then(|path| Some(path.file_name()?.to_string_lossy().into_owned()));

        Metadata {
            name: manifest.map_or_else(
                || stem.unwrap_or_else(|| RUNS.to_owned()),
                |manifest| manifest.name.clone(),
            ),
            question: word("question"),
            seed: manifest.map(|manifest| manifest.seed),
            reported,
            baseline: experiment
                .get("baseline")
                .and_then(toml::Value::as_table)
                .map(baseline_values)
                .unwrap_or_default(),
            names,
            lists_worlds: lists("worlds"),
            lists_levers: lists("levers"),
            lever_design: design("levers"),
            world_design: design("worlds"),
            changed: Vec::new(),
            model_version: manifest.map(Manifest::model_label),
            value_unit_note,
        }
    }
}

fn read_display_names(document: &toml::Table) -> BTreeMap<String, String> {
    let table = document.get("names").and_then(toml::Value::as_table);
    table
        .into_iter()
        .flatten()
        .filter_map(|(of, name)| Some((of.clone(), name.as_str()?.to_owned())))
        .collect()
}

/// Returns the paths and values of a `baseline` table, with strings unquoted.
fn baseline_values(table: &toml::Table) -> Vec<(String, String)> {
    let shown =
        |value: &toml::Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    table.iter().map(|(path, value)| (path.clone(), shown(value))).collect()
}
