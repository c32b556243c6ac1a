//! The rules that can be a lever: where each is found, its values, and its question.

use crate::roles::{Step, only_advises, usual_steps};
use crate::session::what_ifs::{self, EXIT_TERMS, LIMIT, ROW_LIMIT, TERM, UPPER_LIMIT, WhatIf};
use crate::session::{Side, elections, proposals, terms};
use folkmoot_base::format::plain;
use folkmoot_engine::scenario::number;
use folkmoot_runs::command_line::Edit;
use serde_json::json;

/// A rule that has a single value, and so can be a lever. The variants are in the order of the
/// menu.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LeverRule {
    Window,
    RowLimit,
    TeamLimit,
    Delegation,
    BodyLimit,
    Quorum,
    Term,
    Notice,
    Refund,
}

/// One value that a negotiable rule can take, such as a window of 7 days. It gives a row of the
/// lever table.
#[derive(Clone)]
pub(crate) struct LeverValue {
    /// The value in the form that the page sends and the settings store, such as `7 days` or `50%`.
    pub text: String,
    pub label: String,
    /// The value as a number for sorting: the sum, the days or the share, or a refund's rank.
    pub size: f64,
}

impl LeverRule {
    pub(super) const ALL: [LeverRule; 9] = [
        LeverRule::Window,
        LeverRule::RowLimit,
        LeverRule::TeamLimit,
        LeverRule::Delegation,
        LeverRule::BodyLimit,
        LeverRule::Quorum,
        LeverRule::Term,
        LeverRule::Notice,
        LeverRule::Refund,
    ];

