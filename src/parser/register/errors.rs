//! Errors in an input table, with their places; one that recurs throughout the file is reported
//! once.

use crate::problem::{Problem, Severity};
use crate::report;
use crate::table::Place;
use std::collections::BTreeMap;

/// Something that is wrong in one place.
pub(crate) struct Fault {
    /// What it has in common with those of other rows; `None` for one of the table as a whole.
    pub kind: Option<&'static str>,
    /// Where it is.
    pub place: Place,
    /// What was expected and what was found.
    pub message: String,
    /// One way out.
    pub hint: String,
    /// How bad it is.
    pub severity: Severity,
}

/// A row with more or fewer cells than there are columns: where all have them, the file was saved
/// in another way.
pub(crate) const WIDTH: &str = "cells";

/// Faults of a kind that are told one by one.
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

/// A message about one row that stands for others too: each has the whole text with it, and there
/// may be a million.
pub fn and_alike(message: String, others: usize) -> String {
    match others {
        0 => message,
        1 => message + ", and similarly in one other row",
        n => format!("{message}, and similarly in {n} other rows"),
    }
}
