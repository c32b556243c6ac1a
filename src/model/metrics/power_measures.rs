//! The three measures of power (formal power, decisions swung, dependence on a funder), and the money given.

use super::{Better, Family, Metric, Record, Topic, Unit, Value};
use crate::scenario::Scenario;
use folkmoot_base::format::whole_percent;
use folkmoot_base::text::{capital, is_plural};
use folkmoot_base::units::share_of;
use serde::Serialize;

const SHAPLEY: &str = "guides: power imbalances; Shapley and Shubik 1954, on the compound game of each route";
const COUNTERFACTUAL: &str = "guides: power imbalances; one stage, same state, same random numbers";
const DEFAULTS: Metric = Metric { unit: Unit::Share, better: Better::Down, ..Metric::with_defaults(Topic::Power, SHAPLEY) };

/// The start of the ids of formal power.
const FORMAL_POWER: &str = "formal_power_";

/// See the module.
pub const METRICS: &[Metric] = &[
    Metric {
        id: "formal_power_top",
        name: "formal power of the top member",
        is_headline: true,
        definition: "Share of formal power that the most powerful single member holds.",
        value: Value::Apart {
            run: |r| r.formal_power.mean(|power| power.top_member),
            at_date: |r| r.formal_power.now(|power| power.top_member),
        },
        ..DEFAULTS
    },
    Metric {
        id: "swung_share_top",
        name: "decisions swung by the top group",
        better: Better::Neither,
        is_headline: true,
        definition: "Largest share of decisions that would have gone differently without one group.",
        source: COUNTERFACTUAL,
        value: Value::OfRun(|r| r.mean_per_closed_proposal(f64::from(r.groups.swung.most()))),
        ..DEFAULTS
    },
    Metric {
        id: "funder_dependence",
        name: "dependence on a funder",
        is_headline: true,
        definition: "Share of planned spending that would be unfunded if the most important funder left; 0 if there is no funder.",
        source: "guides: accountability mismatches; `dependency_top` where there are funders",
        value: Value::OfRun(|r| Some(r.society.dependency().unwrap_or(0.0))),
        ..DEFAULTS
    },
    Metric {
        id: "funders_left_share",
        name: "funders who left",
        topic: Topic::Health,
        definition: "Share of the members who gave money that left; turnover and dismissals are not counted.",
        source: "guides: exit rights",
        value: Value::OfRun(|r| {
            let funders = r.society.pool.funders().iter().filter(|funder| funder.paid_in.0 > 0);
            share_of(f64::from(r.society.n_funder_exits), funders.count() as f64)
        }),
        ..DEFAULTS
    },
    Metric {
        id: "team_autonomy_share",
        name: "decisions that teams take alone",
        better: Better::Up,
        definition: "Share of the cells' own honest proposals that were decided in which only that cell had a say.",
        source: "guides: subsidiarity",
        value: Value::OfRun(|r| share_of(f64::from(r.n_cell_decisions_alone), f64::from(r.n_cell_decisions))),
        ..DEFAULTS
    },
];

/// The measures by group; dependence is `dependency_<group>`.
pub const FAMILIES: &[Family] = &[
    by_group(
        ["money_share_<group>", "money given by <group>"],
        "Share of the members' payments into the pool that came from <group>.",
        "guides: power imbalances",
        Value::OfRun(|r, group| share_of(r.groups.rows[group].paid_in, r.groups.rows.iter().map(|row| row.paid_in).sum())),
    ),
    by_group(
        ["formal_power_<group>", "formal power of <group>"],
        "Share of power that the rules give <group> over whole routes, weighted by the money asked for on each; proposers have a \
         share where silence lets a proposal pass. For a run, the mean over its days.",
        SHAPLEY,
        Value::Apart {
            run: |r, group| r.formal_power.mean(|power| power.by_group[group]),
            at_date: |r, group| r.formal_power.now(|power| power.by_group[group]),
        },
    ),
    by_group(
        ["swung_share_<group>", "decisions swung by <group>"],
        "Share of decisions in which a stage, funding rounds and joint ballots included, would have ended differently if \
         <group> had stayed away.",
        COUNTERFACTUAL,
        Value::OfRun(|r, group| r.mean_per_closed_proposal(f64::from(r.groups.swung.of(group)))),
    ),
];

