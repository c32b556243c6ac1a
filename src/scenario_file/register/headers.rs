//! Identifies a table's columns: by name, by an export's name for them, or by the user's choice.

use super::Register;
use super::money::{Meaning, SCALED_HINT, is_scaled, speaks_of_money};
use super::name_columns::{is_usual_name_heading, suggests_names};
use super::namesakes::demands_unique_names;
use super::usage::Syntax;
use crate::diagnostics::error_messages;
use crate::problem::{Problem, Severity};
use crate::table::currency::Currency;
use crate::table::{TOKEN_HEADINGS, heading_words};
use folkmoot_base::format::distinct;

/// Other names of the column of pledges. An earlier line wins over a later one.
const PLEDGE_HEADINGS: [&[&str]; 2] = [
    &["pledged", "totalamountdonated", "contribution", "contributions", "donation", "donated"],
    &["money", "deposit", "pledgeamount"],
];

/// Names of a column of addresses.
pub(super) const ADDRESS_HEADINGS: &str =
    "holderaddress address walletaddress wallet voter account";

/// The columns that the user has chosen.
#[derive(Clone, Copy)]
pub struct ColumnChoice<'c> {
    /// Pairs of a known column and the table's name for it, or `none`. Several pairs for `name`
    /// join their columns.
    pub columns: &'c [(&'c str, &'c str)],
    /// How to choose a column, for hints: `columns = { tokens = "Balance" }`.
    pub example: &'c str,
}

impl ColumnChoice<'static> {
    /// No choice, with the example for a scenario.
    pub const NONE: ColumnChoice<'static> =
        ColumnChoice { columns: &[], example: "columns = { tokens = \"Balance\" }" };
}

/// Returns the other names of a known column, as [`normalise_heading`] writes them.
fn synonyms(known: &str) -> &'static [&'static [&'static str]] {
    match known {
        "tokens" => &TOKEN_HEADINGS,
        "pledge" => &PLEDGE_HEADINGS,
        _ => &[],
    }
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

/// Rates a cell as a heading in a table that has no known one. Words such as `Sponsor` and `Grant`
/// are common in other rows too, so [`match_score`] does not count them.
pub(super) fn loose_score(cell: &str) -> usize {
    let is_whole = !cell.contains(['"', ',', ';', '\t', '|']);
    usize::from(is_whole && (suggests_names(cell) || speaks_of_money(cell)))
}

/// Returns the known column that a name may stand for: a synonym, or a name that differs by one
/// letter.
pub(super) fn guess_column<'w>(name: &str, known: &[&'w str]) -> Option<&'w str> {
    let name = normalise_heading(name);
    let same = |word: &str| {
        word == "name" && is_usual_name_heading(&name)
            || synonyms(word).iter().any(|others| others.contains(&&*name))
    };
    let near = |word: &str| name.len() < 20 && strsim::damerau_levenshtein(&name, word) <= 1;
    known.iter().copied().find(|word| near(word) || same(word))
}

impl Register {
    /// Renames the columns that are chosen or recognised to their known names, and notes what was
    /// recognised.
    pub(super) fn recognise_columns(&mut self, known: &[&str], chosen: ColumnChoice) {
        self.apply_chosen_headings(chosen);
        let is_read = |at: &usize| known.contains(&self.names[*at].as_str());
        self.read_columns = (0..self.names.len()).filter(is_read).collect();

        let is_open = |word: &&str| {
            self.column(word).is_none() && chosen.columns.iter().all(|(known, _)| known != word)
        };
        let open: Vec<&str> = known.iter().copied().filter(is_open).collect();

        // The names come first, because they show what the amounts are.
        let mut readings = Vec::new();
        let names = match self.handle_index_column() {
            Some(index) => vec![index],
            None if open.contains(&"name") => self.find_name_columns(known),
            None => Vec::new(),
        };
        if let Some((&first, rest)) = names.split_first() {
            let heading = normalise_heading(self.heading(first));
            self.has_guessed_names = !is_usual_name_heading(&heading);
            self.has_optional_names = !demands_unique_names(&heading);
            self.name_parts = rest.to_vec();
            readings.push(self.read_as("name", &names));
        }

        for (word, columns) in self.find_number_columns(&open, chosen) {
            if let [one, other, ..] = columns[..] {
                self.report_two_columns(word, one, other);
                self.ignored_columns.extend(columns);
                continue;
            }
            if word == "pledge" {
                self.check_paid_once(columns[0]);
                self.check_whole_units(columns[0]);
            }
            readings.push(self.read_as(word, &columns));
            self.has_export_headings = true;
        }

        if !readings.is_empty() {
            let message = format!("reading {}", readings.join(", "));
            let example = self.example(chosen.example, self.column("pledge"));
            let hint = format!("to choose other columns, write for example `{example}`");
            self.notes.push(Problem::of_file(&self.source.file, message).hint(hint).note());
        }
    }

