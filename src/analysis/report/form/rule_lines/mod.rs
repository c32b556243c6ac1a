//! The lines of the section `rules` in the JSON, which programs find by id. The first screen shows
//! only the counts of a step that differ. The grids of `--all` are filled from the same facts.

pub(super) mod groups;
pub(super) mod misuse;
mod step_cells;
pub(super) mod steps;

use super::rules::{gather, name_rows};
use super::{Clause, FormCell};
use folkmoot_base::format::distinct;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::Row;

/// Joins the cells of several rows into one, which names the rows if their texts differ.
pub(super) fn join_rows(scenario: &Scenario, cells: &[(FormCell, &Row)]) -> FormCell {
    let notes = cells.iter().map(|(cell, _)| cell.note.as_str()).filter(|note| !note.is_empty());
    let note = distinct(notes).join("; ");

    let by_text = gather(cells.iter().map(|(cell, row)| (&cell.text, *row)));
    if by_text.len() == 1 {
        return FormCell { note, ..cells[0].0.clone() };
    }

    let mut clauses = Vec::new();
    for (text, rows) in by_text {
        let text = format!("For {}: {text}.", name_rows(scenario, &rows));
        clauses.push(Clause { text, is_changed: false });
    }
    FormCell { note, ..FormCell::of_clauses(clauses) }
}
