//! The file format of a mapping, which says what the columns and words of an export mean.

use super::key::{Key, OWN};
pub(crate) use super::values::{Condition, Selection, Setting, Words, is_same_value};
use crate::method::Method;
use crate::rule::Keys;
use crate::settings;
use folkmoot_engine::scenario::{Document, Problems};
use folkmoot_scenario_file::file::requests::RowFilter;
use serde::Deserialize;
use std::collections::BTreeMap;

const HINT: &str = "`folkmoot help import` lists the keys of a mapping";

/// The most decimals that a token has.
const MAX_DECIMALS: u32 = 40;

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Mapping {
    /// Decimal places of all amounts, unless a table has its own.
    pub decimals: Option<u32>,
    pub decimal_mark: Option<char>,
    pub time_format: Option<String>,
    /// The voting type of Snapshot ballots whose proposal is not among the files.
    pub snapshot_type: Option<String>,
    pub ballots: Option<BallotColumns>,
    pub proposals: Option<ProposalColumns>,
    pub holders: Option<HolderColumns>,
    pub words: ChoiceWords,
    pub outcomes: OutcomeWords,
    /// The rule in force.
    pub rule: Option<Keys>,
    /// Whether the tables are a record's own, so that what they say is taken as it stands.
    #[serde(skip)]
    pub is_stored: bool,
}

/// The `[ballots]` table of a mapping, which names the columns of a table of ballots.
///
/// With `proposal`, `voter` and `choice` a table is long. Without `choice` it is wide: each row is
/// a `voter` or a `proposal`, and the other columns hold the choices. What is not named is guessed
/// from the headings.
#[derive(Clone, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct BallotColumns {
    pub proposal: Key,
    pub voter: Key,
    pub choice: Option<String>,
    pub weight: Option<String>,
    pub time: Option<String>,
    pub time_of_day: Option<String>,
    /// The column that names the member for whom a proxy votes. Its cell is empty on a voter's own
    /// ballot.
    pub on_behalf_of: Option<String>,
    #[serde(skip)]
    pub is_proxy_guessed: bool,
    /// The names that stand for a secret ballot.
    pub anonymous: Selection,
    pub repeats: Option<Repeats>,
    /// The column with the rank that a row gives to its option, in a table with a row for each
    /// mark.
    pub rank: Option<String>,
    pub score: Option<String>,
    /// The proposals that choose among options.
    pub polls: Selection,
    /// The separator between the options of a list in one cell; empty if no cell is a list.
    pub separator: Option<String>,
    /// Whether lists are rankings rather than approvals. Without a separator, a ranking takes
    /// several columns.
    pub ranked: Option<bool>,
    /// What the cells are, if the columns of a wide table are the options of one poll.
    pub grid: Option<GridKind>,
    /// A ballot is yes if its choice equals this column, and no if not.
    pub agrees_with: Option<String>,
    /// Whether every row is a yes, as in a list of signatures.
    pub all_yes: bool,
    /// The headings of a wide table's choices; `*` is any text, and `{}` the name.
    pub columns: Option<String>,
    /// Rows and columns of a wide table that hold no choices.
    pub ignore: Words,
    /// Rows and columns of a wide table that hold choices, although their names or numbers suggest
    /// otherwise.
    pub keep: Words,
    pub decimals: Option<u32>,
}

/// What a ballot in several columns gives to its options.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum GridKind {
    Ranks,
    Scores,
    Ticks,
}

/// How to treat several rows of one voter on one proposal.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Repeats {
    /// Only the last row counts, by time and then by position.
    Last,
    /// Each row is a separate ballot.
    Separate,
    /// Each row marks one option of the same ballot.
    Marks,
}

#[derive(Clone, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct ProposalColumns {
    pub proposal: Key,
    /// The column that gives `{day}`.
    #[serde(skip)]
    pub day: Option<String>,
    pub opens: Option<String>,
    pub closes: Option<String>,
    /// The column with the seconds from opening to closing.
    pub duration: Option<String>,
    pub kind: Option<String>,
    pub options: Option<String>,
    pub quorum: Option<String>,
    pub electorate: Option<String>,
    pub stated_yes: Option<String>,
    pub stated_no: Option<String>,
    pub stated_abstain: Option<String>,
    pub stated_winner: Option<String>,
    pub stated_weight: Option<String>,
    pub stated_ballots: Option<String>,
    pub outcome: Option<String>,
    /// Kinds that a condition gives, in place of the column `kind`.
    pub kinds: BTreeMap<String, Condition>,
    /// The proposals that choose among options.
    pub polls: Option<Condition>,
    pub method: Option<Setting<Method>>,
    pub seats: Option<Setting<u32>>,
    /// The proposals whose vote has not ended, whatever their `outcome`.
    pub open: Option<Condition>,
    pub decimals: Option<u32>,
}

