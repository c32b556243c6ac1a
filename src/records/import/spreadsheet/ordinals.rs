//! Reads ranks and scores as people write them: `2`, `2nd`, `Second choice`, `Rank Two` or
//! `5 - Excellent`.

use crate::amount::Amount;
use std::ops::Range;

const ORDINALS: &str = "first|second|third|fourth|fifth|sixth|seventh|eighth|ninth|tenth|eleventh|twelfth|\
    thirteenth|fourteenth|fifteenth|sixteenth|seventeenth|eighteenth|nineteenth|twentieth";

const CARDINALS: &str = "one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|thirteen|fourteen|\
    fifteen|sixteen|seventeen|eighteen|nineteen|twenty";

/// The words beside which a number is a rank.
const RANK_WORDS: &str = "choice|preference|pref|rank|ranking";

/// The words beside which a number may be a rank. `Place 2` may also be a seat or an option.
const LOOSE_RANK_WORDS: &str = "place|pick|priority|position|option|candidate|nominee|selection|vote|favourite|\
    favorite|wahl|wunsch|platz|rang|präferenz|priorität|stimme|choix|keuze|opción|preferencia|scelta|val";

/// What may stand before a number, as in `Choice No. 2`.
const NUMBER_WORDS: &str = "no|nr|number";

/// What else a cell may say about a rank, as in `1 (most preferred)`.
const PRAISE: &str =
    "my|the|ranked|most|best|top|high|highest|preferred|important|liked|wanted|desirable";

/// Words such as `worst`, which can label the last rank or the first step of a scale, but never
/// rank 1.
const BLAME: &str = "least|worst|bottom|low|lowest|last";

/// Words that label the best step of a rating scale.
const TOP_OF_SCALE: &str =
    "excellent|outstanding|great|perfect|good|agree|support|satisfied|essential";

/// The most digits of a bracketed number that may be a rank or part of the question, as in `Choice
/// (12)`. A longer number is an id.
const MAX_SHORT_ID: usize = 2;

pub(super) fn is_listed(list: &str, word: &str) -> bool {
    list.split('|').any(|listed| listed == word)
}

/// A word of a heading or cell, with its byte range in that text.
pub(super) struct Word {
    place: Range<usize>,
    /// The word in lower case.
    pub text: String,
}

impl Word {
    /// Reads `2nd` or `second`.
    fn ordinal(&self) -> Option<u32> {
        let digits = ["st", "nd", "rd", "th"].iter().find_map(|end| self.text.strip_suffix(end));
        digits.and_then(|digits| digits.parse().ok()).or_else(|| self.spelt(ORDINALS))
    }

    /// Reads `2`, `2nd` or `second`.
    fn numeral(&self) -> Option<u32> {
        self.text.parse().ok().or_else(|| self.ordinal())
    }

    /// Reads `2`, `2nd`, `second` or `two` as a number.
    fn number(&self) -> Option<u32> {
        self.numeral().or_else(|| self.spelt(CARDINALS))
    }

    fn spelt(&self, numbers: &str) -> Option<u32> {
        numbers.split('|').zip(1..).find(|(word, _)| *word == self.text).map(|(_, number)| number)
    }

    fn is_in(&self, list: &str) -> bool {
        is_listed(list, &self.text)
    }
}

/// Returns the words of a text. `Rank2` and `FirstChoice` are two words each, and `2nd` is one.
pub(super) fn words(text: &str) -> Vec<Word> {
    let mut words = Vec::<Word>::new();
    let mut previous = ' ';
    for (at, letter) in text.char_indices() {
        let begins_word = !previous.is_alphanumeric()
            || letter.is_ascii_digit() && !previous.is_ascii_digit()
            || letter.is_uppercase() && previous.is_lowercase();
        previous = letter;
        if !letter.is_alphanumeric() {
            continue;
        }

        let end = at + letter.len_utf8();
        match words.last_mut() {
            Some(word) if !begins_word => {
                word.place.end = end;
                word.text.extend(letter.to_lowercase());
            }
            _ => words.push(Word { place: at..end, text: letter.to_lowercase().collect() }),
        }
    }
    words
}

/// Reads a cell with one number from 1, and perhaps words of ranks around it.
pub(crate) fn rank_in_cell(cell: &str) -> Option<u32> {
    if let Ok(rank) = cell.parse() {
        return (rank > 0).then_some(rank);
    }
    if cell.starts_with('-') || cell.contains(['%', '$', '€', '£']) {
        return None;
    }

    let mut rank = None;
    let mut has_blame = false;
    for word in words(cell) {
        if let Some(number) = word.number() {
            if rank.replace(number).is_some() {
                return None;
            }
        } else if word.is_in(BLAME) {
            has_blame = true;
        } else if ![RANK_WORDS, LOOSE_RANK_WORDS, NUMBER_WORDS, PRAISE]
            .iter()
            .any(|list| word.is_in(list))
        {
            return None;
        }
    }

    let least = if has_blame { 2 } else { 1 };
    rank.filter(|rank| *rank >= least)
}

