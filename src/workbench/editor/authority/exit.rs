//! The terms of exit in words: the notice that a member gives, and the refund that the member gets.

use super::values::{GUESS, read_time, without_guess};
use std::fmt;

/// The text shown for the notice period to leave if the scenario states none.
pub(super) const ASSUMED_NOTICE: &str = "about 30 days";

const STAY_DUE: &str = "payments stay due";

/// The notice that a member gives before it leaves.
pub(super) struct Notice {
    /// The notice period as a scenario writes it, such as `6 months`; `None` for the default.
    pub length: Option<String>,
    /// Whether the stated period is only a guess.
    pub is_guess: bool,
    /// Whether a funder owes the parts of its pledge until it has left.
    pub payments_stay_due: bool,
}

impl Notice {
    /// Parses a notice in lower case, such as `6 months`, `none` or `1 year, payments stay due`. An
    /// empty text means the default period.
    pub(super) fn read(text: &str) -> Option<Notice> {
        let before_clause = text.strip_suffix(STAY_DUE);
        let period = before_clause.unwrap_or(text).trim_end_matches([',', ';', ' ']);
        let length = match period {
            "" | ASSUMED_NOTICE => None,
            "none" | "at once" | "0" | "0 days" => Some("0 days".to_owned()),
            time => Some(read_time(without_guess(time).1)?),
        };
        let is_guess = length.is_some() && without_guess(period).0;
        Some(Notice { length, is_guess, payments_stay_due: before_clause.is_some() })
    }
}

impl fmt::Display for Notice {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let length = self.length.as_deref().unwrap_or(ASSUMED_NOTICE);
        let guess = if self.is_guess { GUESS } else { "" };
        write!(out, "{guess}{length}")?;
        if self.payments_stay_due { write!(out, ", {STAY_DUE}") } else { Ok(()) }
    }
}

/// What a funder gets when it leaves.
#[derive(Clone, Copy)]
pub(super) struct Refund {
    /// The value of `exit.takes`.
    pub key: &'static str,
    pub words: &'static str,
}

impl Refund {
    pub(super) const NOTHING: Refund = Refund { key: "nothing", words: "nothing back" };

    pub(super) const ALL: [Refund; 4] = [
        Refund::NOTHING,
        Refund { key: "own_uncommitted", words: "its unspent money" },
        Refund { key: "pro_rata", words: "its share of what is left" },
        Refund { key: "deposit", words: "all that it paid" },
    ];

    /// Parses the words or the key of a refund, in lower case. An empty text, `no` and `none` mean
    /// that nothing is refunded.
    pub(super) fn read(text: &str) -> Option<Refund> {
        if ["", "no", "none"].contains(&text) {
            return Some(Refund::NOTHING);
        }
        let key = text.replace(' ', "_");
        let words = text.trim_start_matches("its ");
        Refund::ALL
            .into_iter()
            .find(|refund| refund.key == key || refund.words.trim_start_matches("its ") == words)
    }
}
