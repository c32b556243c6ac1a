//! Finds the columns that hold the members' names.

use super::Register;
use super::headers::{ADDRESS_HEADINGS, guess_column, is_in_word_list, normalise_heading};
use super::money::FUNDER_WORDS;
use super::names::{hex_digits, repeated};
use crate::problem::Severity;
use crate::table::{Figure, NAME_HEADINGS, heading_words, is_missing};

/// Further headings of names. Beside a ballot they would say whom a voter belongs to.
const ORGANISATION_HEADINGS: &str = "party organisation organization";

const FIRST_NAME_HEADINGS: &str = "firstname givenname forename vorname prénom";
const LAST_NAME_HEADINGS: &str = "lastname familyname surname nachname nom";

/// Headings of names if they are above the first column of text. Further right, they describe a
/// member.
const LEADING_HEADINGS: &str = "company firm institution entity country household person \
                                participant partner investor contributor user username login handle \
                                proprietor";

/// Words of a heading that point to the payer in a list of payments.
const PAYER_WORDS: &str = "src source from opposite counterparty payer sender";

/// Words of a heading whose cells describe a row, and so are no names.
const DESCRIPTION_WORDS: &str = "description memo note notes comment comments remarks purpose";

/// Cells that answer a question, and so are no names.
const ANSWERS: [&str; 4] = ["yes", "no", "true", "false"];

/// Most filled cells that are examined to tell what a column holds.
const SAMPLE_ROWS: usize = 1_000;

/// Returns whether a heading, as [`normalise_heading`] writes it, usually stands above names.
pub(super) fn is_usual_name_heading(heading: &str) -> bool {
    NAME_HEADINGS.contains(&heading)
        || is_in_word_list(ORGANISATION_HEADINGS, heading)
        || is_in_word_list(ADDRESS_HEADINGS, heading)
}

/// Returns whether a heading suggests names without being a usual one.
pub(super) fn suggests_names(heading: &str) -> bool {
    let plain = normalise_heading(heading);
    names_funders(heading)
        || plain.ends_with("name")
        || [LEADING_HEADINGS, FIRST_NAME_HEADINGS, LAST_NAME_HEADINGS]
            .iter()
            .any(|list| is_in_word_list(list, &plain))
}

/// Returns whether a heading is like `Sponsor` or `Donor name`.
fn names_funders(heading: &str) -> bool {
    let words = heading_words(heading);
    let Some((first, rest)) = words.split_first() else { return false };
    is_in_word_list(FUNDER_WORDS, first)
        && rest.iter().all(|word| is_in_word_list("name handle", word))
}

/// Returns whether a cell can be a name. One that starts with a digit is more often a date.
fn is_text(cell: &str) -> bool {
    let is_word = cell.contains(char::is_alphabetic)
        && !cell.starts_with(|c: char| c.is_ascii_digit())
        && Figure::read(cell).is_none()
        && !ANSWERS.iter().any(|answer| answer.eq_ignore_ascii_case(cell));
    is_word || hex_digits(cell).is_some()
}

impl Register {
    /// Finds the columns of which the names are made, in a table without a column `name`.
    pub(super) fn find_name_columns(&self, known: &[&str]) -> Vec<usize> {
        let headed = |is_wanted: &dyn Fn(&str) -> bool| {
            self.unread_columns().find(|at| is_wanted(&normalise_heading(self.heading(*at))))
        };
        let is_address = |heading: &str| is_in_word_list(ADDRESS_HEADINGS, heading);
        let named = headed(&|heading| heading == "name")
            .or_else(|| headed(&|heading| is_usual_name_heading(heading) && !is_address(heading)));
        if let Some(column) = named {
            return vec![column];
        }

        // Members can share a postal address, so any other names are better.
        let address = headed(&is_address);
        if let Some(column) = address
            && !self.is_postal_address(column)
        {
            return vec![column];
        }

        let first = headed(&|heading| is_in_word_list(FIRST_NAME_HEADINGS, heading));
        let last = headed(&|heading| is_in_word_list(LAST_NAME_HEADINGS, heading));
        if let (Some(first), Some(last)) = (first, last) {
            return vec![first, last];
        }

        let mut texts = self.unread_text_columns(known);
        texts.retain(|at| Some(*at) != address);
        let funders = texts.iter().copied().find(|at| names_funders(self.heading(*at)));
        let leading = match texts[..] {
            [only] if address.is_none() && !self.may_be_category(only) => Some(only),
            [first, ..] if suggests_names(self.heading(first)) => Some(first),
            _ => None,
        };
        funders.or(leading).or(address).into_iter().collect()
    }

