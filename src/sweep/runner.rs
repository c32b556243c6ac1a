//! Runs a sweep into a result folder: claims it, simulates missing runs, writes in plan order,
//! finishes.

use super::Parts;
use super::extend::{OVERWRITE_HINT, extend};
use super::merge::merge;
use crate::execution::run_loop::{Completion, Progress, RunContext, RunOptions, conclude, run_all};
use crate::execution::stored;
use crate::execution::worker_cache::WorkerCache;
use crate::final_tables::sweep::{self, SweepSummary};
use folkmoot_analysis::fit::WatchedRuns;
use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::folder::{
    COLUMNS, Counts, ExistingRows, Folder, Manifest, POINTS, RUNS, Rows, SUMMARY, State, SweepNote,
    add_parquet, axes_for, columns_of_sweep, forms, refuse_format, refuse_missing_raw,
    write_parquet,
};
use folkmoot_runs::plan::{Plan, Schedule, Shard};
use folkmoot_runs::variants::Halt;
use folkmoot_runs::{Identity, Pool, Stopwatch};
use folkmoot_scenario_file::input::Limit;
use std::borrow::Cow;
use std::sync::atomic::AtomicBool;

/// The input of [`sweep()`]: the plan of an experiment, and where to write the results.
pub struct SweepRequest<'a> {
    /// The plan of the experiment: its design points and replicates.
    pub plan: &'a Plan,
    /// The shard to run; `None` for the whole sweep.
    pub shard: Option<Shard>,
    /// The finished shards to merge. If given, nothing is simulated.
    pub parts: Option<&'a Parts>,
    /// Threads, result folder and formats.
    pub how: RunOptions<'a>,
}

/// The result of [`sweep()`]: the number of runs, and a summary of each design point.
pub struct SweepResults {
    /// Runs by status.
    pub runs: Counts,
    /// The summary of the metrics at each design point; `None` for a shard.
    pub told: Option<SweepSummary>,
    /// The number of points whose confidence interval stayed wider than the stopping rule's target.
    pub not_reached: usize,
}

/// Runs every design point of an experiment and writes a result folder, as `folkmoot sweep` does.
///
/// Reports progress to `watch`. Setting `stop` ends it after the last complete row, and the folder
/// can be resumed.
///
/// # Errors
/// When the folder holds other results, is in use or cannot be written.
pub fn sweep(
    request: &SweepRequest,
    stop: &AtomicBool,
    watch: &mut dyn FnMut(Progress),
) -> Result<Completion<SweepResults>, Error> {
    refuse_format(request.how.format)?;
    let plan = request.plan;
    let bytes = if request.parts.is_some() { 0.0 } else { WorkerCache::bytes(plan) };
    let pool = Pool::start(request.how.threads, plan.runs(request.shard), bytes, stop)?
        .ordered(request.how.order);

    let (folder, before) = Folder::open(request.how.out, request.how.mode)?;
    let stored = match &before {
        Some(before) => {
            ensure_resumable(request, before, &build_manifest(request))?;
            stored::for_writing(plan, folder.path(), before)?
        }
        None => Cow::Borrowed(plan),
    };

    let watch = RunContext { pool: &pool, stop, report: watch, watched: WatchedRuns::default() };
    let mut ended = finish_sweep_in_folder(
        &SweepRequest { plan: &stored, ..*request },
        &folder,
        before,
        watch,
    )?;

    if let (Cow::Owned(stored), Completion::Finished(results) | Completion::Already(results)) =
        (&stored, &mut ended)
    {
        results.told = results.told.take().map(|told| told.with_columns(stored, plan));
    }
    Ok(ended)
}

