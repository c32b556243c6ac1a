//! Options shared by commands that simulate: threads, existing results and interruptions.

use crate::cli::plot_option::{self, PlotsArgs};
use crate::cli::progress::Bar;
use crate::cli::terminal::environment_variable;
use crate::cli::{Failure, messages};
use folkmoot_runs::Pool;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::{Counts, Format, Mode};
use folkmoot_sweep::execution::{Completion, RunOptions};
use folkmoot_sweep::{SweepRequest, SweepResults, sweep};
use std::num::NonZeroUsize;
use std::path::Path;
use std::process::ExitCode;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

pub(crate) use crate::cli::signals::STOP;

/// Returns the number of threads to use: the number asked for, else the CPUs that Slurm gave the
/// task, else one per core. Slurm's number is read because nothing else may hold the task to it.
/// The result never exceeds the cores, since further threads would wait for each other.
pub fn thread_count(asked: Option<NonZeroUsize>) -> usize {
    let cores = std::thread::available_parallelism().ok();
    let given_by_slurm = || environment_variable("SLURM_CPUS_PER_TASK")?.to_str()?.parse().ok();
    let threads = asked.or_else(given_by_slurm).or(cores).map_or(1, usize::from);
    cores.map_or(threads, |cores| threads.min(cores.into()))
}

/// The command's `--threads`, if it has that option and it was given.
static ASKED_THREADS: OnceLock<NonZeroUsize> = OnceLock::new();

pub(crate) fn record_threads(args: &clap::ArgMatches) {
    if let Ok(Some(threads)) = args.try_get_one::<NonZeroUsize>("threads") {
        ASKED_THREADS.get_or_init(|| *threads);
    }
}

/// Does work whose parallel iterators would otherwise start a thread for each core, such as loading
/// a sweep. It must simulate nothing: runs that it starts would share one thread.
///
/// # Errors
/// When the machine has no thread to spare.
pub(crate) fn on_own_threads<T: Send>(work: impl FnOnce() -> T + Send) -> Result<T, Failure> {
    let pool = Pool::start(thread_count(ASKED_THREADS.get().copied()), u64::MAX, 0.0, &STOP)?;
    Ok(pool.threads().install(work))
}

/// How tables are written.
#[derive(Clone, Copy, Debug, Default, clap::ValueEnum)]
pub(crate) enum FormatArg {
    /// As CSV
    #[default]
    Csv,
    /// As CSV and as Parquet
    Parquet,
}

/// How the values at reporting dates are kept.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
enum SeriesArg {
    /// Their distribution over runs, in series.csv
    #[default]
    Spread,
    /// Also the values of every run, in series_raw.csv; writing it may take longer than the runs
    Raw,
}

/// How a result folder is filled; the same for every verb that fills one.
#[derive(clap::Args)]
pub(crate) struct FolderArgs {
    /// Table format: CSV only, or CSV and Parquet
    #[arg(long, value_enum, default_value_t)]
    pub format: FormatArg,
    /// Which time series to write
    #[arg(long, value_enum, default_value_t)]
    series: SeriesArg,
    #[command(flatten)]
    pub plots: PlotsArgs,
    /// Continue from the results already in the folder
    #[arg(long, conflicts_with = "force")]
    pub resume: bool,
    /// Replace the results in the folder
    #[arg(long)]
    pub force: bool,
}

impl FolderArgs {
    /// Builds the run options from these arguments, with the default number of threads and no time
    /// limit.
    pub(crate) fn how<'a>(&self, command: &'a str, out: &'a Path) -> RunOptions<'a> {
        let mode = match (self.resume, self.force) {
            (true, _) => Mode::Resume,
            (_, true) => Mode::Force,
            _ => Mode::Fresh,
        };
        let format = match self.format {
            FormatArg::Csv => Format::Csv,
            FormatArg::Parquet => Format::Parquet,
        };
        let raw = self.series == SeriesArg::Raw;
        let plots = plot_option::chosen_plots();
        RunOptions {
            threads: thread_count(None),
            format,
            raw,
            mode,
            plots,
            has_given_replicates: false,
            ..RunOptions::new(command, out)
        }
    }
}

/// Who runs, and for how long.
#[derive(clap::Args)]
pub(crate) struct WorkArgs {
    /// Number of threads; results do not depend on it [default: one per core]
    #[arg(long, value_name = "T")]
    pub threads: Option<NonZeroUsize>,
    /// Time limit per run; a run that exceeds it gets a row without values [default: no limit]
    #[arg(long, value_name = "SECONDS", value_parser = parse_seconds)]
    pub time_limit: Option<Duration>,
    #[command(flatten)]
    pub folder_options: FolderArgs,
}

impl WorkArgs {
    /// Builds the run options from these arguments, including the threads and the time limit.
    pub(crate) fn how<'a>(&self, command: &'a str, out: &'a Path) -> RunOptions<'a> {
        RunOptions {
            threads: thread_count(self.threads),
            limit: self.time_limit,
            ..self.folder_options.how(command, out)
        }
    }
}

