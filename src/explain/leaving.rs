//! Whether an outvoted funder can leave with a refund before a request is paid. The comparison and
//! the warning on a grace period both ask here, and a test holds the answer to the engine.
//!
//! The order within a day decides a tie. Members give notice in the evening, and those whose notice
//! has run out are paid after the requests of that day. So a notice must end a day before the
//! payment. A vote that ends by its clock does so in the morning, and the wait begins at once. One
//! that its members end does so in the evening, and the wait begins a day later.

use folkmoot_base::rules::dual_governance::WHOLE;
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::rules::route::{MainWay, Visit};
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::rules::{Asks, Ending, Mechanism, Route, Stage, Step, route};
use folkmoot_base::units::{Money, Ticks, Weight};
use folkmoot_engine::scenario::{Group, Protest, Scenario};

/// The least time between the last vote on a request and its payment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Grace {
    /// The sum of the waits that the rules state.
    pub stated: Ticks,
    /// Whether an urgent request skips any of those waits.
    pub is_skipped_if_urgent: bool,
    /// The number of evenings before that of the payment, from the day of the vote on.
    until_payment: Ticks,
    /// The same number until the last wait that a protest or a fork can lengthen has ended; 0
    /// without such a wait.
    until_released: Ticks,
}

/// How outvoted funders get their money out in time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Escape {
    /// Each funder gives notice, or joins a fork where the terms of exit have one.
    Notice {
        /// Whether that is too slow if it has to wait until notice can be given.
        needs_open_window: bool,
    },
    /// A protest of this share of the weight holds the payment back, while each gives notice.
    NoticeDuringProtest(f64),
    /// A protest of this share of the weight has its money set aside, whatever the terms of exit.
    RageQuit(f64),
}

impl Grace {
    /// Returns the shortest grace of a request of this cost, over all votes that can be its last.
    /// If nobody votes, it runs from the request. Returns `None` if the route does not tell.
    pub fn of(route: &Route, cost: Money) -> Option<Grace> {
        let mut all = Vec::new();
        all.extend(Grace::starting_with(route, route::begin(route, cost), cost, None));
        for id in route::reachable_or_referred(route, cost) {
            let vote = &route[id.idx()];
            if is_vote(vote) {
                let next = route::advance(route, id, Ending::Pass, cost, u8::MAX);
                all.extend(Grace::starting_with(route, next, cost, Some(vote)));
            }
        }

        let until_released = all.iter().map(|grace| grace.until_released).min()?;
        let shortest = all.into_iter().min_by_key(|grace| grace.until_payment)?;
        Some(Grace { until_released, ..shortest })
    }

    /// Returns the grace from a step on; `None` if a vote is still to come.
    fn starting_with(
        route: &Route,
        step: Step,
        cost: Money,
        vote: Option<&Stage>,
    ) -> Option<Grace> {
        let mut grace = Grace::default();
        let mut opens_tomorrow = vote.is_some_and(ends_in_the_evening);

        let mut rest = MainWay::starting_with(route, step, cost);
        for Visit { stage, .. } in rest.by_ref().filter(|visit| !visit.is_optional) {
            if is_vote(stage) {
                return None;
            }

            let wait = stage.mechanism.tempo(stage.at_meeting).soonest[Ending::Pass as usize]?;
            if opens_tomorrow && !stage.is_at_same_meeting {
                grace.until_payment = grace.until_payment + Ticks(1);
                opens_tomorrow = false;
            }
            grace.is_skipped_if_urgent |= stage.is_skipped_if_urgent;
            grace.stated = grace.stated + wait;
            grace.until_payment = grace.until_payment + wait;
            if matches!(&stage.mechanism, Mechanism::Timelock(it) if it.held_by_protest) {
                grace.until_released = grace.until_payment;
            }
        }
        (rest.next_step() == Step::Passed).then_some(grace)
    }

    /// Returns the easiest way to leave with a refund in time; `None` if there is none.
    pub fn escape(self, scenario: &Scenario) -> Option<Escape> {
        if !has_refund(scenario) {
            return None;
        }

        let exit = &scenario.organisation.exit;
        let by_notice = self.escape_by_notice(scenario);
        let is_locked = exit.lock_up >= scenario.horizon;
        if by_notice.is_some() && !is_locked {
            return by_notice;
        }

        let protest = scenario.organisation.protest.filter(|it| may_funders_join(scenario, it));
        let Some(Protest { config, .. }) = protest else { return by_notice };
        let share = |seal: u64| seal as f64 / WHOLE as f64;

        // A protest takes effect on the next morning.
        let is_held = self.until_released > Ticks(0);
        let least_hold = config.min_duration.max(config.min_active) + config.deactivation;
        let notice = u64::from(time_to_leave(scenario).0);
        if is_held && !is_locked && notice <= least_hold {
            return Some(Escape::NoticeDuringProtest(share(config.first_seal)));
        }

        // The money is set aside on the morning after the longest hold has run out.
        if is_held || config.max_duration + 1 < u64::from(self.until_payment.0) {
            return Some(Escape::RageQuit(share(config.second_seal)));
        }
        by_notice
    }

    fn escape_by_notice(self, scenario: &Scenario) -> Option<Escape> {
        let exit = &scenario.organisation.exit;
        let is_in_time = |wait: Ticks| {
            wait + time_to_leave(scenario) < self.until_payment
                || exit.fork.is_some() && wait < self.until_released
        };

        let closed = exit.window.map_or(0, |it| it.every.0.saturating_sub(it.lasts.0));
        let needs_open_window = !is_in_time(Ticks(closed));
        is_in_time(Ticks(0)).then_some(Escape::Notice { needs_open_window })
    }
}

/// Returns whether anybody pledges money, and gets some of it back on leaving.
pub fn has_refund(scenario: &Scenario) -> bool {
    scenario.organisation.exit.takes != Takes::Nothing
        && scenario.groups.iter().any(|group| group.is_funder())
}

/// Returns the time from a notice to the refund: the notice itself, or the window of a fork.
pub fn time_to_leave(scenario: &Scenario) -> Ticks {
    let exit = &scenario.organisation.exit;
    exit.fork.map_or(exit.notice.length, |fork| fork.window)
}

/// Returns whether any funders may protest, and have a weight there.
fn may_funders_join(scenario: &Scenario, protest: &Protest) -> bool {
    let has_tokens = |group: &Group| {
        let (mean, _) = group.tokens.moments();
        mean > 0.0 || group.members.iter().any(|member| member.tokens > Some(Weight(0)))
    };
    let has_weight = |group: &Group| protest.weighting.basis != Basis::Tokens || has_tokens(group);

    let ids = scenario.bodies[protest.body.idx()].groups.iter();
    ids.map(|id| &scenario.groups[id.idx()]).any(|group| group.is_funder() && has_weight(group))
}

fn is_vote(stage: &Stage) -> bool {
    !matches!(stage.mechanism.asks(), Asks::Nothing | Asks::Objection)
}

/// Returns whether only its members can pass a stage, and no clock.
fn ends_in_the_evening(stage: &Stage) -> bool {
    stage.mechanism.tempo(stage.at_meeting).deadline.is_none() && stage.mechanism.wakes().is_none()
}
