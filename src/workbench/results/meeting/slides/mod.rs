//! The slides of a presentation: each has one sentence, one chart, and at most three figures.

mod rules;
mod seats;
mod thefts;

pub(crate) use thefts::Thefts;

use super::comparison::{Comparison, Overall};
use super::picture::{PROPOSAL_SIDES, RequestPicture};
use super::{Look, headline, money, say};
use crate::results::findings::{finding_on, is_outcome, row_of};
use folkmoot_base::text::capital;
use folkmoot_study::experiment::brief::Criterion;
use folkmoot_study::experiment::finding::{Finding, Findings, quoted};
use folkmoot_study::export::brief::numbers::duration_words;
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
    /// Where requests go under the rules and the event of this slide.
    pub requests: Option<RequestPicture>,
    /// Whether that is shown in place of the chart, since the sentence is about waits, rejections or quorums.
    pub shows_requests: bool,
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

#[derive(Clone, Serialize)]
pub struct Bar {
    pub label: String,
    pub note: String,
    pub text: String,
    pub size: f64,
    /// 0 for the present rules, and 1 for a proposal.
    pub side: usize,
    /// Who takes the sum and how, to stand below the bar; may be empty.
    pub way: String,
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
            requests: None,
            shows_requests: false,
        }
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
        text: from_to(finding.levels_aloud()),
        is_gain: if finding.counts() { finding.is_gain() } else { None },
        verdict: found.verdict(finding),
        note: finding.quantity.note.to_owned(),
    }
}

/// Gives errors in the form of the other slides.
fn figure_of_event(event: &Comparison, finding: &Finding) -> Figure {
    let figure = figure_of(event, finding);
    if let Some(row @ (Criterion::Harmful | Criterion::StoppedByMoney)) = row_of(finding)
        && let [Some(without), Some(with)] = [0, 1].map(|side| event.overall(side, row))
    {
        return Figure {
            label: with.label,
            text: from_to([without.text, with.text]),
            note: "of all requests".to_owned(),
            ..figure
        };
    }
    figure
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
        Some(Criterion::Harmful) => format!("{more} harmful requests {may}get through"),
        Some(Criterion::Stopped | Criterion::StoppedByMoney) => {
            format!("{more} good requests {may}fail")
        }
        _ => finding.clause(),
    }
}

/// Returns whether the picture of where requests go shows a finding.
fn is_about_requests(finding: &Finding) -> bool {
    matches!(
        row_of(finding),
        Some(
            Criterion::WaitByMoney
                | Criterion::StoppedByMoney
                | Criterion::Quorum
                | Criterion::Open
        )
    )
}

/// Returns `, mostly at the board` for a finding on the wait, if one body explains it.
fn describe_place(found: &Comparison, finding: &Finding) -> String {
    match found.waits() {
        Some((_, waits)) if row_of(finding) == Some(Criterion::WaitByMoney) => {
            waits.describe_main_place()
        }
        _ => String::new(),
    }
}

/// Returns the two levels of a finding as bars.
fn bars_of_finding(finding: &Finding) -> Vec<Bar> {
    let values = [finding.paired.a, finding.paired.b].map(|value| value.max(0.0));
    let most = values[0].max(values[1]).max(f64::MIN_POSITIVE);
    let bar = |(side, text): (usize, String)| Bar {
        label: format!("{}: {}", PROPOSAL_SIDES[side], finding.quantity.label),
        note: String::new(),
        text,
        size: values[side] / most,
        side,
        way: String::new(),
    };
    finding.levels().into_iter().enumerate().map(bar).collect()
}

