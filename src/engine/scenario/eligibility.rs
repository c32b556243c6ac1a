//! Who may hold a seat in a body, beyond belonging to one of its groups.

use super::Body;
use folkmoot_base::units::{BodyId, Ticks};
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
    /// The limit on terms in all the bodies of `among` together.
    pub term_limit: Option<TermLimit>,
    /// How long a removal keeps a member out; `None` for good.
    pub removal_bars_for: Option<Ticks>,
}

/// A limit on terms in a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TermLimit {
    /// Most terms in a row, from 1.
    pub terms: u32,
    /// The wait after the last of them; `None` for one term.
    pub returns_after: Option<Ticks>,
}

impl Body {
    /// Returns the limit on its own terms if it is elected, or else on those of the bodies that its members come from.
    #[doc(hidden)]
    pub fn term_limit(&self) -> Option<TermLimit> {
        let own = self
            .elected
            .as_ref()
            .and_then(|elected| Some(TermLimit { terms: elected.terms?, returns_after: elected.returns_after }));
        own.or(self.eligibility.term_limit)
    }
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
    /// Cooling-off time, above 0: a seat still counts for this long after a member leaves it, except for re-election to the same
    /// body. Absent: it counts only while it is held.
    #[serde(default, rename = "for", skip_serializing_if = "Option::is_none")]
    pub cooling_off: Option<Length>,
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
    /// A member whose `dues` have been overdue for this long is inactive until they are paid up. Absent: arrears have no such
    /// effect.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub in_arrears: Option<Length>,
}

impl Inactivity {
    /// Returns whether members become inactive by staying away or by asking.
    #[doc(hidden)]
    pub fn covers_absence(&self) -> bool {
        self.after.is_some() || self.asks.is_some()
    }
}
