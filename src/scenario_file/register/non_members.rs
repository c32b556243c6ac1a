//! Leaves out the rows that the table itself shows to be no members: a void payment, an ended
//! membership, and an address that nobody controls.

use super::Register;
use super::headers::{is_in_word_list, normalise_heading};
use super::names::{hex_digits, normalised_name};
use crate::problem::Severity;
use std::collections::BTreeMap;

const STATUS_HEADINGS: &str =
    "status paymentstatus pledgestatus donationstatus memberstatus membershipstatus";

/// Statuses of a payment or an application that has come to nothing.
const VOID_STATUSES: &str =
    "refunded failed cancelled canceled declined rejected reversed void withdrawn";

/// Statuses of a membership that has ended, whatever the member's earlier rows say.
const ENDED_STATUSES: &str = "resigned expelled deceased former";

/// The cell that shows a row to be no member.
#[derive(Clone, Copy)]
enum Evidence {
    BurnAddress { column: usize },
    Status { row: usize, column: usize },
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
    pub(super) fn find_non_members(&self) -> NonMembers {
        let mut found = BTreeMap::new();
        for &column in &self.name_columns {
            for row in (0..self.n_rows()).filter(|row| is_burn_address(self.text(*row, column))) {
                found.insert(row, Evidence::BurnAddress { column });
            }
        }

        let has_statuses =
            |at: &usize| is_in_word_list(STATUS_HEADINGS, &normalise_heading(self.heading(*at)));
        for column in (0..self.names.len()).filter(has_statuses) {
            self.add_rows_by_status(column, &mut found);
        }
        NonMembers(found)
    }

    fn add_rows_by_status(&self, column: usize, found: &mut BTreeMap<usize, Evidence>) {
        // By name, the later row that ends a membership, if a member may have several rows.
        let mut ended = BTreeMap::new();
        for row in (0..self.n_rows()).rev() {
            // A status may be dated, as `Resigned 2023` is.
            let status = self.text(row, column).to_lowercase();
            let status = status.trim_end_matches(|c: char| !c.is_alphabetic());
            let status = status.trim_end_matches(" member");
            let has_ended = is_in_word_list(ENDED_STATUSES, status);
            if has_ended || is_in_word_list(VOID_STATUSES, status) {
                found.insert(row, Evidence::Status { row, column });
            }
            if self.usage.repeats.is_none() {
                continue;
            }

            let name = normalised_name(&self.member_name(row));
            if has_ended && !name.is_empty() {
                ended.insert(name, row);
            } else if let Some(&later) = ended.get(&name) {
                found.entry(row).or_insert(Evidence::Status { row: later, column });
            }
        }
    }

    /// Removes the rows that are no members, and names each in a warning.
    pub(super) fn drop_non_members(&mut self) {
        let non_members = self.find_non_members();
        for (&row, &evidence) in &non_members.0 {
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
                    "if it is a member, change that status or delete the column",
                ),
            };
            let message = format!("`{}` is ignored: {reason}", self.text(row, column));
            self.add_problem(Some(kind), Severity::Warning, self.place(row, column), message, hint);
        }
        self.remove_rows(&non_members.rows());
    }
}
