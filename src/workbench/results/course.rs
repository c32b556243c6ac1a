//! Makes runs, and records each run's money and missed quorums for the meeting view.

use folkmoot_analysis::stress::Halt;
use folkmoot_base::units::{BodyId, Money};
use folkmoot_engine::event::Event;
use folkmoot_engine::metrics::{Recorder, id};
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::World;
use folkmoot_runs::{Pool, Run, Worker};
use std::ops::Range;
use std::sync::atomic::AtomicBool;

/// The number of runs in which the money left is recorded for the chart.
pub(crate) const N_CHARTED_RUNS: usize = 200;
/// The approximate number of ticks at which the money left is recorded in a long run.
pub(crate) const N_DATES: u32 = 104;

/// The money and the counts of one run that the meeting view needs, beyond its metrics.
#[derive(Default)]
pub(crate) struct Course {
    /// The metric `money_spent`, less the spending on dishonest requests, in major units; `None` if
    /// the run has no value for that metric.
    pub spent: Option<f64>,
    /// The money stolen through, or spent on the completed work of, dishonest requests that were
    /// decided after the warm-up.
    pub dishonest: Money,
    /// The part of `dishonest` that was not stolen, and that `money_spent` includes.
    spent_on_cover: Money,
    /// The money that leaving members took with them, in major units: the metric `money_withdrawn`.
    pub withdrawn: Option<f64>,
    /// The money promised but not yet spent at the end of the run, in major units: the metric
    /// `money_committed`.
    pub promised: Option<f64>,
    /// The money still free at the end of the run, in major units: the metric `money_uncommitted`.
    pub left: Option<f64>,
    /// The uncommitted money after each tick of [`charted_ticks`], in major units. Empty after the
    /// first `N_CHARTED_RUNS` runs.
    pub money_left: Vec<f64>,
    /// By body, the share of its meetings that missed their quorum.
    pub missed_quorum: Vec<Option<f64>>,
}

/// Returns the ticks, counted from 1, at which the money left is recorded for the chart: at most
/// `N_DATES` evenly spaced ticks from the first, and then the last tick.
pub(crate) fn charted_ticks(scenario: &Scenario) -> Vec<u32> {
    let last = scenario.horizon.0;
    (1..last).step_by(last.div_ceil(N_DATES).max(1) as usize).chain([last]).collect()
}

impl Course {
    fn observe(&mut self, scenario: &Scenario, ticks: &[u32], world: &World) {
        if ticks.get(self.money_left.len()) == Some(&world.now().0) {
            self.money_left.push(world.treasury().at_hand().major());
        }
        if world.now().0 == scenario.horizon.0 {
            self.add_up_dishonest_requests(scenario, world);
        }
    }

    fn read(&mut self, scenario: &Scenario, record: &Recorder) {
        self.missed_quorum = (0..scenario.bodies.len())
            .map(|at| record.missed_quorum_share(BodyId::at(at)))
            .collect();
    }

    /// Sums into `dishonest` the theft and the cost of completed work of dishonest requests decided
    /// after the warm-up. A thief keeps only part of a request; the rest is spent on work that
    /// nobody wanted.
    fn add_up_dishonest_requests(&mut self, scenario: &Scenario, world: &World) {
        let table = world.proposals();
        for at in (0..table.count()).filter(|at| table.diverted()[*at] > Money(0)) {
            if table.decided()[at].0 < scenario.warm_up.0 {
                continue;
            }

            self.dishonest += table.stolen()[at];
            if table.completed()[at] < world.now() {
                let unspent = table.withheld()[at] + table.stolen()[at];
                let cover = Money(table.cost()[at].0.saturating_sub(unspent.0));
                self.spent_on_cover += cover;
                self.dishonest += cover;
            }
        }
    }
}

/// Runs a range of replicates, and returns each run with these metrics and its `Course` (its money
/// and counts).
pub(crate) fn run_courses(
    scenario: &Scenario,
    metrics: &[String],
    replicates: Range<u64>,
    threads: usize,
    stop: &AtomicBool,
) -> Result<Vec<(Run, Course)>, Halt> {
    let n_runs = replicates.end - replicates.start;
    let ticks = &charted_ticks(scenario);
    let of_course =
        [id::MONEY_UNCOMMITTED, id::MONEY_COMMITTED, id::MONEY_WITHDRAWN, id::MONEY_SPENT];
    let ids = [metrics, &of_course.map(str::to_owned)].concat();

    let new_worker = || {
        let mut worker = Worker::for_metrics(scenario, &ids, stop);
        move |job| {
            let replicate = replicates.start + job;
            let mut course = Course::default();
            let ticks = if replicate < N_CHARTED_RUNS as u64 { &ticks[..] } else { &[] };
            let watch = &mut |world: &World, _: &[Event]| course.observe(scenario, ticks, world);
            let mut run = worker.run_watched(replicate, watch)?;
            if let Some(record) = worker.record() {
                course.read(scenario, record);
            }

            let spent = run.metrics.pop().flatten();
            course.spent = spent.map(|all| (all - course.spent_on_cover.major()).max(0.0));
            course.withdrawn = run.metrics.pop().flatten();
            course.promised = run.metrics.pop().flatten();
            course.left = run.metrics.pop().flatten();
            Some((run, course))
        }
    };
    let pool = Pool::start(threads, n_runs, scenario.demand.bytes(), stop)?;
    pool.answers(n_runs, new_worker).ok_or(Halt::Interruption)
}
