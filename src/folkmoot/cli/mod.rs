//! The command line: one file or folder per command, named after the command.
//!
//! Start with `main` and the `verbs!` list below. Each command's module has an `Args` struct, whose
//! docs are its help, and a `run` function. Typically `run` loads the scenarios, calls a study,
//! gathers the result in a type of `crate::report`, and hands that to an `Output`, which prints
//! text or JSON and writes any files. An error travels up as a `Failure`, which decides the message
//! and the exit code. `check.rs` is a short example. A new command also needs a group in
//! `arguments/help.rs`.
//!
//! Shared code is in `arguments` (options, loading, usage errors), `reports` (text) and `terminal`
//! (output, progress, signals, failures). The commands on voting records are in `records`.
//! `shipped` holds the embedded scenarios, and `embedding` the entry points of the Python package.
//!
//! Data goes to standard output, and messages go to standard error.
//!
//! Exit codes: 0 success, 1 failure, 2 invalid input, 3 some runs failed and the rest are complete,
//! 4 a limit of `stress --gate` is not met, 130 interrupted and resumable.

mod arguments;
mod brief;
mod check;
mod compare;
mod completions;
mod discover;
mod edit;
pub mod embedding;
mod explain;
mod key_examples;
mod library;
mod man;
mod merge;
mod metrics;
mod new;
mod plot;
mod power;
mod printing;
mod records;
mod replay;
mod reports;
mod rules;
mod run;
mod sensitivity;
mod serve;
mod shipped;
mod stress;
mod summarize;
mod sweep;
mod take_home;
mod terminal;
mod trace;
mod validate;
mod verify;

use crate::report::{command_line, number_format};
use arguments::new_files::NewFiles;
use arguments::{
    help, plot_option, result_folders, run_options, scenario, short_help, usage_errors, variant,
};
use clap::error::ErrorKind;
use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use failure::Failure;
use folkmoot_runs::MODEL_VERSION;
use folkmoot_runs::folder::{BUILD, Build};
use output::Output;
use records::{backtest, fit, import, recount};
use reports::{balance_text, habits_text, run_summary, run_text, stage_table, trace_text};
use std::ffi::OsString;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;
use std::process::{ExitCode, Termination};
use std::sync::LazyLock;
use terminal::{failure, messages, output, progress, signals, supervisor};

const EXAMPLES: &str = "\
Examples:
  folkmoot serve                     the workbench, in a browser
  folkmoot new partnership           write a scenario file to start from
  folkmoot run partnership.toml      simulate it: who holds power, and how much gets done
  folkmoot new board_approval        a second rule set; `folkmoot new --list` shows all of them
  folkmoot compare partnership.toml board_approval.toml   both, with the same random numbers
  folkmoot stress partnership.toml                        who could take the money, and a remedy
  folkmoot sweep partnership.toml --vary exit             try many settings of a rule
  folkmoot sensitivity partnership.toml --rules           search for better rules";

/// The note on exit codes, shown below the main help and the help of commands that simulate many
/// runs.
const EXIT_CODES: &str = "\
Exit codes: 0 success, 1 failure, 2 invalid arguments or input,
3 some runs failed and the rest are complete, 130 interrupted (continue with `--resume`).";

/// The exit code that only `stress` has.
const GATE_EXIT_CODE: &str =
    "`stress --gate` exits with 4 when a limit is exceeded or cannot be shown to hold.";

/// Simulate a governance rule set before you adopt it.
#[derive(Parser)]
#[command(name = "folkmoot", version, after_help = format!("{EXAMPLES}\n\n{EXIT_CODES}\n{GATE_EXIT_CODE}"), max_term_width = 100)]
struct CommandLine {
    #[command(subcommand)]
    verb: Verb,
}

/// The commands, each also listed in a group of `help.rs`. The module of each has its `Args` and a
/// `run` that takes them.
macro_rules! verbs {
    ($($verb:ident: $module:ident,)*) => {
        #[derive(Subcommand)]
        enum Verb {
            $($verb($module::Args),)*
        }

        impl Verb {
            fn run(&self) -> Result<ExitCode, Failure> {
                match self {
                    $(Verb::$verb(args) => $module::run(args).map(Termination::report),)*
                }
            }
        }
    };
}

