//! One typical run to watch: a lane for each team, and a mark for each request.

use crate::results::requests::{Log, Request};
use crate::roles::with_verb;
use folkmoot_base::format::{self, distinct};
use folkmoot_base::math;
use folkmoot_base::text::capital;
use folkmoot_base::units::{DAYS_PER_CALENDAR_MONTH, Money, Tick, Ticks};
use folkmoot_model::event::Outcome;
use folkmoot_model::scenario::{Pays, Scenario};
use serde_json::{Value, json};
use std::sync::Arc;

const MAX_LANES: usize = 8;

/// Of more requests, an even sample is shown.
const MAX_MARKS: usize = 400;

/// Returns the run that is nearest to the median rank both in the sum paid and in the requests that
/// found no money. The sum alone is often typical in a run whose money lasts, although that is rare.
fn typical_replicate(runs: &[Vec<Request>]) -> usize {
    let measure = |run: &Vec<Request>| {
        let of_kind = |kind| run.iter().filter(move |request| outcome(request).0 == kind);
        [of_kind("paid").map(|it| it.cost.0).sum(), of_kind("unaffordable").count() as u64]
    };
    let all: Vec<_> = runs.iter().map(measure).collect();
    let distance = |own: &[u64; 2], at: usize| {
        all.iter().map(|other| other[at].cmp(&own[at]) as i32).sum::<i32>().pow(2)
    };
    (0..all.len()).min_by_key(|run| distance(&all[*run], 0) + distance(&all[*run], 1)).unwrap_or(0)
}

/// Returns a typical run of the baseline, under both rule sets. Times are in years, or in runs if
/// those are shorter.
pub(crate) fn years(scenarios: [&Scenario; 2], logs: &[Arc<Log>; 2]) -> Value {
    let replicate = typical_replicate(&logs[0].runs[..logs[0].runs.len().min(logs[1].runs.len())]);
    let runs = logs.each_ref().map(|log| &log.runs[replicate]);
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
        let (kind, answer) = outcome(request);
        let key = &scenarios[side].groups[request.proposer_group].name;
        let asks = capital(&with_verb(scenarios[side], key, ["asks", "ask"]));
        let what = match (scenarios[side].sources[request.fate.source.idx()].pays, request.cost) {
            (Pays::Nothing, _) | (_, Money(0)) => "a decision".to_owned(),
            (_, cost) => format::money(&draft.currency, cost),
        };
        let name = lane_name(side, request);
        let month = (days(request.submitted) / DAYS_PER_CALENDAR_MONTH).floor() + 1.0;
        json!({
            "name": request.name,
            "lane": lanes.iter().position(|lane| *lane == name).unwrap_or(MAX_LANES - 1),
            "at": rounded(days(request.submitted) / period),
            "decided": request.decided.map(|tick| rounded(days(tick) / period)),
            "size": rounded(math::sqrt(request.cost.major() / largest)),
            "kind": kind,
            "sentence": format!("Month {month}. {asks} for {what}. {answer}"),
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

/// Returns the kind of mark, and the answer to the request.
fn outcome(request: &Request) -> (&'static str, &'static str) {
    match request.fate.outcome {
        None => ("open", "It is not decided by the end."),
        Some(Outcome::Executed) => ("paid", "The answer is yes."),
        Some(Outcome::Lapsed) => ("rejected", "It lapses: too few answer in time."),
        Some(outcome) if outcome == Outcome::Unfunded || request.cost > request.money_left => {
            ("unaffordable", "The answer is no: there is no money for it.")
        }
        Some(_) => ("rejected", "The answer is no."),
    }
}
