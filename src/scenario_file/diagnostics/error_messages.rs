//! Rewrites parser errors in the project's form: place, value found, what was expected, and a hint.

use super::bylaw_wording;
use crate::ambiguous_numbers::{has_two_meanings, unambiguous_form, without_unit};
use folkmoot_base::format::count;
use folkmoot_base::format::joined;

/// A deserialiser's error in Folkmoot's words, with the facts that a better hint depends on.
pub(crate) struct Reworded {
    pub(crate) kind: ErrorKind,
    pub(crate) message: String,
    /// A hint that says exactly what to write.
    pub(crate) fix: Option<String>,
    /// A more general hint, for an error without a `fix`.
    pub(crate) advice: Option<String>,
}

/// The kinds of deserialiser errors that need a treatment of their own.
#[derive(PartialEq, Eq)]
pub(crate) enum ErrorKind {
    /// A table lacks the named key.
    MissingKey(String),
    /// A word is not among those that its key allows.
    UnknownWord,
    /// A table stands in place of the value that `expected` describes.
    UnexpectedTable {
        expected: String,
    },
    Other,
}

/// Rewords a deserialiser's error message. Folkmoot's own messages carry their hint on the last
/// line, because serde passes on nothing but text.
pub(crate) fn reworded(original: &str) -> Reworded {
    for (theirs, ours, kind) in [
        ("unknown field ", "unknown key ", ErrorKind::Other),
        ("unknown variant ", "unknown word ", ErrorKind::UnknownWord),
    ] {
        if let Some(rest) = original.strip_prefix(theirs) {
            // The name may hold commas of its own; what may stand there does not.
            let (found, expected) = rest
                .rsplit_once("`, expected ")
                .or(rest.rsplit_once("`, there "))
                .unwrap_or((rest, ""));
            let found = found.trim_matches('`');
            let words = backticked_words(expected);
            return Reworded {
                kind,
                message: format!("{ours}`{found}`"),
                fix: did_you_mean(found, &words),
                advice: expected_one_of(&words),
            };
        }
    }

    // What people wrote may have lines too; the hint is the last.
    if let Some((message, hint)) = original.rsplit_once('\n') {
        let fix = Some(hint.to_owned());
        return Reworded { kind: ErrorKind::Other, message: message.to_owned(), fix, advice: None };
    }
    if let Some(field) = original.strip_prefix("missing field ") {
        let kind = ErrorKind::MissingKey(field.trim_matches('`').to_owned());
        return Reworded { kind, message: format!("missing key {field}"), fix: None, advice: None };
    }

    for theirs in ["invalid type: ", "invalid value: ", "invalid length "] {
        if let Some((found, expected)) =
            original.strip_prefix(theirs).and_then(|rest| rest.rsplit_once(", expected "))
        {
            return reword_invalid_value(found, expected);
        }
    }

    let (message, advice) = reword_fixed_message(original);
    Reworded { kind: ErrorKind::Other, message, fix: None, advice }
}

/// The words with which serde describes a table that it has found.
const SERDE_TABLES: [&str; 3] = ["map", "newtype variant", "struct variant"];

/// Rewords the error about a value of the wrong type or size. Both arguments are in serde's words.
fn reword_invalid_value(found: &str, expected: &str) -> Reworded {
    let quoted = found.strip_prefix("string \"").and_then(|text| text.strip_suffix('"'));
    let wants_number =
        ["number", "amount", "u8", "u32", "u64"].iter().any(|word| expected.contains(word));

    if wants_number && let Some(reworded) = reword_long_integer(found, expected) {
        return reworded;
    }

    let mut fix = None;
    let mut advice = braces_hint(found, expected).map(str::to_owned);
    if let Some(text) = quoted {
        if wants_number {
            if text.parse().is_ok_and(f64::is_finite) && !has_two_meanings(text) {
                advice = Some(format!("remove the quotes: `{text}`"));
            } else {
                fix = unambiguous_form(text).or_else(|| without_unit(text));
            }
        } else if expected == "a boolean" {
            fix = bylaw_wording::flag(text).map(|flag| format!("write `{flag}`"));
        } else if expected == "a sequence" {
            advice = Some(format!("a list has brackets: `[\"{text}\"]`"));
        }
    }

    let expected = simplify_expected_text(expected);
    let message = format!("expected {expected}, found {}", simplify_found_text(found));
    let kind = if SERDE_TABLES.contains(&found) {
        ErrorKind::UnexpectedTable { expected }
    } else {
        ErrorKind::Other
    };
    Reworded { kind, message, fix, advice }
}

/// Rewords the error about a whole number that is too large for its type, so that it names the
/// limit. `None` for any other value. Both arguments are in serde's words.
fn reword_long_integer(found: &str, expected: &str) -> Option<Reworded> {
    let digits = found.strip_prefix("integer `")?.split('`').next()?;
    let limit = match expected {
        _ if digits.starts_with('-') => return None,
        "u32" => format!("a whole number up to {}", count(u32::MAX)),
        "u64" => format!("a whole number up to {}", count(u64::MAX)),
        // Other types are refused as a whole beyond TOML's 64 bits, unless they state their range.
        _ if digits.parse::<i64>().is_ok() || expected.contains(" to ") => return None,
        _ => "a number up to 10^15".to_owned(),
    };
    let message = format!("expected {limit}, found {digits}");
    let fix = Some("write a smaller number; give an amount in larger units".to_owned());
    Some(Reworded { kind: ErrorKind::Other, message, fix, advice: None })
}

/// Rewords a message that has no variable parts, and returns it with a hint if there is one.
fn reword_fixed_message(message: &str) -> (String, Option<String>) {
    match message {
        "wanted string or table" => {
            let hint =
                "write a word in quotes, or in braces if it takes a value: `{ word = value }`";
            ("expected a word or a table, found neither".into(), Some(hint.into()))
        }
        "floating-point number overflowed" | "integer number overflowed" => {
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
    did_you_mean(found, words).or_else(|| expected_one_of(words))
}

/// Returns a hint that suggests the `words` similar to an unknown word; `None` if none is similar.
pub fn did_you_mean(found: &str, words: &[&str]) -> Option<String> {
    let similar = similar(found, words);
    (!similar.is_empty()).then(|| format!("did you mean {}?", list(&similar)))
}

/// Returns a hint that lists all allowed words; `None` if there are none.
fn expected_one_of(words: &[&str]) -> Option<String> {
    (!words.is_empty()).then(|| format!("expected {}", list(words)))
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
            _ if SERDE_TABLES.contains(&found) => "a table".into(),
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
            let ours = reworded(theirs);
            assert_eq!(ours.message, message, "{theirs}");
            assert_eq!(ours.fix.or(ours.advice).as_deref(), hint, "{theirs}");
        }
    }
}
