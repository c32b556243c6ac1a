//! Dues: what the members of a group pay regularly, and how they fall into arrears.

use folkmoot_base::units::Money;
use folkmoot_base::written::{Interval, Length, Rate};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A regular payment by each member into the common pool. It gives no voting weight, and a member
/// who leaves gets none of it back.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Dues {
    /// Amount of each payment, in currency units; 0 waives the dues, but not earlier arrears.
    pub amount: Money,
    /// Time between a member's payments, above 0; the first is due at the start, or on joining. A
    /// year has twelve months.
    pub every: Interval,
    /// Rate at which each member stops paying, as in `"1 per 10 years"`; the next payment is then
    /// missed. Absent: everybody pays on time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub arrears: Option<Rate>,
    /// Mean time from the first missed payment until the member pays all that is owed, above 0.
    /// Default: 180 days, assumed.
    #[serde(default = "super::default_days::<180>")]
    pub paid_up_after: Length,
    /// Time from the first missed payment after which a member who has not paid up ceases to be
    /// one, above 0. Absent: never.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lapses_after: Option<Length>,
}
