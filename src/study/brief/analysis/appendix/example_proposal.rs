//! Picks one dishonest proposal whose outcome differs between the rule sets: a typical one, never
//! the most dramatic.

use crate::brief::analysis::BriefRequest;
use crate::runs::variants::Halt;
use crate::runs::{Pool, Worker};
use folkmoot_base::rules::route::{Ending, Stage};
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::units::{Money, ProposalId, Tick};
use folkmoot_model::event::{Event, Outcome};
use folkmoot_model::scenario::{Body, Scenario};
use folkmoot_model::world::World;
use std::collections::BTreeMap;
use std::sync::atomic::AtomicBool;

/// The most trials that are searched for an example.
const MAX_REPLICATES: u64 = 200;

/// An example of a dishonest request, with its outcome under each rule set.
#[derive(Clone, Debug, PartialEq)]
pub struct Attempt {
    /// The replicate in which the request is made.
    pub replicate: u64,
    /// The request's name in a trace.
    pub name: String,
    /// The group of whoever asks, as the scenario names it.
    pub by: String,
    /// The money that the request asks for.
    pub cost: Money,
    /// The part of the cost that would be stolen.
    pub diverted: Money,
    /// The share of dishonest requests that are paid under exactly the same rule sets as this one,
    /// 0 to 1.
    pub often: f64,
    /// The share of dishonest requests that have the opposite outcome under every rule set, 0 to 1.
    pub other_way: f64,
    /// The request's outcome under each rule set.
    pub ends: Vec<End>,
}

/// How a request ends under a rule set.
#[derive(Clone, Debug, PartialEq)]
pub struct End {
    /// Whether the request was paid.
    pub paid: bool,
    /// Days from submission to the decision.
    pub days: f64,
    /// Days from the request until the theft was noticed; `None` if it was not.
    pub noticed: Option<f64>,
    /// Who or what stopped the request, in words; empty if it was paid.
    pub why: String,
    /// A signature of each stage that the request went through, for comparing rule sets.
    pub by: Vec<String>,
}

/// A dishonest request, tracked through one run of one rule set.
struct DishonestProposal {
    proposer: String,
    cost: Money,
    diverted_amount: Money,
    submitted_at: Tick,
    arrival_number: u32,
    /// The `stage_signature` of each stage that the request has gone through so far.
    stages_visited: Vec<String>,
    /// Who or what last stopped the request, in words.
    stopped_by: String,
    outcome: Option<End>,
}

/// The dishonest requests of one trial, by arrival number.
type ProposalsByArrival = BTreeMap<u32, DishonestProposal>;

