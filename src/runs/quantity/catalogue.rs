//! How reports treat each metric: where it is shown, from which size a difference counts, and when
//! a lead earns credit. The metric's name, unit and definition are in the engine's registry.

use super::criterion::Criterion;
use super::{Role, STANDSTILL, Theme};
use folkmoot_engine::metrics::id;

pub(super) const THE: &str = "the ";
pub(super) const SHARE_OF: &str = "the share of ";
pub(super) const NUMBER_OF: &str = "the number of ";

/// How the smallest difference that counts in a metric is set.
#[derive(Clone, Copy)]
pub(super) enum ThresholdRule {
    /// Five points for a share, and otherwise relative.
    ByUnit,
    /// A size in the unit of the metric.
    Absolute(f64),
    /// A share of the money that is paid into the organisation.
    OfMoneyPaidIn(f64),
    /// 5 % of the larger mean.
    Relative,
}

/// How reports treat one metric, or a family of metrics.
pub struct Entry {
    /// The id of the metric. With a final `*`, it stands for all ids that begin alike.
    pub(super) id: &'static str,
    /// Whether the runs behind a first screen measure the metric.
    pub(super) is_shown: bool,
    /// The words before the label in a sentence; `None` for the usual ones of the unit.
    pub(super) article: Option<&'static str>,
    /// What the metric is a part or a mean of; may be empty.
    pub(crate) note: &'static str,
    pub(super) theme: Theme,
    pub(super) role: Role,
    pub(super) threshold: ThresholdRule,
    /// The criterion whose rules of credit apply: the metric's own, or one that doing less improves
    /// in the same way.
    pub credit_like: Option<Criterion>,
}

impl Entry {
    /// The treatment of a metric without an entry, such as a column of another program.
    const OTHER: Entry = Entry {
        id: "",
        is_shown: false,
        article: None,
        note: "",
        theme: Theme::Delivery,
        role: Role::Other,
        threshold: ThresholdRule::ByUnit,
        credit_like: None,
    };
    const SHOWN: Entry = Entry { is_shown: true, ..Entry::OTHER };
    const HEADLINE: Entry = Entry { role: Role::Headline, ..Entry::SHOWN };

    /// Returns the entry with exactly this id, or else the entry of the first family that includes
    /// the id, or else `Entry::OTHER`.
    pub fn of(id: &str) -> &'static Entry {
        let exact = CATALOGUE.iter().find(|entry| entry.id == id);
        exact
            .or_else(|| CATALOGUE.iter().find(|entry| entry.is_family_of(id)))
            .unwrap_or(&Entry::OTHER)
    }

    fn is_family_of(&self, id: &str) -> bool {
        self.id.strip_suffix('*').is_some_and(|prefix| id.starts_with(prefix))
    }
}

