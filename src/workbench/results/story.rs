//! Picks example requests, and describes what happens to one request under both rule sets.

use crate::rejection::Rejection;
use crate::roles::name_of_step;
use crate::session::Pair;
use folkmoot_analysis::report::brief::page::numbers::format_wait;
use folkmoot_base::format;
use folkmoot_base::rules::{Ending, Stage};
use folkmoot_base::text::capital;
use folkmoot_base::units::{Money, Tick};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Outcome;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::story::{Focus, Narrator, ended};
use folkmoot_explain::words;
use folkmoot_runs::requests::{End, Log, LoggedRun, Request};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

const MAX_EXAMPLES: usize = 20;

/// Identifies one simulated request by its replicate and its name in `folkmoot trace`.
#[derive(Deserialize, Serialize)]
pub(crate) struct Subject {
    replicate: u32,
    proposal: String,
    /// The rule set under which the user has picked the request, whose sum may be another under
    /// the other.
    #[serde(default)]
    is_proposed: bool,
    /// Whether the answer should include the request's day-by-day history under both rule sets.
    #[serde(default, skip_serializing)]
    with_traces: bool,
}

/// Picks up to `MAX_EXAMPLES` requests that show the difference between the rule sets, and returns
/// them with a description of the first.
///
/// Requests that are decided under both rule sets at nearly the same cost come first, and among
/// them those that reach a changed stage. Next, a changed outcome leads: dishonest requests before
/// the rest, and the most frequent kind of change first. The others are ranked by the difference in
/// their wait, then by the steps that they pass.
pub(crate) fn examples(pair: &Pair, logs: &[Arc<Log>; 2]) -> Value {
    let mut matched: Vec<(usize, [&Request; 2])> = Vec::new();
    for (replicate, (before, after)) in logs[0].runs.iter().zip(&logs[1].runs).enumerate() {
        let by_name: BTreeMap<_, _> =
            after.requests.iter().map(|request| (&request.name, request)).collect();
        matched.extend(
            before
                .requests
                .iter()
                .filter_map(|request| Some((replicate, [request, *by_name.get(&request.name)?]))),
        );
    }

    let kind = |both: &[&Request; 2]| {
        (both[0].diverted > Money(0), both.map(|it| it.fate.outcome.map(|outcome| outcome as u8)))
    };
    let mut frequencies = BTreeMap::new();
    matched.iter().for_each(|(_, both)| *frequencies.entry(kind(both)).or_insert(0) += 1);

    matched.sort_by_cached_key(|(_, both)| {
        let (is_dishonest, [before, after]) = kind(both);
        let [wait, other] =
            both.map(|it| it.decided.map_or(0, |decided| decided.since(it.submitted).0));
        // Earlier thefts can leave less to ask for, and then it is hardly the same request.
        let is_alike = both[0].cost.0.abs_diff(both[1].cost.0) <= both[0].cost.0 / 50
            && before.is_some()
            && after.is_some();
        let change = (before != after).then(|| (is_dishonest, frequencies[&kind(both)]));
        let meets_change = [0, 1].into_iter().any(|side| {
            reaches_changed_stage(both[side], pair.scenarios()[side], pair.scenarios()[1 - side])
        });
        std::cmp::Reverse((
            is_alike,
            meets_change,
            change,
            change.map_or((wait.abs_diff(other), both[1].fate.passages.len()), |_| (0, 0)),
        ))
    });

    let subject = |(replicate, both): &(usize, [&Request; 2])| Subject {
        replicate: *replicate as u32,
        proposal: both[0].name.clone(),
        is_proposed: false,
        with_traces: false,
    };
    let subjects: Vec<_> = matched.iter().take(MAX_EXAMPLES).map(subject).collect();
    let first = subjects.first().and_then(|first| {
        describe(
            pair,
            first,
            logs.each_ref().map(|log| &log.runs[first.replicate as usize].requests[..]),
        )
        .ok()
    });
    json!({ "subjects": subjects, "first": first })
}

