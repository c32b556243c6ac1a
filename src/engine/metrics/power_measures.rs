//! The measures of power (formal power, influence on direction, decisions swung, dependence on a
//! funder), and the money given.

use super::{Better, Family, Metric, Recorder, Topic, Unit, Value, id};
use crate::control::flows::asks_for_money;
use crate::scenario::Scenario;
use folkmoot_base::format::whole_percent;
use folkmoot_base::text::{capital, verb_ending_after};
use folkmoot_base::units::share_of;
use serde::Serialize;

const SHAPLEY: &str = "SuperBenefit, Multi-Stakeholder Governance: power imbalances; Shapley and Shubik 1954, on the compound game of each route";
const COUNTERFACTUAL: &str = "SuperBenefit, Multi-Stakeholder Governance: power imbalances; one stage, same state, same random numbers";
const DEFAULTS: Metric = Metric {
    unit: Unit::Share,
    better: Better::Down,
    ..Metric::with_defaults(Topic::Power, SHAPLEY)
};

/// The prefixes of the ids of all metrics that need formal power to be computed.
const FORMAL_POWER: [&str; 4] =
    ["formal_power_", "indirect_power_", "veto_share_", super::report_scope::VOTING_POWER_PREFIX];

/// The margin within which the power of a one-member group counts as the top member's share, so
/// that the headline does not repeat that share.
const TOP_TOLERANCE: f64 = 0.02;

/// The least difference between formal and indirect power that is reported. Smaller differences
/// disappear in whole percentages.
const MIN_SHOWN_DIFFERENCE: f64 = 0.005;

/// The organisation-wide metrics of formal power, decisions swung, funders and team autonomy.
pub(crate) const METRICS: &[Metric] = &[
    Metric {
        id: id::FORMAL_POWER_TOP,
        name: "largest share of voting power",
        is_headline: true,
        definition: "Largest share of voting power that one member holds, in office or through elections and delegation.",
        value: Value::Apart {
            run: |r| r.formal_power.mean(|power| power.top_member),
            at_date: |r| r.formal_power.now(|power| power.top_member),
        },
        ..DEFAULTS
    },
    Metric {
        id: id::SWUNG_SHARE_TOP,
        name: "decisions swung by the top group",
        better: Better::Neither,
        is_headline: true,
        definition: "Largest share of decisions that would have gone differently without one group.",
        source: COUNTERFACTUAL,
        value: Value::OfRun(|r| r.mean_per_closed_proposal(f64::from(r.groups.swung.most()))),
        ..DEFAULTS
    },
    Metric {
        id: id::FUNDER_DEPENDENCE,
        name: "reserves short within the horizon",
        definition: "Share of the spending planned within `leverage.horizon` (180 days unless set) that would be unfunded if the \
                     most important funder left; 0 if there is no funder, and no value if the largest leaves in the first year.",
        source: "SuperBenefit, Multi-Stakeholder Governance: accountability mismatches; `dependency_top` where there are funders",
        value: Value::OfRun(|r| {
            let is_known = !r.funding.has_funder_left_early(r.scenario);
            is_known.then(|| r.society.dependency().unwrap_or(0.0))
        }),
        ..DEFAULTS
    },
    Metric {
        id: id::FUNDERS_LEFT_SHARE,
        name: "funders who leave",
        topic: Topic::Health,
        definition: "Share of the members who paid a pledge or dues that left; dismissals, turnover and lapses over dues are not counted.",
        source: "SuperBenefit, Multi-Stakeholder Governance: exit rights",
        value: Value::OfRun(|r| {
            share_of(f64::from(r.society.n_funder_exits), r.society.n_payers as f64)
        }),
        ..DEFAULTS
    },
    Metric {
        id: id::TEAM_AUTONOMY_SHARE,
        name: "requests that teams decide alone",
        better: Better::Up,
        definition: "Share of the teams' own honest requests that were decided in which only that team had a say.",
        source: "SuperBenefit, Multi-Stakeholder Governance: subsidiarity",
        value: Value::OfRun(|r| {
            share_of(f64::from(r.n_cell_decisions_alone), f64::from(r.n_cell_decisions))
        }),
        ..DEFAULTS
    },
];

