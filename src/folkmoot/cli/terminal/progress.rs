//! The progress bar (terminal only: done, failed, rate and time left) and the report of failed
//! runs.

use crate::cli::{messages, result_folders, supervisor};
use crate::report::replay;
use folkmoot_runs::batches::{Batch, with_observer};
use folkmoot_runs::{Status, run_id};
use folkmoot_sweep::execution::Progress;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use std::io::IsTerminal;
use std::path::Path;
use std::sync::Once;
use std::time::Duration;

/// The most failed runs that are listed one by one.
const MAX_LISTED_FAILURES: usize = 3;

/// How long work must last to count as slow. The number of runs would not tell, because a run of a
/// large organisation takes as long as thousands of a small one.
const LONG_WAIT: Duration = Duration::from_secs(2);

/// A progress bar for runs, which also collects the failed runs to report at the end.
pub(crate) struct Bar {
    bar: ProgressBar,
    n_failed_runs: u64,
    listed_failures: Vec<(usize, u64, Status, String)>,
    /// Runs of a point that is too large, beside the one that is listed.
    n_unlisted_oversized: u64,
}

impl Bar {
    /// Creates a bar for a total of `runs` runs.
    pub(crate) fn new(runs: u64) -> Bar {
        let bar = new_bar(
            runs,
            "{bar:20} {human_pos} of {human_len} runs, {msg} failed, {per_sec}, {eta} left",
            "0",
        );
        Bar { bar, n_failed_runs: 0, listed_failures: Vec::new(), n_unlisted_oversized: 0 }
    }

    /// Returns a handle to the bar itself.
    pub(crate) fn handle(&self) -> ProgressBar {
        self.bar.clone()
    }

    /// Advances the bar by a progress event, and records a failed run.
    pub(crate) fn update(&mut self, progress: Progress) {
        match progress {
            Progress::There(counts) => {
                self.n_failed_runs = counts.failed();
                self.bar.set_position(counts.total());
                self.bar.reset_eta();
                self.bar.set_message(self.n_failed_runs.to_string());
            }
            Progress::Aside(paths) => self.bar.suspend(|| result_folders::report_set_aside(paths)),
            Progress::Without => self.bar.inc(1),
            Progress::New(run) => {
                self.bar.inc(1);
                if run.status != Status::Ok {
                    self.n_failed_runs += 1;
                    self.bar.set_message(self.n_failed_runs.to_string());

                    let is_listed = |listed: &(usize, u64, Status, String)| {
                        (listed.0, listed.2) == (run.point, Status::TooLarge)
                    };
                    if self.listed_failures.iter().any(is_listed) {
                        self.n_unlisted_oversized += 1;
                    } else if self.listed_failures.len() < MAX_LISTED_FAILURES {
                        self.listed_failures.push((
                            run.point,
                            run.replicate,
                            run.status,
                            run.note.clone(),
                        ));
                    }
                }
            }
        }
    }

    /// Clears the bar, and reports the failed runs with the commands that reproduce them.
    /// `point_id` gives the id of a design point from its index.
    pub(crate) fn end(self, point_id: impl Fn(usize) -> String, folder: &Path) {
        self.bar.finish_and_clear();
        for (point, replicate, status, note) in &self.listed_failures {
            if *status == Status::TooLarge {
                // No command is offered: a replay would be just as large.
                messages::say(&format!("warning: a design point was skipped: {note}"));
                continue;
            }
            messages::say(&format!("warning: replicate {replicate} {}: {note}", status.word()));
            messages::say(&format!(
                "  to reproduce: {}",
                replay::replay_command(&run_id(&point_id(*point), *replicate), folder)
            ));
        }
        let unlisted = self
            .n_failed_runs
            .saturating_sub(self.listed_failures.len() as u64 + self.n_unlisted_oversized);
        if unlisted > 0 {
            messages::say(&format!(
                "warning: {unlisted} more runs failed; `status` in `runs.csv` shows which, and `folkmoot replay RUN_ID` reruns one"
            ));
        }
    }
}

