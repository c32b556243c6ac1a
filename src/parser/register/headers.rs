//! Identifies a table's columns: by name, by an export's name for them, or by the user's choice.

use super::Register;
use crate::diagnostics::error_messages;
use crate::problem::{Problem, Severity};
use crate::table::Figure;
use crate::table::currency::Currency;

/// Other names of columns, as [`normalise_heading`] writes them. For each column, an earlier line
/// wins over a later one.
const SYNONYMS: [(&str, &str); 8] = [
    (
        "name",
        "fullname membername member holder party organisation organization funder donor delegate owner",
    ),
    ("name", ADDRESS_HEADINGS),
    ("tokens", "votingpower vp votes vote weight"),
    ("tokens", "balance tokenbalance shares holding holdings"),
    ("tokens", "quantity"),
    ("tokens", "amount value"),
    ("pledge", "pledged totalamountdonated contribution contributions donation donated"),
    ("pledge", "money deposit"),
];

/// Names of a column of addresses.
pub(super) const ADDRESS_HEADINGS: &str =
    "holderaddress address walletaddress wallet voter account";

/// Columns of amounts. Synonyms of them apply only to a table that has none.
const AMOUNT_COLUMNS: [&str; 3] = ["tokens", "weight", "pledge"];

/// The columns that the user has chosen.
#[derive(Clone, Copy)]
pub struct ColumnChoice<'c> {
    /// Pairs of a known column and the table's name for it, or `none`.
    pub columns: &'c [(&'c str, &'c str)],
    /// How to choose a column, for hints: `columns = { tokens = "Balance" }`.
    pub example: &'c str,
}

impl ColumnChoice<'static> {
    /// No choice, with the example for a scenario.
    pub const NONE: ColumnChoice<'static> =
        ColumnChoice { columns: &[], example: "columns = { tokens = \"Balance\" }" };
}

/// Returns the name of a column in lower case, without blanks, punctuation or a currency in
/// brackets.
pub(super) fn normalise_heading(name: &str) -> String {
    let unit = name.strip_suffix([')', ']']).and_then(|name| name.rsplit_once(['(', '[']));
    let name = unit
        .filter(|(_, unit)| Currency::parse(unit.trim()).is_some())
        .map_or(name, |(name, _)| name);
    name.chars().filter(|c| c.is_alphanumeric()).take(100).flat_map(char::to_lowercase).collect()
}

pub(super) fn is_in_word_list(list: &str, key: &str) -> bool {
    list.split(' ').any(|word| word == key)
}

/// Rates a cell as the name of a column: a known or chosen name counts more than a synonym or a
/// typo.
pub(super) fn match_score(cell: &str, known: &[&str], chosen: ColumnChoice) -> usize {
    let is_exact = known
        .iter()
        .chain(chosen.columns.iter().map(|(_, name)| name))
        .any(|name| name.eq_ignore_ascii_case(cell));
    // Quotes and separators in a cell mean that the line was split at the wrong mark.
    if is_exact {
        3
    } else {
        usize::from(
            !cell.contains(['"', ',', ';', '\t', '|']) && guess_column(cell, known).is_some(),
        ) * 2
    }
}

/// Returns the known column that a name may stand for: a synonym, or a name that differs by one
/// letter.
fn guess_column<'w>(name: &str, known: &[&'w str]) -> Option<&'w str> {
    let name = normalise_heading(name);
    let same = |word: &str| {
        SYNONYMS.iter().any(|(known, others)| *known == word && is_in_word_list(others, &name))
    };
    let near = |word: &str| name.len() < 20 && strsim::damerau_levenshtein(&name, word) <= 1;
    known.iter().copied().find(|word| near(word) || same(word))
}

impl Register {
    /// Renames the columns that are chosen or recognised to their known names, and notes what was
    /// recognised.
    pub(super) fn recognise_columns(&mut self, known: &[&str], chosen: ColumnChoice) {
        self.apply_chosen_headings(chosen);
        let mut recognised: Vec<(usize, &str)> =
            self.handle_index_column().map(|at| (at, "name")).into_iter().collect();
        let has_amounts =
            AMOUNT_COLUMNS.iter().any(|word| known.contains(word) && self.column(word).is_some());
        for &word in
            known.iter().filter(|word| chosen.columns.iter().all(|(known, _)| known != *word))
        {
            if self.column(word).is_some() || recognised.iter().any(|(_, known)| *known == word) {
                continue;
            }
            let free = || {
                (0..self.names.len()).filter(|at| {
                    !known.contains(&self.names[*at].as_str()) && !self.is_column_ignored(*at)
                })
            };
            let named = |names: &str| {
                free()
                    .filter(|at| is_in_word_list(names, &normalise_heading(self.heading(*at))))
                    .collect::<Vec<usize>>()
            };
            let synonyms = SYNONYMS
                .iter()
                .filter(|(known, _)| *known == word && (word == "name" || !has_amounts));
            let found = [word]
                .into_iter()
                .chain(synonyms.map(|(_, names)| *names))
                .map(named)
                .find(|found| !found.is_empty());
            match *found.unwrap_or_default() {
                [one, other, ..] if word != "name" => {
                    let message = format!(
                        "expected one column of {word}, found `{}` and `{}`",
                        self.heading(one),
                        self.heading(other)
                    );
                    let hint = format!(
                        "choose one, as in `{}`",
                        chosen.example.replace("Balance", self.heading(one))
                    );
                    self.report_error(self.heading_location(other), message, &hint);
                }
                [at, ..] => recognised.push((at, word)),
                [] => {}
            }
        }
        // An `amount` in euros or dollars is money.
        let has_pledge =
            recognised.iter().any(|(_, word)| *word == "pledge") || !known.contains(&"pledge");
        for (at, word) in recognised.iter_mut().filter(|(_, word)| *word == "tokens" && !has_pledge)
        {
            let is_money =
                |row| Figure::currency(self.text(row, *at)).is_some_and(Currency::has_two_decimals);
            if self.column("currency").is_some() || (0..self.n_rows()).any(is_money) {
                *word = "pledge";
            }
        }
        if !recognised.is_empty() {
            let heading = |at: usize| {
                if self.heading(at).is_empty() {
                    "the first column".into()
                } else {
                    format!("`{}`", self.heading(at))
                }
            };
            let choices: Vec<String> = recognised
                .iter()
                .map(|(at, word)| format!("{} as `{word}`", heading(*at)))
                .collect();
            let hint = format!("to choose other columns, write for example `{}`", chosen.example);
            self.notes.push(
                Problem::of_file(&self.source.file, format!("reading {}", choices.join(", ")))
                    .hint(hint)
                    .note(),
            );
            self.has_export_headings = recognised.iter().any(|(_, word)| *word != "name");
        }
        recognised.into_iter().for_each(|(at, word)| self.names[at] = word.to_owned());
    }

