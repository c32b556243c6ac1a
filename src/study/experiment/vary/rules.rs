//! The four named rules of `--vary`, and what their drafts share.

use super::draft::Draft;
use super::{capture, exit, quorum, veto};
use crate::amendments::steps::{MoneyStep, money_kinds};
use crate::quantity::quoted;
use folkmoot_base::format::{distinct, list, with_noun};
use folkmoot_model::scenario::{Problems, Scenario};
use toml::Value;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum NamedRule {
    Veto,
    Quorum,
    Exit,
    Capture,
}

impl NamedRule {
    pub(super) const ALL: [NamedRule; 4] =
        [NamedRule::Veto, NamedRule::Quorum, NamedRule::Exit, NamedRule::Capture];

    pub(super) fn word(self) -> &'static str {
        match self {
            NamedRule::Veto => "veto",
            NamedRule::Quorum => "quorum",
            NamedRule::Exit => "exit",
            NamedRule::Capture => "capture",
        }
    }

    /// Gives a draft the question and the levers of this rule.
    ///
    /// # Errors
    /// When the scenario has nothing that the rule could apply to.
    pub(super) fn add_to(self, draft: &mut Draft) -> Result<(), Problems> {
        let scenario = &draft.scenario.clone();
        match self {
            NamedRule::Exit => exit::vary(draft, scenario),
            NamedRule::Capture if scenario.organisation.adversary.is_some() => capture::vary(draft),
            _ if money_kinds(scenario).is_empty() => Err(draft.refusal(
                &format!("expected requests for money for `--vary {}`, found none", self.word()),
                "give a stream under `[proposals]` `pays = \"at_once\"`, or use `--vary PATH=AXIS`",
            )),
            NamedRule::Veto => veto::vary(draft, scenario),
            NamedRule::Quorum => quorum::vary(draft, scenario),
            NamedRule::Capture => {
                capture::add_attack(draft, scenario)?;
                capture::vary(draft)
            }
        }
    }
}

/// Returns `the step ‘review’`, with the kinds if the scenario has several.
pub(super) fn describe_steps(scenario: &Scenario, steps: &[MoneyStep]) -> String {
    let names = distinct(steps.iter().map(|step| quoted(&scenario.called(&step.stage.name))));
    let noun = if names.len() == 1 { "step" } else { "steps" };
    let text = format!("the {noun} {}", list(&names));
    if scenario.kinds.len() == 1 {
        return text;
    }

    let kinds = distinct(steps.iter().map(|step| quoted(&scenario.called(&step.kind.name))));
    format!("{text} of {}", list(&kinds))
}

pub(super) fn days(n_days: f64) -> Value {
    with_noun(n_days as u64, "day").into()
}

pub(super) fn percentage(percent: f64) -> Value {
    format!("{}%", folkmoot_base::format::plain(percent, 6)).into()
}

/// Writes a number without a fraction as a whole number.
pub(super) fn amount(number: f64) -> Value {
    if number.fract() > 0.0 { number.into() } else { (number as i64).into() }
}
