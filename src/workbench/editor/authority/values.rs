//! Reads the values of the tables as people type them, and spells each in one way.

use super::aims::Aims;
use super::exit::{Notice, Refund};
use super::payments::Payments;
use super::shares::{read_share, share_in_words};
use super::tables::{Field, Row, quoted};
use crate::edit::{MONTHS, Tree, read_amount};
use folkmoot_base::format::{self, list};
use folkmoot_base::text::count;
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::number;
use std::fmt;

/// The prefix that marks a value as a guess.
pub(super) const GUESS: &str = "about ";
pub(super) const PROXIES: &str = "allowed";

/// The default length of a ballot or an objection window.
pub(super) const USUAL_PERIOD: &str = "7 days";

/// Codes of currencies, and the sign that a spreadsheet may put before their sums.
const SIGNS: [(&str, &str); 3] = [("USD CAD AUD NZD", "$"), ("EUR", "\u{20ac}"), ("GBP", "\u{a3}")];

const MAX_AMOUNT: f64 = 1e13;
const MAX_COUNT: u32 = 1_000_000;

/// The common periods: each has its length, its noun and adverb, and its key as a calendar period,
/// if any.
const PERIODS: [(&str, [&str; 2], Option<&str>); 5] = [
    ("1 week", ["week", "weekly"], None),
    ("1 month", ["month", "monthly"], Some("month")),
    ("3 months", ["quarter", "quarterly"], Some("quarter")),
    ("6 months", ["half year", "half-yearly"], Some("half_year")),
    ("1 year", ["year", "yearly"], Some("year")),
];

/// Trims a typed cell and collapses its whitespace. A cell with only a dash, with or without `$`,
/// `€` or `£`, becomes empty.
pub(super) fn tidy(typed: &str) -> String {
    let text = typed.split_whitespace().collect::<Vec<_>>().join(" ");
    // The accounting format writes zero as a dash after the sign of the currency.
    let bare = text.trim_matches([' ', '$', '\u{20ac}', '\u{a3}']);
    if ["-", "\u{2013}", "\u{2014}"].contains(&bare) { String::new() } else { text }
}

pub(super) fn in_lower_case(typed: &str) -> String {
    tidy(typed).to_lowercase()
}

/// Parses a whole number from 1 to `MAX_COUNT`, written in digits or, up to twelve, as a word.
pub(super) fn read_count(text: &str) -> Option<u32> {
    if let Some(n) = (1..=12).find(|n| count(*n) == text) {
        return Some(n);
    }
    let number = read_amount(text, "")?;
    let is_count = number.fract() <= 0.0 && (1.0..=f64::from(MAX_COUNT)).contains(&number);
    is_count.then_some(number as u32)
}

/// Parses a length of time in lower case, such as `3 months`, `two years`, `a year` or `month`.
/// Returns the length as a scenario writes it, such as `2 years`.
pub(super) fn read_time(text: &str) -> Option<String> {
    let text = text.trim_prefix("a ");
    if let Some((time, ..)) = PERIODS.iter().find(|(_, words, _)| words.contains(&text)) {
        return Some((*time).to_owned());
    }

    let (number, unit) = text.rsplit_once(' ').unwrap_or(("1", text));
    let unit = unit.trim_end_matches('s');
    let n = read_count(number)?;
    let is_unit = ["hour", "day", "week", "month", "year"].contains(&unit);
    is_unit.then(|| format::with_noun(n, unit))
}

/// Parses a frequency, such as `a month`, `per month`, `monthly`, `every 2 months` or `three times
/// a year`. Returns the interval as a scenario writes it, such as `4 months`.
fn read_period(text: &str) -> Option<String> {
    let times = text.strip_suffix(" a year").and_then(|often| match often {
        "once" => Some(1),
        "twice" => Some(2),
        _ => read_count(often.strip_suffix(" times")?),
    });
    match times {
        Some(1) => return Some("1 year".to_owned()),
        Some(n) if 12 % n == 0 => return Some(format::with_noun(12 / n, "month")),
        Some(n) => return Some(format::with_noun((365 / n).max(1), "day")),
        None => {}
    }

    if text == "annually" {
        return Some("1 year".to_owned());
    }
    let starts = ["every ", "each ", "per ", "once a "];
    read_time(starts.iter().find_map(|start| text.strip_prefix(start)).unwrap_or(text))
}