/// Installs the signal handlers, and silences panics in runs: their messages are reported at the
/// end, not inside the progress bar.
pub(crate) fn install_handlers() {
    crate::cli::signals::install_handlers();
    let usual = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |info| {
        if !IS_CATCHING_PANIC.load(Ordering::Relaxed)
            && std::thread::current().name() != Some("replicate")
        {
            usual(info);
        }
    }));
}

/// Returns the exit code of a command whose output is complete, and warns of its failed runs.
pub(crate) fn exit_code_after(n_failed: u64) -> ExitCode {
    if n_failed == 0 {
        return ExitCode::SUCCESS;
    }

    crate::cli::messages::say(&format!(
        "warning: {} failed, and no figure counts a failed run; `folkmoot run` tells why",
        folkmoot_base::format::count_of(n_failed, "run")
    ));
    ExitCode::from(3)
}

/// Set while `catch_panic` runs, so that the panic hook prints nothing.
static IS_CATCHING_PANIC: AtomicBool = AtomicBool::new(false);

/// Calls `piece` on this thread, and turns a panic into an error.
///
/// # Errors
/// The panic's message, such as that of a broken invariant.
pub(crate) fn catch_panic<T>(piece: impl FnOnce() -> T) -> Result<T, String> {
    IS_CATCHING_PANIC.store(true, Ordering::Relaxed);
    let done = std::panic::catch_unwind(std::panic::AssertUnwindSafe(piece));
    IS_CATCHING_PANIC.store(false, Ordering::Relaxed);
    done.map_err(|payload| folkmoot_runs::panic_message(payload.as_ref()))
}

/// Runs a sweep with a progress bar, and reports failed runs. Also returns whether the folder was
/// already complete.
///
/// # Errors
/// When the sweep fails or is interrupted; `hint` then says how to continue.
pub(crate) fn run_sweep(
    request: &SweepRequest,
    hint: &str,
) -> Result<(SweepResults, bool), Failure> {
    install_handlers();
    let total = request.plan.runs(request.shard);
    let mut bar = Bar::new(total);
    let ended = sweep(request, &STOP, &mut |progress| bar.update(progress));
    bar.end(|point| request.plan.points[point].id.clone(), request.how.out);
    match ended? {
        Completion::Finished(finished) => Ok((finished, false)),
        Completion::Already(finished) => Ok((finished, true)),
        Completion::Stopped(runs) => {
            Err(interrupted(runs.total(), &format!("{total} runs"), request.how.out, hint))
        }
    }
}

/// Returns the hint on how to continue after an interruption.
pub(crate) fn resume_hint(force: bool) -> String {
    format!(
        "to continue, repeat the command with `--resume`{}",
        if force { " instead of `--force`" } else { "" }
    )
}

/// Returns the failure for an interruption after which `there` runs are kept in `out`. `of` words
/// the total, and `hint` says how to continue.
pub(crate) fn interrupted(there: u64, of: &str, out: &Path, hint: &str) -> Failure {
    Failure::interrupted(&format!(
        "interrupted after {there} of {of}, which are kept in {}\nhint: {hint}",
        out.display()
    ))
}

/// Returns the failure for an interruption after which nothing is kept.
pub(crate) fn nothing_written() -> Failure {
    Failure::interrupted("interrupted; nothing was written")
}

/// Tells the user where the results are and why any plots are missing. Returns the exit code, which
/// is 3 if runs failed.
///
/// # Errors
/// When an I/O error kept the plots from being written. The tables are complete even then.
pub(crate) fn report_completion(
    out: &Path,
    was_there: bool,
    runs: &Counts,
    undrawn: Option<Error>,
) -> Result<ExitCode, Failure> {
    messages::say(&format!(
        "{}: {}",
        if was_there { "already complete, nothing to do" } else { "results" },
        out.display()
    ));

    let plots = std::fs::read_dir(out.join("plots"))
        .into_iter()
        .flatten()
        .flatten()
        .map(|entry| entry.path());
    for png in plots.filter(|path| path.extension().is_some_and(|it| it == "png")) {
        super::result_folders::warn_of_lacking_letters(
            &std::fs::read(png.with_extension("svg")).unwrap_or_default(),
        );
    }

    match undrawn {
        None => {}
        Some(error @ Error::Io { .. }) => return Err(error.into()),
        // No hint to resume: drawing would fail in the same way again.
        Some(error @ Error::Picture(_)) => messages::say(&Failure::from(error).as_warning()),
        Some(error @ Error::Refused(_)) => {
            let warning = Failure::from(error).as_warning();
            messages::say(&format!(
                "{warning}; then repeat the command with `--resume` to draw the missing plots"
            ));
        }
    }
    Ok(ExitCode::from(if runs.failed() > 0 { 3 } else { 0 }))
}

/// Reads seconds for `--time-limit`.
///
/// # Errors
/// When the text is not a positive number of seconds.
pub(crate) fn parse_seconds(text: &str) -> Result<Duration, String> {
    let seconds = text.parse::<f64>().ok().filter(|seconds| *seconds > 0.0);
    let limit = seconds.and_then(|seconds| Duration::try_from_secs_f64(seconds).ok());
    limit.ok_or_else(|| "expected seconds above 0, such as `30`".to_owned())
}
