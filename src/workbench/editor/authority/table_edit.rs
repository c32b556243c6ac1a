//! The edits that the page can make in the tables, and how a correction reaches other rule sets.

use super::edits::{read_cell, read_value};
use super::faults::Faults;
use super::merge::{self, Versions};
use super::tables::{Field, Row, Tables};
use super::write;
use crate::rejection::Rejection;
use folkmoot_base::units::Money;
use serde::Deserialize;

/// An edit of the two tables. `row` is the row's path in the scenario, and `above` identifies a
/// cost band by its lower limit, in hundredths of the currency.
#[derive(Clone, Deserialize)]
#[serde(rename_all = "snake_case", tag = "edit")]
pub enum TableEdit {
    SetRow {
        row: String,
        field: Field,
        value: String,
    },
    SetCell {
        row: String,
        above: Option<u64>,
        column: String,
        value: String,
    },
    SetLimit {
        row: String,
        above: u64,
        value: String,
    },
    SplitBand {
        row: String,
        value: String,
    },
    AddPeople {
        name: String,
    },
    AddDecision {
        name: String,
    },
    /// Removes a group, a body or a whole kind of decision.
    RemoveRow {
        row: String,
    },
    /// Removes a cost band. Its requests join the band below, or those of the lowest the next.
    RemoveBand {
        row: String,
        above: Option<u64>,
    },
    MoveColumn {
        column: String,
        is_earlier: bool,
    },
}

impl TableEdit {
    pub(super) fn of(row: &Row, field: Field, value: &str) -> TableEdit {
        TableEdit::SetRow { row: row.path.clone(), field, value: value.to_owned() }
    }

    /// Returns a key for the input field that made this edit, so that consecutive edits of the
    /// field replace each other; `None` for edits that never do.
    pub(super) fn control(&self) -> Option<String> {
        match self {
            TableEdit::SetRow { row, field, .. } => Some(format!("{row} {field:?}")),
            TableEdit::SetCell { row, above, column, .. } => {
                Some(format!("{row} {above:?} {column}"))
            }
            _ => None,
        }
    }

    /// Returns a text that stands for what this edit would replace in `tables`, to compare two rule
    /// sets. For a limit, the text says only whether the cells on its two sides differ. Returns
    /// `None` if the edit replaces no single value, or its row or band is missing.
    fn target(&self, tables: &Tables) -> Option<String> {
        let band = |path: &str, above: Option<u64>| {
            let kind = tables.kind_at(path)?;
            let at = kind.bands.iter().position(|band| band.above == above.map(Money))?;
            Some((&kind.bands[at.saturating_sub(1)].cells, &kind.bands[at].cells))
        };

        match self {
            TableEdit::SetRow { row, field, .. } => Some(tables.row(row)?.get(*field).to_owned()),
            TableEdit::SetCell { row, above, column, .. } => {
                band(row, *above).map(|(_, cells)| format!("{:?}", cells.get(column)))
            }
            // A limit is there only where the cells on its two sides differ.
            TableEdit::SetLimit { row, above, .. } => {
                band(row, Some(*above)).map(|(below, cells)| (below != cells).to_string())
            }
            TableEdit::RemoveBand { row, above } => {
                band(row, *above).map(|(_, cells)| format!("{cells:?}"))
            }
            _ => None,
        }
    }

    /// Returns whether the tables have the row that this edit names. True if it names no row.
    pub(super) fn fits(&self, tables: &Tables) -> bool {
        match self {
            TableEdit::SetRow { row, .. }
            | TableEdit::SetCell { row, .. }
            | TableEdit::SetLimit { row, .. }
            | TableEdit::SplitBand { row, .. }
            | TableEdit::RemoveBand { row, .. }
            | TableEdit::RemoveRow { row } => tables.row(row).is_some(),
            _ => true,
        }
    }

    /// Returns whether this edit of `tables` is about a circumstance, and not about a rule.
    pub(super) fn changes_a_circumstance(&self, tables: &Tables) -> bool {
        let TableEdit::SetRow { row, field, value } = self else { return false };
        let old = tables.row(row).map_or("", |row| row.get(*field));
        field.is_circumstance() || *field == Field::Pays && tables.is_other_pledge([old, value])
    }

    /// Returns the edit that makes this correction of the tables `shown` in the `other` tables;
    /// `None` if those lack the row, or have a value of their own.
    pub(super) fn carried_over(&self, shown: &Tables, other: &Tables) -> Option<TableEdit> {
        if !self.fits(other) {
            return None;
        }
        if self.target(shown) == self.target(other) {
            return Some(self.clone());
        }

        let mut edit = self.clone();
        match &mut edit {
            TableEdit::SetRow { row, field, value } => {
                let corrected = &read_value(shown, shown.row(row)?, *field, value).ok()?;
                let original = shown.row(row)?.get(*field);
                let amended = other.row(row)?.get(*field);
                let versions = Versions { original, amended, corrected };
                *value = merge::value(*field, versions, shown.currency())?;
            }
            TableEdit::SetCell { row, above, column, value } => {
                let original = shown.word(row, above.map(Money), column)?;
                let amended = other.word(row, above.map(Money), column)?;
                let corrected = &read_cell([row, column], value, Some(original)).ok()??;
                *value = merge::word(Versions { original, amended, corrected }).to_string();
            }
            _ => return None,
        }
        Some(edit)
    }

    /// Returns the tables after this edit, with the values that follow from it.
    pub(super) fn applied_to(&self, old: &Tables) -> Result<Tables, Rejection> {
        let mut tables = old.clone();
        match self {
            TableEdit::SetRow { row, field, value } => tables.set_row(row, *field, value)?,
            TableEdit::SetCell { row, above, column, value } => {
                tables.set_cell(row, above.map(Money), column, value)?;
            }
            TableEdit::SetLimit { row, above, value } => {
                tables.set_limit(row, Money(*above), value)?;
            }
            TableEdit::SplitBand { row, value } => tables.split_band(row, value)?,
            TableEdit::AddPeople { name } => tables.add_people(name)?,
            TableEdit::AddDecision { name } => tables.add_decision(name)?,
            TableEdit::RemoveRow { row } => tables.remove_row(row)?,
            TableEdit::RemoveBand { row, above } => tables.remove_band(row, above.map(Money))?,
            TableEdit::MoveColumn { column, is_earlier } => {
                tables.move_column(column, *is_earlier)?;
            }
        }

        if tables != *old {
            // A later edit may mend what an earlier one has left wrong.
            tables.faults = Faults::default();
            write::complete(&mut tables)?;
        }
        Ok(tables)
    }
}
