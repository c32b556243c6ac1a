//! Records what happens to each request in the first runs of a scenario.

use super::{End, Place, Request, Stay};
use crate::Worker;
use crate::fates::Fates;
use folkmoot_base::rules::route::{self, Step};
use folkmoot_base::units::{BodyId, Money, PartyId, ProposalId, StageId, Tick};
use folkmoot_engine::event::Event;
use folkmoot_engine::metrics::{PutOffTime, Recorder};
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::World;
use std::sync::atomic::AtomicBool;

/// A log has about this many requests, from at most [`MAX_RUNS`] runs.
const N_LOGGED_REQUESTS: f64 = 3_000.0;
const MAX_RUNS: f64 = 20.0;

/// What happened to each request in the first few runs of a scenario.
pub struct Log {
    /// One log for each run.
    pub runs: Vec<LoggedRun>,
}

/// The requests, incidents and money of one run. The log is empty if the run failed.
#[derive(Default)]
pub struct LoggedRun {
    /// The history of each request.
    pub requests: Vec<Request>,
    /// By source, the requests that could not be submitted.
    pub n_kept_back: Vec<u32>,
    /// The meetings, notices and exits, each with its tick.
    pub incidents: Vec<(Tick, Incident)>,
    /// The uncommitted money after each tick that changes it.
    pub money_left: Vec<(Tick, Money)>,
}

/// A meeting, notice or exit that is logged beside the requests.
#[derive(Clone, Copy)]
pub enum Incident {
    /// A body meets.
    Meeting {
        /// The body that meets.
        body: BodyId,
        /// Whether enough members are present.
        has_quorum: bool,
    },
    /// A member gives notice.
    Notice {
        /// The index of the member's group.
        group: usize,
    },
    /// A member takes a notice back.
    NoticeTakenBack {
        /// The index of the member's group.
        group: usize,
    },
    /// A member leaves with a refund.
    Exit {
        /// The index of the member's group.
        group: usize,
        /// The money that the member takes along.
        refund: Money,
    },
}

impl Log {
    /// Simulates and logs at most `max_runs` runs; `None` if `stop` was set.
    pub fn record(scenario: &Scenario, max_runs: u64, stop: &AtomicBool) -> Option<Log> {
        let enough =
            (N_LOGGED_REQUESTS / scenario.demand.proposals().max(1.0)).clamp(1.0, MAX_RUNS);
        let replicates = 0..max_runs.min(enough as u64);
        let runs = replicates.map(|replicate| LoggedRun::record(scenario, replicate, stop));
        Some(Log { runs: runs.collect::<Option<_>>()? })
    }

    /// Returns the requests of all runs.
    pub fn requests(&self) -> impl Iterator<Item = &Request> {
        self.runs.iter().flat_map(|run| &run.requests)
    }
}

impl LoggedRun {
    /// Simulates and logs one run; `None` if `stop` was set.
    pub fn record(scenario: &Scenario, replicate: u64, stop: &AtomicBool) -> Option<LoggedRun> {
        let run =
            LoggedRun { n_kept_back: vec![0; scenario.sources.len()], ..LoggedRun::default() };
        let mut logger = Logger { scenario, run, fates: Fates::default() };

        let mut worker = Worker::new(scenario, stop).without_series().with_metrics(&[]);
        worker.run_watched(replicate, &mut |world, events| logger.observe(world, events))?;
        Some(worker.record().map(|record| logger.finish(record)).unwrap_or_default())
    }
}

/// Builds a `LoggedRun` from the events of a run. Until `finish`, the requests include the motions,
/// so that a proposal's id is its index.
struct Logger<'s> {
    scenario: &'s Scenario,
    run: LoggedRun,
    fates: Fates,
}

