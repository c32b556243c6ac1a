//! The adversary's moves, driven by a plan. It sees what a member would, a [`AdversaryView`], and
//! draws no random numbers.
//!
//! A move computes [`Action`]s; the world executes them through the insiders, by the ordinary
//! routes, at the scenario's `[prices]` and within the budget. A new move needs a file and its
//! entries here; it gives the attack search its own starting values and parameters to vary.
//!
//! ```text
//!   turn of one move --> request --> shaped, or held back, by every move --> loans --> submitted --> bribes
//! ```

pub mod ambush;
pub mod amend;
pub mod back_off;
pub mod below_limit;
pub mod borrow_weight;
pub mod bribe;
pub mod buy_weight;
pub mod flood;
pub mod join;
pub mod lie_low;
mod observations_and_orders;
pub mod obstruct;
pub mod pace;
pub mod quit;
pub mod recruit;
mod search_interface;
pub mod self_deal;
pub mod split;
pub mod sybil;
pub mod take_turns;

pub use observations_and_orders::{Action, AdversaryView, Experience, Pick, Request, Support};
pub use search_interface::{Chamber, Role, SearchParameter, Target, Wording};

use folkmoot_base::rules::Draft;
use folkmoot_base::units::{BodyId, ChangeId, GroupId, Money, Ratio, Weight};
use folkmoot_base::written::{Length, Rate};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A move: the table that a scenario has for it, and what it does.
pub trait Tactic {
    /// Tells of all that is wrong with it, and counts as the scenario does.
    fn settle(&mut self, context: &mut dyn Context);

    /// What it does today.
    fn turn(&self, _lookout: &AdversaryView, _does: &mut dyn FnMut(Action)) {}

    /// What it makes of a dishonest request of any move; `None` holds it back.
    #[inline]
    fn shape(&self, _lookout: &AdversaryView, request: Request) -> Option<Request> {
        Some(request)
    }

    /// What goes with every dishonest request.
    fn escort(&self) -> Option<Support> {
        None
    }

    /// Proposals that it brings; `None` for none.
    fn inflow(&self) -> Option<Inflow> {
        None
    }

    /// Whether it gives tokens to those who had none.
    fn buys_tokens(&self) -> bool {
        false
    }

    /// What it is for in a plan.
    fn role(&self) -> Role;

    /// What the adversary does, without a subject: `asks for 5 000 every 7 days`.
    fn told(&self, wording: &Wording) -> String;

    /// Where a search begins with it; nowhere if what it needs is missing.
    fn sketches(target: &Target) -> Vec<Self>
    where
        Self: Sized;

    /// The numbers that a search may turn.
    fn dials(&mut self) -> Vec<SearchParameter<'_>>;
}

/// The scenario that a move is written in, as far as the move needs it.
pub trait Context: Draft {
    /// Tells of a moment that never comes.
    fn check_moment(&mut self, key: &str, from: Length);

    /// Votes in the unit in which tokens are weighed, rounded up; none at all are refused.
    fn tokens(&mut self, key: &str, votes: Weight) -> Weight;

    /// Refuses more money than sums can hold.
    fn check_money(&mut self, key: &str, money: Money);

    /// The body of this name.
    fn body(&mut self, key: &str, name: &str) -> BodyId;

    /// The most that a request of the adversary's may cost without coming before the stage of this
    /// name.
    fn limit(&mut self, key: &str, stage: &str) -> Money;

    /// The group of this name, which newcomers must be able to join.
    fn open_group(&mut self, _key: &str, _name: &str) -> GroupId {
        GroupId(0)
    }

    /// The change that stands for this move, if it amends the rules.
    fn amendment(&mut self) -> Option<ChangeId> {
        None
    }

    /// Refuses a length that is zero, or no whole number of ticks.
    fn check_period(&mut self, key: &str, length: Length) {
        self.above_zero(key, length);
        self.ticks(key, length);
    }

    /// Refuses a share of zero.
    fn check_share(&mut self, key: &str, share: Ratio) {
        if share.num == 0 {
            self.refuse(key, "expected a share above 0, found 0", "");
        }
    }
}

/// Proposals that a move brings, for telling beforehand how many a run has to hold.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Inflow {
    /// The key in the move's table that says how many come.
    pub key: &'static str,
    /// How often one comes.
    pub arrivals: Rate,
    /// For how long; `None` for to the end.
    pub lasts: Option<Length>,
}

