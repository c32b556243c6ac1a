//! Finds the rows that have a new name in pasted tables.
//!
//! A pasted row is known only by its name. So a row with an unknown name is read once more as if it
//! were a row that is missing. If it then differs in nothing but its name, it is that row.

use super::columns::is_body;
use super::edits::is_name_of_motion;
use super::sheet::Sheet;
use super::tables::{Field, Kind, Row, Tables};
use super::text;

/// The cells in which a renamed group or body must be unchanged. The others name rows, which may be
/// renamed too, or are filled in when they are left empty.
const OWN_FIELDS: [Field; 7] = [
    Field::People,
    Field::Pays,
    Field::Quorum,
    Field::Proxies,
    Field::TakePart,
    Field::MayApprove,
    Field::Aims,
];

pub(super) struct Rename {
    pub old: String,
    pub new: String,
    /// The number of places by which the row has moved in its table.
    distance: usize,
}

/// Returns the renamed rows of "Who is there?".
pub(super) fn of_people(sheet: &Sheet, old: &Tables) -> Vec<Rename> {
    let Ok(pasted) = text::paste_people(sheet, old) else { return Vec::new() };

    let mut candidates = Vec::new();
    for (from, gone) in old.people.iter().enumerate() {
        if pasted.person(gone.name()).is_some() {
            continue;
        }

        let added = pasted.people.iter().filter(|row| row.path.is_empty());
        let mut trial = old.clone();
        trial.people.extend(added.map(|row| gone.with(Field::Name, row.name())));
        let Ok(read) = text::paste_people(sheet, &trial) else { continue };

        for (to, row) in read.people.iter().enumerate() {
            if row.path == gone.path && is_same_group(gone, row) {
                candidates.push(Rename::between(gone, row, from.abs_diff(to)));
            }
        }
    }
    nearest(candidates)
}

/// Returns the renamed kinds of decision. The groups and bodies of `old` must have their new names.
pub(super) fn of_decisions(sheet: &Sheet, old: &Tables) -> Vec<Rename> {
    let Ok(pasted) = text::paste(sheet, old) else { return Vec::new() };

    let mut candidates = Vec::new();
    for (from, gone) in old.kinds.iter().enumerate() {
        if pasted.kind(gone.row.name()).is_some() {
            continue;
        }

        // The name of a motion says what the decision is, so such a row is a new one.
        let added = pasted.kinds.iter().map(|kind| &kind.row);
        let added = added.filter(|row| row.path.is_empty() && !is_name_of_motion(row.name()));
        let as_gone =
            |row: &Row| Kind { row: gone.row.with(Field::Decision, row.name()), ..gone.clone() };
        let mut trial = old.clone();
        trial.kinds.extend(added.map(as_gone));
        let Ok(read) = text::paste(sheet, &trial) else { continue };

        for (to, kind) in read.kinds.iter().enumerate() {
            if kind.row.path == gone.row.path && is_same_decision(gone, kind) {
                candidates.push(Rename::between(&gone.row, &kind.row, from.abs_diff(to)));
            }
        }
    }
    nearest(candidates)
}

impl Rename {
    fn between(old: &Row, new: &Row, distance: usize) -> Rename {
        Rename { old: old.name().to_owned(), new: new.name().to_owned(), distance }
    }
}

fn is_same_group(old: &Row, new: &Row) -> bool {
    let has_no_vote = !is_body(old) && !is_body(new);
    OWN_FIELDS.iter().all(|field| old.get(*field) == new.get(*field))
        && (has_no_vote || old.get(Field::Decides) == new.get(Field::Decides))
}

fn is_same_decision(old: &Kind, new: &Kind) -> bool {
    // A split between equal cells says nothing.
    let [old_bands, new_bands] = [old, new].map(|kind| {
        let mut bands = kind.bands.clone();
        bands.dedup_by(|band, before| band.cells == before.cells);
        bands
    });
    let fields = [Field::AskedBy, Field::AYear, Field::Typically];
    old_bands == new_bands && fields.iter().all(|field| old.row.get(*field) == new.row.get(*field))
}

/// Chooses among the candidates so that each row is renamed once. Of rows that are alike, such as
/// teams, those that have moved least belong together.
fn nearest(mut candidates: Vec<Rename>) -> Vec<Rename> {
    candidates.sort_by_key(|rename| rename.distance);

    let mut renames: Vec<Rename> = Vec::new();
    for candidate in candidates {
        if renames.iter().all(|it| it.old != candidate.old && it.new != candidate.new) {
            renames.push(candidate);
        }
    }
    renames
}
