//! The interface common to all decision rules, and the rules that a stage may have.
//!
//! Each rule overrides what is specific to it in its own file; the defaults suit most rules.

use super::choice::Says;
use super::delegation::liquid::Passing;
use super::objection::Test;
use super::optimistic::{Ground, GroupTier};
use super::quorum::Gap;
use super::{
    Count, Defect, Electors, Facts, GroupFacts, Memory, QuorumCheck, Side, Verdict, Weighting,
};
use crate::units::{Money, Ratio, Tick, Ticks, Weight};

/// What a rule asks of the members of its body.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Asks {
    /// Object, or stay silent.
    Objection,
    /// Yes, no or abstain.
    Ballot,
    /// Consent, or object.
    Consent,
    /// One ballot on all competing proposals of a round, cast on the day before it ends.
    Choice(Says),
    /// Nothing: time alone decides.
    Nothing,
}

/// The earliest and latest times at which a rule reaches a verdict, from the opening of its stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tempo {
    /// The least time until a pass, a block and a lapse; `None` for an ending that cannot occur.
    pub soonest: [Option<Ticks>; 3],
    /// When the stage ends whatever members do, the judging of objections aside; `None` if it waits
    /// for them.
    pub deadline: Option<Ticks>,
    /// Whether the meeting that deals with a question settles it.
    pub is_settled_by_meeting: bool,
    /// The most appeals, and the pause before each.
    pub appeals: (u8, Ticks),
    /// What can make the stage outlast these bounds, as a clause to follow `unless`.
    pub unless: Option<&'static str>,
}

impl Tempo {
    /// The least time to an ending that can come as soon as members have acted.
    pub const AT_ONCE: Option<Ticks> = Some(Ticks(0));

    /// Creates the timing of a rule without appeals, which a meeting does not settle.
    pub fn of(soonest: [Option<Ticks>; 3], deadline: Option<Ticks>) -> Tempo {
        Tempo {
            soonest,
            deadline,
            is_settled_by_meeting: false,
            appeals: (0, Ticks(0)),
            unless: None,
        }
    }

    /// Creates the timing of a rule that may end in any way as soon as members have acted, and that
    /// a meeting settles.
    pub fn of_members(at_meeting: bool, deadline: Option<Ticks>) -> Tempo {
        Tempo { is_settled_by_meeting: at_meeting, ..Tempo::of([Tempo::AT_ONCE; 3], deadline) }
    }
}

/// How a share of seats becomes a number of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Enough {
    /// At least the share.
    AtLeast,
    /// More than the share.
    Above,
    /// At least the share, rounded down to whole seats.
    Down,
}

/// A rule as a game of the seats in its body, once everybody has spoken.
#[derive(Clone, Debug, PartialEq)]
pub enum GameForm {
    /// The rule's verdict decides who wins. It depends only on the number and weight of the seats
    /// that act, and more is never worse.
    Seats,
    /// A coalition wins by meeting any one of these tiers of groups.
    Groups(Vec<GroupTier>),
    /// A coalition wins with enough seats in each of enough groups.
    Committees {
        /// The number of groups needed.
        count: u32,
        /// The number of seats needed in each group.
        seats: u32,
    },
}

/// A rule of decision: what it makes of the facts, and what it asks of people and of the clock.
pub trait Rule {
    /// Returns the rule's decision on the facts: open, pass, block or lapse.
    fn verdict(&self, facts: &Facts) -> Verdict;

