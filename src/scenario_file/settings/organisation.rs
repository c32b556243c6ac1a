//! Settings for bodies, money, feelings and capture.

use super::with_defaults;
use folkmoot_base::units::{CellId, Money, Ratio};
use folkmoot_base::written::{Interval, Length, NonNegative, Number, Positive, Rate, Threshold};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What the cost of a request is spent on, if no team works on it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Pays {
    /// Nothing: the decision pays out no money.
    #[default]
    Nothing,
    /// The money is divided among the teams' own budgets.
    Budgets,
    /// The money is spent on an immediate purchase.
    AtOnce,
    /// Work by a cell.
    #[serde(skip)]
    Work(CellId),
}

/// Instalments in which a member pays a pledge.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Tranches {
    /// Number of equal payments, from 1; the first is made at the start.
    pub count: u32,
    /// Time between payments, above 0.
    pub every: Length,
}

/// Money that the team may spend on its own authority.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Budget {
    /// Amount that the budget is topped up to, in currency units.
    pub amount: Money,
    /// Time between top-ups, above 0; the first is at the start. A year has twelve months.
    pub every: Interval,
}

with_defaults! {
    /// Factors that lead a member to leave: satisfaction, minus terms for the distance from the
    /// organisation's position, recent departures, the loss from waiting, and unanswered thefts.
    pub struct Feelings {
        /// Change in the perceived value of completed work for a member whose objection was
        /// overruled, in units of merit. Default: -0.5, assumed.
        pub overruled: Number = Number(-0.5),
        /// Loss in the perceived value of completed work per day from submission to decision, for
        /// up to 30 days, in units of merit. Default: 0.005, assumed.
        pub delay_per_day: NonNegative = NonNegative(0.005),
        /// Weight of the squared distance between the organisation's position and the member's
        /// preferred position. Default: 0.3, assumed.
        pub distance: NonNegative = NonNegative(0.3),
        /// Weight of the share of contributions that was recently withdrawn. Default: 1, assumed.
        pub contagion: NonNegative = NonNegative(1.0),
        /// Weight of the share of a member's payout that is lost by queueing behind members who
        /// gave notice earlier. Default: 1, assumed.
        pub waiting: NonNegative = NonNegative(1.0),
        /// Mean time for which departures are remembered, above 0. Default: 30 days, assumed.
        pub memory: Length = Length::days(30),
        /// How much a member minds losing voting power through a change of the rules, in units of
        /// merit for all of it. Default: 1, assumed; people pay to keep decision rights (Bartling,
        /// Fehr and Herz 2014).
        pub say: NonNegative = NonNegative(1.0),
        /// How much a member who pledges money or pays dues minds a grave theft that was discovered
        /// over 30 days ago, and whose proposer is still in office; in units of merit. One member's
        /// thefts within 90 days count as one.
        /// Default: 0.25, assumed.
        pub impunity: NonNegative = NonNegative(0.25),
        /// How much a member minds that money serves other aims than its group's `ideal`, in units
        /// of merit for a distance of 1; it grows with the square. At 0, members judge only how a
        /// request moves the organisation's position. Plausible: 0.1 to 0.9. Default: 0.3, assumed.
        pub misfit: NonNegative = NonNegative(0.3),
    }

    /// How closely members check requests, how they discuss them and how they react to theft, as
    /// questions that a facilitator can answer. With `materiality` at 1 and the other shares and
    /// weights at 0, each member judges alone, and nobody reacts.
    #[derive(Copy)]
    pub struct Vigilance {
        /// At what share of the available money do members make extra time for a request? Above 0
        /// and up to 1; 1 for never. Default: 1%. Auditors call 0.5 to 2 % of a year's expenses
        /// material.
        pub materiality: Ratio = Ratio::percent(1),
        /// How much do members mind a request that leaves little money for everything else, or is
        /// far larger than usual? Loss of merit for each factor of 2.7 by which the remaining money
        /// shrinks, above `materiality`, and by which the cost exceeds twice that of the largest
        /// ordinary request; 0 for not at all. Default: 0.75, assumed.
        pub prudence: NonNegative = NonNegative(0.75),
        /// What share of requests do members expect to be dishonest? 0 to 1. Default: 2%, assumed;
        /// examiners guess that 5 % of revenue is lost to fraud (ACFE 2024).
        pub suspicion: Ratio = Ratio::percent(2),
        /// Does a member who notices a theft report it? Probability, 0 to 1. Default: 50%, assumed;
        /// 43 % of frauds are detected through a tip (ACFE 2024).
        pub candour: Ratio = Ratio::percent(50),
        /// How correlated are readers' errors? Share of the error variance that is common to all
        /// readers, 0 to 1. Errors are independent only if `second_look` is 0 too; otherwise even a
        /// very large body passes some harm. Default: 10%, assumed; the marks of two reviewers of a
        /// paper correlate at 0.34, mostly through what both know (Bornmann and others 2010).
        pub shared_error: Ratio = Ratio::percent(10),
        /// How strongly do members react to losses and to those who caused them? 0 for not at all.
        /// Default: 1, assumed; gifts fall after a theft, more after a larger one (Harris,
        /// Petrovits and Yetman 2023).
        pub reaction: NonNegative = NonNegative(1.0),
        /// How much do members heed what a speaker says? The weight of its evidence against equally
        /// good evidence of their own, 0 to 1; 0 for no discussion. Plausible: 25 to 100 %. Default:
        /// 50%, assumed; it gives an equal a third of the weight, and people discount advice
        /// (Bonaccio and Dalal 2006).
        pub listening: Ratio = Ratio::percent(50),
        /// How many members speak on one request? 1 to 100. Plausible: 2 to 6. Default: 3, assumed.
        pub voices: u32 = 3,
        /// How much do members leave the checking to others? A member with the share `s` of the
        /// votes examines a request with probability `s^diffusion`; 0 to 1. Plausible: 0 to 0.5.
        /// Default: 0, assumed; effort in groups falls with an exponent of up to 0.5 (Latané,
        /// Williams and Harkins 1979).
        pub diffusion: NonNegative = NonNegative(0.0),
        /// How much better do members judge work that has begun? The share by which their error
        /// shrinks when they review an instalment, 0 to 1. Default: 50%, assumed.
        pub hindsight: Ratio = Ratio::percent(50),
        /// How soon, at the latest, does somebody who must sign a request look at it? It applies to
        /// `executive` and `council` outside meetings, unless the member's `attention` is 0.
        /// A written vote that is shorter than this lowers `diligence` in proportion.
        /// Default: 5 days, assumed.
        pub signs_within: Length = Length::days(5),
        /// How much does it help to ask before refusing? A member who would object, withhold a
        /// signature or vote no judges once more, with an error that is smaller by this share, 0 to
        /// 1; 0 if nobody asks. Plausible: 25 to 75 %. Default: 50%, assumed.
        pub second_look: Ratio = Ratio::percent(50),
    }

    /// How a body whose members are accounts checks that each is a different person.
    #[derive(Copy)]
    pub struct Identity {
        /// What the adversary pays for each new name, accepted or not, in currency units; plausibly
        /// up to the price of an insider. Default: 0.
        pub cost: Money = Money(0),
        /// Probability that a false name gets no seat, 0 to 1. Plausible for a check: 50 to 95 %.
        /// Default: 0.
        pub catches: Ratio = Ratio::percent(0),
        /// Probability that an honest member gets no seat, 0 to 1. Plausible for a check: 1 to 10 %.
        /// Default: 0.
        pub excludes: Ratio = Ratio::percent(0),
    }

    /// Why turnout differs between requests. `folkmoot fit` estimates `salience` and `rally` from
    /// a voting record.
    #[derive(Copy)]
    pub struct Participation {
        /// How much the interest that all members share varies between requests: the standard
        /// deviation of its logarithm, 0 to
        /// 5. Twice the interest halves the attention that reading takes. Default: 0, all requests
        ///    are alike.
        pub salience: NonNegative = NonNegative(0.0),
        /// If yes leads on the last day of a vote but is short of the quorum, supporters turn out
        /// until it is met: those who would have voted within this many voting periods, from 1.
        /// Default: 1, nobody rallies.
        pub rally: Positive = Positive(1.0),
        /// Smallest voting weight of a member who rallies, as a share of the quorum, 0 to 1.
        /// Default: 0.5%, assumed.
        pub rally_holding: Ratio = Ratio { num: 1, den: 200 },
    }

    /// How funders who could leave, and members who can stop a request, influence the work.
    pub struct Leverage {
        /// How far those who approve spending, and a core team (`top_level_cell`), shift towards a
        /// funder on whom they depend completely, 0 to 1. Default: 30%, assumed.
        pub deference: Ratio = Ratio::percent(30),
        /// Planning horizon of the leadership, above 0. Default: 180 days, assumed.
        pub horizon: Length = Length::days(180),
        /// Whether each run is repeated without deference to measure `funder_pull`; this doubles
        /// the running time. Default: false.
        pub measured: bool = false,
        /// How far a proposer turns its work towards the wishes of those who can stop it, 0 to 1.
        /// Plausible: 20 to 80 %. Default: 50%, assumed; proposers anticipate a veto (Romer and
        /// Rosenthal 1978).
        pub accommodation: Ratio = Ratio::percent(50),
    }
}