/// Returns whether a request has finished a stage of its initial route under `own` that the `other`
/// rule set lacks, or has with other settings.
fn reaches_changed_stage(request: &Request, own: &Scenario, other: &Scenario) -> bool {
    let kind = &own.kinds[own.sources[request.fate.source.idx()].kind.idx()];
    let has = |stage: &Stage| {
        other.kinds.iter().any(|theirs| theirs.name == kind.name && theirs.route.contains(stage))
    };
    let names = request.fate.passages.iter().map(|passage| &request.stage(own, passage).name);
    names
        .filter_map(|name| kind.route.iter().find(|stage| stage.name == *name))
        .any(|stage| !has(stage))
}

/// Narrates a request's history day by day, with display names; `None` if it was not submitted.
fn trace(scenario: &Scenario, Subject { replicate, proposal, .. }: &Subject) -> Option<String> {
    let mut named = scenario.clone();
    let rename = |name: &mut String| *name = scenario.called(name);
    named.groups.iter_mut().for_each(|it| rename(&mut it.name));
    named.bodies.iter_mut().for_each(|it| rename(&mut it.name));
    named.cells.iter_mut().for_each(|it| rename(&mut it.name));
    for kind in &mut named.kinds {
        let stages =
            kind.route.iter().map(|it| Stage { name: scenario.called(&it.name), ..it.clone() });
        kind.route = stages.collect();
    }
    let mut narrator = Narrator::new(&named, Focus::Proposal(proposal.clone()));
    let mut sim = Simulation::new(scenario, (*replicate).into());
    let mut text = String::new();
    while sim.step() {
        let day = words::number(scenario.clock.days(Tick(sim.world().now().0 - 1).since(Tick(0))));
        let lines = narrator.hear(sim.world(), sim.events());
        if !lines.is_empty() {
            text += &format!("Day {day}. {}\n", lines.join("\n  "));
        }
    }
    narrator.chosen.and(Some(text))
}

/// Reruns a replicate, and describes what happens to one of its requests under both rule sets.
pub(crate) fn story(pair: &Pair, subject: &Subject, stop: &AtomicBool) -> Result<Value, Rejection> {
    let runs = pair.scenarios().map(|scenario| {
        LoggedRun::record(scenario, subject.replicate.into(), stop).unwrap_or_default().requests
    });
    let mut story = describe(pair, subject, runs.each_ref().map(Vec::as_slice))?;
    if subject.with_traces {
        let trace = |scenario| trace(scenario, subject).unwrap_or_else(|| NOT_SUBMITTED.to_owned());
        story["traces"] = json!(pair.scenarios().map(trace));
    }
    Ok(story)
}

const NOT_SUBMITTED: &str = "Not submitted under these rules.";

fn describe(pair: &Pair, subject: &Subject, runs: [&[Request]; 2]) -> Result<Value, Rejection> {
    let scenarios = pair.scenarios();
    let both = runs.map(|run| run.iter().find(|request| request.name == subject.proposal));
    let picked = usize::from(subject.is_proposed);
    let Some((scenario, request)) =
        [picked, 1 - picked].into_iter().find_map(|side| Some((scenarios[side], both[side]?)))
    else {
        let example = runs[0]
            .first()
            .map_or_else(String::new, |first| format!(" Its first is {}.", first.name));
        return Err(Rejection::invalid(format!(
            "Run {} has no request `{}`.{example}",
            subject.replicate, subject.proposal
        )));
    };

    let money = |amount| format::money(&scenario.currency, amount);
    let intent = match request.diverted {
        Money(0) if request.fate.harmful => {
            ", made in good faith for work that would do harm".to_owned()
        }
        Money(0) => ", for useful work".to_owned(),
        diverted => format!(", of which {} would be stolen", money(diverted)),
    };

    let earlier = runs.map(|run| {
        let decided =
            run.iter().filter(|other| other.decided.is_some_and(|day| day < request.submitted));
        decided.map(|other| (&other.name, other.fate.outcome, other.decided)).collect::<Vec<_>>()
    });

    let days = |side: usize| {
        both[side].map_or(0.0, |it| scenarios[side].clock.days(end(it).since(it.submitted)))
    };
    let span = days(0).max(days(1)).max(1.0);
    let differed = if earlier[0] == earlier[1] {
        ""
    } else {
        " Earlier decisions of this run already differed."
    };

    Ok(json!({
        "revision": pair.revision,
        "subject": subject,
        "request": format!("{}: a request for {}{intent}.", capital(&scenario.people(request.proposer_group)), money(request.cost)),
        "caveat": format!("This is one example, not the average.{differed}"),
        "span": format!("day {}", format::trimmed(span, 1)),
        "lanes": ([0, 1].map(|side| lane(scenarios[side], both[side], request.cost, span))),
    }))
}

