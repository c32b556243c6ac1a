//! Protest, as a file writes it: the more stake protests, the longer decisions wait; with enough of it, it leaves.

use super::{days, percent, with_defaults};
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::units::Ratio;
use folkmoot_base::written::{Length, NonNegative, Threshold};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Dual governance: who may protest, and what it takes.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ProtestFile {
    /// Whose members may protest.
    pub body: String,
    /// What a seat's weight is read from. Default: `tokens`.
    #[serde(default = "tokens")]
    pub weight: Basis,
    /// How far above the level at which it leaves a member begins to protest, unit of merit. Default: 0.2, assumed.
    #[serde(default = "a_fifth_of_a_merit")]
    pub margin: NonNegative,
    /// Share of the weight from which on decisions wait, 0 to 1. Default: 1%.
    #[serde(default = "percent::<1>")]
    #[serde(deserialize_with = "Threshold::read")]
    #[schemars(with = "Threshold")]
    pub first_seal: Ratio,
    /// Share from which on those who protest leave in the end, above `first_seal`. Default: 10%.
    #[serde(default = "percent::<10>")]
    #[serde(deserialize_with = "Threshold::read")]
    #[schemars(with = "Threshold")]
    pub second_seal: Ratio,
    /// How long decisions wait at the first seal. Default: 5 days.
    #[serde(default = "days::<5>")]
    pub shortest: Length,
    /// How long decisions wait from the second seal on. Default: 45 days.
    #[serde(default = "days::<45>")]
    pub longest: Length,
    /// Shortest time of signalling. Default: 0 days; Lido's is 5 hours.
    #[serde(default = "days::<0>")]
    pub at_least: Length,
    /// How long a protest is seen to be over before it is. Default: 3 days.
    #[serde(default = "days::<3>")]
    pub deactivation: Length,
    /// How long what was decided before a protest is carried out, and nothing new is brought forward. Default: 1 day; Lido's is 5
    /// hours.
    #[serde(default = "days::<1>")]
    pub cooldown: Length,
    /// How long a rage quit takes. Default: 30 days, assumed.
    #[serde(default = "days::<30>")]
    pub rage_quit: Length,
    /// How long those who leave wait for their money.
    #[serde(default)]
    pub withdrawal: WithdrawalFile,
}

with_defaults! {
    /// How long those who leave in a rage quit wait for their money.
    pub struct WithdrawalFile {
        /// Before any growth. Default: 60 days.
        pub shortest: Length = Length::days(60),
        /// Growth with each rage quit in a row, the first among them. Default: 15 days.
        pub grows: Length = Length::days(15),
        /// Longest. Default: 180 days.
        pub longest: Length = Length::days(180),
    }
}

fn tokens() -> Basis {
    Basis::Tokens
}
fn a_fifth_of_a_merit() -> NonNegative {
    NonNegative(0.2)
}
