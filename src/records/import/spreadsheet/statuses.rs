//! Leaves the former members out of a register, by the rules of every table of members.

use crate::import::draft::Draft;
use crate::import::mapping::HolderColumns;
use crate::table::{Row, Table};
use folkmoot_base::format::count_of;
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::{
    ERROR_VALUE_HINT, Question, RowFate, RowSorter, RowsOf, open_questions, warn_of_blank_rows,
};

/// Sorts the rows of one register while they are read.
pub(super) struct Statuses<'t> {
    table: &'t Table<'t>,
    sorter: RowSorter,
    /// The rows that their status or `only` leaves out.
    n_left_out: usize,
    /// The line and the empty column of each row that `only` cannot place.
    blank: Vec<(usize, usize)>,
}

impl<'t> Statuses<'t> {
    pub(super) fn new(table: &'t Table<'t>, columns: &HolderColumns) -> Result<Self, Problems> {
        let headings: Vec<&str> = table.columns.iter().map(String::as_str).collect();
        let sorter = RowSorter::new(table.file, &headings, &columns.only, RowsOf::Members);
        Ok(Statuses { table, sorter: sorter.map_err(|it| *it)?, n_left_out: 0, blank: Vec::new() })
    }

    pub(super) fn reads(&self, column: usize) -> bool {
        self.sorter.reads(column)
    }

    pub(super) fn is_member(&mut self, row: &Row) -> Result<bool, Problems> {
        let fate = self.sorter.sort(&|column| row.text(column));
        match fate {
            RowFate::Kept => self.sorter.count(&|column| row.text(column)),
            RowFate::Void(_) | RowFate::Ended(_) | RowFate::NotChosen(_) => self.n_left_out += 1,
            RowFate::Blank(column) => self.blank.push((row.number(), column)),
            RowFate::ErrorValue(column) => {
                return Err(row.error(column, "a value", ERROR_VALUE_HINT));
            }
        }
        Ok(fate == RowFate::Kept)
    }

    /// Says which rows were left out, or asks about the statuses that are not known.
    pub(super) fn report(self, draft: &mut Draft) -> Result<(), Problems> {
        let file = self.table.file;
        self.sorter.check_wanted_values(file).map_err(|problem| *problem)?;
        let questions = self.sorter.questions();
        if !questions.is_empty() {
            let place = "under `[holders]` in a mapping";
            return Err(open_questions(file, &questions, place, &Question::in_toml).into());
        }

        if self.n_left_out > 0 {
            let rows = count_of(self.n_left_out, "row");
            let hint = "under `[holders]` in a mapping, `only` lists the statuses of members";
            draft.note(
                file,
                &format!("leaving out {rows} of the register that are not members"),
                hint,
            );
        }
        if let Some(&(line, column)) = self.blank.first() {
            let heading = &self.table.columns[column];
            draft.notes.push(warn_of_blank_rows(file, heading, self.blank.len(), line));
        }
        Ok(())
    }
}
