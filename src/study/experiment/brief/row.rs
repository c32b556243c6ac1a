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
    /// Planned spending that would be unfunded if the most important funder left, share of all.
    Dependence,
    /// Value delivered per 30 days; may be negative.
    Value,
    /// Funders who left, share of all.
    Left,
}

impl Row {
    /// The criteria that [`Means`] holds: the first nine of [`Row::COMPARED`].
    pub const ALL: [Row; 9] =
        [Row::Taken, Row::Paid, Row::Harmful, Row::Stopped, Row::Open, Row::Unpaid, Row::Wait, Row::Long, Row::Failed];

    /// Every criterion.
    #[rustfmt::skip]
    pub const COMPARED: [Row; 15] = [
        Row::Taken, Row::Paid, Row::Harmful, Row::Stopped, Row::Open, Row::Unpaid, Row::Wait, Row::Long, Row::Failed,
        Row::Power, Row::Blockers, Row::Autonomy, Row::Dependence, Row::Value, Row::Left,
    ];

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

    /// Whether a rule set can look good in it by leaving requests undecided.
    pub(super) fn rewards_indecision(self) -> bool {
        matches!(self, Row::Paid | Row::Harmful | Row::Stopped | Row::Dependence | Row::Wait | Row::Long)
    }

    pub(super) fn metric_id(self) -> &'static str {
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
