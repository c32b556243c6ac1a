//! A ballot, and how its choice is written.

use crate::amount::Amount;
use folkmoot_base::units::Ratio;
use folkmoot_scenario_file::table::moment::Moment;
use std::fmt;

/// One voter's last ballot on a proposal.
#[derive(Clone, Debug)]
pub(crate) struct Ballot {
    /// The voter's index in the record's list of voters.
    pub voter: u32,
    pub choice: Choice,
    /// The ballot's voting weight; `None` in a record without weights, where each ballot is one
    /// vote.
    pub weight: Option<Amount>,
    pub time: Option<Moment>,
}

impl Ballot {
    pub(crate) fn votes(&self) -> Amount {
        self.weight.unwrap_or(Amount::ONE)
    }

    /// Returns the weight that this ballot gives to an answer.
    pub(crate) fn votes_for(&self, answer: Answer) -> Amount {
        self.choice.divide(self.votes())[answer as usize]
    }
}

/// The answer on a yes-or-no ballot. Its number is its position in a tally.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Answer {
    Yes,
    No,
    Abstain,
}

/// The word for each [`Answer`].
const ANSWER_WORDS: [&str; 3] = ["yes", "no", "abstain"];

/// What a ballot says. Options are numbered from 1.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Choice {
    Answer(Answer),
    /// The choice is encrypted or missing. It is written as an empty cell.
    Unknown,
    /// The options that get the whole weight each: `3`, `1+2`.
    Approved(Vec<u32>),
    /// A strict ranking of options, the best first: `3>1>2`.
    Ranked(Vec<u32>),
    /// The options of each rank, the best first, where some rank has several: `3>1~2`.
    EqualRanks(Vec<Vec<u32>>),
    /// The weight is split in proportion to these numbers: `1=3 2=1`.
    Split(Vec<(u32, f64)>),
    /// Each option gets its points times the weight: `1:9 2:5`.
    Points(Vec<(u32, f64)>),
    /// The ballot was cast, but counts for no option: `invalid`.
    Invalid,
    /// The weight is divided among the answers in proportion to these amounts, by [`Answer`]:
    /// `yes=60 no=40`.
    Divided(Box<[Amount; 3]>),
}

impl Choice {
    /// Makes a ranking of options, the best first. `shares_rank` says whether the option at a
    /// zero-based index has the same rank as the one before it; it is never asked about index 0.
    pub(crate) fn ranking(options: Vec<u32>, shares_rank: impl Fn(usize) -> bool) -> Choice {
        if !(1..options.len()).any(&shares_rank) {
            return Choice::Ranked(options);
        }

        let mut ranks = Vec::<Vec<u32>>::new();
        for (at, option) in options.into_iter().enumerate() {
            match ranks.last_mut() {
                Some(equals) if shares_rank(at) => equals.push(option),
                _ => ranks.push(vec![option]),
            }
        }
        Choice::of_ranks(ranks)
    }

    /// Makes a ranking from the options of each rank, the best first.
    pub(crate) fn of_ranks(mut ranks: Vec<Vec<u32>>) -> Choice {
        ranks.retain(|equals| !equals.is_empty());
        if ranks.iter().all(|equals| equals.len() == 1) {
            return Choice::Ranked(ranks.concat());
        }

        // Two ballots that say the same must compare as equal.
        for equals in &mut ranks {
            equals.sort_unstable();
        }
        Choice::EqualRanks(ranks)
    }

    pub(crate) fn has_equal_ranks(&self) -> bool {
        matches!(self, Choice::EqualRanks(_))
    }

    /// Parses a choice among options as [`fmt::Display`] writes it, such as `1+2`, `3>1~2`, `1=3
    /// 2=1` or `1:9 2:5`. Returns `None` if the text is malformed.
    pub(crate) fn parse_options(text: &str) -> Option<Choice> {
        let option = |text: &str| text.trim().parse::<u32>().ok().filter(|option| *option > 0);
        if let Some(sign) = text.chars().find(|sign| "=:".contains(*sign)) {
            let share = |part: &str| {
                let (number, share) = part.split_once(sign)?;
                Some((
                    option(number)?,
                    share.parse::<f64>().ok().filter(|share| share.is_finite() && *share >= 0.0)?,
                ))
            };
            text.split_whitespace().map(share).collect::<Option<_>>().map(if sign == '=' {
                Choice::Split
            } else {
                Choice::Points
            })
        } else if text.contains('~') {
            let equals = |rank: &str| rank.split('~').map(option).collect::<Option<_>>();
            text.split('>').map(equals).collect::<Option<_>>().map(Choice::of_ranks)
        } else if text.contains('>') {
            text.split('>').map(option).collect::<Option<_>>().map(Choice::Ranked)
        } else {
            text.split('+').map(option).collect::<Option<_>>().map(Choice::Approved)
        }
    }