    /// Finds the candidates for each of the `open` keys but `name`, and leaves out keys without
    /// any.
    fn find_number_columns<'w>(
        &mut self,
        open: &[&'w str],
        chosen: ColumnChoice,
    ) -> Vec<(&'w str, Vec<usize>)> {
        // A command counts one column, so once that is certain, the others do not matter.
        let is_counted = |word: &str| {
            let is_chosen = chosen.columns.iter().any(|(known, _)| *known == word);
            self.column(word).is_some() && (word != "pledge" || is_chosen)
        };
        let is_settled = self.usage.syntax == Syntax::CommandLine
            && ["weight", "tokens", "pledge"].into_iter().any(is_counted);

        let mut found = Vec::new();
        for &word in open.iter().filter(|word| **word != "name") {
            let columns = self.columns_headed(word, !is_settled);
            if !columns.is_empty() {
                found.push((word, columns));
            }
        }
        if is_settled {
            return found;
        }

        if self.is_declined("pledge") {
            // Money that the user has declined must not turn into tokens.
            let tokens = found.iter().position(|(word, columns)| {
                *word == "tokens" && self.meaning_of(columns[0]) == Meaning::Pledge
            });
            self.ignored_columns.extend(tokens.into_iter().flat_map(|at| found.remove(at).1));
        }
        if self.column("pledge").is_some() || found.iter().any(|(word, _)| *word == "pledge") {
            if let Some((_, columns)) = found.iter_mut().find(|(word, _)| *word == "tokens") {
                columns.retain(|at| self.holds_tokens_beside_pledges(*at));
            }
            found.retain(|(_, columns)| !columns.is_empty());
            return found;
        }
        if !open.contains(&"pledge") {
            return found;
        }

        let tokens = found.iter().position(|(word, _)| *word == "tokens");
        let described = self.pledge_columns(tokens.is_some() || self.column("tokens").is_some());
        if let Some(at) = tokens {
            if let Some(columns) = self.pledges_in_place_of_balance(found[at].1[0]) {
                self.ignored_columns.extend(&found[at].1);
                found[at] = ("pledge", distinct(columns.into_iter().chain(described)));
                return found;
            }

            let column = found[at].1[0];
            match self.meaning_of(column) {
                Meaning::Pledge => {
                    found[at].0 = "pledge";
                    found[at].1.extend(described);
                    return found;
                }
                Meaning::Ambiguous if described.is_empty() => self.report_ambiguous_amounts(column),
                Meaning::Ambiguous | Meaning::Tokens => {}
            }
        }
        if !described.is_empty() {
            found.push(("pledge", described));
        }
        found
    }

    /// Returns the unread columns that are called `word`, or else have its best synonym.
    fn columns_headed(&self, word: &str, allows_synonyms: bool) -> Vec<usize> {
        let own = [word];
        let synonyms = if allows_synonyms { synonyms(word) } else { &[] };
        let has_amounts = self.column("tokens").or(self.column("pledge")).is_some();
        for headings in std::iter::once(&own[..]).chain(synonyms.iter().copied()) {
            let is_listed = |at: &usize| headings.contains(&&*normalise_heading(self.heading(*at)));
            let mut columns: Vec<usize> = self.unread_columns().filter(is_listed).collect();
            // Beside amounts, a column `Vote` or `Donated` may say yes or no.
            if has_amounts && headings != own {
                columns.retain(|at| self.has_numbers(*at));
            }
            if !columns.is_empty() {
                return columns;
            }
        }
        Vec::new()
    }

    /// Marks `columns` as read and gives the first the known name `word`. Returns a phrase that
    /// says so, for a note.
    fn read_as(&mut self, word: &str, columns: &[usize]) -> String {
        self.names[columns[0]] = word.to_owned();
        self.read_columns.extend(columns);

        let describe = |at: &usize| match self.heading(*at) {
            "" => "the first column".to_owned(),
            heading => format!("`{heading}`"),
        };
        let headings: Vec<String> = columns.iter().map(describe).collect();
        format!("{} as `{word}`", headings.join(" and "))
    }

    fn report_two_columns(&mut self, word: &str, one: usize, other: usize) {
        let message = format!(
            "expected one column of {word}, found `{}` and `{}`",
            self.heading(one),
            self.heading(other)
        );
        let hint = format!("choose one, as in `{}`", self.choice(word, one));
        self.report_error(self.heading_location(other), message, &hint);
    }

