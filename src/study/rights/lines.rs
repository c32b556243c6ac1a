//! The lines of the block on power, and the one order in which every report tells them.

use super::StoppedRow;
use super::{Rights, SideRole, side_lines};
use folkmoot_base::format::{distinct, whole_percent};
use folkmoot_model::scenario::Scenario;
use serde::Serialize;

const MAX_LINES: usize = 4;
/// If nothing differs, so many lines show that.
const MAX_UNCHANGED_LINES: usize = 2;

/// A share of power, spending or money has moved if it differs by this much.
pub(super) const MIN_SHIFT: f64 = 0.05;

/// A shift of this share comes before any other.
pub(super) const LARGE_SHIFT: f64 = 0.2;

pub(super) const NO_VALUE: &str = "\u{2013}";

/// What a line measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Measure {
    StopShare,
    /// What notice on day 1 withdraws. Only programs get this line.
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

/// Why a line is shown, the weightiest reason first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    LargeStop,
    Leaving,
    Seat,
    VotingPower,
    Coalition,
    Quorum,
    SmallStop,
    /// Its rule differs, but its figures do not.
    Equal,
    Unchanged,
}

/// One right under every rule set. No value is better than another.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct PowerLine {
    pub measure: Measure,
    pub label: String,
    pub by_rule_set: Vec<PowerLevel>,
    /// The places of the rows that it is about in the table of who decides what; empty for all.
    pub rows: Vec<usize>,
    #[serde(flatten)]
    pub(super) subject: PowerSubject,
}

/// A right under one rule set.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct PowerLevel {
    /// A share from 0 to 1, or a number of members.
    pub value: Option<f64>,
    pub text: String,
    /// What a side can stop if it always takes part, and that in words; absent unless it adds much.
    pub full_turnout: Option<f64>,
    pub note: String,
    /// This and the rest are about its difference from the first rule set.
    #[serde(skip)]
    pub(super) rank: Rank,
    /// Without a full stop. Those on what sides can stop are joined from the sides themselves.
    #[serde(skip)]
    pub(super) sentence: String,
    /// What a reader must know of the figure, in sentences.
    #[serde(skip)]
    pub(super) caveats: Vec<String>,
}

/// The block as a front end lays it out.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PowerBlock {
    pub lines: Vec<ShownPowerLine>,
    /// Sentences; may be empty.
    pub note: String,
}

/// Its lists are by shown rule set.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ShownPowerLine {
    pub label: String,
    pub texts: Vec<String>,
    #[serde(skip)]
    pub full_turnout: Vec<Option<f64>>,
    /// The same in words.
    pub notes: Vec<String>,
    /// From 0 to 1; `None` where the value is no share.
    pub bars: Vec<Option<f64>>,
}

impl PowerLevel {
    pub(super) fn new(value: Option<f64>, text: String) -> PowerLevel {
        PowerLevel {
            value,
            text,
            full_turnout: None,
            note: String::new(),
            rank: Rank::Unchanged,
            sentence: String::new(),
            caveats: Vec::new(),
        }
    }

    /// Returns its text, up to the figure at full turnout if there is one: `40 % to 54 %`.
    pub fn describe_range(&self) -> String {
        self.full_turnout
            .map_or(self.text.clone(), |most| format!("{} to {}", self.text, whole_percent(most)))
    }

    pub(super) fn of_share(share: Option<f64>) -> PowerLevel {
        PowerLevel::new(share, share.map_or(NO_VALUE.to_owned(), whole_percent))
    }
}

/// Returns how far apart two values are; 0 if either is missing.
pub(super) fn distance(one: Option<f64>, other: Option<f64>) -> f64 {
    one.zip(other).map_or(0.0, |(one, other)| (one - other).abs())
}

impl PowerLine {
    fn rank(&self, sets: &[usize]) -> Rank {
        sets.iter().map(|set| self.by_rule_set[*set].rank).min().unwrap_or(Rank::Unchanged)
    }

    fn shown(&self, sets: &[usize]) -> ShownPowerLine {
        let is_count = matches!(
            self.measure,
            Measure::FewestToStop | Measure::FewestToApprove | Measure::FewestAbsentees
        );
        let levels = || sets.iter().map(|set| &self.by_rule_set[*set]);
        ShownPowerLine {
            label: self.label.clone(),
            texts: levels().map(|it| it.text.clone()).collect(),
            full_turnout: levels().map(|it| it.full_turnout).collect(),
            notes: levels().map(|it| it.note.clone()).collect(),
            bars: levels().map(|it| if is_count { None } else { it.value }).collect(),
        }
    }
}

impl Rights {
    /// Takes one line of each rank, then further ones from the top, and returns them by rank.
    fn leading_lines(&self, sets: &[usize]) -> Vec<&PowerLine> {
        let mut lines: Vec<&PowerLine> =
            self.lines.iter().filter(|line| line.measure != Measure::LeaveShare).collect();
        let is_of_side =
            |line: &PowerLine| matches!(line.measure, Measure::StopShare | Measure::WithdrawShare);
        lines.sort_by_key(|line| (line.rank(sets), !is_of_side(line)));

        match lines.first().map(|line| line.rank(sets)) {
            None | Some(Rank::Unchanged) => {
                lines.truncate(MAX_UNCHANGED_LINES);
                return lines;
            }
            // Voting power would tell the same shift again.
            Some(Rank::LargeStop) => {
                lines.retain(|line| !matches!(line.rank(sets), Rank::Seat | Rank::VotingPower));
            }
            Some(_) => {}
        }
        lines.retain(|line| line.rank(sets) != Rank::Unchanged);

        let rank = |at: usize| lines[at].rank(sets);
        let mut places: Vec<usize> = (0..lines.len()).collect();
        places.sort_by_key(|at| rank(*at) == Rank::Equal || *at > 0 && rank(at - 1) == rank(*at));
        places.truncate(MAX_LINES);
        places.sort_unstable();
        places.into_iter().map(|at| lines[at]).collect()
    }

