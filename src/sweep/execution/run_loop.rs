//! The options and steps that every experiment with a result folder shares: single scenarios,
//! sweeps and merges.

use super::worker_cache::{SharedDisputes, WorkerCache};
use folkmoot_analysis::fit::WatchedRuns;
use folkmoot_engine::metrics::habits::HabitCounts;
use folkmoot_engine::scenario::Scenario;
use folkmoot_plots::Plots;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::{Counts, ExistingRows, Folder, Format, Manifest, Mode, Rows, State};
use folkmoot_runs::plan::Schedule;
use folkmoot_runs::variants::{Halt, unless_interrupted};
use folkmoot_runs::{Order, Pool, Run, Stopwatch, in_order};
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicBool;
use std::time::Duration;

/// Options for running an experiment and writing its result folder. Start from [`RunOptions::new`].
#[derive(Clone, Copy)]
pub struct RunOptions<'a> {
    /// The command line that reproduces the results, without threads and folder; it is recorded in
    /// the manifest.
    pub command: &'a str,
    /// Number of threads; it does not affect the results.
    pub threads: usize,
    /// Order in which runs are started; it does not affect the results.
    pub order: Order,
    /// The wall-clock time limit for each run; `None` for no limit.
    pub limit: Option<Duration>,
    /// Result folder.
    pub out: &'a Path,
    /// File format of the tables.
    pub format: Format,
    /// Whether to write every run's time series, as well as their quantiles.
    pub raw: bool,
    /// What to do if the folder already holds results.
    pub mode: Mode,
    /// Which plot files to write.
    pub plots: Plots,
    /// Whether the number of replicates holds for the staged disputes of the report too. If not,
    /// they take at most 20, as when a command is not given `--replicates`.
    pub has_given_replicates: bool,
}

impl<'a> RunOptions<'a> {
    /// Returns the default options: one thread, CSV tables, all plots, and a folder that holds no
    /// results yet.
    pub fn new(command: &'a str, out: &'a Path) -> RunOptions<'a> {
        let order = Order::Plan;
        let format = Format::Csv;
        let mode = Mode::Fresh;
        RunOptions {
            command,
            threads: 1,
            order,
            limit: None,
            out,
            format,
            raw: false,
            mode,
            plots: Plots::All,
            has_given_replicates: true,
        }
    }
}

/// The input of [`run_scenario`](super::runner::run_scenario): a scenario, the number of
/// replicates, and where to write the results.
pub struct RunRequest<'a> {
    /// Scenario, seed included.
    pub scenario: &'a Scenario,
    /// Number of replicates.
    pub replicates: u64,
    /// Threads, result folder and formats.
    pub how: RunOptions<'a>,
}

/// A progress report of a running experiment.
pub enum Progress<'r> {
    /// The counts of the runs that the folder already held at the start.
    There(Counts),
    /// New names of files that somebody else had put where results go.
    Aside(&'r [PathBuf]),
    /// A run that has just been written, in order.
    New(&'r Run),
    /// A run without the rule that the question is about.
    Without,
}

/// How an experiment that writes a result folder ended.
pub enum Completion<T> {
    /// All runs are complete.
    Finished(T),
    /// The folder already held all runs, so none was simulated.
    Already(T),
    /// The stop flag was set; the experiment can be resumed from the runs counted here.
    Stopped(Counts),
}

/// The threads, stop flag and progress callback of a running experiment.
pub(crate) struct RunContext<'w> {
    pub pool: &'w Pool<'w>,
    pub stop: &'w AtomicBool,
    pub report: &'w mut dyn FnMut(Progress),
    /// Collects the habits counted in the runs of [`run_all`]. Only a plan of one point may ask for
    /// any.
    pub watched: WatchedRuns,
}

/// Simulates the runs that are missing and are not among the `earlier` ones, with a time limit for
/// each.
pub(crate) fn run_all(
    limit: Option<Duration>,
    earlier: &ExistingRows,
    rows: &mut Rows,
    schedule: &mut Schedule,
    watch: &mut RunContext,
) -> Result<(), Halt> {
    let plan = schedule.plan();
    let layout = rows.layout().clone();
    let wanted = watch.watched.wanted();
    let disputes = SharedDisputes::default();

    loop {
        let round = schedule.round().clone();
        let done = schedule.done();
        let bench = || {
            let mut bench = WorkerCache::new(plan, limit, watch.stop).sharing(&disputes);
            let mut found = earlier.reader(&layout);
            let round = &round;
            let layout = &layout;
            let wanted = &wanted;
            move |at: u64| {
                let job = round.job(at);
                let point = &plan.points[job.point as usize];
                let replicate = u64::from(job.replicate);
                if let Some(run) = found.run(job.point as usize, &point.id, replicate) {
                    return Some((layout.entry(run), None));
                }
                if !wanted.contains(&replicate) {
                    return Some((layout.entry(bench.run(job)?), None));
                }

                let mut counts = HabitCounts::new(&point.scenario);
                let run =
                    bench.run_watched(job, &mut |world, events| counts.observe(world, events))?;
                Some((layout.entry(run), Some(counts)))
            }
        };

        let report = &mut *watch.report;
        let taken = in_order(done..round.n_runs(), watch.pool, bench, |(entry, counts)| {
            rows.append(&entry)?;
            schedule.see_run(&entry.run);
            if let Some(counts) = counts {
                watch.watched.add(&entry.run, counts);
            }
            report(Progress::New(&entry.run));
            Ok::<(), Error>(())
        })?;

        if done + taken < round.n_runs() {
            return Err(Halt::Interruption);
        }
        if !schedule.next_round() {
            return Ok(());
        }
    }
}

/// Records in the manifest how an experiment ended, and returns its result; `None` if it was
/// interrupted.
pub(crate) fn conclude<T>(
    folder: &Folder,
    mut manifest: Manifest,
    clock: &Stopwatch,
    runs: Counts,
    result: Result<T, Halt>,
) -> Result<Option<T>, Error> {
    let state = match result {
        Ok(_) => State::Complete,
        Err(Halt::Interruption) => State::Interrupted,
        Err(Halt::Fault(_)) => State::Failed,
    };
    manifest.end_part(state, clock.elapsed().as_secs_f64(), runs);
    let written = manifest.conclude(folder);
    // If both failed, the experiment's error is the one to report.
    unless_interrupted(result).and_then(|result| written.map(|()| result))
}
