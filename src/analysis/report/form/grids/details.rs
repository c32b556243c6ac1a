//! The grids that only `--all` and the appendix of a page show.

use super::answers::{blocks, figures};
use crate::report::form::question::SIMULATED;
use crate::report::form::{ComparisonForm, FormLine, FormSection, Grid};

/// Returns the details of each section, and then the notes on the method.
pub(super) fn of_form(form: &ComparisonForm) -> Vec<Grid> {
    let mut grids = Vec::new();
    let mut method = Grid::of_sentences("method", "Method", "");
    for section in &form.sections {
        grids.extend(section.grids.iter().cloned());
        grids.extend(further_figures(form, section));

        for sentence in &section.details {
            method.say("method", sentence);
        }
    }

    if !method.lines.is_empty() {
        grids.push(method);
    }
    grids.into_iter().map(|grid| Grid { is_detail: true, ..grid }).collect()
}

/// Returns the simulated lines of a section that answer no question, with the small print of all
/// its lines; `None` if there is neither.
fn further_figures(form: &ComparisonForm, section: &FormSection) -> Option<Grid> {
    if !["dispute", "throughput"].contains(&section.id) {
        return None;
    }

    let mut grid = Grid::new("further", &format!("{}: further figures", section.title), SIMULATED);
    grid.blocks = blocks(0..form.columns.len());
    for line in &section.lines {
        if line.question.is_none() {
            grid.lines.push(figures(line, line.whole_label()));
        }
        grid.notes.extend(small_print(form, line));
    }
    if grid.lines.is_empty() {
        grid.blocks.clear();
    }
    (!grid.lines.is_empty() || !grid.notes.is_empty()).then_some(grid)
}

/// Returns the notes of a line and of its cells, as footnotes.
fn small_print(form: &ComparisonForm, line: &FormLine) -> Vec<String> {
    let mut by_side = vec![(String::new(), &line.note)];
    if !line.has_figures_in_notes {
        for (column, cell) in form.columns.iter().zip(&line.cells) {
            by_side.push((format!(", {}", column.side.to_lowercase()), &cell.note));
        }
    }

    let mut notes = Vec::new();
    for (side, note) in by_side.into_iter().filter(|(_, note)| !note.is_empty()) {
        notes.push(format!("{}{side}: {}.", line.label, note.trim_end_matches('.')));
    }
    notes
}
