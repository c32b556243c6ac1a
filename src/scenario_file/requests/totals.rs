//! Finds the rows of a table of requests that are totals or balances.
//!
//! A row is one if its label says so, with or without a date. `Total` and `Balance` can also be a
//! payee or a purpose, so beside another text and a date they count only if the row adds up others.
//! A row without a date needs no label, if it adds up at least two rows.

use super::dates::{DateReader, is_date};
use super::sheet::Sheet;
use super::sums::{SumReader, is_sum};
use crate::table::currency::Currency;
use crate::table::{RowLabel, RowSorter, has_total_word, is_total_label};
use chrono::Month;
use std::collections::{BTreeMap, BTreeSet};

/// Words of which the label of a balance has one.
const BALANCE_WORDS: &str = "balance saldo solde forward fwd";

/// Words beside them that show a balance, whatever else the label says.
const OF_AN_ACCOUNT: &str = "opening closing beginning ending starting brought carried bf cf f";

/// Words beside them that the last part of a payment may have too.
const BESIDE_BALANCE: &str = "previous b c d as at of on year month start end";

/// What a row is, by its labels and its date.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Request,
    /// A request, unless it equals so many others or more.
    RequestOrTotalOf(i128),
    /// A total if it equals at least two others.
    Undated,
    Total,
    /// A balance, or a figure such as an average, which need not be the sum of any rows.
    Derived,
}

/// The rows of a table that are totals, balances or statistics.
pub(super) struct Totals {
    rows: BTreeSet<usize>,
    /// The first row that has the label of a total, and is not the sum of any rows.
    first_wrong: Option<usize>,
}

impl Totals {
    pub(super) fn find(
        sheet: &Sheet,
        dates: &DateReader,
        sums: &SumReader,
        sorter: &RowSorter,
    ) -> Totals {
        let role = |row| role_of(sheet, row, dates.has_date(row), sorter);
        let roles: Vec<Role> = (0..sheet.n_rows()).map(role).collect();

        let mut rows = BTreeSet::new();
        let n_columns =
            if roles.iter().all(|it| *it == Role::Request) { 0 } else { sums.n_columns() };
        for rank in 0..n_columns {
            let value = |row| (row, i128::from(sums.hundredths(row, rank).unwrap_or(0)));
            let mut values: Vec<(usize, i128)> = (0..roles.len()).map(value).collect();
            let below_their_rows = sums_of_earlier_rows(&values, &roles);
            values.retain(|(row, _)| !below_their_rows.contains(row));
            values.reverse();
            rows.extend(sums_of_earlier_rows(&values, &roles));
            rows.extend(below_their_rows);
        }

        let is_wrong = |row: &usize| {
            roles[*row] == Role::Total
                && !rows.contains(row)
                && matches!(sums.of_row(*row), Ok(Some(_)))
        };
        let has_balance = roles.contains(&Role::Derived);
        let first_wrong = (0..roles.len()).find(is_wrong).filter(|_| !has_balance);
        rows.extend(
            (0..roles.len()).filter(|it| matches!(roles[*it], Role::Total | Role::Derived)),
        );
        Totals { rows, first_wrong }
    }

    pub(super) fn contains(&self, row: usize) -> bool {
        self.rows.contains(&row)
    }

    pub(super) fn first_wrong(&self) -> Option<usize> {
        self.first_wrong
    }
}

fn role_of(sheet: &Sheet, row: usize, has_date: bool, sorter: &RowSorter) -> Role {
    let mut cells = sheet.texts(row).filter(|cell| !cell.is_empty());
    let total = cells.clone().find(|cell| is_total_label(cell) || is_total_of_month(cell));
    let balance = cells.clone().find(|cell| is_balance_label(cell));

    let is_sure = |label: &str| {
        let is_other_text = |(column, cell): (usize, &str)| {
            let is_value = is_sum(cell) || is_date(cell) || Currency::parse(cell).is_some();
            !cell.is_empty() && cell != label && !is_value && !sorter.reads(column)
        };
        let is_one_word = ["total", "sum"].iter().any(|it| it.eq_ignore_ascii_case(label));
        let may_be_purpose = is_one_word || total.is_none() && !has_word_of(label, OF_AN_ACCOUNT);
        !has_date || !may_be_purpose || !sheet.texts(row).enumerate().any(is_other_text)
    };

    match (total, balance) {
        (_, Some(label)) if is_sure(label) => Role::Derived,
        (Some(label), _) if is_sure(label) => Role::Total,
        (Some(_), _) => Role::RequestOrTotalOf(1),
        _ if has_date && cells.clone().any(may_label_total) => Role::RequestOrTotalOf(2),
        _ if has_date => Role::Request,
        _ if cells.clone().any(|cell| cell.starts_with("=SU")) => Role::Derived,
        _ if cells.next().map(RowLabel::classify) == Some(RowLabel::Statistic) => Role::Derived,
        _ => Role::Undated,
    }
}

fn words_of(text: &str) -> impl Iterator<Item = &str> + Clone {
    text.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty())
}

fn has_word_of(text: &str, list: &str) -> bool {
    words_of(text).any(|word| list.split(' ').any(|listed| listed.eq_ignore_ascii_case(word)))
}

/// Returns whether a text is like `Travel subtotal` or `Year to date`, or also `Total Energies`.
fn may_label_total(text: &str) -> bool {
    has_total_word(text) || ["year to date", "ytd"].iter().any(|it| it.eq_ignore_ascii_case(text))
}

/// Returns whether a text is like `Opening bank balance`, `Brought forward` or `Balance at 1 May`.
fn is_balance_label(text: &str) -> bool {
    let may_be_beside = |word: &str| {
        has_word_of(word, BALANCE_WORDS)
            || has_word_of(word, BESIDE_BALANCE)
            || word.parse::<Month>().is_ok()
    };
    has_word_of(text, BALANCE_WORDS)
        && (has_word_of(text, OF_AN_ACCOUNT) || words_of(text).all(may_be_beside))
}

/// Returns whether a text is like `February total` or `Total for Feb 2026`.
fn is_total_of_month(text: &str) -> bool {
    let is_month = |word: &str| word.parse::<Month>().is_ok();
    let is_filler = |word: &str| has_total_word(word) || word.eq_ignore_ascii_case("for");
    has_total_word(text)
        && words_of(text).any(is_month)
        && words_of(text).all(|word| is_month(word) || is_filler(word))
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
        let min_requests = match roles[row] {
            Role::Request | Role::Derived => None,
            Role::RequestOrTotalOf(n) => Some(n),
            Role::Undated => Some(2),
            Role::Total => Some(1),
        };
        let mut matching = starts.range(start - slack..=start + slack);
        let is_total = value.abs() > slack
            && min_requests.is_some_and(|least| matching.any(|(_, n)| n_requests - n >= least));

        if is_total {
            totals.insert(row);
        }
        // A row without a date may head a section, or be a request that a total counts.
        let is_request = matches!(roles[row], Role::Request | Role::RequestOrTotalOf(_));
        if is_total || !is_request {
            starts.insert(so_far, n_requests);
        }
        if !is_total && value != 0 && (is_request || roles[row] == Role::Undated) {
            so_far += value;
            n_requests += 1;
        }
    }
    totals
}
