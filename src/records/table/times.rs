//! Reads a cell as a time: a date, a Unix time, a spreadsheet's day number or a block.

use super::columns::Clock;
use super::{Row, Writer, plain_name};
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::Figure;
use folkmoot_scenario_file::table::moment::{Moment, Orders, Written, Zone, time_of_day};

/// The largest block or position in one. Larger numbers could be rounded as they are read.
const MAX_INDEX: u64 = 999_999_999_999_999;

const FORMAT_HINT: &str = "write `2024-01-31 18:00`, or put its format at the top of the mapping: `time_format = \"%d/%m/%Y %H:%M\"`";

const CLOCK_HINT: &str = "a time of day needs a date: under `[ballots]` in a mapping, name a column of dates as `time` and this one \
                          as `time_of_day`, or name this one only under `ignore`";

const ORDER_HINT: &str = "its column does not show the order of day, month and year; put it at the top of the mapping: \
                          `time_format = \"%d/%m/%Y\"` or `time_format = \"%m/%d/%Y\"`";

const ZONE_HINT: &str = "replace the name by the zone's offset from UTC, such as `+01:00`";

impl Row<'_> {
    /// Reads a cell as a time or a block. Returns `None` for an empty cell or 0, which contracts
    /// write for a time that has not come.
    pub(crate) fn moment(
        &self,
        column: impl Into<Option<usize>>,
    ) -> Result<Option<Moment>, Problems> {
        let Some((column, text)) = self.filled(column.into()).filter(|(_, text)| *text != "0")
        else {
            return Ok(None);
        };

        // Most programs write RFC 3339, for which chrono has a faster parser.
        if let (None, Ok(time)) =
            (self.table.notation.time_format, chrono::DateTime::parse_from_rfc3339(text))
            && let Some(moment) = Moment::at(time.timestamp())
        {
            return Ok(Some(moment));
        }

        let is_plain_number = self.table.notation.time_format.is_none()
            && text.bytes().all(|byte| byte.is_ascii_digit());
        let moment = if let Some(block) = text.strip_prefix("block ") {
            // A float would round the last digits of a long number.
            let whole = block.parse().ok().map(Moment::Block);
            whole.or_else(|| self.figure(column, block).and_then(Moment::of_block))
        } else if let Some(written) = if is_plain_number { None } else { self.table.written(text) }
        {
            Moment::at(self.seconds(column, &written)?)
        } else {
            match self.figure(column, text) {
                Some(0.0) => return Ok(None),
                Some(number) => self.moment_of_number(column, number),
                None => Moment::of_digits(text),
            }
        };

        let hint = || if time_of_day(text).is_some() { CLOCK_HINT } else { FORMAT_HINT };
        moment.map(Some).ok_or_else(|| self.error(column, "a date or time", hint()))
    }

    /// Reads the number of a block, or a position in one.
    pub(crate) fn index(&self, column: Option<usize>) -> Result<Option<u64>, Problems> {
        let Some((column, text)) = self.filled(column).filter(|(_, text)| !text.starts_with('{'))
        else {
            return Ok(None);
        };
        match self.figure(column, text).and_then(Moment::of_block) {
            Some(Moment::Block(number)) if number <= MAX_INDEX => Ok(Some(number)),
            Some(Moment::Block(_)) => {
                Err(self.error(column, "at most 15 digits", "check it against the source"))
            }
            _ => Err(self.error(column, "a whole number", "write it in digits alone")),
        }
    }

    fn figure(&self, column: usize, text: &str) -> Option<f64> {
        if let Some(digits) = text.strip_prefix("0x") {
            // Etherscan writes zero as `0x`.
            return u64::from_str_radix(if digits.is_empty() { "0" } else { digits }, 16)
                .ok()
                .map(|number| number as f64);
        } else if let Ok(number) = text.parse::<u64>() {
            return Some(number as f64);
        }
        // Times and blocks have more than six digits, which is all that a spreadsheet keeps beside
        // an exponent.
        if text.contains("E+") && text.len() <= 11 {
            self.warn_of_rounding(column);
        }
        // No time is a number below 1000 with three decimals.
        let digits = match Figure::read(text)? {
            Figure::One(digits, _) => digits,
            Figure::Two(whole, _, behind) => whole + &behind,
        };
        digits.parse().ok()
    }

    fn moment_of_number(&self, column: usize, number: f64) -> Option<Moment> {
        if number >= Moment::FIRST_UNIX_TIME {
            return Moment::of_unix_time(number);
        }
        let clock = *self.table.surveys[column].clock.get_or_init(|| self.clock(column));
        if clock == Clock::Blocks || clock == Clock::Unknown && !self.table.has_day_numbers(column)
        {
            return Moment::of_block(number);
        }
        let moment = Moment::of_day_number(number)?;
        if clock == Clock::Unknown && !self.table.surveys[column].has_note.replace(true) {
            let message = format!("reading `{}` as the date {moment}", self.text(column));
            self.table.note(message, "if the numbers are blocks, put `block` into their heading");
        }
        Some(moment)
    }

    fn clock(&self, column: usize) -> Clock {
        let heading = plain_name(&self.table.columns[column]);
        let has = |words: &[&str]| words.iter().any(|word| heading.contains(word));
        if has(&["date"]) {
            Clock::Dates
        } else if has(&["time", "created"]) {
            Clock::Unknown
        } else if has(&["block", "height"]) || self.table.writer.get() == Writer::Export {
            Clock::Blocks
        } else {
            Clock::Unknown
        }
    }

    fn seconds(&self, column: usize, written: &Written) -> Result<i64, Problems> {
        if let Zone::Named(name) = written.zone {
            if !self.table.has_one_zone(column, name) {
                return Err(self.error(
                    column,
                    "zones with known offsets, or the same zone throughout,",
                    ZONE_HINT,
                ));
            } else if !self.table.surveys[column].has_warning.replace(true) {
                self.table.warn(
                    format!(
                        "times in the zone `{name}` are kept as written, and not converted to UTC"
                    ),
                    ZONE_HINT,
                );
            }
        }

        let given = self.table.notation.time_format.map_or(Orders::ALL, Orders::of_format);
        if let Some(seconds) = written.under(given) {
            return Ok(seconds);
        } else if given != Orders::ALL || !written.is_date() {
            return Err(self.error(column, "a date or time", FORMAT_HINT));
        }

        written
            .under(self.table.orders(column))
            .ok_or_else(|| self.error(column, "an unambiguous date", ORDER_HINT))
    }
}
