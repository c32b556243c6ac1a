//! The four named rules of `--vary`, and what their drafts share.

use super::draft::Draft;
use super::{capture, exit, quorum, veto};
use folkmoot_analysis::amendments::steps::{MoneyStep, money_kinds};
use folkmoot_analysis::power::{Side, SideRole};
use folkmoot_base::format::{distinct, with_noun};
use folkmoot_engine::control::by_body::funding_groups;
use folkmoot_engine::scenario::{Problems, Scenario};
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

    pub(super) fn of(word: &str) -> Option<NamedRule> {
        NamedRule::ALL.into_iter().find(|rule| rule.word() == word)
    }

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
            NamedRule::Capture if scenario.organisation.adversary.is_some() => {
                capture::vary_stated(draft)
            }
            _ if money_kinds(scenario).is_empty() => Err(draft.refusal(
                &format!("expected requests for money for `--vary {}`, found none", self.word()),
                "give a stream under `[proposals]` `pays = \"at_once\"`, or use `--vary PATH=AXIS`",
            )),
            NamedRule::Veto => veto::vary(draft, scenario),
            NamedRule::Quorum => quorum::vary(draft, scenario),
            NamedRule::Capture => capture::vary_drafted(draft, scenario),
        }
    }
}

/// Names those who decide in some steps: `the board`, or `the funders` if just they sit there.
pub(super) fn describe_deciders(scenario: &Scenario, steps: &[MoneyStep]) -> String {
    let funders = funding_groups(scenario);
    match distinct(steps.iter().map(|step| &step.body.name))[..] {
        [_] if steps[0].body.groups == funders && funders.len() > 1 => describe_funders(scenario),
        [only] => format!("the {}", scenario.called(only)),
        _ => "the teams".to_owned(),
    }
}

/// Names the funders as reports do: `the funders`, `the paying members` or `the city`.
pub(super) fn describe_funders(scenario: &Scenario) -> String {
    let sides = Side::all_of(&[scenario]);
    let funders = sides.iter().find(|it| it.role == SideRole::Funders);
    funders.map_or_else(|| "the funders".to_owned(), Side::who)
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
