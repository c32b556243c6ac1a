//! What a scenario says of money, trust, exit and the adversary. The tables that a file has are the ones that a run reads; where they name
//! somebody or something, it is an id by then.

use super::file::{Length, NonNegative, Number, with_defaults};
use crate::attack::Move;
use folkmoot_base::rules::{Exit, Reputation, Weighting, dual_governance};
use folkmoot_base::units::{BodyId, CellId, GroupId, Money, Ratio, SourceId, Ticks};
use folkmoot_base::written::Threshold;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What a decision does with its cost, where no cell works for it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Pays {
    /// Nothing: the decision is the point.
    #[default]
    Nothing,
    /// It is divided among the cells' budgets, for what they decide alone.
    Budgets,
    /// It buys something at once.
    AtOnce,
    /// Work by a cell.
    #[serde(skip)]
    Work(CellId),
}

/// Money that a party pays in later.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Tranches {
    /// Equal payments, from 1; the first at the start.
    pub count: u32,
    /// Time between two of them, above 0.
    pub every: Length,
}

/// Money that a cell decides on alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Budget {
    /// What the budget is filled up to, major units.
    pub amount: Money,
    /// Time between two fillings, above 0; the first at the start.
    pub every: Length,
}

with_defaults! {
    /// What moves a party to leave, `F = S - distance |y - x|^2 - contagion L - waiting l`: its satisfaction, less the distance of the course,
    /// contagion, and the loss from waiting.
    pub struct Feelings {
        /// Added to the worth of completed work in the eyes of somebody whose objection was overruled, unit of merit. Default: -0.5,
        /// assumed.
        pub overruled: Number = Number(-0.5),
        /// Taken off the worth of completed work per day from submission to decision, unit of merit. Default: 0.005, assumed.
        pub delay_per_day: NonNegative = NonNegative(0.005),
        /// Weight of the squared distance between course and ideal. Default: 0.3, assumed.
        pub distance: NonNegative = NonNegative(0.3),
        /// Weight of the share of contributions that left lately. Default: 1, assumed.
        pub contagion: NonNegative = NonNegative(1.0),
        /// Weight of the share of the own payment that is lost by standing behind those who gave notice before. Default: 1, assumed.
        pub waiting: NonNegative = NonNegative(1.0),
        /// Mean time for which departures are remembered, above 0. Default: 30 days, assumed.
        pub memory: Length = Length::days(30),
    }

    /// How people watch requests for money, and what being robbed does to them: five questions that a facilitator can answer. With a
    /// `materiality` of 1 and all else 0 nobody looks more closely, suspects, tells, errs together or reacts.
    #[derive(Copy)]
    pub struct Vigilance {
        /// At what share of the money at hand do people make time for a request? Above 0, to 1; 1 for never. Default: 1%. Auditors call
        /// 0.5 to 2 % of a year's expenses material.
        pub materiality: Ratio = Ratio::percent(1),
        /// How many proposals in a hundred do people expect to be dishonest? 0 to 1. Default: 2%, assumed; examiners guess that 5 % of
        /// revenue is lost to fraud (ACFE 2024).
        pub suspicion: Ratio = Ratio::percent(2),
        /// Does somebody who sees a theft tell others? Probability, 0 to 1. Default: 50%, assumed; 43 % of frauds come out by a tip (ACFE
        /// 2024).
        pub candour: Ratio = Ratio::percent(50),
        /// How much of what readers get wrong do they get wrong together? Share of the variance of their errors, 0 to 1. Default: 10%,
        /// assumed; the marks of two reviewers of a paper correlate at 0.34, mostly through what both know (Bornmann and others 2010).
        pub shared_error: Ratio = Ratio::percent(10),
        /// How strongly do losses, and who caused them, move people, if 0 is not at all? Default: 1, assumed; gifts fall after a theft, more
        /// after a larger one (Harris, Petrovits and Yetman 2023).
        pub reaction: NonNegative = NonNegative(1.0),
    }

    /// How being able to leave turns into influence on those who lead.
    pub struct Leverage {
        /// How far the top-level cell leans towards a funder on whom it depends wholly, 0 to 1. Default: 30%, assumed.
        pub deference: Ratio = Ratio::percent(30),
        /// How far ahead those who lead plan, above 0. Default: 180 days, assumed.
        pub horizon: Length = Length::days(180),
        /// Whether each run is run a second time with nobody leaning, for `funder_pull`; takes twice the time. Default: false.
        pub measured: bool = false,
    }
}

/// Somebody who tries to capture the organisation.
#[derive(Clone, Debug, PartialEq)]
pub struct Adversary {
    /// Group with insiders, and how many it has.
    pub insiders: (GroupId, u32),
    /// The stream that carries its proposals.
    pub source: SourceId,
    /// What it does.
    pub plan: Vec<Move>,
    /// The most that it may have laid out at any time; `None` for no limit.
    pub budget: Option<Money>,
    /// Mean time until diverted money is noticed where nobody tells of it.
    pub discovery: Length,
}

/// Who may protest, and what that holds back.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Protest {
    /// Whose members may.
    pub body: BodyId,
    /// How they are weighed.
    pub weighting: Weighting,
    /// How far above the level at which it leaves a member begins to protest, units of merit.
    pub margin: f64,
    /// Seals and lengths, in ticks.
    pub config: dual_governance::Config,
    /// How long a rage quit takes.
    pub rage_quit: Ticks,
}

/// When the organisation counts as captured; any of these will do. Each is reported apart.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct CaptureConditions {
    /// When a harmful proposal of the adversary's is executed. Default: false.
    pub by_harm: bool,
    /// When the adversary was decisive in a majority of the decisions of a period this long. Absent: never.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by_control: Option<Length>,
    /// When on any day more than this share of the money paid in by then was diverted, 0 to 1. Absent: never.
    #[serde(default, deserialize_with = "Threshold::read_exceeded", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<Threshold>")]
    pub drained_above: Option<Ratio>,
}

/// Everything above.
#[derive(Clone, Debug)]
pub struct Organisation {
    /// How parties leave.
    pub exit: Exit,
    /// How members protest; `None` if they cannot.
    pub protest: Option<Protest>,
    /// How reputation is earned and lost; `None` for none.
    pub reputation: Option<Reputation>,
    /// What moves a party.
    pub feelings: Feelings,
    /// How people watch requests for money.
    pub vigilance: Vigilance,
    /// Influence of those who could leave.
    pub leverage: Leverage,
    /// The adversary; `None` for none.
    pub adversary: Option<Adversary>,
    /// What attacking costs.
    pub prices: super::Prices,
    /// When the organisation counts as captured.
    pub captured: CaptureConditions,
    /// Split of power among groups that is fair; empty for equal shares.
    pub fair: Vec<f64>,
}
