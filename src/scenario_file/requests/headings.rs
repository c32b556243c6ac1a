//! What the heading of a column of requests means. It is known by its words, in any order.

use crate::table::currency::{Currency, is_before_conversion};
use crate::table::heading_words;

/// A longer text is a title or a remark.
const MAX_WORDS: usize = 5;

/// Words that change no meaning, as in `Date of award` and `Created at`.
const FILLERS: &str = "of at on for the time";

/// Words for a sum that is the whole heading, and further ones that need others beside them.
const SUM_WORDS: &str = "amount cost total";
const WEAK_SUM_WORDS: &str = "sum value debit debits withdrawal withdrawals out spent";

/// Words that show a column of numbers to hold something else than what was asked for.
const NOT_OF_A_SUM: &str = "balance tax vat fee credit credits in income received deposit deposits \
    centre center code id no nr number ref reference type currency rate year month quantity qty running \
    cumulative ytd receipt receipts";

/// The stages of a sum. A row takes the earliest that it has; the empty one is a plain `Amount`.
const STAGES: [&str; 6] =
    ["awarded award", "approved", "granted grant", "", "requested request", "applied"];

/// Words beside `date` for the day of a request, of its decision and of its payment.
const OF_A_REQUEST: &str =
    "received submitted submission created started request requested application applied";
const OF_A_DECISION: &str = "award awarded decision decided approved approval meeting ended grant";
const OF_A_PAYMENT: &str = "paid payment";

/// Words beside `date` for the day on which a bank or a bookkeeper entered a payment.
const OF_A_BOOKING: &str = "transaction posting posted post booking booked value cleared completed";

/// Headings of dates that need no word `date`.
const DATES_ALONE: &str = "submitted created started decided ended";

/// Headings of outcomes and of askers, the likeliest first.
const OUTCOMES: [&str; 4] = ["outcome", "result", "decision", "status"];
const ASKERS: &str =
    "asker|applicant|author|payee|recipient|requested by|claimant|grantee|supplier|vendor";

/// The rank of a plain `Amount` among the `STAGES`.
pub(super) const PLAIN_RANK: usize = 3;

/// The rank of a heading that is only used if the table has no better one for its key.
pub(super) const LAST_RANK: usize = STAGES.len();

/// A key of `columns`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Key {
    Amount,
    Date,
    Decided,
    Outcome,
    Asker,
}

impl Key {
    pub(super) fn name(self) -> &'static str {
        ["amount", "date", "decided", "outcome", "asker"][self as usize]
    }

    /// Says what a column of this key holds.
    pub(super) fn content(self) -> &'static str {
        match self {
            Key::Amount => "the sums",
            Key::Date => "the day of the request",
            Key::Decided => "the day of decision",
            Key::Outcome => "the outcome",
            Key::Asker => "the asker",
        }
    }
}

/// What a column is read as. Of several columns for one key, the lowest rank is preferred.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Meaning {
    pub key: Key,
    pub rank: usize,
}

fn is_among(list: &str, word: &str) -> bool {
    list.split(' ').any(|known| known == word)
}

/// Returns the word of a heading that names its currency, as in `Amount (EUR)`.
pub(super) fn currency_in(heading: &str) -> Option<String> {
    let last = heading_words(heading).into_iter().skip(1).next_back()?;
    Currency::parse(&last).map(|_| last.to_uppercase())
}

/// Returns the words of a heading in lower case, without fillers and a currency at its end.
fn words_of(heading: &str) -> Vec<String> {
    let mut words = heading_words(heading);
    if currency_in(heading).is_some() {
        words.pop();
        words.pop_if(|word| word == "in");
    }
    words.retain(|word| !is_among(FILLERS, word));
    words
}

/// Returns whether numbers under a heading can be the sums of requests, as a `Balance` cannot.
pub(super) fn may_head_sums(heading: &str) -> bool {
    !words_of(heading).iter().any(|word| is_among(NOT_OF_A_SUM, word))
        && !is_before_conversion(heading)
}

/// Returns whether a heading is `Total` or `Total cost`, beside which an `Amount` may count items.
pub(super) fn heads_totals(heading: &str) -> bool {
    let words = words_of(heading);
    words.iter().any(|word| word == "total") && words.iter().all(|word| is_among(SUM_WORDS, word))
}

