//! A ballot, and how its choice is written.

use crate::amount::Amount;
use crate::moment::Moment;
use std::fmt;

/// One voter's last ballot on a proposal.
#[derive(Clone, Debug)]
pub struct Ballot {
    /// The position in the record's list of voters.
    pub voter: u32,
    pub choice: Choice,
    /// `None` in a record without weights, where each ballot is one vote.
    pub weight: Option<Amount>,
    pub time: Option<Moment>,
}

impl Ballot {
    pub fn votes(&self) -> Amount {
        self.weight.unwrap_or(Amount::ONE)
    }
}

/// The answer on a yes-or-no ballot. Its number is its position in a tally.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    Yes,
    No,
    Abstain,
}

/// What a ballot says. Options are numbered from 1.
#[derive(Clone, Debug, PartialEq)]
pub enum Choice {
    Answer(Answer),
    /// Encrypted or missing, and written as an empty cell.
    Unknown,
    /// The options that get the whole weight each: `3`, `1+2`.
    Approved(Vec<u32>),
    /// The best first: `3>1>2`.
    Ranked(Vec<u32>),
    /// The weight is split in proportion to these numbers: `1=3 2=1`.
    Split(Vec<(u32, f64)>),
    /// Each option gets its points times the weight: `1:9 2:5`.
    Points(Vec<(u32, f64)>),
    /// Cast, but counted for no option: `invalid`.
    Invalid,
}

impl Choice {
    /// Reads a choice among options as [`fmt::Display`] writes it.
    pub fn parse_options(text: &str) -> Option<Choice> {
        let option = |text: &str| text.trim().parse::<u32>().ok().filter(|option| *option > 0);
        if let Some(sign) = text.chars().find(|sign| "=:".contains(*sign)) {
            let share = |part: &str| {
                let (number, share) = part.split_once(sign)?;
                Some((option(number)?, share.parse::<f64>().ok().filter(|share| share.is_finite() && *share >= 0.0)?))
            };
            text.split_whitespace().map(share).collect::<Option<_>>().map(if sign == '=' {
                Choice::Split
            } else {
                Choice::Points
            })
        } else if text.contains('>') {
            text.split('>').map(option).collect::<Option<_>>().map(Choice::Ranked)
        } else {
            text.split('+').map(option).collect::<Option<_>>().map(Choice::Approved)
        }
    }

    /// Returns the options that it names.
    pub fn options(&self) -> Vec<u32> {
        match self {
            Choice::Answer(_) | Choice::Unknown | Choice::Invalid => Vec::new(),
            Choice::Approved(options) | Choice::Ranked(options) => options.clone(),
            Choice::Split(shares) | Choice::Points(shares) => shares.iter().map(|(option, _)| *option).collect(),
        }
    }

    pub fn answer(&self) -> Option<Answer> {
        if let Choice::Answer(answer) = self { Some(*answer) } else { None }
    }
}

impl fmt::Display for Choice {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let joined = |options: &[u32], between| Vec::from_iter(options.iter().map(u32::to_string)).join(between);
        let pairs =
            |pairs: &[(u32, f64)], sign| Vec::from_iter(pairs.iter().map(|(option, n)| format!("{option}{sign}{n}"))).join(" ");
        match self {
            Choice::Answer(answer) => out.write_str(["yes", "no", "abstain"][*answer as usize]),
            Choice::Unknown => Ok(()),
            Choice::Approved(options) => out.write_str(&joined(options, "+")),
            Choice::Ranked(options) => out.write_str(&joined(options, ">")),
            Choice::Split(shares) => out.write_str(&pairs(shares, '=')),
            Choice::Points(points) => out.write_str(&pairs(points, ':')),
            Choice::Invalid => out.write_str("invalid"),
        }
    }
}