/// Returns the scenario keyword of the calendar period of length `time`, such as `quarter` for `3
/// months`, if there is one.
pub(super) fn calendar_period(time: &str) -> Option<&'static str> {
    PERIODS.iter().find(|(own, ..)| *own == time)?.2
}

pub(super) fn length_of_period(key: &str) -> Option<&'static str> {
    Some(PERIODS.iter().find(|(.., own)| *own == Some(key))?.0)
}

pub(super) fn in_hundredths(amount: f64) -> Money {
    Money((100.0 * amount).round() as u64)
}

pub(super) fn money_at(tree: &Tree, path: &str) -> Option<Money> {
    number(tree.text_at(path)?).map(in_hundredths)
}

pub(super) fn read_money(text: &str, currency: &str) -> Option<Money> {
    let sign = SIGNS.iter().find(|(codes, _)| codes.split(' ').any(|code| code == currency.trim()));
    let amount = read_amount(text, currency).or_else(|| read_amount(text, sign?.1));
    amount.filter(|amount| *amount <= MAX_AMOUNT).map(in_hundredths)
}

/// An amount of money, which recurs at the interval `every` if that is set.
#[derive(Clone, PartialEq)]
pub(super) struct Sum {
    pub amount: Money,
    pub every: Option<String>,
}

impl Sum {
    /// Parses a recurring amount, such as `50 a month` or `50/month`, or a one-off amount, which
    /// may end in the suffix passed as `single`, such as `once`.
    pub(super) fn read(text: &str, currency: &str, single: &str) -> Option<Sum> {
        let text = in_lower_case(&text.replace('/', " per "));
        if let Some(amount) = read_money(text.trim_end_matches(single), currency) {
            return Some(Sum { amount, every: None });
        }

        text.rmatch_indices(' ').find_map(|(at, _)| {
            let every = read_period(&text[at + 1..])?;
            Some(Sum { amount: read_money(&text[..at], currency)?, every: Some(every) })
        })
    }

    pub(super) fn in_words(&self, currency: &str, single: &str) -> String {
        let amount = format::exact_money(currency, self.amount);
        let Some(every) = &self.every else { return format!("{amount} {single}") };
        match PERIODS.iter().find(|(time, ..)| time == every) {
            Some((_, [noun, _], _)) => format!("{amount} a {noun}"),
            None => format!("{amount} every {every}"),
        }
    }
}

pub(super) const ONCE: &str = "once";
const A_REQUEST: &str = "a request";

/// Parses a body's spending limits: a limit per request, a limit per period, or both joined by
/// `and`. Returns `None` if the text is invalid.
pub(super) fn read_limits(text: &str, currency: &str) -> Option<Vec<Sum>> {
    let text = in_lower_case(text);
    let parts = text.split(" and ").filter(|part| !part.is_empty());
    let sums: Vec<Sum> =
        parts.map(|it| Sum::read(it, currency, A_REQUEST)).collect::<Option<_>>()?;

    let n_recurring = sums.iter().filter(|sum| sum.every.is_some()).count();
    (n_recurring <= 1 && sums.len() - n_recurring <= 1).then_some(sums)
}

pub(super) fn limits_in_words(sums: &[Sum], currency: &str) -> String {
    let words: Vec<String> = sums.iter().map(|sum| sum.in_words(currency, A_REQUEST)).collect();
    words.join(" and ")
}

/// How a group or body takes decisions: not at all, on any day, by ballot or at meetings.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Manner {
    NoVote,
    AnyDay,
    /// The body decides by a ballot that is open for this length of time.
    Ballot(String),
    Meets(Meetings),
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Meetings {
    pub every: Option<String>,
    pub months: Vec<String>,
    pub when_called: bool,
    /// The number or share of members needed to call a special meeting, if the bylaws state it.
    pub called_by: Option<Quorum>,
    pub notice: Option<String>,
}

