//! Evaluates attack plans. Each is an ordinary edit of the scenario, so any plan found can be saved
//! and run again.
//!
//! # Why
//! A search is a pure function of its runs' results, so only those are saved. After an interruption
//! it restarts and reads those runs from the journal.

use super::episode::Episode;
use super::{Goal, Plan, SearchOptions};
use crate::error::{Error, refusal};
use crate::folder::Checkpoint;
use crate::runs::variants::{Evaluator, Halt, Sample, Variant};
use crate::runs::{Pool, panic_message};
use folkmoot_base::random::Key;
use folkmoot_model::engine::Simulation;
use folkmoot_model::scenario::{NONE, Scenario, Template, identifying_text};
use rayon::prelude::*;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicBool, Ordering};

/// Runs that were asked for together, by plan, behind the key of what was asked.
pub type JournalEntry = (u64, Vec<Vec<Episode>>);

/// Where runs are made and counted.
pub struct PlanEvaluator<'a> {
    pool: Pool<'a>,
    stop: &'a AtomicBool,
    journal: Option<&'a mut Checkpoint<JournalEntry>>,
    past_episodes: BTreeMap<u64, Vec<Vec<Episode>>>,
    on_progress: &'a dyn Fn(u64),
    n_runs: u64,
}

/// The most replicates that are run as one job, in the same buffers.
const MAX_REPLICATES_PER_JOB: u64 = 8;

/// Jobs are kept small enough for each thread to get this many, so that none waits long for the
/// last.
const JOBS_PER_THREAD: u64 = 12;

/// A rule set that has been parsed once, for all the plans that are tried against it.
pub(super) struct PreparedRules<'s> {
    template: Template<'s>,
    identifying_text: Cow<'s, str>,
}

impl<'s> PreparedRules<'s> {
    pub fn new(rules: &'s Scenario) -> Self {
        let template = rules.template().expect("rules that are searched have their text");
        PreparedRules { template, identifying_text: identifying_text(&rules.resolved) }
    }
}

impl<'a> PlanEvaluator<'a> {
    /// A lab with so many threads, which change nothing; `progress` hears how many runs there have
    /// been.
    ///
    /// # Errors
    /// When the machine has no room for runs of this scenario.
    pub fn new(
        scenario: &Scenario,
        threads: usize,
        stop: &'a AtomicBool,
        progress: &'a dyn Fn(u64),
    ) -> Result<PlanEvaluator<'a>, Error> {
        let pool = Pool::start(threads, u64::MAX, scenario.demand.bytes(), stop)?;
        Ok(PlanEvaluator {
            pool,
            stop,
            journal: None,
            past_episodes: BTreeMap::new(),
            on_progress: progress,
            n_runs: 0,
        })
    }

    /// The same with a journal, and what it held.
    #[must_use]
    pub fn with_journal(
        self,
        journal: &'a mut Checkpoint<JournalEntry>,
        earlier: Vec<JournalEntry>,
    ) -> PlanEvaluator<'a> {
        PlanEvaluator {
            journal: Some(journal),
            past_episodes: earlier.into_iter().collect(),
            ..self
        }
    }

    /// Runs so far, those from the journal among them.
    pub fn n_runs(&self) -> u64 {
        self.n_runs
    }

    /// These replicates of each plan, as far as they matter to a goal; none of one that the
    /// scenario refuses, or that is too large.
    ///
    /// # Errors
    /// When it is interrupted, a run breaks an invariant, or the journal cannot be written.
    pub fn run(
        &mut self,
        rules: &Scenario,
        goal: Goal,
        plans: &[Option<&Plan>],
        replicates: Range<u64>,
    ) -> Result<Vec<Vec<Episode>>, Halt> {
        self.run_prepared(&PreparedRules::new(rules), goal, plans, replicates)
    }

    /// As [`PlanEvaluator::run`].
    pub(super) fn run_prepared(
        &mut self,
        rules: &PreparedRules,
        goal: Goal,
        plans: &[Option<&Plan>],
        replicates: Range<u64>,
    ) -> Result<Vec<Vec<Episode>>, Halt> {
        let texts: Vec<String> = plans.iter().map(|plan| plan_text(*plan)).collect();
        let Key(key) =
            Key::of(&format!("{}{goal:?}{texts:?}{replicates:?}", rules.identifying_text));
        let entry = if let Some(episodes) = self.past_episodes.remove(&key) {
            (key, episodes)
        } else {
            let n_runs = plans.len() as u64 * replicates.end.saturating_sub(replicates.start);
            let per_job = (n_runs / (JOBS_PER_THREAD * self.pool.size() as u64))
                .clamp(1, MAX_REPLICATES_PER_JOB);
            let stop = self.stop;
            let episodes = self.in_parallel(&texts, |text| {
                run_plan(&rules.template, goal, text, (&replicates, per_job), stop)
            });
            let entry = (key, episodes.into_iter().collect::<Result<_, Halt>>()?);
            self.journal.as_mut().map_or(Ok(()), |journal| journal.keep(&entry))?;
            entry
        };
        self.add_to_run_count(entry.1.iter().map(Vec::len).sum());
        Ok(entry.1)
    }

    /// Maps items on the lab's threads, and keeps their order.
    pub(super) fn in_parallel<T: Sync, U: Send>(
        &self,
        items: &[T],
        map: impl Fn(&T) -> U + Sync + Send,
    ) -> Vec<U> {
        self.pool.threads().install(|| items.par_iter().with_max_len(1).map(map).collect())
    }

    /// What damage is measured against: see [`Episode::damage`].
    pub(super) fn baseline(
        &mut self,
        rules: &Scenario,
        terms: &SearchOptions,
        first: u64,
    ) -> Result<f64, Halt> {
        if terms.goal != Goal::Standstill {
            return Ok(0.0);
        }
        let shares: Vec<f64> = self.run(rules, terms.goal, &[None], first..first + 200)?[0]
            .iter()
            .filter_map(Episode::good_share)
            .collect();
        Ok(folkmoot_base::stats::mean(&shares).unwrap_or(0.0))
    }

    /// Runs scenarios for their ordinary metrics. These runs are counted, but not journalled.
    pub(super) fn measure(
        &mut self,
        scenarios: &[Scenario],
        metrics: &[String],
        range: Range<u64>,
    ) -> Result<Vec<Sample>, Halt> {
        let evaluator = Evaluator { metrics, threads: self.pool.size(), stop: self.stop };
        let samples = evaluator.run(scenarios.iter().collect(), range, || ())?;
        self.add_to_run_count(samples.iter().map(|sample| sample.runs.len()).sum());
        Ok(samples)
    }

    fn add_to_run_count(&mut self, runs: usize) {
        self.n_runs += runs as u64;
        (self.on_progress)(self.n_runs);
    }
}

