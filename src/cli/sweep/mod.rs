//! `folkmoot sweep`: one scenario under many rules and in many worlds, a result folder and a table in plain words.
//!
//! # Past one machine
//!
//! Whatever engine deals out jobs, there are two verbs: `sweep --shard I/N` runs part I of N, and `merge` puts the parts together
//! to the bytes of the sweep in one go. All parts share one `--out` folder and each holds a folder of its own in it, so nothing is
//! shared but the disk. [`CLUSTERS`] has a line for each engine; for two of them it takes more than a line.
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
//! Kubernetes, an indexed job on a volume that all pods may write; then a plain job with `folkmoot merge`:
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

mod dry;
mod ending;
mod forward;
mod json;
mod shard;
mod slurm;
mod words;

use super::conducting::{self, STOP, WorkArgs};
use super::line::Line;
use super::progress::Bar;
use super::{EXIT_CODES, Failure, Output, talk};
use crate::experiment::sweep::{self, SweepRequest, SweepResults};
use crate::experiment::{Conclusion, How};
use crate::folder::{Mode, SHARDS, refuse_format};
use crate::plan::{Instead, Plan, Shard};
use crate::scenario::MOST_RUNS;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot new --experiment window.toml   an experiment to start from
  folkmoot sweep window.toml --dry-run    points, runs, time and disk; runs nothing
  folkmoot sweep window.toml
  folkmoot sweep window.toml --resume     continue after an interruption or added values
  folkmoot sweep window.toml --replicates 100 --resume
  folkmoot sweep window.toml --shard 0/2 --out parts   one half, for a cluster
  folkmoot sweep window.toml --shard 1/2 --out parts   the other half
  folkmoot merge parts                    put the parts together