impl Manner {
    pub(super) fn read(typed: &str) -> Option<Manner> {
        let text = in_lower_case(typed);
        match text.as_str() {
            "no vote" => return Some(Manner::NoVote),
            "" | "on any day" | "any day" => return Some(Manner::AnyDay),
            _ => {}
        }

        if let Some(rest) = text.trim_start_matches("by ").strip_prefix("ballot") {
            let time = rest.trim_start_matches([',', ' ']).trim_start_matches("of ");
            return read_time(time.trim_start_matches("in ")).map(Manner::Ballot);
        }

        let mut meetings = Meetings::default();
        let mut text = text.trim_start_matches("meets ");
        if let Some((rest, notice)) = text.split_once(" with ") {
            let time = notice.strip_suffix(" notice")?.trim_end_matches(['\'', '\u{2019}']);
            meetings.notice = Some(read_time(&time.replace(['\'', '\u{2019}'], ""))?);
            text = rest.trim_end_matches(',');
        }
        if let Some(at) = text.find("when called by ") {
            let (rest, callers) = text.split_at(at + "when called".len());
            meetings.called_by = Some(Quorum::read(callers.trim_start_matches(" by "))?);
            text = rest;
        }

        let regular = text.strip_suffix("when called");
        meetings.when_called = regular.is_some();
        let regular = regular.unwrap_or(text).trim_end().trim_end_matches(" and");
        let regular = regular.trim_end_matches(',');

        if let Some(months) = regular.strip_prefix("in ") {
            let names = months.split([',', ' ']).filter(|it| !["", "and"].contains(it));
            meetings.months = names.map(read_month).collect::<Option<_>>()?;
        } else if !regular.is_empty() {
            meetings.every = Some(read_period(regular)?);
        }
        Some(Manner::Meets(meetings))
    }

    pub(super) fn is_like(&self, other: &Manner) -> bool {
        std::mem::discriminant(self) == std::mem::discriminant(other)
    }
}

fn read_month(name: &str) -> Option<String> {
    let is_it = |month: &&&str| name.len() >= 3 && month.to_lowercase().starts_with(name);
    MONTHS.iter().find(is_it).map(|month| (*month).to_owned())
}

impl fmt::Display for Manner {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let meetings = match self {
            Manner::NoVote => return write!(out, "no vote"),
            Manner::AnyDay => return write!(out, "on any day"),
            Manner::Ballot(length) => return write!(out, "ballot of {length}"),
            Manner::Meets(meetings) => meetings,
        };

        let mut parts = Vec::new();
        if let Some(every) = &meetings.every {
            parts.push(format!("every {}", every.trim_prefix("1 ")));
        }
        if !meetings.months.is_empty() {
            parts.push(format!("in {}", list(&meetings.months)));
        }
        if meetings.when_called {
            let callers = meetings.called_by.as_ref().map(|callers| format!(" by {callers}"));
            parts.push(format!("when called{}", callers.unwrap_or_default()));
        }
        write!(out, "{}", parts.join(" and "))?;

        match &meetings.notice {
            Some(time) if time.ends_with('s') => write!(out, ", with {time}\u{2019} notice"),
            Some(time) => write!(out, ", with {time}\u{2019}s notice"),
            None => Ok(()),
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Quorum {
    People(u32),
    /// A share of the members, as a scenario writes it, such as `25%` or `> 50%`.
    Share(String),
}

const STRICT_HALF: &str = "> 50%";

impl Quorum {
    pub(super) fn read(typed: &str) -> Option<Quorum> {
        let text = in_lower_case(typed);
        let text = text.trim_start_matches("at least ").trim_end_matches(" members");
        let text = text.trim_end_matches(" of the").trim_end_matches(" of all");
        if ["majority", "a majority"].contains(&text) {
            return Some(Quorum::Share(STRICT_HALF.to_owned()));
        }
        if let Some(share) = text.strip_prefix("more than ").or(text.strip_prefix("> ")) {
            return read_share(share).map(|share| Quorum::Share(format!("> {}", share.toml)));
        }

        match read_count(text) {
            Some(n) => Some(Quorum::People(n)),
            None => read_share(text).map(|share| Quorum::Share(share.toml)),
        }
    }
}

impl fmt::Display for Quorum {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Quorum::People(n) => write!(out, "{}", format::count(n)),
            Quorum::Share(share) if share == STRICT_HALF => write!(out, "more than half"),
            Quorum::Share(share) => match share.strip_prefix("> ") {
                Some(share) => write!(out, "more than {}", share_in_words(share)),
                None => write!(out, "{}", share_in_words(share)),
            },
        }
    }
}

