//! Collects the errors of pasted tables, so that one message has all of them.

use crate::rejection::Rejection;

const MAX_LISTED: usize = 12;

/// The errors found in the tables, as pairs of row name and message.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Faults(Vec<(String, String)>);

impl Faults {
    /// Returns the value of `result`, or records its error under the name of `row`.
    pub(super) fn note<T>(&mut self, row: &str, result: Result<T, Rejection>) -> Option<T> {
        result.map_err(|Rejection(_, message)| self.0.push((row.to_owned(), message))).ok()
    }

    /// Records the error of `result`, unless `row` already has any error, which may have caused
    /// this one.
    pub(super) fn note_if_first(&mut self, row: &str, result: Result<(), Rejection>) {
        if self.0.iter().all(|(own, _)| own != row) {
            self.note(row, result);
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns an error with a line for each recorded fault, up to `MAX_LISTED`, or `Ok` if there
    /// is none.
    pub(super) fn check(&self) -> Result<(), Rejection> {
        let mut lines: Vec<String> =
            self.0.iter().take(MAX_LISTED).map(|(_, message)| message.clone()).collect();
        if self.0.len() > MAX_LISTED {
            lines.push(format!("And {} more.", self.0.len() - MAX_LISTED));
        }
        if lines.is_empty() { Ok(()) } else { Err(Rejection::invalid(lines.join("\n"))) }
    }
}
