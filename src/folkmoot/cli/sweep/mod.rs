//! `folkmoot sweep`: runs one scenario under many rules and in many worlds, writes a result folder
//! and prints a table.
//!
//! # On a cluster
//!
//! With any scheduler, `sweep --shard I/N` runs shard I of N, and `merge` joins the shards,
//! byte-identical to an unsharded sweep. Each shard has its own subfolder of one `--out` folder, so
//! only the disk is shared. [`CLUSTER_HELP`] has a line for each scheduler; the two below need
//! more.
//!
//! AWS Batch, with a job definition whose image holds folkmoot and mounts a shared file system:
//!
//! ```sh
//! job=$(aws batch submit-job --job-name window --job-queue QUEUE --job-definition FOLKMOOT --array-properties size=40 \
//!   --retry-strategy attempts=3 --query jobId --output text --container-overrides \
//!   '{"command": ["sh", "-c", "folkmoot sweep /data/window.toml --shard env/40 --out /data/window || [ $? -eq 3 ]"]}')
//! aws batch submit-job --job-name window-merge --job-queue QUEUE --job-definition FOLKMOOT --depends-on jobId=$job \
//!   --container-overrides '{"command": ["sh", "-c", "folkmoot merge /data/window || [ $? -eq 3 ]"]}'
//! ```
//!
//! Kubernetes, an indexed job on a volume that all pods may write; then a plain job with
//! `folkmoot merge`:
//!
//! ```yaml
//! apiVersion: batch/v1
//! kind: Job
//! metadata: { name: window }
//! spec:
//!   completions: 40
//!   parallelism: 20
//!   completionMode: Indexed
//!   backoffLimitPerIndex: 3
//!   template:
//!     spec:
//!       restartPolicy: Never
//!       containers:
//!         - name: part
//!           image: YOUR_IMAGE_WITH_FOLKMOOT
//!           command: [sh, -c, "folkmoot sweep /data/window.toml --shard env/40 --out /data/window || [ $? -eq 3 ]"]
//!           volumeMounts: [{ name: data, mountPath: /data }]
//!       volumes: [{ name: data, persistentVolumeClaim: { claimName: YOUR_SHARED_CLAIM } }]
//! ```

mod dry_run;
pub(crate) mod execution;
mod forward;
pub(crate) mod notices;
mod shard;
mod slurm;
mod text;

use super::command_line::{Line, file_name};
use super::run_options::{self, WorkArgs};
use super::scenario::Edit;
use super::{EXIT_CODES, Failure, Output, messages};
use crate::report::DryRunReport;
use folkmoot_engine::scenario::{MOST_RUNS, Scenario, portable};
use folkmoot_runs::Stopwatch;
use folkmoot_runs::folder::{Mode, SHARDS, refuse_format};
use folkmoot_runs::plan::{Overrides, Plan, Shard, is_experiment};
use folkmoot_sweep::SweepRequest;
use folkmoot_sweep::execution::RunOptions;
use folkmoot_workbench::edit::{TextFile, apply};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot sweep partnership.toml --vary exit --replicates 8   or veto, quorum, capture
  folkmoot sweep partnership.toml --vary 'people.core.count=[3, 6]' --replicates 8
  folkmoot new --experiment window.toml   an experiment to start from
  folkmoot sweep window.toml --dry-run    points, runs, time and disk; runs nothing
  folkmoot sweep window.toml
  folkmoot sweep window.toml --resume     continue after an interruption or added values
  folkmoot sweep window.toml --replicates 100 --resume
  folkmoot sweep window.toml --shard 0/2 --out parts   one half, for a cluster
  folkmoot sweep window.toml --shard 1/2 --out parts   the other half
  folkmoot merge parts                    combine the shards

With --vary, the file is a scenario. The command finds the rule in it, and drafts an experiment with
a control and the present values. The result folder keeps that as experiment.toml, beside
scenario.toml. To change the draft, copy both files to another folder: in the result folder, an edit
counts as damage. The copied scenario no longer follows your own scenario file.

An experiment names a scenario and the axes to vary: [levers] are what designers choose, and
[worlds] are uncertain inputs that nobody controls. Every setting of the levers is run in every
world, with common random numbers for each replicate. `folkmoot rules experiment` lists the keys of
the file, the forms of an axis and the designs.

The report depends on the experiment. A Morris or Saltelli design reports what each metric depends
on, like `folkmoot sensitivity`. `cases = \"drained_share > 15%\"` reports where that condition holds,
like `discover`. `baseline = { window = \"72 hours\" }` reports differences from that setting, like
`summarize`. Otherwise the report says how much each metric changes, and under which settings.

The result folder contains points.csv, runs.csv (a row per run), summary.csv (a row per point and
metric), columns.csv, a plot over the levers, and copies of the experiment and scenario that
reproduce the results. With `report_every = \"30 days\"` in the experiment, series.csv has the time
series of the reported metrics for each point; --series raw adds those of every run in
series_raw.csv. To extend a finished sweep, add values or replicates and use --resume; existing rows
do not change. `folkmoot summarize`, `plot` and `discover` analyse the tables.

