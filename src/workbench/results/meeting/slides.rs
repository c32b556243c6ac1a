//! The slides of a presentation: each has one sentence, one chart, and at most three figures.

use super::comparison::Comparison;
use super::{Look, headline, money, say};
use crate::results::findings::{finding_on, is_outcome, label_of, row_of};
use crate::roles::way_aloud;
use folkmoot_base::text::capital;
use folkmoot_model::scenario::Scenario;
use folkmoot_model::story::authority::AuthorityTable;
use folkmoot_study::experiment::brief::Criterion;
use folkmoot_study::experiment::finding::{Finding, Findings};
use folkmoot_study::rights::PowerBlock;
use serde::Serialize;

const MAX_FIGURES: usize = 3;

/// More rows than these cannot be read from the back of a room.
const MAX_ROWS: usize = 9;

/// The figures of a slide that has no others.
const USUAL_FIGURES: [Criterion; 3] =
    [Criterion::WaitByMoney, Criterion::Harmful, Criterion::StoppedByMoney];

#[derive(Serialize)]
pub struct Slide {
    /// The short titles of all slides.
    pub outline: Vec<String>,
    /// What the room is asked before it sees the result; `None` if there is nothing to guess.
    pub question: Option<String>,
    /// What is proposed, to stand below the question.
    pub changes: Vec<String>,
    pub sentence: String,
    pub chart: Chart,
    pub figures: Vec<Figure>,
    pub footnote: String,
    /// Whether its differences have yet to be run under other assumptions.
    pub awaits_verdicts: bool,
    /// The power balance, which is shown in place of the chart; `None` unless a proposal shifts it.
    pub rights: Option<PowerBlock>,
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Chart {
    Say(Vec<say::Stack>),
    Money(Box<money::Chart>),
    Bars(Vec<Bar>),
    /// Its first row has the headings.
    Table(Vec<Vec<String>>),
}

#[derive(Serialize)]
pub struct Bar {
    pub label: String,
    pub note: String,
    pub text: String,
    pub size: f64,
    /// 0 for the present rules, and 1 for a proposal.
    pub side: usize,
}

#[derive(Serialize)]
pub struct Figure {
    pub label: String,
    /// One level, or two: `15 → 6 days`.
    pub text: String,
    /// Whether the change is a gain; `None` if it does not count.
    pub is_gain: Option<bool>,
    pub verdict: String,
    /// What it measures.
    pub note: String,
}

impl Slide {
    pub(crate) fn new(sentence: String, chart: Chart) -> Slide {
        Slide {
            outline: Vec::new(),
            question: None,
            changes: Vec::new(),
            sentence,
            chart,
            figures: Vec::new(),
            footnote: String::new(),
            awaits_verdicts: false,
            rights: None,
        }
    }

    /// Returns the table of who decides what under the present rules.
    pub(crate) fn of_rules(scenario: &Scenario) -> Slide {
        let table = AuthorityTable::of(&[scenario]);
        let headings = vec!["Decision".to_owned(), "Who must agree".to_owned()];
        let rows = table.rows.iter().map(|row| vec![row.label(), way_aloud(row, 0)]);
        let with_terms = || table.bodies.iter().filter(|body| body.parts[0].len() > 1);
        let bodies = with_terms().map(|body| {
            let parts: Vec<&str> = body.parts[0].iter().map(|part| part.text.as_str()).collect();
            vec![format!("({})", body.name), parts.join("; ")]
        });
        let has_room = table.rows.len() + with_terms().count() < MAX_ROWS;
        let rows = rows.chain(bodies).take(if has_room {
            MAX_ROWS
        } else {
            MAX_ROWS.min(table.rows.len())
        });
        let chart = Chart::Table([headings].into_iter().chain(rows).collect());

        let mut slide = Slide::new("This is who decides what today: is this us?".to_owned(), chart);
        if table.rows.len() > MAX_ROWS {
            slide.footnote = format!("{} more rows are left out.", table.rows.len() - MAX_ROWS);
        }
        slide
    }
}

/// Joins two levels, and names a unit that they share once.
fn from_to([before, after]: [String; 2]) -> String {
    let unit =
        after.split_once(' ').map(|(_, unit)| unit).filter(|it| !it.starts_with(char::is_numeric));
    let short =
        unit.and_then(|unit| before.strip_suffix(unit)).map_or(before.as_str(), str::trim_end);
    format!("{short} \u{2192} {after}")
}

/// Returns the findings worth a figure: the largest gain and price, other quotable ones, then the usual ones.
fn shown_findings<'c>(found: &'c Comparison) -> Vec<&'c Finding> {
    let largest = [true, false].into_iter().filter_map(|is_gain| largest(found, is_gain));
    let usual = USUAL_FIGURES.into_iter().filter_map(|row| finding_on(&found.findings, row));

    let mut all: Vec<&Finding> = Vec::new();
    for finding in largest.chain(found.findings.quotable().filter(|it| is_outcome(it))).chain(usual)
    {
        if finding.no_credit.is_none() && all.iter().all(|it| it.quantity.id != finding.quantity.id)
        {
            all.push(finding);
        }
    }
    all
}

