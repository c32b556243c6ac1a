//! The right half of the page: compares the baseline and the draft on common random numbers, and
//! publishes each result when it is ready.

mod cache;
mod course;
mod findings;
mod flow;
mod frame;
mod meeting;
mod requests;
mod rights;
mod robustness;
mod story;
mod table;

pub use findings::MAX_TRIALS;
pub use meeting::Summary;
pub(crate) use meeting::slides;
pub(crate) use story::story;
pub(crate) use table::trials_csv;

use crate::rejection::Rejection;
use crate::session::Staged;
use cache::Cache;
use findings::LOOKS;
use folkmoot_model::scenario::Scenario;
use folkmoot_study::error::Error;
use folkmoot_study::experiment::brief::RangeRunner;
use folkmoot_study::experiment::robustness::Worlds;
use folkmoot_study::facts::{Counter, Habits};
use folkmoot_study::rights::DisputeRunner;
use folkmoot_study::stress::Halt as CountHalt;
use meeting::{Comparison, Look, Rates};
use rights::RightsCache;
use serde_json::{Value, json};
use std::collections::VecDeque;
use std::sync::atomic::{AtomicBool, Ordering};

/// Why a task ended early: `None` if a newer one has replaced it.
pub type Halt = Option<Error>;

/// Receives a result: its topic, and the message for the page.
pub type Publish<'a> = &'a dyn Fn(&'static str, Value);

/// Computes the results of one task after another, and reuses their trials.
pub struct Runner {
    cache: Cache,
    rights: RightsCache,
    /// The latest pairs of rule sets that were run under other assumptions, with those runs.
    checked: VecDeque<([String; 2], Worlds)>,
    /// The latest pair of rule sets whose habits were counted, and those in words.
    habits: ([String; 2], Rates),
    threads: usize,
}

/// The look after which other assumptions are checked.
pub const TRIALS_BEFORE_CHECK: usize = 200;

const MAX_CHECKED_PAIRS: usize = 8;

/// A part of a task, with its number of runs. A browser's worker hears of a newer task only between two.
#[derive(Clone, Copy, serde::Deserialize, serde::Serialize)]
pub(crate) enum Step {
    First,
    Look(usize),
    Check(usize),
    TippingPoints,
}

impl Step {
    /// Returns whether a newer task should not wait for it.
    pub(crate) fn is_long(self) -> bool {
        !matches!(self, Step::First | Step::Look(..=TRIALS_BEFORE_CHECK))
    }
}

impl Runner {
    pub fn new(threads: usize) -> Runner {
        Runner {
            cache: Cache::new(threads),
            rights: RightsCache::default(),
            checked: VecDeque::new(),
            habits: Default::default(),
            threads,
        }
    }

    /// Publishes the results of a task, the quickest first, until `stop` is set.
    pub fn run(&mut self, task: &Staged, stop: &AtomicBool, publish: Publish) {
        let mut next = Some(Step::First);
        while let Some(step) = next {
            next = self.advance(task, step, stop, publish);
        }
    }

    /// Publishes the results of one step of a task, and returns the next step, if there is one.
    pub(crate) fn advance(
        &mut self,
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
        &mut self,
        task: &Staged,
        step: Step,
        stop: &AtomicBool,
        publish: Publish,
    ) -> Result<Option<Step>, Halt> {
        let pair = &task.pair;
        let scenarios = task.pair.scenarios();
        let n = match step {
            Step::First => {
                let n_known =
                    self.cache.n_known(scenarios[0]).min(self.cache.n_known(scenarios[1]));
                LOOKS.into_iter().rfind(|n| *n <= n_known).unwrap_or(LOOKS[0])
            }
            Step::Look(n) | Step::Check(n) => n,
            Step::TippingPoints => {
                return self.add_tipping_points(scenarios, stop, publish).and(Ok(None));
            }
        };
        let is_check = matches!(step, Step::Check(_));
        if !is_check || self.check(task, stop)? {
            // The meeting view stops where a saved page does, so that their figures agree.
            if n <= TRIALS_BEFORE_CHECK || !matches!(step, Step::Look(_)) {
                let look = self.look(task, n.min(TRIALS_BEFORE_CHECK), stop)?;
                publish("meeting", json!(Look { is_checking: !is_check, ..look }.summary()));
            }
            // For other clients of the server, the same goes on to the last run.
            if !cfg!(target_family = "wasm") {
                publish("summary", json!(self.look(task, n, stop)?.summary()));
            }
            let Comparison { trials, findings, .. } = self.compare(scenarios, n, stop)?;
            publish("results", frame::frame(pair, &trials, &findings));
        }
        if matches!(step, Step::First) {
            let logs = self.cache.logs(scenarios, stop)?;
            publish("year", meeting::years(scenarios, &logs));
            publish("flow", flow::flow(scenarios[1], &logs[1]));
            publish("examples", story::examples(pair, &logs));
        }
        let later =
            LOOKS.into_iter().find(|later| *later > n).map_or(Step::TippingPoints, Step::Look);
        Ok(Some(if n >= TRIALS_BEFORE_CHECK && !is_check { Step::Check(n) } else { later }))
    }

    fn add_tipping_points(
        &mut self,
        scenarios: [&Scenario; 2],
        stop: &AtomicBool,
        publish: Publish,
    ) -> Result<(), Halt> {
        let Comparison { mut trials, findings, .. } = self.compare(scenarios, MAX_TRIALS, stop)?;
        if let Some(worlds) = self.worlds(scenarios) {
            let rows = robustness::ranked_rows(&findings);
            let owned = scenarios.map(Scenario::clone);
            RangeRunner { scenarios: &owned, threads: self.threads, stop }
                .add_tipping_points(&mut trials, worlds, robustness::SIDES, &rows)?
                .ok_or(None)?;
            publish("robustness", robustness::panel(&trials, &findings, scenarios));
        }
        Ok(())
    }

    /// Returns the results of the meeting view from so many runs, and the run to watch.
    pub fn meeting(
        &mut self,
        task: &Staged,
        n: usize,
        stop: &AtomicBool,
    ) -> Result<(Summary, Value), Halt> {
        let habits = self.describe_habits(task, n, stop)?;
        let summary = Look { habits, ..self.last_look(task, n, stop)? }.summary();
        let scenarios = task.pair.scenarios();
        Ok((summary, meeting::years(scenarios, &self.cache.logs(scenarios, stop)?)))
    }

    /// Returns all comparisons of a task from so many runs, of which no more follow.
    pub(crate) fn last_look<'t>(
        &mut self,
        task: &'t Staged,
        n: usize,
        stop: &AtomicBool,
    ) -> Result<Look<'t>, Halt> {
        self.comparisons(task, n, true, stop)
    }

    /// Runs the proposal and the events under other assumptions, and returns whether that was new.
    pub fn check(&mut self, task: &Staged, stop: &AtomicBool) -> Result<bool, Halt> {
        let [baseline, draft] = task.pair.scenarios();
        let event = task.reference.as_ref().map(|reference| [&reference.scenario, baseline]);
        let mut is_new = false;
        for pair in [[baseline, draft]].into_iter().chain(event) {
            if pair[0].resolved == pair[1].resolved || self.worlds(pair).is_some() {
                continue;
            }
            let trials = self.compare(pair, LOOKS[0], stop)?.trials;
            let owned = pair.map(Scenario::clone);
            let ranges = RangeRunner { scenarios: &owned, threads: self.threads, stop };
            let worlds = ranges.run(&trials, &mut || ())?.ok_or(None)?;
            self.checked.truncate(MAX_CHECKED_PAIRS - 1);
            self.checked.push_front((owned.map(|scenario| scenario.resolved), worlds));
            is_new = true;
        }
        Ok(is_new)
    }

    /// Counts the habits of the present rules, as they are without the ticked events.
    fn describe_habits(
        &mut self,
        task: &Staged,
        n: usize,
        stop: &AtomicBool,
    ) -> Result<Rates, Halt> {
        let mut scenarios = task.pair.scenarios();
        if let Some(reference) = &task.reference {
            scenarios[0] = &reference.scenario;
        }
        let texts = scenarios.map(|scenario| scenario.resolved.clone());
        if self.habits.0 == texts {
            return Ok(self.habits.1.clone());
        }

        let words = match Habits::of(&scenarios, n as u64, Counter { threads: self.threads, stop })
        {
            Ok(habits) => Rates::of(&habits, scenarios[0]),
            Err(CountHalt::Interruption) => return Err(None),
            // Pinning a proposal may remove the step that a fact is about.
            Err(CountHalt::Fault(Error::Refused(refusal))) => Rates::none(format!(
                "The facts do not fit these rules: expected {}, found {}.",
                refusal.expected, refusal.found
            )),
            Err(CountHalt::Fault(error)) => return Err(Some(error)),
        };
        self.habits = (texts, words.clone());
        Ok(words)
    }

    fn worlds(&self, pair: [&Scenario; 2]) -> Option<&Worlds> {
        let texts = pair.map(|scenario| &scenario.resolved);
        self.checked.iter().find(|(known, _)| known.each_ref() == texts).map(|(_, worlds)| worlds)
    }

    fn compare<'s>(
        &mut self,
        scenarios: [&'s Scenario; 2],
        n: usize,
        stop: &AtomicBool,
    ) -> Result<Comparison<'s>, Halt> {
        let (mut trials, courses) = self.cache.side_by_side(scenarios, n, stop)?;
        let worlds = self.worlds(scenarios);
        if let Some(worlds) = worlds {
            trials.judge(worlds);
        }
        Ok(Comparison::new(scenarios, trials, courses, worlds))
    }

    fn look<'t>(
        &mut self,
        task: &'t Staged,
        n: usize,
        stop: &AtomicBool,
    ) -> Result<Look<'t>, Halt> {
        // The first figures do not wait for the habits.
        let is_last = n >= TRIALS_BEFORE_CHECK;
        let habits = if is_last { self.describe_habits(task, n, stop)? } else { Rates::default() };

        Ok(Look { habits, ..self.comparisons(task, n, is_last, stop)? })
    }

    fn comparisons<'t>(
        &mut self,
        task: &'t Staged,
        n: usize,
        is_last: bool,
        stop: &AtomicBool,
    ) -> Result<Look<'t>, Halt> {
        let scenarios @ [baseline, _] = task.pair.scenarios();
        let runner = DisputeRunner { max_replicates: n as u64, threads: self.threads, stop };
        let runner = is_last.then_some(&runner);
        let rights = self.rights.get(scenarios, runner)?;

        let mut named_rights = Vec::new();
        for (_, named) in &task.named {
            named_rights.push(self.rights.get([baseline, &named.scenario], runner)?);
        }

        let proposal = self.compare(scenarios, n, stop)?;
        let event =
            task.reference.as_ref().map(|it| self.compare([&it.scenario, baseline], n, stop));
        let named =
            task.named.iter().map(|(_, it)| self.compare([baseline, &it.scenario], n, stop));
        Ok(Look {
            task,
            is_last,
            rights,
            named_rights,
            is_checking: false,
            habits: Rates::default(),
            proposal,
            event: event.transpose()?,
            named: named.collect::<Result<_, _>>()?,
        })
    }
}
