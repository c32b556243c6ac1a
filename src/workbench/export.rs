//! The files that the page offers for download.

use crate::rejection::Rejection;
use crate::results::{TRIALS_BEFORE_CHECK, trials_csv};
use crate::session::{Pair, Session};
use crate::take_home::{Extent, Page, Preparation, Setup, Shell, check_size};
use folkmoot_explain::constitution::{chapters, render_markdown};

/// What the user can download.
#[derive(Clone, Copy, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Format {
    /// The text of the draft.
    Scenario,
    /// The proposed rules as numbered articles, as `explain --markdown` prints them.
    Rules,
    /// The results of each run, as CSV.
    Trials,
    /// The brief as HTML. The host serves it, because only the host knows where a job has left it.
    BriefHtml,
    /// The brief as PDF.
    BriefPdf,
    /// A saved meeting with its results and slides.
    TakeHome,
    /// A saved meeting without results or slides, which is ready at once.
    Meeting,
}

/// The default contents of a saved meeting: an interactive page with results and verdicts.
pub const USUAL_EXTENT: Extent = Extent {
    n_runs: TRIALS_BEFORE_CHECK,
    has_given_runs: false,
    has_verdicts: true,
    is_interactive: true,
};

/// A copy of the session's rule sets and meeting, so that edits need not wait for a download.
pub struct Snapshot {
    /// The baseline and the draft.
    pub pair: Pair,
    with_events: Pair,
    setup: Setup,
}

impl Snapshot {
    /// Copies a session, and fails if its draft is invalid.
    pub fn of(session: &Session) -> Result<Snapshot, Rejection> {
        Ok(Snapshot {
            pair: session.valid_pair()?.clone(),
            with_events: session.staged()?.pair.clone(),
            setup: Setup::of(session)?,
        })
    }

    /// Returns the content of a download.
    pub fn download(
        self,
        format: Format,
        shell: impl FnOnce() -> Shell,
        preparation: Preparation,
    ) -> Result<Vec<u8>, Rejection> {
        let draft = &self.pair.sides[1];
        match format {
            Format::Scenario => Ok(draft.text.clone().into_bytes()),
            Format::Rules => {
                Ok(render_markdown(&draft.scenario, &chapters(&draft.scenario)).into_bytes())
            }
            Format::Trials => {
                trials_csv(&self.with_events, preparation.runner.threads(), preparation.stop)
            }
            Format::TakeHome => {
                check_size(&self.pair.scenarios())?;
                Ok(Page::prepare(&self.setup, USUAL_EXTENT, &shell(), preparation)?
                    .html
                    .into_bytes())
            }
            Format::Meeting => Ok(shell().meeting_page(&self.setup)?.into_bytes()),
            Format::BriefHtml | Format::BriefPdf => {
                Err(Rejection::invalid("Make the brief first."))
            }
        }
    }
}
