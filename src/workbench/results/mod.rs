//! Computes the right half of the page: compares the baseline and the draft on common random
//! numbers, and publishes each result when it is ready.
//!
//! A *task* is a `Staged`: the session's rule sets with the chosen events. Start with
//! `Runner::compute`, which works through a task in `Step`s, the quickest first. A *trial* is one
//! run of a rule set, and a *look* evaluates the trials so far, from 25 up to 200. Each result is
//! published as JSON under a topic, with the task's revision. Nothing is published once a newer
//! task has set the stop flag.
//!
//! - `cache` makes and keeps the runs, in the thread-safe stores of `memo`. `rule_set_runs` has
//!   the ordinary runs of one rule set, and `course` records the money during each.
//! - `forms` fills in the comparison form, and `side_by_side` that of the kept amendments.
//! - `meeting` builds the meeting view and the slides.
//! - `flow` (route diagram) and `story` (one request) fill the Details view. `table` exports the
//!   trials as CSV.
//!
//! In arrays of two, index 0 is the baseline and index 1 the draft. The meeting view stops at
//! `TRIALS_BEFORE_CHECK` runs, so that it agrees with a saved page.

mod cache;
mod course;
mod flow;
mod forms;
mod meeting;
mod memo;
mod rule_set_runs;
mod side_by_side;
mod story;
mod table;

pub(crate) use forms::DRAFT;
pub use meeting::lever::LeverTable;
pub(crate) use meeting::slides;
pub use meeting::{RequestPicture, Summary};
pub(crate) use story::story;
pub(crate) use table::trials_csv;

use crate::rejection::Rejection;
use crate::session::Staged;
use cache::Cache;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::error::Error;
use forms::FormMaker;
use meeting::lever::LeverPlan;
use meeting::{ComparedPair, Look, Rates};
use serde_json::{Value, json};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// The reason why computing results ended early: an error, or `None` if the stop flag was set, as
/// by a newer edit.
pub type Halt = Option<Error>;

/// Receives a result: its topic, and the message for the page.
pub type Publish<'a> = &'a dyn Fn(&'static str, Value);

/// Computes the results for the page. Clones share one cache of runs.
#[derive(Clone)]
pub struct Runner {
    cache: Arc<Cache>,
}

pub use crate::session::TRIALS_BEFORE_CHECK;

/// The numbers of trials at which results are published.
const LOOKS: [usize; 4] = [25, 50, 100, TRIALS_BEFORE_CHECK];

/// The most trials of a saved page, and the trials of the table for download.
pub const MAX_TRIALS: usize = 1_000;

/// The usual number of runs behind the first figures of a lever table.
pub(crate) const N_FIRST_RUNS: usize = 20;

/// The most runs that one step adds to each row of the lever table.
const LEVER_BATCH: usize = 60;

/// How much detail a comparison of rule sets computes. Each level includes the one before.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Depth {
    /// Only the metrics of the runs, so that the first figures come quickly.
    Trials,
    /// The metrics, plus where requests go and the quorums that they miss.
    Requests,
    /// Everything in `Requests`, plus the staged disputes.
    Disputes,
}

/// One step in computing a task's results, with its number of runs. A browser's worker learns of a
/// newer task only between steps.
#[derive(Clone, Copy, serde::Deserialize, serde::Serialize)]
pub(crate) enum Step {
    First,
    Look(usize),
    /// Brings each row of the lever table, which compares values of one rule, up to `n_runs` runs.
    /// `n_looked` is the number of runs that the main comparison has reached.
    Lever {
        n_runs: usize,
        n_looked: usize,
    },
    /// Runs both rule sets under other plausible assumptions. This is the last step.
    Check,
}

impl Step {
    /// Returns whether this step is a slow one.
    pub(crate) fn is_long(self) -> bool {
        matches!(self, Step::Check)
    }

    /// Returns the step that follows `n` runs: a comparison at the next number of runs in `LOOKS`,
    /// or the check if none is left.
    fn after_look(n: usize) -> Step {
        LOOKS.into_iter().find(|later| *later > n).map_or(Step::Check, Step::Look)
    }
}

impl Runner {
    /// Creates a runner whose clones are all used from one thread. Its runs use `threads` threads.
    pub fn new(threads: usize) -> Runner {
        Runner::for_sharing(threads, std::hint::spin_loop)
    }

    /// Creates a runner to share between threads. Its clones call `pause` while they wait for each
    /// other's runs.
    pub fn for_sharing(threads: usize, pause: fn()) -> Runner {
        Runner { cache: Arc::new(Cache::new(threads, pause, None)) }
    }