    /// Returns what the user would write to read `column` as `key`, for a hint.
    pub(super) fn choice(&self, key: &str, column: usize) -> String {
        self.usage.syntax.choice(key, &[self.heading(column)])
    }

    /// Returns an example of choosing a column: the column `pledges` if a scenario's table has one,
    /// else `usual`.
    fn example(&self, usual: &str, pledges: Option<usize>) -> String {
        match pledges {
            Some(column) if self.usage.syntax == Syntax::Scenario => self.choice("pledge", column),
            _ => usual.to_owned(),
        }
    }

    /// Returns whether the user has chosen to read no column for a key.
    pub(super) fn is_declined(&self, key: &str) -> bool {
        self.declined_keys.iter().any(|declined| declined == key)
    }

    /// Returns the columns with a heading that are neither read nor skipped on purpose.
    pub(super) fn unread_columns(&self) -> impl Iterator<Item = usize> {
        (0..self.names.len()).filter(|at| {
            !self.names[*at].is_empty()
                && !self.is_column_ignored(*at)
                && !self.read_columns.contains(at)
                && !self.name_parts.contains(at)
        })
    }

    fn apply_chosen_headings(&mut self, chosen: ColumnChoice) {
        for (word, _) in chosen.columns {
            self.ignored_columns.extend(self.column(word));
        }
        self.ignored_columns.iter().for_each(|at| self.names[*at].clear());

        for (word, name) in chosen.columns {
            if *name == "none" {
                self.declined_keys.push((*word).to_owned());
                continue;
            }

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

            if *word == "pledge" && is_scaled(name) {
                let message = format!(
                    "`{name}` is read as whole sums, although its heading names another unit"
                );
                self.add_problem(
                    None,
                    Severity::Warning,
                    self.heading_location(at),
                    message,
                    SCALED_HINT,
                );
            }

            if *word == "name" && self.column("name").is_some() {
                self.name_parts.push(at);
            } else {
                self.names[at] = (*word).to_owned();
            }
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

    /// Returns the `free` key that an unread column may stand for. A column of money beside the
    /// pledges is not taken for tokens.
    fn guess_unread_column<'w>(&self, column: usize, free: &[&'w str]) -> Option<&'w str> {
        let word = guess_column(self.heading(column), free)?;
        if word == "tokens" && self.column("pledge").is_some() && self.has_money_cells(column) {
            return None;
        }
        Some(word)
    }

    /// Warns of columns that are not read. A column that resembles a known one is an error instead,
    /// if the table would otherwise have no numbers.
    pub fn check_unread(&mut self, known: &[&str]) {
        let free: Vec<&str> =
            known.iter().copied().filter(|word| self.column(word).is_none()).collect();

        // Money, and texts in a table without names, have messages of their own.
        let mut reported = self.check_unread_money();
        if self.column("name").is_none() && !self.is_declined("name") {
            reported.extend(self.unread_text_columns(known));
        }
        let is_unread =
            |at: &usize| !reported.contains(at) && !known.contains(&self.names[*at].as_str());
        let columns: Vec<(usize, Option<&str>)> = self
            .unread_columns()
            .filter(is_unread)
            .map(|at| (at, self.guess_unread_column(at, &free)))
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
        let example = match others.iter().find(|at| self.has_numbers(**at)) {
            Some(at) if self.number_cols.is_empty() => self.choice(self.likely_amount_key(), *at),
            _ => ColumnChoice::NONE.example.to_owned(),
        };
        let hint = format!(
            "columns that are read are {}; `{example}` chooses others",
            error_messages::list(known)
        );
        self.add_problem(None, Severity::Warning, self.heading_location(others[0]), message, &hint);
    }

    /// Returns the heading of the first column that seems to be meant as `word`.
    pub fn meant_as(&self, word: &str) -> Option<&str> {
        (0..self.names.len())
            .map(|at| self.heading(at))
            .find(|heading| guess_column(heading, &[word]).is_some())
    }

    /// Returns the option that chooses the likeliest column of votes, in a table without a known
    /// one.
    pub fn votes_choice(&self) -> String {
        let speaks_of_votes = |heading: &str| {
            let words = heading_words(heading);
            speaks_of_money(heading)
                || words.iter().any(|it| guess_column(it, &["tokens"]).is_some())
        };
        let likely = self
            .unread_columns()
            .find(|at| speaks_of_votes(self.heading(*at)) && self.has_numbers(*at));
        let heading = self.meant_as("tokens").or(likely.map(|at| self.heading(at)));
        self.usage.syntax.choice("tokens", &[heading.unwrap_or("COLUMN")])
    }
}
