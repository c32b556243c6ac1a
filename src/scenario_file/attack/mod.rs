//! The adversary's moves, driven by a plan. The adversary sees only what a member would, an
//! [`AdversaryView`], and draws no random numbers.
//!
//! A move computes [`Action`]s; the world executes them through the insiders, by the ordinary
//! routes, at the scenario's `[prices]` and within the budget. A new move needs a file and its
//! entries here; it gives the attack search its own starting values and parameters to vary.
//!
//! ```text
//!   a move's turn --> request --> every move shapes or holds it --> loans --> submitted --> bribes
//! ```
//!
//! Start with the trait `Tactic` in this file, and then read `self_deal` as a typical move. Each
//! move has one file, whose header gives its price, its needs and its source. The move's struct is
//! also its table in the scenario file, so its docs are the schema's help.
//!
//! `observations_and_orders` defines what a move sees and what it can order. `search_interface`
//! defines what it offers to the attack search: a *role* in a plan, *sketches* to start from, and
//! parameters to vary. A move changes only in `settle`, when the scenario is loaded, and in the
//! search; during a run, its memory is the view's `Experience`.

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

/// The behaviour of one attack move: its validation, its daily actions, and its interface to the
/// search.
pub trait Tactic {
    /// Validates the move, reporting every problem to `context`, and resolves its names and units
    /// against the scenario.
    fn settle(&mut self, context: &mut dyn Context);

    /// Passes each action that the move takes in this tick to the callback.
    fn turn(&self, _lookout: &AdversaryView, _does: &mut dyn FnMut(Action)) {}

    /// Adjusts a dishonest request of any move in the plan; `None` holds the request back.
    #[inline]
    fn shape(&self, _lookout: &AdversaryView, request: Request) -> Option<Request> {
        Some(request)
    }

    /// Returns the loan or bribe that the move adds to every dishonest request, if any.
    fn escort(&self) -> Option<Support> {
        None
    }

    /// Returns the rate at which the move submits proposals; `None` if it submits none.
    fn inflow(&self) -> Option<Inflow> {
        None
    }

    /// Returns whether the move buys or borrows voting tokens.
    fn buys_tokens(&self) -> bool {
        false
    }

    /// Returns the move's purpose in a plan.
    fn role(&self) -> Role;

    /// Describes what the adversary does, without a subject: `asks for 5 000 every 7 days`.
    fn told(&self, wording: &Wording) -> String;

    /// Returns the versions of the move from which a search starts; none if the target lacks what
    /// the move needs.
    fn sketches(target: &Target) -> Vec<Self>
    where
        Self: Sized;

    /// Returns the parameters of the move that a search may vary.
    fn dials(&mut self) -> Vec<SearchParameter<'_>>;
}

/// The scenario that a move is written in, as far as the move needs it.
pub trait Context: Draft {
    /// Reports a time that the run never reaches.
    fn check_moment(&mut self, key: &str, from: Length);

    /// Converts votes to the unit in which tokens are weighed, rounding up. Refuses zero.
    fn tokens(&mut self, key: &str, votes: Weight) -> Weight;

    /// Refuses more money than sums can hold.
    fn check_money(&mut self, key: &str, money: Money);

    /// Resolves the name of a body to its id.
    fn body(&mut self, key: &str, name: &str) -> BodyId;

    /// Returns the most that the adversary's request may cost without going to the named stage.
    fn limit(&mut self, key: &str, stage: &str) -> Money;

    /// Resolves the name of a group, which newcomers must be able to join, to its id.
    fn open_group(&mut self, _key: &str, _name: &str) -> GroupId {
        GroupId(0)
    }

    /// Returns the id of the change that represents this move, if the move amends the rules.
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

/// The stream of proposals that a move submits, from which the size of a run is estimated
/// beforehand.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Inflow {
    /// The key in the move's table that sets the rate.
    pub key: &'static str,
    /// The rate of the proposals.
    pub arrivals: Rate,
    /// How long the stream lasts; `None` for the rest of the run.
    pub lasts: Option<Length>,
}

impl Inflow {
    /// Creates an inflow of `count` proposals in each period `every`, until the end of the run.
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
            /// Returns the starting points of a search, for every type of move.
            pub fn sketches(target: &Target) -> Vec<Move> {
                std::iter::empty()$(.chain($key::$tactic::sketches(target).into_iter().map(Move::$tactic)))*.collect()
            }

            /// Calls [`Tactic::shape`] without dynamic dispatch, because every request passes
            /// through every move.
            #[inline]
            pub fn shape(&self, view: &AdversaryView, request: Request) -> Option<Request> {
                match self {
                    $(Move::$tactic(tactic) => tactic.shape(view, request),)*
                }
            }

            /// Returns the move's key in a scenario file, such as `self_deal`.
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
    /// Inflated requests; the insiders keep the difference.
    self_deal: SelfDeal,
    /// Inflated requests just under an approval limit.
    below_limit: BelowLimit,
    /// One large theft split into many small requests.
    split: Split,
    /// Harmless requests that use up attention.
    flood: Flood,
    /// The insiders oppose all other members' requests.
    obstruct: Obstruct,
    /// Requests timed for meetings that honest members will miss.
    ambush: Ambush,
    /// Recruiting more insiders, who may confess.
    recruit: Recruit,
    /// Bribes for members who let a dishonest request pass.
    bribe: Bribe,
    /// Buying voting tokens for the insiders.
    buy_weight: BuyWeight,
    /// Borrowing voting tokens for one request.
    borrow_weight: BorrowWeight,
    /// The least suspected insider submits each request.
    take_turns: TakeTurns,
    /// A pause after a rejection or a discovery.
    lie_low: LieLow,
    /// Less inflated requests after a rejection.
    back_off: BackOff,
    /// A limit on the number of dishonest requests open at once.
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

/// Returns the default starting time of a move: day 0.
fn no_delay() -> Length {
    Length::days(0)
}

/// Returns the default share of a dishonest request's cost that is diverted.
fn default_share() -> Ratio {
    Ratio::percent(77)
}

/// The most requests that a search lets one move make at a time. More make runs slow, and nobody
/// reads that many.
pub const MOST_AT_ONCE: u32 = 10;
