//! The file format of a mapping, which says what the columns and words of an export mean.

use crate::rule::Keys;
use crate::settings;
use folkmoot_model::scenario::{Document, Problems};
use serde::{Deserialize, Deserializer, de::Error};
use std::collections::BTreeMap;

const HINT: &str = "`folkmoot help import` lists the keys of a mapping";

/// The most decimals that a token has.
const MAX_DECIMALS: u32 = 40;

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Mapping {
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

/// With `proposal`, `voter` and `choice` a table is long. Without `choice` it is wide: each row is a `voter` or a `proposal`, and the
/// other columns hold the choices.
#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct BallotColumns {
    pub proposal: Option<String>,
    pub voter: Option<String>,
    pub choice: Option<String>,
    pub weight: Option<String>,
    pub time: Option<String>,
    /// A ballot is yes if its choice equals this column, and no if not.
    pub agrees_with: Option<String>,
    /// The headings of a wide table's choices; `*` is any text, and `{}` the name.
    pub columns: Option<String>,
    /// Rows and columns of a wide table that hold no choices.
    pub ignore: Words,
    pub decimals: Option<u32>,
}

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProposalColumns {
    pub proposal: String,
    pub opens: Option<String>,
    pub closes: Option<String>,
    /// Seconds from opening to closing.
    pub duration: Option<String>,
    pub kind: Option<String>,
    pub options: Option<String>,
    pub quorum: Option<String>,
    pub electorate: Option<String>,
    pub stated_yes: Option<String>,
    pub stated_no: Option<String>,
    pub stated_weight: Option<String>,
    pub stated_ballots: Option<String>,
    pub outcome: Option<String>,
    /// Kinds that a condition gives, in place of the column `kind`.
    #[serde(default)]
    pub kinds: BTreeMap<String, Condition>,
    /// The proposals that choose among options.
    pub polls: Option<Condition>,
    /// The proposals whose vote has not ended, whatever their `outcome`.
    pub open: Option<Condition>,
    pub decimals: Option<u32>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HolderColumns {
    pub voter: String,
    pub weight: Option<String>,
    pub decimals: Option<u32>,
}

/// Holds for the rows whose `column` is one of the words in `is`, or none of those in `is_not`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Condition {
    pub column: String,
    is: Option<Words>,
    is_not: Option<Words>,
}

impl Condition {
    pub fn holds(&self, cell: &str) -> bool {
        self.is.as_ref().is_none_or(|words| words.contains(cell))
            && !self.is_not.as_ref().is_some_and(|words| words.contains(cell))
    }
}

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ChoiceWords {
    pub yes: Words,
    pub no: Words,
    pub abstain: Words,
    pub absent: Words,
    pub not_a_member: Words,
}

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct OutcomeWords {
    pub passed: Words,
    pub failed: Words,
    pub open: Words,
    pub cancelled: Words,
    pub unknown: Words,
}

/// One word or a list, in lower case. A file may write numbers and booleans without quotes.
#[derive(Default)]
pub struct Words(pub Vec<String>);

impl Words {
    /// Returns whether a cell is one of the words, in any case; `1.0` is the same as `1`.
    pub fn contains(&self, cell: &str) -> bool {
        !self.0.is_empty() && self.0.iter().any(|word| is_same_value(word, cell))
    }
}

pub fn is_same_value(one: &str, other: &str) -> bool {
    let number = |text: &str| text.replace(',', ".").parse::<f64>().ok().filter(|number| number.abs() < 1e15);
    one.to_lowercase() == other.to_lowercase() || number(one).is_some_and(|one| number(other) == Some(one))
}

impl<'de> Deserialize<'de> for Words {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Words, D::Error> {
        let word = |value| match value {
            toml::Value::String(word) => Ok(word.trim().to_lowercase()),
            toml::Value::Array(_) | toml::Value::Table(_) => {
                Err(D::Error::custom("expected a word or a list of words, found a table"))
            }
            other => Ok(other.to_string()),
        };
        match toml::Value::deserialize(deserializer)? {
            toml::Value::Array(values) => values.into_iter().map(word).collect::<Result<_, _>>().map(Words),
            value => word(value).map(|word| Words(vec![word])),
        }
    }
}

impl Mapping {
    pub fn parse(name: &str, text: &str) -> Result<Mapping, Problems> {
        let mapping: Mapping = settings::parse(name, text, HINT)?;
        let (document, faults) = (Document::parse(name, text)?, mapping.faults());
        let problems = Vec::from_iter(faults.into_iter().map(|(path, message, hint)| document.at(&path, message).hint(hint)));
        if problems.is_empty() { Ok(mapping) } else { Err(Problems(problems)) }
    }

    /// Returns what is wrong beyond the types of its keys: the path, a message and a hint.
    fn faults(&self) -> Vec<(String, String, &'static str)> {
        let mut faults = self.rule.iter().flat_map(|rule| rule.faults("rule.")).collect::<Vec<_>>();
        let mut fault = |path: &str, message: &str, hint| faults.push((path.to_owned(), message.to_owned(), hint));
        let decimals = [
            ("decimals", self.decimals),
            ("ballots.decimals", self.ballots.as_ref().and_then(|table| table.decimals)),
            ("proposals.decimals", self.proposals.as_ref().and_then(|table| table.decimals)),
            ("holders.decimals", self.holders.as_ref().and_then(|table| table.decimals)),
        ];
        for (path, found) in decimals.into_iter().filter_map(|(path, found)| Some((path, found.filter(|n| *n > MAX_DECIMALS)?))) {
            fault(path, &format!("expected at most {MAX_DECIMALS} decimals, found {found}"), "most tokens have 18");
        }
        if let Some(found) = self.decimal_mark.filter(|mark| !".,".contains(*mark)) {
            fault("decimal_mark", &format!("expected `.` or `,`, found `{found}`"), "give the mark before the decimals");
        }
        if let Some(BallotColumns { proposal, voter, choice, columns, .. }) = &self.ballots {
            let is_wide = choice.is_none() && proposal.is_some() != voter.is_some();
            if !is_wide && (choice.is_none() || voter.is_none()) {
                let hint =
                    "a table with a row per ballot needs all three; one with a row per voter or proposal needs only that column";
                fault("ballots", "expected `proposal`, `voter` and `choice`, or one of the first two, found other keys", hint);
            } else if let Some(found) = columns.as_ref().filter(|pattern| !is_wide || pattern.matches("{}").count() != 1) {
                let hint = "`{}` stands for the name and `*` for any text, as in `\"Motion {}\"`; a wide table has no `choice`";
                fault("ballots.columns", &format!("expected a wide table's pattern with one `{{}}`, found `{found}`"), hint);
            }
        }
        let ChoiceWords { yes, no, abstain, absent, not_a_member } = &self.words;
        let OutcomeWords { passed, failed, open, cancelled, unknown } = &self.outcomes;
        for (path, lists) in
            [("words", [yes, no, abstain, absent, not_a_member]), ("outcomes", [passed, failed, open, cancelled, unknown])]
        {
            let mut words = lists.iter().flat_map(|list| &list.0);
            if let Some(word) = words.find(|word| lists.iter().filter(|list| list.contains(word)).count() > 1) {
                fault(path, &format!("expected one meaning for each word, found two for `{word}`"), "remove it from one list");
            }
        }
        faults
    }
}
