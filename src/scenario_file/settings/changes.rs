//! Changes of the rules and the membership: what triggers them, and what they do. Conditions and
//! effects are the same tables in the file and in a run, with names replaced by ids.

use super::default_percent;
use folkmoot_base::units::{BodyId, CellId, GroupId, Money, Point, Ratio};
use folkmoot_base::written::{Length, NonNegative};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What happens to open requests when their route changes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Pending {
    /// They keep the route under which they entered.
    #[default]
    Finish,
    /// They begin the new route. What members have read is kept, ballots and objections are
    /// dropped, and bonds are returned.
    Restart,
}

/// Conditions on what members can see, all of which must hold. Each is read in the morning, as
/// things stood the evening before.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields, bound(deserialize = "A: Deserialize<'de>"))]
#[schemars(rename = "ConditionsFile")]
pub struct Conditions<A = Among> {
    /// Number of thefts discovered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub thefts_found: Option<Recent>,
    /// Number of thefts discovered, and of requests stopped amid an accusation or a warning.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub suspected: Option<Recent>,
    /// Number of pieces of work and purchases completed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub completed: Option<Recent>,
    /// Number of members who left; turnover and dismissals are not counted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exits: Option<Recent>,
    /// Median days from submission to decision; false if nothing was decided.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub delay_days: Option<Recent>,
    /// Number of open requests.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub backlog: Option<Bounds>,
    /// Days for which the uncommitted money lasts at the mean daily spending so far; false before
    /// the first spending.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub runway_days: Option<Bounds>,
    /// Number of members.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub members: Option<Headcount<A>>,
    /// Share of the members who answer a survey and are close to leaving; needs `every`. False if
    /// nobody answers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unhappy: Option<Survey<A>>,
}

/// A range for a number. Set `above`, `at_most` or both.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Bounds {
    /// The number must be strictly above this.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub above: Option<NonNegative>,
    /// The number must be at most this.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_most: Option<NonNegative>,
}

/// A range for a number that is measured over a recent period. Set `above`, `at_most` or both.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Recent {
    /// The number must be strictly above this.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub above: Option<NonNegative>,
    /// The number must be at most this.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_most: Option<NonNegative>,
    /// Length of the period, above 0. Default: 90 days, assumed.
    #[serde(default = "super::default_days::<90>")]
    pub within: Length,
}

/// A range for a number of members. Set `above`, `at_most` or both.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields, bound(deserialize = "A: Deserialize<'de>"))]
#[schemars(rename = "HeadcountFile")]
pub struct Headcount<A = Among> {
    /// Group, team or body whose members are counted. Absent: the whole organisation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub of: Option<A>,
    /// The number must be strictly above this.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub above: Option<NonNegative>,
    /// The number must be at most this.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_most: Option<NonNegative>,
}

/// A survey, and a range for the share of respondents who are less than 0.2 above their exit
/// threshold. Set `above`, `at_most` or both.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields, bound(deserialize = "A: Deserialize<'de>"))]
#[schemars(rename = "SurveyFile")]
pub struct Survey<A = Among> {
    /// Body, group or team whose members are asked. Absent: the whole organisation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub of: Option<A>,
    /// The share must be strictly above this, 0 to 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub above: Option<Ratio>,
    /// The share must be at most this, 0 to 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_most: Option<Ratio>,
    /// Probability that a member answers, 0 to 1. Default: 50%, assumed.
    #[serde(default = "default_percent::<50>")]
    pub response: Ratio,
}

/// Whose members a condition is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Among {
    /// A group, or the members of a cell.
    Group(GroupId),
    /// Those who hold a seat in a body.
    Body(BodyId),
}

/// Something that happens once when a change begins. Expiry does not undo it.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[schemars(rename = "EffectFile")]
pub enum Effect<G = GroupId, C = CellId, P = Point, B = BodyId> {
    /// Members join a group or a team. A `later` group is there from then on.
    Joins(Movement<G>),
    /// Members leave with what the exit right gives, and are not replaced. A team that all leave
    /// closes. Without `notice` they leave at once, whatever `[exit]` says about when.
    Leaves(Movement<G>),
    /// The later half of a team's members move to a `later` team.
    Splits {
        /// The team that splits.
        cell: C,
        /// The `later` team that they form.
        into: C,
    },
    /// The purpose jumps by this much on each axis; omitted axes do not move.
    Purpose(P),
    /// This share of the uncommitted money in the common pool is lost, 0 to 1.
    Loses(Ratio),
    /// All terms in this elected body end, and it is elected anew that day; those in office may
    /// stand again.
    Election(B),
    /// The members of a group or team take a course, which raises their `context` for a time.
    Trains(Training<G>),
}

/// A course that all members of a group take.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "TrainingFile")]
pub struct Training<G = GroupId> {
    /// The group or team.
    pub group: G,
    /// Share of the missing context that each member gains, 0 to 1. Plausible: 10 to 40 %. Default:
    /// 20%, assumed; training has a medium effect (Arthur and others 2003).
    #[serde(default = "default_percent::<20>")]
    pub gain: Ratio,
    /// Time in which half of the gain is lost, above 0. Plausible: 3 to 13 months. Default: 180
    /// days, assumed; half of a gain in accuracy is lost after 6.5 months (Tatel and Ackerman 2025).
    #[serde(default = "super::default_days::<180>")]
    pub half_life: Length,
    /// Cost for each member, in currency units; without enough uncommitted money there is no
    /// course. Default: 0.
    #[serde(default)]
    pub cost: Money,
}

/// Members who join or leave together.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "MovementFile")]
pub struct Movement<G = GroupId> {
    /// The group or team.
    pub group: G,
    /// Number of members, from 1; those who leave are drawn by lot. Absent: as many join as the
    /// group's `count`, or all leave.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u32>,
    /// Only in `leaves`: whether the members give notice as soon as the terms of `[exit]` allow,
    /// never take it back, and leave under those terms. Default: false, and they leave at once.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub notice: bool,
}

impl Bounds {
    /// Returns whether a number lies in the range.
    #[inline]
    pub fn contain(self, value: f64) -> bool {
        self.above.is_none_or(|least| value > least.0)
            && self.at_most.is_none_or(|most| value <= most.0)
    }
}

impl Recent {
    /// Returns the range without its period.
    #[inline]
    pub fn bounds(self) -> Bounds {
        Bounds { above: self.above, at_most: self.at_most }
    }
}