/// Returns the tick at which a request was decided. For an undecided request, returns the end of
/// its last finished stage, or else its submission.
fn end(request: &Request) -> Tick {
    request
        .decided
        .or(request.fate.passages.last().map(|last| last.at))
        .unwrap_or(request.submitted)
}

/// Returns the timeline of a request under one rule set. Times are shares of `span` days, and
/// `cost` is the sum in the heading.
fn lane(scenario: &Scenario, request: Option<&Request>, cost: Money, span: f64) -> Value {
    let Some(request) = request else {
        return json!({ "outcome": NOT_SUBMITTED, "detail": "", "steps": [], "objections": [] });
    };

    let days = |tick: Tick| scenario.clock.days(tick.since(request.submitted));
    let when = Some(days(end(request)))
        .filter(|days| *days > 0.0)
        .map_or("the same day".to_owned(), |it| format!("after {}", format_wait(it)));
    let outcome = match request.fate.outcome {
        _ if request.end == End::NoMoney => format!("Found no money {when}."),
        Some(Outcome::Executed) if request.cost > Money(0) => format!("Paid {when}."),
        Some(outcome) => format!("{} {when}.", capital(words::outcome(outcome))),
        None => "Not decided by the end of the run.".to_owned(),
    };

    let passages = &request.fate.passages;
    let last = passages
        .last()
        .map(|it| ended(scenario, request.stage(scenario, it), &it.tally, it.ending, it.at));
    let reason = last
        .as_deref()
        .and_then(|text| text.split_once(": "))
        .map_or_else(String::new, |(_, reason)| capital(reason) + ".");
    let grounds: Vec<_> = request.grounds.iter().map(|it| words::ground(*it).to_owned()).collect();
    let grounds = if grounds.is_empty() {
        String::new()
    } else {
        format!(" Objections call it {}.", format::list(&grounds))
    };
    let noticed = request.discovered.map_or_else(String::new, |at| {
        format!(" The theft is noticed after {}.", format_wait(days(at)))
    });

    let steps = passages.iter().map(|passage| {
        let label = capital(&name_of_step(scenario, request.stage(scenario, passage)));
        let answer = match passage.counted_ending() {
            Ending::Pass => "lets it pass",
            Ending::Block => "says no",
            Ending::Lapse => "gives no answer in time",
        };
        json!({
            "label": label,
            "from": days(passage.tally.opened) / span,
            "to": days(passage.at) / span,
            "sentence": format!("Day {}. {label}: {answer}.", format::fixed(days(passage.at), 0)),
        })
    });

    let objections: Value =
        request.objections.iter().map(|at| (days(*at) / span).min(1.0)).collect();
    let mut detail = reason + &grounds + &noticed;
    if request.cost != cost {
        detail += &format!(
            " Under these rules it asks for {}.",
            format::money(&scenario.currency, request.cost)
        );
    }
    json!({ "outcome": outcome, "detail": detail, "steps": steps.collect::<Value>(), "objections": objections })
}
