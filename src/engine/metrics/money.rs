//! Metrics of money, exit and trust: how long funds last, who withdraws them, and satisfaction.

use super::standstill::is_at_standstill;
use super::{Better, Metric, Recorder, Topic, Unit, Value, id};
use crate::world::Treasury;
use folkmoot_base::units::share_of;

/// The length, in days, of the window in which the metric `run_size` counts departures.
const MASS_EXIT_DAYS: f64 = 30.0;

/// The share of a run for which the money must last if the organisation is to count as having
/// survived. It is below 1 because an organisation may plan to spend its grant by the last day.
const LASTING_SHARE: f64 = 0.9;

/// What the metrics below have in common, unless they state otherwise.
const METRIC_DEFAULTS: Metric = Metric::with_defaults(
    Topic::Health,
    "SuperBenefit, Multi-Stakeholder Governance: organisational evolution",
);

/// The metrics of departures, satisfaction, runway and survival.
pub(crate) const METRICS: &[Metric] = &[
    Metric {
        id: id::EXITS,
        name: "members who leave",
        unit: Unit::Count,
        better: Better::Down,
        definition: "Number of members who left; dismissals, turnover and lapses over dues are not counted.",
        source: "SuperBenefit, Multi-Stakeholder Governance: exit rights",
        value: Value::SoFar(|r| Some(r.society.exits.len() as f64)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::EXIT_MONEY_SHARE,
        name: "share of all money withdrawn",
        unit: Unit::Share,
        better: Better::Down,
        definition: "Money withdrawn by departing members, as a share of all money paid in.",
        source: "SuperBenefit, Multi-Stakeholder Governance: exit rights",
        value: Value::OfRun(|r| {
            share_of(r.since_warm_up(Treasury::returned), r.society.pool.paid_in().major())
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::RUN_SIZE,
        name: "most departures in a month",
        unit: Unit::Count,
        better: Better::Down,
        definition: "Largest number of departures within 30 days.",
        source: "Diamond and Dybvig 1983",
        value: Value::OfRun(|r| Some(max_exits_in_window(r) as f64)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::RUN_HAPPENED,
        name: "run on the treasury",
        unit: Unit::YesNo,
        better: Better::Down,
        definition: "Whether there was a bank run: at most one funder remained; no value with fewer than two funders.",
        source: "Diamond and Dybvig 1983",
        value: Value::OfRun(|r| {
            let (funders, left) = r.society.funders;
            (funders >= 2).then_some(f64::from(left <= 1))
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::SATISFACTION_SD,
        name: "spread of satisfaction",
        unit: Unit::Score,
        better: Better::Down,
        definition: "Standard deviation of satisfaction among the remaining members.",
        source: "SuperBenefit, Multi-Stakeholder Governance: balanced power",
        value: Value::SoFar(|r| Some(r.society.satisfaction?.1)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::RUNWAY_DAYS,
        name: "runway",
        unit: Unit::Days,
        better: Better::Up,
        definition: "Uncommitted money, including budgets, divided by mean daily spending so far; no value before the first \
                     spending.",
        source: "SuperBenefit, Multi-Stakeholder Governance: resource flow",
        value: Value::SoFar(runway_days),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::MONEY_TO_WORK_SHARE,
        name: "money that reached the work",
        unit: Unit::Share,
        better: Better::Up,
        definition: "Money spent on work and purchases, as a share of that spending plus diverted money.",
        source: "SuperBenefit, Multi-Stakeholder Governance: resource flow",
        value: Value::OfRun(|r| {
            let spent = r.since_warm_up(Treasury::spent);
            share_of(spent, spent + r.since_warm_up(Treasury::diverted))
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::SURVIVED,
        name: "survived",
        unit: Unit::YesNo,
        better: Better::Up,
        is_headline: true,
        definition: "Whether the money lasted for nine tenths of the run, and the organisation ended with members, not at a \
                     standstill, and with at least one route that was not locked.",
        value: Value::OfRun(|r| {
            Some(f64::from(
                !(ran_out_early(r) || has_no_members(r) || is_at_standstill(r) || r.locked.1),
            ))
        }),
        ..METRIC_DEFAULTS
    },
];

/// The metrics that say why an organisation did not survive.
pub(crate) const MISSING: &[Metric] = &[
    Metric {
        id: id::ENDED_WITHOUT_MONEY,
        name: "chance that the money runs out",
        unit: Unit::YesNo,
        better: Better::Down,
        definition: "Whether the uncommitted money above the reserve, plus the next income, the next dues and all further \
                     tranches, less fixed costs, was below the median cost of a request at the end; no value if no \
                     money was ever paid in.",
        value: Value::OfRun(|r| {
            (r.society.pool.paid_in().0 > 0).then(|| f64::from(r.funding.ran_out().is_some()))
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::ENDED_WITHOUT_MEMBERS,
        name: "ended without members",
        unit: Unit::YesNo,
        better: Better::Down,
        definition: "Whether all members had left by the end.",
        value: Value::OfRun(|r| Some(f64::from(has_no_members(r)))),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::ENDED_WITHOUT_DECISIONS,
        name: "ended without decisions",
        unit: Unit::YesNo,
        better: Better::Down,
        definition: "Whether it ended at a standstill: nothing was decided in the last 90 days, and either business was overdue \
                     or nobody could bring any. Waiting for a regular meeting or a window is no standstill.",
        value: Value::OfRun(|r| Some(f64::from(is_at_standstill(r)))),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::ENDED_LOCKED,
        name: "ended with a locked step",
        unit: Unit::YesNo,
        better: Better::Down,
        definition: "Whether some step could pass nothing at the end, even if all its remaining members agreed, and no election \
                     or end of a suspension could refill it.",
        source: "SuperBenefit, Multi-Stakeholder Governance: decision bottlenecks",
        value: Value::OfRun(|r| Some(f64::from(r.impasse.has_lasting_lock))),
        ..METRIC_DEFAULTS
    },
];

fn ran_out_early(r: &Recorder) -> bool {
    r.funding.ran_out().is_some_and(|tick| f64::from(tick.0) < LASTING_SHARE * f64::from(r.now.0))
}

fn has_no_members(r: &Recorder) -> bool {
    r.society.satisfaction.is_none()
}

fn runway_days(r: &Recorder) -> Option<f64> {
    let pool = &r.society.pool;
    let daily =
        share_of(r.since_warm_up(Treasury::outflow), r.days_between(r.warm_up.min(r.now), r.now))?;
    share_of(pool.at_hand().major(), daily)
}

fn max_exits_in_window(r: &Recorder) -> usize {
    let exits = &r.society.exits;
    let from = |at: usize| {
        exits[at..]
            .iter()
            .take_while(|later| r.days_between(exits[at], **later) < MASS_EXIT_DAYS)
            .count()
    };
    (0..exits.len()).map(from).max().unwrap_or(0)
}
