//! Diagnoses numbers with a thousands separator, a currency sign or a comma.
//!
//! The file format has only the decimal point, so `1.500` meant as fifteen hundred is read as one
//! and a half. For money and votes, that deserves a warning.

use crate::table::Figure;
use std::sync::LazyLock;

/// Keys that count money or votes.
const AMOUNT_KEYS: &str = "pledge purse tokens size cost_above cost_at_most reference_cost amount budget bond fee price votes \
                       for_weight participation_weight sum day_rate holding gives bribe balance reserve request \
                       per_member cost funds below each stake if_left while_left insider dismissal bound in_kind token unit";

/// Returns a hint on how to write a number, with both readings if it is ambiguous; `None` if the
/// text is not a number.
pub fn unambiguous_form(text: &str) -> Option<String> {
    Some(match Figure::read(text)? {
        Figure::One(number, _) => format!("write `{number}`"),
        Figure::Two(whole, _, behind) => {
            let fraction = format!("{whole}.{behind}");
            let fraction = fraction.trim_end_matches('0').trim_end_matches('.');
            format!(
                "write `{whole}{behind}`, or `{fraction}` if the last three digits are a fraction"
            )
        }
    })
}

/// Returns a hint on how to write a number such as `12.50 EUR` without its currency code. Other
/// suffixes, and `%`, change the size of a number, so they give `None`.
pub fn without_unit(text: &str) -> Option<String> {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic)?);
    let is_currency =
        (3..=4).contains(&unit.len()) && unit.bytes().all(|byte| byte.is_ascii_uppercase());
    unambiguous_form(number.trim_end()).filter(|_| is_currency)
}

/// Whether a key counts money or votes.
pub fn is_counted(key: &str) -> bool {
    static KEYS: LazyLock<Vec<&str>> = LazyLock::new(|| AMOUNT_KEYS.split(' ').collect());
    KEYS.contains(&key)
}

/// Whether a number may be meant a thousand times larger than it reads: `1.500`.
pub fn has_two_meanings(text: &str) -> bool {
    matches!(Figure::read(text), Some(Figure::Two(..)))
}

/// Returns whether a comma between two texts may be a thousands separator: `1` and `500`.
pub fn is_thousands(head: &str, tail: &str) -> bool {
    let is_digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let tail = tail.split('.').next().unwrap_or_default();
    (1..=3).contains(&head.len())
        && head != "0"
        && tail.len() == 3
        && is_digits(head)
        && is_digits(tail)
}

#[cfg(test)]
mod tests {
    use crate::schema::{SCHEMA, ways};
    use serde_json::Value;

    /// Collects the path of every sum of money that a scenario can have.
    fn collect_sums(shape: &'static Value, path: &str, found: &mut Vec<String>) {
        for way in ways(shape) {
            if way.shape["x-unit"] == "money" {
                found.push(path.to_owned());
            }
            for (key, below) in way.shape["properties"].as_object().into_iter().flatten() {
                collect_sums(below, &format!("{path}.{key}"), found);
            }
            for each in [&way.shape["items"], &way.shape["additionalProperties"]] {
                if each.is_object() {
                    collect_sums(each, path, found);
                }
            }
        }
    }

    #[test]
    fn every_sum_of_the_schema_is_checked() {
        let mut paths = Vec::new();
        collect_sums(&SCHEMA, "", &mut paths);
        assert!(paths.contains(&".treasury.balance".to_owned()));

        paths.retain(|path| !path.split('.').any(super::is_counted));
        assert_eq!(paths, [""; 0]);
    }
}
