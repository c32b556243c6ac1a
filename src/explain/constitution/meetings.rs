//! Describes when a body meets and when proposals are accepted.

use super::TextRenderer;
use crate::words::{joined, list};
use folkmoot_base::rules::meeting_quorum::MeetingQuorum;
use folkmoot_base::text::{Prose, at_least, count, counted, exact_part};
use folkmoot_base::units::Ticks;
use folkmoot_engine::scenario::{Dates, Meetings, Reconvening, Schedule, SpecialMeetings};

impl TextRenderer<'_> {
    /// Describes a body's meetings: their dates, their quorum and how they are convened.
    ///
    /// * `who`: those who may attend.
    pub(super) fn meetings_clause(&self, meets: &Meetings, who: &str) -> Prose {
        let quorum = |quorum| {
            format!(
                "it can decide only if {} are present",
                who_must_attend(quorum, &format!(" of {who}"))
            )
        };
        Prose::of(self.calendar_text(meets))
            .and(
                meets
                    .first_quorum()
                    .map_or_else(|| "there is no minimum attendance".to_owned(), quorum),
            )
            .and_any(meets.quorum.map(|_| self.without_quorum(meets)))
            .then(self.convening_clause(meets, who))
    }

    /// Says when regular meetings are held.
    pub(crate) fn calendar_text(&self, meets: &Meetings) -> String {
        match &meets.convening.schedule {
            Schedule::Periodic => format!("a meeting is held every {}", self.fmt_time(meets.every)),
            Schedule::Calendar(dates) => format!(
                "a meeting is held each year on {}{}",
                list(&dates.last_dates()),
                start(dates)
            ),
            Schedule::OnDemand => "a meeting is held only when one is called".to_owned(),
        }
    }

    /// Gives the terms of meetings, apart from their dates and quorums.
    pub(crate) fn convening_clause(&self, meets: &Meetings, who: &str) -> Prose {
        let rules = &meets.convening;
        let proxies = rules.proxies.map(|proxies| {
            if proxies.count_for_quorum {
                "a member whose delegate attends is present by proxy for every quorum"
            } else {
                "proxies do not count towards a quorum: only those who come are present"
            }
        });
        let slots =
            |slots| format!("it takes up at most {}, the oldest first", counted(slots, "item"));
        let notice = format!("a request needs notice of {}", self.fmt_time(rules.notice));

        let forfeit = |n| {
            format!(
                "an elected member who misses {} loses the seat, and may not stand before that term ends",
                if n == 1 {
                    "a regular meeting".to_owned()
                } else {
                    format!("{} regular meetings in a row", count(n))
                }
            )
        };
        let waiver = if rules.special.is_some() {
            "are present, or all ask for the meeting"
        } else {
            "are present"
        };

        Prose::default()
            .and_any(proxies)
            .and_if(rules.counts_vacancies, "a vacant seat counts as an absent member")
            .and_any(meets.slots.map(slots))
            .and_if(rules.notice > Ticks(0) && meets.are_regular(), notice)
            .and_any(rules.special.as_ref().map(|special| self.special_meetings(special, who)))
            .and_if(rules.is_notice_waivable, format!("notice is waived if all of {who} {waiver}"))
            .and_any(rules.seat_lost_after.map(forfeit))
            .and_if(
                rules.orders_audit,
                "an audit that is due waits until a regular meeting, or a later one with a quorum, orders it",
            )
    }

    fn without_quorum(&self, meets: &Meetings) -> String {
        let Some(Reconvening { after, quorum, is_regular_only }) = meets.convening.reconvene else {
            return "otherwise its requests wait for the next meeting".to_owned();
        };
        let needs = match quorum.filter(|quorum| !quorum.is_nominal()) {
            None => "and those who come then decide".to_owned(),
            same if same == meets.first_quorum() => "with the same quorum".to_owned(),
            Some(quorum) => format!("when {} must be present", who_must_attend(quorum, "")),
        };
        let which = if is_regular_only { "is a regular one and has" } else { "has" };
        format!(
            "otherwise, if it {which} business, it is reconvened once, after {}, {needs}",
            self.fmt_time(after)
        )
    }

    fn special_meetings(&self, special: &SpecialMeetings, who: &str) -> String {
        let share = special.share.map(|share| format!("{} of {who}", at_least(share, exact_part)));
        let number = special.members.map(|n| format!("any {} of {who}", count(n)));
        let bodies =
            special.bodies.iter().map(|body| format!("a majority of {}", self.the_body(*body)));
        let callers: Vec<String> = share.into_iter().chain(number).chain(bodies).collect();
        let called = if callers.is_empty() {
            "a special meeting is called for any request that waits".to_owned()
        } else {
            format!(
                "{} can call a special meeting for a request that they support",
                joined(&callers, "or")
            )
        };

        let notice = match special.notice {
            Ticks(0) => "without notice".to_owned(),
            notice => format!("with notice of {}", self.fmt_time(notice)),
        };
        let notice = if special.called.num < special.called.den {
            format!("{notice} (somebody tries for {} of the requests)", special.called)
        } else {
            notice
        };

        match special.unless_within {
            Ticks(0) => format!("{called}, {notice}"),
            within => format!(
                "{called}, {notice}, unless a regular meeting can take it up within {}",
                self.fmt_time(within)
            ),
        }
    }
}

/// Says who must be present: `at least half of the owners`, `at least 20 members`.
pub(crate) fn who_must_attend(quorum: MeetingQuorum, of_members: &str) -> String {
    let words = quorum.in_words(&|share| at_least(share, exact_part), of_members);
    let is_number = quorum.share.num == 0 && !quorum.is_nominal();
    if is_number { format!("at least {words}") } else { words }
}

/// Says when a stream with dates brings its proposals.
pub(super) fn dates_clause(who: &str, name: &str, dates: &Dates) -> String {
    format!(
        "one request for {name} is brought from {who} each year on {}{}",
        list(&dates.last_dates()),
        start(dates)
    )
}

/// Says when proposals can enter their route.
pub(super) fn windows_clause(windows: &Dates) -> String {
    let when = if windows.are_whole_months() {
        format!("in {}", list(&windows.month_names()))
    } else {
        list(
            &windows
                .month_names()
                .into_iter()
                .zip(windows.last_dates())
                .map(|(month, last)| describe_window(&month, &last))
                .collect::<Vec<_>>(),
        )
    };
    format!(
        "requests are accepted for consideration only {when}{}, and wait at other times",
        start(windows)
    )
}

/// Words a window from the first of a month to its `last` date.
fn describe_window(month: &str, last: &str) -> String {
    let first = format!("1 {month}");
    if first == last { format!("on {first}") } else { format!("from {first} to {last}") }
}

fn start(dates: &Dates) -> String {
    format!(" (the simulation starts on {})", dates.calendar.first_date())
}