/// All entries. Screens list their metrics in this order.
pub(super) const CATALOGUE: &[Entry] = &[
    Entry {
        id: id::FORMAL_POWER_TOP,
        note: "one member\u{2019}s share",
        theme: Theme::Power,
        credit_like: Some(Criterion::Power),
        ..Entry::HEADLINE
    },
    Entry {
        id: id::TEAM_AUTONOMY_SHARE,
        article: Some(SHARE_OF),
        note: "of their own requests",
        theme: Theme::Power,
        credit_like: Some(Criterion::Autonomy),
        ..Entry::HEADLINE
    },
    Entry {
        id: id::FUNDER_SHORTFALL,
        note: "of the plans to the end of the run",
        theme: Theme::Power,
        credit_like: Some(Criterion::Shortfall),
        ..Entry::HEADLINE
    },
    Entry {
        id: id::REQUEST_WAIT_DAYS,
        note: "on average, weighted by amount",
        theme: Theme::Speed,
        threshold: ThresholdRule::Absolute(1.0),
        credit_like: Some(Criterion::WaitByMoney),
        ..Entry::HEADLINE
    },
    Entry {
        id: id::FOLLOWED_VALUE_PER_MONTH,
        article: Some(""),
        note: "what comes of the run\u{2019}s requests",
        threshold: ThresholdRule::Relative,
        credit_like: Some(Criterion::Work),
        ..Entry::HEADLINE
    },
    // A body that funds one excellent request scores highest, so this is never a headline.
    Entry {
        id: id::VALUE_FOR_MONEY,
        article: Some(""),
        note: "of the money that is spent or stolen",
        threshold: ThresholdRule::Relative,
        ..Entry::SHOWN
    },
    Entry {
        id: id::FOLLOWED_UNSPENT_SHARE,
        article: Some(SHARE_OF),
        note: "after the run\u{2019}s requests, of all that was paid in",
        ..Entry::SHOWN
    },
    Entry {
        id: id::UNSPENT_SHARE,
        article: Some(SHARE_OF),
        note: "at the end, of all that was paid in",
        ..Entry::SHOWN
    },
    Entry {
        id: id::DELIVERED_VALUE_PER_MONTH,
        article: Some(THE),
        threshold: ThresholdRule::Relative,
        credit_like: Some(Criterion::Work),
        ..Entry::SHOWN
    },
    Entry {
        id: id::GOOD_BLOCKED_BY_MONEY_SHARE,
        article: Some(SHARE_OF),
        note: "of all good requests, by their money",
        credit_like: Some(Criterion::StoppedByMoney),
        ..Entry::HEADLINE
    },
    Entry {
        id: id::HARM_PASSED_SHARE_HONEST,
        article: Some(SHARE_OF),
        note: "of all honest requests that would do harm",
        credit_like: Some(Criterion::Harmful),
        ..Entry::HEADLINE
    },
    Entry {
        id: id::OVERDUE_SHARE,
        article: Some(SHARE_OF),
        note: "of those that had time for their steps",
        credit_like: Some(Criterion::Open),
        ..Entry::HEADLINE
    },
    Entry {
        id: id::UNFUNDED_SHARE,
        article: Some(SHARE_OF),
        note: "of all approved requests",
        credit_like: Some(Criterion::Unpaid),
        ..Entry::HEADLINE
    },
    // As a criterion, missed quorums rule out what does not work, so they always count. As a
    // finding they have no such exception: a body that has lost its funders may well miss fewer.
    Entry {
        id: id::MISSED_QUORUM_SHARE,
        article: Some(SHARE_OF),
        note: "of the body that misses it most",
        threshold: ThresholdRule::Absolute(0.1),
        ..Entry::HEADLINE
    },
    Entry {
        id: STANDSTILL,
        note: "no money, members or decisions",
        theme: Theme::Safety,
        ..Entry::HEADLINE
    },
    Entry {
        id: id::ENDED_WITHOUT_MONEY,
        note: "too little for a typical request",
        theme: Theme::Safety,
        threshold: ThresholdRule::Absolute(0.1),
        credit_like: Some(Criterion::RunsOut),
        ..Entry::HEADLINE
    },
    Entry {
        id: id::FUNDERS_LEFT_SHARE,
        article: Some(SHARE_OF),
        note: "of all who give money",
        theme: Theme::Safety,
        credit_like: Some(Criterion::Left),
        ..Entry::HEADLINE
    },
    Entry {
        id: id::DRAINED_SHARE,
        note: "of the money paid in",
        theme: Theme::Safety,
        threshold: ThresholdRule::Absolute(0.01),
        credit_like: Some(Criterion::Taken),
        ..Entry::HEADLINE
    },
    Entry {
        id: id::NET_LOSS_SHARE,
        note: "of the money paid in",
        theme: Theme::Safety,
        threshold: ThresholdRule::Absolute(0.01),
        credit_like: Some(Criterion::Taken),
        ..Entry::HEADLINE
    },
    Entry {
        id: id::MONEY_DIVERTED,
        theme: Theme::Safety,
        threshold: ThresholdRule::OfMoneyPaidIn(0.01),
        credit_like: Some(Criterion::Taken),
        ..Entry::SHOWN
    },
    Entry {
        id: id::HARM_PASSED_SHARE_ADVERSARY,
        article: Some(SHARE_OF),
        note: "of those made",
        theme: Theme::Safety,
        credit_like: Some(Criterion::Paid),
        ..Entry::SHOWN
    },
    Entry {
        id: id::CONTROL_COST,
        theme: Theme::Safety,
        role: Role::Detail,
        threshold: ThresholdRule::Absolute(1.0),
        ..Entry::SHOWN
    },
    Entry {
        id: id::DISMISSED_INNOCENT,
        note: "in a run",
        theme: Theme::Safety,
        role: Role::Detail,
        threshold: ThresholdRule::Absolute(0.05),
        ..Entry::SHOWN
    },
    Entry {
        id: id::SUSPENDED_DAYS_INNOCENT,
        article: Some(THE),
        note: "in all",
        theme: Theme::Safety,
        role: Role::Detail,
        threshold: ThresholdRule::Absolute(1.0),
        ..Entry::SHOWN
    },
    Entry {
        id: id::EXITS,
        note: "in a run",
        theme: Theme::Safety,
        role: Role::Detail,
        threshold: ThresholdRule::Absolute(0.5),
        ..Entry::SHOWN
    },
    Entry {
        id: id::GOVERNANCE_HOURS_PER_DECISION,
        article: Some(NUMBER_OF),
        note: "of all members together",
        theme: Theme::Speed,
        role: Role::Detail,
        credit_like: Some(Criterion::Wait),
        ..Entry::SHOWN
    },
    Entry {
        id: id::WAIT_BY_MONEY_DAYS,
        note: "on average, weighted by amount",
        theme: Theme::Speed,
        threshold: ThresholdRule::Absolute(1.0),
        credit_like: Some(Criterion::WaitByMoney),
        ..Entry::SHOWN
    },
    // Whoever is slower has more open on any day, so the threshold is wide.
    Entry {
        id: id::OPEN_AT_HORIZON_SHARE,
        article: Some(SHARE_OF),
        note: "of all requests",
        threshold: ThresholdRule::Absolute(0.15),
        credit_like: Some(Criterion::Open),
        ..Entry::SHOWN
    },
    Entry { id: id::MONEY_SPENT, ..Entry::SHOWN },
    Entry { id: id::MONEY_PAID_IN, ..Entry::SHOWN },
    Entry { id: id::GOOD_BLOCKED_SHARE, credit_like: Some(Criterion::Stopped), ..Entry::OTHER },
    Entry {
        id: id::DELAY_P90_DAYS,
        threshold: ThresholdRule::Absolute(7.0),
        credit_like: Some(Criterion::Long),
        ..Entry::OTHER
    },
    Entry {
        id: id::SURVIVED,
        threshold: ThresholdRule::Absolute(0.1),
        credit_like: Some(Criterion::Failed),
        ..Entry::OTHER
    },
    Entry {
        id: id::BLOCKING_GROUPS,
        threshold: ThresholdRule::Absolute(0.5),
        credit_like: Some(Criterion::Blockers),
        ..Entry::OTHER
    },
    Entry { id: id::FUNDER_DEPENDENCE, credit_like: Some(Criterion::Dependence), ..Entry::OTHER },
    Entry {
        id: id::DELIVERY_BY_MONEY_DAYS,
        threshold: ThresholdRule::Absolute(1.0),
        credit_like: Some(Criterion::Wait),
        ..Entry::OTHER
    },
    Entry {
        id: id::DELIVERY_DELAY_MEDIAN_DAYS,
        threshold: ThresholdRule::Absolute(1.0),
        credit_like: Some(Criterion::Wait),
        ..Entry::OTHER
    },
    Entry {
        id: id::SCOPE_WAIT_DAYS,
        threshold: ThresholdRule::Absolute(1.0),
        credit_like: Some(Criterion::WaitByMoney),
        ..Entry::OTHER
    },
    Entry { id: id::SCOPE_SAY_TOP, credit_like: Some(Criterion::Power), ..Entry::OTHER },
    // The next two are shares of all requests, and not of the harmful or the good ones alone.
    Entry {
        id: id::SCOPE_WEAK_PASSED_SHARE,
        threshold: ThresholdRule::Absolute(0.02),
        credit_like: Some(Criterion::Harmful),
        ..Entry::OTHER
    },
    Entry {
        id: id::SCOPE_GOOD_REFUSED_SHARE,
        threshold: ThresholdRule::Absolute(0.02),
        credit_like: Some(Criterion::StoppedByMoney),
        ..Entry::OTHER
    },
    Entry { id: id::IDLE_SHARE, credit_like: Some(Criterion::Wait), ..Entry::OTHER },
    Entry { id: id::RUNWAY_DAYS, credit_like: Some(Criterion::RunsOut), ..Entry::OTHER },
    Entry { id: id::PURPOSE_DISTANCE, credit_like: Some(Criterion::Harmful), ..Entry::OTHER },
    Entry { id: id::CELL_DRIFT, credit_like: Some(Criterion::Harmful), ..Entry::OTHER },
    Entry {
        id: "delay_median*",
        threshold: ThresholdRule::Absolute(1.0),
        credit_like: Some(Criterion::Wait),
        ..Entry::OTHER
    },
    Entry { id: "delay_*", credit_like: Some(Criterion::Wait), ..Entry::OTHER },
    Entry { id: id::PUT_OFF_DAYS, credit_like: Some(Criterion::WaitByMoney), ..Entry::OTHER },
    Entry { id: id::BACKLOG, credit_like: Some(Criterion::Wait), ..Entry::OTHER },
    Entry { id: "harm_passed_*", credit_like: Some(Criterion::Harmful), ..Entry::OTHER },
    Entry { id: "dependency_*", credit_like: Some(Criterion::Dependence), ..Entry::OTHER },
    Entry { id: "captured*", credit_like: Some(Criterion::Taken), ..Entry::OTHER },
    Entry { id: "lapsed_share*", credit_like: Some(Criterion::Stopped), ..Entry::OTHER },
];

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_engine::metrics::report_scope::ScopeMetric;
    use folkmoot_engine::metrics::{self};

    #[test]
    fn each_entry_names_a_metric_and_is_its_only_one() {
        let mut ids: Vec<String> = metrics::all().map(|metric| metric.id.to_owned()).collect();
        ids.extend(ScopeMetric::FINDINGS.map(ScopeMetric::id));
        ids.push(STANDSTILL.to_owned());

        for entry in CATALOGUE {
            assert!(ids.iter().any(|id| Entry::of(id).id == entry.id), "{}", entry.id);
            assert_eq!(CATALOGUE.iter().filter(|other| other.id == entry.id).count(), 1);
        }
    }
}
