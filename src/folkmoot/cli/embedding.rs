//! What the Python package needs of the command line. It is no part of the library's interface.

use super::reports::form_text::render_grids;
use super::reports::run_summary::{quoted_name, render_alerts};
use super::shipped::{self, FILES, Kind};
use folkmoot_analysis::power::authority_text::Authority;
use folkmoot_analysis::power::{DisputeRunner, ReplicateCount, Rights};
use folkmoot_analysis::report::first_answer::FirstAnswer;
use folkmoot_engine::metrics::id;
use folkmoot_engine::scenario::Scenario;
use std::ffi::OsString;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::OnceLock;
use std::sync::atomic::AtomicBool;

pub use super::run_options::thread_count;

static INVOCATION: OnceLock<Invocation> = OnceLock::new();

/// A command that runs inside another program, whose own arguments and path are not Folkmoot's.
pub struct Invocation {
    /// The command line, without the program's name.
    pub arguments: Vec<OsString>,
    /// An executable that runs Folkmoot's commands, for jobs and Slurm scripts.
    pub program: PathBuf,
    /// Whether a parent process follows the command. Progress, messages and the text of a JSON
    /// answer then go to standard error as JSON lines, and the command stops when standard input
    /// closes.
    pub has_parent: bool,
}

impl Invocation {
    /// Runs the command. It sets state of the whole process, which should end afterwards.
    pub fn run(self) -> ExitCode {
        if INVOCATION.get_or_init(|| self).has_parent {
            super::supervisor::report_to_parent();
        }
        super::main()
    }
}

/// Records the commit that the embedding program was built from.
pub fn record_commit(commit: &'static str) {
    let rustc = env!("FOLKMOOT_RUSTC");
    let target = env!("FOLKMOOT_TARGET");
    super::BUILD.get_or_init(|| super::Build { commit, rustc, target });
}

/// Returns the name, the kind and the question of each shipped scenario and experiment.
pub fn shipped() -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    FILES.iter().filter(|file| file.kind() != Kind::Limits).map(|file| {
        let kind = if file.kind() == Kind::Scenario { "scenario" } else { "experiment" };
        (file.preset.name, kind, file.preset.question())
    })
}

/// Returns the file names and texts of a shipped experiment and its scenarios; empty if there is no
/// such experiment.
pub fn shipped_experiment(name: &str) -> Vec<(String, String)> {
    let experiment = shipped::find_by_name(name).filter(|file| file.kind() == Kind::Experiment);
    let scenarios = experiment.into_iter().flat_map(|it| it.scenarios()).map(|(_, file)| file);
    experiment.into_iter().chain(scenarios).map(|file| (file.file_name(), file.text())).collect()
}

/// Renders the alerts and the grids with which the report of `run` begins. `mean` gives a metric's
/// mean over the runs, which include any attack. Disputes are staged for a report of `n_runs`
/// replicates, a number that the user may have given.
pub fn opening_of_run(
    scenario: &Scenario,
    mean: &dyn Fn(&str) -> Option<f64>,
    n_runs: u64,
    is_given: bool,
    threads: Option<NonZeroUsize>,
) -> String {
    let mut rights = Rights::default();
    if mean(id::FORMAL_POWER_TOP).is_some() {
        let replicates = ReplicateCount { n: n_runs, is_given };
        let threads = super::run_options::thread_count(threads);
        let runner = DisputeRunner { replicates, threads, stop: &AtomicBool::new(false) };
        rights = Rights::measure(&[scenario], &runner).unwrap_or_default();
    }

    let answer = FirstAnswer {
        scenario,
        mean,
        are_honest: scenario.organisation.adversary.is_none(),
        authority: &Authority::of_rules(&[scenario]),
        rights: &rights,
        effects: None,
        habits: "",
    };
    let title = format!("{}\n", quoted_name(scenario));
    title + &render_alerts(&answer) + &render_grids(&answer.grids(false))
}

/// Returns the text of a shipped scenario, as `folkmoot new` writes it.
pub fn shipped_text(name: &str) -> Option<String> {
    shipped::find_by_name(name).filter(|file| file.kind() == Kind::Scenario).map(|file| file.text())
}

/// Returns the command line, without the program's name.
pub(super) fn arguments() -> Vec<OsString> {
    let own = || std::env::args_os().skip(1).collect();
    INVOCATION.get().map_or_else(own, |invocation| invocation.arguments.clone())
}

/// Returns the path that starts Folkmoot again.
pub(super) fn program() -> std::io::Result<PathBuf> {
    INVOCATION.get().map_or_else(std::env::current_exe, |it| Ok(it.program.clone()))
}

pub(super) fn has_parent() -> bool {
    INVOCATION.get().is_some_and(|invocation| invocation.has_parent)
}
