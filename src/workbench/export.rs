//! The files that the page offers for download.

use crate::rejection::Rejection;
use crate::results::{TRIALS_BEFORE_CHECK, trials_csv};
use crate::session::{Pair, Session};
use crate::take_home::{Extent, Page, Setup, Shell};
use folkmoot_model::story::constitution::{chapters, render_markdown};
use std::sync::atomic::AtomicBool;

#[derive(Clone, Copy, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Format {
    Scenario,
    /// Numbered articles, as `explain --markdown` prints them.
    Rules,
    Trials,
    /// Only the host knows where a job has left the brief.
    BriefHtml,
    BriefPdf,
    TakeHome,
}

/// How much a saved meeting holds.
pub const USUAL_EXTENT: Extent =
    Extent { n_runs: TRIALS_BEFORE_CHECK, has_verdicts: true, is_interactive: true };

/// A copy of all that a download needs, so that edits need not wait for it.
pub struct Snapshot {
    pub pair: Pair,
    with_events: Pair,
    setup: Setup,
}

impl Snapshot {
    pub fn of(session: &Session) -> Result<Snapshot, Rejection> {
        Ok(Snapshot {
            pair: session.valid_pair()?.clone(),
            with_events: session.staged()?.pair.clone(),
            setup: Setup::of(session)?,
        })
    }

    pub fn leave_out_names(&mut self) {
        self.setup.leave_out_names();
    }

    pub fn download(
        self,
        format: Format,
        shell: impl FnOnce() -> Shell,
        threads: usize,
        stop: &AtomicBool,
    ) -> Result<Vec<u8>, Rejection> {
        let draft = &self.pair.sides[1];
        match format {
            Format::Scenario => Ok(draft.text.clone().into_bytes()),
            Format::Rules => {
                Ok(render_markdown(&draft.scenario, &chapters(&draft.scenario)).into_bytes())
            }
            Format::Trials => trials_csv(&self.with_events, threads, stop),
            Format::TakeHome => {
                Ok(Page::new(self.setup, USUAL_EXTENT, &shell(), threads, stop)?.html.into_bytes())
            }
            Format::BriefHtml | Format::BriefPdf => {
                Err(Rejection::invalid("Make the brief first."))
            }
        }
    }
}
