//! The interface common to all decision rules, and the rules that a stage may have.
//!
//! Each rule overrides what is specific to it in its own file; the defaults suit most rules.

use super::choice::Says;
use super::delegation::liquid::Passing;
use super::objection::Test;
use super::optimistic::{Ground, GroupTier};
use super::quorum::Gap;
use super::route::Ending;
use super::{
    Count, Defect, Electors, Facts, GroupFacts, Memory, QuorumCheck, Side, Verdict, Weighting,
};
use crate::text::Prose;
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
    /// One ballot over all that wait for the same day, on the day before it.
    Choice(Says),
    /// Nothing: time alone decides.
    Nothing,
}

/// A stage that opens, in words: everything that depends on the organisation and the day.
pub struct Opening<'w> {
    /// Who decides.
    pub body: &'w str,
    /// ` at a meeting`, or nothing.
    pub place: &'w str,
    /// ` until day 9`, where the rule has a clock.
    pub until: &'w str,
    /// The day on which it is decided together with others.
    pub ends: &'w str,
}

/// A rule in a constitution, in words.
pub struct Article<'w> {
    /// What comes before them, as the subject of a sentence: `a proposal above €2 000`.
    pub what: &'w str,
    /// Who decides: `the six stakeholders`.
    pub who: &'w str,
    /// ` at a weekly meeting`, or nothing.
    pub meeting: &'w str,
    /// ` on everything`, where the stage has no limits.
    pub on: &'w str,
    /// Whether each team decides on its own.
    pub is_own_cell: bool,
    /// Whether what is stopped there is stopped for good; where not, what follows is told behind
    /// this.
    pub is_final: bool,
    /// Seats that decide.
    pub seats: u32,
    /// A length of time: `3 days`.
    pub time: &'w dyn Fn(Ticks) -> String,
    /// An amount: `€2 000`.
    pub money: &'w dyn Fn(Money) -> String,
    /// A weight: `400 votes`.
    pub votes: &'w dyn Fn(Weight) -> String,
}

/// How soon and how late a rule has its word, from the opening of its stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tempo {
    /// The least time until it passes, blocks and lapses; `None` for what it never does.
    pub soonest: [Option<Ticks>; 3],
    /// When it ends whatever members do, the judging of objections aside; `None` where it waits for
    /// them.
    pub deadline: Option<Ticks>,
    /// Whether the meeting that deals with a question settles it.
    pub is_settled_by_meeting: bool,
    /// How often it may begin again, and after what pause.
    pub appeals: (u8, Ticks),
    /// What makes it last longer than all that, after `unless`.
    pub unless: Option<&'static str>,
}

impl Tempo {
    /// As soon as members have spoken.
    pub const AT_ONCE: Option<Ticks> = Some(Ticks(0));

    /// Of a rule to which meetings do not matter.
    pub fn of(soonest: [Option<Ticks>; 3], deadline: Option<Ticks>) -> Tempo {
        Tempo {
            soonest,
            deadline,
            is_settled_by_meeting: false,
            appeals: (0, Ticks(0)),
            unless: None,
        }
    }

    /// Of one that may end in any way as soon as members have spoken, as they all have at a
    /// meeting.
    pub fn of_members(at_meeting: bool, deadline: Option<Ticks>) -> Tempo {
        Tempo { is_settled_by_meeting: at_meeting, ..Tempo::of([Tempo::AT_ONCE; 3], deadline) }
    }
}

/// How a share of seats becomes a number of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Enough {
    /// At least the share.
    AtLeast,
    /// More than it.
    Above,
    /// At least as many whole seats as are in it.
    Down,
}

/// A rule as a game of the seats in its body, once everybody has spoken.
#[derive(Clone, Debug, PartialEq)]
pub enum GameForm {
    /// Whether those who act win is for the rule to say: it looks at how many they are and what
    /// they weigh, and more is never worse.
    Seats,
    /// They win in groups, as the objections of a threshold by group do.
    Groups(Vec<GroupTier>),
    /// They win with so many seats in each of so many groups.
    Committees {
        /// Groups.
        count: u32,
        /// Seats in each.
        seats: u32,
    },
}

