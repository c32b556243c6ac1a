//! The receipt of a table: what was read, and why each other row was left out.

use crate::problem::Problem;
use folkmoot_base::format::{count, count_with, money};
use folkmoot_base::units::Money;
use serde::Serialize;
use std::collections::BTreeMap;

/// Why a row is no request of the list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LeftOut {
    /// Its sum has the rare sign.
    Refund,
    /// Its status is `void` or `reversed`.
    NeverMade,
    /// It has a sum, but no date.
    NoDate,
    /// It has no sum, or one of 0.
    NoSum,
    /// It is a total or a balance.
    Total,
    /// `only` cannot place it, since its cell is empty.
    Blank,
    /// `only` wants other values.
    Only,
    /// `sign` wants the other sign.
    Sign,
    /// It lies outside the `years`.
    Years,
}

/// Some rows of a table.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct RowCount {
    /// The number of rows.
    pub rows: usize,
    /// Their sums without signs, added up in currency units.
    #[serde(serialize_with = "in_currency_units")]
    pub money: Money,
}

fn in_currency_units<S: serde::Serializer>(money: &Money, out: S) -> Result<S::Ok, S::Error> {
    out.serialize_f64(money.major())
}

impl RowCount {
    pub(crate) fn add(&mut self, hundredths: i64) {
        self.rows += 1;
        self.money = Money(self.money.0.saturating_add(hundredths.unsigned_abs()));
    }
}

/// What has become of the rows of a table. Each row is counted once.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Receipt {
    /// The table, as messages call it.
    pub table: String,
    /// What its columns are read as, in words.
    pub columns: String,
    /// The rows that are requests.
    pub requests: RowCount,
    /// The other rows, by their reason.
    pub left_out: BTreeMap<LeftOut, RowCount>,
}

impl LeftOut {
    /// Describes some rows, with their money unless the user has chosen to leave them out.
    fn describe(self, rows: RowCount, currency: &str) -> String {
        let (one, many, rest) = match self {
            LeftOut::Refund => ("refund", "refunds", ""),
            LeftOut::NeverMade => ("void or reversed row", "void or reversed rows", ""),
            LeftOut::NoDate => ("row", "rows", " without a date"),
            LeftOut::NoSum => ("row", "rows", " without a sum"),
            LeftOut::Total => ("total or balance", "totals or balances", ""),
            LeftOut::Blank => ("row", "rows", " with an empty cell for `only`"),
            LeftOut::Only => ("row", "rows", " by `only`"),
            LeftOut::Sign => ("row", "rows", " by `sign`"),
            LeftOut::Years => ("row", "rows", " by `years`"),
        };

        let words = count_with(rows.rows, one, many) + rest;
        let is_chosen = matches!(self, LeftOut::Only | LeftOut::Sign | LeftOut::Years);
        if is_chosen || rows.money == Money(0) {
            return words;
        }
        format!("{words} ({})", money(currency, rows.money))
    }
}

impl Receipt {
    /// Says which rows were left out; `None` if every row is a request.
    pub fn describe_left_out(&self, currency: &str) -> Option<String> {
        let parts = self.left_out.iter().map(|(reason, rows)| reason.describe(*rows, currency));
        let parts: Vec<String> = parts.collect();
        (!parts.is_empty()).then(|| format!("left out: {}", parts.join(", ")))
    }

    /// Returns the receipt as a note, for the commands that do not print it.
    pub fn note(&self, currency: &str) -> Problem {
        let mut message = format!("reading {}", self.columns);
        if let Some(left_out) = self.describe_left_out(currency) {
            message += &format!("; {left_out}");
        }

        let n_rows = self.requests.rows + self.left_out.values().map(|it| it.rows).sum::<usize>();
        let hint = format!(
            "{} of its {} rows are simulated; use `only` to choose other rows, or `columns`",
            count(self.requests.rows),
            count(n_rows)
        );
        Problem::of_file(&self.table, message).hint(hint).note()
    }
}