/// Creates a plain progress bar for `all` replicates, of which `done` are finished.
pub(crate) fn replicate_bar(all: u64, done: u64) -> ProgressBar {
    let bar = new_bar(all, PROGRESS_BAR_TEMPLATE, "runs");
    bar.set_position(done);
    bar.reset_eta();
    bar
}

/// Creates a progress bar for a number of runs that is only an estimate.
pub(crate) fn approximate_bar(runs: u64) -> ProgressBar {
    new_bar(runs, "{bar:20} {human_pos} of about {human_len} {msg}, {eta} left", "runs")
}

/// Sets the position of an [`approximate_bar`]. An estimate that has proved too low is raised.
pub(crate) fn advance_approximate(bar: &ProgressBar, n_done: u64) {
    bar.set_length(bar.length().unwrap_or(0).max(n_done + n_done / 20));
    bar.set_position(n_done);
}

/// Calls `work` with a bar for each batch of runs that it makes. `what` says what they are for.
pub(crate) fn with_batch_bar<T>(what: &'static str, work: impl FnOnce() -> T) -> T {
    with_batch_bar_after(ProgressBar::hidden(), what, work)
}

/// Calls `work` like [`with_batch_bar`], but shows nothing until the `first` bar is full.
pub(crate) fn with_batch_bar_after<T>(
    first: ProgressBar,
    what: &'static str,
    work: impl FnOnce() -> T,
) -> T {
    let bar = bar_on_terminal(0, "{msg}  {bar:20}  {human_pos} of {human_len}, {eta} left", what);
    let shown = bar.clone();
    let show = move |Batch { n_done, n_jobs }| {
        if n_done == 0 && first.position() >= first.length().unwrap_or(0) {
            first.finish_and_clear();
            shown.set_length(n_jobs);
            shown.reset();
        } else if first.is_finished() {
            shown.set_position(n_done);
        }
    };

    let done = with_observer(show, work);
    bar.finish_and_clear();
    done
}

const PROGRESS_BAR_TEMPLATE: &str =
    "{bar:20} {human_pos} of {human_len} {msg}, {per_sec}, {eta} left";

/// Calls `work` with a progress bar over variants of a scenario. After each variant, `work` calls
/// its argument with the total number of variants.
pub(crate) fn with_variant_bar<T>(work: impl FnOnce(&mut dyn FnMut(usize)) -> T) -> T {
    let mut bar: Option<ProgressBar> = None;
    let done = work(&mut |all| {
        bar.get_or_insert_with(|| new_bar(all as u64, PROGRESS_BAR_TEMPLATE, "variants")).inc(1)
    });
    bar.iter().for_each(ProgressBar::finish_and_clear);
    done
}

/// Creates a progress bar that a supervising program can follow too.
fn new_bar(steps: u64, template: &str, message: &'static str) -> ProgressBar {
    let bar = bar_on_terminal(steps, template, message);
    supervisor::follow(&bar);
    bar
}

/// Creates a progress bar, which is hidden unless standard error is a terminal.
fn bar_on_terminal(steps: u64, template: &str, message: &'static str) -> ProgressBar {
    let terminal = std::io::stderr().is_terminal();
    let target = if terminal { ProgressDrawTarget::stderr() } else { ProgressDrawTarget::hidden() };
    let style =
        ProgressStyle::with_template(template).expect("the template is a constant that works");
    let bar =
        ProgressBar::with_draw_target(Some(steps), target).with_style(style).with_message(message);
    // The level of optimisation would not tell: a release leaves this crate unoptimised too.
    if terminal && cfg!(debug_assertions) {
        mention_release_if_slow(&bar);
    }
    bar
}

/// Says that an optimised build is faster, once in a process, if the bar is still running after
/// [`LONG_WAIT`].
fn mention_release_if_slow(bar: &ProgressBar) {
    const NOTE: &str =
        "note: this build is not optimised; one made with `--release` is about three times as fast";
    static MENTION: Once = Once::new();
    let bar = bar.downgrade();
    std::thread::spawn(move || {
        std::thread::sleep(LONG_WAIT);
        if let Some(bar) = bar.upgrade().filter(|bar| !bar.is_finished()) {
            MENTION.call_once(|| bar.suspend(|| messages::say(NOTE)));
        }
    });
}
