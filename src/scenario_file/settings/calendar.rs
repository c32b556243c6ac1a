//! Calendar dates: days and windows that come back every year.
//!
//! Every year has 365 days, like the unit `year`, so the calendar repeats exactly. A tick falls on
//! a date if any part of it does.

use folkmoot_base::units::{DAY_MS, Ticks, gcd};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The months, with their days.
pub const MONTHS: [(&str, u32); 12] = [
    ("January", 31),
    ("February", 28),
    ("March", 31),
    ("April", 30),
    ("May", 31),
    ("June", 30),
    ("July", 31),
    ("August", 31),
    ("September", 30),
    ("October", 31),
    ("November", 30),
    ("December", 31),
];

const YEAR_MS: u64 = 365 * DAY_MS;

/// Returns the month of this name, from 0, in any letter case.
pub fn month_named(name: &str) -> Option<usize> {
    MONTHS.iter().position(|(month, _)| month.eq_ignore_ascii_case(name))
}

/// Returns the days of a year that come before a day (from 1) of a month (from 0).
#[inline]
fn days_before(month: usize, day: u32) -> u32 {
    MONTHS[..month].iter().map(|(_, days)| days).sum::<u32>() + day - 1
}

/// Reads `1 April`, `April 1` or `April` as a day of the year, from 0.
pub fn parse_date(text: &str) -> Option<u32> {
    let (month, day) = match text.split_whitespace().collect::<Vec<&str>>()[..] {
        [month] => (month_named(month)?, "1"),
        [one, other] => month_named(other)
            .map(|month| (month, one))
            .or_else(|| Some((month_named(one)?, other)))?,
        _ => return None,
    };
    day.parse()
        .ok()
        .filter(|day| (1..=MONTHS[month].1).contains(day))
        .map(|day| days_before(month, day))
}

/// A date that comes back every year, written as `"6 April"` or `"April"`. The default is 1
/// January.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(try_from = "String", into = "String")]
pub struct DayOfYear(pub u32);

impl DayOfYear {
    /// Returns the month, from 0, and the day of the month, from 1.
    #[inline]
    fn month_and_day(self) -> (usize, u32) {
        let month =
            (0..MONTHS.len()).rfind(|month| days_before(*month, 1) <= self.0).unwrap_or_default();
        (month, self.0 - days_before(month, 1) + 1)
    }
}

impl TryFrom<String> for DayOfYear {
    type Error = String;

    fn try_from(text: String) -> Result<DayOfYear, String> {
        let hint = "write `\"April\"` or `\"6 April\"`, without a year";
        parse_date(&text).map(DayOfYear).ok_or_else(|| {
            format!("expected a month, or a day and a month, found `{text}`\n{hint}")
        })
    }
}

impl From<DayOfYear> for String {
    fn from(date: DayOfYear) -> String {
        let (month, day) = date.month_and_day();
        format!("{day} {}", MONTHS[month].0)
    }
}

/// A period of the calendar.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum PerCalendar {
    /// A calendar month.
    Month,
    /// Three calendar months.
    Quarter,
    /// Six calendar months.
    HalfYear,
    /// Twelve calendar months.
    Year,
}

impl PerCalendar {
    #[inline]
    fn n_months(self) -> usize {
        match self {
            PerCalendar::Month => 1,
            PerCalendar::Quarter => 3,
            PerCalendar::HalfYear => 6,
            PerCalendar::Year => 12,
        }
    }

    /// Returns the mean length of the period, in days.
    pub fn mean_days(self) -> f64 {
        365.0 * self.n_months() as f64 / 12.0
    }
}

/// Where a run lies in the calendar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Calendar {
    /// Day of the year on which the run begins, from 0.
    pub first_day: u32,
    /// The length of a tick, in milliseconds.
    pub tick_ms: u64,
}

impl Calendar {
    /// Returns the date of the first tick: `1 April`.
    pub fn first_date(self) -> String {
        DayOfYear(self.first_day).into()
    }

