//! Warns of values in a TOML file that their author may have meant differently.

use super::document::{Document, Node, entries};
use crate::ambiguous_numbers::{has_two_meanings, is_counted, is_thousands, unambiguous_form};
use crate::problem::Problem;
use folkmoot_base::written::{Length, Rate};
use std::ops::Range;
use toml::de::DeValue;

/// Nouns that a rate may count, as in `"2 requests per month"`.
const RATE_NOUNS: &str = "item proposal request idea grant project application decision vote meeting election review report task time";

/// Parameters of a distribution that have no unit, whatever quantity is drawn from it.
const UNITLESS_PARAMETERS: [&str; 2] = ["sigma", "alpha"];

/// Returns a warning for every value that its author may have meant differently.
pub fn ambiguity_warnings(document: &Document) -> impl Iterator<Item = Problem> {
    let mut found = Vec::new();
    document
        .root
        .iter()
        .for_each(|(key, node)| collect_ambiguities(key.get_ref(), node, false, &mut found));
    found.into_iter().map(|(span, Ambiguity { message, hint, .. })| {
        document.problem(Some(span), message).hint(hint).warning()
    })
}

/// Adds the ambiguous values under `node` to `found`. `key` may be a dotted path, as in an
/// experiment. `counted` says whether an enclosing key counts money or votes.
fn collect_ambiguities(
    key: &str,
    node: &Node,
    counted: bool,
    found: &mut Vec<(Range<usize>, Ambiguity)>,
) {
    let counted = key.split('.').fold(counted, |counted, key| {
        is_counted(key) || counted && !UNITLESS_PARAMETERS.contains(&key)
    });

    match node.get_ref() {
        DeValue::Table(_) => entries(node)
            .for_each(|(key, node)| collect_ambiguities(key.get_ref(), node, counted, found)),
        // As in a column of a table, one clear decimal point settles those of all members.
        DeValue::Array(_) if key == "members" && has_clear_point(key, node) => {
            let mut own = Vec::new();
            collect_ambiguities("", node, false, &mut own);
            found.extend(own.into_iter().filter(|(_, doubt)| !doubt.is_about_decimal_point));
        }
        DeValue::Array(elements) => {
            // A uniform distribution needs both of its two values.
            let is_open = key != "uniform" && (counted || key.ends_with("count"));
            found.extend(number_split_at_comma(elements, is_open));
            elements.iter().for_each(|element| collect_ambiguities(key, element, counted, found));
        }
        DeValue::Float(number) if counted => {
            found.extend(ambiguous_decimal(number.as_str()).map(|doubt| (node.span(), doubt)))
        }
        DeValue::String(text) => {
            found.extend(find_ambiguity_in_text(key, text).map(|doubt| (node.span(), doubt)))
        }
        _ => {}
    }
}

/// Returns whether a value has an amount whose point cannot separate thousands.
fn has_clear_point(key: &str, node: &Node) -> bool {
    match node.get_ref() {
        DeValue::Table(_) => entries(node).any(|(key, node)| has_clear_point(key.get_ref(), node)),
        DeValue::Array(elements) => elements.iter().any(|element| has_clear_point(key, element)),
        DeValue::Float(number) => is_counted(key) && !has_two_meanings(number.as_str()),
        _ => false,
    }
}

/// The warning about a value that can be read in two ways.
pub(crate) struct Ambiguity {
    pub(crate) message: String,
    pub(crate) hint: String,
    /// Whether the doubt is that a decimal point may have been meant to separate thousands.
    is_about_decimal_point: bool,
}

fn ambiguous_decimal(number: &str) -> Option<Ambiguity> {
    if !number.contains('.') || !has_two_meanings(number) {
        return None;
    }

    let read = number.trim_end_matches('0').trim_end_matches('.');
    let hint = unambiguous_form(number)?;
    let message = format!("`{number}` is read as {read}: the point is a decimal point");
    Some(Ambiguity { message, hint, is_about_decimal_point: true })
}

/// Checks a rate, a length of time, or the right side of an experiment's constraint.
pub(crate) fn find_ambiguity_in_text(key: &str, text: &str) -> Option<Ambiguity> {
    // Every doubt below needs a decimal point or a rate.
    if !text.contains('.') && !text.contains("per") {
        return None;
    }

    let words: Vec<&str> = text.split_whitespace().collect();
    if key == "constraints" {
        return text.split([' ', '<', '>', '=']).find_map(ambiguous_decimal);
    }
    let is_thing = |noun: &str| {
        RATE_NOUNS.split(' ').any(|thing| thing == noun.to_lowercase().trim_end_matches('s'))
    };
    match words[..] {
        _ if Rate::parse(text).is_none() && Length::parse(text).is_none() => None,
        [count, noun, "per", ..] if !is_thing(noun) => Some(Ambiguity {
            message: format!("`{count} {noun}` is read as {count}: `{noun}` is ignored"),
            hint: format!("write `\"{}\"`", text.replacen(&format!("{noun} "), "", 1)),
            is_about_decimal_point: false,
        }),
        _ => words.into_iter().find_map(ambiguous_decimal),
    }
}