#[derive(Clone, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct HolderColumns {
    pub voter: Key,
    pub weight: Option<String>,
    /// The values that a holder's row must have, by heading.
    pub only: RowFilter,
    pub repeats: Option<HolderRepeats>,
    /// Whether each holder has one vote, whatever the register says they hold.
    pub count_heads: bool,
    pub decimals: Option<u32>,
}

/// What becomes of several rows of one holder.
#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum HolderRepeats {
    Add,
    Last,
}

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct ChoiceWords {
    pub yes: Words,
    pub no: Words,
    pub abstain: Words,
    pub absent: Words,
    pub not_a_member: Words,
}

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct OutcomeWords {
    pub passed: Words,
    pub failed: Words,
    pub open: Words,
    pub cancelled: Words,
    pub unknown: Words,
}

impl Mapping {
    /// Returns whether the mapping names ballot columns, so that ballots are read only from tables
    /// that have them.
    pub(crate) fn names_ballot_columns(&self) -> bool {
        self.ballots.as_ref().is_some_and(BallotColumns::names_columns)
    }

    pub(crate) fn repeats(&self) -> Option<Repeats> {
        let Some(ballots) = &self.ballots else { return self.is_stored.then_some(Repeats::Last) };
        ballots
            .repeats
            .or((ballots.rank.is_some() || ballots.score.is_some()).then_some(Repeats::Marks))
    }

    pub(crate) fn separator(&self) -> Option<&str> {
        self.ballots.as_ref()?.separator.as_deref()
    }

    pub(crate) fn has_ranked_lists(&self) -> bool {
        self.ballots
            .as_ref()
            .and_then(|ballots| ballots.ranked)
            .unwrap_or(self.separator() == Some(">"))
    }

    pub(crate) fn parse(name: &str, text: &str) -> Result<Mapping, Problems> {
        let mut mapping: Mapping = settings::parse(name, text, HINT)?;
        let document = Document::parse(name, text)?;
        let faults = mapping.faults();
        let problems: Vec<_> = faults
            .into_iter()
            .map(|(path, message, hint)| document.at(&path, message).hint(hint))
            .collect();
        // A cell always agrees with itself.
        if let Some(ballots) = mapping.ballots.as_mut().filter(|ballots| ballots.all_yes) {
            ballots.choice = ballots.voter.headings().next().map(str::to_owned);
            ballots.agrees_with.clone_from(&ballots.choice);
        }
        if problems.is_empty() { Ok(mapping) } else { Err(Problems(problems)) }
    }

