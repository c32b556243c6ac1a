//! Evaluates attack plans. Each is an ordinary edit of the scenario, so any plan found can be saved
//! and run again.
//!
//! # Why
//! A search is a pure function of its runs' results, so only those are saved. After an interruption
//! it restarts and reads those runs from the journal.

use super::episode::Episode;
use super::left_out::LeftOut;
use super::patience::Extent;
use super::{Goal, Plan};
use crate::compare::finding::Findings;
use crate::compare::priced_change::Pricing;
use crate::power::authority::Authority;
use folkmoot_base::random::Key;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::{NONE, Scenario, Template};
use folkmoot_runs::Pool;
use folkmoot_runs::command_line::Edit;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::Checkpoint;
use folkmoot_runs::variants::{Evaluator, Halt, Sample, Variant};
use rayon::prelude::*;
use std::collections::BTreeMap;
use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicBool, Ordering};

/// The key of a batch of runs, and the batch's episodes by plan.
pub type JournalEntry = (u64, Vec<Vec<Episode>>);

/// Runs attack plans in parallel, counts the runs, and reuses results from its journal.
pub struct PlanEvaluator<'a> {
    pool: Pool<'a>,
    stop: &'a AtomicBool,
    journal: Option<&'a mut Checkpoint<JournalEntry>>,
    /// The entries of an earlier journal by key. A search may make the same batch more than once.
    past_episodes: BTreeMap<u64, Vec<Vec<Vec<Episode>>>>,
    /// The runs of each [`Trial`] so far.
    trials: BTreeMap<u64, Vec<Episode>>,
    on_progress: &'a dyn Fn(u64),
    n_runs: u64,
    invalid: LeftOut,
    failed: LeftOut,
}

/// The most replicates that are run as one batch, in the same buffers.
const MAX_REPLICATES_PER_BATCH: u64 = 8;

/// The number of batches that each thread should get, so that no thread waits long for the last
/// batch.
const BATCHES_PER_THREAD: u64 = 12;

/// The most runs of one trial that are cached. Longer trials would fill the memory.
const MAX_REMEMBERED_RUNS: usize = 1_000;

/// A rule set that has been parsed once, for all the plans that are tried against it.
pub(super) struct PreparedRules<'s> {
    scenario: &'s Scenario,
    template: Template<'s>,
    key: Key,
}

impl<'s> PreparedRules<'s> {
    /// Returns the rules under a plan, without their text; `None` if they refuse it.
    pub(crate) fn under(&self, plan: Option<&Plan>) -> Option<Scenario> {
        self.template.with_adversary(&plan_text(plan))
    }

    pub(crate) fn new(rules: &'s Scenario) -> Self {
        let template = rules.template().expect("rules that are searched have their text");
        PreparedRules { scenario: rules, template, key: Key::of(&rules.resolved) }
    }
}

/// Runs of a plan that may be asked for again, or continued.
pub(super) struct Trial<'t> {
    pub rules: &'t PreparedRules<'t>,
    /// The attack plan; `None` for runs in which nobody attacks.
    pub plan: Option<&'t Plan>,
    pub replicates: Range<u64>,
}

/// Replicates of one plan that have yet to be run.
struct Job<'j> {
    rules: &'j PreparedRules<'j>,
    plan: String,
    replicates: Range<u64>,
    extent: Extent,
}

