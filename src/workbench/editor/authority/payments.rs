//! What each member of a group pays: a pledge, at once or in parts, and dues without an end.

use super::values::{ONCE, Sum, in_lower_case, read_count, read_time};
use folkmoot_base::format::with_noun;
use folkmoot_base::units::Money;

/// The most instalments of a pledge. The limit keeps the total of the largest sums within an
/// integer.
const MAX_PARTS: u64 = 10_000;

/// The word between a part of a pledge and its duration: `300 a year for 3 years`.
const BEFORE_DURATION: &str = " for ";

#[derive(Default)]
pub(super) struct Payments {
    pub pledge: Option<Pledge>,
    pub dues: Option<Sum>,
}

/// The money that a member promises, paid in `n_parts` equal instalments.
#[derive(PartialEq)]
pub(super) struct Pledge {
    pub part: Sum,
    pub n_parts: u64,
}

impl Payments {
    /// Parses the cell "each pays": a pledge, dues, or both joined by `and`. Returns `None` if the
    /// text is invalid.
    pub(super) fn read(typed: &str, currency: &str) -> Option<Payments> {
        let mut payments = Payments::default();
        for text in in_lower_case(typed).split(" and ").filter(|text| !text.is_empty()) {
            let is_second = match Pledge::read(text, currency) {
                Some(pledge) => payments.pledge.replace(pledge).is_some(),
                None => payments.dues.replace(Sum::read(text, currency, ONCE)?).is_some(),
            };
            if is_second {
                return None;
            }
        }
        Some(payments)
    }

    /// Returns whether both pledge the same sum, but for the rounding of their parts.
    pub(super) fn pledges_as_much_as(&self, other: &Payments) -> bool {
        match (&self.pledge, &other.pledge) {
            (Some(own), Some(other)) => {
                own.total().0.abs_diff(other.total().0) < own.n_parts.max(other.n_parts)
            }
            (own, other) => own.is_none() && other.is_none(),
        }
    }

    /// Returns whether a cell "each pays" has the words of a pledge in parts.
    pub(super) fn states_parts(typed: &str) -> bool {
        in_lower_case(typed).contains(BEFORE_DURATION)
    }

    /// Formats the payments for a cell; `None` if the time between the pledge's parts cannot be
    /// expressed there.
    pub(super) fn in_words(&self, currency: &str) -> Option<String> {
        let mut words = Vec::new();
        if let Some(pledge) = &self.pledge {
            words.push(pledge.in_words(currency)?);
        }
        words.extend(self.dues.iter().map(|dues| dues.in_words(currency, ONCE)));
        Some(words.join(" and "))
    }
}

impl Pledge {
    pub(super) fn at_once(amount: Money) -> Pledge {
        Pledge { part: Sum { amount, every: None }, n_parts: 1 }
    }

    pub(super) fn total(&self) -> Money {
        Money(self.part.amount.0 * self.n_parts)
    }

    /// Reads `900 once`, or `300 a year for 3 years` with a whole number of periods.
    fn read(text: &str, currency: &str) -> Option<Pledge> {
        let Some((part, duration)) = text.split_once(BEFORE_DURATION) else {
            let sum = Sum::read(text, currency, ONCE)?;
            return sum.every.is_none().then(|| Pledge::at_once(sum.amount));
        };

        let part = Sum::read(part.trim_end_matches(','), currency, ONCE)?;
        let period = Span::read(part.every.as_ref()?)?;
        let duration = Span::read(duration)?;
        if period.unit != duration.unit || !duration.n.is_multiple_of(period.n) {
            return None;
        }

        match duration.n / period.n {
            1 => Some(Pledge::at_once(part.amount)),
            n_parts @ 2..=MAX_PARTS => Some(Pledge { part, n_parts }),
            _ => None,
        }
    }

    fn in_words(&self, currency: &str) -> Option<String> {
        let part = self.part.in_words(currency, ONCE);
        let Some(every) = &self.part.every else { return Some(part) };

        let period = Span::read(every)?;
        let n = u32::try_from(period.n * self.n_parts).ok()?;
        let duration = match period.unit {
            "month" if n.is_multiple_of(12) => with_noun(n / 12, "year"),
            unit => with_noun(n, unit),
        };
        Some(format!("{part} for {duration}"))
    }
}

/// A length of time in whole days or whole months, so that it divides exactly.
struct Span {
    n: u64,
    unit: &'static str,
}

impl Span {
    fn read(text: &str) -> Option<Span> {
        let time = read_time(text)?;
        let (number, unit) = time.rsplit_once(' ')?;
        let n = u64::from(read_count(number)?);
        match unit.trim_end_matches('s') {
            "day" => Some(Span { n, unit: "day" }),
            "week" => Some(Span { n: 7 * n, unit: "day" }),
            "month" => Some(Span { n, unit: "month" }),
            "year" => Some(Span { n: 12 * n, unit: "month" }),
            _ => None,
        }
    }
}
