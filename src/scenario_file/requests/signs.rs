//! Tells the requests of a ledger from its refunds and its income, by their signs.
//!
//! The more frequent sign need not be that of the requests: in a club's bank list, most rows are
//! dues. So a sign is only taken for that of refunds if both its rows and its money are few.

use crate::file::requests::Sign;
use crate::table::{Choice, Question, RowCount};
use folkmoot_base::format::{count_of, money};

/// Refunds have at most one in so many of the rows, and of the money.
const RARE_ONE_IN: u64 = 10;

/// The rows of each sign.
#[derive(Default)]
pub(super) struct Signs {
    positive: RowCount,
    negative: RowCount,
}

impl Sign {
    /// Returns the sign of a sum; `None` for 0.
    pub(super) fn of(hundredths: i64) -> Option<Sign> {
        match hundredths {
            0 => None,
            1.. => Some(Sign::Positive),
            _ => Some(Sign::Negative),
        }
    }

    pub(super) fn word(self) -> &'static str {
        if self == Sign::Positive { "positive" } else { "negative" }
    }
}

impl Signs {
    pub(super) fn of(sums: impl Iterator<Item = i64>) -> Signs {
        let mut signs = Signs::default();
        for hundredths in sums {
            match Sign::of(hundredths) {
                Some(Sign::Positive) => signs.positive.add(hundredths),
                Some(Sign::Negative) => signs.negative.add(hundredths),
                None => {}
            }
        }
        signs
    }

    pub(super) fn has_both(&self) -> bool {
        self.positive.rows > 0 && self.negative.rows > 0
    }

    /// Returns the sign of the requests, if the other one is rare or does not occur.
    pub(super) fn usual(&self) -> Option<Sign> {
        let is_rare = |own: RowCount, other: RowCount| {
            let is_few = |own: u64, other: u64| own <= own.saturating_add(other) / RARE_ONE_IN;
            is_few(own.rows as u64, other.rows as u64) && is_few(own.money.0, other.money.0)
        };
        if is_rare(self.negative, self.positive) {
            return Some(Sign::Positive);
        }
        is_rare(self.positive, self.negative).then_some(Sign::Negative)
    }

    /// Asks for the sign. The money of each is given in `currency`, or left out if that is `None`.
    pub(super) fn question(&self, currency: Option<&str>) -> Question {
        let choice = |(sign, rows): (Sign, RowCount)| {
            let mut label = format!("{} with {} sums", count_of(rows.rows, "row"), sign.word());
            if let Some(currency) = currency {
                label += &format!(" ({})", money(currency, rows.money));
            }
            Choice::new(sign.word(), label)
        };
        let both = [(Sign::Negative, self.negative), (Sign::Positive, self.positive)];
        Question {
            text: "Which sign do the requests have?".to_owned(),
            key: vec!["sign".to_owned()],
            choices: both.map(choice).into(),
            takes_several: false,
        }
    }
}
