//! File format of a body's meetings, and of the windows in which proposals are accepted.

use super::default_percent;
use folkmoot_base::rules::meeting_quorum::MeetingQuorum;
use folkmoot_base::units::Ratio;
use folkmoot_base::written::{Length, Threshold};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A body's meetings: regular ones (`every` or `months`), `special` ones, or both. Attendees read
/// unread requests at the meeting, which uses up their attention for the following days.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct MeetsFile {
    /// Time between two regular meetings, above 0. Absent: they follow `months`, or there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub every: Option<Length>,
    /// Calendar months with a regular meeting, such as `["May"]` for an annual general meeting; see
    /// `starts_on`. Absent: they follow `every`, or there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub months: Option<Vec<String>>,
    /// Day of those `months` on which the body meets, 1 to 31; a shorter month uses its last day.
    /// Absent: the 15th.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub day: Option<u32>,
    /// Probability that a member attends, 0 to 1. Default: 80% in a body of up to twelve seats,
    /// and above that 30% plus 50% times twelve over the seats; 100% in an office of one; assumed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub attendance: Option<Ratio>,
    /// Maximum number of items per meeting, from 1. Absent: no limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slots: Option<u32>,
    /// Who must be present: a share of the seats, 0 to 1; a number, as in `{ members = 20 }`; or a
    /// share with further terms, as in `{ share = "10%", at_most = 10 }`. Meeting it exactly is
    /// enough. Absent: none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quorum: Option<MeetingQuorum>,
    /// Whether an absent member whose delegate attends is present for every quorum of a meeting. It
    /// needs `trusts`, and a vote with `delegation` at these meetings. Absent: only those who come
    /// are present.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proxies: Option<ProxiesFile>,
    /// Notice of business: a meeting takes up a request only if it came before the body at least
    /// this long ago. Absent: none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub notice: Option<Length>,
    /// Whether all members together can waive the notice: a meeting that all attend takes up
    /// anything, and a special meeting that all want is held at once. Default: false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub waivable: bool,
    /// Special meetings, which are called for a request that waits. Absent: regular meetings only.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub special: Option<SpecialFile>,
    /// A second attempt at a meeting that missed its `quorum`, for the same business. Absent: that
    /// waits for the next meeting.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reconvene: Option<ReconveneFile>,
    /// Number of regular meetings in a row, from 1, that an elected member must miss to lose the
    /// seat; the vacancy is filled like any other. Absent: absence costs no seat.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seat_lost_after: Option<u32>,
    /// Whether the `quorum` of an elected body is a share of all its seats, the vacant ones
    /// included. Default: false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub counts_vacancies: bool,
    /// Whether an `audit` that falls due is business for the next regular meeting, and is held only
    /// once a meeting with a quorum has ordered it. Default: false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub orders_audit: bool,
}

/// Whether proxies count towards the quorum of a meeting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ProxiesFile {
    /// Members are present in person or by proxy.
    Count,
    /// Only those who come are present; delegates still cast the votes of the others.
    DoNotCount,
}

/// Who can call a special meeting. Members ask for one if they have read a waiting request and
/// support it. Any one of `share`, `members` and `bodies` is enough; with none of them, a meeting
/// is called for everything that waits.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct SpecialFile {
    /// Share of the body's members who can call it, 0 to 1; meeting it exactly is enough. Absent:
    /// no share can.
    #[serde(
        default,
        deserialize_with = "Threshold::read",
        skip_serializing_if = "Option::is_none"
    )]
    #[schemars(with = "Option<Threshold>")]
    pub share: Option<Ratio>,
    /// Number of the body's members who can call it, from 1. Absent: no number can.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub members: Option<u32>,
    /// Bodies that can call it, each by more than half of its members. Absent: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub bodies: Vec<String>,
    /// Time from the call to the meeting. Absent: the `notice` of regular meetings.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub notice: Option<Length>,
    /// No meeting is called for a request that a regular meeting can take up within this time.
    /// Absent: one is called whenever it would be sooner.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unless_within: Option<Length>,
    /// Share of the waiting requests for which anybody tries to call one, 0 to 1; insiders always
    /// try. Plausible: 5 to 100 %. Default: 100%, assumed.
    #[serde(default = "default_percent::<100>")]
    pub called: Ratio,
}

/// A meeting that missed its quorum is reconvened once.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ReconveneFile {
    /// Time from the first attempt to the second, above 0.
    pub after: Length,
    /// Who must be present at the second attempt, written like the first `quorum`; with `"0%"`,
    /// whoever comes decides. Absent: the same quorum.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quorum: Option<MeetingQuorum>,
    /// Whether only regular meetings are reconvened, and no special ones. Default: false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub regular_only: bool,
}

/// The times of the year at which requests are accepted.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct WindowsFile {
    /// Calendar months on whose first day a window opens, such as `["January", "July"]`; see
    /// `starts_on`.
    pub months: Vec<String>,
    /// How long each window stays open, above 0. Absent: until the end of its month.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lasts: Option<Length>,
}
