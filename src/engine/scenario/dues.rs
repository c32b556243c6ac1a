//! Dues: what the members of a group pay regularly, and how they fall into arrears.

use super::Scenario;
use folkmoot_base::units::{GroupId, Money};
use folkmoot_base::written::{Length, Rate};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A regular payment by each member into the common pool. It gives no voting weight, and a member who leaves gets none of it back.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Dues {
    /// Amount of each payment, in currency units; 0 waives the dues, but not earlier arrears.
    pub amount: Money,
    /// Time between a member's payments, above 0; the first is due at the start, or on joining.
    pub every: Length,
    /// Rate at which each member stops paying, as in `"1 per 10 years"`; the next payment is then missed. Absent: everybody pays
    /// on time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub arrears: Option<Rate>,
    /// Mean time from the first missed payment until the member pays all that is owed, above 0. Default: 180 days, assumed.
    #[serde(default = "super::file::default_days::<180>")]
    pub paid_up_after: Length,
    /// Time from the first missed payment after which a member who has not paid up ceases to be one, above 0. Absent: never.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lapses_after: Option<Length>,
}

impl Scenario {
    /// Returns whether any version of the rules asks for dues.
    #[doc(hidden)]
    pub fn has_dues(&self) -> bool {
        self.all_versions().any(|(.., rules)| rules.groups.iter().any(|group| group.dues.is_some()))
    }

    /// Returns the dues to plan with: those of these rules, or else the first that a change brings in.
    pub(crate) fn planned_dues(&self, group: GroupId) -> Option<Dues> {
        self.all_versions().find_map(|(.., rules)| rules.groups[group.idx()].dues.filter(|dues| dues.amount > Money(0)))
    }

    /// Returns the regular income and the expected dues of a run.
    #[doc(hidden)]
    pub fn expected_revenue(&self) -> Money {
        let dues: f64 = (0..self.groups.len()).map(|group| self.expected_dues(GroupId::at(group))).sum();
        Money(self.total_income().0.saturating_add((dues * Money::MAJOR as f64).round() as u64))
    }
}
