//! Warns of unread columns that change what the rows of a table of members mean.

use super::Register;
use super::headers::{is_in_word_list, normalise_heading};
use super::names::repeated;
use crate::problem::Severity;

const HOLDING_HEADINGS: &str = "shares tokens holding holdings numberofshares sharesheld";

/// Headings of numbers by which the holdings would have to be multiplied.
const MULTIPLIER_HEADINGS: &str = "votespershare votespertoken votesperunit multiplier";

/// Headings of numbers that tell members apart.
const ID_HEADINGS: &str = "id memberid memberno membernumber membershipno membershipnumber \
                           accountno accountnumber holderid shareholderid shareholderno";

impl Register {
    pub(super) fn check_qualifiers(&mut self) {
        let unread: Vec<usize> = self.unread_columns().collect();
        for column in unread {
            let Some((reason, hint)) = self.qualification(column) else { continue };
            let message = format!("`{}` is not read, {reason}", self.heading(column));
            self.add_problem(
                None,
                Severity::Warning,
                self.heading_location(column),
                message,
                &hint,
            );
        }
    }

    /// Returns why an unread column matters, and a hint; `None` if it does not.
    fn qualification(&self, column: usize) -> Option<(String, String)> {
        let heading = normalise_heading(self.heading(column));
        let mut cells = (0..self.n_rows()).map(|row| self.text(row, column));

        if !self.has_numbers(column) {
            return None;
        }

        let weights = self.column("tokens").map_or("", |at| self.heading(at));
        let is_of_holdings = is_in_word_list(HOLDING_HEADINGS, &normalise_heading(weights));
        if is_of_holdings && is_in_word_list(MULTIPLIER_HEADINGS, &heading) {
            let factor = cells.find(|cell| !["", "1"].contains(cell))?;
            let hint = format!("put the products under `{weights}`, and delete this column");
            return Some((format!("so no holding is multiplied by {factor}"), hint));
        }
        if heading == "seats" && normalise_heading(weights) == "votes" {
            let choice = self.choice("tokens", column);
            let hint = format!("write `{choice}` if it is, or else delete the column");
            return Some(("although it may be the voting weight".to_owned(), hint));
        }

        let is_nameless = self.column("name").is_none() && !self.is_declined("name");
        if is_nameless && is_in_word_list(ID_HEADINGS, &heading) {
            let ids: Vec<&str> = cells.collect();
            let (first, _) = *repeated(&ids).first()?;
            let hint =
                format!("write `{}` to tell members apart by it", self.choice("name", column));
            return Some((format!("so each row of `{}` counts as a member", ids[first]), hint));
        }
        None
    }
}
