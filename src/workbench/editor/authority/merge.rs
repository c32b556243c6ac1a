//! Carries a correction of a cell over to an amendment that has changed the same cell.
//!
//! A cell can hold several values, as "two can object within 7 days" does. The amendment keeps
//! those that it has changed, and takes the correction of the others.

use super::exit::Notice;
use super::payments::{Payments, Pledge};
use super::tables::Field;
use super::values::{Manner, Meetings, Sum, Term, USUAL_PERIOD, limits_in_words, read_limits};
use super::word::{Rule, Word};
use folkmoot_base::units::Money;

/// The three versions of a value.
#[derive(Clone, Copy)]
pub(super) struct Versions<T> {
    pub original: T,
    pub amended: T,
    pub corrected: T,
}

impl<T> Versions<T> {
    fn try_map<U>(self, read: impl Fn(T) -> Option<U>) -> Option<Versions<U>> {
        Some(Versions {
            original: read(self.original)?,
            amended: read(self.amended)?,
            corrected: read(self.corrected)?,
        })
    }

    /// Returns a part of the value: as amended if the amendment changes that part, and otherwise as
    /// corrected.
    fn merge<U: PartialEq>(&self, part: impl Fn(&T) -> U) -> U {
        let amended = part(&self.amended);
        if amended == part(&self.original) { part(&self.corrected) } else { amended }
    }
}

/// Merges a cell of "Who decides what?".
pub(super) fn word(versions: Versions<&Word>) -> Word {
    let objections = versions.try_map(|word| match &word.rule {
        Rule::Object(n, window) => Some((*n, window.as_deref().unwrap_or(USUAL_PERIOD))),
        _ => None,
    });
    let rule = match objections {
        Some(it) => Rule::Object(it.merge(|(n, _)| *n), Some(it.merge(|(_, time)| *time).into())),
        None => versions.merge(|word| word.rule.clone()),
    };
    Word { rule, recuses: versions.merge(|word| word.recuses) }
}

/// Merges a cell of a row; `None` if it holds only one value.
pub(super) fn value(field: Field, texts: Versions<&str>, currency: &str) -> Option<String> {
    match field {
        Field::Decides => meetings(texts),
        Field::Term => term(texts),
        Field::Notice => notice(texts),
        Field::MayApprove => limits(texts, currency),
        Field::Pays => payments(texts, currency),
        _ => None,
    }
}

fn meetings(texts: Versions<&str>) -> Option<String> {
    let versions = texts.try_map(|text| match Manner::read(text)? {
        Manner::Meets(meetings) => Some(meetings),
        _ => None,
    })?;

    let (every, months) = versions.merge(|it| (it.every.clone(), it.months.clone()));
    let (when_called, called_by) = versions.merge(|it| (it.when_called, it.called_by.clone()));
    let notice = versions.merge(|it| it.notice.clone());

    let takes_place = every.is_some() || !months.is_empty() || when_called;
    let meetings = Meetings { every, months, when_called, called_by, notice };
    takes_place.then(|| Manner::Meets(meetings).to_string())
}

fn term(texts: Versions<&str>) -> Option<String> {
    let versions = texts.try_map(Term::read)?;
    let length = versions.merge(|it| it.length.clone());
    Some(Term { length, most: versions.merge(|it| it.most) }.to_string())
}

fn notice(texts: Versions<&str>) -> Option<String> {
    let versions = texts.try_map(Notice::read)?;
    let (length, is_guess) = versions.merge(|it| (it.length.clone(), it.is_guess));
    let payments_stay_due = versions.merge(|it| it.payments_stay_due);
    Some(Notice { length, is_guess, payments_stay_due }.to_string())
}

fn limits(texts: Versions<&str>, currency: &str) -> Option<String> {
    let versions = texts.try_map(|text| read_limits(text, currency))?;
    let merged = |is_recurring: bool| {
        versions.merge(|sums| sums.iter().find(|it| it.every.is_some() == is_recurring).cloned())
    };
    let sums: Vec<Sum> = [false, true].into_iter().filter_map(merged).collect();
    Some(limits_in_words(&sums, currency))
}

fn payments(texts: Versions<&str>, currency: &str) -> Option<String> {
    let versions = texts.try_map(|text| Payments::read(text, currency))?;

    // Parts are rounded, so other parts alone can give another total.
    let is_same_total = versions.amended.pledges_as_much_as(&versions.original);
    let source = if is_same_total { &versions.corrected } else { &versions.amended };
    let parts =
        versions.merge(|it| it.pledge.as_ref().map(|it| (it.n_parts, it.part.every.clone())));

    let pledge = source.pledge.as_ref().zip(parts).map(|(pledge, (n_parts, every))| {
        let amount = Money(pledge.total().0 / n_parts);
        Pledge { part: Sum { amount, every }, n_parts }
    });
    Payments { pledge, dues: versions.merge(|it| it.dues.clone()) }.in_words(currency)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_amendment_keeps_its_own_part_of_a_cell_and_takes_the_corrected_one() {
        #[rustfmt::skip]
        let cases = [
            (Field::Decides, ["in May", "in May and when called", "in June", "in June and when called"]),
            (Field::Decides, ["in May", "every month", "in June", "every month"]),
            (Field::Term, ["1 year", "1 year, at most 2 terms", "3 years", "3 years, at most 2 terms"]),
            (Field::Notice, ["90 days", "1 year", "60 days, payments stay due", "1 year, payments stay due"]),
            (Field::MayApprove, ["$5 a month", "$2 a request and $5 a month", "$7 a month", "$2 a request and $7 a month"]),
            (Field::Pays, ["$90 once", "$30 a year for 3 years", "$60 once", "$20 a year for 3 years"]),
            (Field::Pays, ["$90 once", "$90 once and $5 a year", "$60 once", "$60 once and $5 a year"]),
        ];
        for (field, [original, amended, corrected, expected]) in cases {
            let merged = value(field, Versions { original, amended, corrected }, "$");
            assert_eq!(merged.as_deref(), Some(expected));
        }
    }
}
