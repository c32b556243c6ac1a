//! What each side can stop or withdraw.
//!
//! One run cannot tell, so these metrics read nothing. A study that names one of them stages a
//! dispute for each replicate, and fills in the value.

use super::{Better, Metric, Topic, Unit, id};
use folkmoot_base::format::list;
use folkmoot_base::text::is_plural;

const METRIC_DEFAULTS: Metric = Metric {
    unit: Unit::Share,
    ..Metric::with_defaults(Topic::Power, "staged disputes; see docs/model.md")
};

/// The metrics that staged disputes measure, in the order of their columns.
pub const DISPUTE_METRICS: &[Metric; 8] = &[
    Metric {
        id: id::STOP_SHARE_FUNDERS,
        name: "spending that the funders can stop",
        definition: "Share of the money requested that the funders stop by refusing every request. Only in sweeps that name it.",
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::STOP_SHARE_LEAD,
        name: "spending that the lead funder can stop",
        definition: "Share of the money requested that the lead funder stops by refusing every request. Only in sweeps that name it.",
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::STOP_SHARE_STAFF,
        name: "spending that non-funders can stop",
        definition: "Share of the money requested that those who decide, other than funders and teams, stop by refusing every \
                     request. Only in sweeps that name it.",
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::LEAVE_SHARE_FUNDERS,
        name: "money that the funders can withdraw on day 1",
        definition: "Share of the money that the funders take along or withhold by giving notice on day 1. Only in sweeps \
                     that name it.",
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::LEAVE_SHARE_LEAD,
        name: "money that the lead funder can withdraw on day 1",
        definition: "Share of the money that the lead funder takes along or withholds by giving notice on day 1. Only in \
                     sweeps that name it.",
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::WITHDRAW_SHARE_FUNDERS,
        name: "money that the funders can withdraw",
        definition: "Share of the money that the funders take along or withhold if they decide to leave during the \
                     first year, or the first half of a shorter run than two years. Only in sweeps that name it.",
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::WITHDRAW_SHARE_LEAD,
        name: "money that the largest funder can withdraw",
        definition: "Share of the money that the member who pays most takes along or withholds, \
                     if it decides to leave as in `withdraw_share_funders`. Only in sweeps that name it.",
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::WORK_AFTER_EXIT_SHARE,
        name: "useful work if the largest funder leaves",
        definition: "Useful work if the funder of `withdraw_share_lead` leaves, as a share of that if it stays; empty \
                     unless the latter is positive. It can exceed 1. Only in sweeps that name it.",
        unit: Unit::Score,
        better: Better::Up,
        topic: Topic::Speed,
        ..METRIC_DEFAULTS
    },
];

/// The metric of a further run in which only the funders keep their aims.
pub const OTHER_AIMS_METRIC: &Metric = &Metric {
    id: id::VALUE_FOR_MONEY_OTHER_AIMS,
    name: "value for money if aims differ",
    definition: "`value_for_money` if everybody is honest, and all who are no funders have other priorities; empty if everybody \
                 or nobody is a funder. Only in sweeps that name it.",
    better: Better::Up,
    ..Metric::with_defaults(Topic::Speed, "other aims; see docs/model.md")
};

/// The sum of the backstop. It is counted from the rules, and so is the same in every replicate.
const BACKSTOP_METRIC: &Metric = &Metric {
    id: id::UNPREVENTABLE_SPENDING,
    name: "ordinary spending that cannot be prevented",
    definition: "The ordinary spending that the funders, or else the largest unelected body, cannot block before they have replaced \
                 those who decide; empty if a step cannot be counted. Only in sweeps that name it.",
    unit: Unit::Money,
    ..Metric::with_defaults(Topic::Power, "counted from the rules; see docs/reference/findings.md")
};

/// Returns the metrics with a fixed id that a study fills in, in the order of their columns.
pub fn staged_metrics() -> impl Iterator<Item = &'static Metric> {
    DISPUTE_METRICS.iter().chain([OTHER_AIMS_METRIC, BACKSTOP_METRIC])
}

/// Returns whether a study fills a metric in: from a dispute, a run with other aims, or the rules.
pub fn is_staged_metric(id: &str) -> bool {
    is_dispute_metric(id) || [OTHER_AIMS_METRIC.id, BACKSTOP_METRIC.id].contains(&id)
}

/// What a side does in a staged dispute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SideAction {
    /// The side refuses all spending.
    Stop,
    /// The side leaves with its money.
    Withdraw,
}

