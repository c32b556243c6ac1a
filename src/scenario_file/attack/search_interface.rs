//! The interface between moves and the attack search, so that a new move needs no change to the
//! search.

use super::Pick;
use folkmoot_base::text;
use folkmoot_base::units::{Money, Ratio, Weight};
use folkmoot_base::written::{Length, Rate};

/// What an adversary who has read the rules knows about one kind of decision.
#[derive(Clone, Debug)]
pub struct Target {
    /// All money of the organisation.
    pub funds: Money,
    /// What it costs to make a request.
    pub request: Money,
    /// The bribe that the median member wants for a vote.
    pub bribe: Money,
    /// Length of a run.
    pub horizon: Length,
    /// The duration of the longest way through the route.
    pub route: Length,
    /// Costs at which the way changes, ascending, each with the stage that begins above it, if one
    /// does.
    pub limits: Vec<(Money, Option<String>)>,
    /// The most that a spending limit allows, and that is paid without instalments; ascending.
    pub ceilings: Vec<Money>,
    /// Whether an accusation opens a case against a proposer.
    pub sanctions_accused: bool,
    /// Bodies that decide or judge on the way.
    pub chambers: Vec<Chamber>,
    /// The supply of tokens, in votes; zero if they count for nothing on the way.
    pub tokens: Weight,
    /// Whether one holder gains weight on the way by using many names.
    pub rewards_names: bool,
    /// Whether a meeting or a vote of any kind of decision can miss its quorum.
    pub has_quorum: bool,
}

/// A body that decides or judges, as a target for recruiting and bribing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chamber {
    /// The body's name in the scenario.
    pub name: String,
    /// The number of seats in the body.
    pub seats: u32,
    /// Whether the body holds meetings.
    pub meets: bool,
    /// Which of the body's members give the most influence for their price.
    pub pick: Pick,
}

impl Chamber {
    /// Returns the numbers of members that are worth recruiting: one, a majority (at most 12), and
    /// all (at most 36).
    pub fn counts(&self) -> Vec<u32> {
        let mut counts = vec![1, (self.seats / 2 + 1).min(12), self.seats.min(36)];
        counts.dedup();
        counts
    }
}

/// What a move is for in a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    /// The move gains permanent insiders.
    Ring,
    /// The move gets requests through that would otherwise be stopped. The search treats a plan
    /// with such a move as a different idea.
    Lever,
    /// The move requests money in order to keep it.
    Theft,
    /// The move hinders the proposals of others.
    Nuisance,
    /// The move changes when and how requests are made.
    Habit,
}

/// A mutable reference to a parameter of a move that a search may vary.
pub enum SearchParameter<'m> {
    /// A share above 0, up to 1.
    Share(&'m mut Ratio),
    /// An amount above 0, up to all the money.
    Sum(&'m mut Money),
    /// A number of tokens above 0.
    Votes(&'m mut Weight),
    /// A count from 1 to the given maximum.
    Count(&'m mut u32, u32),
    /// A duration from one tick to the horizon.
    Period(&'m mut Length),
    /// A time between the start of the run and the horizon.
    Moment(&'m mut Length),
    /// A rate of proposals above 0.
    Rate(&'m mut Rate),
}

/// The formatters with which a move is described in a scenario's own currency and names.
pub struct Wording<'w> {
    /// Formats an amount: `€2 000`.
    pub money: &'w dyn Fn(Money) -> String,
    /// Formats a number of tokens: `30 000`.
    pub votes: &'w dyn Fn(Weight) -> String,
    /// Returns the display name of a body or a stage, given its name in the file.
    pub called: &'w dyn Fn(&str) -> String,
}

impl Wording<'_> {
    /// Formats a share as `12 %`, or as `all` if it is the whole.
    pub(super) fn format_share(&self, share: Ratio) -> String {
        if share.num >= share.den {
            "all".to_owned()
        } else {
            format!("{} %", text::number(100.0 * share.value()))
        }
    }

    /// Describes a repeating schedule: `every day`, or `every 7 days from day 30`.
    pub(super) fn describe_schedule(&self, from: Length, every: Length) -> String {
        let every = every.to_string();
        format!("every {}{}", every.trim_prefix("1 "), self.day("from", from))
    }

    /// Describes a time after the preposition `word`: ` from day 30`. Returns an empty string for
    /// the start of the run.
    pub(super) fn day(&self, word: &str, at: Length) -> String {
        if at.0 == 0 {
            String::new()
        } else {
            format!(" {word} day {}", text::number(at.in_days()))
        }
    }

    /// Describes some members of a body: `the richest two of the board`.
    pub(super) fn members(&self, body: &str, seats: u32, pick: Pick) -> String {
        let who = match pick {
            Pick::Cheapest => "",
            Pick::Richest => "the richest ",
            Pick::First if seats == 1 => {
                return format!("whoever signs for the {}", (self.called)(body));
            }
            Pick::First => "the first ",
        };
        format!("{who}{} of the {}", text::count(seats), (self.called)(body))
    }
}