impl<'a> PlanEvaluator<'a> {
    /// Creates an evaluator. The number of threads does not affect results. `progress` is called
    /// with the number of runs so far.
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
            trials: BTreeMap::new(),
            on_progress: progress,
            n_runs: 0,
            invalid: LeftOut::default(),
            failed: LeftOut::default(),
        })
    }

    /// Makes the evaluator write its runs to a journal, and reuse the `earlier` entries.
    #[must_use]
    pub fn with_journal(
        mut self,
        journal: &'a mut Checkpoint<JournalEntry>,
        earlier: Vec<JournalEntry>,
    ) -> PlanEvaluator<'a> {
        for (key, episodes) in earlier {
            self.past_episodes.entry(key).or_default().push(episodes);
        }
        PlanEvaluator { journal: Some(journal), ..self }
    }

    /// Returns the number of runs so far, including runs read from the journal.
    pub fn n_runs(&self) -> u64 {
        self.n_runs
    }

    /// Returns the plans so far that their rules refused, or that were too large.
    pub fn invalid_plans(&self) -> &LeftOut {
        &self.invalid
    }

    /// Returns the plans so far with which a run failed, or outgrew its memory.
    pub fn failed_plans(&self) -> &LeftOut {
        &self.failed
    }

    /// Runs the given replicates of each plan, for as long as they matter to the goal, and returns
    /// the episodes by plan. A plan has none if it is invalid or too large, or if one of its runs
    /// fails.
    ///
    /// # Errors
    /// When it is interrupted, or the journal cannot be written.
    pub fn run(
        &mut self,
        rules: &Scenario,
        goal: Goal,
        plans: &[Option<&Plan>],
        replicates: Range<u64>,
    ) -> Result<Vec<Vec<Episode>>, Halt> {
        self.run_prepared(&PreparedRules::new(rules), goal, plans, replicates, Extent::Whole)
    }

    /// Runs plans like [`PlanEvaluator::run`], against rules that are already parsed.
    pub(super) fn run_prepared(
        &mut self,
        rules: &PreparedRules,
        goal: Goal,
        plans: &[Option<&Plan>],
        replicates: Range<u64>,
        extent: Extent,
    ) -> Result<Vec<Vec<Episode>>, Halt> {
        let job = |plan: &Option<&Plan>| Job {
            rules,
            plan: plan_text(*plan),
            replicates: replicates.clone(),
            extent,
        };
        let jobs: Vec<Job> = plans.iter().map(job).collect();
        let texts: Vec<&str> = jobs.iter().map(|job| job.plan.as_str()).collect();
        let Key(key) =
            Key::of(&format!("{:?}{goal:?}{texts:?}{replicates:?}{extent:?}", rules.key));
        self.run_jobs(key, goal, &jobs)
    }

    /// Runs plans like [`PlanEvaluator::run`], each against its own rules. Runs are reused from any
    /// earlier trial of the same rules and plan that began with the same replicate.
    pub(super) fn run_trials(
        &mut self,
        goal: Goal,
        trials: &[Trial],
    ) -> Result<Vec<Vec<Episode>>, Halt> {
        let mut keys = Vec::new();
        let mut jobs = Vec::new();
        let mut batch = Key::NONE;
        for Trial { rules, plan, replicates: Range { start, end } } in trials {
            let plan = plan_text(*plan);
            let Key(key) = Key::of(&format!("{:?}{goal:?}{plan}{start}", rules.key));
            let next = start + self.trials.get(&key).map_or(0, Vec::len) as u64;
            jobs.push(Job { rules, plan, replicates: next.min(*end)..*end, extent: Extent::Whole });
            batch = batch.nth(key).nth(next).nth(*end);
            keys.push(key);
        }

        let mut results = self.run_jobs(batch.0, goal, &jobs)?;
        for ((trial, job), (key, episodes)) in
            trials.iter().zip(&jobs).zip(keys.into_iter().zip(&mut results))
        {
            if episodes.is_empty() && !job.replicates.is_empty() {
                continue;
            }

            let known = self.trials.entry(key).or_default();
            let n_reused = (job.replicates.start - trial.replicates.start) as usize;
            episodes.splice(..0, known[..n_reused].iter().cloned());
            if (known.len()..=MAX_REMEMBERED_RUNS).contains(&episodes.len()) {
                known.clone_from(episodes);
            }
        }
        Ok(results)
    }

    /// Runs jobs, or reads them from the journal under `key`.
    fn run_jobs(&mut self, key: u64, goal: Goal, jobs: &[Job]) -> Result<Vec<Vec<Episode>>, Halt> {
        let results = self.journalled(key, |lab| {
            let n_runs: usize = jobs.iter().map(|job| job.replicates.clone().count()).sum();
            let per_batch = (n_runs as u64 / (BATCHES_PER_THREAD * lab.pool.size() as u64))
                .clamp(1, MAX_REPLICATES_PER_BATCH);
            let stop = lab.stop;
            lab.in_parallel(jobs, |job| job.run(goal, per_batch, stop)).into_iter().collect()
        })?;

        for (Job { rules, plan, replicates, .. }, episodes) in jobs.iter().zip(&results) {
            if episodes.is_empty() && !replicates.is_empty() {
                let is_valid = rules.template.lend_with_adversary(plan, |_| ()).is_some();
                let sort = if is_valid { &mut self.failed } else { &mut self.invalid };
                sort.add(rules.scenario, plan);
            }
        }
        Ok(results)
    }

    /// Returns the runs that the journal has under `key`, or else makes them and adds them to it.
    pub(super) fn journalled(
        &mut self,
        key: u64,
        make: impl FnOnce(&Self) -> Result<Vec<Vec<Episode>>, Halt>,
    ) -> Result<Vec<Vec<Episode>>, Halt> {
        let entry = if let Some(episodes) = self.past_episodes.get_mut(&key).and_then(Vec::pop) {
            (key, episodes)
        } else {
            let entry = (key, make(self)?);
            self.journal.as_mut().map_or(Ok(()), |journal| journal.keep(&entry))?;
            entry
        };
        self.add_to_run_count(entry.1.iter().map(Vec::len).sum());
        Ok(entry.1)
    }

    /// Maps items on the evaluator's threads, and keeps their order.
    pub(super) fn in_parallel<'t, T: Sync, U: Send>(
        &self,
        items: &'t [T],
        map: impl Fn(&'t T) -> U + Sync + Send,
    ) -> Vec<U> {
        self.pool.install(|| items.par_iter().with_max_len(1).map(map).collect())
    }

    /// Returns the share of good proposals that are carried out without an attack, which
    /// [`Episode::damage`] needs for a standstill; 0 for other goals.
    pub(super) fn baseline(
        &mut self,
        rules: &PreparedRules,
        goal: Goal,
        replicates: Range<u64>,
    ) -> Result<f64, Halt> {
        if goal != Goal::Standstill {
            return Ok(0.0);
        }
        let runs = self.run_trials(goal, &[Trial { rules, plan: None, replicates }])?;
        let shares: Vec<f64> = runs[0].iter().filter_map(Episode::good_share).collect();
        Ok(folkmoot_base::stats::mean(&shares).unwrap_or(0.0))
    }

    /// Runs scenarios for their ordinary metrics. These runs are counted, but not journalled.
    pub(super) fn measure(
        &mut self,
        scenarios: &[Scenario],
        metrics: &[String],
        range: Range<u64>,
    ) -> Result<Vec<Sample>, Halt> {
        let samples = self.sample(scenarios.iter().collect(), metrics, range)?;
        self.add_to_run_count(samples.iter().map(|sample| sample.runs.len()).sum());
        Ok(samples)
    }

    /// Returns what some edits of the rules do where nobody is dishonest, as `compare` finds it.
    pub(crate) fn price(
        &mut self,
        scenario: &Scenario,
        edits: &[Edit],
        replicates: u64,
    ) -> Result<Findings, Halt> {
        Ok(self.price_with_rows(scenario, edits, replicates)?.0)
    }

    /// Returns the findings of some edits when nobody is dishonest, and the figures of each row of
    /// the table of who decides what.
    pub(super) fn price_with_rows(
        &mut self,
        scenario: &Scenario,
        edits: &[Edit],
        replicates: u64,
    ) -> Result<(Findings, Option<Authority>), Halt> {
        let pricing = Pricing { scenario, replicates, threads: self.pool.size(), stop: self.stop };
        let findings = pricing.findings_with_rows(edits)?;
        self.add_to_run_count(2 * replicates as usize);
        Ok(findings)
    }

    /// Runs scenarios for their ordinary metrics like [`PlanEvaluator::measure`], without counting
    /// the runs.
    pub(super) fn sample(
        &self,
        scenarios: Vec<&Scenario>,
        metrics: &[String],
        range: Range<u64>,
    ) -> Result<Vec<Sample>, Halt> {
        if scenarios.is_empty() {
            return Ok(Vec::new());
        }
        Evaluator { metrics, threads: self.pool.size(), stop: self.stop }.run(
            scenarios,
            range,
            || (),
        )
    }

    fn add_to_run_count(&mut self, runs: usize) {
        self.n_runs += runs as u64;
        (self.on_progress)(self.n_runs);
    }
}