/// Conditions under which the organisation counts as captured. Any one is enough, and each is
/// reported separately.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct CaptureConditions {
    /// Captured when a harmful request of the adversary is carried out. Default: false.
    pub by_harm: bool,
    /// Captured when the adversary is decisive in a majority of the decisions in a period of this
    /// length. Absent: never.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by_control: Option<Length>,
    /// Captured when more than this share of the run's money has been diverted, 0 to 1. That money
    /// is what has been paid in, and the income, dues and tranches that are still due before the
    /// run ends. Absent: never.
    #[serde(
        default,
        deserialize_with = "Threshold::read_exceeded",
        skip_serializing_if = "Option::is_none"
    )]
    #[schemars(with = "Option<Threshold>")]
    pub drained_above: Option<Ratio>,
}

/// Labour that a member lends to a team.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "LendingFile")]
pub struct Lending<C = CellId> {
    /// The team, which gets the labour while it is open.
    pub cell: C,
    /// Person-days that each member lends: `"4 per month"`, or a number per day.
    pub days: Rate,
}

/// The type of a body. Teams form bodies of their own and need no type.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum BodyKind {
    /// Use for those who fund or own the organisation, such as partners or a general meeting.
    StakeholderGroup,
    /// Use for the core team, which coordinates the other teams; its members defer to funders
    /// (`leverage.deference`) even if they approve no spending.
    TopLevelCell,
    /// Use for a board, a committee or an officer who decides on behalf of others.
    Council,
    /// Use for an open group of accounts, such as token holders: a proposer loses no trust when
    /// accusers stop its request.
    Community,
    /// A cell.
    #[serde(skip)]
    Cell,
}
