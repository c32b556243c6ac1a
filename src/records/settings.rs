//! Reads the TOML files that go with a record: mappings and rules.

use folkmoot_engine::scenario::{Document, Problem, Problems, ambiguity_warnings, unreadable};
use folkmoot_scenario_file::input::{Decoded, read_toml};
use serde::de::DeserializeOwned;
use std::io::{Error, ErrorKind};
use std::path::Path;

/// Reads a file's text; `hint` says what to do if it is missing.
pub(crate) fn read_text(path: &Path, hint: &str) -> Result<Decoded, Problems> {
    read_toml(path).map_err(|error| cannot_read(path, &error, hint))
}

pub(crate) fn cannot_read(path: &Path, error: &Error, hint_if_missing: &str) -> Problems {
    let problem = unreadable(&path.display().to_string(), error);
    if error.kind() == ErrorKind::NotFound { problem.hint(hint_if_missing) } else { problem }.into()
}

/// Parses a text, and refuses numbers with two meanings. `hint` goes with errors that have none of
/// their own.
pub(crate) fn parse<T: DeserializeOwned>(
    name: &str,
    text: &str,
    hint: &str,
) -> Result<T, Problems> {
    if text.lines().all(|line| line.trim().is_empty() || line.trim_start().starts_with('#')) {
        return Err(crate::invalid(name, "keys and their values", "none", hint));
    }
    let document = Document::parse(name, text)?;
    let parsed = document.deserialize().map_err(|Problems(mut problems)| {
        problems[0].hint.get_or_insert_with(|| hint.to_owned());
        Problems(problems)
    })?;
    let doubt = ambiguity_warnings(&document).next();
    doubt.map_or(Ok(parsed), |doubt| {
        Err(Problem { severity: folkmoot_engine::scenario::Severity::Error, ..doubt }.into())
    })
}
