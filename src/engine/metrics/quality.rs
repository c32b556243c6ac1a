//! Metrics of decision quality: harmful proposals passed, and good ones stopped.
//!
//! Harm and good are judged by the worth at submission or at the last revision, which no agent ever
//! sees.

use super::{Better, History, Metric, Recorder, Topic, Unit, Value, id};
use crate::event::Outcome;
use folkmoot_base::units::share_of;

/// What the metrics below have in common, unless they state otherwise.
const METRIC_DEFAULTS: Metric = Metric::with_defaults(
    Topic::Errors,
    "SuperBenefit, Multi-Stakeholder Governance: context gaps",
);

/// The metrics of harmful proposals passed, good ones stopped, and overall decision quality.
pub(crate) const METRICS: &[Metric] = &[
    Metric {
        id: id::HARM_PASSED_SHARE,
        name: "harmful or dishonest requests passed",
        unit: Unit::Share,
        better: Better::Down,
        topic: Topic::Quality,
        definition: "Share of the harmful requests submitted that were carried out.",
        value: Value::SoFar(|r| harmful_pass_rate(r, |_| true)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::HARM_PASSED_SHARE_HONEST,
        name: "harmful requests passed",
        unit: Unit::Share,
        better: Better::Down,
        is_headline: true,
        definition: "Share of the honest but harmful requests that were carried out.",
        value: Value::OfRun(|r| harmful_pass_rate(r, |l| !l.adversary)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::HARM_PASSED_SHARE_ADVERSARY,
        name: "dishonest requests paid",
        unit: Unit::Share,
        better: Better::Down,
        topic: Topic::Theft,
        is_headline: false,
        definition: "Share of the dishonest requests that were paid, excluding harmless ones.",
        source: "SuperBenefit, Multi-Stakeholder Governance: capture risk",
        value: Value::OfRun(|r| harmful_pass_rate(r, |l| l.adversary)),
    },
    Metric {
        id: id::HARM_PASSED_VALUE,
        name: "harm passed, by size",
        unit: Unit::Share,
        better: Better::Down,
        topic: Topic::Quality,
        definition: "Share of the harmful requests submitted that were carried out, weighted by the size of the harm.",
        value: Value::OfRun(|r| {
            let harm = |l: &&History| l.harmful();
            let size = |l: &History| l.value().abs();
            share_of(
                r.settled()
                    .filter(harm)
                    .filter(|l| l.executed())
                    .map(|l| (1.0 - l.withheld_share) * size(l))
                    .sum(),
                r.settled().filter(harm).map(size).sum(),
            )
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::GOOD_BLOCKED_SHARE,
        name: "good requests not approved, by number",
        unit: Unit::Share,
        better: Better::Down,
        topic: Topic::Errors,
        is_headline: true,
        definition: "Share of the good requests that were rejected, lapsed or were withdrawn after revision.",
        source: "SuperBenefit, Multi-Stakeholder Governance: power imbalances",
        value: Value::SoFar(|r| share_that(r.settled().filter(|l| l.good()), History::stopped)),
    },
    Metric {
        id: id::UNFUNDED_SHARE,
        name: "approved requests left unfunded",
        unit: Unit::Share,
        better: Better::Down,
        definition: "Share of the accepted requests for which there was no money.",
        source: "SuperBenefit, Multi-Stakeholder Governance: resource flow",
        value: Value::OfRun(|r| {
            let accepted =
                r.decisions().filter(|l| l.executed() || l.outcome == Some(Outcome::Unfunded));
            share_that(accepted, |l| !l.executed())
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::OPEN_AT_HORIZON_SHARE,
        name: "requests open at the end",
        unit: Unit::Share,
        better: Better::Neither,
        topic: Topic::Speed,
        is_headline: false,
        definition: "Share of the requests submitted that were still open at the end.",
        source: "SuperBenefit, Multi-Stakeholder Governance: decision bottlenecks",
        value: Value::OfRun(|r| share_that(r.after_warm_up(), |l| l.outcome.is_none())),
    },
    Metric {
        id: id::GOOD_DELAYED_DAYS,
        name: "wait of good requests",
        unit: Unit::Days,
        better: Better::Down,
        definition: "Mean time from submission to decision of good requests that were carried out, plus `preparation`.",
        source: "SuperBenefit, Multi-Stakeholder Governance: decision bottlenecks",
        value: Value::OfRun(|r| {
            let done = || r.settled().filter(|l| l.good() && l.executed());
            let days = done().filter_map(|l| r.expected_wait_of(l));
            share_of(days.sum(), done().count() as f64)
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::DECISION_QUALITY,
        name: "quality of decisions",
        unit: Unit::Score,
        better: Better::Up,
        topic: Topic::Quality,
        is_headline: false,
        definition: "Right minus wrong decisions, as a size-weighted share of all but unfunded ones: 1 perfect, 0 random, -1 \
                     always wrong.",
        source: "SuperBenefit, Multi-Stakeholder Governance: context gaps; normalised as voter satisfaction efficiency is, between a coin and the truth",
        value: Value::OfRun(|r| {
            let decided = || r.settled().filter(|l| l.judged());
            let right = |l: &History| {
                if l.executed() == l.good() { l.value().abs() } else { -l.value().abs() }
            };
            share_of(decided().map(right).sum(), decided().map(|l| l.value().abs()).sum())
        }),
    },
    Metric {
        id: id::DECISION_SKILL,
        name: "skill of decisions",
        unit: Unit::Score,
        better: Better::Up,
        topic: Topic::Quality,
        is_headline: false,
        definition: "Value of the requests carried out, scaled so that 1 is perfect and 0 is the better of approving all and \
                     rejecting all.",
        source: "skill score against a naive forecast (Murphy 1988)",
        value: Value::OfRun(|r| decision_skill_score(r, |_| true)),
    },
    Metric {
        id: id::DECISION_SKILL_HONEST,
        name: "skill of honest decisions",
        unit: Unit::Score,
        better: Better::Up,
        definition: "Value of the honest requests carried out, scaled so that 1 is perfect and 0 is the better of approving \
                     all and rejecting all.",
        source: "skill score against a naive forecast (Murphy 1988)",
        value: Value::OfRun(|r| decision_skill_score(r, |l| !l.adversary)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::INNOVATION_SHARE,
        name: "risky good requests carried out",
        unit: Unit::Share,
        better: Better::Up,
        definition: "Share of the good requests with above-median risk that were carried out.",
        source: "SuperBenefit, Multi-Stakeholder Governance: risk mismatches",
        value: Value::OfRun(|r| {
            share_that(r.settled().filter(|l| l.good() && l.risky), History::executed)
        }),
        ..METRIC_DEFAULTS
    },
];

fn harmful_pass_rate(r: &Recorder, whose: impl Fn(&History) -> bool) -> Option<f64> {
    share_that(r.settled().filter(|l| l.harmful() && whose(l)), History::executed)
}

fn decision_skill_score(r: &Recorder, whose: impl Fn(&History) -> bool) -> Option<f64> {
    let decided = || r.settled().filter(|l| l.judged() && whose(l));
    let achieved: f64 = decided().filter(|l| l.executed()).map(History::value).sum();
    let everything: f64 = decided().map(History::value).sum();
    let best: f64 = decided().map(|l| l.value().max(0.0)).sum();
    let naive = everything.max(0.0);
    share_of(achieved - naive, best - naive)
}

/// Returns the share of the proposals for which `holds` is true; `None` if there are none.
pub(crate) fn share_that<'l>(
    histories: impl Iterator<Item = &'l History>,
    holds: fn(&History) -> bool,
) -> Option<f64> {
    let (part, whole) = histories
        .fold((0.0, 0.0), |(part, whole), l| (part + f64::from(u8::from(holds(l))), whole + 1.0));
    share_of(part, whole)
}
