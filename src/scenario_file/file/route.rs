//! File format of the route of a kind of decision, stage by stage.

use super::Preparation;
use super::meetings::WindowsFile;
use crate::settings::{Instalments, Limit};
use folkmoot_base::rules::meeting_quorum::MeetingQuorum;
use folkmoot_base::rules::{self, Resolve};
use folkmoot_base::units::{Money, Ratio, Weight};
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::de::{self, Visitor};
use serde::{Deserialize, Deserializer, Serialize};

/// A kind of decision.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct DecisionFile {
    /// Bodies and teams whose members may submit this kind of request. Absent: all members may.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub brought_by: Vec<String>,
    /// Maximum number of open requests per member on this route, from 1; further requests wait.
    /// Absent: any number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub open_at_most: Option<u32>,
    /// Time that a member must wait to propose again after a request was stopped, above 0. Absent:
    /// no wait.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub again_after: Option<Length>,
    /// Submission windows: a request enters the route only at these times of the year, and
    /// otherwise waits for the next window. Absent: at any time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub windows: Option<WindowsFile>,
    /// Tokens that must back a request both when it is submitted and when it is carried out; any
    /// holder of that many tokens can sponsor an honest request. Absent: none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub holding: Option<Weight>,
    /// Whether a member whose theft is discovered is barred from proposing; that member's pending
    /// requests become void. Default: false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub bars_thieves: bool,
    /// Whether this kind of decision can pay out money; if `false`, nothing can be stolen through
    /// it. Absent: it can, unless it has `amends` or `removes`, or only motions use it; but the
    /// searches for attacks use it only if work, a purchase or `adversary.kind` does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub moves_money: Option<bool>,
    /// The kinds of decision whose rules a motion of this kind can change, or `"all"`, which
    /// includes the bodies and their elections. Such a kind moves no money and needs no stream. It
    /// changes no run: reports count who can use the right, and how soon. Absent: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amends: Option<AmendsFile>,
    /// The bodies whose members a motion of this kind can remove, with or without cause. Like
    /// `amends`, it moves no money, needs no stream and changes no run. Absent: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub removes: Vec<String>,
    /// The most that this kind of decision can commit. A request that costs more than the limit
    /// `request` is rejected when it is submitted; one that would exceed a total ends unfunded.
    /// Absent: no limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<Limit<String>>,
    /// Whether this kind of decision can spend the treasury's `reserve`. Default: false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub uses_reserve: bool,
    /// Body whose `wallet` pays for all work and purchases of this kind, whichever team does the
    /// work. Absent: the wallet of the team or the proposing body, or else the common pool.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub paid_from: Option<String>,
    /// Payment in instalments. Absent: all at once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub instalments: Option<Instalments<String>>,
    /// Emergencies, which do not wait for a submission window and may skip steps. Absent: there
    /// are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub urgent: Option<UrgentFile>,
    /// Time that a request takes apart from its steps, for questions, revisions and somebody to
    /// close it. It is an assumption, which `fit` takes from a table with both dates. Every measure
    /// of a wait and `half_life` count it, and it changes nothing else in a run. Its mean is at most
    /// ten years. Default: 0 days.
    #[serde(default)]
    pub preparation: Preparation,
    /// The steps of this kind of decision. A request goes through every step that applies to it,
    /// in order, and is accepted once it has passed them all.
    pub route: Vec<StageFile>,
}

impl DecisionFile {
    /// Returns whether the kind states a right to change rules or to remove members.
    pub fn states_a_right(&self) -> bool {
        self.amends.is_some() || !self.removes.is_empty()
    }
}

/// The rules that a kind of decision can change.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(untagged, expecting = "expected `\"all\"`, or a list of kinds of decision")]
pub enum AmendsFile {
    /// `"all"`, or one kind of decision.
    One(String),
    /// These kinds of decision.
    Several(Vec<String>),
}

/// The emergencies among the requests of a kind. No motion and no request of the adversary counts
/// as one.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct UrgentFile {
    /// Share of the requests that are emergencies, 0 to 1.
    pub share: Ratio,
    /// Steps that an emergency skips. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub skips: Vec<String>,
}

