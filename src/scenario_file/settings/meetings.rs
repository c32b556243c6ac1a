//! A body's meetings: when they are held, after what notice, and who can call one.

use super::calendar::Dates;
use folkmoot_base::rules::Stage;
use folkmoot_base::rules::meeting_quorum::{MeetingQuorum, Presence, QuorumTerms};
use folkmoot_base::units::{BodyId, Clock, KindId, Ratio, Tick, Ticks};
use folkmoot_base::written::Threshold;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A body's meetings. Attendees read unread proposals at the meeting, which uses up their attention
/// for the following days.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Meetings<T = Ticks> {
    /// Time between two meetings, above 0: the mean if they follow the calendar, and the notice
    /// plus one tick if all are special.
    pub every: T,
    /// Probability that a member attends, 0 to 1.
    pub attendance: Ratio,
    /// Maximum number of items per meeting, from 1. Absent: no limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slots: Option<u32>,
    /// Share of the seats that must attend, 0 to 1; meeting it exactly is enough. Of a quorum with
    /// further terms, only its share: 0 for a number of members. Absent: none.
    #[serde(
        default,
        deserialize_with = "Threshold::read",
        skip_serializing_if = "Option::is_none"
    )]
    #[schemars(with = "Option<Threshold>")]
    pub quorum: Option<Ratio>,
    /// How meetings are convened.
    #[serde(skip)]
    pub convening: Convening,
}

/// How a body's meetings are convened. By default they are periodic, and need no notice.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Convening {
    /// When regular meetings are held.
    pub schedule: Schedule,
    /// How long an item must have waited before a regular meeting takes it up.
    pub notice: Ticks,
    /// Whether all members together can waive the notice.
    pub is_notice_waivable: bool,
    /// Who can call a special meeting; `None` if nobody can.
    pub special: Option<SpecialMeetings>,
    /// The second attempt after a missed quorum, if there is one.
    pub reconvene: Option<Reconvening>,
    /// Regular meetings in a row that an elected member must miss to lose the seat.
    pub seat_lost_after: Option<u32>,
    /// Whether vacant elected seats count in the quorum's base.
    pub counts_vacancies: bool,
    /// Whether an audit waits for a meeting of this body.
    pub orders_audit: bool,
    /// The rest of the quorum, besides its share.
    pub quorum_terms: QuorumTerms,
    /// How members send their votes to these meetings by proxy; `None` if they cannot.
    pub proxies: Option<Proxies>,
    /// Whether any quorum of these meetings, those of stages included, is a share of weight.
    pub is_quorum_weighted: bool,
}

/// The proxies at a body's meetings: the delegates for the first kind of decision on which a
/// meeting counts delegated votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Proxies {
    /// The kind of decision whose delegates are the proxies.
    pub kind: KindId,
    /// The longest chain of delegates.
    pub hops: Option<u32>,
    /// Whether a member who sends a proxy counts for the quorum.
    pub count_for_quorum: bool,
}

/// When regular meetings are held.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Schedule {
    /// On ticks `every - 1`, `2 * every - 1` and so on.
    #[default]
    Periodic,
    /// On these dates of each year.
    Calendar(Dates),
    /// The body holds no regular meetings.
    OnDemand,
}

/// Who can call a special meeting; any one of the callers is enough.
#[derive(Clone, Debug, PartialEq)]
pub struct SpecialMeetings {
    /// The share of the members who can call one.
    pub share: Option<Ratio>,
    /// The number of members who can call one.
    pub members: Option<u32>,
    /// Bodies that can call a special meeting, each by a majority of its members.
    pub bodies: Vec<BodyId>,
    /// The time from the call to the meeting.
    pub notice: Ticks,
    /// No special meeting is called for an item that a regular meeting takes up within this time.
    pub unless_within: Ticks,
    /// Share of the waiting proposals for which somebody tries to call a special meeting.
    pub called: Ratio,
}

impl SpecialMeetings {
    /// Returns whether a special meeting is held for every waiting item, without anybody having to
    /// call it.
    #[inline]
    pub fn is_automatic(&self) -> bool {
        !self.can_members_call() && self.bodies.is_empty()
    }

    /// Returns whether a share or a number of the body's own members can call a special meeting.
    #[inline]
    pub fn can_members_call(&self) -> bool {
        self.share.is_some() || self.members.is_some()
    }
}

/// The second attempt at a meeting that missed its quorum.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Reconvening {
    /// The time from the missed meeting to the second attempt.
    pub after: Ticks,
    /// Whether only regular meetings are reconvened.
    pub is_regular_only: bool,
    /// The quorum of the second attempt.
    pub quorum: Option<MeetingQuorum>,
}

impl Meetings {
    /// Returns the quorum of a regular or special meeting.
    #[inline]
    pub fn first_quorum(&self) -> Option<MeetingQuorum> {
        Some(MeetingQuorum { share: self.quorum?, terms: self.convening.quorum_terms })
    }