fn largest<'c>(found: &'c Comparison, is_gain: bool) -> Option<&'c Finding> {
    found.findings.quotable().find(|it| it.is_gain() == Some(is_gain) && is_outcome(it))
}

fn figure_of(found: &Comparison, finding: &Finding) -> Figure {
    Figure {
        label: capital(&finding.quantity.label),
        text: from_to(finding.levels()),
        is_gain: if finding.counts() { finding.is_gain() } else { None },
        verdict: found.verdict(finding),
        note: finding.quantity.note.to_owned(),
    }
}

fn is_firm(finding: &Finding) -> bool {
    finding.is_checked && finding.may_hold()
}

/// Says in everyday words which way a finding goes; its figure gives the levels.
fn in_plain_words(finding: &Finding) -> String {
    let is_up = finding.paired.difference > 0.0;
    let may = if is_firm(finding) { "" } else { "may " };
    let more = if is_up { "more" } else { "fewer" };
    match row_of(finding) {
        Some(Criterion::Wait | Criterion::WaitByMoney) => {
            format!("decisions {may}come {}", if is_up { "later" } else { "sooner" })
        }
        Some(Criterion::Harmful) => format!("{more} harmful requests {may}get through"),
        Some(Criterion::Stopped | Criterion::StoppedByMoney) => {
            format!("{more} good requests {may}fail")
        }
        Some(Criterion::Left) => format!("{more} funders {may}leave"),
        Some(Criterion::Quorum) => format!("{more} meetings {may}miss their quorum"),
        _ => finding.clause(),
    }
}

