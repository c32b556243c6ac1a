//! Builds the JSON key `figures`: up to four means over the runs, each with an id.

use super::Look;
use crate::results::course::Course;
use crate::results::findings::{finding_on, label_of};
use crate::results::meeting::Comparison;
use folkmoot_base::format;
use folkmoot_base::text::capital;
use folkmoot_model::metrics::id;
use folkmoot_study::experiment::brief::Criterion;
use serde::Serialize;

#[derive(Serialize)]
pub struct Figure {
    /// The id of the figure's metric, or `accepted` for the number of requests accepted.
    id: &'static str,
    pub label: String,
    pub values: Vec<String>,
    /// The number of characters in the longest of `values`.
    pub n_letters: usize,
    means: Vec<Option<f64>>,
    pub note: String,
    /// The verdict on the difference that the amendment makes to this figure; `None` without an
    /// amendment, and for the money spent or the requests accepted.
    pub verdict: Option<String>,
}

/// The criteria that are always among the key figures if they have a value under the draft.
const USUAL_FIGURES: [Criterion; 2] = [Criterion::Autonomy, Criterion::WaitByMoney];

impl Figure {
    fn new(
        id: &'static str,
        label: &str,
        sides: Vec<(Option<f64>, String)>,
        note: String,
    ) -> Figure {
        let (means, values): (_, Vec<String>) = sides.into_iter().unzip();
        let n_letters = values.iter().map(|value| value.chars().count()).max().unwrap_or(1);
        Figure { id, label: label.to_owned(), values, n_letters, means, note, verdict: None }
    }
}

impl Look<'_> {
    /// Returns up to four key figures: the money spent (or the requests accepted), the teams'
    /// autonomy, the wait and any theft. Other criteria replace those that have no value under the
    /// draft.
    pub(crate) fn figures(&self) -> Vec<Figure> {
        let found = &self.proposal;
        let theft = found.scenarios[1].organisation.adversary.is_some().then_some(Criterion::Taken);
        let spare = theft.into_iter().chain([
            Criterion::StoppedByMoney,
            Criterion::Harmful,
            Criterion::Power,
        ]);
        let rows = format::distinct(USUAL_FIGURES.into_iter().chain(spare));
        let rows = rows.into_iter().filter(|row| found.trials.typical(1, *row).is_some());
        let first = if found.is_about_spending() { self.spending() } else { self.accepted() };
        [first].into_iter().chain(rows.take(3).map(|row| self.figure(row))).collect()
    }

    /// Returns the figure for the money spent on work. Spending is neither better nor worse, so it
    /// has no verdict.
    fn spending(&self) -> Figure {
        let found = &self.proposal;
        let note = match &self.event {
            Some(event) => format!("{} without the {}", event.spent_text(0), self.event_noun()),
            None => format!("of {} paid in", found.paid_in_text()),
        };
        let dishonest = found.dishonest_text(self.n_sides() - 1);
        let note = dishonest
            .map_or(note.clone(), |sum| format!("{note}; {sum} more on dishonest requests"));

        let side =
            |side| (found.estimate(side, |it| it.spent).map(|it| it.0), found.spent_text(side));
        Figure::new(id::MONEY_SPENT, "Spent on work", (0..self.n_sides()).map(side).collect(), note)
    }

    fn accepted(&self) -> Figure {
        let count = |course: &Course| course.spent.map(|_| f64::from(course.n_funded));
        let side = |side| {
            let mean = self.proposal.estimate(side, count).map(|(mean, _)| mean);
            (mean, format::fixed(mean.unwrap_or(0.0), 0))
        };
        let sides = (0..self.n_sides()).map(side).collect();
        Figure::new("accepted", "Requests accepted", sides, "in the whole time".to_owned())
    }

    fn figure(&self, row: Criterion) -> Figure {
        let found = &self.proposal;

        // What an event makes better is no gain, and is not pointed out.
        let worsened = self.event.as_ref().filter(|event| {
            event
                .findings
                .get(row.finding_id())
                .is_some_and(|it| it.counts() && it.is_gain() == Some(false))
        });
        let before =
            worsened.map(|it| format!("; {} without the {}", it.level(0, row), self.event_noun()));

        // A figure of the proposal is about the requests that it concerns.
        let finding = finding_on(&found.findings, row);
        if let Some(it) = finding.filter(|it| found.differs && it.quantity.id != row.finding_id()) {
            let means = [it.paired.a, it.paired.b].map(Some);
            let sides = means.into_iter().zip(it.levels()).collect();
            let figure = Figure::new(
                row.id(),
                &capital(&it.quantity.label),
                sides,
                it.quantity.note.to_owned(),
            );
            return Figure { verdict: Some(found.verdict(it)), ..figure };
        }

        let sides = (0..self.n_sides())
            .map(|side| (found.trials.typical(side, row), found.level(side, row)));
        let note = finding_note(found, row).to_owned() + &before.unwrap_or_default();
        let verdict =
            found.differs.then(|| finding.map_or_else(String::new, |it| found.verdict(it)));
        Figure { verdict, ..Figure::new(row.id(), label_of(row), sides.collect(), note) }
    }
}

/// Returns the note below a criterion's key figure, which explains what is measured.
fn finding_note(found: &Comparison, row: Criterion) -> &'static str {
    let shown = found.findings.get(row.finding_id());
    shown.map_or_else(|| found.trials.quantity(row, found.scenarios[1]).note, |it| it.quantity.note)
}
