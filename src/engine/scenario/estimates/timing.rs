//! The shortest and longest decision times that a route allows, whatever members do.
//!
//! A request is walked through its route from every day of the calendar that meetings and rounds
//! make together, once with every stage ending as early as it can and once as late. Who comes to a
//! stage later never leaves it sooner, so one moment for each stage is enough. Where the calendar
//! is too long for that, every wait is taken at its shortest and its longest: wider bounds, and
//! still true.

use crate::scenario::{Dates, Kind, Meetings, Scenario, Schedule};
use folkmoot_base::rules::route::{self, Decider, Ending, Judge, Stage, Step};
use folkmoot_base::units::{BodyId, Money, StageId, Ticks, gcd};
use std::collections::{BTreeMap, BTreeSet};

/// The most steps of a walk by exact dates: ticks of the calendar's cycle times stages and
/// revisions. Above it, the wider bounds without dates are used.
const MAX_SEARCH_STEPS: u64 = 200_000;

/// The shortest and longest times from the submission of a request to its decision, provided that
/// no body is empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timing {
    /// The shortest time until a request is accepted; `None` if the time limits never allow that.
    pub best: Option<Ticks>,
    /// The longest time until a request is decided either way, or a stage that can stay open for
    /// ever.
    pub worst: Result<Ticks, StageId>,
    /// The open-ended delays that `worst` leaves out, each as a clause to follow the word "unless".
    pub unless: BTreeSet<&'static str>,
    /// The possible delays when a body postpones the request: until its next regular, reconvened or
    /// special meeting.
    pub recesses: BTreeSet<Ticks>,
}

impl Timing {
    /// The caveat that a meeting misses its quorum, or has a full agenda.
    pub const ADJOURNMENT: &str = "a meeting does not get to it";
    /// The caveat that a body meets only on demand, and too few want a meeting.
    const NO_CALL: &str = "too few members ask for a meeting";
    /// The caveat that a request has to queue, because only so many are let in.
    pub const QUEUE: &str = "it has to wait its turn";
}

impl Scenario {
    /// Returns bounds on the time to decide a request of this kind and cost from any of these
    /// bodies.
    pub fn timing(&self, kind: &Kind, cost: Money, proposers: &[BodyId]) -> Timing {
        let n_ways = if kind.route.iter().any(|stage| stage.decider == Decider::OwnCell) {
            proposers.len()
        } else {
            1
        };
        let none = Timing {
            best: None,
            worst: Ok(Ticks(0)),
            unless: BTreeSet::new(),
            recesses: BTreeSet::new(),
        };
        proposers.iter().take(n_ways).map(|own| self.decision_time_bounds(kind, cost, *own)).fold(
            none,
            |all, one| Timing {
                best: all.best.into_iter().chain(one.best).min(),
                worst: all.worst.and_then(|worst| Ok(worst.max(one.worst?))),
                unless: &all.unless | &one.unless,
                recesses: &all.recesses | &one.recesses,
            },
        )
    }

    fn decision_time_bounds(
        &self,
        decision_kind: &Kind,
        proposal_cost: Money,
        proposer_body: BodyId,
    ) -> Timing {
        let timing_caveats =
            decision_kind.admission.is_paced().then_some(Timing::QUEUE).into_iter().collect();
        let mut walk = RouteTimeEstimator {
            scenario: self,
            decision_kind,
            proposal_cost,
            proposer_body,
            is_worst_case: false,
            uses_calendar_dates: false,
            calendar_cycle_ticks: 1,
            n_search_steps: 0,
            sitting: None,
            timing_caveats,
            adjournment_lengths: BTreeSet::new(),
        };

        // A walk without dates finds out which calendars there are on the way.
        let undated = walk.duration_bounds(1);
        walk.uses_calendar_dates =
            walk.calendar_cycle_ticks.saturating_mul(walk.n_search_steps) <= MAX_SEARCH_STEPS;
        if walk.uses_calendar_dates {
            walk.duration_bounds(walk.calendar_cycle_ticks)
        } else {
            undated
        }
    }
}

/// The end of a stage: the tick of its verdict, and that on which the next can open.
type StageEnd = (u64, u64);

/// Returns the end of a stage that a clock decides at the start of a tick. The next opens at once.
fn end_at_tick_start(tick: u64) -> StageEnd {
    (tick, tick)
}

/// Returns the end of a stage that members decide at the end of a tick. The next opens a tick
/// later.
fn end_at_tick_end(tick: u64) -> StageEnd {
    (tick, tick + 1)
}