const fn by_group(
    [id, name]: [&'static str; 2],
    definition: &'static str,
    source: &'static str,
    value: Value<fn(&Record, usize) -> Option<f64>>,
) -> Family {
    let (unit, better, topic) = (Unit::Share, Better::Neither, Topic::Power);
    Family { id, name, unit, better, topic, is_headline: false, definition, source, value }
}

/// Returns whether a metric is one of formal power, which [`Record::without_formal_power`] leaves without a value.
pub fn is_formal_power(id: &str) -> bool {
    id.starts_with(FORMAL_POWER)
}

/// Who gives the money and who holds power, as means over runs. Every command reports power through this type.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct PowerBalance {
    /// Every group, in the order of the scenario.
    pub groups: Vec<GroupBalance>,
    /// The formal power of the most powerful single member: `formal_power_top`.
    pub top_member: Option<f64>,
    /// The dependence on the most important funder: `funder_dependence`.
    pub funder_dependence: Option<f64>,
}

/// One group in a [`PowerBalance`]. Shares are from 0 to 1, and `None` if no run has a value.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct GroupBalance {
    /// Its name in the scenario.
    pub group: String,
    /// What readers call it.
    pub name: String,
    /// The number of members that the scenario gives it.
    pub members: u32,
    /// `money_share_<group>`.
    pub money_given: Option<f64>,
    /// `formal_power_<group>`.
    pub formal_power: Option<f64>,
    /// `swung_share_<group>`.
    pub decisions_swung: Option<f64>,
    /// `dependency_<group>`.
    pub dependence: Option<f64>,
}

impl GroupBalance {
    /// Returns the shares in the order of [`PowerBalance::LABELS`].
    pub fn shares(&self) -> [Option<f64>; 4] {
        [self.money_given, self.formal_power, self.decisions_swung, self.dependence]
    }
}

impl PowerBalance {
    /// The names of the money given and of the three measures.
    pub const LABELS: [&'static str; 4] = ["money given", "formal power", "decisions swung", "dependence on a funder"];

    /// Returns the ids of the metrics that [`PowerBalance::new`] asks for.
    pub fn ids(scenario: &Scenario) -> Vec<String> {
        let by_group = scenario.groups.iter().flat_map(|group| ids_of(&group.name));
        by_group.chain([&METRICS[0], &METRICS[2]].map(|metric| metric.id.to_owned())).collect()
    }

    /// Collects the balance from the mean over runs of each metric, by id.
    pub fn new(scenario: &Scenario, mean: impl Fn(&str) -> Option<f64>) -> PowerBalance {
        let groups = scenario.groups.iter().enumerate().map(|(at, group)| {
            let [money_given, formal_power, decisions_swung, dependence] = ids_of(&group.name).map(|id| mean(&id));
            let (name, members) = (scenario.people(at), group.count);
            GroupBalance { group: group.name.clone(), name, members, money_given, formal_power, decisions_swung, dependence }
        });
        PowerBalance { groups: groups.collect(), top_member: mean(METRICS[0].id), funder_dependence: mean(METRICS[2].id) }
    }

    /// Returns the group with most formal power; of equals, the first.
    pub fn strongest(&self) -> Option<&GroupBalance> {
        let measured = self.groups.iter().rev().filter_map(|group| Some((group, group.formal_power?)));
        measured.max_by(|one, other| one.1.total_cmp(&other.1)).map(|(group, _)| group)
    }

    /// States in one sentence who holds most formal power.
    pub fn headline(&self) -> String {
        let Some((group, top)) = self.strongest().zip(self.top_member) else {
            return "Formal power has no value: no proposal could pass in any run.".to_owned();
        };
        let share = whole_percent(group.formal_power.unwrap_or_default());
        let s = if is_plural(&group.name) { "" } else { "s" };
        let money = group.money_given.filter(|given| *given > 0.0);
        let gives = money.map_or_else(String::new, |given| format!(" give{s} {} of the money and", whole_percent(given)));
        let holds = capital(&format!("the {}{gives} hold{s} {share} of the formal power", group.name));
        match group.members > 1 {
            true => format!("{holds}; the most powerful member holds {}.", whole_percent(top)),
            false => format!("{holds}."),
        }
    }
}

/// Returns the ids of a group's shares, in the order of [`PowerBalance::LABELS`].
fn ids_of(group: &str) -> [String; 4] {
    [&FAMILIES[0], &FAMILIES[1], &FAMILIES[2], super::by_group::DEPENDENCY].map(|family| family.column_id(group))
}
