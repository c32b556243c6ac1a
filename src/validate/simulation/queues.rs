//! Validation runs in which proposals wait for a time, a meeting or a place.

use super::writer::{
    EXTREME_MERIT, Member, ProposalStream, SUBMISSION_DAYS, UNLIMITED_ATTENTION, stage_toml,
    uniform_body_toml,
};
use super::{DecisionStats, Observation, Observations, Plan, mean_of, run_and_count, whole_days};
use crate::VectorError;
use crate::input::Input;
use folkmoot_base::math;
use serde_json::Value;

/// The lowest arrival rate that is simulated, in proposals per day, service time or period. Below
/// it, all runs together have too few proposals to estimate a mean.
const MIN_ARRIVAL_RATE: f64 = 0.01;

/// Simulates a review window with unlimited capacity and no objections.
pub(crate) fn review_window(given: &Input, answer: &Value, plan: Plan) -> Observations {
    let rate = given.get("arrival_rate")?.amount()?;
    let Some(window) = whole_days(given.get("window")?.amount()?)
        .filter(|_| (MIN_ARRIVAL_RATE..=20.0).contains(&rate))
    else {
        return Ok(None);
    };

    let route = stage_toml(&format!(r#"timelock = {{ delay = "{window} days" }}"#));
    let stream =
        ProposalStream { rate, ..ProposalStream::daily(plan, SUBMISSION_DAYS + window, 0.0) };
    let seen = run_and_count(given, &stream.with(&route), window, plan)?;

    let empty = mean_of(answer, "p_empty", &seen.idle_tick_shares);
    // Days that lie a window apart share no proposal. Their number gives a standard error even if
    // empty days are so rare that none is seen.
    let apart = plan.replicates as f64 * f64::from(SUBMISSION_DAYS / window);
    let error = empty.error.max(math::sqrt(empty.expected * (1.0 - empty.expected) / apart));
    Ok(Some(vec![
        mean_of(answer, "mean_latency", &seen.latencies),
        mean_of(answer, "mean_in_flight", &seen.mean_open_proposals),
        Observation { error, ..empty },
    ]))
}

/// Returns the TOML for a board of one clerk, who votes on at most `slots` proposals per meeting.
fn meeting_board_toml(every: &str, slots: u32) -> String {
    let clerk = [Member { tokens: 1, attention: UNLIMITED_ATTENTION, theta: 0.0 }];
    let meets = format!("\nmeets = {{ every = \"{every}\", slots = {slots}, attendance = 1 }}");
    uniform_body_toml("board", &clerk)
        + &meets
        + &stage_toml(r#"vote = { body = "board", quorum = "none", majority = "half" }"#)
}

/// Simulates periodic meetings that decide every waiting proposal. A tick is an hour, so the
/// latency may be off by half an hour.
pub(crate) fn periodic_meeting(given: &Input, answer: &Value, plan: Plan) -> Observations {
    const HOURS_PER_DAY: u32 = 24;
    let rate = given.get("arrival_rate")?.amount()?;
    let Some(period) = whole_days(given.get("period")?.amount()?)
        .filter(|_| (MIN_ARRIVAL_RATE..=20.0).contains(&rate))
    else {
        return Ok(None);
    };

    let board = meeting_board_toml(&format!("{period} days"), 100_000);
    // Run whole periods, or the proposals that arrive late in a period would be missed.
    let days = period * (SUBMISSION_DAYS / period + 2);
    let stream =
        ProposalStream { rate, tick: "1 hour", ..ProposalStream::daily(plan, days, EXTREME_MERIT) };
    let few = Plan { replicates: plan.replicates.div_ceil(4), ..plan };

    let mut seen = run_and_count(given, &stream.with(&board), period * HOURS_PER_DAY, few)?;
    seen.latencies.iter_mut().for_each(|ticks| *ticks /= f64::from(HOURS_PER_DAY));
    let key = "mean_latency_if_unbounded";
    Ok(Some(vec![Observation {
        slack: 0.5 / f64::from(HOURS_PER_DAY),
        ..mean_of(answer, key, &seen.latencies)
    }]))
}

/// The number of one-hour ticks to which a period or a mean service time is scaled. A rounding
/// error of half a tick is then 0.25 %.
const TICKS_PER_PERIOD: u32 = 200;

/// Simulates the mean latency under periodic meetings that each decide a limited number of
/// proposals.
pub(crate) fn slotted_capacity(given: &Input, answer: &Value, plan: Plan) -> Observations {
    let rate = given.get("arrival_rate")?.amount()?;
    let slots = given.get("capacity_per_meeting")?.count()?;
    let period = given.get("period")?.amount()?;
    if slots == 0
        || rate * period < MIN_ARRIVAL_RATE
        || rate * period >= 0.9 * f64::from(slots)
        || rate * period > 20.0
    {
        return Ok(None);
    }
    let board = meeting_board_toml(&format!("{TICKS_PER_PERIOD} hours"), slots);
    let seen = simulate_long_run(given, plan, rate * period, slots, &board)?;
    Ok(Some(vec![latency_observation(&seen, answer, "mean_latency", period)]))
}

/// Simulates an M/M/c queue: a stage that handles `servers` proposals at a time, each for an
/// exponentially distributed time.
pub(crate) fn mmc(given: &Input, answer: &Value, plan: Plan) -> Observations {
    let servers = given.get("servers")?.count()?;
    let load = given.get("arrival_rate")?.amount()? / given.get("service_rate")?.amount()?;
    if servers == 0 || servers > 20 || load < MIN_ARRIVAL_RATE || load >= 0.9 * f64::from(servers) {
        return Ok(None);
    }

    // A clerk reads everything alone, at a rate that takes `TICKS_PER_PERIOD` ticks on average once
    // rounded up to whole ticks.
    let rate = -math::ln_1p(-1.0 / f64::from(TICKS_PER_PERIOD)) * 24.0;
    let clerk = [Member { tokens: 1, attention: rate, theta: 0.0 }];
    let route = stage_toml(&format!("at_a_time = {servers}\nexecutive = {{ body = \"clerk\" }}"));
    let seen = simulate_long_run(
        given,
        plan,
        load,
        servers,
        &(uniform_body_toml("clerk", &clerk) + &route),
    )?;

    let service = 1.0 / given.get("service_rate")?.amount()?;
    Ok(Some(vec![
        latency_observation(&seen, answer, "mean_time", service),
        mean_of(answer, "mean_in_system", &seen.mean_open_proposals),
    ]))
}

/// Simulates an M/D/1 queue: a stage that handles one proposal at a time, each for a fixed time.
pub(crate) fn md1(given: &Input, answer: &Value, plan: Plan) -> Observations {
    let service = given.get("service_time")?.amount()?;
    let load = given.get("arrival_rate")?.amount()? * service;
    if !(MIN_ARRIVAL_RATE..0.9).contains(&load) {
        return Ok(None);
    }
    let route = stage_toml(&format!(
        "at_a_time = 1\ntimelock = {{ delay = \"{TICKS_PER_PERIOD} hours\" }}"
    ));
    let seen = simulate_long_run(given, plan, load, 1, &route)?;
    Ok(Some(vec![
        latency_observation(&seen, answer, "mean_time", service),
        mean_of(answer, "mean_in_system", &seen.mean_open_proposals),
    ]))
}

/// Returns the mean latency in the vector's unit of time, in which a period or a mean service takes
/// `length`. Times count from the start of a tick, so the slack is one tick.
fn latency_observation(
    seen: &DecisionStats,
    answer: &Value,
    key: &'static str,
    length: f64,
) -> Observation {
    let unit = f64::from(TICKS_PER_PERIOD) / length;
    let time: Vec<f64> = seen.mean_latency.iter().map(|ticks| ticks / unit).collect();
    Observation { slack: 1.0 / unit, ..mean_of(answer, key, &time) }
}

/// Simulates a queue for hundreds of service times or periods per run, after a warm-up in which the
/// queue fills.
///
/// An empty M/M/c queue approaches its steady state at the rate `(sqrt(places) - sqrt(load))^2`,
/// and the other queues do so faster. A busy queue needs a long warm-up, or its means come out too
/// low.
///
/// * `load`: the number of proposals that arrive during one service time or period.
/// * `places`: the number of proposals that can be handled in that time.
fn simulate_long_run(
    given: &Input,
    plan: Plan,
    load: f64,
    places: u32,
    rest: &str,
) -> Result<DecisionStats, VectorError> {
    const N_MEASURED_PERIODS: u32 = 600;
    let forgets = math::sqrt(f64::from(places)) - math::sqrt(load);
    let fills = (2.0 / (forgets * forgets)).ceil().max(30.0) as u32;
    let hours = TICKS_PER_PERIOD * (N_MEASURED_PERIODS + 2 * fills);
    let days = hours.div_ceil(24);
    let stream = ProposalStream {
        rate: 24.0 * load / f64::from(TICKS_PER_PERIOD),
        tick: "1 hour",
        ..ProposalStream::daily(plan, days, EXTREME_MERIT)
    };
    let some = Plan { replicates: plan.replicates.div_ceil(4), ..plan };
    run_and_count(given, &stream.with(rest), TICKS_PER_PERIOD * fills, some)
}
