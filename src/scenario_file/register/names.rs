//! Checks a table's names: duplicates, and unnamed rows.

use super::headers::{ADDRESS_HEADINGS, is_in_word_list, normalise_heading};
use super::placeholders::is_placeholder;
use super::{NAMED_TWICE, Register};
use crate::problem::Severity;
use crate::table::folded;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// Describes a valid row in error messages.
pub(super) const EXPECTED_MEMBER: &str = "a member in every row";

/// Finds repeated names. Returns pairs of indices: a name's first occurrence, and each later one.
/// Names that differ only in blanks, letter case, Unicode form or the prefix of an address are the
/// same. An empty name equals no other.
pub fn repeated(names: &[&str]) -> Vec<(usize, usize)> {
    let mut keys: Vec<(String, usize)> = names
        .iter()
        .map(|name| normalised_name(name))
        .zip(0..)
        .filter(|(_, at)| !names[*at].is_empty())
        .collect();
    keys.sort_unstable();
    let groups = keys.chunk_by(|one, other| one.0 == other.0);
    let mut pairs: Vec<(usize, usize)> =
        groups.flat_map(|group| group[1..].iter().map(|(_, again)| (group[0].1, *again))).collect();
    pairs.sort_unstable_by_key(|(_, again)| *again);
    pairs
}

pub(crate) fn normalised_name(name: &str) -> String {
    folded(hex_digits(name).filter(|digits| digits.len() == 40).unwrap_or(name))
}

/// Returns the digits of a hexadecimal address: `0xAb12`, or with a chain before it, `eth:0xAb12`.
pub(super) fn hex_digits(text: &str) -> Option<&str> {
    let address = text.rsplit(':').next()?;
    let digits = address.strip_prefix("0x").or(address.strip_prefix("0X"))?;
    (!digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_hexdigit())).then_some(digits)
}

impl Register {
    /// Rejects names and addresses that appear twice.
    pub fn check_names(&mut self, column: usize) {
        let names: Vec<Cow<str>> =
            (0..self.n_rows()).map(|row| self.whole_name(row, column)).collect();
        let mut pairs = repeated(&names.iter().map(AsRef::as_ref).collect::<Vec<_>>());
        pairs.retain(|(first, _)| !is_placeholder(&names[*first]));
        self.report_duplicates(column, "name", &pairs, &self.repeated_name_hint(column));
        self.check_addresses(column);
    }

    /// Rejects an address that two members have. `column` is the column of names.
    pub(super) fn check_addresses(&mut self, column: usize) {
        // An `address` beside the names may be a postal one, which members can share.
        let addresses = self.address_column().filter(|at| *at != column);
        if let Some(at) = addresses {
            self.report_duplicates(at, "address", &self.shared_addresses(at), NAMED_TWICE);
        }
    }

    /// Returns the pairs of rows that have one hexadecimal address and are not merged.
    fn shared_addresses(&self, column: usize) -> Vec<(usize, usize)> {
        let cells: Vec<&str> = (0..self.n_rows())
            .map(|row| self.text(row, column))
            .map(|cell| if hex_digits(cell).is_some() { cell } else { "" })
            .collect();

        let mut first_rows: Vec<usize> = (0..self.n_rows()).collect();
        for &(first, again) in &self.repeated_rows {
            first_rows[again] = first;
        }

        let mut pairs = repeated(&cells);
        pairs.retain(|(one, other)| first_rows[*one] != first_rows[*other]);
        pairs
    }

    fn report_duplicates(
        &mut self,
        column: usize,
        what: &str,
        pairs: &[(usize, usize)],
        hint: &str,
    ) {
        for &(first, again) in pairs {
            // A list of transfers instead of holders repeats most names, and only a few are shown.
            let line = if self.faults.keeps(Some("once")) { self.line_number(first) } else { 0 };
            let message = format!(
                "expected every {what} once, found `{}` again, as in line {line}",
                self.whole_name(again, column)
            );
            self.add_problem(
                Some("once"),
                Severity::Error,
                self.place(again, column),
                message,
                hint,
            );
        }
    }

    pub(super) fn address_column(&self) -> Option<usize> {
        (0..self.names.len())
            .find(|at| is_in_word_list(ADDRESS_HEADINGS, &normalise_heading(self.heading(*at))))
    }

    /// Returns the name of a row's member: its `name`, else its address. Members who share a name
    /// are told apart by a number or by their profile. A word such as `Anonymous` counts as an
    /// empty cell, unless the row has a profile.
    pub fn member_name(&self, row: usize) -> String {
        if let Some(name) = self.numbered_names.get(&row) {
            return name.clone();
        }

        let mut names = self.name_columns.iter().map(|at| self.joined_name(row, *at));
        let has_profile = self.profile_column.is_some_and(|at| !self.text(row, at).is_empty());
        let is_name = |name: &String| !name.is_empty() && (has_profile || !is_placeholder(name));
        let Some(name) = names.find(is_name) else { return String::new() };

        match self.profile_column.filter(|_| self.same_name_rows.binary_search(&row).is_ok()) {
            Some(at) => {
                format!("{name} ({})", self.text(row, at).rsplit('/').next().unwrap_or_default())
            }
            None => name,
        }
    }

