//! What the start page finds on this computer: scenarios, saved meetings and voting records.

pub(crate) mod record;

use super::folder;
use crate::cli::library::title;
use crate::cli::shipped::{self, Kind};
use crate::cli::take_home;
use folkmoot_workbench::edit::TextFile;
use folkmoot_workbench::rejection::Rejection;
use folkmoot_workbench::take_home::is_page;
use serde_json::{Value, json};

/// Answers `GET /api/files`.
pub(crate) fn files() -> Value {
    folder::scenarios().into_iter().filter_map(|path| {
        let text = if is_page(&path) {
take_home::read(&path).ok()?.texts[0].clone()
} else {
TextFile::read(&path).map(|file| file.text).unwrap_or_default()
};
        Some(json!({ "name": path, "title": title(&path.file_stem().unwrap_or_default().to_string_lossy(), &text) }))
    }).collect()
}

pub(crate) fn example_text(name: &str) -> Result<String, Rejection> {
    let found = shipped::find_by_name(name).filter(|file| file.kind() == Kind::Scenario);
    found
        .map(shipped::Shipped::text)
        .ok_or_else(|| Rejection::invalid(format!("There is no example `{name}`.")))
}