/// Reads a step of a scale with its label: `5 - Excellent`, `4 stars` or `Good (4)`.
pub(super) fn labelled_score(cell: &str) -> Option<Amount> {
    let is_numeric = |sign: char| sign.is_ascii_digit() || ".,".contains(sign);
    let start = cell.find(|sign: char| sign.is_ascii_digit())?;
    let (before, rest) = cell.split_at(start);
    let (digits, after) = rest.split_at(rest.find(|sign| !is_numeric(sign)).unwrap_or(rest.len()));

    let is_leading = before.is_empty()
        && !after.starts_with(|sign: char| sign.is_alphanumeric() || sign == '%')
        && after.contains(char::is_alphabetic);
    let is_trailing = before.contains(char::is_alphabetic)
        && ["(", "[", ": ", "= ", " - ", " \u{2013} "].iter().any(|sign| before.ends_with(sign))
        && ["", ")", "]"].contains(&after);
    if !(is_leading || is_trailing) || after.contains(|sign: char| sign.is_ascii_digit()) {
        return None;
    }

    // Read as one point, `1 - Best` would turn the result upside down.
    if rank_in_cell(cell) == Some(1) || praises_one(cell) {
        return None;
    }

    // Three digits after a comma or a point may be thousands.
    let digits = digits.trim_end_matches(['.', ',']).replace(',', ".");
    if digits.split_once('.').is_some_and(|(_, decimals)| decimals.len() > 2) {
        return None;
    }
    Amount::parse(&digits, 0)
}

/// Returns whether a cell calls 1 the best step of a scale, as `1 - Excellent` does.
pub(super) fn praises_one(cell: &str) -> bool {
    cell.chars().filter(char::is_ascii_digit).eq(['1']) && is_top_of_scale(cell)
}

/// Returns whether a question says that higher numbers are better, as `(5 = best)` and
/// `(1 = worst)` do; `None` if it says neither that nor the opposite.
pub(super) fn is_higher_better(question: &str) -> Option<bool> {
    let (before, after) = question.split_once('=')?;

    // Only a whole clause counts: `1 to 5 = poor to excellent` and `1 = lowest risk` do not.
    let ends_clause = ['(', ')', ',', ';', ':'];
    let number: u32 = before.rsplit(ends_clause).next()?.trim().parse().ok()?;
    let label = after.split(ends_clause).next()?.trim().to_lowercase();

    if is_listed("best|top|highest|excellent|favourite|favorite", &label) {
        return Some(number > 1);
    }
    is_listed("worst|lowest", &label).then_some(number <= 1)
}

fn is_top_of_scale(label: &str) -> bool {
    let has = |list: &str| words(label).iter().any(|word| word.is_in(list));
    has(TOP_OF_SCALE) && !has(BLAME) && !has("not|no|never|don")
}

/// Splits off the number with which a cast vote record ends each heading, as in `(45)`.
pub(super) fn split_id(heading: &str) -> Option<(&str, &str)> {
    let (rest, id) =
        heading.strip_suffix([')', ']', '）', '］'])?.rsplit_once(['(', '[', '（', '［'])?;
    let is_number = !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_digit());
    is_number.then_some((rest.trim_end(), id))
}

/// Returns a text without a final number that is too long to be anything but an id.
pub(crate) fn without_id(text: &str) -> &str {
    match split_id(text) {
        Some((rest, id)) if id.len() > MAX_SHORT_ID => rest,
        _ => text,
    }
}

/// Splits a heading such as `Mayor, 2nd choice` into its question and its rank. With `may_be_bare`,
/// `2nd` and `Mayor [2]` are ranks too.
pub(crate) fn rank_in_heading(heading: &str, may_be_bare: bool) -> Option<(String, u32)> {
    let heading = without_id(heading);
    let words = words(heading);
    let last = words.last()?;
    let is_bare = may_be_bare && (words.len() == 1 || heading[..last.place.start].ends_with('['));

    // In `Rank 3 of them [First]`, the brackets decide.
    if is_bare && let Some(rank) = last.ordinal() {
        return Some((question(heading, &last.place), rank));
    }

    // In `Rank two of them [Oak]`, the number belongs to the question.
    let option_start = heading.strip_suffix(']').and_then(|rest| rest.rfind('[')).unwrap_or(0);
    let number =
        |word: &Word| if word.place.start >= option_start { word.number() } else { word.numeral() };
    if let Some((place, rank)) = rank_beside(&words, RANK_WORDS, &number) {
        return Some((question(heading, &place), rank));
    }

    if !is_bare {
        return None;
    }
    Some((question(heading, &last.place), last.numeral()?))
}

