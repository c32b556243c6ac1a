//! The adversary: what it does and when, from a plan. It knows the free pool and the calendar, and rolls no dice of its own.
//!
//! A move computes [`Scheme`]s; the world carries them out through the insiders, by the same routes as everybody's proposals. A new one is
//! a file and a line in the list of moves.

mod buy_weight;
mod flood;
mod self_deal;

pub use buy_weight::BuyWeight;
pub use flood::Flood;
pub use self_deal::SelfDeal;

use folkmoot_base::rules::Draft;
use folkmoot_base::units::{Clock, Money, Tick, Weight};
use folkmoot_base::written::{Length, Rate};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What the adversary looks at.
#[derive(Clone, Copy, Debug)]
pub struct Lookout {
    /// Today.
    pub now: Tick,
    /// Length of a tick.
    pub clock: Clock,
    /// Money not promised to anything.
    pub free: Money,
}

/// Something that the adversary does today.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scheme {
    /// Brings a proposal forward.
    Propose {
        /// Its cost.
        cost: Money,
        /// How much of that would be diverted.
        diverted: Money,
        /// Whether it only uses up attention.
        filler: bool,
    },
    /// Buys voting tokens for the insiders.
    Buy {
        /// Votes.
        tokens: Weight,
        /// What they cost.
        price: Money,
    },
}

impl Lookout {
    /// The tick that begins so long after the start.
    fn at(&self, from: Length) -> Tick {
        Tick(from.ticks(self.clock).0)
    }
}

/// The scenario that a move is written in, as far as the move needs it.
pub trait Setting: Draft {
    /// Tells of a moment that never comes.
    fn check_moment(&mut self, key: &str, from: Length);

    /// Votes in the unit in which tokens are weighed, rounded up.
    fn tokens(&self, votes: Weight) -> Weight;

    /// Refuses more money than sums can hold.
    fn check_money(&mut self, key: &str, money: Money);
}

/// Proposals that a move brings, for telling beforehand how many a run has to hold.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stream {
    /// The key in the move's table that says how many come.
    pub key: &'static str,
    /// How often one comes.
    pub arrivals: Rate,
    /// For how long; `None` for to the end.
    pub lasts: Option<Length>,
}

/// A move: the table that a scenario has for it, and what it does.
pub trait Tactic {
    /// Whether it gives tokens to those who had none.
    fn buys_tokens(&self) -> bool {
        false
    }

    /// Tells of all that is wrong with it, and counts as the scenario does.
    fn settle(&mut self, setting: &mut dyn Setting);

    /// What it does today.
    fn turn(&self, lookout: &Lookout, does: &mut dyn FnMut(Scheme));

    /// Proposals that it brings; `None` for none.
    fn stream(&self) -> Option<Stream> {
        None
    }
}

macro_rules! moves {
    ($($(#[$doc:meta])* $key:ident: $tactic:ident,)*) => {
        /// One move of the adversary's plan; it is asked as the [`Tactic`] that it is.
        #[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
        #[serde(rename_all = "snake_case", deny_unknown_fields)]
        pub enum Move {
            $($(#[$doc])* $tactic($tactic),)*
        }

        /// Keys of all moves.
        pub const MOVES: &[&str] = &[$(stringify!($key)),*];

        impl Move {
            /// Its key in a scenario.
            pub fn key(&self) -> &'static str {
                match self {
                    $(Move::$tactic(_) => stringify!($key),)*
                }
            }
        }

        impl std::ops::Deref for Move {
            type Target = dyn Tactic;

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
    /// Hollow packages under a cover of cost.
    self_deal: SelfDeal,
    /// Harmless proposals that use up attention.
    flood: Flood,
    /// Voting tokens for the insiders.
    buy_weight: BuyWeight,
}

/// When a move begins that does not say when.
fn at_once() -> Length {
    Length::days(0)
}
