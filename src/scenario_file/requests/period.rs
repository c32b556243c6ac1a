//! The period that a list of requests covers.
//!
//! A year begins on `starts_on`, and is named by the year of that day. Requests within 365 days of
//! each other are one year, even across its start. A table that begins late or ends early may be an
//! export of a few months, or of a year with few requests; only its owner knows, and says so in
//! `covers`.

use crate::file::requests::{Covers, Day, RequestFile, YEAR_DAYS};
use crate::settings::DayOfYear;
use crate::settings::calendar::MONTHS;
use crate::table::{Choice, Question};
use chrono::{Datelike, NaiveDate};
use folkmoot_base::format::{count_of, money};
use folkmoot_base::units::Money;
use std::collections::{BTreeMap, BTreeSet};

/// The day of the year, from 0, that is 29 February in a leap year.
const LEAP_DAY: u32 = 59;

/// Fewer dates than these, as in a list of quarterly awards, show no period.
const MIN_DATES: usize = 5;

/// So many dates are enough for so many requests, as in a month of weekly payment runs.
const MIN_DATES_OF_MANY: usize = 3;
const MANY_REQUESTS: usize = 20;

/// Among so many dates, the longest gap is taken for that before one late row.
const MIN_DATES_WITH_STRAGGLER: usize = 10;

/// A table lacks a part of its years if more days than these lie before its first date and after
/// its last, and so many times the longest gap between two dates.
const MAX_MISSING_DAYS: u32 = 90;
const MAX_MISSING_GAPS: u32 = 4;

/// Returns the day of the year without leap days, from 0: 29 February counts as the 28th.
fn day_of_year(date: NaiveDate) -> u32 {
    date.ordinal0() - u32::from(date.leap_year() && date.ordinal0() >= LEAP_DAY)
}

impl Day {
    /// Returns the name of the year in which the day lies.
    pub(crate) fn year(self, starts_on: DayOfYear) -> i32 {
        self.0.year() - i32::from(day_of_year(self.0) < starts_on.0)
    }

    /// Returns the days since the first of some `years` began, as if they followed each other;
    /// `None` if the day lies in none of them. The years are in ascending order.
    pub(crate) fn days_into(self, years: &[i32], starts_on: DayOfYear) -> Option<u32> {
        let n_years_before = years.binary_search(&self.year(starts_on)).ok()? as u32;
        Some(
            n_years_before * YEAR_DAYS
                + (day_of_year(self.0) + YEAR_DAYS - starts_on.0) % YEAR_DAYS,
        )
    }

    /// Returns the day in words: `5 January`, or `5 January 2026`.
    fn in_words(self, has_year: bool) -> String {
        let words = format!("{} {}", self.0.day(), MONTHS[self.0.month0() as usize].0);
        if has_year { format!("{words} {}", self.0.year()) } else { words }
    }

    fn is_within_a_year_of(self, earlier: Day) -> bool {
        let [own, other] = [self, earlier].map(|day| (day.0.year(), day_of_year(day.0)));
        own < (other.0 + 1, other.1)
    }
}

/// The requests of one year.
#[derive(Clone, Copy)]
struct YearSummary {
    n_requests: usize,
    money: Money,
    first: Day,
    last: Day,
}

/// The dates of some requests, and of the record from which they come.
pub(crate) struct Dating {
    starts_on: DayOfYear,
    /// The years that have requests.
    years: BTreeMap<i32, YearSummary>,
    /// The dates of all rows of the table, chosen or not; empty for a list.
    recorded: BTreeSet<Day>,
}

