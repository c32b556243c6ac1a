//! Picks one dishonest proposal whose outcome differs between the rule sets: a typical one, never the most dramatic.

use super::BriefRequest;
use crate::error::Error;
use crate::runs::{Pool, Worker};
use folkmoot_base::rules::route::{Ending, Stage};
use folkmoot_base::units::{Money, ProposalId, Tick};
use folkmoot_model::event::{Event, Outcome};
use folkmoot_model::scenario::{Body, Scenario};
use folkmoot_model::world::World;
use std::collections::BTreeMap;
use std::sync::atomic::AtomicBool;

/// Trials that are looked at.
const LOOKED_AT: u64 = 200;

/// A request.
#[derive(Clone, Debug, PartialEq)]
pub struct Attempt {
    /// The trial that it is from.
    pub replicate: u64,
    /// What it is called in a trace.
    pub name: String,
    /// The group of whoever asks, as the scenario names it.
    pub by: String,
    /// What it asks for.
    pub cost: Money,
    /// What of it would be taken.
    pub diverted: Money,
    /// Share of all dishonest requests that end so, 0 to 1.
    pub often: f64,
    /// Share of them that end the other way round under every rule set, 0 to 1.
    pub other_way: f64,
    /// How it ends, by rule set.
    pub ends: Vec<End>,
}

/// How a request ends under a rule set.
#[derive(Clone, Debug, PartialEq)]
pub struct End {
    /// Whether it was paid.
    pub paid: bool,
    /// Days from the request to that.
    pub days: f64,
    /// Days from the request until the theft was noticed; `None` if it was not.
    pub noticed: Option<f64>,
    /// Who stopped it; empty if it was paid.
    pub why: String,
    /// The rules that dealt with it, as far as they can be compared.
    pub by: Vec<String>,
}

/// A request as one rule set met it.
struct Encounter {
    by: String,
    cost: Money,
    diverted: Money,
    submitted: Tick,
    end: Option<End>,
}

/// Requests of one trial, by arrival.
type Requests = BTreeMap<u32, Encounter>;

/// The request whose days are nearest to what is usual; `None` if none ends otherwise under one of the rule sets, or if it was stopped.
///
/// # Errors
/// When the machine has no room for the runs.
pub fn find(request: &BriefRequest, stop: &AtomicBool) -> Result<Option<Attempt>, Error> {
    let scenarios = request.scenarios;
    if scenarios.iter().any(|scenario| scenario.organisation.adversary.is_none()) {
        return Ok(None);
    }
    let trials = LOOKED_AT.min(request.trials);
    let bytes = scenarios.iter().map(|scenario| scenario.demand.bytes()).sum();
    let pool = Pool::start(request.threads, trials, bytes, stop)?;
    let worker = || {
        let mut workers: Vec<Worker> = scenarios.iter().map(|scenario| Worker::new(scenario, stop).without_series()).collect();
        move |replicate: u64| {
            let lived = workers.iter_mut().zip(scenarios).map(|(worker, scenario)| requests(worker, scenario, replicate));
            lived.collect::<Option<Vec<Requests>>>()
        }
    };
    let Some(met) = pool.answers(trials, worker) else { return Ok(None) };
    let (mut found, mut fates) = (Vec::new(), Vec::new());
    for (replicate, lived) in met.iter().enumerate() {
        let [first, others @ ..] = lived.as_slice() else { return Ok(None) };
        for (arrival, seen) in first {
            let counterparts: Option<Vec<&Encounter>> = others.iter().map(|of| of.get(arrival)).collect();
            let all: Vec<&Encounter> = std::iter::once(seen).chain(counterparts.into_iter().flatten()).collect();
            let ends: Vec<End> = all.iter().filter_map(|seen| seen.end.clone()).collect();
            if ends.len() < scenarios.len() {
                continue;
            }
            fates.push(ends.iter().map(|end| end.paid).collect());
            // The same rules may end otherwise by luck, and an example would blame them for it.
            let is_by_rules = ends.iter().any(|end| end.by != ends[0].by);
            // Earlier thefts leave less to ask for: the same request asks for about the same everywhere.
            let is_same = all.iter().all(|other| other.cost.0.abs_diff(seen.cost.0) * 50 <= seen.cost.0);
            if is_by_rules && is_same && ends.iter().any(|end| end.paid != ends[0].paid) {
                let source =
                    scenarios[0].organisation.adversary.as_ref().map(|adversary| &scenarios[0].sources[adversary.source.idx()]);
                found.push(Attempt {
                    replicate: replicate as u64,
                    name: format!("{}-{}", source.map_or("", |source| source.name.as_str()), u64::from(*arrival) + 1),
                    by: seen.by.clone(),
                    cost: seen.cost,
                    diverted: seen.diverted,
                    often: 0.0,
                    other_way: 0.0,
                    ends,
                });
            }
        }
    }
    Ok(typical(found, &fates))
}

