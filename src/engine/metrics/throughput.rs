//! Throughput and bottlenecks: how fast things are decided and done, and what that takes.

use super::quality::share_that;
use super::treasury::treasury_amount;
use super::{Better, History, Metric, Recorder, Topic, Unit, Value, id};
use crate::event::Outcome;
use crate::scenario::Pays;
use crate::world::Treasury;
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::quantile;
use folkmoot_base::units::{DAYS_PER_MONTH, Ticks, share_of};

/// The days before a reporting date over which the wait at that date is measured.
pub(crate) const LATELY_DAYS: f64 = 90.0;

/// What the metrics below have in common, unless they state otherwise.
const METRIC_DEFAULTS: Metric = Metric::with_defaults(
    Topic::Speed,
    "SuperBenefit, Multi-Stakeholder Governance: decision bottlenecks",
);

/// The metrics of decisions made, useful work, waits, backlog and hours of governance.
pub(crate) const METRICS: &[Metric] = &[
    Metric {
        id: id::DECISIONS_PER_MONTH,
        name: "decisions a month",
        unit: Unit::PerMonth,
        better: Better::Up,
        definition: "Requests decided per 30 days, whatever the outcome; in a time series, in the previous 30 days.",
        value: Value::Apart {
            run: |r| share_of(r.n_decisions() * DAYS_PER_MONTH, r.days()),
            at_date: |r| has_full_month(r).then(|| r.decided_lately(DAYS_PER_MONTH).count() as f64),
        },
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::DELIVERED_VALUE_PER_MONTH,
        name: "work finished by the end",
        unit: Unit::MeritPerMonth,
        better: Better::Up,
        is_headline: true,
        definition: "True worth times cost, in reference costs, of completed work and purchases, per 30 days; a theft counts 0. \
                     In a time series, in the previous 30 days.",
        source: "SuperBenefit, Multi-Stakeholder Governance: resource flow",
        value: Value::Apart {
            run: |r| per_month(r, delivered_value(r), r.now.since(r.warm_up)),
            at_date: |r| {
                (has_full_month(r) && pays_work(r))
                    .then(|| r.completed_lately(DAYS_PER_MONTH).map(History::delivered).sum())
            },
        },
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::DELAY_MEDIAN_DAYS,
        name: "median wait",
        unit: Unit::Days,
        better: Better::Down,
        is_headline: true,
        definition: "Median wait of the decided requests that were not rejected: the time from submission to decision, plus \
                     `preparation`. In a time series, of those decided in the last 90 days.",
        value: Value::Apart {
            run: |r| median(delays(r).map(|(_, days)| days)),
            at_date: |r| {
                median(r.decided_lately(LATELY_DAYS).filter_map(|l| r.finished_wait_of(l)))
            },
        },
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::DELAY_P90_DAYS,
        name: "long wait",
        unit: Unit::Days,
        better: Better::Down,
        definition: "90th percentile of the waits of `delay_median_days`.",
        value: Value::OfRun(|r| quantile(&sorted_values(delays(r).map(|(_, days)| days)), 0.9)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::DELAY_MAX_DAYS,
        name: "longest wait for a decision",
        unit: Unit::Days,
        better: Better::Down,
        definition: "Longest of the waits of `delay_median_days`.",
        value: Value::OfRun(|r| delays(r).map(|(_, days)| days).reduce(f64::max)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::DELAY_MEDIAN_CENSORED_DAYS,
        name: "median wait, open included",
        unit: Unit::Days,
        better: Better::Down,
        definition: "As `delay_median_days`, with open requests treated as censored.",
        source: "Kaplan and Meier 1958",
        value: Value::OfRun(|r| censored_quantile(r, 0.5)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::DELAY_P90_CENSORED_DAYS,
        name: "long wait, open included",
        unit: Unit::Days,
        better: Better::Down,
        definition: "As `delay_p90_days`, with open requests treated as censored.",
        source: "Kaplan and Meier 1958",
        value: Value::OfRun(|r| censored_quantile(r, 0.9)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::DELIVERY_DELAY_MEDIAN_DAYS,
        name: "wait until work is done",
        unit: Unit::Days,
        better: Better::Down,
        definition: "Median time from submission to completed work, plus `preparation`; completed work only.",
        source: "SuperBenefit, Multi-Stakeholder Governance: resource flow",
        value: Value::OfRun(|r| {
            median(
                r.after_warm_up().filter_map(|l| {
                    Some(l.preparation + r.days_between(l.submitted, l.completed?))
                }),
            )
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::BACKLOG,
        name: "requests waiting",
        unit: Unit::Count,
        better: Better::Down,
        definition: "Mean number of open requests over the run; in a time series, since the previous reporting date.",
        value: Value::Apart { run: |r| r.mean_backlog(), at_date: |r| r.backlog_lately() },
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::LAPSED_SHARE,
        name: "lapsed requests",
        unit: Unit::Share,
        better: Better::Down,
        definition: "Share of decided requests that lapsed because a quorum was missed or time ran out. One that would also have failed with everybody voting likewise counts as rejected.",
        source: "SuperBenefit, Multi-Stakeholder Governance: quorum",
        value: Value::OfRun(|r| share_that(r.decisions(), |l| l.outcome == Some(Outcome::Lapsed))),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::IDLE_SHARE,
        name: "capacity idle while waiting",
        unit: Unit::Share,
        better: Better::Down,
        definition: "Share of the teams' capacity that was unused while a request waited for approval.",
        value: Value::OfRun(|r| share_of(r.idle, r.capacity)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::GOVERNANCE_HOURS_PER_DECISION,
        name: "hours of governance per decision",
        unit: Unit::Hours,
        better: Better::Down,
        topic: Topic::Speed,
        is_headline: true,
        definition: "Hours that members spent reading, meeting, voting and judging, per decision. A request that a \
                     cap bars is no decision here.",
        source: "SuperBenefit, Multi-Stakeholder Governance: context gaps",
        value: Value::OfRun(|r| r.mean_per_considered_proposal(r.governing_hours)),
    },
];

/// The metrics of what the money has bought, and of what is left.
pub(crate) const RETURNS: &[Metric] = &[
    Metric {
        id: id::FOLLOWED_VALUE_PER_MONTH,
        name: "useful work",
        unit: Unit::MeritPerMonth,
        better: Better::Up,
        is_headline: true,
        definition: "True worth times cost, in reference costs, of the finished requests that came between the warm-up and the \
                     horizon, per 30 days; a theft counts 0. The run goes on until those requests are refused or finished, for \
                     at most the longest route, the instalments and 90 days. One that is funded after the horizon counts only \
                     if the money left at the horizon pays for it.",
        source: "SuperBenefit, Multi-Stakeholder Governance: resource flow",
        value: Value::OfRun(|r| per_month(r, r.returns?.value, r.now.since(r.warm_up))),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::VALUE_FOR_MONEY,
        name: "value for money",
        better: Better::Up,
        definition: "The value that `followed_value_per_month` counts, over the money that the same requests have diverted, \
                     or spent once finished or broken off; empty if that is 0, or money is not limited.",
        source: "SuperBenefit, Multi-Stakeholder Governance: resource flow",
        value: Value::OfRun(|r| {
            let returns = r.returns.filter(|_| r.society.pool.is_limited() && pays_work(r))?;
            share_of(returns.value, returns.money)
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::UNSPENT_SHARE,
        name: "money left on the last day",
        unit: Unit::Share,
        definition: "`money_uncommitted` over `money_paid_in`, at the end; empty if money is not limited.",
        source: "SuperBenefit, Multi-Stakeholder Governance: resource flow",
        value: Value::OfRun(|r| {
            share_of(treasury_amount(r, Treasury::at_hand)?, treasury_amount(r, Treasury::paid_in)?)
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::FOLLOWED_UNSPENT_SHARE,
        name: "money left",
        unit: Unit::Share,
        definition: "As `unspent_share`, less the cost of the requests that `followed_value_per_month` counts and that are \
                     funded after the horizon.",
        source: "SuperBenefit, Multi-Stakeholder Governance: resource flow",
        value: Value::OfRun(|r| {
            share_of(r.returns?.money_left?, treasury_amount(r, Treasury::paid_in)?)
        }),
        ..METRIC_DEFAULTS
    },
];

/// Returns the value of the work that was completed after the warm-up.
fn delivered_value(r: &Recorder) -> f64 {
    let is_counted = |it: &&History| it.completed.is_some_and(|at| at >= r.warm_up);
    r.histories.iter().filter(is_counted).map(History::delivered).sum()
}

/// Converts a value accrued over `period` to a rate per 30 days; `None` if the period is empty, or
/// no stream pays for work or purchases.
pub(super) fn per_month(r: &Recorder, value: f64, period: Ticks) -> Option<f64> {
    share_of(value * DAYS_PER_MONTH, r.scenario.clock.days(period)).filter(|_| pays_work(r))
}

/// Returns whether any stream of proposals pays for work or purchases, in any version of the rules.
fn pays_work(r: &Recorder) -> bool {
    let mut sources = r.scenario.all_versions().flat_map(|(.., rules)| &rules.sources);
    sources.any(|source| matches!(source.pays, Pays::Work(_) | Pays::AtOnce))
}

/// Returns whether at least 30 days have been observed after the warm-up.
fn has_full_month(r: &Recorder) -> bool {
    r.days() >= DAYS_PER_MONTH
}

/// Returns the decided proposals after the warm-up that have a wait, each with its days.
pub(crate) fn delays<'r>(r: &'r Recorder<'_>) -> impl Iterator<Item = (&'r History, f64)> {
    r.after_warm_up().filter_map(|l| Some((l, r.finished_wait_of(l)?)))
}

/// Returns the median, which for an even number of values lies between the two in the middle.
pub(crate) fn median(values: impl Iterator<Item = f64>) -> Option<f64> {
    quantile(&sorted_values(values), 0.5)
}

fn sorted_values(values: impl Iterator<Item = f64>) -> Vec<f64> {
    let mut values: Vec<f64> = values.collect();
    sort_numbers(&mut values);
    values
}

/// Returns the shortest wait in days by which at least a share `p` is decided, by the product-limit
/// estimate; `None` if that share is not reached.
fn censored_quantile(r: &Recorder, p: f64) -> Option<f64> {
    let mut spells: Vec<(f64, bool)> = r
        .after_warm_up()
        .filter_map(|l| Some((r.wait_of(l)?.days(), l.decided.is_some())))
        .collect();
    // Of equal times, decisions come before open proposals: those were still at risk.
    spells.sort_by(|a, b| a.0.total_cmp(&b.0).then(b.1.cmp(&a.1)));
    let mut open = 1.0;
    for (rank, (days, decided)) in spells.iter().enumerate() {
        if *decided {
            open *= 1.0 - 1.0 / (spells.len() - rank) as f64;
            if open <= 1.0 - p + 1e-12 {
                return Some(*days);
            }
        }
    }
    None
}