fn tick_after(tick: u64, length: Ticks) -> u64 {
    tick + u64::from(length.0)
}

struct RouteTimeEstimator<'s> {
    scenario: &'s Scenario,
    decision_kind: &'s Kind,
    proposal_cost: Money,
    proposer_body: BodyId,
    /// Whether stages end as late as they can (`true`), or as early as they can.
    is_worst_case: bool,
    /// Whether meetings and rounds fall on their real dates. If `false`, each wait is taken at its
    /// shortest or longest.
    uses_calendar_dates: bool,
    /// Ticks after which all calendars met so far repeat.
    calendar_cycle_ticks: u64,
    n_search_steps: u64,
    /// The body whose meeting has just ended the stage before, if the present one follows at once.
    sitting: Option<BodyId>,
    timing_caveats: BTreeSet<&'static str>,
    adjournment_lengths: BTreeSet<Ticks>,
}

impl RouteTimeEstimator<'_> {
    fn duration_bounds(&mut self, n_starts: u64) -> Timing {
        let ticks = |length: u64| Ticks(u32::try_from(length).unwrap_or(u32::MAX));
        self.is_worst_case = false;
        let best = (0..n_starts)
            .filter_map(|start| self.route_duration(start).ok().flatten())
            .min()
            .map(ticks);
        self.is_worst_case = true;
        let worst = (0..n_starts)
            .try_fold(0, |worst, start| Ok(self.route_duration(start)?.unwrap_or(0).max(worst)))
            .map(ticks);
        Timing {
            best,
            worst,
            unless: self.timing_caveats.clone(),
            recesses: self.adjournment_lengths.clone(),
        }
    }

    /// Returns the ticks from `start` to the earliest acceptance or, if `is_worst_case`, to the
    /// latest decision; `None` if no such end can be reached. The error is a stage that can stay
    /// open for ever.
    fn route_duration(&mut self, start: u64) -> Result<Option<u64>, StageId> {
        let route = &self.decision_kind.route;
        self.n_search_steps += u64::from(self.decision_kind.windows.is_some());
        let windows = self
            .decision_kind
            .windows
            .as_ref()
            .filter(|_| self.is_worst_case || self.decision_kind.urgent_share.is_none());
        let admitted = windows.map_or(start, |windows| self.next_date(windows, start));
        let Step::Enter(first) = route::begin(route, self.proposal_cost) else {
            return Ok(Some(admitted - start));
        };

        let extreme = if self.is_worst_case { u64::max } else { u64::min };
        let mut due = BTreeMap::from([((0_u8, first.0), (admitted, None))]);
        let mut end = None;
        let mut known = BTreeMap::from([((0_u8, first.0), admitted)]);

        while let Some(((revisions, at), (comes, sitting))) = due.pop_first() {
            self.sitting = sitting;
            self.n_search_steps += 1;
            let id = StageId(at);
            let stage = &route[usize::from(at)];
            let opens = stage.one_per.map_or(comes, |period| self.period_end(period, comes) + 1);
            let latest = if self.is_worst_case {
                Some(self.latest_end(stage, opens).ok_or(id)?)
            } else {
                None
            };

            let cost = self.proposal_cost;
            let ended = Ending::ALL.map(|ending| {
                let earliest = self.earliest_end(stage, opens, ending)?;
                Some((
                    route::advance(route, id, ending, cost, revisions),
                    latest.unwrap_or(earliest),
                ))
            });
            let skipped = route::skip(route, Step::Enter(id), cost)
                .filter(|_| stage.optional.is_some() || stage.is_skipped_if_urgent);
            let referred = stage
                .beyond
                .zip(ended[Ending::Pass as usize])
                .map(|(higher, (_, end))| (Step::Escalate(higher), end));

            for (step, (decided, next)) in ended
                .into_iter()
                .flatten()
                .chain(referred)
                .chain(skipped.map(|step| (step, end_at_tick_start(comes))))
            {
                let (place, comes) = match step {
                    Step::Enter(to) | Step::Escalate(to) => ((revisions, to.0), next),
                    Step::Revise(to, takes) => ((revisions + 1, to.0), tick_after(next, takes)),
                    Step::Rejected | Step::Lapsed | Step::Withdrawn if !self.is_worst_case => {
                        continue;
                    }
                    Step::Passed | Step::Rejected | Step::Lapsed | Step::Withdrawn => {
                        end = Some(end.map_or(decided, |end| extreme(end, decided)));
                        continue;
                    }
                };

                if known.get(&place).is_none_or(|before| extreme(*before, comes) != *before) {
                    known.insert(place, comes);
                    let follows_at_once = route[usize::from(place.1)].is_at_same_meeting
                        && place.0 == revisions
                        && stage.at_meeting
                        && stage.judge == Judge::Nobody
                        && next > decided;
                    let sitting =
                        if follows_at_once { stage.decider.body(self.proposer_body) } else { None };
                    due.insert(place, (comes, sitting));
                }
            }
        }
        Ok(end.map(|end| end - start))
    }

    /// Returns the earliest time at which a stage can have this ending; `None` if it never can.
    fn earliest_end(&mut self, stage: &Stage, opens: u64, ending: Ending) -> Option<StageEnd> {
        let rule = &stage.mechanism;
        let tempo = stage.mechanism.tempo(stage.at_meeting);
        let soonest = tempo.soonest[ending as usize]
            .filter(|soonest| stage.lapses_after.is_none_or(|limit| *soonest <= limit));

        // Without the proposer there may be too few to pass it, which is known before they meet.
        let waits =
            tempo.is_settled_by_meeting && (ending == Ending::Pass || !stage.recuses_proposer);
        let by_rule = soonest.map(|soonest| match tempo.deadline {
            Some(every) if rule.is_joint() => end_at_tick_start(self.period_end(every, opens) + 1),
            deadline => {
                let meeting = if waits {
                    self.next_meeting(stage.decider.body(self.proposer_body), opens)
                } else {
                    None
                };
                let spoken = meeting.unwrap_or(opens);
                let stands =
                    if ending == Ending::Block { self.ruling_tick(stage, spoken) } else { None };
                let close = end_at_tick_end(spoken).max(self.end_of_wait(opens, soonest));
                let close = deadline.map_or(close, |deadline| {
                    close.min(end_at_tick_start(tick_after(opens, deadline)))
                });
                stands.map_or(close, |stands| close.max(end_at_tick_end(stands)))
            }
        });

        let by_limit = stage
            .lapses_after
            .filter(|_| ending == Ending::Lapse)
            .map(|limit| end_at_tick_start(tick_after(opens, limit)));
        by_rule.into_iter().chain(by_limit).min()
    }

    /// Returns the latest time at which a stage can end; `None` if it can stay open for ever.
    fn latest_end(&mut self, stage: &Stage, opens: u64) -> Option<StageEnd> {
        let rule = &stage.mechanism;
        let tempo = stage.mechanism.tempo(stage.at_meeting);
        self.timing_caveats.extend(tempo.unless);
        self.timing_caveats.extend(
            (stage.at_a_time.is_some() || stage.one_per.is_some()).then_some(Timing::QUEUE),
        );

        let limit = stage.lapses_after.map(|limit| end_at_tick_start(tick_after(opens, limit)));
        let spoken = match tempo.deadline {
            Some(every) if rule.is_joint() => end_at_tick_start(self.period_end(every, opens) + 1),
            Some(deadline) => end_at_tick_start(tick_after(opens, deadline)),
            None if limit.is_some() || !tempo.is_settled_by_meeting => return limit,
            None => {
                self.record_adjournment(stage.decider.body(self.proposer_body)?);
                self.timing_caveats.extend(
                    (stage.judge != Judge::Nobody)
                        .then_some("new objections come while one is judged"),
                );
                let meeting = self.next_meeting(stage.decider.body(self.proposer_body), opens)?;
                end_at_tick_end(meeting)
                    .max(self.end_of_wait(opens, rule.wakes().unwrap_or(Ticks(0))))
            }
        };

        let ruling = if spoken.1 > opens { self.ruling_tick(stage, spoken.1 - 1) } else { None };
        let close = ruling.map_or(spoken, end_at_tick_end);
        let (decided, next) = limit.map_or(close, |limit| close.min(limit));
        let appeals = u64::from(tempo.appeals.0) * tick_after(next - opens, tempo.appeals.1);
        Some((decided + appeals, next + appeals))
    }

    /// Returns when a stage has lasted for `length`. A stage that follows at the same meeting has
    /// opened at the end of the tick before `opens`.
    fn end_of_wait(&self, opens: u64, length: Ticks) -> StageEnd {
        end_at_tick_start(tick_after(opens, length) - u64::from(self.sitting.is_some()))
    }

    /// Returns the tick of the ruling on an objection made at `raised`; `None` without judges.
    fn ruling_tick(&mut self, stage: &Stage, raised: u64) -> Option<u64> {
        let judges = stage.judges(self.proposer_body)?;
        let meeting =
            if stage.judging.is_none() { self.next_hearing(judges, raised + 1) } else { None };
        match (meeting, stage.lapses_after) {
            (Some(_), None) => self.record_adjournment(judges),
            // They may put it off until it lapses, and no longer.
            (Some(_), Some(limit)) if self.is_worst_case => return Some(tick_after(raised, limit)),
            _ => {}
        }
        meeting.or(Some(tick_after(
            raised,
            stage.judging.unwrap_or(self.scenario.judging).max(Ticks(1)),
        )))
    }

    fn record_adjournment(&mut self, body: BodyId) {
        self.timing_caveats.insert(Timing::ADJOURNMENT);
        let Some(meets) = &self.scenario.bodies[body.idx()].meets else { return };
        self.adjournment_lengths.insert(meets.longest_interval().unwrap_or(meets.every));
        self.adjournment_lengths.extend(meets.convening.reconvene.map(|reconvene| reconvene.after));
        self.adjournment_lengths
            .extend(meets.convening.special.as_ref().map(|special| special.notice + Ticks(1)));
    }

    /// Returns the tick of a body's first meeting that can take up a stage that opens at `opens`;
    /// `None` if the body has no meeting.
    fn next_meeting(&mut self, body: Option<BodyId>, opens: u64) -> Option<u64> {
        let meets = self.scenario.bodies[body?.idx()].meets.as_ref()?;
        if let Some(sitting) = self.sitting {
            let yesterday = opens - 1;
            let has_met = !self.is_worst_case
                || self.uses_calendar_dates
                    && self.next_regular(meets, yesterday) == Some(yesterday);
            if body == Some(sitting) || has_met {
                return Some(yesterday);
            }
        }

        let is_waived = meets.convening.is_notice_waivable && !self.is_worst_case;
        let with_notice = |notice: Ticks| if is_waived { opens } else { tick_after(opens, notice) };
        let regular = self.next_regular(meets, with_notice(meets.convening.notice));
        let special = match &meets.convening.special {
            None => None,
            Some(special) if !self.is_worst_case => Some(with_notice(special.notice)),
            Some(special) if !special.is_automatic() && regular.is_some() => None,
            Some(special) => {
                self.timing_caveats.extend((!special.is_automatic()).then_some(Timing::NO_CALL));
                meets.longest_special_wait().map(|wait| tick_after(opens, wait))
            }
        };
        regular.into_iter().chain(special).min()
    }

    /// Returns the tick of the first meeting, from `from` on, at which a body hears objections;
    /// `None` if the body has no regular meetings. In the best case, a body with special or
    /// reconvened meetings hears them at once.
    fn next_hearing(&mut self, body: BodyId, from: u64) -> Option<u64> {
        let meets = self.scenario.bodies[body.idx()].meets.as_ref()?;
        let can_be_sooner =
            meets.convening.special.is_some() || meets.convening.reconvene.is_some();
        self.next_regular(meets, from)
            .map(|regular| if can_be_sooner && !self.is_worst_case { from } else { regular })
    }

    fn next_regular(&mut self, meets: &Meetings, from: u64) -> Option<u64> {
        match &meets.convening.schedule {
            Schedule::Periodic => Some(self.period_end(meets.every, from)),
            Schedule::Calendar(dates) => Some(self.next_date(dates, from)),
            Schedule::OnDemand => None,
        }
    }

    /// Returns the first tick from `tick` on that falls on one of the dates. In a walk without the
    /// calendar, returns the best or the worst case.
    fn next_date(&mut self, dates: &Dates, tick: u64) -> u64 {
        self.note_cycle(dates.cycle());
        match (self.uses_calendar_dates, self.is_worst_case) {
            (true, _) => dates.next(tick),
            (false, true) => tick_after(tick, dates.longest_gap()),
            (false, false) => tick,
        }
    }

    fn note_cycle(&mut self, ticks: u64) {
        self.calendar_cycle_ticks = (self.calendar_cycle_ticks
            / gcd(self.calendar_cycle_ticks, ticks))
        .saturating_mul(ticks);
    }

    /// Returns the last tick of the period that contains `tick`. In a walk without the calendar,
    /// returns the best or the worst case.
    fn period_end(&mut self, period: Ticks, tick: u64) -> u64 {
        let period = u64::from(period.0.max(1));
        self.note_cycle(period);
        match (self.uses_calendar_dates, self.is_worst_case) {
            (true, _) => tick - tick % period + period - 1,
            (false, true) => tick + period - 1,
            (false, false) => tick,
        }
    }
}
