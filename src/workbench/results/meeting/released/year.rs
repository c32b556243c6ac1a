//! The released topic `year` of the event stream: one typical run, with a lane for each team.

use crate::results::meeting::picture::{describe_request, rank_runs};
use folkmoot_base::format::distinct;
use folkmoot_base::math;
use folkmoot_base::text::capital;
use folkmoot_base::units::{DAYS_PER_CALENDAR_MONTH, Money, Tick, Ticks};
use folkmoot_model::event::Outcome;
use folkmoot_model::scenario::Scenario;
use folkmoot_study::requests::{Log, Request};
use serde_json::{Value, json};
use std::sync::Arc;

const MAX_LANES: usize = 8;

/// The most requests that are drawn for a rule set. Beyond this, an even sample is shown.
const MAX_MARKS: usize = 400;

/// Returns the requests of one replicate that is typical of the baseline, under both rule sets.
/// Times are in years, or in fractions of the run if it is shorter than a year.
/// If either rule set has more than `MAX_MARKS` requests, both give only every nth request.
pub(crate) fn years(scenarios: [&Scenario; 2], logs: &[Arc<Log>; 2]) -> Value {
    let replicate = rank_runs(logs)[0];
    let runs = logs.each_ref().map(|log| &log.runs[replicate].requests);
    let draft = scenarios[1];

    let lane_name = |side: usize, request: &Request| {
        let name = &scenarios[side].sources[request.fate.source.idx()].name;
        if request.diverted > Money(0) {
            "dishonest".to_owned()
        } else {
            scenarios[side].called(name)
        }
    };
    let mut used: Vec<_> =
        (0..2).flat_map(|side| runs[side].iter().map(move |it| (side, it))).collect();
    used.sort_by_key(|(_, request)| request.fate.source.idx());
    let mut lanes = distinct(used.iter().map(|(side, request)| lane_name(*side, request)));
    if lanes.len() > MAX_LANES {
        lanes.splice(MAX_LANES - 1.., ["others".to_owned()]);
    }

    let horizon = draft.clock.days(draft.horizon);
    let n_months = (horizon / DAYS_PER_CALENDAR_MONTH).round().clamp(1.0, 12.0);
    let period = horizon.min(12.0 * DAYS_PER_CALENDAR_MONTH);
    let largest = used.iter().map(|(_, request)| request.cost.major()).fold(1.0, f64::max);
    let step = runs[0].len().max(runs[1].len()).div_ceil(MAX_MARKS).max(1);

    let mark = |side: usize, request: &Request| {
        let days = |tick: Tick| scenarios[side].clock.days(Ticks(tick.0));
        let rounded = |number: f64| (1_000.0 * number).floor() / 1_000.0;
        let name = lane_name(side, request);
        json!({
            "name": request.name,
            "lane": lanes.iter().position(|lane| *lane == name).unwrap_or(MAX_LANES - 1),
            "at": rounded(days(request.submitted) / period),
            "decided": request.decided.map(|tick| rounded(days(tick) / period)),
            "size": rounded(math::sqrt(request.cost.major() / largest)),
            "kind": kind_of(request),
            "sentence": describe_request(scenarios[side], request),
        })
    };

    let n_years = (horizon / period - 0.05).ceil().max(1.0) as u32;
    let months = |year: u32| {
        (1..=n_months as u32).map(|month| (12 * year + month).to_string()).collect::<Vec<_>>()
    };
    let sample = if step > 1 { format!(" One request in {step} is shown.") } else { String::new() };

    json!({
        "replicate": replicate,
        "lanes": lanes.iter().map(|lane| capital(lane)).collect::<Value>(),
        "months": (0..n_years).map(months).collect::<Value>(),
        "marks": ([0, 1].map(|side| runs[side].iter().step_by(step).map(|it| mark(side, it)).collect::<Value>())),
        "note": format!("One typical run; larger marks are larger requests.{sample}"),
    })
}

/// Classifies a request's outcome for its mark: `open`, `paid`, `rejected` or `unaffordable`.
fn kind_of(request: &Request) -> &'static str {
    match request.fate.outcome {
        None => "open",
        Some(Outcome::Executed) => "paid",
        Some(Outcome::Lapsed) => "rejected",
        Some(outcome) if outcome == Outcome::Unfunded || request.cost > request.money_left => {
            "unaffordable"
        }
        Some(_) => "rejected",
    }
}
