//! The part of a run whose requests reports count.
//!
//! A run begins with an empty queue and ends with a full one, and neither is a habit of the
//! organisation. So a request counts by the day on which it was made: only if it had the time for
//! its route, and only in whole cycles of the calendar.

use crate::control::bands;
use crate::scenario::{Dates, Kind, Meetings, RequestDates, Scenario, Schedule, Source};
use folkmoot_base::rules::route;
use folkmoot_base::rules::route::{Next, Stage};
use folkmoot_base::units::{DAYS_PER_YEAR, Tick, Ticks};
use std::iter::successors;
use std::ops::Range;

/// Dates are evenly spaced if no gap exceeds their mean by this factor. Months differ by less.
const MAX_UNEVENNESS: f64 = 1.1;

/// No month begins further than this from where twelve equal months would put it.
const MAX_SHIFT_DAYS: f64 = 4.0;

/// The span of a run in which a request of one kind must be submitted to count in reports.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CountedPeriod {
    /// The index of the kind of decision, if all its requests are listed.
    listed_kind: Option<usize>,
    start: Tick,
    /// The first tick that is left out.
    end: Tick,
    /// The longest cycle of the kind's meetings, submission windows, dated arrivals and rounds, in
    /// days; the length of one tick without any.
    pub cycle_days: f64,
    /// Whether the run has room for a whole cycle and its decisions.
    pub is_whole: bool,
}

impl CountedPeriod {
    /// Returns the counted period of each kind of decision, in the order of the scenario.
    pub fn of_kinds(scenario: &Scenario) -> Vec<CountedPeriod> {
        (0..scenario.kinds.len()).map(|kind| CountedPeriod::of(scenario, kind)).collect()
    }

    /// Returns the counted period of the kind at this index: the whole calendar cycles after the
    /// warm-up whose requests have time for their route. If no whole cycle fits, the period covers
    /// the requests that had time, or else all requests after the warm-up.
    pub fn of(scenario: &Scenario, kind: usize) -> CountedPeriod {
        let whole_run = CountedPeriod::after_warm_up(scenario, kind);
        let start = whole_run.start;

        let mut too_late = whole_run.end;
        let mut cycle: f64 = 1.0;
        let mut listed_cycle: f64 = 0.0;
        for (.., rules) in scenario.all_versions() {
            if let Some(timetable) = Timetable::of(rules, kind) {
                too_late = too_late.min(timetable.first_tick_too_late());
                cycle = cycle.max(timetable.cycle_ticks());
                listed_cycle = listed_cycle.max(timetable.listed_ticks());
            }
        }

        // A run that plays a table only once has no requests to spare, and counts all that had
        // time.
        if listed_cycle < f64::from(too_late.since(start).0) + 0.49 {
            cycle = cycle.max(listed_cycle);
        }

        // A cycle need not be a whole number of ticks, so half a tick is allowed for rounding.
        let n_cycles = ((f64::from(too_late.since(start).0) + 0.49) / cycle).floor();
        let is_whole = n_cycles >= 1.0;
        let end = if is_whole {
            let end = start + Ticks((n_cycles * cycle).round() as u32);
            with_usual_dates(scenario, kind, start..end, too_late)
        } else if too_late > start {
            too_late
        } else {
            whole_run.end
        };
        CountedPeriod {
            end,
            cycle_days: cycle * scenario.clock.days_per_tick(),
            is_whole,
            ..whole_run
        }
    }

    fn after_warm_up(scenario: &Scenario, kind: usize) -> CountedPeriod {
        CountedPeriod {
            listed_kind: scenario.listed_streams(&scenario.kinds[kind].name).map(|_| kind),
            start: Tick(0) + scenario.warm_up,
            end: Tick(0) + scenario.horizon,
            cycle_days: 0.0,
            is_whole: true,
        }
    }

    /// Returns whether a request that was made at this tick counts.
    pub(super) fn contains(&self, submitted: Tick) -> bool {
        (self.start..self.end).contains(&submitted)
    }

    /// Returns the period's length in days.
    pub fn days(&self, scenario: &Scenario) -> f64 {
        scenario.clock.days(self.end.since(self.start))
    }

