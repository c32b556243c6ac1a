//! File format of changes.

use super::{Length, Number, Rate};
use crate::edits::Edits;
use crate::settings::{Conditions, Effect, Pending};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A change of the rules or the membership: a phase, an amendment, a pilot, a crisis protocol or a
/// shock. It begins on the first morning on which all of `at`, `after`, `when`, `every` and
/// `chance` allow it.
#[derive(Clone, Debug, Default, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ChangeFile {
    /// Whether the change is switched off; `changes.NAME=none` sets this. Default: false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub never: bool,
    /// Earliest time, from the start of the run. Absent: the start.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<Length>,
    /// Changes that must have begun on an earlier day. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub after: Vec<String>,
    /// Least time since the changes in `after` first began. Absent: none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub wait: Option<Length>,
    /// Conditions, of which one entry must hold with all its keys. Default: no condition.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub when: Vec<Conditions<String>>,
    /// Time between reviews, above 0, counted from the last change in `after` or from the start;
    /// the change can only be triggered at a review. Absent: on any day.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub every: Option<Length>,
    /// Rate at which the change comes about while everything else allows it, as in
    /// `"1 per 2 years"`. Absent: at once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub chance: Option<Rate>,
    /// The change is put to a decision, and begins on the morning after it passes. Absent: it needs
    /// no decision.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proposed: Option<AmendmentFile>,
    /// Edits of the rules while the change is in force, as quoted paths and values in the form that
    /// `--set` takes. They can change `decisions` (not `moves_money`, `amends` or `removes`),
    /// `exit` (not `charged`), `sanctions`, `audit`, `treasury.reserve`, `meets`, `seats`, `dues`,
    /// `budget`, `limit`, `forum`, `facilitator`, `liaison`, `arrivals` and `months`. Default:
    /// none.
    #[serde(default, skip_serializing_if = "Edits::is_empty")]
    pub set: Edits,
    /// One-off effects, in order. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub does: Vec<Effect<String, String, Vec<Number>, String>>,
    /// Time after which the change expires, above 0. Absent: it is permanent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lasts: Option<Length>,
    /// Time from its beginning to a second motion, which makes the change permanent if it passes;
    /// needs `proposed` and `lasts`. Absent: no such motion.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub confirm: Option<Length>,
    /// Time after the change ended, or its motion failed, from which it may recur. Absent: it is
    /// tried once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub again_after: Option<Length>,
    /// What happens to open requests whose route changes, both when the change begins and when it
    /// expires. Default: `finish`.
    #[serde(default)]
    pub pending: Pending,
    /// Changes whose edits of the same keys this one replaces while both are in force. Default:
    /// none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub overrides: Vec<String>,
}

/// Who proposes a change, and how it is decided.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct AmendmentFile {
    /// Body whose members bring the motion.
    pub body: String,
    /// Kind of decision whose route decides it. A motion costs nothing, so steps with a
    /// `when.cost_above` are skipped.
    pub kind: String,
    /// Merit of the change beyond what it would have done to recent requests, in units of merit.
    /// Default: 0.
    #[serde(default = "no_merit")]
    pub merit: Number,
}

fn no_merit() -> Number {
    Number(0.0)
}
