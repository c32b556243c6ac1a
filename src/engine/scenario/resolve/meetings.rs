//! Resolves meetings, submission windows, the dates of proposals and the calendar that they follow.

use super::Resolver;
use crate::scenario::calendar::{Calendar, Dates, MONTHS, month_named, parse_date};
use crate::scenario::error_messages::nearest_or_all;
use crate::scenario::file::ProposalsFile;
use crate::scenario::file::meetings::{MeetsFile, ReconveneFile, SpecialFile, WindowsFile};
use crate::scenario::{Convening, Meetings, Reconvening, Schedule, SpecialMeetings};
use crate::scenario::{DayOfYear, RequestDates, RequestList};
use folkmoot_base::format;
use folkmoot_base::rules::meeting_quorum::MeetingQuorum;
use folkmoot_base::rules::{Defect, Flaw};
use folkmoot_base::units::Ticks;
use std::sync::Arc;

/// The day of the month on which a body meets unless the file says otherwise.
const DEFAULT_DAY: u32 = 15;

impl Resolver<'_, '_> {
    pub(super) fn check_start_date(&mut self) {
        if let Some(text) = self.file.starts_on.as_ref().filter(|text| parse_date(text).is_none()) {
            let hint = "write `starts_on = \"1 April\"`, without a year: every year has 365 days";
            self.error_hint(
                "starts_on",
                format!("expected a day and a month, found `{text}`"),
                hint,
            );
        }
    }

    pub(super) fn resolve_meetings(
        &mut self,
        path: &str,
        meets: Option<&MeetsFile>,
        is_elected: bool,
    ) -> Option<Meetings> {
        let meets = meets?;
        self.check_positive(
            &format!("{path}.slots"),
            "slot",
            meets.slots,
            "omit `slots` for meetings without a limit",
        );
        self.check_positive(
            &format!("{path}.seat_lost_after"),
            "meeting",
            meets.seat_lost_after,
            "omit the key for no limit",
        );
        if meets.seat_lost_after.is_some() && !is_elected {
            let hint = "remove the key, or say how the body is `elected`";
            self.error_hint(
                &format!("{path}.seat_lost_after"),
                "only an elected seat can be lost by absence",
                hint,
            );
        }

        let notice = meets
            .notice
            .map_or(Ticks(0), |notice| self.durations.ticks(&format!("{path}.notice"), notice));
        let special = meets
            .special
            .as_ref()
            .map(|special| self.resolve_special(path, special, meets, notice));
        if meets.waivable
            && notice == Ticks(0)
            && special.as_ref().is_none_or(|special| special.notice == Ticks(0))
        {
            self.warn(
                &format!("{path}.waivable"),
                "this key has no effect: there is no notice to waive",
                "add a `notice`",
            );
        }

        let schedule = self.resolve_schedule(path, meets);
        self.check_meeting_duties(path, meets, is_elected);
        let every = match (&schedule, meets.every) {
            (_, Some(every)) => self.positive_ticks(&format!("{path}.every"), every),
            (Schedule::Calendar(dates), None) => dates.mean_interval(),
            (_, None) => special.as_ref().map_or(notice, |special| special.notice) + Ticks(1),
        };
        let reconvene = meets
            .reconvene
            .as_ref()
            .map(|reconvene| self.resolve_reconvening(path, reconvene, meets));

        let MeetsFile {
            attendance,
            slots,
            quorum,
            waivable: is_notice_waivable,
            seat_lost_after,
            counts_vacancies,
            orders_audit,
            ..
        } = *meets;
        let convening = Convening {
            schedule,
            notice,
            is_notice_waivable,
            special,
            reconvene,
            seat_lost_after,
            counts_vacancies,
            orders_audit,
            quorum_terms: quorum.map(|quorum| quorum.terms).unwrap_or_default(),
            // These two depend on the routes: see `resolve_meeting_business`.
            proxies: None,
            is_quorum_weighted: false,
        };
        let quorum = quorum.map(|quorum| quorum.share);
        let attendance = attendance.expect("the defaults are filled in");
        Some(Meetings { every, attendance, slots, quorum, convening })
    }

    /// Checks the keys that need regular meetings, an election or an audit.
    fn check_meeting_duties(&mut self, path: &str, meets: &MeetsFile, is_elected: bool) {
        let on_regular = [
            ("seat_lost_after", meets.seat_lost_after.is_some()),
            ("orders_audit", meets.orders_audit),
            (
                "reconvene.regular_only",
                meets.reconvene.as_ref().is_some_and(|reconvene| reconvene.regular_only),
            ),
        ];
        let is_on_demand =
            meets.every.is_none() && meets.months.is_none() && meets.special.is_some();
        for (key, _) in on_regular.into_iter().filter(|(_, is_set)| *is_set && is_on_demand) {
            let message =
                format!("expected regular meetings beside `{key}`, found only special ones");
            self.error_hint(
                &format!("{path}.{key}"),
                message,
                "remove the key, or add `every` or `months`",
            );
        }

        if meets.counts_vacancies && !(is_elected && meets.quorum.is_some()) {
            let message =
                "expected an elected body with a `quorum` for `counts_vacancies`, found none";
            self.error_hint(
                &format!("{path}.counts_vacancies"),
                message,
                "add `elected` and `meets.quorum`, or remove the key",
            );
        }

        if meets.orders_audit && self.file.audit.is_none() && self.is_fully_parsed {
            let hint = "add `audit = { every = \"1 year\" }` at the top level, or remove the key";
            self.warn(
                &format!("{path}.orders_audit"),
                "this key has no effect: there is no audit to order",
                hint,
            );
        }
    }

