//! What every search of `stress` needs: its folder, its journal, and the means to stop and resume
//! it.

use super::{Args, CHECKPOINT_FILE};
use crate::cli::run_options::{self, STOP};
use crate::cli::{Failure, progress, result_folders};
use folkmoot_analysis::stress::{Halt, JournalEntry, PlanEvaluator};
use folkmoot_engine::scenario::{Scenario, identifying_text};
use folkmoot_runs::folder::{Checkpoint, Subject};
use folkmoot_runs::{MODEL_VERSION, sha256};
use indicatif::ProgressBar;
use serde_json::{Value, json};
use std::path::PathBuf;

/// The result folder and the checkpoint of one search.
pub(super) struct Session<'s> {
    args: &'s Args,
    scenario: &'s Scenario,
    pub folder: PathBuf,
    /// Whether the search continues from a checkpoint.
    pub is_resumed: bool,
    journal: Checkpoint<JournalEntry>,
    earlier: Vec<JournalEntry>,
}

impl<'s> Session<'s> {
    /// Opens the folder of a search that will write `table`; by default its name ends in `suffix`.
    /// Only a search with the same `terms` can be resumed.
    ///
    /// # Errors
    /// If the folder is in use, or cannot be written.
    pub(super) fn open(
        args: &'s Args,
        scenario: &'s Scenario,
        suffix: &str,
        table: &str,
        terms: [Value; 2],
    ) -> Result<Self, Failure> {
        let name = format!("{}-{suffix}", scenario.name);
        let folder =
            args.out.clone().unwrap_or_else(|| result_folders::default_folder(&name).into());
        result_folders::ensure_unused(
            &folder,
            CHECKPOINT_FILE,
            "search",
            &[table],
            args.force,
            args.resume,
        )?;
        let subject = subject(scenario, &terms);
        let (journal, earlier) = Checkpoint::open(&folder, &subject, args.resume, |_, _| true)?;
        Ok(Session { args, scenario, folder, is_resumed: args.resume, journal, earlier })
    }

    /// Runs `search` with a progress bar for about `expected_runs` runs. If it is interrupted,
    /// `keep` is called to report what was found so far.
    ///
    /// # Errors
    /// If the search fails or is interrupted.
    pub(super) fn run<T>(
        &mut self,
        expected_runs: u64,
        search: impl FnOnce(&mut PlanEvaluator, &ProgressBar) -> Result<T, Halt>,
        keep: impl FnOnce() -> Result<(), Failure>,
    ) -> Result<T, Failure> {
        run_options::install_handlers();
        let bar = progress::approximate_bar(expected_runs);
        let progress = |runs: u64| progress::advance_approximate(&bar, runs);
        let threads = run_options::thread_count(self.args.threads);
        let mut lab = PlanEvaluator::new(self.scenario, threads, &STOP, &progress)?
            .with_journal(&mut self.journal, std::mem::take(&mut self.earlier));
        let answer = search(&mut lab, &bar);
        bar.finish_and_clear();
        match answer {
            Ok(answer) => Ok(answer),
            Err(Halt::Fault(error)) => Err(error.into()),
            Err(Halt::Interruption) => {
                keep()?;
                let hint = run_options::resume_hint(self.args.force);
                Err(run_options::interrupted(lab.n_runs(), "its runs", &self.folder, &hint))
            }
        }
    }

    /// Removes the journal, once the results are written.
    ///
    /// # Errors
    /// If it cannot be removed.
    pub(super) fn close(self) -> Result<(), Failure> {
        Ok(self.journal.remove()?)
    }
}

/// Returns whether `folder` holds a checkpoint from which the search with these `terms` can resume.
#[cfg(feature = "serve")]
pub(super) fn has_checkpoint(
    folder: &std::path::Path,
    scenario: &Scenario,
    terms: &[Value; 2],
) -> bool {
    let subject = subject(scenario, terms);
    folder.join(CHECKPOINT_FILE).exists()
        && Checkpoint::<JournalEntry>::open(folder, &subject, true, |_, _| true).is_ok()
}

/// Returns what tells the checkpoint of one search from that of any other.
fn subject(scenario: &Scenario, terms: &[Value; 2]) -> Subject {
    let identity = json!([identifying_text(&scenario.resolved), terms[0], terms[1], MODEL_VERSION]);
    Subject { file: CHECKPOINT_FILE, noun: "search", head: sha256(identity.to_string().as_bytes()) }
}
