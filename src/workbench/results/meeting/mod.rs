//! The results of the meeting view, in figures and sentences that can be read aloud.

mod comparison;
mod headline;
mod money;
mod say;
mod year;

pub use comparison::Comparison;
pub use year::years;

use super::findings::Contrast;
use super::frame::assumption;
use crate::session::Staged;
use folkmoot_base::format;
use folkmoot_study::experiment::brief::Criterion;
use folkmoot_study::export::brief::numbers::duration_words;
use serde::Serialize;

/// All comparisons at one number of runs.
pub struct Look<'t> {
    pub task: &'t Staged,
    /// From the baseline to the draft.
    pub proposal: Comparison<'t>,
    /// From the reference to the baseline.
    pub event: Option<Comparison<'t>>,
    /// From the baseline to each named proposal.
    pub named: Vec<Comparison<'t>>,
}

/// Lists have a value for the baseline and, if there is a proposal, for the draft.
#[derive(Serialize)]
pub struct Summary {
    pub n: usize,
    /// Whether every difference has been run under other assumptions.
    pub is_checked: bool,
    /// The title, the sentence that qualifies it, and the rest.
    pub headline: [String; 3],
    pub figures: Vec<Figure>,
    pub say: Vec<say::Row>,
    pub money: Option<money::Chart>,
    /// A table with a column for the present rules and for each named proposal; empty without any.
    pub named: Vec<Vec<String>>,
    pub method: String,
}

#[derive(Serialize)]
pub struct Figure {
    /// The id of its metric.
    id: &'static str,
    pub label: &'static str,
    pub values: Vec<String>,
    means: Vec<Option<f64>>,
    pub note: String,
    /// On the proposal's difference.
    pub verdict: Option<String>,
}

/// The criteria that always have a figure. The proposal's largest other price follows them.
const USUAL_FIGURES: [Criterion; 2] = [Criterion::Autonomy, Criterion::Wait];

/// Returns whether a difference is large enough to be named beside the main one.
fn is_notable(contrast: &Contrast) -> bool {
    contrast.size().abs() >= 0.5
}

impl Look<'_> {
    fn n_sides(&self) -> usize {
        1 + usize::from(self.proposal.differs)
    }

    pub fn summary(&self) -> Summary {
        let Look { proposal, event, .. } = self;
        let price = proposal
            .findings
            .largest_where(true, &|it| is_notable(it) && !USUAL_FIGURES.contains(&it.row));
        let price = price.map_or(Criterion::Stopped, |it| it.row);
        let figures = USUAL_FIGURES.into_iter().chain([price]).map(|row| self.figure(row));
        let is_checked = |it: &Comparison| !it.differs || it.trials.coverage().is_some();
        let say = say::rows(proposal, self.n_sides());
        Summary {
            n: proposal.trials.n(),
            is_checked: is_checked(proposal) && event.iter().all(is_checked),
            headline: headline::headline(self, &say),
            figures: [self.spending()].into_iter().chain(figures).collect(),
            say,
            money: money::chart(self),
            named: self.named_table(),
            method: self.method(),
        }
    }

    /// Spending is neither better nor worse, so it has no verdict.
    fn spending(&self) -> Figure {
        let (proposal, sides) = (&self.proposal, 0..self.n_sides());
        let note = match &self.event {
            Some(event) => format!("{} without the {}", event.spent_text(0), self.event_noun()),
            None => format!("of {} paid in", proposal.paid_in_text()),
        };
        Figure {
            id: "money_spent",
            label: "Spent on work",
            values: sides.clone().map(|side| proposal.spent_text(side)).collect(),
            means: sides.map(|side| proposal.spent(side).map(|(mean, _)| mean)).collect(),
            note,
            verdict: None,
        }
    }

    fn event_noun(&self) -> &'static str {
        if self.task.events.len() == 1 { "event" } else { "events" }
    }

    fn figure(&self, row: Criterion) -> Figure {
        let (proposal, sides) = (&self.proposal, 0..self.n_sides());
        Figure {
            id: row.id(),
            label: match row {
                Criterion::Autonomy => "Teams decide alone",
                Criterion::Wait => "Typical wait",
                Criterion::Power => "Top member\u{2019}s say",
                _ => row.label(),
            },
            values: sides.clone().map(|side| proposal.level(side, row)).collect(),
            means: sides.map(|side| proposal.trials.typical(side, row)).collect(),
            note: proposal.unit(row),
            verdict: proposal.differs.then(|| proposal.verdict(row)),
        }
    }

    fn named_table(&self) -> Vec<Vec<String>> {
        let Some(first) = self.named.first() else { return Vec::new() };
        let row = |label: &str, cell: &dyn Fn(&Comparison, usize) -> String| {
            let named = self.named.iter().map(|found| cell(found, 1));
            Vec::from_iter([label.to_owned(), cell(first, 0)].into_iter().chain(named))
        };
        let levels = [
            ("Teams decide alone, of 100", Criterion::Autonomy),
            ("Typical wait", Criterion::Wait),
            ("Good requests rejected, of 100", Criterion::Stopped),
            ("Top member\u{2019}s say", Criterion::Power),
        ];
        let levels =
            levels.map(|(label, of)| row(label, &|found, side| found.whole_level(side, of)));
        let names = self.task.named.iter().map(|(name, _)| name.as_str());
        let head = ["Kept proposals", "Now"].into_iter().chain(names).map(str::to_owned).collect();
        [head, row("Spent on work", &|found, side| found.spent_text(side))]
            .into_iter()
            .chain(levels)
            .collect()
    }

    fn method(&self) -> String {
        let Comparison { trials, scenarios: [_, draft], .. } = &self.proposal;
        let (n, length) =
            (format::count(trials.n()), duration_words(draft.clock.days(draft.horizon)));
        let n_failed = trials.n_failed(0) + trials.n_failed(1);
        let parts = [
            Some(format!("Means of {n} simulated runs of {length}, not a forecast.")),
            (n_failed > 0).then(|| format!("{n_failed} runs failed and are left out.")),
            Some("How people behave and how good their ideas are is assumed.".to_owned()),
            draft.organisation.adversary.is_some().then(|| assumption(draft)),
            (self.proposal.differs || self.event.is_some()).then(|| {
                "A finding holds if it is true in nine of ten plausible sets of assumptions."
                    .to_owned()
            }),
        ];
        Vec::from_iter(parts.into_iter().flatten()).join(" ")
    }
}
