//! Runs a scenario into a result folder: claims it, simulates missing runs, writes in plan order,
//! finishes.

use super::counterfactual::{counterfactual, run_counterfactual};
use super::recovery::{self, Recovery};
use super::run_loop::{
    Completion, Progress, RunContext, RunOptions, RunRequest, conclude, run_all,
};
use super::{honest_effect, stored};
use crate::final_tables::{finish, sweep};
use folkmoot_analysis::compare::comparison::differences;
use folkmoot_analysis::fit::WatchedRuns;
use folkmoot_analysis::power::authority_text::Authority;
use folkmoot_analysis::power::{DisputeRunner, ReplicateCount, Rights};
use folkmoot_base::stats::Paired;
use folkmoot_engine::metrics::StageTotals;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::AuthorityTable;
use folkmoot_runs::command_line::without_attack;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::columns::run_columns_csv;
use folkmoot_runs::folder::{
    Axes, Claim, Counts, ExistingRows, Finding, Folder, HonestMeans, Manifest, Rows,
    WITHOUT_ATTACK, WITHOUT_HONEST, add_parquet, forms, read_back, read_honest_means,
    refuse_format, refuse_missing_raw, refuse_more, stages, write_parquet,
};
use folkmoot_runs::plan::{Plan, SCENARIO, Schedule};
use folkmoot_runs::variants::Halt;
use folkmoot_runs::{Identity, Pool, Run, Stopwatch, with_shared_threads};
use std::sync::atomic::AtomicBool;

/// The result of [`run_scenario`]: a summary of each metric over the replicates.
pub struct RunResults {
    /// Runs by status.
    pub runs: Counts,
    /// The summary of each metric, in the order of the columns.
    pub findings: Vec<Finding>,
    /// What each stage of each kind did.
    pub stages: Vec<StageTotals>,
    /// What differs without the rule that the question is about, by metric; empty where it is about
    /// none.
    pub differences: Vec<(String, Paired)>,
    /// The error that kept a plot from being drawn, if any.
    pub undrawn: Option<Error>,
    /// How the organisation recovers from the changes that the question is about; empty where it is
    /// about anything else.
    pub recovery: Vec<Recovery>,
    /// The main differences with nobody dishonest; empty where there is no adversary, or no such
    /// rule.
    pub honest_differences: Vec<(String, Paired)>,
    /// The main differences that the adversary makes; empty where there is none.
    pub attack_differences: Vec<(String, Paired)>,
    /// Each metric's mean with nobody dishonest; `None` where there is no adversary, or an earlier
    /// release wrote the folder.
    pub honest_means: Option<HonestMeans>,
    /// Who decides what, with nobody dishonest.
    pub authority: Authority,
    /// The habits that were counted during the runs.
    pub watched: WatchedRuns,
    /// What each side can do.
    pub rights: Rights,
}

/// Runs the replicates of one scenario and writes a result folder, as `folkmoot run` does.
///
/// Reports progress to `watch`. Setting `stop` ends it after the last complete row, and the folder
/// can be resumed.
///
/// # Errors
/// When the folder holds other results, is in use or cannot be written.
pub fn run_scenario(
    request: &RunRequest,
    stop: &AtomicBool,
    watch: &mut dyn FnMut(Progress),
) -> Result<Completion<RunResults>, Error> {
    with_shared_threads(|| fill_folder(request, stop, watch))
}