/// Completes the sweep in a claimed folder; `before` is the manifest of the results that are
/// resumed.
fn finish_sweep_in_folder(
    request: &SweepRequest,
    folder: &Folder,
    before: Option<Manifest>,
    mut watch: RunContext,
) -> Result<Completion<SweepResults>, Error> {
    let clock = Stopwatch::start();
    let plan = request.plan;
    let mut manifest = build_manifest(request);
    let asked = (request.how.format, request.how.raw);
    let (format, raw) = before.as_ref().map_or(Ok(asked), |before| forms(folder, before, asked))?;
    let how = RunOptions { format, raw: raw && !plan.dated.is_empty(), ..request.how };
    let request = &SweepRequest { how, ..*request };

    match before {
        // First of all, so that whatever a crash leaves is known as ours.
        None => (watch.report)(Progress::Aside(&folder.begin(&mut manifest, &input_copies(plan))?)),
        Some(before) => {
            let same = before.scenario_hash == manifest.scenario_hash
                && before.replicates == manifest.replicates;
            if same && before.status == State::Complete && !before.is_to_go_on() {
                folder.refuse_changed(
                    !before.changed(folder.path(), &[RUNS, POINTS, SUMMARY])?.is_empty(),
                )?;
                folder.remove_sidecar()?;
                let told =
                    request.shard.is_none().then(|| sweep::read_back(folder, plan)).transpose()?;
                let runs = before.runs;
                if request.how.raw {
                    refuse_missing_raw(folder.path())?;
                }
                if request.shard.is_none() {
                    add_parquet(
                        folder,
                        before,
                        request.how.format,
                        &axes_for(plan, request.how.format),
                    )?;
                }
                return Ok(Completion::Already(SweepResults { runs, told, not_reached: 0 }));
            }

            // A folder whose plots are still missing is resumed like an unfinished one.
            let is_whole = before.status == State::Complete && !before.undrawn;
            let others = is_whole || before.scenario_hash != manifest.scenario_hash;
            match request.parts {
                None if others => extend(folder, plan, &before)?,
                _ => folder.remove_derived(&before)?,
            }
            manifest.parts = before.parts;
            manifest.permissions = before.permissions;
        }
    }

    let mut schedule = Schedule::new(plan, request.shard);
    // A merge starts from the first row: that is faster than finding where it stopped.
    let mut rows = Rows::open(folder.path(), sweep::layout(plan), &mut |run| {
        request.parts.is_none() && schedule.accept(run)
    })?;
    manifest.begin_part(watch.pool.size(), rows.counts());

    let done = write_results(request, folder, &manifest, &mut rows, &mut schedule, &mut watch);
    manifest.undrawn = matches!(&done, Ok(Some(summary)) if summary.undrawn.is_some());
    let runs = rows.counts();
    let not_reached = schedule.not_reached();
    let told = conclude(folder, manifest, &clock, runs, done)?;
    Ok(told.map_or(Completion::Stopped(runs), |told| {
        Completion::Finished(SweepResults { runs, told, not_reached })
    }))
}

