//! The lines in which two texts differ.
//!
//! The algorithms of `similar` are generic, so the crate that calls them compiles them. This crate
//! is not optimised, which makes that quick.

use serde::Serialize;
use similar::{ChangeTag, TextDiff};

/// A line that was removed or added.
#[derive(Serialize)]
pub struct ChangedLine {
    /// `-` for a removed line, `+` for an added one.
    pub sign: char,
    /// The line number, from 1: in the old text if the line was removed, else in the new text.
    pub line: usize,
    /// The content of the line.
    pub text: String,
}

/// Returns the removed lines with their old numbers, and the added lines with their new ones.
pub fn changed_lines(old: &str, new: &str) -> Vec<ChangedLine> {
    let mut lines = Vec::new();
    for change in TextDiff::from_lines(old, new).iter_all_changes() {
        let sign = match change.tag() {
            ChangeTag::Equal => continue,
            ChangeTag::Delete => '-',
            ChangeTag::Insert => '+',
        };
        let Some(index) = change.old_index().or(change.new_index()) else { continue };

        let text = change.value().trim_end_matches(['\r', '\n']).to_owned();
        lines.push(ChangedLine { sign, line: index + 1, text });
    }
    lines
}
