//! Renders a rule set as a text that an organisation can adopt: its members, how each kind of
//! decision is taken, exit, and changes.
//!
//! The text covers every rule setting as the engine applies it, and no behaviour. Each decision
//! rule words its own provisions, in its file under `base/rules`; this module supplies names, order
//! and what all stages share. The text calls a proposal a *request* and a stage a *step*.
//!
//! Start with `chapters` below. It returns chapters of clauses, written by a `TextRenderer` whose
//! methods are spread over these files:
//!
//! - `people`, `membership`, `eligibility` and `meetings`: the members and their bodies.
//! - `decision_stages` and `stage_conditions`: each kind of decision and its stages.
//! - `accountability`: limits, wallets, audits and sanctions.
//! - `amendments`: changes of the rules during a run.
//! - `cell_states`: a summary of each cell.
//!
//! Other files build on them. `articles` lays the chapters out as Markdown, `flowchart` turns
//! routes into graphs, and `proposal_outlook` says how long a request takes and who can pass it.
//!
//! `changes` compares two texts into *redlines*: the sentences removed from a clause and added to
//! it. It matches clauses by subject and compares whole sentences, so a setting that no sentence
//! mentions yields no redline.

mod accountability;
mod amendments;
mod articles;
mod cell_states;
mod changes;
mod decision_stages;
mod eligibility;
mod flowchart;
pub(crate) mod meetings;
mod membership;
mod people;
mod proposal_outlook;
mod rights;
mod stage_conditions;

pub(super) use amendments::alterations;
pub use amendments::change_title;
pub use articles::render_markdown;
pub(super) use changes::redlines_beside_ways;
pub use changes::{PowerShift, Redline, Shift, redlines, shifts};
pub use flowchart::{Arrow, Destination, Flowchart, Station, flowcharts, mermaid};
pub(crate) use people::Roll;
pub use proposal_outlook::{LeadTime, Prospect, prospects};
pub use rights::describe_amended;

use crate::rule_summary::amount_with_unit;
use folkmoot_base::format;
use folkmoot_base::text::{Prose, capital, is_plural};
use folkmoot_base::units::{BodyId, KindId, Money, Ticks, Weight};
use folkmoot_base::written::{Interval, IntervalUnit};
use folkmoot_engine::control::step_seats::body_name;
use folkmoot_engine::scenario::{Length, Scenario};
use serde::Serialize;

/// One numbered part of the text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Chapter {
    /// The chapter's heading.
    pub title: String,
    /// The kind of decision that the chapter is about, if any, by its name in the file. The clauses
    /// are then the stages of its route.
    pub kind: Option<String>,
    /// The text before the first clause.
    pub preamble: Prose,
    /// The chapter's paragraphs, which are shown numbered from 1.
    pub clauses: Vec<Clause>,
}

/// One numbered paragraph of a chapter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Clause {
    /// The clause's topic, unique in its chapter: a keyword, or the name of a group, body or stage
    /// in the file.
    pub subject: String,
    /// The text of the clause.
    pub sentences: Prose,
}

/// Renders a scenario's rules as the chapters of a constitution, in order.
pub fn chapters(scenario: &Scenario) -> Vec<Chapter> {
    TextRenderer { scenario }.chapters(Roll::Named)
}

/// Returns all that the text says of a body.
pub(super) fn body_sentences(scenario: &Scenario, body: BodyId) -> Vec<String> {
    TextRenderer { scenario }.body_clause(body).0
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

/// Writes the text of a scenario's rules, in the scenario's names and units. Nothing is rounded,
/// because the text is meant to be binding.
pub(crate) struct TextRenderer<'s> {
    pub(crate) scenario: &'s Scenario,
}

impl TextRenderer<'_> {
    /// Returns all chapters, in order.
    pub(crate) fn chapters(&self, roll: Roll) -> Vec<Chapter> {
        self.own_chapters(roll).into_iter().chain(self.cells_chapter()).collect()
    }

    /// Returns all chapters except the one on cells, which repeats parts of the others.
    fn own_chapters(&self, roll: Roll) -> Vec<Chapter> {
        [vec![self.members_chapter(roll)], self.rule_chapters(), self.change_chapters()].concat()
    }

    /// Returns the chapters that a change of the rules can alter.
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
            [
                ("notice", exit.notice_provisions(&|length| self.fmt_term(length))),
                ("payment", exit.payment_provisions()),
            ],
        ));

        chapters.retain(|chapter| chapter.kind.is_some() || !chapter.clauses.is_empty());
        chapters
    }

    pub(crate) fn protest_clause(&self) -> Option<Prose> {
        let protest = self.scenario.organisation.protest?;
        let time = |length: u64| self.fmt_time(Ticks(u32::try_from(length).unwrap_or(u32::MAX)));
        let who = Prose::of(format!("{} may protest", self.any_of(protest.body)))
            .then(protest.weighting.provisions());
        let rule = who.then(protest.config.provisions(protest.rage_quit.0.into(), &time));
        Some(rule.and("a request is held back only at a step that says so"))
    }

    /// Returns a body's display name: `stakeholders`, `research team`.
    pub(crate) fn body_name(&self, body: BodyId) -> String {
        body_name(self.scenario, body)
    }

    pub(crate) fn the_body(&self, body: BodyId) -> String {
        format!("the {}", self.body_name(body))
    }

    fn any_of(&self, body: BodyId) -> String {
        let name = self.the_body(body);
        format!("any {}of {name}", if is_plural(&name) { "" } else { "member " })
    }

    pub(crate) fn fmt_time(&self, length: Ticks) -> String {
        Length(u64::from(length.0).saturating_mul(self.scenario.clock.tick_ms)).to_string()
    }

    /// Formats a term of office or a notice as bylaws state it: in whole years, or in whole months
    /// from half a year up.
    pub(crate) fn fmt_term(&self, length: Ticks) -> String {
        let length = Length(u64::from(length.0).saturating_mul(self.scenario.clock.tick_ms));
        let is_multiple_of = |days: u64| length.0.is_multiple_of(Length::days(days).0);
        let unit = if length.0 < Length::days(180).0 {
            IntervalUnit::Days
        } else if is_multiple_of(365) {
            IntervalUnit::Years
        } else if is_multiple_of(30) {
            IntervalUnit::Months
        } else {
            IntervalUnit::Days
        };
        Interval { length, unit }.to_string()
    }

    pub(crate) fn fmt_money(&self, amount: Money) -> String {
        format::exact_money(&self.scenario.currency, amount)
    }

    pub(crate) fn format_major_units(&self, amount: f64) -> String {
        self.fmt_money(Money((amount * Money::MAJOR as f64).round() as u64))
    }

    fn format_tokens(&self, weight: Weight) -> String {
        amount_with_unit(weight.0 as f64 / self.scenario.per_token, "token")
    }
}
