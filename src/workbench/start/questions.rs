//! The six questions of the start page, and how their answers are read.

use crate::edit::read_amount;
use crate::editor::{checked_name, name_is_taken};
use crate::rejection::Rejection;
use folkmoot_base::format;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// The answers to the questions of the start page, by the id of their field.
#[derive(Clone, PartialEq, serde::Deserialize, serde::Serialize)]
pub struct Answers(pub BTreeMap<String, String>);

/// The most rows in the form's list of funders, or of teams.
pub(crate) const MAX_ROWS: usize = 30;

/// The start page's questions. Each has its title, the noun and sentence template of its repeating
/// rows (empty if it has none), and a closing template. `{ID}` stands for a field; in row N its id
/// is `ID_N`.
#[rustfmt::skip]
const QUESTIONS: [(&str, [&str; 2], &str); 6] = [
    ("Who gives the money?", ["funder", "{funder_count} \u{d7} {funder_name}, with {funder_amount} each"], "That is the whole sum, in {currency}, for {years} years. It is paid {pays}"),
    ("Who steers?", ["", ""], "{title} is steered by the {committee}, with {core} members who meet every {meets} days. {rule}"),
    ("Who does the work?", ["team", "{team_name}"], "Together they make {requests} requests a month, of about {cost} each."),
    ("What counts as a small or a large request?", ["", ""], "A team may spend up to {small} alone. Above {large} a request is large."),
    ("What role do funders have in large requests?", ["", ""], "{say}"),
    ("Can a funder leave and take back unspent money?", ["", ""], "{exit}"),
];

/// The fields of the start page's form. Each has an id, a label, a default value for each row, and
/// the labels of its choices if it is a menu.
#[rustfmt::skip]
pub(crate) const FIELDS: [(&str, &str, &[&str], &[&str]); 18] = [
    ("funder_count", "Number of funders in row", &["1", "1", "1"], &[]),
    ("funder_name", "Name of funder", &["Foundation", "City", "Company"], &[]),
    ("funder_amount", "Amount of funder", &["700 000", "200 000", "100 000"], &[]),
    ("currency", "Currency", &["€"], &[]),
    ("years", "Years", &["2"], &[]),
    ("pays", "When the money is paid", &["0"], &["at the start", "in yearly parts", "in monthly parts"]),
    ("title", "Name of the partnership", &["Our partnership"], &[]),
    ("committee", "Name of the committee", &["Steering committee"], &[]),
    ("core", "Members of the committee", &["4"], &[]),
    ("meets", "Days between meetings", &["7"], &[]),
    ("rule", "How the committee decides", &["0"], &["All must agree", "A majority decides"]),
    ("team_name", "Name of team", &["Projects", "Research", "Outreach"], &[]),
    ("requests", "Requests a month", &["5"], &[]),
    ("cost", "Typical cost of a request", &["6 000"], &[]),
    ("small", "Most that a team spends alone", &["2 000"], &[]),
    ("large", "Cost above which a request is large", &["10 000"], &[]),
    ("say", "Role of the funders", &["0"], &["They can object", "They vote at meetings", "They vote online", "None"]),
    ("exit", "Right to leave", &["0"], &["Yes, with 30 days\u{2019} notice", "Yes, at once", "No"]),
];

/// Returns the start page's form as JSON. Each question's sentence, and that of its repeating rows,
/// is a list of fixed texts and input fields.
pub fn describe() -> Value {
    let part = |part: &str| match FIELDS.iter().find(|(id, ..)| part.strip_prefix('{') == Some(id))
    {
        Some((id, label, values, choices)) => {
            json!({ "id": id, "label": label, "value": values[0], "choices": choices })
        }
        None => json!(part),
    };
    let parts = |sentence: &str| {
        let pieces = sentence.split('}').map(|it| it.split_at(it.find('{').unwrap_or(it.len())));
        pieces.flat_map(<[&str; 2]>::from).filter(|it| !it.is_empty()).map(part).collect::<Value>()
    };
    Value::from_iter(QUESTIONS.map(|(question, [noun, row], sentence)| {
        let rows = (!row.is_empty())
            .then(|| json!({ "noun": noun, "parts": parts(row), "most": MAX_ROWS }));
        json!({ "question": question, "rows": rows, "parts": parts(sentence) })
    }))
}