fn fill_folder(
    request: &RunRequest,
    stop: &AtomicBool,
    watch: &mut dyn FnMut(Progress),
) -> Result<Completion<RunResults>, Error> {
    let mut scenario = request.scenario.clone();
    AuthorityTable::set_scope(vec![&mut scenario]);
    let other = counterfactual(request.scenario)?;
    if scenario.organisation.adversary.is_some() {
        // A refusal must come before anything is written.
        without_attack(&scenario)?;
    }
    let request = &RunRequest { scenario: &scenario, ..*request };

    let how = request.how;
    refuse_format(how.format)?;
    let clock = Stopwatch::start();
    let bytes = request.scenario.demand.bytes();
    let pool = Pool::start(how.threads, request.replicates, bytes, stop)?.ordered(how.order);
    let mut plan = Plan::of(request.scenario, request.replicates);
    let identity = Identity { scenario: plan.hash.clone(), point: plan.points[0].id.clone() };
    let mut manifest = Manifest::new(request.scenario, &identity, how.command, request.replicates);
    manifest.record_inputs(&input_copies(request));
    let replicates = ReplicateCount { n: request.replicates, is_given: how.has_given_replicates };
    manifest.dispute_replicates = Some(replicates.of_disputes(request.scenario));
    let mut asked = (how.format, how.raw);

    // This takes as much memory as a run, so it is done where the runs can reuse that.
    let rules = pool.install(|| Rights::of_rules(&[request.scenario]));

    let results = |folder: &Folder, runs, (findings, undrawn), watched| -> Result<_, Error> {
        let differences = other.as_ref().map_or(Ok(Vec::new()), |_| differences(folder))?;
        let recovery = recovery::read(folder, request.scenario)?;
        let honest_differences = honest_effect::read(folder, WITHOUT_HONEST, request.scenario)?;
        let authority = Authority::read(folder, request.scenario)?;
        Ok(RunResults {
            runs,
            findings,
            stages: stages::read(folder)?,
            differences,
            undrawn,
            recovery,
            honest_differences,
            honest_means: read_honest_means(folder.path())?,
            watched,
            rights: rules.with_stored_sides(folder, request.scenario, &authority)?,
            authority,
            attack_differences: honest_effect::read(folder, WITHOUT_ATTACK, request.scenario)?,
        })
    };

    let folder = match Folder::claim(how.out, how.mode, &identity, &manifest)? {
        Claim::Start(folder) => {
            // First of all, so that whatever a crash leaves is known as ours.
            let aside = folder.begin(&mut manifest, &input_copies(request))?;
            watch(Progress::Aside(&aside));
            folder
        }
        Claim::Continue(folder, before) => {
            asked = forms(&folder, &before, asked)?;
            plan = stored::for_writing(&plan, folder.path(), &before)?.into_owned();
            manifest.parts = before.parts;
            manifest.permissions = before.permissions;
            folder
        }
        Claim::Done(folder, manifest) => {
            folder.remove_sidecar()?;
            if how.raw {
                refuse_missing_raw(folder.path())?;
            }
            let runs = manifest.runs;
            let findings = read_back(&folder, request.scenario)?;
            add_parquet(&folder, manifest, how.format, &Axes::new())?;
            return results(&folder, runs, (findings, None), WatchedRuns::default())
                .map(Completion::Already);
        }
    };

    let how = RunOptions { format: asked.0, raw: asked.1, ..how };
    let request = &RunRequest { how, ..*request };
    let mut schedule = Schedule::new(&plan, None);
    // More than are asked for are refused, not cut off.
    let mut is_due = |run: &Run| schedule.accept(run) || schedule.done() == request.replicates;
    let mut rows = Rows::open(folder.path(), sweep::layout(&plan), &mut is_due)?;
    refuse_more(folder.path(), rows.counts().total(), request.replicates)?;
    manifest.begin_part(pool.size(), rows.counts());

    let watched = WatchedRuns::new(request.scenario);
    let mut watch = RunContext { pool: &pool, stop, report: watch, watched };
    let done = write_results(
        request,
        Derived { other: other.as_ref(), rules: &rules },
        &folder,
        &manifest,
        &mut rows,
        &mut schedule,
        &mut watch,
    );
    manifest.undrawn = matches!(done, Ok((_, Some(_))));
    let runs = rows.counts();
    let Some(findings) = conclude(&folder, manifest, &clock, runs, done)? else {
        return Ok(Completion::Stopped(runs));
    };
    results(&folder, runs, findings, watch.watched).map(Completion::Finished)
}

/// What follows from the scenario before any run.
struct Derived<'d> {
    /// The scenario without the rule that its question is about.
    other: Option<&'d Scenario>,
    /// The power balance without its sides.
    rules: &'d Rights,
}

/// Returns the file name and content of the folder's copy of the scenario.
fn input_copies<'r>(request: &'r RunRequest) -> [(&'static str, &'r [u8]); 1] {
    [(SCENARIO, request.scenario.resolved.as_bytes())]
}

/// Simulates the missing runs and writes the tables. Returns the findings, and the error of a plot
/// that failed.
fn write_results(
    request: &RunRequest,
    Derived { other, rules }: Derived,
    folder: &Folder,
    manifest: &Manifest,
    rows: &mut Rows,
    schedule: &mut Schedule,
    watch: &mut RunContext,
) -> Result<(Vec<Finding>, Option<Error>), Halt> {
    let how = request.how;
    let aside = folder.write_manifest_and_inputs(manifest, &input_copies(request))?;
    (watch.report)(Progress::Aside(&aside));

    folder.write(
        "columns.csv",
        &run_columns_csv(request.scenario, &schedule.plan().columns, how.raw),
    )?;

    (watch.report)(Progress::There(rows.counts()));
    run_all(how.limit, &ExistingRows::none(), rows, schedule, watch)?;
    if let Some(other) = other {
        run_counterfactual(request, other, folder, rows, &schedule.plan().columns, watch)?;
        recovery::measure(request, other, folder, watch)?;
    }
    let honest =
        honest_effect::measure(request, other, folder, rows, &schedule.plan().columns, watch)?;

    // Staged runs have no time limit, so there are no more of them than ordinary runs finished.
    let runner = DisputeRunner {
        replicates: ReplicateCount { n: rows.counts().ok, is_given: how.has_given_replicates },
        threads: watch.pool.size(),
        stop: watch.stop,
    };
    rules.clone().with_disputes(&[request.scenario], &runner)?.write(folder)?;

    let plan = schedule.plan();
    let threads = watch.pool.threads();
    let ending = sweep::FinishedSweep {
        folder,
        plan,
        command: how.command,
        threads,
        raw: how.raw,
        plots: how.plots,
    };
    let findings = finish(&ending, rows, schedule.order(), honest.as_ref(), rules)?;
    write_parquet(folder, how.format, &Axes::new())?;
    Ok(findings)
}
