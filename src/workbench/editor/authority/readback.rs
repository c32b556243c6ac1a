//! Reads the tables back after a paste, and names the cells that differ from what was pasted.

use super::tables::{Field, Row, Tables};
use super::{Unwritten, read, shown, text};
use crate::session::Session;
use folkmoot_base::text::visible;
use folkmoot_explain::authority::AuthorityTable;

/// Returns a sentence for each filled cell of `pasted` that the rules now state in another way.
pub(in crate::editor) fn describe_other_readings(
    session: &Session,
    unwritten: &Unwritten,
    pasted: &str,
    is_proposed: bool,
) -> Vec<String> {
    let Ok(pair) = session.valid_pair() else { return Vec::new() };
    let side = &pair.sides[usize::from(is_proposed)];
    let found = read::tables(side, &AuthorityTable::of(&[&side.scenario]).rows, None);
    let found = shown(side, found, unwritten, session.revision);
    let Ok(wanted) = text::paste(pasted, &found) else { return Vec::new() };

    let mut sentences = compare(&wanted.general, &found.general, &Field::ABOVE_TABLES);
    for row in &wanted.people {
        if let Some(own) = found.person(row.name()) {
            sentences.extend(compare(row, own, &Field::OF_PEOPLE));
        }
    }
    sentences.extend(compare_decisions(&wanted, &found));
    sentences
}

fn compare_decisions(wanted: &Tables, found: &Tables) -> Vec<String> {
    let mut sentences = Vec::new();
    for kind in &wanted.kinds {
        let Some(own) = found.kind(kind.row.name()) else { continue };
        sentences.extend(compare(&kind.row, &own.row, &Field::OF_DECISIONS));

        for (at, band) in kind.bands.iter().enumerate() {
            let cells = &own.bands[own.band_of(kind.cost_in(at))].cells;
            for (column, word) in &band.cells {
                let reading = cells.get(column).map(ToString::to_string).unwrap_or_default();
                sentences.extend(describe(kind.row.name(), column, &word.to_string(), &reading));
            }
        }
    }
    sentences
}

fn compare(wanted: &Row, found: &Row, fields: &[Field]) -> Vec<String> {
    let of_field = |field: &Field| {
        describe(wanted.name(), field.heading(), wanted.get(*field), found.get(*field))
    };
    fields.iter().filter_map(of_field).collect()
}

/// Describes one cell; `None` if it reads as it was pasted, or was empty and so asked for nothing.
fn describe(row: &str, column: &str, pasted: &str, reading: &str) -> Option<String> {
    let pasted = pasted.trim();
    let reading = reading.trim();
    if pasted.is_empty() || pasted == reading {
        return None;
    }

    let quoted = |text: &str| format!("\u{2018}{}\u{2019}", visible(text));
    let of_row = if row.is_empty() { String::new() } else { format!(" of {}", visible(row)) };
    let now = if reading.is_empty() { "empty".to_owned() } else { quoted(reading) };
    Some(format!("The cell {}{of_row} is now {now}, not {}.", quoted(column), quoted(pasted)))
}