macro_rules! stages {
    ($($(#[$doc:meta])* $key:ident: $rule:ident,)*) => {
        /// One step of a route: exactly one decision rule, the body that applies it, and what
        /// follows each outcome.
        #[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
        #[serde(deny_unknown_fields)]
        pub struct StageFile {
            /// Name of the step, unique within the route. Default: the mechanism's key.
            #[serde(skip_serializing_if = "Option::is_none")]
            pub name: Option<String>,
            /// Range of costs for which the step applies. Absent: always.
            #[serde(default, skip_serializing_if = "WhenFile::is_empty")]
            pub when: WhenFile,
            /// `escalated`: the step is entered only by escalation, and is otherwise skipped.
            #[serde(skip_serializing_if = "Option::is_none")]
            pub only: Option<OnlyFile>,
            /// Makes the step a choice: the share of requests that are taken to it, 0 to 1; the
            /// others skip it. With `on_pass = "accept"` it is an alternative to the steps after
            /// it. Absent: it cannot be skipped.
            #[serde(skip_serializing_if = "Option::is_none")]
            pub optional: Option<Ratio>,
            $(
                $(#[$doc])*
                #[serde(skip_serializing_if = "Option::is_none")]
                pub $key: Option<<rules::$rule as Resolve>::Written>,
            )*
            /// When ballots are cast: `meeting` for the body's meetings only, `any_day` for as soon
            /// as a member has read the request. Absent: at meetings in a `consent` or a `vote`
            /// without a `period` if the body meets, else on any day.
            #[serde(skip_serializing_if = "Option::is_none")]
            pub at: Option<AtFile>,
            /// Who must be present for a meeting to take up this step, also when it is reconvened;
            /// written like the body's `meets.quorum`, which it replaces. Absent: the quorum of the
            /// meeting.
            #[serde(skip_serializing_if = "Option::is_none")]
            pub meeting_quorum: Option<MeetingQuorum>,
            /// Whether a meeting that ends an earlier step takes up this one at once, without new
            /// notice, as for a double majority; another body must meet on the same day. Absent: it
            /// waits for the next meeting.
            #[serde(skip_serializing_if = "Option::is_none")]
            pub same_meeting: Option<bool>,
            /// Who is excluded from this step: the `proposer`, all `beneficiaries`, a group as in
            /// `{ group = "host" }`, or a list of these. Absent: nobody.
            #[serde(skip_serializing_if = "Option::is_none")]
            pub recuse: Option<RecusalsFile>,
            /// Maximum number of requests in the step at once, from 1; others of the same kind
            /// queue in order. Absent: any number.
            #[serde(skip_serializing_if = "Option::is_none")]
            pub at_a_time: Option<u32>,
            /// Admits one request per period of this length, above 0, starting with the period
            /// after its arrival (Moloch's pipeline). Absent: all enter at once.
            #[serde(skip_serializing_if = "Option::is_none")]
            pub one_per: Option<Length>,
            /// A request that is still undecided after this time in the step lapses, above 0.
            /// Absent: never.
            #[serde(skip_serializing_if = "Option::is_none")]
            pub lapses_after: Option<Length>,
            /// Time needed to judge an objection. Absent: until the judges' next meeting, or the
            /// scenario's `judging` if they do not meet.
            #[serde(skip_serializing_if = "Option::is_none")]
            pub judging: Option<Length>,
            /// What happens when a request passes the step. Default: `continue`.
            #[serde(default = "default_on_pass")]
            pub on_pass: NextFile,
            /// What happens when a request is blocked: voted down, vetoed or stopped by
            /// objections. Default: `reject`.
            #[serde(default = "default_on_stop")]
            pub on_block: NextFile,
            /// What happens when a request lapses: nobody blocked it, but a quorum was missed or
            /// time ran out. Default: `reject`.
            #[serde(default = "default_on_stop")]
            pub on_lapse: NextFile,
        }

        /// Keys of the rules of decision, of which a stage has exactly one.
        pub const MECHANISMS: &[&str] = &[$(stringify!($key)),*];

        impl StageFile {
            /// Returns the name of the body that decides the stage; `None` if only time does.
            pub fn decider(&self) -> Option<&str> {
                None$(.or_else(|| self.$key.as_ref().and_then(rules::$rule::body)))*
            }

            /// Returns the name of whoever judges whether an objection counts, or `nobody`.
            pub fn judged_by(&self) -> &str {
                None$(.or_else(|| self.$key.as_ref().map(rules::$rule::judged_by)))*.unwrap_or("nobody")
            }

            /// Returns whether the stage's rule is applied at a meeting by default, if its body
            /// meets.
            pub fn is_talked_over(&self) -> bool {
                false$(|| self.$key.as_ref().is_some_and(rules::$rule::is_talked_over))*
            }
        }
    };
}

folkmoot_base::mechanisms!(stages);

/// Range of costs for which the step applies.
#[derive(Clone, Debug, Default, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct WhenFile {
    /// The step applies to costs strictly above this amount, in currency units.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cost_above: Option<Money>,
    /// The step applies to costs up to and including this amount, in currency units.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cost_at_most: Option<Money>,
}

impl WhenFile {
    fn is_empty(&self) -> bool {
        self.cost_above.is_none() && self.cost_at_most.is_none()
    }
}

/// How a step is entered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum OnlyFile {
    /// Only by escalation from another step.
    Escalated,
}

/// When ballots are cast.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum AtFile {
    /// At the body's meetings only.
    Meeting,
    /// On any day, whether the body meets or not.
    AnyDay,
}

