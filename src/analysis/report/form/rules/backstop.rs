//! The two lines of the backstop, and their grid.

use crate::power::Backstop;
use crate::report::form::{FormCell, FormLine, Grid, GridBlock, GridCell, GridLine, Subject};
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::id::UNPREVENTABLE_SPENDING;

/// Returns the line on replacing those who decide, and the line on the sum.
pub(super) fn lines(backstop: &Backstop) -> [FormLine; 2] {
    let mut replacements = Vec::new();
    let mut sums = Vec::new();
    for (set, figures) in backstop.by_rule_set.iter().enumerate() {
        let replacement = FormCell::of_text(backstop.describe_replacement(set));
        replacements.push(FormCell { value: figures.days_to_replace, ..replacement });
        sums.push(FormCell {
            value: figures.unpreventable_spending,
            bar: figures.share_of_funds(),
            ..FormCell::of_text(figures.describe_spending())
        });
    }

    let line = |id: &str, label: String, cells: Vec<FormCell>| FormLine {
        about: backstop.groups.iter().cloned().map(Subject::Group).collect(),
        heading: backstop.title(),
        ..FormLine::new(id, label, cells)
    };
    [
        line("days_to_replace", backstop.replacement_label(), replacements),
        line(UNPREVENTABLE_SPENDING, backstop.spending_label(), sums),
    ]
}

pub(super) fn grid(backstop: &Backstop) -> Grid {
    let mut grid = Grid::new("backstop", &backstop.title(), "");
    let sets = 0..backstop.by_rule_set.len();
    grid.blocks = sets.map(|set| GridBlock::of_set(set, vec![String::new()])).collect();

    for line in lines(backstop) {
        let mut cells = Vec::new();
        for (set, cell) in line.cells.iter().enumerate() {
            let text = GridCell::of_set(set, vec![cell.text.clone()], line.differs);
            cells.push(GridCell { bar: cell.bar, ..text });
        }
        grid.lines.push(GridLine::new(&line.id, line.label, cells));
    }

    if let [before, after] = &backstop.by_rule_set[..] {
        let [from, to] = [0, 1].map(|set| backstop.describe_replacement(set));
        if before.days_to_replace != after.days_to_replace {
            let change = format!(
                "{} can replace those who decide: {from} \u{2192} {to}.",
                capital(&backstop.side)
            );
            grid.changes.push(change);
        }
    }
    grid.notes.push(backstop.note());
    grid
}
