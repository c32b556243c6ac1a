//! The levers on a right that can be written in several steps: the time to object, and the quorum.
//! They move the same steps as `sweep --vary` does.

use super::LeverValue;
use crate::edit::quoted;
use crate::roles::Step;
use crate::session::Side;
use folkmoot_base::format::{distinct, list, plain, trimmed, with_noun};
use folkmoot_base::rules::meeting_quorum::MeetingQuorum;
use folkmoot_base::rules::quorum::{Quorum, Rounding, least};
use folkmoot_base::rules::{self, Count, Facts, Mechanism};
use folkmoot_base::text::exact_part;
use folkmoot_base::units::{Ratio, Weight};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;

use folkmoot_analysis::amendments::steps::{self, MoneyStep, QuorumKey, StepQuorum};
use folkmoot_analysis::amendments::values::{Unit, surrounding};
use folkmoot_runs::command_line::Edit;
use folkmoot_sweep::{QUORUM_PERCENTAGES, WINDOW_DAYS};

/// The longest of the usual times to object, which a meeting has room for and a sweep has not.
const LONG_WINDOW_DAYS: u32 = 30;

/// In place of a sweep's row without any quorum, an assembly gets two low ones.
const LOW_PERCENTAGES: [u32; 2] = [10, 25];

/// A term of a right, with the steps in which it is written under one rule set.
pub(super) enum Right<'s> {
    Window(Vec<MoneyStep<'s>>),
    Quorum(Vec<(MoneyStep<'s>, QuorumKey)>),
}

impl<'s> Right<'s> {
    pub(super) fn window_of(side: &'s Side) -> Option<Right<'s>> {
        let steps = steps::veto_steps(steps::money_steps(&side.scenario));
        (!steps.is_empty()).then_some(Right::Window(steps))
    }

    pub(super) fn quorum_of(side: &'s Side) -> Option<Right<'s>> {
        steps::quorum_steps(&side.scenario).into_iter().next().map(Right::Quorum)
    }

    /// Returns the same term of the same steps under another rule set; `None` if that lacks one.
    pub(super) fn in_other(&self, side: &'s Side) -> Option<Right<'s>> {
        let scenario = &side.scenario;
        let all = steps::money_steps(scenario);
        let find = |own: &MoneyStep| {
            all.iter().find(|it| it.path() == own.path() && it.body.name == own.body.name).cloned()
        };

        match self {
            Right::Window(own) => {
                let is_veto =
                    |it: &MoneyStep| matches!(it.stage.mechanism, Mechanism::Optimistic(_));
                own.iter()
                    .map(|step| find(step).filter(is_veto))
                    .collect::<Option<_>>()
                    .map(Right::Window)
            }
            Right::Quorum(own) => {
                let with_key = |(step, key): &(MoneyStep, QuorumKey)| {
                    let step = find(step)?;
                    let new_key = steps::quorum_key(scenario, &step)?;
                    // A share adds a level to the path of a quorum that was none, or a number.
                    let is_same =
                        new_key.path.starts_with(&key.path) || key.path.starts_with(&new_key.path);
                    is_same.then_some((step, new_key))
                };
                own.iter().map(with_key).collect::<Option<_>>().map(Right::Quorum)
            }
        }
    }

    /// Returns the first of the steps, which all have the same body or are the teams' own.
    pub(super) fn step(&self) -> Step<'s> {
        let first = match self {
            Right::Window(steps) => &steps[0],
            Right::Quorum(steps) => &steps[0].0,
        };
        (first.stage, first.body)
    }

    /// Returns the paths of the keys that hold the term.
    pub(super) fn paths(&self) -> Vec<String> {
        self.edits("").into_iter().map(|(path, _)| path).collect()
    }

    /// Returns the edits that give the term one of its [`Right::options`] in every step.
    pub(super) fn edits(&self, value: &str) -> Vec<Edit> {
        match self {
            Right::Window(steps) => distinct(
                steps.iter().map(|step| (step.path() + ".optimistic.window", quoted(value))),
            ),
            Right::Quorum(steps) => distinct(
                steps.iter().map(|(_, key)| (key.path.clone(), key.with_share(value).to_string())),
            ),
        }
    }

    /// Returns the term as the rules have it. Where the steps differ, the value lists them all.
    pub(super) fn value(&self, scenario: &Scenario) -> LeverValue {
        let mut values: Vec<LeverValue> = match self {
            Right::Window(steps) => {
                let windows =
                    steps.iter().map(|step| step.stage.mechanism.clock().unwrap_or_default());
                windows.map(|window| LeverValue::of_days(scenario.clock.days(window))).collect()
            }
            Right::Quorum(steps) => {
                steps.iter().map(|(step, key)| quorum_value(scenario, step, key.quorum)).collect()
            }
        };

        let labels = distinct(values.iter().map(|it| it.label.clone()));
        if labels.len() == 1 {
            return values.swap_remove(0);
        }
        let size = values.iter().map(|it| it.size).sum::<f64>() / values.len() as f64;
        LeverValue::in_words(list(&labels), size)
    }

    /// Returns the values to offer beside the one that the rules have.
    pub(super) fn options(&self, scenario: &Scenario) -> Vec<LeverValue> {
        let present = self.value(scenario).size;
        match self {
            Right::Window(_) => {
                let usual = WINDOW_DAYS
                    .into_iter()
                    .chain([LONG_WINDOW_DAYS])
                    .map(f64::from)
                    .collect::<Vec<_>>();
                let days = surrounding(&usual, present, Unit::Whole, f64::INFINITY);
                days.into_iter().map(LeverValue::of_days).collect()
            }
            Right::Quorum(_) => {
                let usual = LOW_PERCENTAGES
                    .iter()
                    .chain(&QUORUM_PERCENTAGES[1..])
                    .map(|it| f64::from(*it))
                    .collect::<Vec<_>>();
                let percentages = surrounding(&usual, 100.0 * present, Unit::Fine, 100.0);
                percentages.into_iter().map(|it| share_value(it / 100.0)).collect()
            }
        }
    }
}

fn share_value(share: f64) -> LeverValue {
    let label =
        if share > 0.0 { format!("{} %", trimmed(100.0 * share, 4)) } else { "none".to_owned() };
    LeverValue { text: format!("{}%", plain(100.0 * share, 4)), label, size: share }
}

/// Returns a quorum in its own words, sized by the share of the body's seats that it needs.
fn quorum_value(scenario: &Scenario, step: &MoneyStep, quorum: StepQuorum) -> LeverValue {
    let n_seats = u64::from(step.body.seats(&scenario.groups));
    match quorum {
        StepQuorum::OfMeeting(None) | StepQuorum::OfVote(Quorum::None) => share_value(0.0),
        StepQuorum::OfMeeting(Some(quorum)) => meeting_value(quorum, n_seats),
        StepQuorum::OfVote(quorum) => match quorum.share() {
            Some(share) => meeting_value(share.into(), n_seats),
            None => {
                let per_vote = scenario.per_vote(step.stage);
                let votes =
                    |weight: Weight| with_noun(trimmed(weight.0 as f64 / per_vote, 2), "vote");
                let words = quorum.told(false, &votes).unwrap_or_default();
                LeverValue::in_words(words, least_share(scenario, step, quorum))
            }
        },
    }
}

/// Returns the least share of a step's votes that meets a quorum on the first day, in hundredths.
fn least_share(scenario: &Scenario, step: &MoneyStep, quorum: Quorum) -> f64 {
    let start = Simulation::new(scenario, 0);
    let seats = start.world().seats();
    let all = seats.row(seats.row_of(step.source, step.id)).electorate;

    let is_met = |percent: u64| {
        let share = Ratio { num: percent, den: 100 };
        let seats = share.ceil_of(all.seats.into()) as u32;
        let yes = rules::Side { seats, weight: Weight(share.ceil_of(all.weight.0)) };
        let facts = Facts { count: Count { yes, ..Count::default() }, ..Facts::all_spoken(all) };
        quorum.is_met(Rounding::default(), &facts)
    };
    least(100, is_met) as f64 / 100.0
}

fn meeting_value(quorum: MeetingQuorum, n_seats: u64) -> LeverValue {
    let is_percentage =
        |share: &Ratio| (u128::from(share.num) * 1_000_000).is_multiple_of(share.den.into());
    if let Some(share) = quorum.plain_share().filter(is_percentage) {
        return share_value(share.value());
    }

    let size = match quorum.terms.weight {
        Some(_) => quorum.share.value(),
        None => quorum.n_needed(n_seats) as f64 / n_seats as f64,
    };
    LeverValue::in_words(quorum.in_words(&exact_part, ""), size)
}
