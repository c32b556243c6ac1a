//! Runs a scenario into a result folder: claims it, simulates missing runs, writes in plan order, finishes.

use super::compare::differences;
use super::counterfactual::{beside, counterfactual};
use super::stored;
use super::sweep::{Ledger, run_all};
use crate::error::Error;
use crate::export::{Plots, finish, sweep};
use crate::folder::columns::columns_of_runs;
use crate::folder::{
    Axes, Claim, Counts, Earlier, Finding, Folder, Format, Manifest, Mode, Rows, State, add_parquet, forms, read_back,
    refuse_format, refuse_missing_raw, refuse_more, stages, write_parquet,
};
use crate::plan::{Plan, SCENARIO, Schedule};
use crate::runs::{Identity, Order, Pool, Run, Stopwatch};
use folkmoot_base::stats::Paired;
use folkmoot_model::metrics::StageTotals;
use folkmoot_model::scenario::Scenario;
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicBool;
use std::time::Duration;

/// How results are made and kept, whatever is run.
#[derive(Clone, Copy)]
pub struct How<'a> {
    /// The line that gives the same results: no threads, no folder.
    pub command: &'a str,
    /// Threads; they change no byte.
    pub threads: usize,
    /// Order in which runs are started; it changes no byte.
    pub order: Order,
    /// Time for each run; `None` for as long as it takes.
    pub limit: Option<Duration>,
    /// Result folder.
    pub out: &'a Path,
    /// Forms of its tables.
    pub format: Format,
    /// Whether the course of every run is wanted, beside how they spread.
    pub raw: bool,
    /// What to do about results that are there.
    pub mode: Mode,
    /// Which plot files to write.
    pub plots: Plots,
}

impl<'a> How<'a> {
    /// On one thread, one run after the other, into a folder without results.
    pub fn plainly(command: &'a str, out: &'a Path) -> How<'a> {
        let (order, format, mode) = (Order::Plan, Format::Csv, Mode::Fresh);
        How { command, threads: 1, order, limit: None, out, format, raw: false, mode, plots: Plots::All }
    }
}

/// What is asked for.
pub struct RunRequest<'a> {
    /// Scenario, seed included.
    pub scenario: &'a Scenario,
    /// Number of replicates.
    pub replicates: u64,
    /// How.
    pub how: How<'a>,
}

