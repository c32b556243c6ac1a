//! The released key `rights.lines` of `--json`. No screen or page shows these lines: see `form`.

mod coalitions;
mod groups;
mod quorums;
mod sides;
mod silence;

pub(super) use sides::of_sides;

use super::{MIN_SHIFT, SideRole, VotingPower};
use folkmoot_base::format::whole_percent;
use folkmoot_model::scenario::Scenario;
use folkmoot_model::story::authority::AuthorityTable;
use serde::Serialize;

/// A group gets a line if its voting power moves by this share, even with the same seats.
pub(super) const LARGE_SHIFT: f64 = 0.2;

pub(super) const NO_VALUE: &str = "\u{2013}";

/// What a line measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Measure {
    StopShare,
    /// The share of the money that notice on day 1 withdraws.
    LeaveShare,
    GroupVotingPower,
    BodyVotingPower,
    FewestToStop,
    FewestToApprove,
    FewestAbsentees,
    UnopposedShare,
    WithdrawShare,
}

/// Whose power a line is about.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "about", content = "of", rename_all = "snake_case")]
pub(super) enum PowerSubject {
    Side(SideRole),
    /// A body, by its name in the file.
    Body(String),
    /// A group, by its name in the file.
    Group(String),
    /// Whichever cell brings the request.
    AskingCell,
    /// All who decide on the rows of the line.
    Deciders,
}

/// One measure of power, with its value under every rule set. No value is better than another.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct PowerLine {
    pub measure: Measure,
    pub label: String,
    pub by_rule_set: Vec<PowerLevel>,
    /// The indices of the rows that the line is about, in the table of who decides what; empty for
    /// all rows.
    pub rows: Vec<usize>,
    #[serde(flatten)]
    pub(super) subject: PowerSubject,
}

/// The value of a measure of power under one rule set.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct PowerLevel {
    /// A share from 0 to 1, or a number of members.
    pub value: Option<f64>,
    pub text: String,
    /// The share that a side can stop if it always takes part, which `note` puts into words; `None`
    /// unless full turnout adds much.
    pub full_turnout: Option<f64>,
    pub note: String,
}

impl PowerLevel {
    pub(super) fn new(value: Option<f64>, text: String) -> PowerLevel {
        PowerLevel { value, text, full_turnout: None, note: String::new() }
    }

    pub(super) fn of_share(share: Option<f64>) -> PowerLevel {
        PowerLevel::new(share, share.map_or(NO_VALUE.to_owned(), whole_percent))
    }
}

/// Returns how far apart two values are; 0 if either is missing.
pub(super) fn distance(one: Option<f64>, other: Option<f64>) -> f64 {
    one.zip(other).map_or(0.0, |(one, other)| (one - other).abs())
}

/// Returns the lines that need no runs; none for a single rule set.
pub(super) fn of_rules(sets: &[&Scenario], power: &VotingPower) -> Vec<PowerLine> {
    if sets.len() < 2 {
        return Vec::new();
    }

    let mut lines = coalitions::lines(sets, &AuthorityTable::of(sets));
    let do_bodies_stay = lines.iter().all(|line| line.measure != Measure::BodyVotingPower);
    lines.extend(power.lines_on_groups(sets, do_bodies_stay));
    lines.extend(quorums::lines(sets));
    lines
}
