//! Errors in an input table, with their places; one that recurs throughout the file is reported
//! once.

use crate::problem::{Problem, Severity};
use crate::report;
use crate::table::Place;
use std::collections::BTreeMap;

/// A problem at one place in a table.
pub(crate) struct Fault {
    /// Key that groups the same fault across rows; `None` for a fault that is never grouped.
    pub kind: Option<&'static str>,
    /// The cell or row at fault.
    pub place: Place,
    /// What was expected and what was found.
    pub message: String,
    /// A suggested fix.
    pub hint: String,
    /// Whether the fault is an error, a warning or a note.
    pub severity: Severity,
}

/// The kind of fault of a row with more or fewer cells than there are columns. If every row has it,
/// the file was saved in another format, and the fault is reported once.
pub(crate) const WIDTH: &str = "cells";

/// Most faults of one kind that are listed separately. More are merged into one message.
const MAX_REPORTED_PER_KIND: usize = 3;

/// The faults of a table. Of each kind only those that can be listed are kept; the others are
/// counted.
#[derive(Default)]
pub(crate) struct Faults {
    reported: Vec<Fault>,
    counts_by_kind: BTreeMap<&'static str, usize>,
}

impl Faults {
    /// Records a fault.
    pub(crate) fn push(&mut self, fault: Fault) {
        let count = fault.kind.map(|kind| {
            *self.counts_by_kind.entry(kind).and_modify(|count| *count += 1).or_insert(1)
        });
        if count.is_none_or(|count| count <= MAX_REPORTED_PER_KIND) {
            self.reported.push(fault);
        }
    }

    /// Returns whether the next fault of this kind would be listed.
    pub(crate) fn keeps(&self, kind: Option<&'static str>) -> bool {
        kind.and_then(|kind| self.counts_by_kind.get(kind))
            .is_none_or(|count| *count < MAX_REPORTED_PER_KIND)
    }

    /// Returns the faults as problems, in the order in which they were found.
    pub(crate) fn problems(&self, n_rows: usize) -> Vec<Problem> {
        let mut alike = self.counts_by_kind.clone();
        let mut problems = Vec::new();
        for Fault { kind, place, message, hint, severity } in &self.reported {
            let Some(more) = kind.map_or(Some(0), |kind| alike.get(kind).map(|n| n - 1)) else {
                continue;
            };
            let throughout = more >= MAX_REPORTED_PER_KIND
                || (*kind == Some(WIDTH) && more > 0 && more + 1 == n_rows);
            let message = and_alike(message.clone(), if throughout { more } else { 0 });
            let problem = || Problem { severity: *severity, ..place.problem(message).hint(hint) };
            report::extend(&mut problems, *severity, std::iter::once_with(problem));
            if let Some(kind) = kind.filter(|_| throughout) {
                alike.remove(kind);
            }
        }
        problems
    }
}

/// Extends a message about one row by the number of `others` with the same fault. They get no
/// problems of their own, because each problem carries the whole text and there may be a million.
pub fn and_alike(message: String, others: usize) -> String {
    match others {
        0 => message,
        1 => message + ", and similarly in one other row",
        n => format!("{message}, and similarly in {n} other rows"),
    }
}