    /// Creates a runner for a saved page. A number of runs that the user has given holds for every
    /// figure.
    pub(crate) fn for_page(threads: usize, given_runs: Option<usize>) -> Runner {
        Runner { cache: Arc::new(Cache::new(threads, std::hint::spin_loop, given_runs)) }
    }

    /// Returns the number of runs behind the first figures of a lever table.
    pub(crate) fn n_first_runs(&self) -> usize {
        self.cache.n_first_runs()
    }

    /// Returns a count that grows with every run of a rule set, apart from those behind verdicts.
    pub fn n_runs_made(&self, scenario: &Scenario) -> usize {
        self.cache.n_made(scenario)
    }

    pub(crate) fn threads(&self) -> usize {
        self.cache.threads
    }

    /// Computes and publishes all results for the rule sets of `task`, the quickest first. Ends
    /// early if `stop` is set or a step fails.
    pub fn run(&self, task: &Staged, stop: &AtomicBool, publish: Publish) {
        let mut next = Some(Step::First);
        while let Some(step) = next {
            next = self.advance(task, step, stop, publish);
        }
    }

    /// Computes and publishes the results of one step, and returns the next step. Returns `None`
    /// after the last step, an interruption or an error, which is published under the topic
    /// `failure`.
    pub(crate) fn advance(
        &self,
        task: &Staged,
        step: Step,
        stop: &AtomicBool,
        publish: Publish,
    ) -> Option<Step> {
        let publish = |topic: &'static str, mut data: Value| {
            data["revision"] = task.pair.revision.into();
            (!stop.load(Ordering::Relaxed)).then(|| publish(topic, data));
        };
        self.compute(task, step, stop, &publish).unwrap_or_else(|halt| {
            publish("failure", json!({ "message": Rejection::from(halt?).1 }));
            None
        })
    }

    fn compute(
        &self,
        task: &Staged,
        step: Step,
        stop: &AtomicBool,
        publish: Publish,
    ) -> Result<Option<Step>, Halt> {
        let pair = &task.pair;
        let scenarios = task.pair.scenarios();
        let n = match step {
            Step::First => {
                let form = self.forms(0, Depth::Trials, stop).of_draft(task)?;
                let grids = form.grids_of_page();
                publish(
                    "form",
                    json!({ "title": forms::title_of(task), "form": form, "grids": grids }),
                );
                self.publish_lever(task, stop, publish)?;

                let n_known =
                    self.cache.n_known(scenarios[0]).min(self.cache.n_known(scenarios[1]));
                LOOKS.into_iter().rfind(|n| *n <= n_known).unwrap_or(LOOKS[0])
            }
            Step::Look(n) => n,
            Step::Lever { n_runs, n_looked } => {
                return self.advance_lever(task, n_runs, n_looked, stop, publish).map(Some);
            }
            Step::Check => {
                self.check(task, stop)?;
                TRIALS_BEFORE_CHECK
            }
        };

        let look = self.look(task, n, stop)?;
        publish("meeting", json!(look.summary()));

        let logs = self.cache.logs(scenarios, stop)?;
        let found = ComparedPair { logs: Some(logs.clone()), ..look.proposal };
        publish("requests", json!(RequestPicture::of_proposal(&found)));
        if matches!(step, Step::First) {
            publish("flow", flow::flow(scenarios[1], &logs[1]));
            publish("examples", story::examples(pair, &logs));
        }

        Ok(match step {
            Step::First => Some(Step::Lever { n_runs: N_FIRST_RUNS, n_looked: n }),
            Step::Look(TRIALS_BEFORE_CHECK) => {
                Some(Step::Lever { n_runs: N_FIRST_RUNS + LEVER_BATCH, n_looked: n })
            }
            Step::Check => None,
            _ => Some(Step::after_look(n)),
        })
    }

    /// Publishes the lever table, which compares values of one rule, without making a run. Its
    /// cells are pending unless the first or the final figures of all rows are cached.
    fn publish_lever(
        &self,
        task: &Staged,
        stop: &AtomicBool,
        publish: Publish,
    ) -> Result<(), Halt> {
        let cache = &self.cache;
        let mut table = None;
        if let Some(plan) = LeverPlan::of(task) {
            let n_known = [TRIALS_BEFORE_CHECK, N_FIRST_RUNS]
                .into_iter()
                .find(|n| plan.is_known(cache, *n, stop));
            table = Some(plan.fill_in(cache, n_known.unwrap_or(0), stop)?);
        }
        publish("lever", json!({ "table": table }));
        Ok(())
    }

    /// Brings each row of the lever table up to `n_runs` runs, publishes the table if these are its
    /// first or final figures, and returns the next step.
    fn advance_lever(
        &self,
        task: &Staged,
        n_runs: usize,
        n_looked: usize,
        stop: &AtomicBool,
        publish: Publish,
    ) -> Result<Step, Halt> {
        let cache = &self.cache;
        let mut is_complete = true;
        if let Some(plan) = LeverPlan::of(task) {
            let n_runs = if plan.is_known(cache, TRIALS_BEFORE_CHECK, stop) {
                TRIALS_BEFORE_CHECK
            } else {
                n_runs
            };
            let table = plan.fill_in(cache, n_runs, stop)?;
            is_complete = n_runs == TRIALS_BEFORE_CHECK;
            if is_complete || n_runs == N_FIRST_RUNS {
                publish("lever", json!({ "table": table }));
            }
        }

        Ok(if n_looked < TRIALS_BEFORE_CHECK {
            Step::after_look(n_looked)
        } else if is_complete {
            Step::Check
        } else {
            Step::Lever { n_runs: TRIALS_BEFORE_CHECK.min(n_runs + LEVER_BATCH), n_looked }
        })
    }

    /// Returns the table that compares values of the chosen lever (one adjustable rule), with up to
    /// `n_runs` runs for each row; `None` if there is no lever.
    pub fn lever(
        &self,
        task: &Staged,
        n_runs: usize,
        stop: &AtomicBool,
    ) -> Result<Option<LeverTable>, Halt> {
        LeverPlan::of(task).map(|plan| plan.fill_in(&self.cache, n_runs, stop)).transpose()
    }

    /// Returns the summary and the picture of requests for the meeting view, from `n` runs.
    pub fn meeting(
        &self,
        task: &Staged,
        n: usize,
        stop: &AtomicBool,
    ) -> Result<(Summary, Option<RequestPicture>), Halt> {
        let look = self.last_look(task, n, stop)?;
        Ok((look.summary(), RequestPicture::of_proposal(&look.proposal)))
    }

    /// Runs the baseline and the draft under other plausible assumptions, and caches the runs for
    /// later verdicts. Does nothing if the two rule sets are equal.
    pub fn check(&self, task: &Staged, stop: &AtomicBool) -> Result<(), Halt> {
        self.cache.check(task.pair.scenarios(), stop)
    }

    pub(crate) fn forms<'a>(
        &'a self,
        n_runs: usize,
        depth: Depth,
        stop: &'a AtomicBool,
    ) -> FormMaker<'a> {
        FormMaker { cache: &self.cache, n_runs, depth, stop }
    }

    fn compare<'s>(
        &self,
        scenarios: [&'s Scenario; 2],
        n: usize,
        stop: &AtomicBool,
    ) -> Result<ComparedPair<'s>, Halt> {
        let courses = |side: usize| self.cache.courses(scenarios[side], n, stop);
        let comparison = self.cache.comparison(&scenarios, n, stop)?;
        Ok(ComparedPair::new(scenarios, comparison, [courses(0)?, courses(1)?]))
    }

    fn look<'t>(&self, task: &'t Staged, n: usize, stop: &AtomicBool) -> Result<Look<'t>, Halt> {
        if n >= TRIALS_BEFORE_CHECK {
            self.last_look(task, n, stop)
        } else {
            self.comparisons(task, n, Depth::Trials, stop)
        }
    }

    /// Returns the meeting view's complete results from `n` runs, including the habits and the
    /// staged disputes.
    fn last_look<'t>(
        &self,
        task: &'t Staged,
        n: usize,
        stop: &AtomicBool,
    ) -> Result<Look<'t>, Halt> {
        // The habits are those of the present rules, without the ticked events.
        let [baseline, draft] = task.pair.scenarios();
        let present = task.reference.as_ref().map_or(baseline, |it| &it.scenario);
        let habits = self.cache.habits([present, draft], n.min(TRIALS_BEFORE_CHECK), stop)?;

        Ok(Look { habits, ..self.comparisons(task, n, Depth::Disputes, stop)? })
    }

    pub(crate) fn comparisons<'t>(
        &self,
        task: &'t Staged,
        n: usize,
        depth: Depth,
        stop: &AtomicBool,
    ) -> Result<Look<'t>, Halt> {
        let compare = |pair| -> Result<ComparedPair, Halt> {
            let logs =
                if depth >= Depth::Requests { Some(self.cache.logs(pair, stop)?) } else { None };
            Ok(ComparedPair { logs, ..self.compare(pair, n, stop)? })
        };

        let forms = self.forms(n, depth, stop);
        Ok(Look {
            task,
            form: forms.of_draft(task)?,
            kept: if task.named.is_empty() { None } else { Some(forms.overall(task, false)?) },
            rights: self.cache.rights(&task.rule_sets(), n, depth, stop)?,
            habits: Rates::default(),
            proposal: compare(task.pair.scenarios())?,
            event: task.event_pair().map(compare).transpose()?,
        })
    }
}
