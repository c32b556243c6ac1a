//! Numbers with a mark between thousands, a sign of money or a comma: how a scenario writes them.
//!
//! The file format has one mark, the point before a fraction. Who writes `1.500` for fifteen hundred is read, without a word, as
//! having said one and a half: where money or votes are counted, that is worth a question.

use super::document::{Document, Node, entries};
use super::problem::Problem;
use super::register::Figure;
use std::ops::Range;
use toml::de::DeValue;

/// Keys that count money or votes.
const COUNTED: &str = "pledge purse tokens size cost_above cost_at_most reference_cost amount budget bond fee price votes \
                       for_weight participation_weight";

/// Parameters of a law that are plain numbers, whatever it is a law of.
const SHAPES: [&str; 2] = ["sigma", "alpha"];

/// How to write a number; both ways where it has two meanings. `None` if it is no number.
pub fn plainly(text: &str) -> Option<String> {
    Some(match Figure::read(text)? {
        Figure::One(number, _) => format!("write `{number}`"),
        Figure::Two(whole, _, behind) => {
            let fraction = format!("{whole}.{behind}");
            let fraction = fraction.trim_end_matches('0').trim_end_matches('.');
            format!("write `{whole}{behind}`, or `{fraction}` if the last three digits are a fraction")
        }
    })
}

/// The same of a number with a currency or `%` behind it, which is left out: `12.50 EUR`. Other letters may say how large it is.
pub fn without_unit(text: &str) -> Option<String> {
    let (number, unit) = text.split_at(text.find(|letter: char| letter.is_alphabetic() || letter == '%')?);
    let is_currency = (3..=4).contains(&unit.len()) && unit.bytes().all(|byte| byte.is_ascii_uppercase());
    plainly(number.trim_end()).filter(|_| is_currency || unit == "%")
}

/// Whether a key counts money or votes.
pub fn is_counted(key: &str) -> bool {
    COUNTED.split(' ').any(|other| other == key)
}

/// Whether a number may be meant a thousand times larger than it reads: `1.500`.
pub fn has_two_meanings(text: &str) -> bool {
    matches!(Figure::read(text), Some(Figure::Two(..)))
}

/// A warning for every amount of money or votes that may be meant otherwise.
pub fn doubtful(document: &Document) -> impl Iterator<Item = Problem> {
    let mut found = Vec::new();
    for (key, node) in document.root.iter() {
        collect(node, is_counted(key.get_ref()), &mut found);
    }
    let warning = |(span, number): (Range<usize>, String)| {
        let read = number.trim_end_matches('0').trim_end_matches('.');
        let problem = document.problem(Some(span), format!("`{number}` is read as {read}: a point stands before a fraction"));
        Some(problem.hint(plainly(&number)?).warning())
    };
    found.into_iter().filter_map(warning)
}

fn collect(node: &Node, counted: bool, found: &mut Vec<(Range<usize>, String)>) {
    match node.get_ref() {
        DeValue::Table(_) => {
            for (key, node) in entries(node) {
                let key: &str = key.get_ref();
                collect(node, is_counted(key) || counted && !SHAPES.contains(&key), found);
            }
        }
        DeValue::Array(elements) => elements.iter().for_each(|element| collect(element, counted, found)),
        DeValue::Float(number) if counted && has_two_meanings(number.as_str()) => {
            found.push((node.span(), number.as_str().to_owned()));
        }
        _ => {}
    }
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
        let mut places: Vec<String> = doubtful(&document).map(|problem| problem.place()).collect();
        places.sort();
        assert_eq!(places, ["a.toml:3:10", "a.toml:5:23", "a.toml:7:42"]);
    }
}