impl Logger<'_> {
    fn observe(&mut self, world: &World, events: &[Event]) {
        self.fates.see(world, events);
        let now = Tick(world.now().0 - 1);

        for event in events {
            self.follow_request(world, event, now);
            self.run.incidents.extend(incident_of(world, event).map(|it| (now, it)));
        }

        let money = world.treasury().at_hand();
        if self.run.money_left.last().is_none_or(|(_, before)| *before != money) {
            self.run.money_left.push((now, money));
        }
    }

    fn follow_request(&mut self, world: &World, event: &Event, now: Tick) {
        let requests = &mut self.run.requests;
        if let Some(id) = PutOffTime::concerned_by(event) {
            requests[id.idx()].put_off.take_in(event, now);
        }

        match *event {
            Event::Submitted(id) => self.submit(world, id, now),
            Event::KeptBack(source) => self.run.n_kept_back[source.idx()] += 1,
            Event::StageOpened(id, stage) => self.enter(world, id, stage),
            Event::StageEnded(id, ..) | Event::Restarted(id) => requests[id.idx()].stay_until(now),
            Event::Objected(_, id, ground) => {
                let Request { objections, grounds, .. } = &mut requests[id.idx()];
                objections.extend((objections.last() != Some(&now)).then_some(now));
                grounds.extend((!grounds.contains(&ground)).then_some(ground));
            }
            Event::Decided(id, _) => {
                requests[id.idx()].decided = Some(now);
                requests[id.idx()].money_left = world.treasury().at_hand();
            }
            Event::Discovered(id) => requests[id.idx()].discovered = Some(now),
            _ => {}
        }
    }

    fn submit(&mut self, world: &World, id: ProposalId, now: Tick) {
        let table = world.proposals();
        let at = id.idx();
        let fate = self.fates.all[at].clone();
        let rules = self.scenario.version(table.version()[at]);
        let source = &rules.sources[fate.source.idx()];

        self.run.requests.push(Request {
            name: format!("{}-{}", source.name, u64::from(fate.arrival) + 1),
            fate,
            proposer_group: world.parties().group()[table.proposer()[at].idx()].idx(),
            cost: table.cost()[at],
            diverted: table.diverted()[at],
            submitted: now,
            decided: None,
            discovered: None,
            objections: Vec::new(),
            grounds: Vec::new(),
            money_left: Money(0),
            stays: Vec::new(),
            end: End::Open,
            wait: None,
            put_off: PutOffTime::default(),
            weight: 0.0,
            weight_by_money: 0.0,
        });

        // Its first stage may open much later, or never.
        if let Step::Enter(first) =
            route::begin(&rules.kinds[source.kind.idx()].route, table.cost()[at])
        {
            self.enter(world, id, first);
        }
    }

    fn enter(&mut self, world: &World, id: ProposalId, stage: StageId) {
        let request = &mut self.run.requests[id.idx()];
        let rules = self.scenario.version(world.proposals().version()[id.idx()]);
        let source = &rules.sources[request.fate.source.idx()];
        // Within this tick, it may have begun again on a shorter route.
        let Some(stage) = rules.kinds[source.kind.idx()].route.get(stage.idx()) else { return };

        let place = Place::of(rules, source, stage);
        if request.stays.last().is_none_or(|stay| stay.place != place) {
            let from = request.stays.last().map_or(request.submitted, |stay| stay.to);
            request.stays.push(Stay::new(place, from));
        }
    }

    fn finish(self, record: &Recorder) -> LoggedRun {
        let Logger { scenario, mut run, fates } = self;

        for ((request, fate), history) in
            run.requests.iter_mut().zip(fates.all).zip(&record.histories)
        {
            request.fate = fate;
            request.end = End::of(history);
            request.wait = record.wait_of(history);
            request.weight = record.weight_of(history);
            request.weight_by_money = request.weight * history.spending();

            let to = request.decided.unwrap_or(Tick(0) + scenario.horizon);
            let is_instant =
                to == request.submitted && matches!(request.end, End::Paid | End::NoMoney);
            if request.stays.is_empty() && !is_instant {
                request.stays.push(Stay::new(Place::Nobody, request.submitted));
            }
            request.stay_until(to);
        }

        run.requests.retain(|request| !scenario.sources[request.fate.source.idx()].is_motion);
        run
    }
}

fn incident_of(world: &World, event: &Event) -> Option<Incident> {
    let group = |party: PartyId| world.parties().group()[party.idx()].idx();
    Some(match *event {
        Event::Met(body, _, has_quorum) => Incident::Meeting { body, has_quorum },
        Event::StageQuorumMissed(body, _) => Incident::Meeting { body, has_quorum: false },
        Event::GaveNotice(party, _) => Incident::Notice { group: group(party) },
        Event::TookBack(party) => Incident::NoticeTakenBack { group: group(party) },
        Event::Left(party, _, refund) => Incident::Exit { group: group(party), refund },
        _ => return None,
    })
}