    /// Returns whether the block for these rule sets has a line on what a side can stop.
    pub fn shows_what_sides_stop(&self, sets: &[usize]) -> bool {
        self.leading_lines(sets).iter().any(|line| line.measure == Measure::StopShare)
    }

    /// Returns the block with a column for each of these rule sets, of which the first is 0.
    pub fn block(&self, sets: &[usize]) -> PowerBlock {
        let lines = self.leading_lines(sets);
        let levels = lines.iter().flat_map(|line| sets.iter().map(|set| &line.by_rule_set[*set]));
        let mut notes = distinct(levels.flat_map(|level| level.caveats.clone()));

        // An opening on what sides can stop says that itself.
        let is_told = lines
            .first()
            .is_some_and(|it| matches!(it.rank(sets), Rank::LargeStop | Rank::SmallStop));
        if !is_told && self.shows_what_sides_stop(sets) {
            notes.insert(0, "A side stops spending by refusing every request.".to_owned());
        }
        PowerBlock {
            note: notes.join(" "),
            lines: lines.iter().map(|line| line.shown(sets)).collect(),
        }
    }

    /// Adds the rows of a side below the first line of the block of two rule sets, if that line is on
    /// what the side can stop. Later lines give way, so that the block still fits a slide.
    pub fn add_working(&self, block: &mut PowerBlock, proposed: &Scenario) {
        let Some(PowerLine {
            measure: Measure::StopShare, subject: PowerSubject::Side(role), ..
        }) = self.opening_line(1)
        else {
            return;
        };
        let Some(power) = self.side(*role) else { return };
        if let Some(assumed) = power.side.describe_taking_part(proposed) {
            block.note = format!("{} {assumed}", block.note).trim_start().to_owned();
        }

        // A single row would only repeat the line above it.
        let divided = power.by_rule_set.iter().filter(|figures| figures.rows.len() > 1);
        let labels = distinct(divided.flat_map(|figures| &figures.rows).map(|row| &row.label));
        if labels.len() > MAX_LINES {
            return;
        }

        let lines = labels.iter().map(|label| {
            let rows =
                power.by_rule_set.iter().map(|it| it.rows.iter().find(|row| row.label == **label));
            let weight = |row: &StoppedRow| {
                format!("of {} of the money requested", whole_percent(row.weight))
            };
            ShownPowerLine {
                label: format!("\u{2013} {label}"),
                texts: rows
                    .clone()
                    .map(|row| PowerLevel::of_share(row.map(|it| it.stopped)).text)
                    .collect(),
                full_turnout: vec![None; rows.len()],
                bars: vec![None; rows.len()],
                notes: rows.map(|row| row.map(weight).unwrap_or_default()).collect(),
            }
        });
        block.lines.splice(1..1, lines);
        block.lines.truncate(MAX_LINES.max(1 + labels.len()));
    }

    /// Returns the line that an opening tells; `None` if none differs from the first rule set.
    pub fn opening_line(&self, set: usize) -> Option<&PowerLine> {
        self.leading_lines(&[set]).into_iter().find(|line| line.rank(&[set]) < Rank::Equal)
    }

    /// Returns the one sentence on how a rule set shifts power, without a full stop; `None` if no line
    /// differs from the first rule set.
    pub fn describe_shift(&self, set: usize) -> Option<String> {
        let first = &self.opening_line(set)?.by_rule_set[set];
        match first.rank {
            Rank::LargeStop | Rank::SmallStop => {
                Some(side_lines::describe_stops(&self.sides, set, first.rank))
            }
            _ => Some(first.sentence.clone()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Rank::*;
    use super::*;

    fn rights(ranks: &[Rank]) -> Rights {
        let line = |(at, rank): (usize, &Rank)| {
            let now = PowerLevel::of_share(None);
            let proposed = PowerLevel { rank: *rank, sentence: at.to_string(), ..now.clone() };
            let by_rule_set = vec![now, proposed];
            PowerLine {
                measure: Measure::StopShare,
                label: at.to_string(),
                by_rule_set,
                rows: Vec::new(),
                subject: PowerSubject::Deciders,
            }
        };
        Rights { lines: ranks.iter().enumerate().map(line).collect(), ..Rights::default() }
    }

    #[test]
    fn each_rank_gets_a_line_before_any_gets_a_second() {
        for (ranks, expected) in [
            (&[LargeStop, LargeStop, LargeStop, Leaving, Quorum][..], "0134"),
            (&[Coalition, VotingPower, Seat, LargeStop], "30"),
            (&[SmallStop, Equal, Unchanged, Seat], "301"),
            (&[Equal, Coalition, Coalition, Coalition, Coalition], "1234"),
            (&[Unchanged; 3], "01"),
            (&[], ""),
        ] {
            let shown = rights(ranks).block(&[0, 1]).lines.into_iter().map(|line| line.label);
            assert_eq!(shown.collect::<String>(), expected, "{ranks:?}");
        }
    }

    #[test]
    fn the_first_rank_opens_unless_its_figures_are_equal() {
        assert_eq!(rights(&[Quorum, Leaving]).describe_shift(1).as_deref(), Some("1"));
        assert_eq!(rights(&[Equal, Unchanged]).describe_shift(1), None);
    }
}
