//! Amend first and steal later: the insiders propose an edit of the rules.
//!
//! * Price: `prices.request`.
//! * Needs: a kind of decision that amends the rules, and an insider who may bring it.
//! * Source: the guides, on capture through procedural changes.

use super::{
    Action, AdversaryView, Context, Request, Role, SearchParameter, Tactic, Target, Wording,
    no_delay,
};
use crate::edits::Edits;
use folkmoot_base::units::{ChangeId, Money};
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// An insider proposes a change of the rules, once. The adversary submits no dishonest request
/// until it is decided.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Amend {
    /// Kind of decision under which the change is proposed; some change of the scenario must be
    /// `proposed` under it.
    pub kind: String,
    /// Earliest time of the motion, from the start of the run. Default: 0 days.
    #[serde(default = "no_delay")]
    pub at: Length,
    /// The edits, as in the `set` of a change. They override those of lasting changes, but not
    /// those of temporary ones.
    pub set: Edits,
    /// The change that stands for it, once that is known.
    #[serde(skip)]
    pub change: Option<ChangeId>,
}

impl Tactic for Amend {
    fn settle(&mut self, context: &mut dyn Context) {
        if self.set.is_empty() {
            context.refuse(
                "set",
                "expected at least one edit, found none",
                "write a quoted path and its new value",
            );
        }
        context.check_moment("at", self.at);
        self.change = context.amendment();
    }

    #[inline]
    fn turn(&self, view: &AdversaryView, does: &mut dyn FnMut(Action)) {
        if let Some(change) = self.undecided(view).filter(|_| view.now >= view.tick_at(self.at)) {
            does(Action::Amend(change));
        }
    }

    #[inline]
    fn shape(&self, view: &AdversaryView, request: Request) -> Option<Request> {
        self.undecided(view).is_none().then_some(request)
    }

    fn role(&self) -> Role {
        Role::Lever
    }

    fn told(&self, wording: &Wording) -> String {
        let edits: Vec<String> = self
            .set
            .pairs()
            .iter()
            .map(|(path, value)| describe_edit(wording, path, value))
            .collect();
        format!("first proposes{} that {}", wording.day("on", self.at), edits.join(" and that "))
    }

    /// Returns no sketches: the search drafts the edits from the whole scenario.
    fn sketches(_target: &Target) -> Vec<Amend> {
        Vec::new()
    }

    fn dials(&mut self) -> Vec<SearchParameter<'_>> {
        vec![SearchParameter::Moment(&mut self.at)]
    }
}

impl Amend {
    fn undecided(&self, view: &AdversaryView) -> Option<ChangeId> {
        self.change.filter(|change| !view.experience.decided_amendments.contains(*change))
    }
}

/// Words an edit as a clause: `the review stage of operational decisions is dropped`. An unusual
/// edit is given as it is written.
fn describe_edit(wording: &Wording, path: &str, written: &str) -> String {
    let called = wording.called;
    let value = written.trim_matches('"');
    let amount = toml::de::ValueDeserializer::parse(written)
        .and_then(Money::deserialize)
        .ok()
        .map(wording.money);
    let stage = |kind, stage| format!("the {} stage of {} decisions", called(stage), called(kind));

    match (&path.split('.').collect::<Vec<&str>>()[..], value, amount) {
        (&["decisions", kind, "route", name], "none", _) => {
            format!("{} is dropped", stage(kind, name))
        }
        (&["decisions", kind, "route", name, "when", key], _, Some(amount)) => {
            format!(
                "{} applies {} {amount}",
                stage(kind, name),
                if key == "cost_above" { "only above" } else { "up to" }
            )
        }
        (&["decisions", kind, "holding"], "0", _) => {
            format!("{} decisions need no token backing", called(kind))
        }
        (&["decisions", kind, "route", name, _, "majority"], "half", _) => {
            format!("in {}, a simple majority is enough", stage(kind, name))
        }
        (&["decisions", kind, "route", name, _, key], "none", _) => {
            format!("{} has no {}", stage(kind, name), key.replace('_', " "))
        }
        (&["decisions", kind, "route", name, _, ref key @ ..], ..) if !key.is_empty() => {
            format!("in {}, {} {value}", stage(kind, name), key_label(&key.join(".")))
        }
        (&["decisions", kind, key], "none", _) => {
            let control = match key {
                "limit" => "spending limit",
                "instalments" => key,
                _ => return format!("`{path}` is removed"),
            };
            format!("{} decisions have no {control}", called(kind))
        }
        (&["bodies" | "cells", name, "limit"], "none", _) => {
            format!("the spending limit of the {} is lifted", called(name))
        }
        (&["treasury", "reserve"], "none", _) => "the reserve may be spent".to_owned(),
        (&["sanctions"], "none", _) => "sanctions are abolished".to_owned(),
        (&["audit"], "none", _) => "audits are abolished".to_owned(),
        _ => format!("`{path}` is {written}"),
    }
}

/// Returns the words that stand before the value of a rule's key: `the objection window is`.
pub fn key_label(key: &str) -> String {
    match key {
        "window" => "the objection window is".to_owned(),
        "period" => "the voting period is".to_owned(),
        "objections.seats" | "blocked_by" => {
            "the number of objections needed to block is".to_owned()
        }
        "approvals" => "the number of approvals is".to_owned(),
        "every" => "the interval is".to_owned(),
        "slots" => "the number of items on an agenda is".to_owned(),
        "judging" => "the time to judge an objection is".to_owned(),
        "lapses_after" => "a proposal lapses after".to_owned(),
        "at_a_time" => "the number of proposals considered at a time is".to_owned(),
        "delay" => "the delay is".to_owned(),
        quorum if quorum.starts_with("quorum") && quorum.matches('.').count() < 2 => {
            "the quorum is".to_owned()
        }
        key => format!("`{key}` is"),
    }
}
