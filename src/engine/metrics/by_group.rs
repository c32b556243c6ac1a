//! Per-group metrics: satisfaction, weight, dependency, a priori and observed power, departures.

use super::{Better, Family, Topic, Unit, Value};

/// The family `dependency_<group>`.
pub(super) const DEPENDENCY: &Family = &FAMILIES[2];

/// The per-group metrics of satisfaction, voting weight, dependency, power and departures.
pub(crate) const FAMILIES: &[Family] = &[
    Family {
        id: "satisfaction_<group>",
        name: "satisfaction of <group>",
        unit: Unit::Score,
        better: Better::Up,
        topic: Topic::Health,
        is_headline: false,
        definition: "Mean satisfaction of the remaining members of <group>.",
        source: "SuperBenefit, Multi-Stakeholder Governance: balanced power",
        value: Value::SoFar(|r, group| r.groups.rows[group].satisfaction),
    },
    Family {
        id: "weight_share_<group>",
        name: "votes of <group>",
        unit: Unit::Share,
        better: Better::Neither,
        topic: Topic::Power,
        is_headline: false,
        definition: "Share of the voting weight that <group> holds in the step that `gini_weight` is measured on.",
        source: "SuperBenefit, Multi-Stakeholder Governance: balanced power",
        value: Value::SoFar(|r, group| r.weights.by_group[group].share),
    },
    Family {
        id: "dependency_<group>",
        name: "reserves short without <group>",
        unit: Unit::Share,
        better: Better::Down,
        topic: Topic::Power,
        is_headline: false,
        definition: "Share of the spending planned within `leverage.horizon` that would be unfunded if the most important funder \
                     in <group> left; for a run, the mean over reporting dates.",
        source: "SuperBenefit, Multi-Stakeholder Governance: accountability mismatches; the largest among its funders, as in `dependency_top`",
        value: Value::Apart {
            run: |r, group| r.groups.mean_dependency(group),
            at_date: |r, group| r.groups.rows[group].dependency,
        },
    },
    Family {
        id: "banzhaf_<group>",
        name: "voting power of <group> (Banzhaf)",
        unit: Unit::Share,
        better: Better::Neither,
        topic: Topic::Power,
        is_headline: false,
        definition: "Normalised Banzhaf index of the seats of <group> on the main route (the route on which the most money is \
                     requested); no value for routes with several bodies.",
        source: "Banzhaf 1965; normalised index summed over seats, of those who object where silence carries",
        value: Value::SoFar(|r, group| r.weights.by_group[group].banzhaf),
    },
    Family {
        id: "shapley_<group>",
        name: "voting power of <group> (Shapley)",
        unit: Unit::Share,
        better: Better::Neither,
        topic: Topic::Power,
        is_headline: false,
        definition: "Shapley-Shubik index of <group> on the main route: the probability that one of its seats is pivotal when \
                     seats join in random order.",
        source: "Shapley and Shubik 1954; summed over seats, of those who object where silence carries",
        value: Value::SoFar(|r, group| r.weights.by_group[group].shapley),
    },
    Family {
        id: "stage_banzhaf_<group>",
        name: "last-step power of <group> (Banzhaf)",
        unit: Unit::Share,
        better: Better::Neither,
        topic: Topic::Power,
        is_headline: false,
        definition: "Normalised Banzhaf index of the seats of <group> in the single step that `gini_weight` is measured on.",
        source: "Banzhaf 1965; normalised index summed over seats, of those who object where silence carries",
        value: Value::SoFar(|r, group| r.weights.by_group[group].stage_banzhaf),
    },
    Family {
        id: "decisive_share_<group>",
        name: "decisive share of <group>",
        unit: Unit::Share,
        better: Better::Neither,
        topic: Topic::Power,
        is_headline: false,
        definition: "Share of decisions in which <group> was decisive: a step would have ended differently without all its \
                     members.",
        source: "SuperBenefit, Multi-Stakeholder Governance: power imbalances; one step, same state, same dice, its own proposals included",
        value: Value::SoFar(|r, group| r.share_of_decisions(r.groups.decisive.of(group))),
    },
    Family {
        id: "exits_<group>",
        name: "members of <group> who left",
        unit: Unit::Count,
        better: Better::Down,
        topic: Topic::Health,
        is_headline: false,
        definition: "Number of members of <group> who left; dismissals, turnover and lapses over dues are not counted.",
        source: "SuperBenefit, Multi-Stakeholder Governance: exit rights",
        value: Value::SoFar(|r, group| Some(f64::from(r.groups.rows[group].exits))),
    },
];
