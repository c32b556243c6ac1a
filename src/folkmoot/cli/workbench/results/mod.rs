//! The right half of the page: runs the baseline and the draft with common random numbers, and publishes each result when it is ready.

mod cache;
mod findings;
mod flow;
mod frame;
mod requests;
mod story;
mod variations;
mod wording;

pub use findings::MAX_TRIALS;
pub use story::story;

use super::board::Board;
use super::editor::Control;
use super::rejection::Rejection;
use super::session::Pair;
use crate::error::Error;
use crate::experiment::brief::Trials;
use cache::Cache;
use findings::{Findings, LOOKS};
use serde_json::{Value, json};
use std::sync::atomic::{AtomicBool, Ordering};

/// What to compute after an edit.
pub struct Task {
    pub pair: Pair,
    /// The control of the presentation, which shows a result at each stop.
    pub presented: Option<Control>,
}

/// Why a task ended early: `None` if a newer one has replaced it.
type Halt = Option<Error>;

pub struct Runner {
    board: Board,
    cache: Cache,
}

impl Runner {
    pub fn new(board: Board, threads: usize) -> Runner {
        Runner { board, cache: Cache::new(threads) }
    }

    /// Publishes the results of a task, the quickest first, until `stop` is set.
    pub fn run(&mut self, task: &Task, stop: &AtomicBool) {
        let board = self.board.clone();
        let publish = |topic: &'static str, mut data: Value| {
            data["revision"] = task.pair.revision.into();
            (!stop.load(Ordering::Relaxed)).then(|| board.publish(topic, &data));
        };
        if let Err(Some(error)) = self.compute(task, stop, &publish) {
            publish("failure", json!({ "message": Rejection::from(error).1 }));
        }
    }

    fn compute(
        &mut self,
        Task { pair, presented }: &Task,
        stop: &AtomicBool,
        publish: &dyn Fn(&'static str, Value),
    ) -> Result<(), Halt> {
        let scenarios = pair.scenarios();
        let n_known = self.cache.n_known(scenarios[0]).min(self.cache.n_known(scenarios[1]));
        let first = LOOKS.iter().rposition(|n| *n <= n_known).unwrap_or(0);
        let mut trials = Trials::default();
        for (at, n) in LOOKS.into_iter().enumerate().skip(first) {
            trials = self.cache.side_by_side(&scenarios, n, stop)?;
            publish("results", frame::frame(pair, &trials));
            if at == first {
                let logs = [self.cache.log(scenarios[0], stop)?, self.cache.log(scenarios[1], stop)?];
                publish("flow", flow::flow(scenarios[1], &logs[1]));
                publish("examples", story::examples(pair, &logs));
            }
        }
        if let Some(control) = presented {
            for n in [LOOKS[2], MAX_TRIALS] {
                publish("stops", variations::stops(pair, control, |all| self.cache.side_by_side(all, n, stop))?);
            }
        }
        if let Some(row) = Findings::of(&trials).main() {
            publish("robustness", variations::robustness(pair, row, |all| self.cache.side_by_side(all, MAX_TRIALS, stop))?);
        }
        Ok(())
    }
}
