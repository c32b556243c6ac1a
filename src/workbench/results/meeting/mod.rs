//! The results of the meeting view, in figures and sentences that can be read aloud.

mod comparison;
mod figures;
mod headline;
mod money;
mod picture;
mod rates;
mod say;
pub(crate) mod slides;
mod year;

pub(crate) use comparison::Comparison;
pub use picture::RequestPicture;
pub(crate) use rates::Rates;
pub(crate) use year::years;

use super::findings::{is_outcome, row_of};
use super::frame::assumption;
use crate::session::Staged;
use comparison::NO_VALUE;
use folkmoot_base::format;
use folkmoot_base::text::capital;
use folkmoot_study::experiment::brief::Criterion;
use folkmoot_study::export::brief::numbers::duration_words;
use folkmoot_study::requests::Selection;
use folkmoot_study::rights::{PowerBlock, Rights};
use serde::Serialize;

/// All comparisons at one number of runs.
pub(crate) struct Look<'t> {
    pub task: &'t Staged,
    /// Whether the meeting view gets no further runs.
    pub is_last: bool,
    /// From the baseline to the draft.
    pub proposal: Comparison<'t>,
    /// From the reference to the baseline.
    pub event: Option<Comparison<'t>>,
    /// From the baseline to each named proposal.
    pub named: Vec<Comparison<'t>>,
    /// The power balance of `proposal`, and of each of `named`. It has no sides before the last look.
    pub rights: Rights,
    pub named_rights: Vec<Rights>,
    /// Whether other assumptions are about to be run.
    pub is_checking: bool,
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
    /// The title, the sentence that qualifies it, and the rest.
    pub headline: [String; 3],
    pub figures: Vec<figures::Figure>,
    pub say: Vec<say::Row>,
    pub stacks: Vec<say::Stack>,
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
        let Look { proposal, event, .. } = self;
        let is_checked = |it: &Comparison| !it.differs || it.trials.coverage().is_some();
        let say = say::rows(self, self.n_sides());
        Summary {
            n: proposal.trials.n(),
            n_failed: self.n_failed(),
            is_checked: is_checked(proposal) && event.iter().all(is_checked),
            headline: headline::with_lapses(self, headline::headline(self, &say)),
            figures: self.figures(),
            stacks: say::stacks(self, self.n_sides()),
            say,
            money: money::chart(self).filter(|_| proposal.is_about_spending()),
            named: self.named_table(),
            method: self.method(),
            habits: self.habits.words.clone(),
            rates: self.habits.rates.clone(),
            agreement: self.habits.agreement.clone(),
            rights: self.power_block(),
        }
    }

    fn power_block(&self) -> PowerBlock {
        let mut block = self.rights.block(&[0, 1]);
        if let Some(rows) = Selection::name_scope(self.proposal.scenarios[0])
            && !block.lines.is_empty()
        {
            let wider = if self.rights.shows_what_sides_stop(&[0, 1]) {
                ", but what a side can stop includes the other decisions"
            } else {
                ""
            };
            let note = format!("The amendment concerns {rows}{wider}. {}", block.note);
            block.note = note.trim_end().to_owned();
        }
        block
    }

    fn event_noun(&self) -> &'static str {
        if self.task.events.len() == 1 { "event" } else { "events" }
    }

    fn named_table(&self) -> Vec<Vec<String>> {
        let Some(first) = self.named.first() else { return Vec::new() };
        let row = |label: &str, cell: &dyn Fn(&Comparison, usize) -> String| {
            let named = self.named.iter().map(|found| cell(found, 1));
            [label.to_owned(), cell(first, 0)].into_iter().chain(named).collect::<Vec<_>>()
        };
        let levels = [Criterion::WaitByMoney, Criterion::StoppedByMoney, Criterion::Harmful];
        let quoted = self.named.iter().flat_map(|found| found.findings.quotable());
        let prices =
            quoted.filter(|it| is_outcome(it) && it.is_gain() == Some(false)).filter_map(row_of);
        let levels = format::distinct(levels.into_iter().chain(prices)).into_iter();
        let levels = levels.filter_map(|of| {
            let label = self.named.iter().find_map(|it| it.overall(1, of))?.label;
            Some(row(&label, &|found, side| {
                found.overall(side, of).map_or(NO_VALUE.to_owned(), |it| it.text)
            }))
        });
        let names = self.task.named.iter().map(|(name, _)| name.as_str());
        let head = ["Kept amendments", "Now"].into_iter().chain(names).map(str::to_owned).collect();
        let currency = first.scenarios[0].currency.as_str();
        let label = format!("Spent on work, {currency}");
        let spent = |found: &Comparison, side| found.spent_text(side).replacen(currency, "", 1);
        [head, row(label.trim_end_matches([',', ' ']), &spent)]
            .into_iter()
            .chain(self.named_power_rows())
            .chain(levels)
            .collect()
    }

    /// Returns a row for the leading line on power of each named proposal that shifts it.
    fn named_power_rows(&self) -> Vec<Vec<String>> {
        let mut rows = Vec::new();
        for leader in self.named_rights.iter().filter_map(|rights| rights.opening_line(1)) {
            let mut row = vec![capital(&leader.label), leader.by_rule_set[0].describe_range()];
            for rights in &self.named_rights {
                let same = rights.lines.iter().find(|it| {
                    it.label == leader.label
                        && it.rows == leader.rows
                        && it.by_rule_set[0].value == leader.by_rule_set[0].value
                });
                row.push(
                    same.map_or("\u{2013}".to_owned(), |it| it.by_rule_set[1].describe_range()),
                );
            }
            rows.push(row);
        }
        format::distinct(rows)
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
            (self.proposal.differs || self.event.is_some()).then(|| {
                "A finding holds if it is true in nine of ten plausible sets of assumptions."
                    .to_owned()
            }),
        ];
        parts.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }
}
