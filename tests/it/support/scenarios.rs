//! Loads scenarios, with edits as `--set` takes them.

use folkmoot_engine::scenario::Scenario;
use std::path::{Path, PathBuf};

/// Returns edits in the form that the library takes.
pub fn owned(edits: &[(impl AsRef<str>, impl AsRef<str>)]) -> Vec<(String, String)> {
    edits
        .iter()
        .map(|(path, value)| (path.as_ref().to_owned(), value.as_ref().to_owned()))
        .collect()
}

/// Parses a scenario that must be valid.
#[track_caller]
pub fn parse(text: &str) -> Scenario {
    Scenario::parse("test", text).unwrap_or_else(|problems| panic!("{problems}"))
}

/// Parses and edits a scenario. An error is returned as the program prints it.
pub fn try_edited(text: &str, edits: &[(&str, &str)]) -> Result<Scenario, String> {
    let parsed = Scenario::parse_with("test", text, &owned(edits));
    parsed.map(|(scenario, _)| scenario).map_err(|problems| problems.render(false))
}

/// Parses and edits a scenario that must be valid.
#[track_caller]
pub fn edited(text: &str, edits: &[(&str, &str)]) -> Scenario {
    try_edited(text, edits).unwrap_or_else(|problems| panic!("{edits:?}\n{problems}"))
}

/// Loads and edits a scenario that must be valid.
#[track_caller]
pub fn load(path: impl AsRef<Path>, edits: &[(&str, &str)]) -> Scenario {
    let loaded = Scenario::load_with(path, &owned(edits));
    loaded.unwrap_or_else(|problems| panic!("{edits:?}\n{problems}")).0
}

/// Returns the scenario files at or below a path.
pub fn shipped_scenarios(path: &Path) -> Vec<PathBuf> {
    let Ok(folder) = std::fs::read_dir(path) else {
        let table =
            std::fs::read_to_string(path).ok().and_then(|text| text.parse::<toml::Table>().ok());
        return Vec::from_iter(
            table.filter(|table| table.contains_key("decisions")).map(|_| path.to_owned()),
        );
    };
    folder
        .flat_map(|entry| shipped_scenarios(&entry.expect("the folder can be read").path()))
        .collect()
}
