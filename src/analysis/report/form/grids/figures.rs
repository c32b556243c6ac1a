//! Grids 4 and 5: the simulated lines of a section, without their small print.

use crate::compare::finding::Remark;
use crate::report::form::{
    ComparisonForm, FormLine, FormSection, FormVerdict, Grid, GridBlock, GridCell, GridLine,
};
use folkmoot_base::text::capital;

/// The sign for "little or no change".
const LITTLE: &str = "\u{2248}";

/// Returns the grid of a section; `None` if it has nothing to show.
pub(super) fn grid(form: &ComparisonForm, section: &FormSection, shows_all: bool) -> Option<Grid> {
    // The grid of the steps has the wait of each row.
    let has_row_waits = form.section("changes").is_some();
    let mut lines: Vec<&FormLine> = section.lines.iter().collect();
    lines.retain(|line| shows_all || !line.is_detail);
    lines.retain(|line| line.id != "wait" || !has_row_waits || line.has_figures_in_notes);

    let mut grid = Grid::new(section.id, &section.title, "");
    if !lines.is_empty() {
        "simulated".clone_into(&mut grid.basis);
        let blocks = (0..form.columns.len()).map(|set| GridBlock::of_set(set, vec![String::new()]));
        grid.blocks = blocks.collect();
        grid.lines = lines.iter().map(|line| grid_line(line)).collect();

        if section.id != "overall" && section.basis != grid.basis {
            grid.notes.push(format!("{}.", capital(&section.basis)));
        }
        let marked = lines.iter().find(|line| !line.heading.is_empty());
        let mut signs: Vec<String> =
            marked.iter().map(|line| format!("*{}.", line.heading)).collect();
        if grid.lines.iter().flat_map(|line| &line.cells).any(|cell| cell.verdict == LITTLE) {
            signs.push(format!("{LITTLE} {}.", Remark::Little.words("")));
        }
        grid.notes.extend((!signs.is_empty()).then(|| signs.join(" ")));
        if shows_all {
            grid.notes.extend(lines.iter().flat_map(|line| small_print(form, line)));
        }
    }

    grid.notes.extend(section.notes.iter().filter(|note| !note.is_empty()).cloned());
    (!grid.lines.is_empty() || !grid.notes.is_empty()).then_some(grid)
}

fn grid_line(line: &FormLine) -> GridLine {
    let mut cells = Vec::new();
    for (set, cell) in line.cells.iter().enumerate() {
        let text = if line.has_figures_in_notes {
            format!("{} {}", cell.text, cell.note)
        } else {
            cell.text.clone()
        };
        cells.push(GridCell {
            bar: cell.bar,
            verdict: cell.verdict.as_ref().map(|it| word(it, line.cells.len())).unwrap_or_default(),
            ..GridCell::of_set(set, vec![text.trim_end().to_owned()], line.differs)
        });
    }

    let mark = if line.heading.is_empty() { "" } else { "*" };
    GridLine::new(&line.id, format!("{}{mark}", line.whole_label()), cells)
}

/// Words a verdict. Beside several amendments there is room only for its sign.
fn word(verdict: &FormVerdict, n_sets: usize) -> String {
    match (verdict.remark, verdict.remark.dots()) {
        _ if n_sets <= 2 => verdict.text.clone(),
        (Remark::Little, _) => LITTLE.to_owned(),
        (_, "") => verdict.text.clone(),
        (_, dots) => dots.to_owned(),
    }
}

/// Returns the notes of a line and of its cells, as footnotes.
fn small_print(form: &ComparisonForm, line: &FormLine) -> Vec<String> {
    let of_cells = form.columns.iter().zip(&line.cells);
    let named =
        of_cells.map(|(column, cell)| (format!(", {}", column.side.to_lowercase()), &cell.note));

    let mut notes = Vec::new();
    for (side, note) in [(String::new(), &line.note)].into_iter().chain(named) {
        if !note.is_empty() {
            notes.push(format!("{}{side}: {}.", line.label, note.trim_end_matches('.')));
        }
    }
    notes
}
