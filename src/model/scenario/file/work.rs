//! Who decides and who works: bodies, cells, and the streams of proposals.

use super::law::Law;
use super::people::Traits;
use super::{ByName, percent, with_defaults};
use crate::scenario::{BodyKind, Budget, Distribution, Pays, archetype::Archetype};
use folkmoot_base::rules::Federation;
use folkmoot_base::rules::election::Election;
use folkmoot_base::units::{Ratio, Ticks};
use folkmoot_base::written::{Length, NonNegative, Positive, Rate, Threshold};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A body that decides. Groups take seats in it by their key `seats`.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct BodyFile {
    /// What it is. No rule depends on it, but a `top_level_cell` leans towards funders, and in a `community` an accusation does not
    /// stick to a proposer.
    pub kind: BodyKind,
    /// When it meets. Absent: it does not.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub meets: Option<Meetings<Length>>,
    /// How its votes are shared out among the groups that sit in it. Absent: every seat counts by itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub federation: Option<Federation<ByName<Ratio>>>,
    /// A panel of its members that is drawn for every proposal. Absent: all of them sit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub drawn: Option<DrawnFile>,
    /// Who of its members hold a seat, by election. Absent: all of them do.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub elected: Option<Election<String, Length>>,
}

/// A panel that is drawn from the body's members anew for every proposal, everybody with the same chance.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct DrawnFile {
    /// Seats of the panel, from 1. With fewer members all of them sit.
    pub seats: u32,
}

/// A body's meetings. What somebody who attends has not read is read there, and taken out of the days that follow.
// They fall on ticks `every - 1`, `2 * every - 1` and so on.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "MeetsFile")]
pub struct Meetings<T = Ticks> {
    /// Time between two meetings, above 0.
    pub every: T,
    /// Probability that a member attends, 0 to 1. Default: 1.
    #[serde(default = "percent::<100>")]
    pub attendance: Ratio,
    /// Items that a meeting can deal with, from 1. Absent: all.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slots: Option<u32>,
    /// Share of the seats that must attend, 0 to 1; meeting it exactly is enough. Absent: none.
    #[serde(default, deserialize_with = "Threshold::read", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<Threshold>")]
    pub quorum: Option<Ratio>,
}

/// A team that works.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct CellFile {
    /// Number of members, from 1; ten and more are too many for one team.
    pub members: u32,
    /// Kind of party that its members are. Default: `cell_member`.
    #[serde(default)]
    pub archetype: Archetype,
    /// What is different about its members.
    #[serde(default)]
    pub people: Traits,
    /// The work that it proposes. Absent: it proposes none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub work: Option<WorkFile>,
    /// When its own body meets. Absent: it does not, its members are always at hand.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub meets: Option<Meetings<Length>>,
    /// Money per member and day of work, major units, above 0. Default: 150, assumed.
    #[serde(default = "day_rate")]
    pub day_rate: Positive,
    /// Speed of work relative to a person-day a member and day, above 0. Default: 1.
    #[serde(default = "one")]
    pub skill: Positive,
    /// Random walk of its position: standard deviation per axis and square root of a day. Default: 0.03, assumed.
    #[serde(default = "drift")]
    pub drift: NonNegative,
    /// Share of its distance to the purpose that it goes back whenever somebody outside the cell has a say on its work, 0 to 1.
    /// Default: 15%, assumed.
    #[serde(default = "percent::<15>")]
    pub pull_back: Ratio,
    /// Money that it decides on alone. Absent: none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub budget: Option<Budget>,
    /// What moves its motivation.
    #[serde(default)]
    pub motivation: Motivation,
}

/// The work that a cell proposes.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct WorkFile {
    /// How often an idea arises, a Poisson stream: `"2 per month"`, or a number a day.
    pub arrivals: Rate,
    /// Cost, major units.
    pub size: Law,
    /// What kind of decision it is. Default: `operational`.
    #[serde(default = "operational")]
    pub kind: String,
    /// Merit, in standard deviations of honest merit. Default: normal with mean 0.5 and deviation 1, assumed: about a third of
    /// the ideas then do harm, and a fifth of what a selective proposer submits.
    #[serde(default = "merit")]
    pub merit: Law,
    /// Risk, from 0. Default: exponential with mean 0.3, assumed.
    #[serde(default = "risk")]
    pub risk: Law,
    /// Whether the proposer keeps back what it does not like itself. Default: true.
    #[serde(default = "yes")]
    pub selective: bool,
    /// Whether the proposer shades course and cost to the acceptance that the stream has met. Default: false.
    #[serde(default)]
    pub anticipates: bool,
}

/// A stream of proposals that a body brings forward; no cell works for them.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ProposalsFile {
    /// Whose members bring them forward.
    pub body: String,
    /// What kind of decision they are.
    pub kind: String,
    /// What their cost pays for. Default: `nothing`.
    #[serde(default)]
    pub pays: Pays,
    /// How often one arises, a Poisson stream: `"2 per month"`, or a number a day.
    pub arrivals: Rate,
    /// Cost, major units.
    pub size: Law,
    /// Merit, in standard deviations of honest merit. Default: normal with mean 0.5 and deviation 1, assumed.
    #[serde(default = "merit")]
    pub merit: Law,
    /// Risk, from 0. Default: exponential with mean 0.3, assumed.
    #[serde(default = "risk")]
    pub risk: Law,
    /// Whether the proposer keeps back what it does not like itself. Default: true.
    #[serde(default = "yes")]
    pub selective: bool,
    /// Whether the proposer shades course and cost to the acceptance that the stream has met. Default: false.
    #[serde(default)]
    pub anticipates: bool,
    /// A body that loses a member by what is carried out: of those who are left whoever wants something farthest from the course,
    /// and not the proposer. It is paid its share of the free money at once (Moloch's guild kick). Absent: nobody is expelled.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expels: Option<String>,
}

with_defaults! {
    /// What moves a cell's motivation, kept within 0.1 to 1.5: `M += rate (base + autonomy A - interference I - waiting W - M)` per day; A, I
    /// and W are shares.
    pub struct Motivation {
        /// Level with no influence at all. Default: 0.8, assumed.
        pub base: NonNegative = NonNegative(0.8),
        /// Effect of the share of decisions taken in the cell itself. Default: 0.3, assumed.
        pub autonomy: NonNegative = NonNegative(0.3),
        /// Effect of the share of the others that were overruled. Default: 0.6, assumed.
        pub interference: NonNegative = NonNegative(0.6),
        /// Effect of the share of work that waits for approval. Default: 0.4, assumed.
        pub waiting: NonNegative = NonNegative(0.4),
        /// Speed per day, 0 to 1. Default: 3%, assumed.
        pub rate: Ratio = Ratio::percent(3),
    }
}

fn day_rate() -> Positive {
    Positive(150.0)
}
fn one() -> Positive {
    Positive(1.0)
}
fn drift() -> NonNegative {
    NonNegative(0.03)
}
pub(super) fn operational() -> String {
    "operational".into()
}
pub(super) fn merit() -> Law {
    Law(Distribution::Normal { mean: 0.5, sd: 1.0 })
}
pub(super) fn risk() -> Law {
    Law(Distribution::Exponential { mean: 0.3 })
}
fn yes() -> bool {
    true
}
