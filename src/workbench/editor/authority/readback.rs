//! Reads the tables back after an edit, and names what has changed that the user did not type.

use super::sheet::Sheet;
use super::table_edit::TableEdit;
use super::tables::{Field, Row, Tables, quoted};
use super::text;
use folkmoot_base::format::{exact_money, list};
use folkmoot_base::text::visible;

/// Returns a sentence for each filled cell of `sheet` that the tables `found` state in another way.
pub(super) fn describe_other_readings(sheet: &Sheet, found: &Tables) -> Vec<String> {
    let Ok(wanted) = text::paste(sheet, found) else { return Vec::new() };

    // An empty cell asks for nothing.
    let mut sentences = describe_cells([&wanted, found], Row::has);

    for kind in &wanted.kinds {
        let Some(own) = found.kind(kind.row.name()) else { continue };
        for (at, band) in kind.bands.iter().enumerate() {
            let cells = own.cells_at(kind.cost_in(at));
            for (column, word) in &band.cells {
                let new = cells.get(column).map(ToString::to_string).unwrap_or_default();
                sentences.extend(describe_cell(kind.row.name(), column, [&word.to_string(), &new]));
            }
        }
    }
    sentences
}

/// Returns a sentence for each cell of a row that has changed along with an edit.
pub(super) fn describe_side_effects(edit: &TableEdit, [old, new]: [&Tables; 2]) -> Vec<String> {
    let mut sentences = describe_cells([old, new], |own, column| match edit {
        // Other cells only repeat a name or the currency.
        TableEdit::SetRow { field: Field::Name | Field::Currency, .. } => false,
        TableEdit::SetRow { row, field, .. } => own.path != *row || column != *field,
        _ => true,
    });

    if let TableEdit::SetLimit { row, above, .. } = edit
        && let [Some(before), Some(after)] = [old, new].map(|it| it.kind(it.row(row)?.name()))
    {
        for limit in before.limits_lacking_in(after).into_iter().filter(|it| it.0 != *above) {
            let limit = exact_money(old.currency(), limit);
            sentences.push(format!("The limit has moved past that of {limit}, so the range between them is gone. Undo restores it."));
        }
    }
    sentences
}

/// Returns a sentence on the rows that only `new` has, and one on those that only `old` has.
pub(super) fn describe_rows(old: &Tables, new: &Tables) -> Vec<String> {
    let mut sentences = Vec::new();
    for (start, own, other) in [("Added", new, old), ("Removed", old, new)] {
        let rows = own.rows().filter(|row| other.namesake(row).is_none());
        let names: Vec<String> = rows.map(|row| quoted(row.name())).collect();
        if !names.is_empty() {
            sentences.push(format!("{start}: {}.", list(&names)));
        }
    }
    sentences
}

/// Describes the differences in the fixed columns of the rows that both tables have, for the cells
/// of `old` that are `of_interest`.
fn describe_cells(
    [old, new]: [&Tables; 2],
    of_interest: impl Fn(&Row, Field) -> bool,
) -> Vec<String> {
    let mut sentences = Vec::new();
    let fields = [&Field::ABOVE_TABLES[..], &Field::OF_PEOPLE, &Field::OF_DECISIONS].concat();
    for row in old.rows() {
        let Some(own) = new.namesake(row) else { continue };
        for &field in fields.iter().filter(|field| of_interest(row, **field)) {
            let texts = [row, own].map(|it| it.get(field).trim());
            if !field.is_reference() || !new.are_same_people(texts) {
                sentences.extend(describe_cell(row.name(), field.heading(), texts));
            }
        }
    }
    sentences
}

fn describe_cell(name: &str, column: &str, [old, new]: [&str; 2]) -> Option<String> {
    let of_row = if name.is_empty() { String::new() } else { format!(" of {}", visible(name)) };
    let now = if new.is_empty() { "empty".to_owned() } else { quoted(new) };
    let before = if old.is_empty() { String::new() } else { format!(", not {}", quoted(old)) };
    (old != new).then(|| format!("The cell {}{of_row} is now {now}{before}.", quoted(column)))
}
