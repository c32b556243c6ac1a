//! Leaves out the rows that are no members: a void payment, an ended membership, an address that
//! nobody controls, and what `only` does not choose.

use super::Register;
use super::names::{hex_digits, normalised_name};
use crate::problem::{Problem, Severity};
use crate::table::{
    ERROR_VALUE_HINT, RowFate, RowSorter, RowsOf, is_error_value, open_questions,
    warn_of_blank_rows,
};
use folkmoot_base::format::count_of;
use std::collections::BTreeMap;

/// The cell that shows a row to be no member.
#[derive(Clone, Copy)]
enum Evidence {
    BurnAddress { column: usize },
    Status { row: usize, column: usize },
    NotChosen,
    Blank { column: usize },
    ErrorValue { column: usize },
}

/// The rows that are no members, each with the evidence.
pub(super) struct NonMembers(BTreeMap<usize, Evidence>);

impl NonMembers {
    pub(super) fn rows(&self) -> Vec<usize> {
        self.0.keys().copied().collect()
    }
}

/// Returns whether tokens are sent to an address in order to destroy them.
fn is_burn_address(text: &str) -> bool {
    let is_burnt = |digits: &str| {
        let digits = digits.to_ascii_lowercase();
        digits.starts_with("dead0000")
            || digits.len() >= 40 && ["", "dead"].contains(&digits.trim_start_matches('0'))
    };
    hex_digits(text).is_some_and(is_burnt) || text.starts_with("1nc1nerator1111")
}

impl Register {
    /// Returns the sorter of the rows.
    ///
    /// # Errors
    /// If `only` names a column that the table lacks.
    pub(super) fn row_sorter(&self) -> Result<RowSorter, Box<Problem>> {
        let headings: Vec<&str> = (0..self.names.len()).map(|at| self.heading(at)).collect();
        RowSorter::new(&self.source.file, &headings, &self.only, RowsOf::Members)
    }

    pub(super) fn find_non_members(&self, sorter: &mut RowSorter) -> NonMembers {
        let mut found = BTreeMap::new();
        // By name, the later cell that ends a membership, if a member may have several rows.
        let mut ended = BTreeMap::new();

        for row in (0..self.n_rows()).rev() {
            let fate = sorter.sort(&|column| self.text(row, column));
            let name = self.usage.repeats.map(|_| normalised_name(&self.member_name(row)));
            let name = name.filter(|name| !name.is_empty());
            if let (RowFate::Ended(column), Some(name)) = (fate, &name) {
                ended.insert(name.clone(), Evidence::Status { row, column });
            }

            let ended_later = name.and_then(|name| ended.get(&name).copied());
            let evidence = match fate {
                RowFate::Kept => ended_later.or_else(|| self.evidence_in_name(row)),
                RowFate::Void(column) | RowFate::Ended(column) => {
                    Some(Evidence::Status { row, column })
                }
                RowFate::NotChosen(_) => Some(Evidence::NotChosen),
                RowFate::Blank(column) => Some(Evidence::Blank { column }),
                RowFate::ErrorValue(column) => Some(Evidence::ErrorValue { column }),
            };
            found.extend(evidence.map(|evidence| (row, evidence)));
        }
        NonMembers(found)
    }

    fn evidence_in_name(&self, row: usize) -> Option<Evidence> {
        for &column in self.name_columns.iter().chain(&self.name_parts) {
            if is_burn_address(self.text(row, column)) {
                return Some(Evidence::BurnAddress { column });
            } else if is_error_value(self.text(row, column)) {
                return Some(Evidence::ErrorValue { column });
            }
        }
        None
    }

    /// Removes the rows that are no members, says so, and asks about the statuses that it does not
    /// know.
    pub(super) fn drop_non_members(&mut self, mut sorter: RowSorter) {
        let non_members = self.find_non_members(&mut sorter);
        for (&row, &evidence) in &non_members.0 {
            self.report_non_member(row, evidence);
        }
        self.report_rows_left_by_only(&non_members);
        self.remove_rows(&non_members.rows());

        for row in 0..self.n_rows() {
            sorter.count(&|column| self.text(row, column));
        }
        let file = &self.source.file;
        self.row_problems.extend(sorter.check_wanted_values(file).err().map(|problem| *problem));

        let questions = sorter.questions();
        if !questions.is_empty() {
            let syntax = self.usage.syntax;
            let write = |question: &_, value: &_| syntax.answer(question, value);
            self.row_problems.push(open_questions(file, &questions, syntax.place(), &write));
        }
    }

    fn report_non_member(&mut self, row: usize, evidence: Evidence) {
        let (kind, column, reason, hint) = match evidence {
            Evidence::BurnAddress { column } => (
                "burn",
                column,
                "it is a burn address, which cannot vote".to_owned(),
                "remove the row",
            ),
            Evidence::Status { row: marked, column } => (
                "status",
                self.label_column(row, self.column("name")),
                format!("its `{}` is `{}`", self.heading(column), self.text(marked, column)),
                "if it is a member, list that status under `only`",
            ),
            Evidence::ErrorValue { column } => {
                return self.fault((row, column), "a value", ERROR_VALUE_HINT);
            }
            Evidence::NotChosen | Evidence::Blank { .. } => return,
        };
        let message = format!("`{}` is ignored: {reason}", self.text(row, column));
        self.add_problem(Some(kind), Severity::Warning, self.place(row, column), message, hint);
    }

    fn report_rows_left_by_only(&mut self, non_members: &NonMembers) {
        let file = &self.source.file;
        let mut n_not_chosen = 0;
        let mut blank = Vec::new();
        for (&row, &evidence) in &non_members.0 {
            match evidence {
                Evidence::NotChosen => n_not_chosen += 1,
                Evidence::Blank { column } => blank.push((row, column)),
                _ => {}
            }
        }

        if n_not_chosen > 0 {
            let message = format!("leaving out {} by `only`", count_of(n_not_chosen, "row"));
            let hint = "`only` lists the values of the rows that are members";
            self.row_problems.push(Problem::of_file(file, message).hint(hint).note());
        }
        if let Some(&(row, column)) = blank.first() {
            let line = self.line_number(row);
            let warning = warn_of_blank_rows(file, self.heading(column), blank.len(), line);
            self.row_problems.push(warning);
        }
    }
}
