//! Reads the tables back after an edit, and names what has changed that the user did not type.

use super::sheet::Sheet;
use super::table_edit::TableEdit;
use super::tables::{Field, Row, Tables};
use super::text;
use folkmoot_base::format::list;
use folkmoot_base::text::visible;

/// Returns a sentence for each filled cell of `sheet` that the tables `found` state in another way.
pub(super) fn describe_other_readings(sheet: &Sheet, found: &Tables) -> Vec<String> {
    let Ok(wanted) = text::paste(sheet, found) else { return Vec::new() };
    let mut differences = differences_of_rows(&wanted, found);

    for kind in &wanted.kinds {
        let Some(own) = found.kind(kind.row.name()) else { continue };
        for (at, band) in kind.bands.iter().enumerate() {
            let cells = &own.bands[own.band_of(kind.cost_in(at))].cells;
            for (column, word) in &band.cells {
                let new = cells.get(column).map(ToString::to_string).unwrap_or_default();
                differences.extend(Difference::of(&kind.row, column, &word.to_string(), &new));
            }
        }
    }

    // An empty cell asks for nothing.
    differences.iter().filter(|it| !it.old.is_empty()).map(Difference::describe).collect()
}

/// Returns a sentence for each cell of a row that has changed along with an edit.
pub(super) fn describe_side_effects(edit: &TableEdit, [old, new]: [&Tables; 2]) -> Vec<String> {
    let mut differences = differences_of_rows(old, new);
    if let TableEdit::SetRow { row, field, .. } = edit {
        // Other cells only repeat a name or the currency.
        if matches!(field, Field::Name | Field::Currency) {
            return Vec::new();
        }
        differences.retain(|it| it.path != *row || it.column != field.heading());
    }
    differences.iter().map(Difference::describe).collect()
}

/// Returns a sentence on the rows that only `new` has, and one on those that only `old` has.
pub(super) fn describe_rows(old: &Tables, new: &Tables) -> Vec<String> {
    let mut sentences = Vec::new();
    for (start, own, other) in [("Added", new, old), ("Removed", old, new)] {
        let people = own.people.iter().filter(|row| other.person(row.name()).is_none());
        let kinds = own.kinds.iter().map(|kind| &kind.row);
        let rows = people.chain(kinds.filter(|row| other.kind(row.name()).is_none()));

        let names: Vec<String> = rows.map(|row| quoted(row.name())).collect();
        if !names.is_empty() {
            sentences.push(format!("{start}: {}.", list(&names)));
        }
    }
    sentences
}

/// A cell with two texts.
struct Difference {
    path: String,
    name: String,
    column: String,
    old: String,
    new: String,
}

/// Compares the fixed columns of the rows that both tables have.
fn differences_of_rows(old: &Tables, new: &Tables) -> Vec<Difference> {
    let mut differences = Vec::new();
    let mut compare = |old: &Row, new: &Row, fields: &[Field]| {
        for field in fields {
            let [before, after] = [old, new].map(|row| row.get(*field));
            differences.extend(Difference::of(old, field.heading(), before, after));
        }
    };

    compare(&old.general, &new.general, &Field::ABOVE_TABLES);
    for row in &old.people {
        if let Some(own) = new.person(row.name()) {
            compare(row, own, &Field::OF_PEOPLE);
        }
    }
    for kind in &old.kinds {
        if let Some(own) = new.kind(kind.row.name()) {
            compare(&kind.row, &own.row, &Field::OF_DECISIONS);
        }
    }
    differences
}

impl Difference {
    /// Returns the difference of a cell; `None` if its texts are the same.
    fn of(row: &Row, column: &str, old: &str, new: &str) -> Option<Difference> {
        (old.trim() != new.trim()).then(|| Difference {
            path: row.path.clone(),
            name: row.name().to_owned(),
            column: column.to_owned(),
            old: old.trim().to_owned(),
            new: new.trim().to_owned(),
        })
    }

    fn describe(&self) -> String {
        let Difference { name, column, old, new, .. } = self;
        let of_row = if name.is_empty() { String::new() } else { format!(" of {}", visible(name)) };
        let now = if new.is_empty() { "empty".to_owned() } else { quoted(new) };
        let before = if old.is_empty() { String::new() } else { format!(", not {}", quoted(old)) };
        format!("The cell {}{of_row} is now {now}{before}.", quoted(column))
    }
}

fn quoted(text: &str) -> String {
    format!("\u{2018}{}\u{2019}", visible(text))
}