impl Look<'_> {
    fn footnote(&self) -> String {
        let Comparison { trials, scenarios: [_, draft], .. } = &self.proposal;
        let length = duration_words(draft.clock.days(draft.horizon));
        format!("Means of {} simulated runs of {length}, not a forecast.", trials.n())
    }

    pub(crate) fn slide_of_today(&self) -> Slide {
        let found = &self.proposal;
        let rows = say::rows(self, 1);
        let [title, ..] = headline::headline(self, &rows);
        let has_other_decisions = found.scenarios[0].kinds.iter().any(|kind| !kind.pays_out);
        let scope =
            if has_other_decisions && found.is_about_spending() { " over spending" } else { "" };
        let title = if rows.iter().any(|row| row.say[0].bar > 0.0) { title + scope } else { title };
        let (title, seats) = match self.describe_officer() {
            Some((title, note)) => (title, Some(note)),
            None => (title, self.describe_funders_seats()),
        };
        let seats = seats.map_or_else(String::new, |it| it + " ");

        let level = |Overall { label, text, .. }| Figure {
            label,
            text,
            is_gain: None,
            verdict: String::new(),
            note: "of all requests".to_owned(),
        };
        let known = USUAL_FIGURES.into_iter().filter_map(|row| found.overall(0, row));

        Slide {
            question: Some(
                "Who has the most voting power, and how long does a request wait?".to_owned(),
            ),
            figures: known.map(level).collect(),
            footnote: seats + &self.footnote(),
            requests: RequestPicture::of_proposal(found),
            ..Slide::new(title, Chart::Say(say::stacks(self, 1)))
        }
    }

    pub(crate) fn slide_of_proposal(&self) -> Slide {
        let found = &self.proposal;
        let told: Vec<&Finding> =
            [true, false].into_iter().filter_map(|is_gain| largest(found, is_gain)).collect();
        let clauses: Vec<String> =
            told.iter().map(|it| in_plain_words(it) + &describe_place(found, it)).collect();
        let figures = shown_findings(found).into_iter().take(MAX_FIGURES);

        let mut slide = Slide {
            question: Some("What does this gain, and what are the drawbacks?".to_owned()),
            figures: figures.map(|finding| figure_of(found, finding)).collect(),
            footnote: self.footnote(),
            requests: RequestPicture::of_proposal(found),
            ..Slide::new(
                capital(&clauses.join(", but ")),
                Chart::Say(say::stacks(self, self.n_sides())),
            )
        };

        if let Some(shift) = self.rights.describe_shift(1) {
            // Below a shift of power, the figures tell the gain and the drawback.
            slide.sentence = shift;
            let mut block = self.power_block();
            if let Some(weakened) = self.describe_weakened_seats() {
                block.note = format!("{weakened} {}", block.note).trim_end().to_owned();
            }
            self.rights.add_working(&mut block, found.scenarios[1]);
            slide.rights = Some(block);
        } else if told.is_empty() {
            let outcomes: Findings =
                found.findings.iter().filter(|it| is_outcome(it)).cloned().collect();
            slide.sentence = outcomes.answer(false).title;
            match outcomes.largest_detail() {
                Some(detail) => slide.chart = Chart::Bars(bars_of_finding(detail)),
                None => slide.shows_requests = true,
            }
        } else if told.iter().any(|it| is_about_requests(it)) {
            slide.shows_requests = true;
        } else {
            slide.chart = Chart::Bars(bars_of_finding(told[0]));
        }
        slide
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

        slide.requests = RequestPicture::of_proposal(&self.proposal);
        if let Some(picture) = slide.requests.as_mut().filter(|_| self.proposal.differs) {
            picture.title = format!("The amendment during this event. {}", picture.title);
        }

        // The money is the picture only if the event runs it out, or does no other harm.
        if let Some(loss) = headline::main_loss(self, event)
            && let Some(row) = row_of(loss)
            && let Some(Overall { label, .. }) = event.overall(1, row)
            && (event.sooner_run_out(1).is_none() || self.task.is_only_an_attack())
        {
            let bars = self.bars_of(event, row);
            slide.footnote = format!("{label}, without the event and with it. {}", self.footnote());

            if is_about_requests(loss) {
                let amended: Vec<String> = bars
                    .iter()
                    .filter(|it| it.side > 0)
                    .map(|it| format!("{} {}", it.note, it.text))
                    .collect();
                slide.footnote = if amended.is_empty() {
                    self.footnote()
                } else {
                    format!("{label}, with the event: {}.", amended.join("; "))
                };
                slide.sentence += &describe_place(event, loss);
                slide.requests = RequestPicture::of(event, ["Without the event", "With it"]);
                slide.shows_requests = true;
            }
            slide.chart = Chart::Bars(bars);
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
        // That a funder who gives notice leaves only repeats the event.
        let is_event =
            |it: &&Finding| self.task.exit_terms.is_some() && row_of(it) == Some(Criterion::Left);
        let losses = shown_findings(event).into_iter().filter(|it| !is_gain(it) && !is_event(it));
        slide.figures.extend(losses.map(|finding| figure_of_event(event, finding)));
        slide.figures.truncate(MAX_FIGURES);
        slide
    }

    /// Returns a criterion without an event, and with it under the present rules and each proposal.
    fn bars_of(&self, event: &Comparison, row: Criterion) -> Vec<Bar> {
        let bar = |label: String, level: Option<Overall>| {
            level.map(|it| Bar {
                label,
                note: String::new(),
                text: it.text,
                size: it.value.max(0.0),
                side: 0,
                way: String::new(),
            })
        };

        let mut bars = Vec::new();
        bars.extend(bar("Without the event".to_owned(), event.overall(0, row)));
        bars.extend(bar("With it: the present rules".to_owned(), event.overall(1, row)));
        for ((name, _), found) in self.task.named.iter().zip(&self.named) {
            let own = bar(format!("With it: {name}"), found.overall(1, row));
            bars.extend(own.map(|it| Bar { note: quoted(name), side: 1, ..it }));
        }

        let most = bars.iter().map(|bar| bar.size).fold(f64::MIN_POSITIVE, f64::max);
        bars.iter_mut().for_each(|bar| bar.size /= most);
        bars
    }

    /// * `thefts`: those of the present rules and all amendments, if the deck has them.
    pub(crate) fn slide_of_comparison(&self, thefts: Option<Thefts>) -> Slide {
        let mut table = self.named_table();
        let n_columns = table.first().map_or(0, Vec::len);
        let theft = thefts.map(Thefts::row).filter(|row| row.len() == n_columns);
        table.truncate(MAX_ROWS - usize::from(theft.is_some()));
        table.extend(theft);

        let sentence = "Which do we try, and when do we look again?".to_owned();
        let footnote = format!(
            "Money, spending, waits and errors are for the whole organisation, and waits are weighted by amount. \
             The earlier slides give the conditions. {}",
            self.footnote()
        );
        Slide { footnote, ..Slide::new(sentence, Chart::Table(table)) }
    }
}
