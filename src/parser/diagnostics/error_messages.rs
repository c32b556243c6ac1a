//! Rewrites parser errors in the project's form: place, value found, what was expected, and a hint.

use super::bylaw_wording;
use crate::ambiguous_numbers::{has_two_meanings, unambiguous_form, without_unit};
use folkmoot_base::format::joined;

/// Rewords a deserialiser's error message, and returns it with a hint if there is one. Folkmoot's
/// own messages carry their hint on the last line.
pub fn reworded(message: &str) -> (String, Option<String>) {
    for (theirs, ours) in
        [("unknown field ", "unknown key "), ("unknown variant ", "unknown word ")]
    {
        if let Some(rest) = message.strip_prefix(theirs) {
            // The name may hold commas of its own; what may stand there does not.
            let (found, expected) = rest
                .rsplit_once("`, expected ")
                .or(rest.rsplit_once("`, there "))
                .unwrap_or((rest, ""));
            let found = found.trim_matches('`');
            return (
                format!("{ours}`{found}`"),
                nearest_or_all(found, &backticked_words(expected)),
            );
        }
    }

    // What people wrote may have lines too; the hint is the last.
    if let Some((message, hint)) = message.rsplit_once('\n') {
        return (message.to_owned(), Some(hint.to_owned()));
    }
    if let Some(field) = message.strip_prefix("missing field ") {
        return (format!("missing key {field}"), None);
    }

    for theirs in ["invalid type: ", "invalid value: ", "invalid length "] {
        if let Some((found, expected)) =
            message.strip_prefix(theirs).and_then(|rest| rest.rsplit_once(", expected "))
        {
            let quoted = found.strip_prefix("string \"").and_then(|text| text.strip_suffix('"'));
            let wants_number =
                ["number", "amount", "u8", "u32", "u64"].iter().any(|word| expected.contains(word));
            let number = quoted.filter(|_| wants_number);
            let hint = number.and_then(|text| match text.parse::<f64>() {
                Ok(number) if number.is_finite() && !has_two_meanings(text) => {
                    Some(format!("remove the quotes: `{text}`"))
                }
                _ => unambiguous_form(text).or_else(|| without_unit(text)),
            });
            let hint = hint
                .or_else(|| flag_or_list_hint(quoted?, expected))
                .or_else(|| braces_hint(found, expected).map(str::to_owned));

            return (
                format!(
                    "expected {}, found {}",
                    simplify_expected_text(expected),
                    simplify_found_text(found)
                ),
                hint,
            );
        }
    }

    match message {
        "wanted string or table" => {
            let hint =
                "write a word in quotes, or in braces if it takes a value: `{ word = value }`";
            ("expected a word or a table, found neither".into(), Some(hint.into()))
        }
        "floating-point number overflowed" => {
            ("expected a number, found one that is too large".into(), None)
        }
        "wanted exactly 1 element, more than 1 element" => {
            ("expected a table with one key, found several".into(), None)
        }
        "wanted exactly 1 element, found 0 elements" => {
            ("expected a table with one key, found none".into(), None)
        }
        _ => (lowercase_first_letter(message.trim_end_matches('.')), None),
    }
}

/// Returns a hint for an unknown word: "did you mean" with the similar `words`, or else a list of
/// them all. Returns `None` if `words` is empty.
pub fn nearest_or_all(found: &str, words: &[&str]) -> Option<String> {
    if words.is_empty() {
        return None;
    }
    let similar = similar(found, words);
    if similar.is_empty() {
        return Some(format!("expected {}", list(words)));
    }
    Some(format!("did you mean {}?", list(&similar)))
}

/// Returns the nearest of the words, or else those that contain what was found.
pub(crate) fn similar<'w>(found: &str, words: &[&'w str]) -> Vec<&'w str> {
    match nearest(found, words) {
        Some(word) => vec![word],
        None => words.iter().copied().filter(|it| found.len() > 3 && it.contains(found)).collect(),
    }
}

/// Returns the word that somebody who wrote `found` may have meant: one at a small edit distance,
/// or else one with a long common prefix.
pub fn nearest<'w>(found: &str, words: &[&'w str]) -> Option<&'w str> {
    let found: String = found
        .chars()
        .take(MAX_COMPARED_CHARS)
        .collect::<String>()
        .to_lowercase()
        .replace(['-', ' '], "_");
    let longest = |word: &str| word.len().max(found.len());
    let distance = |word: &&&str| strsim::damerau_levenshtein(&found, &word.to_lowercase());
    let near = |word: &&&str| distance(word) <= (longest(word) / 3).max(1);
    let alike = |word: &&&str| word.bytes().zip(found.bytes()).take_while(|(a, b)| a == b).count();
    let begins = |word: &&&str| alike(word) >= 3 && 2 * alike(word) >= longest(word);
    let by_letters = words.iter().filter(near).min_by_key(distance);
    by_letters.or_else(|| words.iter().filter(begins).max_by_key(alike)).copied()
}