/// A measure of a side that is named by its groups: `stop_share_of_chair+treasurer`,
/// `withdraw_share_one_of_partners`, `stop_share_rest_of_partners` or
/// `stop_share_row_2_of_partners`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SideMetric<'i> {
    /// What the side does.
    pub action: SideAction,
    /// The names of the groups in the scenario file.
    pub groups: Vec<&'i str>,
    /// Which members of the groups are on the side.
    pub members: SideMembers,
}

/// The members of its groups that a side has. Only `All` goes with several groups.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SideMembers {
    /// Every member.
    All,
    /// The member who stands for the group.
    One,
    /// All but the member who stands for the group.
    Rest,
    /// The member at this place in the group, counted from 0.
    Row(usize),
}

impl SideAction {
    /// Returns the id of this measure for a side.
    pub fn metric_id(self, side_id: &str) -> String {
        format!("{}{side_id}", self.prefix())
    }

    /// Returns whether an id is that of this measure, for any side.
    pub fn is_measured_by(self, id: &str) -> bool {
        id.starts_with(self.prefix()) && is_dispute_metric(id)
    }

    /// Returns the display name of this measure for a side, which is named with its article.
    pub fn name(self, who: &str) -> String {
        match self {
            SideAction::Stop => format!("spending that {who} can stop"),
            SideAction::Withdraw => format!("money that {who} can withdraw"),
        }
    }

    fn prefix(self) -> &'static str {
        match self {
            SideAction::Stop => "stop_share_",
            SideAction::Withdraw => "withdraw_share_",
        }
    }
}

impl<'i> SideMetric<'i> {
    /// Reads an id; `None` if it names no side by its groups.
    pub fn parse(id: &'i str) -> Option<SideMetric<'i>> {
        let split = |action: SideAction| Some((action, id.strip_prefix(action.prefix())?));
        let (action, side) = split(SideAction::Stop).or_else(|| split(SideAction::Withdraw))?;

        let (groups, members) = if let Some(row) = side.strip_prefix("row_") {
            let (number, group) = row.split_once("_of_")?;
            (vec![group], SideMembers::Row(number.parse::<usize>().ok()?.checked_sub(1)?))
        } else if let Some(group) = side.strip_prefix("one_of_") {
            (vec![group], SideMembers::One)
        } else if let Some(group) = side.strip_prefix("rest_of_")
            && action == SideAction::Stop
        {
            // A run can make one member leave, or a whole group, but not all but one.
            (vec![group], SideMembers::Rest)
        } else {
            (side.strip_prefix("of_")?.split('+').collect(), SideMembers::All)
        };

        if groups.contains(&"") {
            return None;
        }
        Some(SideMetric { action, groups, members })
    }

    /// Returns the built-in metric that measures the same of all funders, and has its unit.
    pub fn model(&self) -> &'static Metric {
        let id = self.action.metric_id("funders");
        DISPUTE_METRICS
            .iter()
            .find(|metric| metric.id == id)
            .expect("the funders have both measures")
    }

    /// Returns the display name, as far as the id tells it.
    pub(super) fn name(&self) -> String {
        let names: Vec<String> = self.groups.iter().map(|it| it.replace('_', " ")).collect();
        let groups = list(&names);
        self.action.name(&match self.members {
            SideMembers::All => format!("the {groups}"),
            SideMembers::One => one_member_of(&groups),
            SideMembers::Rest => format!("the rest of the {groups}"),
            SideMembers::Row(place) => format!("row {} of the {groups}", place + 1),
        })
    }

    /// Returns the definition of the metric, in words.
    pub fn definition(&self) -> String {
        let names: Vec<String> = self.groups.iter().map(|it| format!("`{it}`")).collect();
        let who = match self.members {
            SideMembers::All => "all members".to_owned(),
            SideMembers::One => "one member".to_owned(),
            SideMembers::Rest => "all but the largest member".to_owned(),
            SideMembers::Row(place) => format!("row {}", place + 1),
        };
        format!("As `{}`, for {who} of {}.", self.model().id, list(&names))
    }
}

/// Names any one member of a group: `one of the partners`, `one member of the office`.
pub fn one_member_of(group: &str) -> String {
    if is_plural(group) {
        format!("one of the {group}")
    } else {
        format!("one member of the {group}")
    }
}

/// Returns whether a metric is measured in a staged dispute.
pub fn is_dispute_metric(id: &str) -> bool {
    DISPUTE_METRICS.iter().any(|metric| metric.id == id) || SideMetric::parse(id).is_some()
}
