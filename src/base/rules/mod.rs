//! Decision rules, as pure functions and state machines.
//!
//! Nothing here reads the world, draws random numbers or does I/O. A rule maps the [`Facts`] of one
//! question to a [`Verdict`]; a [`route`] chains rules and defines where each outcome leads. Rules
//! are tested by direct calls.
//!
//! Money and weight are integers and every threshold is compared exactly; each rule says which side
//! a tie falls on.
//!
//! Start with the `Rule` trait in `rule.rs`, and then `executive.rs`, the simplest rule. The caller
//! counts ballots and objections into `Facts`, and asks the stage's `Mechanism` for a verdict. A
//! rule keeps no state: what it must remember between ticks goes into a `Memory`, which the caller
//! stores. `route` then turns the stage's ending into the proposal's next step.
//!
//! Each rule's file holds its form in a scenario, its validation (`Resolve`) and its verdict. Its
//! sentences are in the folder `rules` of `folkmoot-explain`. A new rule is added to the
//! `mechanisms!` list in this file.
//!
//! A *question* is one proposal in one stage. It is *blocked* if members stop it, and *lapses* if
//! it misses a quorum or runs out of time. It is *tabled* once a meeting has dealt with it.
//!
//! # What is where
//!
#![doc = include_str!("coverage.md")]

pub mod admission;
pub mod approvers;
pub mod choice;
pub mod confirmation;
pub mod consent;
pub mod conviction;
pub mod council;
pub mod deadline;
pub mod delegation;
pub mod dispute;
mod drafting_errors;
pub mod dual_governance;
pub mod election;
pub mod executive;
pub mod exit;
pub mod federation;
pub mod fork;
pub mod hat;
mod lost_vote;
pub mod majority;
pub mod meeting_quorum;
pub mod objection;
pub mod optimistic;
pub mod quorum;
mod quorum_check;
pub mod reputation;
mod resolve;
pub mod round;
pub mod route;
mod rule;
pub mod tally;
pub mod timelock;
pub mod turnout;
pub mod veto;
pub mod vote;
pub mod weight;
mod wide_product;

#[cfg(test)]
mod exhaustive;
#[cfg(test)]
mod fixture;
#[cfg(test)]
mod property_tests;

pub use choice::Choice;
pub use consent::Consent;
pub use conviction::Conviction;
pub use council::Council;
pub use dispute::claim::Dispute;
pub use dispute::jury::Jury;
pub use drafting_errors::{Defect, Flaw};
pub use executive::Executive;
pub use exit::Exit;
pub use federation::Federation;
pub use hat::Hat;
pub use optimistic::Optimistic;
pub use quorum_check::{QuorumCheck, share_below};
pub use reputation::Reputation;
pub use resolve::{Draft, Electors, Resolve};
pub use round::Round;
pub use route::{Ending, Guard, Next, Route, Stage, Step};
pub use rule::{Asks, Enough, GameForm, Mechanism, Rule, Tempo};
pub use timelock::Timelock;
pub use vote::Vote;
pub use weight::{Holding, Weighting};

use crate::units::{Money, Ratio, Ticks, Weight};

/// Passes the list of all rules that a stage may have, each with its key in a scenario, to the
/// named macro. A new rule needs its own file, and here its module, its re-export and a line in
/// this list.
#[macro_export]
macro_rules! mechanisms {
    ($then:ident) => {
        $then! {
            /// Passes unless enough members object within a window.
            optimistic: Optimistic,
            /// Members vote yes, no or abstain; a request passes if it meets the quorum and the
            /// majority.
            vote: Vote,
            /// Passes when nobody has a reasoned objection.
            consent: Consent,
            /// Passes when enough members approve.
            council: Council,
            /// One member decides.
            executive: Executive,
            /// Delays a request for a fixed time.
            timelock: Timelock,
            /// Passes when support, accumulated over time, exceeds a threshold (conviction voting).
            conviction: Conviction,
            /// Passes when it has more approval than the request of its kind that is in force
            /// (continuous approval).
            hat: Hat,
            /// Waits for the end of a funding round, and passes if it is funded from the round's
            /// budget.
            round: Round,
            /// Waits for the end of a round, and passes if members choose it from the competing
            /// requests.
            choice: Choice,
            /// Passes unless a challenger posts a bond against it and is not outbid.
            dispute: Dispute,
            /// Passes when a majority of a randomly drawn jury approves; the losing side may appeal
            /// to a larger jury.
            jury: Jury,
        }
    };
}

/// A rule's current decision on a proposal in a stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Not decided yet.
    Open,
    /// Accepted.
    Pass,
    /// Stopped by members' votes or objections.
    Block,
    /// Ended without a decision, for lack of a quorum or of time.
    Lapse,
}