    /// Returns the id of the what-if that sets the rule.
    pub(crate) fn id(self) -> &'static str {
        match self {
            LeverRule::Window => "time_to_object",
            LeverRule::RowLimit => ROW_LIMIT,
            LeverRule::TeamLimit => LIMIT,
            LeverRule::Delegation => "delegation",
            LeverRule::BodyLimit => "body_limit",
            LeverRule::Quorum => "quorum",
            LeverRule::Term => TERM,
            LeverRule::Notice => EXIT_TERMS[0],
            LeverRule::Refund => EXIT_TERMS[1],
        }
    }

    /// Returns the lever whose table replaces the what-if `id` on the page, if there is one.
    pub(crate) fn of_what_if(id: &str) -> Option<LeverRule> {
        let id = if id == UPPER_LIMIT { ROW_LIMIT } else { id };
        LeverRule::ALL.into_iter().find(|rule| rule.id() == id)
    }

    pub(crate) fn is_exit_term(self) -> bool {
        matches!(self, LeverRule::Notice | LeverRule::Refund)
    }

    /// Returns the question that titles this rule's lever table. `body` is the name of the rule's
    /// body with its article.
    pub(crate) fn question(self, body: &str) -> String {
        match self {
            LeverRule::Window => format!("How long may {body} object?"),
            LeverRule::RowLimit | LeverRule::Delegation => format!("Which requests go to {body}?"),
            LeverRule::TeamLimit => "How much may a team spend alone?".to_owned(),
            LeverRule::BodyLimit => format!("How much may {body} approve?"),
            LeverRule::Quorum => format!("How many of {body} must take part?"),
            LeverRule::Term => format!("For how long should {body} be elected?"),
            LeverRule::Notice => "How much notice must a funder give?".to_owned(),
            LeverRule::Refund => "What does a funder who leaves get back?".to_owned(),
        }
    }

    /// Returns the heading of the lever table's first column, which lists the rule's values.
    pub(crate) fn heading(self) -> &'static str {
        match self {
            LeverRule::Window => "Time to object",
            LeverRule::RowLimit | LeverRule::Delegation => "Requests above",
            LeverRule::TeamLimit | LeverRule::BodyLimit => "Up to",
            LeverRule::Quorum => "Quorum",
            LeverRule::Term => "Term of office",
            LeverRule::Notice => "Notice",
            LeverRule::Refund => "Refund",
        }
    }

    fn what_if(self) -> &'static WhatIf {
        what_ifs::find(self.id()).expect("every lever is a what-if")
    }

    /// Returns the edits that give the rule a value; none if the rule set has no such rule.
    pub(super) fn edits(self, side: &Side, value: &str) -> Vec<Edit> {
        (self.what_if().edits)(side, &[value.to_owned()]).unwrap_or_default()
    }

    /// Returns the dotted path of the scenario key that holds this rule's value; `None` if the rule
    /// is not offered as a lever for this rule set, such as a refund where nobody pledges.
    pub(super) fn path(self, side: &Side) -> Option<String> {
        let applies = match self {
            LeverRule::Notice | LeverRule::Refund => (self.what_if().has_effect)(side),
            LeverRule::TeamLimit => true,
            _ => self.step(side).is_some(),
        };
        if !applies {
            return None;
        }

        let field = (self.what_if().fields)(side).pop()?;
        Some(self.edits(side, &field.usual).into_iter().next()?.0)
    }

    /// Returns the stage and body that this rule concerns. For a team's limit, that is the stage
    /// for requests above the limit. Returns `None` for terms of exit, for a `Right`, which has
    /// its own steps, or if there is no such stage.
    pub(super) fn step(self, side: &Side) -> Option<Step<'_>> {
        let mut steps = usual_steps(&side.scenario);

        match self {
            LeverRule::RowLimit => proposals::row_step(side),
            LeverRule::Delegation => terms::delegating_step(side),
            LeverRule::Term => elections::elected_step(side),
            LeverRule::TeamLimit => {
                let (_, limit) = proposals::own_limit(&side.scenario)?;
                steps.find(|(stage, _)| {
                    !only_advises(&side.scenario, stage)
                        && stage.guard.cost_above.map(|it| it.major()) == Some(limit)
                })
            }
            LeverRule::BodyLimit => {
                let (body, ..) = terms::body_limit_of(side)?;
                steps.find(|step| step.1.name == body.name)
            }
            LeverRule::Window | LeverRule::Quorum | LeverRule::Notice | LeverRule::Refund => None,
        }
    }

    /// Returns this rule's value in a rule set. A limit is read at `path`, and is 0 if unset.
    /// Returns `None` for a `Right`.
    pub(super) fn value(self, side: &Side, path: &str) -> Option<LeverValue> {
        let scenario = &side.scenario;
        let exit = &scenario.organisation.exit;
        Some(match self {
            LeverRule::Window | LeverRule::Quorum => return None,
            LeverRule::Term => {
                LeverValue::of_days(elections::term_days(scenario, self.step(side)?.1)?)
            }
            LeverRule::Notice => LeverValue::of_days(scenario.clock.days(exit.notice.length)),

            LeverRule::Refund => LeverValue::of_refund(json!(exit.takes).as_str()?),
            LeverRule::RowLimit
            | LeverRule::TeamLimit
            | LeverRule::Delegation
            | LeverRule::BodyLimit => {
                let sum = side.resolved.at(path).and_then(|it| number(it.plain()));
                LeverValue::of_sum(side, sum.unwrap_or(0.0))
            }
        })
    }

    /// Returns the values to offer for this rule, taken from the menu of the what-if that sets it.
    pub(super) fn options(self, side: &Side) -> Vec<LeverValue> {
        let read = |text: &str| match self {
            LeverRule::Notice | LeverRule::Term => {
                number(text.split(' ').next()?).map(LeverValue::of_days)
            }

            LeverRule::Refund => Some(LeverValue::of_refund(text)),
            _ => number(text).map(|sum| LeverValue::of_sum(side, sum)),
        };
        let fields = (self.what_if().fields)(side);
        fields.iter().flat_map(|it| &it.options).filter_map(|[text, _]| read(text)).collect()
    }
}

impl LeverValue {
    fn of_sum(side: &Side, sum: f64) -> LeverValue {
        let [text, label] = proposals::limit_option(&side.scenario, sum);
        LeverValue { text, label, size: sum }
    }

    pub(super) fn of_days(days: f64) -> LeverValue {
        let count = plain(days, 2);
        let text = format!("{count} {}", if count == "1" { "day" } else { "days" });
        LeverValue { label: text.clone(), text, size: days }
    }

    /// Returns a value that the rules have, and that no option writes.
    pub(super) fn in_words(words: String, size: f64) -> LeverValue {
        LeverValue { text: words.clone(), label: words, size }
    }

    fn of_refund(key: &str) -> LeverValue {
        let (label, size) = match key {
            "nothing" => ("nothing", 0.0),
            "own_uncommitted" => ("its unspent money", 1.0),
            "pro_rata" => ("its share of what is left", 2.0),
            "deposit" => ("all that it paid", 3.0),
            other => (other, 4.0),
        };
        LeverValue { text: key.to_owned(), label: label.replace('_', " "), size }
    }
}
