//! The progress bar of `compare` and `brief`. Their first runs are a small part of the work, so the
//! figures of those runs are shown during the wait, without a verdict or advice.

use super::{messages, progress};
use folkmoot_analysis::compare::passes::Progress;
use folkmoot_analysis::compare::robustness::SampleSize;
use folkmoot_analysis::power::authority_text::Authority;
use folkmoot_base::text::message_line;
use indicatif::{ProgressBar, ProgressStyle};
use std::io::IsTerminal;

/// The remaining time above which first figures are shown. Before a shorter wait they would only be
/// clutter.
const MIN_WAIT_SECONDS: f64 = 5.0;

/// The most waits that are printed before the comparison is complete.
const MAX_FIRST_WAITS: usize = 8;

/// One bar for a whole comparison, which is cleared when it is dropped.
pub(crate) struct ComparisonBar {
    bar: ProgressBar,
    /// The runs of each rule set in one block: the honest one, or that under attack.
    n_replicates: u64,
    has_verdicts: bool,
}

impl ComparisonBar {
    /// Starts a bar whose steps are the runs of each rule set.
    pub(crate) fn new(n_replicates: u64, has_verdicts: bool) -> ComparisonBar {
        let bar = progress::replicate_bar(n_replicates, 0);
        ComparisonBar { bar, n_replicates, has_verdicts }
    }

    /// Shows how far the passes of a comparison have come.
    pub(crate) fn show(&self, progress: Progress) {
        match progress {
            Progress::Blocks(n_blocks) => {
                let SampleSize { n_worlds, n_runs } = SampleSize::USUAL;
                let n_for_verdicts = if self.has_verdicts { n_worlds as u64 * n_runs } else { 0 };
                self.bar.set_length(n_blocks * (self.n_replicates + n_for_verdicts));
            }
            Progress::Runs(n_runs) => self.bar.inc(n_runs),
            Progress::FirstFigures { n_blocks, authority } => {
                self.show_first_figures(n_blocks, authority);
            }
        }
    }

    /// Prints the waits of the changed rows in the honest runs, if standard error is a terminal and
    /// the rest will take long. `n_blocks` blocks of runs are complete.
    fn show_first_figures(&self, n_blocks: u64, authority: &dyn Fn() -> Authority) {
        let n_done = n_blocks * self.n_replicates;
        let seconds_a_run = self.bar.elapsed().as_secs_f64() / n_done as f64;
        let n_left = self.bar.length().unwrap_or(0).saturating_sub(n_done);
        let seconds_left = seconds_a_run * n_left as f64;
        if !std::io::stderr().is_terminal() || seconds_left <= MIN_WAIT_SECONDS {
            return;
        }

        let waits = authority().describe_waits();
        if !waits.is_empty() {
            let mut text = "As stated, if everybody is honest:".to_owned();
            for line in waits.iter().take(MAX_FIRST_WAITS) {
                text += &format!("\n  {}", message_line(line));
            }
            self.bar.suspend(|| messages::say(&text));
        }

        if self.has_verdicts {
            let style = ProgressStyle::with_template("{msg}  {bar:20}  about {eta} left");
            self.bar.set_style(style.expect("the template is a constant that works"));
            let n_sets = SampleSize::USUAL.n_worlds;
            self.bar.set_message(format!("Checking under {n_sets} sets of assumptions"));
        }
    }
}

impl Drop for ComparisonBar {
    fn drop(&mut self) {
        self.bar.finish_and_clear();
    }
}