impl Inflow {
    /// So many at a time, to the end.
    fn at_constant_rate(count: u32, every: Length) -> Inflow {
        Inflow { key: "every", arrivals: Rate { count: count.into(), within: every }, lasts: None }
    }
}

macro_rules! moves {
    ($($(#[$doc:meta])* $key:ident: $tactic:ident,)*) => {
        /// One move of the adversary's plan. Each variant implements [`Tactic`].
        #[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
        #[serde(rename_all = "snake_case", deny_unknown_fields)]
        pub enum Move {
            $($(#[$doc])* $tactic($key::$tactic),)*
        }

        /// Keys of all moves.
        pub const MOVES: &[&str] = &[$(stringify!($key)),*];

        impl Move {
            /// Where a search begins, with every move.
            pub fn sketches(target: &Target) -> Vec<Move> {
                std::iter::empty()$(.chain($key::$tactic::sketches(target).into_iter().map(Move::$tactic)))*.collect()
            }

            /// [`Tactic::shape`] without an indirect call: every request passes through every move.
            #[doc(hidden)]
            #[inline]
            pub fn shape(&self, view: &AdversaryView, request: Request) -> Option<Request> {
                match self {
                    $(Move::$tactic(tactic) => tactic.shape(view, request),)*
                }
            }

            /// Its key in a scenario.
            pub fn key(&self) -> &'static str {
                match self {
                    $(Move::$tactic(_) => stringify!($key),)*
                }
            }
        }

        impl std::ops::Deref for Move {
            type Target = dyn Tactic;

            // Inline, like `turn`, `shape` and `escort`, so that a tick calls copies that are
            // optimised with the engine.
            #[inline]
            fn deref(&self) -> &(dyn Tactic + 'static) {
                match self {
                    $(Move::$tactic(tactic) => tactic,)*
                }
            }
        }

        impl std::ops::DerefMut for Move {
            fn deref_mut(&mut self) -> &mut (dyn Tactic + 'static) {
                match self {
                    $(Move::$tactic(tactic) => tactic,)*
                }
            }
        }
    };
}

moves! {
    /// Inflated proposals; the insiders keep the difference.
    self_deal: SelfDeal,
    /// Inflated proposals just under an approval limit.
    below_limit: BelowLimit,
    /// One large theft split into many small proposals.
    split: Split,
    /// Harmless proposals that use up attention.
    flood: Flood,
    /// The insiders oppose all other members' proposals.
    obstruct: Obstruct,
    /// Proposals timed for meetings that honest members will miss.
    ambush: Ambush,
    /// Recruiting more insiders, who may confess.
    recruit: Recruit,
    /// Bribes for members who let a dishonest proposal pass.
    bribe: Bribe,
    /// Buying voting tokens for the insiders.
    buy_weight: BuyWeight,
    /// Borrowing voting tokens for one proposal.
    borrow_weight: BorrowWeight,
    /// The least suspected insider submits each proposal.
    take_turns: TakeTurns,
    /// A pause after a rejection or a discovery.
    lie_low: LieLow,
    /// Less inflated proposals after a rejection.
    back_off: BackOff,
    /// A limit on the number of dishonest proposals open at once.
    pace: Pace,
    /// Stopping when the attack no longer pays or has taken enough.
    quit: Quit,
    /// A change of the rules, proposed before any theft.
    amend: Amend,
    /// New members who join in order to vote.
    join: Join,
    /// One holding spread over many names.
    sybil: Sybil,
}

/// When a move begins that does not say when.
fn no_delay() -> Length {
    Length::days(0)
}

/// How hollow a request is that does not say.
fn default_share() -> Ratio {
    Ratio::percent(77)
}

/// Requests that a search lets one move make at a time: more make runs slow, and nobody reads as
/// many.
pub const MOST_AT_ONCE: u32 = 10;

#[deprecated(note = "renamed to `AdversaryView`")]
#[doc(hidden)]
pub type Lookout = AdversaryView;

#[deprecated(note = "renamed to `Support`")]
#[doc(hidden)]
pub use Support as Escort;

#[deprecated(note = "renamed to `Action`")]
#[doc(hidden)]
pub use Action as Scheme;

#[deprecated(note = "renamed to `SearchParameter`")]
#[doc(hidden)]
pub use SearchParameter as Dial;