/// Of those that end as most do, the one whose days lie nearest to the medians, each rule set counted alike.
fn typical(found: Vec<Attempt>, fates: &[Vec<bool>]) -> Option<Attempt> {
    let paid = |attempt: &Attempt| attempt.ends.iter().map(|end| end.paid).collect::<Vec<bool>>();
    let as_often = |as_paid: &Vec<bool>| found.iter().filter(|attempt| paid(attempt) == *as_paid).count();
    let usual = found.iter().map(paid).reduce(|one, other| if as_often(&other) > as_often(&one) { other } else { one })?;
    let alike = || found.iter().filter(|attempt| paid(attempt) == usual);
    // Whether a theft comes out is part of its story: as for most of them.
    let comes_out = |attempt: &Attempt| attempt.ends.iter().any(|end| end.paid && end.noticed.is_some());
    let mostly = 2 * alike().filter(|attempt| comes_out(attempt)).count() >= alike().count();
    let alike: Vec<&Attempt> = alike().filter(|attempt| comes_out(attempt) == mostly).collect();
    let median = |set: usize| {
        let mut days: Vec<f64> = alike.iter().map(|attempt| attempt.ends[set].days).collect();
        days.sort_by(f64::total_cmp);
        days[days.len() / 2]
    };
    let medians: Vec<f64> = (0..usual.len()).map(median).collect();
    let far = |attempt: &Attempt| {
        attempt.ends.iter().zip(&medians).map(|(end, median)| (end.days - median).abs() / median.max(1.0)).sum::<f64>()
    };
    let reverse: Vec<bool> = usual.iter().map(|paid| !paid).collect();
    let share = |wanted: &Vec<bool>| fates.iter().filter(|fate| *fate == wanted).count() as f64 / fates.len().max(1) as f64;
    let (often, other_way) = (share(&usual), share(&reverse));
    alike.iter().copied().min_by(|one, other| far(one).total_cmp(&far(other))).map(|attempt| Attempt {
        often,
        other_way,
        ..attempt.clone()
    })
}

/// The dishonest requests of a trial that were decided; `None` if it was stopped or failed.
fn requests(worker: &mut Worker, scenario: &Scenario, replicate: u64) -> Option<Requests> {
    let mut seen: BTreeMap<ProposalId, (u32, Encounter)> = BTreeMap::new();
    let mut last: BTreeMap<ProposalId, String> = BTreeMap::new();
    let mut by: BTreeMap<ProposalId, Vec<String>> = BTreeMap::new();
    worker.run_watched(replicate, &mut |world, events| {
        let now = Tick(world.now().0.saturating_sub(1));
        let since = |from: Tick| scenario.clock.days(now.since(from));
        for event in events {
            match *event {
                Event::Submitted(p) => {
                    if let Some(fresh) = fresh(world, scenario, p, now) {
                        seen.insert(p, (world.proposals().arrival()[p.idx()], fresh));
                    }
                }
                Event::StageEnded(p, stage, ending) if seen.contains_key(&p) => {
                    let source = &scenario.sources[world.proposals().source()[p.idx()].idx()];
                    let stage = &scenario.kinds[source.kind.idx()].route[stage.idx()];
                    let body = &scenario.bodies[stage.decider.body(source.body).unwrap_or(source.body).idx()];
                    by.entry(p).or_default().push(dealt_with(scenario, stage, body));
                    let why = match ending {
                        Ending::Pass => continue,
                        Ending::Lapse => stage.mechanism.lapses_as().to_owned(),
                        Ending::Block => stage.mechanism.stopped_by(&scenario.called(&body.name)),
                    };
                    last.insert(p, why);
                }
                Event::Decided(p, outcome) => {
                    if let Some((_, request)) = seen.get_mut(&p) {
                        let paid = outcome == Outcome::Executed;
                        let why = if paid { String::new() } else { last.get(&p).cloned().unwrap_or_default() };
                        let by = by.remove(&p).unwrap_or_default();
                        request.end = Some(End { paid, days: since(request.submitted), noticed: None, why, by });
                    }
                }
                Event::Discovered(p) => {
                    if let Some((_, Encounter { submitted, end: Some(end), .. })) = seen.get_mut(&p) {
                        end.noticed = Some(since(*submitted));
                    }
                }
                _ => {}
            }
        }
    })?;
    Some(seen.into_values().collect())
}

/// A rule and those who decide by it, so that the same gives the same text.
fn dealt_with(scenario: &Scenario, stage: &Stage, body: &Body) -> String {
    let seats: Vec<u32> = body.groups.iter().map(|group| scenario.groups[group.idx()].count).collect();
    let Body { meets, federation, drawn, elected, .. } = body;
    let Stage { mechanism, judge, at_meeting, recuses_proposer, at_a_time, one_per, lapses_after, .. } = stage;
    let rule = (mechanism, judge, at_meeting, recuses_proposer, at_a_time, one_per, lapses_after);
    format!("{rule:?} {:?}", (seats, meets, federation, drawn, elected))
}

fn fresh(world: &World, scenario: &Scenario, p: ProposalId, now: Tick) -> Option<Encounter> {
    let (table, at) = (world.proposals(), p.idx());
    let diverted = table.diverted()[at];
    let group = world.parties().group()[table.proposer()[at].idx()];
    (diverted > Money(0)).then(|| Encounter {
        by: scenario.people(group.idx()),
        cost: table.cost()[at],
        diverted,
        submitted: now,
        end: None,
    })
}
