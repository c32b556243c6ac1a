//! A priori power indices of individual members.

use super::{Better, Metric, Topic, Unit, Value, id};

/// The largest Banzhaf index and the largest Shapley-Shubik index of a member.
pub(crate) const METRICS: &[Metric] = &[
    Metric {
        id: id::BANZHAF_TOP,
        name: "largest voting power (Banzhaf)",
        unit: Unit::Share,
        better: Better::Down,
        topic: Topic::Power,
        is_headline: false,
        definition: "Largest normalised Banzhaf index of a member on the main route (the route on which the most money is \
                     requested); no value for routes with several bodies.",
        source: "Banzhaf 1965; normalised, of those who object where silence carries",
        value: Value::SoFar(|r| r.weights.largest_indices().0),
    },
    Metric {
        id: id::SHAPLEY_TOP,
        name: "largest voting power (Shapley)",
        unit: Unit::Share,
        better: Better::Down,
        topic: Topic::Power,
        is_headline: false,
        definition: "Largest Shapley-Shubik index of a member on the main route: the probability of being pivotal when seats \
                     join in random order.",
        source: "Shapley and Shubik 1954; of those who object where silence carries",
        value: Value::SoFar(|r| r.weights.largest_indices().1),
    },
];