impl Dating {
    pub(crate) fn of<'r>(
        requests: impl IntoIterator<Item = &'r RequestFile>,
        recorded: BTreeSet<Day>,
        starts_on: DayOfYear,
    ) -> Dating {
        let mut years = BTreeMap::new();
        for request in requests {
            let Some(day) = request.recorded() else { continue };
            let empty = YearSummary { n_requests: 0, money: Money(0), first: day, last: day };

            let summary = years.entry(day.year(starts_on)).or_insert(empty);
            summary.n_requests += 1;
            summary.money = Money(summary.money.0.saturating_add(request.cost().0));
            summary.first = summary.first.min(day);
            summary.last = summary.last.max(day);
        }
        Dating { starts_on, years, recorded }
    }

    /// Returns the years to play, in ascending order: those that are `wanted`, or else the only
    /// one. They are none if the requests lie within 365 days across the start of a year. Returns
    /// `None` if the user has to choose.
    pub(crate) fn years_to_play(&self, wanted: &[i32]) -> Option<Vec<i32>> {
        if !wanted.is_empty() {
            return Some(wanted.iter().copied().collect::<BTreeSet<i32>>().into_iter().collect());
        }
        match self.years.values().collect::<Vec<_>>()[..] {
            [] | [_] => Some(self.years.keys().copied().collect()),
            [first, .., last] => last.last.is_within_a_year_of(first.first).then(Vec::new),
        }
    }

    /// Returns the error message and its hint if a wanted year has no request. It may lack them
    /// only if another has some, and the record covers it.
    pub(crate) fn check_years(&self, wanted: &[i32]) -> Result<(), (String, String)> {
        let has_any = wanted.iter().any(|year| self.years.contains_key(year));
        let is_covered = |year: i32| {
            self.recorded.is_empty()
                || self.recorded.iter().any(|it| it.year(self.starts_on) == year)
        };
        let is_lacking =
            |year: &&i32| !has_any || !self.years.contains_key(year) && !is_covered(**year);
        let Some(year) = wanted.iter().find(is_lacking) else { return Ok(()) };

        let present: Vec<String> = self.years.keys().map(i32::to_string).collect();
        let message = format!("expected requests in each of the `years`, found none in {year}");
        Err((message, format!("there are requests in {}", folkmoot_base::format::list(&present))))
    }

    /// Asks which years to play. Their money is given in `currency`, or left out if that is `None`.
    pub(crate) fn question_on_years(&self, currency: Option<&str>) -> Question {
        let mut choices = Vec::new();
        for (&year, summary) in &self.years {
            let mut label = format!("{year}: {}", count_of(summary.n_requests, "row"));
            if let Some(currency) = currency.filter(|_| summary.money > Money(0)) {
                label += &format!(" ({})", money(currency, summary.money));
            }
            label += &format!(", {}", describe_dates(summary.first, summary.last));

            if let Some(covers) = self.covered_part(&[year]) {
                label += &format!("; if you choose only this year, add `covers = \"{covers}\"`");
            }
            choices.push(Choice::new(i64::from(year), label));
        }

        // The first and the last year of a longer record may be cut short without showing it.
        let inner = choices.len().checked_sub(2).filter(|at| *at > 0);
        let fullest = self.years.values().enumerate().max_by_key(|(_, it)| it.n_requests);
        choices[inner.or(fullest.map(|(at, _)| at)).unwrap_or(0)].is_proposed = true;

        let mut text = "Which years should be played?".to_owned();
        if let Some(covers) = self.covered_part(&Vec::from_iter(self.years.keys().copied())) {
            text += &format!(" If you choose all, add `covers = \"{covers}\"`.");
        }
        Question { text, key: vec!["years".to_owned()], choices, takes_several: true }
    }

    /// Asks which period the table covers, if it lacks a part of the years that are played.
    pub(crate) fn question_on_covers(&self, years: &[i32]) -> Option<Question> {
        let part = self.covered_part(years)?;
        let whole = Covers { n_months: 12 * years.len().max(1) as u32 };
        let days = self.recorded_days(years);
        let dates = describe_dates(days.first()?.1, days.last()?.1);

        let choices = vec![
            Choice::new(
                part.to_string(),
                format!("just {part}; assume that the others are similar"),
            ),
            Choice::new(whole.to_string(), format!("{whole}; there were no other requests")),
        ];
        let text = format!("The rows run {dates}. Which period does the table cover?");
        Some(Question { text, key: vec!["covers".to_owned()], choices, takes_several: false })
    }

    /// Returns the error message and its hint if the requests of the years that are played span
    /// more than `cycle_days`.
    pub(crate) fn check_covers(
        &self,
        years: &[i32],
        cycle_days: u32,
    ) -> Result<(), (String, String)> {
        let years = self.named_years(years);
        let played = self.years.iter().filter(|(year, _)| years.contains(year));
        let ends: Vec<Day> = played.flat_map(|(_, it)| [it.first, it.last]).collect();
        let (Some(&first), Some(&last)) = (ends.first(), ends.last()) else { return Ok(()) };

        let [from, to] =
            [first, last].map(|day| day.days_into(&years, self.starts_on).unwrap_or(0));
        if to - from < cycle_days {
            return Ok(());
        }
        let dates = describe_dates(first, last);
        let message = format!("expected requests within the time of `covers`, found them {dates}");
        Err((message, format!("write `covers = \"{}\"`", self.months_from(first, last, &years))))
    }

    /// Returns the years in which the played requests lie.
    fn named_years(&self, played: &[i32]) -> Vec<i32> {
        if played.is_empty() { self.years.keys().copied().collect() } else { played.to_vec() }
    }

    /// Returns the table's dates within the years that are played, each with its day of a run.
    fn recorded_days(&self, played: &[i32]) -> Vec<(u32, Day)> {
        let years = self.named_years(played);
        let in_run = |day: &Day| Some((day.days_into(&years, self.starts_on)?, *day));
        self.recorded.iter().filter_map(in_run).collect()
    }

    /// Returns the months that the table has rows of, if it lacks a part of the years that are
    /// played. A year that the table enters from the one before lacks nothing at its start.
    fn covered_part(&self, played: &[i32]) -> Option<Covers> {
        let days = self.recorded_days(played);
        let &(from, first) = days.first()?;
        let &(to, last) = days.last()?;
        let n_days = played.len().max(1) as u32 * YEAR_DAYS;

        let n_missing = if played.is_empty() {
            n_days.saturating_sub(to - from + 1)
        } else {
            let before = if self.recorded.first() == Some(&first) { from } else { 0 };
            before + if self.recorded.last() == Some(&last) { n_days - to - 1 } else { 0 }
        };
        if n_missing <= MAX_MISSING_DAYS
            || n_missing <= MAX_MISSING_GAPS * self.usual_gap(first, last)?
        {
            return None;
        }

        // A statement from the middle of one month to that of the next covers one, not two.
        let of_calendar = self.months_from(first, last, &self.named_years(played)).n_months;
        let mean_gap = (to - from).checked_div(days.len() as u32 - 1).unwrap_or(0);
        let rounded = (12 * (to - from + mean_gap) + YEAR_DAYS / 2) / YEAR_DAYS;
        let fits = |n_months: &u32| Covers { n_months: *n_months }.days_from(first) > to - from;
        Some(Covers { n_months: (rounded.max(1)..of_calendar).find(fits).unwrap_or(of_calendar) })
    }

    /// Returns the longest gap that the table usually has between two dates, from a year before
    /// `first` to a year after `last`; `None` if it has too few dates to tell.
    fn usual_gap(&self, first: Day, last: Day) -> Option<u32> {
        let is_near = |day: &Day| first.is_within_a_year_of(*day) && day.is_within_a_year_of(last);
        let days: Vec<Day> = self.recorded.iter().copied().filter(is_near).collect();
        let has_many = self.years.values().map(|it| it.n_requests).sum::<usize>() >= MANY_REQUESTS;
        if days.len() < if has_many { MIN_DATES_OF_MANY } else { MIN_DATES } {
            return None;
        }

        let gaps = days.array_windows().map(|[one, next]| (next.0 - one.0).num_days() as u32);
        let mut gaps: Vec<u32> = gaps.collect();
        gaps.sort_unstable();
        gaps.into_iter().nth_back(usize::from(days.len() >= MIN_DATES_WITH_STRAGGLER))
    }

    /// Returns the months from that of one day to that of another, within some years.
    fn months_from(&self, first: Day, last: Day, years: &[i32]) -> Covers {
        let month = |day: Day| 12 * day.0.year() + day.0.month0() as i32;
        let between = first.year(self.starts_on)..last.year(self.starts_on);
        let n_skipped_years = between.filter(|year| !years.contains(year)).count() as i32;
        Covers { n_months: (month(last) - month(first) + 1 - 12 * n_skipped_years) as u32 }
    }
}

/// Describes the first and the last of some dates, with their years if those differ.
fn describe_dates(first: Day, last: Day) -> String {
    describe_span(first, last, first.0.year() != last.0.year())
}

/// Describes the first and the last of some dates: `from 5 January to 18 December`.
pub(super) fn describe_span(first: Day, last: Day, has_year: bool) -> String {
    if first == last {
        return format!("on {}", first.in_words(has_year));
    }
    format!("from {} to {}", first.in_words(has_year), last.in_words(has_year))
}