    fn apply_chosen_headings(&mut self, chosen: ColumnChoice) {
        for (word, _) in chosen.columns {
            self.ignored_columns.extend(self.column(word));
        }
        self.ignored_columns.iter().for_each(|at| self.names[*at].clear());
        for (word, name) in chosen.columns.iter().filter(|(_, name)| *name != "none") {
            let all = || 0..self.names.len();
            let found = all().find(|at| self.heading(*at) == *name).or_else(|| {
                all().find(|at| normalise_heading(self.heading(*at)) == normalise_heading(name))
            });
            let Some(at) = found else {
                let headings: Vec<&str> = all().map(|at| self.heading(at)).take(30).collect();
                let hint = error_messages::nearest_or_all(name, &headings).unwrap_or_default();
                let message =
                    format!("expected the column `{name}` that is chosen as `{word}`, found none");
                self.report_error(self.heading_location(0), message, &hint);
                continue;
            };
            self.names[at] = (*word).to_owned();
            self.has_export_headings = true;
        }
    }

    /// Handles a first column without a name, which is how pandas and R write the index. Row
    /// numbers are ignored. Returns the column if it holds the names instead.
    pub(super) fn handle_index_column(&mut self) -> Option<usize> {
        let is_unnamed = !self.names.is_empty()
            && ["", "unnamed0"].contains(&normalise_heading(self.heading(0)).as_str());
        let cells = || (0..self.n_rows()).map(|row| self.text(row, 0));
        let is_numbered = cells().all(|cell| cell.bytes().all(|byte| byte.is_ascii_digit()));
        let has_names =
            !is_numbered && cells().all(|cell| !cell.is_empty()) && self.column("name").is_none();
        self.ignored_columns.extend((is_unnamed && is_numbered).then_some(0));
        (is_unnamed && has_names).then_some(0)
    }

    pub(super) fn is_column_ignored(&self, column: usize) -> bool {
        self.ignored_columns.contains(&column)
    }

    /// Warns of columns that are not read. One without which the table has no numbers is rejected
    /// if it looks like a known one.
    pub fn check_unread(&mut self, known: &[&str]) {
        let free: Vec<&str> =
            known.iter().copied().filter(|word| self.column(word).is_none()).collect();
        let is_unread = |at: &usize| {
            !self.is_column_ignored(*at)
                && !self.names[*at].is_empty()
                && !known.contains(&self.names[*at].as_str())
        };
        let columns: Vec<(usize, Option<&str>)> = (0..self.names.len())
            .filter(is_unread)
            .map(|at| (at, guess_column(self.heading(at), &free)))
            .collect();
        let numbers_lost = self.number_cols.is_empty()
            && columns.iter().any(|(_, word)| word.is_some_and(|word| word != "name"));
        for (at, word) in columns.iter().filter_map(|(at, word)| Some((*at, (*word)?))) {
            let heading = self.heading(at);
            let place = self.heading_location(at);
            let (message, severity) = if numbers_lost {
                (format!("unknown column `{heading}`"), Severity::Error)
            } else {
                (format!("`{heading}` is not read"), Severity::Warning)
            };
            let hint = format!(
                "did you mean `{word}`? Rename it, or write `columns = {{ {word} = {heading:?} }}`"
            );
            self.add_problem(None, severity, place, message, &hint);
        }
        // The other columns of an export are no surprise.
        let others: Vec<usize> = columns
            .iter()
            .filter(|(_, word)| word.is_none() && !self.has_export_headings)
            .map(|(at, _)| *at)
            .collect();
        let mut names: Vec<String> =
            others.iter().map(|at| format!("`{}`", self.heading(*at))).collect();
        let Some(last) = names.pop() else { return };
        let message = if names.is_empty() {
            format!("{last} is not read")
        } else {
            format!("{} and {last} are not read", names.join(", "))
        };
        let hint = format!(
            "columns that are read are {}; `{}` chooses others",
            error_messages::list(known),
            ColumnChoice::NONE.example
        );
        self.add_problem(None, Severity::Warning, self.heading_location(others[0]), message, &hint);
    }

    /// A column that seems to be meant as `word`, as the table calls it.
    pub fn meant_as(&self, word: &str) -> Option<&str> {
        (0..self.names.len())
            .map(|at| self.heading(at))
            .find(|heading| guess_column(heading, &[word]).is_some())
    }
}