verbs! {
    New: new,
    Serve: serve,
    Edit: edit,
    Rules: rules,
    Check: check,
    Explain: explain,
    Run: run,
    Sweep: sweep,
    Merge: merge,
    Replay: replay,
    Verify: verify,
    Sensitivity: sensitivity,
    Summarize: summarize,
    Discover: discover,
    Plot: plot,
    Metrics: metrics,
    Power: power,
    Trace: trace,
    Compare: compare,
    Stress: stress,
    Brief: brief,
    Import: import,
    Recount: recount,
    Fit: fit,
    Backtest: backtest,
    Validate: validate,
    Completions: completions,
    Man: man,
}

/// The exit code for invalid arguments or input.
const BAD_REQUEST_EXIT_CODE: u8 = 2;

/// Parses the command line, runs the command, and returns the process's exit code.
pub fn main() -> ExitCode {
    // The `folkmoot` program has already set the commit of its checkout; this is for other callers.
    embedding::record_commit(env!("FOLKMOOT_PACKAGED_COMMIT"));
    match parse_command_line() {
        Ok((verb, json)) => {
            let run = || folkmoot_runs::with_shared_threads(|| verb.run());
            report_panic(|| run().unwrap_or_else(|failure| failure.report(json)))
        }
        Err(error) => report_parse_error(&error),
    }
}

/// Runs a command, and prints the message of its panic. No hook has printed one that began on a
/// thread of a pool.
fn report_panic(command: impl FnOnce() -> ExitCode) -> ExitCode {
    catch_unwind(AssertUnwindSafe(command)).unwrap_or_else(|panic| {
        let message = folkmoot_runs::panic_message(panic.as_ref());
        messages::say(&format!(
            "error: {message}\nhint: this is a bug in Folkmoot; please report it with the command and its files"
        ));
        ExitCode::from(101)
    })
}

/// Parses the command line, and returns the command and whether `--json` was given.
fn parse_command_line() -> Result<(Verb, bool), clap::Error> {
    let arguments = embedding::arguments();
    let program = CommandLine::command().version(version_text());
    let command = if short_help::is_wanted(&arguments) {
        short_help::shorten(program)
    } else {
        help::group_commands(program)
    };
    let line = command.try_get_matches_from(["folkmoot".into()].into_iter().chain(arguments))?;
    if let Some((_, args)) = line.subcommand() {
        plot_option::record_choice(args);
        run_options::record_threads(args);
    }
    let json = line
        .subcommand()
        .is_some_and(|(_, args)| matches!(args.try_get_one::<bool>("json"), Ok(Some(true))));
    Ok((CommandLine::from_arg_matches(&line)?.verb, json))
}

/// Returns what `--version` prints after the program's name.
fn version_text() -> &'static str {
    static VERSION_TEXT: LazyLock<String> = LazyLock::new(|| {
        let commit = BUILD.get().map_or("unknown", |build| build.commit);
        format!("{} (model version {MODEL_VERSION}, commit {commit})", env!("CARGO_PKG_VERSION"))
    });
    &VERSION_TEXT
}

/// Builds a command's arguments as if it had been called with `options` on `folder`, so that all
/// other options have their defaults.
fn default_args<A: clap::Args, O: Into<OsString>>(
    options: impl IntoIterator<Item = O>,
    folder: &Path,
) -> A {
    let line = options.into_iter().map(Into::<OsString>::into).chain(["--".into(), folder.into()]);
    let verb = A::augment_args(clap::Command::new("usual").no_binary_name(true));
    verb.try_get_matches_from(line)
        .and_then(|found| A::from_arg_matches(&found))
        .expect("a folder and known options are enough")
}

/// Prints the help, the version or a usage error, all of which clap returns as errors, and returns
/// the exit code.
fn report_parse_error(error: &clap::Error) -> ExitCode {
    if error.use_stderr() && error.kind() != ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand {
        let verb = embedding::arguments()
            .into_iter()
            .next()
            .and_then(|word| word.into_string().ok())
            .filter(|word| !word.starts_with('-'));
        return usage_errors::failure(error, verb.as_deref())
            .report(embedding::arguments().iter().any(|arg| arg == "--json"));
    }
    // A closed pipe is the reader's way of having seen enough.
    let _ = error.print();
    ExitCode::from(u8::try_from(error.exit_code()).unwrap_or(BAD_REQUEST_EXIT_CODE))
}
