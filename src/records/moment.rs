//! The times in a record: dates, Unix times and block numbers.

use chrono::{DateTime, NaiveDate, NaiveDateTime, NaiveTime};
use std::fmt;

/// Numbers from here on are Unix times (September 2001), and smaller ones block numbers.
const FIRST_UNIX_TIME: f64 = 1e9;

/// Unix times from here on are in milliseconds.
const FIRST_MILLISECOND_TIME: f64 = 1e12;

/// Formats that have one meaning.
const TIME_FORMATS: [&str; 6] =
    ["%Y-%m-%dT%H:%M:%S%.f", "%Y-%m-%d %H:%M:%S%.f", "%Y-%m-%dT%H:%M", "%Y-%m-%d %H:%M", "%d.%m.%Y %H:%M:%S", "%d.%m.%Y %H:%M"];
const DATE_FORMATS: [&str; 6] = ["%Y-%m-%d", "%Y/%m/%d", "%d.%m.%Y", "%d %B %Y", "%d-%B-%Y", "%B %d, %Y"];

/// When something happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Moment {
    Block(u64),
    /// Seconds since 1970, UTC.
    Time(i64),
}

impl Moment {
    /// Reads a cell, with the user's `strftime` format if there is one. A time without a zone is UTC.
    pub fn parse(text: &str, format: Option<&str>) -> Option<Moment> {
        if let Some(moment) = format.and_then(|format| parse_as(text, format)) {
            return Some(moment);
        } else if let Some(block) = text.strip_prefix("block ") {
            return block.parse().ok().map(Moment::Block);
        }
        match text.parse::<f64>() {
            Ok(number) if (0.0..FIRST_UNIX_TIME).contains(&number) => Some(Moment::Block(number as u64)),
            Ok(number) if (FIRST_UNIX_TIME..FIRST_MILLISECOND_TIME).contains(&number) => Moment::at(number as i64),
            Ok(number) if number >= FIRST_MILLISECOND_TIME => Moment::at((number / 1e3) as i64),
            Ok(_) => None,
            Err(_) => Moment::parse_date(text),
        }
    }

    /// Reads a date, with or without a time of day.
    pub fn parse_date(text: &str) -> Option<Moment> {
        if let Ok(time) =
            DateTime::parse_from_rfc3339(text).or_else(|_| DateTime::parse_from_str(text, "%Y-%m-%d %H:%M:%S%.f %#z"))
        {
            return Moment::at(time.timestamp());
        }
        let text = text.trim_end_matches(" UTC");
        TIME_FORMATS.iter().chain(&DATE_FORMATS).find_map(|format| parse_as(text, format))
    }

    /// Reads a date that is a number: `20240314`, or a spreadsheet's count of days, in which 1970 begins at 25 569.
    pub fn of_day_number(number: u64) -> Option<Moment> {
        match number {
            10_000..100_000 => Moment::at((number as i64 - 25_569) * 86_400),
            _ => parse_as(&number.to_string(), "%Y%m%d"),
        }
    }

    /// Returns the time, if it lies in the years 1000 to 9999: `01/02/03` is no date of the year 1.
    pub fn at(seconds: i64) -> Option<Moment> {
        (-30_610_224_000..253_402_300_800).contains(&seconds).then_some(Moment::Time(seconds))
    }

    /// Returns the days since an earlier time; `None` for blocks.
    pub fn days_since(self, earlier: Moment) -> Option<f64> {
        let (Moment::Time(now), Moment::Time(then)) = (self, earlier) else { return None };
        Some((now - then) as f64 / 86_400.0)
    }
}

fn parse_as(text: &str, format: &str) -> Option<Moment> {
    let date = || NaiveDate::parse_from_str(text, format).map(|date| date.and_time(NaiveTime::MIN));
    Moment::at(NaiveDateTime::parse_from_str(text, format).or_else(|_| date()).ok()?.and_utc().timestamp())
}

impl fmt::Display for Moment {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match *self {
            Moment::Block(number) => write!(out, "block {number}"),
            Moment::Time(seconds) => match DateTime::from_timestamp(seconds, 0).unwrap_or_default().naive_utc() {
                time if time.time() == NaiveTime::MIN => write!(out, "{}", time.date()),
                time => write!(out, "{}T{}Z", time.date(), time.time()),
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_with_one_meaning_is_read_and_written_back() {
        for (text, format, read) in [
            ("1681954050", None, Some("2023-04-20T01:27:30Z")),
            ("1681954050000", None, Some("2023-04-20T01:27:30Z")),
            ("2021-12-31T23:33:17.000+01:00", None, Some("2021-12-31T22:33:17Z")),
            ("2021-12-31 23:33:17.000 UTC", None, Some("2021-12-31T23:33:17Z")),
            ("31.12.2021", None, Some("2021-12-31")),
            ("3 March 2024", None, Some("2024-03-03")),
            ("22039802", None, Some("block 22039802")),
            ("01/02/2024", None, None),
            ("01/02/03", None, None),
            ("01/02/2024", Some("%d/%m/%Y"), Some("2024-02-01")),
            ("1e30", None, None),
            ("NaN", None, None),
        ] {
            let moment = Moment::parse(text, format);
            assert_eq!(moment.map(|moment| moment.to_string()).as_deref(), read, "{text}");
            assert_eq!(read.and_then(|read| Moment::parse(read, None)), moment, "{text}");
        }
    }
}