    /// Returns the prefix of the key `body` in the rule's table, such as `retains.`; usually empty.
    fn names_body_in(&self) -> &'static str {
        ""
    }

    /// Returns the kind of answer that members are asked for.
    fn asks(&self) -> Asks {
        Asks::Ballot
    }

    /// Returns how the seats' voting weights are computed.
    fn weighting(&self) -> Weighting {
        Weighting::PER_SEAT
    }

    /// Returns the period in which members may act on any day, unless their round ends sooner. A
    /// rule with `None` waits for a meeting, or for its members.
    fn clock(&self) -> Option<Ticks> {
        None
    }

    /// Returns the longest that the period can last with all extensions. A proposal that cannot be
    /// read within it need not enter a reading queue.
    fn longest_clock(&self) -> Option<Ticks> {
        self.clock()
    }

    /// Returns when time alone may first change the verdict. From then on the rule is evaluated at
    /// the start of every tick.
    ///
    /// A rule with a clock accepts no more acts from then on, so it does not wake before its clock
    /// has run out.
    fn wakes(&self) -> Option<Ticks> {
        self.clock()
    }

    /// Returns the time of `wakes` for a proposal with this memory, since an extended vote ends
    /// later.
    fn wakes_after(&self, _memory: Memory) -> Option<Ticks> {
        self.wakes()
    }

    /// Returns the tick at whose start the round is decided that a proposal entered at the given
    /// tick; never, for a rule that decides each proposal by itself.
    fn ends(&self, _opened: Tick) -> Tick {
        Tick::NEVER
    }

    /// Returns the valid grounds for an objection; `None` for any but private interest.
    fn grounds(&self) -> Option<&[Ground]> {
        None
    }

    /// Tests that an objection must pass before anybody judges its grounds.
    fn tests(&self) -> &[Test] {
        &[]
    }

    /// Whether the stage stays open on these facts whatever its tally, and remembers nothing of it.
    /// The tally then need not be up to date.
    fn ignores_tally(&self, _facts: &Facts) -> bool {
        false
    }

    /// How silent seats are represented; `None` where everybody speaks for itself.
    fn delegation(&self) -> Option<Passing> {
        None
    }

    /// Whether those who have cast a ballot look at it again on the last day.
    fn asks_again(&self) -> bool {
        false
    }

    /// Whether a ballot against can be a veto.
    fn takes_vetoes(&self) -> bool {
        false
    }

    /// Returns the rule's memory, updated by the current facts; `None` if the rule remembers
    /// nothing.
    fn remember(&self, _facts: &Facts) -> Option<Memory> {
        None
    }

    /// Estimates the memory that the rule would have if some members had been absent from the
    /// start, from the ballots with and without them.
    fn memory_without(&self, memory: Memory, _had: &Count, _left: &Count) -> Memory {
        memory
    }

    /// From when on, after the opening, only ballots against are taken; `None` while all are.
    fn takes_only_no_from(&self, _memory: Memory) -> Option<Ticks> {
        None
    }

    /// Returns whether the rule counts each group's ballots separately.
    fn counts_groups(&self) -> bool {
        false
    }

    /// Returns the bond that an objector must post, which is lost if the judges strike the
    /// objection.
    fn bond(&self) -> Money {
        Money(0)
    }

    /// Returns the rule's drafting errors for an electorate of this size, such as a threshold that
    /// can never be met.
    fn check(&self, _electors: &Electors) -> Vec<Defect> {
        Vec::new()
    }

    /// Returns whether nothing could pass even if the whole electorate agreed.
    fn is_locked(&self, electorate: Side, _groups: &[GroupFacts]) -> bool {
        electorate.seats == 0 && !matches!(self.asks(), Asks::Objection | Asks::Nothing)
    }

    /// Returns how an ended stage fared against each requirement on the whole electorate, such as a
    /// quorum.
    fn hurdles(&self, _facts: &Facts) -> Vec<QuorumCheck> {
        Vec::new()
    }

    /// Returns the scenario key that sets the rule's [clock](Rule::clock).
    fn clock_key(&self) -> &'static str {
        "period"
    }

    /// Returns the key of a setting that is measured in votes, with its amount if it has one
    /// (rounding to whole votes has none). Returns `None` if the rule only compares shares.
    fn in_votes(&mut self) -> Option<(&'static str, Option<&mut Weight>)> {
        None
    }

    /// Returns the lead that its majority requires, if that is a number of votes.
    fn margin(&mut self) -> Option<&mut Weight> {
        None
    }

    /// Returns whether only a meeting can end the stage.
    fn needs_meeting(&self) -> bool {
        false
    }

    /// Returns the number of seats that are drawn by lot in a round of appeal, from 0; `None` if
    /// all members vote.
    fn draws(&self, _round: u8) -> Option<u32> {
        None
    }

    /// Returns whether proposals are decided together, so that no member's influence on a single
    /// one can be measured.
    fn is_joint(&self) -> bool {
        false
    }

    /// Returns whether the stage's endings show who was decisive. They do not if it can end before
    /// all have spoken, since others might have voted like the last speaker.
    fn tells_who_turned_it(&self) -> bool {
        true
    }

    /// Returns how soon and how late the stage can end. `at_meeting` says whether members act only
    /// at meetings.
    fn tempo(&self, at_meeting: bool) -> Tempo {
        Tempo::of_members(at_meeting, self.longest_clock())
    }

    /// Returns the requirement that the ballots missed, and by how much; `None` if no lack of
    /// ballots is the cause.
    fn gap(&self, _facts: &Facts) -> Option<Gap> {
        None
    }

    /// Returns whether the rule counts voting weight, rather than seats.
    fn counts_weight(&self) -> bool {
        false
    }

    /// Returns the thresholds that are shares of each group's own seats, with their keys in a
    /// scenario.
    fn shares_of_groups(&self) -> Vec<(String, Ratio)> {
        Vec::new()
    }

    /// Returns the thresholds that are shares of all seats, with their keys in a scenario. A share
    /// of the voters counts as if all voted.
    fn shares(&self) -> Vec<(&'static str, Ratio, Enough)> {
        Vec::new()
    }

    /// Returns the form of the rule's voting game, for power indices.
    ///
    /// # Errors
    /// Returns why the rule is no voting game: `time alone decides`.
    fn play(&self) -> Result<GameForm, &'static str> {
        Ok(GameForm::Seats)
    }

    /// Whether the first seat of the body is its whole electorate.
    fn is_alone(&self) -> bool {
        false
    }
}

macro_rules! declare {
    ($($(#[$doc:meta])* $key:ident: $rule:ident,)*) => {
        /// Any decision rule, with its parameters. It dereferences to [`Rule`].
        #[derive(Clone, Debug, PartialEq)]
        #[expect(clippy::large_enum_variant, reason = "a scenario has few stages, and they are only borrowed")]
        pub enum Mechanism {
            $($(#[$doc])* $rule(super::$rule),)*
        }

        impl Mechanism {
            /// Returns the rule's key in a scenario, such as `vote`.
            pub fn key(&self) -> &'static str {
                match self {
                    $(Mechanism::$rule(_) => stringify!($key),)*
                }
            }
        }

        impl std::ops::Deref for Mechanism {
            type Target = dyn Rule;

            fn deref(&self) -> &(dyn Rule + 'static) {
                match self {
                    $(Mechanism::$rule(rule) => rule,)*
                }
            }
        }

        impl std::ops::DerefMut for Mechanism {
            fn deref_mut(&mut self) -> &mut (dyn Rule + 'static) {
                match self {
                    $(Mechanism::$rule(rule) => rule,)*
                }
            }
        }
    };
}

crate::mechanisms!(declare);
