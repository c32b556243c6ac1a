//! Power balance: who was decisive, and on whom the organisation depends.

use super::{Better, Metric, Topic, Unit, Value, id};

/// What the metrics below have in common, unless they state otherwise.
const METRIC_DEFAULTS: Metric = Metric::with_defaults(Topic::Power, "");

/// The metrics of the most decisive member, the concentration of votes and dependency on a funder.
pub(crate) const METRICS: &[Metric] = &[
    Metric {
        id: id::DECISIVE_SHARE_TOP,
        name: "top member's decisive share",
        unit: Unit::Share,
        better: Better::Down,
        topic: Topic::Power,
        is_headline: false,
        definition: "Largest share of decisions in which one member was decisive: a step would have ended differently without \
                     that member.",
        source: "SuperBenefit, Multi-Stakeholder Governance: power imbalances; one step, same state, same dice, its own proposals left out",
        value: Value::OfRun(|r| r.share_of_decisions(r.society.decisive.most())),
    },
    Metric {
        id: id::GINI_WEIGHT,
        name: "inequality of votes (Gini)",
        unit: Unit::Score,
        better: Better::Down,
        definition: "Gini coefficient of voting weight in the last step of the main route (the route on which the most money \
                     is requested), or in its weighted vote if only a veto by equal seats follows.",
        source: "Gini 1912; population formula over those who hold a seat, zeros included",
        value: Value::SoFar(|r| Some(r.weights.concentration?.gini)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::HHI_WEIGHT,
        name: "concentration of votes (HHI)",
        unit: Unit::Score,
        better: Better::Down,
        definition: "Sum of squared voting-weight shares in the step of `gini_weight`: 1/n if all are equal, 1 if one \
                     member has all.",
        source: "Hirschman 1964",
        value: Value::OfRun(|r| Some(r.weights.concentration?.hhi)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::THEIL_WEIGHT,
        name: "inequality of votes (Theil)",
        unit: Unit::Score,
        better: Better::Down,
        definition: "Theil's T index of voting weight in the step of `gini_weight`, in nats.",
        source: "Theil 1967",
        value: Value::OfRun(|r| Some(r.weights.concentration?.theil_t)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::DEPENDENCY_TOP,
        name: "reserves short without the top funder",
        unit: Unit::Share,
        better: Better::Down,
        definition: "Share of the spending planned within `leverage.horizon` that would be unfunded if the most important funder \
                     left; for a run, the mean over reporting dates, and no value if the largest funder leaves in the first year.",
        source: "SuperBenefit, Multi-Stakeholder Governance: accountability mismatches; runway without it against the planning horizon",
        value: Value::Apart {
            run: |r| {
                if r.funding.has_funder_left_early(r.scenario) {
                    None
                } else {
                    r.society.dependency()
                }
            },
            at_date: |r| r.society.dependency_now,
        },
        ..METRIC_DEFAULTS
    },
];
