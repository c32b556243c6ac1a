//! The lines for the rows of who decides what, and the notes on the rows that have none.

use super::marked_cells;
use crate::report::form::rules::name_rows;
use crate::report::form::{FormCell, FormLine, Subject};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::plain;
use folkmoot_explain::authority::{AuthorityTable, Row};

pub(super) const NOTHING_DIFFERS: &str = "Nothing differs between the rule sets.";

/// Returns the lines of the rows whose steps differ, or of a single rule set's paying rows.
pub(super) fn lines(sets: &[&Scenario], table: &AuthorityTable) -> Vec<FormLine> {
    let any_pays = table.rows.iter().any(|row| row.pays);
    let mut shared: Vec<(Vec<FormCell>, Vec<&Row>)> = Vec::new();
    for row in &table.rows {
        let ways: Vec<_> = (0..sets.len()).map(|set| plain::way(sets, set, row)).collect();
        let is_shown = if sets.len() == 1 {
            row.pays || !any_pays
        } else {
            ways.iter().any(|way| way.steps != ways[0].steps)
        };
        if !is_shown {
            continue;
        }

        let sides: Vec<_> =
            ways.into_iter().map(|way| [way.steps, way.background].concat()).collect();
        let cells = marked_cells(&sides);
        match shared.iter_mut().find(|(known, _)| *known == cells) {
            Some((_, rows)) => rows.push(row),
            None => shared.push((cells, vec![row])),
        }
    }

    let line = |(cells, rows): (_, Vec<&Row>)| FormLine {
        about: rows.iter().map(|row| Subject::of_row(row)).collect(),
        ..FormLine::new("row", name_rows(sets[0], &rows), cells)
    };
    shared.into_iter().map(line).collect()
}

/// Names the rows that have no line: those that another change concerns, and the unchanged ones.
pub(super) fn notes(sets: &[&Scenario], table: &AuthorityTable, lines: &[FormLine]) -> Vec<String> {
    if lines.is_empty() {
        return vec![NOTHING_DIFFERS.to_owned()];
    }

    let mut concerned = Vec::new();
    let mut unchanged = Vec::new();
    for row in &table.rows {
        let subject = Subject::of_row(row);
        let own: Vec<_> = lines.iter().filter(|line| line.about.contains(&subject)).collect();
        if own.is_empty() && !row.is_ever_changed() {
            unchanged.push(row);
        } else if own.iter().all(|line| line.id != "row") {
            concerned.push(row);
        }
    }

    let mut notes = Vec::new();
    for (opening, rows) in [("This applies to", concerned), ("Unchanged", unchanged)] {
        if !rows.is_empty() {
            notes.push(format!("{opening}: {}.", name_rows(sets[0], &rows)));
        }
    }
    notes
}