/// Splits a heading like [`rank_in_heading`] where its number may mean something else, as in
/// `Pick 2`, `Chair - Second` or `Chair [Two]`.
pub(super) fn loose_rank_in_heading(heading: &str) -> Option<(String, u32)> {
    let words = words(heading);
    if let Some((place, rank)) = rank_beside(&words, LOOSE_RANK_WORDS, &Word::number) {
        return Some((question(heading, &place), rank));
    }

    let first = words.first()?;
    let last = words.last()?;
    let (word, rank) = match last.number() {
        Some(rank) => (last, rank),
        None => (first, first.ordinal()?),
    };
    Some((question(heading, &word.place), rank))
}

/// Finds the last number next to one of `rank_words`, preferring an ordinal. Returns the byte range
/// of the two words, and the number.
fn rank_beside(
    words: &[Word],
    rank_words: &str,
    number: &dyn Fn(&Word) -> Option<u32>,
) -> Option<(Range<usize>, u32)> {
    let words: Vec<_> = words.iter().filter(|word| !word.is_in(NUMBER_WORDS)).collect();

    let mut found = None;
    for &[word, next] in words.array_windows().rev() {
        let place = word.place.start..next.place.end;
        if next.is_in(rank_words) {
            // `1st choice` is a rank even where another number follows, as in `1st choice 2026`.
            if let Some(rank) = word.ordinal() {
                return Some((place, rank));
            }
            found = found.or(word.numeral().map(|rank| (place, rank)));
        } else if word.is_in(rank_words) {
            found = found.or(number(next).map(|rank| (place, rank)));
        }
    }
    found
}

/// Returns a heading without the words of its rank.
fn question(heading: &str, rank: &Range<usize>) -> String {
    let is_filler = |sign: char| sign.is_whitespace() || "[]()-_:,.#".contains(sign);
    let parts = [&heading[..rank.start], &heading[rank.end..]];
    parts.map(|part| part.trim_matches(is_filler)).join(" ").trim().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_heading_gives_its_question_and_its_rank() {
        for (heading, expected) in [
            ("Second choice", Some(("", 2))),
            ("rank12", Some(("", 12))),
            ("1ST CHOICE MAYOR", Some(("MAYOR", 1))),
            ("Who should chair in 2026? [3rd preference]", Some(("Who should chair in 2026?", 3))),
            ("Chair [2]", Some(("Chair", 2))),
            ("Governor 2nd Choice (5715)", Some(("Governor", 2))),
            ("Rank Two", Some(("", 2))),
            ("1st choice 2026", Some(("2026", 1))),
            ("Rank 3 of them [First]", Some(("Rank 3 of them", 1))),
            ("Rank two of them [Oak]", None),
            ("Second reading", None),
            ("Plot 2", None),
        ] {
            assert_eq!(
                rank_in_heading(heading, true),
                expected.map(|(question, rank)| (question.to_owned(), rank)),
                "{heading}"
            );
        }
    }

    #[test]
    fn a_cell_is_a_rank_only_with_one_number_from_one_among_words_of_ranks() {
        for cell in
            ["2", "2nd choice", "Second", "Rank two", "#2", "2 (least preferred)", "2. Wahl"]
        {
            assert_eq!(rank_in_cell(cell), Some(2), "{cell}");
        }
        for cell in
            ["0", "-1", "1.5", "1;2", "Oak", "", "p1", "Room 2", "2 (fair)", "1 - Worst", "2%"]
        {
            assert_eq!(rank_in_cell(cell), None, "{cell}");
        }
    }

    #[test]
    fn a_score_may_have_a_label_on_either_side() {
        for cell in
            ["4 - Good", "4: Good", "4. Good", "4 stars", "Good (4)", "Good - 4", "4,0 (good)"]
        {
            assert_eq!(labelled_score(cell), Amount::parse("4", 0), "{cell}");
        }
        for cell in [
            "Good",
            "p4",
            "Room 4",
            "4th",
            "4b",
            "-4 (bad)",
            "Bad (-4)",
            "4 of 5",
            "1 - Best",
            "1,000 trees",
        ] {
            assert_eq!(labelled_score(cell), None, "{cell}");
        }
    }
}