A run that fails (it violates an invariant, has a value that is not a number, or takes longer than
--time-limit) gets a row with its status; `folkmoot replay RUN_ID` reproduces it. Once the sweep is
complete, --resume repeats the runs that timed out.

With --json: {experiment, scenario, seed, model_version, runs, runs_failed, value_unit,
  points: [{point, axes: {path: value}, metrics: {id: {n, mean, sd, low, high, method}}}]};
  with --dry-run
  {experiment, points, runs, seconds, longer, bytes, summary_bytes, dispute_runs}, where `longer`
  means that a pilot run did not finish in two seconds, so the time is a lower bound; or
  {error: {place, found, expected, hint}}.

On a cluster, use --shard or --slurm, then `folkmoot merge`; see `folkmoot sweep --help`.";

/// The instructions for clusters, which `--help` shows and `-h` does not.
const CLUSTER_HELP: &str = "\
Running on a cluster
  With any job scheduler, --shard I/N runs shard I of N, counted from 0, and `folkmoot merge`
  combines the shards. The result is byte for byte that of an unsharded sweep. All shards share one
  --out folder. To recover a lost shard, repeat its command: it continues where it stopped, or exits
  at once if it had finished. --shard env/N takes I from the first that is set of HQ_TASK_ID
  (HyperQueue), SLURM_ARRAY_TASK_ID, JOB_COMPLETION_INDEX (Kubernetes) and
  AWS_BATCH_JOB_ARRAY_INDEX. N must always be given, because a scheduler's task count changes when
  only some shards are resubmitted. Exit code 3 means that some runs failed but the shard is
  complete: have the scheduler treat it as success.

  Slurm
    folkmoot sweep window.toml --slurm 40 --slurm-time 12:00:00
    writes window.sbatch and window-merge.sbatch and prints the line that submits both. The jobs
    get every other option; --threads becomes --cpus-per-task. If a task fails or runs out of
    time, the merge is cancelled: submit both again with the same line.
  GNU parallel
    seq 0 39 | parallel --retries 3 \\
      'folkmoot sweep window.toml --shard {}/40 --threads 1 || [ $? -eq 3 ]'
    folkmoot merge output/window
  HyperQueue
    hq submit --array 0-39 --cpus 1 --wait \\
      sh -c 'folkmoot sweep window.toml --shard env/40 --threads 1 || [ $? -eq 3 ]'
    folkmoot merge output/window
  AWS Batch
    aws batch submit-job ... --array-properties size=40 --container-overrides \\
      '{\"command\": [\"sh\", \"-c\",
      \"folkmoot sweep /data/window.toml --shard env/40 --out /data/window || [ $? -eq 3 ]\"]}'
    then a job with --depends-on that runs `folkmoot merge /data/window`
  Kubernetes
    a Job with `completionMode: Indexed` and `completions: 40` on a shared volume, with
      command: [sh, -c,
        \"folkmoot sweep /data/window.toml --shard env/40 --out /data/window || [ $? -eq 3 ]\"]
    then a Job that runs `folkmoot merge /data/window`
";

/// Run a scenario over many settings of its rules and uncertain inputs
#[derive(clap::Args)]
#[command(after_help = format!("{EXAMPLES}\n\n{EXIT_CODES}"))]
#[command(after_long_help = format!("{EXAMPLES}\n\n{EXIT_CODES}\n\n{CLUSTER_HELP}"))]
pub(crate) struct Args {
    /// The experiment file, or a scenario with --vary
    experiment: PathBuf,
    /// What to vary in a scenario: one of veto, quorum, exit and capture, and any number of keys
    #[arg(long, value_name = "RULE|PATH=AXIS")]
    vary: Vec<String>,
    /// With --vary: override the scenario value at a dotted path; may be repeated
    #[arg(long, value_name = "PATH=VALUE", value_parser = super::scenario::edit, requires = "vary")]
    set: Vec<Edit>,
    /// Replicates of each design point [default: from the experiment]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=MOST_RUNS))]
    replicates: Option<u64>,
    /// Random seed [default: from the experiment, otherwise from the scenario]
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Take the attack out of every design point
    #[arg(long)]
    honest: bool,
    /// Result folder [default: output/EXPERIMENT, or output/SCENARIO-RULE]
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    #[command(flatten)]
    running: WorkArgs,
    /// Run shard I of N, counted from 0, into its own subfolder of the result folder
    #[arg(long, value_name = "I/N", value_parser = shard::parse)]
    shard: Option<Shard>,
    /// Write Slurm scripts for N shards and their merge, instead of running
    #[arg(long, value_name = "N", conflicts_with_all = ["shard", "resume", "json"], value_parser = clap::value_parser!(u64).range(1..=1000))]
    slurm: Option<u64>,
    /// Time limit of each Slurm job, in the format of `sbatch --time` [default: 04:00:00]
    #[arg(long, value_name = "TIME", requires = "slurm", conflicts_with_all = ["shard", "resume", "json", "dry_run"], value_parser = slurm::time)]
    slurm_time: Option<String>,
    /// Show what would be run, and estimate the time
    #[arg(long, conflicts_with_all = ["resume", "force", "shard", "slurm"])]
    dry_run: bool,
    /// Print one JSON object instead of text
    #[arg(long)]
    pub json: bool,
}

/// Runs `folkmoot sweep`: the whole sweep or one shard. With `--dry-run` it only estimates, and
/// with `--slurm` it only writes scripts.
///
/// # Errors
/// What is wrong with the experiment, its scenario, a point, the folder or the machine.
pub(crate) fn run(args: &Args) -> Result<ExitCode, Failure> {
    let clock = Stopwatch::start();
    let plan = run_options::on_own_threads(|| load_plan(args))??;
    let loading_time = clock.elapsed();
    super::scenario::warn(&plan.warnings);
    execution::check_cases(&plan, &args.experiment)?;
    if args.dry_run || args.slurm.is_some() {
        notices::report_caveats(&plan, false)?;
    }

    if args.dry_run {
        let threads = run_options::thread_count(args.running.threads);
        let mut report = DryRunReport::new(&plan, threads);
        // With few replicates, loading a point takes as long as running it.
        report.estimate.seconds += loading_time.as_secs_f64();
        Output::new(args.json, || dry_run::render(&plan, threads, &report.estimate), || &report)
            .print()?;
        return Ok(ExitCode::SUCCESS);
    }
    let whole = args.out.clone().unwrap_or_else(|| Path::new("output").join(&plan.name));
    match folkmoot_sweep::ensure_shards_of_current_model(&whole) {
        Err(_) if args.running.folder_options.force => {
            messages::say(
                "warning: this folder has shards from another model version; run all of them again before `merge`",
            );
        }
        checked => checked?,
    }
    if let Some(parts) = args.slurm {
        // What would make every job fail is reported now, and not after a wait in the queue.
        let how = args.running.how("", &whole);
        execution::ensure_series(&plan, how.raw)?;
        refuse_format(how.format)?;
        folkmoot_sweep::refuse_other_numbers(&whole, Shard { number: 0, of: parts })?;
        slurm::write(args, &plan.name, &whole, parts)?;
        return Ok(ExitCode::SUCCESS);
    }
    if let Some(shard) = args.shard {
        folkmoot_sweep::refuse_other_numbers(&whole, shard)?;
    }
    let out = args.shard.map_or(whole.clone(), |shard| whole.join(SHARDS).join(shard.folder()));
    let command = Line::sweep(&file_name(&args.experiment), args.seed, args.replicates)
        .sets(&args.set)
        .option("--vary", &args.vary)
        .flag("--honest", args.honest)
        .0;
    let has_given_replicates = args.replicates.is_some();
    let how = RunOptions { has_given_replicates, ..args.running.how(&command, &out) };
    // Repeating the command of a lost shard continues that shard.
    let mode =
        if args.shard.is_some() && how.mode == Mode::Fresh { Mode::Resume } else { how.mode };
    let request = SweepRequest {
        plan: &plan,
        shard: args.shard,
        parts: None,
        how: RunOptions { mode, ..how },
    };
    let again = Line::sweep(&args.experiment.to_string_lossy(), args.seed, args.replicates)
        .sets(&args.set)
        .option("--vary", &args.vary)
        .flag("--honest", args.honest)
        .out(args.out.as_deref())
        .0;
    execution::execute(&request, args.json, &again)
}

fn load_plan(args: &Args) -> Result<Plan, Failure> {
    let overrides = Overrides { seed: args.seed, replicates: args.replicates };
    if !args.vary.is_empty() {
        let edited = edited_scenario(&args.experiment, &args.set)?;
        return Ok(folkmoot_sweep::vary(
            &args.experiment,
            edited,
            &args.vary,
            overrides,
            args.honest,
        )?);
    }

    let load = if args.honest { Plan::load_honest } else { Plan::load };
    Ok(load(&args.experiment, overrides)?)
}

/// Returns the text of a scenario after `--set`, with its tables of members written out; `None`
/// without an edit, and for an experiment.
fn edited_scenario(file: &Path, edits: &[Edit]) -> Result<Option<String>, Failure> {
    if edits.is_empty() || is_experiment(file) {
        return Ok(None);
    }

    // Errors in an edit point at the command line only this way.
    let (scenario, _) = Scenario::load_with(file, edits)?;
    let text = apply(&file.display().to_string(), &TextFile::read(file)?.text, edits)?;
    Ok(Some(portable(&text, &scenario.resolved)))
}
