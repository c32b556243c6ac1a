//! What the adversary observes, and the actions it can order.

use crate::edits::ChangeSet;
use folkmoot_base::units::{BodyId, ChangeId, Clock, GroupId, Money, Ratio, Tick, Weight};
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What the adversary looks at: the calendar, the books, and how its own requests have fared.
/// Nobody's opinion, and no die to come.
#[derive(Clone, Copy, Debug)]
pub struct AdversaryView {
    /// Today.
    pub now: Tick,
    /// Length of a tick.
    pub clock: Clock,
    /// Money not promised to anything.
    pub free: Money,
    /// The most that one request could be paid: the free money above the reserve, or the budget of
    /// the insiders' cell if that is more; with a wallet, what that holds.
    pub within_reach: Money,
    /// Money ever paid in.
    pub paid_in: Money,
    /// Money that it has diverted.
    pub taken: Money,
    /// How its dishonest requests have fared.
    pub experience: Experience,
}

/// How the adversary's dishonest requests have fared.
#[derive(Clone, Copy, Debug, Default)]
pub struct Experience {
    /// Requests made.
    pub n_made: u32,
    /// Requests undecided.
    pub n_open: u32,
    /// Requests paid.
    pub n_paid: u32,
    /// Requests stopped.
    pub n_stopped: u32,
    /// One more with each that is stopped, one less with each that is paid, never below 0.
    pub setbacks: u32,
    /// When the last was stopped.
    pub last_rejection: Option<Tick>,
    /// When a theft last came out.
    pub last_discovery: Option<Tick>,
    /// Changes whose motion has been decided.
    pub decided_amendments: ChangeSet,
    /// Requests stopped since the last that was paid.
    pub n_stopped_in_a_row: u32,
}

impl AdversaryView {
    /// The tick that begins so long after the start.
    #[inline]
    pub(super) fn tick_at(&self, from: Length) -> Tick {
        Tick(from.ticks(self.clock).0)
    }

    /// Whether today is one of the days of a rhythm.
    #[inline]
    pub(super) fn is_scheduled_today(&self, from: Length, every: Length) -> bool {
        self.now >= self.tick_at(from)
            && self.now.since(self.tick_at(from)).0.is_multiple_of(every.ticks(self.clock).0.max(1))
    }
}

/// Something that the adversary does today.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Asks for money, and means to keep some of it.
    Steal(Request),
    /// Brings forward a proposal of this cost that only uses up attention.
    Distract(Money),
    /// Has the insiders oppose what others bring forward today.
    Obstruct,
    /// Wins so many more members of a body.
    Recruit(BodyId, u32, Pick),
    /// Buys voting tokens for the insiders.
    Buy {
        /// Votes.
        tokens: Weight,
        /// What all of them cost; `None` for what the market asks.
        price: Option<Money>,
    },
    /// Sells tokens that it has bought, at most so many.
    Sell(Weight),
    /// Obstructs, and has the insiders name self-dealing.
    Accuse,
    /// Proposes a change of the rules, unless it has done so.
    Amend(ChangeId),
    /// Has so many new insiders join a group.
    Join(GroupId, u32),
    /// Has each insider spread its holding over so many names.
    SplitIdentities(u32),
    /// Has the insiders stay away today, instead of voting against.
    Boycott,
    /// Borrows so many tokens for so long.
    Borrow(Weight, Length),
}

/// A dishonest request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// What it asks for.
    pub cost: Money,
    /// How much of that would be diverted.
    pub diverted: Money,
    /// Whether the insider asks who is least suspected, instead of the first.
    pub takes_turns: bool,
    /// Honest members who must be known to miss a meeting that takes it up today; `None` where it
    /// is made on any day.
    pub needs_away: Option<u32>,
}

impl Request {
    /// One of this cost, of which a share would be diverted.
    #[inline]
    pub(super) fn with_cost(cost: Money, hollow: Ratio) -> Request {
        Request {
            cost,
            diverted: Money(hollow.floor_of(cost.0)),
            takes_turns: false,
            needs_away: None,
        }
    }

    /// The same share diverted of a cost that is no higher; `None` if nothing is left to divert.
    #[inline]
    #[doc(hidden)]
    pub fn cut_to(self, cost: Money) -> Option<Request> {
        let diverted = Money(Ratio::new(cost.0, self.cost.0)?.floor_of(self.diverted.0));
        (diverted > Money(0)).then_some(Request { cost, diverted, ..self })
    }

    /// One that is large enough to divert this much.
    #[inline]
    pub(super) fn diverting(diverted: Money, hollow: Ratio) -> Request {
        let cost = Money(Ratio { num: hollow.den, den: hollow.num.max(1) }.floor_of(diverted.0));
        Request { diverted, ..Request::with_cost(cost.max(diverted), hollow) }
    }
}

/// What goes with a dishonest request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Support {
    /// Tokens that are borrowed for so long.
    Loan(Weight, Length),
    /// An offer to members of a body.
    Bribe {
        /// The body, how many of it, and who first.
        to: (BodyId, u32, Pick),
        /// Money for each.
        each: Money,
        /// Whether it is paid only when the request is.
        on_success: bool,
    },
}

/// Which members of a body are approached first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Pick {
    /// The members with the least to lose.
    #[default]
    Cheapest,
    /// The members with the largest pledges and holdings.
    Richest,
    /// In seat order; the first seat is the one that can sign alone.
    First,
}