/// Returns the file name and content of the folder's copies of the experiment and the scenario.
fn input_copies(plan: &Plan) -> [(&'static str, &[u8]); 2] {
    [
        (folkmoot_runs::plan::EXPERIMENT, plan.copies[0].as_bytes()),
        (folkmoot_runs::plan::SCENARIO, plan.copies[1].as_bytes()),
    ]
}

fn build_manifest(request: &SweepRequest) -> Manifest {
    let plan = request.plan;
    let identity = Identity { scenario: plan.hash.clone(), point: String::new() };
    let mut manifest =
        Manifest::new(&plan.base, &identity, request.how.command, plan.replicates.most());
    manifest.name = plan.name.clone();
    manifest.value_unit = plan.value_unit();
    manifest.record_inputs(&input_copies(plan));
    let points = plan.points.len() as u64;
    let runs = plan.runs(request.shard);
    manifest.sweep = Some(SweepNote { points, runs, shard: request.shard.map(Shard::word) });
    match request.parts.map(Parts::manifest).filter(|shard| !shard.is_current_model()) {
        // The merged rows are still those of the build that simulated them.
        Some(shard) => Manifest {
            files: shard.files.as_ref().and(manifest.files),
            format_version: shard.format_version,
            model_version: shard.model_version.clone(),
            commit: shard.commit.clone(),
            rustc: shard.rustc.clone(),
            target: shard.target.clone(),
            ..manifest
        },
        None => manifest,
    }
}

/// Simulates or merges the missing runs and writes the tables. A shard has no summary.
fn write_results<'p>(
    request: &SweepRequest<'p>,
    folder: &Folder,
    manifest: &Manifest,
    rows: &mut Rows,
    schedule: &mut Schedule<'p>,
    watch: &mut RunContext,
) -> Result<Option<SweepSummary>, Halt> {
    let plan = request.plan;
    let aside = folder.write_manifest_and_inputs(manifest, &input_copies(plan))?;
    (watch.report)(Progress::Aside(&aside));

    let dictionary = match request.parts.filter(|parts| !parts.manifest().is_current_model()) {
        // Another model may define a metric differently.
        Some(parts) => Limit::STORED
            .read(&parts.folder(0).join(COLUMNS))
            .map_err(Error::io("read", parts.folder(0)))?,
        None => columns_of_sweep(plan, request.how.raw || request.shard.is_some()),
    };
    folder.write(COLUMNS, &dictionary)?;
    folder.write(POINTS, &sweep::points(plan))?;
    if !plan.rows_are_points() {
        folder.write("design.csv", &sweep::design(plan))?;
    }

    (watch.report)(Progress::There(rows.counts()));
    match request.parts {
        Some(parts) => merge(parts, rows, schedule, watch)?,
        None => run_all(request.how.limit, &reusable_rows(plan, folder)?, rows, schedule, watch)?,
    }

    let threads = watch.pool.threads();
    let raw = request.how.raw || request.shard.is_some();
    let ending = sweep::FinishedSweep {
        folder,
        plan,
        command: request.how.command,
        threads,
        raw,
        plots: request.how.plots,
    };
    if request.shard.is_some() {
        return Ok(sweep::finish_raw(&ending, rows, schedule.order()).map(|()| None)?);
    }
    let told = sweep::finish(&ending, rows, schedule.order())?;
    write_parquet(folder, request.how.format, &axes_for(plan, request.how.format))?;
    Ok(Some(told))
}

/// Returns the stored rows that an extended sweep need not run again. They lack the values at
/// reporting dates, so none is reused if the plan asks for those.
fn reusable_rows(plan: &Plan, folder: &Folder) -> Result<ExistingRows, Error> {
    let Some(kept) = ExistingRows::kept(folder.path()).filter(|_| plan.dated.is_empty()) else {
        return Ok(ExistingRows::none());
    };
    ExistingRows::find(kept, &sweep::layout(plan).header)
}

/// Refuses to resume a folder that holds no sweep, another shard, another model's results, or more
/// replicates than requested.
fn ensure_resumable(
    request: &SweepRequest,
    before: &Manifest,
    now: &Manifest,
) -> Result<(), Error> {
    let place = request.how.out;
    let identity = |manifest: &Manifest| {
        (manifest.scenario_hash.clone(), manifest.replicates, manifest.sweep.clone())
    };
    match request.parts {
        // This build could not simulate another model's rows again, so only the same merge may
        // write over them.
        _ if before.model() == now.model()
            && (before.is_current_model() || identity(before) == identity(now)) => {}
        None => return Err(before.model_mismatch_error(place)),
        Some(_) => {
            let found = format!("different results, from {}", before.describe_model());
            let hint = "`--out DIR` merges into a new folder";
            return Err(refusal(place, found, "a new folder, or a merge of these shards", hint));
        }
    }

    let shard = |manifest: &Manifest| manifest.sweep.as_ref().and_then(|sweep| sweep.shard.clone());
    let of = |shard: Option<String>| {
        shard.map_or("a whole sweep".to_owned(), |shard| format!("shard {shard} of a sweep"))
    };
    if before.sweep.is_none() {
        return Err(refusal(place, "runs of one scenario", "results of a sweep", OVERWRITE_HINT));
    }
    if shard(before) != shard(now) {
        return Err(refusal(place, of(shard(before)), of(shard(now)), OVERWRITE_HINT));
    }

    if before.replicates > now.replicates {
        let found = format!("{} replicates of each point", before.replicates);
        let hint =
            format!("`--replicates {}` or more keeps them, {OVERWRITE_HINT}", before.replicates);
        return Err(refusal(
            place,
            found,
            format!("at most {}, as requested", now.replicates),
            hint,
        ));
    }
    Ok(())
}
