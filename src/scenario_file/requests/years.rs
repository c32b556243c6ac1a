//! Divides requests into years, which begin on `starts_on` and are named by the year of that day.

use crate::file::requests::{Day, RequestFile};
use crate::problem::Problem;
use crate::settings::DayOfYear;
use chrono::{Datelike, NaiveDate};
use folkmoot_base::format::{self, count_of, money};
use folkmoot_base::units::Money;
use std::collections::{BTreeMap, BTreeSet};

/// The days of every year of a run.
pub(super) const YEAR_DAYS: u32 = 365;

/// The most years that an error lists.
const MAX_LISTED_YEARS: usize = 50;

/// The day of the year, from 0, that is 29 February in a leap year.
const LEAP_DAY: u32 = 59;

/// Returns the day of the year without leap days, from 0: 29 February counts as the 28th.
fn day_of_year(date: NaiveDate) -> u32 {
    date.ordinal0() - u32::from(date.leap_year() && date.ordinal0() >= LEAP_DAY)
}

impl Day {
    /// Returns the name of the year in which the day lies.
    pub(crate) fn year(self, starts_on: DayOfYear) -> i32 {
        self.0.year() - i32::from(day_of_year(self.0) < starts_on.0)
    }

    /// Returns the days since its year began, 0 to 364.
    pub(super) fn days_into_year(self, starts_on: DayOfYear) -> u32 {
        (day_of_year(self.0) + YEAR_DAYS - starts_on.0) % YEAR_DAYS
    }
}

/// The requests of one year.
#[derive(Clone, Copy, Debug)]
pub struct YearSummary {
    /// The year of the day on which the year begins.
    pub year: i32,
    n_requests: usize,
    money: Money,
    first: Day,
    last: Day,
}

impl YearSummary {
    /// Sums up each year that has requests, in ascending order.
    pub(crate) fn all_of<'r>(
        requests: impl IntoIterator<Item = &'r RequestFile>,
        starts_on: DayOfYear,
    ) -> Vec<YearSummary> {
        let mut years = BTreeMap::new();
        for request in requests {
            let Some(day) = request.recorded() else { continue };
            let year = day.year(starts_on);
            let empty = YearSummary { year, n_requests: 0, money: Money(0), first: day, last: day };

            let summary = years.entry(year).or_insert(empty);
            summary.n_requests += 1;
            summary.money = Money(summary.money.0.saturating_add(request.cost().0));
            summary.first = summary.first.min(day);
            summary.last = summary.last.max(day);
        }
        years.into_values().collect()
    }

    /// Describes the year: `2026: 59 requests for $99 583, from 2026-01-01 to 2026-05-31`.
    pub fn describe(&self, currency: &str) -> String {
        format!(
            "{}: {} for {}, from {} to {}",
            self.year,
            count_of(self.n_requests, "request"),
            money(currency, self.money),
            self.first.0,
            self.last.0
        )
    }
}

/// Returns the years to play, in ascending order: those that are `wanted`, or else the only one.
/// `present` sums up the requests. A wanted year may lack them if `is_covered` says that the record
/// covers it, and another has some. `problem` places a message.
///
/// # Errors
/// If no year is wanted and there are several, or a wanted year lacks requests otherwise.
pub(crate) fn choose(
    present: &[YearSummary],
    wanted: &[i32],
    is_covered: &dyn Fn(i32) -> bool,
    currency: &str,
    problem: &dyn Fn(String) -> Problem,
) -> Result<Vec<i32>, Box<Problem>> {
    let refusal = |message: String, hint: String| {
        let listing =
            present.iter().take(MAX_LISTED_YEARS).map(|it| it.describe(currency)).collect();
        Box::new(Problem { listing, ..problem(message).hint(hint) })
    };

    let has_requests = |year: &i32| present.iter().any(|summary| summary.year == *year);
    let has_any = wanted.iter().any(has_requests);
    let is_lacking = |year: &&i32| !(has_requests(year) || has_any && is_covered(**year));
    if let Some(year) = wanted.iter().find(is_lacking) {
        let message = format!("expected requests in each of the `years`, found none in {year}");
        return Err(refusal(message, "choose among these years:".to_owned()));
    }

    if let ([], [first, .., last]) = (wanted, present) {
        let n_years = format::count(present.len());
        let message =
            format!("expected the requests of one year, or `years`, found {n_years} years");
        let fullest = present.iter().max_by_key(|summary| summary.n_requests).unwrap_or(last);
        let mut hint = format!("choose whole years, as in `years = [{}]`:", fullest.year);
        if let Some(start) = start_of_one_year(first.first, last.last) {
            let start = String::from(start);
            hint = format!("make them one year with `starts_on = \"{start}\"`, or {hint}");
        }
        return Err(refusal(message, hint));
    }

    let only = present.iter().map(|summary| summary.year).filter(|_| wanted.is_empty());
    Ok(only.chain(wanted.iter().copied()).collect::<BTreeSet<i32>>().into_iter().collect())
}

/// Returns a start of the year under which two days lie in one year, if there is any: the first of
/// the earlier day's month, or else that day.
fn start_of_one_year(first: Day, last: Day) -> Option<DayOfYear> {
    let starts = [first.0.with_day(1)?, first.0].map(|date| DayOfYear(day_of_year(date)));
    starts.into_iter().find(|start| first.year(*start) == last.year(*start))
}