    /// Returns the period's length in years. Listed requests come in seasons, so for them it is the
    /// number of years' requests that the period holds.
    pub fn years(&self, scenario: &Scenario) -> f64 {
        self.years_before(scenario, self.end)
    }

    /// Returns the length in years of the part of the period that lies before a tick.
    pub(super) fn years_before(&self, scenario: &Scenario, tick: Tick) -> f64 {
        let end = self.end.min(tick);
        let Some(kind) = self.listed_kind else {
            return scenario.clock.days(end.since(self.start)) / DAYS_PER_YEAR;
        };

        let streams = scenario.sources.iter().filter(|source| source.kind.idx() == kind);
        let n_before = |tick: Tick| -> u64 {
            let ms = u64::from(tick.0).saturating_mul(scenario.clock.tick_ms);
            streams.clone().filter_map(Source::list).map(|list| list.n_within(ms)).sum()
        };
        let per_year: f64 = streams.clone().map(Source::per_year).sum();
        n_before(end).saturating_sub(n_before(self.start)) as f64 / per_year
    }
}

/// Moves the end of a period by a few days, if that gives it the usual number of the requests that
/// come by the calendar. Months differ in length, so six quarters can otherwise hold seven dates.
fn with_usual_dates(scenario: &Scenario, kind: usize, period: Range<Tick>, latest: Tick) -> Tick {
    let own = scenario.sources.iter().filter(|it| it.kind.idx() == kind);
    let dated = own.filter_map(|source| Some((source.per_day, source.dates.months()?)));
    if dated.clone().next().is_none() {
        return period.end;
    }

    let days = scenario.clock.days(period.end.since(period.start));
    let n_wrong = |end: Tick| -> usize {
        let off = |(per_day, dates): (f64, &Dates)| {
            let first = next_date(Some(dates), period.start);
            let after =
                |date: &Tick| (*date < end).then(|| next_date(Some(dates), *date + Ticks(1)));
            let n_dates = successors(Some(first), after).filter(|date| *date < end).count();
            n_dates.abs_diff((per_day * days).round() as usize)
        };
        dated.clone().map(off).sum()
    };
    if n_wrong(period.end) == 0 {
        return period.end;
    }

    let reach = (MAX_SHIFT_DAYS / scenario.clock.days_per_tick()).ceil() as u32;
    let ends = period.end.0.saturating_sub(reach).max(period.start.0 + 1)
        ..=(period.end.0 + reach).min(latest.0.max(period.end.0));
    let best = ends.min_by_key(|end| (n_wrong(Tick(*end)), end.abs_diff(period.end.0)));
    best.map_or(period.end, Tick)
}

/// When the honest requests of one kind come and can be decided, under one version of the rules.
struct Timetable<'s> {
    rules: &'s Scenario,
    kind: &'s Kind,
    sources: Vec<&'s Source>,
}

