//! Renders a rule set as a text that an organisation can adopt: its members, how each kind of
//! decision is taken, exit, and changes.
//!
//! It covers every rule setting as the engine applies it, and no behaviour. Each rule's wording is
//! in its own file; this module supplies names, order and what all stages share.

mod accountability;
mod amendments;
mod articles;
mod cell_states;
mod changes;
mod decision_stages;
mod eligibility;
mod flowchart;
mod meetings;
mod membership;
mod people;
#[doc(hidden)]
pub mod plain;
mod proposal_outlook;
mod stage_conditions;

pub(super) use amendments::alterations;
pub use amendments::change_title;
#[doc(hidden)]
pub use articles::render_markdown;
pub(super) use changes::redlines_beside_ways;
pub use changes::{PowerShift, Redline, Shift, redlines, shifts};
pub use flowchart::{Arrow, Destination, Flowchart, Station, flowcharts, mermaid};
pub use proposal_outlook::{LeadTime, Prospect, prospects};

use crate::scenario::{Length, Scenario};
use crate::story::rule_summary::amount_with_unit;
use folkmoot_base::format;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::text::{Prose, capital, is_plural};
use folkmoot_base::units::{BodyId, KindId, Money, Ticks, Weight};
use serde::Serialize;

/// One numbered part of the text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Chapter {
    /// Its heading.
    pub title: String,
    /// The kind of decision that it is about, by its name in the file; its clauses are then the
    /// stages of the route.
    pub kind: Option<String>,
    /// What stands before the clauses.
    pub preamble: Prose,
    /// Numbered from 1.
    pub clauses: Vec<Clause>,
}

/// One paragraph.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Clause {
    /// What it is about, unique in its chapter: a group, body or stage by its name in the file, or
    /// a word.
    pub subject: String,
    /// What it says.
    pub sentences: Prose,
}

/// The text, in order.
pub fn chapters(scenario: &Scenario) -> Vec<Chapter> {
    let renderer = TextRenderer { scenario };
    renderer.own_chapters().into_iter().chain(renderer.cells_chapter()).collect()
}

/// Returns what people call a body.
pub(super) fn body_name(scenario: &Scenario, body: BodyId) -> String {
    TextRenderer { scenario }.body_name(body)
}

/// Returns all that the text says of a body.
pub(super) fn body_sentences(scenario: &Scenario, body: BodyId) -> Vec<String> {
    TextRenderer { scenario }.body_clause(body).0
}

/// Returns all that the text says of a stage.
pub(super) fn stage_sentences(scenario: &Scenario, kind: KindId, stage: usize) -> Vec<String> {
    TextRenderer { scenario }.stage_clause(kind, stage).0
}

/// Returns the paragraphs on the stages of a kind of decision, on the bodies that decide there or are
/// under a control, and on the controls on its money.
pub(super) fn paragraphs_on(scenario: &Scenario, kind: KindId) -> Vec<String> {
    let renderer = TextRenderer { scenario };
    let route = &scenario.kinds[kind.idx()].route;
    let mut all: Vec<Prose> = (0..route.len()).map(|at| renderer.stage_clause(kind, at)).collect();

    for body in (0..scenario.bodies.len()).map(BodyId::at) {
        let decides = route.iter().any(|stage| stage.decider == Decider::Body(body));
        if decides || !renderer.body_controls_clause(body).0.is_empty() {
            all.push(renderer.body_clause(body));
        }
    }

    all.push(renderer.payment_clause(kind));
    for chapter in [renderer.treasury_chapter(), renderer.sanctions_chapter()] {
        all.extend(chapter.clauses.into_iter().map(|clause| clause.sentences));
    }
    all.iter().filter(|prose| !prose.0.is_empty()).map(Prose::text).collect()
}

impl Chapter {
    fn from_clauses<'s>(
        title: &str,
        clauses: impl IntoIterator<Item = (&'s str, Prose)>,
    ) -> Chapter {
        let clauses = clauses.into_iter().filter(|(_, sentences)| !sentences.0.is_empty());
        let clauses = clauses
            .map(|(subject, sentences)| Clause { subject: subject.to_owned(), sentences })
            .collect();
        Chapter { title: capital(title), kind: None, preamble: Prose::default(), clauses }
    }
}

/// The names and units of one organisation. Nothing is rounded: the text binds.
struct TextRenderer<'s> {
    scenario: &'s Scenario,
}

impl TextRenderer<'_> {
    /// The chapters that repeat no other.
    fn own_chapters(&self) -> Vec<Chapter> {
        [vec![self.members_chapter()], self.rule_chapters(), self.change_chapters()].concat()
    }

    /// The chapters that a change can alter.
    fn rule_chapters(&self) -> Vec<Chapter> {
        let exit = &self.scenario.organisation.exit;
        let time = |length| self.fmt_time(length);
        let reference = self.format_major_units(self.scenario.value.size_one());
        let reputation = self
            .scenario
            .organisation
            .reputation
            .map(|rule| ("points", rule.provisions(&reference, &time)));
        let mut chapters = vec![self.bodies_chapter(), self.general_rules_chapter()];
        chapters.extend(
            (0..self.scenario.kinds.len()).map(|kind| self.decision_kind_chapter(KindId::at(kind))),
        );
        chapters.extend([self.treasury_chapter(), self.sanctions_chapter()]);
        chapters.push(Chapter::from_clauses("Reputation", reputation));
        chapters.push(Chapter::from_clauses(
            "Protest",
            self.protest_clause().map(|protest| ("protest", protest)),
        ));
        chapters.push(Chapter::from_clauses(
            "Leaving",
            [("notice", exit.notice_provisions(&time)), ("payment", exit.payment_provisions())],
        ));
        chapters.retain(|chapter| chapter.kind.is_some() || !chapter.clauses.is_empty());
        chapters
    }

    fn protest_clause(&self) -> Option<Prose> {
        let protest = self.scenario.organisation.protest?;
        let time = |length: u64| self.fmt_time(Ticks(u32::try_from(length).unwrap_or(u32::MAX)));
        let who = Prose::of(format!("{} may protest", self.any_of(protest.body)))
            .then(protest.weighting.provisions());
        let rule = who.then(protest.config.provisions(protest.rage_quit.0.into(), &time));
        Some(rule.and("a request is held back only at a step that says so"))
    }

    /// `stakeholders`, `research team`.
    fn body_name(&self, body: BodyId) -> String {
        let Scenario { cells, bodies, .. } = self.scenario;
        let cell = cells.iter().find(|cell| cell.body == body);
        cell.map_or_else(
            || self.scenario.called(&bodies[body.idx()].name),
            |cell| self.scenario.people(cell.group.idx()),
        )
    }

    fn the_body(&self, body: BodyId) -> String {
        format!("the {}", self.body_name(body))
    }

    fn any_of(&self, body: BodyId) -> String {
        let name = self.the_body(body);
        format!("any {}of {name}", if is_plural(&name) { "" } else { "member " })
    }

    fn fmt_time(&self, length: Ticks) -> String {
        Length(u64::from(length.0).saturating_mul(self.scenario.clock.tick_ms)).to_string()
    }

    fn fmt_money(&self, amount: Money) -> String {
        format::exact_money(&self.scenario.currency, amount)
    }

    fn format_major_units(&self, amount: f64) -> String {
        self.fmt_money(Money((amount * Money::MAJOR as f64).round() as u64))
    }

    fn format_tokens(&self, weight: Weight) -> String {
        amount_with_unit(weight.0 as f64 / self.scenario.per_token, "token")
    }
}
