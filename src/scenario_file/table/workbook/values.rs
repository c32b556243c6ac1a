//! The text of a cell: numbers with one meaning, and dates and times to the second.

use crate::input::MAX_CELL_BYTES;
use crate::table::Figure;
use chrono::{DateTime, Datelike, NaiveDateTime, NaiveTime};
use std::borrow::Cow;

const SECONDS_PER_DAY: i64 = 86_400;

/// The day number of 1 January 1970. Day 0 is 30 December 1899.
const UNIX_EPOCH_DAY: i64 = 25_569;

/// Appends `text` to a cell, but stops just past the limit on its length, so that a later check
/// still refuses the cell.
pub(super) fn append(cell: &mut String, text: &str) {
    let room = (MAX_CELL_BYTES + 1).saturating_sub(cell.len());
    *cell += (room..text.len()).find_map(|end| text.get(..end)).unwrap_or(text);
}

/// Writes a number with the 15 digits that spreadsheets show, and so that it has one meaning:
/// `1.234e0`, not `1.234`.
pub(super) fn format_number(number: f64) -> String {
    let text = format!("{number:.14e}").parse().unwrap_or(number).to_string();
    match text.trim_end_matches('0').len() {
        // The exponent shows that digits are lost, so that two long ids are not taken for one.
        12.. if number >= 1e15 => format!("{number:.14E}").replace('E', "E+"),
        _ if matches!(Figure::read(&text), Some(Figure::Two(..))) => text + "e0",
        _ => text,
    }
}

/// Writes a number that the file has as text. A whole number keeps all its digits.
pub(super) fn format_written_number(written: &str) -> Option<Cow<'_, str>> {
    if written.starts_with(|c| matches!(c, '1'..='9'))
        && written.bytes().all(|byte| byte.is_ascii_digit())
    {
        return Some(written.into());
    }
    Some(format_number(written.parse().ok()?).into())
}

/// Writes a time to the second: as a time of day on day 0, as a date at midnight, and otherwise as
/// both. `None` outside the years 1 to 9999.
pub(super) fn format_date(time: NaiveDateTime) -> Option<String> {
    let seconds = (time.and_utc().timestamp_millis() + 500).div_euclid(1000);
    let since_day_0 = seconds + UNIX_EPOCH_DAY * SECONDS_PER_DAY;
    if (0..SECONDS_PER_DAY).contains(&since_day_0) {
        return Some(format_duration(since_day_0));
    }

    let time = DateTime::from_timestamp(seconds, 0)?.naive_utc();
    let text =
        if time.time() == NaiveTime::MIN { time.date().to_string() } else { time.to_string() };
    (1..=9999).contains(&time.year()).then_some(text)
}

/// Writes a number of days as a time of day or a duration.
pub(super) fn format_days(days: f64) -> String {
    format_duration((days * SECONDS_PER_DAY as f64).round() as i64)
}

/// Writes a time of day or a duration: `09:30:00`, `36:00:00`.
fn format_duration(seconds: i64) -> String {
    let sign = if seconds < 0 { "-" } else { "" };
    let seconds = seconds.unsigned_abs();
    format!("{sign}{:02}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60)
}

/// Writes an ISO 8601 time without a zone as a day number would be written. Any other text stays.
pub(super) fn format_iso_date(text: &str) -> Cow<'_, str> {
    text.parse().ok().and_then(format_date).map_or(text.into(), Cow::Owned)
}

/// Writes an ISO 8601 duration such as `PT09H30M00S` or `P1DT12H`.
pub(super) fn format_iso_duration(text: &str) -> Option<String> {
    let (sign, unsigned) = text.strip_prefix('-').map_or((1.0, text), |rest| (-1.0, rest));
    let mut rest = unsigned.strip_prefix('P')?;
    let mut seconds = 0.0;
    for (unit, length) in [('D', 86_400.0), ('H', 3600.0), ('M', 60.0), ('S', 1.0)] {
        if let Some((count, after)) = rest.split_once(unit) {
            seconds += count.trim_start_matches('T').parse::<f64>().ok()? * length;
            rest = after;
        }
    }
    rest.is_empty().then(|| format_duration((sign * seconds).round() as i64))
}
