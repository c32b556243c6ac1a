//! The lines for the rows of who decides what, and the notes on the rows that have none.

use super::marked_cells;
use crate::report::form::rules::name_rows;
use crate::report::form::{FormCell, FormLine, Subject};
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::plain;
use folkmoot_explain::authority::{AuthorityTable, Row};

const NOTHING_DIFFERS: &str = "Nothing differs between the rule sets.";

/// Returns the lines of the rows whose steps differ, or of a single rule set's paying rows.
pub(super) fn lines(sets: &[&Scenario], table: &AuthorityTable) -> Vec<FormLine> {
    let any_pays = table.rows.iter().any(|row| row.pays);
    let mut shared: Vec<(Vec<FormCell>, Vec<&Row>)> = Vec::new();
    for row in &table.rows {
        let is_shown = if sets.len() == 1 {
            row.pays || !any_pays
        } else {
            row.sentences.iter().any(|way| *way != row.sentences[0])
        };
        if !is_shown {
            continue;
        }

        let mut sides = row.sentences.clone();
        for (set, sentences) in sides.iter_mut().enumerate() {
            sentences.extend(plain::describe_limits(sets, set, row));
        }
        let cells = marked_cells(&sides);
        match shared.iter_mut().find(|(known, _)| *known == cells) {
            Some((_, rows)) => rows.push(row),
            None => shared.push((cells, vec![row])),
        }
    }

    let line = |(cells, rows): (_, Vec<&Row>)| FormLine {
        about: rows.iter().map(|row| Subject::of_row(row)).collect(),
        short_label: name_rows(sets[0], &rows),
        ..FormLine::new("row", capital(&name_rows(sets[0], &rows)), cells)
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
    if !concerned.is_empty() {
        let also = if lines.iter().any(|line| line.id == "row") { " also" } else { "" };
        notes.push(format!("The change{also} applies to {}.", name_rows(sets[0], &concerned)));
    }

    // Beside a clause that belongs to no row, such as the terms of exit, only the steps are the
    // same.
    if !unchanged.is_empty() {
        let is_of_rows =
            |line: &FormLine| line.about.iter().any(|it| matches!(it, Subject::Row { .. }));
        let opening =
            if lines.iter().all(is_of_rows) { "Nothing changes" } else { "No step changes" };
        notes.push(format!("{opening} for {}.", name_rows(sets[0], &unchanged)));
    }
    notes
}
