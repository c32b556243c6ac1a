//! Controls on spending: limits, wallets, the reserve, regular income and fixed costs.

use super::calendar::{DayOfYear, PerCalendar};
use folkmoot_base::units::Money;
use folkmoot_base::written::Interval;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A spending limit: a largest request, totals per period, or both. The whole cost of a request
/// counts on the day on which it is committed, whenever its instalments are paid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Limit")]
#[serde(bound(deserialize = "S: Deserialize<'de>"))]
pub struct Limit<S = ()> {
    /// Largest cost of one request, in currency units, above 0; exactly this much is allowed.
    /// Absent: any cost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request: Option<Money>,
    /// Largest total that is committed in one period, in currency units, above 0; needs `every`,
    /// `per` or `within`. What a period leaves unused is not carried over. Absent: any total.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
    /// Length of a period, above 0; the first begins at the start, and a year has twelve months.
    /// Absent: the period is given by
    /// `per` or `within`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub every: Option<Interval>,
    /// A period of the calendar, in place of `every`; see `starts_on`. A run that starts within a
    /// period has the whole total for the rest of it. Absent: the period is given by `every` or
    /// `within`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub per: Option<PerCalendar>,
    /// First day of the financial year, such as `"April"` or `"6 April"`, from which the periods of
    /// `per` are counted. Absent: 1 January.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub year_starts: Option<DayOfYear>,
    /// A rolling period, in place of `every`, above 0: the totals hold for any time of this length.
    /// Absent: the period is given by `every` or `per`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub within: Option<Interval>,
    /// Largest total that is committed to the requests of any one member in one period, in
    /// currency units, above 0; needs `every`, `per` or `within`. Absent: only `amount` limits a
    /// member.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub per_member: Option<Money>,
    /// For a body: a later step of each route on which it decides. A request that the body
    /// approves, and that exceeds the limit, goes to that step whatever its `when`. Absent: it ends
    /// unfunded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub beyond: Option<S>,
}

/// The time over which a limit adds up commitments.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Period {
    /// Periods of this length, one after another from the start.
    Fixed(Interval),
    /// A calendar period, with the first day of the financial year.
    Calendar(PerCalendar, DayOfYear),
    /// Any time of this length.
    Rolling(Interval),
}

impl Limit<String> {
    /// Returns the limit without the name of the stage, which each route resolves for itself.
    pub fn without_name(&self) -> Limit {
        let Limit { request, amount, every, per, year_starts, within, per_member, ref beyond } =
            *self;
        let beyond = beyond.as_ref().map(|_| ());
        Limit { request, amount, every, per, year_starts, within, per_member, beyond }
    }
}

impl Limit {
    /// Returns the period over which commitments are added up; `None` for a limit on single
    /// proposals only.
    #[inline]
    pub fn period(self) -> Option<Period> {
        let calendar =
            || self.per.map(|per| Period::Calendar(per, self.year_starts.unwrap_or_default()));
        let fixed = self.every.map(Period::Fixed);
        fixed.or(self.within.map(Period::Rolling)).or_else(calendar)
    }

    /// Returns the length of a period in days, the mean if it follows the calendar.
    pub fn period_days(self) -> Option<f64> {
        self.period().map(|period| match period {
            Period::Fixed(length) | Period::Rolling(length) => length.in_days(),
            Period::Calendar(per, _) => per.mean_days(),
        })
    }

    /// Returns the most that one proposal may cost while nothing else has been committed.
    #[inline]
    pub fn largest_cost(self) -> Option<Money> {
        [self.request, self.amount, self.per_member].into_iter().flatten().min()
    }
}

/// A separate account, filled from the common pool and by groups that name it in `pays_into`. Its
/// holders' requests, and kinds of decision that are `paid_from` it, are paid from nothing else.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Wallet {
    /// Amount up to which the common pool fills the wallet at the start, in currency units.
    pub amount: Money,
    /// Time between top-ups to `amount`, above 0. Absent: only a stream that `refills` the wallet
    /// adds to it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub every: Option<Interval>,
}

/// Money that comes in regularly, besides pledges.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Income {
    /// Amount of each payment, in currency units, above 0.
    pub amount: Money,
    /// Time between payments, above 0; the first is made at the start. A year has twelve months.
    pub every: Interval,
}

/// Bills on which nobody decides, such as rent. They are paid from the common pool, its reserve
/// included, before any request. What cannot be paid is owed, and paid from the next money.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Costs {
    /// Amount of each payment, in currency units, above 0.
    pub amount: Money,
    /// Time between payments, above 0; the first is due at the start. A year has twelve months.
    pub every: Interval,
}

/// The common pool's opening balance, regular income, fixed costs and reserve.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct TreasuryPolicy {
    /// Uncommitted money that requests, budgets and wallets must leave in the pool, in currency
    /// units. It can still pay for fixed costs and audits, for members who leave, and for a kind of decision with
    /// `uses_reserve`. Absent: none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reserve: Option<Money>,
    /// Regular income. Absent: none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub income: Option<Income>,
    /// Money in the bank on the first day, in currency units. It gives nobody a vote, and no member
    /// who leaves has a claim on it. Absent: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub balance: Option<Money>,
    /// Fixed costs. Absent: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub costs: Option<Costs>,
}