    pub(super) fn resolve_windows(&mut self, path: &str, windows: &WindowsFile) -> Dates {
        if let Some(lasts) = windows.lasts {
            self.check_nonzero_duration(&format!("{path}.lasts"), lasts);
        }
        Dates::windows(
            self.calendar(),
            self.resolve_months(path, &windows.months),
            windows.lasts.map(|lasts| lasts.0),
        )
    }

    /// Returns the dates of a stream's proposals; `None` if the stream has no `months`. Reports an
    /// error unless it has exactly one of `months` and `arrivals`, and warns if no date falls
    /// within the run.
    pub(super) fn resolve_stream_dates(
        &mut self,
        path: &str,
        stream: &ProposalsFile,
    ) -> RequestDates {
        if stream.is_listed() {
            return self.resolve_list(path, stream);
        }

        self.check_day(path, stream.day, stream.months.is_some(), "arrivals");
        match (stream.arrivals, &stream.months) {
            (None, None) => {
                let hint = if path.starts_with("cells.") {
                    "write `arrivals = \"2 per month\"`, or name a `table` of your own requests"
                } else {
                    "write `arrivals = \"2 per month\"`, or `months = [\"January\"]` for one proposal on \
                     each date, or name a `table` of your own requests"
                };
                self.error_hint(path, "missing key `arrivals`", hint);
            }
            (Some(_), Some(_)) => {
                self.error_hint(
                    &format!("{path}.months"),
                    "expected `arrivals` or `months`, found both",
                    "remove one of them",
                );
            }
            _ => {}
        }

        let Some(months) = &stream.months else { return RequestDates::Rate };
        let dates = Dates::days(
            self.calendar(),
            self.resolve_months(path, months),
            stream.day.unwrap_or(1),
        );

        if dates.next_start_ms(0) >= self.file.horizon.0 && self.is_fully_parsed {
            let message = format!(
                "nothing is proposed: a run starts on {}, and ends before the first date",
                dates.calendar.first_date()
            );
            let hint = "lengthen the `horizon`, or set `starts_on`";
            self.report_defects([Defect::new(
                Flaw::UnreachableStage,
                format!("{path}.months"),
                message,
                hint,
            )]);
        }
        RequestDates::Months(dates)
    }

    /// Places a stream's listed requests in the run, and warns if the run ends before the last.
    fn resolve_list(&mut self, path: &str, stream: &ProposalsFile) -> RequestDates {
        let starts_on = DayOfYear(self.calendar().first_day);
        // Loading has reported a table that could not be read.
        let Some(list) =
            RequestList::new(&stream.requests, &stream.years, stream.covers, starts_on)
        else {
            return RequestDates::Rate;
        };

        let n_listed = list.requests().len() as u64;
        let n_left_out = n_listed.saturating_sub(list.n_within(self.file.horizon.0));
        if n_left_out > 0 && self.is_fully_parsed {
            let message = format!(
                "the run leaves out the last {} of the {} requests of `{path}`",
                format::count(n_left_out),
                format::count(n_listed)
            );
            let years = format::count_of(list.cycle_years().ceil(), "year");
            self.warn("horizon", message, format!("write `horizon = \"{years}\"`, or more"));
        }
        RequestDates::Listed(Arc::new(list))
    }

    /// Checks that `day` is a day of the month, and comes with `months`.
    ///
    /// * `other`: the key that `months` would replace.
    fn check_day(&mut self, path: &str, day: Option<u32>, has_months: bool, other: &str) {
        match day {
            Some(_) if !has_months => {
                let hint =
                    format!("write `months = [\"May\"]` in place of `{other}`, or remove `day`");
                self.error_hint(
                    &format!("{path}.day"),
                    "expected `months` beside `day`, found none",
                    hint,
                );
            }
            Some(day) if !(1..=31).contains(&day) => {
                let message = format!("expected a day of the month from 1 to 31, found {day}");
                self.error_hint(&format!("{path}.day"), message, "31 is the last day of any month");
            }
            _ => {}
        }
    }

