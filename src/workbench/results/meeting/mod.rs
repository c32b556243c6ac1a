//! The results of the meeting view: the form, and the pictures of the requests and the money.

mod comparison;
pub(crate) mod lever;
mod money;
mod picture;
mod rates;
mod released;
pub(crate) mod slides;
mod year;

pub(crate) use comparison::Comparison;
pub use picture::RequestPicture;
pub(crate) use rates::Rates;
pub(crate) use year::years;

use super::forms::title_of;
use super::frame::assumption;
use crate::session::Staged;
use folkmoot_base::format;
use folkmoot_study::export::brief::numbers::duration_words;
use folkmoot_study::form::ComparisonForm;
use folkmoot_study::rights::Rights;
use released::{PowerBlock, figures, voting_power};
use serde::Serialize;

/// All comparisons at one number of runs.
pub(crate) struct Look<'t> {
    pub task: &'t Staged,
    pub form: ComparisonForm,
    /// The block "Overall" for the named proposals; `None` without any.
    pub kept: Option<ComparisonForm>,
    /// From the baseline to the draft.
    pub proposal: Comparison<'t>,
    /// From the reference to the baseline.
    pub event: Option<Comparison<'t>>,
    /// The power balance of `proposal`.
    pub rights: Rights,
    /// What follows "Check against your records:"; empty before the last look.
    pub habits: Rates,
}

/// Lists have a value for the baseline and, if there is a proposal, for the draft.
#[derive(Serialize)]
pub struct Summary {
    pub n: usize,
    /// The runs that failed, under the baseline and the draft together.
    #[serde(skip)]
    pub n_failed: u64,
    /// Whether every difference has been run under other assumptions.
    pub is_checked: bool,
    pub title: String,
    pub form: ComparisonForm,
    /// The block "Overall" for the named proposals; `None` without any.
    pub kept: Option<ComparisonForm>,
    /// The form in one plain text, an empty text, and where many requests are never answered.
    pub headline: [String; 3],
    pub figures: Vec<figures::Figure>,
    pub say: Vec<voting_power::Row>,
    pub stacks: Vec<voting_power::Stack>,
    pub money: Option<money::Chart>,
    /// A table with a column for the present rules and for each named proposal; empty without any.
    pub named: Vec<Vec<String>>,
    pub method: String,
    /// The rates that are assumed, and whether the present rules agree with their facts; may be empty.
    pub habits: String,
    /// Those rates, to be corrected, and whether the stated ones agree.
    rates: Vec<rates::Rate>,
    agreement: String,
    /// The power balance; it has no lines without a proposal.
    pub rights: PowerBlock,
}

impl Look<'_> {
    fn n_sides(&self) -> usize {
        1 + usize::from(self.proposal.differs)
    }

    fn n_failed(&self) -> u64 {
        (0..self.n_sides()).map(|side| self.proposal.trials.n_failed(side)).sum()
    }

    pub(crate) fn summary(&self) -> Summary {
        let proposal = &self.proposal;
        Summary {
            n: proposal.trials.n(),
            n_failed: self.n_failed(),
            is_checked: !proposal.differs || proposal.trials.coverage().is_some(),
            title: title_of(self.task),
            form: self.form.clone(),
            kept: self.kept.clone(),
            headline: released::headline(self),
            figures: self.figures(),
            stacks: voting_power::stacks(self, self.n_sides()),
            say: voting_power::rows(self, self.n_sides()),
            money: money::chart(self).filter(|_| proposal.is_about_spending()),
            named: self.kept.as_ref().map(released::table).unwrap_or_default(),
            method: self.method(),
            habits: self.habits.words.clone(),
            rates: self.habits.rates.clone(),
            agreement: self.habits.agreement.clone(),
            rights: PowerBlock::of(&self.form),
        }
    }

    fn event_noun(&self) -> &'static str {
        if self.task.events.len() == 1 { "event" } else { "events" }
    }

    fn method(&self) -> String {
        let Comparison { trials, scenarios: [_, draft], .. } = &self.proposal;
        let n = format::count(trials.n());
        let length = duration_words(draft.clock.days(draft.horizon));
        let n_failed = self.n_failed();
        let parts = [
            Some(format!("Means of {n} simulated runs of {length}, not a forecast.")),
            (n_failed > 0).then(|| format!("{n_failed} runs failed and are left out.")),
            Some("How people behave and how good their ideas are is assumed.".to_owned()),
            draft.organisation.adversary.is_some().then(|| assumption(draft)),
        ];
        parts.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }
}
