//! Finds the edits that type the changed cells of pasted tables, in an order that each allows.

use super::table_edit::TableEdit;
use super::tables::{Field, Kind, Tables};
use crate::rejection::Rejection;
use folkmoot_base::format::exact_money;
use folkmoot_base::units::Money;

/// Typing where members come from can change their number, so that is typed before and after.
const SEATS: [Field; 4] = [Field::People, Field::By, Field::From, Field::Term];

/// Some edits, and the tables after them.
struct Typist {
    edits: Vec<TableEdit>,
    tables: Tables,
}

/// Returns the edits from `start` to `wanted`, which has no further rows. A cell that is as it was
/// `before` rows were added is not typed.
pub(super) fn edits_between(
    before: &Tables,
    start: Tables,
    wanted: &Tables,
) -> Result<Vec<TableEdit>, Rejection> {
    let mut typist = Typist { edits: Vec::new(), tables: start.clone() };
    for row in start.rows().filter(|row| wanted.row(&row.path).is_none()) {
        typist.make(TableEdit::RemoveRow { row: row.path.clone() })?;
    }
    for kind in &wanted.kinds {
        typist.type_limits(kind)?;
    }

    // A body's cells decide what it may be, and a group has a column only once it is a body.
    typist.type_cells(wanted, &typist.tables.columns.clone())?;
    let fields = [&Field::ABOVE_TABLES[..], &SEATS, &Field::OF_PEOPLE, &Field::OF_DECISIONS];
    for field in fields.concat() {
        for row in wanted.rows() {
            let earlier = before.namesake(row).or(start.row(&row.path)).unwrap_or(row);
            let differs = |field| earlier.get(field) != row.get(field);

            // An empty "elected by" takes these two with it.
            if differs(field) || differs(Field::By) && matches!(field, Field::From | Field::Term) {
                typist.make(TableEdit::of(row, field, row.get(field)))?;
            }
        }
    }
    typist.type_cells(wanted, &wanted.columns)?;
    typist.order_columns(&wanted.columns)?;
    Ok(typist.edits)
}

impl Typist {
    fn make(&mut self, edit: TableEdit) -> Result<(), Rejection> {
        self.tables = edit.applied_to(&self.tables)?;
        self.edits.push(edit);
        Ok(())
    }

    fn own(&self, kind: &Kind) -> Kind {
        self.tables.kind(kind.row.name()).unwrap_or(kind).clone()
    }

    /// Moves the limits that have another sum, and then adds and removes the others.
    fn type_limits(&mut self, kind: &Kind) -> Result<(), Rejection> {
        let row = || kind.row.path.clone();
        let value = |limit| exact_money("", limit);
        let new_to = |own: Kind| -> Vec<Money> {
            kind.limits().filter(|it| own.limits().all(|limit| limit != *it)).collect()
        };

        while let [gone, new] = [self.own(kind).limits_lacking_in(kind), new_to(self.own(kind))]
            && gone.len() == new.len()
            && !gone.is_empty()
        {
            // The limit that makes room for the others moves first.
            let at = if new[0] < gone[0] { 0 } else { gone.len() - 1 };
            self.make(TableEdit::SetLimit {
                row: row(),
                above: gone[at].0,
                value: value(new[at]),
            })?;
        }
        for limit in new_to(self.own(kind)) {
            self.make(TableEdit::SplitBand { row: row(), value: value(limit) })?;
        }
        while let Some(limit) = self.own(kind).limits_lacking_in(kind).first() {
            self.make(TableEdit::RemoveBand { row: row(), above: Some(limit.0) })?;
        }
        Ok(())
    }

    fn type_cells(&mut self, wanted: &Tables, columns: &[String]) -> Result<(), Rejection> {
        for kind in &wanted.kinds {
            let own = self.own(kind);
            for (at, band) in own.bands.iter().enumerate() {
                let cells = kind.cells_at(own.cost_in(at));
                for column in columns.iter().cloned() {
                    let word = cells.get(&column);
                    if word != band.cells.get(&column) {
                        let row = kind.row.path.clone();
                        let above = band.above.map(|limit| limit.0);
                        let value = word.map(|word| word.in_full()).unwrap_or_default();
                        self.make(TableEdit::SetCell { row, above, column, value })?;
                    }
                }
            }
        }
        Ok(())
    }

    fn order_columns(&mut self, wanted: &[String]) -> Result<(), Rejection> {
        let place =
            |column: &String| wanted.iter().position(|it| it == column).unwrap_or(usize::MAX);
        while let Some([_, later]) =
            self.tables.columns.array_windows().find(|[one, next]| place(one) > place(next))
        {
            self.make(TableEdit::MoveColumn { column: later.clone(), is_earlier: true })?;
        }
        Ok(())
    }
}