impl Answers {
    /// Returns the default answers with which the form starts.
    pub fn first() -> Answers {
        let entries = FIELDS.into_iter().flat_map(|(id, _, values, _)| {
            let id = move |n| if values.len() > 1 { format!("{id}_{n}") } else { id.to_owned() };
            values.iter().zip(1..).map(move |(value, n)| (id(n), (*value).to_owned()))
        });
        Answers(entries.collect())
    }

    pub(crate) fn set(&mut self, id: &str, value: impl ToString) {
        self.0.insert(id.to_owned(), value.to_string());
    }

    pub(crate) fn has(&self, id: &str) -> bool {
        self.0.contains_key(id)
    }

    pub(crate) fn text(&self, id: &str) -> &str {
        self.0.get(id).map_or("", |text| text.trim())
    }

    pub(crate) fn name(&self, id: &str) -> Result<String, Rejection> {
        checked_name(self.text(id), &label(id)).map(str::to_owned)
    }

    /// Returns the numbers, from 1, of the form's rows in which any of the fields `ids` is filled.
    pub(crate) fn rows(&self, ids: &[&str]) -> Vec<usize> {
        let is_filled =
            |n: &usize| ids.iter().any(|id| !self.text(&format!("{id}_{n}")).is_empty());
        (1..=MAX_ROWS).filter(is_filled).collect()
    }

    /// Returns the name in the field `id` of row `n`. Fails if an earlier row has the same.
    pub(crate) fn name_in_row(&self, id: &str, n: usize) -> Result<String, Rejection> {
        let own = format!("{id}_{n}");
        let name = self.name(&own)?;
        if (1..n).any(|row| self.text(&format!("{id}_{row}")).to_lowercase() == name.to_lowercase())
        {
            return Err(name_is_taken(&label(&own), &name));
        }
        Ok(name)
    }

    pub(crate) fn number(&self, id: &str, range: RangeInclusive<f64>) -> Result<f64, Rejection> {
        let number = read_amount(self.text(id).trim_end_matches('%'), self.text("currency"));
        let [low, high] = [range.start(), range.end()].map(|end| format::trimmed(*end, 2));
        let example = if *range.end() > 1e3 { ", such as 5 000 or 5k" } else { "" };
        let invalid = || self.invalid(id, &format!("a number from {low} to {high}{example}"));
        number.filter(|number| range.contains(number)).ok_or_else(invalid)
    }

    pub(crate) fn count(&self, id: &str, range: RangeInclusive<u32>) -> Result<u32, Rejection> {
        let count = self.text(id).parse().ok().filter(|count| range.contains(count));
        count.ok_or_else(|| {
            self.invalid(id, &format!("a whole number from {} to {}", range.start(), range.end()))
        })
    }

    /// Parses a whole number as [`Answers::count`] does, but returns the start of `range` if the
    /// field is blank or absent.
    pub(crate) fn optional_count(
        &self,
        id: &str,
        range: RangeInclusive<u32>,
    ) -> Result<u32, Rejection> {
        if self.text(id).is_empty() { Ok(*range.start()) } else { self.count(id, range) }
    }

    fn invalid(&self, id: &str, expected: &str) -> Rejection {
        let label = label(id);
        let found = self.text(id);
        Rejection::invalid(format!("{label}: expected {expected}, found \u{2018}{found}\u{2019}."))
    }
}

fn label(id: &str) -> String {
    let with_row = |(own, label, ..): &(&str, &str, _, _)| {
        Some(format!("{label}{}", id.strip_prefix(own)?.replace('_', " ")))
    };
    FIELDS.iter().find_map(with_row).unwrap_or_else(|| id.to_owned())
}