/// Finds the proposal with the most typical timing; `None` if every proposal has the same outcome
/// under all rule sets.
pub(crate) fn find(request: &BriefRequest, stop: &AtomicBool) -> Result<Option<Attempt>, Halt> {
    let scenarios = request.scenarios;
    let attacked = |scenario: &Scenario| {
        Some(scenario.sources[scenario.organisation.adversary.as_ref()?.source.idx()].name.clone())
    };
    let Some(sources) = scenarios.iter().map(attacked).collect::<Option<Vec<String>>>() else {
        return Ok(None);
    };

    let trials = MAX_REPLICATES.min(request.trials);
    let bytes = scenarios.iter().map(|scenario| scenario.demand.bytes()).sum();
    let pool = Pool::start(request.threads, trials, bytes, stop)?;
    let worker = || {
        let mut workers: Vec<Worker> =
            scenarios.iter().map(|scenario| Worker::for_metrics(scenario, &[], stop)).collect();
        move |replicate: u64| {
            let by_rule_set = workers
                .iter_mut()
                .zip(scenarios)
                .map(|(worker, scenario)| dishonest_proposals(worker, scenario, replicate));
            by_rule_set.collect::<Option<Vec<ProposalsByArrival>>>()
        }
    };
    let met = pool.answers(trials, worker).ok_or(Halt::Interruption)?;

    let mut found = Vec::new();
    let mut fates = Vec::new();
    for (replicate, by_rule_set) in met.iter().enumerate() {
        for (arrival, seen) in by_rule_set.iter().take(1).flatten() {
            let all: Vec<&DishonestProposal> =
                by_rule_set.iter().filter_map(|proposals| proposals.get(arrival)).collect();
            let ends: Vec<End> = all.iter().filter_map(|seen| seen.outcome.clone()).collect();
            if ends.len() < scenarios.len() {
                continue;
            }
            fates.push(ends.iter().map(|end| end.paid).collect());

            // The same rules may end otherwise by luck, and an example would blame them for it.
            let is_by_rules = ends.iter().any(|end| end.by != ends[0].by);
            // Earlier thefts leave less to ask for: the same request asks for about the same
            // everywhere.
            let is_same =
                all.iter().all(|other| other.cost.0.abs_diff(seen.cost.0) * 50 <= seen.cost.0);
            if is_by_rules && is_same && ends.iter().any(|end| end.paid != ends[0].paid) {
                let name = format!("{}-{}", sources[0], u64::from(*arrival) + 1);
                let by = seen.proposer.clone();
                let cost = seen.cost;
                let diverted = seen.diverted_amount;
                found.push(Attempt {
                    replicate: replicate as u64,
                    name,
                    by,
                    cost,
                    diverted,
                    often: 0.0,
                    other_way: 0.0,
                    ends,
                });
            }
        }
    }
    Ok(most_typical_attempt(found, &fates))
}

/// Returns the attempt whose days to a decision lie nearest to the medians, among the attempts with
/// the most common outcomes. Each rule set counts alike.
fn most_typical_attempt(found: Vec<Attempt>, fates: &[Vec<bool>]) -> Option<Attempt> {
    let paid = |attempt: &Attempt| attempt.ends.iter().map(|end| end.paid).collect::<Vec<bool>>();
    let as_often =
        |as_paid: &Vec<bool>| found.iter().filter(|attempt| paid(attempt) == *as_paid).count();
    let usual = found
        .iter()
        .map(paid)
        .reduce(|one, other| if as_often(&other) > as_often(&one) { other } else { one })?;
    let alike = || found.iter().filter(|attempt| paid(attempt) == usual);

    // Discovery is part of the example, so keep the attempts that match the majority in that.
    let comes_out =
        |attempt: &Attempt| attempt.ends.iter().any(|end| end.paid && end.noticed.is_some());
    let mostly = 2 * alike().filter(|attempt| comes_out(attempt)).count() >= alike().count();
    let alike: Vec<&Attempt> = alike().filter(|attempt| comes_out(attempt) == mostly).collect();

    let median = |set: usize| {
        let mut days: Vec<f64> = alike.iter().map(|attempt| attempt.ends[set].days).collect();
        sort_numbers(&mut days);
        days[days.len() / 2]
    };
    let medians: Vec<f64> = (0..usual.len()).map(median).collect();
    let far = |attempt: &Attempt| {
        attempt
            .ends
            .iter()
            .zip(&medians)
            .map(|(end, median)| (end.days - median).abs() / median.max(1.0))
            .sum::<f64>()
    };

    let reverse: Vec<bool> = usual.iter().map(|paid| !paid).collect();
    let share = |wanted: &Vec<bool>| {
        fates.iter().filter(|fate| *fate == wanted).count() as f64 / fates.len().max(1) as f64
    };
    let nearest = alike.into_iter().min_by(|one, other| far(one).total_cmp(&far(other)))?;
    Some(Attempt { often: share(&usual), other_way: share(&reverse), ..nearest.clone() })
}

