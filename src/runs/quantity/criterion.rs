//! The criteria on which a brief compares rule sets.

use crate::quantity::{Threshold, failures};
use folkmoot_engine::metrics::report_scope::ScopeMetric;
use folkmoot_engine::metrics::{OVERDUE_SHARE, REQUEST_WAIT, Unit, id};

/// A measure on which a brief compares rule sets. Less is better, except for [`Criterion::Work`],
/// [`Criterion::Value`] and [`Criterion::Autonomy`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Criterion {
    /// Money that was lost, major units: stolen and not recovered, or paid for audits.
    Taken,
    /// Dishonest requests that were paid, share of those made.
    Paid,
    /// Harmful requests in good faith that were paid, share of those made.
    Harmful,
    /// Good requests that were stopped, share of those made.
    Stopped,
    /// Requests that nobody had decided at the end, share of those made.
    Open,
    /// Accepted requests for which there was no money left, share of those accepted.
    Unpaid,
    /// Median time from submission to decision of the requests that were decided, days.
    Wait,
    /// The 90th percentile of the time from submission to decision, in days.
    Long,
    /// Whether money, members or decisions were missing at the end, 1 or 0.
    Failed,
    /// Formal power of the most powerful member, 0 to 1.
    Power,
    /// Number of groups that can each block all work.
    Blockers,
    /// Decisions on a team's own honest requests that it took alone, share of all; without teams,
    /// those of any proposing body.
    Autonomy,
    /// Spending planned within `leverage.horizon` that would be unfunded if the most important
    /// funder left, share of all.
    Dependence,
    /// Value of the work that was finished by the end of the run, per 30 days; may be negative.
    Value,
    /// Funders who left, share of all.
    Left,
    /// Spending planned until the end of the run that would be unfunded if the largest funder left,
    /// share of all.
    Shortfall,
    /// Whether the money ran out, 1 or 0.
    RunsOut,
    /// Meetings with business that missed their quorum, share of all in the body where it is
    /// highest.
    Quorum,
    /// Mean wait of all honest proposals until the run ends, weighted by their money; days. It
    /// counts a budget and its spending twice, so it decides nothing.
    WaitInRun,
    /// Good requests that were stopped, share of the money that good requests asked for.
    StoppedByMoney,
    /// Useful work: the value that comes of the run's requests, per 30 days; may be negative.
    Work,
    /// Mean wait of honest requests for a decision, weighted by their money; days.
    WaitByMoney,
}

/// Every criterion, in the order of its declaration.
#[rustfmt::skip]
pub const EVERY_CRITERION: [Criterion; 22] = [
    Criterion::Taken, Criterion::Paid, Criterion::Harmful, Criterion::Stopped, Criterion::Open, Criterion::Unpaid, Criterion::Wait, Criterion::Long, Criterion::Failed,
    Criterion::Power, Criterion::Blockers, Criterion::Autonomy, Criterion::Dependence, Criterion::Value, Criterion::Left, Criterion::Shortfall, Criterion::RunsOut, Criterion::Quorum,
    Criterion::WaitInRun, Criterion::StoppedByMoney, Criterion::Work, Criterion::WaitByMoney,
];

impl Criterion {
    /// Every criterion, in the order of the variants. A slice, because it can grow.
    pub const EVERY: &'static [Criterion] = &EVERY_CRITERION;

    /// Whether a higher value is better.
    pub fn is_more_better(self) -> bool {
        matches!(self, Criterion::Work | Criterion::Value | Criterion::Autonomy)
    }

    /// Returns the criterion's name in JSON: the id of its metric, unless the brief derives the
    /// criterion from other metrics.
    pub fn id(self) -> &'static str {
        match self {
            Criterion::Taken => "money_lost",
            Criterion::Failed => "standstill_share",
            _ => self.metric_id(),
        }
    }

    /// Returns the metric that replaces this criterion if the rule sets have a scope.
    pub fn in_scope(self) -> Option<ScopeMetric> {
        match self {
            Criterion::Power => Some(ScopeMetric::TopSay),
            Criterion::WaitByMoney => Some(ScopeMetric::Wait),
            Criterion::Harmful => Some(ScopeMetric::WeakPassed),
            Criterion::StoppedByMoney => Some(ScopeMetric::GoodRefused),
            _ => None,
        }
    }

    /// Returns the id of the finding that screens show for this criterion. If the start and the end
    /// of a run distort the criterion's own metric, this is a counterpart that they do not distort.
    pub fn finding_id(self) -> &'static str {
        match self {
            Criterion::Open => OVERDUE_SHARE,
            _ => self.id(),
        }
    }

    /// Returns whether the criterion is a waiting time.
    pub fn is_wait(self) -> bool {
        matches!(
            self,
            Criterion::Wait | Criterion::Long | Criterion::WaitByMoney | Criterion::WaitInRun
        )
    }

    /// Returns the largest difference that is too small to count. `scale` is the largest mean of
    /// the money paid in for [`Criterion::Taken`], and of the criterion itself for
    /// [`Criterion::Work`] and [`Criterion::Value`]; other criteria ignore it.
    pub fn threshold(self, scale: f64) -> f64 {
        // Every criterion that is no share states its threshold in the catalogue.
        Threshold::of(self.metric_id(), Unit::Share, scale).at([scale; 2])
    }

    /// Returns the id of the metric from which the criterion is computed.
    pub fn metric_id(self) -> &'static str {
        match self {
            Criterion::Taken => id::MONEY_DIVERTED,
            Criterion::Paid => id::HARM_PASSED_SHARE_ADVERSARY,
            Criterion::Harmful => id::HARM_PASSED_SHARE_HONEST,
            Criterion::Stopped => id::GOOD_BLOCKED_SHARE,
            Criterion::Open => id::OPEN_AT_HORIZON_SHARE,
            Criterion::Unpaid => id::UNFUNDED_SHARE,
            Criterion::Wait => id::DELAY_MEDIAN_DAYS,
            Criterion::Long => id::DELAY_P90_DAYS,
            Criterion::Failed => id::SURVIVED,
            Criterion::Power => id::FORMAL_POWER_TOP,
            Criterion::Blockers => id::BLOCKING_GROUPS,
            Criterion::Autonomy => id::TEAM_AUTONOMY_SHARE,
            Criterion::Dependence => id::FUNDER_DEPENDENCE,
            Criterion::Value => id::DELIVERED_VALUE_PER_MONTH,
            Criterion::Work => id::FOLLOWED_VALUE_PER_MONTH,
            Criterion::Left => id::FUNDERS_LEFT_SHARE,
            Criterion::Shortfall => id::FUNDER_SHORTFALL,
            Criterion::RunsOut => failures::ENDED_WITHOUT_MONEY,
            Criterion::Quorum => failures::MISSED_QUORUM,
            Criterion::WaitInRun => id::WAIT_BY_MONEY_DAYS,
            Criterion::WaitByMoney => REQUEST_WAIT,
            Criterion::StoppedByMoney => id::GOOD_BLOCKED_BY_MONEY_SHARE,
        }
    }
}

impl serde::Serialize for Criterion {
    fn serialize<S: serde::Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(self.id())
    }
}

/// The value of each criterion, in the order of [`Criterion::EVERY`]; `None` where there is none.
pub type EveryValue = [Option<f64>; EVERY_CRITERION.len()];