/// The per-group metrics of money given, formal and indirect power, decisions swung, vetoes and
/// influence. `dependency_<group>` is defined in `by_group`.
pub(crate) const FAMILIES: &[Family] = &[
    by_group(
        ["money_share_<group>", "money given by <group>"],
        "Share of the members' payments into the pool that came from <group>.",
        "SuperBenefit, Multi-Stakeholder Governance: power imbalances",
        Value::OfRun(|r, group| {
            share_of(
                r.groups.rows[group].paid_in,
                r.groups.rows.iter().map(|row| row.paid_in).sum(),
            )
        }),
    ),
    by_group(
        ["formal_power_<group>", "voting power of <group>"],
        "Share of the power to get requests paid that the rules give <group>, as holders of seats and delegates; routes count by \
         the money that each can pay. For a run, the mean over its days.",
        SHAPLEY,
        Value::Apart {
            run: |r, group| r.formal_power.mean(|power| power.by_group[group]),
            at_date: |r, group| r.formal_power.now(|power| power.by_group[group]),
        },
    ),
    by_group(
        ["swung_share_<group>", "decisions swung by <group>"],
        "Share of decisions in which a step, funding rounds and joint ballots included, would have ended differently if \
         <group> had stayed away.",
        COUNTERFACTUAL,
        Value::OfRun(|r, group| r.mean_per_closed_proposal(f64::from(r.groups.swung.of(group)))),
    ),
    by_group(
        ["indirect_power_<group>", "indirect power of <group>"],
        "Voting power of <group> if electors hold the seats that they fill and nobody delegates; without elections and \
         delegation, the same as in office.",
        SHAPLEY,
        Value::OfRun(|r, group| r.formal_power.mean(|power| power.indirect_by_group[group])),
    ),
    by_group(
        ["veto_share_<group>", "money that one of <group> can stop"],
        "Largest share of the spending that one member of <group> can stop alone, in office or indirectly.",
        "SuperBenefit, Multi-Stakeholder Governance: power imbalances; veto players in the games of formal power",
        Value::OfRun(|r, group| r.formal_power.mean(|power| power.veto_by_group[group])),
    ),
    by_group(
        ["influence_<group>", "influence of <group> on direction"],
        "Share of <group> in what the honest work and purchases that were carried out aimed at, by cost: as proposers, as \
         members who could stop them, or as funders to whom leaders defer. Its level rests on `leverage.accommodation`.",
        "SuperBenefit, Multi-Stakeholder Governance: accountability mismatches; real authority (Aghion and Tirole 1997)",
        Value::OfRun(|r, group| r.groups.influence(group)),
    ),
];

const fn by_group(
    [id, name]: [&'static str; 2],
    definition: &'static str,
    source: &'static str,
    value: Value<fn(&Recorder, usize) -> Option<f64>>,
) -> Family {
    let unit = Unit::Share;
    let better = Better::Neither;
    let topic = Topic::Power;
    Family { id, name, unit, better, topic, is_headline: false, definition, source, value }
}

/// Returns whether a metric is one of formal power, which [`Recorder::without_formal_power`] leaves
/// without a value.
pub fn is_formal_power(id: &str) -> bool {
    FORMAL_POWER.iter().any(|start| id.starts_with(start))
}

/// Who gives the money and who holds power, as means over runs. Every command reports power through
/// this type.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct PowerBalance {
    /// Every group, in the order of the scenario.
    pub groups: Vec<GroupBalance>,
    /// The formal power of the most powerful single member: `formal_power_top`.
    pub top_member: Option<f64>,
    /// The share of the spending planned within `horizon_days` that would be unfunded without the
    /// most important funder: `funder_dependence`.
    pub funder_dependence: Option<f64>,
    /// Whether formal power is weighted by money. If no stream pays anything, each proposal counts
    /// once.
    pub is_about_spending: bool,
    /// The days that `funder_dependence` looks ahead: `leverage.horizon`; `None` if the scenario is
    /// not known.
    pub horizon_days: Option<f64>,
    /// Whether only an adversary proposes anything, so that honest runs have no voting power to
    /// measure.
    #[serde(skip)]
    pub has_no_requests: bool,
}

/// One group in a [`PowerBalance`]. Shares are from 0 to 1, and `None` if no run has a value.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct GroupBalance {
    /// The group's name in the scenario.
    pub group: String,
    /// The group's display name.
    pub name: String,
    /// The number of members that the scenario gives the group.
    pub members: u32,
    /// The group's share of the members' payments: `money_share_<group>`.
    pub money_given: Option<f64>,
    /// The group's voting power in office: `formal_power_<group>`.
    pub formal_power: Option<f64>,
    /// The share of decisions in which the group was decisive: `swung_share_<group>`.
    pub decisions_swung: Option<f64>,
    /// The organisation's dependence on the group's largest funder: `dependency_<group>`.
    pub dependence: Option<f64>,
    /// The group's power if electors hold the seats that they fill: `indirect_power_<group>`.
    pub indirect_power: Option<f64>,
    /// The largest share of the spending that one member can stop alone: `veto_share_<group>`.
    pub veto_share: Option<f64>,
    /// The group's influence on direction: `influence_<group>`.
    pub influence: Option<f64>,
}

impl GroupBalance {
    /// Returns the shares in the order of [`PowerBalance::LABELS`].
    pub fn shares(&self) -> [Option<f64>; 4] {
        [self.money_given, self.formal_power, self.decisions_swung, self.dependence]
    }
}