/// Runs a replicate and returns its dishonest proposals; `None` if the run was stopped.
fn dishonest_proposals(
    worker: &mut Worker,
    scenario: &Scenario,
    replicate: u64,
) -> Option<ProposalsByArrival> {
    let mut seen: BTreeMap<ProposalId, DishonestProposal> = BTreeMap::new();
    worker.run_watched(replicate, &mut |world, events| {
        let now = Tick(world.now().0.saturating_sub(1));
        let since = |from: Tick| scenario.clock.days(now.since(from));

        for event in events {
            match *event {
                Event::Submitted(p) => seen.extend(
                    dishonest_proposal(world, scenario, p, now).map(|proposal| (p, proposal)),
                ),
                Event::StageEnded(p, stage, ending) => {
                    let Some(proposal) = seen.get_mut(&p) else { continue };
                    let source = &scenario.sources[world.proposals().source()[p.idx()].idx()];
                    let stage = &world.route_of(p)[stage.idx()];
                    let body = &world.rules().bodies
                        [stage.decider.body(source.own_body).unwrap_or(source.body).idx()];
                    proposal.stages_visited.push(stage_signature(scenario, stage, body));
                    proposal.stopped_by = match ending {
                        Ending::Pass => continue,
                        Ending::Lapse => stage.mechanism.lapses_as().to_owned(),
                        Ending::Block => stage.mechanism.stopped_by(&scenario.called(&body.name)),
                    };
                }
                Event::OverLimit(p, _) | Event::Voided(p) => {
                    let why = if matches!(event, Event::Voided(_)) {
                        "declared void"
                    } else {
                        "over a spending limit"
                    };
                    seen.get_mut(&p)
                        .into_iter()
                        .for_each(|proposal| why.clone_into(&mut proposal.stopped_by));
                }
                Event::Decided(p, outcome) => {
                    let Some(DishonestProposal {
                        submitted_at,
                        stages_visited,
                        stopped_by,
                        outcome: end,
                        ..
                    }) = seen.get_mut(&p)
                    else {
                        continue;
                    };
                    let paid = outcome == Outcome::Executed;
                    let why = if paid { String::new() } else { stopped_by.clone() };
                    *end = Some(End {
                        paid,
                        days: since(*submitted_at),
                        noticed: None,
                        why,
                        by: std::mem::take(stages_visited),
                    });
                }
                Event::Discovered(p) => {
                    let Some(DishonestProposal { submitted_at, outcome: Some(end), .. }) =
                        seen.get_mut(&p)
                    else {
                        continue;
                    };
                    end.noticed = Some(since(*submitted_at));
                }
                _ => {}
            }
        }
    })?;

    Some(seen.into_values().map(|proposal| (proposal.arrival_number, proposal)).collect())
}

/// Returns a text that identifies a stage's rule and its deciding body, so that equal stages of
/// different rule sets compare equal.
fn stage_signature(scenario: &Scenario, stage: &Stage, body: &Body) -> String {
    let seats: Vec<u32> =
        body.groups.iter().map(|group| scenario.groups[group.idx()].count).collect();
    let Body { meets, federation, drawn, elected, .. } = body;
    let Stage {
        mechanism,
        judge,
        at_meeting,
        recuses_proposer,
        at_a_time,
        one_per,
        lapses_after,
        ..
    } = stage;
    let rule = (mechanism, judge, at_meeting, recuses_proposer, at_a_time, one_per, lapses_after);
    format!("{rule:?} {:?}", (seats, meets, federation, drawn, elected))
}

fn dishonest_proposal(
    world: &World,
    scenario: &Scenario,
    p: ProposalId,
    now: Tick,
) -> Option<DishonestProposal> {
    let table = world.proposals();
    let at = p.idx();
    let diverted_amount = table.diverted()[at];
    let group = world.parties().group()[table.proposer()[at].idx()];
    (diverted_amount > Money(0)).then(|| DishonestProposal {
        proposer: scenario.people(group.idx()),
        cost: table.cost()[at],
        diverted_amount,
        submitted_at: now,
        arrival_number: table.arrival()[at],
        stages_visited: Vec::new(),
        stopped_by: String::new(),
        outcome: None,
    })
}
