//! Simulates one run in a loop that the caller owns. A failed run becomes a row and never stops the
//! study.

use super::Stopwatch;
use folkmoot_engine::agents::Voter;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::metrics::{
    Columns, Recorder, StageLedger, id, is_formal_power, needs_follow_up, needs_pivots,
};
use folkmoot_engine::scenario::{Scenario, overflows};
use folkmoot_engine::world::World;
use serde::{Deserialize, Serialize};
use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

/// How a run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// The run reached the horizon.
    Ok,
    /// The run panicked: an invariant was broken.
    Panicked,
    /// A metric was infinite or not a number.
    NonFinite,
    /// The run exceeded its time limit. This is the only status that depends on the machine.
    TimedOut,
    /// The run needs more than a run may take (see [`folkmoot_engine::scenario::MOST_MEMORY`]). It
    /// was not started, or was given up on reaching the limit.
    TooLarge,
}

impl Status {
    /// Every status, in the order of its code in files.
    pub const ALL: [Status; 5] =
        [Status::Ok, Status::Panicked, Status::NonFinite, Status::TimedOut, Status::TooLarge];

    /// Returns the status as `runs.csv` spells it.
    pub fn word(self) -> &'static str {
        match self {
            Status::Ok => "ok",
            Status::Panicked => "panicked",
            Status::NonFinite => "non_finite",
            Status::TimedOut => "timed_out",
            Status::TooLarge => "too_large",
        }
    }
}

/// The result of one replicate: its status and the values of its metrics. A failed run has no
/// values.
#[derive(Clone, Debug, PartialEq)]
pub struct Run {
    /// The index of the run's design point in the experiment, from 0.
    pub point: usize,
    /// The number of the replicate, from 0.
    pub replicate: u64,
    /// How the run ended.
    pub status: Status,
    /// One value per metric, in the order of [`Columns::all`] or of [`Worker::with_metrics`].
    pub metrics: Vec<Option<f64>>,
    /// One value per reporting date and series metric, date by date.
    pub series: Vec<Option<f64>>,
    /// The totals of each stage, as [`StageLedger::values`]; empty unless [`Worker::with_stages`]
    /// asks for them. The runs of `run` append the figures of the table of who decides what.
    pub stages: Vec<Option<f64>>,
    /// The reason why the run failed, for the user; empty if it did not fail.
    pub note: String,
}

/// Reporting dates: one every `report_every`, the first after that time, and the last day.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Dates {
    n_dates: u32,
    /// The days between two reporting dates.
    interval_days: f64,
    /// The last day.
    last_day: f64,
}

impl Dates {
    /// Returns the reporting dates of a scenario; none if it is too large to run.
    pub fn of(scenario: &Scenario) -> Dates {
        let interval_days = scenario.clock.days(scenario.report_every);
        let last_day = scenario.clock.days(scenario.horizon);
        let n_dates = if scenario.too_large.is_some() {
            0
        } else {
            scenario.horizon.0.div_ceil(scenario.report_every.0.max(1))
        };
        Dates { n_dates, interval_days, last_day }
    }

    /// Returns the number of reporting dates.
    pub fn len(self) -> usize {
        self.n_dates as usize
    }

    /// Returns whether there are no reporting dates.
    pub fn is_empty(self) -> bool {
        self.n_dates == 0
    }

    /// Returns each reporting date, in days since the start.
    pub fn days(self) -> impl Iterator<Item = f64> + Clone {
        (1..=self.n_dates).map(move |n| (f64::from(n) * self.interval_days).min(self.last_day))
    }
}

/// Runs replicates one after the other, in the same buffers.
pub struct Worker<'s> {
    scenario: &'s Scenario,
    columns: Columns,
    stop: &'s AtomicBool,
    /// The indices of the columns that are recorded at reporting dates; `None` for a column that
    /// this scenario lacks.
    series_columns: Vec<Option<usize>>,
    /// The indices of the metrics that a run keeps, with `None` for a metric that this scenario
    /// lacks. Without a list, all metrics are kept.
    selected_columns: Option<Vec<Option<usize>>>,
    time_limit: Option<Duration>,
    collects_stage_totals: bool,
    finds_pivots: bool,
    tracks_dependency: bool,
    is_recording: bool,
    scratch: Option<Buffers<'s>>,
}

/// The simulations and the recorder, which are reused from one replicate to the next.
struct Buffers<'s> {
    simulation: Simulation<'s>,
    /// The same replicate with nobody leaning towards funders, where their pull is measured.
    unswayed_twin: Option<Simulation<'s>>,
    /// `None` if no metric is read.
    record: Option<Recorder<'s>>,
}

