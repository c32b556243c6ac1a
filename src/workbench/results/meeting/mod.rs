//! The results of the meeting view: the form, and the pictures of the requests and the money.
//!
//! The runner collects a `Look`: the comparison form and the `ComparedPair`s at one number of runs.
//! Start with `Look::summary`, which turns a look into the message for the page. An amendment is
//! measured from the baseline to the draft. An event is measured from the *reference*, the baseline
//! without events, to the baseline.
//!
//! - `comparison` holds the comparison of two rule sets.
//! - `lever` builds the table with a row for each value of one rule.
//! - `picture` shows where the requests of one typical run go, and `money` charts the money left.
//! - `rates` lists the assumed rates that users can correct.
//! - `slides` arranges these parts for a presentation.
//!
//! The figures and their words are made here, and the page lays them out.

mod comparison;
pub(crate) mod lever;
mod money;
mod picture;
mod rates;
pub(crate) mod slides;

pub(crate) use comparison::ComparedPair;
pub use picture::RequestPicture;
pub(crate) use rates::Rates;

use super::forms::title_of;
use crate::session::Staged;
use folkmoot_analysis::power::Rights;
use folkmoot_analysis::report::form::{ComparisonForm, Grid};
use serde::Serialize;

/// Everything that the meeting view compares, evaluated at one number of runs.
pub(crate) struct Look<'t> {
    pub task: &'t Staged,
    pub form: ComparisonForm,
    /// The comparison form's summary section for the baseline and the named amendments; `None` if
    /// no amendment is named.
    pub kept: Option<ComparisonForm>,
    /// The effect of the amendment: the baseline compared with the draft.
    pub proposal: ComparedPair<'t>,
    /// The effect of the events: the baseline without them compared with the baseline with them;
    /// `None` without events.
    pub event: Option<ComparedPair<'t>>,
    /// Who can approve, stop or withdraw what, under the baseline and the draft.
    pub rights: Rights,
    /// The assumed rates shown under "Check against your minutes.". Empty unless this value comes
    /// from `Runner::last_look`.
    pub habits: Rates,
}

/// The results that the meeting view shows.
#[derive(Serialize)]
pub struct Summary {
    /// The number of runs so far.
    pub n: usize,
    /// The number of runs that failed, under the baseline and the draft together.
    #[serde(skip)]
    pub n_failed: u64,
    /// Whether the baseline and the draft have been run under other plausible assumptions. Also
    /// true if they are equal.
    pub is_checked: bool,
    /// The heading of the results.
    pub title: String,
    /// The comparison of the rule sets.
    pub form: ComparisonForm,
    /// The comparison form's summary section for the baseline and the named amendments; `None` if
    /// no amendment is named.
    #[serde(skip)]
    pub kept: Option<ComparisonForm>,
    /// The chart of the money over time, if there is one.
    pub money: Option<money::Chart>,
    /// Sentences on the assumed rates, and on whether the present rules agree with their facts; may
    /// be empty.
    pub habits: String,
    /// The same rates for the readers of a brief, who cannot correct them.
    #[serde(skip)]
    pub(crate) records: String,
    /// The assumed rates, as fields that the user can correct.
    rates: Vec<rates::Rate>,
    agreement: String,
    /// The layout of `form` and `kept` for the page.
    pub grids: Vec<Grid>,
}

impl Look<'_> {
    fn n_sides(&self) -> usize {
        1 + usize::from(self.proposal.differs)
    }

    fn n_failed(&self) -> u64 {
        (0..self.n_sides()).map(|side| self.proposal.comparison.failed[side]).sum()
    }

    pub(crate) fn summary(&self) -> Summary {
        let proposal = &self.proposal;
        Summary {
            n: proposal.comparison.n_runs(),
            n_failed: self.n_failed(),
            is_checked: !proposal.differs || proposal.comparison.coverage.is_some(),
            title: title_of(self.task),
            form: self.form.clone(),
            kept: self.kept.clone(),
            money: money::chart(self).filter(|_| proposal.is_about_spending()),
            habits: self.habits.words.clone(),
            records: self.habits.records.clone(),
            rates: self.habits.rates.clone(),
            agreement: self.habits.agreement.clone(),
            grids: self
                .form
                .grids_of_page()
                .into_iter()
                .chain(self.kept.iter().flat_map(|kept| kept.grids(false)))
                .collect(),
        }
    }

    fn event_noun(&self) -> &'static str {
        if self.task.events.len() == 1 { "event" } else { "events" }
    }
}