    fn resolve_schedule(&mut self, path: &str, meets: &MeetsFile) -> Schedule {
        self.check_day(path, meets.day, meets.months.is_some(), "every");

        match (meets.every, &meets.months) {
            (Some(_), None) => Schedule::Periodic,
            (Some(_), Some(_)) => {
                self.error_hint(
                    &format!("{path}.months"),
                    "expected `every` or `months`, found both",
                    "remove one of them",
                );
                Schedule::Periodic
            }
            (None, Some(months)) => {
                let months = self.resolve_months(path, months);
                Schedule::Calendar(Dates::days(
                    self.calendar(),
                    months,
                    meets.day.unwrap_or(DEFAULT_DAY),
                ))
            }
            (None, None) => {
                if meets.special.is_none() && self.is_fully_parsed {
                    let hint = "add `every = \"30 days\"`, `months = [\"May\"]`, or `special = {}` for meetings on demand";
                    self.error_hint(
                        path,
                        "expected `every`, `months` or `special`, found none",
                        hint,
                    );
                }
                Schedule::OnDemand
            }
        }
    }

    fn resolve_special(
        &mut self,
        path: &str,
        special: &SpecialFile,
        meets: &MeetsFile,
        notice: Ticks,
    ) -> SpecialMeetings {
        let path = format!("{path}.special");
        let anybody = "write `special = {}` for a meeting whenever a proposal waits";
        self.check_positive(&format!("{path}.members"), "member", special.members, anybody);
        if special.unless_within.is_some() && meets.every.is_none() && meets.months.is_none() {
            let hint = "remove the key, or add `every` or `months`";
            self.error_hint(
                &format!("{path}.unless_within"),
                "there are no regular meetings to wait for",
                hint,
            );
        }

        let mut ticks = |key: &str, length| self.durations.ticks(&format!("{path}.{key}"), length);
        SpecialMeetings {
            share: special.share,
            called: special.called,
            members: special.members,
            notice: special.notice.map_or(notice, |notice| ticks("notice", notice)),
            unless_within: special
                .unless_within
                .map_or(Ticks(0), |within| ticks("unless_within", within)),
            bodies: special
                .bodies
                .iter()
                .map(|name| self.body_id(&format!("{path}.bodies"), name))
                .collect(),
        }
    }

    fn resolve_reconvening(
        &mut self,
        path: &str,
        reconvene: &ReconveneFile,
        meets: &MeetsFile,
    ) -> Reconvening {
        let path = format!("{path}.reconvene");
        match (meets.quorum, reconvene.quorum) {
            (None, _) if self.is_fully_parsed => {
                self.error_hint(
                    &path,
                    "a meeting without a `quorum` is never reconvened",
                    "add a `quorum`, or remove `reconvene`",
                );
            }
            (Some(first), Some(second)) if is_stricter(second, first) => {
                let [first, second] =
                    [first, second].map(|it| it.in_words(&|share| share.to_string(), ""));
                let message = format!(
                    "a reconvened meeting needs {second}, more than the {first} that the first attempt missed"
                );
                self.warn(
                    &format!("{path}.quorum"),
                    message,
                    "lower it, or omit it for the same quorum",
                );
            }
            _ => {}
        }

        Reconvening {
            after: self.positive_ticks(&format!("{path}.after"), reconvene.after),
            is_regular_only: reconvene.regular_only,
            quorum: reconvene.quorum.or(meets.quorum),
        }
    }

    /// Converts month names to sorted indices from 0, and reports unknown or repeated names.
    /// Returns January alone if no name is valid.
    fn resolve_months(&mut self, path: &str, names: &[String]) -> Vec<usize> {
        let path = format!("{path}.months");
        let mut months = Vec::new();
        if names.is_empty() {
            self.error_hint(
                &path,
                "expected at least one month, found none",
                "for example `months = [\"May\"]`",
            );
        }

        for (at, name) in names.iter().enumerate() {
            let path = format!("{path}.{at}");
            match month_named(name) {
                Some(month) if months.contains(&month) => {
                    self.error_hint(&path, format!("`{name}` is listed twice"), "remove one")
                }
                Some(month) => months.push(month),
                None => {
                    let hint =
                        nearest_or_all(name, &MONTHS.map(|(month, _)| month)).unwrap_or_default();
                    self.error_hint(
                        &path,
                        format!("expected the name of a month, found `{name}`"),
                        hint,
                    );
                }
            }
        }

        months.sort_unstable();
        if months.is_empty() { vec![0] } else { months }
    }

    pub(super) fn calendar(&self) -> Calendar {
        let first_day = self.file.starts_on.as_deref().and_then(parse_date).unwrap_or_default();
        Calendar { first_day, tick_ms: self.file.tick.0.max(1) }
    }
}

/// Returns whether `one` needs a larger share than `other` on equal terms, or the same share with a
/// higher minimum of members.
fn is_stricter(one: MeetingQuorum, other: MeetingQuorum) -> bool {
    let has_larger_share = one.share.value() > other.share.value();
    let needs_more_members = one.share == other.share && one.terms.at_least > other.terms.at_least;
    one.terms == other.terms && has_larger_share || needs_more_members
}
