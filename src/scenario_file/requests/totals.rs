//! Finds the rows of a table of requests that add up others.
//!
//! A request has a date, so a row without one is a total if its number says so. A row with a date
//! needs a label such as `Total` as well. If that label could be a name, as `Total Energies` is,
//! the row must add up at least two others.

use super::dates::DateReader;
use super::sheet::Sheet;
use super::sums::SumReader;
use crate::table::{RowLabel, has_total_word, is_total_label};
use chrono::Month;
use std::collections::{BTreeMap, BTreeSet};

/// What a row may be.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Request,
    RequestOrTotal,
    /// A request, unless it equals several others.
    RequestOrTotalOfSeveral,
    Undated,
}

/// Returns the rows that are totals or statistics of others, in ascending order.
pub(super) fn find(sheet: &Sheet, dates: &DateReader, sums: &SumReader) -> BTreeSet<usize> {
    let role = |row| {
        if !dates.has_date(row) {
            Role::Undated
        } else if has_total_label(sheet, row) {
            Role::RequestOrTotal
        } else if sheet.texts(row).any(has_total_word) {
            Role::RequestOrTotalOfSeveral
        } else {
            Role::Request
        }
    };
    let roles: Vec<Role> = (0..sheet.n_rows()).map(role).collect();
    if roles.iter().all(|role| *role == Role::Request) {
        return BTreeSet::new();
    }

    let is_derived = |row: &usize| {
        let mut cells = sheet.texts(*row).filter(|cell| !cell.is_empty());
        let has_formula = cells.clone().any(|cell| cell.starts_with("=SU"));
        has_formula || cells.next().map(RowLabel::classify) == Some(RowLabel::Statistic)
    };
    let undated = (0..roles.len()).filter(|row| roles[*row] == Role::Undated);
    let mut totals: BTreeSet<usize> = undated.filter(is_derived).collect();

    for rank in 0..sums.n_columns() {
        let value = |row| (row, i128::from(sums.hundredths(row, rank).unwrap_or(0)));
        let mut values: Vec<(usize, i128)> = (0..roles.len()).map(value).collect();
        let below_their_rows = sums_of_earlier_rows(&values, &roles);
        values.retain(|(row, _)| !below_their_rows.contains(row));
        values.reverse();
        totals.extend(sums_of_earlier_rows(&values, &roles));
        totals.extend(below_their_rows);
    }
    totals
}

pub(super) fn has_total_label(sheet: &Sheet, row: usize) -> bool {
    sheet.texts(row).any(|text| is_total_label(text) || is_total_of_month(text))
}

/// Returns whether a text is like `February total` or `Total for Feb 2026`.
fn is_total_of_month(text: &str) -> bool {
    let mut words = text.split(|c: char| !c.is_alphabetic());
    has_total_word(text) && words.any(|word| word.parse::<Month>().is_ok())
}

/// Returns the rows that equal the requests before them: back to the first, or to a row that is no
/// request. `values` has each row with its sum in hundredths.
fn sums_of_earlier_rows(values: &[(usize, i128)], roles: &[Role]) -> BTreeSet<usize> {
    let mut totals = BTreeSet::new();
    // The sum at each place where a total may begin, with the number of requests before it.
    let mut starts = BTreeMap::from([(0, 0)]);
    let mut so_far = 0;
    let mut n_requests = 0;

    for &(row, value) in values {
        // Each sum may have been rounded by half a hundredth.
        let slack = n_requests / 2;
        let start = so_far - value;
        let min_requests = if roles[row] == Role::RequestOrTotalOfSeveral { 2 } else { 0 };
        let mut matching = starts.range(start - slack..=start + slack);
        let is_total = roles[row] != Role::Request
            && value.abs() > slack
            && matching.any(|(_, n_before)| n_requests - n_before >= min_requests);

        if is_total {
            totals.insert(row);
        }
        if is_total || roles[row] == Role::Undated {
            starts.insert(so_far, n_requests);
        } else {
            so_far += value;
            n_requests += 1;
        }
    }
    totals
}
