//! Dates as people and programs write them: `2024-03-12T09:30:00+01:00`, `12 Mar 2024`,
//! `3/12/2024 9:30 PM GMT+1`.
//!
//! `03/12/2024` has two meanings. A cell is therefore split first, and becomes a time once the
//! order of its column is known.

use chrono::format::{Parsed, StrftimeItems, parse_and_remainder};
use chrono::{Datelike, Month, NaiveDate, NaiveTime, Timelike, Weekday};
use std::collections::BTreeSet;

/// Names that stand for one offset from UTC, in hours. Others, such as `IST`, `CST` and `BST`,
/// stand for several.
const ZONES: [(i32, &str); 13] = [
    (0, "Z UTC GMT UT WET"),
    (1, "CET MEZ WEST"),
    (2, "CEST MESZ EET SAST"),
    (3, "EEST MSK"),
    (8, "HKT SGT AWST"),
    (9, "JST KST"),
    (10, "AEST"),
    (11, "AEDT"),
    (-4, "EDT"),
    (-5, "EST"),
    (-6, "MDT"),
    (-7, "PDT MST"),
    (-8, "PST"),
];

/// The positions of year, month and day in each order: year first, day first, month first.
const POSITIONS: [[usize; 3]; 3] = [[0, 1, 2], [2, 1, 0], [2, 0, 1]];

/// A set of orders of day, month and year, with a bit for each of `POSITIONS`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Orders(u8);

impl Orders {
    /// Every order.
    pub const ALL: Orders = Orders(0b111);
    const YEAR_FIRST: Orders = Orders(0b001);
    const DAY_FIRST: Orders = Orders(0b010);
    const MONTH_FIRST: Orders = Orders(0b100);
    const YEAR_LAST: Orders = Orders(0b110);

    /// Returns the order that a `strftime` format has.
    pub fn of_format(format: &str) -> Orders {
        let mut fields = format
            .split('%')
            .skip(1)
            .filter_map(|field| field.trim_start_matches(['-', '_', '0']).chars().next());
        let first = fields.find_map(|field| match field {
            'Y' | 'y' | 'F' => Some(Orders::YEAR_FIRST),
            'd' | 'e' => Some(Orders::DAY_FIRST),
            'm' | 'b' | 'B' | 'D' => Some(Orders::MONTH_FIRST),
            _ => None,
        });
        first.unwrap_or(Orders::ALL)
    }

    /// Returns the orders that all dates of a column allow.
    ///
    /// `15/03/26` may have its year at either end. A table spans few years and many days, so the
    /// year is last if the first number varies far more.
    pub(crate) fn of_column(dates: &[Written]) -> Orders {
        const MIN_DAYS_PER_YEAR: usize = 3;

        let orders = dates.iter().fold(Orders::ALL, |orders, date| orders.and(date.orders()));
        let n_values = |at: usize| {
            let open = dates.iter().filter(|date| date.form == Orders::ALL);
            open.map(|date| date.numbers[at]).collect::<BTreeSet<_>>().len()
        };
        let year_last = orders.and(Orders::YEAR_LAST);
        let is_year_last = n_values(0) >= MIN_DAYS_PER_YEAR * n_values(2).max(1);
        if is_year_last && !year_last.is_empty() { year_last } else { orders }
    }

    /// Returns whether no order is left.
    pub(crate) fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the orders that both sets have.
    #[must_use]
    pub fn and(self, other: Orders) -> Orders {
        Orders(self.0 & other.0)
    }

    /// Returns whether more than one order is left.
    pub fn are_several(self) -> bool {
        self.0.count_ones() > 1
    }
}

/// The time zone of a written time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Zone<'t> {
    /// None is written.
    Unstated,
    /// Seconds east of UTC.
    Offset(i32),
    /// A name that does not give the offset.
    Named(&'t str),
}

