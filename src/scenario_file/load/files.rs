//! Reads a scenario's text from its file.

use crate::input::interrupted::read_whole;
use crate::input::{read_toml, unreadable};
use crate::problem::{Problem, Problems};
use crate::syntax::document::Document;
use crate::syntax::set;
use std::path::Path;

/// Calls `load` with the text of a file, and again if the file was replaced meanwhile: its tables
/// may have been replaced with it. Also returns the note on a guessed encoding.
pub fn with_text<T>(
    path: &Path,
    load: &dyn Fn(&str) -> Result<T, Problems>,
) -> Result<(T, Option<Problem>), Problems> {
    let shown = path.display().to_string();
    let problem = |error| unreadable(&shown, &error);
    let read = || {
        let decoded = read_toml(path).map_err(problem)?;
        Ok((load(&decoded.text)?, decoded.note(&shown)))
    };
    read_whole(&[path], read).map_err(problem)?
}

/// Calls `ask` with the document of a file as its author wrote it, after the edits `sets` and
/// without defaults.
pub fn with_authored_document<T>(
    path: &Path,
    sets: &[(String, String)],
    ask: &dyn Fn(&Document) -> Result<T, Problems>,
) -> Result<T, Problems> {
    let shown = path.display().to_string();
    let text = read_toml(path).map_err(|error| unreadable(&shown, &error))?.text;
    let mut author = Document::parse(&shown, &text)?;
    for (path, value) in sets {
        set::set(&mut author, path, value)?;
    }
    ask(&author)
}
