//! Power balance: who was decisive, and on whom the organisation depends.

use super::{Better, Metric, Topic, Unit, Value};

/// See the module.
pub const METRICS: &[Metric] = &[
    Metric {
        id: "decisive_share_top",
        name: "decisions turned by one party",
        unit: Unit::Share,
        better: Better::Down,
        topic: Topic::Power,
        is_headline: true,
        definition: "Largest share of decisions in which a stage would have led elsewhere had one party stayed away.",
        source: "guides: power imbalances; one step, same state, same dice, its own proposals left out",
        value: Value::OfRun(|r| r.share_of_decisions(r.society.decisive.most())),
    },
    Metric {
        id: "gini_weight",
        name: "inequality of votes (Gini)",
        unit: Unit::Score,
        better: Better::Down,
        topic: Topic::Power,
        is_headline: false,
        definition: "Gini coefficient of voting weight in the last stage of the route that the most money is asked on.",
        source: "Gini 1912; population formula over those who hold a seat, zeros included",
        value: Value::SoFar(|r| Some(r.weights.concentration?.gini)),
    },
    Metric {
        id: "hhi_weight",
        name: "concentration of votes (HHI)",
        unit: Unit::Score,
        better: Better::Down,
        topic: Topic::Power,
        is_headline: false,
        definition: "Sum of squared shares of the same voting weight: 1/n when all are equal, 1 when one has all.",
        source: "Hirschman 1964",
        value: Value::OfRun(|r| Some(r.weights.concentration?.hhi)),
    },
    Metric {
        id: "theil_weight",
        name: "inequality of votes (Theil)",
        unit: Unit::Score,
        better: Better::Down,
        topic: Topic::Power,
        is_headline: false,
        definition: "Theil's T of the same voting weight, in nats.",
        source: "Theil 1967",
        value: Value::OfRun(|r| Some(r.weights.concentration?.theil_t)),
    },
    Metric {
        id: "dependency_top",
        name: "dependence on one funder",
        unit: Unit::Share,
        better: Better::Down,
        topic: Topic::Power,
        is_headline: false,
        definition: "How much would be lost if the funder who matters most left: at the date, and on average over dates.",
        source: "guides: accountability mismatches; runway without it against the planning horizon",
        value: Value::Apart { run: |r| r.society.dependency(), at_date: |r| r.society.dependency_now },
    },
];