impl<'s> Timetable<'s> {
    /// Returns the timetable of a kind; `None` if no stream brings honest requests of that kind.
    fn of(rules: &'s Scenario, kind: usize) -> Option<Timetable<'s>> {
        let is_own = |it: &&Source| it.kind.idx() == kind && it.per_day > 0.0;
        let sources: Vec<&Source> = rules.sources.iter().filter(is_own).collect();
        (!sources.is_empty()).then_some(Timetable { rules, kind: &rules.kinds[kind], sources })
    }

    /// Returns the first tick on which a request can arrive that may still be open when the run
    /// ends, even without queues or missed quorums; the horizon if there is no such tick.
    fn first_tick_too_late(&self) -> Tick {
        let horizon = Tick(0) + self.rules.horizon;
        let mut too_late = horizon;

        for band in bands(&self.kind.route) {
            let entered = route::reachable_or_referred(&self.kind.route, band.cost());
            let stages: Vec<&Stage> = entered.iter().map(|id| &self.kind.route[id.idx()]).collect();

            let mut in_time_before = Tick(0);
            while in_time_before < too_late {
                let middle = Tick(u32::midpoint(in_time_before.0, too_late.0));
                if self.latest_end(&stages, middle) <= horizon {
                    in_time_before = middle + Ticks(1);
                } else {
                    too_late = middle;
                }
            }
        }

        let next_requests = self.sources.iter().map(|it| self.next_request(it, too_late));
        next_requests.fold(horizon, Tick::min)
    }

    /// Returns the first tick, from `from` on, in which a stream can bring a request.
    fn next_request(&self, source: &Source, from: Tick) -> Tick {
        match &source.dates {
            RequestDates::Rate => from,
            RequestDates::Months(dates) => next_date(Some(dates), from),
            RequestDates::Listed(list) => {
                let tick_ms = self.rules.clock.tick_ms;
                let n_earlier = list.n_within(u64::from(from.0).saturating_mul(tick_ms));
                let number = u32::try_from(n_earlier).unwrap_or(u32::MAX);
                u32::try_from(list.time_ms(number) / tick_ms).map_or(Tick::NEVER, Tick)
            }
        }
    }

    /// Returns the ticks after which the longest list of requests starts again; 0 without a list.
    fn listed_ticks(&self) -> f64 {
        let days = self.sources.iter().filter_map(|it| Some(it.list()?.cycle_days())).max();
        f64::from(days.unwrap_or(0)) / self.rules.clock.days_per_tick()
    }

    /// Returns the tick by whose start a request has left these stages, if it meets no queue and
    /// every meeting has its quorum.
    fn latest_end(&self, stages: &[&Stage], submitted: Tick) -> Tick {
        let mut now = next_date(self.kind.windows.as_ref(), submitted);

        for stage in stages.iter().filter(|stage| !stage.is_at_same_meeting) {
            let longest = now + self.rules.max_stage_duration(stage);
            let meetings =
                self.calendars(stage).map(|it| it.next_regular(now + it.convening.notice));
            let ways_on = [stage.on_pass, stage.on_block, stage.on_lapse];

            let last_day = if ways_on.iter().any(|next| matches!(next, Next::Revise { .. })) {
                longest
            } else if stage.mechanism.is_joint() {
                stage.mechanism.ends(now)
            } else {
                meetings.max().map_or(longest, |meeting| meeting.min(longest))
            };
            now = last_day + Ticks(1);
        }
        now
    }

    /// Returns the meeting schedule for which a stage waits, once for each stream. Skips a body
    /// whose special meetings are certain to come sooner than its regular meetings.
    fn calendars(&self, stage: &Stage) -> impl Iterator<Item = &'s Meetings> {
        self.sources.iter().filter_map(move |source| {
            let body = stage.decider.body(source.own_body)?;
            let meets = self.rules.bodies[body.idx()].meets.as_ref()?;

            // Where a special meeting is certain to come sooner, the calendar sets no pace.
            (stage.at_meeting && meets.longest_wait() >= meets.longest_interval()?).then_some(meets)
        })
    }

    /// Returns the longest cycle among the kind's windows, arrivals, rounds and meetings, in ticks.
    fn cycle_ticks(&self) -> f64 {
        let arrivals = self.sources.iter().filter_map(|source| source.dates.months());
        let dates = self.kind.windows.iter().chain(arrivals);
        let mut longest = dates.map(|it| self.cycle_of(it)).fold(0.0, f64::max);

        for stage in &self.kind.route {
            if stage.mechanism.is_joint() {
                longest = longest.max(f64::from(stage.mechanism.clock().unwrap_or_default().0));
            }
            for meets in self.calendars(stage) {
                longest = longest.max(match &meets.convening.schedule {
                    Schedule::Calendar(dates) => self.cycle_of(dates),
                    _ => f64::from(meets.every.0),
                });
            }
        }
        longest
    }

    /// Returns the ticks after which `dates` repeat. For evenly spaced dates this is their
    /// interval, rounded so that it divides a year; for other dates it is a year.
    fn cycle_of(&self, dates: &Dates) -> f64 {
        let year = DAYS_PER_YEAR / self.rules.clock.days_per_tick();
        let interval = f64::from(dates.mean_interval().0);
        if f64::from(dates.longest_gap().0) > MAX_UNEVENNESS * interval {
            return year;
        }
        year / (year / interval).round().max(1.0)
    }
}

/// Returns the first of `dates` on or after `from`; `from` itself if `dates` is `None`.
fn next_date(dates: Option<&Dates>, from: Tick) -> Tick {
    dates.map_or(from, |it| u32::try_from(it.next(from.0.into())).map_or(Tick::NEVER, Tick))
}
