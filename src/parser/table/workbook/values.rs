//! The text of a cell: numbers with one meaning, dates and times to the second, and the texts that
//! cells share.

use super::{MAX_TEXT_BYTES, MAX_WORKBOOK_CELLS, Refusal};
use crate::input::MAX_CELL_BYTES;
use crate::table::Figure;
use chrono::{DateTime, Datelike, NaiveTime};
use std::borrow::Cow;
use std::collections::BTreeMap;

const SECONDS_PER_DAY: i64 = 86_400;

/// The day number of 1 January 1970. Day 0 is 30 December 1899.
const UNIX_EPOCH_DAY: i64 = 25_569;

/// Styles, and number formats, beyond which a file is damaged. Excel allows 65 490.
const MAX_STYLES: usize = 1_000_000;

/// What a number stands for, by the format of its cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Meaning {
    Number,
    Date,
    Duration,
}

impl Meaning {
    /// Reads a format such as `0.00 "days"` or `[$-409]d/m/yy`, up to its part for negative
    /// numbers.
    fn of_format(format: &str) -> Meaning {
        let mut letters = format.chars().map(|c| c.to_ascii_lowercase());
        let mut meaning = Meaning::Number;
        while let Some(letter) = letters.next() {
            match letter {
                ';' => break,
                '#' => return Meaning::Number,
                'd' | 'm' | 'y' | 'h' | 's' => meaning = Meaning::Date,
                '\\' | '_' | '*' => _ = letters.next(),
                '"' => _ = letters.find(|c| *c == '"'),
                '[' => {
                    let inner = letters.by_ref().take_while(|c| *c != ']');
                    if inner.map(|c| "hms".contains(c)).reduce(|a, b| a && b) == Some(true) {
                        return Meaning::Duration;
                    }
                }
                _ => {}
            }
        }
        // Some programs write the German name of the format `General`.
        if format.eq_ignore_ascii_case("standard") { Meaning::Number } else { meaning }
    }

    fn of_built_in_format(id: u32) -> Meaning {
        match id {
            14..=22 | 27..=36 | 45 | 47 | 50..=58 => Meaning::Date,
            46 => Meaning::Duration,
            _ => Meaning::Number,
        }
    }
}

/// The styles, number formats and shared texts that the cells of an Excel workbook refer to by
/// index.
#[derive(Default)]
pub(super) struct Shared {
    /// Whether day 0 is 1 January 1904.
    pub counts_from_1904: bool,
    /// Whether the program that wrote the file left its formulas to be calculated on opening. It
    /// may have stored 0 for each.
    pub is_uncalculated: bool,
    formats: BTreeMap<u32, Meaning>,
    /// The id of each style's format.
    styles: Vec<u32>,
    texts: String,
    text_ends: Vec<u32>,
}

impl Shared {
    pub(crate) fn add_format(&mut self, id: u32, format: &str) -> Result<(), Refusal> {
        self.formats.insert(id, Meaning::of_format(format));
        if self.formats.len() > MAX_STYLES { Err(Refusal::Damaged) } else { Ok(()) }
    }

    pub(crate) fn add_style(&mut self, format_id: u32) -> Result<(), Refusal> {
        self.styles.push(format_id);
        if self.styles.len() > MAX_STYLES { Err(Refusal::Damaged) } else { Ok(()) }
    }

    pub(crate) fn add_text(&mut self, text: &str) -> Result<(), Refusal> {
        if self.text_ends.len() == MAX_WORKBOOK_CELLS {
            return Err(Refusal::Cells);
        } else if self.texts.len() + text.len() > MAX_TEXT_BYTES {
            return Err(Refusal::Text);
        }
        self.texts += text;
        self.text_ends.push(self.texts.len() as u32);
        Ok(())
    }

    pub(crate) fn text(&self, index: u32) -> Result<&str, Refusal> {
        let end = *self.text_ends.get(index as usize).ok_or(Refusal::Damaged)?;
        let start = index.checked_sub(1).map_or(0, |previous| self.text_ends[previous as usize]);
        Ok(&self.texts[start as usize..end as usize])
    }

    fn meaning(&self, style: u32) -> Meaning {
        let of_format =
            |id: &u32| self.formats.get(id).copied().unwrap_or(Meaning::of_built_in_format(*id));
        self.styles.get(style as usize).map_or(Meaning::Number, of_format)
    }

    /// Writes a number as its style has it: a day number must not pass for an amount.
    pub(crate) fn number(&self, number: f64, style: u32) -> String {
        let to_seconds = |days: f64| (days * SECONDS_PER_DAY as f64).round() as i64;
        let text = match self.meaning(style) {
            _ if !number.is_finite() => None,
            Meaning::Number => None,
            Meaning::Duration => Some(format_duration(to_seconds(number))),
            Meaning::Date if (0.0..1.0).contains(&number) => {
                Some(format_duration(to_seconds(number)))
            }
            Meaning::Date if self.counts_from_1904 => format_date(to_seconds(number + 1462.0)),
            // Excel counts a 29 February 1900.
            Meaning::Date if (1.0..60.0).contains(&number) => format_date(to_seconds(number + 1.0)),
            Meaning::Date => format_date(to_seconds(number)),
        };
        text.unwrap_or_else(|| format_number(number))
    }

    /// Writes a number that the file has as text, like [`Shared::number`]. `None` if it is no
    /// number.
    pub(crate) fn written_number<'t>(&self, written: &'t str, style: u32) -> Option<Cow<'t, str>> {
        match self.meaning(style) {
            Meaning::Number => format_written_number(written),
            _ => Some(self.number(written.parse().ok()?, style).into()),
        }
    }
}

/// Appends `text` to a cell, but stops just past the limit on its length, so that a later check
/// still refuses the cell.
pub(super) fn append(cell: &mut String, text: &str) {
    let room = (MAX_CELL_BYTES + 1).saturating_sub(cell.len());
    *cell += (room..text.len()).find_map(|end| text.get(..end)).unwrap_or(text);
}

/// Writes a number with the 15 digits that spreadsheets show, and so that it has one meaning:
/// `1.234e0`, not `1.234`.
fn format_number(number: f64) -> String {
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

/// Writes the seconds since day 0 as a date, with its time of day unless that is midnight. `None`
/// outside the years 1 to 9999.
fn format_date(seconds: i64) -> Option<String> {
    let time = DateTime::from_timestamp(seconds.checked_sub(UNIX_EPOCH_DAY * SECONDS_PER_DAY)?, 0)?
        .naive_utc();
    let text =
        if time.time() == NaiveTime::MIN { time.date().to_string() } else { time.to_string() };
    (1..=9999).contains(&time.year()).then_some(text)
}

/// Writes a time of day or a duration: `09:30:00`, `36:00:00`.
fn format_duration(seconds: i64) -> String {
    let sign = if seconds < 0 { "-" } else { "" };
    let seconds = seconds.unsigned_abs();
    format!("{sign}{:02}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60)
}

/// Writes an ISO 8601 time without a zone as a day number would be written. Any other text stays.
pub(super) fn format_iso_date(text: &str) -> Cow<'_, str> {
    let reformat = |time: chrono::NaiveDateTime| {
        let seconds = (time.and_utc().timestamp_millis() + 500).div_euclid(1000)
            + UNIX_EPOCH_DAY * SECONDS_PER_DAY;
        if (0..SECONDS_PER_DAY).contains(&seconds) {
            Some(format_duration(seconds))
        } else {
            format_date(seconds)
        }
    };
    text.parse().ok().and_then(reformat).map_or(text.into(), Cow::Owned)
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