    /// Validates the mapping beyond the types of its keys. Returns a path, a message and a hint for
    /// each error.
    fn faults(&self) -> Vec<(String, String, &'static str)> {
        let mut faults = self.rule.iter().flat_map(|rule| rule.faults("rule.")).collect::<Vec<_>>();
        let mut fault = |path: &str, message: &str, hint| {
            faults.push((path.to_owned(), message.to_owned(), hint))
        };

        let decimals = [
            ("decimals", self.decimals),
            ("ballots.decimals", self.ballots.as_ref().and_then(|table| table.decimals)),
            ("proposals.decimals", self.proposals.as_ref().and_then(|table| table.decimals)),
            ("holders.decimals", self.holders.as_ref().and_then(|table| table.decimals)),
        ];
        for (path, found) in decimals
            .into_iter()
            .filter_map(|(path, found)| Some((path, found.filter(|n| *n > MAX_DECIMALS)?)))
        {
            fault(
                path,
                &format!("expected at most {MAX_DECIMALS} decimals, found {found}"),
                "most tokens have 18",
            );
        }

        if let Some(found) = self.decimal_mark.filter(|mark| !".,".contains(*mark)) {
            fault(
                "decimal_mark",
                &format!("expected `.` or `,`, found `{found}`"),
                "give the mark before the decimals",
            );
        }

        if let Some(ballots) = &self.ballots {
            ballots.find_faults(&mut fault);
        }
        match self.proposals.as_ref().map(|table| (&table.method, &table.seats)) {
            Some((_, Some(Setting::Value(0)))) => {
                fault("proposals.seats", "expected seats from 1, found 0", "leave it out for one")
            }
            Some((Some(Setting::Value(method)), _)) if method.is_for_budget() => {
                let hint = "a table has no costs: import a participatory budget as a Pabulib file";
                fault(
                    "proposals.method",
                    "expected a method without a budget, found one that needs it",
                    hint,
                );
            }
            _ => {}
        }

        let ChoiceWords { yes, no, abstain, absent, not_a_member } = &self.words;
        let OutcomeWords { passed, failed, open, cancelled, unknown } = &self.outcomes;
        for (path, lists) in [
            ("words", [yes, no, abstain, absent, not_a_member]),
            ("outcomes", [passed, failed, open, cancelled, unknown]),
        ] {
            let mut words = lists.iter().flat_map(|list| &list.0);
            if let Some(word) =
                words.find(|word| lists.iter().filter(|list| list.contains(word)).count() > 1)
            {
                fault(
                    path,
                    &format!("expected one meaning for each word, found two for `{word}`"),
                    "remove it from one list",
                );
            }
        }

        faults
    }
}

impl BallotColumns {
    pub(crate) fn grid_kind(&self) -> Option<GridKind> {
        self.grid
            .or((self.ranked == Some(true) && self.separator.is_none()).then_some(GridKind::Ranks))
    }

    fn find_faults(&self, fault: &mut dyn FnMut(&str, &str, &'static str)) {
        let is_wide = self.choice.is_none()
            && (self.voter.is_whole() || self.anonymous.is_all()) != self.proposal.is_whole();
        if let Some(found) =
            self.columns.as_ref().filter(|pattern| !is_wide || pattern.matches(OWN).count() != 1)
        {
            let hint = "`{}` stands for the name and `*` for any text, as in `\"Motion {}\"`; a wide table has no `choice`";
            fault(
                "ballots.columns",
                &format!("expected a wide table's pattern with one `{{}}`, found `{found}`"),
                hint,
            );
        }

        if self.all_yes
            && (self.choice.is_some()
                || self.agrees_with.is_some()
                || self.voter.headings().next().is_none())
        {
            let hint = "it is for a table without choices, whose voters are named";
            fault(
                "ballots.all_yes",
                "expected `voter` and no `choice` beside `all_yes`, found other keys",
                hint,
            );
        }

        let has_values = self.rank.is_some() || self.score.is_some();
        if self.rank.is_some() && self.score.is_some() {
            fault("ballots.score", "expected `rank` or `score`, found both", "remove one");
        } else if has_values && self.repeats.is_some_and(|repeats| repeats != Repeats::Marks) {
            fault(
                "ballots.repeats",
                "expected `marks` beside `rank` or `score`, found another word",
                "remove `repeats`",
            );
        } else if self.anonymous.is_all() && (has_values || self.repeats == Some(Repeats::Marks)) {
            let hint = "name the column that numbers the ballots as `voter`";
            fault(
                "ballots.anonymous",
                "expected something that joins the marks of a ballot, found anonymous rows",
                hint,
            );
        }

        let has_voter_rows = is_wide && !self.proposal.is_whole();
        let for_columns =
            "for ballots in several columns, name only `voter`, or add `anonymous = true`";
        if self.ranked.is_some() && self.separator.is_none() && !has_voter_rows {
            let hint = if self.choice.is_some() { "add `separator = \",\"`" } else { for_columns };
            fault("ballots.ranked", "expected a `separator` beside `ranked`, found none", hint);
        } else if self.grid.is_some() && !has_voter_rows {
            fault(
                "ballots.grid",
                "expected a table with a row for each voter, found other keys",
                for_columns,
            );
        } else if self.ranked == Some(true)
            && self.separator.is_none()
            && self.grid_kind() != Some(GridKind::Ranks)
        {
            fault(
                "ballots.grid",
                "expected `ranks` beside `ranked`, found another word",
                "remove `ranked`",
            );
        }
    }
}