impl PowerBalance {
    /// The display labels of the four values of `GroupBalance::shares`, in order.
    pub const LABELS: [&'static str; 4] =
        ["money given", "voting power", "decisions swung", "reserves short within the horizon"];

    /// The name of [`GroupBalance::influence`].
    pub const INFLUENCE_LABEL: &'static str = "influence on direction";

    /// Returns the ids of the metrics that [`PowerBalance::new`] asks for.
    pub fn ids(scenario: &Scenario) -> Vec<String> {
        let by_group = scenario.groups.iter().flat_map(|group| ids_of(&group.name));
        by_group.chain([&METRICS[0], &METRICS[2]].map(|metric| metric.id.to_owned())).collect()
    }

    /// Builds the power balance of a scenario. `mean` returns the mean over runs of the metric with
    /// a given id.
    pub fn new(scenario: &Scenario, mean: impl Fn(&str) -> Option<f64>) -> PowerBalance {
        let groups = scenario.groups.iter().enumerate().map(|(at, group)| {
            let [
                money_given,
                formal_power,
                decisions_swung,
                dependence,
                indirect_power,
                veto_share,
                influence,
            ] = ids_of(&group.name).map(|id| mean(&id));

            let members = group.count;
            let group = group.name.clone();
            let name = scenario.people(at);
            GroupBalance {
                group,
                name,
                members,
                money_given,
                formal_power,
                decisions_swung,
                dependence,
                indirect_power,
                veto_share,
                influence,
            }
        });

        let horizon_days = Some(scenario.organisation.leverage.horizon.in_days());
        PowerBalance {
            groups: groups.collect(),
            top_member: mean(METRICS[0].id),
            funder_dependence: mean(METRICS[2].id),
            is_about_spending: asks_for_money(scenario),
            has_no_requests: scenario
                .all_versions()
                .all(|(.., rules)| rules.sources.iter().all(|source| source.per_day <= 0.0)),
            horizon_days,
        }
    }

    /// Returns the label of `funder_dependence` with its days:
    /// `reserves short within the horizon (180 days)`.
    pub fn reserves_label(&self) -> String {
        let days = self.horizon_days.map_or_else(String::new, |days| {
            format!(" ({} days)", folkmoot_base::format::short(days))
        });
        format!("{}{days}", Self::LABELS[3])
    }

    /// Returns the group with most formal power; of equals, the first.
    pub fn strongest(&self) -> Option<&GroupBalance> {
        let measured =
            self.groups.iter().rev().filter_map(|group| Some((group, group.formal_power?)));
        measured.max_by(|one, other| one.1.total_cmp(&other.1)).map(|(group, _)| group)
    }

    /// Returns whether elections or delegation make any group's indirect power differ from its
    /// power in office by half a percentage point or more.
    pub fn has_indirect_power(&self) -> bool {
        let mut both =
            self.groups.iter().filter_map(|group| group.formal_power.zip(group.indirect_power));
        both.any(|(formal, indirect)| (formal - indirect).abs() >= MIN_SHOWN_DIFFERENCE)
    }

    /// States in one sentence who holds most formal power, in office and indirectly, or why there
    /// is no figure.
    pub fn headline(&self) -> String {
        let Some((group, top)) = self.strongest().zip(self.top_member) else {
            if self.has_no_requests {
                return "Voting power was not measured: without an attack, nobody proposes anything."
                    .to_owned();
            }

            let what = if self.is_about_spending { "request for money" } else { "request" };
            return format!("Nobody has voting power: no {what} could pass in any run.");
        };

        let s = |group: &GroupBalance| verb_ending_after(&group.name);
        let has = |group: &GroupBalance| if s(group).is_empty() { "have" } else { "has" };
        let share = group.formal_power.unwrap_or_default();
        let money = group.money_given.filter(|given| *given > 0.0);
        let gives = money.map_or_else(String::new, |given| {
            format!(" give{} {} of the money and", s(group), whole_percent(given))
        });
        let over = if self.is_about_spending { " over spending" } else { "" };
        let mut text = format!(
            "the {}{gives} {} {} of the voting power{over}",
            group.name,
            has(group),
            whole_percent(share)
        );

        let indirect =
            self.groups.iter().rev().filter_map(|other| Some((other, other.indirect_power?)));
        let indirect = indirect
            .max_by(|one, other| one.1.total_cmp(&other.1))
            .filter(|_| self.has_indirect_power());
        if let Some((other, share)) = indirect {
            text += &if other.group == group.group {
                format!(" ({} indirectly)", whole_percent(share))
            } else {
                format!("; indirectly, the {} {} {}", other.name, has(other), whole_percent(share))
            };
        }

        let is_top = |(group, share): (&GroupBalance, f64)| {
            group.members <= 1 && share + TOP_TOLERANCE > top
        };
        if !is_top((group, share)) && !indirect.is_some_and(is_top) {
            text += &format!("; the top member has {}", whole_percent(top));
        }
        capital(&text) + "."
    }
}

/// Returns the ids of a group's shares, in the order of the fields of [`GroupBalance`].
fn ids_of(group: &str) -> [String; 7] {
    let families = [
        &FAMILIES[0],
        &FAMILIES[1],
        &FAMILIES[2],
        super::by_group::DEPENDENCY,
        &FAMILIES[3],
        &FAMILIES[4],
        &FAMILIES[5],
    ];
    families.map(|family| family.column_id(group))
}