    /// Returns a cell as it is written, or with the other parts if it begins a name.
    fn whole_name(&self, row: usize, column: usize) -> Cow<'_, str> {
        if self.name_parts.is_empty() {
            self.text(row, column).into()
        } else {
            self.joined_name(row, column).into()
        }
    }

    /// Returns a cell as a name, followed by the other parts if it is in the column `name`.
    pub(super) fn joined_name(&self, row: usize, column: usize) -> String {
        let mut name = self.name(row, column);
        if self.names[column] != "name" {
            return name;
        }

        for part in self.name_parts.iter().map(|at| self.name(row, *at)) {
            if !name.is_empty() && !part.is_empty() {
                name.push(' ');
            }
            name += &part;
        }
        name
    }

    /// Keeps only the row with the largest total for each profile, and notes which remaining rows
    /// share a name. Open Collective lists a profile once for each of its roles and tiers, and
    /// calls many donors `Guest`.
    pub(super) fn merge_profiles(&mut self, name: usize, profile: usize, total: usize) {
        let amount = |row: usize| {
            self.plain_digits(self.text(row, total))
                .and_then(|number| number.parse().ok())
                .unwrap_or(0.0)
        };
        let mut kept: BTreeMap<&str, usize> = BTreeMap::new();
        for row in 0..self.n_rows() {
            let best = kept.entry(self.text(row, profile)).or_insert(row);
            if amount(row) > amount(*best) {
                *best = row;
            }
        }

        let again: Vec<usize> = (0..self.n_rows())
            .filter(|row| {
                !self.text(*row, profile).is_empty() && kept[self.text(*row, profile)] != *row
            })
            .collect();
        let hint = "if a profile has several rows, the one with the largest total is used";
        self.drop_rows_and_warn(&again, "repeats the profile of another row", hint);

        let names: Vec<&str> = (0..self.n_rows()).map(|row| self.text(row, name)).collect();
        let mut namesakes: Vec<usize> =
            repeated(&names).into_iter().flat_map(<[usize; 2]>::from).collect();
        namesakes.sort_unstable();
        (self.profile_column, self.same_name_rows) = (Some(profile), namesakes);
    }

    /// Reports rows that have only a name or no name, where most rows have both.
    pub(super) fn check_incomplete_rows(&mut self, name: Option<usize>) {
        let rows = || 0..self.n_rows();
        let bare: Vec<bool> = rows()
            .map(|row| self.number_cols.iter().all(|at| self.text(row, *at).is_empty()))
            .collect();
        let nameless: Vec<bool> = rows().map(|row| self.is_nameless(row, name)).collect();
        let [few_bare, few_nameless] = [&bare, &nameless]
            .map(|rows| 2 * rows.iter().filter(|row| **row).count() <= rows.len());

        for row in (0..bare.len()).filter(|row| bare[*row] || nameless[*row]) {
            let column = self.label_column(row, name);
            let place = self.place(row, column);
            let text = self.text(row, column);

            if bare[row] && (nameless[row] || (name.is_none() && !self.number_cols.is_empty())) {
                let message = format!("expected {EXPECTED_MEMBER}, found only `{text}`");
                let hint = "remove the row if it is a note; otherwise name the member";
                self.add_problem(Some(EXPECTED_MEMBER), Severity::Error, place, message, hint);
            } else if bare[row] && few_bare {
                let message =
                    format!("`{text}` has a name and nothing else, and counts as a member");
                let hint = "remove the row if it is a note; a member gets its group's values";
                self.add_problem(Some("bare"), Severity::Warning, place, message, hint);
            } else if nameless[row] && few_nameless {
                let message =
                    "this row has no name, unlike the others, and counts as a member".to_owned();
                let hint = "remove the row if it is a total; otherwise name the member";
                self.add_problem(Some("nameless"), Severity::Warning, place, message, hint);
            }
        }
    }

    /// Warns of a last row that a blank line sets apart from all the others.
    pub(super) fn check_detached_last_row(&mut self, name: Option<usize>) {
        let Some(last) = self.n_rows().checked_sub(1).filter(|last| *last >= 3) else { return };
        let start = self.place_of_row(last - 1).span.end;
        let end = self.place_of_row(last).span.start;
        let between = &self.source.text[start..end];
        let is_apart =
            between.matches('\n').count() > 1 && !between.contains(char::is_alphanumeric);

        if is_apart && self.line_number(last - 1) - self.line_number(0) == last - 1 {
            let column = self.label_column(last, name);
            let message = format!(
                "`{}` comes after a blank row, and counts as a member",
                self.text(last, column)
            );
            self.add_problem(
                None,
                Severity::Warning,
                self.place(last, column),
                message,
                "remove the row if it is a note",
            );
        }
    }

    /// Returns the column that says what a row is: its name, or else its first cell that is not
    /// blank.
    pub(super) fn label_column(&self, row: usize, name: Option<usize>) -> usize {
        let others = (0..self.names.len()).filter(|at| !self.is_column_ignored(*at));
        let names = name.iter().chain(&self.name_parts).copied();
        names.chain(others).find(|at| !self.text(row, *at).is_empty()).unwrap_or(0)
    }

    /// Returns whether the table has a column of names and this row leaves every such column empty.
    pub(super) fn is_nameless(&self, row: usize, name: Option<usize>) -> bool {
        name.is_some_and(|name| {
            let mut columns = self.name_columns.iter().chain(&self.name_parts).chain([&name]);
            columns.all(|at| self.text(row, *at).is_empty())
        })
    }
}