/// Finds two elements of a list that may be one number with a comma: `[1,500, 2,750]` or
/// `[0,5, 1,5]`. Where no comma is followed by a space, only a list that `is_open` to thousands is
/// doubted, and not one that rises like `[50,100,200]`.
fn number_split_at_comma(elements: &[Node], is_open: bool) -> Option<(Range<usize>, Ambiguity)> {
    let number = |node| match Node::get_ref(node) {
        DeValue::Integer(number) => Some(number.as_str()),
        DeValue::Float(number) => Some(number.as_str()),
        _ => None,
    };
    let numbers: Vec<&str> = elements.iter().map(number).collect::<Option<_>>()?;

    let tight: Vec<bool> = elements
        .array_windows()
        .map(|[one, next]| one.span().end + 1 == next.span().start)
        .collect();
    let is_mixed = tight.contains(&false);
    let in_pairs = numbers.len().is_multiple_of(2)
        && tight.iter().enumerate().all(|(at, tight)| *tight == at.is_multiple_of(2));
    let rises = numbers.len() > 2 && numbers.is_sorted_by_key(|number| number.parse::<f64>().ok());
    let is_grouped = |at: usize| is_thousands(numbers[at], numbers[at + 1]);
    let is_split = |at: &usize| {
        tight[*at]
            && if is_mixed {
                in_pairs || is_grouped(*at)
            } else {
                is_open && !rises && is_grouped(*at)
            }
    };
    let at = (0..tight.len()).find(is_split)?;

    let head = numbers[at];
    let tail = numbers[at + 1];
    let hint = format!(
        "write `{head}{}{tail}` for one value, or `{head}, {tail}` for two",
        if is_grouped(at) { "" } else { "." }
    );
    let message = format!("`{head},{tail}` is read as two values, {head} and {tail}");
    let span = elements[at].span().start..elements[at + 1].span().end;
    Some((span, Ambiguity { message, hint, is_about_decimal_point: false }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_amounts_of_money_and_votes_are_doubtful() {
        let text = "horizon = 1.500\n[people.a]\npledge = 1.500\ntheta = 1.500\nmembers = [{ pledge = 2.000, context = 0.125 }]\n\
                    [cells.b]\nwork = { size = { lognormal = { median = 5.000, sigma = 1.250 } } }\n\
                    [cells.c]\nwork = { size = 1500.125 }\n[cells.d]\nwork = { size = 0.125 }\n";
        let document = Document::parse("a.toml", text).expect("it is TOML");
        let mut places: Vec<String> =
            ambiguity_warnings(&document).map(|problem| problem.place()).collect();
        places.sort();
        assert_eq!(places, ["a.toml:3:10", "a.toml:5:23", "a.toml:7:42"]);
    }

    #[test]
    fn lists_paths_and_rates_are_checked() {
        for (line, warning) in [
            ("'a.pledge' = [1,500, 2,750]", Some("`1,500` is read as two values")),
            ("'a.pledge' = [1,500,2,750]", Some("`1,500` is read as two values")),
            ("'a.count' = [1,500]", Some("`1,500` is read as two values")),
            ("'a.theta' = [0,5, 1,5]", Some("`0,5` is read as two values")),
            (
                "'a.pledge' = { from = 50.000, to = 1e5, step = 1e4 }",
                Some("`50.000` is read as 50"),
            ),
            ("constraints = ['a.pledge <=50.000']", Some("`50.000` is read as 50")),
            ("arrivals = '1.500 per year'", Some("`1.500` is read as 1.5")),
            ("horizon = '1.000 days'", Some("`1.000` is read as 1")),
            ("attention = '2 hours per week'", Some("`2 hours` is read as 2")),
            ("attention = '2 items per week'", None),
            ("question = 'Is 1.500 enough?'", None),
            ("quorum = '66.667%'", None),
            ("'a.pledge' = [50,100,200]", None),
            ("'a.pledge' = [1, 500]", None),
            ("pledge = { uniform = [100,200] }", None),
            ("'a.pledge.lognormal.sigma' = [1.250]", None),
        ] {
            let found: Vec<Problem> =
                ambiguity_warnings(&Document::parse("a.toml", line).expect("it is TOML")).collect();
            assert_eq!(found.len(), usize::from(warning.is_some()), "{line}");
            assert!(
                found
                    .iter()
                    .all(|problem| problem.message.starts_with(warning.unwrap_or_default())),
                "{line}: {found:?}"
            );
        }
    }
}