impl Row {
    pub(super) fn manner(&self) -> Option<Manner> {
        Manner::read(self.get(Field::Decides))
    }

    pub(super) fn quorum(&self) -> Option<Quorum> {
        Quorum::read(self.get(Field::Quorum))
    }

    pub(super) fn n_people(&self) -> Option<u32> {
        read_count(self.get(Field::People))
    }
}

/// The length of a term of office, and the most terms in a row.
pub(super) struct Term {
    pub length: String,
    pub most: Option<u32>,
}

impl Term {
    pub(super) fn read(text: &str) -> Option<Term> {
        let Some((length, most)) = text.split_once(" at most ") else {
            return Some(Term { length: read_time(text)?, most: None });
        };
        let most = read_count(most.trim_end_matches('s').trim_end_matches(" term"))?;
        Some(Term { length: read_time(length.trim_end_matches(','))?, most: Some(most) })
    }
}

impl fmt::Display for Term {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match self.most {
            Some(most) => {
                write!(out, "{}, at most {}", self.length, format::count_of(most, "term"))
            }
            None => write!(out, "{}", self.length),
        }
    }
}

/// Returns whether a cell starts with `about `, which marks a guess, and the text without that
/// prefix.
pub(super) fn without_guess(text: &str) -> (bool, &str) {
    (text.starts_with(GUESS), text.trim_start_matches(GUESS))
}

pub(super) fn read_yearly(text: &str) -> Option<f64> {
    read_amount(text, "").filter(|n| (0.1..=20_000.0).contains(n))
}

/// Returns the standard spelling of a typed value; `None` if `field` does not accept the value.
/// Names and the currency are not checked here.
pub(super) fn spelled(field: Field, typed: &str, currency: &str) -> Option<String> {
    let text = in_lower_case(typed);
    if text.is_empty()
        && !matches!(field, Field::People | Field::Decides | Field::Notice | Field::Refund)
    {
        return Some(text);
    }

    let (is_guess, rest) = without_guess(&text);
    let guess = if is_guess { GUESS } else { "" };
    match field {
        Field::People => read_count(&text).map(format::count),
        // A bare sum is more likely dues without their period than a single gift.
        Field::Pays if read_money(&text, currency).is_some_and(|sum| sum.0 > 0) => None,
        Field::Pays => Payments::read(&text, currency)?.in_words(currency),
        Field::MayApprove => Some(limits_in_words(&read_limits(&text, currency)?, currency)),
        Field::Notice => Notice::read(&text).map(|notice| notice.to_string()),
        Field::Refund => Refund::read(&text).map(|refund| refund.words.to_owned()),
        Field::Aims => Aims::read(&text).map(|aims| aims.words.to_owned()),
        Field::Costs => {
            let sum = Sum::read(&text, currency, ONCE).filter(|sum| sum.every.is_some())?;
            Some(sum.in_words(currency, ONCE))
        }
        Field::Balance | Field::Above | Field::Typically => {
            Some(format::exact_money(currency, read_money(rest, currency)?))
        }
        Field::Term => Term::read(&text).map(|term| term.to_string()),
        Field::Decides => Manner::read(&text).map(|manner| manner.to_string()),
        Field::Quorum => Quorum::read(&text).map(|quorum| quorum.to_string()),
        Field::Proxies => match text.as_str() {
            "yes" | "true" | PROXIES => Some(PROXIES.to_owned()),
            "no" | "false" | "none" => Some(String::new()),
            _ => None,
        },
        Field::TakePart => Some(format!("{guess}{}", share_in_words(&read_share(rest)?.toml))),
        Field::AYear => Some(format!("{guess}{}", format::trimmed(read_yearly(rest)?, 1))),
        _ => Some(tidy(typed)),
    }
}

