//! Recognises the words that stand for a missing name, such as `Anonymous`.
//!
//! A list of gifts has many such rows, from as many people. Taken for a name, the word would merge
//! them into the largest funder.

use super::Register;
use super::headers::is_in_word_list;
use super::names::normalised_name;
use crate::problem::Severity;

/// What is written in the place of a name, in lower case and without blanks or punctuation.
const PLACEHOLDERS: &str = "anonymous anon guest incognito unknown unnamed noname none undisclosed \
    unspecified unidentified notspecified notdisclosed notgiven notprovided notavailable withheld \
    redacted hidden private confidential blank anonym anonyme anonymus anónimo anónima anônimo \
    anonimo anoniem unbekannt inconnu desconocido onbekend";

/// Words that do not make a name of a placeholder, as in `An anonymous donor` or `Name withheld`.
const FILLERS: &str = "name donor donors donation donations gift gifts supporter supporters \
    backer backers sponsor sponsors contributor contributors funder funders member members user \
    individual individuals";

/// How R, pandas and databases write a missing value. `Na` and `Nan` are names.
const MISSING_VALUES: [&str; 5] = ["NA", "N/A", "n/a", "NaN", "NULL"];

/// Groups the notes of a table with many placeholders.
const PLACEHOLDER: Option<&str> = Some("placeholder");

/// Returns whether a filled cell only says that the name is missing. With a number or another word,
/// as in `Anonymous 2` or `Ada Guest`, it tells one member from the others.
pub(super) fn is_placeholder(name: &str) -> bool {
    if MISSING_VALUES.contains(&name) {
        return true;
    }
    // The largest tables list addresses, which need none of the slower steps below.
    if name.contains(|c: char| c.is_ascii_digit()) {
        return false;
    }
    let is_mark = |c: char| c.is_ascii_punctuation() || matches!(c, '\u{2013}' | '\u{2014}');
    if name.chars().all(is_mark) {
        return !name.is_empty();
    }

    let name = normalised_name(name);
    let mut words: Vec<&str> =
        name.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    if is_in_word_list(PLACEHOLDERS, &words.concat()) {
        return true;
    }

    // A form that demands a first and a last name gets the word twice.
    words.dedup();
    // Only a leading `a` is an article: `Anonymous A` differs from `Anonymous B`.
    if matches!(words[..], ["a" | "an", ..]) {
        words.remove(0);
    }
    words.retain(|word| !is_in_word_list(FILLERS, word));
    is_in_word_list(PLACEHOLDERS, &words.concat())
}

impl Register {
    /// Notes the rows that have only a placeholder in the `column` of names.
    pub(super) fn note_placeholders(&mut self, column: usize) {
        for row in 0..self.n_rows() {
            let written = self.joined_name(row, column);
            if !is_placeholder(&written) || !self.member_name(row).is_empty() {
                continue;
            }

            let message = format!("`{written}` is no name, so this row is a member of its own");
            let hint = "if several such rows are one member, give them a name, such as `Donor 1`";
            self.add_problem(PLACEHOLDER, Severity::Note, self.place(row, column), message, hint);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_for_a_missing_name_are_placeholders_however_they_are_written() {
        let cells = "Anonymous|ANONYMOUS|anon.|(anonymous)|Guest|Incognito|Unknown|Anonymous donor|\
                     An anonymous supporter|Anonymous Anonymous|Name withheld|No name|\
                     Not specified|Anónimo|N/A|NA|NULL|None|-|?|***|\u{2014}";
        for cell in cells.split('|') {
            assert!(is_placeholder(cell), "{cell}");
        }
    }

    #[test]
    fn names_that_resemble_a_placeholder_are_names() {
        let cells = "|Anonymous 2|Anonymous A|Ada Guest|Guest House Trust|Unknown Worlds|Na|Nan|An|\
                     A|Donor|Donor A|No|\u{1F33B}";
        for cell in cells.split('|') {
            assert!(!is_placeholder(cell), "{cell}");
        }
    }
}
