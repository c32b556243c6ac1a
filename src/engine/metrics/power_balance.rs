//! Metrics of the balance of power between groups, and of how few can decide alone.

use super::{Better, Metric, Topic, Unit, Value, id};

/// What the metrics below have in common, unless they state otherwise.
const METRIC_DEFAULTS: Metric = Metric::with_defaults(Topic::Power, "Srinivasan and Lee 2017");

/// The metrics of imbalance between groups, smallest coalitions and the lead funder's pull.
pub(crate) const METRICS: &[Metric] = &[
    Metric {
        id: id::POWER_IMBALANCE,
        name: "skew in who was decisive",
        unit: Unit::Share,
        better: Better::Down,
        definition: "Distance between the groups' shares of decisive influence and the scenario's `fair` split, 0 to 1; \
                     summaries pool all runs.",
        source: "total variation between shares of `decisive_share_<group>` and `[fair]`; in summary.csv pooled with a jackknife interval",
        value: Value::OfRun(|r| r.groups.imbalance()),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::NAKAMOTO_PASS,
        name: "fewest who can pass anything",
        unit: Unit::Count,
        better: Better::Up,
        definition: "Fewest members who can pass a request against all others on the main route at the end of the run; for a \
                     drawn panel, members of the panel. No value for routes with several bodies, or if the rule is not a \
                     simple game.",
        value: Value::SoFar(|r| Some(r.weights.fewest()[0]? as f64)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::NAKAMOTO_BLOCK,
        name: "fewest who can stop anything",
        unit: Unit::Count,
        better: Better::Up,
        definition: "Fewest members who can block a request on the main route when all others support it.",
        value: Value::SoFar(|r| Some(r.weights.fewest()[1]? as f64)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::BLOCKING_GROUPS,
        name: "groups that can stop all work",
        unit: Unit::Count,
        better: Better::Neither,
        definition: "Number of groups that can each block all work of all teams, even if everybody else takes part and \
                     supports it.",
        source: "SuperBenefit, Multi-Stakeholder Governance: power imbalances; where others judge objections, none stands by will alone",
        value: Value::SoFar(|r| r.weights.n_blockers.map(|count| count as f64)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::COULD_FLIP_SHARE_TOP,
        name: "decisions one member could reverse",
        unit: Unit::Share,
        better: Better::Neither,
        definition: "Largest share of decisions in which one member could have changed a step's outcome by voting \
                     differently, objecting or staying away.",
        source: "SuperBenefit, Multi-Stakeholder Governance: power imbalances; one step, same state, its own proposals left out; an objection that others judge turns nothing",
        value: Value::OfRun(|r| r.share_of_decisions(r.society.pivotal.most())),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::FUNDER_PULL,
        name: "pull of the lead funder",
        unit: Unit::Score,
        better: Better::Neither,
        topic: Topic::Health,
        is_headline: false,
        definition: "How far the threat of exit pulls the organisation's position from its purpose to the lead funder: 0 not \
                     at all, 1 completely.",
        source: "SuperBenefit, Multi-Stakeholder Governance: accountability mismatches; paired with runs in which nobody leans, where `[leverage] measured = true`",
        value: Value::OfRun(|r| r.pull.mean()),
    },
];
