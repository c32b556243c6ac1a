//! Runs that call Python: a researcher's own voter during a run, and an observer after it. They use
//! the calling thread, where exceptions and debuggers work as usual.

use crate::record::{RunRecord, Wanted};
use crate::simulation::POLL_INTERVAL;
use folkmoot_analysis::power::DisputeMetrics;
use folkmoot_base::rules::Asks;
use folkmoot_base::units::{GroupId, Tick, Ticks};
use folkmoot_engine::agents::{Opinion, Reading, Response, Voter};
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::World;
use folkmoot_runs::{Ensemble, Run, Status, Stopwatch};
use pyo3::prelude::*;
use std::cell::{Cell, OnceCell};
use std::sync::atomic::{AtomicBool, Ordering};

/// The responses, in the order of their codes in `_voters.py`.
const RESPONSES: [Response; 6] = [
    Response::Yes,
    Response::No,
    Response::Abstain,
    Response::Object,
    Response::Nothing,
    Response::Later,
];

/// The callbacks. They are read from the attributes of a Python object.
#[derive(FromPyObject)]
pub(crate) struct Hooks {
    /// The names of the groups that `vote` answers for.
    groups: Vec<String>,
    /// Takes the run, the day, and numbers and names for each reading; returns the codes of the
    /// responses.
    vote: Py<PyAny>,
    /// Takes the point, the replicate and the tables of a run, which are `None` if it has failed.
    observe: Option<Py<PyAny>>,
    /// Returns which optional tables to collect in the next run.
    wanted: Py<PyAny>,
}

/// The first exception, which stops the run.
struct Abort<'a> {
    stop: &'a AtomicBool,
    error: OnceCell<PyErr>,
}

impl Abort<'_> {
    fn check(&self, outcome: PyResult<()>) {
        if let Err(error) = outcome {
            self.error.get_or_init(|| error);
            self.stop.store(true, Ordering::Relaxed);
        }
    }
}

/// Runs the ensemble on this thread, until a hook or `poll` fails.
pub(crate) fn run_here(
    ensemble: &Ensemble,
    series: &[String],
    hooks: &Hooks,
    take: &mut dyn FnMut(Run),
    poll: &dyn Fn() -> PyResult<()>,
) -> PyResult<()> {
    let stop = &AtomicBool::new(false);
    let mut since_poll = Stopwatch::start();
    for (point, scenario) in ensemble.scenarios.iter().enumerate() {
        let mut worker = ensemble.worker(point, series, stop);
        let disputes = DisputeMetrics::new(scenario, ensemble.metrics, stop);
        let mut finds_pivots = false;
        let claim = |name: &String| hooks.groups.iter().position(|claimed| claimed == name);
        let claims: Vec<_> = scenario.groups.iter().map(|group| claim(&group.name)).collect();

        for replicate in ensemble.replicates.clone() {
            let wanted: Wanted = Python::attach(|py| hooks.wanted.call0(py)?.extract(py))?;
            if wanted.events && !std::mem::replace(&mut finds_pivots, true) {
                worker = ensemble.worker(point, series, stop).with_pivots();
            }

            let abort = Abort { stop, error: OnceCell::new() };
            let mut voter =
                PythonVoter { point, staging: 0, scenario, claims: &claims, hooks, abort: &abort };
            let mut record = hooks.observe.as_ref().map(|_| RunRecord::new(scenario, wanted));
            let mut watch = |world: &World, events: &[Event]| {
                record.iter_mut().for_each(|record| record.observe(world, events));
                if since_poll.elapsed() >= POLL_INTERVAL {
                    abort.check(poll());
                    since_poll = Stopwatch::start();
                }
            };

            let run = worker.run_with(replicate, Some(&mut voter), &mut watch);
            let run = run.and_then(|run| voter.stage_disputes(&disputes, run));
            abort.error.into_inner().map_or(Ok(()), Err)?;
            let run = run.expect("only an exception stops a run");

            if let Some(observe) = &hooks.observe {
                let tables = record.filter(|_| run.status == Status::Ok).map(RunRecord::finish);
                Python::attach(|py| observe.call1(py, (point, replicate, tables)).map(drop))?;
            }
            take(Run { point, ..run });
        }
    }
    Ok(())
}

