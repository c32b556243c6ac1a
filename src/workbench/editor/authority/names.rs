//! Renames a group or a body in every cell that names it.

use super::columns::SITS_AS;
use super::edits::REMOVE_FROM;
use super::tables::{Field, Tables};
use folkmoot_base::format::list;

/// The prefix of the cell "chosen from" for rows that sit beside a body's own members.
pub(super) const ALSO: &str = "also ";

const NAMING_FIELDS: [Field; 5] =
    [Field::From, Field::By, Field::Decides, Field::AskedBy, Field::Decision];

impl Tables {
    /// Gives the group or body `old` the name `new`: in its row, its column and all other cells.
    pub(super) fn rename(&mut self, old: &str, new: &str) {
        let before = self.clone();
        for row in self.rows_mut() {
            for field in NAMING_FIELDS {
                if let Some(cell) = before.renamed_in(field, row.get(field), [old, new]) {
                    row.set(field, cell);
                }
            }
            if row.get(Field::Name) == old {
                row.set(Field::Name, new);
            }
        }

        for column in self.columns.iter_mut().filter(|column| *column == old) {
            new.clone_into(column);
        }
        for band in self.kinds.iter_mut().flat_map(|kind| &mut kind.bands) {
            if let Some(word) = band.cells.remove(old) {
                band.cells.insert(new.to_owned(), word);
            }
        }
    }

    /// Returns a cell of the column `field` with the name `new` for the row `old` of these tables;
    /// `None` if the cell does not name that row.
    pub(super) fn renamed_in(
        &self,
        field: Field,
        cell: &str,
        [old, new]: [&str; 2],
    ) -> Option<String> {
        let prefix = match field {
            Field::Decides => SITS_AS,
            Field::Decision => REMOVE_FROM,
            Field::From if cell.starts_with(ALSO) => ALSO,
            _ if field.is_reference() => "",
            _ => return None,
        };

        let rows = self.people_in(cell.strip_prefix(prefix)?)?;
        let mut names: Vec<String> = rows.iter().map(|row| row.name().to_owned()).collect();
        new.clone_into(names.iter_mut().find(|name| *name == old)?);
        Some(format!("{prefix}{}", list(&names)))
    }
}