/// Returns the scenario with its adversary replaced by `plan`, or removed if there is no plan;
/// `None` if the result is invalid.
pub fn under_attack(rules: &Scenario, plan: Option<&Plan>) -> Option<Scenario> {
    Some(Variant::new(rules, &[("adversary".to_owned(), plan_text(plan))])?.scenario)
}

fn plan_text(plan: Option<&Plan>) -> String {
    plan.map_or_else(|| NONE.to_owned(), Plan::inline)
}

impl Job<'_> {
    fn run(&self, goal: Goal, per_batch: u64, stop: &AtomicBool) -> Result<Vec<Episode>, Halt> {
        // Loading a plan costs as much as a run.
        if stop.load(Ordering::Relaxed) {
            return Err(Halt::Interruption);
        }

        let run = |scenario: &Scenario| self.run_in(scenario, goal, per_batch, stop);
        let is_needed = !self.replicates.is_empty();
        let episodes =
            is_needed.then(|| self.rules.template.lend_with_adversary(&self.plan, run)).flatten();
        episodes.unwrap_or(Ok(Vec::new()))
    }

    fn run_in(
        &self,
        scenario: &Scenario,
        goal: Goal,
        per_batch: u64,
        stop: &AtomicBool,
    ) -> Result<Vec<Episode>, Halt> {
        let replicates = &self.replicates;
        let batch = |first: &u64| {
            let sim = Simulation::new(scenario, *first);
            let mut sim = if goal == Goal::Control { sim } else { sim.without_pivots() };
            let one = |replicate| {
                if replicate != *first {
                    sim.reset(replicate);
                }
                Episode::unless_stopped(&mut sim, goal, self.extent, stop)
            };
            (*first..replicates.end.min(first + per_batch))
                .take_while(|_| !stop.load(Ordering::Relaxed))
                .map(one)
                .collect()
        };

        let firsts: Vec<u64> = replicates.clone().step_by(per_batch as usize).collect();
        let run_all = || firsts.par_iter().with_max_len(1).map(batch).collect();
        // A plan that breaks an invariant is left out, so that the search still ends with a report.
        let batches: Option<Vec<Vec<Episode>>> =
            catch_unwind(AssertUnwindSafe(run_all)).ok().flatten();

        if stop.load(Ordering::Relaxed) {
            return Err(Halt::Interruption);
        }
        Ok(batches.unwrap_or_default().concat())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_longer_trial_makes_only_the_runs_that_are_missing() {
        let scenario = &Scenario::load("../../scenarios/parts/ring.toml").unwrap();
        let stop = AtomicBool::new(false);
        let plan = Plan::of(&scenario.resolved);
        let mut lab = PlanEvaluator::new(scenario, 2, &stop, &|_| ()).unwrap();
        let whole = lab.run(scenario, Goal::Money, &[Some(&plan)], 5..12).unwrap().concat();
        let rules = &PreparedRules::new(scenario);
        for (plan, replicates, n_new, is_same) in [
            (Some(&plan), 5..8, 3, true),
            (Some(&plan), 5..12, 4, true),
            (Some(&plan), 5..7, 0, true),
            (None, 5..7, 2, false),
        ] {
            let before = lab.n_runs();
            let n = replicates.clone().count();
            let runs = lab.run_trials(Goal::Money, &[Trial { rules, plan, replicates }]).unwrap();
            assert_eq!((lab.n_runs() - before, runs[0] == whole[..n]), (n_new, is_same));
        }
    }
}
