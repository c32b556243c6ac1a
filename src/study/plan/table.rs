//! A design from a table: the header names paths, each row is a setting.

use super::axis::{Axis, Domain, Value};
use super::design::{self, MAX_AXES};
use super::file::Section;
use folkmoot_model::scenario::{Document, PointTable, Problems};
use std::ops::Range;
use std::path::Path;

/// Reads the axes and rows of a section from a table. The table becomes part of the document, so that problems point to its cells.
///
/// # Errors
/// As [`PointTable::read`].
pub fn read(path: &Path, document: &mut Document, section: &mut Section) -> Result<(), Problems> {
    let shown = path.display().to_string();
    if !path.exists() {
        let problem = document.problem(section.span.clone(), format!("expected a table, found nothing at `{shown}`"));
        return Err(problem.hint("the path is relative to the experiment's folder").into());
    }
    let PointTable { text, paths, rows, warnings } = PointTable::read(path, design::MOST, MAX_AXES)?;
    let offset = document.add_file(&shown, text);
    let shifted = |span: Range<usize>| offset + span.start..offset + span.end;
    let values = |row: Vec<_>| row.into_iter().map(|(text, span)| Value { text, span: Some(shifted(span)) }).collect();
    section.axes =
        paths.into_iter().map(|(path, span)| Axis { path, span: shifted(span), levels: Domain::Listed(Vec::new()) }).collect();
    (section.rows, section.warnings) = (Some(rows.into_iter().map(values).collect()), warnings);
    Ok(())
}
