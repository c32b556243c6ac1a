//! What a table of members is read for. It settles what the headings leave open, and how hints are
//! written.

use crate::file::people::Repeats;
use crate::table::Question;

/// What a table is read for.
#[derive(Clone, Copy, Default)]
pub(crate) struct Usage {
    pub syntax: Syntax,
    /// The group whose members the table lists; `None` outside a scenario.
    pub group: Option<GroupFacts>,
    pub repeats: Option<Repeats>,
}

/// What a scenario says of the group that a table lists.
#[derive(Clone, Copy)]
pub(crate) struct GroupFacts {
    pub token_use: TokenUse,
    /// Whether its archetype is a funder, or a rule weighs its members by their money.
    pub suggests_money: bool,
    /// Whether it has a `pledge` or `dues` besides the table.
    pub has_money: bool,
    /// Whether it has `decimals`, as only tokens do.
    pub has_decimals: bool,
}

/// Whether the rules count a group's tokens.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum TokenUse {
    Counted,
    /// Tokens count only in other bodies, after a change or after an edit.
    Possible,
    Never,
}

/// Where the user chooses columns.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Syntax {
    #[default]
    Scenario,
    #[cfg_attr(not(feature = "files"), allow(dead_code, reason = "commands read files"))]
    CommandLine,
}

impl Syntax {
    /// Writes the choice of one or more columns for a key.
    pub(super) fn choice(self, key: &str, headings: &[&str]) -> String {
        match (self, headings) {
            (Syntax::Scenario, [heading]) => format!("columns = {{ {key} = {heading:?} }}"),
            (Syntax::Scenario, _) => format!("columns = {{ {key} = {headings:?} }}"),
            (Syntax::CommandLine, _) => {
                let pairs: Vec<String> =
                    headings.iter().map(|heading| format!("{key}={heading}")).collect();
                let pairs = pairs.join(",");
                let is_plain = pairs.chars().all(|c| c.is_alphanumeric() || "=,_-.".contains(c));
                if is_plain { format!("--columns {pairs}") } else { format!("--columns {pairs:?}") }
            }
        }
    }

    /// Says where the answers to questions are written.
    pub(super) fn place(self) -> &'static str {
        match self {
            Syntax::Scenario => "beside `table`",
            Syntax::CommandLine => "after the command",
        }
    }

    /// Writes the values that answer a question on rows.
    pub(super) fn answer(self, question: &Question, values: &toml::Value) -> String {
        if self == Syntax::Scenario {
            return question.in_toml(values);
        }
        let heading = question.key.last().map_or("", String::as_str);
        let values = values.as_array().into_iter().flatten().filter_map(toml::Value::as_str);
        let options = values.map(|value| format!("--only {:?}", format!("{heading}={value}")));
        options.collect::<Vec<_>>().join(" ")
    }

    /// Writes the choice to add up repeated rows.
    pub(super) fn add_repeats(self) -> &'static str {
        match self {
            Syntax::Scenario => "repeats = \"add\"",
            Syntax::CommandLine => "--repeats add",
        }
    }
}