#[derive(Clone, Copy)]
struct PythonVoter<'a> {
    point: usize,
    /// The number of this run among those of a replicate's disputes, from 1; 0 for the run itself.
    staging: usize,
    scenario: &'a Scenario,
    /// For each group of the scenario, its index in [`Hooks::groups`], if Python votes for it.
    claims: &'a [Option<usize>],
    hooks: &'a Hooks,
    abort: &'a Abort<'a>,
}

impl PythonVoter<'_> {
    /// Adds the measures of power to a run. Python keeps a state of its own for each staged run.
    fn stage_disputes(self, disputes: &DisputeMetrics, run: Run) -> Option<Run> {
        let n_staged = Cell::new(0);
        disputes.complete_with(run, &|scenario| {
            n_staged.set(n_staged.get() + 1);
            Box::new(PythonVoter { staging: n_staged.get(), scenario, ..self })
        })
    }

    /// Returns the numbers of a reading, in the order of `_COLUMNS` in `_voters.py`.
    fn row(&self, reading: &Reading) -> [f64; 23] {
        let seen = reading.seen;
        let code = |position: Option<usize>| position.expect("a known value") as f64;
        let asked = [Asks::Ballot, Asks::Consent, Asks::Objection];
        let Opinion { course, risk, own, merit, loss, strain } = reading.opinion;
        [
            code(self.claims[reading.group.idx()]),
            reading.member.idx() as f64,
            reading.proposal.idx() as f64,
            code(asked.iter().position(|asks| *asks == reading.asks)),
            course,
            risk,
            own,
            merit,
            loss,
            strain,
            reading.opinion.total(),
            f64::from(reading.is_committed),
            reading.random,
            code(RESPONSES.iter().position(|response| *response == reading.response)),
            seen.cost.major(),
            seen.proposer.idx() as f64,
            seen.time_left.map_or(f64::NAN, |time| self.scenario.clock.days(time)),
            seen.weight.votes(),
            seen.weight_for.votes(),
            seen.weight_against.votes(),
            seen.electorate.votes(),
            self.scenario.clock.days(seen.time_open),
            reading.random_today,
        ]
    }

    /// Returns the names of a reading, in the order of `_NAMES` in `_voters.py`.
    fn names(&self, Reading { seen, .. }: &Reading) -> [&str; 4] {
        let rules = self.scenario.version(seen.version);
        let kind = &rules.kinds[seen.kind.idx()];
        [
            &kind.name,
            &rules.sources[seen.source.idx()].name,
            &kind.route[seen.stage.idx()].name,
            &rules.groups[seen.proposer_group.idx()].name,
        ]
    }
}

impl Voter for PythonVoter<'_> {
    fn claims(&self, group: GroupId) -> bool {
        self.claims[group.idx()].is_some() && self.abort.error.get().is_none()
    }

    fn respond(&mut self, now: Tick, readings: &[Reading], responses: &mut [Response]) {
        let numbers = readings.iter().flat_map(|reading| self.row(reading));
        let bytes: Vec<_> = numbers.flat_map(f64::to_ne_bytes).collect();
        let day = self.scenario.clock.days(Ticks(now.0));
        let names: Vec<_> = readings.iter().flat_map(|reading| self.names(reading)).collect();
        let seen = readings[0].seen;
        let is_counterfactual = self.scenario.unmoved.is_some() && !seen.has_counterfactual;
        let run = (self.point, seen.replicate, self.staging, is_counterfactual);

        self.abort.check(Python::attach(|py| {
            let codes: Vec<u8> =
                self.hooks.vote.call1(py, (run, day, bytes, names))?.extract(py)?;
            for (response, code) in responses.iter_mut().zip(codes) {
                *response = RESPONSES[usize::from(code)];
            }
            Ok(())
        }));
    }
}