    /// Returns the quorum of a reconvened meeting; the usual one if none is reconvened.
    #[inline]
    pub fn second_quorum(&self) -> Option<MeetingQuorum> {
        self.convening.reconvene.map_or(self.first_quorum(), |reconvene| reconvene.quorum)
    }

    /// Returns whether some meeting, a reconvened one included, can decide a stage with those
    /// present.
    pub fn can_decide(&self, stage: &Stage, presence: Presence) -> bool {
        let is_met = |quorum: Option<MeetingQuorum>| quorum.is_none_or(|it| it.is_met(presence));
        self.quorums_for(stage).into_iter().any(is_met)
    }

    /// Returns the quorums of the first call and of the second for a stage.
    #[inline]
    pub fn quorums_for(&self, stage: &Stage) -> [Option<MeetingQuorum>; 2] {
        match stage.own_quorum() {
            Some(quorum) => [Some(quorum); 2],
            None => [self.first_quorum(), self.second_quorum()],
        }
    }

    /// Returns the quorum that a first meeting needs for a stage; `None` if whoever comes is
    /// enough.
    pub fn first_quorum_for(&self, stage: &Stage) -> Option<MeetingQuorum> {
        stage.own_quorum().or(self.first_quorum()).filter(|quorum| !quorum.is_nominal())
    }

    /// Returns the proxies, if they count towards a quorum.
    #[inline]
    pub fn counted_proxies(&self) -> Option<Proxies> {
        self.convening.proxies.filter(|proxies| proxies.count_for_quorum)
    }

    /// Returns whether there are meetings that nobody has to call.
    #[inline]
    pub fn are_regular(&self) -> bool {
        self.convening.schedule != Schedule::OnDemand
    }

    /// Returns the first regular meeting from a tick on.
    #[inline]
    pub fn next_regular(&self, from: Tick) -> Tick {
        let from = u64::from(from.0);
        let every = u64::from(self.every.0.max(1));
        let next = match &self.convening.schedule {
            Schedule::Periodic => from - from % every + every - 1,
            Schedule::Calendar(dates) => dates.next(from),
            Schedule::OnDemand => return Tick::NEVER,
        };
        u32::try_from(next).map_or(Tick::NEVER, Tick)
    }

    /// Returns the regular meeting that is nearest to a tick, of those later than `after`; the
    /// earlier of two that are equally near.
    #[inline]
    pub fn nearest_regular(&self, tick: Tick, after: Tick) -> Option<Tick> {
        let later = Some(self.next_regular(tick)).filter(|later| *later < Tick::NEVER)?;
        let from = Tick(tick.0.saturating_sub(later.since(tick).0)).max(after + Ticks(1));
        let meetings = std::iter::successors(Some(self.next_regular(from)), |day| {
            Some(self.next_regular(*day + Ticks(1)))
        });
        meetings.take_while(|day| *day < tick).last().or(Some(later))
    }

    /// Returns the longest time between two regular meetings; `None` if there are none.
    pub fn longest_interval(&self) -> Option<Ticks> {
        match &self.convening.schedule {
            Schedule::Periodic => Some(self.every),
            Schedule::Calendar(dates) => Some(dates.longest_gap().max(Ticks(1))),
            Schedule::OnDemand => None,
        }
    }

    /// Returns the longest wait for a special meeting that somebody wants. An item may first wait
    /// out the notice of a meeting that was just called. It then waits for its own meeting's
    /// notice, or for a regular meeting within `unless_within`.
    pub fn longest_special_wait(&self) -> Option<Ticks> {
        self.convening
            .special
            .as_ref()
            .map(|special| special.notice + special.notice.max(special.unless_within))
    }

    /// Returns the longest time that an item spends on the agenda, the day of its meeting included,
    /// if that meeting has its quorum. Special meetings count if they are automatic, or the only
    /// ones.
    pub fn longest_wait(&self) -> Ticks {
        let regular = self.longest_interval().map(|interval| interval + self.convening.notice);
        let is_certain = regular.is_none()
            || self.convening.special.as_ref().is_some_and(SpecialMeetings::is_automatic);
        let special =
            self.longest_special_wait().filter(|_| is_certain).map(|wait| wait + Ticks(1));
        regular.into_iter().chain(special).min().unwrap_or_default()
    }

    /// Returns the shortest notice with which an item can be taken up, unless notice is waived.
    pub fn shortest_notice(&self) -> Ticks {
        let regular = self.are_regular().then_some(self.convening.notice);
        regular
            .into_iter()
            .chain(self.convening.special.as_ref().map(|special| special.notice))
            .min()
            .unwrap_or_default()
    }

    /// Returns the mean wait, in days, of an item that has enough support for a special meeting.
    pub fn mean_wait_days(&self, clock: Clock) -> f64 {
        let regular = self
            .are_regular()
            .then(|| clock.days(self.every) / 2.0 + clock.days(self.convening.notice));
        let special = self.convening.special.as_ref().map(|special| clock.days(special.notice));
        regular.into_iter().chain(special).fold(f64::INFINITY, f64::min)
    }
}
