//! The times in a table: dates, Unix times and block numbers.

mod dates;

pub use dates::{Orders, Written, Zone, time_of_day};

use chrono::{DateTime, NaiveDate, NaiveTime};
use std::fmt;

/// The spreadsheet serial number of 1 January 1970.
const FIRST_UNIX_DAY: f64 = 25_569.0;

/// A point in time, as a block number or a Unix time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Moment {
    /// The number of a block.
    Block(u64),
    /// Seconds since 1970, UTC.
    Time(i64),
}

impl Moment {
    /// Numbers from here on are Unix times (September 2001), and smaller ones blocks or days.
    pub const FIRST_UNIX_TIME: f64 = 1e9;

    /// Reads a date that has one meaning by itself, with or without a time of day.
    pub fn parse_date(text: &str) -> Option<Moment> {
        Moment::at(Written::parse(text)?.under(Orders::ALL)?)
    }

    /// Converts a number to a block; `None` if it is negative or has a fraction.
    pub fn of_block(number: f64) -> Option<Moment> {
        (number >= 0.0 && number.fract() == 0.0).then_some(Moment::Block(number as u64))
    }

    /// Reads a Unix time in seconds, milliseconds, microseconds or nanoseconds. Numbers such as
    /// `202403141800` and `20240314180000` would lie centuries ahead, so they are read as dates
    /// without separators.
    pub fn of_unix_time(number: f64) -> Option<Moment> {
        if (1e11..1e12).contains(&number) || (1e13..1e14).contains(&number) {
            return Moment::of_digits(&number.to_string());
        }
        let per_second =
            [1.0, 1e3, 1e6, 1e9].into_iter().find(|per_second| number / per_second < 1e11)?;
        Moment::at((number / per_second) as i64)
    }

    /// Reads a date that is a number: `20240314`, or a spreadsheet's count of days, whose fraction
    /// is the time of day.
    pub fn of_day_number(number: f64) -> Option<Moment> {
        match number {
            10_000.0..100_000.0 => {
                Moment::at(((number - FIRST_UNIX_DAY) * 86_400.0).round() as i64)
            }
            19_000_000.0..21_000_000.0 => Moment::of_digits(&number.to_string()),
            _ => None,
        }
    }

    /// Reads a date without separators.
    pub fn of_digits(text: &str) -> Option<Moment> {
        let formats = ["%Y%m%d", "%Y%m%d%H%M", "%Y%m%d%H%M%S", "%Y%m%dT%H%M%S", "%Y%m%dT%H%M%S%#z"];
        Moment::at(
            formats
                .iter()
                .find_map(|format| Written::parse_as(text, format))?
                .under(Orders::ALL)?,
        )
    }

    /// Returns the time, if it lies in the years 1000 to 9999: `01/02/03` is no date of the year 1.
    pub fn at(seconds: i64) -> Option<Moment> {
        (-30_610_224_000..253_402_300_800).contains(&seconds).then_some(Moment::Time(seconds))
    }

    /// Returns the day of a time, in UTC; `None` for a block.
    pub fn date(self) -> Option<NaiveDate> {
        let Moment::Time(seconds) = self else { return None };
        Some(DateTime::from_timestamp(seconds, 0)?.date_naive())
    }

    /// Returns the days since an earlier time; `None` for blocks.
    pub fn days_since(self, earlier: Moment) -> Option<f64> {
        let (Moment::Time(now), Moment::Time(then)) = (self, earlier) else { return None };
        Some((now - then) as f64 / 86_400.0)
    }
}

impl fmt::Display for Moment {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match *self {
            Moment::Block(number) => write!(out, "block {number}"),
            Moment::Time(seconds) => {
                match DateTime::from_timestamp(seconds, 0).unwrap_or_default().naive_utc() {
                    time if time.time() == NaiveTime::MIN => write!(out, "{}", time.date()),
                    time => write!(out, "{}T{}Z", time.date(), time.time()),
                }
            }
        }
    }
}
