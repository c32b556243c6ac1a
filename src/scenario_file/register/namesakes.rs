//! Keeps the rows of members who share a name, where the column of names is only a guess.
//!
//! Any large register has namesakes, and a column such as `Country` may hold no names at all.

use super::Register;
use super::headers::{ADDRESS_HEADINGS, is_in_word_list};
use super::names::{normalised_name, repeated};
use crate::problem::Severity;
use std::collections::BTreeSet;

/// Headings under which a repeated name is an error. This list must not grow: a table that opens
/// while a column is unread has to open when a later release reads that column.
const UNIQUE_NAME_HEADINGS: &str = "name fullname membername member holder party organisation organization funder donor delegate owner";

/// How pandas and R head their index, which identifies the rows.
const INDEX_HEADINGS: [&str; 2] = ["", "unnamed0"];

/// Groups the warnings of a table with many namesakes.
const NAMESAKE: Option<&str> = Some("namesake");

/// Returns whether a name may appear only once under a normalised heading.
pub(super) fn demands_unique_names(heading: &str) -> bool {
    is_in_word_list(UNIQUE_NAME_HEADINGS, heading)
        || is_in_word_list(ADDRESS_HEADINGS, heading)
        || INDEX_HEADINGS.contains(&heading)
}

impl Register {
    /// Numbers each row that repeats a name, as in `Ada Ash (2)`, and warns of it.
    pub(super) fn keep_namesakes(&mut self, column: usize) {
        let names: Vec<String> = (0..self.n_rows()).map(|row| self.member_name(row)).collect();
        let pairs = repeated(&names.iter().map(String::as_str).collect::<Vec<_>>());
        if pairs.is_empty() {
            return;
        }

        let hint = self.repeated_name_hint(column);
        let mut taken: BTreeSet<String> = names.iter().map(|name| normalised_name(name)).collect();
        let mut last_numbers = vec![1_usize; names.len()];
        for (first, again) in pairs {
            // The table may have numbered some namesakes itself.
            let name = &names[again];
            let numbered = loop {
                last_numbers[first] += 1;
                let numbered = format!("{name} ({})", last_numbers[first]);
                if taken.insert(normalised_name(&numbered)) {
                    break numbered;
                }
            };

            // Finding a line reads the file up to it, and only a few warnings are shown.
            let line = if self.faults.keeps(NAMESAKE) { self.line_number(first) } else { 0 };
            let message = format!(
                "`{name}` is also in line {line}; this row counts as another member, `{numbered}`"
            );
            let place = self.place(again, column);
            self.add_problem(NAMESAKE, Severity::Warning, place, message, &hint);
            self.numbered_names.insert(again, numbered);
        }
    }
}
