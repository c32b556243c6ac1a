//! Builds the blocks of a grid in which each rule set has its own columns.

use crate::grid::DASH;
use crate::report::form::rules::joined_rows;
use crate::report::form::{Grid, GridBlock, GridCell};
use folkmoot_base::format::distinct;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::Row;

/// The text of a cell whose figure is unknown. Two such cells need not be equal.
pub(super) const NOT_COMPUTED: &str = "not computed";
const SAME: &str = "same";

/// The cells of one step or row under one rule set.
#[derive(Clone, PartialEq)]
pub(super) struct Column<'r> {
    /// What the column is about beside its rows, such as a body; may be empty.
    pub subject: String,
    pub rows: Vec<&'r Row>,
    /// The texts of the cell in each line.
    pub cells: Vec<Vec<String>>,
}

impl Column<'_> {
    /// Returns whether all its cells are computed.
    pub(super) fn is_known(&self) -> bool {
        self.cells.iter().all(|cell| *cell != [NOT_COMPUTED])
    }

    /// Returns whether a column of another rule set is about the same thing.
    fn corresponds_to(&self, other: &Column) -> bool {
        self.subject == other.subject
            && (self.rows.is_empty() || self.rows.iter().any(|row| other.rows.contains(row)))
    }

    /// Returns whether another rule set lacks this column, or has another cell in a line.
    fn differs_from(&self, others: &[Column], line: usize) -> bool {
        let mut counterparts = others.iter().filter(|it| self.corresponds_to(it)).peekable();
        counterparts.peek().is_none() || counterparts.any(|it| it.cells[line] != self.cells[line])
    }
}

/// Joins the columns that have the same subject and cells.
pub(super) fn joined(columns: Vec<Column>) -> Vec<Column> {
    let mut kept: Vec<Column> = Vec::new();
    for column in columns {
        match kept.iter_mut().find(|it| it.subject == column.subject && it.cells == column.cells) {
            Some(known) => known.rows = distinct([&known.rows[..], &column.rows].concat()),
            None => kept.push(column),
        }
    }
    kept
}

/// Adds a block for each rule set that has columns to a grid, whose lines have only their labels.
///
/// * `heading`: names a column.
pub(super) fn fill(grid: &mut Grid, by_set: &[Vec<Column>], heading: &dyn Fn(&Column) -> String) {
    let first = &by_set[0];
    for (set, columns) in by_set.iter().enumerate().filter(|(_, it)| !it.is_empty()) {
        if set > 0 && columns == first && columns.len() > 1 && first.iter().all(Column::is_known) {
            grid.blocks.push(GridBlock::of_set(set, vec![String::new()]));
            for line in &mut grid.lines {
                line.cells.push(GridCell::of_set(set, vec![SAME.to_owned()], false));
            }
            continue;
        }

        grid.blocks.push(GridBlock::of_set(set, columns.iter().map(heading).collect()));
        let others = if set == 0 { &by_set[1..] } else { &by_set[..1] };
        let may_repeat = set > 0 && columns.len() == 1 && first.len() == 1;
        for (at, line) in grid.lines.iter_mut().enumerate() {
            for column in columns {
                let is_changed = others.iter().any(|other| column.differs_from(other, at));
                let is_figure = column.cells[at] != [DASH] && column.cells[at] != [NOT_COMPUTED];
                let is_same = may_repeat && !is_changed && is_figure;
                let texts = if is_same { vec![SAME.to_owned()] } else { column.cells[at].clone() };
                line.cells.push(GridCell::of_set(set, texts, is_changed));
            }
        }
    }
}

/// Names some of a grid's rows. If only one kind of decision has bands of cost, a band needs no
/// kind before it.
pub(super) fn name_rows_among(scenario: &Scenario, rows: &[&Row], all: &[&Row]) -> String {
    let banded: Vec<&String> =
        all.iter().filter(|row| !row.costs.is_empty()).map(|row| &row.kind).collect();
    let is_kind_known = banded.len() > 1 && distinct(banded).len() == 1;

    let name = |row: &Row| {
        if is_kind_known && !row.costs.is_empty() { row.costs.clone() } else { row.label() }
    };
    joined_rows(scenario, rows).iter().map(name).collect::<Vec<_>>().join("; ")
}
