//! Metrics that the start and the end of a run do not move: see [`super::CountedPeriod`].

use super::quality::share_that;
use super::{Better, History, Metric, Recorder, Topic, Unit, Value, id};
use crate::control::flows::asks_for_money;
use folkmoot_base::units::share_of;

/// The id of the metric for a request's mean wait for a decision, as screens and pages show it.
pub const REQUEST_WAIT: &str = id::REQUEST_WAIT_DAYS;
/// The id of the number of requests that are decided in a year.
pub const DECIDED_PER_YEAR: &str = id::REQUESTS_DECIDED_PER_YEAR;
/// The id of the share of requests that stay open beyond the time of their route.
pub const OVERDUE_SHARE: &str = id::OVERDUE_SHARE;
/// The id of the share of requests that fail for lack of money.
pub const NO_MONEY_SHARE: &str = id::NO_MONEY_SHARE;

const METRIC_DEFAULTS: Metric = Metric::with_defaults(
    Topic::Speed,
    "SuperBenefit, Multi-Stakeholder Governance: decision bottlenecks",
);

/// The wait, the yearly number, and the undecided and unfunded shares of the counted requests.
pub(super) const METRICS: &[Metric] = &[
    Metric {
        id: REQUEST_WAIT,
        name: "wait for a decision",
        unit: Unit::Days,
        better: Better::Down,
        definition: "Mean time from submission to decision of the counted requests, plus their mean `preparation`, weighted by \
                     the money that they would spend; by number if none asks for any. One that is still open counts with its \
                     wait so far; one that is rejected, or that a locked step refuses, is left out.",
        value: Value::OfRun(|r| {
            weighted_mean(r, &|it| r.expected_wait_of(it), asks_for_money(r.scenario))
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: DECIDED_PER_YEAR,
        name: "requests decided a year",
        unit: Unit::Count,
        definition: "Counted requests that were decided, per year. They are the honest ones that had time for their route, in \
                     whole cycles of the calendar.",
        value: Value::OfRun(|r| {
            Some(r.counted().filter(|it| it.outcome.is_some()).map(|it| r.per_year(it)).sum())
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: OVERDUE_SHARE,
        name: "requests left undecided",
        unit: Unit::Share,
        definition: "Share of the counted requests that were still open at the end.",
        value: Value::OfRun(|r| share_that(r.counted(), |it| it.outcome.is_none())),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: NO_MONEY_SHARE,
        name: "requests that find no money",
        unit: Unit::Share,
        better: Better::Down,
        definition: "Share of the counted, decided requests that were approved but not funded, or were turned down when \
                     they asked for all the money left or more.",
        value: Value::OfRun(|r| {
            share_that(r.counted().filter(|it| it.outcome.is_some()), History::found_no_money)
        }),
        ..Metric::with_defaults(
            Topic::Health,
            "SuperBenefit, Multi-Stakeholder Governance: resource flow",
        )
    },
];

/// The part of the wait for which requests are put off.
pub(super) const PUT_OFF: &[Metric] = &[Metric {
    id: id::PUT_OFF_DAYS,
    name: "days put off",
    unit: Unit::Days,
    better: Better::Down,
    definition: "The part of `request_wait_days` from the first meeting that could have taken a request up until one does or \
                 the step ends, and in the queue of `at_a_time` or `one_per`.",
    value: Value::OfRun(|r| weighted_mean(r, &|it| r.days_put_off(it), asks_for_money(r.scenario))),
    ..METRIC_DEFAULTS
}];

/// The share of the counted requests that a vacancy stops.
pub(super) const LOCKED_OUT: &[Metric] = &[Metric {
    id: id::LOCKED_OUT_SHARE,
    name: "requests stopped by a locked step",
    unit: Unit::Share,
    better: Better::Down,
    definition: "Share of the counted requests that a step refused because too few members or votes were left for anything \
                 to pass.",
    value: Value::OfRun(|r| share_that(r.counted(), History::is_locked_out)),
    ..METRIC_DEFAULTS
}];

/// Returns the mean of `days` over the counted requests that have any; `None` without any weight.
/// Each request is weighted by what it adds to a yearly rate. With `weighs_by_money`, it is also
/// weighted by the money that it would spend, or that it asks for if no request spends any.
pub(super) fn weighted_mean(
    record: &Recorder,
    days: &dyn Fn(&History) -> Option<f64>,
    weighs_by_money: bool,
) -> Option<f64> {
    let mean = |weight_of: fn(&History) -> f64| {
        let mut sum = 0.0;
        let mut total_weight = 0.0;
        for (history, days) in record.counted().filter_map(|it| Some((it, days(it)?))) {
            let weight = weight_of(history) * record.per_year(history);
            sum += weight * days;
            total_weight += weight;
        }
        share_of(sum, total_weight)
    };

    if !weighs_by_money {
        return mean(|_| 1.0);
    }
    // A budget's money counts where it is spent, unless there is nothing but budgets.
    mean(History::spending).or_else(|| mean(|it| it.asked))
}

impl Recorder<'_> {
    /// Returns the honest requests, without motions, that were made in the counted period of their
    /// kind.
    pub(super) fn counted(&self) -> impl Iterator<Item = &History> {
        self.histories.iter().filter(|it| self.is_counted(it))
    }

    #[inline]
    fn is_counted(&self, history: &History) -> bool {
        !history.adversary
            && !history.is_motion
            && self.periods[history.kind.idx()].contains(history.submitted)
    }

    /// Returns a request's weight in a mean that ignores money: 1 divided by the years of its
    /// kind's counted period so far, or 0 if the request is not counted.
    pub fn weight_of(&self, history: &History) -> f64 {
        if self.is_counted(history) { self.per_year(history) } else { 0.0 }
    }

    /// Returns what one counted request adds to a yearly rate: 1 divided by the years of its kind's
    /// counted period so far.
    pub(super) fn per_year(&self, history: &History) -> f64 {
        1.0 / self.periods[history.kind.idx()].years_before(self.scenario, self.now)
    }
}