/// A scenario with this plan in the place of its own, or with none; `None` if it refuses that.
pub fn under_attack(rules: &Scenario, plan: Option<&Plan>) -> Option<Scenario> {
    Some(Variant::new(rules, &[("adversary".to_owned(), plan_text(plan))])?.scenario)
}

fn plan_text(plan: Option<&Plan>) -> String {
    plan.map_or_else(|| NONE.to_owned(), Plan::inline)
}

fn run_plan(
    rules: &Template,
    goal: Goal,
    plan: &str,
    (replicates, per_job): (&Range<u64>, u64),
    stop: &AtomicBool,
) -> Result<Vec<Episode>, Halt> {
    let Some(scenario) = rules.with_adversary(plan) else { return Ok(Vec::new()) };
    let batch = |first: &u64| {
        let sim = Simulation::new(&scenario, *first);
        let mut sim = if goal == Goal::Control { sim } else { sim.without_pivots() };
        let one = |replicate| {
            if replicate != *first {
                sim.reset(replicate);
            }
            Episode::of(&mut sim, goal).filter(|_| !stop.load(Ordering::Relaxed))
        };
        (*first..replicates.end.min(first + per_job))
            .take_while(|_| !stop.load(Ordering::Relaxed))
            .map(one)
            .collect()
    };
    let firsts: Vec<u64> = replicates.clone().step_by(per_job as usize).collect();
    match catch_unwind(AssertUnwindSafe(|| {
        firsts.par_iter().with_max_len(1).map(batch).collect::<Option<Vec<Vec<Episode>>>>()
    })) {
        Ok(_) if stop.load(Ordering::Relaxed) => Err(Halt::Interruption),
        Ok(batches) => Ok(batches.unwrap_or_default().concat()),
        Err(panic) => {
            let hint = format!(
                "this is a bug in folkmoot; `--set 'adversary={plan}'` reproduces it, and `--moves` may avoid it"
            );
            Err(refusal(
                scenario.name.as_ref(),
                panic_message(panic.as_ref()),
                "every run to finish",
                hint,
            )
            .into())
        }
    }
}