    /// Returns the first tick of the period in which a tick begins; 0 if that period began before
    /// the run.
    #[inline]
    pub fn period_start(self, per: PerCalendar, year_starts: DayOfYear, tick: u32) -> u32 {
        let elapsed = u64::from(tick).saturating_mul(self.tick_ms);
        let now = (u64::from(self.first_day) * DAY_MS + elapsed % YEAR_MS) % YEAR_MS;
        let (first_month, day) = year_starts.month_and_day();
        let months = (first_month % per.n_months()..MONTHS.len()).step_by(per.n_months());
        let starts =
            months.map(|month| u64::from(days_before(month, day.min(MONTHS[month].1))) * DAY_MS);
        let age = starts.map(|start| (now + YEAR_MS - start) % YEAR_MS).min().unwrap_or_default();
        elapsed.saturating_sub(age).div_ceil(self.tick_ms) as u32
    }
}

/// Spans of time that come back every year, one in each of some months: the days of meetings, or
/// windows for proposals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dates {
    /// The calendar of the run.
    pub calendar: Calendar,
    /// The months that have a span, counted from 0 and in order; at least one.
    months: Vec<usize>,
    /// The start and the end of each span, in milliseconds of the year. The end is excluded, and
    /// may lie in the next year.
    spans: Vec<(u64, u64)>,
}

impl Dates {
    /// Creates a span at the last millisecond of `day` in each of `months`. A shorter month uses
    /// its last day.
    pub fn days(calendar: Calendar, months: Vec<usize>, day: u32) -> Dates {
        let end = |month: &usize| {
            u64::from(days_before(*month, day.clamp(1, MONTHS[*month].1)) + 1) * DAY_MS
        };
        Dates {
            calendar,
            spans: months.iter().map(end).map(|end| (end - 1, end)).collect(),
            months,
        }
    }

    /// Creates a window from the start of each of `months`. It lasts `lasts_ms` milliseconds, or
    /// else the whole month.
    pub fn windows(calendar: Calendar, months: Vec<usize>, lasts_ms: Option<u64>) -> Dates {
        let span = |month: &usize| {
            let start = u64::from(days_before(*month, 1)) * DAY_MS;
            (
                start,
                start + lasts_ms.unwrap_or(u64::from(MONTHS[*month].1) * DAY_MS).clamp(1, YEAR_MS),
            )
        };
        Dates { calendar, spans: months.iter().map(span).collect(), months }
    }

    /// Returns the first start of a span at or after `from_ms`. Both are in milliseconds from the
    /// start of the run.
    #[inline]
    pub fn next_start_ms(&self, from_ms: u64) -> u64 {
        let now = (u64::from(self.calendar.first_day) * DAY_MS + from_ms % YEAR_MS) % YEAR_MS;
        let start = self.spans.iter().map(|(start, _)| *start).find(|start| *start >= now);
        from_ms.saturating_add(start.unwrap_or(self.spans[0].0 + YEAR_MS) - now)
    }

    /// Returns the first tick, from `tick` on, that falls in a span.
    #[inline]
    pub fn next(&self, tick: u64) -> u64 {
        let tick_ms = self.calendar.tick_ms;
        let elapsed = u128::from(self.calendar.first_day) * u128::from(DAY_MS)
            + u128::from(tick) * u128::from(tick_ms);
        // Counted from the start of the year before, whose last window may still be open.
        let now = (elapsed % u128::from(YEAR_MS)) as u64 + YEAR_MS;
        let years = [0, YEAR_MS, 2 * YEAR_MS].into_iter();
        let mut spans = years
            .flat_map(|year| self.spans.iter().map(move |(start, end)| (year + start, year + end)));
        let (start, _) = spans.find(|(_, end)| *end > now).expect("every year has a span");
        tick + start.saturating_sub(now) / tick_ms
    }

    /// Returns whether a tick falls in a span.
    #[inline]
    pub fn includes(&self, tick: u32) -> bool {
        self.next(tick.into()) == u64::from(tick)
    }

    /// Returns the longest time from the end of a span to the start of the next, rounded up.
    pub fn longest_gap(&self) -> Ticks {
        let starts =
            self.spans.iter().skip(1).map(|(start, _)| *start).chain([self.spans[0].0 + YEAR_MS]);
        let gap = self
            .spans
            .iter()
            .zip(starts)
            .map(|((_, end), start)| start.saturating_sub(*end))
            .max()
            .unwrap_or_default();
        self.in_ticks(gap)
    }

