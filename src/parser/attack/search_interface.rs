//! The interface between moves and the attack search, so that a new move needs no change to the
//! search.

use super::Pick;
use folkmoot_base::text;
use folkmoot_base::units::{Money, Ratio, Weight};
use folkmoot_base::written::{Length, Rate};

/// What anybody knows of one kind of decision who has read the rules.
#[derive(Clone, Debug)]
pub struct Target {
    /// All money of the organisation.
    pub funds: Money,
    /// What it costs to make a request.
    pub request: Money,
    /// What the middle member wants for a vote.
    pub bribe: Money,
    /// Length of a run.
    pub horizon: Length,
    /// The longest way through the route.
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
    /// All tokens, in votes; none where they count for nothing on the way.
    pub tokens: Weight,
    /// Whether one holder gains weight on the way by using many names.
    pub rewards_names: bool,
    /// Whether a meeting or a vote of any kind of decision can miss its quorum.
    pub has_quorum: bool,
}

/// A body with a say.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chamber {
    /// Its name in the scenario.
    pub name: String,
    /// Its members.
    pub seats: u32,
    /// Whether it decides at meetings.
    pub meets: bool,
    /// Who of it is worth most for the price.
    pub pick: Pick,
}

impl Chamber {
    /// One, a majority, and all; of a large body some dozens.
    pub fn counts(&self) -> Vec<u32> {
        let mut counts = vec![1, (self.seats / 2 + 1).min(12), self.seats.min(36)];
        counts.dedup();
        counts
    }
}

/// What a move is for in a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    /// It wins people for good.
    Ring,
    /// It gets requests through that would be stopped: a plan with it is another idea.
    Lever,
    /// It asks for money to keep.
    Theft,
    /// It stands in the way of others.
    Nuisance,
    /// It changes when and how requests are made.
    Habit,
}

/// A number of a move that a search may turn.
pub enum SearchParameter<'m> {
    /// Above 0, to 1.
    Share(&'m mut Ratio),
    /// Above 0, to all money.
    Sum(&'m mut Money),
    /// Above 0.
    Votes(&'m mut Weight),
    /// From 1 to this.
    Count(&'m mut u32, u32),
    /// From one tick to the horizon.
    Period(&'m mut Length),
    /// From the start to the horizon.
    Moment(&'m mut Length),
    /// Above 0.
    Rate(&'m mut Rate),
}

/// How the people of a scenario say things.
pub struct Wording<'w> {
    /// An amount: `€2 000`.
    pub money: &'w dyn Fn(Money) -> String,
    /// Tokens: `30 000`.
    pub votes: &'w dyn Fn(Weight) -> String,
    /// A body or a stage, by its name in the file.
    pub called: &'w dyn Fn(&str) -> String,
}

impl Wording<'_> {
    /// `12 %`, `all`.
    pub(super) fn format_share(&self, share: Ratio) -> String {
        if share.num >= share.den {
            "all".to_owned()
        } else {
            format!("{} %", text::number(100.0 * share.value()))
        }
    }

    /// `every day`, `every 7 days from day 30`.
    pub(super) fn describe_schedule(&self, from: Length, every: Length) -> String {
        let every = every.to_string();
        format!("every {}{}", every.strip_prefix("1 ").unwrap_or(&every), self.day("from", from))
    }

    /// ` from day 30`; nothing for the start.
    pub(super) fn day(&self, word: &str, at: Length) -> String {
        if at.0 == 0 {
            String::new()
        } else {
            format!(" {word} day {}", text::number(at.in_days()))
        }
    }

    /// `the richest two of the board`.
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