/// Seats, and the voting weight that they carry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Side {
    /// Number of seats.
    pub seats: u32,
    /// The seats' total weight under the stage's weighting.
    pub weight: Weight,
}

impl Side {
    /// Adds one seat of the given weight.
    pub fn add(&mut self, weight: Weight) {
        self.seats += 1;
        self.weight += weight;
    }

    /// Takes one seat of the given weight away.
    pub fn take(&mut self, weight: Weight) {
        self.seats -= 1;
        self.weight -= weight;
    }
}

impl std::ops::Add for Side {
    type Output = Side;
    fn add(self, other: Side) -> Side {
        Side { seats: self.seats + other.seats, weight: self.weight + other.weight }
    }
}

impl std::ops::Sub for Side {
    type Output = Side;
    fn sub(self, part: Side) -> Side {
        Side { seats: self.seats - part.seats, weight: self.weight - part.weight }
    }
}

/// Ballots so far. In a consent round `yes` are those who read and do not object.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Count {
    /// In favour.
    pub yes: Side,
    /// Against.
    pub no: Side,
    /// Took part without taking a side.
    pub abstain: Side,
}

impl Count {
    /// Returns the seats and weight of all ballots, abstentions included.
    pub fn cast(&self) -> Side {
        self.yes + self.no + self.abstain
    }
}

/// The tally of one group of the electorate, for rules that count groups.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct GroupFacts {
    /// All seats of the group.
    pub electorate: Side,
    /// The group's valid objections.
    pub objections: Side,
    /// The group's ballots in favour, where the rule counts by group.
    pub approvals: Side,
    /// The group's ballots that are not in favour, where the rule counts by group.
    pub refusals: Side,
}

/// The input of a rule: the tallies, time and circumstances of one proposal in one stage.
#[derive(Clone, Copy, Debug)]
pub struct Facts<'a> {
    /// Time since the stage opened.
    pub elapsed: Ticks,
    /// Everybody entitled, as of the opening.
    pub electorate: Side,
    /// Ballots so far.
    pub count: Count,
    /// Objections that stand: unjudged ones only where nobody judges. In a vote, the ballots
    /// against that are vetoes.
    pub objections: Side,
    /// Objections whose grounds are still being judged.
    pub pending: Side,
    /// The tally of each group of the electorate, for thresholds by group.
    pub groups: &'a [GroupFacts],
    /// Whether a meeting has dealt with the question: all who attend have spoken.
    pub tabled: bool,
    /// Moving average of the turnout at this stage, for quorums that follow it.
    pub usual_turnout: Ratio,
    /// What the rule remembers from earlier ticks.
    pub memory: Memory,
    /// The circumstances outside the stage, such as the money available.
    pub setting: Setting,
    /// `count` and `objections` without delegated votes; `None` where the rule has no delegation.
    pub own_ballots: Option<(Count, Side)>,
}

impl Facts<'static> {
    /// Returns the facts of a proposal that a meeting has dealt with, without any ballot or
    /// objection. The usual turnout is one half, as at the start of a run.
    pub fn all_spoken(electorate: Side) -> Facts<'static> {
        Facts {
            elapsed: Ticks(0),
            electorate,
            count: Count::default(),
            objections: Side::default(),
            pending: Side::default(),
            groups: &[],
            tabled: true,
            usual_turnout: Ratio::HALF,
            memory: Memory::default(),
            setting: Setting::default(),
            own_ballots: None,
        }
    }
}

/// The circumstances outside a stage's tallies, which only some rules read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Setting {
    /// Whether a protest holds back what is decided.
    pub held: bool,
    /// Everybody entitled, as of now; `None` if that is the electorate of the opening.
    pub still: Option<Side>,
    /// The weight that approves the incumbent proposal, under continuous approval.
    pub in_force: Weight,
    /// The cost of the proposal.
    pub asked: Money,
    /// The uncommitted money in the account that would pay.
    pub pool: Money,
    /// Whether a round has chosen the proposal; `None` before the round ends.
    pub chosen: Option<bool>,
    /// The state of the bonded claim on the proposal, in a dispute.
    pub claim: dispute::claim::Claim,
}

/// What a rule remembers of a proposal from one tick to the next. The caller stores it, and updates
/// it with [`Rule::remember`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Memory {
    /// Whether the condition that the rule watches held at the last evaluation.
    pub held: bool,
    /// The time from the stage's opening at which the rule's condition came to hold; `None` while
    /// it has not. Conviction voting stores the time of its last update.
    pub since: Option<Ticks>,
    /// The conviction accumulated up to `since`.
    pub gathered: u64,
}