    /// Returns the mean time from one span to the next, rounded up.
    pub fn mean_interval(&self) -> Ticks {
        self.in_ticks(YEAR_MS / self.spans.len() as u64)
    }

    /// Returns the number of ticks after which the pattern of dates repeats.
    pub fn cycle(&self) -> u64 {
        YEAR_MS / gcd(YEAR_MS, self.calendar.tick_ms)
    }

    /// Returns the names of the months.
    pub fn month_names(&self) -> Vec<String> {
        self.months.iter().map(|month| MONTHS[*month].0.to_owned()).collect()
    }

    /// Returns the date on which each span ends: `15 May`.
    pub fn last_dates(&self) -> Vec<String> {
        self.spans
            .iter()
            .map(|(_, end)| DayOfYear(((end - 1) % YEAR_MS / DAY_MS) as u32).into())
            .collect()
    }

    /// Returns whether every span is a whole calendar month.
    pub fn are_whole_months(&self) -> bool {
        *self == Dates::windows(self.calendar, self.months.clone(), None)
    }

    fn in_ticks(&self, ms: u64) -> Ticks {
        Ticks(u32::try_from(ms.div_ceil(self.calendar.tick_ms)).unwrap_or(u32::MAX))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DAILY: Calendar = Calendar { first_day: 0, tick_ms: DAY_MS };

    #[test]
    fn a_date_is_a_day_and_a_month_in_either_order() {
        for (text, day) in [
            ("January", 0),
            ("1 April", 90),
            ("april 1", 90),
            ("28 February", 58),
            ("31 December", 364),
        ] {
            assert_eq!(parse_date(text), Some(day), "{text}");
            assert_eq!(parse_date(&Calendar { first_day: day, ..DAILY }.first_date()), Some(day));
        }
        for text in ["", "0 May", "29 February", "1 April 2026", "2026-04-01", "May June"] {
            assert_eq!(parse_date(text), None, "{text}");
        }
    }

    #[test]
    fn a_day_falls_on_one_tick_of_any_length() {
        for (tick_ms, expected) in
            [(DAY_MS, [58, 423]), (DAY_MS / 2, [117, 847]), (7 * DAY_MS, [8, 60])]
        {
            let dates = Dates::days(Calendar { tick_ms, ..DAILY }, vec![1], 31);
            assert_eq!(
                (0..=expected[1]).filter(|tick| dates.includes(*tick)).collect::<Vec<_>>(),
                expected
            );
        }
    }

    #[test]
    fn a_period_begins_on_the_first_tick_that_begins_in_it() {
        let april = DayOfYear(90);
        let last = DayOfYear(30);
        for (first_day, tick_days, per, year_starts, tick, start) in [
            (0, 1, PerCalendar::Month, DayOfYear(0), 58, 31),
            (0, 1, PerCalendar::Month, DayOfYear(0), 59, 59),
            (0, 1, PerCalendar::Month, last, 58, 58),
            (0, 1, PerCalendar::Year, april, 89, 0),
            (0, 1, PerCalendar::Year, april, 454, 90),
            (0, 1, PerCalendar::HalfYear, april, 400, 273),
            (350, 1, PerCalendar::Quarter, DayOfYear(0), 20, 15),
            (0, 7, PerCalendar::Month, DayOfYear(0), 4, 0),
            (0, 7, PerCalendar::Month, DayOfYear(0), 8, 5),
        ] {
            let calendar = Calendar { first_day, tick_ms: tick_days * DAY_MS };
            assert_eq!(calendar.period_start(per, year_starts, tick), start, "{per:?} at {tick}");
        }
    }

    #[test]
    fn a_window_can_be_open_over_the_new_year() {
        let dates = Dates::windows(DAILY, vec![11], Some(33 * DAY_MS));
        assert_eq!(
            [0, 1, 2, 334, 366, 367].map(|tick| dates.next(tick)),
            [0, 1, 334, 334, 366, 699]
        );
        assert_eq!(dates.longest_gap(), Ticks(332));
    }
}