/// Who is excluded from a step.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum RecuseFile {
    /// The proposer.
    Proposer,
    /// The proposer, and every member to whom the request brings an `own_benefit` above 0.
    Beneficiaries,
    /// All members of this group, such as the employees of one company. They judge no objections in
    /// the step either.
    Group(String),
}

/// One recusal, or several.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum RecusalsFile {
    /// One.
    One(RecuseFile),
    /// All of these.
    Several(Vec<RecuseFile>),
}

impl RecusalsFile {
    /// Returns the recusals as a list, whether one or several were written.
    pub fn as_slice(&self) -> &[RecuseFile] {
        match self {
            RecusalsFile::One(one) => std::slice::from_ref(one),
            RecusalsFile::Several(all) => all,
        }
    }
}

/// Implemented by hand, because the derived deserialiser loses the reason for an error.
impl<'de> Deserialize<'de> for RecusalsFile {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<RecusalsFile, D::Error> {
        struct OneOrSeveral;
        impl<'de> Visitor<'de> for OneOrSeveral {
            type Value = RecusalsFile;
            fn expecting(&self, f: &mut std::fmt::Formatter) -> std::fmt::Result {
                f.write_str(
                    "`proposer`, `beneficiaries`, `{ group = \"NAME\" }` or a list of these",
                )
            }
            fn visit_str<E: de::Error>(self, word: &str) -> Result<RecusalsFile, E> {
                RecuseFile::deserialize(de::value::StrDeserializer::new(word))
                    .map(RecusalsFile::One)
            }
            fn visit_map<A: de::MapAccess<'de>>(self, table: A) -> Result<RecusalsFile, A::Error> {
                RecuseFile::deserialize(de::value::MapAccessDeserializer::new(table))
                    .map(RecusalsFile::One)
            }
            fn visit_seq<A: de::SeqAccess<'de>>(self, list: A) -> Result<RecusalsFile, A::Error> {
                Vec::deserialize(de::value::SeqAccessDeserializer::new(list))
                    .map(RecusalsFile::Several)
            }
        }
        from.deserialize_any(OneOrSeveral)
    }
}

/// What happens to a request after a step.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum NextFile {
    /// The request goes to the next applicable step, or is accepted if there is none.
    Continue,
    /// The request is rejected.
    Reject,
    /// The request goes to the named step, regardless of that step's `when`.
    Escalate(String),
    /// The proposer revises the request and resubmits it to the same step.
    Revise {
        /// Revisions allowed over the whole route, from 1.
        at_most: u8,
        /// How long a revision takes.
        takes: Length,
        /// How long the last revision takes, for a pause before the final attempt (as in Optimism
        /// after the third veto). Absent: as long as the others.
        #[serde(skip_serializing_if = "Option::is_none")]
        last: Option<Length>,
    },
    /// The request is accepted without any further step.
    Accept,
}

fn default_on_pass() -> NextFile {
    NextFile::Continue
}

fn default_on_stop() -> NextFile {
    NextFile::Reject
}
