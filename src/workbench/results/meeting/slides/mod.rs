//! The slides of a presentation. Most show bars, which are figures of the comparison form.

mod answers;
mod bars;
mod rules;

pub(crate) use bars::Bars;

use super::lever::LeverTable;
use super::picture::RequestPicture;
use super::{Look, money};
use answers::Answers;
use folkmoot_analysis::report::form::{ComparisonForm, SimulatedForm};
use folkmoot_runs::quantity::TimeToDecide;
use serde::Serialize;

#[derive(Serialize)]
pub struct Slide {
    /// The short titles of all slides.
    pub outline: Vec<String>,
    /// The question that the audience is asked before it sees the result; `None` if there is
    /// nothing to guess.
    pub question: Option<String>,
    /// The amendment's changes in words, to show below the question.
    pub changes: Vec<String>,
    /// The slide's title.
    pub sentence: String,
    /// The author's description of an amendment; may be empty.
    pub summary: String,
    /// The sections of the comparison form from which `bars` are taken.
    pub form: Option<ComparisonForm>,
    /// The table that compares values of one rule. Set only for the slide "One rule" and the start
    /// page.
    pub lever: Option<LeverTable>,
    pub chart: Chart,
    pub footnote: String,
    /// Whether the slide's differences have yet to be run under other assumptions.
    pub awaits_verdicts: bool,
    /// The animated picture of where requests go, under the rules and the event of this slide.
    pub requests: Option<RequestPicture>,
    /// The figures that the slide shows. Above them, a page draws `chart` only if it is the chart
    /// of the money.
    pub bars: Option<Bars>,
    /// The table of an amendment's slide, which has no `bars`.
    pub answers: Option<Answers>,
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Chart {
    Money(Box<money::Chart>),
    /// A table of texts, whose first row has the headings.
    Table(Vec<Vec<String>>),
}

impl Slide {
    pub(crate) fn new(sentence: String, chart: Chart) -> Slide {
        Slide {
            outline: Vec::new(),
            question: None,
            changes: Vec::new(),
            sentence,
            summary: String::new(),
            form: None,
            lever: None,
            chart,
            footnote: String::new(),
            awaits_verdicts: false,
            requests: None,
            bars: None,
            answers: None,
        }
    }

    pub(crate) fn of_form(title: &str, form: ComparisonForm) -> Slide {
        let chart = Chart::Table(table_of(&form));
        Slide { form: Some(form), ..Slide::new(title.to_owned(), chart) }
    }
}

/// Returns a form as rows of texts, of which the first has the headings.
fn table_of(form: &ComparisonForm) -> Vec<Vec<String>> {
    let mut headings = vec!["Rule set".to_owned()];
    headings.extend(form.columns.iter().map(|column| column.side.clone()));

    let mut rows = vec![headings];
    for line in form.sections.iter().flat_map(|section| &section.lines) {
        let mut row = vec![line.label.clone()];
        row.extend(line.cells.iter().map(|cell| cell.text.clone()));
        rows.push(row);
    }
    rows
}

impl Look<'_> {
    pub(crate) fn slide_of_today(&self) -> Slide {
        let time = TimeToDecide::of(self.proposal.scenarios[0]);
        let question = if self.rights.has_dispute() {
            let how_long =
                time.choose("does a request wait", "do the steps take", "does deciding take");
            format!("Who can stop spending, and how long {how_long}?")
        } else {
            time.question().to_owned()
        };
        Slide {
            question: Some(question),
            bars: Some(Bars::of_today(&self.form, &self.rights, self.proposal.scenarios[0])),
            requests: RequestPicture::of_proposal(&self.proposal),
            ..Slide::of_form("Today", self.form.only(&["dispute", "throughput"]))
        }
    }

    pub(crate) fn slide_of_lever(&self, table: LeverTable) -> Slide {
        let slide = Slide::new(table.question.clone(), Chart::Table(table.texts()));
        Slide {
            footnote: table.footnote.clone(),
            lever: Some(table),
            requests: RequestPicture::of_proposal(&self.proposal),
            ..slide
        }
    }

    /// Returns the slide of an amendment.
    ///
    /// * `number`: the amendment's place among those of the deck, from 1.
    pub(crate) fn slide_of_proposal(&self, name: &str, number: usize) -> Slide {
        let answers = Answers::of(&self.form, &self.rights, self.proposal.scenarios[1], number);
        let form = self.form.only(&["changes", "rules", "dispute", "throughput"]);
        Slide {
            question: Some("Who gains, and how long would deciding then take?".to_owned()),
            summary: self.form.columns.get(1).map(|it| it.summary.clone()).unwrap_or_default(),
            answers: Some(answers),
            requests: RequestPicture::of_proposal(&self.proposal),
            ..Slide::of_form(name, form)
        }
    }

    /// Returns the slide of an event, given the forms of all rule sets with it and without it. The
    /// pictures show the present rules.
    pub(crate) fn slide_of_event(
        &self,
        title: &str,
        with: SimulatedForm,
        without: &SimulatedForm,
    ) -> Slide {
        let mut bars = Bars::of_event(&with, without);
        let mut slide = Slide::of_form(title, with.beside(without).only(&["throughput"]));
        slide.question = self.task.events.first().map(|event| format!("What happens if {event}?"));
        slide.requests = RequestPicture::of_proposal(&self.proposal);

        if self.proposal.is_about_spending()
            && let Some(chart) = money::chart(self)
        {
            slide.chart = Chart::Money(Box::new(chart));
            bars.lines.extend(money::describe_refunds(self));
        }
        Slide { bars: Some(bars), ..slide }
    }
}
