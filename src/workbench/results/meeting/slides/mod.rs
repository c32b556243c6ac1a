//! The slides of a presentation. Most show some sections of the comparison form.

mod rules;

use super::lever::LeverTable;
use super::picture::RequestPicture;
use super::released::{self, PowerBlock, SlideFigure, voting_power};
use super::{Look, money};
use folkmoot_study::form::ComparisonForm;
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
    /// The sections of the comparison form that the slide shows. Beside them, a page draws `chart`
    /// only if it is the chart of the money.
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
    /// The form's main lines as figures. This key, `rights` and `shows_requests` are released, but
    /// no page reads them.
    pub figures: Vec<SlideFigure>,
    pub rights: Option<PowerBlock>,
    pub shows_requests: bool,
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Chart {
    Say(Vec<voting_power::Stack>),
    Money(Box<money::Chart>),
    /// A table of texts, whose first row has the headings.
    Table(Vec<Vec<String>>),
}

/// The topic of a slide about an amendment: its changes, the power balance, or speed and effort.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Aspect {
    Changes,
    Power,
    Throughput,
}

impl Aspect {
    pub(crate) const ALL: [Aspect; 3] = [Aspect::Changes, Aspect::Power, Aspect::Throughput];

    /// Returns the words after the amendment's name in the title.
    pub(crate) fn title(self) -> &'static str {
        match self {
            Aspect::Changes => "what changes",
            Aspect::Power => "power balance",
            Aspect::Throughput => "speed and effort",
        }
    }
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
            figures: Vec::new(),
            rights: None,
            shows_requests: false,
        }
    }

    pub(crate) fn of_form(title: &str, form: ComparisonForm) -> Slide {
        let chart = Chart::Table(released::table(&form));
        Slide {
            figures: form.overall().lines.iter().map(SlideFigure::of).collect(),
            form: Some(form),
            ..Slide::new(title.to_owned(), chart)
        }
    }
}

impl Look<'_> {
    pub(crate) fn slide_of_today(&self) -> Slide {
        let question = if self.rights.has_dispute() {
            "Who can stop spending, and how long does a request wait?"
        } else {
            "How long does a request wait?"
        };
        Slide {
            question: Some(question.to_owned()),
            chart: Chart::Say(voting_power::stacks(self, 1)),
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

    pub(crate) fn slide_of_proposal(&self, title: &str, aspect: Aspect) -> Slide {
        let slide = |ids: &[&str]| Slide::of_form(title, self.form.only(ids));
        match aspect {
            Aspect::Changes => Slide {
                summary: self.form.columns.get(1).map(|it| it.summary.clone()).unwrap_or_default(),
                ..slide(&["changes"])
            },
            Aspect::Power => Slide {
                question: Some("Who could then approve a request, and who block it?".to_owned()),
                rights: Some(PowerBlock::of(&self.form)),
                ..slide(&["rules", "dispute"])
            },
            Aspect::Throughput => Slide {
                question: Some("How long would a request then wait?".to_owned()),
                requests: RequestPicture::of_proposal(&self.proposal),
                ..slide(&["throughput"])
            },
        }
    }

    /// Returns the slide of an event, given the form of all rule sets under that event.
    pub(crate) fn slide_of_event(&self, title: &str, form: &ComparisonForm) -> Slide {
        let mut slide = Slide::of_form(title, form.only(&["throughput"]));
        slide.question = self.task.events.first().map(|event| format!("What happens if {event}?"));

        // The pictures show one amendment, in the colour that the table gives to the first.
        if form.columns.len() > 2 {
            return slide;
        }

        slide.requests = RequestPicture::of_proposal(&self.proposal);
        if self.proposal.is_about_spending()
            && let Some(chart) = money::chart(self)
        {
            slide.chart = Chart::Money(Box::new(chart));
        }
        slide
    }
}
