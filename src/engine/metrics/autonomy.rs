//! Metrics of accountability, autonomy and context: the organisation's position, and where
//! decisions are taken.

use super::quality::share_that;
use super::{Better, Metric, Topic, Unit, Value, id};

/// What the metrics below have in common, unless they state otherwise.
const METRIC_DEFAULTS: Metric = Metric::with_defaults(Topic::Health, "");

/// The metrics of distance from the purpose, local decisions, motivation and participation.
pub(crate) const METRICS: &[Metric] = &[
    Metric {
        id: id::PURPOSE_DISTANCE,
        name: "distance from the purpose",
        unit: Unit::Distance,
        better: Better::Down,
        definition: "Mean distance between the organisation's position and its purpose.",
        source: "SuperBenefit, Multi-Stakeholder Governance: accountability mismatches",
        value: Value::SoFar(|r| r.society.purpose_distance()),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::LOCAL_SHARE,
        name: "decisions taken locally",
        unit: Unit::Share,
        better: Better::Up,
        definition: "Share of decisions in which only the proposing team or body had a say.",
        source: "SuperBenefit, Multi-Stakeholder Governance: subsidiarity",
        value: Value::OfRun(|r| share_that(r.decisions().filter(|l| !l.is_motion), |l| l.local)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::INTERVENTION_SHARE,
        name: "decisions that others blocked",
        unit: Unit::Share,
        better: Better::Neither,
        definition: "Share of decisions in which another body blocked the request at some step.",
        source: "SuperBenefit, Multi-Stakeholder Governance: operational autonomy",
        value: Value::OfRun(|r| share_that(r.decisions(), |l| l.intervened)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::MOTIVATION,
        name: "motivation of the teams",
        unit: Unit::Score,
        better: Better::Up,
        definition: "Motivation of the teams, 0.1 to 1.5; mean over teams and over the run.",
        source: "SuperBenefit, Multi-Stakeholder Governance: autonomy drives motivation",
        value: Value::SoFar(|r| Some(r.society.cells()?.0)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::CELL_DRIFT,
        name: "drift of the teams",
        unit: Unit::Distance,
        better: Better::Down,
        definition: "Distance between a team's position and the purpose; mean over teams and over the run.",
        source: "SuperBenefit, Multi-Stakeholder Governance: context gaps",
        value: Value::OfRun(|r| Some(r.society.cells()?.1)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::PARTICIPATION,
        name: "participation",
        unit: Unit::Share,
        better: Better::Up,
        topic: Topic::Health,
        is_headline: true,
        definition: "Share of eligible seats that voted, consented, objected or (in an optimistic step) read the request; \
                     mean over steps.",
        source: "SuperBenefit, Multi-Stakeholder Governance: engagement",
        value: Value::OfRun(|r| r.society.participation()),
    },
];