impl<'s> Buffers<'s> {
    fn reset(&mut self, replicate: u64) {
        self.simulation.reset(replicate);
        self.unswayed_twin.iter_mut().for_each(|twin| twin.reset(replicate));
        self.record.iter_mut().for_each(Recorder::reset);
    }

    fn step(&mut self, voter: &mut Option<&mut dyn Voter>) -> bool {
        let Buffers { simulation, unswayed_twin, record } = self;
        let stepped = step(simulation, voter);
        if stepped && let Some(record) = record {
            record.observe(simulation.world(), simulation.events());
            if let Some(unswayed_twin) = unswayed_twin {
                step(unswayed_twin, voter);
                record.observe_twin(simulation.world(), unswayed_twin.world());
            }
        }
        stepped
    }
}

/// Runs one tick, with a caller's own voter if there is one; `false` once the run has ended.
fn step(simulation: &mut Simulation, voter: &mut Option<&mut dyn Voter>) -> bool {
    match voter {
        Some(voter) => simulation.step_with(*voter),
        None => simulation.step(),
    }
}

impl<'s> Worker<'s> {
    /// Creates a worker for one thread. It gives up the current run when `stop` turns true.
    pub fn new(scenario: &'s Scenario, stop: &'s AtomicBool) -> Worker<'s> {
        Worker::with_columns(scenario, Columns::of(scenario), stop)
    }

    /// Creates a worker like [`Worker::new`], with columns that are already built. Building them
    /// takes a tenth of the time of a short run.
    pub fn with_columns(
        scenario: &'s Scenario,
        columns: Columns,
        stop: &'s AtomicBool,
    ) -> Worker<'s> {
        let series_columns = columns
            .all()
            .enumerate()
            .filter(|(_, column)| column.has_series())
            .map(|(number, _)| Some(number))
            .collect();
        Worker {
            scenario,
            columns,
            stop,
            series_columns,
            selected_columns: None,
            time_limit: None,
            collects_stage_totals: false,
            finds_pivots: true,
            tracks_dependency: true,
            is_recording: true,
            scratch: None,
        }
    }

    /// Makes the worker record no values at reporting dates.
    #[must_use]
    pub fn without_series(self) -> Worker<'s> {
        self.with_series(Vec::new())
    }

    /// Makes the worker record the columns with these indices at reporting dates. `None` stands for
    /// a column that this scenario lacks.
    #[must_use]
    pub fn with_series(self, dated: Vec<Option<usize>>) -> Worker<'s> {
        Worker { series_columns: dated, ..self }
    }

    /// Makes the worker keep only the metrics with these ids, in this order. A metric that this
    /// scenario lacks has no value.
    #[must_use]
    pub fn with_metrics(self, ids: &[String]) -> Worker<'s> {
        let columns = self.columns.with_scope(self.scenario, ids);
        let numbers =
            ids.iter().map(|id| columns.all().position(|column| column.id == *id)).collect();
        Worker { columns, selected_columns: Some(numbers), ..self }
    }

    /// Creates a worker that measures only the final values of these metrics. It finds out who was
    /// decisive, and who depends on whom, only if a metric needs that.
    pub fn for_metrics(scenario: &'s Scenario, ids: &[String], stop: &'s AtomicBool) -> Worker<'s> {
        Worker::new(scenario, stop).measuring_only(ids)
    }

    /// Makes the worker measure as one from [`Worker::for_metrics`] does.
    pub fn measuring_only(self, ids: &[String]) -> Worker<'s> {
        let finds_pivots = ids.iter().any(|id| needs_pivots(id, self.scenario));
        let tracks_dependency =
            ids.iter().any(|id| id.starts_with("dependency_") || id == id::FUNDER_DEPENDENCE);
        let worker = self.without_series().with_metrics(ids);
        Worker { finds_pivots, tracks_dependency, ..worker }
    }

    /// Makes the worker measure nothing, for a caller that watches the runs itself.
    pub fn unmeasured(self) -> Worker<'s> {
        Worker { is_recording: false, ..self.measuring_only(&[]) }
    }

    /// Finds out who was decisive, whatever the metrics need, so that no event is missing.
    #[must_use]
    pub fn with_pivots(self) -> Worker<'s> {
        Worker { finds_pivots: true, ..self }
    }

    /// Sets whether the worker counts what each stage does, for `Run::stages`.
    #[must_use]
    pub fn with_stages(self, counts_stages: bool) -> Worker<'s> {
        Worker { collects_stage_totals: counts_stages, ..self }
    }

    /// Sets a time limit for each run. The clock is read after every tick, so a tick that has begun
    /// is not cut short.
    #[must_use]
    pub fn with_limit(self, limit: Option<Duration>) -> Worker<'s> {
        Worker { time_limit: limit, ..self }
    }

    /// Returns the record of the last run; `None` unless that reached its end.
    pub fn record(&self) -> Option<&Recorder<'s>> {
        self.scratch.as_ref()?.record.as_ref()
    }

    /// Runs one replicate; `None` if it was given up.
    pub fn run(&mut self, replicate: u64) -> Option<Run> {
        self.run_watched(replicate, &mut |_, _| {})
    }

    /// Runs one replicate and shows the world and the events of every tick to `watch`; `None` if
    /// the run was given up.
    pub fn run_watched(
        &mut self,
        replicate: u64,
        watch: &mut dyn FnMut(&World, &[Event]),
    ) -> Option<Run> {
        self.run_with(replicate, None, watch)
    }

    /// Runs one replicate like [`Worker::run_watched`], with a caller's own voter if one is given.
    /// Where the funders' leverage is measured, the voter also answers for the run without it.
    pub fn run_with(
        &mut self,
        replicate: u64,
        voter: Option<&mut dyn Voter>,
        watch: &mut dyn FnMut(&World, &[Event]),
    ) -> Option<Run> {
        let blank = Run {
            point: 0,
            replicate,
            status: Status::Ok,
            metrics: vec![None; self.columns.all().len()],
            series: vec![None; self.series_columns.len() * Dates::of(self.scenario).len()],
            stages: Vec::new(),
            note: String::new(),
        };
        let mut run = run_catching_panics(&blank, |run| self.simulate(run, voter, watch))?;
        if let Some(numbers) = &self.selected_columns {
            run.metrics = numbers.iter().map(|number| run.metrics[(*number)?]).collect();
        }
        Some(run)
    }

    /// Simulates a replicate into `run`, and returns its status with the reason for any failure;
    /// `None` if it was given up. The buffers are kept only if the run reached its end.
    fn simulate(
        &mut self,
        run: &mut Run,
        mut voter: Option<&mut dyn Voter>,
        watch: &mut dyn FnMut(&World, &[Event]),
    ) -> Option<(Status, String)> {
        if let Some(problem) = &self.scenario.too_large {
            return Some((Status::TooLarge, problem.message.clone()));
        }

        let clock = self.time_limit.map(|limit| (Stopwatch::start(), limit));
        let clock = clock.as_ref();
        let mut kept = self.scratch.take();
        kept.iter_mut().for_each(|scratch| scratch.reset(run.replicate));
        let mut scratch = kept.unwrap_or_else(|| self.new_buffers(run.replicate));

        let every = self.scenario.report_every.0.max(1);
        let mut series = run.series.iter_mut();
        let mut ticks = 0;
        let mut ledger = self.collects_stage_totals.then(|| StageLedger::new(self.scenario));

        while scratch.step(&mut voter) {
            ledger.iter_mut().for_each(|ledger| ledger.observe(scratch.simulation.world()));
            watch(scratch.simulation.world(), scratch.simulation.events());

            ticks += 1;
            if ticks % every == 0 || ticks == self.scenario.horizon.0 {
                let value = |number: &Option<usize>| {
                    self.columns.at((*number)?).at_date(scratch.record.as_ref()?)
                };
                self.series_columns
                    .iter()
                    .zip(&mut series)
                    .for_each(|(number, place)| *place = value(number));
            }

            if self.stop.load(Ordering::Relaxed) {
                return None;
            }
            if let Some(failure) = self.exceeded_limit(&scratch.simulation, clock) {
                return Some(failure);
            }
        }

        let Buffers { simulation, record: Some(record), .. } = &mut scratch else {
            self.scratch = Some(scratch);
            return Some((Status::Ok, String::new()));
        };

        let counts = ledger.map(|ledger| ledger.values(simulation.world())).unwrap_or_default();
        if self.follows_up() {
            let mut follow_up = record.begin_follow_up(simulation.world());
            simulation.extend(follow_up.limit);

            while follow_up.observe(simulation.world()) && step(simulation, &mut voter) {
                if self.stop.load(Ordering::Relaxed) {
                    return None;
                }
                if let Some(failure) = self.exceeded_limit(simulation, clock) {
                    return Some(failure);
                }
            }
            record.end_follow_up(&follow_up, simulation.world());
        }

        let mut read = |number: usize| run.metrics[number] = self.columns.at(number).value(record);
        match &self.selected_columns {
            Some(numbers) => numbers.iter().flatten().for_each(|number| read(*number)),
            None => (0..self.columns.all().len()).for_each(read),
        }

        run.stages = counts.into_iter().map(|n| Some(n as f64)).collect();
        if self.collects_stage_totals
            && let Some(scope) = &self.scenario.scope
        {
            run.stages.extend(scope.details().into_iter().map(|metric| metric.value(record)));
        }

        self.scratch = Some(scratch);
        Some(
            self.non_finite_note(run)
                .map_or((Status::Ok, String::new()), |note| (Status::NonFinite, note)),
        )
    }

    /// Returns whether a run goes on beyond its horizon, which few metrics need.
    fn follows_up(&self) -> bool {
        let Some(kept) = &self.selected_columns else { return true };
        kept.iter().flatten().any(|at| needs_follow_up(&self.columns.at(*at).id))
    }

    /// Returns the status and the reason if a run has exceeded the limit of memory, or that of time
    /// which `clock` measures.
    fn exceeded_limit(
        &self,
        simulation: &Simulation,
        clock: Option<&(Stopwatch, Duration)>,
    ) -> Option<(Status, String)> {
        let open = simulation.world().n_open();
        if overflows(self.scenario.demand.parties, open) {
            let most =
                "and every member keeps state for each: this exceeds the memory limit of a run";
            return Some((Status::TooLarge, format!("{open} proposals were open at once, {most}")));
        }

        let (_, limit) = clock.filter(|(clock, limit)| clock.elapsed() >= *limit)?;
        Some((Status::TimedOut, format!("not finished after {} s", limit.as_secs_f64())))
    }

    /// Returns buffers that leave out the expensive measurements which nobody has asked for.
    fn new_buffers(&self, replicate: u64) -> Buffers<'s> {
        let id = |number: &usize| self.columns.at(*number).id.as_str();
        let new_record = || match &self.selected_columns {
            Some(kept) if self.series_columns.is_empty() => {
                Recorder::for_final_values(self.scenario, kept.iter().flatten().map(id))
            }
            Some(kept)
                if !kept
                    .iter()
                    .chain(&self.series_columns)
                    .flatten()
                    .map(id)
                    .any(is_formal_power) =>
            {
                Recorder::new(self.scenario).without_formal_power()
            }
            Some(_) | None => Recorder::new(self.scenario),
        };

        let mut simulation = Simulation::new(self.scenario, replicate);
        if !self.tracks_dependency {
            simulation = simulation.without_dependency();
        }

        Buffers {
            simulation: if self.finds_pivots { simulation } else { simulation.without_pivots() },
            unswayed_twin: self
                .scenario
                .unmoved
                .as_deref()
                .filter(|_| self.is_recording)
                .map(|unmoved| Simulation::new(unmoved, replicate).without_pivots()),
            record: self.is_recording.then(new_record),
        }
    }

    fn non_finite_note(&self, run: &Run) -> Option<String> {
        let bad = |value: &Option<f64>| value.is_some_and(|value| !value.is_finite());
        let of_run = run.metrics.iter().position(bad);
        let of_series =
            || self.series_columns[run.series.iter().position(bad)? % self.series_columns.len()];
        of_run
            .or_else(of_series)
            .map(|number| format!("`{}` is not a finite number", self.columns.at(number).id))
    }
}

