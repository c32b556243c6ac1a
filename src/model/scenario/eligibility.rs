//! Who may hold a seat in a body, beyond belonging to one of its groups.

use folkmoot_base::units::BodyId;
use folkmoot_base::written::{Length, Rate};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The conditions on the seats of a body. By default there are none.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Eligibility {
    /// Bodies in one of which a member must hold a seat; empty for no such condition.
    pub among: Vec<BodyId>,
    /// The number of seats in those bodies, if all are filled by election.
    pub max_seats: Option<u32>,
    /// The limit on seats held at once that this body declares; `with` includes the body itself.
    pub incompatible: Option<Incompatibility>,
    /// The body whose members stand in while nobody can act in this one.
    pub deputy: Option<BodyId>,
    /// When members become inactive.
    pub inactive: Option<Inactivity>,
}

/// A limit on the seats that one member holds at once. A member at the limit cannot stand for another.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "IncompatibleFile")]
pub struct Incompatibility<B = BodyId> {
    /// The other elected bodies; the limit binds their elections too.
    pub with: Vec<B>,
    /// Most seats that one member holds in all of these bodies together, from 1. Default: 1.
    #[serde(default = "one")]
    pub seats_at_most: u32,
}

fn one() -> u32 {
    1
}

/// When the members of a body become inactive, and active again.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "InactiveFile")]
pub struct Inactivity {
    /// A member who misses a meeting or a decision, and has taken part in none for this long, becomes inactive; above 0. Absent:
    /// absence has no such effect.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<Length>,
    /// Rate at which each member asks to become inactive, as in `"1 per 5 years"`. Absent: nobody asks.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub asks: Option<Rate>,
    /// Rate at which each inactive member asks to become active again. Absent: only attending a meeting does that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub returns: Option<Rate>,
}