/// A rule of decision: what it makes of the facts, and what it asks of people and of the clock.
pub trait Rule {
    /// Its word on the facts.
    fn verdict(&self, facts: &Facts) -> Verdict;

    /// Where in its table the body stands, with a dot at the end if that is a table of its own.
    fn names_body_in(&self) -> &'static str {
        ""
    }

    /// What members are asked.
    fn asks(&self) -> Asks {
        Asks::Ballot
    }

    /// How seats are weighed.
    fn weighting(&self) -> Weighting {
        Weighting::PER_SEAT
    }

    /// Its own clock: members act on any day until it has run out, or until their round ends if
    /// that comes before. `None` waits for a meeting, or for its members.
    fn clock(&self) -> Option<Ticks> {
        None
    }

    /// The longest that clock can run: what cannot be read within it need not be put on a desk.
    fn longest_clock(&self) -> Option<Ticks> {
        self.clock()
    }

    /// When time alone may first change its word; it is asked every morning from then on. One with
    /// a clock takes nothing more from then on, so it does not wake before that has run out.
    fn wakes(&self) -> Option<Ticks> {
        self.clock()
    }

    /// The same for a question with this memory: votes that have been extended end later.
    fn wakes_after(&self, _memory: Memory) -> Option<Ticks> {
        self.wakes()
    }

    /// The morning on which a question that came on at a moment is decided, together with others;
    /// never for a rule that decides each by itself.
    fn ends(&self, _opened: Tick) -> Tick {
        Tick::NEVER
    }

    /// Grounds that count; `None` for any but private interest.
    fn grounds(&self) -> Option<&[Ground]> {
        None
    }

    /// Tests that an objection must pass before anybody judges its grounds.
    fn tests(&self) -> &[Test] {
        &[]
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

    /// What it notes this evening. `None` where it has nothing to remember.
    fn remember(&self, _facts: &Facts) -> Option<Memory> {
        None
    }

    /// What it would remember had somebody been missing from the beginning, as far as the ballots
    /// before and without them tell.
    fn memory_without(&self, memory: Memory, _had: &Count, _left: &Count) -> Memory {
        memory
    }

    /// From when on, after the opening, only ballots against are taken; `None` while all are.
    fn takes_only_no_from(&self, _memory: Memory) -> Option<Ticks> {
        None
    }

    /// Whether it counts the ballots of each group by themselves.
    fn counts_groups(&self) -> bool {
        false
    }

    /// Money that an objection takes, which is lost if its judges strike it.
    fn bond(&self) -> Money {
        Money(0)
    }

    /// What can never come about with so many seats and votes.
    fn check(&self, _electors: &Electors) -> Vec<Defect> {
        Vec::new()
    }

    /// Returns whether nothing could pass even if the whole electorate agreed.
    fn is_locked(&self, electorate: Side, _groups: &[GroupFacts]) -> bool {
        electorate.seats == 0 && !matches!(self.asks(), Asks::Objection | Asks::Nothing)
    }

    /// How a question that has ended fared with all that asks for a part of the whole electorate.
    fn hurdles(&self, _facts: &Facts) -> Vec<QuorumCheck> {
        Vec::new()
    }

    /// The key of its [clock](Rule::clock).
    fn clock_key(&self) -> &'static str {
        "period"
    }

    /// What it counts in votes, with its key: the amount, or nothing where it rounds to whole
    /// votes. `None` where it only compares shares.
    fn in_votes(&mut self) -> Option<(&'static str, Option<&mut Weight>)> {
        None
    }

    /// Returns the lead that its majority requires, if that is a number of votes.
    fn margin(&mut self) -> Option<&mut Weight> {
        None
    }

    /// Whether only a meeting can end it.
    fn needs_meeting(&self) -> bool {
        false
    }

    /// Seats that it draws by lot from its body, after so many appeals; `None` where all members
    /// have a say.
    fn draws(&self, _round: u8) -> Option<u32> {
        None
    }

    /// Whether proposals are decided together, so that nobody's part in one of them can be told.
    fn is_joint(&self) -> bool {
        false
    }

    /// Whether its endings tell who turned them: not where it may be over before everybody has
    /// spoken, for others might have said the same as whoever spoke last.
    fn tells_who_turned_it(&self) -> bool {
        true
    }

    /// How it is announced when it opens: `stakeholders may object until day 9`.
    fn announced(&self, opening: &Opening) -> String;

    /// What it asks of whom, for somebody who votes on the constitution:
    /// `the six stakeholders have 3 days to object`.
    fn article(&self, article: &Article) -> String;

    /// Words its cell in the table of who decides what, after the name of its body: `two sign`.
    #[doc(hidden)]
    fn in_few_words(&self, article: &Article) -> String {
        self.article(article)
    }

    /// The [article](Rule::article) in full, for those who adopt it: where a request goes, when it passes, when it
    /// lapses. Every setting shows, but for those that are told alike of all rules:
    /// [`Rule::weighting`], [`Rule::grounds`], [`Rule::tests`], [`Rule::bond`] and the judges.
    fn provisions(&self, article: &Article) -> Prose;

    /// How soon and how late it ends, where members speak at meetings only or on any day.
    fn tempo(&self, at_meeting: bool) -> Tempo {
        Tempo::of_members(at_meeting, self.longest_clock())
    }

    /// What it takes to block, at the end of such a sentence: `if two do`. `None` where the article
    /// says it.
    fn blocked_if(&self, _article: &Article) -> Option<String> {
        None
    }

    /// What it means for the proposal that its stage passes, blocks and lapses.
    fn outcomes(&self) -> [&'static str; 3];

    /// What an ending of its stage means for the proposal.
    fn outcome(&self, ending: Ending) -> &'static str {
        self.outcomes()[ending as usize]
    }

    /// Who stops a proposal, in a few words.
    fn stopped_by(&self, _body: &str) -> String {
        self.outcome(Ending::Block).to_owned()
    }

    /// Why nothing comes of it, where nobody stopped it.
    fn lapses_as(&self) -> &'static str {
        "nobody decides in time"
    }

    /// What kept ballots from carrying; `None` where that is no question of ballots.
    fn gap(&self, _facts: &Facts) -> Option<Gap> {
        None
    }

    /// Whether it counts what ballots weigh, and not heads.
    fn counts_weight(&self) -> bool {
        false
    }

    /// Shares of each group's own seats that it asks for, likewise.
    fn shares_of_groups(&self) -> Vec<(String, Ratio)> {
        Vec::new()
    }

    /// Shares of all seats that it asks for, by their keys in a scenario; of those who vote, as if
    /// all did.
    fn shares(&self) -> Vec<(&'static str, Ratio, Enough)> {
        Vec::new()
    }

    /// What it is as a game.
    ///
    /// # Errors
    /// Why it is none: `time alone decides`.
    fn play(&self) -> Result<GameForm, &'static str> {
        Ok(GameForm::Seats)
    }

    /// What its game at rest leaves out.
    fn remarks(&self) -> Vec<&'static str> {
        Vec::new()
    }

    /// Whether the first seat of the body is its whole electorate.
    fn is_alone(&self) -> bool {
        false
    }
}

macro_rules! declare {
    ($($(#[$doc:meta])* $key:ident: $rule:ident,)*) => {
        /// A rule of decision with its parameters; it is asked as the [`Rule`] that it is.
        #[derive(Clone, Debug, PartialEq)]
        #[expect(clippy::large_enum_variant, reason = "a scenario has few stages, and they are only borrowed")]
        pub enum Mechanism {
            $($(#[$doc])* $rule(super::$rule),)*
        }

        impl Mechanism {
            /// Its key in a scenario.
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