    /// Returns the numbers, from 1, of the options that this choice names; empty for a yes-or-no,
    /// unknown or invalid choice.
    pub(crate) fn options(&self) -> Vec<u32> {
        match self {
            Choice::Answer(_) | Choice::Unknown | Choice::Invalid | Choice::Divided(_) => {
                Vec::new()
            }
            Choice::Approved(options) | Choice::Ranked(options) => options.clone(),
            Choice::EqualRanks(ranks) => ranks.concat(),
            Choice::Split(shares) | Choice::Points(shares) => {
                shares.iter().map(|(option, _)| *option).collect()
            }
        }
    }

    /// Parses a choice that is divided among answers, such as `yes=60 no=40`, as [`fmt::Display`]
    /// writes it. Returns `None` if the text is malformed or all parts are zero.
    pub(crate) fn parse_divided(text: &str) -> Option<Choice> {
        let mut parts = [Amount::ZERO; 3];
        for part in text.split_whitespace() {
            let (word, amount) = part.split_once('=')?;
            parts[ANSWER_WORDS.iter().position(|known| known.eq_ignore_ascii_case(word))?] +=
                Amount::parse(amount, 0)?;
        }
        (parts != [Amount::ZERO; 3]).then(|| Choice::Divided(Box::new(parts)))
    }

    /// Returns the answer under which the voter is counted by head; `None` unless this is a
    /// yes-or-no choice. A divided ballot counts for its largest part, or as an abstention if two
    /// tie.
    pub(crate) fn answer(&self) -> Option<Answer> {
        match self {
            Choice::Answer(answer) => Some(*answer),
            Choice::Divided(parts) if parts[0] > parts[1].max(parts[2]) => Some(Answer::Yes),
            Choice::Divided(parts) if parts[1] > parts[0].max(parts[2]) => Some(Answer::No),
            Choice::Divided(_) => Some(Answer::Abstain),
            _ => None,
        }
    }

    /// Returns the part of `weight` that each [`Answer`] gets; all are zero unless this is a
    /// yes-or-no choice. A divided choice is exact if `weight` is the sum of its amounts. Otherwise
    /// the remainder from rounding goes to the choice's `answer`.
    pub(crate) fn divide(&self, weight: Amount) -> [Amount; 3] {
        let mut parts = [Amount::ZERO; 3];
        if let Choice::Divided(amounts) = self {
            let total: Amount = amounts.iter().copied().sum();
            let excess_bits = total.0.bit_width().saturating_sub(u64::BITS);
            let share = |amount: Amount| Ratio {
                num: (amount.0 >> excess_bits) as u64,
                den: (total.0 >> excess_bits).max(1) as u64,
            };
            parts = if total == weight {
                **amounts
            } else {
                amounts.map(|amount| weight.times(share(amount)))
            };
        }
        if let Some(answer) = self.answer() {
            let rest = weight.0.saturating_sub(parts.into_iter().sum::<Amount>().0);
            parts[answer as usize].0 += rest;
        }
        parts
    }
}

impl fmt::Display for Choice {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let joined = |options: &[u32], between| {
            options.iter().map(u32::to_string).collect::<Vec<_>>().join(between)
        };
        let pairs = |pairs: &[(u32, f64)], sign| {
            pairs
                .iter()
                .map(|(option, n)| format!("{option}{sign}{n}"))
                .collect::<Vec<_>>()
                .join(" ")
        };

        match self {
            Choice::Answer(answer) => out.write_str(ANSWER_WORDS[*answer as usize]),
            Choice::Unknown => Ok(()),
            Choice::Approved(options) => out.write_str(&joined(options, "+")),
            Choice::Ranked(options) => out.write_str(&joined(options, ">")),
            Choice::EqualRanks(ranks) => {
                let ranks: Vec<_> = ranks.iter().map(|equals| joined(equals, "~")).collect();
                out.write_str(&ranks.join(">"))
            }
            Choice::Split(shares) => out.write_str(&pairs(shares, '=')),
            Choice::Points(points) => out.write_str(&pairs(points, ':')),
            Choice::Invalid => out.write_str("invalid"),
            Choice::Divided(parts) => {
                let given =
                    ANSWER_WORDS.iter().zip(**parts).filter(|(_, part)| *part > Amount::ZERO);
                out.write_str(
                    &given
                        .map(|(word, part)| format!("{word}={part}"))
                        .collect::<Vec<_>>()
                        .join(" "),
                )
            }
        }
    }
}