    /// Returns whether a column's cells repeat, as those of `Role` do, and nothing says that they
    /// are names. Such a column is not read, and gets a warning.
    fn may_be_category(&self, column: usize) -> bool {
        let cells: Vec<&str> = (0..self.n_rows()).map(|row| self.text(row, column)).collect();
        self.usage.repeats.is_none()
            && !suggests_names(self.heading(column))
            && !repeated(&cells).is_empty()
    }

    fn is_postal_address(&self, column: usize) -> bool {
        normalise_heading(self.heading(column)) == "address"
            && self.mostly_has(column, |cell| cell.contains(' '))
    }

    /// Returns the unread columns that can hold names.
    pub(super) fn unread_text_columns(&self, known: &[&str]) -> Vec<usize> {
        let has_other_meaning = |at: usize| {
            self.names[at] == "currency"
                || guess_column(self.heading(at), known).is_some_and(|word| word != "name")
        };
        self.unread_columns()
            .filter(|at| !has_other_meaning(*at) && self.mostly_has(*at, is_text))
            .collect()
    }

    /// Returns whether most filled cells of a column are numbers.
    pub(super) fn has_numbers(&self, column: usize) -> bool {
        self.mostly_has(column, |cell| Figure::read(cell).is_some())
    }

    /// Returns whether a column has filled cells, and at least half of them pass a test.
    fn mostly_has(&self, column: usize, passes: fn(&str) -> bool) -> bool {
        let cells = (0..self.n_rows()).map(|row| self.text(row, column));
        let filled: Vec<&str> = cells.filter(|cell| !is_missing(cell)).take(SAMPLE_ROWS).collect();
        let n_passed = filled.iter().filter(|cell| passes(cell)).count();
        n_passed > 0 && 2 * n_passed >= filled.len()
    }

    /// Returns the unread column that a hint should offer as the names. Of equals, the first wins.
    pub(super) fn likeliest_name_column(&self) -> Option<usize> {
        self.unread_text_columns(&[]).into_iter().rev().max_by_key(|at| self.name_signs(*at))
    }

    /// Returns which signs of names a column shows, the strongest sign first.
    fn name_signs(&self, column: usize) -> [bool; 5] {
        let heading = self.heading(column);
        let words = heading_words(heading);
        let has = |list: &str| words.iter().any(|word| is_in_word_list(list, word));

        // The last word says what the cells are: `srcOrganizationTypes` lists no organisations.
        let last = words.last().map_or("", String::as_str);
        let says_names = suggests_names(last)
            || is_usual_name_heading(last)
            || is_in_word_list("org payer sender counterparty", last);

        // An export names the organisation itself in every row.
        let varies = (1..self.n_rows()).any(|row| self.text(row, column) != self.text(0, column));

        [
            says_names,
            says_names && varies,
            says_names && (has(PAYER_WORDS) || has(FUNDER_WORDS)),
            last.ends_with("name"),
            !has(DESCRIPTION_WORDS),
        ]
    }

    /// Warns if the members have no names although the table has columns of text.
    pub(super) fn check_unread_names(&mut self) {
        if self.is_declined("name") {
            return;
        }

        let Some(column) = self.likeliest_name_column() else { return };
        let heading = self.heading(column);
        let cells: Vec<&str> = (0..self.n_rows()).map(|row| self.text(row, column)).collect();
        let mut message = "no column is read as names, so each row counts as a member".to_owned();
        if let Some((first, _)) = repeated(&cells).first() {
            message += &format!(", although `{heading}` has `{}` again", cells[*first]);
        }

        let hint = format!(
            "choose one, as in `{}`, or write `{}`",
            self.choice("name", column),
            self.usage.syntax.choice("name", &["none"])
        );
        self.add_problem(None, Severity::Warning, self.heading_location(column), message, &hint);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_warning_offers_the_likeliest_names() {
        for (headings, offered) in [
            ("description,accountName,oppositeAccountName", "oppositeAccountName"),
            ("description,Opposite Account Handle,Opposite Account Name", "Opposite Account Name"),
            ("description,destOrganization,srcOrganization", "srcOrganization"),
            ("description,src_organization_types,src_organization", "src_organization"),
            ("description,who,where", "who"),
        ] {
            let text = format!("{headings},pledge\nGift,Ada,Bo,70\nGrant,Cy,Di,20\n");
            let mut register =
                Register::parse(text, "m.csv", &["name", "pledge"]).expect("`pledge` is known");
            register.check_unread_names();

            let problems = register.problems();
            let column = headings.rfind(offered).expect("the heading is in the table") + 1;
            assert_eq!(problems[0].place(), format!("m.csv:1:{column}"), "{headings}");
        }
    }
}
