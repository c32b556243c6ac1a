//! Decision rules, as pure functions and state machines.
//!
//! Nothing here reads the world, draws random numbers or does I/O. A rule maps the [`Facts`] of one
//! question to a [`Verdict`]; a [`route`] chains rules and defines where each outcome leads. Rules
//! are tested by direct calls.
//!
//! Money and weight are integers and every threshold is compared exactly; each rule says which side
//! a tie falls on.
//!
//! # What is where
//!
#![doc = include_str!("coverage.md")]

pub mod admission;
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
pub mod majority;
#[doc(hidden)]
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
pub use rule::{Article, Asks, Enough, GameForm, Mechanism, Opening, Rule, Tempo};
pub use timelock::Timelock;
pub use vote::Vote;
pub use weight::{Holding, Weighting};

use crate::units::{Money, Ratio, Ticks, Weight};

/// The one list of rules that a stage may have, each with its key in a scenario; it is handed to
/// the macro that is named. A new rule is its file, and here its module, its name and its line.
#[macro_export]
macro_rules! mechanisms {
    ($then:ident) => {
        $then! {
            /// Passes unless enough members object within a window.
            optimistic: Optimistic,
            /// Members vote yes, no or abstain; a proposal passes if it meets the quorum and the
            /// majority.
            vote: Vote,
            /// Passes when nobody has a reasoned objection.
            consent: Consent,
            /// Passes when enough members approve.
            council: Council,
            /// One member decides.
            executive: Executive,
            /// Delays a proposal for a fixed time.
            timelock: Timelock,
            /// Passes when support, accumulated over time, exceeds a threshold (conviction voting).
            conviction: Conviction,
            /// Passes when it has more approval than the proposal of its kind that is in force
            /// (continuous approval).
            hat: Hat,
            /// Waits for the end of a funding round, and passes if it is funded from the round's
            /// budget.
            round: Round,
            /// Waits for the end of a round, and passes if members choose it from the competing
            /// proposals.
            choice: Choice,
            /// Passes unless a challenger posts a bond against it and is not outbid.
            dispute: Dispute,
            /// Passes when a majority of a randomly drawn jury approves; the losing side may appeal
            /// to a larger jury.
            jury: Jury,
        }
    };
}

/// What a rule says of a question now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Not decided yet.
    Open,
    /// Accepted.
    Pass,
    /// Stopped by somebody.
    Block,
    /// Stopped by nobody: no quorum, no time left.
    Lapse,
}

/// Seats, and the voting weight that they carry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Side {
    /// Number of seats.
    pub seats: u32,
    /// Their weight under the stage's weighting.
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
    /// Everybody who took part.
    pub fn cast(&self) -> Side {
        self.yes + self.no + self.abstain
    }
}

/// Where one group of the electorate stands, for rules that count groups.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct GroupFacts {
    /// All seats of the group.
    pub electorate: Side,
    /// Its valid objections.
    pub objections: Side,
    /// Its ballots in favour, where the rule counts them by group.
    pub approvals: Side,
    /// The others that were cast, where it does.
    pub refusals: Side,
}

/// All that a rule may know of a question.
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
    /// Per group of the electorate, for thresholds by group.
    pub groups: &'a [GroupFacts],
    /// Whether a meeting has dealt with the question: all who attend have spoken.
    pub tabled: bool,
    /// Moving average of the turnout at this stage, for quorums that follow it.
    pub usual_turnout: Ratio,
    /// What the rule itself noted on the evenings before.
    pub memory: Memory,
    /// What it is like around the question.
    pub setting: Setting,
    /// `count` and `objections` without delegated votes; `None` where the rule has no delegation.
    pub own_ballots: Option<(Count, Side)>,
}

impl Facts<'static> {
    /// Everybody has had a say, and nobody took a side; a quorum that follows the turnout stands
    /// where a run begins.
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

/// What it is like around a question, for rules that ask.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Setting {
    /// Whether a protest holds back what is decided.
    pub held: bool,
    /// Everybody entitled, as of now; `None` if that is the electorate of the opening.
    pub still: Option<Side>,
    /// Approval of what is in force.
    pub in_force: Weight,
    /// Money that is asked for.
    pub asked: Money,
    /// Money that is there.
    pub pool: Money,
    /// Whether a round has chosen it; `None` before the round ends.
    pub chosen: Option<bool>,
    /// What is staked on it.
    pub claim: dispute::claim::Claim,
}

/// What a rule remembers of a question from one evening to the next: who keeps it asks
/// [`Rule::remember`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Memory {
    /// Whether what the rule watches held when it last looked.
    pub held: bool,
    /// Time from the opening to the evening on which it came to hold as the rule waits for; `None`
    /// while it has not.
    pub since: Option<Ticks>,
    /// What has gathered until then.
    pub gathered: u64,
}

#[deprecated(note = "renamed to `GameForm`")]
#[doc(hidden)]
pub use GameForm as Play;
