//! What the adversary observes, and the actions it can order.

use crate::edits::ChangeSet;
use folkmoot_base::units::{BodyId, ChangeId, Clock, GroupId, Money, Ratio, Tick, Weight};
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The share of a wallet that a thief asks for at once, unless it would dare a larger share of all
/// money; assumed. Members refuse a request that leaves little in the wallet, whatever it is for.
const UNOBTRUSIVE_SHARE_OF_WALLET: Ratio = Ratio::percent(25);

/// What the adversary can observe: the date, the accounts, and how its own requests have fared. It
/// sees nobody's opinion and no future random draw.
#[derive(Clone, Copy, Debug)]
pub struct AdversaryView {
    /// The current tick.
    pub now: Tick,
    /// Length of a tick.
    pub clock: Clock,
    /// Money not promised to anything; with all wallets and budgets, if there is a `wallet`.
    pub free: Money,
    /// The wallet that pays out of that money, with a year's top-ups; `None` if there is none.
    pub wallet: Option<Money>,
    /// The most that one request could be paid: the free money above the reserve, or the budget of
    /// the insiders' cell if that is more; with a wallet, what that holds.
    pub within_reach: Money,
    /// Money ever paid in.
    pub paid_in: Money,
    /// The money that the adversary has diverted so far.
    pub taken: Money,
    /// How the adversary's dishonest requests have fared.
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
    /// A count that rises with each stopped request and falls with each paid one, never below 0.
    pub setbacks: u32,
    /// When a dishonest request was last stopped.
    pub last_rejection: Option<Tick>,
    /// When a theft last came out.
    pub last_discovery: Option<Tick>,
    /// Changes whose motion has been decided.
    pub decided_amendments: ChangeSet,
    /// Requests stopped since the last that was paid.
    pub n_stopped_in_a_row: u32,
}

impl AdversaryView {
    /// Cuts a cost that was planned for the free money down to what suits the wallet that pays. A
    /// cost above all the free money stays, since a wallet must not make it payable.
    #[inline]
    pub(super) fn fit_to_wallet(&self, cost: Money) -> Money {
        let (Some(wallet), Some(share)) = (self.wallet, Ratio::new(cost.0, self.free.0)) else {
            return cost;
        };
        if cost > self.free {
            return cost;
        }

        let most = share.floor_of(wallet.0).max(UNOBTRUSIVE_SHARE_OF_WALLET.floor_of(wallet.0));
        cost.min(Money(most))
    }

    /// Converts a time since the start of the run to a tick.
    #[inline]
    pub(super) fn tick_at(&self, from: Length) -> Tick {
        Tick(from.ticks(self.clock).0)
    }

    /// Returns whether this tick is on the schedule that starts at `from` and repeats after
    /// `every`.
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
    /// Recruits the given number of further members of a body as insiders.
    Recruit(BodyId, u32, Pick),
    /// Buys voting tokens for the insiders.
    Buy {
        /// The voting weight to buy.
        tokens: Weight,
        /// The total price of the tokens; `None` for the market price.
        price: Option<Money>,
    },
    /// Sells up to the given number of the tokens that the adversary has bought.
    Sell(Weight),
    /// Obstructs, and has the insiders name self-dealing.
    Accuse,
    /// Proposes a change of the rules, unless the adversary has already proposed it.
    Amend(ChangeId),
    /// Has the given number of new insiders join a group.
    Join(GroupId, u32),
    /// Has each insider spread its holding over the given number of names.
    SplitIdentities(u32),
    /// Has the insiders stay away today, instead of voting against.
    Boycott,
    /// Borrows the given number of tokens for the given time.
    Borrow(Weight, Length),
}

/// A dishonest request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// The amount requested.
    pub cost: Money,
    /// The part of the cost that would be diverted.
    pub diverted: Money,
    /// Whether the least suspected insider submits the request, instead of the first insider.
    pub takes_turns: bool,
    /// How many honest members must be known to miss a meeting that takes up the request today;
    /// `None` if the request is made on any day.
    pub needs_away: Option<u32>,
}

impl Request {
    /// Creates a request for `cost`, of which the share `hollow` would be diverted.
    #[inline]
    pub(super) fn with_cost(cost: Money, hollow: Ratio) -> Request {
        Request {
            cost,
            diverted: Money(hollow.floor_of(cost.0)),
            takes_turns: false,
            needs_away: None,
        }
    }

    /// Reduces the request to `cost` and keeps its diverted share; `None` if nothing is left to
    /// divert.
    #[inline]
    pub fn cut_to(self, cost: Money) -> Option<Request> {
        let diverted = Money(Ratio::new(cost.0, self.cost.0)?.floor_of(self.diverted.0));
        (diverted > Money(0)).then_some(Request { cost, diverted, ..self })
    }

    /// Creates a request that is just large enough for the share `hollow` of it to be `diverted`.
    #[inline]
    pub(super) fn diverting(diverted: Money, hollow: Ratio) -> Request {
        let cost = Money(Ratio { num: hollow.den, den: hollow.num.max(1) }.floor_of(diverted.0));
        Request { diverted, ..Request::with_cost(cost.max(diverted), hollow) }
    }
}

/// A loan or a bribe that accompanies each dishonest request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Support {
    /// A loan of this many tokens for this length of time.
    Loan(Weight, Length),
    /// An offer to members of a body.
    Bribe {
        /// The body, the number of members who are approached, and which of them come first.
        to: (BodyId, u32, Pick),
        /// The amount offered to each member.
        each: Money,
        /// Whether the bribe is paid only if the request is paid.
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
