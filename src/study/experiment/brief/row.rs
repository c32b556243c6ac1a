//! The criteria on which a brief compares rule sets.

/// A criterion. Less is better, except of [`Row::Value`] and [`Row::Autonomy`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Row {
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
    /// The same for nine in ten.
    Long,
    /// Whether money, members or decisions were missing at the end, 1 or 0.
    Failed,
    /// Formal power of the most powerful member, 0 to 1.
    Power,
    /// Number of groups that can each block all work.
    Blockers,
    /// Decisions on a team's own honest requests that it took alone, share of all; without teams, those of any proposing body.
    Autonomy,
    /// Spending planned within `leverage.horizon` that would be unfunded if the most important funder left, share of all.
    Dependence,
    /// Value delivered per 30 days; may be negative.
    Value,
    /// Funders who left, share of all.
    Left,
    /// Spending planned until the end of the run that would be unfunded if the largest funder left, share of all.
    Shortfall,
    /// Whether the money ran out, 1 or 0.
    RunsOut,
    /// Meetings with business that missed their quorum, share of all in the body where it is highest.
    Quorum,
}

#[rustfmt::skip]
pub(super) const EVERY_ROW: [Row; 18] = [
    Row::Taken, Row::Paid, Row::Harmful, Row::Stopped, Row::Open, Row::Unpaid, Row::Wait, Row::Long, Row::Failed,
    Row::Power, Row::Blockers, Row::Autonomy, Row::Dependence, Row::Value, Row::Left, Row::Shortfall, Row::RunsOut, Row::Quorum,
];

impl Row {
    /// The criteria that [`Means`] holds: the first nine of [`Row::COMPARED`].
    pub const ALL: [Row; 9] =
        [Row::Taken, Row::Paid, Row::Harmful, Row::Stopped, Row::Open, Row::Unpaid, Row::Wait, Row::Long, Row::Failed];

    /// The criteria that [`Values`] holds: the first fifteen of [`Row::EVERY`].
    #[rustfmt::skip]
    pub const COMPARED: [Row; 15] = [
        Row::Taken, Row::Paid, Row::Harmful, Row::Stopped, Row::Open, Row::Unpaid, Row::Wait, Row::Long, Row::Failed,
        Row::Power, Row::Blockers, Row::Autonomy, Row::Dependence, Row::Value, Row::Left,
    ];

    /// Every criterion, in the order of the variants. A slice, because it can grow.
    pub const EVERY: &'static [Row] = &EVERY_ROW;

    /// Whether a higher value is better.
    pub fn is_more_better(self) -> bool {
        matches!(self, Row::Value | Row::Autonomy)
    }

    /// Returns its name in JSON: the id of its metric, unless the brief derives it from others.
    pub fn id(self) -> &'static str {
        match self {
            Row::Taken => "money_lost",
            Row::Failed => "standstill_share",
            _ => self.metric_id(),
        }
    }

    /// Whether it is a time.
    pub fn is_wait(self) -> bool {
        matches!(self, Row::Wait | Row::Long)
    }

    /// Returns the largest difference that is too small to count. `scale` is the largest mean of the money paid in for
    /// [`Row::Taken`], and of the value delivered for [`Row::Value`]; other criteria ignore it.
    #[doc(hidden)]
    pub fn threshold(self, scale: f64) -> f64 {
        match self {
            Row::Taken => 0.01 * scale,
            Row::Value => 0.05 * scale,
            Row::Paid | Row::Harmful | Row::Stopped | Row::Power | Row::Autonomy | Row::Left => 0.05,
            Row::Dependence | Row::Shortfall => 0.05,
            Row::Failed | Row::RunsOut | Row::Quorum => 0.10,
            // Whoever is slower has more open on any day.
            Row::Open | Row::Unpaid => 0.15,
            Row::Blockers => 0.5,
            Row::Wait => 1.0,
            Row::Long => 7.0,
        }
    }

    /// Returns the id of the metric behind it.
    pub(crate) fn metric_id(self) -> &'static str {
        match self {
            Row::Taken => "money_diverted",
            Row::Paid => "harm_passed_share_adversary",
            Row::Harmful => "harm_passed_share_honest",
            Row::Stopped => "good_blocked_share",
            Row::Open => "open_at_horizon_share",
            Row::Unpaid => "unfunded_share",
            Row::Wait => "delay_median_days",
            Row::Long => "delay_p90_days",
            Row::Failed => "survived",
            Row::Power => "formal_power_top",
            Row::Blockers => "blocking_groups",
            Row::Autonomy => "team_autonomy_share",
            Row::Dependence => "funder_dependence",
            Row::Value => "delivered_value_per_month",
            Row::Left => "funders_left_share",
            Row::Shortfall => "funder_shortfall",
            Row::RunsOut => "ended_without_money",
            Row::Quorum => "missed_quorum_share",
        }
    }
}

impl serde::Serialize for Row {
    fn serialize<S: serde::Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(self.id())
    }
}

/// One number for each row, in the order of [`Row::ALL`]; `None` where there is none.
pub type Means = [Option<f64>; Row::ALL.len()];

/// One number for each row, in the order of [`Row::COMPARED`]; `None` where there is none.
pub type Values = [Option<f64>; Row::COMPARED.len()];

/// One number for each row, in the order of [`Row::EVERY`]; `None` where there is none.
pub(super) type EveryValue = [Option<f64>; EVERY_ROW.len()];
