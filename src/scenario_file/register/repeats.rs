//! Merges the rows of a member who has several, as in a list of payments.

use super::Register;
use super::money::is_balance;
use super::names::repeated;
use crate::file::people::Repeats;
use crate::problem::Severity;
use crate::table::is_missing;

impl Register {
    /// Finds the rows that `repeats` merges, and rejects those that cannot be merged. `amounts`:
    /// the columns that are added up.
    pub(super) fn find_repeats(&mut self, amounts: &[usize]) {
        if self.name_columns.is_empty() {
            let message = "expected names by which to find a member's rows, found none".to_owned();
            let heading = self.likeliest_name_column().map_or("COLUMN", |at| self.heading(at));
            let choice = self.usage.syntax.choice("name", &[heading]);
            let hint = format!("choose their column with `{choice}`");
            self.report_error(self.heading_location(0), message, &hint);
        }

        let names: Vec<String> = (0..self.n_rows()).map(|row| self.member_name(row)).collect();
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        self.repeated_rows = repeated(&names);
        self.check_no_balances_are_added();

        if self.usage.repeats == Some(Repeats::Add) && self.usage.group.is_some() {
            for column in self.number_cols.clone() {
                if !amounts.contains(&column) {
                    self.check_rows_agree(column);
                }
            }
        }
    }

    /// Rejects a sum of balances of money, each of which includes the earlier ones. Balances of
    /// tokens may be those of a holder's several accounts.
    fn check_no_balances_are_added(&mut self) {
        let Some(column) = self.column("pledge") else { return };
        let Some(&(first, again)) = self.repeated_rows.first() else { return };
        if self.usage.repeats != Some(Repeats::Add) || !is_balance(self.heading(column)) {
            return;
        }

        let message = format!(
            "expected payments to add up, found a second `{}` for `{}`",
            self.heading(column),
            self.member_name(first)
        );
        let hint = format!(
            "choose the payments with `{}`, or replace `add` with `last` to keep the last balance; \
             if the rows are separate accounts, call the column `Pledge`",
            self.usage.syntax.choice("pledge", &["COLUMN"])
        );
        self.report_error(self.place(again, column), message, &hint);
    }

    /// Rejects rows of one member that differ in what cannot be added up, such as `attention`.
    fn check_rows_agree(&mut self, column: usize) {
        // By a member's first row, the row that gives its value.
        let mut sources: Vec<usize> = (0..self.n_rows()).collect();
        for (first, again) in self.repeated_rows.clone() {
            let earlier = self.text(sources[first], column);
            let later = self.text(again, column);
            if is_missing(earlier) {
                sources[first] = again;
            } else if !is_missing(later) && earlier != later {
                let message = format!(
                    "expected one `{}` for `{}`, found `{earlier}` and `{later}`",
                    self.heading(column),
                    self.member_name(first)
                );
                let hint = "only pledges and tokens are added up: write one value in all its rows";
                let place = self.place(again, column);
                self.add_problem(Some("differs"), Severity::Error, place, message, hint);
            }
        }
    }

    /// Turns a value for each row into one for each member, in the order of their first rows. The
    /// last row counts under `Repeats::Last`; otherwise `add` sums the rows. If `add` returns
    /// `None`, the sum is reported as too large.
    pub fn merge_repeats<T>(&mut self, rows: Vec<T>, add: fn(&T, &T) -> Option<T>) -> Vec<T> {
        // A row without a value has been reported.
        if self.repeated_rows.is_empty() || rows.len() != self.n_rows() {
            return rows;
        }

        let mut rows: Vec<Option<T>> = rows.into_iter().map(Some).collect();
        for (first, again) in std::mem::take(&mut self.repeated_rows) {
            let (Some(later), Some(earlier)) = (rows[again].take(), &mut rows[first]) else {
                continue;
            };
            if self.usage.repeats == Some(Repeats::Last) {
                *earlier = later;
            } else if let Some(sum) = add(earlier, &later) {
                *earlier = sum;
            } else {
                let name = self.member_name(first);
                let message = format!("expected a smaller sum, found too much for `{name}`");
                let hint = "write the amounts in larger units";
                let place = self.place_of_row(again);
                self.add_problem(Some("too much"), Severity::Error, place, message, hint);
            }
        }
        rows.into_iter().flatten().collect()
    }

    /// Returns the hint for a name that two rows have: how to merge them, or tell them apart.
    pub(super) fn repeated_name_hint(&self, column: usize) -> String {
        let syntax = self.usage.syntax;
        let parts = std::iter::once(&column).chain(&self.name_parts);
        let mut headings: Vec<&str> = parts.map(|at| self.heading(*at)).collect();
        headings.push("COLUMN");

        let add = syntax.add_repeats();
        let more_columns = syntax.choice("name", &headings);
        let mut hint = if self.has_optional_names {
            format!(
                "if they are two members, rename one or write `{more_columns}`; if they are one, write `{add}`"
            )
        } else {
            format!(
                "`{add}` adds up a member's rows; to tell two members apart, rename one or write `{more_columns}`"
            )
        };
        if self.has_guessed_names {
            hint +=
                &format!("; if these are no names, write `{}`", syntax.choice("name", &["none"]));
        }
        hint
    }
}