/// Describes the values that a field accepts, for hints and error messages.
pub(super) fn allowed(field: Field, currency: &str) -> String {
    let quoted = |examples: &[&str]| {
        let all: Vec<String> = examples.iter().map(|it| quoted(it)).collect();
        format::joined(&all, "or").replace('\u{a4}', currency)
    };
    let sum =
        |examples| format!("a sum in the currency of the tables, such as {}", quoted(examples));

    match field {
        Field::People => format!("a whole number from 1 to {}", format::count(MAX_COUNT)),
        Field::Pays => {
            sum(&["\u{a4}50 a month", "\u{a4}10 000 once", "\u{a4}5 000 a year for 3 years"])
        }
        Field::Notice => {
            let examples = quoted(&["90 days", "none", "1 year, payments stay due"]);
            format!("a length of time, such as {examples}")
        }
        Field::Refund => quoted(&Refund::ALL.map(|refund| refund.words)),
        Field::Aims => quoted(&Aims::SCALE.map(|aims| aims.words)),
        Field::MayApprove => sum(&["\u{a4}1 500 a month", "\u{a4}500 a request"]),
        Field::Costs => sum(&["\u{a4}700 a month"]),
        Field::Balance | Field::Above | Field::Typically => sum(&["\u{a4}2 500"]),
        Field::Term => {
            format!("a length of time, such as {}", quoted(&["2 years", "1 year, at most 3 terms"]))
        }
        Field::Decides => quoted(&MANNERS),
        Field::Quorum => format!("a number of people, or a share such as {}", quoted(&["25 %"])),
        Field::Proxies => quoted(&[PROXIES, "no"]),
        Field::TakePart => format!("a share, such as {}", quoted(&["30 %"])),
        Field::AYear => "a number from 0.1 to 20 000".to_owned(),
        Field::From | Field::AskedBy => {
            "one or more names from the first table, with commas between them".to_owned()
        }
        Field::By => "a name from the first table".to_owned(),
        Field::Currency => format!("a sign or a code, such as {}", quoted(&["$", "CHF"])),
        Field::Organisation | Field::Name | Field::Decision => {
            "a name of 1 to 60 visible characters".to_owned()
        }
    }
}

pub(super) const MANNERS: [&str; 7] = [
    "on any day",
    "every month",
    "every 3 months and when called",
    "in May",
    "when called by 10 %, with 14 days\u{2019} notice",
    "ballot of 7 days",
    "no vote",
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_has_one_spelling_which_is_read_again() {
        for (field, typed, standard) in [
            (Field::People, "1,200", "1 200"),
            (Field::Pays, "$50/Month", "$50 a month"),
            (Field::Pays, "1 500.50 $ every two months", "$1 500.50 every 2 months"),
            (Field::Pays, "10k once", "$10 000 once"),
            (Field::Term, "a year, at most three terms", "1 year, at most 3 terms"),
            (
                Field::Decides,
                "when called with 5 days notice",
                "when called, with 5 days\u{2019} notice",
            ),
            (
                Field::Decides,
                "yearly and when called by 10% of the members",
                "every year and when called by 10 %",
            ),
            (Field::Quorum, "at least 25%", "25 %"),
            (Field::Quorum, "more than 1/3", "more than a third"),
            (Field::MayApprove, "500 and 1,500 monthly", "$500 a request and $1 500 a month"),
            (Field::Term, "Two Years", "2 years"),
            (Field::Decides, "", "on any day"),
            (Field::Decides, "three times a year", "every 4 months"),
            (Field::Decides, "Monthly, and when called", "every month and when called"),
            (Field::Decides, "in feb, aug and Nov", "in February, August and November"),
            (Field::Decides, "by ballot, in 7 days", "ballot of 7 days"),
            (Field::Quorum, "0,25", "25 %"),
            (Field::Quorum, "1", "1"),
            (Field::Quorum, "A majority", "more than half"),
            (Field::TakePart, "about 80%", "about 80 %"),
            (Field::AYear, "0,5", "0.5"),
        ] {
            assert_eq!(spelled(field, typed, "$").as_deref(), Some(standard), "{typed}");
            assert_eq!(spelled(field, standard, "$").as_deref(), Some(standard));
        }
    }

    #[test]
    fn a_value_that_is_not_understood_has_no_spelling() {
        for (field, typed) in [
            (Field::People, ""),
            (Field::People, "2.5"),
            (Field::Pays, "\u{a3}50 a month"),
            (Field::Pays, "5 a month and 9 a year"),
            (Field::Pays, "50"),
            (Field::Costs, "700"),
            (Field::Decides, "sometimes"),
            (Field::Decides, "in ma"),
            (Field::Quorum, "120%"),
            (Field::TakePart, "30"),
            (Field::TakePart, "1/0"),
        ] {
            assert_eq!(spelled(field, typed, "$"), None, "{typed}");
        }
    }
}