An experiment names a scenario and axes: [levers], what designers choose, and [worlds], what
nobody controls. An axis is a dotted path and a list of values (tables and lists too), a range
{ from = 1, to = 5, step = 2 } or a law { uniform = [0.1, 0.6] }. A bound of a range or of a uniform
law may be an axis above it in the same table, by its path or the end of it: { from = 1, to =
\"partners.count\", step = 1 }, { uniform = [0.1, \"core.context\"] }. Each of the two tables has a
design: \"grid\" (the default), \"zip\", { table = \"points.csv\" }, or one that samples:
{ random = { samples = 64 } }, latin_hypercube, sobol, saltelli alike, { morris = { walks = 10 } }.
Every setting of the levers meets every world, and replicate r has the same dice everywhere.
`replicates` is a number, or { min = 50, max = 1000, until = { metric = \"captured\",
half_width = 0.05 } }, which runs each point until its interval is short twice in a row.

It ends in the answer: of walks and samples what each metric depends on, as `folkmoot sensitivity` tells;
with `cases = \"drained_share > 15%\"` in the experiment where that happens, as `discover`; with `baseline =
{ window = \"72 hours\" }` what differs from that setting, as `summarize`; else which setting is best.

The folder holds points.csv, runs.csv (a row per run), summary.csv (a row per point and metric),
columns.csv, a picture over the levers, and copies of experiment and scenario that give it again.
With `report_every = \"30 days\"` in the experiment also series.csv: how the metrics that it reports go
over time, point by point; and with --series raw that of every run in series_raw.csv.
A finished sweep can be extended: more values or replicates with --resume change no row.
`folkmoot summarize`, `plot` and `discover` say what its tables hold.

A run that fails (it breaks an invariant, has a value that is not a number, or takes longer than
--time-limit) is a row with its status; `folkmoot replay RUN_ID` makes it again. Runs that ran out of
time are run again by --resume once the sweep is complete.

With --json: {experiment, scenario, seed, model_version, runs, runs_failed, points: [{point,
  axes: {path: value}, metrics: {id: {n, mean, sd, low, high, method}}}]}; with --dry-run
  {experiment, points, runs, seconds, longer, bytes}, where `longer` says that a run was tried for two
  seconds in vain, so that all take more; or {error: {place, found, expected, hint}}.

Past one machine: --shard, --slurm and `folkmoot merge`; `folkmoot sweep --help` says how.";

/// For `--help` alone.
const CLUSTERS: &str = "\
Past one machine
  Whatever deals out jobs, there are two verbs: --shard I/N runs part I of N, from 0, and `folkmoot merge`
  puts the parts together to the bytes of the sweep in one go. All parts share one --out folder. A part
  that was lost is run again by the same line: it goes on where it was; once finished it ends at once.
  --shard env/N takes I from SLURM_ARRAY_TASK_ID, JOB_COMPLETION_INDEX (Kubernetes),
  AWS_BATCH_JOB_ARRAY_INDEX or HQ_TASK_ID (HyperQueue), the first that is set. N is always said: what
  engines count changes when two lost parts are run again. Exit code 3 means that some runs failed and
  the part is complete: let the engine take it for success.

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

/// Run a scenario under many rules and in many worlds
#[derive(clap::Args)]
#[command(after_help = format!("{EXAMPLES}\n\n{EXIT_CODES}"))]
#[command(after_long_help = format!("{EXAMPLES}\n\n{EXIT_CODES}\n\n{CLUSTERS}"))]
pub struct Args {
    /// The experiment file
    experiment: PathBuf,
    /// Replicates of each point [default: what the experiment says]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=MOST_RUNS))]
    replicates: Option<u64>,
    /// Root of all randomness [default: what the experiment says, else the scenario]
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Result folder [default: output/ and the experiment's name]
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    #[command(flatten)]
    running: WorkArgs,
    /// Run one part of N, from 0, into a folder of its own below the result folder
    #[arg(long, value_name = "I/N", value_parser = shard::parse)]
    shard: Option<Shard>,
    /// Write Slurm scripts for N parts, and for the merge after them, instead of running
    #[arg(long, value_name = "N", conflicts_with_all = ["shard", "resume", "json"], value_parser = clap::value_parser!(u64).range(1..=1000))]
    slurm: Option<u64>,
    /// Time limit of each Slurm job, as `sbatch --time` takes it [default: 04:00:00]
    #[arg(long, value_name = "TIME", requires = "slurm", conflicts_with_all = ["shard", "resume", "json", "dry_run"], value_parser = slurm::time)]
    slurm_time: Option<String>,
    /// Say what would be run, and how long it would take
    #[arg(long, conflicts_with_all = ["resume", "force", "shard", "slurm"])]
    dry_run: bool,
    /// Print one JSON object instead of words
    #[arg(long)]
    pub json: bool,
}

/// Runs it.
///
/// # Errors
/// What is wrong with the experiment, its scenario, a point, the folder or the machine.
pub fn run(args: &Args) -> Result<ExitCode, Failure> {
    let plan = Plan::load(&args.experiment, Instead { seed: args.seed, replicates: args.replicates })?;
    super::scenario::warn(&plan.warnings);
    ending::foresee(&plan, &args.experiment)?;
    if args.dry_run {
        return dry::tell(&plan, args.running.threads(), args.json);
    }
    let whole = args.out.clone().unwrap_or_else(|| Path::new("output").join(&plan.name));
    match sweep::ensure_shards_of_current_model(&whole) {
        Err(_) if args.running.filling.force => {
            super::talk::say("warning: this folder has shards of another model; `merge` needs all of them to be run again");
        }
        checked => checked?,
    }
    if let Some(parts) = args.slurm {
        // What would make every job fail is reported now, and not after a wait in the queue.
        let how = args.running.how("", &whole);
        ensure_series(&plan, how.raw)?;
        refuse_format(how.format)?;
        sweep::refuse_other_numbers(&whole, Shard { number: 0, of: parts })?;
        slurm::write(args, &plan.name, &whole, parts)?;
        return Ok(ExitCode::SUCCESS);
    }
    if let Some(shard) = args.shard {
        sweep::refuse_other_numbers(&whole, shard)?;
    }
    let out = args.shard.map_or(whole.clone(), |shard| whole.join(SHARDS).join(shard.folder()));
    let file = args.experiment.file_name().unwrap_or_default().to_string_lossy();
    let command = line(&file, args.seed, args.replicates).0;
    let how = args.running.how(&command, &out);
    // A part that was lost is run again by the same line.
    let mode = if args.shard.is_some() && how.mode == Mode::Fresh { Mode::Resume } else { how.mode };
    let request = SweepRequest { plan: &plan, shard: args.shard, parts: None, how: How { mode, ..how } };
    let typed = args.experiment.to_string_lossy();
    let again = line(&typed, args.seed, args.replicates).out(args.out.as_deref()).0;
    conduct(&request, args.json, &again)
}

/// Rejects `--series raw` for an experiment without reporting dates.
fn ensure_series(plan: &Plan, raw: bool) -> Result<(), Failure> {
    if raw && plan.dated.is_empty() {
        let hint = "say `report_every = \"30 days\"` at the top of the experiment, or leave `--series` out";
        return Err(Failure::wrong("--series raw", "an experiment without reporting dates", "one with `report_every`", hint));
    }
    Ok(())
}

/// Runs a request to its end and tells of it; `again` is the line to paste.
pub fn conduct(request: &SweepRequest, json: bool, again: &str) -> Result<ExitCode, Failure> {
    ensure_series(request.plan, request.how.raw)?;
    let hint = conducting::way_on(request.how.mode == Mode::Force);
    let (mut finished, already) = to_end(request, &hint)?;
    let in_words = match &finished.told {
        Some(told) => ending::tell(request.plan, (told, &finished), request.how.out, again)?,
        // What a part holds is told by `merge`.
        None => String::new(),
    };
    let model = request.parts.map_or_else(|| request.plan.model_version.clone(), |parts| parts.manifest().model_label());
    Output::of(json, || in_words, || json::object(request.plan, &finished, &model)).print()?;
    let undrawn = finished.told.as_mut().and_then(|told| told.undrawn.take());
    let code = conducting::complete(request.how.out, already, &finished.runs, undrawn)?;
    if request.shard.is_some() {
        talk::say("hint: `folkmoot merge` puts the parts together once all are there");
    }
    Ok(code)
}

/// Runs a request to its end with a bar, and tells what became of failed runs. Gives whether all had been there before;
/// `hint` says how it goes on after an interruption.
pub fn to_end(request: &SweepRequest, hint: &str) -> Result<(SweepResults, bool), Failure> {
    conducting::begin();
    let plan = request.plan;
    let mut bar = Bar::new(plan.runs(request.shard));
    let ended = sweep::sweep(request, &STOP, &mut |progress| bar.see(progress));
    bar.end(|point| plan.points[point].id.clone(), request.how.out);
    match ended? {
        Conclusion::Finished(finished) => Ok((finished, false)),
        Conclusion::Already(finished) => Ok((finished, true)),
        Conclusion::Stopped(runs) => {
            let all = format!("{} runs", plan.runs(request.shard));
            Err(conducting::interrupted(runs.total(), &all, request.how.out, hint))
        }
    }
}

/// The command that gives the same results: no threads, no folder, no part.
pub fn line(file: &str, seed: Option<u64>, replicates: Option<u64>) -> Line {
    Line::of("sweep").words([file]).option("--seed", seed).option("--replicates", replicates)
}