/// A date and time, split into its parts.
#[derive(Clone, Copy, Debug)]
pub struct Written<'t> {
    /// The three numbers of the date, in the order in which they are written.
    numbers: [u32; 3],
    /// The orders of day, month and year that the date's spelling allows.
    form: Orders,
    has_short_year: bool,
    /// The time of day, in seconds since midnight.
    seconds: u32,
    /// The time zone.
    pub zone: Zone<'t>,
}

impl<'t> Written<'t> {
    /// Splits a date, with or without a time of day; `None` if any part of the text is not
    /// understood.
    pub fn parse(text: &'t str) -> Option<Written<'t>> {
        let Some(colon) = text.find(':') else {
            return Written::of_date(text.trim_suffix(" UTC"), "");
        };
        let date = text[..colon].trim_end_matches(|c: char| c.is_ascii_digit());
        let (seconds, rest) = clock(&text[date.len()..]).filter(|_| !date.ends_with(['+', '-']))?;
        let date = date
            .strip_suffix(['T', 't'])
            .filter(|date| date.ends_with(|c: char| c.is_ascii_digit()))
            .unwrap_or(date);
        // JavaScript and Java spell out the zone after its offset.
        let (rest, has_long_name) =
            rest.split_once(['(', '[']).map_or((rest, false), |(rest, _)| (rest, true));
        // C puts the year last.
        let is_year =
            |year: &str| year.len() == 4 && year.bytes().all(|byte| byte.is_ascii_digit());
        let (zone, year) =
            rest.rsplit_once(' ').filter(|(_, year)| is_year(year)).unwrap_or((rest, ""));
        let zone = zone_of(zone.trim()).filter(|zone| !has_long_name || *zone != Zone::Unstated)?;
        Some(Written { seconds, zone, ..Written::of_date(date, year)? })
    }

    /// Splits a text by a `strftime` format.
    pub fn parse_as(text: &'t str, format: &str) -> Option<Written<'t>> {
        let mut parsed = Parsed::new();
        let mut zone = Zone::Unstated;

        // chrono would skip the name of a zone.
        let (before, after) =
            format.split_once("%Z").map_or((format, None), |(before, after)| (before, Some(after)));
        let mut rest = parse_and_remainder(&mut parsed, text, StrftimeItems::new(before)).ok()?;
        if let Some(after) = after {
            let (name, others) = rest.split_at(rest.find([' ', ')', ']']).unwrap_or(rest.len()));
            zone = zone_of(name)?;
            rest = parse_and_remainder(&mut parsed, others, StrftimeItems::new(after)).ok()?;
        }

        if parsed.timestamp().is_none() && parsed.minute().is_none() {
            parsed.set_minute(0).ok()?;
            if parsed.hour_mod_12().is_none() {
                parsed.set_hour(0).ok()?;
            }
        }

        let time = parsed.to_naive_datetime_with_offset(parsed.offset().unwrap_or(0)).ok()?;
        let numbers = [u32::try_from(time.year()).ok()?, time.month(), time.day()];
        let seconds = time.num_seconds_from_midnight();
        let zone = parsed.offset().map_or(zone, Zone::Offset);
        rest.is_empty().then_some(Written {
            numbers,
            form: Orders::YEAR_FIRST,
            has_short_year: false,
            seconds,
            zone,
        })
    }

    fn of_date(text: &str, year: &str) -> Option<Written<'t>> {
        let mut parts = [(0, 0); 3];
        let mut n_parts = 0;
        let mut named = None;

        for word in text
            .split([' ', '-', '/', '.', ',', '\u{A0}', '\u{202F}'])
            .chain([year])
            .filter(|word| !word.is_empty())
        {
            let part = if let Some((number, suffix)) = leading_number(word, 4) {
                ["", "st", "nd", "rd", "th"]
                    .contains(&suffix)
                    .then_some((number, word.len() - suffix.len()))?
            } else if let Ok(month) =
                if word.eq_ignore_ascii_case("sept") { "sep" } else { word }.parse::<Month>()
            {
                named.replace(n_parts).is_none().then_some((month.number_from_month(), 0))?
            } else if word.parse::<Weekday>().is_ok() || ["at", "of"].contains(&word) {
                continue;
            } else {
                return None;
            };
            *parts.get_mut(n_parts)? = part;
            n_parts += 1;
        }

        let form = match (parts.map(|(_, n_digits)| n_digits), named) {
            _ if n_parts < 3 => return None,
            ([4, ..=2, 1 | 2], _) => Orders::YEAR_FIRST,
            ([_, 1 | 2, 2 | 4], Some(0)) => Orders::MONTH_FIRST,
            ([1 | 2, _, 2 | 4], Some(1)) => Orders::DAY_FIRST,
            ([2, 2, 2], None) if !text.contains('.') => Orders::ALL,
            ([1 | 2, 1 | 2, 2 | 4], None) => Orders::YEAR_LAST,
            _ => return None,
        };
        // Nobody writes the month first with points, unless the numbers allow nothing else.
        let form = if form == Orders::YEAR_LAST && text.contains('.') && parts[1].0 <= 12 {
            Orders::DAY_FIRST
        } else {
            form
        };

        let has_short_year = parts.iter().all(|(_, n_digits)| *n_digits < 4);
        Some(Written {
            numbers: parts.map(|(number, _)| number),
            form,
            has_short_year,
            seconds: 0,
            zone: Zone::Unstated,
        })
    }

    fn dates(&self, orders: Orders) -> impl Iterator<Item = (u8, NaiveDate)> {
        let bits = self.form.and(orders).0;
        [1, 2, 4].into_iter().zip(POSITIONS).filter(move |(bit, _)| bits & bit != 0).filter_map(
            |(bit, positions)| {
                let [year, month, day] = positions.map(|at| self.numbers[at]);
                let century = if year < 69 { 2000 } else { 1900 };
                Some((
                    bit,
                    NaiveDate::from_ymd_opt(
                        year as i32 + if self.has_short_year { century } else { 0 },
                        month,
                        day,
                    )?,
                ))
            },
        )
    }

    /// Returns whether the calendar has such a day in any order.
    pub fn is_date(&self) -> bool {
        self.dates(Orders::ALL).next().is_some()
    }

    /// Returns whether the date's spelling allows several orders of day, month and year.
    fn needs_order(&self) -> bool {
        self.form.are_several()
    }

    /// Returns the orders of day, month and year that this date allows for its column. An invalid
    /// date, or one whose spelling fixes its own order, allows all.
    pub fn orders(&self) -> Orders {
        let bits = self.dates(Orders::ALL).map(|(bit, _)| bit).sum();
        if self.needs_order() && bits != 0 { Orders(bits) } else { Orders::ALL }
    }

    /// Returns the date as it is written, if `orders` leave exactly one reading of it.
    pub(crate) fn date_under(&self, orders: Orders) -> Option<NaiveDate> {
        let mut dates =
            self.dates(if self.needs_order() { orders } else { Orders::ALL }).map(|(_, date)| date);
        dates.next().filter(|first| dates.all(|other| other == *first))
    }

    /// Returns the seconds since 1970, if `orders` leave exactly one reading of the date. A time
    /// without an offset is taken as UTC.
    pub fn under(&self, orders: Orders) -> Option<i64> {
        let date = self.date_under(orders)?;
        let offset = if let Zone::Offset(offset) = self.zone { offset } else { 0 };
        Some(
            date.and_time(NaiveTime::MIN).and_utc().timestamp() + i64::from(self.seconds)
                - i64::from(offset),
        )
    }
}

/// Splits off a number of at most `max_digits`.
fn leading_number(text: &str, max_digits: usize) -> Option<(u32, &str)> {
    let (digits, rest) = text.split_at(text.bytes().take_while(u8::is_ascii_digit).count());
    Some((digits.parse().ok().filter(|_| digits.len() <= max_digits)?, rest))
}

/// Reads a time of day without a date, such as `18:00`, `6pm` or `9.30`, as seconds since midnight.
pub fn time_of_day(text: &str) -> Option<u32> {
    let whole =
        |text: &str| clock(text).filter(|(_, rest)| rest.is_empty()).map(|(seconds, _)| seconds);
    let (hour, rest) = leading_number(text, 2)?;
    match rest.strip_prefix('.') {
        // A spreadsheet's `0.25` is a quarter of a day.
        Some(rest) if hour > 0 && rest.bytes().take_while(u8::is_ascii_digit).count() == 2 => {
            whole(&format!("{hour}:{rest}"))
        }
        None if rest.trim_start().starts_with(char::is_alphabetic) => {
            whole(&format!("{hour}:00{rest}"))
        }
        _ => whole(text),
    }
}

/// Splits off a time of day, as seconds since midnight.
fn clock(text: &str) -> Option<(u32, &str)> {
    let (hour, rest) = leading_number(text, 2)?;
    let (minute, rest) = leading_number(rest.strip_prefix(':')?, 2)?;
    let (second, rest) =
        rest.strip_prefix(':').map_or(Some((0, rest)), |rest| leading_number(rest, 2))?;
    let rest = rest
        .strip_prefix(['.', ','])
        .map_or(rest, |fraction| fraction.trim_start_matches(|c: char| c.is_ascii_digit()));
    let half =
        [("am", 0), ("a.m.", 0), ("pm", 12), ("p.m.", 12)].into_iter().find_map(|(word, hours)| {
            let (start, after) = rest.trim_start().split_at_checked(word.len())?;
            (start.eq_ignore_ascii_case(word) && !after.starts_with(char::is_alphabetic))
                .then_some((hours, after))
        });
    let (hour, rest) = match half {
        Some((hours, after)) => ((hour <= 12).then_some(hour % 12 + hours)?, after),
        None => (hour, rest),
    };
    let seconds = hour * 3600 + minute * 60 + second;
    (seconds <= 86_400 && minute < 60 && second <= 60).then_some((seconds, rest))
}

/// Reads `Z`, `+01:00`, `-0500 EST`, `GMT+1` or a name.
fn zone_of(text: &str) -> Option<Zone<'_>> {
    let is_name = |text: &str| {
        text.starts_with(char::is_alphabetic)
            && text.chars().all(|c| c.is_alphabetic() || "/_".contains(c))
    };
    let hours_of = |name: &str| {
        ZONES
            .iter()
            .find(|(_, names)| names.split(' ').any(|known| known.eq_ignore_ascii_case(name)))
    };

    match text {
        "" | "Uhr" => return Some(Zone::Unstated),
        "Z" | "UTC" | "+UTC" => return Some(Zone::Offset(0)),
        _ if is_name(text) => {
            return Some(
                hours_of(text).map_or(Zone::Named(text), |(hours, _)| Zone::Offset(hours * 3600)),
            );
        }
        _ => {}
    }

    let signed = text.strip_prefix("GMT").or(text.strip_prefix("UTC")).unwrap_or(text).trim_start();
    let digits = signed.strip_prefix(['+', '-', '−'])?;
    let (number, rest) = leading_number(digits, 4)?;
    let (hours, (minutes, rest)) = match rest.strip_prefix(':') {
        Some(rest) => (number, leading_number(rest, 2)?),
        None if digits.len() - rest.len() > 2 => (number / 100, (number % 100, rest)),
        None => (number, (0, rest)),
    };

    let seconds = (hours * 3600 + minutes * 60) as i32;
    let is_valid = hours < 24 && minutes < 60 && (rest.is_empty() || is_name(rest.trim_start()));
    is_valid.then_some(Zone::Offset(if signed.starts_with('+') { seconds } else { -seconds }))
}