/// Returns whether a heading says that its sums were paid out, and nothing else. `Debit` does not:
/// in the books of a bank account it is money that came in.
pub(super) fn heads_payments(heading: &str) -> bool {
    let is_of_payments =
        |word: &String| is_among("amount money paid out spent withdrawal withdrawals", word);
    words_of(heading).iter().all(is_of_payments)
}

impl Meaning {
    /// Returns what a heading means; `None` if its words do not say.
    pub(super) fn of(heading: &str) -> Option<Meaning> {
        let words = words_of(heading);
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        if words.len() > MAX_WORDS || heading.contains(|letter: char| letter.is_ascii_digit()) {
            return None;
        }

        let is_dated = heading_words(heading).last().is_some_and(|it| it == "on" || it == "at");
        if words.contains(&"date") || is_dated || words.iter().any(|it| is_among(DATES_ALONE, it)) {
            return Meaning::of_date(&words);
        }
        let sum = Meaning::of_sum(&words).filter(|_| may_head_sums(heading));
        sum.or_else(|| Meaning::of_text(&words))
    }

    fn of_date(words: &[&str]) -> Option<Meaning> {
        let others: Vec<&str> = words.iter().copied().filter(|word| *word != "date").collect();
        let are_among = |lists: &[&str]| {
            others.iter().all(|word| lists.iter().any(|list| is_among(list, word)))
        };

        let (key, rank) = if words.is_empty() {
            return None;
        } else if are_among(&[OF_A_REQUEST]) {
            (Key::Date, 0)
        } else if are_among(&[OF_A_DECISION, OF_A_REQUEST]) {
            (Key::Decided, 0)
        } else if are_among(&[OF_A_PAYMENT, OF_A_DECISION]) {
            (Key::Decided, 1)
        } else if are_among(&[OF_A_BOOKING, OF_A_PAYMENT]) {
            (Key::Decided, LAST_RANK)
        } else if words.contains(&"date") {
            (Key::Date, LAST_RANK)
        } else {
            return None;
        };
        Some(Meaning { key, rank })
    }

    fn of_sum(words: &[&str]) -> Option<Meaning> {
        let (sums, others): (Vec<&str>, Vec<&str>) =
            words.iter().partition(|word| is_among(SUM_WORDS, word));
        let is_stage = |stage: &&str| match others[..] {
            // A `Total` may be that of a project, or run down the column.
            [] => stage.is_empty() && (sums.contains(&"amount") || !sums.contains(&"total")),
            _ => others.iter().any(|word| is_among(stage, word)) && others.len() <= 2,
        };

        let rank = match STAGES.iter().position(is_stage) {
            Some(stage) if !sums.is_empty() => stage,
            _ if !sums.is_empty() || others.iter().any(|it| is_among(WEAK_SUM_WORDS, it)) => {
                LAST_RANK
            }
            _ => return None,
        };
        Some(Meaning { key: Key::Amount, rank })
    }

    fn of_text(words: &[&str]) -> Option<Meaning> {
        if let Some(at) = OUTCOMES.iter().position(|word| words.last() == Some(word)) {
            let rank = if words.len() == 1 { at } else { OUTCOMES.len() + at };
            return Some(Meaning { key: Key::Outcome, rank });
        }

        let who: Vec<&str> = words.iter().copied().filter(|it| !is_among("org name", it)).collect();
        let rank = ASKERS.split('|').position(|asker| asker == who.join(" "))?;
        Some(Meaning { key: Key::Asker, rank })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_heading_is_known_by_its_words_in_any_order() {
        for (key, headings) in [
            (Some(Key::Amount), "Amount (EUR)|Total|amountAwarded|Amount paid|Debit|Paid out"),
            (Some(Key::Date), "Date|Submitted|created_at|Date of application|Invoice date"),
            (Some(Key::Decided), "Date of award|Meeting date|Date paid|Payment Date|Approved on"),
            (Some(Key::Decided), "Grant date|Ended|Transaction Date"),
            (Some(Key::Outcome), "Status|Decision|Payment status"),
            (Some(Key::Asker), "Payee|Recipient Org:Name|Requested by"),
            (None, "Balance|Credit|Paid in|VAT amount|Cost centre|Created by|Approved|Amount 2025"),
        ] {
            for heading in headings.split('|') {
                assert_eq!(Meaning::of(heading).map(|it| it.key), key, "{heading}");
            }
        }
    }
}
