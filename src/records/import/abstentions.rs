//! Tells an abstention in a home-made poll from an option. Such a ballot is cast, for no option.

use super::mapping::{Mapping, Repeats};
use super::readings::INVALID;
use super::words::Meaning;
use crate::ballot::{Answer, Choice};

/// The highest position that a motion's three answers have, if ballots give them by number.
const N_ANSWERS: usize = 3;

/// What a voter writes in place of an option. On a motion these have no usual meaning, since bylaws
/// differ on whether a blank ballot counts towards a quorum.
const NO_OPTION: [&str; 21] = [
    "blank",
    "void",
    "undervote",
    "under vote",
    "no answer",
    "no choice",
    "no opinion",
    "no preference",
    "no response",
    "no selection",
    "don't care",
    "don't know",
    "dont know",
    "do not know",
    "did not vote",
    "not voting",
    "prefer not to say",
    "not sure",
    "unsure",
    "undecided",
    "no idea",
];

/// What stands in a cell that has no value. `None` and `NA` could name an option.
const PLACEHOLDERS: [&str; 5] = ["-", "--", "\u{2013}", "\u{2014}", "n/a"];

/// Returns whether a cell of a poll only stands for an empty one, so that no ballot was cast.
pub(crate) fn is_placeholder(text: &str, declared: &[String], mapping: &Mapping) -> bool {
    PLACEHOLDERS.iter().any(|it| it.eq_ignore_ascii_case(text))
        && mapping.words.known(text).is_none()
        && !is_listed(text, declared, mapping)
}

/// Returns whether a table of proposals or the mapping lists a text as an option.
fn is_listed(text: &str, declared: &[String], mapping: &Mapping) -> bool {
    let is_declared = declared.iter().any(|label| label.to_lowercase() == text.to_lowercase());
    is_declared || mapping.ballots.as_ref().is_some_and(|columns| columns.keep.contains(text))
}

/// Returns whether a text is a usual way to choose no option, such as `Blank` or `Don't know`.
pub(crate) fn declines_to_choose(text: &str) -> bool {
    let plain = plain_words(text);
    NO_OPTION.contains(&plain.as_str())
}

/// Returns a text in lower case, without brackets, a full stop, a leading "I", or a last word
/// "ballot" or "vote" after one that describes it.
fn plain_words(text: &str) -> String {
    let text = text.trim_matches(['(', ')', '[', ']', '.']).to_lowercase().replace('\u{2019}', "'");
    let text = text.trim_prefix("i ");
    match text.rsplit_once(' ') {
        Some((kind, "ballot" | "vote")) if NO_OPTION.contains(&kind) || INVALID.contains(&kind) => {
            kind.to_owned()
        }
        _ => text.to_owned(),
    }
}

/// Returns whether a cell, an item of a list or a heading abstains. `declared` are the options that
/// a table of proposals lists, each of which stays an option.
pub(crate) fn is_abstention(text: &str, declared: &[String], mapping: &Mapping) -> bool {
    let word = text.trim_end_matches('.');
    let abstains = match mapping.words.known(text).or_else(|| mapping.words.known(word)) {
        Some(meaning) => meaning == Meaning::Cast(Answer::Abstain),
        None => declines_to_choose(text) || INVALID.contains(&plain_words(text).as_str()),
    };
    if !abstains {
        return false;
    }

    // Where 1 answers a motion, numbers are positions, and a poll has an option in each.
    let n_numbered = match mapping.words.known("1") {
        Some(Meaning::Cast(Answer::Yes | Answer::No)) => N_ANSWERS.max(declared.len()),
        _ => declared.len(),
    };
    let is_position = text.parse().is_ok_and(|number| (1..=n_numbered).contains(&number));
    !is_position && !is_listed(text, declared, mapping)
}

/// Returns the choice of a row that names no option.
pub(crate) fn no_option(mapping: &Mapping) -> Choice {
    // The voter's other rows may add marks to the ballot.
    if mapping.repeats() == Some(Repeats::Marks) {
        Choice::Approved(Vec::new())
    } else {
        Choice::Invalid
    }
}
