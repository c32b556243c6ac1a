//! Records what happens to each request in a few runs, for the route diagram and the story.

use folkmoot_base::rules::Stage;
use folkmoot_base::rules::optimistic::Ground;
use folkmoot_base::units::{Money, Tick};
use folkmoot_model::event::Event;
use folkmoot_model::scenario::Scenario;
use folkmoot_study::experiment::compare::{Fates, ProposalOutcome, StageResult};
use folkmoot_study::runs::Worker;
use std::sync::atomic::AtomicBool;

/// A log has about this many requests, from at most [`MAX_RUNS`] runs.
const N_LOGGED_REQUESTS: f64 = 3_000.0;
const MAX_RUNS: f64 = 20.0;

/// The first runs.
pub(crate) struct Log {
    pub runs: Vec<Vec<Request>>,
    /// By source, the ideas in all of them that were not submitted.
    pub n_kept_back: Vec<u32>,
}

/// A proposal that is no motion.
pub(crate) struct Request {
    /// As in a trace.
    pub name: String,
    pub fate: ProposalOutcome,
    pub proposer_group: usize,
    pub cost: Money,
    /// The part of the cost that the proposer means to steal.
    pub diverted: Money,
    pub submitted: Tick,
    pub decided: Option<Tick>,
    pub discovered: Option<Tick>,
    /// Each tick with an objection.
    pub objections: Vec<Tick>,
    /// The grounds of the objections, each once.
    pub grounds: Vec<Ground>,
    /// The uncommitted money after the decision.
    pub money_left: Money,
}

impl Request {
    pub(crate) fn stage<'s>(&self, scenario: &'s Scenario, passage: &StageResult) -> &'s Stage {
        let kind = scenario.sources[self.fate.source.idx()].kind;
        &scenario.version(passage.version).kinds[kind.idx()].route[passage.stage.idx()]
    }
}

/// Returns `None` if `stop` was set.
pub(crate) fn record_log(scenario: &Scenario, stop: &AtomicBool) -> Option<Log> {
    let n_runs =
        (N_LOGGED_REQUESTS / scenario.demand.proposals().max(1.0)).clamp(1.0, MAX_RUNS) as u64;
    let mut n_kept_back = vec![0; scenario.sources.len()];
    let runs = (0..n_runs).map(|replicate| record_run(scenario, replicate, &mut n_kept_back, stop));
    Some(Log { runs: runs.collect::<Option<_>>()?, n_kept_back })
}

/// Returns the requests of a run, and counts its other ideas by source, as far as there is room.
pub(crate) fn record_run(
    scenario: &Scenario,
    replicate: u64,
    n_kept_back: &mut [u32],
    stop: &AtomicBool,
) -> Option<Vec<Request>> {
    let mut fates = Fates::default();
    let mut requests = Vec::<Request>::new();
    Worker::new(scenario, stop).without_series().with_metrics(&[]).run_watched(
        replicate,
        &mut |world, events| {
            fates.see(world, events);
            let table = world.proposals();
            let now = Tick(world.now().0 - 1);
            for event in events {
                match *event {
                    Event::Submitted(id) => {
                        let at = id.idx();
                        let fate = fates.all[id.idx()].clone();
                        requests.push(Request {
                            name: format!(
                                "{}-{}",
                                scenario.sources[fate.source.idx()].name,
                                u64::from(fate.arrival) + 1
                            ),
                            fate,
                            proposer_group: world.parties().group()[table.proposer()[at].idx()]
                                .idx(),
                            cost: table.cost()[at],
                            diverted: table.diverted()[at],
                            submitted: now,
                            decided: None,
                            discovered: None,
                            objections: Vec::new(),
                            grounds: Vec::new(),
                            money_left: Money(0),
                        });
                    }
                    Event::KeptBack(source) => {
                        n_kept_back.get_mut(source.idx()).into_iter().for_each(|n| *n += 1)
                    }
                    Event::Objected(_, id, ground) => {
                        let Request { objections, grounds, .. } = &mut requests[id.idx()];
                        objections.extend((objections.last() != Some(&now)).then_some(now));
                        grounds.extend((!grounds.contains(&ground)).then_some(ground));
                    }
                    Event::Decided(id, _) => {
                        let request = &mut requests[id.idx()];
                        (request.decided, request.money_left) =
                            (Some(now), world.treasury().at_hand());
                    }
                    Event::Discovered(id) => requests[id.idx()].discovered = Some(now),
                    _ => {}
                }
            }
        },
    )?;
    let finished =
        requests.into_iter().zip(fates.all).map(|(request, fate)| Request { fate, ..request });
    Some(
        finished.filter(|request| !scenario.sources[request.fate.source.idx()].is_motion).collect(),
    )
}