impl Look<'_> {
    fn footnote(&self) -> String {
        format!("Means of {} simulated runs, not a forecast.", self.proposal.trials.n())
    }

    pub(crate) fn slide_of_today(&self) -> Slide {
        let found = &self.proposal;
        let rows = say::rows(self, 1);
        let [title, ..] = headline::headline(self, &rows);
        let has_other_decisions = found.scenarios[0].kinds.iter().any(|kind| !kind.pays_out);
        let scope =
            if has_other_decisions && found.is_about_spending() { " over spending" } else { "" };
        let title = if rows.iter().any(|row| row.say[0].bar > 0.0) { title + scope } else { title };
        let level = |finding: &Finding| Figure {
            label: match row_of(finding) {
                Some(row @ Criterion::WaitByMoney) => {
                    crate::results::findings::label_of(row).to_owned()
                }
                _ => capital(&finding.quantity.label),
            },
            text: finding.levels()[0].clone(),
            is_gain: None,
            verdict: String::new(),
            note: finding.quantity.note.to_owned(),
        };

        let known = USUAL_FIGURES.into_iter().filter_map(|row| finding_on(&found.findings, row));
        Slide {
            question: Some(
                "Who has the most voting power, and how long does a request wait?".to_owned(),
            ),
            figures: known.map(level).collect(),
            footnote: self.footnote(),
            ..Slide::new(title, Chart::Say(say::stacks(self, 1)))
        }
    }

    pub(crate) fn slide_of_proposal(&self) -> Slide {
        let found = &self.proposal;
        let outcomes = || found.findings.quotable().filter(|it| is_outcome(it));
        let [gain, price] = [true, false]
            .map(|is_gain| outcomes().find(|it| it.is_gain() == Some(is_gain)).map(in_plain_words));

        let shift = self.rights.describe_shift(1);
        let rights = shift.is_some().then(|| self.rights.block(&[0, 1]));

        // Below a shift of power, the figures tell the gain and the drawback.
        let sentence = shift.unwrap_or_else(|| match (gain, price) {
            (Some(gain), Some(price)) => format!("{gain}, but {price}"),
            (Some(only), None) | (None, Some(only)) => only,
            (None, None) => {
                let rest = found.findings.iter().filter(|it| is_outcome(it)).cloned();
                rest.collect::<Findings>().answer(false).title
            }
        });
        let figures = shown_findings(found).into_iter().take(MAX_FIGURES);
        Slide {
            question: Some("What does this gain, and what are the drawbacks?".to_owned()),
            figures: figures.map(|finding| figure_of(found, finding)).collect(),
            footnote: format!(
                "Waits and errors are for the requests that the change concerns. {}",
                self.footnote()
            ),
            rights,
            ..Slide::new(capital(&sentence), Chart::Say(say::stacks(self, self.n_sides())))
        }
    }

    /// Its figures go from the present rules without the event to those with it.
    pub(crate) fn slide_of_event(&self) -> Slide {
        let rows = say::rows(self, self.n_sides());
        let [title, lead, _] = headline::headline(self, &rows);
        let money = money::chart(self).filter(|_| self.proposal.is_about_spending());
        let chart = money.map_or_else(
            || Chart::Say(say::stacks(self, self.n_sides())),
            |it| Chart::Money(Box::new(it)),
        );

        let mut slide = Slide { footnote: lead, ..Slide::new(title, chart) };
        slide.question = self.task.events.first().map(|event| format!("What happens if {event}?"));
        let Some(event) = &self.event else { return slide };

        // The money is the picture only if the event runs it out, or does no other harm.
        let loss =
            event.findings.quotable().filter(|it| it.is_gain() == Some(false)).find_map(row_of);
        if let Some(row) = loss.filter(|row| *row != Criterion::Left)
            && event.sooner_run_out(1).is_none()
        {
            slide.chart = Chart::Bars(self.bars_of(event, row));
            slide.footnote =
                format!("{}, without the event and with it. {}", label_of(row), self.footnote());
        }

        if event.is_about_spending() && event.spent_text(0) != event.spent_text(1) {
            slide.figures.push(Figure {
                label: "Spent on work".to_owned(),
                text: from_to([0, 1].map(|side| event.spent_text(side))),
                is_gain: None,
                verdict: "without and with the event".to_owned(),
                note: String::new(),
            });
        }

        // An event is never given a gain.
        let is_gain = |it: &&Finding| it.counts() && it.is_gain() == Some(true);
        let losses = shown_findings(event).into_iter().filter(|it| !is_gain(it));
        slide.figures.extend(losses.map(|finding| figure_of(event, finding)));
        slide.figures.truncate(MAX_FIGURES);
        slide
    }

    /// Returns a criterion without an event, and with it under the present rules and each proposal.
    fn bars_of(&self, event: &Comparison, row: Criterion) -> Vec<Bar> {
        let present = [("Without the event", event, 0), ("With it: the present rules", event, 1)];
        let mut all: Vec<_> =
            present.map(|(label, found, side)| (label.to_owned(), found, side)).into();
        let named = self.task.named.iter().zip(&self.named);
        all.extend(named.map(|((name, _), found)| (format!("With it: {name}"), found, 1)));

        let level =
            |found: &Comparison, side| found.trials.typical(side, row).unwrap_or(0.0).max(0.0);
        let most = all
            .iter()
            .map(|(_, found, side)| level(found, *side))
            .fold(f64::MIN_POSITIVE, f64::max);
        let bar = |(at, (label, found, side)): (usize, (String, &Comparison, usize))| Bar {
            label,
            note: String::new(),
            text: found.level(side, row),
            size: level(found, side) / most,
            side: usize::from(at >= present.len()),
        };
        all.into_iter().enumerate().map(bar).collect()
    }

    pub(crate) fn slide_of_comparison(&self) -> Slide {
        let mut table = self.named_table();
        table.truncate(MAX_ROWS);
        let sentence = "Which do we try, and when do we look again?".to_owned();
        let footnote =
            format!("For all requests, also those that no amendment concerns. {}", self.footnote());
        Slide { footnote, ..Slide::new(sentence, Chart::Table(table)) }
    }
}
