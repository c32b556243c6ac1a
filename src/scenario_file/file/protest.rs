//! File format of `[protest]`. The more voting weight protests, the longer decisions wait; with
//! enough of it, the protesters leave.

use super::{default_days, default_percent};
use crate::settings::with_defaults;
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::units::Ratio;
use folkmoot_base::written::{Length, NonNegative, Threshold};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Dual governance: who may protest, and the thresholds at which a protest delays decisions.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ProtestFile {
    /// Body whose members may protest.
    pub body: String,
    /// Source of each seat's voting weight. Default: `tokens`.
    #[serde(default = "default_weight_basis")]
    pub weight: Basis,
    /// A member starts to protest at this margin above the member's exit threshold, in units of
    /// merit. Default: 0.2, assumed.
    #[serde(default = "default_margin")]
    pub margin: NonNegative,
    /// Share of the voting weight that must protest to delay decisions, 0 to 1. Default: 1%.
    #[serde(default = "default_percent::<1>")]
    #[serde(deserialize_with = "Threshold::read")]
    #[schemars(with = "Threshold")]
    pub first_seal: Ratio,
    /// Share of the voting weight at which a protest ends in the protesters leaving (a rage quit),
    /// above `first_seal`. Default: 10%.
    #[serde(default = "default_percent::<10>")]
    #[serde(deserialize_with = "Threshold::read")]
    #[schemars(with = "Threshold")]
    pub second_seal: Ratio,
    /// Delay of decisions when the protest is at `first_seal`. Default: 5 days.
    #[serde(default = "default_days::<5>")]
    pub shortest: Length,
    /// Delay of decisions when the protest is at or above `second_seal`. Default: 45 days.
    #[serde(default = "default_days::<45>")]
    pub longest: Length,
    /// Minimum duration of the signalling phase of a protest. Default: 0 days; Lido's is 5 hours.
    #[serde(default = "default_days::<0>")]
    pub at_least: Length,
    /// Time for which a protest must have subsided before it ends. Default: 3 days.
    #[serde(default = "default_days::<3>")]
    pub deactivation: Length,
    /// Period after a protest in which earlier decisions are carried out and no new requests are
    /// submitted. Default: 1 day; Lido's is 5 hours.
    #[serde(default = "default_days::<1>")]
    pub cooldown: Length,
    /// How long a rage quit takes. Default: 30 days, assumed.
    #[serde(default = "default_days::<30>")]
    pub rage_quit: Length,
    /// How long members who leave in a rage quit wait for their money.
    #[serde(default)]
    pub withdrawal: WithdrawalFile,
}

with_defaults! {
    /// How long members who leave in a rage quit wait for their money.
    pub struct WithdrawalFile {
        /// Base waiting time, before any increase. Default: 60 days.
        pub shortest: Length = Length::days(60),
        /// Increase in the waiting time for each consecutive rage quit, including the first.
        /// Default: 15 days.
        pub grows: Length = Length::days(15),
        /// Maximum waiting time. Default: 180 days.
        pub longest: Length = Length::days(180),
    }
}

fn default_weight_basis() -> Basis {
    Basis::Tokens
}

fn default_margin() -> NonNegative {
    NonNegative(0.2)
}