/// Runs `simulate` on a blank run, which stays blank if that fails; a panic is a failure like
/// others.
fn run_catching_panics(
    blank: &Run,
    simulate: impl FnOnce(&mut Run) -> Option<(Status, String)>,
) -> Option<Run> {
    let mut run = blank.clone();
    let ended = catch_unwind(AssertUnwindSafe(|| simulate(&mut run)));
    let (status, note) = ended
        .unwrap_or_else(|payload| Some((Status::Panicked, panic_message(payload.as_ref()))))?;
    Some(if status == Status::Ok { run } else { Run { status, note, ..blank.clone() } })
}

/// Returns the message of a panic, or "no message" if its payload is not a string.
pub fn panic_message(payload: &(dyn Any + Send)) -> String {
    let text = payload
        .downcast_ref::<&str>()
        .copied()
        .or_else(|| payload.downcast_ref::<String>().map(String::as_str));
    text.unwrap_or("no message").to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A run of four metrics, and two values at each of two dates.
    fn blank() -> Run {
        Run {
            point: 0,
            replicate: 3,
            status: Status::Ok,
            metrics: vec![None; 4],
            series: vec![None; 4],
            stages: Vec::new(),
            note: String::new(),
        }
    }

    #[test]
    fn the_last_day_is_a_date_whether_or_not_a_period_ends_on_it() {
        for (every, expected) in [("7 days", 105), ("73 days", 10), ("730 days", 1)] {
            let text = std::fs::read_to_string("../../scenarios/partnership.toml")
                .expect("a shipped scenario")
                .replace("\"7 days\"\nreplicates", &format!("\"{every}\"\nreplicates"));
            let scenario =
                Scenario::parse("dates", &text).expect("a shipped scenario with another period");
            let dates: Vec<f64> = Dates::of(&scenario).days().collect();
            assert_eq!((dates.len(), Dates::of(&scenario).len()), (expected, expected), "{every}");
            assert!(
                dates.is_sorted() && dates.last().is_some_and(|day| (day - 730.0).abs() < 1e-9),
                "{every}: {dates:?}"
            );
        }
    }

    #[test]
    fn a_panic_becomes_a_row_without_values() {
        let panicked = run_catching_panics(&blank(), |run| {
            run.metrics[0] = Some(1.0);
            panic!("money is not conserved at tick {}", 7);
        });
        let expected = Run {
            status: Status::Panicked,
            note: "money is not conserved at tick 7".to_owned(),
            ..blank()
        };
        assert_eq!(panicked, Some(expected));
    }

    #[test]
    fn a_value_that_is_not_finite_is_found_in_metrics_and_at_dates() {
        let scenario =
            Scenario::load("../../scenarios/partnership.toml").expect("a shipped scenario");
        let stop = AtomicBool::new(false);
        let worker = Worker::new(&scenario, &stop).with_series(vec![Some(2), None]);
        assert_eq!(worker.non_finite_note(&blank()), None);
        for value in [f64::NAN, f64::INFINITY, f64::NEG_INFINITY].map(Some) {
            let of_run = vec![value, None, None, None];
            let of_series = vec![None, None, value, None];
            for run in [Run { metrics: of_run, ..blank() }, Run { series: of_series, ..blank() }] {
                assert!(
                    worker
                        .non_finite_note(&run)
                        .is_some_and(|note| note.ends_with("is not a finite number"))
                );
            }
        }
    }

    #[test]
    fn a_run_without_time_becomes_a_row_without_values() {
        let scenario =
            Scenario::load("../../scenarios/partnership.toml").expect("a shipped scenario");
        let stop = AtomicBool::new(false);
        let run = |limit| {
            Worker::new(&scenario, &stop).with_limit(limit).run(3).expect("nobody gives it up")
        };
        let cut = run(Some(Duration::ZERO));
        assert_eq!((cut.status, cut.note.as_str()), (Status::TimedOut, "not finished after 0 s"));
        assert!(cut.metrics.iter().chain(&cut.series).all(Option::is_none));
        assert_eq!(run(Some(Duration::from_secs(600))), run(None));
    }

    #[test]
    fn a_metric_has_the_same_value_alone_as_among_all() {
        let edits = [
            ("horizon", "\"150 days\""),
            ("captured.by_control", "\"10 days\""),
            ("captured.by_harm", "false"),
        ];
        let edits = edits.map(|(path, value)| (path.to_owned(), value.to_owned()));
        let (scenario, _) = Scenario::load_with("../../scenarios/partnership.toml", &edits)
            .expect("a shipped scenario");
        let stop = AtomicBool::new(false);
        let columns = Columns::of(&scenario);
        let all = Worker::new(&scenario, &stop).run(1).expect("nobody gives it up");
        for (column, expected) in columns.all().zip(all.metrics) {
            let alone =
                Worker::for_metrics(&scenario, std::slice::from_ref(&column.id), &stop).run(1);
            assert_eq!(alone.map(|run| run.metrics), Some(vec![expected]), "{}", column.id);
        }
        for (number, column) in columns.all().enumerate().filter(|(_, it)| it.has_series()) {
            let alone = Worker::for_metrics(&scenario, std::slice::from_ref(&column.id), &stop);
            let [alone, among_all] = [alone, Worker::new(&scenario, &stop)]
                .map(|worker| worker.with_series(vec![Some(number)]).run(1).map(|run| run.series));
            assert_eq!(alone, among_all, "{}", column.id);
        }
    }

    #[test]
    fn a_run_that_was_given_up_is_no_row() {
        assert_eq!(run_catching_panics(&blank(), |_| None), None);
    }
}
