//! Dates as the scenario file gives them: years of 365 days, regular meetings, and the periods of
//! limits.

use folkmoot_base::written::{Interval, IntervalUnit};
use folkmoot_engine::scenario::{Body, Limit, PerCalendar, Scenario};

const MONTHS: [&str; 12] =
    ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
const MONTH_LENGTHS: [u64; 12] = [31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
const DAY_MS: u64 = 86_400_000;

pub struct Calendar {
    file: toml::Table,
    tick_ms: u64,
    /// The day of the year, from 0, on which the run starts.
    first_day: u64,
}

/// Reads `"6 April"` or `"April"` as a month from 0 and a day from 1.
fn month_and_day(text: &str) -> (usize, u64) {
    let month = MONTHS
        .iter()
        .position(|name| text.to_lowercase().contains(name))
        .expect("a date names its month");
    (month, text.split(' ').find_map(|word| word.parse().ok()).unwrap_or(1))
}

fn day_of_year(month: usize, day: u64) -> u64 {
    MONTH_LENGTHS[..month].iter().sum::<u64>() + day.min(MONTH_LENGTHS[month]) - 1
}

/// Returns the number of the period, from 0, in which a tick ends. A month is a twelfth of a year.
pub fn period_number(every: Interval, scenario: &Scenario, tick: u32) -> u64 {
    let days_of_a_year = if every.unit == IntervalUnit::Months { 360 } else { 365 };
    let period = u64::from(every.length.ticks(scenario.clock).0) * 365;
    ((u64::from(tick) + 1) * days_of_a_year - 1) / period
}

impl Calendar {
    pub fn new(scenario: &Scenario) -> Calendar {
        let file: toml::Table = scenario.resolved.parse().expect("it is TOML");
        let (month, day) =
            file.get("starts_on").and_then(toml::Value::as_str).map_or((0, 1), month_and_day);
        Calendar { file, tick_ms: scenario.clock.tick_ms, first_day: day_of_year(month, day) }
    }

    fn day_of(&self, tick: u32) -> u64 {
        self.first_day + u64::from(tick) * self.tick_ms / DAY_MS
    }

    fn meets_regularly_on(&self, body: &Body, tick: u32) -> bool {
        let key = |key: &str| self.file.get("bodies")?.get(&body.name)?.get("meets")?.get(key);
        let Some(months) = key("months").and_then(toml::Value::as_array) else {
            let is_on_demand = key("special").is_some() && key("every").is_none();
            return !is_on_demand
                && body
                    .meets
                    .as_ref()
                    .is_some_and(|meets| (tick + 1).is_multiple_of(meets.every.0));
        };
        let day = key("day").and_then(toml::Value::as_integer).map_or(15, i64::unsigned_abs);
        let mut dates = months
            .iter()
            .filter_map(toml::Value::as_str)
            .map(|name| day_of_year(month_and_day(name).0, day));
        dates.any(|date| (self.day_of(tick)..self.day_of(tick + 1)).any(|day| day % 365 == date))
    }

    /// Returns the regular meeting later than `after` that is nearest to `due`, the earlier of two;
    /// `due` if there is none.
    pub fn nearest_meeting(&self, body: &Body, due: u32, after: u32) -> u32 {
        let year = (365 * DAY_MS / self.tick_ms) as u32;
        let reach = body.meets.as_ref().map_or(0, |meets| meets.every.0.max(year));
        let mut ticks =
            (0..=reach).flat_map(|distance| [due.saturating_sub(distance), due + distance]);
        ticks.find(|tick| *tick > after && self.meets_regularly_on(body, *tick)).unwrap_or(due)
    }

    /// Returns whether an earlier tick lies in the period of a limit that includes today.
    pub fn is_in_period(
        &self,
        limit: &Limit,
        scenario: &Scenario,
        earlier: u32,
        today: u32,
    ) -> bool {
        if let Some(every) = limit.every {
            let period = |tick| period_number(every, scenario, tick);
            return period(earlier) == period(today);
        }
        if let Some(within) = limit.within {
            let days_of_a_year = if within.unit == IntervalUnit::Months { 360 } else { 365 };
            return u64::from(today - earlier) * days_of_a_year
                < u64::from(within.length.ticks(scenario.clock).0) * 365;
        }
        let n_months = match limit.per.expect("a total has a period") {
            PerCalendar::Month => 1,
            PerCalendar::Quarter => 3,
            PerCalendar::HalfYear => 6,
            PerCalendar::Year => 12,
        };
        let (month, day) =
            limit.year_starts.map_or((0, 1), |date| month_and_day(&String::from(date)));
        let is_first_day = |date: u64| {
            (0..12)
                .step_by(n_months)
                .any(|later| day_of_year((month + later) % 12, day) == date % 365)
        };
        !(self.day_of(earlier) + 1..=self.day_of(today)).any(is_first_day)
    }
}
