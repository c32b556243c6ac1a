//! The right half of the page: compares the baseline and the draft on common random numbers, and
//! publishes each result when it is ready.

mod cache;
mod findings;
mod flow;
mod frame;
mod requests;
mod robustness;
mod story;
mod table;
mod variations;
mod wording;

pub use findings::MAX_TRIALS;
pub use story::story;
pub use table::trials_csv;

use crate::editor::Control;
use crate::rejection::Rejection;
use crate::session::Pair;
use cache::Cache;
use findings::LOOKS;
use folkmoot_model::scenario::Scenario;
use folkmoot_study::error::Error;
use folkmoot_study::experiment::brief::{RangeRunner, Trials};
use folkmoot_study::experiment::robustness::Worlds;
use serde_json::{Value, json};
use std::ops::Range;
use std::sync::atomic::{AtomicBool, Ordering};

/// What to compute after an edit.
pub struct Task {
    pub pair: Pair,
    /// The control of the presentation, which shows a result at each stop.
    pub presented: Option<Control>,
}

/// Why a task ended early: `None` if a newer one has replaced it.
type Halt = Option<Error>;

/// Runs these replicates of a scenario, wherever and on as many threads as the caller likes.
/// Returns `None` if it was stopped.
pub type RunTrials<'a> = &'a dyn Fn(&Scenario, Range<u64>) -> Result<Option<Trials>, Error>;

/// Receives a result: its topic, and the message for the page.
pub type Publish<'a> = &'a dyn Fn(&'static str, Value);

/// Computes the results of one task after another, and reuses their trials.
pub struct Runner {
    cache: Cache,
    /// The latest two rule sets that were run under other assumptions, with those runs.
    checked: Option<([String; 2], Worlds)>,
    /// Threads for those runs.
    threads: usize,
}

/// The look after which other assumptions are checked.
const TRIALS_BEFORE_CHECK: usize = 200;

impl Runner {
    pub fn new(threads: usize) -> Runner {
        Runner { cache: Cache::default(), checked: None, threads }
    }

    /// Publishes the results of a task, the quickest first, until `stop` is set. The few runs whose
    /// events are watched are made on the calling thread; the trials come from `run`.
    pub fn run(&mut self, task: &Task, run: RunTrials, stop: &AtomicBool, publish: Publish) {
        let publish = |topic: &'static str, mut data: Value| {
            data["revision"] = task.pair.revision.into();
            (!stop.load(Ordering::Relaxed)).then(|| publish(topic, data));
        };
        if let Err(Some(error)) = self.compute(task, run, stop, &publish) {
            publish("failure", json!({ "message": Rejection::from(error).1 }));
        }
    }

    fn compute(
        &mut self,
        Task { pair, presented }: &Task,
        run: RunTrials,
        stop: &AtomicBool,
        publish: Publish,
    ) -> Result<(), Halt> {
        let scenarios = pair.scenarios();
        let n_known = self.cache.n_known(scenarios[0]).min(self.cache.n_known(scenarios[1]));
        let first = LOOKS.iter().rposition(|n| *n <= n_known).unwrap_or(0);
        let (mut trials, owned) = (Trials::default(), scenarios.map(Scenario::clone));
        let ranges = RangeRunner { scenarios: &owned, threads: self.threads, stop };
        let texts = scenarios.map(|scenario| scenario.resolved.clone());
        self.checked.take_if(|(known, _)| *known != texts);
        for (at, n) in LOOKS.into_iter().enumerate().skip(first) {
            trials = self.cache.side_by_side(&scenarios, n, run)?;
            self.checked.iter().for_each(|(_, worlds)| trials.judge(worlds));
            publish("results", frame::frame(pair, &trials));
            if at == first {
                let logs =
                    [self.cache.log(scenarios[0], stop)?, self.cache.log(scenarios[1], stop)?];
                publish("flow", flow::flow(scenarios[1], &logs[1]));
                publish("examples", story::examples(pair, &logs));
            }
            if n >= TRIALS_BEFORE_CHECK && self.checked.is_none() && !pair.is_unchanged() {
                let worlds = ranges.run(&trials, &mut || ())?.ok_or(None)?;
                trials.judge(&worlds);
                publish("results", frame::frame(pair, &trials));
                self.checked = Some((texts.clone(), worlds));
            }
        }
        if let Some(control) = presented {
            for n in [LOOKS[2], MAX_TRIALS] {
                publish(
                    "stops",
                    variations::stops(pair, control, |all| self.cache.side_by_side(all, n, run))?,
                );
            }
        }
        if let Some((_, worlds)) = &self.checked {
            let rows = robustness::rows_by_size(&trials);
            ranges
                .add_tipping_points(&mut trials, worlds, robustness::SIDES, &rows)?
                .ok_or(None)?;
            publish("robustness", robustness::panel(&trials, scenarios));
        }
        Ok(())
    }
}