/// What there is to tell while it runs.
pub enum Progress<'r> {
    /// Runs that were there at the start.
    There(Counts),
    /// New names of files that somebody else had put where results go.
    Aside(&'r [PathBuf]),
    /// A run that has just been written, in order.
    New(&'r Run),
    /// A run without the rule that the question is about.
    Without,
}

/// How an experiment ended.
pub enum Conclusion<T> {
    /// All runs are there.
    Finished(T),
    /// All runs had been there before; nothing was done.
    Already(T),
    /// Stopped; the rows so far can be taken up again.
    Stopped(Counts),
}

/// A finished experiment.
pub struct RunResults {
    /// Runs by status.
    pub runs: Counts,
    /// One per metric, in their order.
    pub findings: Vec<Finding>,
    /// What each stage of each kind did.
    pub stages: Vec<StageTotals>,
    /// What differs without the rule that the question is about, by metric; empty where it is about none.
    pub differences: Vec<(String, Paired)>,
    /// Why pictures are missing, if any are.
    pub undrawn: Option<Error>,
}

/// Conducts an experiment of one scenario. Setting `stop` ends it after the rows that are whole.
///
/// # Errors
/// When the folder refuses, or the disk does.
pub fn conduct(
    request: &RunRequest,
    stop: &AtomicBool,
    watch: &mut dyn FnMut(Progress),
) -> Result<Conclusion<RunResults>, Error> {
    let how = request.how;
    refuse_format(how.format)?;
    let other = counterfactual(request.scenario)?;
    let clock = Stopwatch::start();
    let bytes = request.scenario.demand.bytes();
    let pool = Pool::start(how.threads, request.replicates, bytes, stop)?.ordered(how.order);
    let mut plan = Plan::of(request.scenario, request.replicates);
    let identity = Identity { scenario: plan.hash.clone(), point: plan.points[0].id.clone() };
    let mut manifest = Manifest::new(request.scenario, &identity, how.command, request.replicates);
    let mut asked = (how.format, how.raw);
    let folder = match Folder::claim(how.out, how.mode, &identity, request.replicates)? {
        Claim::Start(folder) => {
            // First of all, so that whatever a crash leaves is known as ours.
            let aside = folder.begin(&manifest, &[(SCENARIO, request.scenario.resolved.as_bytes())])?;
            watch(Progress::Aside(&aside));
            folder
        }
        Claim::Continue(folder, before) => {
            asked = forms(&folder, &before, asked)?;
            plan = stored::for_writing(&plan, folder.path(), &before)?.into_owned();
            manifest.parts = before.parts;
            folder
        }
        Claim::Done(folder, manifest) => {
            folder.remove_sidecar()?;
            if how.raw {
                refuse_missing_raw(folder.path())?;
            }
            let (runs, findings) = (manifest.runs, read_back(&folder, request.scenario)?);
            add_parquet(&folder, manifest, how.format, &Axes::new())?;
            let differences = other.map_or(Ok(Vec::new()), |_| differences(&folder))?;
            return Ok(Conclusion::Already(RunResults {
                runs,
                findings,
                stages: stages::read(&folder)?,
                differences,
                undrawn: None,
            }));
        }
    };
    let how = How { format: asked.0, raw: asked.1, ..how };
    let request = &RunRequest { how, ..*request };
    let mut schedule = Schedule::new(&plan, None);
    // More than are asked for are refused, not cut off.
    let mut is_due = |run: &Run| schedule.accept(run) || schedule.done() == request.replicates;
    let mut rows = Rows::open(folder.path(), sweep::layout(&plan), &mut is_due)?;
    refuse_more(folder.path(), rows.counts().total(), request.replicates)?;
    manifest.begin_part(pool.size(), rows.counts());
    let mut watch = Watch { pool: &pool, stop, tell: watch };
    let done = record((request, other.as_ref()), &folder, &manifest, (&mut rows, &mut schedule), &mut watch);
    let state = match &done {
        Ok(Some(_)) => State::Complete,
        Ok(None) => State::Interrupted,
        Err(_) => State::Failed,
    };
    manifest.end_part(state, clock.elapsed().as_secs_f64(), rows.counts());
    manifest.undrawn = matches!(done, Ok(Some((_, Some(_)))));
    let noted = manifest.conclude(&folder);
    // What went wrong first is what to tell.
    let findings = done?;
    noted?;
    let runs = rows.counts();
    let Some((findings, undrawn)) = findings else { return Ok(Conclusion::Stopped(runs)) };
    let differences = other.map_or(Ok(Vec::new()), |_| differences(&folder))?;
    Ok(Conclusion::Finished(RunResults { runs, findings, stages: stages::read(&folder)?, differences, undrawn }))
}

/// Who works, who listens, and who may end it.
pub(super) struct Watch<'w> {
    pub pool: &'w Pool<'w>,
    pub stop: &'w AtomicBool,
    pub tell: &'w mut dyn FnMut(Progress),
}

/// Runs what is missing and makes the tables; `None` if it was stopped before that.
fn record(
    (request, other): (&RunRequest, Option<&Scenario>),
    folder: &Folder,
    manifest: &Manifest,
    (rows, schedule): Ledger,
    watch: &mut Watch,
) -> Result<Option<(Vec<Finding>, Option<Error>)>, Error> {
    let how = request.how;
    manifest.write(folder.path())?;
    folder.write(SCENARIO, request.scenario.resolved.as_bytes())?;
    folder.write("columns.csv", &columns_of_runs(request.scenario, &schedule.plan().columns, how.raw))?;
    (watch.tell)(Progress::There(rows.counts()));
    if !run_all(how.limit, &Earlier::none(), (rows, schedule), watch)? {
        return Ok(None);
    }
    if let Some(other) = other
        && !beside(request, other, (folder, rows, &schedule.plan().columns), watch)?
    {
        return Ok(None);
    }
    let (plan, threads) = (schedule.plan(), watch.pool.threads());
    let ending = sweep::Ending { folder, plan, command: how.command, threads, raw: how.raw, plots: how.plots };
    let told = finish(&ending, rows, schedule.order())?;
    write_parquet(folder, how.format, &Axes::new())?;
    Ok(Some(told))
}
