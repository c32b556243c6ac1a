//! Conditions on a seat: other seats that exclude it, and inactivity.

use folkmoot_base::units::BodyId;
use folkmoot_base::written::{Length, Rate};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A limit on the seats that one member holds at once. A member at the limit cannot stand for
/// another.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "IncompatibleFile")]
pub struct Incompatibility<B = BodyId> {
    /// The other elected bodies; the limit binds their elections too.
    pub with: Vec<B>,
    /// Most seats that one member holds in all of these bodies together, from 1. Default: 1.
    #[serde(default = "one")]
    pub seats_at_most: u32,
    /// Cooling-off time, above 0: a seat still counts for this long after a member leaves it,
    /// except for re-election to the same body. It also applies among the bodies in `with`.
    /// Absent: it counts only while it is held.
    #[serde(default, rename = "for", skip_serializing_if = "Option::is_none")]
    pub cooling_off: Option<Length>,
    /// Cooling-off time in one direction, above 0: a seat in the other bodies keeps a member out of
    /// this one, and only this one, for so long after leaving it. Absent: only `for` does.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after_leaving: Option<Length>,
}

fn one() -> u32 {
    1
}

/// When the members of a body become inactive, and active again.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "InactiveFile")]
pub struct Inactivity {
    /// A member who misses a meeting or a decision, and has taken part in none for this long,
    /// becomes inactive; above 0. Absent: absence has no such effect.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<Length>,
    /// Rate at which each member asks to become inactive, as in `"1 per 5 years"`. Absent: nobody
    /// asks.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub asks: Option<Rate>,
    /// Rate at which each inactive member asks to become active again. Absent: only attending a
    /// meeting does that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub returns: Option<Rate>,
    /// A member whose `dues` have been overdue for this long is inactive until they are paid up.
    /// Absent: arrears have no such effect.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub in_arrears: Option<Length>,
}

impl Inactivity {
    /// Returns whether members become inactive by staying away or by asking.
    #[inline]
    pub fn covers_absence(&self) -> bool {
        self.after.is_some() || self.asks.is_some()
    }
}