/// The most characters of a text that are compared. No valid word is longer.
const MAX_COMPARED_CHARS: usize = 100;

/// Lists words as alternatives in backticks: `` `a`, `b` or `c` ``.
pub fn list(words: &[&str]) -> String {
    let quoted: Vec<String> = words.iter().map(|word| format!("`{word}`")).collect();
    if quoted.is_empty() { "nothing".into() } else { joined(&quoted, "or") }
}

fn backticked_words(text: &str) -> Vec<&str> {
    text.split('`').skip(1).step_by(2).collect()
}

/// Says how a text is written as the switch or the list that was expected.
fn flag_or_list_hint(text: &str, expected: &str) -> Option<String> {
    match expected {
        "a boolean" => Some(format!("write `{}`", bylaw_wording::flag(text)?)),
        "a sequence" => Some(format!("a list has brackets: `[\"{text}\"]`")),
        _ => None,
    }
}

/// Returns a hint on how to write a table, if a table was expected and something else was found.
fn braces_hint(found: &str, expected: &str) -> Option<&'static str> {
    match (found, expected) {
        ("unit variant", "newtype variant" | "struct variant") => {
            Some("this word takes a value: write `{ word = value }`")
        }
        (_, "struct Tranches") => {
            Some("for example `tranches = { count = 3, every = \"90 days\" }`")
        }
        (_, expected) if expected.starts_with("struct ") => {
            Some("write its keys in braces: `{ key = value }`")
        }
        _ => None,
    }
}

fn simplify_found_text(found: &str) -> String {
    let literal = ["integer ", "floating point ", "boolean "]
        .iter()
        .find_map(|kind| found.strip_prefix(kind));
    match (literal, found.strip_prefix("string ")) {
        (Some(literal), _) => literal.split('`').nth(1).unwrap_or(literal).to_owned(),
        (None, Some(text)) => {
            let bare = text.trim_matches('"');
            // Without its quotes it would look like the very value that was expected.
            if bare.parse::<f64>().is_ok() || bare.parse::<bool>().is_ok() {
                format!("the text `{text}`")
            } else {
                format!("`{bare}`")
            }
        }
        (None, None) => match found {
            "map" | "newtype variant" | "struct variant" => "a table".into(),
            "sequence" => "an array".into(),
            "unit" | "unit variant" => "a word".into(),
            other => other.to_owned(),
        },
    }
}

fn simplify_expected_text(expected: &str) -> String {
    match expected {
        "u8" => "a whole number from 0 to 255".into(),
        "u32" | "u64" => "a whole number from 0".into(),
        "a sequence" => "an array".into(),
        "a map" | "newtype variant" | "struct variant" => "a table".into(),
        "unit variant" => "a word".into(),
        "a boolean" => "`true` or `false`".into(),
        "a string" => "a text in quotes".into(),
        other if other.starts_with("struct ") => "a table".into(),
        other if other.starts_with("enum ") || other.starts_with("variant") => "a word".into(),
        other => other.to_owned(),
    }
}

fn lowercase_first_letter(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |first| first.to_lowercase().chain(chars).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_deserialisers_message_becomes_ours() {
        let rows = [
            (
                "unknown field `zzz`, expected `a` or `b`",
                "unknown key `zzz`",
                Some("expected `a` or `b`"),
            ),
            (
                "invalid type: string \"15\", expected a number",
                "expected a number, found the text `\"15\"`",
                Some("remove the quotes: `15`"),
            ),
            (
                "invalid value: integer `-1`, expected u32",
                "expected a whole number from 0, found -1",
                None,
            ),
            (
                "invalid type: unit variant, expected newtype variant",
                "expected a table, found a word",
                Some("this word takes a value: write `{ word = value }`"),
            ),
            (
                "invalid type: integer `3`, expected struct Tranches",
                "expected a table, found 3",
                Some("for example `tranches = { count = 3, every = \"90 days\" }`"),
            ),
            (
                "invalid type: map, expected a string",
                "expected a text in quotes, found a table",
                None,
            ),
        ];

        for (theirs, message, hint) in rows {
            assert_eq!(reworded(theirs), (message.to_owned(), hint.map(str::to_owned)), "{theirs}");
        }
    }
}
